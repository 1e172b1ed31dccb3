/**
 * Renders the selected item: a trace record with its causes and effects, or a node's replies to status commands at that
 * time.
 */
import { SENTINEL_COMMAND } from '../../engine/protocol/sentinelNames.ts';
import type { EventRow } from '../model/events.ts';
import type { LaneKind } from '../model/lanes.ts';
import type { RecordView } from '../model/runStore.ts';
import { element, linkButton } from '../ui/dom.ts';
import { text } from '../texts/text.ts';
import { microsAsSeconds } from '../../engine/core/units.ts';
import { secondsText } from '../ui/evidenceWords.ts';

/** The status commands sent to each kind of node when it is inspected. */
const COMMANDS: Readonly<Record<'data' | 'cluster' | 'sentinel', readonly (readonly string[])[]>> = {
  data: [['ROLE'], ['INFO', 'replication'], ['INFO', 'persistence'], ['DBSIZE'], ['SCAN', '0', 'COUNT', '100']],
  cluster: [['ROLE'], ['CLUSTER', 'INFO'], ['CLUSTER', 'NODES'], ['INFO', 'replication'], ['DBSIZE']],
  sentinel: [
    ['SENTINEL', SENTINEL_COMMAND.primaries],
    ['INFO', 'sentinel'],
  ],
};

export const commandsFor = (kind: LaneKind, isCluster: boolean): readonly (readonly string[])[] =>
  kind === 'sentinel' ? COMMANDS.sentinel : kind === 'data' ? (isCluster ? COMMANDS.cluster : COMMANDS.data) : [];

/** Renders a trace record. `sign` is the name of its timeline marker, or null if it has none. */
export const recordPanel = (
  record: RecordView,
  sign: string | null,
  go: (row: number) => void,
): readonly HTMLElement[] => {
  const link = ({ row, at, text: said }: EventRow): HTMLElement =>
    element(
      'li',
      {},
      `${secondsText(at, 3)} `,
      linkButton(said, () => go(row)),
    );
  const list = (title: string, rows: readonly EventRow[]): readonly HTMLElement[] =>
    rows.length === 0 ? [] : [element('h3', {}, title), element('ul', { class: 'linked' }, ...rows.map(link))];
  const [first, ...chain] = record.why;
  return [
    element(
      'h2',
      { 'data-row': String(record.row) },
      text('node.title', { node: record.node, seconds: microsAsSeconds(record.at, 6) }),
    ),
    ...(sign === null ? [] : [element('p', { class: 'quiet' }, sign)]),
    element('p', { class: 'why' }, first ?? record.text),
    ...(chain.length === 0 ? [] : [element('ol', { class: 'chain' }, ...chain.map((line) => element('li', {}, line)))]),
    ...list(text('record.causes'), record.causes),
    ...list(text('record.effects'), record.effects),
    element(
      'details',
      {},
      element('summary', {}, text('record.decoded')),
      element('pre', { tabindex: '0' }, record.detail),
    ),
  ];
};

export const nodePanel = (
  name: string,
  at: number,
  commands: readonly (readonly string[])[],
  answers: readonly string[],
): readonly HTMLElement[] => [
  element('h2', {}, text('node.title', { node: name, seconds: microsAsSeconds(at, 6) })),
  ...commands.flatMap((argv, index) => [
    element('h3', {}, argv.join(' ')),
    element('pre', { tabindex: '0' }, answers[index] ?? ''),
  ]),
];
