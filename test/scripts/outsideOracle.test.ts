/**
 * The oracle of state outside the body. Each case is a generated module, whose body notes a mail in some store with seed
 * 1, and asserts with every seed that it is there. Calling that body twice without Faultline shows that seed 2 sees the
 * mail of seed 1. Such a test must fail and name the store. Its twins, which create the store in the body, only read it
 * or only write to it, must pass.
 */
import { mkdirSync, mkdtempDisposableSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test } from 'vitest';
import { type Body, capturePrinted, failureOf, run } from './helpers.ts';

const printed = capturePrinted();
const folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-outside-'));
afterAll(() => folder.remove());
afterEach(() => {
  for (const key of Object.keys(globalThis)) if (/^store\d+$/.test(key)) Reflect.deleteProperty(globalThis, key);
});
mkdirSync(join(folder.path, 'node_modules/tally'), { recursive: true });
for (const name of ['sinon', 'lru-cache'])
  symlinkSync(join(import.meta.dirname, '../../node_modules', name), join(folder.path, 'node_modules', name));
writeFileSync(
  join(folder.path, 'node_modules/tally/index.js'),
  `exports.Tally = class { #all = []; add(item) { this.#all.push(item); } get size() { return this.#all.length; } };
  exports.create = () => { let count = 0; return { add: () => void count++, size: () => count }; };
  exports.once = (call) => { let isCalled = false; return () => isCalled ? 'again' : ((isCalled = true), call()); };`,
);

/** The initial value of a store `$`, a statement that notes the mail, and an expression that is true once it has. */
type Store = readonly [initial: string, write: string, read: string];

/** The stores whose statements do not read them. */
const COLLECTORS: Record<string, Store> = {
  'a list': ['[]', "$.push('mail')", "$.includes('mail')"],
  'a list that a callback fills': ['[]', "['mail'].map((mail) => $.push(mail))", '$.length > 0'],
  'a set': ['new Set()', "$.add('mail')", '$.size === 1'],
  'a map': ['new Map()', "$.set('mail', 1)", "$.has('mail')"],
  'a flag': ['false', '$ = true', '$'],
  'a flag that stays set': ['false', '$ ||= 1 > 0', '$'],
  'a counter': ['0', '$++', '$ > 0'],
  'a counter in a callback': ['0', '[1].forEach(() => $++)', '$ > 0'],
  'a sum': ['0', '1 > 0 && ($ += 2)', '$ > 0'],
  'a destructured variable': ['null', "[$] = ['mail']", '$ !== null'],
  'a member': ['{ sent: { count: 0 } }', '$.sent.count++', '$.sent.count > 0'],
  'a new member': ['{}', '$.mail = 1', "'mail' in $"],
  'a computed member': ['{}', "$['ma' + 'il'] = 1", '$.mail === 1'],
  'a list in a member': ['{ all: [] }', '$.all.push(1)', "JSON.stringify($).includes('1')"],
};

