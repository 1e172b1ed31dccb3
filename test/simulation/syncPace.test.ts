/**
 * Tests that a failed full sync is retried at the primary's next cron, as on real servers
 * (`test/binary/replicaLinks.test.ts`).
 */
import { expect, test } from 'vitest';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import { runScenario } from '../../sim/index.ts';
import { clientsFor, zonesOf } from '../../sim/world/client/defaultClients.ts';

test.each([
  ['n1', 'no'],
  ['n2', 'no'],
  ['n2', 'yes'],
])('a full sync is retried ten times a second while %s has a full disk (repl-diskless-sync %s)', (full, diskless) => {
  const directives = [
    ['repl-diskless-sync', diskless],
    ['repl-diskless-sync-delay', '0'],
  ];
  const topology = topologyOf('pace', [
    { name: 'n1', directives },
    { name: 'n2', follows: 'n1', directives },
  ]);
  const { syncs } = runScenario(
    {
      name: 'pace',
      teaches: 'x',
      topology,
      workload: clientsFor(topology, zonesOf(topology)),
      durationMs: 5000,
      settlingMs: 1000,
      plan: [{ when: { atMs: 0 }, do: 'fullDisk', target: full, forMs: 4000 }],
      expects: { verdicts: {} },
    },
    1,
  );
  expect(syncs.full).toBeGreaterThan(38);
  expect(syncs.full).toBeLessThan(43);
});
