/**
 * The program of a process in the topology: the image's entrypoint, then the server or sentinel, with directives from
 * the entrypoint's command or from the configuration file.
 */
import {
  type Bytes,
  type ClusterBugs,
  ConfigError,
  type DataServerHandle,
  type Directive,
  type Host,
  type LogLevel,
  NO_BUGS,
  NO_CLUSTER_BUGS,
  NO_SENTINEL_BUGS,
  type PlantedBugs,
  type SentinelBugs,
  type ServerHandle,
  bytes,
  createLuaEngine,
  parseConfigText,
  startSentinel,
  startServer,
  versionOf,
} from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import { runEntrypoint } from './entrypoint.ts';
import { withNodesFileInData } from '../../model/topology/lostFiles.ts';
import type { EntrypointContainer } from '../../model/topology/nodeAddresses.ts';
import { type ProcessSpec, VERSION_DEFAULT, configFileOf } from '../../model/topology/topology.ts';
import { CONFIG_FILE, configPolicyAt, configText, prepareConfigFile, writeAtStart } from './configFile.ts';
import { firstTickMsOf } from './timers.ts';
import type { Timers } from '../../model/scenario.ts';
import { limitMemory } from './memoryLimit.ts';
import type { SimProcess } from './simProcess.ts';
import { ScriptedStart, type ScriptPlatform } from '../startup/scriptedStart.ts';

/** One start of a server, after its entrypoint. */
export interface ServerStart {
  readonly host: Host & {
    /** Logs a message. `line` is the full log line as the server printed it. */
    log(level: LogLevel, message: string, line: string): void;
  };
  readonly spec: ProcessSpec;
  readonly process: SimProcess;
  /** The server's configuration text. `path` is the file that contains it, or null if the server has no file. */
  readonly text: Bytes;
  readonly path: Bytes | null;
  readonly directives: readonly Directive[];
  /** The delay of the server's first cron tick in milliseconds, or undefined for the server's default. */
  readonly firstTickMs: number | undefined;
  /**
   * Whether an invalid directive aborts the whole run instead of only making the process exit. Set at the process's
   * first start, if the directives are those of the scenario's topology.
   */
  readonly isChecked: boolean;
}

/** The real servers of one run. */
export interface BinaryRun {
  /**
   * The versions that the real servers have logged, such as `Redis 7.0.15`, and the versions that the engine emulated.
   */
  readonly versions: ReadonlySet<string>;
  /** Whether any server of this run used the engine instead of a real binary. */
  readonly isMixed: boolean;
  /** Returns whether a real server may perform writes for this command that the simulator cannot observe. */
  readonly hidesWrites?: (command: string) => boolean;
  /** Starts a real server. Returns false if the engine should run this process instead. */
  start(start: ServerStart): boolean;
  /** Terminates the real servers that are still running. */
  close(): void;
}

/** Bugs of the engine that a test can switch on, by name. */
export type Bugs = PlantedBugs & SentinelBugs & ClusterBugs;

export const NO_ENGINE_BUGS: Bugs = { ...NO_BUGS, ...NO_SENTINEL_BUGS, ...NO_CLUSTER_BUGS };

/** A sentinel's configuration file, in its data directory. */
const SENTINEL_FILE: Bytes = bytes('sentinel.conf');

/** Turns protected mode off by default. The server's own directives come later and take precedence. */
const UNPROTECTED: Directive = { name: bytes('protected-mode'), values: [bytes('no')], place: 'the virtual world' };

type Directives = ProcessSpec['directives'];

/** What the platform knows when a container starts. */
export interface Platform extends Pick<EntrypointContainer, 'addressOf' | 'routedEndpoints'> {
  /** Returns the process's specification as its start script would configure it now. */
  configured(): ProcessSpec;
  /** Whether the process was added to a running deployment. If so, its first start behaves like a restart. */
  readonly isAdded: boolean;
  /** Whether all nodes of this run have identical expiry times for their keys. */
  readonly hasExactExpiry?: boolean;
  readonly binaries?: BinaryRun | null;
  readonly timers?: Timers;
}

