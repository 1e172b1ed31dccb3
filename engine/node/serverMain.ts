/**
 * `faultline server`: runs the engine as a server process that is started like redis-server.
 *
 * Invariant: an invalid configuration exits with status 1 before any socket is opened, and reports the line and
 * directive as redis-server does. An unexpected error terminates the process, unless it affects only one request.
 * Source: server.c main and initServer of Redis 7.0, read for their behaviour.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Bytes, EMPTY, bytes } from '../core/bytes.ts';
import { ConfigError } from '../core/errors.ts';
import { ms } from '../core/units.ts';
import {
  type Config,
  type LogLevel,
  type ServerHandle,
  createLuaEngine,
  startSentinel,
  startServer,
} from '../index.ts';
import { COMMAND_DOCS } from '../server/catalogue/commandDocs.ts';
import { stackTraceOf } from '../server/state/internalError.ts';
import { type Version, type VersionName, productName, versionOf } from '../versions.ts';
import { chosenVersion } from './chosenVersion.ts';
import { type StartCommand, helpText, parseCommandLine } from './commandLine.ts';
import { type Configuration, UnreadableFile } from './configReader.ts';
import { becomeDaemon, forgetDaemon, isDaemon } from './daemon.ts';
import { systemReason } from './nodeErrors.ts';
import { machineMetrics } from './machineMetrics.ts';
import { NodeHost } from './nodeHost.ts';
import { formatLogLine, writeLogLine } from './nodeLog.ts';
import { packageRoot } from './packageRoot.ts';
import { listenToSignals, reportAbort } from './processSignals.ts';
import { configErrorText, loadConfiguration } from './startConfig.ts';

/** The name under which the program was started: its own, or the name of the Redis program that it replaces. */
export type ProgramName = 'faultline server' | 'redis-server' | 'redis-sentinel';

/** Exit status for an invalid configuration. */
const FAILURE = 1;

/** Default pidfile of a background process. */
const DAEMON_PID_FILE = '/var/run/redis.pid';

/** Starts the server with the arguments after the program name, and returns. It runs until a signal or SHUTDOWN. */
export const runServer = (argv: readonly string[], name: ProgramName = 'faultline server'): void => {
  const command = parseCommandLine(argv, name === 'redis-sentinel');
  if (command.kind === 'help') {
    help(name);
    return;
  }
  try {
    const version = chosenVersion();
    if (command.kind === 'version') process.stdout.write(versionLine(versionOf(version)));
    else start(command, argv, name, version);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = FAILURE;
  }
};

const versionLine = (version: Version): string =>
  `${productName(version)} server v=${version.number} sha=00000000:0 malloc=libc bits=64 build=faultline-${ownVersion()}\n`;

/** Prints the help. Under a Redis program name it goes to standard error with a failure status, as in Redis. */
const help = (name: ProgramName): void => {
  if (name === 'faultline server') {
    process.stdout.write(helpText());
    return;
  }
  process.stderr.write(helpText().replaceAll('faultline server', name));
  process.exitCode = FAILURE;
};

const start = (
  command: StartCommand,
  argv: readonly string[],
  name: ProgramName,
  version: VersionName | undefined,
): void => {
  const workingDirectory = process.cwd();
  const say = (level: LogLevel, message: string): void =>
    writeLogLine(null, formatLogLine(process.pid, command.sentinel ? 'X' : 'C', new Date(), level, message));
  try {
    if (command.fromStandardInput) say('warning', 'Reading config from stdin');
    const { configuration, config } = loadConfiguration(command, version);
    if (config.flag('daemonize') && !isDaemon()) becomeDaemon(workingDirectory, configuration.standardInput);
    else
      serve(
        configuration,
        config,
        command,
        resolve(workingDirectory, command.configFile ?? ''),
        argv.length === 0 ? name : null,
        version,
      );
  } catch (error) {
    if (error instanceof UnreadableFile) say('warning', error.message);
    else if (error instanceof ConfigError) process.stderr.write(configErrorText(error, version));
    else throw error;
    process.exitCode = FAILURE;
  }
};

/**
 * Runs the server in this process. `startedBare` is the program name if it had no arguments. `configFile` is absolute.
 */
