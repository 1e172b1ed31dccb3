/**
 * Follows each ioredis and node-redis client through a run with a fault, and notes those that end up stuck.
 *
 * Invariant: it only reads. It calls no function of a client's options.
 */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { ErrorReply } from '../../../../engine/index.ts';
import type { AppConnectionTraffic } from '../../../../sim/applications/appConnection.ts';
import type { Passage } from '../../../../sim/applications/traps/passage.ts';
import { blockMicrosOf } from '../../../../sim/world/client/commands/appCommands.ts';
import { withLongStacks } from '../../runtime/longStacks.ts';
import { callingPackageOf } from './callingPackage.ts';
import { sourceLineOf } from '../body/commandOrigins.ts';
import type { EventLoop } from '../../loop/eventLoop.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import type { ClientClass, ClientEvents } from '../../loop/loopHooks.ts';
import { isConsuming } from '../../sweep/wire.ts';

/** The options of both libraries that the advice depends on. */
interface ClientOptions {
  readonly host?: string;
  readonly url?: string;
  readonly connectionName?: string | null;
  readonly redisOptions?: { readonly connectionName?: string | null };
  /** In node-redis the connection's name, and in ioredis that of the sentinels' service. */
  readonly name?: string;
  readonly keepAlive?: unknown;
  readonly sentinels?: unknown;
  readonly role?: string;
  readonly failoverDetector?: boolean;
  readonly sentinelRetryStrategy?: unknown;
  readonly reconnectOnError?: unknown;
  readonly autoResubscribe?: boolean;
  readonly socketTimeout?: number;
  readonly commandTimeout?: number;
  readonly maxRetriesPerRequest?: number | null;
  readonly commandTimeoutIncludesOfflineQueue?: boolean;
  readonly disableOfflineQueue?: boolean;
  readonly pingInterval?: number;
  readonly socket?: { readonly host?: string; readonly socketTimeout?: number; readonly reconnectStrategy?: unknown };
}

interface KnownClass extends ClientClass {
  readonly defaults: ClientOptions;
}

interface Client {
  readonly options?: ClientOptions;
  readonly status?: string;
  readonly isOpen?: boolean;
  /** The clients of an ioredis cluster. */
  nodes?(): readonly object[];
}

/**
 * - `gaveUp`: it has stopped reconnecting, and is still needed.
 * - `readOnly`: its connection has got READONLY.
 * - `unsubscribed`: its new connection lacks the subscriptions of an earlier one.
 * - `waiting`, `listening`: its connection leads to a process that is gone, and has a command or only subscriptions. A
 *   subscriber's PING counts as a command.
 * - `slow`: a call has waited too long for it while Redis was away.
 */
type Symptom = 'gaveUp' | 'readOnly' | 'unsubscribed' | 'waiting' | 'listening' | 'slow';

export interface StuckClient extends KnownClass {
  readonly symptom: Symptom;
  readonly machine: string;
  /** The source line that has connected it. */
  readonly line: string | undefined;
  /** The package that has connected it for the application. */
  readonly opener: string | undefined;
  readonly connectionName: string | undefined;
  readonly options: ClientOptions;
  readonly isSubscriber: boolean;
  /** Whether READONLY came inside another error, as it does from a script before Redis 7. */
  readonly isRefusalWrapped: boolean;
  /** Whether it has written to its connection since the server was gone, which keeps TCP keepalive from probing. */
  readonly hasUnacknowledged: boolean;
  /** How it finds its server. `address` is any other way, by which a new connection may lead to the same one. */
  readonly finds: 'cluster' | 'sentinel' | 'endpoint' | 'address';
  /** The longest timeout of a blocking command on its machine, where several clients may share their options. */
  readonly blockMicros: number;
  /** The longest time in which it has written nothing to a connection that does not reply. */
  readonly quietMicros: number;
}

interface Watched extends KnownClass {
  readonly process: ScriptProcess;
  readonly origin: Error;
  readonly since: number;
  /** Its latest connection to a data node. */
  connection: AppConnectionTraffic | null;
  /** The connection on which it has last subscribed, unless it has unsubscribed since. */
  subscribedOn: AppConnectionTraffic | null;
  /** The client of a cluster or of sentinels that has created it. */
  parent: Watched | undefined;
  isUsedClosed: boolean;
  /** Whether it has sent a command that waits for work. No timeout suits such a client. */
  isConsumer: boolean;
  /** When the application closed it, and its state at that time. */
  closed: { readonly at: number; readonly stuck: StuckClient | null } | null;
}

