/**
 * Tests runs with a plan, custom code or an application: mistakes that must fail, and the target and event names that
 * plans share with `simulate`.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ScenarioError, ms } from '../../engine/index.ts';
import {
  type OwnParts,
  type WorkloadFactory,
  at,
  clusterTopology,
  command,
  defineScenario,
  partition,
  runScenario,
  sentinelTopology,
} from '../../scenarios/api/library.ts';
import { faultlineAt } from '../support/inProcess.ts';

const SINGLE = { name: 'single', topology: { processes: [{ name: 'n1' }] }, durationMs: 30_000, settlingMs: 5000 };
const short = defineScenario({ ...SINGLE, durationMs: 1000 });

const folder = mkdtempSync(join(tmpdir(), 'faultline-plans-'));
afterAll(() => rmSync(folder, { recursive: true }));

const runApp = (app: string, plan: object, ...flags: string[]) => {
  const file = join(folder, 'scenario.json');
  writeFileSync(file, JSON.stringify({ ...SINGLE, plan }));
  return faultlineAt({}, 'run', file, '--app', `test/gate/cases/apps/${app}.mjs`, ...flags);
};

test('generated plans pause individual application instances, unless the plan sets apps to []', async () => {
  const flags = ['--instances', '2', '--seeds', '12', '--workers', '1', '--require', 'lock-conflicts<=0'];
  const plan = { generate: 'chaos', kinds: ['pause'] };
  expect(await runApp('lease-holder', plan, ...flags)).toMatchObject({
    status: 1,
    out: expect.stringContaining('lock-conflicts'),
  });
  expect((await runApp('lease-holder', { ...plan, apps: [] }, ...flags)).status).toBe(0);
});

test('an application crash fails a run only with --require crashes<=0, which the report suggests', async () => {
  const { status, out } = await runApp('throws-verdict', []);
  expect(out).toMatch(/k is gone.*'crashes<=0'.*simulate/s);
  expect(status).toBe(0);
  expect((await runApp('throws-verdict', [], '--require', 'crashes<=0')).status).toBe(1);
  expect((await runApp('lease-holder', [], '--require', 'crashes<=0')).status).toBe(0);
});

test("an application's keepalive notices a power loss, also in a replay", async () => {
  const saved = join(folder, 'saved.json');
  const plan = [{ when: { atMs: 5000 }, do: 'power', target: 'n1' }];
  expect((await runApp('keeps-alive', plan, '--json', '--save', saved)).out).toContain('read ETIMEDOUT');
  expect(JSON.parse((await faultlineAt({}, 'replay', saved, '--json')).out).replayed.hashAsSaved).toBe(true);
});

test('faultline run explains why it rejects --binary with --app', async () =>
  expect((await runApp('lease-holder', [], '--binary', 'redis-server')).errors).toMatch(
    /what scripts write.*simulate/s,
  ));

type Context = Parameters<WorkloadFactory>[0];

const later = async (): Promise<void> => {};
const workload = (program: (host: Parameters<Context['connect']>[0], context: Context) => void): OwnParts => ({
  workloads: [(context) => ({ name: 'own', zone: 'zone-a', program: (host) => program(host, context) })],
});
const check = (methods: object): OwnParts => ({
  checks: [() => ({ name: 'own', isSafety: true, finish: () => ({ verdict: 'holds', detail: '' }), ...methods })],
});

test.each<[string, OwnParts]>([
  ['workload', { workloads: [later as never] }],
  ['workload.program', workload(later)],
  ['every', workload((host, { every }) => every(host, 100, later))],
  ['host.setTimer', workload((host) => host.setTimer(ms(1), later))],
  ['client', workload((host, { connect }) => connect(host).send(['PING'], later))],
  ['client', workload((host, { connect }) => connect(host).set('k', 'v', later))],
  ['always', workload((_, { always }) => always('x', later() as never))],
  ['check', { checks: [later as never] }],
  ['check.note', check({ note: later })],
  ['check.finish', check({ finish: later })],
])('custom code that returns a promise in %s causes an error', (name, parts) =>
  expect(() => runScenario(short, 1, parts)).toThrow(`${name}: got a promise`),
);

test('the always() assertion throws if custom code calls it after the run has ended', async () => {
  let late: unknown;
  runScenario(
    short,
    1,
    workload((_, { always }) => void (late = later().then(() => always('x', false)))),
  );
  await expect(late).rejects.toThrow('after the verdict');
});

test.each([
  sentinelTopology({ replicas: 1, sentinels: 3, quorum: 2, downAfterMs: 2000, version: 'valkey-9' }),
  clusterTopology({ primaries: 3, replicasEach: 1, nodeTimeoutMs: 2000, version: 'valkey-9' }),
])("after a failover, the plan target 'primary' refers to the promoted replica: $name", (topology) => {
  const plan = [
    partition(at(15_000), [['primary'], ['the others']]),
    command({ after: { kind: 'failover' }, delayMs: 500 }, 'primary', 'ROLE'),
  ];
  const [cut, asked] = runScenario(defineScenario({ ...SINGLE, topology, plan })).strikes;
  expect(topology.processes.every(({ version }) => version === 'valkey-9')).toBe(true);
  expect(cut?.sides?.[0]).toEqual(['n1']);
  expect(asked?.reply).toEqual(['master', expect.any(Number), []]);
});

test("watch.name sets the monitored primary's name, and recorded replies distinguish nil from errors", () => {
  const ask = (...argv: string[]) => command(at(500), 's1', 'SENTINEL', ...argv);
  const scenario = defineScenario({
    ...SINGLE,
    topology: { processes: [{ name: 'n1' }, { name: 's1', kind: 'sentinel' }], watch: { name: 'shop' } },
    plan: [ask('GET-MASTER-ADDR-BY-NAME', 'shop'), ask('GET-MASTER-ADDR-BY-NAME', 'n1'), ask('MASTER', 'n1')],
  });
  expect(runScenario(scenario).strikes.map(({ reply }) => reply)).toEqual([
    ['10.0.0.1', '6379'],
    null,
    { error: expect.stringMatching(/^ERR/) },
  ]);
});

test('ScenarioError keeps its localisable message in a non-enumerable property', () => {
  const error = new ScenarioError('wrong');
  expect([error.said, Object.keys(error)]).toEqual(['wrong', ['name']]);
});
