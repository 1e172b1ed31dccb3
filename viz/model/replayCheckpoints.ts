/**
 * Keeps copies of a run paused at various times, so that inspecting a point in time need not replay from the start. A
 * copy cannot be cloned or rewound, so querying its servers uses it up. `tend` prepares replacements in the background:
 * some evenly spaced along the run, and some just before the last inspected time.
 *
 * Invariant: a paused copy has never been queried or modified, so every copy gives the same state at a given time.
 */
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import type { TraceDetail, TraceSink } from '../../sim/base/time/traceEvent.ts';
import { SteppedRun } from '../../sim/run/steppedRun.ts';
import type { Recording } from './recording.ts';

/** The maximum number of paused simulations spaced evenly along a run. */
export const LADDER_MAX = 6;
/**
 * Limits the memory of the evenly spaced checkpoints (paused copies of the run). It is the total number of trace
 * records that they may have executed, and each record costs about 70 bytes. The longest supported run gets only one
 * such checkpoint, plus one near the last inspected time.
 */
const LADDER_ROWS_MAX = 3_500_000;
/** Copies of the run are kept paused this many trace records before the record that the user last inspected. */
const NEAR_ROWS: readonly number[] = [2000, 6000];
/** The number of rows simulated per `tend` call, which takes a few milliseconds. */
const TEND_ROWS = 2000;
/**
 * A replay that recovers one trace record's details also caches those of its neighbours, since users step through
 * records. These are the numbers of records cached before and after the requested one.
 */
const DETAILS_BEFORE = 8000;
const DETAILS_AFTER = 1000;
const NULL_SINK: TraceSink = { record: () => undefined };

export class ReplayCheckpoints {
  private readonly scenario: ResolvedScenario;
  private readonly seed: number;
  private readonly bugs: readonly string[];
  private readonly recording: Recording;
  /** The paused simulations, sorted by time. */
  private parked: SteppedRun[] = [];
  /** The simulation that is currently being advanced, and its target time. */
  private moving: { readonly visit: SteppedRun; readonly to: number } | null = null;
  private ladder: readonly number[] = [];
  private near: readonly number[] = [];
  private details: Map<number, TraceDetail | null> = new Map();

  constructor(scenario: ResolvedScenario, seed: number, recording: Recording, bugs: readonly string[] = []) {
    this.bugs = bugs;
    this.scenario = scenario;
    this.seed = seed;
    this.recording = recording;
  }

  /** The times at which simulations are currently paused, in virtual microseconds. */
  get places(): readonly number[] {
    return this.parked.map(({ at }) => at);
  }

  /** Returns a simulation advanced past all events at `atMicros`. The caller owns it and may change its state. */
  take(atMicros: number): SteppedRun {
    const visit = this.nearest(atMicros) ?? this.begin(NULL_SINK);
    visit.advance(atMicros);
    this.wantNear(this.recording.firstAt(atMicros), visit.end);
    return visit;
  }

  /** Recovers, by replaying, the trace detail of a record that the recording did not keep. */
  detail(row: number): TraceDetail | null {
    const known = this.details.get(row);
    if (known !== undefined) return known;
    const { rows, count } = this.recording;
    const at = rows.at[row] as number;
    const found = new Map<number, TraceDetail | null>();
    const sink: TraceSink = {
      record: ({ id, detail }) => {
        if (id - 1 >= row - DETAILS_BEFORE) found.set(id - 1, detail);
      },
    };
    const visit = this.nearest(at - 1) ?? this.begin(sink);
    visit.attach(sink);
    visit.advance(rows.at[Math.min(count - 1, row + DETAILS_AFTER)] as number);
    visit.attach(null);
    // A replay stops before the data is read back at the end of the run, so the records of that read have no detail.
    if (!found.has(row)) found.set(row, null);
    this.details = found;
    this.park(visit);
    this.wantNear(row, visit.end);
    return found.get(row) ?? null;
  }