const hostOf = ({ host, socket, url }: ClientOptions): string | undefined =>
  host ?? socket?.host ?? (url !== undefined && URL.canParse(url) ? new URL(url).hostname : undefined);

/** The helpers of an ioredis cluster put their role before the name. */
const connectionNameOf = ({ options = {}, status }: Client): string | undefined =>
  (status === undefined ? options.name : (options.redisOptions ?? options).connectionName)?.replace(
    /^ioredis-cluster\(\w+\):?/,
    '',
  ) || undefined;

export class ClientWatch implements ClientEvents {
  /** The clients that were stuck when the run ended, or when they were closed for good. */
  stuck: readonly StuckClient[] = [];
  private readonly slow: StuckClient[] = [];
  private readonly loop: EventLoop;
  private readonly clients: Map<Client, Watched> = new Map();
  private readonly byConnection: WeakMap<AppConnectionTraffic, Watched> = new WeakMap();
  /** The latest error with READONLY on each connection. */
  private readonly readOnly: WeakMap<AppConnectionTraffic, ErrorReply> = new WeakMap();
  private readonly blockMicros: Map<string, number> = new Map();

  constructor(loop: EventLoop) {
    this.loop = loop;
    loop.run.world.applications.traps.observers.add((passage) => this.observe(passage));
    loop.atEnd(() => this.conclude(), 'first');
  }

  connecting(client: Client, process: ScriptProcess, library: ClientClass): void {
    const known = this.clients.get(client);
    if (known?.process === process) return void Object.assign(known, { closed: null, isUsedClosed: false });
    const Own = process.program?.Error ?? Error;
    this.clients.set(client, {
      ...{ ...library, process, origin: withLongStacks(Own, () => new Own()), since: this.loop.run.nowMicros },
      ...{ connection: null, subscribedOn: null, isUsedClosed: false, isConsumer: false, closed: null },
      parent: this.parentOf(client, process),
    });
    process.cleanups.add(() => this.clients.delete(client));
  }

  opened(client: Client, localPort: number): void {
    const watched = this.clients.get(client);
    const app = this.loop.run.world.applications.runs.find(({ name }) => name === watched?.process.simulated.name);
    const connection = app?.traffic.connectionAt(localPort);
    if (watched === undefined || connection?.isData !== true) return;
    watched.connection = connection;
    this.byConnection.set(connection, watched);
  }

  closing(client: Client): void {
    const watched = this.clients.get(client);
    if (watched?.closed === null) watched.closed = { at: this.loop.run.nowMicros, stuck: this.judge(client, watched) };
  }

  usedClosed(client: Client): void {
    const watched = this.clients.get(client);
    if (watched !== undefined) watched.isUsedClosed = true;
  }

  /** Notes that a call has waited too long for this client. */
  noteSlow(client: Client): void {
    const watched = this.clients.get(client);
    const root = watched?.parent ?? watched;
    if (watched === undefined || root === undefined || root.isConsumer) return;
    // The cluster of ioredis waits too, and has the options.
    if (watched !== root && client.status !== undefined) return;
    const stuck = this.describe(client, watched, 'slow');
    const [kind] = /(?<=\/)(?:cluster|sentinel)(?=\/[^/]+$)/.exec(root.file) ?? [];
    this.slow.push({ ...stuck, finds: (kind as 'cluster' | 'sentinel' | undefined) ?? stuck.finds });
  }

  private observe({ command, side, reply, machine }: Passage): void {
    if (command === null) return;
    const { connection, name, argv, isBlocking } = command;
    if (reply instanceof ErrorReply && /(?:^|-)READONLY /.test(reply.text)) this.readOnly.set(connection, reply);
    if (side !== 'request') return;
    if (isBlocking) {
      // The timeout of WAIT is in milliseconds.
      const micros = blockMicrosOf(name, argv) / (name.startsWith('wait') ? MS_PER_SECOND : 1);
      this.blockMicros.set(machine, Math.max(micros, this.blockMicros.get(machine) ?? 0));
    }
    const sender = this.byConnection.get(connection);
    if (sender !== undefined && isConsuming(command)) (sender.parent ?? sender).isConsumer = true;
    const watched = name.endsWith('subscribe') ? sender : undefined;
    if (watched !== undefined) watched.subscribedOn = name.endsWith('unsubscribe') ? null : connection;
  }

