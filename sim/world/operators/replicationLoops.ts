/**
 * The reconcile loops of OT-CONTAINER-KIT's RedisReplication and RedisSentinel. The operator never promotes a replica:
 * every server starts as a primary, and the operator makes all but one of them replicas.
 *
 * What a pass of a RedisReplication does depends on what the operator finds:
 *
 * - The resource has embedded sentinels, and any pod is not ready: it does nothing.
 * - A server's pod is not ready: it only updates the role labels.
 * - Several servers are primaries: it keeps the first one that has a connected replica.
 * - All servers are primaries: it keeps the primary recorded in the resource's status, even if that server is empty. If
 *   none is recorded, it keeps the server with the highest replication offset.
 * - The only primary has no replicas, and there are no embedded sentinels: it attaches all other servers to it.
 *
 * A RedisSentinel is not reconciled periodically. After a change of its pods or of the RedisReplication, the operator
 * waits for the servers, and then resets every sentinel.
 *
 * Source, read for its behaviour and not run: OT-CONTAINER-KIT/redis-operator at 5dd04e17, the controllers
 * `redisreplication` and `redissentinel`, `common/redis` and `k8sutils/redis.go`.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import type { AdminScript } from '../client/cluster/clusterAdmin.ts';
import type { ReplicationInfo } from '../client/replicationInfo.ts';
import { RECONCILE_EVERY_MS } from '../../model/topology/kubeOperator.ts';
import { type ListedPod, type Loop, type ManagedResource, type PassEnd, attempt, infoOf } from './pass.ts';
import { applySettings, countsOf, monitor, reset, wrongCount } from './sentinelActions.ts';

const SENTINEL_POLL_MS = 10_000;
const AFTER_FAILED_LINK_MS = 60_000;

interface ObservedServer extends ReplicationInfo {
  readonly pod: ListedPod;
}

/** Reads INFO replication from every data node whose pod is ready. */
function* rolesOf(managed: ManagedResource): AdminScript<readonly ObservedServer[]> {
  const seen: ObservedServer[] = [];
  for (const pod of managed.list('redis')) if (pod.isReady) seen.push({ pod, ...(yield* infoOf(pod)) });
  return seen;
}

/** Returns the only primary, or else the first primary with a connected replica. */
const evidentPrimary = (seen: readonly ObservedServer[]): ListedPod | undefined => {
  const primaries = seen.filter(({ isPrimary }) => isPrimary);
  return (primaries.length === 1 ? primaries[0] : primaries.find(({ replicas }) => replicas.length > 0))?.pod;
};

/** Creates the reconcile loop of a RedisReplication resource. */
export const replicationLoop = (managed: ManagedResource): Loop => ({
  *pass() {
    const isEmbedded = managed.operator.resource === 'RedisReplication' && managed.sizeOf('sentinel') > 0;
    const unready = isEmbedded ? managed.whyNotReady('sentinel', 'redis') : undefined;
    if (unready !== undefined) return { afterMs: RECONCILE_EVERY_MS, waits: unready };
    if (managed.whyNotReady('redis') === undefined) yield* managed.configure(managed.list('redis'));
    const seen = yield* rolesOf(managed);
    const primary = evidentPrimary(seen) ?? chosenPrimary(managed, seen);
    const waits = whyNoLinks(managed, seen, primary);
    if (
      waits === undefined &&
      primary !== undefined &&
      (yield* attempt(link(managed, seen, primary, isEmbedded))) !== true
    )
      return { afterMs: AFTER_FAILED_LINK_MS, waits: said`a server could not be attached to ${primary.name}` };
    if (isEmbedded && primary !== undefined)
      for (const sentinel of managed.list('sentinel')) yield* attempt(healSentinel(managed, sentinel, primary));
    const end = yield* updateStatus(managed);
    return { ...end, waits: waits ?? end.waits };
  },
});

/**
 * Chooses a primary when all servers are primaries: the recorded primary, or else the server with the highest offset.
 */
