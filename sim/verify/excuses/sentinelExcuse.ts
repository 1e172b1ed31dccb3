/**
 * Proves why sentinels could not restore service. The reasons are: too few sentinels remain, the remaining ones are in
 * TILT, no replica can be promoted, the chosen replica is out of memory, or the sentinels must wait after a recent
 * failover attempt. The primary must also be unable to recover automatically, since otherwise no failover was needed.
 *
 * Source: Redis 7.0 sentinel.c, sentinelGetLeader, sentinelSelectSlave and sentinelStartFailoverIfNeeded, for what a
 * failover needs.
 */
import { type Bytes, promotesWhenFull, said } from '../../../engine/index.ts';
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import type { Topology } from '../../model/topology/topology.ts';
import type { FinalState } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import { type SentinelView, primaryReportedBy, watchedNames } from '../views/sentinelView.ts';
import { LISTS_CHECK } from '../checkRows.ts';
import { whyNotInSync } from '../invariants/convergence.ts';
import { whyNotEligible } from './eligible.ts';
import { type StalledWorld, clockWentBack } from './stalledWorld.ts';
import { versionOf } from './versionExcuse.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/**
 * Returns why a Sentinel deployment's violation of `check` was unavoidable, or null. Running sentinels can agree
 * without a majority, so a lost primary never justifies a violation of `sentinels-agree`.
 */
export const sentinelExcuse = (check: string, world: StalledWorld, state: FinalState): Wording | null => {
  const reset = resetAsLeader(state) ?? failsOverBlindly(world, state);
  if (reset !== null) return reset;
  const divided = check === 'sentinels-agree' || check === 'service-restored' ? dividedEpoch(world, state) : null;
  if (divided !== null || check === 'sentinels-agree') return divided;
  const names = watchedNames(state.sentinels);
  if (names.length === 0) return tooFew(world, state, null);
  const proofs = names.map((name) => lostPrimary(world, state, name)).filter((proof) => proof !== null);
  return proofs.length === 0 ? null : joinMessages(proofs);
};

/**
 * Explains sentinels that disagree because SENTINEL RESET interrupted the leader's failover. A leader adopts the new
 * epoch when the replica is promoted, but the new primary's address only when the failover ends. A reset in between
 * leaves the old address under the new epoch, which no hello message corrects. Source: sentinelResetMaster.
 */
const resetAsLeader = ({ sentinels }: FinalState): Phrase | null => {
  for (const { name: node, watched } of sentinels)
    for (const { resetEpoch, configEpoch, primary } of watched.values())
      if (resetEpoch === configEpoch) return phrase('stall.resetAsLeader', { node, primary: String(primary) });
  return null;
};

/**
 * Explains a node that sentinels lost through a wrong DNS reply. A sentinel resolves a node's name when it adds the
 * node, and keeps that address as long as a server responds there. After a wrong reply, it therefore monitors the wrong
 * node, and misses the right node and its replicas.
 */
export const misledByDns = (
  check: string,
  { strikes }: StalledWorld,
  { views, serving }: FinalState,
): Wording | null => {
  const isOfLists = check === LISTS_CHECK;
  const strays = isOfLists ? views : views.filter((view) => whyNotInSync(serving, view) !== null);
  const proofs = strays.flatMap(({ name: node }) => {
    const lie = strikes.find(
      ({ entry, targets = [] }) =>
        entry.do === 'wrongName' && entry.with?.['name'] === node && targets.some((target) => target !== node),
    );
    return lie === undefined ? [] : [phrase('stall.misled', { node, other: lie.resolved ?? '' })];
  });
  return proofs.length > 0 && (isOfLists || proofs.length === strays.length) ? joinMessages(proofs) : null;
};

/**
 * Explains running sentinels that report two different primaries with the same config epoch. Only a higher epoch would
 * resolve that. Redis can reach this state even with one leader per epoch:
 * 1. Leader A has promoted a replica, and is waiting for the other replicas to be reconfigured.
 * 2. A learns of a newer failover back to the primary that A is replacing.
 * 3. A still has that primary's address, so it adopts only the newer epoch.
 * 4. At `failover-timeout`, A switches to the replica that it promoted, but keeps the newer epoch.
 *
 * Other invariants detect real double votes and double leaders.
 * Source: sentinelProcessHelloMessage, sentinelFailoverDetectEnd.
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
      // Epoch 0 means that no failover happened, so the sentinels' configurations disagree and no defect is involved.
      return newest === 0 ? proof : defects.excuse('dividedEpoch', other.view.process, proof);
    }
  }
  return null;
};

/** Returns proof that a monitored primary is permanently gone and cannot be replaced, or null if there is none. */
const lostPrimary = (world: StalledWorld, state: FinalState, name: Bytes): Wording | null => {
  const place = primaryReportedBy(state.sentinels, name);
  if (place === null) return null;
  const primary = world.find(place);
  const gone = primary === null ? phrase('stall.nobodyThere', { place, name }) : whyPermanentlyGone(world, primary);
  if (gone === null) return null;
  const because =
    tooFew(world, state, name) ??
    tilted(world, state, name) ??
    noEligibleReplica(world, state, name, primary) ??
    tooFull(world, state) ??
    triedBefore(world, state, name) ??
    stillFailingOver(world, state, name);
  return because === null ? null : joinMessages([gone, because]);
};

const whyPermanentlyGone = (world: StalledWorld, primary: NodeView): Phrase | null => {
  const dead = world.whyPermanentlyDown(primary.process);
  if (dead !== null) return dead;
  return primary.isAlive && primary.role === 'replica' ? phrase('stall.isReplica', { node: primary.name }) : null;
};

