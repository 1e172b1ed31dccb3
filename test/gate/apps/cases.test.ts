/** Runs small applications with known downtime through the CLI. The first line of each describes what it does. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { app, runScenario } from '../../../scenarios/api/library.ts';
import { matchers } from '../../../scenarios/api/matchers.ts';
import { faultlineAt } from '../../support/inProcess.ts';

const cwd = 'test/gate/cases/apps';
const scratch = mkdtempSync(join(tmpdir(), 'faultline-progress-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const command = async (...words: readonly string[]) => {
  const { status, out, errors } = await faultlineAt({ cwd }, ...words);
  return { status, text: (out + errors).replaceAll(/\s+/g, ' '), json: () => JSON.parse(out) };
};
const run = (scenario: string, program: string, ...words: readonly string[]) =>
  command('run', `${scenario}.json`, '--app', `${program}.cjs`, ...words);
const ORDERS = ['--progress', 'SET order:*'];

test.each(['hung-calls', 'closed-client'])('the application %s is reported as never recovered', async (program) => {
  const { status, text } = await run('failover', program, '--require', 'rto<=15s');
  expect(text).toContain('downtime from 10.1 s onwards, never recovered');
  expect(text).not.toContain('no failed calls');
  expect(status).toBe(1);
});

test('an application counts as recovered even if some subscribers left during the outage', async () => {
  const { status, text } = await run('failover', 'visitors', '--require', 'rto<=8s,disconnected-subscribers<=0');
  expect(text).toMatch(/FAULT n1 is killed.*downtime 7\.[1-4] s.*does not prove that all work resumed.* met: rto/);
  expect(status).toBe(0);
});

const RARE =
  "rare-loop sent INCR invoices before the fault at 10.1 s, and never after the recovery; if that work must go on, add --progress 'INCR invoices', and otherwise name work that must, such as --progress 'SET heartbeat'";

test('a command that is not sent again after the recovery fails rto, until --progress settles it', async () => {
  const gated = (...words: string[]) => run('failover', 'rare-loop', '--require', 'rto<=15s', ...words);
  expect(await gated()).toMatchObject({ status: 1, text: expect.stringContaining(RARE) });
  expect((await gated('--seeds', '2', '--workers', '1')).status).toBe(1);
  expect((await gated('--progress', 'INCR invoices')).status).toBe(1);
  expect((await gated('--progress', 'SET heartbeat')).status).toBe(0);
  expect((await run('failover', 'rare-loop')).status).toBe(0);
});

test('such a command also fails the matcher, a bound of the scenario, and the rto of check', async () => {
  const scenario = JSON.parse(readFileSync(join(cwd, 'failover.json'), 'utf8'));
  const bounded = { ...scenario, expects: { downtimeMs: { max: 15_000 } } };
  const report = await runScenario(bounded, 1, { workloads: [app(join(cwd, 'rare-loop.cjs'))] });
  expect(report.failures).toEqual([expect.stringContaining(RARE)]);
  expect(matchers.toRecoverWithin.call({}, report, '15s')).toMatchObject({ pass: false });
  const flags = ['--only', 'redis/kill', '--seeds', '1', '--no-findings', '--require', 'rto<=15s'];
  expect(await command('check', 'durable.yaml', '--app', 'shop=rare-loop.cjs', ...flags)).toMatchObject({
    status: 1,
    text: expect.stringContaining("add --progress 'INCR invoices'"),
  });
});

test('a pattern of --progress does not hide one of its regular loops that has died', async () => {
  const gated = (pattern: string) => run('failover', 'two-regions', '--require', 'rto<=15s', '--progress', pattern);
  expect(await gated('RPUSH mail:*')).toMatchObject({
    status: 1,
    text: expect.stringContaining('two-regions sent RPUSH mail:us regularly until the outage at 10.1 s, and stopped'),
  });
  expect((await gated('RPUSH mail:eu')).status).toBe(0);
});

test('check states no bound on downtime if a loop of the application may have died', async () => {
  const flags = ['--only', 'redis/kill', '--seeds', '1', '--no-findings'];
  const { text } = await command('check', 'durable.yaml', '--app', 'shop=rare-loop.cjs', ...flags);
  expect(text).toMatch(/^Whether the application recovers from redis\/kill could not be measured\./);
});

test('check claims no recovery of an application that has exited', async () => {
  const flags = ['--only', 'redis/power', '--seeds', '1', '--no-findings'];
  const { text } = await command('check', 'durable.yaml', '--app', 'shop=exits-at-close.cjs', ...flags);
  expect(text).toMatch(/^If redis loses power, writes fail while that lasts\. Whether the application recovers from/);
});

test('the account of an application that only reads speaks of requests', async () => {
  const { text } = await run('failover', 'reader');
  expect(text).toMatch(/^Requests failed for .* Requests work again for reader, after/);
  expect(text).not.toMatch(/writes (?:work|fail)/i);
});

test('a failed assertion fails the run, and its crash is in the summary', async () => {
  const { status, json } = await run('restart', 'own-assertion', '--json');
  const { failures, outcome } = json();
  const error = 'AssertionError [ERR_ASSERTION]: invoice number 1 is given out twice';
  expect([status, failures]).toEqual([1, [expect.stringContaining(error)]]);
  expect(outcome.summary).toContainEqual(
    expect.objectContaining({ text: `own-assertion crashed at 12.0 s: ${error}` }),
  );
});

test('--vary shows "never recovered" and evaluates --require for each value', async () => {
  const { status, text } = await run(
    'failover',
    'vary-never',
    '--vary',
    'env.RESUBSCRIBE=yes,no',
    '--require',
    'rto<=9s',
  );
  expect(text).toMatch(/app downtime 7\.\d+ s never recovered .*requirement not met 0 1/);
  expect(status).toBe(1);
});

test("a caching application's downtime is measured only if --progress specifies its GET commands", async () => {
  expect((await run('failover', 'warm-cache')).text).toMatch(/was not measured: .* --progress 'GET product:\*'/);
  const { text } = await run('failover', 'warm-cache', '--progress', 'GET product:*');
  expect(text).toContain('GET product:* of warm-cache made no progress for 6.9 s after n1 was killed.');
});

test('a working heartbeat does not hide that the main loop has stopped', async () => {
  const { text } = await run('heartbeat', 'heartbeat');
  expect(text).toMatch(/Downtime was not measured: .* add --progress 'SET order:\*'/);
  expect(text).not.toContain('again for heartbeat');
  const saved = join(scratch, 'saved.json');
  const both = await run('heartbeat', 'heartbeat', ...ORDERS, '--progress', 'set heartbeat', '--save', saved);
  expect(both.text).toMatch(/SET order:\* from 5.0 s onwards, never recovered set heartbeat [12]\.\d s/);
  expect((await command('replay', saved)).text).toContain('SET order:* of heartbeat made no progress from 5.0 s');
});

test.each([
  ['SET ordr:*', "--progress 'SET ordr:*' matched no command; those that succeeded were SET heartbeat, SET order:*"],
  ['SETT order:*', 'SETT is not a Redis command'],
  ['PING', 'client libraries send PING themselves'],
  ['SET a b', 'expected a command and at most one key pattern'],
])('the --progress pattern %s is rejected', async (pattern, error) => {
  expect(await run('heartbeat', 'heartbeat', '--progress', pattern)).toMatchObject({
    status: 2,
    text: expect.stringContaining(error),
  });
});

test('--require is evaluated for each seed, and explore accepts --progress', async () => {
  const { status, text } = await run('heartbeat', 'heartbeat', ...ORDERS, '--seeds', '2', '--require', 'rto<=9s');
  expect(text).toMatch(/NOT OK: 2 of 2 runs.*--progress 'SET order:\*' --require 'rto<=9s'/);
  expect(status).toBe(1);
  const explored = await command('explore', 'heartbeat.json', '--app', 'heartbeat.cjs', ...ORDERS, '--seeds', '2');
  expect(explored.text).toContain('never recovered in 2 runs');
});

test('check reads the progress pattern from faultline.yaml', { tags: 'nightly' }, async () => {
  const [compose, config] = [join(scratch, 'compose.yaml'), join(scratch, 'faultline.yaml')];
  const service = { image: 'redis:7.0', restart: 'always', command: 'redis-server --appendonly yes' };
  writeFileSync(compose, JSON.stringify({ services: { redis: service } }));
  const check = async (pattern: string) => {
    writeFileSync(config, `progress: '${pattern}'\nrequire: rto<=60s\nseeds: 1\n`);
    return command('check', '--config', config, '--app', 'heartbeat.cjs', '--only', 'redis/replace', '--quiet');
  };
  expect(await check('SET heartbeat')).toMatchObject({ status: 0 });
  expect(await check('SET order:*')).toMatchObject({ status: 1 });
  expect(await check('SET')).toMatchObject({ status: 1, text: expect.stringContaining('SET order:*') });
  expect(await check('GET a')).toMatchObject({ status: 2, text: expect.stringContaining('matched no command') });
  expect(await check('a b c')).toMatchObject({ status: 2, text: expect.stringContaining('faultline.yaml:1') });
});

test('toRecoverWithin passes or fails depending on which commands the progress option selects', async () => {
  const scenario = JSON.parse(readFileSync(join(cwd, 'heartbeat.json'), 'utf8'));
  const passes = async (progress: string) => {
    const report = await runScenario(scenario, 1, { workloads: [app(join(cwd, 'heartbeat.cjs'), { progress })] });
    return matchers.toRecoverWithin.call({}, report, '15s').pass;
  };
  expect([await passes('SET order:*'), await passes('SET heartbeat')]).toEqual([false, true]);
});

test('faultline up cannot confirm an RTO if the application sends no commands to one cluster shard', async () => {
  const { status, text } = await command('up', 'cluster', '--require', 'rto<=10s', '--', 'node', 'unreached-shard.cjs');
  expect(text).toMatch(/ok 0, failed 15.*not met: rto<=10s.*no command on the keys of n2/);
  expect(status).toBe(1);
});

test('an application counts as recovered when another of its instances resumes the writes', async () => {
  const { text } = await run('restart', 'leader', ...ORDERS, '--instances', '2');
  expect(text).toMatch(/downtime (?:none [1-4]\.\d s|[1-4]\.\d s none) SET order/);
});

test('work that stops before any fault is not measured as downtime', async () => {
  const { text } = await run('failover', 'warm-cache', '--progress', 'SET product:?');
  expect(text).toContain('SET product:? of warm-cache stopped at 2.0 s while nothing was wrong');
});

test(
  'the suggested --progress pattern detects a dead worker even though its producer continues',
  { tags: 'nightly' },
  async () => {
    const [, suggested = ''] = /add --progress '([^']+)'/.exec((await run('failover', 'dead-worker')).text) ?? [];
    expect((await run('failover', 'dead-worker', '--progress', suggested)).text).toContain('never recovered');
    const { text } = await run('failover', 'dead-worker', '--progress', 'EVAL bull:mail:wait');
    expect(text).toContain('Other work may not have recovered');
  },
);
