/**
 * Collects the assumptions behind a scenario's outcome: versions, chart, placement, load, and what the importer
 * ignored.
 */
import { rateRange } from '../../world/client/rates.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import { sizeModelOf } from '../../model/topology/size.ts';
import { operatorSoftware } from '../../model/topology/kubeOperator.ts';
import { VERSION_DEFAULT } from '../../model/topology/topology.ts';
import type { RunOmission, Scope } from '../../model/results/outcome.ts';

/** Returns the assumptions behind a scenario's results. `upgrades` are the versions that plan steps have introduced. */
export const scopeOf = (
  {
    topology: {
      processes,
      machines,
      chart,
      chartVersion,
      chartAssumed,
      operator,
      managed,
      omissions = [],
      size,
      unplaced = [],
    },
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
    ...(managed === undefined ? {} : { failoverDelayMs: managed.delayMs }),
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

/**
 * Collects the distinct warnings about unmodelled behaviour that arose in these runs. The field is absent if none did.
 */
export const runOmissionsOf = (
  results: readonly Partial<Pick<Scope, 'omissions'>>[],
): { readonly omissions?: readonly RunOmission[] } => {
  const all = results.flatMap(({ omissions = [] }) => omissions).filter((omission) => 'phrase' in omission);
  return all.length === 0 ? {} : { omissions: [...new Map(all.map((omission) => [omission.text, omission])).values()] };
};

/** Adds to a scope the warnings about unmodelled behaviour that arose in these runs. */
export const withRunOmissions = (scope: Scope, results: Parameters<typeof runOmissionsOf>[0]): Scope => ({
  ...scope,
  omissions: [...scope.omissions, ...(runOmissionsOf(results).omissions ?? [])],
});
