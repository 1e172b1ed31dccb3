/**
 * Exports a time range of a run as a log with vector clocks, for ShiViz. The clocks are derived from the trace's parent
 * links: each event inherits the clock of its cause.
 *
 * Invariant: a host's own count goes up by one with each of its lines; an event's clock is greater than that of its
 * cause.
 * Source: ShiViz's input format. It has a regular expression that parses each event, then an empty line (meaning that
 * the log has only one execution), then two lines for each event.
 */
import { KIND } from '../../../sim/base/time/kinds.ts';
import { NONE, type Recording } from '../recording.ts';
import { describe } from '../story/why.ts';
import { microsAsSeconds } from '../../../engine/core/units.ts';

/** The maximum number of exported events. ShiViz draws all of its input and cannot handle more. */
export const LINES_MAX = 5000;

const EXPRESSION = '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})';

/**
 * Returns the ShiViz log for `from` to `to`, in virtual microseconds. `isLane` selects the nodes. A final event gives
 * the number of omitted events.
 */
export const shivizText = (
  recording: Recording,
  from: number,
  to: number,
  isLane: (node: string) => boolean,
): string => {
  const all = choose(recording, from, to, isLane);
  const chosen = all.length > LINES_MAX ? all.slice(0, LINES_MAX - 1) : all;
  /** Maps each exported trace row to its index in `chosen`, for finding an event's nearest exported cause. */
  const nearest = new Map<number, number>();
  const clocks: ReadonlyMap<number, number>[] = [];
  const lastOf = new Map<number, number>();
  const lines = chosen.map((row, index) => {
    const node = recording.rows.node[row] as number;
    const clock = new Map<number, number>();
    for (const before of [lastOf.get(node), causeOf(recording, row, nearest, chosen[0] as number)]) {
      for (const [host, count] of clocks[before ?? NONE] ?? []) clock.set(host, Math.max(clock.get(host) ?? 0, count));
    }
    clock.set(node, (clock.get(node) ?? 0) + 1);
    clocks.push(clock);
    lastOf.set(node, index);
    nearest.set(row, index);
    const said = `${microsAsSeconds(recording.rows.at[row] as number, 6)} s ${describe(recording, row)}`.replace(
      /\s+/g,
      ' ',
    );
    return `${said}\n${hostName(recording, node)} ${clockText(recording, clock)}`;
  });
  const [last] = chosen.slice(-1);
  if (last !== undefined && all.length > chosen.length) {
    const host = recording.rows.node[last] as number;
    const clock = new Map(clocks.at(-1));
    clock.set(host, (clock.get(host) ?? 0) + 1);
    lines.push(
      `${all.length - chosen.length} more events up to ${microsAsSeconds(to, 6)} s are omitted: choose a shorter window\n${hostName(recording, host)} ${clockText(recording, clock)}`,
    );
  }
  return `${EXPRESSION}\n\n${lines.join('\n')}\n`;
};

/**
 * Selects the rows to export: named messages, instrumentation events, decisions and client operations, but not timers
 * or fsyncs.
 */
const choose = (
  recording: Recording,
  from: number,
  to: number,
  isLane: (node: string) => boolean,
): readonly number[] => {
  const lanes = recording.nodes.map((name) => isLane(name));
  const chosen: number[] = [];
  for (let row = recording.firstAt(from); row < recording.count; row++) {
    if ((recording.rows.at[row] as number) > to) break;
    if (lanes[recording.rows.node[row] as number] !== true) continue;
    const kind = recording.rows.kind[row];
    if (kind === KIND.segment ? recording.word(row) !== '' : recording.detail(row) !== null || kind === KIND.invoke)
      chosen.push(row);
  }
  return chosen;
};

/** Returns the index of a row's nearest exported ancestor. A client invocation has no exported ancestor. */
const causeOf = (
  { rows }: Recording,
  row: number,
  nearest: ReadonlyMap<number, number>,
  first: number,
): number | undefined => {
  for (let parent = (rows.parent[row] as number) - 1; parent >= first; parent = (rows.parent[parent] as number) - 1) {
    const index = nearest.get(parent);
    if (index !== undefined) return index;
  }
  return undefined;
};

const clockText = (recording: Recording, clock: ReadonlyMap<number, number>): string =>
  JSON.stringify(Object.fromEntries([...clock].map(([host, count]) => [hostName(recording, host), count])));

const hostName = (recording: Recording, node: number): string => (recording.nodes[node] as string).replace(/\s+/g, '_');
