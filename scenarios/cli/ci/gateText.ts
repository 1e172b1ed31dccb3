/** The last lines of `check`: accepted findings, the comparison with the baseline, and why it passes or fails. */
import { type Said, said } from '../../../engine/core/said.ts';
import { PER_CENT } from '../../../engine/core/units.ts';
import type { Statement } from '../../../sim/model/results/outcome.ts';
import { joinMessages } from '../../../sim/base/text/phrase.ts';
import { duration } from '../../../sim/base/text/formatValues.ts';
import { escapeControls, localize, translate } from '../../node/io/language.ts';
import { type Style, indent, toned, wrap } from '../../node/io/tables.ts';
import type { BaselineComparison } from '../documents/baselineDocument.ts';
import type { GateDecision } from './gate.ts';

const CHANGES_MAX = 12;

/** The message for unmet requirements that do not fail the check, because the baseline did not meet them either. */
export const UNMET_AS_BEFORE: Said = said`The deployment of the baseline does not meet these requirements either`;

/** Describes how many faults were compared with the baseline, and with what tolerance. */
export const comparedSentence = ({ file, compared, tolerance }: BaselineComparison): Said =>
  said`${compared} {0|fault|faults} compared with ${file}; tolerance: ${duration(tolerance.downtimeMs)} of downtime or ${duration(tolerance.lossMs)} of lost writes, plus ${tolerance.share * PER_CENT} %`;

/** Returns the sentence that states whether the check passed, and why. */
const verdictSentence = ({ ok, reasons, comparison, failOn }: GateDecision): Said => {
  if (!ok) return said`Failed: ${joinMessages(reasons.map(({ phrase }) => phrase))}`;
  if (comparison !== null)
    return comparison.gaps.length === 0
      ? said`Passed: no regressions against the baseline`
      : said`Passed: no regressions in what could be compared with the baseline`;
  return failOn === null ? said`Passed` : said`Passed: no unaccepted finding has the severity ${failOn} or higher`;
};

/**
 * Formats the pass or fail decision. Returns '' if the decision depends only on `--require`, because the report already
 * ends with that result.
 */
export const gateText = (style: Style, gate: GateDecision): string => {
  const { comparison, failOn, findings, unused } = gate;
  // Keep GitHub Actions from reading the user's text as a workflow command. GitHub runs a line that starts with `::`,
  // which wrapping can produce, and it runs `##[` anywhere in a line.
  const line = (text: string): string =>
    escapeControls(wrap(style, escapeControls(text).replace(/\s+/g, ' ').replaceAll('##[', '## ['), 2));
  const changes = (title: string, tone: 'good' | 'bad', all: readonly Statement[]): readonly string[] =>
    all.length === 0
      ? []
      : [
          toned(style, tone, title),
          ...all.slice(0, CHANGES_MAX).map(({ phrase }) => indent(line(localize(phrase)))),
          ...(all.length > CHANGES_MAX
            ? [indent(translate`and ${all.length - CHANGES_MAX} more, which --json lists`)]
            : []),
        ];
  return [
    ...findings.flatMap(({ finding: { id }, accepted }) =>
      accepted === null ? [] : [line(translate`Accepted: ${id}: ${accepted}`)],
    ),
    ...unused.map(({ phrase }) => toned(style, 'warning', line(`! ${localize(phrase)}`))),
    ...(comparison === null
      ? []
      : [
          line(localize(comparedSentence(comparison))),
          ...comparison.gaps.map(({ phrase }) => toned(style, 'warning', indent(line(localize(phrase))))),
          ...(gate.isUnmetAsBefore ? [indent(line(localize(UNMET_AS_BEFORE)))] : []),
          ...changes(translate`Improvements. This change:`, 'good', comparison.improvements),
          ...changes(translate`Regressions. This change:`, 'bad', comparison.regressions),
        ]),
    ...(comparison === null && failOn === null
      ? []
      : [toned(style, gate.ok ? 'good' : 'bad', line(localize(verdictSentence(gate))))]),
    ...(findings.some(({ fails }) => fails)
      ? [indent(line(translate`Fix each finding, or list it with a reason under accept.findings in faultline.yaml.`))]
      : []),
  ].join('\n');
};
