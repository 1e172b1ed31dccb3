/** All kinds that a chaos plan can contain: single faults, actions, and named pairs of faults. */
import type { Topology } from '../../model/topology/topology.ts';
import { ACTION_ROWS } from './actionRows.ts';
import { FAULT_ROWS } from './faultRows.ts';
import { type ChaosRow, topologyTraitsOf } from './planContext.ts';
import { PAIR_ROWS } from './pairRows.ts';

export const CHAOS_ROWS: readonly ChaosRow[] = [...FAULT_ROWS, ...ACTION_ROWS, ...PAIR_ROWS];

/** The names of all chaos fault kinds. `chaosKinds` returns those that a given topology supports. */
export const CHAOS_KINDS: readonly string[] = CHAOS_ROWS.map(({ name }) => name);

/** Returns the chaos fault kinds that this topology supports. */
export const chaosKinds = (topology: Topology): readonly string[] => {
  const shape = topologyTraitsOf(topology);
  return CHAOS_ROWS.filter((row) => row.fits(shape)).map(({ name }) => name);
};
