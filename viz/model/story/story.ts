/**
 * The story of a run: six to ten moments, chosen by their weight from what is known of it, in the order of time. A pure
 * function: the words are put to it where it is read.
 */
import { faultCandidates } from './storyFaults.ts';
import { type Candidate, type StoryMoment, type StorySource, stateOf } from './storyMoment.ts';
import { turnCandidates } from './storyTurns.ts';
import { writeCandidates } from './storyWrites.ts';
import { NONE } from '../recording.ts';
import { downtimeMsOf } from '../../../sim/outcome/figures.ts';

export const MOMENTS_MAX = 10;
/** What weighs less is told only where little happens. */
const HEAVY = 60;
const ENOUGH = 7;
const ALWAYS = 1000;
const VIOLATED = 120;
/** How long before the first thing that happens the story begins. */
const BEFORE_MICROS = 2_000_000;
/** Of two that say nearly the same within this time the weightier is told. */
const NEAR_MICROS = 1_200_000;
/** What one of these says, the other needs not say again. */
const SAYS_TOO: Readonly<Record<string, readonly string[]>> = {
  discarded: ['demoted', 'back.primary'],
  'discarded.one': ['demoted'],
  'promoted.byHand': ['command'],
  'promoted.byHand.lacking': ['command'],
  power: ['outage'],
  kill: ['outage'],
  pause: ['outage'],
  partition: ['outage'],
  served: ['outage'],
  resumed: ['demoted'],
  promoted: ['elected.cluster'],
  'promoted.lacking': ['elected.cluster'],
  twoPrimaries: ['elected.cluster'],
  'twoPrimaries.idle': ['elected.cluster'],
};

export const buildStory = (source: StorySource): readonly StoryMoment[] => {
  const found = withoutEchoes([
    ...faultCandidates(source),
    ...turnCandidates(source),
    ...writeCandidates(source),
    ...violations(source),
  ]);
  const ends = [beginning(source, found), ending(source)];
  const chosen = found
    .sort((left, right) => right.weight - left.weight || left.at - right.at)
    .filter(({ weight }, place) => place < (weight >= HEAVY ? MOMENTS_MAX : ENOUGH) - ends.length);
  return [...ends, ...chosen]
    .sort((left, right) => left.at - right.at || left.row - right.row)
    .map(({ at, row, code, values, tone, about }) => ({ at, row, code, values, tone, about }));
};

const withoutEchoes = (found: readonly Candidate[]): Candidate[] =>
  found.filter(
    (one) =>
      !found.some(
        (other) =>
          other !== one &&
          SAYS_TOO[other.code]?.includes(one.code) === true &&
          Math.abs(other.at - one.at) < NEAR_MICROS,
      ),
  );

const violations = ({ moments, report }: StorySource): readonly Candidate[] =>
  moments
    .filter(({ kind }) => kind === 'violation')
    .map(({ at, row, node, phrase, label }) => {
      const check = String(phrase?.values['check'] ?? label);
      const isExpected = report.verdicts.some(({ name, expected }) => name === check && expected === 'violated');
      return {
        at,
        row,
        about: [node],
        tone: 'outage',
        weight: isExpected ? VIOLATED - 40 : VIOLATED,
        code: 'violated',
        values: { check, detail: phrase?.values['detail'] ?? '' },
      };
    });

/** How it stands before anything happens. */
const beginning = (source: StorySource, found: readonly Candidate[]): Candidate => {
  const first = Math.min(source.endAt, ...found.map(({ at }) => at));
  const servers = source.lanes.filter(({ kind }) => kind === 'data');
  const firstPrimary = Math.min(
    ...servers.flatMap(({ spans }) => spans.filter(({ state }) => state === 'primary').map(({ from }) => from)),
  );
  // Soon enough to be before anything happens, and late enough for there to be something.
  const at = Math.max(0, Math.min(first - BEFORE_MICROS, source.endAt / 2), firstPrimary < first ? firstPrimary : 0);
  const primaries = servers.filter(({ name }) => stateOf(source, name, at) === 'primary').map(({ name }) => name);
  const clients = source.lanes.filter(({ kind }) => kind === 'client').length;
  const code =
    primaries.length === 0
      ? 'begins.none'
      : servers.length === 1
        ? 'begins.alone'
        : primaries.length > 1
          ? 'begins.cluster'
          : 'begins';
  return {
    at,
    row: NONE,
    about: primaries,
    tone: 'plain',
    weight: ALWAYS,
    code,
    values: { primaries, replicas: servers.length - primaries.length, clients },
  };
};

const ending = ({ report, endAt }: StorySource): Candidate => {
  const { ledger, verdicts } = report;
  const outageMs = downtimeMsOf(report) ?? report.unavailableMs;
  const isDown = verdicts.some(({ name, verdict }) => name === 'service-restored' && verdict === 'violated');
  const code = isDown ? 'ends.down' : ledger.lost > 0 ? 'ends.lost' : outageMs >= 1000 ? 'ends.outage' : 'ends';
  return {
    at: endAt,
    row: NONE,
    about: [],
    tone: isDown ? 'outage' : ledger.lost > 0 ? 'loss' : 'good',
    weight: ALWAYS,
    code,
    values: { lost: ledger.lost, acknowledged: ledger.acknowledged, seconds: Math.round(outageMs / 100) / 10 },
  };
};