const OTHERS: Record<string, Store> = {
  'a lazy value': ['undefined', "$ ??= String('mail')", '$ !== undefined'],
  'a generator of IDs': ['0', '(() => $++)()', '$ > 0'],
  'a removed entry': ['[1]', '$.pop()', '$.length === 0'],
  'a list that an alias fills': ['[]', '((list) => list.push(1))($)', '$[0] === 1'],
  'a private field': [
    'new (class { #n = 0; add() { this.#n++; } get n() { return this.#n; } })()',
    '$.add()',
    '$.n > 0',
  ],
  'a private static field': [
    'class A { static #n = 0; static add = () => A.#n++; static n = () => A.#n; }',
    '$.add()',
    '$.n() > 0',
  ],
  'a field behind an arrow function': [
    'new (class { n = 0; add = () => this.n++; has = () => this.n > 0; })()',
    '$.add()',
    '$.has()',
  ],
  'a closure': ['((n = 0) => ({ add() { n++; }, has: () => n > 0 }))()', '$.add()', '$.has()'],
  'the second of two closures': ['[0, 0].map((n) => (step) => (n += step))', '$[1](1)', '$[1](0) > 0'],
  'a getter': ['((n = 0) => ({ set n(to) { n = to; }, get n() { return n; } }))()', '$.n = 1', '$.n > 0'],
  'a bound function': ['(function (step) { return (this.n += step); }).bind({ n: 0 })', '$(1)', '$(0) > 0'],
  'a proxy': ['new Proxy({}, {})', '$.mail = 1', '$.mail === 1'],
  'a member of a function': ['() => {}', 'Object.assign($, { mail: 1 })', '$.mail === 1'],
  'a prototype': ['Object.create({})', 'Object.getPrototypeOf($).mail = 1', '[$][0].mail === 1'],
  'a symbol': ['{}', "Reflect.set($, Symbol.for('mail'), 1)", "$[Symbol.for('mail')] === 1"],
  'a WeakMap': ['{ key: {}, map: new WeakMap() }', '$.map.set($.key, 1)', '$.map.has($.key)'],
  'a WeakSet': ['{ key: {}, set: new WeakSet() }', '$.set.add($.key)', '$.set.has($.key)'],
  'a settled promise': ['Promise.withResolvers()', '$.resolve(1)', '(await Promise.race([$.promise, 0])) === 1'],
  'the value of a promise': ['Promise.resolve([])', '(await $).push(1)', '(await $).length > 0'],
  'a generator': [
    '(function* () { for (let n = 0; ; ) n += (yield n) ?? 0; })()',
    '$.next(); $.next(1)',
    '$.next().value > 0',
  ],
  'a buffer': ['Buffer.alloc(4)', '$.writeUInt8(1)', '$.at(0) === 1'],
  'a date': ['new Date(0)', '$.setTime(1)', '$.getTime() === 1'],
  'a URL': ["new URL('http://a/')", "$.searchParams.set('mail', '1')", "$.search !== ''"],
  'an abort controller': ['new AbortController()', '$.abort()', '$.signal.aborted'],
  'a listener': ['new EventEmitter()', "$.on('mail', () => {})", "$.emit('mail')"],
  'a Sinon spy': ['sinon.spy()', '$()', '$.called'],
  'an LRU cache': ['new LRUCache({ max: 5 })', "$.set('mail', 1)", "$.has('mail')"],
  "a package's instance": ['new tally.Tally()', '$.add(1)', '$.size > 0'],
  "a package's closure": ['tally.create()', '$.add()', '$.size() > 0'],
  "a function in a package's wrapper": [
    '((n = 0) => ({ add: tally.once(() => n++), has: () => n > 0 }))()',
    '$.add()',
    '$.has()',
  ],
};

/** Writes a module, and returns its path. Each call makes a new file, so that no two cases share a store. */
let count = 0;
const fileWith = (extension: string, text: string): string => {
  const file = join(folder.path, `case${++count}.${extension}`);
  writeFileSync(file, text);
  return file;
};

const require = createRequire(join(folder.path, 'index.cjs'));
const IMPORTS = { sinon: 'sinon', tally: 'tally', '{ LRUCache }': 'lru-cache', '{ EventEmitter }': 'node:events' };
const header = (isCommonJs: boolean): string =>
  Object.entries(IMPORTS)
    .map(([names, from]) => (isCommonJs ? `const ${names} = require('${from}');` : `import ${names} from '${from}';`))
    .join('');

const SYSTEMS: Record<string, { extension: string; load: (file: string) => Promise<{ body: Body }> | { body: Body } }> =
  {
    CommonJS: { extension: 'cjs', load: require },
    'an ES module': { extension: 'mjs', load: require },
    "Vitest's modules": { extension: 'js', load: (file) => import(file) },
  };

/** Each returns the code of a module that exports `body`, and the name of its store. */
type Place = (parts: {
  initial: string;
  code: string;
  module: (text: string, names: string) => string;
}) => [string, string];

