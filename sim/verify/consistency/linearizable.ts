/**
 * The invariant `linearizable`: checks each key's calls separately, including the read at the end of the run. Failover
 * with asynchronous replication violates it, so it runs only if the scenario lists it.
 */
import { type Call, describeCall, describeResult } from '../../world/client/call.ts';
import type { History } from '../../world/client/history.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, resultOf } from '../check.ts';
import { ConsistencyFindings } from './consistencyFindings.ts';
import { type KeyHistory, keyHistories } from './keyHistories.ts';
import { judge } from './linearizability.ts';
import { isOk } from './model.ts';
import { modelOf } from './models.ts';
import { BUDGET } from './search.ts';
import { bytesText } from '../../base/text/bytesText.ts';

/** The search budget in steps, shared by all keys of a run. */
const STEPS_MAX = 3_000_000;

export class Linearizable implements Check {
  readonly name = 'linearizable';
  readonly isSafety = false;
  private readonly history: History;

  constructor(history: History) {
    this.history = history;
  }

  finish(): CheckResult {
    const findings = new ConsistencyFindings();
    const undecided: string[] = [];
    let judged = 0;
    let steps = 0;
    for (const { key, model, calls } of keyHistories(this.history).filter(hasContent)) {
      const {
        verdict,
        refutation,
        steps: taken,
      } = judge(modelOf(model), calls, { ...BUDGET, steps: Math.min(BUDGET.steps, STEPS_MAX - steps) });
      steps += taken;
      judged += calls.length;
      if (verdict === 'illegal') findings.add(refuted(bytesText(key), refutation, calls.length), refutation);
      if (verdict === 'unknown') undecided.push(bytesText(key));
    }
    const result = findings.result(judged, phrase('compared.ordered'));
    if (result.verdict !== 'holds' || undecided.length === 0) return result;
    return resultOf('unknown', phrase('reads.gaveUp', { steps, keys: undecided.join(', ') }), judged);
  }
}

/** Whether any completed call observed the key's state, rather than only writing to it. */
const hasContent = ({ calls }: KeyHistory): boolean =>
  calls.some((call) => isOk(call) && call.what !== 'write' && call.what !== 'add' && call.what !== 'push');

const refuted = (key: string, refutation: readonly Call[], all: number): Phrase => {
  const last = [...refutation].sort((left, right) => (left.completedAt ?? 0) - (right.completedAt ?? 0)).at(-1);
  const found = { key, count: refutation.length, all };
  return last === undefined || last.outcome !== 'ok'
    ? phrase('reads.noOrder', found)
    : phrase('reads.noOrderAs', {
        ...found,
        client: last.client,
        result: describeResult(last.result),
        call: describeCall(last),
      });
};
