/** Imports the custom resources of Redis operators, as the pods that the operators would deploy. */
import { said } from '../../../../engine/core/said.ts';
import { knownImage } from '../images/images.ts';
import { withOperatedPods } from '../../../model/topology/kubeOperator.ts';
import type { Topology } from '../../../model/topology/topology.ts';
import type { ImageVersions } from '../imageVersions.ts';
import { omitted } from '../omitted.ts';
import { warnOfUnreadObjects } from './unreadObjects.ts';
import { warningFields } from '../warnings.ts';
import { withTls } from '../tlsLines.ts';
import { entryAt, textAt } from '../yamlTree.ts';
import { checkApplied } from './appliedSettings.ts';
import { type Manifest, locationIn } from './manifests.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import type { OperatorDeployment } from './operatorPods.ts';
import { redisCluster } from './redisCluster.ts';
import { redisFailover } from './redisFailover.ts';
import { redisReplication } from './redisReplication.ts';

const SPOTAHOME = 'databases.spotahome.com';
const OPSTREE = 'redis.redis.opstreelabs.in';
/** Matches API groups that are not Redis operators: those of Kubernetes itself, Prometheus, Flux and Argo. */
const NON_OPERATOR_GROUP = /^(?:|apps|batch|policy|.*\.k8s\.io|monitoring\.coreos\.com|.*\.fluxcd\.io|argoproj\.io)$/;

const FOREIGN_IMAGE_WARNING = omitted(
  'setting',
  said`is not the operator's own image, and is simulated as if it were; without the feature gate GenerateConfigInInitContainer it ignores the operator's settings, such as the AOF and the password`,
);

/** Imports an operator's custom resource. Returns null if the manifests contain none. Throws `ScenarioError`. */
export const importOperatorResource = (objects: KubernetesObjects, versions: ImageVersions): Topology | null => {
  const { manifests, reader } = objects;
  const resources = manifests.filter(
    ({ group, kind }) => group === SPOTAHOME || (group === OPSTREE && kind !== 'RedisSentinel'),
  );
  const [first, second] = resources;
  if (second !== undefined)
    throw reader.errorAt(
      locationIn(second, 'kind'),
      said`is one of several deployments (${first?.name ?? ''} is another); pass one at a time`,
    );
  if (first === undefined) {
    refuseOthers(objects);
    return null;
  }
  const pods = withOperatedPods(deployed(objects, first));
  const processes = entryAt(first.tree, 'spec', 'TLS') === null ? pods.processes : pods.processes.map(withTls);
  const image = textAt(first.tree, 'spec', 'redis', 'image') || textAt(first.tree, 'spec', 'kubernetesConfig', 'image');
  if (first.group === OPSTREE && knownImage(image) !== null && knownImage(image)?.isAssumed !== true)
    reader.warnAt(locationIn(first, 'spec', 'kubernetesConfig', 'image'), FOREIGN_IMAGE_WARNING);
  const tag = /:v?([\w.-]+)$/.exec(image)?.[1] ?? (first.group === SPOTAHOME ? '6.2.6-alpine' : '');
  const version = versions.of({ product: knownImage(image)?.product ?? 'redis', tag });
  checkApplied(objects, first, version.version);
  const own = manifests.filter(({ group }) => group === first.group);
  warnOfUnreadObjects(objects, own, 'manifest', processes.length > 1, () => processes);
  return {
    name: reader.file,
    ...pods,
    processes: processes.map((process) => ({ ...process, ...version })),
    ...warningFields(reader.warnings, versions.notes),
  };
};

const deployed = (objects: KubernetesObjects, manifest: Manifest): OperatorDeployment => {
  if (manifest.group === SPOTAHOME) return redisFailover(objects, manifest);
  if (manifest.kind === 'RedisCluster') return redisCluster(objects, manifest);
  const sentinel = objects.manifests.find(
    ({ group, kind, tree }) =>
      group === OPSTREE &&
      kind === 'RedisSentinel' &&
      textAt(tree, 'spec', 'redisSentinelConfig', 'redisReplicationName') === manifest.name,
  );
  return redisReplication(objects, manifest, sentinel ?? null);
};

const refuseOthers = ({ manifests, reader }: KubernetesObjects): void => {
  const sentinel = manifests.find(({ group }) => group === OPSTREE);
  if (sentinel !== undefined) {
    const name = ['spec', 'redisSentinelConfig', 'redisReplicationName'];
    throw reader.errorAt(
      locationIn(sentinel, ...name),
      said`RedisReplication ${textAt(sentinel.tree, ...name)} is not in these files; pass its file too`,
    );
  }
  const other = manifests.find(
    ({ group, kind }) => /redis|valkey|dragonfly|keydb/i.test(`${kind} ${group}`) && !NON_OPERATOR_GROUP.test(group),
  );
  if (other !== undefined)
    throw reader.errorAt(
      locationIn(other, 'kind'),
      said`${other.kind} from ${other.group} is not supported yet; the resources of the spotahome and OT-CONTAINER-KIT redis-operators are supported`,
    );
};
