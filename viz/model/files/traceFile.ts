/**
 * Reads a trace written by `--trace FILE`, line by line. If the trace's scenario is built in, it is run again with the
 * same plan and seed, and compared with the trace. Otherwise the trace is shown from its records alone.
 *
 * Source: `sim/world/trace/traceWriter.ts`. A trace is untrusted, so its records are validated, and its size is limited.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { type Said, said } from '../../../engine/core/said.ts';
import { SHARED_EXTRAS } from '../../../scenarios/authoring/savedRun.ts';
import { targetsIn } from '../../../sim/fault/targetsIn.ts';
import type { RunReport, StrikeReport } from '../../../sim/model/report.ts';
import type { ClientSpec, ExpandedScenario } from '../../../sim/model/scenario.ts';
import { generated } from '../../../sim/base/schema/field.ts';
import { Problems } from '../../../sim/base/schema/problems.ts';
import { readField } from '../../../sim/base/schema/readField.ts';
import { like } from '../../../sim/base/schema/stored.ts';
import { KIND, type TraceKindName } from '../../../sim/base/time/kinds.ts';
import type { ProcessSpec } from '../../../sim/model/topology/topology.ts';
import { TRACE_VERSION, type TraceRecord, type UnreadData } from '../../../sim/base/time/traceEvent.ts';
import { REPORT } from '../../../sim/run/validate/reportFields.ts';
import { validateSaved } from '../../../sim/run/validate/validateScenario.ts';
import type { PlayedRun } from '../play.ts';
import { Recording } from '../recording.ts';
import { explainedTrace } from '../story/explainedTrace.ts';

export interface TraceFile {
  readonly name: string;
  readonly seed: number;
  readonly scenario: string;
  /** The plan from the trace's header, not validated yet. */
  readonly plan: unknown;
  readonly timers?: unknown;
  readonly overlaps?: unknown;
  readonly drawnByVersion?: unknown;
  readonly text: string;
  /** Whether the run used real server binaries, in which case the web UI cannot repeat it. */
  readonly hasBinaries: boolean;
  /** The run's scenario and report. `--html` and `view` add them to a trace if the web UI cannot repeat the run. */
  readonly run: Pick<PlayedRun, 'scenario' | 'report' | 'planted' | 'test'> | null;
}

const SCENARIO = generated('', (value, path) => {
  const scenario = validateSaved(value, path);
  if ('file' in scenario.topology)
    throw new ScenarioError(said`${path}: topology: must be inline in a trace, not a file reference`);
  return scenario;
});

const RUN = like({}, { scenario: SCENARIO, report: REPORT }, SHARED_EXTRAS);

/** Validates the run in a header. Its plan may come from a saved run, and so is read as leniently as there. */
const readRun = (value: unknown, path: string): TraceFile['run'] => {
  const problems = new Problems();
  const run = readField(RUN, value, path, { problems, isSaved: true }) as NonNullable<TraceFile['run']>;
  problems.throwAll();
  // The scenario may only name a generator. The report has the steps that it generated.
  return Array.isArray(run.scenario.plan) ? run : { ...run, scenario: { ...run.scenario, plan: run.report.plan } };
};

const FIXED: readonly string[] = ['id', 'at', 'parent', 'kind', 'node', 'a', 'b', 'unread'];

/**
 * Parses a trace's header. Returns null if the text is not a trace, and throws `ScenarioError` for an unsupported
 * version.
 */
export const readTraceHeader = (text: string, name: string): TraceFile | null => {
  if (!text.startsWith('{"trace"')) return null;
  const header = parseLine(text.slice(0, endOfLine(text, 0)), name, 1);
  if (header['trace'] !== 'faultline') return null;
  if (header['version'] !== TRACE_VERSION) {
    throw new ScenarioError(
      said`${name}: trace version ${String(header['version'])} is not supported; the web UI reads version ${TRACE_VERSION}`,
    );
  }
  const { seed, scenario, plan, timers, overlaps, drawnByVersion, hasBinaries, run = null } = header;
  if (typeof seed !== 'number' || !Number.isSafeInteger(seed) || seed < 0)
    throw new ScenarioError(said`${name}: line 1: missing seed`);
  return {
    name,
    seed,
    scenario: typeof scenario === 'string' ? scenario : '',
    plan,
    timers,
    overlaps,
    drawnByVersion,
    text,
    hasBinaries: hasBinaries === true,
    run: run === null ? null : readRun(run, `${name}: line 1: run`),
  };
};

