/** A property over drawn deployments and plans. */
import * as fc from 'fast-check';
import { runScenario } from 'faultline';
import { clusterTopologies, plans, replicationTopologies, scenarios, sentinelTopologies } from 'faultline/arbitraries';

const topology = fc.oneof(replicationTopologies(), sentinelTopologies());
await fc.assert(
  fc.property(
    scenarios({ durationMs: 8000, topology }),
    fc.nat(1000),
    (scenario, seed) => runScenario({ ...scenario, settlingMs: 5000 }, seed).ledger.bugs === 0,
  ),
  { numRuns: 3, seed: 42 },
);
await fc.assert(
  fc.property(
    clusterTopologies().chain((drawn) => plans(drawn, 10_000)),
    (plan) => plan.every(({ mayMiss }) => mayMiss),
  ),
  { numRuns: 5, seed: 42 },
);
