/**
 * Reads how a workload replaces its pods, from a manifest or from the values that a chart copies into one.
 *
 * Invariant: a StatefulSet's default strategy adds no field to the pod, and settings that are not modelled produce a
 * warning.
 * Source: Kubernetes, "StatefulSets" (update strategies) and "Deployments" (strategy: 25 % by default, the surge
 * rounded up, the unavailable pods rounded down).
 */
import type { ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND, PER_CENT } from '../../../engine/core/units.ts';
import type { Pod, PodUpdate } from '../../model/topology/platform.ts';
import type { MachineSpec } from '../../model/topology/topology.ts';
import { omitted } from './omitted.ts';
import { SECONDS_MAX } from './customProbes.ts';

/** Reads values by dotted path, returning `otherwise` for a missing value. */
export interface UpdateReader {
  text(path: string, otherwise: string): string;
  integer(path: string, otherwise: number, min: number, max: number): number;
  warn(path: string, message: Sentence): void;
  error(path: string, message: Sentence): ScenarioError;
}

export interface UpdatedSet {
  /** The workload's kind. Any kind other than `Deployment` updates like a StatefulSet. */
  readonly kind: string;
  readonly replicas: number;
  /**
   * The dotted YAML path of the update strategy's `type`. `options` and `minReady` are the paths of `rollingUpdate` and
   * `minReadySeconds`, or null.
   */
  readonly type: string;
  readonly options: string | null;
  readonly minReady: string | null;
  /** The dotted YAML path of a StatefulSet's rolling update `partition`, if it is not under `options`. */
  readonly partition?: string;
  /** Whether a data directory is on a volume that outlives the pod. */
  readonly hasVolume?: boolean;
  /** The storage class of the data volume, if the files specify it. */
  readonly storageClass?: string;
  /** Whether several Kubernetes nodes can mount the data volume simultaneously. */
  readonly isShareable?: boolean;
  readonly isCluster?: boolean;
}

/** Storage classes whose volumes are on one node's disk. A pod that needs one cannot start on another node. */
const NODE_LOCAL = /local|hostpath|lvm/i;

const COUNT_MAX = 999_999;
const DEFAULT_SHARE = '25%';

/** Returns the field paths of a standard Kubernetes update strategy located at `path`. */
export const strategyAt = (
  path: string,
  minReady: string | null,
): Pick<UpdatedSet, 'type' | 'options' | 'minReady'> => ({
  type: `${path}.type`,
  options: `${path}.rollingUpdate`,
  minReady,
});

/** Reads a workload's update strategy. Throws `ScenarioError` for a strategy that Kubernetes rejects. */
export const readUpdate = (
  reader: UpdateReader,
  set: UpdatedSet,
): Pick<Pod, 'update' | 'inDeployment' | 'holdsVolume'> => {
  const isDeployment = set.kind === 'Deployment';
  const other = isDeployment ? 'Recreate' : 'OnDelete';
  const type = reader.text(set.type, '') || 'RollingUpdate';
  if (type !== 'RollingUpdate' && type !== other)
    throw reader.error(set.type, said`must be RollingUpdate or ${other}, not '${type}'`);
  if (type === 'OnDelete') {
    reader.warn(set.type, said`is OnDelete, so a rolling update replaces no pod; each is replaced when it is deleted`);
    return { update: { strategy: 'onDelete' } };
  }
  const seconds = set.minReady === null ? 0 : reader.integer(set.minReady, 0, 0, COUNT_MAX);
  if (set.minReady !== null && seconds > SECONDS_MAX)
    reader.warn(set.minReady, omitted('setting', said`is longer than is simulated; assuming ${SECONDS_MAX} seconds`));
  const update: PodUpdate = {
    strategy: type === 'Recreate' ? 'recreate' : 'rolling',
    ...(type === 'Recreate' ? {} : isDeployment ? surgeOf(reader, set) : partitionOf(reader, set)),
    ...(seconds === 0 ? {} : { minReadyMs: Math.min(seconds, SECONDS_MAX) * MS_PER_SECOND }),
  };
  return {
    ...(update.strategy === 'rolling' && Object.keys(update).length === 1 ? {} : { update }),
    ...(isDeployment && !NODE_LOCAL.test(set.storageClass ?? '') ? { inDeployment: true } : {}),
    ...(isDeployment && set.hasVolume === true && set.isShareable !== true && { holdsVolume: true }),
  };
};

