/**
 * The oracle of the modules that a body imports. Generated graphs of modules are loaded under each test runner, partly
 * outside the body. Exactly those that neither are packages nor were loaded outside must have a copy in each run, and
 * runs of one seed must be equal.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { sample } from '../support/sample.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { INSTALL_MS, installLocked, runNode } from './scriptRunners.ts';
import { RUNNERS, runTestFile } from './testRunners.ts';

const PROJECT = join(inject('fromTarball'), '../modules');
const SIZE = 7;
const FORMATS = ['mjs', 'cjs'] as const;
type Format = (typeof FORMATS)[number];

const write = (cwd: string, files: Readonly<Record<string, string>>): void => {
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), text);
    if (file.startsWith('node_modules')) writeFileSync(join(cwd, file, '../package.json'), '{}');
  }
};

/** Returns the text of a module in either format. `imports` maps variables to what they import. */
const moduleText = (format: Format, imports: object, code: string, exported: string): string =>
  [
    ...Object.entries(imports).map(([name, from]) =>
      format === 'mjs' ? `import * as ${name} from '${from}';` : `const ${name} = require('${from}');`,
    ),
    code,
    format === 'mjs' ? `export { ${exported} };` : `Object.assign(exports, { ${exported} });`,
  ].join('\n');

const INDICES = Array.from({ length: SIZE }, (_, index) => index);

/** The last two modules are packages. A module imports later ones, and the first may be imported back by the second. */
const graphs = fc.record({
  edges: fc.tuple(...INDICES.map((from) => fc.subarray(INDICES.slice(from + 1)))),
  hasCycle: fc.boolean(),
  roots: fc.shuffledSubarray(INDICES, { minLength: 3 }),
  outside: fc.subarray(INDICES.slice(2), { maxLength: 2 }),
  machine: fc.constantFrom('test', 'web'),
});
type Graph = typeof graphs extends fc.Arbitrary<infer Value> ? Value : never;

/** Returns the files of a graph, and the arguments of `checkGraph`. */
const projectOf = ({ edges: forward, hasCycle, roots, outside, machine }: Graph, id: string, format: Format) => {
  const edges = forward.map((targets, from) => (hasCycle && from === 1 ? [0, ...targets] : targets));
  const isPackage = (index: number) => index >= SIZE - 2;
  const nameOf = (index: number) =>
    isPackage(index) ? `${id}-${index}/index.${format}` : `./${id}-${index}.${format}`;
  const reached = (from: readonly number[]) => {
    const found = new Set(from);
    for (const index of found) for (const next of edges[index] ?? []) found.add(next);
    return [...found];
  };
  const isKept = (index: number) => isPackage(index) || reached(outside).includes(index);
  const textOf = (index: number, targets: readonly number[]) =>
    moduleText(
      format,
      {
        ...Object.fromEntries(targets.map((target) => [`m${target}`, nameOf(target)])),
        ...(!isKept(index) && { ioredis: 'ioredis' }),
      },
      `const [name, copy, random] = ['${nameOf(index)}', {}, ${isKept(index) ? '(Math.random(), 0)' : 'Math.random()'}];
      ${isKept(index) ? '' : "if (new Date().getFullYear() === 2023) new ioredis.Redis().rpush('loaded', name);"}
      const copies = (path = []) => path.includes(name) ? [[name, copy]] :
        [[name, copy], ...[${targets.map((target) => `m${target}`).join()}].flatMap((next) => next.copies([...path, name]))];`,
      'copies, random',
    );
  const namesOf = (indices: readonly number[]) => indices.map(nameOf);
  return {
    files: Object.fromEntries(
      edges.map((targets, index) => [
        join(isPackage(index) ? 'node_modules' : '.', nameOf(index)),
        textOf(index, targets),
      ]),
    ),
    plan: {
      machine,
      outside: namesOf(outside),
      roots: namesOf(roots),
      kept: namesOf(reached(roots).filter(isKept)),
      fresh: namesOf(reached(roots).filter((index) => !isKept(index))),
    },
  };
};

const LOADS = { mjs: '(name) => import(name)', cjs: 'async (name) => require(name)' };

const SHOP = `const redis = new ioredis.Redis({ socketTimeout: 5000 }).on('error', () => {});
let orders = 0;
const placeOrder = async () => {
  await redis.set('order', ++orders);
  mailer.send(orders);
  return orders;
};
const fail = () => {
  throw new Error('planted');
};`;

