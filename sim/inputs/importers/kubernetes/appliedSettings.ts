/**
 * The settings that an operator applies to running servers with CONFIG SET, one line at a time.
 *
 * Source: spotahome/redis-operator, `checker.go` and `client.go`: a rejected setting aborts the reconcile loop before
 * the sentinels are pointed at the primary. OT-CONTAINER-KIT/redis-operator: it aborts the loop, which is then retried.
 */
import { bytes } from '../../../../engine/core/bytes.ts';
import { said } from '../../../../engine/core/said.ts';
import { Config, type VersionName, versionOf } from '../../../../engine/index.ts';
import type { ProcessSpec } from '../../../model/topology/topology.ts';
import { itemsAt, textAt } from '../yamlTree.ts';
import { type Manifest, locationIn } from './manifests.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import { confLinesOf } from './operatorPods.ts';

const pathIn = ({ kind }: Manifest): readonly string[] =>
  kind === 'RedisFailover' ? ['spec', 'redis', 'customConfig'] : ['spec', 'redisConfig', 'dynamicConfig'];

/** Parses the list at `path`, whose items are strings of the form `name value`, into directives. */
const linesIn = (
  objects: KubernetesObjects,
  manifest: Manifest,
  path: readonly string[],
): readonly (readonly string[])[] =>
  itemsAt(manifest.tree, ...path).flatMap((item) => {
    const at = { ...locationIn(manifest, ...path), line: item.line };
    if (item.kind !== 'scalar') throw objects.reader.errorAt(at, said`must be a list of strings`);
    return confLinesOf(objects, String(item.value ?? ''), at);
  });

/**
 * Converts the settings that a Kubernetes operator applies with CONFIG SET to redis.conf directives. Adds `save ""`
 * before each `save`, because CONFIG SET replaces save points whereas a file adds to them.
 */
export const appliedLines = (objects: KubernetesObjects, manifest: Manifest): ProcessSpec['directives'] =>
  linesIn(objects, manifest, pathIn(manifest)).flatMap((words) =>
    words[0] === 'save' && words[1] !== '' ? [['save', ''], words] : [words],
  );

/** Throws `ScenarioError` for a setting that a running server rejects. */
export const checkApplied = (
  { reader }: KubernetesObjects,
  manifest: Manifest,
  version: VersionName | undefined,
): void => {
  const path = pathIn(manifest);
  const config = new Config(undefined, versionOf(version));
  for (const item of itemsAt(manifest.tree, ...path)) {
    const [name = '', ...values] = textAt(item).trim().split(/\s+/);
    const value = values.join(' ');
    const reply = config.set([[bytes(name), bytes(value === '""' ? '' : value)]]);
    if (reply === null) continue;
    throw reader.errorAt(
      { ...locationIn(manifest, ...path), line: item.line },
      manifest.kind === 'RedisFailover'
        ? said`the operator applies ${name} with CONFIG SET, which Redis rejects, so it never sets up the sentinels; remove or correct this line. The reply is: ERR ${reply}`
        : said`the operator applies ${name} with CONFIG SET, which Redis rejects, so it never finishes the deployment; move this line to additionalRedisConfig. The reply is: ERR ${reply}`,
    );
  }
};
