/**
 * Determines what a container of the official `redis` or `valkey/valkey` image runs: the server, with a mounted
 * configuration file and the options of its command. These images take no settings from the environment. A Bitnami
 * image whose command bypasses its setup script behaves the same way, so it is read here too.
 *
 * Invariant: the image turns protected mode off, has its data in /data, and does not wait for other containers.
 * /data is an anonymous volume only if the tag names Redis 7.4 or older, whichever version is simulated. Changes that
 * the node makes to its configuration last only if the file is in a mounted directory.
 * Source: docker-library/redis, valkey-io/valkey-container and redis-stack/redis-stack: Dockerfile, entrypoint,
 * documentation; sentinel.c of Redis 7.0 (sentinelIsRunning), for the file that must be writable.
 */
import { said } from '../../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { ComposeService } from '../compose/composeService.ts';
import { requiredPassword } from '../conf/confPasswords.ts';
import { containerOfLines, portOf } from '../conf/containerOfLines.ts';
import { SENTINEL_WITHOUT_FILE, missingDirectory, missingFile, readOnlySentinel } from '../conf/serverExits.ts';
import {
  type ConfLine,
  type FindIncluded,
  lastLine,
  lastValue,
  lineOfWords,
  readConf,
  withIncluded,
} from '../conf/redisConf.ts';
import { nameOf } from '../imageVersions.ts';
import { omitted } from '../omitted.ts';
import { type LocatedText, padToLine, resolveFromFile } from '../sourceLocation.ts';
import type { ConfigFileKeeping, ReadText } from '../../../model/topology/topology.ts';
import type {
  ClusterContainer,
  ClusterCreateCommand,
  DataContainer,
  Directives,
  MonitorDirective,
  PrimarySettingLocations,
  SentinelContainer,
} from './containers.ts';
import type { KnownImage } from './images.ts';
import { findMounted } from './mounts.ts';
import { type ContainerCommand, readServerCommand } from './serverCommand.ts';
import {
  type Storage,
  dataFilesOf,
  ephemeralDirectory,
  keepsData,
  nodesFileOf,
  outlivesContainer,
  storageOf,
} from './dataDirectory.ts';
import { SERVER_PROGRAM, withServerProgram } from '../../../world/shell/programs.ts';
import { isWithin } from '../../../world/shell/shellFiles.ts';
import { REDIS_PORT, SENTINEL_PORT } from '../../../model/topology/addresses.ts';

type ServerContainer =
  | { readonly kind: 'redis'; readonly redis: DataContainer }
  | { readonly kind: 'sentinel'; readonly sentinel: SentinelContainer }
  | { readonly kind: 'cluster'; readonly cluster: ClusterContainer };

export type OfficialContainer =
  | (ServerContainer & Pick<Server, 'wrapper'>)
  /** A one-off job that runs and exits. It matters only if it creates a cluster. */
  | { readonly kind: 'tool'; readonly order: ClusterCreateCommand | null };

type Server = Extract<ContainerCommand, { readonly kind: 'server' }>;

/** The official image's built-in defaults: protected mode is off, unless a configuration file enables it. */
const IMAGE_DEFAULTS: Directives = Object.freeze([['protected-mode', 'no']]);
/**
 * Whether the image is older than Redis 6.2. Its sentinel then always resolves configured host names, and only once.
 */
export const alwaysResolves = ({ product, tag }: Pick<KnownImage, 'product' | 'tag'>): boolean =>
  /^redis:(?:[2-5]|6\.0)(?:\.|$|-)/.test(`${product}:${tag}`);
/**
 * Matches images that declare a volume at /data. Redis 8 and Valkey dropped that volume, but it is unknown in which
 * tags, so none of their tags match.
 */
const WITH_VOLUME = /^redis:[2-7](?:\.|$|-)/;
const DATA_DIRECTORY = '/data';
/** Directories that exist in the image, and in which start scripts may put files. */
const DIRECTORIES: readonly string[] = [
  '/',
  '/data',
  '/etc',
  '/home',
  '/opt',
  '/root',
  '/run',
  '/tmp',
  '/usr/local/bin',
  '/usr/local/etc',
  '/var',
  '/var/lib',
  '/var/log',
  '/var/run',
];
const REPLICAS_MAX = 100;

