/** Runs the built command in a child process, and checks its exit status, error messages and output files. */
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { faultline, faultlineJson as json } from '../support/inProcess.ts';

const SCENARIO = 'replication/primary-power-loss';
const COMPOSE = 'scenarios/seeds/sentinel.compose.yaml';

describe('faultline', () => {
  let directory = '';
  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
  });
  afterAll(() => rmSync(directory, { recursive: true }));

  test.each<[readonly string[], RegExp]>([
    [['run', 'nope'], /unknown scenario 'nope'/],
    [['run', 'primary-power-los'], /did you mean replication\/primary-power-loss/],
    [['frobnicate'], /unknown command 'frobnicate'/],
    [['explore'], /explore: specify a scenario/],
    [['shrink', SCENARIO], /does not fail/],
    [['run', SCENARIO, '--html', '/nonexistent/page'], /no such file or directory/],
    [['run', SCENARIO, SCENARIO, '--html', 'x'], /--html require a single scenario/],
    [['run', SCENARIO, '--html', 'x', '--world', 'real'], /--html: supported only for simulated runs/],
    [['run', SCENARIO, '--seeds', '5', '--world', 'real'], /--seeds: supported only for simulated runs/],
    [['run', SCENARIO, '--save', 'x', '--world', 'real'], /--save: supported only for simulated runs/],
    [['run', SCENARIO, '--verify', '--world', 'real'], /--verify: supported only for simulated runs/],
    [['run', SCENARIO, '--as', 'valkey-9', '--world', 'real'], /--as: supported only for simulated runs/],
    [['run', COMPOSE, '--chart', 'nope', '--world', 'real'], /--chart: .* has no Helm values/],
    [['run', SCENARIO, '--vary', 'as=redis-7.0,valkey-9', '--save', 'x'], /--save: cannot be used with --vary/],
    [['run', SCENARIO, '--vary', 'as=redis-7.0,valkey-9', '--html', 'x'], /--html: cannot be used with --vary/],
    [['view', 'missing.json'], /missing\.json: no such file/],
    [['view', '--port', '70000'], /--port: expected an integer from 0 to 65535, got '70000'/],
    [['run', SCENARIO, '--sed', '1'], /unknown option '--sed'/],
    [['run', SCENARIO, '--seed', '1.5'], /--seed: expected a decimal integer from 0 to \d+, got '1\.5'/],
    [['run', SCENARIO, '--seed', '9007199254740992'], /--seed/],
    [['run'], /run: specify a scenario/],
    [['run', 'missing.yaml'], /missing\.yaml: no such file/],
    [['run', SCENARIO, '--trace', '/nonexistent/trace'], /no such file or directory/],
    [['replay', 'package.json'], /not a saved run/],
    [['list', 'extra'], /too many arguments/],
    [['check', 'missing.yaml'], /missing\.yaml: no such file/],
    [
      ['check', COMPOSE, '--require', 'survives=1host'],
      /--require: invalid or repeated requirement 'survives=1host'; expected /,
    ],
    [['check', COMPOSE, '--within', '5'], /--within: expected a duration .*, got '5'/],
    [['check', COMPOSE, '--only', 'redis-main/kil1'], /--only: no fault named '.*'; did you mean redis-main\/kill/],
    [
      ['check', COMPOSE, '--show', 'redis-main/flood'],
      /no fault named 'redis-main\/flood'; did you mean redis-main\/kill .* Available: redis-main\/kill/,
    ],
    [['check', COMPOSE, '--fix', '--no-findings'], /--fix: cannot be used with --no-findings/],
    [
      ['check', COMPOSE, '--html', '/nonexistent/page', '--only', 'redis-main/kill', '--seeds', '1', '--no-findings'],
      /--html: \/nonexistent\/page: no such file or directory/,
    ],
    [['check', COMPOSE, '--save', 'run.json'], /--save: requires --show, because it saves a single run/],
    [['check'], /no deployment found in the current folder, and subfolders are not searched; specify files such as /],
  ])('faultline %j exits with status 2 and a one-line error', async (words, message) => {
    const said = await faultline(...words);
    expect(said.status).toBe(2);
    expect(said.errors).toMatch(message);
    expect(said.errors.trimEnd().split('\n')).toHaveLength(1);
    expect(said.out).toBe('');
  });

  test('the error for an invalid Compose file names the file, the line and the key', async () => {
    const path = join(directory, 'broken.yaml');
    writeFileSync(path, 'services:\n  db:\n    image: keydb\n');
    const said = await faultline('run', path);
    expect(said.status).toBe(2);
    expect(said.errors).toMatch(/^faultline: broken\.yaml:3: services\.db\.image: /);
  });

  test('list, --help and --version print the scenarios, the help and the version', async () => {
    expect((await faultline('list')).out).toContain(SCENARIO);
    expect(await json('list', '--json')).toContainEqual(expect.objectContaining({ name: SCENARIO }));
    const help = await faultline('--help');
    expect(help.status).toBe(0);
    expect(help.out).toContain('Examples:');
    expect((await faultline('--version')).out).toMatch(/^\d+\.\d+\.\d+\n$/);
  });

  test('run gives the same trace hash for the same seed, and accounts for every acknowledged write', async () => {
    const first = await json('run', SCENARIO, '--seed', '7', '--json');
    const second = await json('run', SCENARIO, '--seed', '7', '--json');
    expect(first['traceHash']).toBe(second['traceHash']);
    expect((await json('run', SCENARIO, '--seed', '8', '--json'))['traceHash']).not.toBe(first['traceHash']);
    expect(first).toMatchObject({
      scenario: SCENARIO,
      seed: 7,
      ok: true,
      replay: `npx --no -- faultline run ${SCENARIO} --seed 7`,
    });
    const ledger = first['ledger'] as Record<string, number>;
    const sum = (...names: readonly string[]): number =>
      names.reduce((total, name) => total + (ledger[name] ?? Number.NaN), 0);
    expect(ledger['acknowledged']).toBe(sum('survived', 'superseded', 'lost', 'unknown'));
    expect(ledger['lost']).toBe(sum('permitted', 'bugs'));
  });

  test('run prints a short text report, and the details only with --verbose', async () => {
    const said = await faultline('run', SCENARIO);
    expect(said.status).toBe(0);
    const [lead, setup, events] = said.out.split('\n\n');
    expect(lead).toMatch(/^Redis lost \d+ acknowledged writes after /);
    expect(setup).toMatch(/^ {2}Setup {2}1 primary \(redis-main\)/);
    expect(events).toMatch(/FAULT {2}redis-main loses power\.$/m);
    expect(said.out.trimEnd().split('\n').length).toBeLessThanOrEqual(30);
    expect(said.out).not.toMatch(/Write ledger|\bOK: /);
    const verbose = (await faultline('run', SCENARIO, '--verbose')).out;
    for (const words of [
      'Write ledger',
      'Availability probes',
      'Final node state',
      'trace hash',
      'reproduce: npx --no -- faultline run',
    ])
      expect(verbose).toContain(words);
    expect(said.out).not.toContain('\u001b');
  });

  test('run --verify confirms that the run is deterministic', async () => {
    const said = await faultline('run', SCENARIO, '--verify', '--quiet');
    expect(said).toMatchObject({ status: 0, errors: '' });
    expect(said.out).toContain('verified');
  });

  test('run and explore name a known defect, and fail on it with --no-excuses', async () => {
    const file = 'test/binary/cases/transaction-left-open.json';
    for (const words of [
      ['run', file],
      ['explore', file, '--seeds', '2', '--no-mutate', '--no-shrink', '--out', directory],
    ]) {
      const excused = await faultline(...words);
      expect([excused.status, excused.out]).toEqual([0, expect.stringContaining('valkey#4342')]);
      expect((await faultline(...words, '--no-excuses')).status).toBe(1);
    }
  });

  test('run writes a trace and a saved run that replay accepts', async () => {
    const trace = join(directory, 'trace.jsonl');
    const saved = join(directory, 'saved.json');
    expect((await faultline('run', SCENARIO, '--seed', '3', '--trace', trace, '--save', saved, '--quiet')).status).toBe(
      0,
    );
    const lines = readFileSync(trace, 'utf8').trimEnd().split('\n');
    expect(JSON.parse(lines[0] ?? '')).toMatchObject({ trace: 'faultline' });
    expect(readdirSync(directory).filter((name) => name.endsWith('.tmp'))).toEqual([]);
    const replayed = await json('replay', saved, '--json');
    expect(replayed).toMatchObject({ seed: 3, ok: true });
    expect((await faultline('replay', saved, '--quiet')).out).toContain('The trace hash matches the saved run.');
    const other = JSON.parse(readFileSync(saved, 'utf8')) as Record<string, unknown>;
    // Change the trace hash, as if another build had saved the run.
    writeFileSync(saved, JSON.stringify({ ...other, traceHash: '0'.repeat(16) }));
    const elsewhere = await faultline('replay', saved, '--quiet');
    expect(elsewhere.status).toBe(0);
    expect(elsewhere.out).not.toContain('matches the saved run');
    expect(elsewhere.out).toContain(
      `saved by a different build or modified since (saved trace hash: ${'0'.repeat(16)})`,
    );
  });
});
