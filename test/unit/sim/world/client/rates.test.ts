/** Tests changes of a client's request rate: the calculation, the effect in a run, and validation. */
import { describe, expect, test } from 'vitest';
import { readerIn } from '../../../../../scenarios/node/io/files.ts';
import { type ScenarioFile, readScenario, runScenario } from '../../../../../scenarios/api/library.ts';
import { operationsIn, periodMs, rateAt } from '../../../../../sim/world/client/rates.ts';

type Clients = NonNullable<NonNullable<ScenarioFile['workload']>['clients']>;

const RAMP = {
  operationsPerSecond: 10,
  rates: [
    { atMs: 1000, operationsPerSecond: 110, overMs: 1000 },
    { atMs: 5000, operationsPerSecond: 20 },
  ],
};

test('a rate change with overMs is a linear ramp, and a change without it is immediate', () => {
  expect([0, 999, 1000, 1500, 2000, 4999, 5000, 9000].map((atMs) => rateAt(RAMP, atMs))).toEqual([
    10, 10, 10, 60, 110, 110, 20, 20,
  ]);
});

test("a client's wait between operations is cut short by its next rate change", () => {
  const slow = { operationsPerSecond: 1, rates: [{ atMs: 1500, operationsPerSecond: 100 }] };
  expect([0, 1000, 1499.5, 1500].map((atMs) => periodMs(slow, atMs))).toEqual([1000, 500, 1, 10]);
});

test('operationsIn sums the operations of each period of a changing rate', () => {
  expect(operationsIn(RAMP, 10_000)).toBe(10 + 60 + 3 * 110 + 5 * 20);
  expect(operationsIn({ operationsPerSecond: 7 }, 3000)).toBe(21);
});

const scenario = (clients: Clients): ReturnType<typeof readScenario> =>
  readScenario(
    {
      name: 'rates',
      topology: { processes: [{ name: 'n1' }] },
      workload: { clients },
      durationMs: 9000,
      settlingMs: 2000,
    },
    'rates.json',
    readerIn(null),
  );

/** Runs the clients, and returns the number of requests that each made in each second. */
const perSecond = (clients: Clients, seed: number): Readonly<Record<string, readonly number[]>> => {
  const counts: Record<string, number[]> = Object.fromEntries(
    clients.map(({ name }) => [name, Array.from({ length: 9 }, () => 0)]),
  );
  runScenario(scenario(clients), seed, {
    onEnd: ({ history }) => {
      for (const { client, invokedAt } of [...history.operations, ...history.reads, ...history.calls]) {
        const second = Math.floor(invokedAt / 1_000_000);
        const own = counts[client];
        if (own?.[second] !== undefined) own[second]++;
      }
    },
  });
  return counts;
};

test.each([1, 2])('writers, readers and closed-loop clients all follow their rate changes (seed %i)', (seed) => {
  const rates = [
    { atMs: 3000, operationsPerSecond: 100 },
    { atMs: 4000, operationsPerSecond: 10 },
    { atMs: 6000, operationsPerSecond: 100, overMs: 2000 },
  ];
  const counts = perSecond(
    [
      { name: 'writer', kind: 'register', rates },
      { name: 'R1', kind: 'reader', rates },
      { name: 'one-at-a-time', kind: 'counter', loop: 'closed', rates },
    ],
    seed,
  );
  for (const [name, [, , before = 0, burst = 0, after = 0, , early = 0, late = 0, steady = 0]] of Object.entries(
    counts,
  )) {
    expect(
      [before, after].every((count) => count >= 9 && count <= 12),
      `${name}: ${before}, ${after}`,
    ).toBe(true);
    expect(burst, name).toBeGreaterThan(85);
    expect(early, name).toBeGreaterThan(20);
    expect(late, name).toBeGreaterThan(early + 30);
    expect(steady, name).toBeGreaterThan(85);
  }
});

describe('validation of rate changes', () => {
  test.each<readonly [string, Clients[number], string]>([
    [
      'changes in the wrong order',
      {
        name: 'C1',
        rates: [
          { atMs: 5000, operationsPerSecond: 5 },
          { atMs: 4000, operationsPerSecond: 6 },
        ],
      },
      'rates[1].atMs: must be 5001',
    ],
    [
      'overlapping rate changes',
      {
        name: 'C1',
        rates: [
          { atMs: 5000, operationsPerSecond: 5, overMs: 2000 },
          { atMs: 6000, operationsPerSecond: 6 },
        ],
      },
      'rates[1].atMs: must be 7000',
    ],
    [
      'a change after the run',
      { name: 'C1', rates: [{ atMs: 9000, operationsPerSecond: 5 }] },
      'rates[0].atMs: must be before the end',
    ],
    [
      'a change when the client has stopped',
      { name: 'C1', untilMs: 5000, rates: [{ atMs: 5000, operationsPerSecond: 5 }] },
      'rates[0].atMs: must be before untilMs',
    ],
    [
      'rates combined with thinkMs',
      { name: 'C1', loop: 'closed', thinkMs: 10, rates: [{ atMs: 5000, operationsPerSecond: 5 }] },
      'rates: conflicts with thinkMs',
    ],
    ['an empty list', { name: 'C1', rates: [] }, 'rates: must not be empty'],
    [
      'a rate of zero',
      { name: 'C1', rates: [{ atMs: 5000, operationsPerSecond: 0 }] },
      'rates[0].operationsPerSecond: must be an integer from 1 to 1000 (operations per second), not 0',
    ],
  ])('invalid rates are rejected with the path of the field: %s', (_, client, message) =>
    expect(() => scenario([client])).toThrow(`workload.clients[0].${message}`),
  );
});
