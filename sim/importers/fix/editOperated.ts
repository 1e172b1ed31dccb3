/** Makes changes in the resources of operators, and in the ConfigMaps that these name. */
import { SENTINEL_CONFIG } from '../kubernetes/redisFailover.ts';
import { withDirective } from './editConf.ts';
import { setApart } from './editPods.ts';
import { type ManifestEdit, filesOf } from './manifestEdits.ts';
import { type Mend, directiveOfMend, memoryQuantity, sentinelOptionOf, withLine } from './mend.ts';
import type { YamlEdit } from './yamlEdit.ts';

export const isOperated = ({ manifest }: ManifestEdit): boolean => Object.hasOwn(OPERATED, manifest.kind);

/** `all`: the objects of all files. False if the change is impossible in this resource. */
export const editOperated = ({ manifest, edit }: ManifestEdit, mend: Mend, all: readonly ManifestEdit[]): boolean =>
  OPERATED[manifest.kind]?.(edit.at('spec'), mend, manifest.name, all) === true;

/** `name`: of the resource. */
type Mender = (spec: YamlEdit, mend: Mend, name: string, all: readonly ManifestEdit[]) => boolean;

/** `byDefault`: the lines that the operator uses only while the list is empty. */
const putLine = (list: YamlEdit, words: readonly string[], byDefault: readonly string[] = []): boolean =>
  list.rewrite([], withLine(list.items().length === 0 ? byDefault : (list.texts() ?? []), words));

const ofFailover: Mender = (spec, mend) => {
  const [words, option] = [directiveOfMend(mend), sentinelOptionOf(mend)];
  if (words !== null) return putLine(spec.at('redis', 'customConfig'), words);
  switch (mend.kind) {
    case 'downAfter':
    case 'failoverTimeout':
      return (
        option !== null && putLine(spec.at('sentinel', 'customConfig'), [option.name, option.value], SENTINEL_CONFIG)
      );
    case 'sentinels':
      return spec.set(['sentinel', 'replicas'], mend.count);
    case 'replicas':
      return spec.set(['redis', 'replicas'], mend.count + 1);
    case 'memory':
      return spec.set(['redis', 'resources', 'limits', 'memory'], memoryQuantity(mend.bytes));
    default:
      return false;
  }
};

const setTimeouts = (config: YamlEdit, mend: Mend): boolean =>
  (mend.kind === 'downAfter' || mend.kind === 'failoverTimeout') &&
  config.set([mend.kind === 'downAfter' ? 'downAfterMilliseconds' : 'failoverTimeout'], String(mend.ms));

const ofServers: Mender = (spec, mend, _name, all) => {
  const words = directiveOfMend(mend);
  if (words !== null) {
    // A server starts with these files, and gets the dynamic settings later.
    const files = [spec, spec.at('redisLeader'), spec.at('redisFollower')]
      .flatMap((part) => filesOf(all, 'ConfigMap', part.scalar(['redisConfig', 'additionalRedisConfig'])))
      .filter(({ name }) => name.endsWith('.conf'));
    return (
      files.every(({ text }) => text.rewrite([], withDirective(text.scalar() ?? '', words))) &&
      putLine(spec.at('redisConfig', 'dynamicConfig'), words)
    );
  }
  if (mend.kind === 'memory')
    return spec.set(['kubernetesConfig', 'resources', 'limits', 'memory'], memoryQuantity(mend.bytes));
  return mend.kind === 'minReady' && spec.set(['kubernetesConfig', 'minReadySeconds'], mend.seconds);
};

const ofReplication: Mender = (spec, mend, name, all) =>
  mend.kind === 'replicas'
    ? spec.set(['clusterSize'], mend.count + 1)
    : (spec.has(['sentinel']) && setTimeouts(spec.at('sentinel'), mend)) || ofServers(spec, mend, name, all);

const ofSentinel: Mender = (spec, mend, name) => {
  const config = spec.at('redisSentinelConfig');
  switch (mend.kind) {
    case 'quorum':
      return config.set(['quorum'], String(mend.quorum));
    case 'sentinels':
      return spec.set(['clusterSize'], mend.count) && config.set(['quorum'], String(mend.quorum));
    case 'apart':
      return setApart(spec, { app: `${name}-sentinel` });
    default:
      return setTimeouts(config, mend);
  }
};

/** By kind of resource. */
const OPERATED: Readonly<Record<string, Mender>> = {
  RedisFailover: ofFailover,
  Redis: ofServers,
  RedisReplication: ofReplication,
  RedisCluster: ofServers,
  RedisSentinel: ofSentinel,
};
