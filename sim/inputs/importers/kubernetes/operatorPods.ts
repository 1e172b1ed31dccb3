/**
 * Reads the pod settings common to all operators from a custom resource: names, addresses, placement, passwords and
 * configuration.
 */
import { said } from '../../../../engine/core/said.ts';
import { FILE_LINES } from '../compose/composeReader.ts';
import { checkLines } from '../conf/checkLines.ts';
import { readConf } from '../conf/redisConf.ts';
import { type LocatedText, padToLine } from '../sourceLocation.ts';
import { readOrder, readUpdate, strategyAt } from '../podUpdate.ts';
import { SECONDS_MAX, readProbe } from '../customProbes.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { KUBE_OPERATOR_NAME, type KubeOperator, PONG_PROBE } from '../../../model/topology/kubeOperator.ts';
import { type HealthProbe, KUBERNETES_DELAYS } from '../../../model/topology/platform.ts';
import type { MachineSpec, ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import { entryAt, textAt } from '../yamlTree.ts';
import { type Manifest, locationIn } from './manifests.ts';
import { type KubernetesObjects, MissingSecret } from './kubernetesObjects.ts';
import { fieldsOf, memberOf, warnOfSharing, zonesOf, hostOfPods } from './podPlacement.ts';
import { valuesWith } from './setValues.ts';
import { type Workload, type WorkloadPod, checkName, labelsIn, podsOf } from './workloads.ts';

/** What a custom resource deploys. */
export type OperatorDeployment = Pick<Topology, 'machines' | 'processes' | 'cluster' | 'operator'>;

const THRESHOLD_MAX = 10_000;
/** Password directives. They come from Secrets, so a restarted server has them without the operator's help. */
const PASSWORD_DIRECTIVES: readonly string[] = ['requirepass', 'masterauth'];

/** Builds an operator's specification. `lines` are the settings that it applies to running servers. */
export const operatorOf = (
  resource: KubeOperator['resource'],
  lines: ProcessSpec['directives'],
  primaryService?: string,
): KubeOperator => {
  const directives = lines.filter(([name = '']) => !PASSWORD_DIRECTIVES.includes(name));
  return {
    resource,
    name: KUBE_OPERATOR_NAME,
    ...(primaryService === undefined ? {} : { primaryService }),
    ...(directives.length === 0 ? {} : { directives }),
  };
};

/** Gives the first pod, which is the primary, the names of the Service that selects the primary. */
export const withService = (
  { namespace }: KubernetesObjects,
  nodes: readonly ProcessSpec[],
  service: string,
): readonly ProcessSpec[] => {
  const names = ['', `.${namespace}`, `.${namespace}.svc`, `.${namespace}.svc.cluster.local`].map(
    (end) => service + end,
  );
  return nodes.map((node, index) =>
    index === 0 ? { ...node, aliases: [...new Set([...names, ...node.aliases])] } : node,
  );
};

/**
 * Reads the probes of pods that OT-CONTAINER-KIT's operator creates; `path` locates their settings. A probe without a
 * handler, such as `exec`, only changes the timing of the operator's default probe.
 */
export const pongProbes = (
  objects: KubernetesObjects,
  manifest: Manifest,
  path: readonly string[],
): Pick<ProcessSpec, 'probes'> => {
  const probes = (['liveness', 'readiness'] as const).flatMap((kind) => {
    const at = [...path, `${kind}Probe`];
    const entry = entryAt(manifest.tree, ...at);
    const isOwn = ['exec', 'tcpSocket', 'httpGet', 'grpc'].some((key) => entryAt(entry?.value, key) !== null);
    const probe =
      entry !== null && isOwn ? readProbe(objects.reader, entry, at.join('.')) : timedProbe(objects, manifest, at);
    return probe === undefined ? [] : [[kind, probe] as const];
  });
  return { probes: Object.fromEntries(probes) };
};

const timedProbe = (objects: KubernetesObjects, manifest: Manifest, path: readonly string[]): HealthProbe => {
  // Read a probe's timing field. As in Kubernetes, a value of 0 selects the default.
  const given = (key: string, max: number): number => integerIn(objects, manifest, [...path, key], 0, 0, max);
  return {
    asks: PONG_PROBE.asks,
    delayMs: given('initialDelaySeconds', SECONDS_MAX) * MS_PER_SECOND,
    everyMs: given('periodSeconds', SECONDS_MAX) * MS_PER_SECOND || PONG_PROBE.everyMs,
    timeoutMs: given('timeoutSeconds', SECONDS_MAX) * MS_PER_SECOND || PONG_PROBE.timeoutMs,
    failures: given('failureThreshold', THRESHOLD_MAX) || PONG_PROBE.failures,
    successes: given('successThreshold', THRESHOLD_MAX) || PONG_PROBE.successes,
  };
};

/** A set of pods that an operator makes. */
export interface OperatorPodSet {
  readonly workload: Workload;
  readonly pods: readonly WorkloadPod[];
  readonly machines: readonly MachineSpec[];
}

export interface PodSetOptions {
  readonly manifest: Manifest;
  readonly name: string;
  /** The headless Service that gives the pods their DNS names. */
  readonly service: string;
  readonly replicas: number;
  /** The path of the pods' settings in the custom resource. */
  readonly path: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  /** Whether the operator prefers a separate node for each pod when the resource sets no affinity. */
  readonly isPreferredApart: boolean;
  /** The maximum number of unavailable pods under the operator's own disruption budget, or null if it creates none. */
  readonly awayMax: number | null;
  /** How the set's pods are replaced. Default: as a StatefulSet with the strategy in `kubernetesConfig`. */
  readonly controller?: ReturnType<typeof readUpdate>;
}

/** Builds a set of operator-managed pods and their machines. `first` is the number of pods in earlier sets. */
export const setOf = (
  objects: KubernetesObjects,
  { manifest, name, service, replicas, path, labels, isPreferredApart, awayMax, controller }: PodSetOptions,
  first: number,
): OperatorPodSet => {
  const { reader } = objects;
  checkName(reader, name, locationIn(manifest, 'metadata', 'name'));
  const described = entryAt(manifest.tree, ...path)?.value;
  const pod =
    described?.kind === 'map' ? described : ({ kind: 'map', line: manifest.tree.line, entries: new Map() } as const);
  const all = new Map([...labelsIn(entryAt(manifest.tree, 'metadata', 'labels')?.value), ...Object.entries(labels)]);
  const serving: Manifest = {
    ...manifest,
    kind: 'StatefulSet',
    tree: valuesWith('spec.serviceName', { kind: 'scalar', line: pod.line, value: service }) ?? manifest.tree,
  };
  const workload: Workload = { manifest, name, replicas, pod, labels: all, claims: [] };
  const isApart = isPreferredApart && entryAt(pod, 'affinity') === null;
  warnOfSharing(reader, workload, isApart);
  const zoneOf = zonesOf(reader, workload);
  const update =
    controller ??
    readUpdate(fieldsOf(reader, manifest), {
      kind: serving.kind,
      replicas,
      ...strategyAt('spec.kubernetesConfig.updateStrategy', 'spec.kubernetesConfig.minReadySeconds'),
    });
  const order = controller === undefined ? readOrder(fieldsOf(reader, manifest), serving.kind, replicas) : {};
  const member = { ...memberOf(objects, workload, { isApart, awayMax }), ...update, ...order };
  const pods = podsOf(objects, { ...workload, manifest: serving }, first);
  return {
    workload,
    pods,
    machines: pods.map(({ name: own, address }, index) => ({
      name: own,
      zone: zoneOf(index),
      address,
      ...hostOfPods(workload),
      pod: member,
    })),
  };
};

/** Returns the settings common to every process in an operator-managed pod. */
export const processIn = (
  pod: WorkloadPod,
  manifest: Manifest,
): Pick<ProcessSpec, 'name' | 'machine' | 'aliases' | 'restart' | 'restartDelays' | 'isContainer' | 'origin'> => ({
  name: pod.name,
  machine: pod.name,
  aliases: [...new Set([...pod.ownNames, ...pod.sharedNames])],
  restart: 'always',
  restartDelays: KUBERNETES_DELAYS,
  isContainer: true,
  origin: `${manifest.file}: pod ${pod.name}`,
});

export const integerIn = (
  { reader }: KubernetesObjects,
  manifest: Manifest,
  path: readonly string[],
  otherwise: number,
  min: number,
  max: number,
): number =>
  reader.integer(
    { ...locationIn(manifest, ...path), text: textAt(manifest.tree, ...path) || String(otherwise) },
    min,
    max,
  );

/**
 * Reads the password from the Secret referenced at `path`, by name or as `{name, key}`. Returns null if there is no
 * reference.
 */
export const passwordIn = (
  objects: KubernetesObjects,
  manifest: Manifest,
  path: readonly string[],
  key: string = textAt(manifest.tree, ...path, 'key'),
): string | null => {
  const name = textAt(manifest.tree, ...path) || textAt(manifest.tree, ...path, 'name');
  const at = locationIn(manifest, ...path);
  const held = name === '' ? null : objects.text('Secret', name, key, at, false);
  const password = held instanceof MissingSecret ? objects.assumedPassword(held, at) : held;
  if (/[\u0000-\u001f\u007f]/.test(password ?? ''))
    throw objects.reader.errorAt(
      at,
      said`the password in Secret ${name} contains a line break or another control character`,
    );
  return password;
};

/** Parses and validates the directives in `text`, numbering its lines from the line of its key. */
export const confLinesOf = (
  { reader }: KubernetesObjects,
  text: string,
  given: LocatedText,
): readonly (readonly string[])[] => {
  const at = reader.locate(given);
  const lines = readConf(padToLine(text, at.line % FILE_LINES), at.file ?? reader.file, () => 'unknown', at.key);
  return checkLines(lines, 'redis', reader.file, (warning) => reader.note(warning)).map(({ words }) => words);
};

/** Throws if the resource sets any of `paths`, which would change the deployment in ways that are not modelled. */
export const rejectUnsupportedFields = (
  { reader }: KubernetesObjects,
  manifest: Manifest,
  paths: readonly (readonly string[])[],
): void => {
  const found = paths.find((path) => entryAt(manifest.tree, ...path) !== null);
  if (found !== undefined)
    throw reader.errorAt(locationIn(manifest, ...found), said`changes what is started, which is not supported yet`);
};
