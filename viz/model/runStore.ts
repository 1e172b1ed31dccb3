/**
 * The state of the web UI's worker: the open runs, and the handlers for all requests about them. The runs form a tree,
 * in which a fork is a rerun of its parent with one change. This file uses no DOM or worker API, so tests call it
 * directly.
 *
 * Invariant: a run is never changed; a fork is a new run whose plan or setting differs from its parent's.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { SavedExtras, SavedTest } from '../../scenarios/authoring/savedRun.ts';
import type { CauseRecords } from '../../sim/verify/causes/causeRecord.ts';
import type { RunReport } from '../../sim/model/report.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import { validateScenario } from '../../sim/run/validate/validateScenario.ts';
import { queryServer } from '../../sim/run/steppedRun.ts';
import { type PrimaryView, buildPrimaryViews } from './primaryViews.ts';
import { type BoardFacts, buildBoard } from './story/boardFacts.ts';
import { type ConsoleChange, type ConsoleResult, resultOf, withCommand } from './console/consoleFork.ts';
import { type Difference, firstDifference } from './difference.ts';
import { type EventRow, type WordCount, eventRow, messageWords } from './events.ts';
import { type FaultSpan, buildFaults } from './faults.ts';
import { type Lane, buildLanes } from './lanes.ts';
import { CausalLinks } from './causalLinks.ts';
import { MessageIndex } from './window/messageIndex.ts';
import { type Moment, buildMoments } from './moments.ts';
import { type Operations, type OperationsView, buildOperations } from './operations.ts';
import { ReplayCheckpoints } from './replayCheckpoints.ts';
import { type PlayedRun, play } from './play.ts';
import { Recording } from './recording.ts';
import { type Advice, advise } from './remedy.ts';
import { replyText } from './replyText.ts';
import { parseQuery, search } from './search.ts';
import { namesOf, voterIds } from './processNames.ts';
import { type Preset, presetsFor, withSetting } from './settings.ts';
import { type Arrow, type Slice, type SliceRequest, arrowAt, sliceMessages, sliceOperations } from './window/slice.ts';
import type { Source } from './files/source.ts';
import type { PhraseTable } from '../../engine/core/message.ts';
import { SENTENCES } from '../texts/sentences.ts';
import { type TimerSpan, buildTimers } from './timers.ts';
import { differenceFromFile, playedFromTrace } from './files/traceFile.ts';
import { decisionsOf, describe, why } from './story/why.ts';
import { allProcesses } from '../../sim/model/topology/proxies.ts';
import { type Evidence, evidenceOfRun, recordedFailure } from './story/evidence.ts';
import { thrownText, withProperty } from '../../sim/run/property.ts';
import { expandScenario } from '../../sim/fault/expandPlan.ts';

/** The maximum number of runs kept in memory. The least recently used run without forks is evicted first. */
export const RUNS_MAX = 12;

/** What changed between a run and its parent. */
export type ForkChange =
  | ConsoleChange
  | { readonly kind: 'plan'; readonly entries: readonly PlanEntry[] }
  /**
   * Changes a directive, such as `min-replicas-to-write` or `sentinel down-after-milliseconds mymain`, on one process
   * or on all of a kind.
   */
  | {
      readonly kind: 'setting';
      readonly process: string | 'data' | 'sentinels';
      readonly directive: string;
      readonly value: string;
    };

export interface Fork {
  readonly parent: number;
  readonly change: ForkChange;
}

/** Where a run came from. For a run opened from a file, it also has the data to verify the rerun against that file. */
export type RunOrigin =
  | { readonly kind: 'fresh' }
  /** A saved run, with the trace hash that its file expects. */
  | { readonly kind: 'saved'; readonly traceHash: string }
  /** A rerun of a trace file. `differsAt` is the first differing record, counted from 1, or null if all match. */
  | { readonly kind: 'trace'; readonly differsAt: number | null }
  /** A trace file that is shown from its own records, without running anything. */
  | { readonly kind: 'traceAlone'; readonly hasBinaries?: boolean };

/** The matches of a search. The first few also come as text, in `first`. */
export interface SearchView {
  readonly rows: Int32Array;
  readonly isCut: boolean;
  readonly undecided: number;
  readonly first: readonly EventRow[];
}

