/**
 * The panel that lists the events behind an invariant violation or a lost write, numbered as on the
 * timeline. It also links to the run's other failures.
 */
import type { Evidence, EvidenceItem } from '../model/story/evidence.ts';
import type { RunView } from '../model/runStore.ts';
import { evidenceTitle, secondsText } from '../ui/evidenceWords.ts';
import { language, messageText, text } from '../texts/text.ts';
import { element, linkButton } from '../ui/dom.ts';
import { withMiss } from '../ui/missWords.ts';
import { oneTabStop } from '../ui/oneTabStop.ts';
import { operationText } from '../../sim/world/client/operationText.ts';

export const titleOf = (evidence: Evidence): string =>
  evidence.at === null || evidence.kind === 'unmet'
    ? evidenceTitle(evidence)
    : text('evidence.at', { title: evidenceTitle(evidence), time: secondsText(evidence.at, 1).replace(' ', '\u00A0') });

export const evidencePanel = (evidence: Evidence, seek: (at: number) => void): HTMLElement => {
  const { kind, lead, rule, finding, items, reasons = [] } = evidence;
  const line = (name: string, said: string): HTMLElement => element('p', {}, element('b', {}, `${name}: `), said);
  const list = items.map((item, index) => {
    const isNewMessage =
      kind === 'violation' && items.findIndex(({ arrow }) => arrow?.row === item.arrow?.row) === index;
    const made = element(
      'button',
      { type: 'button' },
      element('span', { class: 'badge' }, String(index + 1)),
      itemText(item, isNewMessage),
    );
    made.addEventListener('click', () => seek(item.at));
    return element('li', {}, made);
  });
  return element(
    'section',
    { class: 'evidence' },
    element('h2', { class: 'bad' }, titleOf(evidence)),
    lead === undefined ? '' : element('p', {}, element('b', {}, messageText(lead))),
    rule === undefined || language !== 'en' ? '' : line(text('evidence.rule'), rule),
    line(text('evidence.found'), findingText(finding)),
    oneTabStop(element('ol', {}, ...list)),
    ...reasons.map((reason) => element('p', {}, messageText(reason))),
    kind === 'saved' ? element('p', { class: 'quiet' }, text('evidence.notRun')) : '',
  );
};

const findingText = (finding: Evidence['finding']): string =>
  typeof finding !== 'string' && finding.code === 'found.more'
    ? text('evidence.more', finding.values)
    : messageText(finding);

const itemText = ({ at, what, arrow }: EvidenceItem, hasMessage: boolean): HTMLElement => {
  const made = element('span', {}, element('b', {}, secondsText(at, 3)), ' ', messageText(what));
  if (arrow !== null && hasMessage) {
    const times = { sent: secondsText(arrow.sentAt, 4), arrived: secondsText(arrow.at, 4) };
    const said = text('evidence.message', { from: arrow.from, text: arrow.text, ...times });
    made.append(element('small', {}, withMiss(said, arrow.miss)));
  }
  return made;
};

/** Renders links to the run's other findings. `open` receives the key of the evidence that was clicked. */
export const findingLinks = (
  { evidence, report }: RunView,
  shown: Evidence | null,
  open: (key: string) => void,
): readonly HTMLElement[] => {
  const count = shown?.kind === 'loss' || report.actions !== undefined ? 0 : report.ledger.lostWrites.length;
  const command = operationText(report.ledger.lostWrites[0]?.operation ?? '');
  const links = [
    ...evidence.filter(({ key }) => key !== shown?.key).map((one) => linkButton(titleOf(one), () => open(one.key))),
    ...(count === 0 ? [] : [linkButton(text('evidence.firstLoss', { count, command }), () => open('loss-0'))]),
  ];
  return links.length === 0 ? [] : [element('h3', {}, text('evidence.others')), ...links];
};
