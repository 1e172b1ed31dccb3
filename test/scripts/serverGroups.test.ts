/**
 * Tests deployments with several independent servers. In the oracle, the script knows the truth: it writes the same keys
 * to every group, reads them back from each, and knows which group it has kept down, and for how long.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import seedrandom from 'seedrandom';
import { expect, onTestFinished, test } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { scenarioAt } from '../../scenarios/api/up.ts';
import { type GroupOutcome, type RunReport, runScenario, validateScenario } from '../../sim/index.ts';
import type { RunExplanation } from '../../sim/model/results/explanation.ts';
import { withSuccessors } from '../../sim/model/topology/sparePods.ts';
import { storyFlaws } from '../support/storyFlaws.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { failureOf, run } from './helpers.ts';

const server = (command: string, volume = '') =>
  `{ image: 'redis:7.0', restart: always, command: 'redis-server ${command}'${volume && `, volumes: ['./${volume}:/data']`} }`;

const sentinel = (primary: string) =>
  `{ image: 'redis:7.0', restart: always, command: "sh -c 'printf \\"sentinel resolve-hostnames yes\\\\nsentinel monitor ${primary} ${primary} 6379 2\\\\nsentinel down-after-milliseconds ${primary} 1000\\\\n\\" > /tmp/s.conf; exec redis-sentinel /tmp/s.conf'" }`;

/** The Compose services of each kind of group, whose first server is called `name`. */
const KINDS: Record<string, (name: string) => Record<string, string>> = {
  memory: (name) => ({ [name]: server('--save ""') }),
  durable: (name) => ({ [name]: server('--appendonly yes --appendfsync always', name) }),
  password: (name) => ({ [name]: server(`--save "" --requirepass secret-of-${name}`) }),
  replicated: (name) => ({ [name]: server('--save ""'), [`${name}-r`]: server(`--save "" --replicaof ${name} 6379`) }),
  watched: (name) => ({
    [name]: server('--save ""'),
    [`${name}-r`]: server(`--save "" --replicaof ${name} 6379`),
    ...Object.fromEntries([1, 2, 3].map((ordinal) => [`${name}-s${ordinal}`, sentinel(name)])),
  }),
  cluster: (name) => {
    const nodes = [name, `${name}-2`, `${name}-3`];
    return {
      ...Object.fromEntries(nodes.map((node) => [node, server('--cluster-enabled yes --appendonly yes', node)])),
      [`${name}-create`]: `{ image: 'redis:7.0', command: 'redis-cli --cluster create ${nodes.map((node) => `${node}:6379`).join(' ')} --cluster-yes' }`,
    };
  },
};