/** Returns the program that starts a server. Throws `ConfigError` if its directives cannot be parsed. */
export const serverProgram = (
  first: ProcessSpec,
  bugs: Bugs,
  self: () => SimProcess,
  platform: Platform,
): ((host: Host) => void) => {
  parseConfigText(configText(withPort(first, first.directives)), first.origin);
  return (host) => {
    const process = self();
    const spec =
      process.version === null ? platform.configured() : { ...platform.configured(), version: process.version };
    const { hasExactExpiry = true, binaries = null, timers = 'spread' } = platform;
    const common = { bugs, hasExactExpiry, binaries, timers };
    const isFirst = process.starts === 1 && !platform.isAdded;
    const script = spec.entrypoint?.script;
    if (script !== undefined) {
      process.isInInit = true;
      const start = new ScriptedStart(
        host,
        spec,
        script,
        scriptPlatform(process, spec),
        ({ directives, hasFile, isSaved }) => {
          const own = { ...spec, configFile: hasFile ? 'rewritten' : 'none' } as const;
          run(host, own, process, withPort(spec, withNodesFileInData(directives)), common, {
            isSaved,
            isChecked: isFirst,
          });
        },
      );
      process.script = start;
      return isFirst ? start.startFirst() : start.restart();
    }
    const isPrepared = isFirst || (configFileOf(spec) === 'ofPod' && !process.isNewPod && !process.isInInit);
    process.isInInit = spec.entrypoint?.ask?.forcesFailover === true;
    const container: EntrypointContainer = {
      address: process.machine.address,
      addressOf: platform.addressOf,
      routedEndpoints: platform.routedEndpoints,
      read: (file) => process.directory.find(file)?.content.read() ?? null,
      write: (file, text) => writeAtStart(process.directory, file, text),
      serverConf: () =>
        process.machine.processes
          .find(({ server }) => server !== null)
          ?.directory.find(CONFIG_FILE)
          ?.content.read() ?? null,
      sentinelConf: () =>
        process.machine.processes
          .map((one) => one.directory.find(SENTINEL_FILE)?.content.read() ?? null)
          .find((text) => text !== null) ?? null,
    };
    runEntrypoint(host, spec, container, isPrepared, (directives) => {
      process.isInInit = false;
      run(host, spec, process, withPort(spec, directives), common, { isSaved: false, isChecked: process.starts === 1 });
    });
  };
};

const configFileIn = ({ kind }: ProcessSpec): Bytes => (kind === 'sentinel' ? SENTINEL_FILE : CONFIG_FILE);

const scriptPlatform = (process: SimProcess, spec: ProcessSpec): ScriptPlatform => {
  const { address, scripts, network } = process.machine;
  const read = (name: string): string | null => process.directory.find(bytes(name))?.content.read() ?? null;
  return {
    address,
    state: scripts,
    data: {
      read,
      list: () => process.directory.paths(),
      write: (name, text) => writeAtStart(process.directory, bytes(name), bytes(text)),
      remove: (name) => {
        if (read(name) === null) return;
        process.directory.remove(bytes(name));
        if (!name.endsWith('.conf')) process.removals.push(process.kernel.now);
        process.directory.syncNames();
      },
    },
    config: () => read(configFileIn(spec)),
    recorded: (name) => network.names.find(bytes(name))?.addresses[0] ?? null,
    reach: (other) => other,
    omitted: (message) => process.omissions.set(String(message), message),
    initialised: () => {
      process.isInInit = false;
    },
  };
};

/** Adds the process's `port` to the directives, unless they already set a port. */
const withPort = (spec: ProcessSpec, directives: Directives): Directives =>
  directives.some(([name]) => name === 'port') ? directives : [['port', String(spec.port)], ...directives];