const filesOf = (format: Format) => ({
  [`shop.${format}`]: moduleText(
    format,
    { ioredis: 'ioredis', mailer: `./mailer.${format}` },
    SHOP,
    'placeOrder, fail',
  ),
  [`mailer.${format}`]: moduleText(format, {}, 'const send = () => {};', 'send'),
  [`node_modules/metrics/index.${format}`]: moduleText(
    format,
    {},
    `const names = new Set();
    const register = (name) => {
      if (names.has(name)) throw new Error('already registered');
      names.add(name);
    };`,
    'register',
  ),
  [`counters.${format}`]: moduleText(format, { metrics: `metrics/index.${format}` }, "metrics.register('orders');", ''),
  [`measured.${format}`]: moduleText(format, { counters: `./counters.${format}` }, '', ''),
  [`broken.${format}`]: moduleText(format, { mailer: `./mailer.${format}` }, "throw new Error('planted');", ''),
});

const HEAD = `const { simulate } = require('faultline/test');
const assert = require('node:assert');
const run = (body, more) => simulate({ deployment: 'standalone', machines: ['a', 'b'], saveTo: null, ...more }, body);
const add = (title, call) => api.describe('modules', () => void api.test(title, call, 280_000));`;

/** Tests that must pass. `load` imports or requires a module of the format by its name. */
const CASES = `
add('a client works in each run of a sweep', () => run(async (sim) => {
  const { placeOrder } = await load('shop');
  const { status, value } = await sim.everyFault(placeOrder, { kinds: ['requestLost', 'replyLost'] });
  if (status === 'fulfilled') assert.equal(value, 1);
}));
add('a task that was killed loads its modules again', () => run(async (sim) => {
  const work = async () => (await load('shop')).placeOrder();
  await sim.everyFault(() => sim.spawn('a', work), { kinds: ['killed', 'paused'] });
}));
add('each machine has its own copy, unless the body has one', () => run(async (sim) => {
  const mailerOf = (machine) => sim.spawn(machine, async () => (await load('mailer')).send);
  const [a, b] = await Promise.all([mailerOf('a'), mailerOf('b')]);
  assert.notEqual(a, b);
  assert.equal(await mailerOf('a'), a);
  const own = await mailerOf('test');
  await sim.kill('a');
  assert.equal(await mailerOf('a'), own);
}, { seeds: 2 }));
add('a stack has the plain name of the file', () => run(async () => {
  const { fail } = await load('shop');
  assert.throws(fail, ({ stack }) => /shop\\.[cm]js:11:9\\)?$/m.test(stack));
}, { seeds: 3 }));
add('a module that cannot be loaded twice is named, even if its error is caught', () => assert.rejects(
  run(() => load('measured').catch(() => {}), { seeds: 2 }),
  /already registered\\s+counters\\.[cm]js has loaded before.*sim\\.start/,
));
add('so it is in a later test', () => assert.rejects(run(() => load('measured')), /counters\\.[cm]js has loaded before/));
add('a module that never loads keeps its error', () => run(
  () => assert.rejects(load('broken'), { message: 'planted' }),
  { seeds: 2 },
));
add('a run frees its modules', async () => {
  const copies = [];
  await run(async () => void copies.push(new WeakRef((await load('shop')).placeOrder)), { seeds: 20 });
  await new Promise((resolve) => setTimeout(resolve));
  require('node:v8').queryObjects(WeakRef, { format: 'count' });
  const count = copies.filter((copy) => copy.deref() !== undefined).length;
  assert.ok(count <= 5, count + ' of 20 copies are in memory');
});`;

const MOCKS = {
  vitest: { mjs: `api.vi.doMock('./mailer.mjs', FACTORY);`, cjs: null },
  jest: {
    mjs: `api.jest.unstable_mockModule('./mailer.mjs', FACTORY);`,
    cjs: `api.jest.doMock('./mailer.cjs', FACTORY);`,
  },
  node: {
    mjs: `api.mock.module('./mailer.mjs', { exports: (FACTORY)() });`,
    cjs: `api.mock.module('./mailer.cjs', { exports: (FACTORY)() });`,
  },
};

