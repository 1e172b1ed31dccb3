/**
 * Servers as processes, for tests: a real redis-server, and ours from dist. Each gets a free port of 127.0.0.1 and a
 * directory of its own, is awaited until it answers PING, and is ended by its pid.
 */
import { type ChildProcess, type SpawnSyncReturns, execFileSync, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createConnection, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { COMMAND } from './programs.ts';
import { missingTools } from './tools.ts';
import { type ServerKind, type VersionedKind, programOf } from './versionPrograms.ts';

const START_MS_MAX = 15_000;
const STOP_MS_MAX = 10_000;

export interface ServerProcess {
  readonly port: number;
  readonly pid: number;
  readonly directory: string;
  /** What redis-cli prints for a command, without the last line feed. */
  cli(...words: readonly string[]): string;
  log(): string;
  /** The exit status, or the signal that ended it; null while it runs. */
  how(): number | string | null;
  /** Resolves with the status when the process is gone, null after a signal. SIGKILL unless another one is named. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
}

export type { ServerKind };

export const hasRedis: boolean = !missingTools.includes('redis-server');

/**
 * Starts a server with these directives (`--name value …`) and waits until it answers. `nodeOptions` go to the process
 * of ours (a profiler, say); `files` is a configuration file or none; `fixedPort` and `ownDirectory` are for one that
 * takes another's place: that directory stays when the process is gone.
 */
export const startServerProcess = async (
  kind: VersionedKind,
  directives: readonly string[] = [],
  nodeOptions: readonly string[] = [],
  files: readonly string[] = [],
  fixedPort: number | null = null,
  ownDirectory: string | null = null,
): Promise<ServerProcess> => {
  const port = fixedPort ?? (await freePort());
  const directory = ownDirectory ?? mkdtempSync(join(tmpdir(), `faultline-${kind.replace(' ', '-')}-`));
  const logFile = join(directory, 'server.log');
  const options = [
    ...files,
    '--port',
    String(port),
    '--bind',
    '127.0.0.1',
    '--dir',
    directory,
    '--logfile',
    logFile,
    '--save',
    '',
    ...directives,
  ];
  const program = programOf(kind, 'server');
  const child = spawn(program.file, [...nodeOptions, ...program.words, ...options], {
    stdio: ['ignore', 'ignore', program.words.length === 0 ? 'ignore' : 'inherit'],
    cwd: directory,
    env: program.environment,
  });
  const log = (): string => (existsSync(logFile) ? readFileSync(logFile, 'latin1') : '');
  const stop = async (signal: NodeJS.Signals = 'SIGKILL'): Promise<number | null> => {
    const status = await stopProcess(child, signal);
    if (ownDirectory === null) rmSync(directory, { recursive: true, force: true });
    return status;
  };
  try {
    await waitUntilReady(child, port);
  } catch (error) {
    const said = log();
    await stop();
    throw new Error(`${kind} did not start: ${String(error)}\n${said}`);
  }
  const cli = (...words: readonly string[]): string =>
    execFileSync('redis-cli', ['-p', String(port), ...words], { encoding: 'latin1', stdio: 'pipe' }).replace(/\n$/, '');
  return { port, pid: child.pid ?? 0, directory, cli, log, how: () => child.exitCode ?? child.signalCode, stop };
};

/** Runs `faultline server` to its end, for command lines that do not serve. */
export const runOurServer = (words: readonly string[]): SpawnSyncReturns<string> =>
  spawnSync(process.execPath, [COMMAND, 'server', ...words], { encoding: 'utf8', timeout: START_MS_MAX });

/** Runs `servers` and stops every one of them, however `use` ends. */
export const withServers = async (
  servers: readonly Promise<ServerProcess>[],
  use: (...started: readonly ServerProcess[]) => Promise<void>,
): Promise<void> => {
  const results = await Promise.allSettled(servers);
  const started = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  try {
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    await use(...started);
  } finally {
    await Promise.all(started.map((server) => server.stop()));
  }
};

const attempt = <Value>(ask: () => Value): { readonly value: Value } | { readonly failure: unknown } => {
  try {
    return { value: ask() };
  } catch (failure) {
    return { failure };
  }
};

/** Asks again until the answer is right; the last answer is in the error when it never is. */
export const eventually = async <Value>(
  ask: () => Value,
  isRight: (value: Value) => boolean,
  withinMs = 20_000,
): Promise<Value> => {
  const until = Date.now() + withinMs;
  for (;;) {
    // Who is asked may be cutting off its clients just now, or not be there yet.
    const answer = attempt(ask);
    if ('value' in answer && isRight(answer.value)) return answer.value;
    if (Date.now() > until) {
      if ('failure' in answer) throw answer.failure;
      throw new Error(`still not so after ${withinMs} ms: ${JSON.stringify(answer.value)}`);
    }
    await pause(50);
  }
};

const pause = (durationMs: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, durationMs));

/**
 * Below those that systems give to outgoing connections, as are the bus ports, and above the numbers of slots, so that
 * a test can tell them apart.
 */
const PORT_FIRST = 17_000;
const PORTS = 5000;
/**
 * Whoever has taken a port listens so far above it, until his process ends: two that look for one at the same time
 * never take the same.
 */
const CLAIM_ABOVE = PORTS;
/** Processes begin at different places: what one of them has left may still be closing. */
const PORT_STEP = 61;
const given = { count: (process.pid * PORT_STEP) % PORTS };

/** A port that nobody listens on now and no other test will take, a new one each time. */
export const freePort = async (): Promise<number> => {
  for (let tries = 0; tries < PORTS; tries++) {
    const port = PORT_FIRST + (given.count++ % PORTS);
    if ((await claimed(port)) && (await isFree(port))) return port;
  }
  throw new Error(`none of ${PORTS} ports is free`);
};

/** From now on it is ours; false: it is somebody else's. */
const claimed = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const claim = createServer();
    claim.on('error', () => resolve(false));
    claim.listen(port + CLAIM_ABOVE, '127.0.0.1', () => resolve(true)).unref();
  });

/** Nobody listens on it. */
export const isFree = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const probe = createServer();
    probe.on('error', () => resolve(false));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)));
  });

const waitUntilReady = async (child: ChildProcess, port: number): Promise<void> => {
  const until = Date.now() + START_MS_MAX;
  while (!(await answersPing(port))) {
    if (child.exitCode !== null) throw new Error(`exited with status ${child.exitCode}`);
    if (Date.now() > until) throw new Error(`no reply within ${START_MS_MAX} ms`);
    await pause(20);
  }
};

const answersPing = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = createConnection(port, '127.0.0.1', () => socket.write('PING\r\n'));
    const answer = (good: boolean): void => {
      socket.destroy();
      resolve(good);
    };
    socket.on('data', (chunk) => answer(chunk.toString('latin1').startsWith('+PONG')));
    socket.on('error', () => answer(false));
    socket.on('close', () => answer(false));
  });

const stopProcess = async (child: ChildProcess, signal: NodeJS.Signals): Promise<number | null> => {
  if (child.exitCode === null && child.signalCode === null) {
    await new Promise<void>((resolve) => {
      const force = setTimeout(() => child.kill('SIGKILL'), STOP_MS_MAX);
      child.once('exit', () => {
        clearTimeout(force);
        resolve();
      });
      child.kill(signal);
    });
  }
  return child.exitCode;
};
