/**
 * Why sentinels could not restore service: too few of them are left, all that are left are in TILT, there is no replica
 * to promote, the chosen one refuses for lack of memory, or they have just tried and wait. The primary must also be
 * unable to come back by itself; otherwise there was nothing for sentinels to do.
 *
 * Source: Redis 7.0 sentinel.c, sentinelGetLeader, sentinelSelectSlave and sentinelStartFailoverIfNeeded, for what a
 * failover needs.
 */
import { type Bytes, promotesWhenFull, said } from '../../../engine/index.ts';
import { type Phrase, type Wording, allOf, phrase } from '../../text/phrase.ts';
import type { Topology } from '../../topology/topology.ts';
import type { FinalState } from '../check.ts';
import { sentinelTimeoutOf } from '../../topology/topology.ts';
import type { NodeView } from '../views/nodeView.ts';
import { type SentinelView, believedPrimary, watchedNames } from '../views/sentinelView.ts';
import { LISTS_CHECK } from '../checkRows.ts';
import { whyNotInStep } from '../invariants/convergence.ts';
import { whyNotEligible } from './eligible.ts';
import { type StalledWorld, clockWentBack } from './stalledWorld.ts';
import { versionOf } from './versionExcuse.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/**
 * Living sentinels can agree without a majority, so `sentinels-agree` is excused only by two primaries with the same
 * configuration epoch.
 */
export const sentinelExcuse = (check: string, world: StalledWorld, state: FinalState): Wording | null => {
  const reset = resetAsLeader(state) ?? failsOverBlindly(world, state);
  if (reset !== null) return reset;
  const divided = check === 'sentinels-agree' || check === 'service-restored' ? dividedEpoch(world, state) : null;
  if (divided !== null || check === 'sentinels-agree') return divided;
  const few = tooFew(world, state);
  const names = watchedNames(state.sentinels);
  if (names.length === 0) return few;
  const proofs = names.map((name) => lostPrimary(world, state, name, few)).filter((proof) => proof !== null);
  return proofs.length === 0 ? null : allOf(proofs);
};

/**
 * A leader takes the epoch of its failover at the promotion, and the new address only at the end. If it is reset in
 * between, it keeps the old address under the new epoch, and no hello changes that. Source: sentinelResetMaster.
 */
const resetAsLeader = ({ sentinels }: FinalState): Phrase | null => {
  for (const { name: node, watched } of sentinels)
    for (const { resetEpoch, configEpoch, primary } of watched.values())
      if (resetEpoch === configEpoch) return phrase('stall.resetAsLeader', { node, primary: String(primary) });
  return null;
};

/**
 * A sentinel resolves a name when it adds the node, and keeps the address while something answers there. So it
 * watches the wrong node if the name led there at that moment, and hears nothing of the right one or its replicas.
 */
export const misledByName = (
  check: string,
  { strikes }: StalledWorld,
  { views, serving }: FinalState,
): Wording | null => {
  const isOfLists = check === LISTS_CHECK;
  const strays = isOfLists ? views : views.filter((view) => whyNotInStep(serving, view) !== null);
  const proofs = strays.flatMap(({ name: node }) => {
    const lie = strikes.find(
      ({ entry, targets = [] }) =>
        entry.do === 'wrongName' && entry.with?.['name'] === node && targets.some((target) => target !== node),
    );
    return lie === undefined ? [] : [phrase('stall.misled', { node, other: lie.resolved ?? '' })];
  });
  return proofs.length > 0 && (isOfLists || proofs.length === strays.length) ? allOf(proofs) : null;
};

/**
 * Living sentinels believe in two different primaries with the same configuration epoch, and only a greater epoch would
 * change that. Redis can get there with one leader per epoch: leader A waits for its replicas when it hears of a newer
 * failover back to the primary that A is replacing. The address is the one that A has, so A takes over the epoch only;
 * at failover-timeout it switches to its own choice, under that epoch. Real double votes and double leaders are found
 * by other checks. Source: sentinelProcessHelloMessage, sentinelFailoverDetectEnd.
 */
const dividedEpoch = ({ defects }: StalledWorld, { sentinels }: FinalState): Wording | null => {
  const living = sentinels.filter((view) => view.isAlive);
  for (const name of watchedNames(sentinels)) {
    const beliefs = living.flatMap((view) => {
      const watched = view.watched.get(name);
      return watched === undefined ? [] : [{ view, primary: watched.primary, epoch: watched.configEpoch }];
    });
    const newest = Math.max(...beliefs.map(({ epoch }) => epoch));
    const claims = beliefs.filter(({ epoch }) => epoch === newest);
    const other = claims.find(({ primary }) => primary !== claims[0]?.primary);
    if (other !== undefined && claims[0] !== undefined) {
      const proof = phrase('stall.dividedEpoch', {
        first: claims[0].view.name,
        firstPrimary: String(claims[0].primary),
        name,
        second: other.view.name,
        secondPrimary: String(other.primary),
        epoch: newest,
      });
      // Without any failover, it is their configurations that disagree.
      return newest === 0 ? proof : defects.excuse('dividedEpoch', other.view.process, proof);
    }
  }
  return null;
};

/** Proves that the primary of a name is gone for good and that nobody could replace it; null: it does not hold. */
const lostPrimary = (world: StalledWorld, state: FinalState, name: Bytes, few: Wording | null): Wording | null => {
  const place = believedPrimary(state.sentinels, name);
  if (place === null) return null;
  const primary = world.find(place);
  const gone = primary === null ? phrase('stall.nobodyThere', { place, name }) : goneForGood(world, primary);
  if (gone === null) return null;
  const because =
    few ??
    tilted(world, state) ??
    nobodyEligible(world, state, name, primary) ??
    tooFull(world, state) ??
    triedBefore(world, state, name) ??
    stillFailingOver(world, state, name);
  return because === null ? null : allOf([gone, because]);
};

