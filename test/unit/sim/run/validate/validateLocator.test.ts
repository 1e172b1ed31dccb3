/**
 * Tests the validation of how clients find their server: exactly one method must be given, and errors give the field's
 * path.
 */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../engine/core/errors.ts';
import { scenarios } from '../../../../../scenarios/index.ts';
import { client, sentinelClients } from '../../../../../scenarios/authoring/plan.ts';
import type { WorkloadSpec } from '../../../../../sim/model/scenario.ts';
import { validateScenario } from '../../../../../sim/run/validate/validateScenario.ts';

type Json = Record<string, unknown>;

const validate = (workload: unknown): WorkloadSpec =>
  validateScenario(JSON.parse(JSON.stringify({ ...scenarios[0], workload })), 'x').workload;

const service = { name: 'mymain', sentinels: ['s1:26379', 's2:26379'] };
const followed = { ...service, listens: true };

/** The fields of a client that writes registers, except those that locate its server. */
const work: Json = { name: 'C1', zone: 'a', kind: 'register', operationsPerSecond: 10, timeoutMs: 1000 };
const reads: Json = { ...work, name: 'R1', kind: 'reader' };

describe('server locators of clients and probes', () => {
  test.each<[string, Json]>([
    ['server address', { server: 'redis:6379' }],
    ['server address and password', { server: 'redis:6379', password: 'pass wörd' }],
    ['sentinel', { sentinel: followed }],
    ['sentinel with passwords', { sentinel: { ...followed, password: 'for sentinels' }, password: 'for nodes' }],
    ['sentinelOnce', { sentinelOnce: service }],
    ['cluster node addresses', { cluster: { nodes: ['n1:6379', 'n2:6379'] } }],
  ])('clients and probes that connect by %s pass validation unchanged', (_what, locator) => {
    const workload = { clients: [{ ...work, ...locator }], probes: [{ name: 'P1', zone: 'a', ...locator }] };
    expect(validate(workload)).toEqual(workload);
  });

  test('a reader that uses sentinels may read from the primary or from replicas', () => {
    for (const readsFrom of ['primary', 'replicas']) {
      const clients = [
        { ...work, server: 'a:1' },
        { ...reads, sentinel: followed, readsFrom },
      ];
      expect(validate({ clients, probes: [] }).clients).toEqual(clients);
    }
  });

  test.each<[string, Json, string]>([
    ['no connection setting', {}, 'server'],
    ['both server and sentinel', { server: 'a:1', sentinel: followed }, 'sentinel'],
    ['both sentinel and sentinelOnce', { sentinel: followed, sentinelOnce: service }, 'sentinelOnce'],
    ['a server address without a port', { server: 'nowhere' }, 'server'],
    ['sentinels that are not a list', { sentinel: { ...followed, sentinels: 's1:1' } }, 'sentinel.sentinels'],
    ['an empty list of sentinels', { sentinel: { ...followed, sentinels: [] } }, 'sentinel.sentinels'],
    [
      'a sentinel address without a port',
      { sentinel: { ...followed, sentinels: ['s1:1', 's2'] } },
      'sentinel.sentinels[1]',
    ],
    [
      'a sentinel given twice',
      { sentinelOnce: { ...service, sentinels: ['s1:1', 's2:1', 's1:1'] } },
      'sentinelOnce.sentinels[2]',
    ],
    [
      'too many sentinels',
      { sentinelOnce: { ...service, sentinels: Array.from({ length: 17 }, (_, index) => `s${index}:1`) } },
      'sentinelOnce.sentinels',
    ],
    ['no primary name', { sentinel: { sentinels: ['s1:1'], listens: true } }, 'sentinel.name'],
    ['a primary name with spaces', { sentinel: { ...followed, name: 'my main' } }, 'sentinel.name'],
    ['the listens option on sentinelOnce', { sentinelOnce: followed }, 'sentinelOnce.listens'],
    ['a mistyped field', { sentinel: { ...followed, listen: true } }, 'sentinel.listen'],
    ['an empty password', { server: 'a:1', password: '' }, 'password'],
    ['a password that is not a string', { sentinel: { ...followed, password: 7 } }, 'sentinel.password'],
    ['readsFrom on a writing client', { sentinel: followed, readsFrom: 'replicas' }, 'readsFrom'],
  ])("invalid connection settings of a client are rejected with the field's path: %s", (_what, locator, named) => {
    expect(() => validate({ clients: [{ ...work, ...locator }], probes: [] })).toThrow(ScenarioError);
    expect(() => validate({ clients: [{ ...work, ...locator }], probes: [] })).toThrow(
      `x: workload.clients[0].${named}: `,
    );
  });

  test.each<[string, Json, string]>([
    ['reading from replicas with a fixed server address', { server: 'a:1', readsFrom: 'replicas' }, 'readsFrom'],
    ['reading from replicas with sentinelOnce', { sentinelOnce: service, readsFrom: 'replicas' }, 'readsFrom'],
    ['an unknown value of readsFrom', { sentinel: followed, readsFrom: 'both' }, 'readsFrom'],
    ['both servers and sentinel', { sentinel: followed, servers: ['a:1'] }, 'servers'],
  ])("invalid connection settings of a reader are rejected with the field's path: %s", (_what, fields, named) => {
    expect(() =>
      validate({
        clients: [
          { ...work, server: 'a:1' },
          { ...reads, ...fields },
        ],
        probes: [],
      }),
    ).toThrow(`x: workload.clients[1].${named}: `);
  });

  test('a probe cannot set both server and sentinelOnce', () => {
    expect(() =>
      validate({ clients: [], probes: [{ name: 'P1', zone: 'a', server: 'a:1', sentinelOnce: service }] }),
    ).toThrow('x: workload.probes[0].sentinelOnce: ');
  });
});

describe('helpers for writing workloads', () => {
  test('sentinelClients builds three valid clients and a probe that use the sentinels', () => {
    const workload = sentinelClients('mymain', service.sentinels, {
      listens: true,
      password: 'nodes',
      sentinelPassword: 'sentinels',
    });
    expect(workload.clients.map(({ name, kind }) => [name, kind])).toEqual([
      ['C1', 'setAdd'],
      ['C2', 'setAdd'],
      ['C3', 'register'],
    ]);
    for (const { sentinel, password } of [...workload.clients, ...workload.probes]) {
      expect({ sentinel, password }).toEqual({ sentinel: { ...followed, password: 'sentinels' }, password: 'nodes' });
    }
    expect(validate(workload)).toEqual(workload);
    const plain = sentinelClients('mymain', service.sentinels);
    expect(plain.clients[0]?.sentinel).toEqual({ ...service, listens: false });
    expect(validate(plain)).toEqual(plain);
  });

  test('the client helper supports readsFrom and sentinelOnce, with a default timeout', () => {
    expect(client('R1', 'reader', { sentinel: followed, readsFrom: 'replicas' })).toMatchObject({
      readsFrom: 'replicas',
      timeoutMs: 1000,
    });
    expect(client('C1', 'setAdd', { sentinelOnce: service, timeoutMs: 5 })).toMatchObject({
      sentinelOnce: service,
      timeoutMs: 5,
    });
  });
});
