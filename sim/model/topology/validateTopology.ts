/** Validates a topology from untrusted JSON, and limits its size, before anything runs. */
import { readAs } from '../../base/schema/readField.ts';
import type { Topology } from './topology.ts';
import { TOPOLOGY } from './topologyFields.ts';

/** Validates a topology. Throws a `ScenarioError` that lists every problem, located relative to `path`. */
export const validateTopology = (value: unknown, path: string): Topology => readAs(TOPOLOGY, value, path);
