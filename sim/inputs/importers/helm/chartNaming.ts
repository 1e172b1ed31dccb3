/** Describes, for reports, the chart and version that an import used, and whether they were assumed. */
import { type Said, said } from '../../../../engine/core/said.ts';
import type { Topology } from '../../../model/topology/topology.ts';
import { CLOUDPIRATES_KEYS } from './cloudPiratesPods.ts';
import type { Chart } from './helmChart.ts';
import type { HelmReader } from './helmReader.ts';
import { BITNAMI_KEYS } from './helmValues.ts';
import { differsFromModelled, isPinned, knownChart } from './knownCharts.ts';

type Naming = Pick<Topology, 'chart' | 'chartVersion' | 'chartAssumed'>;

export const namingOf = ({ kind, product, version, isAssumed }: Chart): Naming => {
  const { name, modelled } = knownChart(kind, product);
  return {
    chart: kind === 'older' ? `${name} ${modelled}` : name,
    chartVersion: isPinned(version) ? version.trim() : modelled,
    ...(isAssumed ? { chartAssumed: 'chart' } : isPinned(version) ? {} : { chartAssumed: 'version' }),
  };
};

/** Returns the `--chart` value that selects a topology's chart, or undefined if it has no chart. */
export const chartChoiceOf = ({ chart, chartVersion = '' }: Naming): string | undefined =>
  chart === undefined ? undefined : `${chart.split(' ')[0]}@${chartVersion}`;

export const chartNotes = (reader: HelmReader, { kind, product, version, isAssumed }: Chart): readonly Said[] => {
  const known = knownChart(kind, product);
  const shared = isAssumed && kind === 'redis' && !['master', 'replica'].some((key) => reader.has(key));
  const foreign = shared ? reader.keysBesides(BITNAMI_KEYS).filter((key) => CLOUDPIRATES_KEYS.includes(key)) : [];
  return [
    ...(foreign.length === 0
      ? []
      : [
          said`${known.name} ignores ${foreign.join(', ')}, but cloudpirates/${product} does not; if that is your chart, pass --chart cloudpirates/${product}`,
        ]),
    ...(differsFromModelled(known, version)
      ? [
          said`version ${version} of ${known.name} determines the default image; start scripts, probes and hooks are those of version ${known.modelled}`,
        ]
      : []),
    ...(kind === 'valkey1' && reader.boolean('sentinel.enabled', false)
      ? [
          said`the start scripts and hooks of ${known.name} are modelled from its documentation; its periodic repair of replicas that follow another replica is not modelled`,
        ]
      : []),
  ];
};