beforeAll(() => installLocked('runners', PROJECT), INSTALL_MS);

describe.for(RUNNERS)('$folder', ({ folder, family }) => {
  const cwd = join(PROJECT, folder);
  const expectPasses = (count: number, code: string, flags: readonly string[] = []) => {
    const env = family === 'jest' ? { NODE_OPTIONS: '--experimental-vm-modules' } : {};
    const { results, output, status } = runTestFile(cwd, family, `${HEAD}\n${code}`, env, flags);
    expect(results.flatMap(({ title, failureMessages }) => failureMessages.map((text) => `${title}: ${text}`))).toEqual(
      [],
    );
    expect({ count: results.length, status }, output).toEqual({ count, status: 0 });
    return output;
  };
  const loadOf = (format: Format) => `const load = (name) => (${LOADS[format]})('./' + name + '.${format}');`;

  test('generated graphs have the right copies, and repeat exactly', () => {
    const seed = SEED + RUNNERS.findIndex((runner) => runner.folder === folder);
    const tests = sample(graphs, { seed, numRuns: fewerInCi(40, 6), unbiased: true }).flatMap((graph, index) =>
      FORMATS.map((format) => {
        const { files, plan } = projectOf(graph, `graph${index}`, format);
        write(cwd, files);
        return `add('${index} ${format}', () => checkGraph({ ...${JSON.stringify(plan)}, load: ${LOADS[format]} }));`;
      }),
    );
    expectPasses(tests.length, `const { checkGraph } = require('../graphs.cjs');\n${tests.join('\n')}`);
  });

  test.for(FORMATS)('an application in %s files works', (format) => {
    write(cwd, filesOf(format));
    expectPasses(8, loadOf(format) + CASES);
  });

  test.for(FORMATS.filter((format) => MOCKS[family][format] !== null))('a mock of a %s file applies', (format) => {
    write(cwd, filesOf(format));
    const factory = '() => ({ send: (api.vi ?? api.jest ?? api.mock).fn() })';
    expectPasses(
      1,
      `${loadOf(format)}
      ${MOCKS[family][format]?.replace('FACTORY', factory)}
      add('mocks', () => run(async (sim) => {
        await sim.spawn('a', async () => (await load('shop')).placeOrder());
        assert.equal((await load('mailer')).send.mock.calls.length, 1);
      }, { seeds: 3 }));`,
      family === 'node' ? ['--experimental-test-module-mocks'] : [],
    );
  });

  test('coverage adds up the runs', () => {
    const format = family === 'jest' ? 'cjs' : 'mjs';
    const code = [
      'const pick = (seed) => {',
      'if (seed === 1)',
      'return 1;',
      'if (seed === 2)',
      'return 2;',
      'return 3;',
      '};',
    ];
    write(cwd, { [`pick.${format}`]: moduleText(format, {}, code.join('\n'), 'pick'), 'coverage/lcov.info': '' });
    const flags = {
      vitest: ['--coverage', '--coverage.reporter=lcovonly'],
      jest: ['--coverage', '--coverageProvider=v8', '--coverageReporters=lcovonly'],
      node: ['--experimental-test-coverage', '--test-reporter=lcov', '--test-reporter-destination=coverage/lcov.info'],
    };
    const body = "async ({ seed }) => (await load('pick')).pick(seed)";
    expectPasses(1, `${loadOf(format)} add('picks', () => run(${body}, { seeds: 2 }));`, flags[family]);
    const records = readFileSync(join(cwd, 'coverage/lcov.info'), 'utf8').split('end_of_record');
    const picks = records.filter((record) => /^SF:.*pick/m.test(record));
    expect(picks.map((record) => record.match(/^DA:[356],\d/gm)?.map((line) => !line.endsWith(',0')))).toEqual([
      [true, true, false],
    ]);
  });

  test('a top-level await may wait for real work, but not for Redis', () => {
    const connecting = (code: string) =>
      moduleText(
        'mjs',
        { ioredis: 'ioredis', child: 'node:child_process' },
        `const redis = new ioredis.Redis();\n${code}`,
        'redis',
      );
    write(cwd, {
      'pings.mjs': connecting('await redis.ping();'),
      'slow.mjs': connecting("await new Promise((resolve) => child.exec('sleep 2', resolve));"),
      'late.mjs': connecting("await import('./transformed.mjs');"),
      'transformed.mjs': '',
      'slow.config.mjs': `const transform = (_, id) => new Promise((resolve) => setTimeout(resolve, id.includes('transformed') ? 2000 : 0));
        export default { plugins: [{ name: 'slow', transform }] };`,
    });
    expectPasses(
      3,
      `${loadOf('mjs')}
      add('Redis', () => assert.rejects(run(() => load('pings')), /import\\(\\) of pings\\.mjs did not finish.*sim\\.start/));
      for (const name of ['slow', 'late']) add(name, () => run(async () => (await load(name)).redis.ping()));`,
      family === 'vitest' ? ['--config=slow.config.mjs'] : [],
    );
  });

  if (folder === 'vitest5')
    test.for(['--pool=threads', '--pool=vmThreads', '--no-isolate', '--experimental.viteModuleRunner=false'])(
      'an application works with %s',
      (flag) => {
        write(cwd, filesOf('mjs'));
        expectPasses(8, loadOf('mjs') + CASES, [flag]);
      },
    );

  if (family === 'vitest')
    test('require loads a module again in a VM pool', () => {
      write(cwd, filesOf('cjs'));
      const body = "async () => assert.equal(await (await load('shop')).placeOrder(), 1)";
      expectPasses(1, `${loadOf('cjs')} add('orders', () => run(${body}, { seeds: 2 }));`, ['--pool=vmForks']);
    });

  if (family === 'vitest')
    test('automatic and partial mocks have a new client in each run', () => {
      write(cwd, filesOf('mjs'));
      const body = `async () => {
        const { placeOrder } = await import('./shop.mjs');
        assert.equal(await placeOrder(), 1);
        assert.equal(placeOrder.mock.calls.length, 1);
      }`;
      const partial = 'async (actual) => ({ placeOrder: api.vi.fn((await actual()).placeOrder) })';
      for (const mock of ['{ spy: true }', partial])
        expectPasses(1, `api.vi.doMock('./shop.mjs', ${mock}); add('mocks', () => run(${body}, { seeds: 3 }));`);
    });
});

