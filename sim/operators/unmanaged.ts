/**
 * How a server of an operator starts again. Its directives describe it as the operator left it; a later start has only
 * what the image and the ConfigMap give it, until the operator's next pass.
 *
 * Source, read for its behaviour and not run: `generator.go` of spotahome/redis-operator; `bootstrap/sentinel` of
 * OT-CONTAINER-KIT/redis-operator.
 */
import type { KubeOperator, OperatedResource } from '../topology/kubeOperator.ts';
import { withMonitored, monitoredServer } from '../topology/sentinelDirectives.ts';
import type { ProcessSpec } from '../topology/topology.ts';

/** The settings of a new sentinel, where they are not those of the resource. */
const SENTINEL_SETTINGS: Readonly<Partial<Record<OperatedResource, Readonly<Record<string, string>>>>> = {
  RedisFailover: { 'down-after-milliseconds': '1000', 'failover-timeout': '3000', 'parallel-syncs': '2' },
  RedisReplication: { 'down-after-milliseconds': '30000', 'failover-timeout': '180000', 'parallel-syncs': '1' },
};

/** The server without what its operator has told it. */
export const unmanaged = ({ resource, directives: applied = [] }: KubeOperator, spec: ProcessSpec): ProcessSpec => {
  if (spec.kind === 'redis') {
    const lines = applied.map((words) => words.join(' '));
    const texts = spec.directives.map((words) => words.join(' '));
    // An equal line that comes earlier is the image's own.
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
