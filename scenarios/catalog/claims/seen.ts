/**
 * What claims look at in a run: its report, what the nodes noted and logged, what its clients heard, and what servers
 * answered to the operator's commands.
 */
import type { Note } from '../../../engine/core/notes.ts';
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import { lengthWithin } from '../../../sim/outcome/spans.ts';
import { commandText } from '../../../sim/schema/commandWords.ts';
import { INSTANCE_WORD } from '../../../sim/wireWords.ts';
import type { NodeReport, Operation, ResolvedScenario, RunReport, Topology, TraceRecord } from '../../../sim/index.ts';
import { runInSteps } from '../../../sim/run/run.ts';
import { MICROS_PER_MS, msAsSeconds } from '../../../engine/core/units.ts';

export interface SeenNote {
  readonly atMs: number;
  readonly node: string;
  readonly note: Note;
}

export interface SeenLine {
  readonly atMs: number;
  readonly node: string;
  readonly message: string;
}

export interface SeenRun {
  readonly seed: number;
  readonly topology: Topology;
  readonly report: RunReport;
  /** Without those of single writes, which are most. */
  readonly notes: readonly SeenNote[];
  readonly log: readonly SeenLine[];
  readonly operations: readonly Operation[];
}

/** One for each write, and not looked at. */
const LEFT_OUT: ReadonlySet<string> = new Set<Note['kind']>(['stream', 'write', 'logged', 'moved', 'mark']);

/**
 * Runs the scenario and keeps what claims look at. `onProgress` receives the fraction of the run that is done. Throws
 * `ScenarioError` where it cannot be set up.
 */
export const see = (scenario: ResolvedScenario, seed: number, onProgress: (fraction: number) => void): SeenRun => {
  const notes: SeenNote[] = [];
  const log: SeenLine[] = [];
  let operations: readonly Operation[] = [];
  const record = ({ kind, node, at, detail }: TraceRecord): void => {
    const atMs = at / MICROS_PER_MS;
    if (kind === 'note') {
      const note = detail?.['note'] as Note | undefined;
      if (note !== undefined && !LEFT_OUT.has(note.kind)) notes.push({ atMs, node, note });
    } else if (kind === 'log') log.push({ atMs, node, message: String(detail?.['message']) });
  };
  const run = runInSteps(scenario, seed, {
    sink: { record },
    onEnd: ({ history }) => {
      ({ operations } = history);
    },
  });
  let step = run.next();
  for (; step.done !== true; step = run.next())
    onProgress(Math.min(1, step.value / (scenario.durationMs + scenario.settlingMs)));
  return { seed, topology: scenario.topology, report: step.value, notes, log, operations };
};

type NoteOf<Kind extends Note['kind']> = SeenNote & { readonly note: Extract<Note, { readonly kind: Kind }> };

/** The notes of a kind that `isMeant` picks. */
export const notesOf = <Kind extends Note['kind']>(
  run: SeenRun,
  kind: Kind,
  isMeant: (note: Extract<Note, { readonly kind: Kind }>) => boolean = () => true,
): readonly NoteOf<Kind>[] =>
  run.notes.filter(
    (seen): seen is NoteOf<Kind> =>
      seen.note.kind === kind && isMeant(seen.note as Extract<Note, { readonly kind: Kind }>),
  );

/** Events of sentinels by their names, `+sdown`; about the primary alone where that is asked for. */
export const sentinelEvents = (run: SeenRun, event: string): readonly NoteOf<'sentinel'>[] =>
  notesOf(run, 'sentinel', (note) => note.event === event);

/** The same, about the primary and not about a replica. */
export const primaryEvents = (run: SeenRun, event: string): readonly NoteOf<'sentinel'>[] =>
  notesOf(run, 'sentinel', (note) => note.event === event && note.detail.startsWith(`${INSTANCE_WORD.primary} `));

/** Who became a primary after the start of the run, in that order. */
export const promotions = (run: SeenRun, afterMs: number): readonly NoteOf<'role'>[] =>
  notesOf(run, 'role', ({ role }) => role === 'primary').filter(({ atMs }) => atMs > afterMs);

/** When the n-th entry of the plan took effect, from 0; past all times where it never did. */
export const injectedMs = ({ report }: SeenRun, index: number): number =>
  report.strikes[index]?.atMs ?? Number.MAX_SAFE_INTEGER;

/** What the target answered to the operator's command, the n-th time from 0; empty where it was never asked. */
export const answer = ({ report }: SeenRun, target: string, command: string, nth: number = 0): string =>
  report.strikes.filter(({ entry }) => entry.target === target && commandText(entry.with?.['argv']) === command)[nth]
    ?.outcome ?? '';

/** A field of an answer in the form of INFO (`name:value`); empty where it is not there. */
export const field = (info: string, name: string): string =>
  info
    .split(/\r?\n/)
    .find((line) => line.startsWith(`${name}:`))
    ?.slice(name.length + 1) ?? '';

/** A field of a list of names and values, as SENTINEL MASTER answers; empty where it is not there. */
export const listed = (answered: string, name: string): string => {
  const words = answered.split(' ');
  return words[words.indexOf(name) + 1] ?? '';
};

export const nodeOf = ({ report }: SeenRun, name: string): NodeReport | undefined =>
  report.nodes.find((node) => node.name === name);

/** The process at this `host:port`; the place itself where there is none. */
export const processAt = ({ topology }: SeenRun, place: string | null): string => {
  const [host, port] = (place ?? '').split(':');
  const machine = topology.machines.find(({ address, name }) => address === host || name === host);
  const found = topology.processes.find(
    (process) => process.machine === machine?.name && String(process.port) === port,
  );
  return found?.name ?? place ?? 'nobody';
};

/** For how long nothing could be written from this zone, in ms. */
export const outageOf = ({ report }: SeenRun, zone: string): number =>
  lengthWithin(
    report.outcome?.availability.groups.find(({ name }) => name === zone)?.outages ?? [],
    0,
    report.virtualMs,
  );

/** Failovers that came to a new primary whom clients were told of. */
export const switches = ({ report }: SeenRun): number =>
  (report.failovers ?? []).filter(({ switchedMs }) => switchedMs !== null).length;

export const seconds = (ms: number): Said => said`${msAsSeconds(ms, 1)} s`;

/** The one where there is one: other languages count in a way of their own. */
export const counted = (count: number, one: Said, several: Said): Said => (count === 1 ? one : several);

/** As which a node ended. */
export const roleOf = (run: SeenRun, name: string): Said =>
  nodeOf(run, name)?.role === 'primary' ? said`primary` : said`replica`;

/** One behind the other. */
export const inSeries = (sentences: readonly Sentence[]): Sentence =>
  sentences.reduce<Sentence>((before, next) => (before === '' ? next : said`${before}; ${next}`), '');

/** The figures of several seeds in a line: `3, 0 and 12`. */
export const inTurn = (values: readonly (string | number)[]): Sentence => {
  const [before = '', last = ''] = values.slice(-2);
  if (values.length < 3) return values.length < 2 ? values.join('') : said`${before} and ${last}`;
  return said`${values.slice(0, -2).join(', ')}, ${before} and ${last}`;
};
