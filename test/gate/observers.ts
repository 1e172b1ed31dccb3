/**
 * The clients of the test oracle. Writers SET unique keys and record each reply. A reader polls INFO replication on
 * every server once a second, and reads all keys back at the end. They send raw commands, which the write ledger does
 * not track, and only record what they see.
 *
 * This file imports only types, so that the command can load it with `--module`.
 */
import type { Host, Ms } from '../../engine/index.ts';
import type { OwnAnswer, OwnClient, OwnClientOptions } from '../../sim/world/client/customClient.ts';
import type { WorkloadContext, WorkloadFactory } from '../../sim/run/customCode.ts';

/** The interval between a writer's writes to one shard. The recovery phase uses `POLL_MS` instead. */
export const WRITE_MS = 100;
export const POLL_MS = 1000;
/** The time after which a write without a reply counts as failed. */
export const TIMEOUT_MS = 1000;
/** The final read begins this long before the run can end. */
const READ_MS = 2000;
/** Hash tags with the slots 3300, 7365 and 15495: one for each of three shards. */
const TAGS = ['b', 'c', 'a'];

export interface OracleWriter {
  readonly name: string;
  readonly zone: string;
  /** The names of the built-in clients and probes in the same zone and on the same side of any partition. */
  readonly twins: readonly string[];
  /** Whether the plan isolates this writer with a partition. */
  readonly isCutOff: boolean;
}

export interface Write {
  readonly writer: string;
  readonly shard: string;
  readonly key: string;
  readonly sentMs: number;
  readonly repliedMs: number;
  readonly isAcknowledged: boolean;
}

/** The fields of INFO replication of each server that replied. */
export interface Poll {
  readonly atMs: number;
  readonly servers: Record<string, Readonly<Record<string, string>>>;
}

/** The result of a final read: the keys that exist, for each shard that replied. */
export type ReadBack = Record<string, readonly string[]>;

/** Everything that the oracle's clients recorded during a run. */
export interface Observations {
  readonly writes: Write[];
  readonly polls: Poll[];
  /**
   * The final reads: one at the end of the recovery phase, and a second if the run continued with restarted servers.
   */
  readonly reads: ReadBack[];
}

export const noObservations = (): Observations => ({ writes: [], polls: [], reads: [] });

/** Returns one workload for each writer, and one for the reader. */
export const observers = (writers: readonly OracleWriter[], seen: Observations): readonly WorkloadFactory[] => [
  ...writers.map(({ name, zone }): WorkloadFactory => (context) => ({
    name,
    zone,
    program: (host) => write(new Session(context, host), name, seen),
  })),
  (context) => ({
    name: 'oracle-reader',
    zone: writers[0]?.zone ?? 'zone-a',
    program: (host) => {
      const session = new Session(context, host);
      poll(session, seen);
      for (const endMs of [session.endMs, session.endMs + context.scenario.settlingMs])
        session.after(endMs - READ_MS - session.now(), () => readBack(session, seen));
    },
  }),
];

/**
 * Returns a read-only observer, for runs that extra writes would change. It takes the results of the built-in clients'
 * SADDs from their history, and reads their sets back itself.
 */
export const readOnlyObserver =
  (seen: Observations): WorkloadFactory =>
  (context) => ({
    name: 'oracle-reader',
    zone: 'zone-a',
    program: (host) => {
      const session = new Session(context, host);
      poll(session, seen);
      session.after(session.endMs - READ_MS, () => {
        const additions = context.recorder.history.operations.filter(({ kind }) => kind === 'setAdd');
        const members: string[] = [];
        seen.reads.push({ all: members });
        seen.writes.push(
          ...additions.map(({ client, token, invokedAt, completedAt, outcome }) => ({
            writer: client,
            shard: 'all',
            key: token,
            sentMs: invokedAt / 1000,
            repliedMs: (completedAt ?? invokedAt) / 1000,
            isAcknowledged: outcome === 'ok',
          })),
        );
        session.sender()(['SUNION', ...new Set(additions.map(({ key }) => key))], ({ reply }) =>
          members.push(...(reply as readonly string[])),
        );
      });
    },
  });

type Send = (words: readonly string[], replied: (answer: OwnAnswer) => void) => void;

