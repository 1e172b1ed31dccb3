/**
 * The clients of a simulation that are not built in: custom workloads, the user's applications or recordings of them,
 * and outside clients, which connect from outside the simulation.
 */
import { type Bytes, type Host, ScenarioError } from '../../engine/index.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { AppRun } from '../applications/appRun.ts';
import { ClientSecrets } from '../applications/clientSecrets.ts';
import { ActionLog, type LoggedRun } from '../applications/outside/actionLog.ts';
import { OutsideClient } from '../applications/outside/outsideClient.ts';
import { withGroups } from '../applications/outside/shardGaps.ts';
import { translatingHost } from '../applications/redactingHost.ts';
import { CommandTraps, type TrapWorld } from '../applications/traps/commandTraps.ts';
import type { GroupView } from '../verify/views/groupViews.ts';
import type { OutsideSpec, TurnRecording } from '../model/results/recordings.ts';
import { UsageTrackers } from '../applications/uses/usageTrackers.ts';
import { customClient, every } from '../world/client/customClient.ts';
import { recorderOf } from '../world/client/clientPrograms.ts';
import type { Recorder } from '../world/client/work/operationSource.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import { QuantileTable } from '../base/random/quantiles.ts';
import type { AppReport } from '../model/report.ts';
import type { WriteKind } from '../model/scenario.ts';
import { serviceLocator } from '../model/topology/serviceLocator.ts';
import type { OwnKey, OwnWorkload, WorkloadFactory } from './customCode.ts';
import type { AppWorkload } from '../applications/appHost.ts';
import type { RunOptions } from './run.ts';
import type { World } from './world.ts';
import { synchronousHost, withSynchronousMethods } from '../world/client/synchronous.ts';

/**
 * The link latency of outside clients, in microseconds. It is tiny, because real connections add their own, and so that
 * a reply outruns replication.
 */
const OUTSIDE_LATENCY = new QuantileTable([2, 2, 2]);

type Options = Pick<RunOptions, 'workloads' | 'tapes' | 'onAppLine'> & { readonly isTest?: boolean };

const failsOver = ({ topology, views, sentinels }: GroupView): boolean =>
  views.length > 1 &&
  (sentinels.length > 0 || (topology.cluster ?? topology.managed ?? topology.operator) !== undefined);

const trapWorldOf = (world: World): TrapWorld => ({
  get failsOver(): boolean {
    return world.groups.all.some(failsOver);
  },
  process: (name) => world.process(name),
  replicasOf: (server) =>
    (failsOver(world.groups.of(server)) ? world.views : []).filter(({ role, primary }) => {
      const source = role === 'replica' && primary !== null ? world.observers.places.node(primary) : null;
      return source?.name === server && source.role === 'primary';
    }),
});

const loggedRunOf = (world: World): LoggedRun => ({
  now: () => world.kernel.now,
  groupOf: (server) => world.groups.of(server).name,
  lacks: (server, operation) => {
    const { ledger } = world.observers;
    const [view, write] = [world.views.find(({ name }) => name === server), ledger.write(operation)];
    return view !== undefined && view.id !== null && write !== undefined && !ledger.holds(view, write);
  },
  hasExpired: (operation) => world.observers.ledger.expiries.of(operation) < world.kernel.now,
  hasKey: (server, database, key) => {
    const process = world.process(server ?? '');
    const expiry = process?.server?.expiryOf?.(database, key);
    const nowMicros = process?.machine.clock.wallMicros(world.kernel.now) ?? Infinity;
    return expiry !== undefined && (expiry.atMs ?? Infinity) * MICROS_PER_MS >= nowMicros;
  },
});

export class Applications {
  /** Keys of custom workloads. */
  readonly ownKeys: Map<Bytes, OwnKey> = new Map();
  /** The functions that produce the custom workloads' report sections. */
  readonly told: (() => AppReport)[] = [];
  /** The clients outside the simulation. Only an interactive run has any. */
  readonly outside: OutsideClient[] = [];
  /** All that act by arrivals: the applications, and the clients outside the simulation. */
  readonly clients: OutsideClient[] = [];
  /** The applications that are not recordings. Their event loop must advance the run. */
  readonly live: { readonly app: AppWorkload; readonly client: OutsideClient }[] = [];
  /** The time to which that event loop is to advance the run before its next step, or null if it is not to. */
  dueMicros: number | null = null;
  /** When tracking of outside clients' commands stopped to save memory, or null if it never stopped. */
  untrackedFromMs: number | null = null;
  readonly traps: CommandTraps;
  /** All applications, also those that have sent nothing. */
  readonly runs: AppRun[] = [];
  /** The commands and requests of the outside clients, if they are the machines of a test. */
  readonly log: ActionLog | null;
  private readonly world: World;
  private readonly options: Options;
  private readonly groupOf = (server: string | null): string => this.world.groups.of(server).name;
  readonly uses: UsageTrackers = new UsageTrackers(this.groupOf, (server, unixMs) => {
    const { now } = this.world.kernel;
    const clock = this.world.process(server ?? '')?.machine.clock;
    return clock === undefined ? now : now + unixMs * MICROS_PER_MS - clock.wallMicros(now);
  });
  private clientSecrets: ClientSecrets | null = null;

  /** Adds the clients' processes to the world, whose servers and observers must already exist. */
  constructor(world: World, options: Options) {
    this.world = world;
    this.options = options;
    this.traps = new CommandTraps(trapWorldOf(world));
    this.log = options.isTest === true ? new ActionLog(loggedRunOf(world)) : null;
    const { apps = [], outside = [] } = world.scenario.workload;
    for (const make of options.workloads ?? []) this.addCustomWorkload(make);
    for (const tape of apps) this.addApp('starts' in tape ? tape : this.clientOf(tape));
    for (const [index, spec] of outside.entries()) this.addOutside(new OutsideClient(spec, index, this.log));
  }

