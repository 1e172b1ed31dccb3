/**
 * Starts real Redis or Faultline servers on the test's machine. Each gets a free port of 127.0.0.1 and its own
 * directory, and is ready when it replies to PING.
 */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { type StartedProcess, machine, sleep } from './machine/testMachine.ts';
import { COMMAND } from './programs.ts';
import { missingTools } from './tools.ts';
import { type ServerKind, type VersionedKind } from './versionPrograms.ts';

const START_MS_MAX = 15_000;

export interface ServerProcess extends StartedProcess {
  readonly port: number;
  readonly directory: string;
  /** Returns the output of redis-cli for a command, without the final line feed. */
  cli(...words: readonly string[]): string;
  log(): string;
}

export type { ServerKind };

export const hasRedis: boolean = !missingTools.includes('redis-server');

/**
 * Starts a server with these directives (`--name value …`), and waits until it replies. `nodeOptions` (such as a
 * profiler) apply to a Faultline server. `files` holds at most one configuration file. `fixedPort` and `ownDirectory`
 * let a server replace another; that directory is kept when the process exits.
 */
export const startServerProcess = async (
  kind: VersionedKind,
  directives: readonly string[] = [],
  nodeOptions: readonly string[] = [],
  files: readonly string[] = [],
  fixedPort: number | null = null,
  ownDirectory: string | null = null,
): Promise<ServerProcess> => {
  const on = machine();
  const port = fixedPort ?? (await on.freePort());
  const directory = ownDirectory ?? on.files.temporary(kind);
  const logFile = join(directory, 'server.log');
  const place = on.pathDirectives(directory, logFile).flatMap(([name, value]) => [`--${name}`, value]);
  const words = [...files, '--port', String(port), '--bind', '127.0.0.1', ...place, '--save', '', ...directives];
  const started = on.start({ kind, role: 'server', directory, logFile, words, nodeOptions });
  const log = (): string => (on.files.exists(logFile) ? on.files.read(logFile) : '');
  const stop = async (signal?: NodeJS.Signals): Promise<number | null> => {
    const status = await started.stop(signal);
    // A child that saves outlives its killed server, and may create its file while the directory is being removed.
    if (ownDirectory === null)
      await eventually(
        () => on.files.remove(directory),
        () => true,
      );
    return status;
  };
  try {
    await waitUntilReady(started, port);
  } catch (error) {
    const said = log();
    await stop();
    throw new Error(`${kind} did not start: ${String(error)}\n${said}`);
  }
  return { ...started, port, directory, cli: (...command) => on.cli(port, command), log, stop };
};

/** Runs `faultline server` until it exits. Use it for command lines that do not start serving. */
export const runOurServer = (words: readonly string[]): SpawnSyncReturns<string> =>
  spawnSync(process.execPath, [COMMAND, 'server', ...words], { encoding: 'utf8', timeout: START_MS_MAX });

/** Waits for `servers` to start and calls `use`. Stops them all afterwards, even if `use` throws. */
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

/** Polls `ask` until `isRight` accepts its result. On timeout, throws an error that includes the last result. */
export const eventually = async <Value>(
  ask: () => Value,
  isRight: (value: Value) => boolean,
  withinMs = 20_000,
): Promise<Value> => {
  const until = machine().nowMs() + withinMs;
  for (;;) {
    // Tolerate errors: the server may be disconnecting its clients, or may not be listening yet.
    const answer = attempt(ask);
    if ('value' in answer && isRight(answer.value)) return answer.value;
    if (machine().nowMs() > until) {
      if ('failure' in answer) throw answer.failure;
      throw new Error(`still not so after ${withinMs} ms: ${JSON.stringify(answer.value)}`);
    }
    await sleep(50);
  }
};

export const freePort = (): Promise<number> => machine().freePort();

/** Returns whether no process listens on the port. */
export const isFree = (port: number): Promise<boolean> => machine().isFree(port);

const waitUntilReady = async (started: StartedProcess, port: number): Promise<void> => {
  const until = machine().nowMs() + START_MS_MAX;
  while (!(await answersPing(port))) {
    if (started.exitStatus() !== null) throw new Error(`exited with status ${started.exitStatus()}`);
    if (machine().nowMs() > until) throw new Error(`no reply within ${START_MS_MAX} ms`);
    await sleep(20);
  }
};

const answersPing = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = machine().connect(port);
    socket.write('PING\r\n');
    const answer = (good: boolean): void => {
      socket.destroy();
      resolve(good);
    };
    socket.on('data', (chunk: Buffer) => answer(chunk.toString('latin1').startsWith('+PONG')));
    socket.on('error', () => answer(false));
    socket.on('close', () => answer(false));
  });