const PLACES: Record<string, Place> = {
  'a variable': ({ initial, code }) => [`let store = ${initial}; const body = async (sim) => { ${code} };`, 'store'],
  'a helper': ({ initial, code }) => [
    `const make = (store) => async function (sim) { ${code} }; const work = { make: make(${initial}) }; const body = (sim) => work.make(sim);`,
    'store',
  ],
  'an imported module': ({ initial, code, module }) => [
    `${module(`let store = ${initial}; async function work(sim) { ${code} }`, 'work')} const body = (sim) => work(sim);`,
    'store',
  ],
  'a global': ({ initial, code }) => {
    const name = `store${++count}`;
    return [
      `globalThis.${name} = ${initial}; const body = async (sim) => { ${code.replaceAll('store', name)} };`,
      name,
    ];
  },
};

const cases = Object.entries({ ...COLLECTORS, ...OTHERS }).flatMap(([storeName, store], row) =>
  Object.entries(PLACES).map(([placeName, place], column) => {
    const [systemName, system] = Object.entries(SYSTEMS)[(row + column) % 3] as [string, (typeof SYSTEMS)[string]];
    return [storeName, placeName, systemName, store, place, system] as const;
  }),
);

describe.for(cases)('%s, in %s of %s', ([storeName, , , [initial, write, read], place, { extension, load }]) => {
  const isCommonJs = extension === 'cjs';
  const moduleWith = (text: string, names: string): string =>
    fileWith(extension, `${header(isCommonJs)}${text}\n${isCommonJs ? 'module.exports =' : 'export'} { ${names} };`);
  const module = (text: string, names: string): string => {
    const file = JSON.stringify(moduleWith(text, names));
    return isCommonJs ? `const { ${names} } = require(${file});` : `import { ${names} } from ${file};`;
  };
  const bodyWith = async (code: string): Promise<readonly [Body, string]> => {
    const [text, name] = place({ initial, code: code.replaceAll('$', 'store'), module });
    return [(await load(moduleWith(text, 'body'))).body, name];
  };
  const leak = `if (sim.seed === 1) { ${write}; } if (!(${read})) throw new Error('no mail');`;
  const SEEDS = { seeds: 2 };

  test('a test that would pass on an earlier run fails, and its twins pass', async () => {
    const [[alone], [after], [body, name]] = [await bodyWith(leak), await bodyWith(leak), await bodyWith(leak)];
    const plainly = (one: Body, seed: number) => one({ seed } as never);
    await expect(plainly(alone, 2)).rejects.toThrow('no mail');
    for (const seed of [1, 2]) await plainly(after, seed);

    const { message } = await failureOf(body, SEEDS);
    const listed = /a run has changed state outside the body.*\n {2}(\S+) \((?:a global|\S*case\d+\.\w+)[,)]/.exec(
      message,
    );
    expect(listed, message).not.toBeNull();
    // A closure's state has the name of its own variable.
    expect([name, 'n', 'A']).toContain(listed?.[1]?.split('.')[0]);
    expect(printed()).toBe('');

    const shared = /shared: \[(.*)\]/.exec(message)?.[1]?.replaceAll("'", '').split(', ') ?? [];
    const [again, own] = await bodyWith(leak);
    await run(again, { ...SEEDS, shared: shared.map((one) => (one === name ? own : one)) });
    expect(printed()).toContain('Not judged: what all runs share in');

    const [inside] = await bodyWith(`{ let store = ${initial}; ${leak.replace('sim.seed === 1', 'sim.seed')} }`);
    await run(inside, SEEDS);
    // Reading a generator changes it.
    if (storeName !== 'a generator') await run((await bodyWith(`if (${read}) throw new Error('a mail');`))[0], SEEDS);
    expect(printed()).not.toContain('collected');

    if (!(storeName in COLLECTORS)) return;
    const [collecting, collector] = await bodyWith(`${write};`);
    await run(collecting, SEEDS);
    expect(printed()).toContain(`simulate: Not judged: what all runs have collected in ${collector}`);
  });
});