const composeFile = (groups: Record<string, string>): string => {
  const folder = mkdtempSync(join(tmpdir(), 'groups-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const services = Object.entries(groups).flatMap(([name, kind]) => Object.entries(KINDS[kind]?.(name) ?? {}));
  const file = join(folder, 'compose.yaml');
  writeFileSync(file, `services:\n${services.map(([name, text]) => `  ${name}: ${text}\n`).join('')}`);
  return file;
};

const primaryOf = (sim: Simulation, group: string) =>
  sim.node(
    sim.state().servers.find(({ name, role }) => name.split('-')[0] === group && role === 'primary')?.name ?? '',
  );

const groupsIn = (report: RunReport) =>
  Object.fromEntries((report.outcome?.serverGroups ?? []).map((group) => [group.name, group]));

const SEEDS = Array.from({ length: 200 }, (_, index) => index + 1);

test.each(fewerInCi(SEEDS, 24))('loss and downtime are counted for each group of deployment %i', async (seed) => {
  const random = seedrandom(`groups ${seed}`);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)] as Item;
  const names = ['left', 'middle', 'right'].slice(0, pick([2, 3]));
  const kinds = Object.fromEntries(
    names.map((name, index) => [name, pick(Object.keys(KINDS).filter((kind) => kind !== 'cluster' || index === 1))]),
  );
  const faults = Object.fromEntries(names.map((name) => [name, pick(['none', 'kill', 'kill', 'pause'] as const)]));
  const counts = Object.fromEntries(names.map((name) => [name, pick([0, 1, 3, 5])]));
  // These keys belong to the first node of a cluster.
  const keysOf = (name: string) => Array.from({ length: counts[name] ?? 0 }, (_, index) => `{b}${index}`);
  const DOWN_MS = 8000;

  await run(
    async (sim) => {
      for (const name of names) for (const key of keysOf(name)) await sim.node(name).call('SET', key, name);
      await sim.sleep(1500);
      const lost: Record<string, number> = {};
      for (const name of names) {
        if (faults[name] === 'none') continue;
        await sim[faults[name] as 'kill'](name, { forMs: DOWN_MS });
        await sim.sleep(DOWN_MS + 1000);
        await sim.wait('healthy');
      }
      for (const name of names) {
        const values = await Promise.all(keysOf(name).map((key) => primaryOf(sim, name).call('GET', key)));
        lost[name] = values.filter((value) => value !== name).length;
      }

      const report = sim.report();
      const groups = groupsIn(report);
      expect(report.failures).toEqual([]);
      expect(Object.keys(groups).sort()).toEqual(names);
      expect(report.ledger.lost).toBe(Object.values(lost).reduce((sum, count) => sum + count));
      for (const name of names) {
        const { acknowledged, data, downtime } = groups[name] as GroupOutcome;
        expect([name, acknowledged, data.measured ? data.value.writes : 0]).toEqual([name, counts[name], lost[name]]);
        expect(data.measured).toBe(acknowledged > 0);
        const { totalMs } = (downtime as { value: { totalMs: number } }).value;
        const [least, most] =
          faults[name] === 'none'
            ? [0, 0]
            : kinds[name] === 'watched'
              ? [900, DOWN_MS]
              : [DOWN_MS - 200, DOWN_MS + 3000];
        expect(totalMs, name).toBeGreaterThanOrEqual(least);
        expect(totalMs, name).toBeLessThanOrEqual(most);
      }
      const { account, steps } = report.explanation as Required<RunExplanation>;
      const told = [...account.headline, ...account.events, ...account.reasons.slice(0, -names.length)]
        .map(({ text }) => text)
        .join('\n');
      for (const name of names) if (faults[name] === 'none') expect(told).not.toContain(name);
      expect(storyFlaws(steps)).toEqual([]);
      if (!Object.values(kinds).includes('cluster') || faults['middle'] === 'none') expect(told).not.toContain('PFAIL');
    },
    { deployment: composeFile(kinds), seeds: [seed] },
  );
});

const THREE = { processes: [{ name: 'r1' }, { name: 'r2' }, { name: 'r3' }] };

test('a Redlock survives the restart of one server, and its keys are not judged as three locks', () =>
  run(
    async (sim) => {
      const acquire = async (token: string) => {
        const replies = await Promise.all(sim.nodes.map(({ name }) => sim.node(name).call('SET', 'lock', token, 'NX')));
        return replies.filter((reply) => reply === 'OK').length >= 2;
      };
      expect(await sim.spawn('a', () => acquire('first'))).toBe(true);
      await sim.kill('r2', { forMs: 1000 });
      await sim.sleep(2000);
      expect(await sim.spawn('b', () => acquire('second'))).toBe(false);
      const { apps, outcome } = sim.report();
      expect(apps?.map(({ locks }) => locks)).toEqual([undefined, undefined]);
      expect(outcome?.summary.map(({ text }) => text).filter((text) => text.startsWith('Data loss on'))).toEqual([
        'Data loss on r1: none of 1 acknowledged write. Downtime: none',
        expect.stringMatching(/^Data loss on r2: 1 of 2 acknowledged writes: .*\. Downtime: 1(\.\d)? s$/),
        'Data loss on r3: none of 1 acknowledged write. Downtime: none',
      ]);
    },
    { deployment: THREE, seeds: 1 },
  ));

test('a failure names the server that lost a write', async () => {
  const body = async (sim: Simulation) => {
    await sim.node('r2').call('SET', 'key', 'value');
    await sim.kill('r2');
    expect.fail('planted');
  };
  expect((await failureOf(body, { deployment: THREE })).message).toMatch(
    /test → r2 +SET key value → OK.*this write was lost/s,
  );
});

test('the same command to another server is no retry', () =>
  run(
    async (sim) => {
      await sim.atCommand('INCR count', 'replyLost');
      await sim.node('r1').call('INCR', 'count').catch(ignore);
      await sim.node('r2').call('INCR', 'count');
      expect(sim.report().apps).toMatchObject([{ sentAgain: 0 }]);
    },
    { deployment: THREE, seeds: 1 },
  ));

test("replies from one server do not hide a client's outage on another", () =>
  run(
    async (sim) => {
      const clients = ['r1', 'r2'].map((name) => new Redis(sim.node(name).url).on('error', ignore));
      for (const redis of clients) setInterval(() => redis.incr('count').catch(ignore), 100);
      await sim.sleep(1000);
      await sim.kill('r2', { forMs: 5000 });
      await sim.sleep(10_000);
      expect(sim.report().apps?.[0]?.outageMs).toBeGreaterThan(4900);
      expect(sim.report().apps?.[0]?.outageMs).toBeLessThan(7000);
    },
    { deployment: THREE, seeds: 1 },
  ));

