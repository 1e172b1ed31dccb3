/** Tests `faultline explore`, `shrink` and `replay` by running the built command in a child process. */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ConfigError } from '../../engine/core/errors.ts';
import { githubLines, junitText } from '../../scenarios/cli/output/ciReports.ts';
import { exploreCommand } from '../../scenarios/cli/explore/exploreCommand.ts';
import { parseBudget, parseExploreFlags } from '../../scenarios/cli/options/exploreOptions.ts';
import type { ExploreReport } from '../../scenarios/cli/documents/exploreDocument.ts';
import { shrinkCommand } from '../../scenarios/cli/explore/shrinkCommand.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { COMMAND, type CliResult } from '../support/programs.ts';

const BUG = 'acknowledgedWriteDropped';

let directory = '';
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
  writeFileSync(join(directory, 'small.json'), JSON.stringify(small));
});
afterAll(() => rmSync(directory, { recursive: true }));

/** A three-second scenario with a primary and its replicas, which keeps each search round fast. */
const small = {
  ...resolvedScenario('replication/primary-power-loss'),
  name: 'test/small',
  durationMs: 2000,
  settlingMs: 1000,
  expects: { verdicts: {} },
  plan: [
    { when: { atMs: 500 }, do: 'pause', target: 'a replica', forMs: 300 },
    { when: { atMs: 1000 }, do: 'pause', target: 'the primary', forMs: 400 },
  ],
};

const faultline = (...words: readonly string[]): Promise<CliResult> => faultlineAt({ cwd: directory }, ...words);

const filesIn = (name: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    readdirSync(join(directory, name)).map((file) => [
      file,
      readFileSync(join(directory, name, file), 'utf8').replaceAll(name, 'OUT'),
    ]),
  );

test(
  'explore --objective outage reports the same downtime as run, for both sides of a partition',
  { tags: 'nightly' },
  async () => {
    const words = 'explore sentinel/minority-primary --objective outage --seeds 2 --no-mutate --workers 1'.split(' ');
    const { worst, downtimeMs } = JSON.parse((await faultline(...words, '--json')).out) as ExploreReport;
    expect(worst.outage).toMatchObject({ unavailableMs: 0, downtimeMs: downtimeMs?.max ?? NaN });
    const { out } = await faultline(
      'run',
      'sentinel/minority-primary',
      '--seed',
      String(worst.outage?.seed),
      '--verbose',
    );
    const [, minority, majority] = /Downtime: ([\d.]+ s).*minority\); ([\d.]+ s)/.exec(out) ?? expect.fail(out);
    const text = (await faultline(...words)).out;
    expect(text.replaceAll('\n', ' ')).toMatch(/^No failure in 2 runs of \S+\. That is too few runs/);
    expect(text).toMatch(/^A run lost up to 1,\d+ acknowledged writes, which no check forbids\.$/m);
    expect(text).toMatch(new RegExp(`longest downtime[a-z, ]* +[\\d,]+ +${majority} +${minority}`));
  },
);

test('explore does not show unmeasured data loss as zero', async () => {
  const plan = [{ when: { atMs: 500 }, do: 'stop', target: 'the primary' }];
  writeFileSync(join(directory, 'stopped.json'), JSON.stringify({ ...small, settlingMs: 3000, plan }));
  const { out } = await faultline(...'explore stopped.json --seeds 2 --no-mutate --no-shrink --workers 1'.split(' '));
  expect(out).toContain('data loss was not fully measured in 2 runs');
  expect(out).toMatch(/longest downtime[a-z, ]* +not measured +[\d.]+ s; some clients/);
});

describe('the flags of explore', () => {
  test.each([
    ['500ms', 500],
    ['60s', 60_000],
    ['5m', 300_000],
    ['1h', 3_600_000],
    ['1.5s', 1500],
    ['1d', 86_400_000],
  ])('parseBudget converts %s to milliseconds', (text, ms) => {
    expect(parseBudget(text)).toBe(ms);
  });
  test.each(['', '60', '-1s', '0s', 's', '9999h', '1s ', '1e3s'])('parseBudget rejects %j', (text) => {
    expect(() => parseBudget(text)).toThrow(ConfigError);
  });
  test.each([
    { shard: '0/3' },
    { shard: '4/3' },
    { shard: '1' },
    { shard: '3/3', seeds: '2' },
    { objective: 'fame' },
    { injectBug: 'nope' },
    { seeds: '0' },
    { seeds: '1e3' },
    { workers: '0' },
    { budget: 'soon' },
    { seed: '-1' },
    { seed: '9007199254740990', seeds: '5' },
  ])('parseExploreFlags rejects %j', (flags) => expect(() => parseExploreFlags(flags)).toThrow(ConfigError));
  test('--budget without --seeds lifts the default limit of 200 seeds', () => {
    expect(parseExploreFlags({}).seeds).toBe(200);
    expect(parseExploreFlags({ budget: '1m' }).seeds).toBeGreaterThan(1_000_000);
  });
});