  /** node-redis hides the members of such a client, so every later client of the process is assumed to be one. */
  private parentOf(client: Client, process: ScriptProcess): Watched | undefined {
    const isHelper = client.options?.connectionName?.includes('-cluster(') === true;
    return [...this.clients].findLast(
      ([other, watched]) =>
        watched.process === process &&
        (client.status === undefined
          ? client.options !== undefined && /client\/dist\/lib\/(?:cluster|sentinel)\//.test(watched.file)
          : other.nodes !== undefined && (isHelper || other.nodes().includes(client))),
    )?.[1];
  }

  private conclude(): void {
    const all = [...this.clients.values()];
    this.stuck = [...this.clients].flatMap(([client, watched]) => {
      const { closed, process } = watched;
      if (closed === null) return this.judge(client, watched) ?? [];
      const isReplaced = all.some((other) => other.process === process && other.since >= closed.at);
      return isReplaced ? [] : (closed.stuck ?? []);
    });
    this.stuck = [...this.slow, ...this.stuck];
    this.clients.clear();
  }

  private symptomOf(client: Client, watched: Watched): Symptom | null {
    const { connection, subscribedOn, parent, isUsedClosed, process } = watched;
    const { world } = this.loop.run;
    if (client.status === 'end' || client.isOpen === false) {
      const isReplaced = [...this.clients.values()].some(
        (other) => other.process === process && other.subscribedOn?.isOpen === true && other.since > watched.since,
      );
      return parent === undefined && (isUsedClosed || (subscribedOn !== null && !isReplaced)) ? 'gaveUp' : null;
    }
    if (connection?.isOpen !== true || connection.server === null || connection.proxy !== null) return null;
    const server = world.process(connection.server);
    if (server?.state === 'dead' || (server?.startedAt ?? 0) > connection.openedAt) {
      if (connection.pending().length > 0) return 'waiting';
      if (connection.subscriptions.size === 0) return null;
      return connection.awaited(1).length > 0 ? 'waiting' : 'listening';
    }
    if (this.readOnly.has(connection)) return 'readOnly';
    return subscribedOn !== null && subscribedOn !== connection ? 'unsubscribed' : null;
  }

  private findsOf(options: ClientOptions, { parent, connection }: Watched): StuckClient['finds'] {
    const server = connection?.server ?? null;
    const { cluster, managed } = server === null ? {} : this.loop.run.world.groups.of(server).topology;
    if (cluster !== undefined && parent?.file.endsWith('/cluster/index.js') === true) return 'cluster';
    if (options.sentinels) return 'sentinel';
    return managed !== undefined && hostOf(options) === managed.endpoint ? 'endpoint' : 'address';
  }

  private judge(client: Client, watched: Watched): StuckClient | null {
    const symptom = client.options && this.symptomOf(client, watched);
    return symptom ? this.describe(client, watched, symptom) : null;
  }

  private describe(client: Client, watched: Watched, symptom: Symptom): StuckClient {
    const { options = {} } = client;
    const machine = watched.process.simulated.name;
    const [{ connection }, { origin }] = [watched, watched.parent ?? watched];
    const sentTimes = (connection?.awaited(Infinity) ?? []).map(({ sentAt }) => sentAt);
    const times = [...sentTimes, this.loop.run.nowMicros];
    // A silent primary's successor starts when the primary is gone.
    const goneAt = this.loop.run.world.process(connection?.server ?? '')?.startedAt ?? 0;
    const refusal = connection === null ? undefined : this.readOnly.get(connection);
    return {
      ...{ symptom, machine, options, file: watched.file, defaults: watched.defaults },
      ...{ line: sourceLineOf(origin), opener: callingPackageOf(origin), connectionName: connectionNameOf(client) },
      isSubscriber: (connection?.subscriptions.size ?? 0) > 0,
      isRefusalWrapped: refusal !== undefined && refusal.code !== 'READONLY',
      hasUnacknowledged: sentTimes.some((at) => at >= goneAt),
      finds: this.findsOf(options, watched),
      blockMicros: this.blockMicros.get(machine) ?? 0,
      quietMicros:
        times.length === 1
          ? Infinity
          : times.reduce((most, at, index) => Math.max(most, at - (times[index - 1] ?? at)), 0),
    };
  }
}
