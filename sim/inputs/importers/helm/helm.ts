/**
 * Imports the values of Redis and Valkey Helm charts as a topology. Each pod is a machine, placed as the values
 * specify.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { KUBERNETES_DELAYS } from '../../../model/topology/platform.ts';
import type { ReadText, Topology } from '../../../model/topology/topology.ts';
import type { ImageVersions } from '../imageVersions.ts';
import type { SourceLocation } from '../sourceLocation.ts';
import { withOrder } from '../podUpdate.ts';
import { warnOfMesh, warnOfProbePorts } from '../unread/meshAndProbeWarnings.ts';
import { unreadIn, warnOfUnread } from '../unread/unreadKeys.ts';
import { warningFields, withWarningsOnError } from '../warnings.ts';
import { chartNotes, namingOf } from './chartNaming.ts';
import { cloudPiratesPods } from './cloudPiratesPods.ts';
import { haPods } from './haPods.ts';
import { type Chart, chartOf, chartOfRelease, findChart } from './helmChart.ts';
import { clusterPods } from './helmCluster.ts';
import { HelmReader } from './helmReader.ts';
import { replicatedPods } from './helmReplication.ts';
import { sentinelPods } from './helmSentinels.ts';
import { hasOrderedPods, warnOfSharedClaims } from './helmSets.ts';
import { defaultsOf, knownChart } from './knownCharts.ts';
import { chartBeside, isChartFile } from './localChart.ts';
import { olderPods } from './olderPods.ts';
import { valkeyPods } from './valkeyPods.ts';
import { readValues } from './valuesFiles.ts';
import { withTls } from '../tlsLines.ts';
import { IN_MEMORY } from '../images/dataDirectory.ts';

/** The chart names for the warning that a Bitnami chart was assumed. Other kinds are shown as `redis` or `valkey`. */
const GUESSED: Readonly<Partial<Record<Chart['kind'], string>>> = { cluster: 'redis-cluster', older: 'redis 13' };

/**
 * Imports Helm values files; as in Helm, later files override earlier ones. A Chart.yaml beside them names the chart and
 * its version. See `findChart` for `wanted`. Throws `ScenarioError`.
 */
export const importHelmValues = (
  files: readonly DeploymentFile[],
  read: ReadText,
  versions: ImageVersions,
  wanted?: string,
): Topology => {
  const described = chartBeside(files, read);
  const others = files.filter(({ file }) => described === null || !isChartFile(file));
  const values = readValues(others.length > 0 ? others : files);
  const chart = (described && chartOfRelease(values, described, wanted)) ?? chartOf(values, wanted);
  return importChart(chart, [], versions);
};

/**
 * Builds the topology of an identified chart. `warnings` are earlier warnings about the values, to include in the
 * result.
 */
export const importChart = (chart: Chart, warnings: readonly Sentence[], versions: ImageVersions): Topology => {
  const defaults = defaultsOf(knownChart(chart.kind, chart.product), chart.version);
  const reader = new HelmReader(chart.place, defaults);
  for (const warning of warnings) reader.note(warning);
  return withWarningsOnError(
    () => reader.warnings,
    () => deployChart(reader, chart, defaults['image.tag'] ?? '', versions),
  );
};

/** Builds a topology from a chart's values. `tag` is the tag of the chart's default image. */
const deployChart = (reader: HelmReader, chart: Chart, tag: string, versions: ImageVersions): Topology => {
  if (chart.isGuessed) {
    reader.warn('', said`does not identify its chart; assuming Bitnami's ${GUESSED[chart.kind] ?? chart.product}`);
  }
  const { processes, proxies, ...pods } = podsOf(reader, chart);
  for (const section of ['master', 'replica']) {
    const path = `${section}.persistence`;
    if (
      chart.kind === 'redis' &&
      !reader.boolean(`${path}.enabled`, true) &&
      reader.text(`${path}.medium`, '') === 'Memory'
    )
      reader.warn(`${path}.medium`, IN_MEMORY);
  }
  const version = versions.of({ product: chart.product, tag: reader.text('image.tag', '') || tag });
  const secured = reader.boolean('tls.enabled', false) ? processes.map(withTls) : processes;
  const notes = [...versions.notes, ...chartNotes(reader, chart)];
  const warn = ({ key }: SourceLocation, message: Sentence): void => reader.warn(key, message);
  const machines = withOrder(pods.machines, hasOrderedPods(reader, chart));
  warnOfSharedClaims(reader, chart, processes.filter(({ kind }) => kind === 'redis').length);
  warnOfProbePorts(chart.place.root, secured, warn);
  warnOfMesh(chart.place.root, warn);
  warnOfUnread(unreadIn(chart.place.root, 'chart'), machines.length > 1, warn);
  return {
    name: reader.file,
    ...namingOf(chart),
    ...pods,
    machines,
    processes: secured.map((process) => ({
      ...process,
      isContainer: true,
      restartDelays: KUBERNETES_DELAYS,
      ...version,
    })),
    ...(proxies === undefined ? {} : { proxies }),
    ...warningFields(reader.warnings, notes),
  };
};

const podsOf = (reader: HelmReader, chart: Chart): Pick<Topology, 'machines' | 'processes' | 'proxies' | 'cluster'> => {
  switch (chart.kind) {
    case 'cluster':
      return clusterPods(reader, chart);
    case 'older':
      return olderPods(reader, chart);
    case 'ha':
      return haPods(reader, chart);
    case 'valkey':
    case 'valkey1':
      return valkeyPods(reader, chart);
    case 'cloudPirates':
      return cloudPiratesPods(reader, chart);
    case 'redis':
      return reader.boolean('sentinel.enabled', false) ? sentinelPods(reader, chart) : replicatedPods(reader, chart);
  }
};

/**
 * Whether the files look like values of a chart, and not like Docker Compose. Throws `ScenarioError` for YAML that
 * cannot be read.
 */
export const isHelmValues = (files: readonly DeploymentFile[]): boolean => findChart(readValues(files)) !== null;
