/** Lists the actions of a test from its finished run. */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { testActionsOf } from '../analysis/actions/testActions.ts';
import type { RunReport } from '../model/report.ts';
import type { SavedTest, TestAction } from '../model/results/testActions.ts';
import type { World } from './world.ts';

/** Returns no actions unless the world was made for a test. */
export const actionsOf = (world: World, report: RunReport, test: SavedTest): readonly TestAction[] => {
  const { applications, scenario, observers } = world;
  const { log, uses, outside } = applications;
  if (log === null) return [];
  return testActionsOf({
    ...{ log, report, test, messages: uses.messages, topology: scenario.topology },
    endAt: test.failure?.to ?? scenario.durationMs * MICROS_PER_MS,
    executedAt: (operation) => observers.ledger.write(operation)?.executedAt ?? Infinity,
    machineAt: (address) => outside.find(({ running }) => running.machine.address === address)?.name ?? null,
  });
};