class Session {
  readonly context: WorkloadContext;
  readonly shards: readonly string[];
  /** The end of the recovery phase. */
  readonly endMs: number;
  private readonly host: Host;

  constructor(context: WorkloadContext, host: Host) {
    const { topology, durationMs, settlingMs } = context.scenario;
    this.context = context;
    this.host = host;
    this.shards = topology.cluster === undefined ? TAGS.slice(0, 1) : TAGS;
    this.endMs = durationMs + settlingMs;
  }

  now(): number {
    return this.context.recorder.now() / 1000;
  }

  after(delayMs: number, then: () => void): void {
    this.host.setTimer(Math.ceil(delayMs) as Ms, then);
  }

  get isRecoveryPhase(): boolean {
    return this.now() >= this.context.scenario.durationMs;
  }

  /**
   * Returns a function that sends commands. In the recovery phase it connects for each request, because the simulator
   * then closes the clients of workloads.
   */
  sender(options: OwnClientOptions = {}): Send {
    const connect = (): OwnClient => this.context.connect(this.host, { timeoutMs: TIMEOUT_MS, ...options });
    const lasting = connect();
    return (words, replied) => (this.isRecoveryPhase ? connect() : lasting).send(words, replied);
  }
}

const write = (session: Session, writer: string, { writes }: Observations): void => {
  for (const shard of session.shards) {
    const send = session.sender();
    const next = (count: number): void => {
      const sentMs = session.now();
      if (sentMs >= session.endMs - READ_MS - TIMEOUT_MS) return;
      const key = `{${shard}}${writer}:${count}`;
      send(['SET', key, '1'], ({ outcome }) =>
        writes.push({ writer, shard, key, sentMs, repliedMs: session.now(), isAcknowledged: outcome === 'ok' }),
      );
      session.after(session.isRecoveryPhase ? POLL_MS : WRITE_MS, () => next(count + 1));
    };
    next(0);
  }
};

/** Opens a connection to each data server. */
const serversOf = (session: Session): readonly { readonly name: string; readonly send: Send }[] => {
  const { processes, machines } = session.context.scenario.topology;
  return processes
    .filter(({ kind }) => kind === 'redis')
    .map(({ name, machine, port, directives }) => {
      // Reach pods by name, as a new pod has a new address. Reach other servers by address, as a plan may change DNS.
      const { address, pod } = machines.find((one) => one.name === machine) ?? {};
      const password = directives.findLast(([directive]) => directive === 'requirepass')?.[1];
      return {
        name,
        send: session.sender({
          to: { server: `${pod === undefined ? address : name}:${port}`, ...(password ? { password } : {}) },
        }),
      };
    });
};

const poll = (session: Session, { polls }: Observations): void => {
  const servers = serversOf(session);
  const next = (): void => {
    if (session.now() >= session.endMs - TIMEOUT_MS) return;
    const replies: Poll = { atMs: session.now(), servers: {} };
    polls.push(replies);
    for (const { name, send } of servers) {
      send(['INFO', 'replication'], ({ reply }) => {
        if (typeof reply === 'string')
          replies.servers[name] = Object.fromEntries(
            reply.split('\r\n').map((line) => line.split(':', 2) as [string, string]),
          );
      });
    }
    session.after(POLL_MS, next);
  };
  if (servers.length > 1) next();
};

const readBack = (session: Session, { writes, reads }: Observations): void => {
  const read: ReadBack = {};
  reads.push(read);
  for (const shard of session.shards) {
    const keys = writes.filter((one) => one.shard === shard).map(({ key }) => key);
    session.sender()(['MGET', ...keys], ({ reply }) => {
      if (Array.isArray(reply)) read[shard] = keys.filter((_, index) => reply[index] !== null);
    });
    // A cluster that is down refuses MGET but still allows KEYS. If no server has a shard's keys, its data is lost.
    const servers = session.shards.length > 1 ? serversOf(session) : [];
    let lacking = 0;
    for (const { send } of servers)
      send(['KEYS', `{${shard}}*`], ({ reply }) => {
        if (Array.isArray(reply) && reply.length === 0 && ++lacking === servers.length) read[shard] ??= [];
      });
  }
};
