/** What the outcome of a scenario assumes: versions, chart, placement and load, and what the importer left out. */
import { rateRange } from '../client/rates.ts';
import type { ResolvedScenario } from '../scenario.ts';
import { sizeModelOf } from '../topology/size.ts';
import { operatorSoftware } from '../topology/kubeOperator.ts';
import { VERSION_DEFAULT } from '../topology/topology.ts';
import type { Scope } from './outcome.ts';

/** `upgrades`: the versions that steps of the plan have introduced. */
export const scopeOf = (
  {
    topology: { processes, machines, chart, chartVersion, chartAssumed, operator, omissions = [], size, unplaced = [] },
    workload,
  }: Pick<ResolvedScenario, 'topology' | 'workload'>,
  upgrades: readonly string[] = [],
): Scope => {
  const used = machines.filter(({ pod }) => pod?.isSpare !== true);
  const containers = used.filter(({ name }) => unplaced.includes(name)).length;
  const model = size === undefined ? null : sizeModelOf(size, 1);
  return {
    versions: [...new Set([...processes.map(({ version = VERSION_DEFAULT }) => version), ...upgrades])].sort(),
    chart: chart ?? null,
    ...(chartVersion === undefined ? {} : { chartVersion }),
    ...(chartAssumed === undefined ? {} : { chartAssumed }),
    ...(operator === undefined ? {} : { operator: operatorSoftware(operator) }),
    machines: new Set(used.map(({ name, host = name }) => host)).size,
    ...(containers < 2 ? {} : { containers }),
    zones: new Set(used.map(({ zone }) => zone)).size,
    operationsPerSecond: workload.clients.reduce((sum, client) => sum + rateRange(client)[1], 0),
    ...(workload.outside !== undefined && workload.clients.length === 0 ? { isOutsideOnly: true } : {}),
    omissions,
    ...(model === null
      ? {}
      : {
          size: {
            data: model.dataBytes,
            writeRate: model.writeBytesPerSecond,
            keys: size?.keys ?? Math.floor(model.dataBytes / model.keyBytes),
            speeds: model.speeds,
          },
        }),
  };
};
