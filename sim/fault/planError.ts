/** An error in a plan. If the code that throws it does not know the step's path, `checkEntry.ts` adds the path. */
import { ScenarioError } from '../../engine/index.ts';
import { type Sentence, said } from '../../engine/core/said.ts';

export class PlanError extends ScenarioError {
  readonly reason: Sentence;
  constructor(reason: Sentence, path: string = 'plan') {
    super(said`${path}: ${reason}`);
    this.reason = reason;
  }
}
