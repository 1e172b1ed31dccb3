/** Applies fixes to the custom resources of Kubernetes operators, and to the ConfigMaps that they reference. */
import { SENTINEL_CONFIG } from '../kubernetes/redisFailover.ts';
import { withDirective } from './editConf.ts';
import { addAntiAffinity } from './editPods.ts';
import { type ManifestEdit, filesOf } from './manifestEdits.ts';
import { type Fix, directiveOfFix, memoryQuantity, sentinelOptionOf, withLine } from './fix.ts';
import type { YamlEdit } from './yamlEdit.ts';

export const isOperatorResource = ({ manifest }: ManifestEdit): boolean => Object.hasOwn(FIXERS_BY_KIND, manifest.kind);

/**
 * Applies a fix to an operator's resource, and returns false if that is impossible. `all` holds the objects of all
 * files.
 */
export const editOperatorResource = (
  { manifest, edit }: ManifestEdit,
  fix: Fix,
  all: readonly ManifestEdit[],
): boolean => FIXERS_BY_KIND[manifest.kind]?.(edit.at('spec'), fix, manifest.name, all) === true;

/** Applies a fix to the `spec` of the resource called `name`, and returns whether it succeeded. */
type Fixer = (spec: YamlEdit, fix: Fix, name: string, all: readonly ManifestEdit[]) => boolean;

/**
 * Sets a directive in a Kubernetes operator's list of configuration lines. If the list is empty, adds `byDefault` too,
 * because the operator stops applying these defaults once the list has an entry.
 */
const putLine = (list: YamlEdit, words: readonly string[], byDefault: readonly string[] = []): boolean =>
  list.rewrite([], withLine(list.items().length === 0 ? byDefault : (list.texts() ?? []), words));

const fixRedisFailover: Fixer = (spec, fix) => {
  const [words, option] = [directiveOfFix(fix), sentinelOptionOf(fix)];
  if (words !== null) return putLine(spec.at('redis', 'customConfig'), words);
  switch (fix.kind) {
    case 'downAfter':
    case 'failoverTimeout':
      return (
        option !== null && putLine(spec.at('sentinel', 'customConfig'), [option.name, option.value], SENTINEL_CONFIG)
      );
    case 'sentinels':
      return spec.set(['sentinel', 'replicas'], fix.count);
    case 'replicas':
      return spec.set(['redis', 'replicas'], fix.count + 1);
    case 'memory':
      return spec.set(['redis', 'resources', 'limits', 'memory'], memoryQuantity(fix.bytes));
    default:
      return false;
  }
};

const setTimeouts = (config: YamlEdit, fix: Fix): boolean =>
  (fix.kind === 'downAfter' || fix.kind === 'failoverTimeout') &&
  config.set([fix.kind === 'downAfter' ? 'downAfterMilliseconds' : 'failoverTimeout'], String(fix.ms));

const fixServers: Fixer = (spec, fix, _name, all) => {
  const words = directiveOfFix(fix);
  if (words !== null) {
    // Edit the ConfigMap files too: a server starts with them, and gets `dynamicConfig` only later.
    const files = [spec, spec.at('redisLeader'), spec.at('redisFollower')]
      .flatMap((part) => filesOf(all, 'ConfigMap', part.scalar(['redisConfig', 'additionalRedisConfig'])))
      .filter(({ name }) => name.endsWith('.conf'));
    return (
      files.every(({ text }) => text.rewrite([], withDirective(text.scalar() ?? '', words))) &&
      putLine(spec.at('redisConfig', 'dynamicConfig'), words)
    );
  }
  if (fix.kind === 'memory')
    return spec.set(['kubernetesConfig', 'resources', 'limits', 'memory'], memoryQuantity(fix.bytes));
  return fix.kind === 'minReady' && spec.set(['kubernetesConfig', 'minReadySeconds'], fix.seconds);
};

const fixRedisReplication: Fixer = (spec, fix, name, all) =>
  fix.kind === 'replicas'
    ? spec.set(['clusterSize'], fix.count + 1)
    : (spec.has(['sentinel']) && setTimeouts(spec.at('sentinel'), fix)) || fixServers(spec, fix, name, all);

const fixRedisSentinel: Fixer = (spec, fix, name) => {
  const config = spec.at('redisSentinelConfig');
  switch (fix.kind) {
    case 'quorum':
      return config.set(['quorum'], String(fix.quorum));
    case 'sentinels':
      return spec.set(['clusterSize'], fix.count) && config.set(['quorum'], String(fix.quorum));
    case 'apart':
      return addAntiAffinity(spec, { app: `${name}-sentinel` });
    default:
      return setTimeouts(config, fix);
  }
};

/** The function that applies fixes to each kind of custom resource. */
const FIXERS_BY_KIND: Readonly<Record<string, Fixer>> = {
  RedisFailover: fixRedisFailover,
  Redis: fixServers,
  RedisReplication: fixRedisReplication,
  RedisCluster: fixServers,
  RedisSentinel: fixRedisSentinel,
};
