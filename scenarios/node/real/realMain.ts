/**
 * The child process that executes one real run, inside the run's main network namespace. It receives its task from the
 * parent and sends back progress and the report. If the parent exits, it cleans up the run and exits too.
 */
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { expandScenario } from '../../../sim/index.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { cleanUpRun } from './cleanUpRun.ts';
import type { AppSpec } from '../runtime/spec.ts';
import type { RunNames } from './names.ts';
import type { Programs } from './programs.ts';
import { realRun } from './realRun.ts';
import type { RealReport } from './realReport.ts';
import type { NetworkKind } from './net/worldNetwork.ts';

export interface RealTask {
  readonly scenario: ResolvedScenario;
  readonly apps: readonly AppSpec[];
  readonly seed: number;
  readonly programs: Programs;
  readonly names: RunNames;
  readonly replay: string;
  readonly network: NetworkKind;
}

export type RealMessage =
  | { readonly kind: 'progress'; readonly ms: number }
  | { readonly kind: 'report'; readonly report: RealReport }
  /** The run failed. `isOurs` is true for an internal error, and false for invalid input. */
  | { readonly kind: 'failed'; readonly message: string; readonly isOurs: boolean };

const sendToParent = (message: RealMessage): Promise<void> =>
  new Promise((resolve) => {
    if (process.connected !== true || process.send === undefined) resolve();
    else process.send(message, () => resolve());
  });

const work = async ({ scenario, apps, seed, programs, names, replay, network }: RealTask): Promise<void> => {
  try {
    const report = await realRun({
      scenario: expandScenario(scenario, seed),
      apps,
      seed,
      programs,
      names,
      replay,
      network,
      onProgress: (ms) => void sendToParent({ kind: 'progress', ms }),
    });
    await sendToParent({ kind: 'report', report });
  } catch (error) {
    const isOurs = !(error instanceof ConfigError || error instanceof ScenarioError);
    const message = error instanceof Error ? `${isOurs ? `${error.name}: ` : ''}${error.message}` : String(error);
    if (isOurs && process.env['FAULTLINE_DEBUG'] === '1' && error instanceof Error)
      process.stderr.write(`${error.stack ?? ''}\n`);
    await sendToParent({ kind: 'failed', message, isOurs });
  }
};

let names: RunNames | null = null;
let isOver = false;
let isAbandoned = false;

// Ignore the terminal's Ctrl-C: the parent process handles it and terminates this process.
process.on('SIGINT', () => undefined);
process.on('SIGTERM', () => undefined);
process.on('disconnect', () => {
  if (isOver || names === null) process.exit(0);
  isAbandoned = true;
  void cleanUpRun(names.id).finally(() => process.exit(0));
});
process.once('message', (task: RealTask) => {
  ({ names } = task);
  void work(task).finally(() => {
    // Cleanup kills the run's processes, which also ends the run. The cleanup handler exits when it is done.
    if (isAbandoned) return;
    isOver = true;
    process.disconnect?.();
  });
});
