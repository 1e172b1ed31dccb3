/** A statement about a standalone Redis node that `faultline claims` tests by simulation. */
import { said } from '../../../engine/core/said.ts';
import { INFO_REPLICATION } from '../../../sim/base/protocolNames.ts';
import type { Claim } from './claim.ts';
import { oneNodeDies } from './replicationRuns.ts';
import { infoField, injectedMs, promotions, replyTo, seconds, downtimeMs } from './observedRun.ts';

export const standaloneClaims: readonly Claim[] = [
  {
    n: 1,
    group: 'standalone',
    statement: said`One node: no redundancy, no failover.`,
    expected: 'holds',
    cases: [
      {
        scenario: oneNodeDies,
        observe: (run) => {
          const copies = Number(
            infoField(replyTo(run, 'redis', 'INFO replication'), INFO_REPLICATION.connectedReplicas),
          );
          const taken = promotions(run, injectedMs(run, 1)).length;
          const { virtualMs } = run.report;
          const untilTheEnd = downtimeMs(run) > virtualMs - injectedMs(run, 1) - 15_000;
          return {
            holds: copies === 0 && taken === 0 && untilTheEnd,
            evidence: said`the node had ${copies} replicas, and was killed at ${seconds(injectedMs(run, 1))}; no node took over, and no write was acknowledged for the remaining ${seconds(downtimeMs(run))}`,
          };
        },
      },
    ],
  },
];
