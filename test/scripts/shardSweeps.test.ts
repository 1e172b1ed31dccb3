/** Tests the plugin `shardSweeps` in real Vitest: what it keeps of a configuration, and each case in which it must not divide. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../support/sources.ts';
import { IMPORTS, type VitestRun, configText, vitestProject } from './vitestProjects.ts';

const ALWAYS = { processes: 2, partMsMin: 0 };
const ALL = ['1 1', '1 2', '1 3', '1 4'];

const projectOf = (tests: string, config: string = configText(ALWAYS)) =>
  vitestProject({ 'vitest.config.js': config, 'a.test.js': IMPORTS + tests });

const verdictsOf = ({ tests }: VitestRun) => Object.fromEntries(tests.map(({ title, status }) => [title, status]));

// With seed 1, the test's own worker has the faults 1 and 3, and the other process 2 and 4.

test('other processes get the projects, aliases, setup and flags, and only the selected tests run', () => {
  const run = vitestProject({
    'vitest.config.js': configText(ALWAYS, { projects: ['shop'], globalSetup: ['./global.js'] }),
    'global.js': `import { appendFileSync } from 'node:fs';
      export default (project) => { appendFileSync(process.env.LOG, '1 once global\\n'); project.provide('port', 7); };`,
    'shop/vitest.config.js': `export default { resolve: { alias: { '@name': import.meta.dirname + '/name.js' } },
      test: { include: ['*.check.js'], setupFiles: ['./setup.js'], pool: 'threads', server: { deps: { external: [/dist.lib/] } } } };`,
    'shop/setup.js': `import 'faultline/vitest'; globalThis.fromSetup = 'setup';`,
    'shop/name.js': `export default 'alias';`,
    'shop/a.check.js': `${IMPORTS} import name from '@name';
      const label = [name, fromSetup, inject('port'), import.meta.env.MODE].join('-');
      test('left out', () => sweep('other'));
      test('chosen', async () => {
        await sweep(label, { commands: 1 });
        await sweep('second', { commands: 1 });
      });`,
  }).run('-t chosen --mode staging --testTimeout 200000');
  expect(verdictsOf(run), run.printed).toEqual({ 'left out': 'skipped', chosen: 'passed' });
  expect(run.logged('fault')).toEqual([
    'alias-setup-7-staging 1 1',
    'alias-setup-7-staging 1 2',
    'second 1 1',
    'second 1 2',
  ]);
  expect([run.processes('fault'), run.logged('once'), run.status]).toEqual([3, ['global'], 0]);
});

test('a divided sweep prints what a whole one does, and fails if no run counts', () => {
  const project = projectOf(`
    import { simulate } from 'faultline/test';
    import { Redis } from 'ioredis';
    const swept = (options, kinds) => simulate(options, async (sim) => {
      const redis = new Redis(sim.url, { socketTimeout: 5000, commandTimeout: 2000, maxRetriesPerRequest: 0 }).on('error', () => {});
      await redis.ping();
      if (options.deployment === 'replication') await sim.kill('n2');
      const accept = kinds.length === 1 ? [] : [{ fault: 'replyLost', reason: 'known' }];
      await sim.everyFault(() => redis.get('k'), { kinds, accept });
      if (sim.report().strikes[0]?.entry.with?.fault === 'replyLost') throw new Error('bug');
    });
    const onOutages = (rows) => log('rows ' + JSON.stringify(isPart ? [] : rows));
    test('passes', () => swept({ deployment: 'standalone', seeds: 2, onOutages }, ['requestLost', 'replyLost', 'restarted', 'down', 'frozen']));
    test('void', () => swept({ deployment: 'replication', seeds: 2 }, ['restarted']));`);
  const divided = project.run();
  const whole = project.run('', 'FAULTLINE_BAIL=1');
  const reportOf = (run: VitestRun) => [
    /^sim\.everyFault: passed.*(?:\n {2}.*)+/m.exec(run.printed)?.[0],
    run.tests.map(({ message }) => message.split('\n')[0]),
    run.logged('rows'),
  ];
  expect(divided.printed.match(/dividing|takes over|repeating/g), divided.printed).toEqual(['dividing', 'dividing']);
  expect(whole.printed).not.toContain('dividing');
  expect(reportOf(divided)).toEqual(reportOf(whole));
  expect(reportOf(whole)).toEqual([
    expect.stringMatching(/rejected with.*accepted 2 failures.*frozen/s),
    ['', expect.stringMatching(/no fault was tried.*restarted/)],
    [expect.anything(), expect.anything()],
  ]);
});

test("the test's own worker tries the faults of a process that gives no usable report", () => {
  const run = projectOf(`
    let commands = 1;
    test('earlier', () => void (commands = 2));
    test('planned', () => sweep('planned', { commands }));
    test('unreached', () => (isPart ? undefined : sweep('unreached')));
    test('killed', () => (isPart ? (process.kill(process.ppid, 'SIGKILL'), process.kill(process.pid, 'SIGKILL')) : sweep('killed')));
    test('collected', async () => {
      const seen = [];
      await sweep('collected', { then: (number) => void (number % 2 === 0 && number > 0 && seen.push(number)) });
      expect(seen).toEqual([2, 4]);
    });
    test('unstarted', () => ((inject('faultline:settings').cwd += '/missing'), sweep('unstarted')));`).run();
  expect(run.status, run.printed).toBe(0);
  expect([...run.printed.matchAll(/takes over the faults of process 2: (.*)/g)].map(([, why]) => why)).toEqual([
    'it has planned other faults',
    'its test has ended without a report',
    'it has exited with SIGKILL',
    expect.stringMatching(/^its runs collect in seen/),
    expect.stringMatching(/^it could not be started/),
  ]);
  for (const name of ['planned', 'unreached', 'killed', 'collected', 'unstarted'])
    expect([...new Set(run.logged(`fault ${name}`))]).toEqual(ALL);
});

test('a sweep is repeated in one process if the test of another fails after its report', () => {
  const run = projectOf(`
    test('asserted later', async () => {
      const alert = vi.fn();
      await sweep('later', { then: (number) => void (number === 2 && alert()) });
      expect(alert).not.toHaveBeenCalled();
    });
    test('expected to reject', () => expect(sweep('rejects')).rejects.toThrow());
    test('caught', () => sweep('caught', { seeds: 2, then: (_, sim) => { if (isPart && sim.seed === 2) throw new Error('odd'); } }).catch(() => {}));
    test('caught last', () => sweep('last', { then: (number) => { if (isPart && number === 2) throw new Error('odd'); } }).catch(() => {}));
    describe('suite', () => {
      afterAll(() => expect(isPart).toBe(false));
      test('hook', () => sweep('hook'));
    });
    test('retried', { retry: 1 }, async ({ task }) => {
      await sweep('retried');
      expect(isPart && task.result.retryCount === 0).toBe(false);
    });`).run();
  expect(verdictsOf(run), run.printed).toEqual({
    'asserted later': 'failed',
    'expected to reject': 'failed',
    caught: 'passed',
    'caught last': 'passed',
    hook: 'passed',
    retried: 'passed',
  });
  expect(run.printed.match(/repeating the sweep in one process/g)).toHaveLength(6);
  expect(run.logged('fault rejects')).toEqual([...ALL, ...ALL].sort());
});

test('a failure in the part of another process is remembered, and comes first next time', () => {
  const project = projectOf(`test('bug', () => sweep('bug', { then: (number) => expect(number).not.toBe(4) }));`);
  const [first, second] = [project.run(), project.run()];
  expect([first.status, second.status]).toEqual([1, 1]);
  expect(first.logged('fault bug 1')).toEqual(['1', '2', '3', '4', '4']);
  expect(second.logged('fault bug 1')).toEqual(['1', '2', '3', '4']);
  expect(second.saved).toEqual(['a-bug-1-fault-4.json']);
});

const ONE = "test('one', () => sweep('one'));";
const COUNTED = "let runs = 0; test('one', () => sweep('one', { then: () => void runs++ }));";

test.for([
  { when: 'it is short', options: { processes: 2, partMsMin: 1e9 } },
  { when: 'FAULTLINE_FAULT is set', variables: 'FAULTLINE_FAULT=2 FAULTLINE_SEEDS=2', tried: ['1 2', '2 2'] },
  { when: 'it has a collector', tests: COUNTED, says: 'its runs collect in runs' },
  { when: 'coverage is on', flags: '--coverage', says: 'coverage would miss' },
])('a sweep is not divided if $when', ({ options = ALWAYS, tests = ONE, flags, variables, tried = ALL, says }) => {
  const run = projectOf(tests, configText(options)).run(flags, variables);
  expect([run.status, run.logged('fault one'), run.processes('fault')], run.printed).toEqual([0, tried, 1]);
  expect(run.printed).not.toContain('dividing');
  if (says !== undefined) expect(run.printed).toContain(`the sweep is not divided, since ${says}`);
});

test('concurrent sweeps start no more processes together than one may', () => {
  const run = projectOf("test.concurrent.for(['x', 'y'])('%s', (name) => sweep(name));").run();
  expect([run.status, run.logged('fault x'), run.logged('fault y')], run.printed).toEqual([0, ALL, ALL]);
  expect(run.processes('fault')).toBe(2);
});

const evaluate = (directory: string, code: string): string => {
  const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', code], {
    cwd: directory,
    encoding: 'utf8',
    env: {},
  });
  return stdout + stderr;
};

test('bad options are refused, and so are a debugger and options that another process cannot get', () => {
  const printed = evaluate(
    vitestProject({}).directory,
    `import { setup, shardSweeps } from ${JSON.stringify(join(ROOT, 'bin/vitestPlugin.mjs'))};
    for (const options of [{ processes: 0 }, { partMsMin: '5' }, { shards: 2 }])
      try { shardSweeps(options); } catch (error) { console.log(error.message); }
    for (const own of [{ inspector: { enabled: true } }, { viteOverrides: { plugins: [] } }, { cliOptions: { onConsoleLog() {} } }]) {
      const vitest = { config: { coverage: {}, inspector: {}, ...own }, vite: { config: {} }, getRootProject: () => ({ tmpDir: '.' }) };
      setup({ vitest, getProvidedContext: () => ({}), provide: (_, { obstacle }) => console.log(obstacle) });
    }`,
  );
  expect(printed.trim().split('\n')).toEqual([
    'shardSweeps: processes: must be an integer of at least 1, not 0',
    "shardSweeps: partMsMin: must be an integer of at least 0, not '5'",
    "shardSweeps: unknown option 'shards'; the options are processes and partMsMin",
    'the debugger would miss the runs of other processes',
    ...Array(2).fill('a program has given Vitest options that another process cannot get'),
  ]);
});

test('a configuration file of an older Vitest gets an error that names the version', () => {
  const { directory } = vitestProject({});
  const vitest = join(directory, 'node_modules/vitest');
  rmSync(vitest);
  mkdirSync(vitest);
  writeFileSync(join(vitest, 'package.json'), '{ "version": "3.2.7", "type": "module", "main": "index.js" }');
  writeFileSync(join(vitest, 'index.js'), "export const expect = {}; throw new Error('no internal state');");
  for (const name of ['vitest.mjs', 'vitestPlugin.mjs']) cpSync(join(ROOT, 'bin', name), join(directory, name));
  expect(evaluate(directory, "import './vitest.mjs'")).toContain('shardSweeps: needs Vitest 5 or later, not 3.2.7.');
});
