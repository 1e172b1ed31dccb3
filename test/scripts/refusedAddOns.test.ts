/**
 * The oracle for the refusal of native add-ons. An add-on creates a real file in each way that a library can call it.
 * The file must not exist after a refusal, and must exist if the add-on is allowed, by its name or as harmless.
 */
import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { appsOf } from '../../scenarios/cli/options/appFlags.ts';
import { appWorkloads } from '../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../scenarios/node/app/loadApp.ts';
import { appFlags } from '../../scenarios/node/replay/savedModules.ts';
import { runAsync } from '../../scenarios/node/runner/runAsync.ts';
import { addOnName } from '../../scenarios/node/runtime/knownAddOns.ts';
import { linesOf, scenario } from '../support/appRun.ts';
import { requireTool } from '../support/requireTool.ts';
import { type Body, failureOf, run } from './helpers.ts';

const ROOT = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-add-ons-')));
const require = createRequire(join(ROOT, 'test.cjs'));
const REFUSAL = /^(?:the program on a crashed: )?store: .*native add-on.*addOns: \['store'\].*real data/;

const QUEUE = `const jobs = [], flush = () => { for (const job of jobs.splice(0)) addOn.touch(job); };
  addOn.touch(); Object.defineProperty(exports, 'flush', { value: flush });`;

/** Each is the code of a package, in which `use` becomes a function that creates a file. `flush` sends what is queued. */
const WAYS: Readonly<Record<string, string>> = {
  'a function': 'use = (path) => addOn.touch(path)',
  'a second name': 'use = addOn.alias',
  'a read-only function': 'use = addOn.fixed',
  'a nested function': 'use = addOn.nested.fixed',
  'a bound function': 'use = addOn.touch.bind(addOn)',
  'a constructor': 'use = (path) => new addOn.Store(path)',
  'a subclass': 'use = (path) => new (class extends addOn.Store {})(path)',
  'the constructor of an instance': 'const store = new addOn.Store(); use = (path) => new store.constructor(path)',
  'a static method': 'use = (path) => addOn.Store.touchAll(path)',
  'a method': 'const store = new addOn.Store(); use = (path) => store.writable(path)',
  'a read-only method': 'const store = new addOn.Store(); use = (path) => store.touch(path)',
  'a method of a subclass': 'const store = new (class extends addOn.Store {})(); use = (path) => store.touch(path)',
  'a returned object': 'const store = addOn.create(); use = (path) => store.touch(path)',
  'a promised object': 'addOn.promise().then((store) => (use = (path) => store.touch(path)))',
  'an object in a callback': 'addOn.callBack((store) => (use = (path) => store.touch(path)))',
  'a returned function': 'use = addOn.closure()',
  'a caught call': 'use = (path) => { try { addOn.touch(path); } catch {} }',
  'a queue in a class': `${QUEUE} class Base { add(path) { jobs.push(path); setTimeout(flush, 1); } }
    exports.Client = class extends Base {}; const client = new exports.Client(); use = (path) => client.add(path)`,
  'a queue in a function': `${QUEUE} exports.add = (path) => void (jobs.push(path), setTimeout(flush, 1));
    use = (path) => exports.add(path)`,
  'a queue behind a tick': `${QUEUE} use = (path) => { jobs.push(path); process.nextTick(flush); }`,
  'a queue behind a promise': `${QUEUE} use = async (path) => { jobs.push(path); setTimeout(flush, 1); }`,
};

interface Project {
  /** The file of the package, which exports `use`. */
  readonly library: string;
  /** A module that uses the package at its top level. */
  readonly main: string;
  /** The file that the add-on creates. */
  readonly mark: string;
}

let count = 0;

