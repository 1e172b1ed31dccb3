/**
 * Deliberately faulty deployments and applications. Each must fail for the right reason, and its twin, the same case
 * with the defect fixed, must pass.
 */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { type Exploration, app, expectHolds, explore } from '../../scenarios/api/library.ts';
import type { ResolvedScenario } from '../../sim/index.ts';
import { createAppDirectory, scenario as oneServer } from '../support/appRun.ts';
import { type Settings, composeFile } from './deployments.ts';
import { faultline } from '../support/inProcess.ts';

const CASES = 'test/gate/cases';
const scratch = createAppDirectory();
const directory = dirname(scratch.write('empty', ''));

const DURABLE: Settings = { kind: 'standalone', persistence: 'always', hasVolumes: true, restart: 'always' };
const WATCHED: Settings = { ...DURABLE, kind: 'sentinel', replicas: 2 };
const CLUSTER: Settings = { ...DURABLE, kind: 'cluster' };

const compose = (settings: Settings): string =>
  scratch.write(`${Object.values(settings).join('-')}.yaml`, composeFile(settings).text);

/** The arguments of a check of the faults whose name contains `only`. */
const check = (file: string, only: string, required: string, ...more: readonly string[]): readonly string[] => [
  'check',
  file,
  '--only',
  only,
  '--require',
  required,
  '--seeds',
  '1',
  '--workers',
  '1',
  '--no-findings',
  '--within',
  '15s',
  ...more,
];

const withWorker = (program: string): readonly string[] =>
  check(
    `${CASES}/worker.compose.yaml`,
    'redis/kill',
    'outage<=15s',
    '--env',
    'REDIS_PASSWORD=example',
    '--app',
    `worker=${CASES}/${program}`,
  );

interface Twins {
  readonly name: string;
  readonly bad: readonly string[];
  /** A pattern that the output must match for the faulty case, but not for the fixed case. */
  readonly reason: RegExp;
  readonly repaired: readonly string[];
  /** The expected exit status of the faulty case. The default is 1. */
  readonly status?: number;
}

/** Returns a faulty case and its fixed twin that differ in their deployment settings. */
const changed = (
  name: string,
  only: string,
  required: string,
  reason: RegExp,
  repaired: Settings,
  defect: Partial<Settings>,
): Twins => ({
  name,
  reason,
  bad: check(compose({ ...repaired, ...defect }), only, required),
  repaired: check(compose(repaired), only, required),
});

/** Returns a faulty case and its fixed twin, which has the extra command-line arguments `repair`. */
const flagged = (name: string, bad: readonly string[], reason: RegExp, ...repair: readonly string[]): Twins => ({
  name,
  bad,
  reason,
  repaired: [...bad, ...repair],
});

const omitted = (name: string, file: string, only: string): Twins =>
  flagged(
    `an unmodelled ${name}`,
    check(`${CASES}/${file}`, only, 'rto<=15s'),
    new RegExp(`'${name}' is not modelled.* pass --accept ${name}`),
    '--accept',
    name,
  );

const crashing = (name: string, ...words: readonly string[]): Twins => ({
  name: `an application that crashes at every start, in ${name}`,
  reason: /no command from throws ever succeeded.*DATABASE_URL is not set/,
  bad: [...words, '--app', `${CASES}/throws.cjs`],
  repaired: [...words, '--app', `${CASES}/continues.cjs`],
});

/** Returns the arguments that run the DNS failover of client-never-recovers.json with a limit on downtime. */
const failoverByDns = (clients: readonly string[]): readonly string[] => {
  const { workload, ...others } = JSON.parse(
    readFileSync(`${CASES}/client-never-recovers.json`, 'utf8'),
  ) as ResolvedScenario;
  return [
    'run',
    scratch.write(
      `dns-${clients.join('-')}.json`,
      JSON.stringify({
        ...others,
        workload: { clients: workload.clients.filter(({ name }) => clients.includes(name)) },
        expects: { downtimeMs: { max: 5000 } },
      }),
    ),
  ];
};

