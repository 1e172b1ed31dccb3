/**
 * What the page's worker holds: the runs that were opened, as a tree of forks, and the answers to all that the page
 * asks of them. No DOM, no worker: the tests call it directly.
 *
 * Always holds: a run is never changed; a fork is a new run whose plan or setting differs from its parent's.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { SavedExtras, SavedTest } from '../../scenarios/authoring/savedRun.ts';
import type { CauseRecords } from '../../sim/verify/causes/causeRecord.ts';
import type { RunReport } from '../../sim/report.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/scenario.ts';
import { validateScenario } from '../../sim/validate/validateScenario.ts';
import { ask } from '../../sim/run/visit.ts';
import { type Belief, buildBeliefs } from './beliefs.ts';
import { type BoardFacts, buildBoard } from './story/boardFacts.ts';
import { type ConsoleChange, type ConsoleResult, resultOf, withCommand } from './console/consoleFork.ts';
import { type Difference, firstDifference } from './difference.ts';
import {
  EventList,
  type EventRequest,
  type EventRow,
  type EventWindow,
  type WordCount,
  eventRow,
  messageWords,
} from './events.ts';
import { type FaultSpan, buildFaults } from './faults.ts';
import { type Lane, buildLanes } from './lanes.ts';
import { Links } from './links.ts';
import { MessageIndex } from './window/messageIndex.ts';
import { type Moment, buildMoments } from './moments.ts';
import { type Operations, type OperationsView, buildOperations } from './operations.ts';
import { Parking } from './parking.ts';
import { type Played, play } from './play.ts';
import { Recording } from './recording.ts';
import { type Advice, advise } from './remedy.ts';
import { replyText } from './replyText.ts';
import { parseQuery, search } from './search.ts';
import { namesOf, voterIds } from './processNames.ts';
import { type Preset, presetsFor, withSetting } from './settings.ts';
import { type Arrow, type Slice, type SliceRequest, arrowAt, sliceMessages, sliceOperations } from './window/slice.ts';
import type { Source } from './source.ts';
import type { PhraseTable } from '../../engine/core/message.ts';
import { SENTENCES } from '../texts/sentences.ts';
import { type TimerSpan, buildTimers } from './timers.ts';
import { differenceFromFile, playedFromTrace } from './traceFile.ts';
import { decisionsOf, describe, why } from './story/why.ts';
import { allProcesses } from '../../sim/topology/proxies.ts';
import { type Evidence, evidenceOfRun, recordedFailure } from './story/evidence.ts';
import { thrownText, withProperty } from '../../sim/run/property.ts';
import { expandScenario } from '../../sim/fault/expandPlan.ts';

/** Runs that are kept at once; the leaf that was not asked for the longest goes first. */
export const RUNS_MAX = 12;

/** What changed between a run and its parent. */
export type ForkChange =
  | ConsoleChange
  | { readonly kind: 'plan'; readonly entries: readonly PlanEntry[] }
  /**
   * A directive of a process, or of all of a kind: `min-replicas-to-write`, `sentinel down-after-milliseconds mymain`.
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

/** What a run was opened from, and whether it is what the file said. */
export type Origin =
  | { readonly kind: 'fresh' }
  /** The file says which hash it must come to. */
  | { readonly kind: 'saved'; readonly traceHash: string }
  /** The first record that differs from the file, counted from 1; null: none does. */
  | { readonly kind: 'trace'; readonly differsAt: number | null }
  /** Nothing was run: these are the trace's records. */
  | { readonly kind: 'traceAlone'; readonly hasBinaries?: boolean };

/** What the matches of a search are, the first of them as text. */
export interface SearchView {
  readonly rows: Int32Array;
  readonly isCut: boolean;
  readonly undecided: number;
  readonly first: readonly EventRow[];
}

export type ExportFormat = 'report' | 'run' | 'perfetto' | 'shiviz';

/** What the page is told of a run at once; messages come by windows of time. */
export interface RunView {
  readonly id: number;
  readonly fork: Fork | null;
  readonly origin: Origin;
  readonly report: RunReport;
  readonly lanes: readonly Lane[];
  readonly moments: readonly Moment[];
  readonly faults: readonly FaultSpan[];
  readonly operations: OperationsView;
  readonly timers: readonly TimerSpan[];
  readonly beliefs: readonly Belief[];
  /** By the indices that slices use. */
  readonly nodes: readonly string[];
  readonly words: readonly string[];
  readonly records: number;
  /** Process by `address:port`, as beliefs name primaries; under each alias too. In a cluster by the node's ID. */
  readonly names: readonly (readonly [string, string])[];
  /** Virtual microseconds of the last record. */
  readonly endAt: number;
  /** When the recovery phase begins, which repairs what is left of the faults. */
  readonly recoveryAt: number;
  /** Times of records at equal distances in their order, first and last included. */
  readonly steps: Float64Array;
  readonly board: BoardFacts;
  /** How many steps at the end of the plan were added by forks. */
  readonly injected: number;
  /** Of its violations and of a failed test. That of a lost write comes on request. */
  readonly evidence: readonly Evidence[];
  readonly test: SavedTest | null;
  /** The bugs that were injected into the engine. */
  readonly planted: readonly string[];
}

