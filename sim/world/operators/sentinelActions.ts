/**
 * The actions that both Kubernetes operators take on a sentinel: point it at the primary, apply its settings, and reset
 * it. The primary's name, the quorum and the settings come from the sentinel's directives.
 */
import { SENTINEL_COMMAND } from '../../../engine/index.ts';
import { type Said, said } from '../../../engine/core/said.ts';
import { type AdminScript, textOf } from '../client/cluster/clusterAdmin.ts';
import { type ListedPod, type ManagedResource, attempt, send } from './pass.ts';

const SETTINGS: readonly string[] = ['down-after-milliseconds', 'failover-timeout', 'parallel-syncs'];

/** Returns the arguments of the pod's last `sentinel OPTION` directive. */
const optionOf = ({ spec }: ListedPod, option: string): readonly string[] =>
  spec.directives.findLast(([word, name]) => word === 'sentinel' && name === option)?.slice(2) ?? [];

/** The name under which the sentinel monitors the primary. */
export const primaryNameOf = (sentinel: ListedPod): string => optionOf(sentinel, 'monitor')[0] ?? '';

/**
 * Makes the sentinel monitor the primary, unless it already does. The sentinel forgets its epoch, settings, replicas
 * and peers. If `primary` is undefined, the operator sends an empty address. The sentinel rejects that, and is left
 * monitoring nothing.
 */
export function* monitor(
  managed: ManagedResource,
  sentinel: ListedPod,
  primary: ListedPod | undefined,
): AdminScript<void> {
  const [name = '', , port = '', quorum = ''] = optionOf(sentinel, 'monitor');
  const address = primary?.address ?? '';
  const named = yield* attempt(send(sentinel, 'SENTINEL', SENTINEL_COMMAND.primaryAddress, name));
  if (Array.isArray(named) && named[0] === address) return;
  const isRemoved = Array.isArray(named) || managed.operator.resource === 'RedisFailover';
  const removed = isRemoved ? yield* attempt(send(sentinel, 'SENTINEL', 'REMOVE', name)) : undefined;
  if (primary === undefined && removed !== undefined)
    yield* managed.recordAction(
      'monitor',
      sentinel,
      said`removed the primary from ${sentinel.name}, and found none to monitor`,
    );
  yield* send(sentinel, 'SENTINEL', 'MONITOR', name, address, port, quorum);
  const [, password] = optionOf(sentinel, 'auth-pass');
  if (password !== undefined) yield* send(sentinel, 'SENTINEL', 'SET', name, 'auth-pass', password);
  yield* managed.recordAction('monitor', sentinel, said`pointed ${sentinel.name} at ${primary?.name ?? ''}`);
}

/** Applies the resource's Sentinel settings with SENTINEL SET. */
export function* applySettings(sentinel: ListedPod): AdminScript<void> {
  for (const option of SETTINGS) {
    const [name = '', value] = optionOf(sentinel, option);
    if (value !== undefined) yield* send(sentinel, 'SENTINEL', 'SET', name, option, value);
  }
}

/** A sentinel's view of its primary. The count in `sentinels` includes the sentinel itself. */
export interface SentinelCounts {
  readonly isPrimaryUp: boolean;
  readonly replicas: number;
  readonly sentinels: number;
}

/** Reads INFO sentinel. */
export function* countsOf(sentinel: ListedPod): AdminScript<SentinelCounts> {
  const text = textOf(yield* send(sentinel, 'INFO', 'sentinel'));
  const [, status, replicas = 0, sentinels = 0] =
    /status=(\w+),address=[^,]*,\w+=(\d+),sentinels=(\d+)/.exec(text) ?? [];
  return { isPrimaryUp: status === 'ok', replicas: Number(replicas), sentinels: Number(sentinels) };
}

/** Describes how a sentinel's count of replicas or sentinels is wrong. Returns undefined if the count is right. */
export const wrongCount = (
  managed: ManagedResource,
  counts: SentinelCounts,
  of: 'replicas' | 'sentinels',
): Said | undefined => {
  const wanted = of === 'replicas' ? managed.sizeOf('redis') - 1 : managed.sizeOf('sentinel');
  if (counts[of] === wanted) return undefined;
  return of === 'replicas'
    ? said`it knew ${counts[of]} {0|replica|replicas} instead of ${wanted}`
    : said`it knew ${counts[of]} {0|sentinel|sentinels} instead of ${wanted}`;
};

/** Sends SENTINEL RESET, so that the sentinel forgets its replicas and peers, and abandons any running failover. */
export function* reset(managed: ManagedResource, sentinel: ListedPod, why: Said): AdminScript<void> {
  yield* send(sentinel, 'SENTINEL', 'RESET', primaryNameOf(sentinel));
  yield* managed.recordAction('reset', sentinel, said`reset ${sentinel.name}: ${why}`);
}
