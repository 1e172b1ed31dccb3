/** A server that gets SIGTERM before it has loaded its snapshot must not replace that snapshot with an empty one. */
import { expect, test } from 'vitest';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import { readScenario } from '../../scenarios/authoring/resolve.ts';
import { noOtherFiles } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';

const file = (delayMicros: number) => ({
  name: 'SIGTERM at start-up',
  topology: { processes: [{ name: 'n1', restart: 'no', directives: [['save', '100', '1']] }] },
  workload: {
    clients: [{ name: 'C1', kind: 'setAdd', server: 'n1:6379', operationsPerSecond: 20, untilMs: 900 }],
    probes: [],
  },
  plan: [
    { when: { atMs: 1000 }, do: 'terminate', target: 'n1' },
    { when: { atMs: 2000 }, do: 'start', target: 'n1' },
    { when: { atMicros: 2_000_000 + delayMicros }, do: 'terminate', target: 'n1' },
    { when: { atMs: 3000 }, do: 'start', target: 'n1' },
  ],
  durationMs: 4000,
  settlingMs: 2000,
});

requireVersions(() => {
  test.for([0, 1, 100, 10_000])('SIGTERM %i microseconds after a restart loses no saved write', (delayMicros) => {
    const scenario = readScenario(file(delayMicros), 'file', noOtherFiles);
    for (const options of [{ binary: serverOf('redis-7.0') }, {}]) {
      const { ledger } = runScenario(scenario, 1, options);
      expect(ledger.acknowledged).toBeGreaterThan(5);
      expect(ledger.lost, JSON.stringify(options)).toBe(0);
    }
  });
});