/** Reads whether a StatefulSet starts its pods in order (`podManagementPolicy`). Ignored if it has only one pod. */
export const readOrder = (reader: UpdateReader, kind: string, replicas: number): Pick<Pod, 'isOrdered'> =>
  kind === 'StatefulSet' && replicas > 1 && reader.text('spec.podManagementPolicy', '') !== 'Parallel'
    ? { isOrdered: true }
    : {};

/** Sets whether pods start in order, for all of a chart's StatefulSets that have several pods. */
export const withOrder = (machines: readonly MachineSpec[], isOrdered: boolean): readonly MachineSpec[] =>
  machines.map((machine) => {
    if (machine.pod === undefined || machine.pod.inDeployment === true) return machine;
    const { isOrdered: _before, ...pod } = machine.pod;
    const hasPeers = machines.some((other) => other !== machine && other.pod?.set === pod.set);
    return { ...machine, pod: isOrdered && hasPeers ? { ...pod, isOrdered } : pod };
  });

/** Reads a rolling update option, given as a number or a percentage, as a number of pods. */
const amountOf = (
  reader: UpdateReader,
  { options, replicas }: UpdatedSet,
  key: string,
  otherwise: string,
  round: (count: number) => number,
): number => {
  const path = `${options}.${key}`;
  const text = (options === null ? '' : reader.text(path, '')) || otherwise;
  const [, digits, percent] = /^(\d{1,6})(%?)$/.exec(text) ?? [];
  if (digits === undefined) throw reader.error(path, said`must be a number of pods or a percentage, not '${text}'`);
  return Math.min(replicas, percent === '%' ? round((replicas * Number(digits)) / PER_CENT) : Number(digits));
};

const partitionOf = (reader: UpdateReader, set: UpdatedSet): Pick<PodUpdate, 'partition'> => {
  for (const [key, usual] of [
    ['maxUnavailable', 1],
    ['maxSurge', 0],
  ] as const) {
    if (amountOf(reader, set, key, String(usual), Math.ceil) > usual) reader.warn(`${set.options}.${key}`, ONE_BY_ONE);
  }
  const path = set.partition ?? (set.options === null ? null : `${set.options}.partition`);
  if (path === null) return {};
  const partition = Math.min(set.replicas, reader.integer(path, 0, 0, COUNT_MAX));
  if (partition === 0) return {};
  reader.warn(path, said`a rolling update replaces only ${set.replicas - partition} of ${set.replicas} pods`);
  return { partition };
};

const ONE_BY_ONE = omitted(
  'setting',
  said`is not modelled for these pods: a rolling update terminates one pod at a time before it starts the new one`,
);

const surgeOf = (reader: UpdateReader, set: UpdatedSet): Pick<PodUpdate, 'surgeMax' | 'unavailableMax'> => {
  const surgeMax = amountOf(reader, set, 'maxSurge', DEFAULT_SHARE, Math.ceil);
  const unavailableMax = amountOf(reader, set, 'maxUnavailable', DEFAULT_SHARE, Math.floor);
  if (surgeMax === 0) return unavailableMax > 1 ? { unavailableMax } : {};
  if (set.isCluster === true) {
    reader.warn(set.type, ONE_BY_ONE);
    return {};
  }
  if (set.hasVolume === true)
    reader.warn(
      set.type,
      said`a rolling update starts the new pod while the old one still writes to their volume; assuming that both can mount it (Recreate avoids this)`,
    );
  return { surgeMax, ...(unavailableMax === 0 ? {} : { unavailableMax }) };
};
