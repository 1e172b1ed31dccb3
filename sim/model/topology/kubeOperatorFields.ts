/** The schema of a Kubernetes operator in a scenario, and the validation of the deployment that it manages. */
import { said } from '../../../engine/core/said.ts';
import { type ObjectField, type ValidationContext, list, needed, object, or } from '../../base/schema/field.ts';
import { name, text, words } from '../../base/schema/parameters.ts';
import { KUBE_OPERATOR_NAME, type KubeOperator, OPERATED_RESOURCES, withOperatedPods } from './kubeOperator.ts';
import { sentinelServices } from './sentinelService.ts';
import { type Topology, directiveOf } from './topology.ts';

const DIRECTIVES_MAX = 512;

/** The field `operator` of a topology. */
export const KUBE_OPERATOR: ObjectField = object<KubeOperator>(
  'KubeOperator',
  'the Kubernetes operator that manages the servers; each server then runs in a pod, by default with the probes and preStop hooks that the operator configures',
  {
    resource: needed(
      text(
        "the kind of custom resource that the operator reconciles: `RedisFailover` for spotahome's operator, the others for OT-CONTAINER-KIT's",
        OPERATED_RESOURCES,
      ),
    ),
    name: or(KUBE_OPERATOR_NAME, name("the name of the operator's process and machine, which faults can target")),
    primaryService: name(
      "the name of the Service that routes to the pods that the operator has labelled as primary; must be one of the primary's `aliases`",
    ),
    directives: list(
      'the settings that the operator applies with CONFIG SET; a restarted server lacks them until the operator next reconciles',
      DIRECTIVES_MAX,
      words('a directive and its arguments'),
    ),
  },
);

/** Checks that the topology suits its operator, and adds the operator's pod defaults. */
export const operatedTopology = (topology: Topology, { reject }: ValidationContext): Topology => {
  const { operator, machines, processes, cluster } = topology;
  const waiting = machines.findIndex(({ pod }) => pod?.update?.strategy === 'operator');
  if (waiting >= 0 && operator?.resource !== 'RedisFailover')
    reject(`machines[${waiting}].pod.update.strategy`, said`needs the operator of a RedisFailover to delete the pods`);
  if (operator === undefined) return topology;
  const { resource, primaryService } = operator;
  const monitored = sentinelServices(topology).length;
  const spares = machines.filter(({ pod }) => pod?.isSpare === true).map((machine) => machine.name);
  const primaries = processes.filter(
    (process) =>
      process.kind === 'redis' && !spares.includes(process.machine) && directiveOf(process, 'replicaof') === null,
  );
  if ([...machines, ...processes].some((one) => one.name === operator.name))
    reject('operator.name', said`'${operator.name}' is specified twice`);
  if ((resource === 'RedisCluster') !== (cluster !== undefined))
    reject('operator.resource', said`must be RedisCluster for a cluster, and only for a cluster`);
  else if (monitored === 0 && (resource === 'RedisFailover' || resource === 'RedisSentinel'))
    reject('operator.resource', said`${resource} needs sentinels, but the deployment has none`);
  else if (cluster === undefined && (primaries.length !== 1 || monitored > 1))
    reject('operator.resource', said`${resource} manages exactly one primary with its replicas`);
  if (new Set(processes.map(({ machine }) => machine)).size < processes.length)
    reject('operator', said`needs a machine for each server, since each runs in its own pod`);
  if (primaryService !== undefined && (cluster !== undefined || !primaries[0]?.aliases.includes(primaryService)))
    reject('operator.primaryService', said`'${primaryService}' must be an alias of the primary, outside a cluster`);
  return withOperatedPods(topology);
};