test('a client that does not retry by itself is down until it uses the lost server again, and others are not', () =>
  run(
    async (sim) => {
      const poll = (machine: string, names: string[]) =>
        sim.spawn(machine, async () => {
          for (let round = 0; round < 100; round++) {
            const up = sim.state().servers.flatMap(({ name, state }) => (state === 'running' ? [name] : []));
            for (const name of names) if (up.includes(name)) await sim.node(name).call('INCR', 'count');
            await sim.sleep(100);
          }
        });
      const polls = [poll('a', ['r1', 'r2']), poll('b', ['r1'])];
      await sim.sleep(1050);
      await sim.kill('r2', { forMs: 3000 });
      await Promise.all(polls);
      expect(sim.report().apps?.map(({ outageMs }) => Math.round(outageMs / 1000))).toEqual([3, 0]);
    },
    { deployment: THREE, seeds: 1 },
  ));

test('sim.url and roles refer to the largest group', () =>
  run(
    async (sim) => {
      expect([sim.url, sim.node('primary').name]).toEqual(['redis://queue:6379', 'queue']);
      await sim.kill('primary', { forMs: 1000 });
      expect(() => sim.node('primary')).toThrow("nothing matches 'primary' now");
      expect(await new Redis('redis://cache').ping()).toBe('PONG');
    },
    { deployment: composeFile({ cache: 'memory', queue: 'replicated' }), seeds: 1 },
  ));

test('a server that becomes a replica of another loses its own writes', () =>
  run(
    async (sim) => {
      for (const name of ['r1', 'r2']) await sim.node(name).call('SET', name, 'value');
      await sim.node('r2').call('REPLICAOF', 'r1', 6379);
      await sim.until(() => sim.node('r2').call('GET', 'r1'));
      const { r1, r2 } = groupsIn(sim.report());
      expect([r1?.data, r2?.data]).toMatchObject([{ value: { writes: 0 } }, { value: { writes: 1 } }]);
    },
    { deployment: THREE, seeds: 1 },
  ));

test('a server that is down at the end is started to read its data back', () =>
  run(
    async (sim) => {
      await sim.node('r3').call('SET', 'key', 'value');
      await sim.kill('r3');
      const { outcome, ledger } = sim.report();
      expect([outcome?.restarted, ledger.lost, ledger.unknown]).toEqual([['r3'], 1, 0]);
    },
    { deployment: THREE, seeds: 1 },
  ));

test('chaos hits the primaries of all groups about equally', async () => {
  const hits = { r1: 0, r2: 0, r3: 0 };
  await run(
    async (sim) => {
      await sim.chaos(30, { kinds: ['power'] });
      for (const { do: kind, target = '' } of sim.report().plan)
        if (kind === 'power' && target in hits) hits[target as 'r1']++;
    },
    { deployment: THREE, seeds: 4, shared: ['hits'] },
  );
  expect(Math.max(...Object.values(hits))).toBeLessThan(2 * Math.min(...Object.values(hits)));
});

test('everyFault loses a primary only in the group that fails over', async () => {
  const body = (name: string) => async (sim: Simulation) => {
    await sim.everyFault(() => sim.node(name).call('SET', 'key', 'value'), { kinds: ['primaryLost'], recovery: false });
  };
  const options = { deployment: composeFile({ cache: 'replicated', queue: 'watched' }), seeds: 1 };
  await run(body('queue'), options);
  expect((await failureOf(body('cache'), options)).message).toContain('none of the kinds applies');
});

test('a scenario without clients gets availability probes for each group', () => {
  const scenario = validateScenario({ name: 'three', topology: THREE, workload: { clients: [] } }, 'three.json');
  expect(Object.keys(groupsIn(runScenario(scenario as never, 1)))).toEqual(['r1', 'r2', 'r3']);
});

test('the spare pod of a Deployment is no group of its own', () => {
  const file = composeFile({});
  writeFileSync(
    file,
    `apiVersion: apps/v1
kind: Deployment
metadata: { name: cache }
spec:
  selector: { matchLabels: { app: cache } }
  template:
    metadata: { labels: { app: cache } }
    spec: { containers: [{ name: redis, image: 'redis:7.0' }] }
`,
  );
  const { topology, workload } = scenarioAt('simulate', file, (given) => withSuccessors(given, () => true));
  expect([topology.processes.length, workload.probes.length]).toEqual([2, 1]);
});
