/**
 * What is deployed, and on which machines: the data that a scenario starts from. Importers make it from Compose files
 * and others; it may also come from JSON.
 */
import { ScenarioError, type VersionName, configName } from '../../engine/index.ts';
import type { Phrase } from '../text/phrase.ts';
import type { HealthProbes, Pod, PreStop, RestartDelays } from './platform.ts';

/** Of a process without a `version`. */
export const VERSION_DEFAULT: VersionName = 'redis-7.0';

/** A computer (or a pod): it has power, a clock, a disk and an address. */
export interface MachineSpec {
  readonly name: string;
  readonly zone: string;
  /** IPv4 address; an action of the plan can change it at a restart. */
  readonly address: string;
  /**
   * The computer that it shares with other machines. Containers on one host have different addresses, and lose power
   * together. If missing, the machine is a computer of its own.
   */
  readonly host?: string;
  /** How far its wall clock is ahead (negative: behind) at the start; 0 if missing. */
  readonly clockOffsetMs?: number;
  /** If missing, the machine is no pod. */
  readonly pod?: Pod;
}

/** `redis` is a data node; `sentinel` monitors data nodes and makes failovers. */
export type ProcessKind = 'redis' | 'sentinel';

/** The container's restart policy, which acts after the process or the machine went down. */
export const RESTART_POLICIES = ['no', 'always', 'on-failure', 'unless-stopped'] as const;

export type RestartPolicy = (typeof RESTART_POLICIES)[number];

/** What the image's entrypoint does with the configuration file at a later start. */
export type ConfigFileKeeping =
  /** There is no file: all directives are options of the command, and CONFIG REWRITE is refused. */
  | 'none'
  /** It writes a new file at every start, so changes made by the node are lost. */
  | 'rewritten'
  /** It sets its own directives in the existing file, and keeps all others. */
  | 'set'
  /** It writes the file once; after that only the node changes it. */
  | 'kept'
  /**
   * An init container writes it, and does what `entrypoint` says, when the pod is made and when its machine boots. A
   * container that starts again in its pod finds the file as it was left.
   */
  | 'ofPod';

/** The sentinels that an entrypoint asks for the primary. */
export interface AskSentinels {
  /** The name under which they monitor it. */
  readonly primaryName: string;
  /** `host:port`, asked in this order until one answers. */
  readonly sentinels: readonly string[];
  /** The sentinels' password; null: none. */
  readonly password: string | null;
  /** How many rounds it asks, and the pause between them. */
  readonly tries: number;
  readonly pauseMs: number;
  /**
   * If none answers: `exit` ends the process with status 1; `primary` takes the one that the sentinel on this machine
   * knew in its earlier life, or else this process, for a sentinel the data node on its machine; `directives` starts it
   * with its own directives, as for the first time.
   */
  readonly otherwise: 'exit' | 'primary' | 'directives';
  /**
   * The primary that they name must take connections. If it does not, they are asked again, and in the end the process
   * ends with status 1.
   */
  readonly mustAnswer?: boolean;
  /** If missing, it asks each of them. */
  readonly service?: AskedService;
}

/**
 * The sentinels behind a service of the platform: it hands each question to one of the pods that it takes for ready, be
 * it dead by now.
 */
export interface AskedService {
  /** How long one question may last. */
  readonly timeoutMs: number;
  /** How often it asks, although it was answered. */
  readonly questions: number;
}

/**
 * What the image's entrypoint does over the network before the process starts. The first start skips it and uses
 * `directives`. See `entrypoint.ts`.
 */
export interface Entrypoint {
  /** Null: it asks nobody, and the primary is the one in `directives`. */
  readonly ask: AskSentinels | null;
  /** How long it waits for the primary's port to open, before it ends with status 1; 0: it does not wait. */
  readonly waitForPrimaryMs: number;
  /** Of a cluster node whose image corrects nodes.conf: see `nodeAddresses.ts`. */
  readonly nodes?: NodeNames;
  /**
   * Whom a data node follows at a later start, as `host:port`; null: nobody. For nodes whose primary in `directives` is
   * an order that somebody gave once, such as an operator. If missing: that primary.
   */
  readonly follows?: string | null;
}