  /**
   * The applications, plus the clients outside the simulation that count as applications. Such a client counts if it
   * sent a command, or if it connected and a fault may have kept it from sending one.
   */
  get apps(): readonly AppRun[] {
    return this.runs.filter(
      (run) => !run.isOutside || run.hasAsked || (run.hasConnected && this.world.plan.length > 0),
    );
  }

  /** The secrets that clients use. Created lazily, because only runs with user code need them. */
  get secrets(): ClientSecrets {
    this.clientSecrets ??= new ClientSecrets(this.world.scenario);
    return this.clientSecrets;
  }

  /** Stops recording the commands of outside clients. From now on, their writes are not checked for loss. */
  untrack(): void {
    this.untrackedFromMs ??= this.world.kernel.now / MICROS_PER_MS;
    for (const client of this.outside) client.forget();
    for (const run of this.runs) if (run.isOutside) run.untrack();
  }

  /** Records which servers the outside clients can no longer connect to. */
  sample(): void {
    const { world } = this;
    if (this.outside.length === 0 || world.kernel.now > world.scenario.durationMs * MICROS_PER_MS) return;
    for (const run of this.runs) {
      const own = world.process(run.name)?.machine.stack;
      run.lookAtServers((name) => {
        const server = world.process(name);
        return (
          server === undefined || own === undefined || (server.state !== 'dead' && !server.machine.stack.isCutFrom(own))
        );
      });
    }
  }

  private get recorder(): Recorder {
    const { scenario, history, kernel } = this.world;
    return recorderOf(scenario, { history, now: () => kernel.now });
  }

  private addCustomWorkload(make: WorkloadFactory): void {
    const { world, recorder } = this;
    const { scenario } = world;
    const { always, sometimes } = world.assertions;
    const wrote = (key: Bytes, kind: WriteKind): void => void this.ownKeys.set(key, { key, isSet: kind === 'setAdd' });
    const made: OwnWorkload | AppWorkload = withSynchronousMethods(
      'workload',
      make({
        scenario,
        recorder,
        always,
        sometimes,
        every: (host, periodMs, tick) => every(host, recorder, periodMs, tick),
        connect: (host, { to = serviceLocator(scenario.topology), timeoutMs } = {}) => {
          if (to instanceof ScenarioError) throw to;
          return customClient(host, { name: made.name, recorder, wrote }, to, timeoutMs);
        },
      }),
    );
    if ('secrets' in made) return this.addLiveApp(made);
    const { program: own } = made;
    const program = (host: Host): void =>
      own(synchronousHost(scenario.topology.redacted === undefined ? host : translatingHost(host, this.secrets)));
    world.addRestarted({ name: made.name, zone: made.zone, program }, made.restart);
    if (made.report !== undefined) this.told.push(made.report);
    for (const key of made.keys ?? []) this.ownKeys.set(key.key, key);
  }

  private clientOf(spec: OutsideSpec & Pick<AppWorkload, 'restart'>): OutsideClient {
    return new OutsideClient(spec, this.clients.length);
  }

  private addLiveApp(app: AppWorkload): void {
    const { name, zone, restart, progress, secrets } = app;
    const client = this.clientOf({ name, zone, restart, ...(progress && { progress }), arrivals: [], heard: [] });
    for (const secret of secrets) this.secrets.redactor.add(secret);
    this.live.push({ app, client });
    this.options.tapes?.add(client);
    this.addApp(client);
  }

  private addOutside(client: OutsideClient): void {
    const { network, servers } = this.world;
    const process = this.addApp(client);
    const [own, others] = [[process.machine.stack], [...new Set(servers.map(({ machine }) => machine.stack))]];
    if (!client.hasLatency) network.changeLinks(own, others, { latency: OUTSIDE_LATENCY });
    network.changeLinks(others, own, { latency: OUTSIDE_LATENCY });
    this.outside.push(client);
  }

  private addApp(app: TurnRecording | OutsideClient): SimProcess {
    const { world, options } = this;
    const sentinels = new Set(
      world.sentinels.flatMap(({ process: { machine }, port }) => [
        `${machine.address}:${port}`,
        `${machine.name}:${port}`,
      ]),
    );
    const { shards } = world.observers.clusterWatch;
    const run = new AppRun(app, this.recorder, {
      sentinels,
      uses: this.uses,
      traps: this.traps,
      serverAt: (index) => world.observers.places.node(index)?.name ?? null,
      shards: withGroups(shards, world.groups.all),
      isPrimary: (server) =>
        shards.nodes().includes(server)
          ? shards.ownerOf(shards.slotOf(server) ?? -1) === server
          : world.groups
              .of(server)
              .views.every(({ name, isAlive, role }) => name === server || !isAlive || role !== 'primary'),
      isWritableReplica: (server) => {
        const view = world.views.find(({ name }) => name === server);
        const isConfigured = view?.role === 'replica' && world.observers.ledger.hasWritableReplicas;
        return view?.process.server?.isWritableReplica?.() ?? isConfigured;
      },
      groupOf: this.groupOf,
      changedAt: () => world.plan.changedAt,
      onLine: (line) => options.onAppLine?.(app.name, line),
    });
    this.runs.push(run);
    this.traps.senders.push(app.name);
    const process: SimProcess = world.addRestarted(
      { name: app.name, zone: app.zone, program: (host) => run.start(host, (handler) => process.onTerminate(handler)) },
      app.restart,
    );
    const { onExit } = process;
    process.onExit = (ended, end) => {
      run.exited();
      onExit?.(ended, end);
    };
    if (app instanceof OutsideClient) {
      this.clients.push(app);
      app.enter(process);
    }
    return process;
  }
}