describe('a plain script', () => {
  const runScript = (code: string, ...flags: string[]) => {
    write(PROJECT, { 'script.mjs': `import { simulate } from 'faultline/test';\n${code}` });
    return runNode(PROJECT, [...flags, 'script.mjs']);
  };
  const inRuns = (body: string) =>
    `await simulate({ deployment: 'standalone', seeds: 2, saveTo: null }, async () => { ${body} });`;

  test('loads TypeScript, JSON and a mixture of formats again', () => {
    write(PROJECT, {
      'typed.mts': `import list from './list.json' with { type: 'json' };
        import { next } from './common.cjs';
        export const counts: number[] = [list.push(0), next()];`,
      'list.json': '[]',
      'common.cjs': "exports.next = require('./count.mjs').next;",
      'count.mjs': 'let count = 0; export const next = () => ++count;',
    });
    expect(runScript(inRuns("console.log((await import('./typed.mts')).counts.join());"))).toEqual({
      status: 0,
      output: '1,1\n1,1\n',
    });
  });

  test('is refused an ES module if the permission model hides the loader', () => {
    write(PROJECT, { 'count.mjs': 'export const count = 0;' });
    const [code, flags] = [inRuns("await import('./count.mjs');"), ['--permission', '--allow-fs-read=*']];
    expect(runScript(code, ...flags)).toEqual({ status: 1, output: expect.stringContaining('--allow-inspector') });
    expect(runScript(code, ...flags, '--allow-inspector').status).toBe(0);
  });

  test('keeps the modules that a package loads while it is loaded', () => {
    write(PROJECT, {
      'node_modules/settings/index.js': "module.exports = require('../../settings.cjs');",
      'node_modules/settings/index.mjs': "export { default } from '../../settings.mjs';",
      'settings.cjs': 'module.exports = {};',
      'settings.mjs': 'export default {};',
    });
    const body = `for (const [inPackage, own] of [['index.js', 'cjs'], ['index.mjs', 'mjs']])
      console.log((await import('settings/' + inPackage)).default === (await import('./settings.' + own)).default);`;
    expect(runScript(inRuns(body))).toEqual({ status: 0, output: 'true\n'.repeat(4) });
  });
});