/** What is known of a run before it is computed. */
export interface RunOutline {
  readonly name: string;
  readonly lengthMs: number;
  readonly lanes: readonly Lane[];
}

/** One record, opened. */
export interface RecordView {
  readonly row: number;
  readonly at: number;
  readonly node: string;
  readonly kind: string;
  readonly text: string;
  /** What the trace says of it, as JSON. */
  readonly detail: string;
  readonly why: readonly string[];
  /** Null unless it is a message. */
  readonly arrow: Arrow | null;
  /** The nearest few. */
  readonly causes: readonly EventRow[];
  readonly effects: readonly EventRow[];
}

interface Opened {
  readonly id: number;
  readonly fork: Fork | null;
  readonly source: ResolvedScenario;
  readonly played: Played;
  readonly operations: Operations;
  /** Made for the filter that was asked for last. */
  messages: MessageIndex | null;
  links: Links | null;
  decisions: CauseRecords | null;
  events: EventList | null;
  readonly isTraceAlone: boolean;
  readonly injected: number;
  /** The search for a remedy, or its result. */
  advice: Generator<number, Advice> | Advice | null;
}

/** Matches that come as text at once. */
const MATCHES_SHOWN = 200;
const LINKS_SHOWN = 4;

/** A run that is made in steps, each of which says how many virtual ms have passed. */
export type Opening = Generator<number, RunView>;

export class RunStore {
  private readonly runs: Map<number, Opened> = new Map();
  /** Worlds along the run that was looked into last: of one run only, since they take room. */
  private parking: { readonly run: number; readonly worlds: Parking } | null = null;
  private opened = 0;
  private sentences: PhraseTable = SENTENCES.en;
  /** Hears of each run that begins, except forks. */
  onBegin: (outline: RunOutline) => void = () => undefined;

  /** What is said of records from now on is said so. */
  speak(sentences: PhraseTable): void {
    this.sentences = sentences;
    for (const run of this.runs.values()) Object.assign(run, { decisions: null, events: null });
  }

  /** Throws `ScenarioError` if the input is invalid. */
  open(source: ResolvedScenario, seed: number): Opening {
    return this.keep(source, seed, null);
  }

