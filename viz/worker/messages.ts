/** The messages between the web UI and its worker. They are plain data, which is copied or transferred. */
import type { ClaimResult } from '../../scenarios/catalog/claims/claim.ts';
import type { LessonAnchor } from '../../scenarios/catalog/lessons/lesson.ts';
import type { CaseOutcome } from '../../scenarios/check/caseRun.ts';
import type { RunReport } from '../../sim/model/report.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import type { FoundAnchor } from '../model/anchors.ts';
import type { PrimaryView } from '../model/primaryViews.ts';
import type { ConsoleChange, ConsoleResult } from '../model/console/consoleFork.ts';
import type { Difference } from '../model/difference.ts';
import type { Slice, SliceRequest } from '../model/window/slice.ts';
import type { WordCount } from '../model/events.ts';
import type { Evidence } from '../model/story/evidence.ts';
import type { RangeRequest, RangeView } from '../model/window/range.ts';
import type { Advice } from '../model/remedy.ts';
import type { Preset } from '../model/settings.ts';
import type { GridCell, GridResult } from './gridCell.ts';
import type { Language } from '../texts/language.ts';
import type { ExportFormat, ForkChange, RecordView, RunOutline, RunView, SearchView } from '../model/runStore.ts';
import type { RunRules } from '../../sim/fault/runRules.ts';

/** The requests that the worker handles, by name, with their arguments and results. */
export interface WorkerRequests {
  /** Finds the positions of a lesson's steps in a run. */
  readonly anchors: {
    readonly ask: { readonly run: number; readonly anchors: readonly LessonAnchor[] };
    readonly answer: readonly (FoundAnchor | null)[];
  };
  /** Runs a built-in scenario and returns only its report. */
  readonly report: { readonly ask: { readonly scenario: string; readonly seed: number }; readonly answer: RunReport };
  readonly open: {
    readonly ask: {
      readonly scenario: string;
      readonly seed: number;
      /** Default: today's rules. */
      readonly rules?: RunRules | undefined;
    };
    readonly answer: RunView;
  };
  /** Opens a file's text, in any format that `source.ts` reads. `seed` applies if the file has none. */
  readonly openText: {
    readonly ask: { readonly text: string; readonly name: string; readonly seed: number };
    readonly answer: RunView;
  };
  readonly fork: { readonly ask: { readonly parent: number; readonly change: ForkChange }; readonly answer: RunView };
  readonly slice: { readonly ask: { readonly run: number; readonly request: SliceRequest }; readonly answer: Slice };
  readonly record: { readonly ask: { readonly run: number; readonly row: number }; readonly answer: RecordView };
  readonly loss: { readonly ask: { readonly run: number; readonly index: number }; readonly answer: Evidence | null };
  readonly range: {
    readonly ask: { readonly run: number; readonly request: RangeRequest };
    readonly answer: RangeView;
  };
  readonly console: {
    readonly ask: {
      readonly run: number;
      readonly at: number;
      readonly node: string;
      readonly commands: readonly (readonly string[])[];
    };
    readonly answer: readonly string[];
  };
  readonly consoleResult: {
    readonly ask: { readonly run: number; readonly change: ConsoleChange };
    readonly answer: ConsoleResult;
  };
  readonly beliefs: {
    readonly ask: { readonly run: number; readonly slot: number };
    readonly answer: readonly PrimaryView[];
  };
  readonly rowAt: { readonly ask: { readonly run: number; readonly at: number }; readonly answer: number };
  readonly search: { readonly ask: { readonly run: number; readonly text: string }; readonly answer: SearchView };
  readonly messageWords: { readonly ask: { readonly run: number }; readonly answer: readonly WordCount[] };
  readonly presets: { readonly ask: { readonly run: number }; readonly answer: readonly Preset[] };
  /**
   * Does one step of the search for a setting that would have improved the run. The result is null until the search
   * ends.
   */
  readonly advice: { readonly ask: { readonly run: number }; readonly answer: Advice | null };
  /** Exports a run as the text of a file. `from` and `to` are the visible range, in virtual microseconds. */
  readonly export: {
    readonly ask: { readonly run: number; readonly format: ExportFormat; readonly from: number; readonly to: number };
    readonly answer: string;
  };
  /** Sets the language in which the worker describes trace records. */
  readonly speak: { readonly ask: { readonly language: Language }; readonly answer: null };
  /** Executes one run of a check, and returns the outcome that the result table needs. */
  readonly outcome: {
    readonly ask: { readonly scenario: ResolvedScenario; readonly seed: number; readonly endsEarly?: boolean };
    readonly answer: CaseOutcome;
  };
  readonly topology: { readonly ask: { readonly scenario: string }; readonly answer: ResolvedScenario['topology'] };
  /**
   * Simulates a cell of the quorum grid and returns its result. `quorumScenario` returns a scenario for watching it.
   */
  readonly quorumResult: { readonly ask: GridCell; readonly answer: GridResult };
  readonly quorumScenario: { readonly ask: GridCell; readonly answer: ResolvedScenario };
  /** Simulates the "True or false?" claim number `n`. The worker does nothing else meanwhile. */
  readonly claim: { readonly ask: { readonly n: number }; readonly answer: ClaimResult };
  /** Ids of the runs that are still open. */
  readonly openRuns: { readonly ask: Readonly<Record<string, never>>; readonly answer: readonly number[] };
  readonly difference: {
    readonly ask: { readonly left: number; readonly right: number };
    readonly answer: Difference | null;
  };
}

export type WorkerRequestName = keyof WorkerRequests;

/** The slow requests that compute a run. They run one at a time, while other requests are still served. */
export type RunRequestName = 'open' | 'openText' | 'fork';

export type Request = {
  readonly [Name in WorkerRequestName]: {
    readonly id: number;
    readonly name: Name;
    readonly ask: WorkerRequests[Name]['ask'];
  };
}[WorkerRequestName];

/** A message to the worker: a request, or `stop` to cancel all runs that are being computed. */
export type MessageToWorker = Request | { readonly name: 'stop' };

export type WorkerResponse =
  | { readonly id: number; readonly kind: 'answer'; readonly answer: WorkerRequests[WorkerRequestName]['answer'] }
  | { readonly id: number; readonly kind: 'failure'; readonly message: string }
  /** The run was cancelled by a `stop` message. */
  | { readonly id: number; readonly kind: 'stopped' }
  | { readonly id: number; readonly kind: 'outline'; readonly outline: RunOutline }
  /** A progress update. `done` is the elapsed virtual ms of a run, or the completed fraction of a claim. */
  | { readonly id: number; readonly kind: 'progress'; readonly done: number };
