/** Formats a comparison of downtime as text, for tables and for remedies. */
import { duration } from '../../sim/base/text/formatValues.ts';
import type { DowntimePair, DowntimePartMetric } from '../model/comparison.ts';
import { messageText, text } from '../texts/text.ts';

const figureWords = (figure: DowntimePartMetric | null): string => {
  if (figure === null) return text('pair.nothing');
  const { ms, recovery } = figure;
  if (recovery === null) return text('pair.unmeasured');
  const time = duration(ms);
  return recovery === 'never' || recovery === 'afterRepair' ? text(`pair.${recovery}`, { time }) : messageText(time);
};

/** Returns the texts of one row of a downtime comparison: its heading, and the value in each of the two runs. */
export const downtimeCells = ({ clients, part, left, right }: DowntimePair): readonly [string, string, string] => {
  const what = text(`bands.${part}`);
  return [clients === null ? what : text('verdict.of', { clients, what }), figureWords(left), figureWords(right)];
};

export const downtimeChange = ({ clients, part, left, right }: DowntimePair): string =>
  text(`remedy.${part}`, {
    clients: clients ?? text('remedy.everyone'),
    before: figureWords(left),
    after: figureWords(right),
  });