  /** What a file or a link holds. Throws `ScenarioError`. */
  *openSource({ scenario, seed, traceHash, trace, extras }: Source): Opening {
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

  /** A new run from `parent`: everything is as there, except for `change`. */
  *fork(parent: number, change: ForkChange): Opening {
    const { played } = this.runnable(parent);
    const { scenario, seed } = played;
    const source =
      change.kind === 'plan'
        ? { ...scenario, plan: [...scenario.plan, ...change.entries] }
        : change.kind === 'console'
          ? withCommand(played, change)
          : { ...scenario, topology: withSetting(scenario, change) };
    // A change may come from a link: what it makes is as bounded as any scenario of a stranger.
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
    if (opened.messages?.isFor(words, laneOf, talkers) !== true)
      opened.messages = new MessageIndex(recording, words, laneOf, talkers);
    return {
      messages: sliceMessages(recording, opened.messages, request),
      operations: sliceOperations(recording, opened.operations.columns, request),
    };
  }

  /** Throws `RangeError` for a row that is not there. */
  record(run: number, row: number): RecordView {
    const opened = this.run(run);
    const { recording } = opened.played;
    const again = (): unknown =>
      opened.isTraceAlone || !recording.hasDropped(row) ? null : this.worldsOf(opened).detail(row);
    if (row < 0 || row >= recording.count) throw new RangeError(`the run has no record #${row + 1}`);
    opened.links ??= new Links(recording);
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

  /**
   * What the server would answer to `commands` right behind `atMicros`, each as a text; why not, where it says nothing.
   */
  ask(run: number, atMicros: number, name: string, commands: readonly (readonly string[])[]): readonly string[] {
    const { world } = this.worldsOf(this.runnable(run)).take(Math.floor(atMicros));
    const answers = ask(world, name, commands);
    return commands.map((_, index) => {
      const reply = answers.replies[index];
      return reply === undefined ? `no reply: ${answers.failure ?? 'connection closed'}` : replyText(reply);
    });
  }

  /** What came of the command that `run` was forked with. */
  consoleResult(run: number, change: ConsoleChange): ConsoleResult {
    const opened = this.runnable(run);
    return resultOf(opened.played, this.worldsOf(opened).take(change.at), change);
  }

  /** Whom everybody holds to own `slot`, in a cluster. */
  beliefs(run: number, slot: number): readonly Belief[] {
    return beliefsOf(this.run(run).played, slot);
  }

  /** A little work ahead of the next look into the run. False: there is none. */
  tend(): boolean {
    return this.parking?.worlds.tend() ?? false;
  }

  difference(left: number, right: number): Difference | null {
    return firstDifference(this.run(left).played.recording, this.run(right).played.recording);
  }

  recording(run: number): Recording {
    return this.run(run).played.recording;
  }

  /** Runs that are still open, by id: the others must be run again. */
  openRuns(): readonly number[] {
    return [...this.runs.keys()];
  }

  events(run: number, request: EventRequest): EventWindow {
    const opened = this.run(run);
    opened.events ??= new EventList(opened.played.recording, this.sentences);
    return opened.events.window(request);
  }

  /** Throws `ScenarioError` for a query that cannot be read. */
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

  /** Does one step of the search for a remedy. Null: ask again. */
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

  /** What files are written from: see `exports.ts`. `mustRun`: it is to be run again from that file. */
  played(run: number, mustRun: boolean): Played {
    return (mustRun ? this.runnable(run) : this.run(run)).played;
  }

  /** One that can be run again. */
  private runnable(id: number): Opened {
    const run = this.run(id);
    if (run.isTraceAlone)
      throw new ScenarioError(said`only the trace of this run is available, so it cannot be changed or repeated here`);
    return run;
  }

  private run(id: number): Opened {
    const run = this.runs.get(id);
    if (run === undefined) throw new ScenarioError(said`run ${id} is no longer open`);
    // What was asked for last goes last: the run that is shown is asked all the time.
    this.runs.delete(id);
    this.runs.set(id, run);
    return run;
  }

  private worldsOf({ id, played: { scenario, seed, recording, planted } }: Opened): Parking {
    if (this.parking?.run !== id) this.parking = { run: id, worlds: new Parking(scenario, seed, recording, planted) };
    return this.parking.worlds;
  }

  private *keep(source: ResolvedScenario, seed: number, fork: Fork | null, extras: SavedExtras = {}): Opening {
    if (fork === null) this.onBegin(outlineOf(source, seed));
    const played = yield* play(source, seed, extras);
    return this.add(source, played, fork, { kind: 'fresh' });
  }

  private add(source: ResolvedScenario, played: Played, fork: Fork | null, origin: Origin): RunView {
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
      events: null,
      isTraceAlone: origin.kind === 'traceAlone',
    });
    this.makeRoom();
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
      beliefs: beliefsOf(played, 0),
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

  /** Forgets the run that was not asked for the longest, of those that no other was forked from. */
  private makeRoom(): void {
    if (this.runs.size <= RUNS_MAX) return;
    const parents = new Set([...this.runs.values()].map(({ fork }) => fork?.parent));
    const oldest = [...this.runs.keys()].find((id) => !parents.has(id) && id !== this.opened);
    if (oldest === undefined) return;
    this.runs.delete(oldest);
    if (this.parking?.run === oldest) this.parking = null;
  }
}

const outlineOf = (source: ResolvedScenario, seed: number): RunOutline => {
  const scenario = expandScenario(source, seed);
  const { name, durationMs, settlingMs } = scenario;
  return { name, lengthMs: durationMs + settlingMs, lanes: buildLanes(new Recording(), scenario) };
};

/** The final read is left out, unless the run fails in it. */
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

/** What became of an acknowledged write: where it was doomed, and where its last copy went. */
const lostLater = ({ losses }: Operations, row: number): readonly number[] => {
  const loss = losses.find((one) => one.row === row);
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

export const beliefsOf = (
  { recording, scenario: { topology } }: Pick<Played, 'scenario' | 'recording'>,
  slot: number,
): readonly Belief[] =>
  buildBeliefs(
    recording,
    slot,
    (name) => {
      const process = topology.processes.find((one) => one.name === name);
      const machine = topology.machines.find((one) => one.name === process?.machine);
      return process === undefined || machine === undefined ? null : `${machine.address}:${process.port}`;
    },
    (node) =>
      allProcesses(topology)
        .filter(({ machine }) => node === `machine/${machine}`)
        .map(({ name }) => name),
  );