export type ExportFormat = 'report' | 'run' | 'perfetto' | 'shiviz';

/** The data about a run that the web UI receives up front. Messages are fetched per time range. */
export interface RunView {
  readonly id: number;
  readonly fork: Fork | null;
  readonly origin: RunOrigin;
  readonly report: RunReport;
  readonly lanes: readonly Lane[];
  readonly moments: readonly Moment[];
  readonly faults: readonly FaultSpan[];
  readonly operations: OperationsView;
  readonly timers: readonly TimerSpan[];
  readonly beliefs: readonly PrimaryView[];
  /** The node names, at the indexes that timeline slices use. */
  readonly nodes: readonly string[];
  readonly words: readonly string[];
  readonly records: number;
  /** Pairs of identifier and process name. Identifiers are `address:port`, `alias:port` and cluster node IDs. */
  readonly names: readonly (readonly [string, string])[];
  /** The end of the time axis, in virtual microseconds. */
  readonly endAt: number;
  /** The start of the recovery phase, which repairs any remaining faults. */
  readonly recoveryAt: number;
  /** The times of evenly spaced trace records, including the first and the last. */
  readonly steps: Float64Array;
  readonly board: BoardFacts;
  /** How many steps at the end of the plan were added by forks. */
  readonly injected: number;
  /**
   * The events behind each violated invariant and behind a failed test. Those of a lost write are fetched on request.
   */
  readonly evidence: readonly Evidence[];
  readonly test: SavedTest | null;
  /** The bugs that were injected into the engine. */
  readonly planted: readonly string[];
}

/** The facts about a run that are known before it is computed. */
export interface RunOutline {
  readonly name: string;
  readonly lengthMs: number;
  readonly lanes: readonly Lane[];
}

/** The details of one selected trace record. */
export interface RecordView {
  readonly row: number;
  readonly at: number;
  readonly node: string;
  readonly kind: string;
  readonly text: string;
  /** The record's trace details, as JSON. */
  readonly detail: string;
  readonly why: readonly string[];
  /** The record's arrow on the timeline, or null if the record is not a message. */
  readonly arrow: Arrow | null;
  /** The record's nearest few causes. */
  readonly causes: readonly EventRow[];
  readonly effects: readonly EventRow[];
}

interface StoredRun {
  readonly id: number;
  readonly fork: Fork | null;
  readonly source: ResolvedScenario;
  readonly played: PlayedRun;
  readonly operations: Operations;
  /** The message index, cached for the most recently requested filter. */
  messages: MessageIndex | null;
  links: CausalLinks | null;
  decisions: CauseRecords | null;
  readonly isTraceAlone: boolean;
  readonly injected: number;
  /** The search for a setting that would have improved this run: in progress, finished, or null if not started. */
  advice: Generator<number, Advice> | Advice | null;
}

/** The number of search matches that are returned with their text. */
const MATCHES_SHOWN = 200;
const LINKS_SHOWN = 4;

/** A run being computed in steps. Each step yields the elapsed virtual milliseconds. */
export type RunInProgress = Generator<number, RunView>;

export class RunStore {
  private readonly runs: Map<number, StoredRun> = new Map();
  /** The paused simulations along the most recently inspected run. Only one run has them, to save memory. */
  private checkpoints: { readonly run: number; readonly worlds: ReplayCheckpoints } | null = null;
  private opened = 0;
  /** The run that the timeline drew last. It is never evicted, since it stays displayed if an opening is cancelled. */
  private drawn = 0;
  private sentences: PhraseTable = SENTENCES.en;
  /** Called when a run other than a fork starts. */
  onBegin: (outline: RunOutline) => void = () => undefined;

  /** Sets the phrase table, and so the language, in which records are described from now on. */
  speak(sentences: PhraseTable): void {
    this.sentences = sentences;
    for (const run of this.runs.values()) run.decisions = null;
  }

  /** Opens a run of a scenario. Throws `ScenarioError` if the input is invalid. */
  open(source: ResolvedScenario, seed: number): RunInProgress {
    return this.keep(source, seed, null);
  }

