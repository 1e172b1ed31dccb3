/**
 * What each client was told, over the whole run: the gravest answer in each of equal parts of it. The whiteboard writes
 * it below the client, and the timeline draws it.
 */
import { FATES, type Fate, type OperationColumns, gravestByColumn } from '../operations.ts';
import type { Flight } from './flights.ts';
import type { Recording } from '../recording.ts';
import { firstNot } from '../sorted.ts';

export interface Told {
  readonly client: string;
  /** One for each of `TOLD_COLUMNS` equal parts: a place in `FATES` and one more, 0 where it heard nothing. */
  readonly strip: ArrayLike<number>;
}

export const TOLD_COLUMNS = 1024;
/** What a client heard within this counts as its last answer. */
export const HEARD_MICROS = 2_500_000;

export const buildTold = (recording: Recording, columns: OperationColumns): readonly Told[] => {
  const { nodes, endAt } = recording;
  const edges = Float64Array.from({ length: TOLD_COLUMNS + 1 }, (_, edge) => (edge * (endAt + 1)) / TOLD_COLUMNS);
  return nodes.flatMap((client, node) => {
    const [first = 0, end = 0] = [columns.starts[node], columns.starts[node + 1]];
    if (first === end) return [];
    const strip = new Uint8Array(TOLD_COLUMNS);
    gravestByColumn(columns, node, edges, (operation, column) => {
      strip[column] = (columns.fate[operation] as number) + 1;
    });
    // A client is without a reply from its request on, not only once it has timed out.
    for (let operation = first; operation < end; operation++) {
      const at = columns.at[operation] as number;
      const sentAt = Number(recording.detail(columns.row[operation] as number)?.['invokedAt'] ?? at);
      if (at - sentAt < WAITING_MICROS) continue;
      for (let column = columnAt(sentAt, endAt); column < columnAt(at, endAt); column++)
        if (strip[column] === 0) strip[column] = UNANSWERED;
    }
    return [{ client, strip }];
  });
};

/** A request that takes this long is drawn as waiting. */
const WAITING_MICROS = 400_000;

/** Of an application only the wire tells: whether its commands had answers, and whether these were errors. */
export const toldApp = ({ nodes, endAt, rows, messages, messageCount, words }: Recording, client: string): Told => {
  const strip = new Uint8Array(TOLD_COLUMNS);
  const own = nodes.indexOf(client);
  for (let message = 0; message < messageCount; message++) {
    const row = messages.row[message] as number;
    const word = words[rows.word[row] as number] as string;
    const isAnswer = rows.node[row] === own;
    if (word === '' || (!isAnswer && messages.from[message] !== own)) continue;
    const column = columnAt(rows.at[row] as number, endAt);
    const fate = !isAnswer ? UNANSWERED : word.startsWith('-') || word === 'error' ? FAILED : OK;
    // An answer says more than that something was asked; an error more than that.
    if (strip[column] === 0 || strip[column] === UNANSWERED || fate === FAILED) strip[column] = fate;
  }
  return { client, strip };
};

/** Places in `FATES`, and one more. */
const [OK, FAILED, UNANSWERED] = [1, 2, 3];

export const columnAt = (at: number, endAt: number): number =>
  Math.min(TOLD_COLUMNS - 1, Math.max(0, Math.floor((at / (endAt + 1)) * TOLD_COLUMNS)));

/** Place in `FATES` and one more of what it heard last, from one time to another, virtual microseconds; 0: nothing. */
const toldLast = ({ strip }: Told, endAt: number, from: number, to: number): number => {
  for (let place = columnAt(to, endAt); place >= columnAt(from, endAt); place--)
    if (strip[place] !== 0) return strip[place] as number;
  return 0;
};

/** How a client's last request has ended by `time`. `exchanges`: its requests and replies, if the run keeps them all. */
export const toldAt = (
  told: Told | undefined,
  exchanges: readonly Flight[],
  { endAt, isLive }: { readonly endAt: number; readonly isLive?: true },
  time: number,
): { readonly fate: Fate | null; readonly error?: string | undefined } => {
  const next = firstNot(exchanges, ({ at }) => at <= time);
  const last = exchanges[next - 1];
  if (told !== undefined && (exchanges[next]?.sentAt ?? Infinity) <= time) return { fate: 'unknown' };
  if (last?.isError === true && last.at > time - HEARD_MICROS)
    return { fate: 'failed', error: last.text.split(' ')[0] };
  if (told === undefined) return { fate: null };
  // A column also holds replies that are still to come.
  const isReplied = isLive === true || (last?.kind === 'reply' && columnAt(last.at, endAt) === columnAt(time, endAt));
  const until = isReplied ? time : time - (endAt + 1) / TOLD_COLUMNS;
  const fate = until < 0 ? null : (FATES[toldLast(told, endAt, time - HEARD_MICROS, until) - 1] ?? null);
  return { fate };
};
