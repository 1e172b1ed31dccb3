/**
 * Reads one Compose service as data: all of the container's settings, regardless of how its image uses them. The images
 * are modelled in `bitnamiRedis.ts`, `officialImage.ts` and others.
 *
 * A key that would change what runs, and is not modelled, is an error. Other keys that are not read are in `unread`.
 *
 * Source: compose-spec, "Services".
 */
import { said } from '../../../../engine/core/said.ts';
import type { Mount } from '../images/mounts.ts';
import type { FirstStart } from '../shell/firstStart.ts';
import { splitShellWords } from '../../../world/shell/shellWords.ts';
import type { LocatedText } from '../sourceLocation.ts';
import type { ReadText, RestartPolicy } from '../../../model/topology/topology.ts';
import { type UnreadKey, unreadIn, warnOfUnread } from '../unread/unreadKeys.ts';
import { type YamlEntry, type YamlMap, flattenToText, peek } from '../yamlTree.ts';
import { type ContainerSupervision, readSupervision } from './composeSupervision.ts';
import {
  type ComposePlacement,
  readPlacement,
  readReplicas,
  readRestart,
  readRestartsMax,
  swarmKeyOf,
} from './composeDeploy.ts';
import { readEnvironment } from './composeEnvironment.ts';
import { readExtraHosts } from './extraHosts.ts';
import { readMounts } from './composeMounts.ts';
import { type HostPort, readHostPorts, readOpenPorts } from './composePorts.ts';
import type { ComposeReader } from './composeReader.ts';

export interface ComposeService {
  readonly name: string;
  /** The service's key path in the file, `services.<name>`. */
  readonly path: string;
  readonly line: number;
  readonly image: LocatedText;
  /** The location of the `build` key, or null if there is none. If set, `image` names the result of the build. */
  readonly build: LocatedText | null;
  /** The container's entrypoint, or null to use the image's default. */
  readonly entrypoint: LocatedArgv | null;
  readonly command: LocatedArgv | null;
  readonly containerName: LocatedText | null;
  readonly hostname: LocatedText | null;
  /** The container's fully qualified host name, as seen from inside. Absent if it has no domain. */
  readonly fullName?: string;
  /** Set if the container belongs to a Kubernetes pod. */
  readonly isPod?: true;
  /** The extra context that a start script needs when the container is in a pod. */
  readonly inPod?: PodScriptContext;
  /**
   * The state of the deployment's first start-up, as this container's start script sees it. If absent, the script runs
   * as if the other servers were already up.
   */
  readonly firstStart?: FirstStart;
  readonly environment: ReadonlyMap<string, LocatedText>;
  readonly replicas: number;
  readonly restart: RestartPolicy;
  /** The maximum number of restarts, or null for no limit. */
  readonly restartsMax: number | null;
  /** How the platform supervises the container: memory limit, probes, grace period and restart delays. */
  readonly supervision: ContainerSupervision;
  /** The service's profiles. If there are any, the service starts only when one of them is active. */
  readonly profiles: readonly LocatedText[];
  readonly place: ComposePlacement;
  readonly dependsOn: readonly LocatedText[];
  readonly networks: readonly LocatedText[];
  readonly networkAliases: readonly string[];
  /** The service's static `ipv4_address` in each network. */
  readonly addresses: readonly LocatedText[];
  /** The `extra_hosts` entries, as addresses by host name. */
  readonly extraHosts?: ReadonlyMap<string, string>;
  readonly mounts: readonly Mount[];
  /** The volumes that the service's Dockerfile declares. */
  readonly builtVolumes?: readonly string[];
  /** The working directory. Defaults to the image's working directory. */
  readonly workingDirectory?: string;
  /** Whether the container has an init or shares a PID namespace, so that its command is not PID 1. */
  readonly hasInit?: boolean;
  /** Whether the container's stop signal is not SIGTERM. */
  readonly hasOtherStopSignal?: boolean;
  /** Set if the service's containers are swarm tasks. */
  readonly isTask?: true;
  /** Whether the container's file system is read-only outside its mounts. */
  readonly isReadOnly: boolean;
  readonly hostPorts: readonly HostPort[];
  /** The container ports that are published on a non-loopback address of the host. */
  readonly openPorts?: readonly number[];
  /**
   * The keys that the importer did not read. Absent for a pod, whose unread keys are reported for the whole manifest.
   */
  readonly unread?: readonly UnreadKey[];
}