describe('explore', () => {
  test.each([
    ['a consistency check', 'counter', { verdicts: { 'counter-exact': 'holds' } }],
    ['a bound', 'setAdd', { verdicts: {}, lost: { max: 0 } }],
  ])('explore shrinks a failure of %s without changing the deployment', async (_, kind, expects) => {
    const directives = [['appendonly', 'yes']];
    const scenario = {
      name: `test/own-${kind}`,
      topology: {
        processes: [
          { name: 'n1', restart: 'always', directives },
          { name: 'n2', follows: 'n1', directives },
        ],
      },
      workload: { clients: [{ name: 'C1', kind }] },
      plan: [
        { when: { atMs: 1000 }, do: 'pause', target: 'n2', forMs: 100 },
        { when: { atMs: 2900 }, do: 'power', target: 'n1', forMs: 500 },
      ],
      durationMs: 5000,
      settlingMs: 2000,
      expects,
    };
    writeFileSync(join(directory, 'own.json'), JSON.stringify(scenario));
    const { out } = await faultline(...'explore own.json --seeds 2 --workers 1 --json --out own'.split(' '));
    const [failed] = (JSON.parse(out) as ExploreReport).failed;
    expect(failed).toMatchObject({ entries: 1, processes: 2 });
    expect(readFileSync(join(directory, failed?.file ?? ''), 'utf8')).toContain('appendonly');
  });

  test('explore gives the same output and files with one, two and three workers', async () => {
    const said = await Promise.all(
      [1, 2, 3].map((workers) =>
        faultline(
          'explore',
          'small.json',
          '--seeds',
          '68',
          '--workers',
          String(workers),
          '--json',
          '--inject-bug',
          BUG,
          '--out',
          `out${workers}`,
        ),
      ),
    );
    const documents = said.map(({ out }, index) => out.replaceAll(`out${index + 1}`, 'OUT'));
    expect(said.map(({ status, errors }) => [status, errors])).toEqual([
      [1, ''],
      [1, ''],
      [1, ''],
    ]);
    expect(documents[1]).toBe(documents[0]);
    expect(documents[2]).toBe(documents[0]);
    expect(filesIn('out2')).toEqual(filesIn('out1'));
    expect(filesIn('out3')).toEqual(filesIn('out1'));
    const report = JSON.parse(said[0]?.out ?? '') as ExploreReport;
    expect(report).toMatchObject({ scenario: 'test/small', runs: 68, rounds: 2, ok: false });
    expect(report.failed[0]).toMatchObject({
      check: 'ledger-no-bugs',
      cause: 'bug: acknowledged without being executed',
      entries: 0,
    });
    expect(report.failed[0]?.seeds[0]).toBe(report.failed[0]?.seed);
    expect(report.notExercised).toContainEqual({ kind: 'check', name: 'fresh-reads' });
    expect(Object.keys(report.worst)).toEqual(['loss', 'outage', 'rare']);
  });

  test('a failure saved by explore replays exactly and cannot be shrunk further', async () => {
    expect(existsSync(join(directory, 'out1'))).toBe(true);
    const file = join(
      'out1',
      readdirSync(join(directory, 'out1')).find((name) => name.includes('ledger-no-bugs') && name.endsWith('.json')) ??
        '',
    );
    const replayed = await faultline('replay', file, '--json');
    expect(replayed.status).toBe(1);
    expect(JSON.parse(replayed.out)).toMatchObject({ ok: false, replayed: { hashAsSaved: true, failsAsSaved: true } });
    const shrunk = await faultline('shrink', file, '--json', '--out', 'again');
    expect(shrunk.status).toBe(1);
    expect(JSON.parse(shrunk.out)).toMatchObject({ check: 'ledger-no-bugs', entries: 0 });
    // Without the injected bug the run passes, which is what the generated regression test expects.
    const { planted, ...fixed } = JSON.parse(readFileSync(join(directory, file), 'utf8')) as Record<string, unknown>;
    expect(planted).toEqual([BUG]);
    writeFileSync(join(directory, 'mended.json'), JSON.stringify(fixed));
    expect((await faultline('replay', 'mended.json', '--quiet')).out).toContain(
      'no longer reproduces the saved failure',
    );
    await expect(shrinkCommand(join(directory, 'mended.json'), {})).rejects.toThrow(
      /does not fail with ledger-no-bugs/,
    );
    await expect(shrinkCommand(join(directory, 'mended.json'), { seed: '2' })).rejects.toThrow(
      /is a saved run and already has seed/,
    );
    const source = readFileSync(join(directory, file.replace('.json', '.test.ts')), 'utf8');
    expect(source).toContain("from 'faultline'");
    expect(source).toContain(`npx --no -- faultline replay ${file}`);
  });

  test(
    'a resumed search equals an uninterrupted one, and rejects the state of another search',
    { tags: 'nightly' },
    async () => {
      const words = ['explore', 'small.json', '--workers', '2', '--json', '--out', 'none'];
      const whole = await faultline(...words, '--seeds', '72', '--resume', 'whole.state');
      expect(whole.status).toBe(0);
      expect((await faultline(...words, '--seeds', '64', '--resume', 'parts.state')).status).toBe(0);
      const rest = await faultline(...words, '--seeds', '72', '--resume', 'parts.state');
      expect(rest.out).toBe(whole.out);
      expect(readFileSync(join(directory, 'parts.state'), 'utf8')).toBe(
        readFileSync(join(directory, 'whole.state'), 'utf8'),
      );
      const path = join(directory, 'small.json');
      const state = join(directory, 'parts.state');
      await expect(exploreCommand([path], { seed: '2', resume: state })).rejects.toThrow(
        /parts\.state was saved by a different search of test\/small: /,
      );
      await expect(exploreCommand(['replication/link-cut'], { resume: state })).rejects.toThrow(
        /was saved for test\/small, not for replication\/link-cut$/,
      );
      await expect(exploreCommand([path], { resume: path })).rejects.toThrow(
        /small\.json: not a state file written by explore --resume$/,
      );
      await expect(exploreCommand([path], { resume: join(directory, 'no', 'such') })).rejects.toThrow(
        /no such file or directory$/,
      );
      await expect(exploreCommand([path], { junit: join(directory, 'no', 'such') })).rejects.toThrow(
        /^--junit: .*: no such file or directory$/,
      );
      await expect(exploreCommand([path], { module: [join(directory, 'missing.mjs')] })).rejects.toThrow(
        /missing\.mjs: cannot be loaded/,
      );
      await expect(exploreCommand([path, path], {})).rejects.toThrow(/is specified twice$/);
    },
  );

  test(
    '--stop-at-first stops at the same run with any number of workers, and can be resumed',
    { tags: 'nightly' },
    async () => {
      const words = ['explore', 'small.json', '--inject-bug', BUG, '--no-shrink', '--json', '--out', 'first'];
      const stopped = await Promise.all(
        ['1', '3'].map((workers) =>
          faultline(
            ...words,
            '--seeds',
            '70',
            '--stop-at-first',
            '--workers',
            workers,
            '--resume',
            `first${workers}.state`,
          ),
        ),
      );
      expect(JSON.parse(stopped[0]?.out ?? '')).toMatchObject({ runs: 1, failedRuns: 1, ok: false });
      expect(stopped[1]?.out).toBe(stopped[0]?.out);
      const whole = await faultline(...words, '--seeds', '70');
      expect((await faultline(...words, '--seeds', '70', '--resume', 'first3.state')).out).toBe(whole.out);
    },
  );

  // If the budget were ignored, this search would run ten million seeds.
  test('--budget stops the search, even in the middle of a round, after at least one run', async () => {
    const said = await faultline(
      'explore',
      'small.json',
      '--inject-bug',
      BUG,
      '--budget',
      '3s',
      '--workers',
      '2',
      '--json',
      '--out',
      'short',
    );
    const { runs, failed } = JSON.parse(said.out) as ExploreReport;
    expect(runs).toBeGreaterThan(0);
    expect(failed).toHaveLength(1);
  });

  test('an interrupted search prints one line, exits with status 130 and can be resumed', async () => {
    const child = spawn(
      process.execPath,
      [COMMAND, 'explore', 'small.json', '--seeds', '100000', '--workers', '2', '--resume', 'cut.state'],
      { cwd: directory, stdio: ['ignore', 'pipe', 'pipe'] },
    );
    let errors = '';
    child.stderr.on('data', (chunk: Buffer) => {
      errors += chunk.toString();
    });
    const ended = new Promise<number | null>((resolve) => {
      child.on('exit', (status) => resolve(status));
    });
    const roundsOf = (): number => {
      const path = join(directory, 'cut.state');
      return existsSync(path)
        ? ((JSON.parse(readFileSync(path, 'utf8')) as { campaigns: { state: { rounds: number } }[] }).campaigns[0]
            ?.state.rounds ?? 0)
        : 0;
    };
    while (roundsOf() < 1 && child.exitCode === null) await new Promise((resolve) => setTimeout(resolve, 20));
    child.kill('SIGINT');
    expect(await ended).toBe(130);
    expect(errors).toMatch(/^faultline: interrupted; \d+ runs are saved in cut\.state; use --resume to continue\n$/);
    const rounds = roundsOf();
    const more = await faultline(
      'explore',
      'small.json',
      '--seeds',
      String(rounds * 64),
      '--resume',
      'cut.state',
      '--quiet',
    );
    expect(more).toMatchObject({ status: 0, out: `ok  test/small  ${rounds * 64} runs\n` });
  });

  test('explore reports a failure as text, as a JUnit file and as GitHub annotations', async () => {
    const said = await faultline(
      'explore',
      'small.json',
      '--seeds',
      '4',
      '--verbose',
      '--inject-bug',
      BUG,
      '--no-shrink',
      '--junit',
      'r.xml',
      '--github',
      '--out',
      'ci',
    );
    expect(said.status).toBe(1);
    expect(said.out).toMatch(/^ {2}shrink: npx --no -- faultline shrink ci\/\S+\.json$/m);
    // The command must not be wrapped, however long it is, because users paste it.
    expect(said.out).toMatch(/^ {2}worst loss, reproduce: npx --no -- faultline replay \S+-loss\.json$/m);
    for (const words of [
      'ledger-no-bugs',
      'not shrunk: 2 plan steps',
      'Lost writes per run',
      'Notable runs',
      'Never exercised',
      'NOT OK: 4 of 4 runs',
    ]) {
      expect(said.out).toContain(words);
    }
    expect(said.out).toMatch(
      /^::error title=test\/small%3A ledger-no-bugs::seed \d: .*%0Areproduce: npx --no -- faultline replay ci\//m,
    );
    expect(readFileSync(join(directory, 'r.xml'), 'utf8')).toMatch(
      /<testsuite name="test\/small" tests="1" failures="1"/,
    );
  });

  test('each worker loads custom checks from --module', async () => {
    writeFileSync(
      join(directory, 'own.mjs'),
      `export const check = () => ({
      name: 'own', isSafety: true, finish: () => ({ verdict: 'violated', detail: 'always' }),
    });\n`,
    );
    const said = await faultline(
      'explore',
      'small.json',
      '--seeds',
      '3',
      '--workers',
      '2',
      '--module',
      'own.mjs',
      '--json',
      '--no-shrink',
      '--out',
      'own',
    );
    expect(said).toMatchObject({ status: 1, errors: '' });
    const [failed] = (JSON.parse(said.out) as ExploreReport).failed;
    expect(failed).toMatchObject({ check: 'own', cause: 'always', runs: 3 });
    expect(failed?.replay).toContain('--module own.mjs');
  });
});

