/**
 * A scenario as a file has it, for programs: a parameter that a fault does not have does not compile. Made of the description of scenarios
 * by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */

/** Whom an entry strikes: a role, or the name of a process or a machine. */
export type Target =
  | 'the primary'
  | 'a replica'
  | 'the most advanced replica'
  | 'the least advanced replica'
  | 'a sentinel'
  | 'the sentinel leader'
  | 'a voter'
  | 'the sentinels'
  | 'a minority of the sentinels'
  | 'a majority of the sentinels'
  | 'the primaries'
  | 'a minority of the primaries'
  | 'a majority of the primaries'
  | 'the clients'
  | 'a minority of the machines'
  | 'a majority of the machines'
  | 'the dead nodes'
  | (string & {});

/** A scenario. */
export interface ScenarioFile {
  /** Where editors find this description. */
  readonly $schema?: string;
  /** What reports call it. */
  readonly name: string;
  /** What it shows, in one line. */
  readonly teaches?: string;
  /** What is deployed. */
  readonly topology: Topology | File;
  /** Who works with the servers; without it three clients and a probe in each zone. */
  readonly workload?: Workload;
  /** What happens to the deployment. */
  readonly plan?: readonly Strike[] | Chaos;
  /** How long clients work and the plan goes on. */
  readonly durationMs?: number;
  /** That the deployment then has to recover, without faults. */
  readonly settlingMs?: number;
  /** If some data cannot be read back at the end, the servers that are down are started first. */
  readonly restartsIfDown?: boolean;
  /** What must come out; safety checks must hold whether they are named or not. */
  readonly expects?: Expectations;
}

/** The deployment itself: the servers, and who follows whom. */
interface Topology {
  /** What reports call the deployment. */
  readonly name?: string;
  /** The servers. */
  readonly processes: readonly Process[];
  /** The computers; without it one for each process. */
  readonly machines?: readonly Machine[];
  /** How sentinels without directives watch the primaries, each under the name of its process. */
  readonly watch?: Watch;
  /** Makes the data nodes a cluster, as `redis-cli --cluster create` does; clients start when it is up. */
  readonly cluster?: Cluster;
  /** Latencies between zones; those that are not here are 0.6 ms apart. */
  readonly distances?: readonly Distance[];
  /** What an importer assumed. */
  readonly warnings?: readonly string[];
  /** What is true of the model for any file. */
  readonly notes?: readonly string[];
  /** Services that an importer left out. */
  readonly leftOut?: readonly LeftOut[];
  /** What an importer could not model. */
  readonly omissions?: readonly Omission[];
  /** The Helm chart whose behaviour is modelled. */
  readonly chart?: string;
  /** Containers of one Compose project whose host nothing names. */
  readonly unplaced?: readonly string[];
  /** Of the run, when the certificates of TLS expire, by the clock of each machine; without it not in this run. */
  readonly tlsExpiresMs?: number;
}