interface PodScriptContext {
  readonly name: string;
  /** The variables that Kubernetes adds for Services. */
  variables(): ReadonlyMap<string, string>;
  /** The values of all Secrets. */
  secrets(): readonly string[];
  /** Returns the container's definition with placeholders for the pod's ordinal and address. */
  template(): ComposeService;
}

/** The arguments of a command, with their location in the source file. */
export interface LocatedArgv {
  readonly at: LocatedText;
  readonly words: readonly string[];
}

/** Unsupported service keys. They are errors, because they would change what runs or which containers can connect. */
const UNSUPPORTED_KEYS: readonly string[] = ['external_links', 'volumes_from'];

/** Reads one Compose service. `tree` is the whole file, and `map` is the service definition with `extends` resolved. */
export const readService = (
  reader: ComposeReader,
  tree: YamlMap,
  name: string,
  entry: YamlEntry,
  map: YamlMap,
  read: ReadText,
): ComposeService => {
  const path = `services.${name}`;
  checkKeys(reader, map, path);
  const image = reader.optionalText(map, 'image', path);
  const build = map.entries.get('build');
  if (image === null) throw reader.error(entry.line, path, said`has no image`);
  const containerName = reader.optionalText(map, 'container_name', path);
  const replicas = readReplicas(reader, map, path);
  if (containerName !== null && replicas > 1) {
    throw reader.error(containerName.line, containerName.key, said`cannot be shared by ${replicas} replicas`);
  }
  const mounts = readMounts(reader, tree, map, path);
  const hostPorts = readHostPorts(reader, map, path);
  const fixed = hostPorts[0];
  if (fixed !== undefined && replicas > 1) {
    const isOfSwarm = map.entries.has('deploy') && !map.entries.has('scale');
    const message = said`host port ${fixed.text} cannot be shared by ${replicas} replicas`;
    if (!isOfSwarm) throw reader.errorAt(fixed, message);
    reader.warnAt(
      fixed,
      said`${message}, unless they run in a swarm that load-balances connections; assuming that they do`,
    );
  }
  const directory = map.entries.get('working_dir');
  const signal = map.entries.get('stop_signal')?.value;
  return {
    name,
    path,
    line: entry.line,
    image,
    containerName,
    replicas,
    hostPorts,
    openPorts: readOpenPorts(reader, map, path),
    build: build === undefined ? null : { line: build.line, key: `${path}.build`, text: '' },
    entrypoint: readArgv(reader, map, 'entrypoint', path),
    command: readArgv(reader, map, 'command', path),
    hostname: reader.optionalText(map, 'hostname', path),
    environment: readEnvironment(reader, map, path, read, { image, mounts }),
    restart: readRestart(reader, tree, map, path),
    restartsMax: readRestartsMax(reader, tree, map, path),
    supervision: readSupervision(reader, tree, map, path),
    profiles: reader.names(map, 'profiles', path),
    place: readPlacement(reader, map, path),
    dependsOn: reader.names(map, 'depends_on', path),
    networks: reader.names(map, 'networks', path),
    networkAliases: readNetworkAliases(reader, map, path),
    addresses: readAddresses(reader, map, path),
    extraHosts: readExtraHosts(reader, map, path),
    mounts,
    ...(directory === undefined
      ? {}
      : { workingDirectory: reader.text(directory.value, directory.line, `${path}.working_dir`, false) }),
    ...(swarmKeyOf(tree, map) === null ? {} : { isTask: true }),
    isReadOnly: reader.optionalText(map, 'read_only', path)?.text === 'true',
    hasInit: reader.optionalText(map, 'init', path)?.text === 'true' || map.entries.has('pid'),
    hasOtherStopSignal: signal?.kind === 'scalar' && !/^(?:(?:SIG)?TERM|15)$/.test(String(peek(signal))),
    // Collect the unread keys last, because any key that has not been read by now is reported as unread.
    unread: unreadIn(map, 'compose'),
  };
};