describe('reports for continuous integration', () => {
  const failed = {
    seed: 7,
    check: 'a,b',
    cause: 'c:d',
    detail: '<x> 100% & "y"\nz',
    runs: 2,
    seeds: [7, 9],
    shrunk: null,
    file: 'f',
    test: 't',
    entries: 1,
    entriesFound: 1,
    processes: 1,
    clients: 1,
    shrinkRuns: 0,
    steps: [],
    replay: 'npx x',
  };
  const report = { scenario: 's/t', runs: 5, failed: [failed] } as unknown as ExploreReport;

  test('GitHub annotations escape special characters and stay on one line', () => {
    expect(githubLines([report])).toEqual([
      '::error title=s/t%3A a%2Cb::seed 7: <x> 100%25 & "y"%0Az (2 runs)%0Areproduce: npx x',
    ]);
  });

  test('GitHub and JUnit output report a condition that was expected in some run but never occurred', () => {
    const untested = { ...report, failed: [], neverTrue: ['a write: lost'] };
    expect(githubLines([untested])).toEqual(['::error title=s/t%3A a write%3A lost::never true in 5 runs']);
    expect(junitText([untested])).toContain('<testsuites tests="1" failures="1"');
  });

  test('JUnit output has a test case per failure, and a passing case for a scenario without failures', () => {
    const text = junitText([report, { ...report, scenario: 'u/v', failed: [] }]);
    expect(text).toContain('<testsuites tests="2" failures="1"');
    expect(text).toContain('&lt;x> 100% &amp;');
    expect(text).toContain('name="no failures in 5 runs"');
    expect(text).toMatch(/<failure message="seed 7: [^"#]*" type="a,b"><!\[CDATA\[seed 7: .*\nreproduce: npx x\]\]>/s);
  });
});