/** Returns the configured quorum of the primary `name`, or of the first primary if `name` is null. */
const configuredQuorum = ({ processes }: Topology, name: Bytes | null): number => {
  const monitor = processes
    .flatMap(({ directives }) => directives)
    .find((words) => words[0] === 'sentinel' && words[1] === 'monitor' && (name ?? words[2]) === words[2]);
  return Number(monitor?.[5] ?? 1);
};

/**
 * Returns the quorum that a failover needs. Each sentinel applies its own, and one leader is enough, so the lowest
 * quorum among the sentinels that are `able` to lead counts.
 */
const quorumOf = ({ topology }: StalledWorld, able: readonly SentinelView[], name: Bytes | null): number => {
  const quorums = able.flatMap(({ settings }) => settings.quorum(name) ?? []);
  return quorums.length === 0 ? configuredQuorum(topology, name) : Math.min(...quorums);
};

const tooFew = (world: StalledWorld, { sentinels }: FinalState, name: Bytes | null): Phrase | null => {
  const dead = sentinels.flatMap((view) => world.whyPermanentlyDown(view.process) ?? []);
  const able = sentinels.filter((view) => world.whyPermanentlyDown(view.process) === null);
  return tooFewLeft(sentinels, able.length, dead, quorumOf(world, able, name));
};

/**
 * Returns a reason if too few sentinels can vote. An election needs the quorum and a majority of all known sentinels.
 */
const tooFewLeft = (
  sentinels: readonly SentinelView[],
  able: number,
  why: readonly Phrase[],
  quorum: number,
): Phrase | null => {
  const counts = sentinels.flatMap(({ watched }) => [...watched.values()].map(({ known }) => known));
  const absent = counts.length === 0 ? 0 : Math.max(0, Math.min(...counts) - sentinels.length);
  const all = sentinels.length + absent;
  const needed = Math.max(Math.floor(all / 2) + 1, quorum);
  const reasons =
    absent === 0 ? why : [...why, said`${absent} known {0|sentinel no longer exists|sentinels no longer exist}`];
  return able >= needed
    ? null
    : phrase('stall.fewSentinels', { left: able, all, needed, why: joinMessages(reasons, 'list') });
};

/**
 * Explains endless failovers after a sentinel's clock was set back. Its last pings then seem to lie in the future, so
 * it sends no more, gets no replies, and marks each new primary down. With a quorum of 1, it leads one failover after
 * another.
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

/** How long a failover counts as recent: sentinels need up to this time to turn the old primary into a replica. */
const RECENT_MS = 20_000;

/** Returns a reason if too few sentinels can act. A sentinel cannot act if it is in TILT or its clock was set back. */
const tilted = (world: StalledWorld, { sentinels }: FinalState, name: Bytes): Phrase | null => {
  const idle = (view: SentinelView): Phrase | null =>
    view.isTilted ? phrase('stall.tilt', { node: view.name }) : clockWentBack(world, view);
  const able = sentinels.filter((view) => view.isAlive && idle(view) === null);
  const why = sentinels
    .filter((view) => !able.includes(view))
    .map((view) => world.whyPermanentlyDown(view.process) ?? idle(view));
  return why.includes(null)
    ? null
    : tooFewLeft(
        sentinels,
        able.length,
        why.filter((candidate) => candidate !== null),
        quorumOf(world, able, name),
      );
};

const noEligibleReplica = (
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
        why: joinMessages(
          why.filter((candidate) => candidate !== null),
          'list',
        ),
      });
};

/**
 * Returns a reason if a replica is too full to be promoted. Sentinels select by priority and offset, so they keep
 * choosing the same replica despite its errors.
 */
const tooFull = (world: StalledWorld, { views }: FinalState): Phrase | null => {
  const full = views.find(
    (view) =>
      view.isAlive && view.role === 'replica' && view.lacksSomething && !promotesWhenFull(versionOf(world, view)),
  );
  return full === undefined ? null : phrase('stall.full', { node: full.name });
};

/**
 * Returns a reason if all sentinels that can reach their quorum voted recently. A voter starts no failover for twice
 * its `failover-timeout`.
 */
const triedBefore = ({ topology, nowMs }: StalledWorld, { sentinels }: FinalState, name: Bytes): Phrase | null => {
  const living = sentinels.filter(({ isAlive }) => isAlive);
  const votes = living
    .filter(({ settings }) => (settings.quorum(name) ?? 0) <= living.length)
    .map(({ watched, settings }) => ({
      atMs: (watched.get(name)?.votedAt ?? -Infinity) / MICROS_PER_MS,
      waitsMs: 2 * settings.timeoutMs(topology, 'failover-timeout', name),
    }));
  return votes.length === 0 || votes.some(({ atMs, waitsMs }) => nowMs - atMs > waitsMs)
    ? null
    : phrase('stall.triedBefore', {
        at: Math.floor(Math.max(...votes.map(({ atMs }) => atMs))) / 1000,
        seconds: Math.min(...votes.map(({ waitsMs }) => waitsMs)) / 1000,
      });
};

/**
 * Returns a reason if the leader is still waiting for its promoted replica, and so neither starts a failover nor votes.
 */
const stillFailingOver = ({ defects }: StalledWorld, { sentinels }: FinalState, name: Bytes): Wording | null => {
  const place = primaryReportedBy(sentinels, name);
  const leader = sentinels.find(({ watched }) => {
    const { isFailingOver = false, ledEpoch, configEpoch, primary } = watched.get(name) ?? {};
    return isFailingOver && ledEpoch === configEpoch && primary === place;
  });
  return leader === undefined
    ? null
    : defects.excuse('failoverNeverEnds', leader.process, phrase('stall.failingOver', { node: leader.name }));
};