/** Writes a project with a copy of the add-on. By default, that is in a package for one platform. */
const projectOf = (code: string, name = 'store', file = '@store/store-linux-x64-gnu/index.node'): Project => {
  const folder = join(ROOT, String(count++));
  const write = (path: string, text: string): string => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
    return join(folder, path);
  };
  const [addOn, mark] = [write(`node_modules/${file}`, ''), join(folder, 'mark')];
  copyFileSync(join(ROOT, 'built.node'), addOn);
  write(`node_modules/${name}/package.json`, JSON.stringify({ optionalDependencies: { [dirname(file)]: '1' } }));
  const library = write(
    `node_modules/${name}/index.js`,
    `let use; const addOn = require(${JSON.stringify(addOn)}); ${code}; exports.use = (path) => use(path);`,
  );
  const main = write('main.cjs', `require('${name}').use(${JSON.stringify(mark)});`);
  return { library, main, mark };
};

const bodyOf = async ({ library, mark }: Project): Promise<Body> => {
  const { use } = require(library) as { use: (path: string) => unknown };
  await Promise.resolve();
  return async (sim) => {
    void use(mark);
    await sim.sleep(5);
  };
};

const printedBy = async (main: string, addOns: readonly string[] = []): Promise<readonly string[]> =>
  linesOf(await runAsync(scenario, 1, { workloads: appWorkloads(await loadApp(main, { restart: 'no', addOns })) }));

/** Each runs a module that loads the package. */
const PLACES: Readonly<Record<string, (main: string, addOns: readonly string[]) => Promise<unknown>>> = {
  'require in a body': (main, addOns) => run(() => require(main), { addOns }),
  'import in a body': (main, addOns) => run(() => import(main), { addOns }),
  'a task': (main, addOns) => run((sim) => sim.spawn('a', () => require(main)), { addOns }),
  'a program': (main, addOns) => run((sim) => sim.start('a', main), { addOns }),
  'an application': printedBy,
};

afterAll(() => rmSync(ROOT, { recursive: true }));

test.for([
  ['node_modules/@valkey/valkey-glide-linux-x64-gnu/valkey-glide.linux-x64-gnu.node', '@valkey/valkey-glide'],
  ['node_modules/.pnpm/@img+sharp-linuxmusl-x64@1/node_modules/@img/sharp-linuxmusl-x64/lib/a.node', '@img/sharp'],
  ['node_modules/@rolldown/binding-darwin-arm64/a.node', 'rolldown'],
  [String.raw`C:\shop\node_modules\@rollup\rollup-win32-x64-msvc\a.node`, 'rollup'],
  ['node_modules/@libsql/linux-arm-gnueabihf/index.node', 'libsql'],
  ['node_modules/bcrypt/node_modules/leveldown/prebuilds/linux-x64/a.node', 'leveldown'],
  ['native/hash.linux-x64-gnu.node', 'hash.node'],
])('the add-on %s is named %s', ([path = '', name]) => expect(addOnName(`/shop/${path}`)).toBe(name));

