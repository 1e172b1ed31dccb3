/**
 * Runs the CLI and `checkDeployment` on the test's thread. A new process or worker spends three quarters of a short
 * check on compiling the simulator, which this thread has already done. Options that need a process or threads, such as
 * user modules, a budget or `--workers 2`, still get them.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { vi } from 'vitest';
import { builtProgram } from '../../engine/node/packageRoot.ts';
import { checkDeployment as checkOnWorkers } from '../../scenarios/api/libraryCheck.ts';
import { runCommandLine } from '../../scenarios/cli/commandLine.ts';
import { setLanguage } from '../../scenarios/node/io/language.ts';
import { type PoolOptions, WorkerPool } from '../../scenarios/node/io/workerPool.ts';
import { loadCustomModules } from '../../scenarios/node/runner/loadCustomModules.ts';
import { type SeedTask, runSeedJob } from '../../scenarios/node/runner/seedJobs.ts';
import type { SeedSetup } from '../../scenarios/node/runner/seedPool.ts';
import { COMMAND, type CliResult } from './programs.ts';

export interface CommandEnvironment {
  readonly cwd?: string;
  /** Environment variables to add to those of this process. */
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
}

const NEEDS_PROCESS =
  /^(?:up|view|worker|server)\b|(?:^| )(?:-|--(?:app|module|property|budget|world|workers [2-9]))(?: |$)/;
/** Matches a single `faultline` command line, without a pipe, a redirection or a second command. */
const PLAIN_LINE = /^(?:npx (?:--no -- )?)?faultline ((?:'[^']*'|[^'|&;<>`\n])*)$/;

const outcomes = new Map<string, unknown>();

/** Runs a job. Runs are deterministic, so the results of `check` jobs without custom code are cached across tests. */
const runShared = async (setup: SeedSetup, job: SeedTask['job']): Promise<unknown> => {
  const run = async (): Promise<unknown> => runSeedJob(setup, await loadCustomModules(setup.own), structuredClone(job));
  if (job.kind !== 'check' || Object.values(setup.own).flat().some(Boolean)) return run();
  const key = createHash('sha256')
    .update(JSON.stringify([setup, job]))
    .digest('hex');
  if (!outcomes.has(key)) outcomes.set(key, await run());
  return outcomes.get(key);
};

/** An in-thread replacement for a `seedWorker.ts` worker. Jobs and results are cloned, as worker messages are. */
class SameThread extends EventEmitter {
  private readonly setup: SeedSetup;

  constructor(setup: unknown) {
    super();
    this.setup = structuredClone(setup) as SeedSetup;
  }

  postMessage(job: SeedTask['job']): void {
    setImmediate(async () => {
      try {
        const result = await runShared(this.setup, job);
        this.emit('message', structuredClone(result));
      } catch (error) {
        this.emit('error', error);
      }
    });
  }

  terminate(): void {}
}

interface Pool {
  readonly options: PoolOptions;
  start(): unknown;
}

let last: Promise<unknown> = Promise.resolve();

/**
 * Calls `use` with the seed workers replaced by this thread. Calls run one at a time, because they share the process's
 * directory, environment and output.
 */
const onThisThread = <Result>(use: () => Promise<Result>): Promise<Result> => {
  const result = last.then(async () => {
    const pool = WorkerPool.prototype as unknown as Pool;
    const { start } = pool;
    pool.start = function (this: Pool): unknown {
      const { program, setup } = this.options;
      return program === builtProgram('seedWorker') ? new SameThread(setup) : start.call(this);
    };
    return use().finally(() => (pool.start = start));
  });
  last = result.catch(() => {});
  return result;
};

export const checkDeployment: typeof checkOnWorkers = (...given) => onThisThread(() => checkOnWorkers(...given));

const spawned = (program: string, words: readonly string[], { cwd, env, input }: CommandEnvironment): CliResult => {
  const options = { cwd, input, env: { ...process.env, ...env }, maxBuffer: Infinity };
  const { status, stdout, stderr } = spawnSync(program, words, { ...options, encoding: 'utf8', maxBuffer: Infinity });
  return { status, out: stdout, errors: stderr };
};

const captured = async (words: readonly string[], { cwd = '.', env = {} }: CommandEnvironment): Promise<CliResult> => {
  const said = { out: '', errors: '' };
  const [directory, variables] = [process.cwd(), process.env];
  const spies = (['out', 'errors'] as const).map((name) =>
    vi.spyOn(name === 'out' ? process.stdout : process.stderr, 'write').mockImplementation((text) => {
      said[name] += String(text);
      return true;
    }),
  );
  process.chdir(cwd);
  process.env = { ...variables, ...env };
  try {
    // With a direct await, the CLI would find this file in an error's stack, and report it as the user's code.
    const status = await new Promise<number>((resolve) => {
      void Promise.resolve(words)
        .then(runCommandLine)
        .then((result) => resolve(result));
    });
    return { status, ...said };
  } finally {
    for (const spy of spies) spy.mockRestore();
    process.chdir(directory);
    process.env = variables;
    await setLanguage('en');
  }
};

export const faultlineAt = async (environment: CommandEnvironment, ...words: readonly string[]): Promise<CliResult> =>
  NEEDS_PROCESS.test(words.join(' '))
    ? spawned(process.execPath, [COMMAND, ...words], environment)
    : onThisThread(() => captured(words, environment));

export const faultline = (...words: readonly string[]): Promise<CliResult> => faultlineAt({}, ...words);

/** Runs the `faultline` command, and parses its output as JSON. */
export const faultlineJson = async (...words: readonly string[]): Promise<Record<string, unknown>> =>
  JSON.parse((await faultline(...words)).out) as Record<string, unknown>;

/** Runs a command line exactly as printed. A real shell parses it, so its quoting is tested too. */
export const runShellLine = async (line: string, environment: CommandEnvironment = {}): Promise<CliResult> => {
  const [, rest] = PLAIN_LINE.exec(line) ?? [];
  if (rest === undefined)
    return spawned(
      'sh',
      ['-c', line.replace(/npx (?:--no -- )?faultline/, `'${process.execPath}' '${COMMAND}'`)],
      environment,
    );
  const options = { cwd: environment.cwd, env: { ...process.env, ...environment.env }, encoding: 'utf8' } as const;
  return faultlineAt(
    environment,
    ...execFileSync('sh', ['-c', `printf '%s\\0' ${rest}`], options)
      .split('\0')
      .slice(0, -1),
  );
};
