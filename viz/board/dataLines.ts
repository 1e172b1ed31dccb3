/**
 * The lines of a data node's card below its role, in order: its write count, data warnings, keys and faults. If they do
 * not all fit, the least important are omitted.
 */
import type { KeyPreview } from '../../engine/keyspace/preview.ts';
import { bytesText } from '../../sim/base/text/bytesText.ts';
import { type Card, type CardItem, isKey } from '../model/mechanism/cards.ts';
import { number, text } from '../texts/text.ts';
import { set, setText, svg } from '../ui/svg.ts';
import { type CardTextArea, baselineOf, fitted } from './card.ts';
import { widthOf } from './labels.ts';

const TOOLTIP_KEYS_MAX = 5;
const DISK_WIDTH = 13;
const DISK = 'M0 -7a4.5 1.8 0 1 0 9 0a4.5 1.8 0 1 0-9 0v6a4.5 1.8 0 0 0 9 0v-6';

/** Returns the alternative texts for a key and its value, longest first. */
export const keyWordings = ({ database, key, type, size, items }: KeyPreview): readonly string[] => {
  const name = database === 0 ? bytesText(key) : `db${database} ${bytesText(key)}`;
  const values = items.map((item) => bytesText(item)).join(', ');
  if (type === 'string') return [`${name} = ${size === 0 ? '""' : values}${size > (items[0]?.length ?? 0) ? '…' : ''}`];
  const counted = text('card.collection', { key: name, count: size });
  return items.length === 0
    ? [counted]
    : [type === 'list' ? `${name} = [${values}]` : `${name} = {${values}}`, counted];
};

const wordingsOf = ({ what }: CardItem): readonly string[] => {
  if (isKey(what)) return keyWordings(what);
  if (what.acknowledgedMs === null) return [what.command];
  const seconds = number(what.acknowledgedMs / 1000, 1);
  return [text('card.followed', { seconds }), text('report.seconds', { seconds })];
};

/** Returns the data listed on a card as text, for the tooltip and for screen readers. */
export const cardText = ({ data }: Card): string =>
  data
    .slice(0, TOOLTIP_KEYS_MAX)
    .map((datum) => {
      const said = wordingsOf(datum)[0] ?? '';
      if (datum.state !== 'held') return text(`card.${datum.state}`, { said });
      return datum.isOnDisk ? text('card.onDisk', { said }) : said;
    })
    .join(', ');

interface Line {
  /** The alternative texts of the line, longest first. */
  readonly wordings: readonly string[];
  readonly look: string;
  /** The line's priority. Lines with a lower rank are given space first. */
  readonly rank: number;
  readonly isOnDisk?: boolean;
}

/**
 * The texts to show on a data node's card. Each array holds longer and shorter versions of one line, or is empty to
 * omit it.
 */
export interface DataLineContent {
  readonly count: readonly string[];
  readonly warning: readonly string[];
  readonly card: Card | undefined;
  /** The line that says that the cluster is down, if the role's row has no room for that. */
  readonly down: readonly string[];
  /**
   * Longer and shorter versions of the line about the peers that this node sees as failed, and the slots that it is
   * moving.
   */
  readonly view: readonly string[];
  readonly busPort: readonly string[];
  readonly troubles: readonly string[];
}

const linesOf = (
  { count, warning, card, down, view, busPort, troubles }: DataLineContent,
  room: number,
  width: number,
): readonly Line[] => {
  const { data = [], keys = null } = card ?? {};
  // Wrap a warning onto two lines if it does not fit on one.
  const isWrapped = room > 1 && warning.length > 0 && widthOf(warning[0] ?? '') > width;
  const warnings = isWrapped ? (warning[0] ?? '').split(/ (.*)/, 2).map((word) => [word]) : [warning];
  const all: readonly Line[] = [
    { wordings: down, look: 'warning', rank: -2 },
    { wordings: count, look: 'writes', rank: 3 },
    ...warnings.map((wordings) => ({ wordings, look: 'writes warning', rank: 1 })),
    ...data.slice(0, room).map((datum, index) => {
      const isFollowed = !isKey(datum.what);
      const look = `datum ${datum.state}${isFollowed ? ' followed' : ''}`;
      return { wordings: wordingsOf(datum), look, rank: index === 0 && !isFollowed ? 0 : 4, isOnDisk: datum.isOnDisk };
    }),
    { wordings: view, look: 'warning view', rank: -1 },
    { wordings: view.length === 0 ? busPort : [], look: 'bus-port', rank: 5 },
    { wordings: troubles, look: 'warning', rank: 2 },
  ].filter(({ wordings }) => wordings.length > 0);
  const kept = new Set(all.toSorted((one, other) => one.rank - other.rank).slice(0, room));
  const lines = all.filter((line) => kept.has(line));
  const unlisted = keys === null ? 0 : keys - lines.filter(({ look }) => look === 'datum held').length;
  const last = lines.findLast(({ look }) => look.startsWith('datum'));
  if (unlisted <= 0 || last === undefined) return lines;
  const more = ` +${unlisted}`;
  const words = fitted(last.wordings, width - widthOf(more) - DISK_WIDTH) + more;
  return lines.map((line) => (line === last ? { ...line, wordings: [words] } : line));
};

/** Draws at most `room` lines into `group`, from the card's third row on. */
export const drawDataLines = (group: SVGElement, said: DataLineContent, inside: CardTextArea, room: number): void => {
  const lines = linesOf(said, room, inside.width);
  while (group.children.length > lines.length) group.lastElementChild?.remove();
  for (const [index, { wordings, look, isOnDisk = false }] of lines.entries()) {
    const line = group.children[index] ?? group.appendChild(svg('g', {}, svg('text'), svg('path', { d: DISK })));
    const transform = `translate(${inside.left.toFixed(1)},${baselineOf(inside, 2 + index).toFixed(1)})`;
    set(line, { class: look, 'data-disk': String(isOnDisk), transform });
    set(line.lastElementChild as Element, { transform: `translate(${(inside.width - 9).toFixed(1)},0)` });
    setText(line.firstElementChild as Element, fitted(wordings, inside.width - (isOnDisk ? DISK_WIDTH : 0)));
  }
};
