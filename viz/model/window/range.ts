/** The messages and the log lines of some nodes in a range of time. */
import { isHandshake } from '../../../sim/world/client/commands/appCommands.ts';
import { KIND } from '../../../sim/base/time/kinds.ts';
import type { PlayedRun } from '../play.ts';
import { NONE, type Recording } from '../recording.ts';
import { routeText } from '../story/messageText.ts';
import { arrowAt } from './slice.ts';
import { type Filter, NO_FILTER, familyOf } from './filter.ts';
import type { Miss } from '../story/flights.ts';
import { firstNot } from '../sorted.ts';

export interface RangeRequest {
  /**
   * The start of the range, in simulated microseconds. If the range has too many lines to list, those nearest to the
   * time `around` are chosen.
   */
  readonly from: number;
  readonly to: number;
  readonly around: number;
  readonly nodes: readonly string[];
  /** Whether to list only the messages of a test's machines, without the handshakes of their clients. */
  readonly isOfClients?: boolean;
  readonly filter?: Filter;
  /** The kind of each lane, by name. It decides the family of a message. */
  readonly kinds?: ReadonlyMap<string, string>;
}

export interface RangeLine {
  readonly row: number;
  readonly at: number;
  /** The node, or both ends of a message. */
  readonly who: string;
  readonly text: string;
  readonly miss?: Miss | undefined;
}

export interface RangeList {
  readonly total: number;
  readonly lines: readonly RangeLine[];
}

export type RangeView = Readonly<Record<'messages' | 'logs', RangeList>>;

const LINES_MAX = 100;

/**
 * Lists the messages and log lines in a range. Omits empty segments, and the traffic of probes that are not among
 * `nodes`.
 */
export const readRange = (
  { recording, scenario }: PlayedRun,
  { from, to, around, nodes, isOfClients = false, filter = NO_FILTER, kinds }: RangeRequest,
): RangeView => {
  const { rows } = recording;
  const isShown = recording.nodes.map((name) => nodes.includes(name));
  const isHidden = recording.nodes.map(
    (name, node) =>
      filter.hiddenNodes.has(name) || (!isShown[node] && scenario.workload.probes.some((probe) => probe.name === name)),
  );
  const isClient = recording.nodes.map((name) => scenario.workload.outside?.some((one) => one.name === name));
  const isSentinel = recording.nodes.map((name) =>
    scenario.topology.processes.some((one) => one.name === name && one.kind === 'sentinel'),
  );
  const kindOf = (node: number): string => kinds?.get(recording.nodes[node] ?? '') ?? '';
  const isAction = actionFilter(recording);
  const [messages, logs]: [number[], number[]] = [[], []];
  for (let row = recording.firstAt(from), end = recording.firstAt(Math.floor(to) + 1); row < end; row++) {
    const [message, node] = [rows.message[row] as number, rows.node[row] as number];
    if (isShown[node] && rows.kind[row] === KIND.log) logs.push(row);
    if (message === NONE || recording.text(message) === '') continue;
    const sender = recording.messages.from[message] as number;
    const isOwn = (isClient[node] || isClient[sender]) && !isSentinel[node] && !isSentinel[sender];
    if (isOfClients && !(isOwn && isAction(message, isClient[sender] === true))) continue;
    const word = recording.word(row);
    if (filter.hiddenWords.has(word) || filter.hiddenFamilies.has(familyOf(word, kindOf(sender), kindOf(node))))
      continue;
    if ((isShown[node] || isShown[sender]) && !isHidden[node] && !isHidden[sender]) messages.push(row);
  }
  const listOf = (all: readonly number[]): RangeList => {
    const middle = firstNot(all, (row) => (rows.at[row] as number) <= around);
    const first = Math.max(0, Math.min(all.length - LINES_MAX, middle - LINES_MAX / 2));
    return { total: all.length, lines: all.slice(first, first + LINES_MAX).map((row) => lineOf(recording, row)) };
  };
  return { messages: listOf(messages), logs: listOf(logs) };
};

const isGreeting = (command: string): boolean =>
  isHandshake(command.split(' ', 1).join()) && !/^select [1-9]/.test(command);

/** Returns a test for messages in their order. It rejects a client's handshakes with their replies, and its closings. */
const actionFilter = (recording: Recording): ((message: number, isRequest: boolean) => boolean) => {
  const greeting = new Set<number>();
  return (message, isRequest) => {
    const connection = recording.messages.connection[message] as number;
    if (recording.text(message) === 'FIN') return false;
    const commands = recording.text(message).toLowerCase().split('; ');
    if (isRequest && commands.every(isGreeting)) greeting.add(connection);
    else if (isRequest) greeting.delete(connection);
    return !greeting.has(connection);
  };
};

const lineOf = (recording: Recording, row: number): RangeLine => {
  const [at, arrow] = [recording.rows.at[row] as number, arrowAt(recording, row)];
  if (arrow !== null) return { row, at, who: routeText(arrow), text: arrow.text, miss: arrow.miss };
  return {
    row,
    at,
    who: recording.nodeName(row),
    text: recording.withNames(String(recording.detail(row)?.['message'])),
  };
};