requireTool('gcc', () => {
  beforeAll(() => {
    execFileSync('gcc', ['-shared', '-fPIC', '-o', join(ROOT, 'built.node'), 'test/binary/programs/touchingAddOn.c']);
  });

  describe.for(Object.entries(WAYS))('an add-on from outside the body, used through %s,', ([, code]) => {
    test('is refused, and does nothing later', async () => {
      const project = projectOf(code);
      expect((await failureOf(await bodyOf(project))).message).toMatch(REFUSAL);
      try {
        (require(project.library) as { flush?: () => void }).flush?.();
      } catch (error) {
        expect(String(error)).toMatch(/store can no longer be used in this process/);
      }
      expect(existsSync(project.mark)).toBe(false);
    });

    test('works if it is allowed', async () => {
      const project = projectOf(code);
      await run(await bodyOf(project), { addOns: ['store'] });
      expect(existsSync(project.mark)).toBe(true);
    });
  });

  test.for(Object.entries(WAYS).filter(([way]) => !way.includes('behind')))(
    'an add-on that is used through %s works outside a body after its refusal, and fails no other test',
    async ([, code]) => {
      const project = projectOf(code);
      await failureOf(await bodyOf(project));
      await run(() => {});
      const { use, flush } = require(project.library) as { use: (path: string) => void; flush?: () => void };
      use(project.mark);
      flush?.();
      expect(existsSync(project.mark)).toBe(true);
    },
  );

  describe.for(Object.entries(PLACES))('at the top level of a module, by %s,', ([, start]) => {
    test.for([false, true])('an add-on is refused unless it is allowed (loaded before: %s)', async (isLoaded) => {
      const [refused, allowed] = [projectOf('use = addOn.fixed'), projectOf('use = addOn.fixed')];
      if (isLoaded) for (const { library } of [refused, allowed]) require(library);
      await expect(start(refused.main, ['other'])).rejects.toThrow(REFUSAL);
      await start(allowed.main, ['store']);
      expect([existsSync(refused.mark), existsSync(allowed.mark)]).toEqual([false, true]);
    });

    test('a harmless add-on works', async () => {
      const { main, mark } = projectOf('use = addOn.fixed', 'bcrypt', 'bcrypt/prebuilds/linux-x64/bcrypt.node');
      await start(main, []);
      expect(existsSync(mark)).toBe(true);
    });
  });

  test('--add-on allows an add-on, and is part of the command that repeats the run', async () => {
    const { main, mark } = projectOf('use = addOn.touch');
    const apps = await appsOf({ app: [main], addOn: ['store'] });
    await runAsync(scenario, 1, { workloads: apps.flatMap((app) => appWorkloads(app)) });
    expect([existsSync(mark), appFlags(apps).at(-1)]).toEqual([true, '--add-on store']);
    await expect(appsOf({ addOn: ['store'] })).rejects.toThrow('--add-on: requires --app');
  });

  test('a body may use a SQLite file only if node:sqlite is allowed', async () => {
    const file = join(ROOT, 'shop.db');
    const opening = (): unknown => new (process.getBuiltinModule('node:sqlite').DatabaseSync)(file);
    expect((await failureOf(opening)).message).toMatch(/^opening .*shop.db: .*SQLite files/);
    expect(existsSync(file)).toBe(false);
    const writing = (): void => new DatabaseSync(file).exec('CREATE TABLE notes (id)');
    expect((await failureOf(writing)).message).toMatch(/^opening .*shop.db: .*SQLite files/);
    expect(existsSync(file)).toBe(false);
    await run(writing, { addOns: ['node:sqlite'] });
    expect(statSync(file).size).toBeGreaterThan(0);
  });

  test('a body may not use a database in memory to which real code has attached a file', async () => {
    using db = new DatabaseSync(':memory:');
    await run(() => db.exec('SELECT 1'));
    db.exec(`ATTACH '${join(ROOT, 'attached.db')}' AS other`);
    expect((await failureOf(() => db.exec('CREATE TABLE other.notes (id)'))).message).toMatch(/SQLite files/);
  });

  test('a permission ends with its test', async () => {
    const body = await bodyOf(projectOf('use = addOn.touch'));
    await run(body, { addOns: ['store'] });
    expect((await failureOf(body)).message).toMatch(REFUSAL);
  });

  test('a package of an application may fall back to JavaScript', async () => {
    const { library, main, mark } = projectOf('use = addOn.touch');
    copyFileSync(library, `${library}.native.js`);
    writeFileSync(
      library,
      "try { module.exports = require('./index.js.native.js'); } catch { exports.use = () => console.log('plain'); }",
    );
    expect([await printedBy(main), existsSync(mark)]).toEqual([['plain'], false]);
  });

  test('an add-on from before Faultline fails the test unless it is allowed, since its functions may be kept', () => {
    const { library, mark } = projectOf('use = addOn.touch');
    const program = `const { use } = require(process.argv[1]), { simulate } = require('faultline/test');
      const run = (addOns) => simulate({ deployment: 'standalone', saveTo: null, addOns }, () => void use(process.argv[2]))
        .catch(({ message }) => console.log(message)).then(() => console.log(fs.existsSync(process.argv[2])));
      run([]).then(() => run(['store']));`;
    expect(
      execFileSync(process.execPath, ['--input-type=commonjs', '--eval', program, library, mark], { encoding: 'utf8' }),
    ).toMatch(/^simulate: .*store .*import 'faultline\/test' first.*\nfalse\ntrue\n$/);
  });
});
