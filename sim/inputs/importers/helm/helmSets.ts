/** Reads chart settings that apply to a whole set of pods: their start order and shared volume claims. */
import { roleWord } from '../../../../engine/index.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { sharedFiles } from '../images/dataDirectory.ts';
import type { Chart } from './helmChart.ts';
import type { HelmReader } from './helmReader.ts';

/** Whether the chart's StatefulSet with several pods uses the pod management policy `OrderedReady`. */
export const hasOrderedPods = (reader: HelmReader, { kind }: Chart): boolean => {
  const isOrdered = (path: string, usual = ''): boolean => reader.text(path, usual) !== 'Parallel';
  if (kind === 'cluster') return isOrdered('redis.podManagementPolicy', 'Parallel');
  if (kind === 'ha') return isOrdered('podManagementPolicy');
  if (kind !== 'redis') return true;
  const isStateful =
    reader.boolean('sentinel.enabled', false) || reader.text('replica.kind', 'StatefulSet') === 'StatefulSet';
  return isStateful && isOrdered('replica.podManagementPolicy');
};

/** Returns the Helm values sections that can set `existingClaim`, each with the number of pods that would mount it. */
const claimantsOf = (reader: HelmReader, { kind }: Chart, nodes: number): Readonly<Record<string, number>> => {
  if (kind === 'cloudPirates') return { persistence: nodes };
  if (kind !== 'redis') return {};
  return reader.boolean('sentinel.enabled', false)
    ? { 'replica.persistence': nodes }
    : { 'replica.persistence': nodes - 1, [`${roleWord('primary')}.persistence`]: 1 };
};

/** Warns if several pods would use the same directory of an `existingClaim`. `nodes` is the number of data nodes. */
export const warnOfSharedClaims = (reader: HelmReader, chart: Chart, nodes: number): void => {
  const claims = Object.entries(claimantsOf(reader, chart, nodes)).flatMap(([section, pods]) => {
    const text = (key: string): string => reader.text(`${section}.${key}`, '');
    const isShared =
      text('existingClaim') !== '' && reader.boolean(`${section}.enabled`, true) && !text('subPathExpr').includes('$(');
    return isShared ? [{ section, pods, directory: `${text('existingClaim')}/${text('subPath')}` }] : [];
  });
  for (const same of groupBy(claims, ({ directory }) => directory)) {
    const count = same.reduce((sum, { pods }) => sum + pods, 0);
    if (count > 1) reader.warn(`${same[0].section}.existingClaim`, sharedFiles(count));
  }
};