const TWINS: readonly Twins[] = [
  {
    name: 'a server without persistence that stays down',
    reason: /store\/kill: up to 100\.00 % of the acknowledged writes are lost: the whole dataset/,
    bad: check(`${CASES}/unknown-writes.compose.yaml`, 'kill', 'lost<=0%'),
    repaired: check(compose({ ...DURABLE, restart: 'no' }), 'kill', 'lost<=0%'),
  },
  crashing('run', 'run', `${CASES}/short.json`),
  flagged(
    'containers on one Docker host',
    check(`${CASES}/one-host.compose.yaml`, 'power', 'survives=1machine'),
    /docker-host\/power: the containers share one Docker host/,
    '--spread',
  ),
  changed(
    'an AOF without a volume',
    'main/replace',
    'rpo<=1s',
    /main\/replace: the loss is not bounded in time, at worst the whole dataset/,
    DURABLE,
    { hasVolumes: false },
  ),
  changed(
    'an AOF that is synced once a second',
    'main/power',
    'lost<=0%',
    /main\/power: .* lost: [\d.]+ s of writes on main/,
    DURABLE,
    { persistence: 'everysec' },
  ),
  changed(
    'snapshots only',
    'main/kill',
    'rpo<=2s',
    /main\/kill: the RPO is up to [\d.]+ s: everything since the last RDB snapshot/,
    DURABLE,
    { persistence: 'rdb' },
  ),
  changed('no restart policy', 'main/kill', 'survives=1process', /main\/kill: writes do not recover/, DURABLE, {
    restart: 'no',
  }),
  changed(
    'a primary that restarts empty before a failover',
    'main/restart',
    'rpo<=1s',
    /main\/restart: .* the whole dataset/,
    WATCHED,
    { persistence: 'none' },
  ),
  changed(
    'a cluster node that restarts empty',
    'node1/restart',
    'rpo<=1s',
    /node1\/restart: .* all data that node1 served/,
    CLUSTER,
    { persistence: 'none' },
  ),
  changed(
    'a Docker host with all data in memory',
    'docker-host/power',
    'rpo<=1s',
    /docker-host\/power: .* the whole dataset/,
    WATCHED,
    { persistence: 'none' },
  ),
  changed(
    'replicas but no sentinels',
    'main/power',
    'survives=1machine',
    /main\/power: writes do not recover/,
    WATCHED,
    { kind: 'replication' },
  ),
  changed('slow sentinels', 'main/power', 'rto<=7s', /main\/power: the downtime is up to [\d.]+ s/, WATCHED, {
    downAfterMs: 8000,
  }),
  changed(
    'min-replicas-to-write with one replica',
    'copy1/power',
    'survives=1machine',
    /copy1\/power: writes do not recover/,
    { ...WATCHED, needsReplica: true },
    { replicas: 1 },
  ),
  changed(
    'an isolated primary that accepts writes',
    'main/partition-with',
    'rpo<=5s',
    /not bounded in time, at worst everything that C1 wrote to main for/,
    { ...WATCHED, needsReplica: true },
    { needsReplica: false },
  ),
  changed(
    'a failover to a replica that lags',
    'main/lag-then-crash',
    'lost<=0%',
    /main\/lag-then-crash: .* lost: 0\.[4-7] s of writes on main/,
    { ...WATCHED, kind: 'replication' },
    { kind: 'sentinel' },
  ),
  {
    name: 'a shard whose replica lags more than the RPO',
    reason: /node1\/lag-then-crash: the RPO is up to 0\.[4-9]\d* s/,
    bad: check(compose(CLUSTER), 'node1/lag', 'rpo<=300ms'),
    repaired: check(compose(CLUSTER), 'node1/lag', 'rpo<=2s'),
  },
  {
    name: 'an AOF on a tmpfs',
    reason: /'storage' is not modelled.* pass --accept storage/,
    bad: check(`${CASES}/tmpfs.compose.yaml`, 'power', 'rpo<=1s'),
    repaired: check(compose(DURABLE), 'power', 'rpo<=1s'),
  },
  omitted('client', 'proxy/compose.yaml', 'main/power'),
  omitted('patch', 'overlay/live/kustomization.yaml', 'node-0/power'),
  {
    name: 'a budget that ends before the faults do',
    reason: /INCOMPLETE, 4 of 5 faults were not run in full.* were not run with all seeds: raise --budget/,
    bad: check(`${CASES}/fix-sentinels.values.yaml`, 'replicas-0/p', 'lost<=0%', '--budget', '1ms'),
    repaired: check(`${CASES}/fix-sentinels.values.yaml`, 'replicas-0/p', 'lost<=0%', '--budget', '10m'),
  },
  {
    name: 'an application that stops at its first error',
    reason: /worker sent INCR ticks regularly until the outage at [\d.]+ s, and stopped there/,
    bad: withWorker('stops.cjs'),
    repaired: withWorker('continues.cjs'),
  },
  {
    name: 'an application that crashes at every start, in check',
    reason: /DATABASE_URL is not set/,
    bad: withWorker('throws.cjs'),
    repaired: withWorker('continues.cjs'),
    status: 2,
  },
  crashing('run --seeds', 'run', `${CASES}/short.json`, '--seeds', '2', '--workers', '1'),
  crashing(
    'explore',
    'explore',
    `${CASES}/short.json`,
    '--seeds',
    '2',
    '--workers',
    '1',
    '--no-shrink',
    '--no-mutate',
    '--out',
    directory,
  ),
  {
    name: 'a client that never recovers',
    reason: /1 of the 2 clients \(C2\) failed from [\d.]+ s to the end of the run/,
    bad: failoverByDns(['C1', 'C2']),
    repaired: failoverByDns(['C1']),
  },
];