  /**
   * Does a little background work towards the next missing checkpoint (a copy of the run, paused at a chosen time).
   * Returns false if none is missing, or nothing has been inspected yet.
   */
  tend(): boolean {
    this.moving ??= this.next();
    if (this.moving === null) return false;
    const { visit, to } = this.moving;
    const { rows, count } = this.recording;
    const further = rows.at[Math.min(count - 1, this.recording.firstAt(visit.at) + TEND_ROWS)] as number;
    visit.advance(Math.min(to, Math.max(further, visit.at + 1)));
    if (visit.at >= to) {
      this.moving = null;
      this.park(visit);
    }
    return true;
  }

  /** Removes and returns the latest simulation at or before `at`, or null if there is none. */
  private nearest(at: number): SteppedRun | null {
    const { moving } = this;
    const parked = this.parked.findLast((visit) => visit.at <= at);
    if (moving !== null && moving.visit.at <= at && moving.visit.at >= (parked?.at ?? 0)) {
      this.moving = null;
      return moving.visit;
    }
    if (parked !== undefined) this.parked = this.parked.filter((visit) => visit !== parked);
    return parked ?? null;
  }

  /** Starts a new simulation. It needs a trace sink from the start, or it would not track the causes of its records. */
  private begin(sink: TraceSink): SteppedRun {
    const visit = new SteppedRun(this.scenario, this.seed, sink, this.bugs);
    visit.attach(null);
    return visit;
  }

  /** Whether the run is so long that as few simulations as possible should be kept in memory. */
  private get isLong(): boolean {
    return 2 * this.recording.count > LADDER_ROWS_MAX;
  }

  /**
   * Chooses the times at which to keep paused copies of the run: just before the trace record `row`, and evenly along
   * the run. `end` is the latest time that a replay reaches, in virtual microseconds.
   */
  private wantNear(row: number, end: number): void {
    const { rows, count } = this.recording;
    const timesOf = (wanted: readonly number[]): readonly number[] =>
      [...new Set(wanted.filter((each) => each > 0 && each < count).map((each) => rows.at[each] as number))].filter(
        (at) => at < end,
      );
    const steps = Math.min(LADDER_MAX, Math.max(1, Math.floor((2 * LADDER_ROWS_MAX) / Math.max(1, count)) - 1));
    this.ladder = timesOf(Array.from({ length: steps }, (_, step) => Math.floor((count * (step + 1)) / (steps + 1))));
    this.near = timesOf(NEAR_ROWS.slice(0, this.isLong ? 1 : NEAR_ROWS.length).map((before) => row - before));
    if (this.moving === null) return;
    // Checkpoints near the inspected record come first, so pause the copy that was advancing to another time.
    this.park(this.moving.visit);
    this.moving = null;
  }

  /**
   * Picks the next missing checkpoint, preferring those near the last inspected time. Returns its time, and a spare or
   * new copy of the run to advance to it.
   */
  private next(): ReplayCheckpoints['moving'] {
    const targets = new Set([...this.near, ...this.ladder]);
    const to = [...targets].find((target) => this.parked.every(({ at }) => at !== target));
    if (to === undefined) return null;
    const spare = this.parked.findLast(({ at }) => at < to && !targets.has(at));
    if (spare === undefined) return { visit: this.begin(NULL_SINK), to };
    this.parked = this.parked.filter((visit) => visit !== spare);
    return { visit: spare, to };
  }

  /**
   * Keeps `visit`, a paused copy of the run, and drops the other copies that are not at a checkpoint time. If the run
   * is short enough, the latest of those other copies is kept as a spare.
   */
  private park(visit: SteppedRun): void {
    const targets = new Set([...this.near, ...this.ladder]);
    const others = this.parked.filter(({ at }) => at !== visit.at);
    const furthest = this.isLong ? undefined : others.findLast(({ at }) => !targets.has(at));
    this.parked = [...others.filter((other) => targets.has(other.at) || other === furthest), visit].sort(
      (left, right) => left.at - right.at,
    );
  }
}
