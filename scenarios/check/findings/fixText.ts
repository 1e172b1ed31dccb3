/** The text that describes a fix and its rollout in the terminal, Markdown, the web UI and the patch file. */
import { type Said, said } from '../../../engine/core/said.ts';
import type { Statement } from '../../../sim/model/results/outcome.ts';
import type { Phrase, Wording } from '../../../sim/base/text/phrase.ts';
import type { Finding, Rollout, FindingSeverity, FixDecision } from './finding.ts';

/** The description of a fix: paragraphs, followed by numbered steps. */
export interface FixText {
  readonly paragraphs: readonly Said[];
  readonly steps: readonly Wording[];
}

/**
 * Returns a function that maps an English text from a report to its localisable form in `phrases`, or to itself if
 * there is none.
 */
export const phraseLookup =
  (phrases: Readonly<Record<string, Phrase>>) =>
  (english: string): Wording =>
    Object.hasOwn(phrases, english) ? (phrases[english] as Phrase) : english;

/** Whether a fix was verified and not rejected. */
export const isUsable = (mend: Finding['mend']): mend is NonNullable<Finding['mend']> & { readonly verified: true } =>
  mend !== null && mend.verified && mend.decision?.kind !== 'rejected';

/** Whether a finding's fix can be written to the files, and be rolled out without a migration. */
export const isWritable = ({ mend }: Finding): boolean =>
  isUsable(mend) && mend.isManual !== true && mend.rollout !== undefined && mend.rollout.safety !== 'migration';

export const fixWords = (finding: Finding): FixText => {
  const { paragraphs, steps } = remedyText(finding);
  const margins = {
    faster: said`Marginal: this does not occur at twice the assumed speeds.`,
    slower: said`Marginal: this occurs only at half the assumed speeds, which the figures above are for.`,
  };
  return {
    paragraphs: finding.marginal === undefined ? paragraphs : [margins[finding.marginal], ...paragraphs],
    steps,
  };
};

const DECIDED: Readonly<Record<FixDecision['kind'], (reason: Phrase) => Said>> = {
  recommended: (reason) => said`Recommended: ${reason}.`,
  'trade-off': (reason) => said`A trade-off: ${reason}.`,
  rejected: (reason) => said`Rejected: ${reason}.`,
};

const remedyText = ({ mend, advice, phrases = {} }: Finding): FixText => {
  const phraseFor = phraseLookup(phrases);
  const only = (paragraph: Said): FixText => ({ paragraphs: [paragraph], steps: [] });
  if (mend === null)
    return only(
      advice === undefined
        ? said`Fix: none verified for these files`
        : said`Fix: none verified for these files. Suggestion: ${phraseFor(advice)}`,
    );
  const { change, evidence, cost, folded = [], rollout, worse = [] } = mend;
  if (!mend.verified) {
    const attempt = said`Attempted fix (not effective): ${phraseFor(change)}. Result: ${phraseFor(evidence)}`;
    return { paragraphs: [attempt, ...sideEffectsText(worse)], steps: [] };
  }
  const decided = mend.decision === undefined ? [] : [DECIDED[mend.decision.kind](mend.decision.phrase)];
  const applying = !isUsable(mend)
    ? { paragraphs: [], steps: [] }
    : rollout === undefined
      ? only(said`Rollout: not simulated, so deploying this fix may lose data.`)
      : rolloutText(rollout);
  return {
    paragraphs: [
      said`Fix: ${phraseFor(change)}. Result: ${phraseFor(evidence)}`,
      ...decided,
      ...(mend.isManual
        ? [said`--fix cannot write this, so change it by hand: ${phraseFor(mend.instruction ?? change)}.`]
        : []),
      ...folded.map(({ id, says, isFixed, advice: more }) => {
        if (isFixed) return said`Included, because the fix would otherwise cause ${id}: ${phraseFor(says)}`;
        const remains = said`This fix brings up ${id}: ${phraseFor(says)}`;
        return more === undefined ? remains : said`${remains}. Suggestion: ${phraseFor(more)}`;
      }),
      ...(cost === undefined ? [] : [said`Cost: ${phraseFor(cost)}`]),
      ...sideEffectsText(worse.length > 1 || mend.decision === undefined ? worse : []),
      ...applying.paragraphs,
    ],
    steps: applying.steps,
  };
};

