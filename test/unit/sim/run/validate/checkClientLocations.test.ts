import { expect, test } from 'vitest';
import { checkClientLocations } from '../../../../../sim/run/validate/checkClientLocations.ts';
import type { ResolvedScenario } from '../../../../../sim/index.ts';
import { scenarios } from '../../../../../scenarios/index.ts';
import { resolvedScenario } from '../../../../simulation/resolvedScenario.ts';
import { refusalOf } from '../../../../support/sim/refusalOf.ts';
import { Problems } from '../../../../../sim/base/schema/problems.ts';

const check = (scenario: ResolvedScenario): void => {
  const problems = new Problems();
  checkClientLocations(scenario, problems);
  problems.throwAll();
};

const scenario = resolvedScenario('replication/link-cut');
const [first] = scenario.workload.clients;
const withClient = (change: object): ResolvedScenario => ({
  ...scenario,
  workload: { ...scenario.workload, clients: [{ ...first, ...change } as typeof first & object] },
});

test.each<[object, string]>([
  [{ zone: 'zone-q' }, "workload.clients[0].zone: no zone named 'zone-q'; did you mean zone-a? Available: zone-a"],
  [
    { server: 'redis-man:6379' },
    "workload.clients[0]: no host named 'redis-man'; did you mean redis-main? Available: redis-main, redis-replica-1, redis-replica, redis-replica-2",
  ],
])('a client with an unknown zone or host is rejected with a suggestion: %j', (change, message) =>
  expect(refusalOf(() => check(withClient(change)))).toBe(message),
);

test('a client may use an IP address, or a host name that a plan step creates', () => {
  check(withClient({ server: '10.9.9.9:6379' }));
  check({
    ...withClient({ server: 'later:6379' }),
    plan: [{ when: { atMs: 1 }, do: 'point', with: { name: 'later', to: 'redis-main' } }],
  });
});

test('the clients of every built-in scenario use known zones and hosts', () => {
  for (const { name } of scenarios) check(resolvedScenario(name));
});
