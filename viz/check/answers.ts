/** The opening of a check, divided by where the page shows its lines. */
import type { CheckDocument } from '../../scenarios/check/checkDocument.ts';
import { type OpeningLine, openingOf } from '../../scenarios/check/summary/opening.ts';
import type { CheckRow } from '../../scenarios/check/table.ts';

/** `answers`: the verdict, the main cause and the first change. `further`: the other harm. `read`: what was imported. */
export const answersOf = (
  document: CheckDocument,
): Readonly<Record<'answers' | 'further' | 'read', readonly OpeningLine[]>> => {
  const { faults, isCache } = document.report;
  const opening = document.opening ?? openingOf(document);
  const about = (...topics: readonly OpeningLine['topic'][]): readonly OpeningLine[] =>
    topics.flatMap((topic) => opening.filter((line) => line.topic === topic));
  const count = (holds: (row: CheckRow) => boolean): number => faults.filter((row) => holds(row)).length;
  const endless = count(({ outcome: { downtime } }) => downtime.measured && downtime.value.recovery === 'never');
  // The harm that most faults cause has the main cause.
  const isDown = isCache === true || endless > count(({ verdict }) => verdict === 'loses data');
  const harms = isDown ? about('downtime', 'loss') : about('loss', 'downtime');
  const main = ['bad', 'warning'].flatMap((tone) => harms.filter((line) => line.tone === tone)).slice(0, 1);
  return {
    answers: [...about('verdict'), ...main, ...about('change', 'limits')],
    further: harms.filter((line) => !main.includes(line)),
    read: about('read'),
  };
};
