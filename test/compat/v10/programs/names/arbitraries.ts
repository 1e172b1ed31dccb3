/** All that faultline/arbitraries exports. */
import {
  ARBITRARY_BOUNDS, type ScenarioOptions, clusterTopologies, plans, replicationTopologies, scenarios,
  sentinelTopologies, topologies,
} from 'faultline/arbitraries';

type Has<Type, Field extends Type extends unknown ? keyof Type : never> = Field;

export type Fields = [
  Has<ScenarioOptions, 'durationMs' | 'topology'>,
];

export type Others = [
];

export const values: readonly unknown[] = [
  ARBITRARY_BOUNDS, clusterTopologies, plans, replicationTopologies, scenarios, sentinelTopologies, topologies,
];
if (values.includes(undefined)) throw new Error('a value is not there');