  /** Opens the run or trace from a file or a link. Throws `ScenarioError` if it is invalid. */
  *openSource({ scenario, seed, traceHash, trace, extras }: Source): RunInProgress {
    if (scenario !== null) {
      const view = yield* this.keep(scenario, seed, null, extras);
      if (trace === null) return { ...view, origin: traceHash === null ? view.origin : { kind: 'saved', traceHash } };
      return { ...view, origin: { kind: 'trace', differsAt: differenceFromFile(this.recording(view.id), trace) } };
    }
    if (trace === null) throw new ScenarioError(said`expected a scenario or a trace`);
    const played = playedFromTrace(trace);
    return this.add(played.scenario, played, null, {
      kind: 'traceAlone',
      ...(trace.hasBinaries && { hasBinaries: true }),
    });
  }

  /** Creates a new run that is identical to `parent` except for `change`. */
  *fork(parent: number, change: ForkChange): RunInProgress {
    const { played } = this.runnable(parent);
    const { scenario, seed } = played;
    const source =
      change.kind === 'plan'
        ? { ...scenario, plan: [...scenario.plan, ...change.entries] }
        : change.kind === 'console'
          ? withCommand(played, change)
          : { ...scenario, topology: withSetting(scenario, change) };
    // The change may come from a link, so validate the result like any untrusted scenario.
    const checked = validateScenario(source, 'fork');
    return yield* this.keep(
      { ...source, plan: checked.plan },
      seed,
      { parent, change },
      { planted: played.planted ?? [] },
    );
  }

  slice(run: number, request: SliceRequest): Slice {
    const opened = this.run(run);
    const { recording } = opened.played;
    const { words, laneOf, talkers } = request;
    this.drawn = run;
    if (opened.messages?.isFor(words, laneOf, talkers) !== true)
      opened.messages = new MessageIndex(recording, words, laneOf, talkers);
    return {
      messages: sliceMessages(recording, opened.messages, request),
      operations: sliceOperations(recording, opened.operations.columns, request),
    };
  }

  /** Returns the details of a trace record. Throws `RangeError` if the row does not exist. */
  record(run: number, row: number): RecordView {
    const opened = this.run(run);
    const { recording } = opened.played;
    const again = (): unknown =>
      opened.isTraceAlone || !recording.hasDropped(row) ? null : this.checkpointsOf(opened).detail(row);
    if (row < 0 || row >= recording.count) throw new RangeError(`the run has no record #${row + 1}`);
    opened.links ??= new CausalLinks(recording);
    opened.decisions ??= decisionsOf(recording);
    const nearest = (rows: readonly number[]): readonly EventRow[] =>
      rows.slice(0, LINKS_SHOWN).map((one) => eventRow(recording, one, this.sentences));
    const arrow = arrowAt(recording, row);
    const detail = arrow === null ? (recording.detail(row) ?? again()) : messageDetail(recording, row);
    return {
      row,
      at: recording.rows.at[row] as number,
      node: recording.nodeName(row),
      kind: recording.kindName(row),
      text: describe(recording, row, this.sentences),
      detail: JSON.stringify(detail, null, 1),
      why: why(recording, opened.decisions, row, this.sentences),
      arrow,
      causes: nearest(opened.links.causes(row)),
      effects: nearest([...lostLater(opened.operations, row), ...opened.links.effects(row)]),
    };
  }

  /** Returns a server's formatted replies to `commands` just after `atMicros`, or the reason for a missing reply. */
  ask(run: number, atMicros: number, name: string, commands: readonly (readonly string[])[]): readonly string[] {
    const { world } = this.checkpointsOf(this.runnable(run)).take(Math.floor(atMicros));
    const answers = queryServer(world, name, commands);
    return commands.map((_, index) => {
      const reply = answers.replies[index];
      return reply === undefined ? `no reply: ${answers.failure ?? 'connection closed'}` : replyText(reply);
    });
  }

  /** Returns the result of the console command that created the fork `run`. */
  consoleResult(run: number, change: ConsoleChange): ConsoleResult {
    const opened = this.runnable(run);
    return resultOf(opened.played, this.checkpointsOf(opened).take(change.at), change);
  }

  /** Returns each node's view of the owner of `slot` in a cluster. */
  beliefs(run: number, slot: number): readonly PrimaryView[] {
    return primaryViewsOf(this.run(run).played, slot);
  }

