/** What every report says about a fix and its rollout: the terminal, Markdown, the web UI and the patch file. */
import { type Said, said } from '../../../engine/core/said.ts';
import type { Statement } from '../../../sim/outcome/outcome.ts';
import type { Phrase, Wording } from '../../../sim/text/phrase.ts';
import { type Finding, type Rollout, type FindingSeverity } from './finding.ts';

/** Paragraphs, followed by numbered steps. */
export interface FixWords {
  readonly paragraphs: readonly Said[];
  readonly steps: readonly Wording[];
}

/** Finds the localisable form of a stored text. */
export const wordsIn =
  (phrases: Readonly<Record<string, Phrase>>) =>
  (english: string): Wording =>
    Object.hasOwn(phrases, english) ? (phrases[english] as Phrase) : english;

export const fixWords = (finding: Finding): FixWords => {
  const { paragraphs, steps } = remedyWords(finding);
  const margins = {
    faster: said`Marginal: this does not occur at twice the assumed speeds.`,
    slower: said`Marginal: this occurs only at half the assumed speeds, which the figures above are for.`,
  };
  return {
    paragraphs: finding.marginal === undefined ? paragraphs : [margins[finding.marginal], ...paragraphs],
    steps,
  };
};

const remedyWords = ({ mend, advice, phrases = {} }: Finding): FixWords => {
  const words = wordsIn(phrases);
  const only = (paragraph: Said): FixWords => ({ paragraphs: [paragraph], steps: [] });
  if (mend === null)
    return only(
      advice === undefined
        ? said`Fix: none verified for these files`
        : said`Fix: none verified for these files. Suggestion: ${words(advice)}`,
    );
  const { change, evidence, cost, folded = [], rollout, worse = [], compared } = mend;
  if (!mend.verified) {
    const attempt = said`Attempted fix (not effective): ${words(change)}. Result: ${words(evidence)}`;
    return { paragraphs: [attempt, ...worseWords(worse)], steps: [] };
  }
  const applying =
    rollout === undefined
      ? only(said`Rollout: not simulated, so deploying this fix may lose data.`)
      : rolloutWords(rollout);
  return {
    paragraphs: [
      said`Fix: ${words(change)}. Result: ${words(evidence)}`,
      ...folded.map(({ id, says, isFixed, advice: more }) => {
        if (isFixed) return said`Included, because the fix would otherwise cause ${id}: ${words(says)}`;
        const remains = said`This fix brings up ${id}: ${words(says)}`;
        return more === undefined ? remains : said`${remains}. Suggestion: ${words(more)}`;
      }),
      ...(cost === undefined ? [] : [said`Cost: ${words(cost)}`]),
      ...worseWords(worse, compared),
      ...applying.paragraphs,
    ],
    steps: applying.steps,
  };
};

/** `compared`: the number of faults that were run again with the change, if the table was. */
export const worseWords = (worse: readonly Statement[], compared?: number): readonly Said[] =>
  worse.length === 0 && compared !== undefined
    ? [said`Worse: nothing, in ${compared} {0|fault|faults} with the change.`]
    : worse.map(({ phrase }) => said`Worse: this change ${phrase}.`);

/** The fix in one line, with a warning unless it can be deployed directly. */
export const briefFixWords = ({ mend, advice, phrases = {} }: Finding): Said => {
  const words = wordsIn(phrases);
  if (mend?.verified !== true)
    return advice === undefined
      ? said`Fix: none verified for these files`
      : said`Suggestion, not verified: ${words(advice)}`;
  const fix = said`Fix: ${words(mend.change)}.`;
  const warning = rolloutWarning(mend.rollout);
  return [...(warning === null ? [] : [warning]), ...worseWords(mend.worse ?? [])].reduce(
    (all, one) => said`${all} ${one}`,
    fix,
  );
};

/** Null if the change can be deployed directly. */
const rolloutWarning = (rollout: Rollout | undefined): Said | null => {
  if (rollout?.safety === 'direct') return null;
  if (rollout === undefined || (rollout.isSimulated === false && rollout.hazard === null))
    return said`Rollout: not simulated, so deploying this fix may lose data.`;
  const { safety, hazard, phrases } = rollout;
  if (hazard === null && safety === 'steps') return said`DO NOT DEPLOY DIRECTLY: it needs steps first.`;
  const harm = wordsIn(phrases)(hazard ?? rollout.evidence);
  return safety === 'steps' ? said`DO NOT DEPLOY DIRECTLY, or ${harm}.` : said`NEEDS A MIGRATION, or ${harm}.`;
};

export const rolloutWords = (rollout: Rollout): FixWords => {
  const { paragraphs, steps } = procedureWords(rollout);
  const conditions = (rollout.conditions ?? []).map((text) => said`${wordsIn(rollout.phrases)(text)}`);
  return { paragraphs: [...paragraphs, ...conditions], steps };
};

const procedureWords = ({ safety, isSimulated, hazard, steps, evidence, runs, phrases }: Rollout): FixWords => {
  const words = wordsIn(phrases);
  if (isSimulated === false) {
    const lead = said`Rollout: NOT SIMULATED, because ${words(evidence)}. These steps are advice:`;
    const shown = hazard === null ? [] : [said`If these containers are replaced, ${words(hazard)}.`];
    return { paragraphs: [...shown, lead], steps: steps.map(words) };
  }
  const result =
    runs === 0
      ? said`Result: ${words(evidence)}.`
      : said`Result of ${runs} simulated {0|rollout|rollouts}: ${words(evidence)}.`;
  if (safety === 'direct') return { paragraphs: [said`Rollout: ${words(steps[0] ?? '')}`, result], steps: [] };
  if (safety === 'migration') {
    const lead = said`Rollout: A MIGRATION IS NEEDED. If this is deployed directly, ${words(hazard ?? evidence)}. These steps are advice and were not simulated:`;
    return { paragraphs: [lead], steps: steps.map(words) };
  }
  const lead =
    hazard === null
      ? said`Rollout: follow the steps below.`
      : said`Rollout: DO NOT DEPLOY THIS DIRECTLY, or ${words(hazard)}. Follow the steps below instead.`;
  return { paragraphs: [lead, result], steps: steps.map(words) };
};

export const severityLabel = (severity: FindingSeverity): Said =>
  ({ critical: said`critical`, high: said`high`, medium: said`medium`, low: said`low` })[severity];
