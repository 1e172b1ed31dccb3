/** A change to a deployment, independent of the file format. `withFix.ts` applies it to the topology and the files. */
import { configName, roleOfWord } from '../../../../engine/index.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { BYTES_PER_MIB, MS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { ProcessSpec } from '../../../model/topology/topology.ts';

export type Fix =
  /** A directive for every data node: `['min-replicas-to-write', '1']`. */
  | { readonly kind: 'directive'; readonly words: readonly string[] }
  /** Enables the AOF on every data node. */
  | { readonly kind: 'appendOnly' }
  | { readonly kind: 'quorum'; readonly quorum: number }
  | { readonly kind: 'downAfter'; readonly ms: number }
  | { readonly kind: 'failoverTimeout'; readonly ms: number }
  /** The number of sentinels, and the quorum. */
  | { readonly kind: 'sentinels'; readonly count: number; readonly quorum: number }
  /** The number of replicas of the primary. */
  | { readonly kind: 'replicas'; readonly count: number }
  /**
   * Makes servers restart after they exit. Containers get a restart policy. If `isSupervisor` is set, the servers are
   * not in containers and get a supervisor such as systemd.
   */
  | { readonly kind: 'restart'; readonly isSupervisor?: true }
  /**
   * Puts every data node's data directory on a volume: the volume mounted at `mount`, or else a new one. `directory` is
   * the current data directory, if it may differ from the image's default.
   */
  | { readonly kind: 'volume'; readonly mount?: string; readonly directory?: string; readonly value?: string }
  /**
   * Makes the servers require a password, taken from a variable or a Kubernetes Secret. `password` is a placeholder
   * value for files that can use neither, such as redis.conf.
   */
  | { readonly kind: 'password'; readonly password: string }
  /** Gives each data node its own `requirepass` as `masterauth`. */
  | { readonly kind: 'masterauth' }
  /** Makes Docker's DNS server reject unknown short names instead of forwarding them, for these Compose services. */
  | { readonly kind: 'resolver'; readonly services: readonly string[] }
  /** Makes every data node run as PID 1 of its container. */
  | { readonly kind: 'exec' }
  /** Makes a Deployment stop a data pod before it starts the next one. */
  | { readonly kind: 'recreate' }
  /** Schedules each pod on a separate Kubernetes node. */
  | { readonly kind: 'apart' }
  /** A disruption budget: the maximum number of unavailable pods while nodes are drained. */
  | { readonly kind: 'budget'; readonly away: number }
  /** The `failureThreshold` of the data nodes' liveness or startup probe. */
  | { readonly kind: 'liveness'; readonly failures: number; readonly probe?: 'startup' }
  /** The memory limit of every data node, in bytes: a whole number of MiB. */
  | { readonly kind: 'memory'; readonly bytes: number }
  /** The time between SIGTERM and SIGKILL for every data node. */
  | { readonly kind: 'grace'; readonly seconds: number }
  /** How long a rolling update waits after each data pod. */
  | { readonly kind: 'minReady'; readonly seconds: number }
  /** Moves processes to other machines, and machines to other zones. This fix is written as a placement file. */
  | {
      readonly kind: 'place';
      readonly machines: Readonly<Record<string, readonly string[]>>;
      readonly zones: Readonly<Record<string, readonly string[]>>;
    };

/** The variable from which a Compose file gets a new password. A chart gets it from the Secret named below. */
export const PASSWORD_VARIABLE = 'REDIS_PASSWORD';
export const PASSWORD_SECRET = 'redis-password';

export const distinctFixes = (fixes: readonly Fix[]): readonly Fix[] => [
  ...new Map(fixes.map((fix) => [JSON.stringify(fix), fix])).values(),
];

const OUTPUT_LIMIT = 'client-output-buffer-limit';

/** Whether CONFIG SET makes the whole change, so that no server has to restart. */
export const isSetAtRuntime = (fix: Fix): fix is Fix & { readonly kind: 'directive' } =>
  fix.kind === 'directive' && [OUTPUT_LIMIT, 'repl-backlog-size', 'repl-timeout'].includes(fix.words[0] ?? '');

/** The directive that a fix sets on data nodes; null if it is another kind of change. */
export const directiveOfFix = (fix: Fix): readonly string[] | null =>
  fix.kind === 'directive' ? fix.words : fix.kind === 'appendOnly' ? ['appendonly', 'yes'] : null;

