/** Describes the experiments of `--why` in sentences. Every number comes from a run with the original seed. */
import { said } from '../../../engine/core/said.ts';
import { type Statement, statement } from '../../model/results/outcome.ts';
import { type Phrase, type Wording, joinMessages } from '../../base/text/phrase.ts';
import { duration, listPhrase } from '../../base/text/formatValues.ts';
import type { Change } from './change.ts';
import { amountOf } from './observation.ts';
import type { Harm, RunObservation } from '../../model/results/experiments.ts';
import type { CauseFinding } from './search.ts';

const LOCATIONS_MAX = 2;

const downtimeEffect = (before: number, after: number, isOneOutage: boolean): Phrase => {
  if (before === Infinity && after > 0 && !isOneOutage)
    return said`the downtime is ${duration(after)} in total instead of endless`;
  if (before === Infinity)
    return after === 0
      ? said`writes continue instead of stopping for good`
      : said`writes return after ${duration(after)} instead of never`;
  if (before === 0) return said`there is ${duration(after)} of downtime instead of none`;
  return after === 0
    ? said`there is no downtime instead of ${duration(before)}`
    : said`the downtime is ${duration(after)} instead of ${duration(before)}`;
};

const lossEffect = (before: RunObservation, { lost, unverified }: RunObservation): Phrase => {
  const count = (writes: number): Phrase => ({ code: '{count,}', values: { count: writes } });
  if (unverified > 0 || (before.unverified > 0 && lost > before.lost))
    return said`${count(lost)} {0|write is|writes are} known to be lost instead of ${count(before.lost)}, with ${count(unverified)} unverified instead of ${count(before.unverified)}`;
  const former = before.unverified > 0 ? said`at least ${count(before.lost)}` : count(before.lost);
  if (lost === 0) return said`no write is lost instead of ${former}`;
  return before.lost === 0
    ? said`${count(lost)} {0|write is|writes are} lost`
    : said`${count(lost)} {0|write is|writes are} lost instead of ${former}`;
};

const effectOn = (harm: Harm, before: RunObservation, after: RunObservation): Phrase => {
  const [was, is] = [amountOf(before, harm), amountOf(after, harm)];
  switch (harm.kind) {
    case 'downtime':
      return downtimeEffect(was, is, after.isOneOutage);
    case 'loss':
      return lossEffect(before, after);
    case 'redundancy':
      return is === 0
        ? said`all replicas are in sync at the end`
        : said`${is} {0|replica is|replicas are} missing at the end instead of ${was}`;
    case 'invariant':
      return is === 0 ? said`${harm.name} is not violated` : said`${harm.name} is violated`;
  }
};

const joinWithAnd = (parts: readonly Wording[]): Wording =>
  parts.length < 2 ? (parts[0] ?? '') : said`${joinMessages(parts.slice(0, -1), 'list')}, and ${parts.at(-1) ?? ''}`;

/** Describes an experiment: `Without X on n2 (redis.conf:14), writes return after 4.2 s instead of never.` */
export const describeExperiment = (
  changes: readonly Change[],
  located: readonly { readonly places: readonly string[] }[],
  harms: readonly Harm[],
  before: RunObservation,
  after: RunObservation,
): Statement => {
  const labels = changes.map(({ label, fallback }, index): Wording => {
    const { places = [] } = located[index] ?? {};
    const notes = [
      ...(places.length === 0 ? [] : [listPhrase(places, LOCATIONS_MAX)]),
      ...(fallback === undefined ? [] : [said`default: ${fallback}`]),
    ];
    return notes.length === 0 ? label : said`${label} (${joinMessages(notes)})`;
  });
  const conditions = labels.reduce((others, label) => said`${others} and also ${label}`);
  const { text, phrase } = statement(
    said`${conditions}, ${joinWithAnd(harms.map((harm) => effectOn(harm, before, after)))}.`,
  );
  return { text: capitalised(text), phrase };
};

export const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * Describes the downsides of an experiment's changes, or returns null if there are none. `worse` lists the problems,
 * such as downtime, that grew from `before` to `after` and should be mentioned.
 */
export const describeCost = (
  changes: readonly Change[],
  before: RunObservation,
  after: RunObservation,
  worse: readonly Harm[],
): Phrase | null => {
  const measured = worse.map((harm) => effectOn(harm, before, after));
  const parts: readonly Wording[] = [
    ...(measured.length === 0 ? [] : [said`In this run, ${joinWithAnd(measured)}.`]),
    ...(before.hasFailover === true && after.hasFailover === false && changes.every(({ kind }) => kind !== 'step')
      ? [said`No failover happens in this run.`]
      : []),
    ...changes.flatMap(({ cost }) => cost ?? []),
    ...(after.isTotalLoss
      ? [before.isTotalLoss ? said`All data of a primary is still lost.` : said`All data of a primary is lost.`]
      : []),
  ];
  return parts.length === 0 ? null : (parts.reduce((others, next) => said`${others} ${next}`) as Phrase);
};

const nameOf = (harm: Harm): Phrase =>
  harm.kind === 'invariant'
    ? said`the violation of ${harm.name}`
    : { loss: said`the data loss`, downtime: said`the downtime`, redundancy: said`the lost redundancy` }[harm.kind];

/** Explains why no cause was found for a harm, such as data loss or downtime. */
export const describeUndetermined = (
  { harm, isSteady, seeds, harmed, unconfirmed }: CauseFinding,
  hasTried: boolean,
  original: RunObservation,
): Statement => {
  const name = nameOf(harm);
  if (!isSteady && amountOf(original, harm) === Infinity)
    return statement(
      said`Cause not determined for ${name}: it is endless with only ${harmed.length} of ${seeds.length} seeds, so any change could end it by chance.`,
    );
  if (!isSteady)
    return statement(
      said`Cause not determined for ${name}: it occurs with only ${harmed.length} of ${seeds.length} seeds, so any change could remove it by chance.`,
    );
  return statement(
    unconfirmed.length === 0 && hasTried
      ? said`Cause not determined for ${name}: no change that was tried clearly reduces it in all seeds without doing other harm.`
      : said`Cause not determined for ${name}: the runs were used up.`,
  );
};
