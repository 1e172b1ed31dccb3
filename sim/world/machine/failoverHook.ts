/**
 * The preStop hooks that Kubernetes operators give their pods. Each hook requests a failover if its server is a
 * primary, and none pauses writes.
 *
 * | script     | what it does                                                                            |
 * |------------|-----------------------------------------------------------------------------------------|
 * | `sleep`    | if a sentinel reports this pod as primary: SENTINEL FAILOVER, then sleeps; always SAVE  |
 * | `demotion` | if the server is a primary: SENTINEL FAILOVER, then waits until the server is a replica |
 * | `cluster`  | if the server is a primary: CLUSTER FAILOVER on its most advanced replica, and no wait  |
 *
 * Source, read for its behaviour and not run: `generateRedisShutdownConfigMap` of spotahome/redis-operator;
 * `GeneratePreStopCommand` of OT-CONTAINER-KIT/redis-operator.
 */
import { type Bytes, type Host, SENTINEL_COMMAND, bytes } from '../../../engine/index.ts';
import { AdminFailure, type AdminScript, adminProgram, ask, sleepFor } from '../client/cluster/clusterAdmin.ts';
import { type ReplicationInfo, replicationInfo } from '../client/replicationInfo.ts';
import { LOOPBACK } from '../net/netStack.ts';
import type { FailoverHook } from '../../model/topology/platform.ts';
import { type ProcessSpec, passwordOf } from '../../model/topology/topology.ts';

const POLL_INTERVAL_MS = 1000;

/** The pod in which a hook runs. */
export interface HookPod {
  readonly host: Host;
  readonly address: Bytes;
  /** Filters `host:port` addresses, keeping those whose pods are ready. */
  served(places: readonly string[]): readonly string[];
}

/** Runs an operator's preStop script, and calls `done` when the script ends. */
export const runFailoverHook = (pod: HookPod, spec: ProcessSpec, hook: FailoverHook, done: () => void): void => {
  const own = bytes(`${LOOPBACK}:${spec.port}`);
  adminProgram({
    name: 'preStop',
    password: passwordOf(spec) ?? undefined,
    passwords: new Map((hook.sentinels ?? []).map((address) => [address, hook.password])),
    *script() {
      if (hook.script === 'sleep') yield* sleepAndSave(pod, own, hook);
      else if (hook.script === 'demotion') yield* awaitDemotion(pod, own, hook);
      else yield* promoteBestReplica(own);
      return '';
    },
    ended: done,
  })(pod.host);
};

/** Sends a SENTINEL subcommand through the sentinels' Service, which picks a ready pod for each command. */
function* askSentinel({ host, served }: HookPod, hook: FailoverHook, command: string): ReturnType<typeof ask> {
  const ready = served(hook.sentinels ?? []);
  const chosen = ready[host.entropy(1).charCodeAt(0) % ready.length];
  return chosen === undefined ? null : yield* ask(bytes(chosen), 'SENTINEL', command, hook.primaryName ?? '');
}

function* infoOf(address: Bytes): AdminScript<ReplicationInfo | null> {
  const reply = yield* ask(address, 'INFO', 'replication');
  return reply instanceof AdminFailure ? null : replicationInfo(reply);
}

function* sleepAndSave(pod: HookPod, own: Bytes, hook: FailoverHook): AdminScript<void> {
  const named = yield* askSentinel(pod, hook, SENTINEL_COMMAND.primaryAddress);
  if (Array.isArray(named) && named[0] === pod.address) {
    yield* askSentinel(pod, hook, 'FAILOVER');
    yield* sleepFor(hook.waitMs ?? 0);
  }
  yield* ask(own, 'SAVE');
}

function* awaitDemotion(pod: HookPod, own: Bytes, hook: FailoverHook): AdminScript<void> {
  if ((yield* infoOf(own))?.isPrimary !== true) return;
  yield* askSentinel(pod, hook, 'FAILOVER');
  for (let waitedMs = 0; waitedMs < (hook.waitMs ?? 0); waitedMs += POLL_INTERVAL_MS) {
    if ((yield* infoOf(own))?.isPrimary === false) return;
    yield* sleepFor(POLL_INTERVAL_MS);
  }
}

function* promoteBestReplica(own: Bytes): AdminScript<void> {
  const info = yield* infoOf(own);
  const replicas = info?.isPrimary === true ? info.replicas : [];
  const best = replicas.find(({ offset }) => replicas.every((other) => other.offset <= offset));
  if (best !== undefined) yield* ask(best.place, 'CLUSTER', 'FAILOVER');
}
