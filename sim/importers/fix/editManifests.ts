/**
 * Makes changes in manifests of pods and in resources of operators: in the configuration that a ConfigMap has, in lines
 * for sentinels wherever they stand, and in the fields that an operator reads.
 */
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { entryAt } from '../yamlTree.ts';
import { type Manifest, readManifests } from '../kubernetes/manifests.ts';
import { SENTINEL_CONFIG } from '../kubernetes/redisFailover.ts';
import { valuesBlock } from '../kubernetes/valuesBlock.ts';
import { editRedisConf } from './editConf.ts';
import { editPods, setApart } from './editPods.ts';
import { type Mend, memoryQuantity, replaces } from './mend.ts';
import { YamlEdit } from './yamlEdit.ts';

/** The changed files; null: the change is impossible in them. */
export const editManifests = (files: readonly DeploymentFile[], mend: Mend): readonly DeploymentFile[] | null => {
  const manifests = readManifests(files);
  const edited = files.map((one) => {
    // From the end, so that the lines before it stay where they are.
    const own = manifests.filter(({ file }) => file === one.file).reverse();
    const text = own.reduce((before, manifest) => editObject(before, manifest, mend, manifests), one.text);
    return { ...one, text: manifests.some(isOperated) ? text : editSentinelLines(text, mend) };
  });
  return edited.some(({ text }, index) => text !== files[index]?.text) ? edited : null;
};

const isOperated = ({ kind }: Manifest): boolean => Object.hasOwn(OPERATED, kind);

const editObject = (text: string, manifest: Manifest, mend: Mend, all: readonly Manifest[]): string => {
  if (manifest.kind === 'ConfigMap') return editConfigMap(text, manifest, mend);
  if (!isOperated(manifest)) return editPods(text, manifest, mend, all);
  const spec = entryAt(manifest.tree, 'spec');
  const block = spec === null ? null : valuesBlock(text, spec.line);
  if (block === null) return text;
  const edit = new YamlEdit(block.text);
  return OPERATED[manifest.kind]?.(edit, mend, manifest.name) === true ? block.withValues(edit.toString()) : text;
};

/** Every file in it that is a redis.conf. */
const editConfigMap = (text: string, { tree }: Manifest, mend: Mend): string => {
  const data = entryAt(tree, 'data')?.value;
  const entries = data?.kind === 'map' ? [...data.entries].reverse() : [];
  return entries.reduce((before, [name, { line, value }]) => {
    const isConf = name.endsWith('.conf') && value.kind === 'scalar' && !/^\s*sentinel\s/m.test(String(value.value));
    const block = isConf ? valuesBlock(before, line) : null;
    const edited = block === null ? null : editRedisConf(block.text, mend);
    return block === null || edited === null ? before : block.withValues(edited);
  }, text);
};

/** Only lines that are there: what else stands around them may be a script. */
const editSentinelLines = (text: string, mend: Mend): string => {
  switch (mend.kind) {
    case 'quorum':
      return text.replace(/(\bsentinel\s+monitor\s+\S+\s+\S+\s+\S+\s+)\d+/gi, `$1${mend.quorum}`);
    case 'downAfter':
      return text.replace(/(\bsentinel\s+down-after-milliseconds\s+\S+\s+)\d+/gi, `$1${mend.ms}`);
    case 'failoverTimeout':
      return text.replace(/(\bsentinel\s+failover-timeout\s+\S+\s+)\d+/gi, `$1${mend.ms}`);
    // Beside a line that stands alone, as in a file or a here-document.
    case 'password':
      return text.replace(
        /^([ \t]*)(sentinel\s+monitor\s+(\S+)\s+\S+\s+\S+\s+\d+)[ \t]*$/gim,
        `$1$2\n$1sentinel auth-pass $3 ${mend.password}`,
      );
    default:
      return text;
  }
};

/** `name`: of the resource. */
type Mender = (spec: YamlEdit, mend: Mend, name: string) => boolean;

/** Puts a line into a list of them, in the place of one with the same name. */
const putLine = (spec: YamlEdit, path: readonly string[], line: string, byDefault: readonly string[] = []): boolean => {
  return spec.set(path, [...(spec.texts(path) ?? byDefault).filter((one) => !replaces(line.split(' '), one)), line]);
};

const lineOf = (mend: Mend): string | null =>
  mend.kind === 'directive' ? mend.words.join(' ') : mend.kind === 'appendOnly' ? 'appendonly yes' : null;

const OF_SENTINELS: readonly string[] = ['sentinel', 'customConfig'];

const ofFailover: Mender = (spec, mend) => {
  const line = lineOf(mend);
  if (line !== null) return putLine(spec, ['redis', 'customConfig'], line);
  switch (mend.kind) {
    case 'downAfter':
      return putLine(spec, OF_SENTINELS, `down-after-milliseconds ${mend.ms}`, SENTINEL_CONFIG);
    case 'failoverTimeout':
      return putLine(spec, OF_SENTINELS, `failover-timeout ${mend.ms}`, SENTINEL_CONFIG);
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

const ofReplication: Mender = (spec, mend) => {
  const line = lineOf(mend);
  if (line !== null) return putLine(spec, ['redisConfig', 'dynamicConfig'], line);
  if (mend.kind === 'memory')
    return spec.set(['kubernetesConfig', 'resources', 'limits', 'memory'], memoryQuantity(mend.bytes));
  if (mend.kind === 'minReady') return spec.set(['kubernetesConfig', 'minReadySeconds'], mend.seconds);
  return mend.kind === 'replicas' && spec.set(['clusterSize'], mend.count + 1);
};

const ofSentinel: Mender = (spec, mend, name) => {
  const put = (option: string, value: number): boolean => spec.set(['redisSentinelConfig', option], String(value));
  switch (mend.kind) {
    case 'quorum':
      return put('quorum', mend.quorum);
    case 'downAfter':
      return put('downAfterMilliseconds', mend.ms);
    case 'failoverTimeout':
      return put('failoverTimeout', mend.ms);
    case 'sentinels':
      return spec.set(['clusterSize'], mend.count) && put('quorum', mend.quorum);
    case 'apart':
      return setApart(spec, [], { app: `${name}-sentinel` });
    default:
      return false;
  }
};

/** By kind of resource. */
const OPERATED: Readonly<Record<string, Mender>> = {
  RedisFailover: ofFailover,
  RedisReplication: ofReplication,
  RedisCluster: ofReplication,
  RedisSentinel: ofSentinel,
};