const serve = (
  { directives }: Configuration,
  config: Config,
  command: StartCommand,
  configFile: string,
  startedBare: string | null,
  version: VersionName | undefined,
): void => {
  forgetDaemon();
  const { sentinel } = command;
  const running: { handle: ServerHandle | null; letter: string } = { handle: null, letter: sentinel ? 'X' : 'C' };
  const host = makeHost(config, running);
  process.on('uncaughtException', (error) => {
    host.log('warning', '=== REDIS BUG REPORT START: Cut & paste starting from here ===');
    host.log('warning', `Crashed: ${stackTraceOf(error)}`);
    process.exit(FAILURE);
  });
  // As in Redis, keep running if the reader of standard output has gone.
  process.stdout.on('error', () => {});
  const product = productName(config.version);
  host.log('warning', `oO0OoO0OoO0Oo ${product} is starting oO0OoO0OoO0Oo`);
  host.log(
    'warning',
    `${product} version=${config.version.number}, bits=64, commit=00000000, modified=0, pid=${host.pid}, just started`,
  );
  host.log(
    'warning',
    startedBare === null
      ? 'Configuration loaded'
      : `Warning: no config file specified, using the default config. In order to specify a config file use ${startedBare} /path/to/redis.conf`,
  );
  if (!sentinel) running.letter = 'M';
  host.log('notice', 'monotonic clock: POSIX clock_gettime');
  const options = {
    configFile: command.configFile === null ? EMPTY : latin1(configFile),
    dataDirectory: latin1(process.cwd()),
    listens: () => writePidFile(host, config),
    titled: (present: Config) => {
      if (present.flag('set-proc-title'))
        process.title = processTitle(present, sentinel, command.configFile === null ? '-' : configFile);
    },
    leaves: () => removePidFile(host, config),
    outlivesErrors: true,
    machine: machineMetrics,
    ignoresNotes: process.env['FAULTLINE_NOTES'] === undefined,
    ...(version === undefined ? {} : { version }),
  };
  const handle = sentinel
    ? startSentinel(host, directives, options)
    : startServer(host, directives, { ...options, commandDocs: COMMAND_DOCS, scripting: createLuaEngine });
  running.handle = handle;
  listenToSignals(host, handle);
  if (config.flag('crash-log-enabled')) reportAbort(host);
};

const makeHost = (
  config: Config,
  running: { readonly handle: ServerHandle | null; readonly letter: string },
): NodeHost => {
  const logFile = text(config, 'logfile');
  const level = text(config, 'loglevel') as LogLevel;
  return new NodeHost({
    dataDirectory: process.cwd(),
    keepAliveMs: ms(config.number('tcp-keepalive') * 1000),
    acceptQueueMax: config.number('tcp-backlog'),
    // Resolved now, because `dir` may change later.
    logFile: logFile === '' ? null : resolve(logFile),
    logLevel: () => running.handle?.logLevel() ?? level,
    noteFile: process.env['FAULTLINE_NOTES'] ?? null,
    roleLetter: () => running.handle?.roleLetter() ?? running.letter,
  });
};

/**
 * Writes the pidfile. Called once the sockets are open, so that a port conflict leaves another server's file intact.
 */
const writePidFile = (host: NodeHost, config: Config): void => {
  const file = pidFileOf(config);
  if (file !== '') {
    try {
      writeFileSync(file, `${host.pid}\n`);
    } catch (error) {
      host.log('warning', `Failed to write PID file: ${systemReason(error)}`);
    }
  }
};

const removePidFile = (host: NodeHost, config: Config): void => {
  const file = pidFileOf(config);
  if (file === '') return;
  host.log('notice', 'Removing the pid file.');
  rmSync(file, { force: true });
};

const pidFileOf = (config: Config): string => {
  const file = text(config, 'pidfile');
  return file === '' && config.flag('daemonize') ? DAEMON_PID_FILE : file;
};

/** The title that ps shows. */
const processTitle = (config: Config, sentinel: boolean, configFile: string): string => {
  const tlsPort = config.number('tls-port');
  const port = config.number('port');
  const address = text(config, 'bind').split(' ')[0] || (config.version.behaviour.protectsWhenBound ? '' : '*');
  const values: Readonly<Record<string, string>> = {
    title: sentinel ? 'redis-sentinel' : 'redis-server',
    'listen-addr':
      port === 0 && tlsPort === 0
        ? `unixsocket:${text(config, 'unixsocket')}`
        : `${address}:${port === 0 ? tlsPort : port}`,
    'server-mode': sentinel ? '[sentinel]' : config.flag('cluster-enabled') ? '[cluster]' : '',
    port: String(port),
    'tls-port': String(tlsPort),
    unixsocket: text(config, 'unixsocket'),
    'config-file': configFile,
  };
  return text(config, 'proc-title-template')
    .replace(/\{([^}]*)\}/g, (_whole, name: string) => values[name] ?? '')
    .replace(/^ +| +$/g, '');
};

/** Converts a path to its bytes. */
const latin1 = (path: string): Bytes => bytes(Buffer.from(path).toString('latin1'));
const text = (config: Config, name: string): string => Buffer.from(config.text(name), 'latin1').toString();

const ownVersion = (): string => {
  const content = readFileSync(join(packageRoot(), 'package.json'), 'utf8');
  const description: unknown = JSON.parse(content);
  return typeof description === 'object' && description !== null && 'version' in description
    ? String(description.version)
    : '';
};
