/** What every report says about a fix and its rollout: the terminal, Markdown, the web UI and the patch file. */
import { type Said, said } from '../../../engine/core/said.ts';
import type { Phrase, Wording } from '../../../sim/text/phrase.ts';
import { type Finding, type Rollout, type FindingSeverity } from './finding.ts';

/** Paragraphs, followed by numbered steps. */
export interface FixWords {
  readonly paragraphs: readonly Said[];
  readonly steps: readonly Wording[];
}

const wordsIn =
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
  const { change, evidence, cost, folded = [], rollout } = mend;
  if (!mend.verified) return only(said`Attempted fix (not effective): ${words(change)}. Result: ${words(evidence)}`);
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
      ...applying.paragraphs,
    ],
    steps: applying.steps,
  };
};

export const rolloutWords = ({ safety, hazard, steps, evidence, runs, phrases }: Rollout): FixWords => {
  const words = wordsIn(phrases);
  const result = runs === 0 ? words(evidence) : said`${words(evidence)}, in ${runs} simulated {1|rollout|rollouts}`;
  if (safety === 'direct')
    return { paragraphs: [said`Rollout: ${words(steps[0] ?? '')} Result: ${result}`], steps: [] };
  const lead =
    safety === 'migration'
      ? said`Rollout: A MIGRATION IS NEEDED. If this is deployed directly, ${words(hazard ?? evidence)}. These steps are advice and were not simulated:`
      : hazard === null
        ? said`Rollout: follow these steps (${result}):`
        : said`Rollout: DO NOT DEPLOY THIS DIRECTLY, or ${words(hazard)}. Follow these steps instead (${result}):`;
  return { paragraphs: [lead], steps: steps.map(words) };
};

export const severityLabel = (severity: FindingSeverity): Said =>
  ({ critical: said`critical`, high: said`high`, medium: said`medium`, low: said`low` })[severity];
