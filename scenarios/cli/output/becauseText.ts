/** Why a failover began, a line for each link of the chain. */
import type { Phrase } from '../../../sim/text/phrase.ts';
import type { FailoverReport } from '../../../sim/report.ts';
import { say, worded } from '../../node/io/language.ts';
import { type Style, indent, wrap } from './tables.ts';

type Chain = Pick<FailoverReport, 'because' | 'becausePhrases'>;

/** Nodes that may say the same, each on a line of its own. Of more only the first is shown. */
const SAME_MAX = 2;

/** Without the first, which says what the line above them does. */
export const becauseLines = (style: Style, { because, becausePhrases = [] }: Chain): readonly string[] => {
  const reasons = because.map((_, index) => reasonOf(becausePhrases[index]));
  return because.flatMap((line, index) => {
    const reason = reasons[index] ?? null;
    const same = reason === null ? 1 : reasons.filter((other) => other === reason).length;
    if (index === 0 || (same > SAME_MAX && reasons.indexOf(reason) < index)) return [];
    const words = worded(becausePhrases[index], line);
    return [
      indent(
        indent(
          wrap(
            style,
            same > SAME_MAX ? say`${words}; ${same - 1} more {1|node reports|nodes report} the same` : words,
            2,
          ),
        ),
      ),
    ];
  });
};

/** What a line says, whoever says it and when; null: nothing that several nodes could say. */
const reasonOf = (line: Phrase | undefined): string | null => {
  let said = line;
  for (let inner = said; typeof inner === 'object';) {
    said = inner;
    const next: Phrase['values'][string] | undefined = inner.values['sentence'] ?? inner.values['what'];
    inner = typeof next === 'object' ? next : undefined;
  }
  if (said?.values['node'] === undefined) return null;
  const { node: _node, ...others } = said.values;
  return JSON.stringify([said.code, others]);
};