/** A data node or a sentinel. */
interface Process {
  /** Its name; clients reach it by that. */
  readonly name: string;
  /** A data node, or a sentinel. */
  readonly kind?: 'redis' | 'sentinel';
  /** The data node whose replica it is from its start; without it a primary. */
  readonly follows?: string;
  /** The zone of its machine, where that is not among `machines`; without it `zone-a`. */
  readonly zone?: string;
  /** The machine that it runs on; without it one of its own, with its name. */
  readonly machine?: string;
  /** Where it listens; without it 6379, for a sentinel 26379. */
  readonly port?: number;
  /** Further names that lead to its machine. */
  readonly aliases?: readonly string[];
  /** Lines of its configuration, `["appendonly", "yes"]`; a sentinel without any watches all primaries. */
  readonly directives?: readonly (readonly string[])[];
  /** What the entrypoint does with its configuration file at a later start; without it `none`, for a sentinel `kept`. */
  readonly configFile?: 'none' | 'rewritten' | 'set' | 'kept' | 'ofPod';
  /** What the image's entrypoint does over the network before each later start; importers write it. */
  readonly entrypoint?: Entrypoint;
  /** Its container's restart policy. */
  readonly restart?: 'no' | 'always' | 'on-failure' | 'unless-stopped';
  /** How often that starts it again; without it always. */
  readonly restartsMax?: number;
  /** Its data are on a volume, which outlives the container. */
  readonly persistentData?: boolean;
  /** It is the main process of a container, which ends with it. */
  readonly isContainer?: boolean;
  /** Where it comes from, for messages. */
  readonly origin?: string;
  /** Of Redis or Valkey; without it `redis-7.0`. */
  readonly version?: 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-9';
  /** Of memory that its container may take: a server that needs more is killed; without it there is no limit. */
  readonly memoryBytesMax?: number;
  /** How long a container that has ended waits for its next start. */
  readonly restartDelays?: RestartDelays;
  /** How the platform looks whether the container lives and serves. */
  readonly probes?: HealthProbes;
  /** What happens before the container gets SIGTERM. */
  readonly preStop?: PreStop;
  /** Those of its aliases that lead to it only while its pod is ready. */
  readonly services?: readonly string[];
}

/** What the image's entrypoint does over the network before each later start; importers write it. */
interface Entrypoint {
  /** The sentinels that it asks for the primary. */
  readonly ask: AskSentinels | null;
  /** How long it waits for the primary's port. */
  readonly waitForPrimaryMs: number;
  /** Names of the nodes of a cluster, which must have addresses. */
  readonly nodes?: NodeNames;
  /** Whom it follows then, null being nobody; without it the primary in `directives`. */
  readonly follows?: string | null;
}

/** The sentinels that it asks for the primary. */
interface AskSentinels {
  /** The name under which they watch it. */
  readonly primaryName: string;
  /** Asked in this order. */
  readonly sentinels: readonly string[];
  /** What the sentinels want to hear. */
  readonly password: string | null;
  /** How often all of them are asked. */
  readonly tries: number;
  /** Between two rounds. */
  readonly pauseMs: number;
  /** What it does if none answers. */
  readonly otherwise: 'exit' | 'primary' | 'directives';
  /** The primary that they name must take connections. */
  readonly mustAnswer?: boolean;
  /** They stand behind a service, which hands each question to one of the pods that seem to be ready. */
  readonly service?: AskedService;
}

/** They stand behind a service, which hands each question to one of the pods that seem to be ready. */
interface AskedService {
  /** That one question may last. */
  readonly timeoutMs: number;
  /** How often it asks, although it was answered. */
  readonly questions: number;
}

/** Names of the nodes of a cluster, which must have addresses. */
interface NodeNames {
  /** The names. */
  readonly names: readonly string[];
  /** How often each is looked up. */
  readonly tries: number;
  /** Between two of them. */
  readonly pauseMs: number;
  /** Only running containers have a name. */
  readonly whileRunning: boolean;
}

/** How long a container that has ended waits for its next start. */
interface RestartDelays {
  /** The first time. */
  readonly firstMs: number;
  /** The second time, and twice as long each time after that. */
  readonly nextMs: number;
  /** At most. */
  readonly maxMs: number;
  /** That it must have run, until the next delay is the first one again. */
  readonly resetAfterMs: number;
}

/** How the platform looks whether the container lives and serves. */
interface HealthProbes {
  /** Until it has succeeded, the others wait; a container that fails it is ended. */
  readonly startup?: HealthProbe;
  /** A container that fails it is ended, and its restart policy starts it again. */
  readonly liveness?: HealthProbe;
  /** A container that fails it is not ready, and a rolling update waits for it. */
  readonly readiness?: HealthProbe;
}

