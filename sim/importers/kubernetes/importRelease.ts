/** The Redis among the releases of some manifests, as the importers of its chart read it. */
import { type Sentence, said } from '../../../engine/core/said.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { importChart } from '../helm/helm.ts';
import { type Chart, chartOfRelease } from '../helm/helmChart.ts';
import { type Values, mergeValues } from '../helm/valuesFiles.ts';
import type { ImageVersions } from '../imageVersions.ts';
import { placeOf } from '../placed.ts';
import type { Topology } from '../../topology/topology.ts';
import { readManifests, refuse } from './manifests.ts';
import { type Release, releasesIn } from './release.ts';

/** Makers of charts for Redis that are not read, by a part of their repositories' addresses. */
const OTHERS: readonly (readonly [RegExp, string])[] = [
  [/groundhog2k/i, 'groundhog2k'],
  [/cloudpirates/i, 'CloudPirates'],
  [/ot-container-kit|opstree/i, 'OT-CONTAINER-KIT'],
  [/enapter/i, 'Enapter'],
];
/** Servers that speak Redis's protocol and behave otherwise. */
const OTHER_SERVERS = /^(?:keydb|dragonfly|kvrocks|garnet)/i;

export interface FoundRelease {
  readonly release: Release;
  readonly chart: Chart;
}

/** The first one with a Redis; null: there is none. Throws `ScenarioError`. */
export const findRelease = (files: readonly DeploymentFile[]): FoundRelease | null => {
  const [first = null] = withRedis(releasesIn(readManifests(files), () => {}));
  return first;
};

const withRedis = (releases: readonly Release[]): readonly FoundRelease[] =>
  releases.flatMap((release) => {
    const chart = chartIn(release);
    return chart === null ? [] : [{ release, chart }];
  });

/** `warnings`: what is to be said already. Throws `ScenarioError`, also if no release has a Redis. */
export const importRelease = (
  releases: readonly Release[],
  warnings: readonly Sentence[],
  versions: ImageVersions,
): Topology => {
  const found = withRedis(releases);
  const others = releases.filter((release) => !found.some((one) => one.release === release));
  const [first, second] = found;
  if (first === undefined) {
    const [{ at }] = others as [Release];
    throw refuse(
      at,
      said`installs ${others.map(({ chart }) => chart.name).join(', ')}, but no supported Redis chart; the charts from Bitnami, redis-ha and the Valkey project are supported`,
    );
  }
  if (second !== undefined)
    throw refuse(
      second.release.at,
      said`is one of several deployments (${first.release.name} is another); pass one at a time`,
    );
  const left = others.map(({ at, chart }) => said`${placeOf(at, at.file)}: installs ${chart.name} and is ignored`);
  return importChart(first.chart, [...warnings, ...left], versions);
};

const chartIn = (release: Release): Chart | null => {
  const {
    chart: { name, repository },
    at,
  } = release;
  const maker = /redis|valkey|keydb/i.test(name)
    ? OTHERS.find(([pattern]) => pattern.test(repository))?.[1]
    : undefined;
  if (maker !== undefined)
    throw refuse(
      at,
      said`is the ${name} chart from ${maker}, which is not supported yet; the charts from Bitnami, redis-ha and the Valkey project are supported`,
    );
  if (OTHER_SERVERS.test(name)) throw refuse(at, said`${name} is not Redis and would behave differently`);
  return chartOfRelease(valuesOf(release), release.chart);
};

const valuesOf = ({ manifest: { file, tree }, name, values }: Release): Values => ({
  ...mergeValues(values.length === 0 ? [{ file, tree: { kind: 'map', line: tree.line, entries: new Map() } }] : values),
  release: name,
});
