/** The example scenarios at the start of the scenario reference. */
import type { ScenarioFile } from '../../../sim/run/validate/scenarioFile.ts';

const SCHEMA = './node_modules/faultline/scenario.schema.json';

/** Three data nodes, and three sentinels that watch them. */
export const SENTINEL_EXAMPLE: ScenarioFile = {
  $schema: SCHEMA,
  name: 'primary-loses-power',
  topology: {
    processes: [
      { name: 'n1' },
      { name: 'n2', follows: 'n1' },
      { name: 'n3', follows: 'n1' },
      { name: 's1', kind: 'sentinel' },
      { name: 's2', kind: 'sentinel' },
      { name: 's3', kind: 'sentinel' },
    ],
    watch: { downAfterMs: 5000 },
  },
  plan: [{ when: { atMs: 20_000 }, do: 'power', target: 'the primary', forMs: 30_000 }],
  expects: { failovers: { min: 1 }, downtimeMs: { max: 20_000 } },
};

export const EXAMPLES: readonly { readonly says: string; readonly scenario: ScenarioFile }[] = [
  {
    says: 'Three data nodes monitored by three sentinels. The primary loses power for 30 seconds.',
    scenario: SENTINEL_EXAMPLE,
  },
  {
    says: 'A cluster with custom clients. A replica fails as soon as it is elected, and an operator restarts the failed nodes.',
    scenario: {
      $schema: SCHEMA,
      name: 'elected-and-killed',
      teaches: 'The slots are unavailable until the next election, or until the node returns.',
      topology: {
        processes: [{ name: 'n1' }, { name: 'n2' }, { name: 'n3' }, { name: 'n4' }, { name: 'n5' }, { name: 'n6' }],
        cluster: { replicas: 1 },
      },
      workload: {
        clients: [
          { name: 'C1', kind: 'register', keys: 12 },
          { name: 'C2', kind: 'counter', operationsPerSecond: 50 },
        ],
      },
      plan: [
        { when: { atMs: 20_000 }, do: 'stop', target: 'the primary of slot 0' },
        { when: { after: { kind: 'note.leader' } }, do: 'stop', target: 'the primary of slot 0' },
        { when: { atMs: 70_000 }, do: 'start', target: 'the dead nodes' },
      ],
      durationMs: 90_000,
      expects: { verdicts: { 'one-elected-per-epoch': 'holds', 'slot-maps-agree': 'holds' } },
    },
  },
  {
    says: 'One client ramps up its request rate over ten seconds, and a burst from another coincides with the failover, whose events must occur in the expected order.',
    scenario: {
      $schema: SCHEMA,
      name: 'rush-hour',
      topology: {
        processes: [{ name: 'n1' }, { name: 'n2', follows: 'n1' }, { name: 's1', kind: 'sentinel' }],
        watch: { downAfterMs: 3000 },
      },
      workload: {
        clients: [
          { name: 'shop', rates: [{ atMs: 10_000, operationsPerSecond: 200, overMs: 10_000 }] },
          {
            name: 'jobs',
            kind: 'register',
            rates: [
              { atMs: 20_000, operationsPerSecond: 300 },
              { atMs: 25_000, operationsPerSecond: 10 },
            ],
          },
        ],
      },
      plan: [{ when: { atMs: 22_000 }, do: 'stop', target: 'n1' }],
      durationMs: 40_000,
      expects: {
        primary: 'n2',
        acknowledged: { min: 4000 },
        order: [
          { kind: 'note.odown' },
          { kind: 'note.leader', node: 's1' },
          { kind: 'note.role', node: 'n2', fields: { role: 'primary' } },
        ],
      },
    },
  },
  {
    says: 'An operator moves a replica to another primary. CLUSTER REPLICATE requires a node ID, which is not known before the run.',
    scenario: {
      $schema: SCHEMA,
      name: 'replica-given-away',
      topology: {
        processes: [{ name: 'n1' }, { name: 'n2' }, { name: 'n3' }, { name: 'n4' }, { name: 'n5' }, { name: 'n6' }],
        cluster: { replicas: 1 },
      },
      plan: [
        {
          when: { atMs: 20_000 },
          do: 'command',
          target: 'n5',
          with: { argv: ['CLUSTER', 'REPLICATE', { idOf: 'n2' }] },
        },
      ],
      durationMs: 30_000,
      expects: { follows: { n5: 'n2' } },
    },
  },
];