  /** Does a little background work to speed up the next inspection of a run. Returns false if there is none to do. */
  tend(): boolean {
    return this.checkpoints?.worlds.tend() ?? false;
  }

  difference(left: number, right: number): Difference | null {
    return firstDifference(this.run(left).played.recording, this.run(right).played.recording);
  }

  recording(run: number): Recording {
    return this.run(run).played.recording;
  }

  /** Returns the IDs of the runs still in memory. Any other run must be recomputed. */
  openRuns(): readonly number[] {
    return [...this.runs.keys()];
  }

  /** Returns the row of the last record at or before `at`, or `NONE` if there is none. */
  rowAt(run: number, at: number): number {
    return this.run(run).played.recording.firstAt(Math.floor(at) + 1) - 1;
  }

  /** Searches a run's records. Throws `ScenarioError` if the query is invalid. */
  search(run: number, text: string): SearchView {
    const { recording } = this.run(run).played;
    const { rows, isCut, undecided } = search(recording, parseQuery(text), this.sentences);
    return {
      rows,
      isCut,
      undecided,
      first: [...rows.subarray(0, MATCHES_SHOWN)].map((row) => eventRow(recording, row, this.sentences)),
    };
  }

  messageWords(run: number): readonly WordCount[] {
    return messageWords(this.run(run).played.recording);
  }

  presets(run: number): readonly Preset[] {
    return presetsFor(this.runnable(run).played.scenario);
  }

  /** Does one step of the search for a setting that would have improved the run. Returns null if more steps remain. */
  advice(id: number): Advice | null {
    const run = this.runnable(id);
    const search = run.advice ?? advise(run.played.scenario, run.played.report);
    if (!('next' in search)) return search;
    // A search that throws starts again next time.
    run.advice = null;
    const step = search.next();
    run.advice = step.done === true ? step.value : search;
    return step.done === true ? step.value : null;
  }

  /**
   * Returns a run's data for export (see `exports.ts`). If `mustRun` is true, the run must be repeatable from the
   * exported file.
   */
  played(run: number, mustRun: boolean): PlayedRun {
    return (mustRun ? this.runnable(run) : this.run(run)).played;
  }

  /** Returns an open run that can be repeated. Throws `ScenarioError` if only its trace is available. */
  private runnable(id: number): StoredRun {
    const run = this.run(id);
    if (run.isTraceAlone)
      throw new ScenarioError(said`only the trace of this run is available, so it cannot be changed or repeated here`);
    return run;
  }

  private run(id: number): StoredRun {
    const run = this.runs.get(id);
    if (run === undefined) throw new ScenarioError(said`run ${id} is no longer open`);
    // Move the run to the end of the LRU order. This protects the displayed run, which is queried constantly.
    this.runs.delete(id);
    this.runs.set(id, run);
    return run;
  }

  private checkpointsOf({ id, played: { scenario, seed, recording, planted } }: StoredRun): ReplayCheckpoints {
    if (this.checkpoints?.run !== id)
      this.checkpoints = { run: id, worlds: new ReplayCheckpoints(scenario, seed, recording, planted) };
    return this.checkpoints.worlds;
  }

  private *keep(source: ResolvedScenario, seed: number, fork: Fork | null, extras: SavedExtras = {}): RunInProgress {
    if (fork === null) this.onBegin(outlineOf(source, seed));
    const played = yield* play(source, seed, extras);
    return this.add(source, played, fork, { kind: 'fresh' });
  }