/** The defaults of an image that starts Redis without a setup script: its directives, working directory and volumes. */
interface Layout {
  /** The directives that the image's server build has by default. */
  readonly first: Directives;
  readonly workingDirectory: string;
  /** The volumes that the image declares. */
  readonly volumes: readonly string[];
}

const BITNAMI: Layout = { first: [['protected-mode', 'yes']], workingDirectory: '', volumes: [] };

const layoutOf = ({ kind, product, tag, isStack }: KnownImage, service: ComposeService): Layout => {
  if (kind !== 'official') return BITNAMI;
  if (isStack !== true)
    return {
      first: IMAGE_DEFAULTS,
      workingDirectory: DATA_DIRECTORY,
      volumes: WITH_VOLUME.test(`${product}:${tag}`) ? [DATA_DIRECTORY] : [],
    };
  // Redis Stack has no working directory: its entrypoint passes the data directory as an option.
  const directory = service.environment.get('REDIS_DATA_DIR')?.text || DATA_DIRECTORY;
  return {
    first: IMAGE_DEFAULTS,
    workingDirectory: service.command === null && service.entrypoint === null ? directory : '',
    volumes: [],
  };
};

/** Interprets the container's command and scripts until they start the server. Throws `ScenarioError`. */
export const startedBy = (
  reader: ComposeReader,
  service: ComposeService,
  product: KnownImage['product'],
  read: ReadText,
): ContainerCommand =>
  readServerCommand(reader, service, {
    program: `${product}-server`,
    hasDirectory: (path) => DIRECTORIES.includes(path),
    read,
  });

export const readOfficialImage = (
  reader: ComposeReader,
  given: ComposeService,
  image: KnownImage,
  read: ReadText,
): OfficialContainer => {
  const service = image.isStack === true ? withStackCommand(given) : given;
  const command = startedBy(reader, service, image.product, read);
  if (command.kind === 'tool') return { kind: 'tool', order: parseClusterCreate(reader, command.at, command.words) };
  return { ...containerOf(reader, service, image, command, layoutOf(image, given), read), wrapper: command.wrapper };
};