const chosenPrimary = (managed: ManagedResource, seen: readonly ObservedServer[]): ListedPod | undefined =>
  seen.length < managed.sizeOf('redis') || seen.some(({ isPrimary }) => !isPrimary)
    ? undefined
    : (
        seen.find(({ pod }) => pod.name === managed.recordedPrimary) ??
        seen.find(({ offset }) => seen.every((other) => other.offset <= offset))
      )?.pod;

const whyNoLinks = (
  managed: ManagedResource,
  seen: readonly ObservedServer[],
  primary: ListedPod | undefined,
): Said | undefined => {
  const missing = managed.list('redis').find(({ name }) => seen.every(({ pod }) => pod.name !== name));
  if (missing !== undefined) return said`${missing.name} is not ready`;
  if (primary !== undefined) return undefined;
  return seen.some(({ isPrimary }) => isPrimary)
    ? said`several servers are primaries, and none of them has a connected replica`
    : said`there is no primary, and it never promotes a replica`;
};

function* link(
  managed: ManagedResource,
  seen: readonly ObservedServer[],
  primary: ListedPod,
  isEmbedded: boolean,
): AdminScript<true> {
  const others = seen.filter(({ pod }) => pod !== primary);
  const rivals = others.filter(({ isPrimary }) => isPrimary);
  const isAlone = !isEmbedded && seen.some(({ pod, replicas }) => pod === primary && replicas.length === 0);
  for (const { pod } of rivals.length === 0 && isAlone ? others : rivals) yield* managed.attach(pod, primary);
  return true;
}

function* healSentinel(managed: ManagedResource, sentinel: ListedPod, primary: ListedPod): AdminScript<void> {
  yield* monitor(managed, sentinel, primary);
  yield* applySettings(sentinel);
  const counts = yield* countsOf(sentinel);
  const why = wrongCount(managed, counts, 'replicas') ?? wrongCount(managed, counts, 'sentinels');
  if (why !== undefined) yield* reset(managed, sentinel, why);
}

/** Updates the resource's status and the role labels. A changed status triggers the next pass immediately. */
function* updateStatus(managed: ManagedResource): AdminScript<PassEnd> {
  const seen = yield* rolesOf(managed);
  const before = managed.recordedPrimary;
  managed.recordedPrimary = evidentPrimary(seen)?.name ?? '';
  for (const { pod, isPrimary } of seen) yield* managed.label(pod, isPrimary);
  const address = evidentPrimary(seen)?.address;
  const stray = seen.find(({ primaryHost }) => primaryHost !== null && primaryHost !== address);
  return {
    afterMs: managed.recordedPrimary === before ? RECONCILE_EVERY_MS : 0,
    waits: stray && said`${stray.pod.name} does not replicate from the primary, which it does not repair`,
  };
}

/** Creates the reconcile loop of a RedisSentinel resource. */
export const sentinelLoop = (managed: ManagedResource): Loop => ({
  isIdleAtFirst: true,
  // A rolling update of the servers begins with a change of their resource.
  watches: () =>
    [
      managed.recordedPrimary,
      managed.list('redis').some(({ isOutdated }) => isOutdated),
      managed.statusOf('sentinel'),
    ].join(),
  *pass() {
    const unready = managed.whyNotReady('redis');
    if (unready !== undefined) return { afterMs: SENTINEL_POLL_MS, waits: unready };
    const primaries = ((yield* attempt(rolesOf(managed))) ?? []).filter(({ isPrimary }) => isPrimary);
    if (primaries.length === 0)
      return { afterMs: SENTINEL_POLL_MS, waits: said`no server reports that it is a primary` };
    const primary = primaries.find(({ replicas }) => replicas.length > 0 || managed.sizeOf('redis') === 1)?.pod;
    const sentinels = managed.list('sentinel');
    for (const sentinel of sentinels) yield* monitor(managed, sentinel, primary);
    for (const sentinel of sentinels) yield* applySettings(sentinel);
    for (const sentinel of sentinels) yield* reset(managed, sentinel, said`every pass of a RedisSentinel does so`);
    return { afterMs: Infinity };
  },
});