/** How the platform looks after a container. */
interface HealthProbe {
  /** One after another; each must be answered as wanted. */
  readonly asks: readonly HealthQuestion[];
  /** From the start of the container to the first time. */
  readonly delayMs: number;
  /** From one time to the next. */
  readonly everyMs: number;
  /** For all questions together. */
  readonly timeoutMs: number;
  /** In a row, until the probe has failed. */
  readonly failures: number;
  /** In a row, until it has succeeded. */
  readonly successes: number;
}

/** A command, and what its answer must have. */
interface HealthQuestion {
  /** The command and its arguments. */
  readonly command: readonly string[];
  /** One of these must be in the answer. */
  readonly wants: readonly string[];
  /** Who is asked; without it the container itself. */
  readonly server?: string;
  /** A container that has answered it once as wanted is not asked again. */
  readonly once?: boolean;
}

/** What happens before the container gets SIGTERM. */
interface PreStop {
  /** That it only waits. */
  readonly sleepMs?: number;
  /** Makes another server the primary, if that is in the same pod. */
  readonly handOver?: HandOver;
}

/** Makes another server the primary, if that is in the same pod. */
interface HandOver {
  /** Where the sentinel of the same pod listens. */
  readonly sentinelPort: number;
  /** The name under which it watches the primary. */
  readonly primaryName: string;
  /** What the sentinel wants to hear. */
  readonly password: string | null;
  /** For which the server takes no more writes; without it it goes on. */
  readonly pauseWritesMs?: number;
  /** It orders the failover; otherwise it only waits for it. */
  readonly orders: boolean;
  /** Until the sentinel must name another primary. */
  readonly waitMs: number;
  /** It does not wait where the sentinel refuses the order, or is gone. */
  readonly endsIfRefused?: boolean;
}

/** A computer, or a pod: it has power, a clock, a disk and an address. */
interface Machine {
  /** Its name. */
  readonly name: string;
  /** The zone that it stands in. */
  readonly zone?: string;
  /** Its IPv4 address; without it the next free one from 10.0.0.1 on. */
  readonly address?: string;
  /** The computer that it shares with other machines: they lose power together. */
  readonly host?: string;
  /** How far its wall clock is ahead at the start, or with a minus behind. */
  readonly clockOffsetMs?: number;
  /** The machine is a pod of Kubernetes. */
  readonly pod?: Pod;
}

/** The machine is a pod of Kubernetes. */
interface Pod {
  /** The StatefulSet that it belongs to; ordinals go by the order of the machines. */
  readonly set: string;
  /** That its containers may take to end, with their hooks. */
  readonly graceMs: number;
  /** It has a service with an address that stays when it is replaced. */
  readonly keepsAddress?: boolean;
  /** Of the set that may be away at once while nodes are drained; without it all. */
  readonly awayMax?: number;
  /** Nothing keeps it off the computer of another pod of its set. */
  readonly mayShare?: boolean;
  /** It is not there before its set is scaled up. */
  readonly isSpare?: boolean;
}

/** How sentinels without directives watch the primaries, each under the name of its process. */
interface Watch {
  /** That must agree before one asks for votes; without it a majority. */
  readonly quorum?: number;
  /** Without an answer until a sentinel holds a server to be down; without it 30000. */
  readonly downAfterMs?: number;
  /** The limit of each step of a failover; without it 180000. */
  readonly failoverTimeoutMs?: number;
  /** That synchronise with a new primary at once; without it 1. */
  readonly parallelSyncs?: number;
}

/** Makes the data nodes a cluster, as `redis-cli --cluster create` does; clients start when it is up. */
interface Cluster {
  /** The nodes, first the primaries, then the replicas; without it all data nodes. */
  readonly create?: readonly string[];
  /** Replicas of each primary. */
  readonly replicas?: number;
  /** The role of each node, where `redis-cli` would decide otherwise. */
  readonly parts?: readonly ClusterPart[];
}