const containerOf = (
  reader: ComposeReader,
  service: ComposeService,
  image: KnownImage,
  command: Server,
  layout: Layout,
  read: ReadText,
): ServerContainer => {
  const { kind, product, tag, isStack } = image;
  warnOfVariables(reader, service, command, layout);
  const { lines: own, keeping } = configurationOf(reader, service, command, read);
  const lines =
    command.isSentinel && (command.looksUp || alwaysResolves({ product, tag }))
      ? [lineOfWords(['sentinel', 'resolve-hostnames', 'yes'], command.at), ...own]
      : own;
  const checked = reader.checked(lines, command.isSentinel ? 'sentinel' : 'redis', image);
  if (lastValue(checked, 'daemonize')?.text === 'yes') {
    throw reader.cannotStart(lastLine(checked, 'daemonize')?.at ?? command.at, {
      why: said`is yes: the container exits as soon as the server moves to the background`,
      fix: said`set ${'daemonize no'}`,
    });
  }
  if (kind === 'official' && isStack !== true && image.isAssumed !== true) checkDirectories(reader, service, checked);
  if (command.isSentinel)
    return { kind: 'sentinel', sentinel: sentinelOf(reader, service, command, checked, keeping, layout) };
  const isCluster = lastValue(checked, 'cluster-enabled')?.text === 'yes';
  if (layout === BITNAMI && lastValue(checked, 'dir') === null)
    reader.warnAt(
      command.at,
      omitted(
        'setting',
        said`sets no dir, so the server saves to /, which the image's default user cannot write to; in the simulation, it is writable. Add --dir /bitnami/${product}/data`,
      ),
    );
  if (isStack === true && layout.workingDirectory === '' && lastValue(checked, 'dir') === null)
    reader.warnAt(command.at, said`replaces the image's start script, which would pass --dir ${DATA_DIRECTORY}`);
  const storage = dataStorage(service, checked, layout);
  const persistentData = keepsData(reader, service, storage);
  const isAssumed = kind === 'official' && isStack !== true && layout.volumes.length === 0 && service.isPod !== true;
  if (isAssumed && storage.mount === undefined && !storage.hasOwnVolume)
    reader.note(
      said`${reader.file}: assuming that the image ${nameOf(image)} declares no volume, so a new container starts empty; Redis up to 7.4 and some older tags of Redis 8 and Valkey declare one at /data`,
    );
  const unkept = persistentData
    ? {}
    : { dataDirectory: ephemeralDirectory(service, storage, dataPath(service, checked, layout)) };
  const names = ['dir', 'dbfilename', 'appenddirname', 'appendfilename'].map(
    (name) => lastValue(checked, name)?.text ?? '',
  );
  if (isCluster) {
    return {
      kind: 'cluster',
      cluster: {
        port: portOf(reader, checked, REDIS_PORT),
        password: requiredPassword(checked),
        persistentData,
        ...unkept,
        dataFiles: dataFilesOf(storage, names),
        ...nodesFileOf(service, directivesOf(checked), dataPath(service, checked, layout), layout.volumes),
        configFile: keeping,
        directives: [...layout.first, ...directivesOf(checked)],
        entrypoint: null,
        creates: null,
      },
    };
  }
  // A `--replicaof` on the command line applies at every start, even if Sentinel has since changed the node's role.
  const hasPrimaryInCommand = lastLine(checked, 'replicaof')?.at.key === command.at.key;
  const redis = containerOfLines(reader, service, checked, {
    keys: keysOf(command),
    configFile: keeping === 'kept' && hasPrimaryInCommand ? 'rewritten' : keeping,
    persistentData,
    first: layout.first,
  });
  return { kind: 'redis', redis: { ...redis, ...unkept, dataFiles: dataFilesOf(storage, names) } };
};

/** Whether no script of the user runs before the server. */
export const startsDirectly = ({ entrypoint, command }: ComposeService): boolean =>
  SERVER_PROGRAM.test(
    withServerProgram([...(entrypoint?.words ?? []), ...(command?.words ?? [])], 'redis-server')[0] ?? '',
  );

/** Each matches directories that no official image has. */
const ABSENT_DIRECTORIES: readonly RegExp[] = [
  // The Redis packages of Linux distributions create these, and use them in their redis.conf.
  /^\/(?:var\/(?:lib|log)|etc|usr\/local\/\w+)\/(?:redis|valkey)/,
  // These directories are empty.
  /^\/(?:data|mnt|opt|srv|tmp)\/[^./]/,
  // Neither Debian nor Alpine has another directory at the root.
  /^\/(?!(?:s?bin|boot|data|dev|etc|home|lib\w*|media|mnt|opt|proc|root|run|srv|sys|tmp|usr|var)(?:\/|$))[^./]/,
];
/** Matches the directories that every official image has, besides `DIRECTORIES`. */
const SYSTEM_DIRECTORY = /^\/(?:mnt|srv|var\/tmp|dev(?:\/shm|\/fd)?|proc\/\w+\/fd)$/;

const checkDirectories = (reader: ComposeReader, service: ComposeService, lines: readonly ConfLine[]): void => {
  const { mounts, builtVolumes, workingDirectory } = service;
  if (builtVolumes !== undefined || workingDirectory !== undefined || !startsDirectly(service)) return;
  for (const {
    words: [name, value = ''],
    at,
  } of lines) {
    if (name !== 'dir' && name !== 'logfile') continue;
    const path = value.replace(name === 'dir' ? /\/$/ : /\/[^/]*$/, '');
    if (!path.startsWith('/') || DIRECTORIES.includes(path) || SYSTEM_DIRECTORY.test(path)) continue;
    if (mounts.some(({ target }) => isWithin(path, target) || isWithin(target, path))) continue;
    if (ABSENT_DIRECTORIES.some((pattern) => pattern.test(path)))
      throw reader.cannotStart(at, missingDirectory(path, name === 'logfile'));
    reader.warnAt(
      at,
      omitted('file', said`'${path}' is assumed to be in the image; without it, the server does not start`),
    );
  }
};

