/** Builds the summary at the top of the `check` report. Its verdict is the pass or fail decision of `gate.ts`. */
import { type Said, said } from '../../../engine/core/said.ts';
import { joinMessages } from '../../../sim/base/text/phrase.ts';
import type { DeploymentCheck } from '../../check/checkDeployment.ts';
import { type OpeningFacts, type OpeningLine, openingOf } from '../../check/summary/opening.ts';
import type { GateDecision } from './gate.ts';

/** Returns the report's opening lines. `require` is the text of the requirements as the user gave it. */
export const gateOpening = (
  result: DeploymentCheck,
  gate: GateDecision,
  require: string | undefined,
): readonly OpeningLine[] =>
  openingOf({
    ...result,
    decision: decisionOf(gate, require),
    wasSearched: gate.inputs.rules.length > 0,
    otherwise: fallbackAdviceOf(result),
  });

const decisionOf = (gate: GateDecision, require: string | undefined): OpeningFacts['decision'] => {
  const { ok, reasons, comparison, failOn, isUnmetAsBefore } = gate;
  if (!ok) return { ok, why: joinMessages(reasons.map(({ phrase }) => phrase)) };
  const passed = [
    ...(require === undefined
      ? []
      : [isUnmetAsBefore ? said`${require} is not met, as in the baseline` : said`${require} is met`]),
    ...(comparison === null ? [] : [said`no regression was found`]),
    ...(failOn === null || comparison !== null ? [] : [said`no finding fails --fail-on ${failOn}`]),
  ];
  return passed.length === 0 ? undefined : { ok, why: joinMessages(passed) };
};

const fallbackAdviceOf = ({ required, requirementSearch, fixed }: DeploymentCheck): Said | undefined => {
  if (fixed !== null) return said`see the fixes below`;
  if ((required?.broken.length ?? 0) === 0) return undefined;
  return requirementSearch === undefined
    ? said`no finding proposes a change; --fix looks for settings that meet the requirements`
    : said`no finding proposes a change`;
};
