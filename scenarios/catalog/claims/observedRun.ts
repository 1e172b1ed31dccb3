/**
 * Records and queries the parts of a run that claims examine: its report, instrumentation events, server logs, client
 * operations, and the replies to the operator's commands.
 */
import type { Note } from '../../../engine/core/notes.ts';
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import { lengthWithin } from '../../../sim/analysis/outcome/spans.ts';
import { commandText } from '../../../sim/base/schema/commandWords.ts';
import { INSTANCE_WORD } from '../../../sim/base/protocolNames.ts';
import type { NodeReport, Operation, ResolvedScenario, RunReport, Topology, TraceRecord } from '../../../sim/index.ts';
import { runInSteps } from '../../../sim/run/run.ts';
import { MICROS_PER_MS, msAsSeconds } from '../../../engine/core/units.ts';
import { downtimeMsOf } from '../../../sim/analysis/outcome/metrics.ts';

export interface ObservedNote {
  readonly atMs: number;
  readonly node: string;
  readonly note: Note;
}

export interface ObservedLogLine {
  readonly atMs: number;
  readonly node: string;
  readonly message: string;
}

export interface ObservedRun {
  readonly seed: number;
  readonly topology: Topology;
  readonly report: RunReport;
  /** The run's instrumentation events, except the numerous per-write events. */
  readonly notes: readonly ObservedNote[];
  readonly log: readonly ObservedLogLine[];
  readonly operations: readonly Operation[];
}

/** The kinds of instrumentation event that are not kept: they occur for each write, and no claim uses them. */
const IGNORED_KINDS: ReadonlySet<string> = new Set<Note['kind']>(['stream', 'write', 'logged', 'moved', 'mark']);

/**
 * Runs a scenario and records what claims examine. `onProgress` receives the completed fraction of the run. Throws
 * `ScenarioError` if the scenario cannot be set up.
 */
export const observeRun = (
  scenario: ResolvedScenario,
  seed: number,
  onProgress: (fraction: number) => void,
): ObservedRun => {
  const notes: ObservedNote[] = [];
  const log: ObservedLogLine[] = [];
  let operations: readonly Operation[] = [];
  const record = ({ kind, node, at, detail }: TraceRecord): void => {
    const atMs = at / MICROS_PER_MS;
    if (kind === 'note') {
      const note = detail?.['note'] as Note | undefined;
      if (note !== undefined && !IGNORED_KINDS.has(note.kind)) notes.push({ atMs, node, note });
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

type NoteOf<Kind extends Note['kind']> = ObservedNote & { readonly note: Extract<Note, { readonly kind: Kind }> };

/** Returns the instrumentation events of one kind that satisfy `matches`. */
export const notesOf = <Kind extends Note['kind']>(
  run: ObservedRun,
  kind: Kind,
  matches: (note: Extract<Note, { readonly kind: Kind }>) => boolean = () => true,
): readonly NoteOf<Kind>[] =>
  run.notes.filter(
    (seen): seen is NoteOf<Kind> =>
      seen.note.kind === kind && matches(seen.note as Extract<Note, { readonly kind: Kind }>),
  );

/** Returns the Sentinel events with the given name, such as `+sdown`. */
export const sentinelEvents = (run: ObservedRun, event: string): readonly NoteOf<'sentinel'>[] =>
  notesOf(run, 'sentinel', (note) => note.event === event);

/** Returns the Sentinel events with the given name that concern the primary. */
export const primaryEvents = (run: ObservedRun, event: string): readonly NoteOf<'sentinel'>[] =>
  notesOf(run, 'sentinel', (note) => note.event === event && note.detail.startsWith(`${INSTANCE_WORD.primary} `));

/** Returns the events in which a node became a primary after `afterMs`, in order. */
export const promotions = (run: ObservedRun, afterMs: number): readonly NoteOf<'role'>[] =>
  notesOf(run, 'role', ({ role }) => role === 'primary').filter(({ atMs }) => atMs > afterMs);

/** Returns the time at which the plan step at `index` took effect, or `MAX_SAFE_INTEGER` if it never did. */
export const injectedMs = ({ report }: ObservedRun, index: number): number =>
  report.strikes[index]?.atMs ?? Number.MAX_SAFE_INTEGER;

/** Returns the target's reply to the `nth` (zero-based) plan step that sent `command`, or '' if there was none. */
export const replyTo = ({ report }: ObservedRun, target: string, command: string, nth: number = 0): string =>
  report.strikes.filter(({ entry }) => entry.target === target && commandText(entry.with?.['argv']) === command)[nth]
    ?.outcome ?? '';

/** Returns a field of an INFO-style reply (`name:value`), or '' if it is missing. */
export const infoField = (info: string, name: string): string =>
  info
    .split(/\r?\n/)
    .find((line) => line.startsWith(`${name}:`))
    ?.slice(name.length + 1) ?? '';

/** Returns the value that follows `name` in a flat list of names and values, such as a SENTINEL MASTER reply. */
export const listField = (answered: string, name: string): string => {
  const words = answered.split(' ');
  return words[words.indexOf(name) + 1] ?? '';
};

export const nodeOf = ({ report }: ObservedRun, name: string): NodeReport | undefined =>
  report.nodes.find((node) => node.name === name);

/** Returns the name of the process at a `host:port`, or that address itself if no process is there. */
export const processAt = ({ topology }: ObservedRun, endpoint: string | null): string => {
  const [host, port] = (endpoint ?? '').split(':');
  const machine = topology.machines.find(({ address, name }) => address === host || name === host);
  const found = topology.processes.find(
    (process) => process.machine === machine?.name && String(process.port) === port,
  );
  return found?.name ?? endpoint ?? 'nobody';
};

/** Returns the total time in which clients in `zone` could not write, in ms. */
export const outageOf = ({ report }: ObservedRun, zone: string): number =>
  lengthWithin(
    report.outcome?.availability.groups.find(({ name }) => name === zone)?.outages ?? [],
    0,
    report.virtualMs,
  );

/** Counts the failovers that got as far as announcing a new primary to clients. */
export const countSwitches = ({ report }: ObservedRun): number =>
  (report.failovers ?? []).filter(({ switchedMs }) => switchedMs !== null).length;

export const seconds = (ms: number): Said => said`${msAsSeconds(ms, 1)} s`;

/** Returns the deployment's downtime. It is `NaN`, which meets no bound, if it was not measured. */
export const downtimeMs = ({ report }: ObservedRun): number => downtimeMsOf(report) ?? NaN;

/** Chooses the singular or plural message. Both are whole messages, because languages form plurals differently. */
export const pluralise = (count: number, one: Said, several: Said): Said => (count === 1 ? one : several);

/** Returns a node's role at the end of the run. */
export const roleOf = (run: ObservedRun, name: string): Said =>
  nodeOf(run, name)?.role === 'primary' ? said`primary` : said`replica`;

/** Joins sentences with semicolons. */
export const joinSentences = (sentences: readonly Sentence[]): Sentence =>
  sentences.reduce<Sentence>((before, next) => (before === '' ? next : said`${before}; ${next}`), '');

/** Formats values as a list, such as `3, 0 and 12`. */
export const joinValues = (values: readonly (string | number)[]): Sentence => {
  const [before = '', last = ''] = values.slice(-2);
  if (values.length < 3) return values.length < 2 ? values.join('') : said`${before} and ${last}`;
  return said`${values.slice(0, -2).join(', ')}, ${before} and ${last}`;
};
