/**
 * "Jepsen: Redis" (Kyle Kingsbury, 2013), https://aphyr.com/posts/283-jepsen-redis: five nodes, each with a sentinel,
 * are partitioned into {n1, n2} and {n3, n4, n5}. n1 keeps acknowledging writes while the majority elects another
 * primary. When the network heals, n1 is demoted, and 56% of all acknowledged writes are lost.
 *
 * The clients are not partitioned: each still reaches n1, and stays connected as long as n1 replies.
 */
import type { ClientSpec } from '../../../sim/model/scenario.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, client, partition } from '../../authoring/plan.ts';
import { sentinelDeployment, sentinelsOf } from '../sentinel/deployment.ts';
import { PRIMARY_NAME } from '../../authoring/topologies.ts';
import type { Incident } from './incident.ts';

const five = sentinelDeployment({ replicas: 4, sentinels: 5, quorum: 3, placement: 'beside' });
const locator = { sentinel: { name: PRIMARY_NAME, sentinels: sentinelsOf(five), listens: false } };

export const jepsen2013: Incident = {
  reports: ['https://aphyr.com/posts/283-jepsen-redis'],
  says: 'Partitioned from the majority, the old primary keeps acknowledging writes; when the network heals it is demoted, and 56 % of all acknowledged writes are lost.',
  today: 'shown',
  scenario: {
    name: 'incidents/jepsen-2013',
    teaches:
      'The 2013 Jepsen partition test: two primaries at the same time, and more than half of all acknowledged writes are lost.',
    topology: five,
    workload: {
      clients: [1, 2, 3, 4, 5].map((ordinal): ClientSpec =>
        client(`C${ordinal}`, 'setAdd', { ...locator, operationsPerSecond: 7 }),
      ),
      probes: [{ name: 'P1', zone: 'zone-a', ...locator }],
    },
    plan: [
      partition(
        at(12_000),
        [
          ['n1', 'n2'],
          ['n3', 'n4', 'n5'],
        ],
        20_000,
      ),
    ],
    durationMs: 56_000,
    settlingMs: 20_000,
    expects: { verdicts: sentinelsHold, failovers: { min: 1, max: 1 }, lost: { min: 990 } },
  },
};