/** Warns about the service's keys that the importer did not read. `hasPeers` is true if there are several servers. */
export const warnOfUnreadKeys = (
  reader: ComposeReader,
  { path, unread = [] }: ComposeService,
  hasPeers: boolean,
): void => warnOfUnread(unread, hasPeers, ({ line, key }, message) => reader.warn(line, `${path}.${key}`, message));

const checkKeys = (reader: ComposeReader, map: YamlMap, path: string): void => {
  for (const [key, entry] of map.entries)
    if (UNSUPPORTED_KEYS.includes(key)) throw reader.error(entry.line, `${path}.${key}`, said`not supported yet`);
  const alias = reader.names(map, 'links', path).find(({ text }) => new Set(text.split(':')).size > 1);
  if (alias !== undefined) {
    throw reader.errorAt(
      alias,
      said`'${alias.text}': link aliases are not supported yet; give the service a network alias instead`,
    );
  }
};

/**
 * Reads `command` or `entrypoint` as arguments. A string is split as a shell would split it; a list is used as it is.
 */
const readArgv = (reader: ComposeReader, map: YamlMap, name: string, path: string): LocatedArgv | null => {
  const entry = map.entries.get(name);
  if (entry === undefined || (entry.value.kind === 'scalar' && entry.value.value === null)) return null;
  const key = `${path}.${name}`;
  if (entry.value.kind === 'list') {
    const words = entry.value.items.map((item, index, all) =>
      reader.text(item, item.line, key, true, flattenToText(all[index - 1])),
    );
    return { at: reader.locate({ line: entry.line, key, text: words.join(' ') }), words };
  }
  const text = reader.text(entry.value, entry.line, key);
  const words = splitShellWords(text);
  if (words === null) throw reader.error(entry.line, key, said`unterminated quote`);
  return { at: reader.locate({ line: entry.line, key, text }), words };
};

const readNetworkAliases = (reader: ComposeReader, map: YamlMap, path: string): readonly string[] => {
  const networks = map.entries.get('networks')?.value;
  if (networks?.kind !== 'map') return [];
  const aliases: string[] = [];
  for (const [network, entry] of networks.entries) {
    if (entry.value.kind !== 'map') continue;
    const key = `${path}.networks.${network}`;
    for (const alias of reader.names(entry.value, 'aliases', key)) aliases.push(alias.text);
  }
  return aliases;
};

const readAddresses = (reader: ComposeReader, map: YamlMap, path: string): readonly LocatedText[] => {
  const networks = map.entries.get('networks')?.value;
  if (networks?.kind !== 'map') return [];
  return [...networks.entries].flatMap(([network, entry]) => {
    if (entry.value.kind !== 'map') return [];
    const address = reader.optionalText(entry.value, 'ipv4_address', `${path}.networks.${network}`);
    return address === null ? [] : [address];
  });
};

/**
 * Returns whether Compose starts the service when these profiles are active. The profile `*` activates all, and the
 * profile with an empty name is active if no other is.
 */
export const isStarted = ({ profiles }: Pick<ComposeService, 'profiles'>, active: readonly string[]): boolean =>
  profiles.length === 0 ||
  active.includes('*') ||
  profiles.some(({ text }) => (active.length === 0 ? text === '' : active.includes(text)));