/** Describes what a change makes worse. `compared` is the number of faults rerun with it, if the table was rerun. */
export const sideEffectsText = (worse: readonly Statement[], compared?: number): readonly Said[] =>
  worse.length === 0 && compared !== undefined
    ? [said`Worse: nothing, in ${compared} {0|fault|faults} with the change.`]
    : worse.map(({ phrase }) => said`Worse: this change ${phrase}.`);

/** Returns the instruction for a finding's fix, or its advice if it has no fix. */
export const instructionText = ({ mend, advice, phrases = {} }: Finding): Wording => {
  const phraseFor = phraseLookup(phrases);
  if (mend === null) return advice === undefined ? said`none is known for these files` : phraseFor(advice);
  const instruction = phraseFor(mend.instruction ?? mend.change);
  return mend.isManual === true && isUsable(mend) ? said`${instruction} (by hand)` : instruction;
};

/** Returns the decision on a fix as a remark in brackets, or null if the fix is simply recommended. */
export const decisionText = ({ mend, advice }: Finding): Said | null => {
  if (mend === null) return advice === undefined ? null : said`(not simulated)`;
  const { kind = mend.verified ? 'recommended' : 'rejected', phrase = mend.evidence } = mend.decision ?? {};
  if (kind === 'recommended') return null;
  return kind === 'trade-off' ? said`(a trade-off: ${phrase})` : said`(rejected, because ${phrase})`;
};

/** Describes a fix in one line, with its decision, and with a caution unless it can be deployed directly. */
export const briefFixText = (finding: Finding): Said => {
  const { mend } = finding;
  const [instruction, decision] = [instructionText(finding), decisionText(finding)];
  const whole = decision === null ? instruction : said`${instruction} ${decision}`;
  if (!isUsable(mend)) return mend !== null ? said`Tried: ${whole}.` : said`Suggestion: ${whole}.`;
  const caution = cautionText(mend.rollout);
  return caution === null ? said`Fix: ${whole}.` : said`Fix: ${whole}. CAUTION: ${caution}`;
};

/** Returns a warning about deploying a change, or null if it can be deployed directly. */
export const cautionText = (rollout: Rollout | undefined): Said | null => {
  if (rollout?.safety === 'direct') return null;
  if (rollout === undefined || (rollout.isSimulated === false && rollout.hazard === null))
    return said`the rollout was not simulated, so deploying it may lose data.`;
  const { safety, hazard, phrases } = rollout;
  if (hazard === null && safety === 'steps')
    return said`do this before you deploy it. ${phraseLookup(phrases)(rollout.steps[0] ?? '')}`;
  return said`a plain deployment replaces the servers, and ${phraseLookup(phrases)(hazard ?? rollout.evidence)}. Follow the rollout instead.`;
};

export const rolloutText = (rollout: Rollout): FixText => {
  const { paragraphs, steps } = procedureText(rollout);
  const conditions = (rollout.conditions ?? []).map((text) => said`${phraseLookup(rollout.phrases)(text)}`);
  return { paragraphs: [...paragraphs, ...conditions], steps };
};

const procedureText = ({ safety, isSimulated, hazard, steps, evidence, runs, phrases }: Rollout): FixText => {
  const phraseFor = phraseLookup(phrases);
  if (isSimulated === false) {
    const lead = said`Rollout: NOT SIMULATED, because ${phraseFor(evidence)}. These steps are advice:`;
    const shown = hazard === null ? [] : [said`If these containers are replaced, ${phraseFor(hazard)}.`];
    return { paragraphs: [...shown, lead], steps: steps.map(phraseFor) };
  }
  const result =
    runs === 0
      ? said`Result: ${phraseFor(evidence)}.`
      : said`Result of ${runs} simulated {0|rollout|rollouts}: ${phraseFor(evidence)}.`;
  if (safety === 'direct') return { paragraphs: [said`Rollout: ${phraseFor(steps[0] ?? '')}`, result], steps: [] };
  if (safety === 'migration') {
    const lead = said`Rollout: A MIGRATION IS NEEDED. If this is deployed directly, ${phraseFor(hazard ?? evidence)}. These steps are advice and were not simulated:`;
    return { paragraphs: [lead], steps: steps.map(phraseFor) };
  }
  const lead =
    hazard === null
      ? said`Rollout: follow the steps below.`
      : said`Rollout: DO NOT DEPLOY THIS DIRECTLY, or ${phraseFor(hazard)}. Follow the steps below instead.`;
  return { paragraphs: [lead, result], steps: steps.map(phraseFor) };
};

export const severityLabel = (severity: FindingSeverity): Said =>
  ({ critical: said`critical`, high: said`high`, medium: said`medium`, low: said`low` })[severity];
