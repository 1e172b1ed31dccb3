/** The runs of the quorum grid. Loaded when the grid asks for its first cell. */
import { runCell, scenarioOfCell } from '../../scenarios/catalog/quorum/cellRun.ts';
import { runClusterCell, scenarioOfClusterCell } from '../../scenarios/catalog/quorum/clusterCellRun.ts';
import { clientsFor, zonesOf } from '../../sim/world/client/defaultClients.ts';
import { SERVICE_CHECK } from '../../sim/run/judge.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import { GRID_SEED, type GridCell, type GridResult, isOfSentinel } from './gridCell.ts';

const SETTLING_MS = 30_000;

/** Simulates a cell with the same run that `faultline quorum` uses for this cell and seed. */
export const simulatedResult = (cell: GridCell): GridResult => {
  if (!isOfSentinel(cell)) return runClusterCell(cell, GRID_SEED).served;
  const { failoverMs, odown } = runCell(cell, GRID_SEED);
  return failoverMs === null ? (odown ? 'noLeader' : 'noQuorum') : 'failover';
};

/**
 * Returns a scenario for watching a cell: the same deployment and faults, plus clients. The nodes use an AOF, so that
 * restarting dead nodes at the end loses no data.
 */
export const watchedScenario = (cell: GridCell): ResolvedScenario => {
  const scenario = isOfSentinel(cell) ? scenarioOfCell(cell, GRID_SEED) : scenarioOfClusterCell(cell, GRID_SEED);
  const { topology } = scenario;
  const processes = topology.processes.map((process) =>
    process.kind === 'redis'
      ? { ...process, persistentData: true, directives: [...process.directives, ['appendonly', 'yes']] }
      : process,
  );
  return {
    ...scenario,
    topology: { ...topology, processes },
    workload: clientsFor(topology, zonesOf(topology)),
    settlingMs: SETTLING_MS,
    restartsIfDown: true,
    expects: { verdicts: { [SERVICE_CHECK]: 'any' }, failovers: { min: 0 } },
  };
};
