/** Tests `explain` on excerpts of 5 to 20 lines of one log, around events that every report must mention. */
import seedrandom from 'seedrandom';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { type Damage, printed } from './collectors.ts';
import { Judge } from './judgement.ts';
import type { Recording } from './recording.ts';
import { TOLERANCE_MS } from './truth.ts';

/** The events that a report must mention. Each pattern matches text that ends with the event's log line. */
const EVENTS = {
  vote: /(?:\+vote-for-leader|\w{40} voted for|Failover auth granted).*$/,
  'start with data': /(?:DB loaded from|Reading RDB (?:base|preamble)|Server initialized\n.*Loading RDB).*$/,
  'refused resync':
    /(?:resynchronization not accepted|Unable to partial resync|Trying a partial resynchronization \(.*\n.*Full resync from).*$/,
  demotion:
    /(?:REPLICAOF \S+ enabled|Reconfiguring myself|\+convert-to-slave|Before turning into a replica.*\n.*Connecting to).*$/,
  promotion: /(?:MODE enabled|election won|\+promoted-slave|\+switch-master).*$/,
};
const DENIAL = /No incident|no line shows (?:that a primary|a warning)/i;
/** The maximum number of events of each kind that are tested per run. */
const EVENTS_MAX = 4;

type Window = NonNullable<Damage['window']> & { readonly event: keyof typeof EVENTS; readonly index: number };

/** Returns three excerpts for each sampled event: with the event first, last and at a random position. */
const windowsOf = ({ logs }: Recording, seed: string): readonly Window[] => {
  const random = seedrandom(seed);
  const found = Object.entries(logs).flatMap(([server, lines]) =>
    lines.flatMap(({ text }, index) =>
      Object.entries(EVENTS)
        .filter(([, words]) => words.test(`${lines[index - 1]?.text.trimEnd()}\n${text.trimEnd()}`))
        .map(([event]) => ({ server, index, event: event as Window['event'], order: random() })),
    ),
  );
  return groupBy(found, ({ event }) => event)
    .flatMap((same) => same.toSorted((a, b) => a.order - b.order).slice(0, EVENTS_MAX))
    .flatMap((one) =>
      [0, 1, random()].map((position) => {
        const length = 5 + Math.floor(random() * 16);
        const from = Math.max(0, one.index - Math.round(position * (length - 1)));
        return { ...one, from, to: from + length - 1 };
      }),
    );
};

const silences = (judge: Judge, { event, index, from }: Window): readonly string[] => {
  const upToEvent = judge.truth.lines.slice(0, index - from + 1);
  const [text, line] = [upToEvent.map((one) => one.text).join('\n'), upToEvent.at(-1)];
  // These lines are normal when a new node without a cluster configuration gets its role or its replicas.
  const isSetup =
    text.includes('No cluster configuration found') && /Connecting to|mismatch|Full resync/.test(line?.text ?? '');
  if (!EVENTS[event].test(text) || isSetup) return [];
  // Citing the final "DB loaded" line also covers the earlier lines of that load.
  const isAccounted = judge.accounted().some(({ atMs, text: words }) => {
    const laterMs = atMs - (line?.atMs ?? NaN);
    const isRepeat = words.slice(-30) === line?.text.slice(-30);
    return (
      isRepeat ||
      Math.abs(laterMs) < TOLERANCE_MS ||
      (event === 'start with data' && laterMs > 0 && /DB loaded/.test(words))
    );
  });
  return [
    ...(DENIAL.test(printed(judge.report)) ? [`denied ${event}: ${line?.text}`] : []),
    ...(isAccounted ? [] : [`silent ${event}: ${line?.text}`]),
  ];
};

/** Returns the errors in the reports on all excerpts of a run's logs. `more` adds further checks for each report. */
export const windowProblems = (run: Recording, name: string, more: (judge: Judge) => readonly string[]): string[] =>
  windowsOf(run, name).flatMap((window) => {
    const judge = new Judge(run, { window, lacksConfiguration: true }, name);
    return [...silences(judge, window), ...judge.faults(), ...more(judge)].map(
      (text) => `${text} (${window.server} ${window.from} ${window.to})`,
    );
  });