/** The option that a fix sets for each primary that a sentinel monitors; null if it sets none. */
export const sentinelOptionOf = (fix: Fix): { readonly name: string; readonly value: string } | null => {
  switch (fix.kind) {
    case 'downAfter':
      return { name: 'down-after-milliseconds', value: String(fix.ms) };
    case 'failoverTimeout':
      return { name: 'failover-timeout', value: String(fix.ms) };
    case 'password':
      return { name: 'auth-pass', value: fix.password };
    default:
      return null;
  }
};

/**
 * Whether setting the directive `words` would override the configuration line `line`. Output buffer limits must also
 * have the same client class, and `sentinel` lines the same option and primary.
 */
export const replaces = (words: readonly string[], line: string): boolean => {
  const [name = '', ...values] = line.trim().replace(/["']/g, '').split(/\s+/);
  const first = values[0]?.toLowerCase() ?? '';
  if (configName(name.toLowerCase()) !== configName(words[0] ?? '')) return false;
  if (words[0] === 'sentinel') return first === words[1] && values[1] === words[2];
  return words[0] !== OUTPUT_LIMIT || (values.length === words.length - 1 && roleOfWord(first) === words[1]);
};

/** Returns `lines` with the directive `words` replacing the last matching line, or appended if none matches. */
export const withLine = (lines: readonly string[], words: readonly string[]): readonly string[] => {
  const index = lines.findLastIndex((line) => replaces(words, line));
  return index < 0 ? [...lines, words.join(' ')] : lines.with(index, words.join(' '));
};

/** The names of the primaries that the sentinels monitor. */
export const monitoredNames = (processes: readonly ProcessSpec[]): readonly string[] => [
  ...new Set(
    processes.flatMap(({ directives }) =>
      directives.flatMap(([word, option, name = '']) =>
        word === 'sentinel' && option?.toLowerCase() === 'monitor' ? [name] : [],
      ),
    ),
  ),
];

/** Returns the YAML for a `--place` file, which assigns processes to machines and machines to zones. */
export const placementText = ({ machines, zones }: Extract<Fix, { kind: 'place' }>): string => {
  const section = (name: string, entries: Readonly<Record<string, readonly string[]>>): string =>
    Object.keys(entries).length === 0
      ? ''
      : `${name}:\n${Object.entries(entries)
          .map(([key, values]) => `  ${key}: [${values.join(', ')}]\n`)
          .join('')}`;
  return `${section('machines', machines)}${section('zones', zones)}`;
};

/** Formats a number of bytes as a Kubernetes quantity, such as `24Gi` or `512Mi`. */
export const memoryQuantity = (bytes: number): string => {
  const mebibytes = Math.ceil(bytes / BYTES_PER_MIB);
  return mebibytes % 1024 === 0 ? `${mebibytes / 1024}Gi` : `${mebibytes}Mi`;
};

/** Returns a short description of a fix for tables, such as `quorum 2`. */
export const describeFix = (fix: Fix): Sentence => {
  switch (fix.kind) {
    case 'directive':
      return fix.words.join(' ');
    case 'appendOnly':
      return 'appendonly yes';
    case 'quorum':
      return said`quorum ${fix.quorum}`;
    case 'downAfter':
      return `down-after-milliseconds ${fix.ms}`;
    case 'failoverTimeout':
      return `failover-timeout ${fix.ms}`;
    case 'sentinels':
      return said`${fix.count} sentinels, quorum ${fix.quorum}`;
    case 'replicas':
      return said`${fix.count} replicas`;
    case 'restart':
      return fix.isSupervisor ? said`a supervisor` : said`restart policy unless-stopped`;
    case 'volume':
      if (fix.directory === '/') return said`${said`a volume for the data directory`}; ${'dir /data'}`;
      return fix.mount === undefined ? said`a volume for the data directory` : `dir ${fix.mount}`;
    case 'password':
      return said`a password`;
    case 'masterauth':
      return said`masterauth on every data node`;
    case 'resolver':
      return said`dns_opt ndots:1 and no search domain for ${fix.services.join(', ')}, so that Docker denies the name itself`;
    case 'exec':
      return said`exec before the server's command`;
    case 'recreate':
      return 'strategy Recreate';
    case 'apart':
      return said`a separate node for each pod`;
    case 'budget':
      return said`a disruption budget with maxUnavailable ${fix.away}`;
    case 'liveness':
      return fix.probe === undefined
        ? said`liveness probe failureThreshold ${fix.failures}`
        : said`startup probe failureThreshold ${fix.failures}`;
    case 'memory':
      return said`a memory limit of ${memoryQuantity(fix.bytes)}`;
    case 'grace':
      return said`a grace period of ${fix.seconds} s`;
    case 'minReady':
      return `minReadySeconds ${fix.seconds}`;
    case 'place':
      return said`a different placement`;
  }
};

/** Describes the cost or trade-off of a fix in one sentence. */
export const costOfFix = (fix: Fix): Sentence => {
  switch (fix.kind) {
    case 'directive':
      return costOfDirective(fix.words);
    case 'appendOnly':
      return said`The AOF uses disk space and I/O, and its rewrites fork the server.`;
    case 'quorum':
      return fix.quorum === 1
        ? said`One sentinel that loses sight of a healthy primary starts a failover.`
        : said`A failover starts when ${fix.quorum} sentinels agree, and not with fewer.`;
    case 'downAfter':
      return said`A failover begins after about ${fix.ms / MS_PER_SECOND} s without a reply, whether the primary is down or only busy.`;
    case 'failoverTimeout':
      return said`Sentinels stop waiting for replicas after ${fix.ms / MS_PER_SECOND} s, so several may sync at the same time.`;
    case 'sentinels':
      return said`${fix.count} sentinels must run on separate machines, and clients must find the primary through them.`;
    case 'replicas':
      return said`Each added replica needs the memory of the whole dataset.`;
    case 'restart':
      return said`A server that crashes repeatedly is restarted without notice, so restarts need monitoring.`;
    case 'volume':
      return fix.mount === undefined
        ? said`Each volume uses storage until it is deleted.`
        : said`The server's user must be able to write to ${fix.mount}, or writes fail after the first save.`;
    case 'password':
      return said`Every client and health check needs the password.`;
    case 'masterauth':
      return said`The password is in one more place.`;
    case 'resolver':
      return said`These containers need fully qualified names for hosts outside Docker.`;
    case 'exec':
      return said`No command of the script can follow the server.`;
    case 'recreate':
      return said`Writes fail during an update, until the new pod is ready.`;
    case 'apart':
      return said`A pod stays pending while no node is free of its peers.`;
    case 'budget':
      return said`Node drains take longer, and wait while a pod is not ready.`;
    case 'liveness':
      return said`A server that hangs is restarted later.`;
    case 'memory':
      return said`The machine of each data node must have that much memory.`;
    case 'grace':
      return said`A server serves no client during its final save, so planned stops take longer.`;
    case 'minReady':
      return said`An update waits that long after each pod.`;
    case 'place':
      return said`Servers must move to other machines.`;
  }
};

const costOfDirective = ([name = '', value = '']: readonly string[]): Sentence => {
  if (name === OUTPUT_LIMIT) return said`A primary may use that much more memory during a full sync, beyond maxmemory.`;
  if (name === 'repl-backlog-size')
    return said`Every data node uses ${value} more memory, which counts towards maxmemory.`;
  if (name === 'repl-timeout') return said`A broken replication link is noticed later.`;
  if (name === 'min-replicas-to-write') return said`The primary rejects writes while no replica is connected.`;
  if (name === 'min-replicas-max-lag')
    return said`The primary rejects writes whenever its replicas have been silent for over ${value} s, even if they are only busy.`;
  if (name === 'appendfsync')
    return value === 'always' ? said`Every write waits for the disk.` : said`A slow disk can delay writes.`;
  if (name === 'maxmemory-policy') return said`A server that is full rejects writes instead of evicting keys.`;
  if (name === 'cluster-node-timeout')
    return said`A failover begins after about ${Number(value) / MS_PER_SECOND} s without a reply, whether the primary is down or only busy.`;
  return name === 'maxmemory'
    ? said`At ${value}, the server evicts keys or rejects writes, as its maxmemory-policy specifies.`
    : said`Any replica can become the primary.`;
};
