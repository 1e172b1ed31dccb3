/** Formats the evidence for invariant violations and lost writes, with the same wording as the web UI. */
import { msAsSeconds } from '../../../engine/core/units.ts';
import type { RunReport, ViolationReport } from '../../../sim/model/report.ts';
import { phrase } from '../../../sim/base/text/phrase.ts';
import { leadingViolation } from '../../../sim/verify/evidence/failedVerdicts.ts';
import { lossEvidence } from '../../../sim/verify/evidence/lossEvidence.ts';
import { paragraphs } from './accountText.ts';
import { localize, translate } from './language.ts';
import { type Style, styleFor, wrap } from './tables.ts';

const TIME_WIDTH = 11;
const TEXT_INDENT = TIME_WIDTH + 2;

const section = (style: Style, title: string, { events }: ViolationReport): string => {
  const narrow = { ...style, width: style.width - TEXT_INDENT };
  const lines = events.map(({ atMs, text, phrase: wording }) => {
    const time = localize(phrase('unit.seconds', { value: msAsSeconds(atMs, 3) })).padStart(TIME_WIDTH);
    return `${time}  ${wrap(narrow, localize(wording, text)).replaceAll('\n', `\n${' '.repeat(TEXT_INDENT)}`)}`;
  });
  return [style.colours.bold(title), ...lines].join('\n');
};

/**
 * Formats the evidence for the invariant violation that fails the run. `verbose` adds the first lost write, and every
 * other violation that was detected at a specific simulation event.
 */
export const evidenceText = (style: Style, report: RunReport, verbose: boolean): string => {
  const further = verbose ? report.verdicts.filter(({ event }) => event !== undefined) : [];
  const [lost] = verbose && report.outcome !== undefined ? report.ledger.lostWrites : [];
  return paragraphs([
    ...[...new Set([leadingViolation(report) ?? [], further].flat())].map(({ name, violation }) =>
      violation === undefined ? '' : section(style, translate`What ${name} compared`, violation),
    ),
    lost === undefined ? '' : section(style, translate`The first lost write`, lossEvidence(lost)),
  ]);
};

/** Formats the evidence for a run's first violation without colours, for use in an error message. */
export const quotedEvidence = (report: RunReport): string => evidenceText(styleFor({}), report, false);