/** The role of one node. */
interface ClusterPart {
  /** Its role. */
  readonly kind: 'primary' | 'replica';
  /** Of a primary: its slots. */
  readonly slots?: readonly SlotRange[];
  /** Of a replica: the place of its primary in `create`, from 0. */
  readonly primary?: number;
}

/** Slots, both ends included. */
interface SlotRange {
  /** The first slot. */
  readonly first: number;
  /** The last slot. */
  readonly last: number;
}

/** How far apart two zones are. */
interface Distance {
  /** The two zones. */
  readonly zones: readonly string[];
  /** What a segment usually takes, one way. */
  readonly ms: number;
  /** Up to so much more, drawn for each segment. */
  readonly jitterMs?: number;
}

/** A service that was left out, though it may run Redis. */
interface LeftOut {
  /** Its name. */
  readonly name: string;
  /** What it may be. */
  readonly kind: 'redis' | 'sentinel';
}

/** Something that is not modelled, and can change data loss or downtime. */
interface Omission {
  /** Its kind. */
  readonly name: 'proxy' | 'operator' | 'patch' | 'sidecar' | 'service' | 'script' | 'setting' | 'storage' | 'file';
  /** The warning that reports it. */
  readonly text: string;
}

/** A deployment file beside the scenario. */
interface File {
  /** A Compose file, Kubernetes manifests, Helm values, redis.conf or nodes.conf. */
  readonly file: string;
}

/** Who works with the servers; without it three clients and a probe in each zone. */
interface Workload {
  /** The clients; without it two that add to sets, and one that sets registers. */
  readonly clients?: readonly Client[];
  /** One for each zone, and in a cluster for each range of slots; without it these. */
  readonly probes?: readonly Probe[];
}

/** A program that works with the servers. */
interface Client {
  /** Its name. */
  readonly name: string;
  /** The zone that it stands in; without it that of the first machine. */
  readonly zone?: string;
  /** What it does. */
  readonly kind?: 'setAdd' | 'register' | 'reader' | 'sharedRegister' | 'queue' | 'counter' | 'lock' | 'multiKey';
  /** How often it asks; in a closed loop at most. */
  readonly operationsPerSecond?: number;
  /** It goes to this server, whose name it looks up at each connect. */
  readonly server?: string;
  /** It asks sentinels for the primary before each connect, and makes sure that it is one. */
  readonly sentinel?: Sentinel;
  /** It does it wrong: it asks sentinels at its start, and keeps that address for ever. */
  readonly sentinelOnce?: SentinelOnce;
  /** It asks any node which node has which slots, and follows redirections. */
  readonly cluster?: ClusterNodes;
  /** AUTH of the data nodes. */
  readonly password?: string;
  /** After which it gives an operation up, and its connection; 0: never. */
  readonly timeoutMs?: number;
  /** It sends WAIT behind each write, on the same connection. */
  readonly wait?: Wait;
  /** That its values are padded to. */
  readonly valueBytes?: number;
  /** How many keys it uses in turn; without it one, or four registers. */
  readonly keys?: number;
  /** All its keys have this hash tag, so they are in one slot of a cluster. */
  readonly hashTag?: string;
  /** `open` sends at that rate whatever comes back, `closed` when the last answer has come; without it `open`. */
  readonly loop?: 'open' | 'closed';
  /** In a closed loop: from an answer to the next operation. */
  readonly thinkMs?: number;
  /** Which side of its queue a client is on. */
  readonly queue?: Queue;
  /** How long locks are held; without it 2 s of a lease of 5 s. */
  readonly lock?: Lock;
  /** A reader asks these in turn, instead of `server`. */
  readonly servers?: readonly string[];
  /** Whom a reader with `sentinel` reads from; without it the primary. */
  readonly readsFrom?: 'primary' | 'replicas';
  /** Of the run, when its work begins; without it at once. */
  readonly fromMs?: number;
  /** Of the run, when its work is over; without it at the end. */
  readonly untilMs?: number;
  /** Whose habits it has: as that library does by default, it waits as long as it takes, and sends again what had no answer. */
  readonly like?: 'ioredis' | 'node-redis';
  /** After which each of its keys expires (PX). */
  readonly ttlMs?: number;
  /** Bursts and ramps: how `operationsPerSecond` changes, in the order of the times. */
  readonly rates?: readonly Rate[];
}

