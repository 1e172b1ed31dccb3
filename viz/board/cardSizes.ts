/** The heights of the cards on the whiteboard, in pixels. They are fixed for a whole run. */
import { type BoardSource, PRIORITY_DEFAULT } from '../model/story/boardState.ts';
import { isSummarised } from '../model/mechanism/contents.ts';

/** The height of a card's name row. `ROW` is the height of each row below it. */
export const HEAD_HEIGHT = 21;
export const ROW = 16;
/** The height of the bar that shows a node's writes on its card, including the line that marks the writes on disk. */
export const STRIP_HEIGHT = 14;
export const FOOT_HEIGHT = 4;
export const PROXY_HEIGHT = 24;

const KEY_LINES_MAX = 4;

/** The faults that need no label, because the node's role or links already show them. */
export const SHOWN_AS_STATE: readonly string[] = ['pause', 'power', 'kill', 'partition'];

/** The level of detail of a data node's card, below its name and role. */
export interface CardDetail {
  readonly lines: number;
  readonly hasStrip: boolean;
  readonly hasBusPort?: boolean;
}

export const heightOf = (rows: number): number => HEAD_HEIGHT + rows * ROW + (rows === 0 ? 0 : FOOT_HEIGHT);

export const dataHeightOf = ({ lines, hasStrip }: CardDetail): number =>
  heightOf(1 + lines) + (hasStrip ? STRIP_HEIGHT : 0);

/** Returns the possible levels of detail for this run's data nodes, from least to most. */
export const detailsOf = (source: BoardSource): readonly CardDetail[] => {
  const { diagram, isLive, board } = source;
  const hasStrip =
    diagram?.shows.includes('writes') ??
    (isLive === true || board.writes.acknowledged.some(({ length }) => length > 0));
  const hasBusPort = diagram?.shows.includes('busPort') === true;
  return [
    { lines: 0, hasStrip: false },
    { lines: 1, hasStrip: false },
    ...Array.from({ length: linesWanted(source) }, (_, more) => ({ lines: 1 + more, hasStrip, hasBusPort })),
  ];
};

const linesWanted = ({ board: { contents, lost, locks, conditions }, faults, isLive }: BoardSource): number => {
  if (isLive === true) return KEY_LINES_MAX;
  const changes = contents.flatMap((own) => own.changes);
  const hasTroubles =
    faults.some(({ kind, isAction }) => !isAction && !SHOWN_AS_STATE.includes(kind)) ||
    conditions.some(({ pod, priority }) => pod.length > 0 || priority.some(({ value }) => value !== PRIORITY_DEFAULT));
  const keys = Math.min(KEY_LINES_MAX, Math.max(1, ...changes.map(({ count }) => count)));
  const summary = 1 + Number(lost.length > 0) + Number(locks.length > 0);
  const data = isSummarised(contents) ? summary : keys;
  const hasClusterNotes = contents.some(({ statuses }) =>
    statuses.cluster.values.some(
      (view) => view !== null && view.suspected.length + view.failed.length + view.migrating.length > 0,
    ),
  );
  // A failed peer can take the cluster down, which needs a line too.
  const hasFailedPeers = contents.some(({ statuses }) => statuses.cluster.values.some((view) => view?.failed.length));
  return data + Number(lost.length > 0) + Number(hasTroubles) + Number(hasClusterNotes) + Number(hasFailedPeers);
};

/** Returns the number of rows below a sentinel's name: its status, and optionally its known peers. */
export const sentinelRowsOf = ({ diagram }: BoardSource): number => (diagram?.shows.includes('peers') === true ? 2 : 1);

/** Returns the number of rows below a client's name: its last reply, and the lock that it holds. */
export const clientRowsOf = ({ board: { told, apps, locks }, isLive }: BoardSource): number =>
  Number(isLive === true || told.length + apps.length > 0) + Number(locks.length > 0);
