/** What page and worker say to each other: plain data, copied or handed over on the way. */
import type { ClaimResult } from '../../scenarios/catalog/claims/claim.ts';
import type { LessonAnchor } from '../../scenarios/catalog/lessons/lesson.ts';
import type { CaseOutcome } from '../../scenarios/check/caseRun.ts';
import type { RunReport } from '../../sim/report.ts';
import type { ResolvedScenario } from '../../sim/scenario.ts';
import type { FoundAnchor } from '../model/anchors.ts';
import type { Belief } from '../model/beliefs.ts';
import type { ConsoleChange, ConsoleResult } from '../model/console/consoleFork.ts';
import type { Difference } from '../model/difference.ts';
import type { Slice, SliceRequest } from '../model/window/slice.ts';
import type { EventRequest, EventWindow, WordCount } from '../model/events.ts';
import type { Evidence } from '../model/story/evidence.ts';
import type { RangeRequest, RangeView } from '../model/window/range.ts';
import type { Advice } from '../model/remedy.ts';
import type { Preset } from '../model/settings.ts';
import type { GridCell, GridResult } from './gridCell.ts';
import type { Language } from '../texts/language.ts';
import type { ExportFormat, ForkChange, RecordView, RunOutline, RunView, SearchView } from '../model/runStore.ts';

/** What can be asked, by name: what goes in, what comes out. */
export interface Questions {
  /** Where in a run the steps of a lesson are. */
  readonly anchors: {
    readonly ask: { readonly run: number; readonly anchors: readonly LessonAnchor[] };
    readonly answer: readonly (FoundAnchor | null)[];
  };
  /** Runs a scenario of ours without keeping anything but the report. */
  readonly report: { readonly ask: { readonly scenario: string; readonly seed: number }; readonly answer: RunReport };
  readonly open: {
    readonly ask: {
      readonly scenario: string;
      readonly seed: number;
      readonly isAligned?: boolean;
      readonly generator?: number | undefined;
    };
    readonly answer: RunView;
  };
  /** What `source.ts` reads, as text; `seed` for what names none. */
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
    readonly answer: readonly Belief[];
  };
  readonly events: {
    readonly ask: { readonly run: number; readonly request: EventRequest };
    readonly answer: EventWindow;
  };
  readonly search: { readonly ask: { readonly run: number; readonly text: string }; readonly answer: SearchView };
  readonly messageWords: { readonly ask: { readonly run: number }; readonly answer: readonly WordCount[] };
  readonly presets: { readonly ask: { readonly run: number }; readonly answer: readonly Preset[] };
  /** One step of the search for a remedy; null until it is over. */
  readonly advice: { readonly ask: { readonly run: number }; readonly answer: Advice | null };
  /** Text of a file; `from` and `to` are the window that is seen, virtual microseconds. */
  readonly export: {
    readonly ask: { readonly run: number; readonly format: ExportFormat; readonly from: number; readonly to: number };
    readonly answer: string;
  };
  /** In which language the worker speaks of records. */
  readonly speak: { readonly ask: { readonly language: Language }; readonly answer: null };
  /** One run of a check, and what of it its table needs. */
  readonly outcome: {
    readonly ask: { readonly scenario: ResolvedScenario; readonly seed: number; readonly endsEarly?: boolean };
    readonly answer: CaseOutcome;
  };
  readonly topology: { readonly ask: { readonly scenario: string }; readonly answer: ResolvedScenario['topology'] };
  /** A cell of the quorum grid: what its run shows, and a scenario in which to watch it. */
  readonly quorumResult: { readonly ask: GridCell; readonly answer: GridResult };
  readonly quorumScenario: { readonly ask: GridCell; readonly answer: ResolvedScenario };
  /** Measures a claim. The worker does nothing else meanwhile. */
  readonly claim: { readonly ask: { readonly n: number }; readonly answer: ClaimResult };
  /** Ids of the runs that are still open. */
  readonly openRuns: { readonly ask: Readonly<Record<string, never>>; readonly answer: readonly number[] };
  readonly difference: {
    readonly ask: { readonly left: number; readonly right: number };
    readonly answer: Difference | null;
  };
}

export type QuestionName = keyof Questions;

/** Those whose answer is a run: they take long, one at a time, while the others go on being answered. */
export type LongName = 'open' | 'openText' | 'fork';

export type Request = {
  readonly [Name in QuestionName]: { readonly id: number; readonly name: Name; readonly ask: Questions[Name]['ask'] };
}[QuestionName];

/** What the page says: a question, or that no run that is still being made is wanted any more. */
export type Said = Request | { readonly name: 'stop' };

export type Answer =
  | { readonly id: number; readonly kind: 'answer'; readonly answer: Questions[QuestionName]['answer'] }
  | { readonly id: number; readonly kind: 'failure'; readonly message: string }
  /** The run was not made to its end, because the page said so. */
  | { readonly id: number; readonly kind: 'stopped' }
  | { readonly id: number; readonly kind: 'outline'; readonly outline: RunOutline }
  /** `done`: the virtual ms of a run, or the fraction of a claim. */
  | { readonly id: number; readonly kind: 'progress'; readonly done: number };