/** It asks sentinels for the primary before each connect, and makes sure that it is one. */
interface Sentinel {
  /** The name under which the sentinels watch the primary. */
  readonly name: string;
  /** The sentinels, in the order in which they are asked first. */
  readonly sentinels: readonly string[];
  /** What the sentinels want to hear. */
  readonly password?: string;
  /** It listens to one sentinel too, and leaves a primary as soon as it is told of another. */
  readonly listens?: boolean;
}

/** It does it wrong: it asks sentinels at its start, and keeps that address for ever. */
interface SentinelOnce {
  /** The name under which the sentinels watch the primary. */
  readonly name: string;
  /** The sentinels, in the order in which they are asked first. */
  readonly sentinels: readonly string[];
  /** What the sentinels want to hear. */
  readonly password?: string;
}

/** It asks any node which node has which slots, and follows redirections. */
interface ClusterNodes {
  /** The nodes that it is told of. */
  readonly nodes: readonly string[];
}

/** It sends WAIT behind each write, on the same connection. */
interface Wait {
  /** How many replicas must have the write. */
  readonly replicas: number;
  /** How long the server may wait for them; 0: for ever. */
  readonly timeoutMs: number;
}

/** Which side of its queue a client is on. */
interface Queue {
  /** It puts elements there, or takes them. */
  readonly side: 'producer' | 'consumer';
  /** How a consumer takes them; without it `LPOP`. */
  readonly takesBy?: 'LPOP' | 'BLPOP' | 'LMOVE';
}

/** How long locks are held; without it 2 s of a lease of 5 s. */
interface Lock {
  /** PX of the lock's key. */
  readonly leaseMs: number;
  /** How long it works before it releases the lock. */
  readonly holdMs: number;
}

/** A change of how often a client asks. */
interface Rate {
  /** Of the run, when it begins. */
  readonly atMs: number;
  /** The new rate. */
  readonly operationsPerSecond: number;
  /** That it takes to get there, evenly; without it at once. */
  readonly overMs?: number;
}

/** Writes and reads every 100 ms, and so measures how long its zone is without service. */
interface Probe {
  /** Its name. */
  readonly name: string;
  /** The zone that it stands in; without it that of the first machine. */
  readonly zone?: string;
  /** It goes to this server, whose name it looks up at each connect. */
  readonly server?: string;
  /** It asks sentinels for the primary before each connect, and makes sure that it is one. */
  readonly sentinel?: Sentinel;
  /** It does it wrong: it asks sentinels at its start, and keeps that address for ever. */
  readonly sentinelOnce?: SentinelOnce;
  /** It asks any node which node has which slots, and follows redirections. */
  readonly cluster?: ClusterNodes;
  /** AUTH of the data nodes. */
  readonly password?: string;
  /** What it writes and reads; in a cluster it stands for its range of slots. */
  readonly key?: string;
}