/** Returns the first record in which the trace file and the run differ, counted from 1, or null if all match. */
export const differenceFromFile = (recording: Recording, file: TraceFile): number | null => {
  let row = 0;
  for (const record of recordsOf(file)) {
    const { rows } = recording;
    const isSame =
      row < recording.count &&
      record.at === rows.at[row] &&
      record.parent === rows.parent[row] &&
      KIND[record.kind] === rows.kind[row] &&
      record.node === recording.nodeName(row) &&
      record.a === rows.a[row] &&
      record.b === rows.b[row];
    if (!isSame) return row + 1;
    row++;
  }
  return row === recording.count ? null : row + 1;
};

/**
 * Builds a viewable run from a trace alone, without simulating. Unless the trace includes a report, it has no verdicts.
 */
export const playedFromTrace = (file: TraceFile): PlayedRun => {
  const recording = new Recording();
  for (const record of recordsOf(file)) recording.record(record);
  if (recording.count === 0) throw new ScenarioError(said`${file.name}: the trace has no records`);
  if (file.run !== null) return { ...file.run, seed: file.seed, recording };
  const scenario = scenarioOf(file, recording);
  return explainedTrace({ scenario, seed: file.seed, recording, report: reportOf(file, recording) });
};

function* recordsOf({ text, name }: TraceFile): Generator<TraceRecord> {
  let line = 1;
  let id = 0;
  for (let start = endOfLine(text, 0) + 1; start < text.length;) {
    const end = endOfLine(text, start);
    line++;
    if (end > start) {
      const record = recordIn(
        parseLine(text.slice(start, end), name, line, end === text.length),
        said`${name}: line ${line}`,
      );
      if (record.id !== ++id)
        throw new ScenarioError(said`${name}: line ${line}: expected record ${id}, found record ${record.id}`);
      yield record;
    }
    start = end + 1;
  }
}

const endOfLine = (text: string, from: number): number => {
  const end = text.indexOf('\n', from);
  return end < 0 ? text.length : end;
};

const parseLine = (
  line: string,
  name: string,
  number: number,
  isLast: boolean = false,
): Readonly<Record<string, unknown>> => {
  try {
    const value: unknown = JSON.parse(line);
    if (typeof value === 'object' && value !== null) return value as Readonly<Record<string, unknown>>;
  } catch {
    // Invalid JSON is reported below.
  }
  throw new ScenarioError(
    isLast
      ? said`${name}: line ${number}: incomplete line; the file is truncated`
      : said`${name}: line ${number}: not a JSON object`,
  );
};

const recordIn = (fields: Readonly<Record<string, unknown>>, where: Said): TraceRecord => {
  const { kind, node, unread } = fields;
  const integer = (name: string): number => {
    const value = fields[name];
    if (typeof value !== 'number' || !Number.isFinite(value))
      throw new ScenarioError(said`${where}: ${name} must be a number`);
    return value;
  };
  if (typeof kind !== 'string' || !Object.hasOwn(KIND, kind))
    throw new ScenarioError(said`${where}: unknown record kind '${String(kind)}'`);
  if (typeof node !== 'string') throw new ScenarioError(said`${where}: node must be a string`);
  const [id, at, parent] = [integer('id'), integer('at'), integer('parent')];
  if (parent < 0 || parent >= id) throw new ScenarioError(said`${where}: a parent must come before its child`);
  const rest = Object.entries(fields).filter(([name]) => !FIXED.includes(name));
  const detail = rest.length === 0 ? null : Object.fromEntries(rest);
  checkDetail(kind as TraceKindName, detail, where);
  const record = { id, at, parent, kind: kind as TraceKindName, node, a: integer('a'), b: integer('b'), detail };
  // An entry with wrong fields matches no message, so `Recording` ignores it.
  return Array.isArray(unread) ? { ...record, unread: unread.filter(Boolean) as UnreadData[] } : record;
};

/** Validates the detail fields that `Recording` uses without checking. */
const checkDetail = (kind: TraceKindName, detail: Readonly<Record<string, unknown>> | null, where: Said): void => {
  if (detail === null) return;
  const note = detail['note'] as { readonly kind?: unknown } | null | undefined;
  if (kind === 'note' && typeof note?.kind !== 'string')
    throw new ScenarioError(said`${where}: note is missing its kind`);
  if (kind !== 'segment') return;
  if (
    typeof detail['from'] !== 'string' ||
    typeof detail['message'] !== 'string' ||
    typeof detail['sent'] !== 'number'
  ) {
    throw new ScenarioError(said`${where}: segment is missing from, message or sent`);
  }
};

