/** A write counts as lost only if its key had not expired. The server lists its keys just before the fault. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { topologyOf } from '../../../scenarios/authoring/topologies.ts';
import { type PlanEntry, type RunReport, runScenario } from '../../../sim/index.ts';
import { createAppDirectory, linesOf, scenario } from '../../support/appRun.ts';
import { fewerInCi } from '../../support/tiers.ts';
import { step } from '../../support/sim/operatorRuns.ts';

const apps = createAppDirectory();

/** Command sequences that create a key and may change its expiry. `K` is the key, and `T` a TTL in seconds. */
const LIVES = [
  'SET K v',
  'SET K v EX T',
  'SETEX K T v',
  'SET K v NX PX T000',
  'SET K v;SET K w EX T',
  'SET K v EX T;SET K w',
  'SET K v EX T;SET K w KEEPTTL',
  'SET K v EX T;PERSIST K',
  'SET K v EX 1;GETEX K EX T',
  'INCR K;EXPIRE K T NX;INCR K',
  'MULTI;HSET K f v;PEXPIRE K T000;EXEC',
  'ZADD K 1 a 2 b;ZREM K a;ZADD K 3 c;EXPIRE K T',
  'RPUSH K a;EXPIRE K T;LPOP K;RPUSH K b',
  'SADD K a;EXPIRE K T;DEL K;SADD K b',
  'SET K v EX T;MSET K w',
  'SELECT 1;SET K v EX 1;SELECT 0;SADD K a',
];

const LIFE = fc.tuple(fc.constantFrom(...LIVES), fc.constantFrom('1', '2', '4', '60'));

test("a crash counts an application's writes as lost only for the keys that still existed", async () => {
  await fc.assert(
    fc.property(fc.array(LIFE, { minLength: 40, maxLength: 40 }), async (lives) => {
      const commands = lives.flatMap(([life, seconds], index) =>
        life.replaceAll(/\bK\b/g, `key${index}`).replaceAll(/\bT/g, seconds).split(';'),
      );
      const text = `const socket = require('node:net').connect(6379, 'redis').on('error', () => {});
        const send = (line) => socket.write(line.split(' ').reduce(
          (all, word) => all + '$' + word.length + '\\r\\n' + word + '\\r\\n', '*' + line.split(' ').length + '\\r\\n'));
        socket.on('data', (data) => (String(data).match(/key\\d+/g) ?? []).forEach((key) => console.log(key)));
        ${JSON.stringify(commands)}.forEach(send);
        setTimeout(() => send('KEYS *'), 2500);
        setInterval(() => {}, 1000);`;
      const report = await apps.run(text, {}, [step(3.5, 'kill', 'redis', { forMs: 100 })]);
      const lost = report.ledger.lostWrites.map(({ operation }) => /key\d+/.exec(operation)?.[0]);
      expect(lost.length).toBeGreaterThan(0);
      expect(new Set(lost)).toEqual(new Set(linesOf(report)));
    }),
    { numRuns: fewerInCi(40, 4), endOnFailure: true },
  );
});

/** Runs a client that writes ten new keys per second with this TTL until 12 s, and returns the report. */
const registers = (ttlMs: number, plan: readonly PlanEntry[]): RunReport => {
  const topology = topologyOf('a pair', [{ name: 'a' }, { name: 'b', follows: 'a' }]);
  const pace = { operationsPerSecond: 10, timeoutMs: 1000, untilMs: 12_000 };
  const clients = [
    { name: 'C', zone: 'zone-a', kind: 'register', server: 'a:6379', keys: 200, ttlMs, ...pace } as const,
  ];
  return runScenario({ ...scenario, topology, workload: { clients, probes: [] }, plan, durationMs: 25_000 }, 1);
};

test.each([
  ['a crash', [step(13, 'kill', 'a', { forMs: 100 })]],
  ['a primary crash after a replica crash', [step(9, 'kill', 'b'), step(13, 'kill', 'a', { forMs: 100 })]],
])('%s is reported as losing the whole dataset, but expired keys are not counted as lost writes', async (_, plan) => {
  await fc.assert(
    fc.property(fc.integer({ min: 100, max: 12_000 }), (ttlMs) => {
      const { ledger, outcome } = registers(ttlMs, plan);
      expect(Math.abs(ledger.lost - Math.max(0, ttlMs - 1000) / 100)).toBeLessThanOrEqual(1.5);
      expect(outcome?.data).toMatchObject({ value: { extent: ledger.lost === 0 ? 'none' : 'dataset' } });
    }),
    { numRuns: fewerInCi(40, 5), examples: [[500]], endOnFailure: true },
  );
});

test('writes to a replaced primary count as lost even if they expire before it is demoted', () => {
  const { ledger } = registers(500, [
    step(8, 'promote', 'b'),
    step(15, 'follow', 'a', { with: { primary: 'b' } }),
    step(23, 'promote', 'a'),
  ]);
  expect(ledger.lost).toBeGreaterThanOrEqual(39);
});