/** Something that happens to the deployment. */
export type Strike =
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'power'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'kill'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'pause'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'slow'; readonly target: Target; readonly forMs?: number; readonly with: { readonly times: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'clockJump'; readonly target: Target; readonly with: { readonly byMs: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'drift'; readonly target: Target; readonly forMs?: number; readonly with: { readonly ppm: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'partition'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly groups: readonly (readonly Target[])[]; readonly oneWay?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'clog'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly delayMs: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'jitter'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly upToMs: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'lossy'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly percent: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'bandwidth'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly bytesPerSecond: number; readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'reset'; readonly target?: Target; readonly with?: { readonly from?: Target; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'silentNames'; readonly target?: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'slowNames'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly delayMs: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'wrongName'; readonly target?: Target; readonly forMs?: number; readonly with: { readonly name: string; readonly to?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'point'; readonly target?: Target; readonly with: { readonly name: string; readonly to: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'slowDisk'; readonly target: Target; readonly forMs?: number; readonly with: { readonly byMs: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'stuckDisk'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'fullDisk'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly roomBytes?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'ioError'; readonly target: Target; readonly forMs?: number; readonly with: { readonly on: 'read' | 'write' | 'sync'; readonly times?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'lyingFsync'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'tornWrites'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'undoneRename'; readonly target: Target; readonly forMs?: number; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'bitRot'; readonly target: Target; readonly with: { readonly file: string }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'recreate'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly graceMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'newAddress'; readonly target: Target; readonly forMs?: number; readonly with: { readonly address: string }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'terminate'; readonly target: Target; readonly forMs?: number; readonly with?: { readonly graceMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'upgrade'; readonly target: Target; readonly with: { readonly to: 'redis-7.0' | 'redis-7.2' | 'redis-7.4' | 'redis-8.2' | 'redis-8.8' | 'valkey-8' | 'valkey-9'; readonly graceMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'stop'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'deletePod'; readonly target: Target; readonly with?: { readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'rollingUpdate'; readonly target: Target; readonly with?: { readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'drain'; readonly target: Target; readonly with?: { readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'scale'; readonly target: Target; readonly with: { readonly pods: number; readonly startMs?: number }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'moveSlots'; readonly target: Target; readonly with: { readonly to: Target; readonly slots: number | string; readonly pauseMs?: number; readonly perMigrate?: number; readonly replace?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'fixSlots'; readonly target: Target; readonly with?: { readonly withUnreachable?: boolean; readonly pauseMs?: number; readonly perMigrate?: number; readonly replace?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'addNode'; readonly target: Target; readonly with: { readonly member: Target; readonly follows?: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'moveReplica'; readonly target: Target; readonly with: { readonly to: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'removeNode'; readonly target: Target; readonly with?: { readonly to?: Target; readonly pauseMs?: number; readonly perMigrate?: number; readonly replace?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'boot'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'start'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'command'; readonly target: Target; readonly with: { readonly argv: readonly (string | { readonly idOf: Target })[]; readonly stranger?: boolean }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'promote'; readonly target: Target; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'follow'; readonly target: Target; readonly with: { readonly primary: Target }; readonly mayMiss?: boolean }
  | { readonly when: AtMs | AfterEvent | AtMicros; readonly do: 'heal'; readonly target?: Target; readonly mayMiss?: boolean };

/** A time of the run. */
interface AtMs {
  /** From the start of the run. */
  readonly atMs: number;
}

/** Behind an event, whenever that comes. */
interface AfterEvent {
  /** An event of a process, by its kind and what it tells. */
  readonly after: Event;
  /** Which of these events; without it the first. */
  readonly nth?: number;
  /** From the event to the strike. */
  readonly delayMs?: number;
}

/** An event of a process, by its kind and what it tells. */
interface Event {
  /** What has happened. */
  readonly kind: 'note.history' | 'note.stream' | 'note.write' | 'note.moved' | 'note.step' | 'note.redirect' | 'note.saved' | 'note.leftOut' | 'note.evicted' | 'note.logged' | 'note.role' | 'note.sync' | 'note.replica' | 'note.belief' | 'note.sentinel' | 'note.vote' | 'note.leader' | 'note.odown' | 'note.epoch' | 'note.cluster' | 'note.slots' | 'note.selected' | 'note.mark';
  /** The process that it happened to; without it any. */
  readonly node?: string;
  /** What the event must tell, as text. */
  readonly fields?: Readonly<Record<string, string>>;
}

/** The same to the microsecond. */
interface AtMicros {
  /** From the start of the run. */
  readonly atMicros: number;
}

/** Each seed draws a plan of its own. */
interface Chaos {
  /** The generator. */
  readonly generate: 'chaos';
  /** What it draws from; without it all that this deployment can show. */
  readonly kinds?: readonly ('power' | 'kill' | 'pause' | 'slow' | 'recreate' | 'newAddress' | 'partition' | 'clog' | 'lossy' | 'bandwidth' | 'reset' | 'clockJump' | 'drift' | 'silentNames' | 'slowNames' | 'wrongName' | 'slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'undoneRename' | 'lyingFsync' | 'tornWrites' | 'bitRot' | 'save' | 'rewrite' | 'setting' | 'sentinelFailover' | 'clusterFailover' | 'failover' | 'promote' | 'follow' | 'stop' | 'repair' | 'partitionWhileSyncing' | 'powerInFailover' | 'pauseLeader' | 'clockJumpOnVoter' | 'killAtSave' | 'twoAtOnce' | 'faultInHealing')[];
  /** That a plan has at most; without it 14. */
  readonly entriesMax?: number;
}

/** What must come out; safety checks must hold whether they are named or not. */
interface Expectations {
  /** By check: its verdict; `any`: it is not judged. */
  readonly verdicts?: Readonly<Record<string, 'holds' | 'violated' | 'unknown' | 'not exercised' | 'not observable' | 'any'>>;
  /** Who takes writes at the end; in a cluster several. */
  readonly primary?: string | readonly string[];
  /** By process: whose replica it is at the end. */
  readonly follows?: Readonly<Record<string, string>>;
  /** By client: what it may go through. */
  readonly clients?: Readonly<Record<string, ClientExpectation>>;
  /** What must be logged, or must not. */
  readonly logs?: readonly LogExpectation[];
  /** Writes acknowledged. */
  readonly acknowledged?: Bounds;
  /** Lost writes. */
  readonly lost?: Bounds;
  /** Writes lost without a permitted cause. */
  readonly bugs?: Bounds;
  /** Writes of unknown fate. */
  readonly unknown?: Bounds;
  /** Unavailable ms. */
  readonly unavailableMs?: Bounds;
  /** Lost writes that WAIT had acknowledged. */
  readonly waitedLost?: Bounds;
  /** Full synchronisations. */
  readonly fullSyncs?: Bounds;
  /** Stale ms. */
  readonly staleMs?: Bounds;
  /** Failovers. */
  readonly failovers?: Bounds;
  /** Longest failover ms. */
  readonly failoverMs?: Bounds;
  /** Refused plan entries. */
  readonly refused?: Bounds;
  /** Checks violated. */
  readonly violated?: Bounds;
  /** Downtime ms. */
  readonly downtimeMs?: Bounds;
  /** How far the medians of two worlds may be apart in `npx faultline compare`. */
  readonly tolerance?: Tolerance;
  /** Events that must come in this order, each behind the one before it; others may come between, and the same ones earlier. */
  readonly order?: readonly Event[];
}

/** What a client may go through. */
interface ClientExpectation {
  /** Ms without an answer, all in all. */
  readonly outageMs?: Bounds;
  /** By error: how many of its operations may end with it. */
  readonly errors?: Readonly<Record<string, Bounds>>;
}

/** Limits of a figure, both included; without one there is none on that side. */
interface Bounds {
  /** At least. */
  readonly min?: number;
  /** At most. */
  readonly max?: number;
}

/** Lines of logs with a text in them. */
interface LogExpectation {
  /** What stands in the line. */
  readonly text: string;
  /** The process that logs it; without it any. */
  readonly node?: string;
  /** How many lines; without it at least one. */
  readonly times?: Bounds;
}

/** How far the medians of two worlds may be apart in `npx faultline compare`. */
interface Tolerance {
  /** Of the figure. */
  readonly percent?: number;
  /** Of a time. */
  readonly ms?: number;
  /** Of a share. */
  readonly points?: number;
}
