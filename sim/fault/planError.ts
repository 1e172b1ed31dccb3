/** An error in a plan. The code that throws it may not know the step's path, which `checkEntry.ts` then adds. */
import { ScenarioError } from '../../engine/index.ts';
import { type Sentence, said } from '../../engine/core/said.ts';

export class PlanError extends ScenarioError {
  readonly reason: Sentence;
  constructor(reason: Sentence, path: string = 'plan') {
    super(said`${path}: ${reason}`);
    this.reason = reason;
  }
}