const run = async (words: readonly string[]): Promise<{ readonly status: number | null; readonly text: string }> => {
  const { status, out, errors } = await faultline(...words);
  return { status, text: `${out}${errors}`.replaceAll(/\s+/g, ' ') };
};

describe.each(TWINS)('$name', ({ bad, reason, repaired, status = 1 }) => {
  test('a deliberately faulty deployment or application fails with the expected reason and exit status', async () =>
    expect(await run(bad)).toEqual({ status, text: expect.stringMatching(reason) as string }));
  test('a faulty deployment or application passes once its defect is fixed', async () =>
    expect(await run(repaired)).toEqual({ status: 0, text: expect.not.stringMatching(reason) as string }));
});

test('the report names a client that never recovers, even if the scenario has no expectations', async () => {
  expect((await faultline('run', `${CASES}/client-never-recovers.json`)).out).toMatch(
    /^The writes of 1 of the 2 clients \(C2\) failed from [\d.]+ s to the end of the run/,
  );
});

test('expectHolds throws for an application that crashes at every start, but not for a working one', async () => {
  const explored = (program: string): Promise<Exploration> =>
    explore({ scenario: oneServer, seeds: 1, saveTo: null, workloads: [app(pathToFileURL(`${CASES}/${program}`))] });
  const [bad, repaired] = [await explored('throws.cjs'), await explored('continues.cjs')];
  expect(() => expectHolds(bad)).toThrow(/DATABASE_URL is not set/);
  expect(() => expectHolds(repaired)).not.toThrow();
});

test('the JUnit report marks both the requirement and the fault that breaks it as failed', async () => {
  const file = `${directory}/junit.xml`;
  expect(
    (await run(check(compose({ ...DURABLE, hasVolumes: false }), 'main/replace', 'rpo<=1s', '--junit', file))).status,
  ).toBe(1);
  expect(
    [...readFileSync(file, 'utf8').matchAll(/<testcase [^>]*\bname="([^"]+)"[^>]*>\s*<failure/g)].map(
      ([, name]) => name,
    ),
  ).toEqual(['requirements', 'main/replace']);
});