const goneForGood = (world: StalledWorld, primary: NodeView): Phrase | null => {
  const dead = world.deadForGood(primary.process);
  if (dead !== null) return dead;
  return primary.isAlive && primary.role === 'replica' ? phrase('stall.isReplica', { node: primary.name }) : null;
};

const quorumOf = ({ processes }: Topology): number => {
  const monitor = processes
    .flatMap(({ directives }) => directives)
    .find((words) => words[0] === 'sentinel' && words[1] === 'monitor');
  return Number(monitor?.[5] ?? 1);
};

const tooFew = (world: StalledWorld, { sentinels }: FinalState): Phrase | null => {
  const dead = sentinels.flatMap((view) => world.deadForGood(view.process) ?? []);
  return tooFewLeft(sentinels, sentinels.length - dead.length, dead, world);
};

/** An election needs a majority of all known sentinels, and at least the quorum. */
const tooFewLeft = (
  sentinels: readonly SentinelView[],
  able: number,
  why: readonly Phrase[],
  { topology }: StalledWorld,
): Phrase | null => {
  const counts = sentinels.flatMap(({ watched }) => [...watched.values()].map(({ known }) => known));
  const absent = counts.length === 0 ? 0 : Math.max(0, Math.min(...counts) - sentinels.length);
  const all = sentinels.length + absent;
  const needed = Math.max(Math.floor(all / 2) + 1, quorumOf(topology));
  const reasons =
    absent === 0 ? why : [...why, said`${absent} known {0|sentinel no longer exists|sentinels no longer exist}`];
  return able >= needed ? null : phrase('stall.fewSentinels', { left: able, all, needed, why: allOf(reasons, 'list') });
};

/**
 * A sentinel whose clock is behind its last pings sends none, and finds each new primary down. With a quorum of 1, it
 * leads one failover after another.
 */
const failsOverBlindly = (world: StalledWorld, { sentinels }: FinalState): Phrase | null => {
  const leadsLate = ({ watched }: SentinelView): boolean =>
    [...watched.values()].some(
      ({ vote, votedAt, ledEpoch }) => ledEpoch === vote?.epoch && votedAt > (world.nowMs - RECENT_MS) * MICROS_PER_MS,
    );
  return (
    sentinels
      .filter(leadsLate)
      .map((view) => clockWentBack(world, view))
      .find((why) => why !== null) ?? null
  );
};

/** A former primary is made a replica within this time of a failover. */
const RECENT_MS = 20_000;

/** A sentinel does nothing in TILT mode, and none of its timeouts ends while its clock is behind its last pings. */
const tilted = (world: StalledWorld, { sentinels }: FinalState): Phrase | null => {
  const idle = (view: SentinelView): Phrase | null =>
    view.isTilted ? phrase('stall.tilt', { node: view.name }) : clockWentBack(world, view);
  const able = sentinels.filter((view) => view.isAlive && idle(view) === null);
  const why = sentinels
    .filter((view) => !able.includes(view))
    .map((view) => world.deadForGood(view.process) ?? idle(view));
  return why.includes(null)
    ? null
    : tooFewLeft(
        sentinels,
        able.length,
        why.filter((one) => one !== null),
        world,
      );
};

const nobodyEligible = (
  world: StalledWorld,
  { views, sentinels }: FinalState,
  name: Bytes,
  primary: NodeView | null,
): Phrase | null => {
  const living = sentinels.filter((view) => view.isAlive);
  const why = views.filter((view) => view !== primary).map((view) => whyNotEligible(world, living, name, view));
  if (why.includes(null)) return null;
  return why.length === 0
    ? phrase('stall.noReplica')
    : phrase('stall.noneEligible', {
        why: allOf(
          why.filter((one) => one !== null),
          'list',
        ),
      });
};

/** Sentinels choose by priority and data, and so the same replica each time, whatever it answers. */
const tooFull = (world: StalledWorld, { views }: FinalState): Phrase | null => {
  const full = views.find(
    (view) =>
      view.isAlive && view.role === 'replica' && view.lacksSomething && !promotesWhenFull(versionOf(world, view)),
  );
  return full === undefined ? null : phrase('stall.full', { node: full.name });
};

/** Whoever has voted begins no failover for twice the failover-timeout. */
const triedBefore = ({ topology, nowMs }: StalledWorld, { sentinels }: FinalState, name: Bytes): Phrase | null => {
  const waitsMs = 2 * sentinelTimeoutOf(topology, 'failover-timeout', name);
  const votes = sentinels
    .filter(({ isAlive }) => isAlive)
    .map(({ watched }) => (watched.get(name)?.votedAt ?? -Infinity) / MICROS_PER_MS);
  return votes.length === 0 || votes.some((at) => nowMs - at > waitsMs)
    ? null
    : phrase('stall.triedBefore', { at: Math.floor(Math.max(...votes)) / 1000, seconds: waitsMs / 1000 });
};

/** The leader waits for the replica that it has promoted, and meanwhile neither starts a failover nor votes in one. */
const stillFailingOver = ({ defects }: StalledWorld, { sentinels }: FinalState, name: Bytes): Wording | null => {
  const place = believedPrimary(sentinels, name);
  const leader = sentinels.find(({ watched }) => {
    const { isFailingOver = false, ledEpoch, configEpoch, primary } = watched.get(name) ?? {};
    return isFailingOver && ledEpoch === configEpoch && primary === place;
  });
  return leader === undefined
    ? null
    : defects.excuse('failoverNeverEnds', leader.process, phrase('stall.failingOver', { node: leader.name }));
};
