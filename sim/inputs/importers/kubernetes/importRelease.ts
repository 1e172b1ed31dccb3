/** Finds the Helm release that installs Redis among the manifests, and imports it with its chart's importer. */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { importChart } from '../helm/helm.ts';
import { type Chart, chartOfRelease } from '../helm/helmChart.ts';
import { renderRelease } from '../helm/renderCommand.ts';
import type { NearbyFiles } from '../helm/namedValueFiles.ts';
import { type Values, mergeValues } from '../helm/valuesFiles.ts';
import type { ImageVersions } from '../imageVersions.ts';
import { omitted } from '../omitted.ts';
import { unreadIn, warnOfUnread } from '../unread/unreadKeys.ts';
import { routine, withWarnings, Warnings } from '../warnings.ts';
import { itemsAt, entryAt, markRead } from '../yamlTree.ts';
import { formatLocation } from '../sourceLocation.ts';
import type { Topology } from '../../../model/topology/topology.ts';
import { type Manifest, locationIn, refuse } from './manifests.ts';
import { type Release, releasesIn } from './release.ts';

/** Publishers of unsupported Redis charts, each with a pattern for its repository URL. */
const UNSUPPORTED_PUBLISHERS: readonly (readonly [RegExp, string])[] = [
  [/groundhog2k/i, 'groundhog2k'],
  [/ot-container-kit|opstree/i, 'OT-CONTAINER-KIT'],
  [/enapter/i, 'Enapter'],
];
/** Matches servers that speak the Redis protocol but behave differently. */
const OTHER_SERVERS = /^(?:keydb|dragonfly|kvrocks|garnet)/i;

export interface FoundRelease {
  readonly release: Release;
  readonly chart: Chart;
}

/** Returns the first Helm release that installs Redis, or null if there is none. Throws `ScenarioError`. */
export const findRelease = (
  manifests: readonly Manifest[],
  beside: NearbyFiles,
  wanted?: string,
): FoundRelease | null =>
  withRedis(
    releasesIn(manifests, beside, () => {}),
    wanted,
  )[0] ?? null;

const withRedis = (releases: readonly Release[], wanted?: string): readonly FoundRelease[] =>
  releases.flatMap((release) => {
    const chart = chartIn(release, wanted);
    return chart === null ? [] : [{ release, chart }];
  });

/**
 * Imports the release that installs Redis, keeping the earlier `warnings`. Throws `ScenarioError` unless there is
 * exactly one.
 */
export const importRelease = (
  releases: readonly Release[],
  warnings: readonly Sentence[],
  versions: ImageVersions,
  wanted?: string,
): Topology => {
  const found = withRedis(releases, wanted);
  const others = releases.filter((release) => !found.some((candidate) => candidate.release === release));
  const [first, second] = found;
  if (first === undefined) {
    const [other] = others as [Release];
    throw refuse(
      other.at,
      said`installs ${others.map(({ chart }) => chart.name).join(', ')}, but no supported Redis chart; ${helmTemplateHint(other)}`,
    );
  }
  if (second !== undefined)
    throw refuse(
      second.release.at,
      said`is one of several deployments (${first.release.name} is another); pass one at a time`,
    );
  const left = others.map(({ at, chart }) =>
    routine(said`${formatLocation(at, at.file)}: installs ${chart.name} and is ignored`),
  );
  const { manifest } = first.release;
  const patched =
    itemsAt(manifest.tree, 'spec', 'postRenderers').length === 0
      ? []
      : [
          omitted(
            'patch',
            said`${formatLocation(locationIn(manifest, 'spec', 'postRenderers'), manifest.file)}: is not applied; to include it, pass the output of 'helm get manifest'`,
          ),
        ];
  const topology = importChart(first.chart, [...warnings, ...left, ...patched], versions);
  // The chart importer has already reported unread values, so do not report them again.
  for (const { tree } of first.release.values) markRead(tree);
  markRead(entryAt(manifest.tree, 'spec', 'postRenderers')?.value);
  const unread = new Warnings();
  if (!others.some((other) => other.manifest === manifest))
    warnOfUnread(unreadIn(manifest.tree, 'release'), false, (at, message) =>
      unread.add(said`${formatLocation(at, manifest.file)}: ${message}`),
    );
  return withWarnings(topology, unread.all);
};

const helmTemplateHint = ({ name, chart, values }: Release): Sentence => renderRelease(name, chart, values.length > 0);

const chartIn = (release: Release, wanted?: string): Chart | null => {
  const {
    chart: { name, repository },
    at,
  } = release;
  const maker = /redis|valkey|keydb/i.test(name)
    ? UNSUPPORTED_PUBLISHERS.find(([pattern]) => pattern.test(repository))?.[1]
    : undefined;
  if (maker !== undefined && wanted === undefined)
    throw refuse(
      at,
      said`is the ${name} chart from ${maker}, whose values are not supported; ${helmTemplateHint(release)}`,
    );
  if (OTHER_SERVERS.test(name)) throw refuse(at, said`${name} is not Redis and would behave differently`);
  return chartOfRelease(valuesOf(release), release.chart, wanted);
};

const valuesOf = ({ manifest: { file, tree }, name, values }: Release): Values => ({
  ...mergeValues(values.length === 0 ? [{ file, tree: { kind: 'map', line: tree.line, entries: new Map() } }] : values),
  release: name,
});
