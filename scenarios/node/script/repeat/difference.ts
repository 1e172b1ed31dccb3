/**
 * Finds where two runs of a `simulate()` test with the same seed diverge. The simulation is deterministic, so the cause
 * must be an action of the test.
 */
import { MICROS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { Arrival } from '../../../../sim/model/results/recordings.ts';
import type { ExpandedScenario } from '../../../../sim/index.ts';
import { describeTarget } from '../../../authoring/describeTarget.ts';

/** The number of characters quoted from the start of a command, and around the first difference. */
const QUOTED_MAX = 60;

interface Action {
  readonly atMicros: number;
  readonly text: string;
}

const describe = (arrival: Arrival): string => {
  if (arrival[1] === 'connect' || arrival[1] === 'dial') return `connects to ${arrival[3]}:${arrival[4]}`;
  if (arrival[1] === 'exit') return `exits with status ${arrival[3]}`;
  if (arrival[1] === 'trap') return 'starts';
  if (arrival[1] === 'listen') return `listens on port ${arrival[4]}`;
  if (arrival[1] === 'send') return `sends ${arrival[3]} bytes${arrival[4] === '' ? '' : ` (${arrival[4]})`}`;
  if (arrival[1] !== 'write') return `calls ${arrival[1]} on connection ${arrival[2]}`;
  const words = arrival[3].replace(/^[*$]\d+\r\n/gm, '').replaceAll('\r\n', ' ');
  return `sends ${JSON.stringify(Buffer.from(words, 'latin1').toString().trim())}`;
};

const actionsOf = ({ workload: { outside = [] }, plan }: ExpandedScenario): readonly Action[] =>
  [
    ...plan.flatMap((entry) =>
      'atMicros' in entry.when
        ? [{ atMicros: entry.when.atMicros, text: `the test injects ${entry.do} ${describeTarget(entry)}` }]
        : [],
    ),
    ...outside.flatMap(({ name, arrivals }) =>
      arrivals.map((arrival) => ({ atMicros: arrival[0], text: `'${name}' ${describe(arrival)}` })),
    ),
  ].sort((left, right) => left.atMicros - right.atMicros);

const quote = (action: Action | undefined, other: Action | undefined): string => {
  if (action === undefined) return 'nothing more happens';
  const { text, atMicros } = action;
  let common = 0;
  while (common < text.length && text[common] === other?.text[common]) common++;
  const from = common - QUOTED_MAX / 2;
  const excerpt = from > QUOTED_MAX ? `${text.slice(0, QUOTED_MAX)}…${text.slice(from)}` : text;
  return `at ${atMicros / MICROS_PER_SECOND} s, ${excerpt.slice(0, 2 * QUOTED_MAX)}${excerpt.length > 2 * QUOTED_MAX ? '…' : ''}`;
};

/** Returns the first action that differs, as it appears in each run, or null if the test behaved identically. */
export const firstDifference = (one: ExpandedScenario, other: ExpandedScenario): readonly [string, string] | null => {
  const [first, second] = [actionsOf(one), actionsOf(other)];
  for (let index = 0; index < Math.max(first.length, second.length); index++) {
    const [left, right] = [first[index], second[index]];
    if (left?.atMicros !== right?.atMicros || left?.text !== right?.text)
      return [quote(left, right), quote(right, left)];
  }
  return null;
};
