/**
 * Something impossible in a plan. Code that finds it may not know where in the plan it is; `checkEntry.ts` adds the
 * place.
 */
import { ScenarioError } from '../../engine/index.ts';
import { type Sentence, said } from '../../engine/core/said.ts';

export class PlanError extends ScenarioError {
  readonly reason: Sentence;
  constructor(reason: Sentence, place: string = 'plan') {
    super(said`${place}: ${reason}`);
    this.reason = reason;
  }
}