/** The options shared by all servers of a run. */
interface SharedServerOptions {
  readonly bugs: Bugs;
  readonly hasExactExpiry: boolean;
  readonly binaries: BinaryRun | null;
  readonly timers: Timers;
}

/** Where the directives for one start of a server come from. */
interface DirectivesOrigin {
  /** Whether the directives include everything that the server has saved in its configuration file. */
  readonly isSaved: boolean;
  /**
   * Whether an invalid directive from the scenario's topology aborts the whole run instead of only making the process
   * exit. Set at the process's first start.
   */
  readonly isChecked: boolean;
}

const run = (
  host: Host,
  spec: ProcessSpec,
  process: SimProcess,
  given: Directives,
  common: SharedServerOptions,
  { isSaved, isChecked }: DirectivesOrigin,
): void => {
  const keeping = configPolicyAt(spec, process.isNewPod);
  const path = configFileIn(spec);
  const givenText = configText(given);
  process.hasNewConfig = !isSaved && (keeping === 'rewritten' || process.directory.find(path) === null);
  const text = keeping === 'none' ? givenText : prepareConfigFile(process.directory, keeping, given, path);
  const isGiven = text === givenText;
  const file = keeping === 'none' ? null : path;
  try {
    const directives = parseConfigText(text, isGiven ? spec.origin : path);
    process.startsWithAof =
      directives.findLast(({ name }) => name === 'appendonly')?.values[0]?.toLowerCase() === 'yes';
    if (process.startsWithAof) process.aofLayout.started(spec.version ?? VERSION_DEFAULT, process.startedAt);
    const firstTickMs = firstTickMsOf(process, spec, directives, common.timers);
    const real = { host, spec, process, text, path: file, directives, firstTickMs, isChecked: isGiven && isChecked };
    if (common.binaries?.start(real) === true) return;
    process.software = versionOf(spec.version ?? VERSION_DEFAULT);
    process.readsInRounds = common.timers === 'spread';
    process.resumesWithInput = process.readsInRounds && spec.kind !== 'sentinel' && firstTickMs === undefined;
    const server = start(real, common);
    process.onTerminate(() => server.shutdown('SIGTERM'));
    // The rest applies only to data nodes. A sentinel has no slots, and its memory use does not grow.
    if (!('heldBytes' in server)) return;
    process.server = server;
    if (spec.memoryBytesMax !== undefined) limitMemory(host, process, spec.memoryBytesMax, server);
  } catch (failure) {
    // Invalid directives in the topology abort the run at the first start. A file that was damaged later only makes the
    // process exit.
    if (!(failure instanceof ConfigError)) throw failure;
    if (isGiven && isChecked) throw directiveError(spec, failure);
    host.log('warning', failure.message);
    host.exit(1);
  }
};

/**
 * Rewords a configuration error without its line number, which refers to a file generated from the topology that the
 * user has never seen.
 */
const directiveError = ({ origin, version = VERSION_DEFAULT }: ProcessSpec, error: ConfigError): ConfigError =>
  error.line === null
    ? error
    : new ConfigError(
        said`${origin}: directives: ${version} rejects '${error.line.text}': ${error.line.reason}`,
        error.line,
      );

const start = (
  {
    host,
    spec: { kind, version = VERSION_DEFAULT, resolvesOnce = false },
    directives,
    path: configFile,
    firstTickMs,
  }: ServerStart,
  { bugs, hasExactExpiry }: SharedServerOptions,
): ServerHandle | DataServerHandle =>
  kind === 'sentinel'
    ? startSentinel(host, directives, {
        configFile: configFile ?? SENTINEL_FILE,
        bugs,
        version,
        firstTickMs,
        resolvesOnce: resolvesOnce && version === 'redis-6.2',
      })
    : startServer(host, [UNPROTECTED, ...directives], {
        version,
        keepsDigest: true,
        hasExactExpiry,
        firstTickMs,
        bugs,
        clusterBugs: bugs,
        scripting: createLuaEngine,
        ...(configFile === null ? {} : { configFile }),
      });
