/**
 * Explains a sandbox session. A copy of the session is run ahead with no further user actions, so the explanation also
 * predicts exactly what will happen unless the user acts.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { ExplanationStep } from '../../../sim/model/results/explanation.ts';
import { isOneOf } from '../../../sim/analysis/story/runHistory.ts';
import type { Sentence } from '../story/storyMoment.ts';
import { Sandbox } from './sandbox.ts';
import { END_MICROS, type Script, START_MICROS } from './script.ts';

export interface ForecastStep extends Sentence, Pick<ExplanationStep, 'weight'> {
  /** Whether this step of the explanation describes a fault or repair that the user injected. */
  readonly isInjected: boolean;
}

export interface Forecast {
  /** The steps of the explanation, in time order. */
  readonly steps: readonly ForecastStep[];
  /** The simulated time up to which the forecast is valid, in microseconds. */
  readonly until: number;
}

const AHEAD_MICROS = 45_000_000;
/**
 * The minimum importance (`weight`) at which an upcoming event is announced in the sandbox. Less important events are
 * only listed.
 */
const ANNOUNCED_WEIGHT = 50;
/** Among steps within this time of each other, the caption shows the most important. */
const TOGETHER_MICROS = 200_000;
/** How long the caption of an important event stays visible before a minor event may replace it. */
const READING_MICROS = 2_000_000;

/**
 * Returns whether a step of the explanation describes the run as a whole, such as its final outcome. The sandbox hides
 * such steps, because the user can still change how the run ends.
 */
const isVerdict = (step: ExplanationStep): boolean =>
  isOneOf(step, ['begins', 'ends', 'doomed', 'outage', 'served', 'stuck', 'stranded', 'violated', 'unsynced', 'loop']);

export const forecast = (script: Script): Forecast => {
  const until = Math.min(END_MICROS, Math.max(script.now, script.moves.at(-1)?.at ?? 0) + AHEAD_MICROS);
  if (script.moves.length === 0) return { steps: [], until: END_MICROS };
  const all = new Sandbox({ ...script, now: until }).run.finish().explanation?.steps ?? [];
  // Drop the "heal" action from the explanation if a `healed` event at the same time describes it in more detail.
  const isRepeated = ({ code, atMs }: ExplanationStep): boolean =>
    code === 'heal' && all.some((other) => other.code === 'healed' && other.atMs === atMs);
  const steps = all
    .filter((step) => !isVerdict(step) && !isRepeated(step))
    .map(({ atMs, code, values, tone, weight, part, planIndexes }) => ({
      at: Math.round(atMs * MICROS_PER_MS),
      code,
      values,
      tone,
      weight,
      isInjected: planIndexes.length > 0 && (part === 'trigger' || ['heal', 'healed', 'repair'].includes(code)),
    }));
  return { steps: steps.filter(({ at }) => at >= START_MICROS && at < until), until };
};

/** Returns the step that the caption should show for what has just happened. */
export const latestOf = (steps: readonly ForecastStep[], now: number): ForecastStep | undefined => {
  const past = steps.filter(({ at }) => at <= now);
  const replaces = (next: ForecastStep, shown: ForecastStep): boolean =>
    next.isInjected ||
    next.weight >= shown.weight ||
    next.at - shown.at > (next.weight < ANNOUNCED_WEIGHT ? READING_MICROS : TOGETHER_MICROS);
  return past.reduce<ForecastStep | undefined>(
    (shown, next) => (shown && !replaces(next, shown) ? shown : next),
    undefined,
  );
};

/** Returns the next important step that will happen unless the user acts. */
export const pendingOf = (steps: readonly ForecastStep[], now: number): ForecastStep | undefined =>
  steps.find(({ at, weight }) => at > now && weight >= ANNOUNCED_WEIGHT);
