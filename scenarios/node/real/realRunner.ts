/**
 * Starts real runs and cleans up after them. However a run ends (normally, an error, Ctrl-C, a crash), it leaves no
 * process, namespace, mount or file behind.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { builtProgram } from '../../../engine/node/packageRoot.ts';
import { expandScenario } from '../../../sim/index.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { AppSpec } from '../runtime/spec.ts';
import { cleanUpRun, clearLeftovers } from './cleanUpRun.ts';
import { runNames } from './names.ts';
import type { Programs } from './programs.ts';
import type { RealMessage, RealTask } from './realMain.ts';
import type { RealReport } from './realReport.ts';
import { copyLogs } from './serverLogFiles.ts';
import { whyNotReal } from './realRun.ts';
import { createBaseNamespaces } from './net/realNetwork.ts';
import type { NetworkKind } from './net/worldNetwork.ts';

/** Thrown when a run is interrupted. The run is cleaned up and produces no report. */
export class Interrupted extends ConfigError {}

export interface RealJob {
  readonly scenario: ResolvedScenario;
  /** The applications to run. Defaults to none. */
  readonly apps?: readonly AppSpec[];
  readonly seed: number;
  readonly programs: Programs;
  readonly replay: string;
  readonly network: NetworkKind;
  /** Called periodically with the elapsed time of the run, in milliseconds. */
  onProgress(ms: number): void;
  /**
   * Returns the directory in which to keep the server logs, or null to discard them. `report` is null if the run did
   * not finish.
   */
  readonly logsFor?: (report: RealReport | null) => string | null;
}

/** How long to wait for the child process's last messages after it exits. */
const LAST_MESSAGE_MS = 2000;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Throws `ConfigError` if this system cannot execute real runs. Also cleans up the leftovers of earlier runs. */
export const checkPrerequisites = async (network: NetworkKind): Promise<void> => {
  if (process.platform !== 'linux')
    throw new ConfigError(said`--world real: requires Linux, for network namespaces or multiple loopback addresses`);
  if (network === 'namespaces' && process.getuid?.() !== 0) {
    throw new ConfigError(
      said`--network namespaces: requires root, to create network namespaces and disks; use sudo or --network proxies`,
    );
  }
  if (!existsSync(PROGRAM))
    throw new ConfigError(said`--world real: requires the built files in dist; run 'npm run build'`);
  await clearLeftovers();
};

const PROGRAM: string = builtProgram('realMain');

export class RealRunner {
  private readonly open: Set<string> = new Set();
  private ordinal = 0;
  private interrupt: (error: Interrupted) => void = () => undefined;
  private readonly interrupted: Promise<never>;
  private readonly onSignal = (signal: string): void =>
    this.interrupt(new Interrupted(`interrupted by ${signal}; cleanup complete`));

  constructor() {
    this.interrupted = new Promise<never>((_, reject) => {
      this.interrupt = reject;
    });
    this.interrupted.catch(() => undefined);
    for (const signal of SIGNALS) process.on(signal, this.onSignal);
  }

  /** Executes a real run. Rejects with `ConfigError` or `ScenarioError` if it cannot, or with `Interrupted`. */
  async run(job: RealJob): Promise<RealReport> {
    // Do not start a new run after an interruption.
    await Promise.race([this.interrupted, null]);
    if (job.scenario.topology.dns !== undefined)
      throw new ScenarioError(said`topology.dns: is supported only in the simulation`);
    const [proxy] = job.scenario.topology.proxies ?? [];
    if (proxy !== undefined)
      throw new ScenarioError(
        said`${proxy.origin}: HAProxy runs only in the simulation; to run on real Redis, remove it from the deployment`,
      );
    const { operator } = job.scenario.topology;
    if (operator !== undefined)
      throw new ScenarioError(
        said`${operator.name}: a Kubernetes operator runs only in the simulation, not on real processes; use run without --world real`,
      );
    if (job.scenario.topology.managed !== undefined)
      throw new ScenarioError(said`a managed service runs only in the simulation; use run without --world real`);
    const why = job.network === 'proxies' ? null : whyNotReal(expandScenario(job.scenario, job.seed));
    if (why !== null) throw new ScenarioError(why);
    const names = runNames(process.pid, ++this.ordinal);
    this.open.add(names.id);
    try {
      mkdirSync(names.directory, { mode: 0o700 });
      if (job.network === 'namespaces') await Promise.race([this.interrupted, createBaseNamespaces(names)]);
      const report = await Promise.race([
        this.interrupted,
        runInChildProcess({ ...job, apps: job.apps ?? [], names }, job.onProgress),
      ]);
      const logs = job.logsFor?.(report) ?? null;
      if (logs === null) return report;
      copyLogs(names.directory, logs);
      return { ...report, logs };
    } catch (error) {
      const logs = job.logsFor?.(null) ?? null;
      if (logs !== null) copyLogs(names.directory, logs);
      throw error;
    } finally {
      this.open.delete(names.id);
      for (const left of await cleanUpRun(names.id)) process.stderr.write(`faultline: could not clean up: ${left}\n`);
    }
  }

  /** Interrupts all runs in progress. Each run rejects and cleans up after itself. */
  stop(): void {
    this.interrupt(new Interrupted('another run failed'));
  }

  close(): void {
    for (const signal of SIGNALS) process.off(signal, this.onSignal);
  }
}

/**
 * Runs `parallel` instances of `work` concurrently. The first failure interrupts the other instances, which are awaited
 * so that they can clean up.
 */
export const runTogether = async (parallel: number, work: (runner: RealRunner) => Promise<void>): Promise<void> => {
  const runner = new RealRunner();
  const workers = Array.from({ length: parallel }, () => work(runner));
  try {
    await Promise.all(workers);
  } finally {
    runner.stop();
    await Promise.allSettled(workers);
    runner.close();
  }
};

/**
 * Executes the task in a child process inside the run's namespace or directory. Cleaning up that namespace or directory
 * kills the child.
 */
const runInChildProcess = (
  { scenario, apps, seed, programs, names, replay, network }: RealTask,
  onProgress: (ms: number) => void,
): Promise<RealReport> =>
  new Promise((resolve, reject) => {
    const entering = network === 'namespaces' ? ['nsenter', `--net=/run/netns/${names.world}`] : [];
    const [program = '', ...words] = [...entering, process.execPath, PROGRAM];
    const child = spawn(program, words, {
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
      detached: true,
      cwd: names.directory,
    });
    child.on('error', (error) => reject(new ConfigError(`${program}: ${error.message}`)));
    child.on('message', (message: RealMessage) => {
      if (message.kind === 'progress') onProgress(message.ms);
      else if (message.kind === 'report') resolve(message.report);
      else reject(message.isOurs ? new Error(message.message) : new ConfigError(message.message));
    });
    child.on('exit', (status, signal) => {
      // On a busy machine, the exit event can arrive before the child's last message.
      setTimeout(
        () => reject(new ConfigError(said`the run's process exited (${signal ?? `status ${status ?? 'none'}`})`)),
        LAST_MESSAGE_MS,
      );
    });
    child.send({ scenario, apps, seed, programs, names, replay, network } satisfies RealTask);
  });