/** Gives a Redis Stack service without a command the server command that its entrypoint would run. */
const withStackCommand = (service: ComposeService): ComposeService => {
  const { command, entrypoint, environment, mounts } = service;
  const args = environment.get('REDIS_ARGS');
  if (command !== null || entrypoint !== null) return service;
  const file = '/redis-stack.conf';
  return {
    ...service,
    command: {
      at: args ?? { line: service.line, key: `${service.path}.command`, text: '' },
      words: [
        'redis-server',
        ...(mounts.some(({ target }) => target === file) ? [file] : []),
        ...(args?.text.split(/\s+/).filter((word) => word !== '') ?? []),
      ],
    },
  };
};

/** Returns the command's location for each of the primary's settings, for messages about missing settings. */
const keysOf = ({ at }: Server): PrimarySettingLocations => ({ host: at, port: at, password: at });

interface Configuration {
  readonly lines: readonly ConfLine[];
  readonly keeping: ConfigFileKeeping;
}

/** The lines of the mounted file, then the options of the command, which have precedence. */
const configurationOf = (
  reader: ComposeReader,
  service: ComposeService,
  command: Server,
  read: ReadText,
): Configuration => {
  const { at, configPath, written, writtenBy, options } = command;
  const findIncluded: FindIncluded = (included) => {
    const path = resolveFromFile(`${DATA_DIRECTORY}/`, included);
    // The importer pads inline files with leading empty lines to keep their line numbers. Strip them from this copy.
    const text = written.get(path)?.text.replace(/^\n+/, '');
    return text === undefined ? findMounted(reader, service.mounts, path, read, at) : { file: path, text, writtenBy };
  };
  const further = withIncluded(options, reader.file, findIncluded);
  if (configPath === null) return { lines: further, keeping: 'none' };
  const place: LocatedText = { ...at, text: configPath };
  const own = written.get(configPath);
  if (own !== undefined) {
    const text = own.key === null ? own.text : padToLine(own.text, reader.locate(at).line);
    return {
      lines: [...readConf(text, own.file, findIncluded, own.key, writtenBy), ...further],
      keeping: own.isRewritten ? 'rewritten' : 'kept',
    };
  }
  const found = findMounted(reader, service.mounts, configPath, read, place);
  if (found === null) throw reader.cannotStart(place, missingFile(configPath));
  const lines = readConf(found.text, found.file, findIncluded, null, found.writtenBy);
  const keeping = found.access === 'directory' ? 'kept' : 'rewritten';
  if (command.isSentinel && found.access === 'readOnly') {
    throw reader.cannotStart(place, readOnlySentinel(configPath));
  }
  if (command.isSentinel && found.access === 'file') {
    reader.warnAt(
      place,
      said`'${configPath}' is mounted as a single file, which cannot be replaced: the sentinel loses its state on every start`,
    );
  }
  return { lines: [...lines, ...further], keeping };
};

