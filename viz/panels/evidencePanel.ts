/**
 * Calls that cannot all be right: what clients asked and were told, as bars on one clock, so that it is seen which came
 * behind which. A click goes to the time at which one was asked.
 */
import { operationText } from '../../sim/client/operationText.ts';
import type { EvidenceCall, RunReport } from '../../sim/report.ts';
import { element } from '../ui/dom.ts';
import { number, phrased, text } from '../texts/text.ts';

export const evidencePanel = ({ verdicts }: RunReport, seek: (at: number) => void): readonly HTMLElement[] =>
  verdicts.flatMap(({ name, detail, phrase, evidence = [] }) =>
    evidence.length === 0
      ? []
      : [
          element(
            'section',
            { class: 'evidence' },
            element('h2', {}, text('evidence.title')),
            element('p', { class: 'quiet' }, `${name}: ${phrased(phrase, detail)}`),
            element('ol', {}, ...calls(evidence, seek)),
          ),
        ],
  );

const calls = (evidence: readonly EvidenceCall[], seek: (at: number) => void): readonly HTMLElement[] => {
  const ends = evidence.flatMap(({ invokedMs, completedMs }) => [invokedMs, completedMs ?? invokedMs]);
  const [from, to] = [Math.min(...ends), Math.max(...ends)];
  const share = (ms: number): number => ((ms - from) / Math.max(1, to - from)) * 100;
  return evidence.map(({ client, process, call, invokedMs, completedMs, result }) => {
    const end = completedMs ?? to;
    const made = element(
      'button',
      { type: 'button' },
      element('b', {}, process === 0 ? client : `${client}/${process}`),
      ` ${operationText(call)} `,
      element('span', { class: 'result' }, `→ ${result ?? (completedMs === null ? text('evidence.nothing') : 'OK')}`),
      element(
        'small',
        {},
        text(completedMs === null ? 'evidence.unanswered' : 'evidence.times', {
          asked: number(invokedMs / 1000, 3),
          answered: number(end / 1000, 3),
        }),
      ),
      element('i', {
        style: `margin-left: ${share(invokedMs)}%; width: max(4px, ${share(end) - share(invokedMs)}%)`,
        ...(completedMs === null ? { class: 'open' } : {}),
      }),
    );
    made.addEventListener('click', () => seek(invokedMs * 1000));
    return element('li', {}, made);
  });
};