/** Infers a scenario from a trace, classifying each node by its records. Machines and zones are unknown. */
const scenarioOf = ({ scenario }: TraceFile, recording: Recording): ExpandedScenario => {
  const kinds = new Map<string, 'client' | 'redis' | 'sentinel'>();
  for (let row = 0; row < recording.count; row++) {
    const kind = recording.rows.kind[row];
    const [node, word] = [recording.nodeName(row), recording.word(row)];
    if (kind === KIND.invoke || kind === KIND.complete) kinds.set(node, 'client');
    else if (kind !== KIND.note || kinds.has(node)) continue;
    else if (word === 'role' || word === 'history' || word === 'slots') kinds.set(node, 'redis');
    else if (word === 'sentinel' || word === 'vote' || word === 'leader') kinds.set(node, 'sentinel');
  }
  const named = [...kinds];
  const processes = named
    .filter(([, kind]) => kind !== 'client')
    .map(([name, kind]): ProcessSpec => ({
      name,
      kind: kind === 'sentinel' ? 'sentinel' : 'redis',
      machine: name,
      port: 0,
      aliases: [],
      directives: [],
      restart: 'no',
      persistentData: false,
      origin: scenario,
    }));
  const clients = named
    .filter(([, kind]) => kind === 'client')
    .map(([name]): ClientSpec => ({
      name,
      zone: '',
      kind: 'setAdd',
      operationsPerSecond: 1,
      timeoutMs: 1,
      server: name,
    }));
  return {
    name: scenario,
    teaches: '',
    durationMs: Math.ceil(recording.endAt / 1000),
    settlingMs: 0,
    expects: { verdicts: {} },
    topology: {
      name: scenario,
      machines: processes.map(({ name }) => ({ name, zone: '', address: name })),
      processes,
      warnings: [],
    },
    workload: { clients, probes: [] },
    plan: [],
  };
};

const reportOf = ({ scenario, seed, name }: TraceFile, recording: Recording): RunReport => {
  const eventsByKind: Record<string, number> = {};
  let acknowledged = 0;
  let unacknowledged = 0;
  for (let row = 0; row < recording.count; row++) {
    const kind = recording.kindName(row);
    eventsByKind[kind] = (eventsByKind[kind] ?? 0) + 1;
    if (kind !== 'complete') continue;
    if (recording.detail(row)?.['outcome'] === 'ok') acknowledged++;
    else unacknowledged++;
  }
  const note = `loaded from ${name} only: nothing was run, and no invariants were evaluated`;
  return {
    scenario,
    seed,
    ok: false,
    traceHash: '',
    virtualMs: recording.endAt / 1000,
    wallMs: 1,
    events: recording.count,
    eventsByKind,
    plan: [],
    strikes: stepsOf(recording),
    fired: {},
    marks: {},
    replay: '',
    // A trace does not say which writes survived, so every acknowledged write counts as unknown.
    ledger: {
      acknowledged,
      survived: 0,
      superseded: 0,
      lost: 0,
      permitted: 0,
      bugs: 0,
      unknown: acknowledged,
      unacknowledged,
      unacknowledgedEffective: 0,
      waited: { acknowledged: 0, lost: 0 },
      lostWrites: [],
    },
    staleness: { reads: 0, stale: 0, maxMs: 0, medianMs: 0 },
    syncs: { full: 0, partialOk: 0, partialRefused: 0 },
    unavailableMs: 0,
    zones: [],
    nodes: [],
    verdicts: [],
    failures: [note],
    warnings: [],
  };
};

/** Reconstructs the executed plan steps from the trace, by their index in the plan. */
const stepsOf = (recording: Recording): readonly StrikeReport[] => {
  const strikes: StrikeReport[] = [];
  for (const [row, detail] of recording.detailed()) {
    const kind = recording.rows.kind[row];
    const ordinal = recording.rows.a[row] as number;
    if (
      (kind !== KIND.fault && kind !== KIND.action) ||
      detail['ends'] === true ||
      !Number.isInteger(ordinal) ||
      ordinal < 0 ||
      ordinal >= FAULTS_MAX
    )
      continue;
    const at = recording.rows.at[row] as number;
    const resolved = typeof detail['resolved'] === 'string' ? detail['resolved'] : null;
    while (strikes.length < ordinal) strikes.push(MISSED);
    strikes[ordinal] = {
      entry: { when: { atMicros: at }, do: String(detail['do']) },
      atMs: at / 1000,
      resolved,
      ...targetsIn(resolved),
      outcome: '',
    };
  }
  return strikes;
};

const FAULTS_MAX = 1000;
/** A placeholder for a plan step that does not appear in the trace. */
const MISSED: StrikeReport = { entry: { when: { atMs: 0 }, do: 'none' }, atMs: null, resolved: null, outcome: '' };
