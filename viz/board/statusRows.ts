/** The rows of the two tables below the diagram: replication offsets, and what is in memory and in the files. */
import { amountText } from '../../sim/base/text/formatValues.ts';
import type { KeyPreview } from '../../engine/keyspace/preview.ts';
import { type StoredFile, isKey } from '../model/mechanism/cards.ts';
import type { BoardServer } from '../model/story/boardState.ts';
import { number, text } from '../texts/text.ts';
import { keyWordings } from './dataLines.ts';

export interface StatusCell {
  readonly text: string;
  /** An optional second line of text in the cell. */
  readonly note?: string;
  readonly isWarning?: boolean;
  /** The bars drawn in the cell. `from` and `to` are fractions of the cell's width. */
  readonly bars?: readonly {
    readonly kind: 'stream' | 'backlog' | 'file';
    readonly from: number;
    readonly to: number;
  }[];
}

/** The rows of a status table. The first row has the headings. */
export type StatusRows = readonly (readonly StatusCell[])[];

const ID_LENGTH = 8;
const KEYS_MAX = 3;
/**
 * The minimum file size that a full bar represents, so that a small file has a short bar even if it is the only file.
 */
const FULL_BAR_BYTES_MIN = 100_000;
/** The largest size shown in exact bytes. Larger sizes are rounded. */
const EXACT_BYTES_MAX = 999_999;

/** Returns the rows of the replication offset table. All bars share one scale, so equal offsets line up. */
export const offsetRows = (servers: readonly BoardServer[], shortOf: (name: string) => string): StatusRows => {
  const scale = Math.max(1, ...servers.map(({ replication }) => replication?.offset ?? 0));
  const rows = servers.map(({ name, holds, replication }): readonly StatusCell[] => {
    if (replication === undefined) return [shortOf(name), text('state.dead'), '', '', ''].map((one) => ({ text: one }));
    const { id, offset, backlogFrom } = replication;
    const primary = servers.find((server) => server.name === holds)?.replication ?? replication;
    const hasBacklog = backlogFrom !== null && backlogFrom <= offset;
    const to = offset / scale;
    return [
      { text: shortOf(name) },
      { text: id.slice(0, ID_LENGTH), isWarning: primary.id !== id },
      { text: number(offset), isWarning: primary.offset !== offset },
      {
        text: '',
        bars: [
          { kind: 'stream', from: 0, to },
          { kind: 'backlog', from: hasBacklog ? (backlogFrom - 1) / scale : to, to },
        ],
      },
      {
        text: hasBacklog
          ? `${number(backlogFrom)}–${number(offset)}`
          : text(backlogFrom === null ? 'status.none' : 'strip.empty'),
      },
    ];
  });
  return [
    (['node', 'id', 'offset', 'stream', 'backlog'] as const).map((name) => ({ text: text(`status.${name}`) })),
    ...rows,
  ];
};

/** Keeps `x = 5` on one line. */
export const unbroken = (said: string): string => said.replaceAll(' = ', '\u00a0=\u00a0');

const keysText = (keys: readonly KeyPreview[], count: number = keys.length): string => {
  const listed = keys
    .map((key) => unbroken(keyWordings(key).at(-1) ?? ''))
    .sort()
    .slice(0, KEYS_MAX);
  return count === 0
    ? text('strip.empty')
    : listed.join(', ') + (count > listed.length ? ` +${count - listed.length}` : '');
};

const writesText = (count: number, isLowerBound: boolean): string =>
  text(count === 1 ? 'strip.write' : 'strip.writes', { count: `${isLowerBound ? '≥' : ''}${number(count)}` });

const memoryText = ({ state, condition, card, holding }: BoardServer): string => {
  if (state === 'dead') return text('status.none');
  if (condition === 'loading') return text('board.loading');
  if (card === undefined || card.keys === null)
    return writesText(holding?.count ?? 0, holding?.isPartlyUnknown === true);
  return keysText(
    card.data.flatMap((item) => (item.state === 'held' && isKey(item.what) ? [item.what] : [])),
    card.keys,
  );
};

export const loadTimeText = (ms: number): string => (ms === 0 ? text('status.underMs') : text('status.ms', { ms }));

const fileCell = (file: StoredFile | null, scale: number): StatusCell => {
  if (file === null) return { text: text('status.noFile'), note: '', bars: [] };
  const { bytes, keys, writes, isTorn, loadMs } = file;
  const size = bytes > EXACT_BYTES_MAX ? amountText(bytes) : text('status.bytes', { bytes });
  return {
    text: keys === null || isTorn ? writesText(writes, isTorn) : keysText(keys),
    note: loadMs === null ? size : text('status.loaded', { size, time: loadTimeText(loadMs) }),
    bars: [{ kind: 'file', from: 0, to: bytes / scale }],
  };
};

export const fileRows = (servers: readonly BoardServer[], shortOf: (name: string) => string): StatusRows => {
  const scale = Math.max(
    FULL_BAR_BYTES_MIN,
    ...servers.flatMap(({ files }) => [files?.rdb?.bytes ?? 0, files?.aof?.bytes ?? 0]),
  );
  return [
    (['node', 'memory', 'rdb', 'aof'] as const).map((name) => ({ text: text(`status.${name}`) })),
    ...servers.map((server) => [
      { text: shortOf(server.name) },
      { text: memoryText(server) },
      fileCell(server.files?.rdb ?? null, scale),
      fileCell(server.files?.aof ?? null, scale),
    ]),
  ];
};