const sentinelOf = (
  reader: ComposeReader,
  service: ComposeService,
  command: Server,
  lines: readonly ConfLine[],
  keeping: ConfigFileKeeping,
  layout: Layout,
): SentinelContainer => {
  if (keeping === 'none') throw reader.cannotStart(command.at, SENTINEL_WITHOUT_FILE);
  const isMonitor = ({ words }: ConfLine): boolean => words[0] === 'sentinel' && words[1]?.toLowerCase() === 'monitor';
  const saidOf = (option: string, name: string): LocatedText | null => {
    const line = lines.findLast(
      ({ words }) => words[0] === 'sentinel' && words[1]?.toLowerCase() === option && words[2] === name,
    );
    return line === undefined ? null : { ...line.at, text: line.words[3] ?? '' };
  };
  const watches = lines
    .filter(isMonitor)
    .map(({ words: [, , name = '', host = '', port = '', quorum = ''], at }): MonitorDirective => ({
      name: { ...at, text: name },
      host: { ...at, text: host },
      port: { ...at, text: port },
      quorum: { ...at, text: quorum },
      password: saidOf('auth-pass', name),
      user: saidOf('auth-user', name),
    }));
  const own = lines.find(
    ({ words }) => words[0] === 'sentinel' && ['myid', 'announce-ip'].includes(words[1]?.toLowerCase() ?? ''),
  );
  if (own !== undefined && service.replicas > 1) {
    throw reader.errorAt(
      own.at,
      said`'${own.words.join(' ')}' would be shared by ${service.replicas} sentinels: they would be treated as one`,
    );
  }
  if (watches.length === 0)
    throw reader.errorAt(command.at, said`the sentinel monitors nothing: there is no sentinel monitor line`);
  const isOn = (name: string): boolean =>
    lines.some(
      ({ words }) => words[0] === 'sentinel' && words[1]?.toLowerCase() === name && words[2]?.toLowerCase() === 'yes',
    );
  const directives = directivesOf(lines);
  return {
    port: portOf(reader, lines, SENTINEL_PORT),
    password: requiredPassword(lines),
    watches,
    resolvesNames: isOn('resolve-hostnames'),
    resolvesNamesAt: command.at,
    keys: keysOf(command),
    configFile: keeping,
    persistentData: keeping === 'kept' || outlivesContainer(service, dataStorage(service, lines, layout)),
    configure: () => directives,
  };
};

const directivesOf = (lines: readonly ConfLine[]): Directives => lines.map(({ words }) => words);

const dataPath = (service: ComposeService, lines: readonly ConfLine[], layout: Layout): string => {
  const directory = lastValue(lines, 'dir')?.text ?? '.';
  const working = service.workingDirectory ?? layout.workingDirectory;
  return directory.startsWith('/') ? directory : `${working.replace(/\/$/, '')}/${directory.replace(/^\.\/?/, '')}`;
};

const dataStorage = (service: ComposeService, lines: readonly ConfLine[], layout: Layout): Storage => {
  const path = dataPath(service, lines, layout);
  return storageOf(service, (target) => `${path}/`.startsWith(`${target.replace(/\/$/, '')}/`), layout.volumes);
};

/** Warns about variables that only the setup of Bitnami's image reads. */
const warnOfVariables = (reader: ComposeReader, service: ComposeService, command: Server, layout: Layout): void => {
  const ignored = [...service.environment.keys()].filter(
    (name) =>
      /^(?:REDIS|VALKEY|ALLOW_EMPTY)_/.test(name) &&
      name !== 'VALKEY_EXTRA_FLAGS' &&
      (name !== 'REDIS_DATA_DIR' || service.environment.get(name)?.text !== layout.workingDirectory) &&
      name !== command.at.key.split('.').at(-1) &&
      ![command.at.text, ...command.scripts].some((text) => text.includes(name)),
  );
  if (ignored.length === 0) return;
  reader.warn(
    service.line,
    `${service.path}.environment`,
    layout !== BITNAMI
      ? said`not read by this image: ${ignored.join(', ')}`
      : said`not read, because the command bypasses the image's setup: ${ignored.join(', ')}`,
  );
};

/** Parses `redis-cli --cluster create host:port … --cluster-replicas N`. Returns null for any other command. */
const parseClusterCreate = (
  reader: ComposeReader,
  at: LocatedText,
  words: readonly string[],
): ClusterCreateCommand | null => {
  const create = words.findIndex((word, index) => word === 'create' && words[index - 1] === '--cluster');
  if (create < 0) return null;
  const rest = words.slice(create + 1);
  const end = rest.findIndex((word) => word.startsWith('-'));
  const nodes = end < 0 ? rest : rest.slice(0, end);
  const option = rest.indexOf('--cluster-replicas');
  const replicas = option < 0 ? '0' : (rest[option + 1] ?? '');
  return {
    nodes: { ...at, text: nodes.join(' ') },
    replicas: reader.integer({ ...at, text: replicas }, 0, REPLICAS_MAX),
  };
};