  private add(source: ResolvedScenario, played: PlayedRun, fork: Fork | null, origin: RunOrigin): RunView {
    const id = ++this.opened;
    const names = namesOf(played);
    played.recording.names = new Map([
      ...Object.entries(played.report.addresses ?? {}),
      ...names,
      ...voterIds(played.recording),
    ]);
    const evidence = evidenceOfRun(played, fork !== null);
    played.recording.shownUntil = axisEnd(played.report, evidence);
    const operations = buildOperations(played.recording, played.report);
    const added = fork?.change.kind === 'plan' ? fork.change.entries.length : 0;
    const injected = added + (this.runs.get(fork?.parent ?? 0)?.injected ?? 0);
    this.runs.set(id, {
      injected,
      advice: null,
      id,
      fork,
      source,
      played,
      operations,
      messages: null,
      links: null,
      decisions: null,
      isTraceAlone: origin.kind === 'traceAlone',
    });
    this.evictIfFull();
    const { scenario, recording, test = null, planted = [] } = played;
    const failure = recordedFailure(played);
    const report = withProperty(failure === null ? null : () => thrownText(failure), played.report);
    const lanes = buildLanes(recording, scenario);
    const told = {
      injected,
      report,
      lanes,
      moments: buildMoments(recording, report),
      faults: buildFaults(recording, report, lanes),
      operations: { losses: operations.losses, strip: operations.strip },
      timers: buildTimers(recording, scenario),
      beliefs: primaryViewsOf(played, 0),
      names,
      endAt: recording.endAt,
    };
    return {
      ...told,
      id,
      fork,
      origin,
      evidence,
      test,
      planted,
      nodes: recording.nodes,
      words: recording.words,
      recoveryAt: scenario.durationMs * 1000,
      records: recording.count,
      steps: stepsOf(recording),
      board: buildBoard(played, operations.columns, told),
    };
  }

  /** Evicts the least recently used run that has no forks, if there are too many runs. */
  private evictIfFull(): void {
    if (this.runs.size <= RUNS_MAX) return;
    const parents = new Set([...this.runs.values()].map(({ fork }) => fork?.parent));
    const oldest = [...this.runs.keys()].find((id) => !parents.has(id) && id !== this.opened && id !== this.drawn);
    if (oldest === undefined) return;
    this.runs.delete(oldest);
    if (this.checkpoints?.run === oldest) this.checkpoints = null;
  }
}

const outlineOf = (source: ResolvedScenario, seed: number): RunOutline => {
  const scenario = expandScenario(source, seed);
  const { name, durationMs, settlingMs } = scenario;
  return { name, lengthMs: durationMs + settlingMs, lanes: buildLanes(new Recording(), scenario) };
};

/** Returns the end of the time axis. The axis omits the final read-back of the data, unless the run fails during it. */
const axisEnd = ({ outcome }: RunReport, evidence: readonly Evidence[]): number =>
  Math.max(
    Math.round((outcome?.availability.endMs ?? Infinity) * 1000),
    ...evidence.map(({ at, isFailure }) => (isFailure ? (at ?? 0) : 0)),
  );

const messageDetail = (recording: Recording, row: number): object => {
  const message = recording.rows.message[row] as number;
  const { connection, bytes } = recording.messages;
  const { from, sentAt: sent } = recording.message(message);
  return { connection: connection[message], from, sent, bytes: bytes[message], message: recording.text(message) };
};

/**
 * If `row` is the acknowledgement of a lost write, returns two later trace rows: where the loss became inevitable, and
 * where the write was erased from the last node that had it.
 */
const lostLater = ({ losses }: Operations, row: number): readonly number[] => {
  const loss = losses.find((candidate) => candidate.row === row);
  return loss === undefined ? [] : [...new Set([loss.doomedRow, loss.lostRow])].filter((later) => later > row);
};

const STEPS = 4096;

const stepsOf = (recording: Recording): Float64Array => {
  const { rows } = recording;
  const count = recording.firstAt(recording.endAt + 1);
  const steps = Math.min(STEPS, count);
  return Float64Array.from(
    { length: steps },
    (_, index) => rows.at[Math.floor((index * (count - 1)) / Math.max(1, steps - 1))] as number,
  );
};

export const primaryViewsOf = (
  { recording, scenario: { topology } }: Pick<PlayedRun, 'scenario' | 'recording'>,
  slot: number,
): readonly PrimaryView[] =>
  buildPrimaryViews(
    recording,
    slot,
    (name) => {
      const process = topology.processes.find((candidate) => candidate.name === name);
      const machine = topology.machines.find((candidate) => candidate.name === process?.machine);
      return process === undefined || machine === undefined ? null : `${machine.address}:${process.port}`;
    },
    (node) =>
      allProcesses(topology)
        .filter(({ machine }) => node === `machine/${machine}`)
        .map(({ name }) => name),
  );
