/**
 * A run that follows its scenario's plan, and whose applications run outside the kernel. Their event loop advances it.
 *
 * Invariant: with the applications' recordings in its scenario, `runScenario` produces the same trace and report.
 */
import { micros } from '../../../engine/index.ts';
import type { RunReport } from '../../model/report.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import { type RunOptions, stepsOf, worldOf } from '../run.ts';
import { DrivenRun } from './drivenRun.ts';

export class ScenarioRun extends DrivenRun {
  readonly lastEventId: number = 0;
  private readonly steps: Generator<number, RunReport>;
  private readonly onStep: (ms: number) => void;
  /** What the simulation has thrown. It is kept from the application's code, which may be what advances the run. */
  private failure: { readonly error: unknown } | null = null;

  /** `onStep` receives the simulated ms so far. Throws `ScenarioError` if the scenario cannot be set up. */
  constructor(scenario: ResolvedScenario, seed: number, options: RunOptions, onStep: (ms: number) => void) {
    super(worldOf(scenario, seed, options));
    this.steps = stepsOf(this.world, options);
    this.onStep = onStep;
    if (this.world.applications.live.length > 0) this.steps.next();
  }

  /** Whether the applications have nothing more to do, so that only `finish` remains. */
  get isOver(): boolean {
    return this.failure !== null || this.world.applications.dueMicros === null;
  }

  get nextSampleMicros(): number {
    return this.isOver ? this.nowMicros : (this.world.applications.dueMicros ?? 0);
  }

  advance(untilMicros: number): void {
    const { kernel } = this.world;
    try {
      while (kernel.now < untilMicros && !this.isOver) {
        const due = this.nextSampleMicros;
        kernel.runUntil(micros(Math.min(Math.ceil(untilMicros), due)));
        if (kernel.now === due) this.onStep(this.steps.next().value as number);
      }
    } catch (error) {
      this.failure = { error };
    }
  }

  /** Returns the report, once the run `isOver`. Throws what the simulation has thrown. */
  finish(): RunReport {
    if (this.failure !== null) throw this.failure.error;
    let step = this.steps.next();
    for (; step.done !== true; step = this.steps.next()) this.onStep(step.value);
    return step.value;
  }

  /** Frees the run's real servers, if it has not finished. */
  close(): void {
    this.steps.return(undefined as never);
  }
}