/** The names of a cluster's nodes. Each must have an address, or the entrypoint waits for it. */
export interface NodeNames {
  readonly names: readonly string[];
  /** For one name, and the pause between two of them. */
  readonly tries: number;
  readonly pauseMs: number;
  /** Docker knows only the names of running containers; those of pods stay. */
  readonly whileRunning: boolean;
}

export interface ProcessSpec {
  readonly name: string;
  readonly kind: ProcessKind;
  /** Name of its machine. */
  readonly machine: string;
  readonly port: number;
  /** Names in DNS for the process's machine: service, container and host name. */
  readonly aliases: readonly string[];
  /**
   * Directives that the image's entrypoint gives the server at every start, in order: `['replicaof', 'redis-main',
   * '6379']`.
   */
  readonly directives: readonly (readonly string[])[];
  /** If missing: `none` for a data node, `kept` for a sentinel, which needs a file. */
  readonly configFile?: ConfigFileKeeping;
  /** If missing: the process starts at once. */
  readonly entrypoint?: Entrypoint;
  readonly restart: RestartPolicy;
  /** How often the policy starts it again, as in `on-failure:3`; if missing: always. */
  readonly restartsMax?: number;
  /** Whether the data directory outlives the container (a volume). It always outlives a reboot of the machine. */
  readonly persistentData: boolean;
  /**
   * It is the main process of a container, which ends with it. If missing or false, a child that saves a snapshot goes
   * on for a while after `kill -9`.
   */
  readonly isContainer?: boolean;
  /** Where it comes from, for messages: `replication.compose.yaml: services.redis-main`. */
  readonly origin: string;
  /** Of Redis or Valkey; if missing: Redis 7.0. An action of the plan can change it. */
  readonly version?: VersionName;
  /**
   * What its container may take of the machine's memory: a server that needs more is killed. If missing: all that there
   * is.
   */
  readonly memoryBytesMax?: number;
  /** If missing: those of Docker. */
  readonly restartDelays?: RestartDelays;
  readonly probes?: HealthProbes;
  readonly preStop?: PreStop;
  /** Those of its aliases that are services of the platform: they lead to its pod only while that is ready. */
  readonly services?: readonly string[];
}

/** A cluster that is created from empty nodes as soon as all of them answer; clients start after that. */
export interface ClusterSetup {
  /** Its processes in the order in which redis-cli gets them: first the primaries, then the replicas. */
  readonly create: readonly string[];
  /** Replicas of each primary; if `parts` is given, the largest number of them. */
  readonly replicas: number;
  /** The role of each node, if redis-cli would decide otherwise. */
  readonly parts?: readonly ClusterPart[];
}

/** The role of a node in a new cluster. */
export type ClusterPart =
  | { readonly kind: 'primary'; readonly slots: readonly SlotRange[] }
  /** `primary` is the index of its primary in the same list. */
  | { readonly kind: 'replica'; readonly primary: number };

/** Both ends are included. */
export interface SlotRange {
  readonly first: number;
  readonly last: number;
}

/** A service that was left out but may run Redis. So nothing can be said about what the deployment lacks. */
export interface LeftOut {
  readonly name: string;
  readonly kind: ProcessKind;
}

/**
 * Parts of a deployment that the simulation can leave out: a `proxy` in front of Redis, an `operator`, a Kustomize
 * `patch`, a `sidecar` that restarts servers, a `service` that may run Redis, a `script` (start script, probe or hook),
 * a `setting`, `storage` that is emptied more often than a container is replaced, or a `file` that was not given.
 */
export const OMISSION_NAMES = [
  'proxy',
  'operator',
  'patch',
  'sidecar',
  'service',
  'script',
  'setting',
  'storage',
  'file',
] as const;

export type OmissionName = (typeof OMISSION_NAMES)[number];

/** Something that is not modelled, and can change data loss or downtime. */
export interface Omission {
  readonly name: OmissionName;
  /** The warning or note that reports it. */
  readonly text: string;
}

