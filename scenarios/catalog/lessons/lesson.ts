/**
 * A lesson consists of a scenario with a seed, a narration tied to events of its run, a prediction that the learner
 * makes before seeing the rest, and one change with its effects. The text is in the web UI's tables under
 * `lesson.NAME.…`, so lessons are available in all its languages.
 *
 * Invariant: each narrated event occurs in the run, in order; the run's metrics confirm the quiz answer; and the
 * change has the stated effect. `test/simulation/lessons.test.ts` verifies this.
 */
import { type ScriptedCommand, scriptedClient } from '../../../sim/applications/outside/scriptedClient.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { EventPattern, PlanEntry, Scenario } from '../../../sim/model/scenario.ts';

/**
 * A point in a run: the injection of the plan step at this index, or the nth matching trace record (default: the
 * first).
 */
export type LessonAnchor = ({ readonly strike: number } | { readonly event: EventPattern; readonly nth?: number }) & {
  /** A delay after the event or plan step, so that the web UI stops when its effect is visible. */
  readonly afterMs?: number;
  /** Whether the web UI stops while the matched network message is still in transit, before it has had any effect. */
  readonly isInFlight?: boolean;
};

export interface LessonStep {
  /** Selects the text `lesson.NAME.step.KEY`. */
  readonly key: string;
  readonly when: LessonAnchor;
  /** The nodes and clients that this narration step refers to, besides the one on which its event occurs. */
  readonly about?: readonly string[];
}

/** The run metrics that a lesson can refer to. */
export const LESSON_FIGURES = [
  'acknowledged',
  'lost',
  'waitedLost',
  'unavailable',
  'odown',
  'leaders',
  'failovers',
  'chosen',
  'fullSyncs',
  'partialSyncs',
  'fileBytes',
  'loadMs',
  'knownSentinels',
  'redirects',
  'lastRead',
] as const;

export type LessonFigure = (typeof LESSON_FIGURES)[number];

/** The expected value of a metric: a range (a count, or simulated ms for `unavailable`) or a name. */
export interface LessonClaim {
  readonly figure: LessonFigure;
  readonly min?: number;
  readonly max?: number;
  readonly is?: string;
}

export interface LessonPrediction {
  /** Key of the step at which the question is asked. The rest of the run is hidden until then. */
  readonly after: string;
  /** Keys of the texts `lesson.NAME.option.KEY`, in display order. */
  readonly options: readonly string[];
  readonly answer: string;
  /** The metric values in the original run that prove the answer correct. */
  readonly proof: readonly LessonClaim[];
}

/**
 * A change to one directive of a process, or of all processes of a kind. The web UI forks the run with exactly this
 * change.
 */
export interface LessonChange {
  readonly kind: 'setting';
  readonly process: string;
  readonly directive: string;
  readonly value: string;
}

/** A change that no setting can express, such as another command in the application. */
export interface LessonVariant {
  readonly kind: 'variant';
  readonly scenario: Lesson['scenario'];
}

/** A metric to compare between the two runs, and its expected value in each. */
export interface LessonComparison {
  readonly figure: LessonFigure;
  readonly a: Omit<LessonClaim, 'figure'>;
  readonly b: Omit<LessonClaim, 'figure'>;
}

/** The elements that a lesson's diagram shows in addition to names, roles and keys. */
export interface LessonDiagram {
  /**
   * The extras to show: the strip of `writes`, the tables of `offsets` and `files`, each sentinel's known `peers`, and
   * the cluster `busPort`.
   */
  readonly shows: readonly ('writes' | 'offsets' | 'files' | 'peers' | 'busPort')[];
  /** Keys whose slots are marked even before they exist. */
  readonly keys?: readonly string[];
}

export interface Lesson {
  /** The lesson name. Its scenario is `lessons/NAME`. */
  readonly name: string;
  readonly scenario: Scenario & { readonly plan: readonly PlanEntry[] };
  /**
   * A variant of `scenario` with simpler clients, which the web UI runs instead. If present, `steps`, `prediction` and
   * `comparisons` refer to this variant.
   */
  readonly staged?: Lesson['scenario'];
  /** What the diagram shows. By default, its only extra is the strip of writes. */
  readonly diagram?: LessonDiagram;
  readonly seed: number;
  readonly steps: readonly LessonStep[];
  readonly prediction: LessonPrediction;
  readonly change: LessonChange | LessonVariant;
  /** The time at which the two runs are shown side by side. The texts `lesson.NAME.a` and `.b` describe that moment. */
  readonly compareAtMs: number;
  readonly comparisons: readonly LessonComparison[];
}

/** The scenario that the web UI runs for a lesson. */
export const stagedScenario = ({ scenario, staged = scenario }: Lesson): Lesson['scenario'] => staged;

/** The default seed of a lesson. */
export const LESSON_SEED = 1;

export const onStep = (step: number): LessonAnchor => ({ strike: step });

export const onNote = (
  kind: string,
  fields: Readonly<Record<string, string>> = {},
  nth: number = 1,
  node?: string,
): LessonAnchor => ({ event: { kind: `note.${kind}`, fields, ...(node === undefined ? {} : { node }) }, nth });

/**
 * Returns the point in a lesson's run at which the `nth` message containing `text` arrives. `from` and `to` may be
 * `any`.
 */
export const onArrival = (from: string, to: string, text: string, nth: number = 1): LessonAnchor => ({
  event: { kind: 'segment', fields: { text, ...(from !== 'any' && { from }) }, ...(to !== 'any' && { node: to }) },
  nth,
});

/** Like `onArrival`, but shows the message while it is in transit. */
export const onFlight = (...message: Parameters<typeof onArrival>): LessonAnchor => ({
  ...onArrival(...message),
  isInFlight: true,
});

const CONNECT_LEAD_MS = 90;

/** Returns a workload with one client, `app`, which sends the given commands regardless of the replies. */
export const scriptedApp = (
  topology: Topology,
  commands: readonly ScriptedCommand[],
  reconnectsMs?: readonly number[],
): Scenario['workload'] => ({
  clients: [],
  probes: [],
  outside: [scriptedClient('app', topology, CONNECT_LEAD_MS, commands, reconnectsMs)],
});

/** Returns the topology with a persistent data directory for every process. */
export const withDisks = (topology: Topology): Topology => ({
  ...topology,
  processes: topology.processes.map((process) => ({ ...process, persistentData: true })),
});

/** The address by which sentinels identify the first primary of a built topology. */
export const FIRST_PRIMARY = '10.0.0.1:6379';

/** Returns the point in a lesson's run at which a sentinel marks the first primary SDOWN for the `nth` time. */
export const onDown = (nth: number = 1): LessonAnchor =>
  onNote('sentinel', { event: '+sdown', instance: FIRST_PRIMARY }, nth);

export const withQuorum = (quorum: number): LessonChange => ({
  kind: 'setting',
  process: 'sentinels',
  directive: 'sentinel monitor mymain',
  value: `${FIRST_PRIMARY.replace(':', ' ')} ${quorum}`,
});
