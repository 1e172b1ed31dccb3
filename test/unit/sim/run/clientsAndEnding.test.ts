/** Tests the options of workload clients, and a scenario's expectations about clients, the primary and logs. */
import { describe, expect, test } from 'vitest';
import { defineScenario } from '../../../../scenarios/index.ts';
import { type RunReport, type ScenarioFile, runScenario } from '../../../../sim/index.ts';

const topology = {
  processes: [
    {
      name: 'n1',
      directives: [
        ['min-replicas-to-write', '1'],
        ['repl-diskless-sync-delay', '0'],
      ],
    },
    { name: 'n2', follows: 'n1' },
  ],
} as const;

const run = (file: Omit<ScenarioFile, 'name' | 'topology'>, deployed: ScenarioFile['topology'] = topology): RunReport =>
  runScenario(defineScenario({ name: 'x', topology: deployed, durationMs: 20_000, settlingMs: 5000, ...file }), 1);

const paused = [{ when: { atMs: 5000 }, do: 'pause', target: 'n1', forMs: 6000 }] as const;

describe('clients', () => {
  test('a client without a timeout waits for a paused server, and a client with a timeout gives up', () => {
    const { clients = [], ledger } = run({
      plan: paused,
      workload: {
        clients: [
          { name: 'C1', timeoutMs: 0, loop: 'closed', thinkMs: 50 },
          { name: 'C2', timeoutMs: 500, loop: 'closed', thinkMs: 50 },
        ],
      },
    });
    expect(clients[0]).toMatchObject({ name: 'C1', errors: {} });
    expect(clients[0]?.outageMs).toBeGreaterThan(5900);
    expect(clients[1]?.errors).toMatchObject({ timeout: expect.any(Number) as unknown });
    expect(ledger.unacknowledged).toBeGreaterThan(0);
  });

  test("clients may use the names of the run's internal clients", () => {
    const names = ['reader', 'inventory', 'operator', 'console'];
    const { failures, clients = [] } = run({
      plan: [{ when: { atMs: 9000 }, do: 'command', target: 'n1', with: { argv: ['PING'] } }],
      workload: { clients: names.map((name) => ({ name })) },
    });
    expect(failures).toEqual([]);
    expect(clients.map(({ name }) => name)).toEqual(names);
  });

  test('a client sends operations only between its fromMs and untilMs', () => {
    const { clients = [], ledger } = run({ workload: { clients: [{ name: 'C1', fromMs: 5000, untilMs: 8000 }] } });
    expect(ledger.acknowledged).toBeGreaterThan(25);
    expect(ledger.acknowledged).toBeLessThan(33);
    expect(clients).toEqual([{ name: 'C1', outageMs: 0, errors: {} }]);
  });

  test.each([
    ['a primary-replica pair', topology],
    ['a cluster', { processes: ['a', 'b', 'c'].map((name) => ({ name })), cluster: {} }],
  ] as const)('expired keys do not count as lost writes in %s', (_name, deployed) => {
    const { failures, ledger } = run(
      { workload: { clients: [{ name: 'C1', kind: 'register', ttlMs: 300, keys: 9 }] } },
      deployed,
    );
    expect(failures).toEqual([]);
    expect(ledger).toMatchObject({ lost: 0, unknown: 0 });
    expect(ledger.acknowledged).toBeGreaterThan(50);
  });
});

test("the latency between zones follows the topology's distances, which are validated", () => {
  const far = { processes: [{ name: 'n1' }], distances: [{ zones: ['office', 'zone-a'], ms: 50, jitterMs: 20 }] };
  const client = { loop: 'closed', thinkMs: 1 } as const;
  const workload = {
    clients: [{ ...client, name: 'C1', zone: 'office' }],
    probes: [{ name: 'P1', zone: 'office', server: 'n1:6379' }],
  };
  const { ledger } = run({ workload }, far);
  expect(ledger.acknowledged).toBeGreaterThan(20_000 / 140);
  expect(ledger.acknowledged).toBeLessThan(20_000 / 100);
  expect(() => run({ workload }, { ...far, distances: [{ zones: ['ofice', 'zone-a'], ms: 50 }] })).toThrow(
    /topology\.distances\[0\]\.zones: no zone named 'ofice'/,
  );
  expect(() => run({ workload }, { ...far, distances: [{ zones: ['office', 'office'], ms: 50 }] })).toThrow(
    /distances\[0\]\.zones: must be two different zones/,
  );
});

test('unmet expectations about the final primary, replicas, clients and logs are failures', () => {
  const withoutReplica = {
    plan: [{ when: { atMs: 5000 }, do: 'stop', target: 'n2' }],
    workload: { clients: [{ name: 'C1' }] },
  } as const;
  const report = run({
    ...withoutReplica,
    expects: {
      verdicts: { 'service-restored': 'any', convergence: 'any', 'stall-is-excusable': 'any' },
      primary: 'n2',
      follows: { n1: 'n2' },
      logs: [{ text: 'Ready to accept', node: 'n1', times: { max: 0 } }, { text: 'no such line' }],
      clients: { C1: { outageMs: { max: 1000 }, errors: { NOREPLICAS: { max: 3 }, READONLY: { max: 0 } } } },
    },
  });
  expect(report.failures.map((line) => line.replace(/\d[\d,]*\d/g, '*'))).toEqual([
    'primary at the end: n1, expected n2',
    'n1 replicates from nobody at the end, expected n2',
    'C1 got no reply for * ms, expected 0 to *',
    'C1 got NOREPLICAS * times, expected 0 to 3',
    "log lines containing 'Ready to accept': 1, expected 0 to 0",
    "log lines containing 'no such line': 0, expected 1 to any",
  ]);
  expect(
    run({
      expects: {
        primary: ['n1'],
        follows: { n2: 'n1' },
        logs: [{ text: 'Ready to accept', times: { min: 2, max: 2 } }],
        clients: { C1: { outageMs: { max: 0 }, errors: { timeout: { max: 0 } } } },
      },
    }).failures,
  ).toEqual([]);
});

test('an expectation that names an unknown client or process is rejected', () => {
  const expects = {
    clients: { C9: {} },
    primary: ['n1', 'n7'],
    follows: { n2: 'n6' },
    logs: [{ text: 'x', node: 'n8', times: { max: 0 } }],
  };
  expect(() => run({ expects })).toThrow(
    /expects\.clients: no client named 'C9'.*expects\.primary: no process named 'n7'.*expects\.follows: no process named 'n6'.*expects\.logs\[0\]\.node: no process named 'n8'/,
  );
  const scenario = defineScenario({ name: 'x', topology });
  expect(() => runScenario({ ...scenario, expects: { verdicts: {}, ...expects } }, 1)).toThrow(/no client named 'C9'/);
});