/** Between two zones, both ways. */
export interface Distance {
  /** Two names. */
  readonly zones: readonly string[];
  readonly ms: number;
  readonly jitterMs?: number;
}

export interface Topology {
  readonly name: string;
  readonly machines: readonly MachineSpec[];
  readonly processes: readonly ProcessSpec[];
  readonly cluster?: ClusterSetup;
  /** If missing: zones of one region, 0.6 ms apart. */
  readonly distances?: readonly Distance[];
  /** When the certificates of TLS expire, from the start of the run; if missing: not in this run. */
  readonly tlsExpiresMs?: number;
  /** What the importer assumed or ignored, a line each, with file and key. */
  readonly warnings: readonly string[];
  readonly leftOut?: readonly LeftOut[];
  readonly omissions?: readonly Omission[];
  /** The Helm chart whose behaviour is modelled. */
  readonly chart?: string;
  /**
   * Machines that are containers of one Compose project, and whose host nothing names. Runs treat each as a computer of
   * its own; `check` also fails those of a zone together, as one Docker host.
   */
  readonly unplaced?: readonly string[];
  /** What is true of the model for any file: its version of Redis, and the differences to that of the images. */
  readonly notes?: readonly string[];
  /** Name, warnings and notes for other languages, by their English words. */
  readonly phrases?: Readonly<Record<string, Phrase>>;
  /**
   * Present if the passwords are placeholders: the real ones by their placeholders. JSON has an empty object here. See
   * `secrets/placeholders.ts`.
   */
  readonly redacted?: ReadonlyMap<string, string> | Readonly<Record<string, never>>;
}

/** Passwords that importers assume where the files do not have the real one. They are no secrets. */
export const ASSUMED_PASSWORDS = {
  ofChart: 'drawn-by-the-chart',
  ofSecret: 'from-a-secret',
  ofHash: 'given-as-a-hash',
} as const;

/** Limits for topologies from unknown sources. */
export const TOPOLOGY_MACHINES_MAX = 256;
export const TOPOLOGY_PROCESSES_MAX = 512;

/** The computer of a process: its machine, or the host that this shares with others. */
export const hostOf = ({ machines }: Topology, { machine }: ProcessSpec): string =>
  machines.find(({ name }) => name === machine)?.host ?? machine;

/** How the entrypoint keeps the process's configuration file. */
export const configFileOf = ({ kind, configFile }: ProcessSpec): ConfigFileKeeping =>
  configFile ?? (kind === 'sentinel' ? 'kept' : 'none');

/** The values of the process's last directive of that name, or of its older name; null: there is none. */
export const directiveOf = ({ directives }: Pick<ProcessSpec, 'directives'>, name: string): readonly string[] | null =>
  directives.findLast(([word = '']) => word === name || configName(word) === name)?.slice(1) ?? null;

/** A data node that is part of a cluster. */
export const isClusterNode = (process: ProcessSpec): boolean =>
  process.kind === 'redis' && directiveOf(process, 'cluster-enabled')?.[0] === 'yes';

/**
 * The password that clients of the default user need; null: none. Users are loaded last, so a line `user default …` has
 * precedence over `requirepass`.
 */
export const passwordOf = (process: Pick<ProcessSpec, 'directives'>): string | null => {
  const rules = process.directives.findLast(([word, name]) => word === 'user' && name === 'default')?.slice(2);
  const password = rules === undefined ? directiveOf(process, 'requirepass')?.[0] : passwordIn(rules);
  return password === undefined || password === '' ? null : password;
};

/** ACL rules apply in their order. */
const passwordIn = (rules: readonly string[]): string | undefined => {
  const last = rules.findLast(
    (rule) => rule.startsWith('>') || ['nopass', 'resetpass', 'reset'].includes(rule.toLowerCase()),
  );
  return last?.startsWith('>') === true ? last.slice(1) : undefined;
};

/** Gets the text of a file by the name that a scenario has for it; throws `ScenarioError` if it does not exist. */
export type ReadText = (file: string) => string;

/** The error for a file that exists but cannot be read. It must not be treated as missing. */
export class UnreadableFileError extends ScenarioError {}
