/**
 * The reconcile loop of OT-CONTAINER-KIT's RedisCluster. A pass runs every 10 s, and when a pod changes. If all pods
 * are ready, the operator reads CLUSTER NODES from the first pod. It sends CLUSTER MEET with the current pod address of
 * each failed node, and sends CLUSTER REPLICATE to replicas that have failed or lost their link. It never sends CLUSTER
 * FORGET. Once a pod has rejoined with a new ID, the cluster therefore lists more nodes than there are pods, and the
 * operator does nothing more.
 *
 * Source, read for its behaviour and not run: OT-CONTAINER-KIT/redis-operator at 5dd04e17, the controller
 * `rediscluster` and `k8sutils/redis.go`.
 */
import { said } from '../../../engine/core/said.ts';
import { type AdminScript, sleepFor, textOf } from '../client/cluster/clusterAdmin.ts';
import { type ClusterNodeInfo, readMembers } from '../client/cluster/clusterMembers.ts';
import { parseServerName } from '../client/redisClient.ts';
import {
  type ListedPod,
  type Loop,
  type ManagedResource,
  type PassEnd,
  PassError,
  attempt,
  infoOf,
  send,
} from './pass.ts';

const EVERY_MS = 10_000;
const AFTER_WRONG_COUNT_MS = 60_000;
const AFTER_MEETING_MS = 30_000;
const AFTER_REPLICATE_MS = 15_000;
/** The pauses before each check of whether the failed nodes are back. */
const RECHECKS_MS: readonly number[] = [0, 5000, 10_000];

/** Creates the reconcile loop of a RedisCluster resource. */
export const clusterLoop = (managed: ManagedResource): Loop => ({
  watches: () => managed.statusOf('redis'),
  *pass() {
    const pods = managed.list('redis');
    const [first] = pods;
    const unready = managed.whyNotReady('redis');
    if (first === undefined || unready !== undefined) return { afterMs: EVERY_MS, waits: unready };
    const members = (yield* attempt(membersOf(first))) ?? [];
    if (members.length !== pods.length) {
      const waits = said`${first.name} lists ${members.length} {1|node|nodes} instead of ${pods.length}`;
      return { afterMs: AFTER_WRONG_COUNT_MS, waits };
    }
    const failed = members.filter(({ isFailing }) => isFailing);
    for (const member of failed) yield* attempt(meet(managed, first, member));
    const left = failed.length === 0 ? 0 : yield* stillFailed(first);
    if (failed.length > 0 && left === 0) return { afterMs: AFTER_MEETING_MS };
    if (left >= pods.length - 1)
      throw new PassError(said`${left} of ${pods.length} nodes have failed, so it asks for a manual repair`);
    const end = yield* relink(managed, first);
    return left === 0 ? end : { ...end, waits: said`${first.name} still lists ${left} failed {1|node|nodes}` };
  },
});

/** Reads a pod's CLUSTER NODES. Unlike redis-cli, the operator counts PFAIL as a failure. */
function* membersOf(first: ListedPod): AdminScript<readonly ClusterNodeInfo[]> {
  return readMembers(textOf(yield* send(first, 'CLUSTER', 'NODES')).replaceAll('fail?', 'fail'), first.place);
}

/**
 * Finds a cluster node's pod. The operator matches by the node's announced host name, so it finds no pod for servers
 * before Redis 7, which announce none.
 */
const podOf = (managed: ManagedResource, { place }: ClusterNodeInfo): ListedPod | undefined =>
  managed
    .list('redis')
    .find(({ addresses, spec }) => spec.version !== 'redis-6.2' && addresses.includes(parseServerName(place).host));

function* meet(managed: ManagedResource, first: ListedPod, member: ClusterNodeInfo): AdminScript<void> {
  const pod = podOf(managed, member);
  if (pod === undefined) return;
  yield* send(first, 'CLUSTER', 'MEET', pod.address, pod.spec.port);
  yield* managed.recordAction('meet', pod, said`introduced ${pod.name} to ${first.name} at its current address`);
  yield* replicate(managed, pod, member);
}

function* replicate(managed: ManagedResource, pod: ListedPod, { primaryId }: ClusterNodeInfo): AdminScript<boolean> {
  if (primaryId === null) return false;
  const at = pod.process.kernel.now;
  yield* send(pod, 'CLUSTER', 'REPLICATE', primaryId);
  yield* managed.recordAction('attach', pod, said`sent CLUSTER REPLICATE to ${pod.name}`, at);
  return true;
}

function* stillFailed(first: ListedPod): AdminScript<number> {
  let failed = 0;
  for (const pauseMs of RECHECKS_MS) {
    yield* sleepFor(pauseMs);
    failed = (yield* membersOf(first)).filter(({ isFailing }) => isFailing).length;
    if (failed === 0) break;
  }
  return failed;
}

function* relink(managed: ManagedResource, first: ListedPod): AdminScript<PassEnd> {
  let isRepaired = false;
  for (const member of yield* membersOf(first)) {
    const pod = member.isFailing || member.isPrimary ? undefined : podOf(managed, member);
    if (pod !== undefined && (yield* attempt(infoOf(pod)))?.isLinkUp === false)
      isRepaired = (yield* attempt(replicate(managed, pod, member))) === true || isRepaired;
  }
  if (!isRepaired) yield* managed.configure(managed.list('redis'));
  return { afterMs: isRepaired ? AFTER_REPLICATE_MS : EVERY_MS };
}
