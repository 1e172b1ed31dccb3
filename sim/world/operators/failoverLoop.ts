/**
 * The reconcile loop of a RedisFailover. Every 30 s:
 *
 * 1. It stops if a pod is pending or terminating, or if several servers are primaries.
 * 2. If there is no primary and the sentinels cannot elect one, it promotes the oldest pod, regardless of its data.
 * 3. It sets the role labels, attaches the replicas and applies the settings.
 * 4. If all replicas are in sync, it deletes one outdated pod, the primary last.
 * 5. It points the sentinels at the primary, and resets those that count the wrong number of replicas or sentinels.
 *
 * Source, read for its behaviour and not run: spotahome/redis-operator at 632aa3da, `checker.go`, `service/check.go`
 * and `service/heal.go`.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import type { AdminScript } from '../client/cluster/clusterAdmin.ts';
import { LOOPBACK } from '../net/netStack.ts';
import { RECONCILE_EVERY_MS } from '../../model/topology/kubeOperator.ts';
import { type ListedPod, type Loop, type ManagedResource, PassError, attempt, infoOf, send } from './pass.ts';
import { applySettings, countsOf, monitor, primaryNameOf, reset, wrongCount } from './sentinelActions.ts';

/** Creates the reconcile loop of spotahome's RedisFailover operator. */
export const failoverLoop = (managed: ManagedResource): Loop => ({
  hasFixedRate: true,
  *pass() {
    return { afterMs: RECONCILE_EVERY_MS, waits: yield* heal(managed) };
  },
});

/** Runs one reconcile pass. Returns the reason if it stopped early. */
function* heal(managed: ManagedResource): AdminScript<Said | undefined> {
  const nodes = managed.list('redis');
  const sentinels = managed.list('sentinel');
  const away = [...nodes, ...sentinels].find(({ phase }) => phase !== 'running');
  if (away !== undefined)
    return away.phase === 'pending' ? said`${away.name} is pending` : said`${away.name} is terminating`;
  if ((yield* primariesAmong(nodes)).length === 0) {
    const why = yield* reasonToPromote(nodes, sentinels);
    if (why === undefined) return said`there is no primary, and it leaves the election to the sentinels`;
    yield* promoteOldest(managed, nodes, why);
  }
  const [primary, other] = yield* primariesAmong(nodes);
  if (primary === undefined) return said`no server reports that it is a primary`;
  if (other !== undefined) return said`both ${primary.name} and ${other.name} are primaries`;
  const wereAttached = (yield* attempt(allReplicateFrom(managed, nodes, primary))) === true;
  if (!wereAttached) yield* attachAll(managed, nodes, primary);
  // The operator always sets replica-priority, so a server that does not reply ends the pass here.
  for (const pod of nodes) yield* send(pod, 'PING');
  yield* managed.configure(nodes);
  // Skip the update if replicas were just attached: with a real dataset, their full sync would still be running.
  if (wereAttached) yield* deleteOutdated(managed, nodes, primary);
  yield* healSentinels(managed, sentinels, primary);
  return undefined;
}

function* primariesAmong(nodes: readonly ListedPod[]): AdminScript<readonly ListedPod[]> {
  const primaries: ListedPod[] = [];
  for (const pod of nodes) if ((yield* attempt(infoOf(pod)))?.isPrimary === true) primaries.push(pod);
  return primaries;
}

/** Returns why the operator must choose a primary itself, or undefined if it leaves that to the sentinels. */
function* reasonToPromote(nodes: readonly ListedPod[], sentinels: readonly ListedPod[]): AdminScript<Said | undefined> {
  if (nodes.length === 1) return said`the only pod`;
  let failing = 0;
  for (const sentinel of sentinels)
    if ((yield* attempt(send(sentinel, 'SENTINEL', 'CKQUORUM', primaryNameOf(sentinel)))) === undefined) failing++;
  if (failing > sentinels.length / 2) return said`the oldest reachable pod, because the sentinels had no quorum`;
  let restarted = 0;
  for (const pod of nodes) if ((yield* infoOf(pod)).primaryHost === LOOPBACK) restarted++;
  return restarted === nodes.length ? said`the oldest reachable pod, because all servers had restarted` : undefined;
}

function* promoteOldest(managed: ManagedResource, nodes: readonly ListedPod[], why: Said): AdminScript<void> {
  const byAge = [...nodes].sort(
    (left, right) => left.createdAt - right.createdAt || nodes.indexOf(left) - nodes.indexOf(right),
  );
  let primary: ListedPod | undefined;
  for (const pod of byAge) {
    if (primary !== undefined) {
      yield* attempt(managed.attach(pod, primary));
      yield* managed.label(pod, false);
    } else if ((yield* attempt(promoteAndLabel(managed, pod, why))) === true) primary = pod;
  }
  if (primary === undefined) throw new PassError(said`no server could be promoted`);
}

function* promoteAndLabel(managed: ManagedResource, pod: ListedPod, why: Said): AdminScript<true> {
  yield* managed.promote(pod, why);
  yield* managed.label(pod, true);
  return true;
}

/**
 * Returns whether every replica replicates from `primary`. Also sets each pod's role label, but stops after the first
 * pod that replicates from another address.
 */
function* allReplicateFrom(
  managed: ManagedResource,
  nodes: readonly ListedPod[],
  primary: ListedPod,
): AdminScript<boolean> {
  for (const pod of nodes) {
    yield* managed.label(pod, pod === primary);
    if (((yield* infoOf(pod)).primaryHost ?? primary.address) !== primary.address) return false;
  }
  return true;
}

function* attachAll(managed: ManagedResource, nodes: readonly ListedPod[], primary: ListedPod): AdminScript<void> {
  for (const pod of nodes) {
    if (!(yield* infoOf(primary)).isPrimary) return;
    if (pod === primary) continue;
    yield* managed.attach(pod, primary);
    yield* managed.label(pod, false);
  }
}

function* deleteOutdated(managed: ManagedResource, nodes: readonly ListedPod[], primary: ListedPod): AdminScript<void> {
  const replicas = nodes.filter((pod) => pod !== primary);
  for (const pod of replicas) if (!(yield* infoOf(pod)).isLinkUp) return;
  const pod = [...replicas, primary].find(({ isOutdated }) => isOutdated);
  if (pod === undefined || !managed.pods.replaceOutdated(pod.process.machine)) return;
  const what =
    pod === primary ? said`deleted ${pod.name}, the primary, to update it` : said`deleted ${pod.name} to update it`;
  yield* managed.recordAction('delete', pod, what);
}

function* healSentinels(
  managed: ManagedResource,
  sentinels: readonly ListedPod[],
  primary: ListedPod,
): AdminScript<void> {
  for (const sentinel of sentinels) yield* monitor(managed, sentinel, primary);
  for (const counted of ['sentinels', 'replicas'] as const) {
    for (const sentinel of sentinels) {
      const counts = yield* countsOf(sentinel);
      const why = counts.isPrimaryUp ? wrongCount(managed, counts, counted) : said`it reported the primary as down`;
      if (why !== undefined) yield* reset(managed, sentinel, why);
    }
  }
  for (const sentinel of sentinels) yield* applySettings(sentinel);
}
