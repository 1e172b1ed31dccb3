/**
 * Derives the configuration with which an operator-managed server restarts. The topology's directives include the
 * operator's changes. A restarted server has only the directives of the image and the ConfigMap, until the next
 * reconcile pass.
 *
 * Source, read for its behaviour and not run: `generator.go` of spotahome/redis-operator; `bootstrap/sentinel` of
 * OT-CONTAINER-KIT/redis-operator.
 */
import type { KubeOperator, OperatedResource } from '../../model/topology/kubeOperator.ts';
import { withMonitored, monitoredServer } from '../../model/topology/sentinelDirectives.ts';
import type { ProcessSpec } from '../../model/topology/topology.ts';

/** The settings that a new sentinel starts with, until the operator applies the resource's settings. */
const SENTINEL_SETTINGS: Readonly<Partial<Record<OperatedResource, Readonly<Record<string, string>>>>> = {
  RedisFailover: { 'down-after-milliseconds': '1000', 'failover-timeout': '3000', 'parallel-syncs': '2' },
  RedisReplication: { 'down-after-milliseconds': '30000', 'failover-timeout': '180000', 'parallel-syncs': '1' },
};

/** Returns a server's specification without the settings that its operator applied at run time. */
export const withoutOperatorSettings = (
  { resource, directives: applied = [] }: KubeOperator,
  spec: ProcessSpec,
): ProcessSpec => {
  if (spec.kind === 'redis') {
    const lines = applied.map((words) => words.join(' '));
    const texts = spec.directives.map((words) => words.join(' '));
    // If a line appears several times, only the last copy is the operator's. Earlier copies come from the image.
    const isApplied = (text: string, index: number): boolean =>
      lines.includes(text) && texts.lastIndexOf(text) === index;
    return { ...spec, directives: spec.directives.filter((words, index) => !isApplied(words.join(' '), index)) };
  }
  const host = resource === 'RedisFailover' ? '127.0.0.1' : '0.0.0.0';
  const directives = withMonitored(spec.directives, host, monitoredServer(spec.directives)?.port ?? 0).map((words) => {
    const value = words[0] === 'sentinel' ? SENTINEL_SETTINGS[resource]?.[words[1] ?? ''] : undefined;
    return value === undefined ? words : [...words.slice(0, 3), value];
  });
  return { ...spec, directives };
};
