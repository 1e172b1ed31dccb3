/** What the outcome of a scenario assumes: versions, chart, placement and load, and what the importer left out. */
import { rateRange } from '../client/rates.ts';
import type { ResolvedScenario } from '../scenario.ts';
import { operatorSoftware } from '../topology/kubeOperator.ts';
import { VERSION_DEFAULT } from '../topology/topology.ts';
import type { Scope } from './outcome.ts';

/** `upgrades`: the versions that steps of the plan have introduced. */
export const scopeOf = (
  {
    topology: { processes, machines, chart, operator, omissions = [] },
    workload,
  }: Pick<ResolvedScenario, 'topology' | 'workload'>,
  upgrades: readonly string[] = [],
): Scope => {
  const used = machines.filter(({ pod }) => pod?.isSpare !== true);
  return {
    versions: [...new Set([...processes.map(({ version = VERSION_DEFAULT }) => version), ...upgrades])].sort(),
    chart: chart ?? null,
    ...(operator === undefined ? {} : { operator: operatorSoftware(operator) }),
    machines: new Set(used.map(({ name, host = name }) => host)).size,
    zones: new Set(used.map(({ zone }) => zone)).size,
    operationsPerSecond: workload.clients.reduce((sum, client) => sum + rateRange(client)[1], 0),
    omissions,
  };
};
