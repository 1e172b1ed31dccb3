/**
 * The outcomes of each client's requests over the run. The run is split into a fixed number of equal intervals, and the
 * worst outcome in each is kept. Both the diagram and the timeline show these outcomes.
 */
import { OPERATION_RESULTS, type OperationColumns, type OperationResult, worstByColumn } from '../operations.ts';
import { type Flight, isMissed } from './flights.ts';
import type { Recording } from '../recording.ts';
import { firstNot } from '../sorted.ts';

export interface ClientOutcomes {
  readonly client: string;
  /**
   * The worst outcome in each of `OUTCOME_COLUMNS` intervals. Each value is an index in `OPERATION_RESULTS` plus 1, or
   * 0 if the interval has no outcome.
   */
  readonly strip: ArrayLike<number>;
  /** The exact periods in which the client's latest outcome was an error or a timeout, in order. */
  readonly errors?: readonly ErrorPeriod[];
}

/** A period in simulated microseconds. */
export interface ErrorPeriod {
  readonly from: number;
  to: number;
}

/** Adds a client's next outcome. An error lasts from `sentAt` until the next success, or until it is no longer recent. */
const addOutcome = (errors: ErrorPeriod[], isError: boolean, at: number, sentAt: number = at): void => {
  const last = errors.at(-1);
  if (last !== undefined && last.to >= (isError ? sentAt : at))
    last.to = isError ? at + RECENT_REPLY_MICROS : Math.max(at, last.from + 1);
  else if (isError) errors.push({ from: sentAt, to: at + RECENT_REPLY_MICROS });
};

export const OUTCOME_COLUMNS = 1024;
/** How long a reply continues to count as a client's latest reply. */
export const RECENT_REPLY_MICROS = 2_500_000;

export const buildClientOutcomes = (recording: Recording, columns: OperationColumns): readonly ClientOutcomes[] => {
  const { nodes, endAt } = recording;
  const edges = Float64Array.from({ length: OUTCOME_COLUMNS + 1 }, (_, edge) => (edge * (endAt + 1)) / OUTCOME_COLUMNS);
  return nodes.flatMap((client, node) => {
    const [first = 0, end = 0] = [columns.starts[node], columns.starts[node + 1]];
    if (first === end) return [];
    const strip = new Uint8Array(OUTCOME_COLUMNS);
    worstByColumn(columns, node, edges, (operation, column) => {
      strip[column] = (columns.fate[operation] as number) + 1;
    });
    const errors: ErrorPeriod[] = [];
    // Show a slow request as unanswered from the time it was sent, not only once it has timed out.
    for (let operation = first; operation < end; operation++) {
      const at = columns.at[operation] as number;
      const sentAt = Number(recording.detail(columns.row[operation] as number)?.['invokedAt'] ?? at);
      const fate = (columns.fate[operation] as number) + 1;
      addOutcome(errors, fate === FAILED || fate === UNANSWERED, at, operation === first ? 0 : sentAt);
      if (at - sentAt < WAITING_MICROS) continue;
      for (let column = columnAt(sentAt, endAt); column < columnAt(at, endAt); column++)
        if (strip[column] === 0) strip[column] = UNANSWERED;
    }
    return [{ client, strip, errors }];
  });
};

/** A request that takes this long is drawn as waiting. */
const WAITING_MICROS = 400_000;

/**
 * Derives an application's outcomes from its network messages: whether its commands got replies, and whether those were
 * errors.
 */
export const appOutcomes = (recording: Recording, client: string): ClientOutcomes => {
  const { nodes, endAt, rows, messages, messageCount, words } = recording;
  const errors: ErrorPeriod[] = [];
  const strip = new Uint8Array(OUTCOME_COLUMNS);
  const own = nodes.indexOf(client);
  for (let message = 0; message < messageCount; message++) {
    const row = messages.row[message] as number;
    const word = words[rows.word[row] as number] as string;
    const isAnswer = rows.node[row] === own;
    if (word === '' || (!isAnswer && messages.from[message] !== own)) continue;
    if (isAnswer && isMissed({ miss: recording.miss(message) })) continue;
    const column = columnAt(rows.at[row] as number, endAt);
    const fate = !isAnswer ? UNANSWERED : word.startsWith('-') || word === 'error' ? FAILED : OK;
    if (isAnswer) addOutcome(errors, fate === FAILED && !REDIRECTS.includes(word), rows.at[row] as number);
    // Within one time interval, a reply overrides an unanswered request, and an error overrides both.
    if (strip[column] === 0 || strip[column] === UNANSWERED || fate === FAILED) strip[column] = fate;
  }
  return { client, strip, errors };
};

/** The error replies that only send a client to another node. */
const REDIRECTS: readonly string[] = ['-MOVED', '-ASK'];

/** The outcome codes stored in `ClientOutcomes.strip`: indexes in `OPERATION_RESULTS` plus 1. */
const [OK, FAILED, UNANSWERED] = [1, 2, 3];

export const columnAt = (at: number, endAt: number): number =>
  Math.min(OUTCOME_COLUMNS - 1, Math.max(0, Math.floor((at / (endAt + 1)) * OUTCOME_COLUMNS)));

/**
 * Returns a client's last outcome between two times in virtual microseconds. The result is an index in
 * `OPERATION_RESULTS` plus 1, or 0 if there is no outcome.
 */
const lastOutcomeBetween = ({ strip }: ClientOutcomes, endAt: number, from: number, to: number): number => {
  for (let column = columnAt(to, endAt); column >= columnAt(from, endAt); column--)
    if (strip[column] !== 0) return strip[column] as number;
  return 0;
};

/**
 * Returns the outcome of a client's last request as of `time`. `exchanges` holds the client's requests and replies. It
 * is empty in a busy run, where individual replies are not kept.
 */
export const clientOutcomeAt = (
  told: ClientOutcomes | undefined,
  exchanges: readonly Flight[],
  { endAt, isLive }: { readonly endAt: number; readonly isLive?: true },
  time: number,
): { readonly fate: OperationResult | null; readonly error?: string | undefined } => {
  const next = firstNot(exchanges, ({ at }) => at <= time);
  const last = exchanges[next - 1];
  if (told !== undefined && (exchanges[next]?.sentAt ?? Infinity) <= time) return { fate: 'unknown' };
  if (told !== undefined && last !== undefined && isMissed(last) && last.at > time - RECENT_REPLY_MICROS)
    return { fate: 'unknown' };
  if (last?.isError === true && last.at > time - RECENT_REPLY_MICROS)
    return { fate: 'failed', error: last.text.split(' ')[0] };
  if (told === undefined) return { fate: null };
  // Outcomes are stored per time interval, so the interval around `time` may include later replies. Use that interval
  // only if one of its replies has already arrived.
  const isReplied = isLive === true || (last?.kind === 'reply' && columnAt(last.at, endAt) === columnAt(time, endAt));
  const until = isReplied ? time : time - (endAt + 1) / OUTCOME_COLUMNS;
  const fate =
    until < 0
      ? null
      : (OPERATION_RESULTS[lastOutcomeBetween(told, endAt, time - RECENT_REPLY_MICROS, until) - 1] ?? null);
  return { fate };
};
