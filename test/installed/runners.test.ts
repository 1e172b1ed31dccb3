/**
 * The oracle of verdicts: generated files mix tests that pass, fail and time out, with and without `simulate`, in turn
 * and concurrently. Each runner must give every test its known verdict, and exit with the status that follows.
 */
import { cpSync, globSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { INSTALL_MS, installLocked, runNode } from './scriptRunners.ts';
import { FAMILIES, RUNNERS, programOf, runTestFile } from './testRunners.ts';
import { sample } from '../support/sample.ts';

const PROJECT = join(inject('fromTarball'), '../runners');

const REASONS = { fails: /planted/, 'times out': /timed out|Exceeded timeout|STACK_TRACE_ERROR/ };
/** Names by which Faultline's build reaches into each runner. Renaming one there stands for a future version. */
const INTERNALS = {
  vitest: [
    '"__vitest_index__"',
    '"__vitest_worker__"',
    '"__vitest_mocker__"',
    '?.current',
    'REGISTERED_MOCKS|',
    '"config"',
    '"MOCK_CONFIGS"',
    '"tinyspy:spy"',
  ],
  jest: [
    '"JEST_STATE_SYMBOL"',
    'currentlyRunningTest',
    '"mocker"',
    '_mockConfigRegistry',
    'rootDescribeBlock',
    'oduleRegistry"',
  ],
  node: ['getTestContext', '["fn", "method"]'],
};
/** Jest 29 starts only this many concurrent tests, and one that never settles keeps its place. */
const GROUP_SIZE = 5;

/** Has each of the kinds once in turn and once concurrently, in a random order, with random timeouts. */
const plans = (kinds: readonly string[]) => {
  const testsOf = (label: string) =>
    fc
      .tuple(
        fc.shuffledSubarray([...kinds], { minLength: kinds.length }),
        fc.array(fc.integer({ min: 20, max: 300 }), { minLength: kinds.length, maxLength: kinds.length }),
      )
      .map(([order, timeouts]) =>
        order.map((kind, index) => ({
          kind,
          title: `${kind}, ${label}`,
          ...(kind.startsWith('times out') && { timeoutMs: timeouts[index] }),
        })),
      );
  return fc
    .tuple(testsOf('in turn'), testsOf('concurrently'))
    .map(([inTurn, concurrent]) =>
      Array.from({ length: Math.ceil(kinds.length / GROUP_SIZE) }, (_, index) =>
        [inTurn, concurrent].map((tests) => ({
          isConcurrent: tests === concurrent,
          tests: tests.slice(index * GROUP_SIZE, (index + 1) * GROUP_SIZE),
        })),
      ).flat(),
    );
};

beforeAll(() => installLocked('runners', PROJECT), INSTALL_MS);

describe.for(RUNNERS)('$folder', ({ folder, family }) => {
  const runFile = (code: string, env = {}) => runTestFile(join(PROJECT, folder), family, code, env);

  test('a renamed internal of the runner is refused, or does no harm', () => {
    const [copy, original] = [join(PROJECT, folder), PROJECT].map((dir) => join(dir, 'node_modules/faultline')) as [
      string,
      string,
    ];
    const code = `const [{ simulate }, send] = [require('faultline/test'), (api.vi ?? api.jest ?? api.mock).fn()];
      const run = (seeds, body) => simulate({ deployment: 'standalone', seeds, saveTo: null }, body);
      const add = (title, call) => api.describe('group', () => void api.test(title, call, 280_000));
      add('leaks', () => run(2, ({ seed }) => {
        if (seed === 1) send();
        if (send.mock.calls.length === 0) throw new Error('planted');
      }));
      add('is not awaited', () => void run(20, () => {}).catch(() => {}));
      add('is refused', () => run(1, () => {}));`;
    try {
      for (const name of INTERNALS[family]) {
        cpSync(original, copy, { recursive: true });
        const files = globSync('dist/lib/*.cjs', { cwd: copy }).map((file) => join(copy, file));
        const changed = files.filter((file) => readFileSync(file, 'utf8').includes(name));
        expect(changed, name).not.toEqual([]);
        for (const file of changed)
          writeFileSync(file, readFileSync(file, 'utf8').replaceAll(name, name.replace(/\w+/, '$&Renamed')));
        const [leaks, notAwaited, plain] = runFile(code).results.map(({ failureMessages }) => failureMessages.join());
        if (plain === '')
          expect([leaks, notAwaited], name).toEqual(
            [/planted/, /await or return/].map((text) => expect.stringMatching(text)),
          );
        else
          for (const text of [leaks, plain])
            expect(text, name).toMatch(/Faultline cannot .* in this version or setup of/);
      }
    } finally {
      rmSync(copy, { recursive: true, force: true });
    }
  });

  test('simulate works in the hooks of a suite, and after a skipped test', () => {
    const { results, status, output } = runFile(
      `const { beforeAll, afterAll } = api.vi ? api : api.jest ? globalThis : { beforeAll: api.before, afterAll: api.after };
      const run = () => require('faultline/test').simulate({ deployment: 'standalone' }, () => {});
      for (const title of ['first', 'second'])
        api.describe(title, () => {
          for (const hook of [beforeAll, api.afterEach, afterAll]) hook(run, 280_000);
          api.test('runs', run, 280_000);
          api.test.skip('is skipped', run);
        });`,
    );
    expect({ status, failures: results.flatMap(({ failureMessages }) => failureMessages) }, output).toEqual({
      status: 0,
      failures: [],
    });
  });

  test.for([
    ['tests of all kinds', /./, 1],
    ['tests that pass', /^passes/, 0],
    ['tests whose only failure is a timeout', /^times out: seeds|^passes: seeds/, 1],
  ] as const)('%s get their verdicts and exit status', ([, pattern, status]) => {
    const kinds = (createRequire(`${PROJECT}/`)('./kinds.cjs').KINDS as readonly string[]).filter((kind) =>
      pattern.test(kind),
    );
    const seed = SEED + RUNNERS.findIndex((runner) => runner.folder === folder);
    for (const plan of sample(plans(kinds), { seed, numRuns: fewerInCi(5, 1), unbiased: true })) {
      const ended = runFile(
        `const { adapters, register } = require('../kinds.cjs');\nregister(${JSON.stringify(plan)}, adapters.${family}(api));`,
      );
      expect(ended.results, ended.output).toHaveLength(2 * kinds.length + 1);
      const wrong = ended.results.filter(({ title, status, failureMessages }) => {
        const reason = title.includes('not awaited')
          ? /await or return/
          : Reflect.get(REASONS, title.split(':')[0] ?? '');
        return reason === undefined ? status !== 'passed' : status !== 'failed' || !reason.test(failureMessages.join());
      });
      expect(wrong).toEqual([]);
      expect(ended.status, ended.output).toBe(status);
    }
  });

  test('shared state is found by dry runs, behind an assertion that fails without the function', () => {
    const check =
      family === 'node' ? "require('node:assert').equal(...values)" : 'api.expect(values[0]).toBe(values[1])';
    const { results } = runFile(
      `const [{ sweep }, seen, check] = [require('../sweeps.cjs'), new Set(), (...values) => ${check}];
      const checks = (stock) => {
        check(stock, '4');
        check(seen.has('OK'), true);
      };
      const leak = () => sweep('set', checks, (reply) => seen.add(reply), [], ['seen']);
      api.describe('group', () => void api.test('leaks', leak, 280_000));`,
    );
    expect(results).toMatchObject([{ failureMessages: [expect.stringContaining('state outside the body can hide')] }]);
  });

  if (family !== 'node')
    test("a retry does not pass on what the failed attempt has left, and the runner's own errors have no secret", () => {
      const soft =
        family === 'vitest' ? 'expect.soft(token).toBe("none")' : 'expect(token).toMatchInlineSnapshot(`"none"`)';
      const { results, output } = runFile(
        `const { test, expect } = api;
        const [{ sweep }, stocks, token] = [require('../sweeps.cjs'), new Set(), process.env.API_TOKEN];
        const retried = () => sweep('decr', (stock) => expect(['4', ...stocks]).toContain(stock)).finally(() => stocks.add('3'));
        api.jest?.retryTimes(1);
        test('retried', ...(api.vi ? [{ retry: 1, timeout: 280_000 }, retried] : [retried, 280_000]));
        test('soft', () => sweep('set', () => ${soft}), 280_000);`,
        { API_TOKEN: 'madeUpZq81xKd02LmP' },
      );
      expect(results.map(({ status }) => status)).toEqual(['failed', 'failed']);
      expect(results[0]?.failureMessages.join()).toContain('This is the failure of an earlier attempt');
      expect(output + JSON.stringify(results)).not.toContain('madeUpZq81xKd02LmP');
    });

  test("recordings are named after their tests, and a test's next run replaces only its own", () => {
    const saved = join(PROJECT, folder, 'faultline-failures');
    const filesAfter = (tests: string, env = {}) => {
      runFile(
        `const { simulate } = require('faultline/test');
        const fail = (seed) => simulate({ deployment: 'standalone', seeds: [seed] }, () => { throw new Error('wrong'); });
        const pass = () => simulate({ deployment: 'standalone' }, () => {});
        const add = (suite, title, call) => api.describe(suite, () => void api.test(title, call, 280_000));
        ${tests}`,
        env,
      );
      const nameIn = (file: string) => JSON.parse(readFileSync(join(saved, file), 'utf8')).test.name;
      return readdirSync(saved)
        .map((file) => `${nameIn(file)}: ${file.replace(/[\da-f]{8}/, 'HASH')}`)
        .sort();
    };
    const file = (suite: string, seed: number) => `${suite} > 주문 / pays: plan-주문-pays-HASH-seed-${seed}.json`;
    const [a, b] = ['a', 'b'].map((suite) => (call: string) => `add('${suite}', '주문 / pays', ${call});`);
    const first = [a?.('() => fail(1)'), b?.('() => fail(2)'), b?.('() => fail(3)')].join('');
    expect(filesAfter(first)).toEqual([file('a', 1), file('b', 2), file('b', 3)]);
    expect(filesAfter(`${a?.('() => fail(4)')}`)).toEqual([file('a', 4), file('b', 2), file('b', 3)]);
    expect(filesAfter(`${a?.('pass')}`, { FAULTLINE_SEED: '1' })).toEqual([file('a', 4), file('b', 2), file('b', 3)]);
    expect(filesAfter(`${a?.('pass')}${b?.('pass')}`)).toEqual([file('b', 3)]);
    rmSync(saved, { recursive: true });
  });

  if (family !== 'node')
    test('a failure that is thrown can be accepted, and one that the runner has recorded cannot', () => {
      const soft = family === 'vitest' ? 'expect.soft(stock).toBe("4")' : 'expect(stock).toMatchInlineSnapshot(`"4"`)';
      const { results } = runFile(
        `const { test, expect } = api;
        const { sweep } = require('../sweeps.cjs');
        const accepting = (check) => sweep('decr', check, undefined, [{ fault: 'replyLost', reason: 'known' }]);
        test('thrown', () => (expect.assertions(2), accepting((stock) => [1, 2].forEach(() => expect(stock).toBe('4')))), 280_000);
        test('recorded', () => accepting((stock) => ${soft}), 280_000);`,
      );
      expect(results.map(({ status }) => status)).toEqual(['passed', 'failed']);
      expect(results[1]?.failureMessages.join()).toContain('Its entry of accept is refused: the test runner has');
    });

  if (family !== 'node')
    test('dry runs write no snapshot, and a failure that is not thrown is recorded once', () => {
      const soft = family === 'vitest' ? 'expect.soft(stock).toBe("4")' : 'expect(stock).toMatchInlineSnapshot(`"4"`)';
      const { results, output } = runFile(
        `const { test, expect } = api;
        const { sweep } = require('../sweeps.cjs');
        test('passes', () => sweep('set', (stock) => expect(stock).toMatchSnapshot()), 280_000);
        test('passes too', () => sweep('set', (stock) => ${soft}), 280_000);
        test('fails', () => sweep('decr', (stock) => ${soft}), 280_000);`,
        { CI: '' },
      );
      expect(results.map(({ status }) => status)).toEqual(['passed', 'passed', 'failed']);
      expect(results[2]?.failureMessages.filter((text) => !text.includes('replyLost at DECR'))).toHaveLength(1);
      expect(results[2]?.failureMessages).toHaveLength(2);
      expect(output.match(/everyFault: passed/g)).toHaveLength(2);
      const snapshots = join(PROJECT, folder, '__snapshots__');
      expect(readFileSync(join(snapshots, `${FAMILIES[family].file}.snap`), 'utf8').match(/^exports.*/gm)).toEqual([
        'exports[`passes 1`] = `"4"`;',
      ]);
      rmSync(snapshots, { recursive: true });
    });
});

describe('where the verdict cannot be seen', () => {
  const UNSEEN = /^sim.everyFault: the body threw no error with 1 fault at 1 command\./m;
  const runFile = (code: string, ...runner: string[]) => {
    writeFileSync(
      join(PROJECT, 'unseen.cjs'),
      `const { equal } = require('node:assert');\nconst { sweep } = require('./sweeps.cjs');\n${code}`,
    );
    return runNode(PROJECT, [...runner, 'unseen.cjs'], { TAP_TIMEOUT: '280' });
  };
  const onTap = (command: string) =>
    runFile(
      `require('tap').test('stock', async (t) => (await null, sweep('${command}', (stock) => t.equal(stock, '4'))));`,
    );

  test('tap fails a wrong test, which Faultline does not call passed', () => {
    expect(onTap('decr')).toEqual({ status: 1, output: expect.stringMatching(UNSEEN) });
  });

  test('tap passes a right test, since the dry runs are left out', () => {
    expect(onTap('set')).toEqual({ status: 0, output: expect.stringMatching(/Not judged: .*whether state inside/) });
  });

  test('Mocha and a plain script have dry runs', () => {
    const leak = `const seen = new Set(); return sweep('decr', () => equal(seen.has(4), true), (count) => seen.add(count), [], ['seen']);`;
    const mocha = [programOf(PROJECT, 'mocha', 'bin/mocha.js'), '--timeout=0'];
    for (const ended of [runFile(`it('leaks', () => { ${leak} });`, ...mocha), runFile(leak)])
      expect(ended).toEqual({
        status: 1,
        output: expect.stringContaining('state outside the body can hide a failure'),
      });
  });

  test("a plain script prints the body's output once, and no pass", () => {
    const { output } = runFile(`require('faultline/test').simulate({ deployment: 'standalone' }, async (sim) => {
      for (const word of ['first', 'second']) {
        console.log('before the', word);
        const work = () => sim.node('n1').call('GET', word).then(() => console.log('in the', word));
        await sim.everyFault(work, { withinMs: Infinity });
      }
      console.log('end');
    });`);
    expect(output).toMatch(/^before the first\nin the first\nbefore the second\nin the second\nend\n.*threw no error/);
  });
});
