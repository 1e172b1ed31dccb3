/** Checks a topology from unknown JSON, and limits its size, before anything runs. */
import { readAs } from '../schema/readField.ts';
import type { Topology } from './topology.ts';
import { TOPOLOGY } from './topologyFields.ts';

/** Throws `ScenarioError` with everything that is wrong. `path`: where it stands. */
export const validateTopology = (value: unknown, path: string): Topology => readAs(TOPOLOGY, value, path);
