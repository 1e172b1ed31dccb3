/**
 * What a lesson is: a scenario with a seed, a narration tied to events of its run, a prediction that the learner makes
 * before the rest is shown, and one changed setting with what it changes. Data only: the words stand in the page's
 * tables of texts, under `lesson.NAME.…`, so that a lesson speaks every language of the page.
 *
 * Always holds, and `test/simulation/lessons.test.ts` runs each lesson to see it: every anchor is found, in the order
 * of the steps; the prediction's answer is what the report proves; A and B differ as told.
 */
import { type ScriptedCommand, scriptedClient } from '../../../sim/app/outside/scriptedClient.ts';
import type { Topology } from '../../../sim/topology/topology.ts';
import type { EventPattern, PlanEntry, Scenario } from '../../../sim/scenario.ts';

/**
 * A point in a run: the injection of the plan step at this index, or the nth matching trace record (default: the
 * first).
 */
export type LessonAnchor = ({ readonly strike: number } | { readonly event: EventPattern; readonly nth?: number }) & {
  /** The stage shows the first record this much later, by which time the effect can be seen. */
  readonly afterMs?: number;
  /** For a message: the stage shows it halfway, before it has had any effect. */
  readonly isInFlight?: boolean;
};

export interface LessonStep {
  /** Selects the text `lesson.NAME.step.KEY`. */
  readonly key: string;
  readonly when: LessonAnchor;
  /** Timeline lanes that the step refers to, in addition to the lane of its record. */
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
  /** What must hold in run A for the answer to be correct. */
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

/** A metric to compare between the two runs, and its expected value in each. */
export interface LessonComparison {
  readonly figure: LessonFigure;
  readonly a: Omit<LessonClaim, 'figure'>;
  readonly b: Omit<LessonClaim, 'figure'>;
}

/** What the diagram of a lesson shows beside names, roles and keys. */
export interface LessonDiagram {
  /** `writes`: the strip of writes. `offsets` and `files`: the tables. `peers`: the sentinels that each one knows. */
  readonly shows: readonly ('writes' | 'offsets' | 'files' | 'peers' | 'busPort')[];
  /** Keys whose slots are marked even before they exist. */
  readonly keys?: readonly string[];
}

export interface Lesson {
  /** The lesson name. Its scenario is `lessons/NAME`. */
  readonly name: string;
  readonly scenario: Scenario & { readonly plan: readonly PlanEntry[] };
  /** What the web UI runs in place of `scenario`, with simpler clients. The other fields describe this run. */
  readonly staged?: Lesson['scenario'];
  /** If present, the web UI shows only this diagram and the narration. */
  readonly diagram?: LessonDiagram;
  readonly seed: number;
  readonly steps: readonly LessonStep[];
  readonly prediction: LessonPrediction;
  readonly change: LessonChange;
  readonly comparisons: readonly LessonComparison[];
}

/** The scenario that the web UI runs for a lesson. */
export const stagedScenario = ({ scenario, staged = scenario }: Lesson): Lesson['scenario'] => staged;

/** The usual seed: lessons need no special one. */
export const LESSON_SEED = 1;

export const onStep = (step: number): LessonAnchor => ({ strike: step });

export const onNote = (
  kind: string,
  fields: Readonly<Record<string, string>> = {},
  nth: number = 1,
  node?: string,
): LessonAnchor => ({ event: { kind: `note.${kind}`, fields, ...(node === undefined ? {} : { node }) }, nth });

/** The arrival of the first message that contains this text. `from` and `to` may be `any`. */
export const onArrival = (from: string, to: string, text: string, nth: number = 1): LessonAnchor => ({
  event: { kind: 'segment', fields: { text, ...(from !== 'any' && { from }) }, ...(to !== 'any' && { node: to }) },
  nth,
});

/** That message on its way. */
export const onFlight = (...message: Parameters<typeof onArrival>): LessonAnchor => ({
  ...onArrival(...message),
  isInFlight: true,
});

const CONNECT_LEAD_MS = 90;

/** One client, `app`, which sends these commands whatever the replies are. */
export const scriptedApp = (topology: Topology, commands: readonly ScriptedCommand[]): Scenario['workload'] => ({
  clients: [],
  probes: [],
  outside: [scriptedClient('app', topology, CONNECT_LEAD_MS, commands)],
});

/** Data directories outlive their processes, so that their files can help. */
export const withDisks = (topology: Topology): Topology => ({
  ...topology,
  processes: topology.processes.map((process) => ({ ...process, persistentData: true })),
});

/** The first primary of a topology that was built, as sentinels name it. */
export const FIRST_PRIMARY = '10.0.0.1:6379';

/** The n-th sentinel that holds the first primary to be down. */
export const onDown = (nth: number = 1): LessonAnchor =>
  onNote('sentinel', { event: '+sdown', instance: FIRST_PRIMARY }, nth);

export const withQuorum = (quorum: number): LessonChange => ({
  kind: 'setting',
  process: 'sentinels',
  directive: 'sentinel monitor mymain',
  value: `${FIRST_PRIMARY.replace(':', ' ')} ${quorum}`,
});
