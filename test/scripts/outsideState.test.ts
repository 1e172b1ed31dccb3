/** State outside the body that is no variable, or that real callbacks read. `outsideOracle.test.ts` has the variables. */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync, backup } from 'node:sqlite';
import { Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Redis } from 'ioredis';
import pino from 'pino';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import winston from 'winston';
import { ignore } from './clients.ts';
import { capturePrinted, failureOf, run } from './helpers.ts';

const printed = capturePrinted();
const SEEDS = { seeds: 2 };
const CHANGED = 'a run has changed state outside the body';

/** Returns each combination of an entry of `left` with one of `right`, as both names and then both values. */
const pairsOf = <Left, Right>(left: Record<string, Left>, right: Record<string, Right>) =>
  Object.entries(left).flatMap((one) =>
    Object.entries(right).map((other) => [one[0], other[0], one[1], other[1]] as const),
  );

const scratch = (): string => {
  const folder = fs.mkdtempDisposableSync(join(tmpdir(), 'faultline-outside-'));
  onTestFinished(() => folder.remove());
  return folder.path;
};

test('the error names the variable and its file, and gives three ways out', async () => {
  const mails = new Set();
  const { message } = await failureOf(() => mails.has('ada') || mails.add('ada'));
  expect(message).toMatchInlineSnapshot(`
    "simulate: a run has changed state outside the body, so a later run could pass on what it has left there:
      mails (test/scripts/outsideState.test.ts)
    Do one of these:
      - Create it inside the body.
      - Import its module only inside the body, with await import(). Each run then gets a fresh copy.
      - If no result depends on it, list it in the options: shared: ['mails']"
  `);
});

test('a run that fails keeps its own error, and is not repeated on the state that it has changed', async () => {
  let runs = 0;
  const { message } = await failureOf(() => expect(++runs).toBe(0));
  expect(message).toMatch(/^expected 1 to be \+0.*failed with seed 1.*a run has changed state.*\n {2}runs \(/s);
  expect(runs).toBe(1);
});

test('state that only an accepted failure changes fails the test', async () => {
  let failures = 0;
  const accept = [{ fault: 'replyLost', reason: 'known' }] as const;
  const { message } = await failureOf(async (sim) => {
    const redis = new Redis(sim.url).on('error', ignore);
    await sim.everyFault(() => redis.incr('n'), { kinds: ['replyLost'], accept, recovery: false });
    if ((await redis.get('n')) === '2') throw new Error(`failure ${++failures}`);
  });
  expect(message).toMatch(/^failure 1\n\nsimulate: a run has changed state/);
});

test('shared takes a variable, a path below one, or a package, and excuses nothing else', async () => {
  const app = { hits: [0], misses: [0] };
  const body = () => void [app.hits, app.misses].forEach((list) => list.push(list.length));
  expect((await failureOf(body, { shared: ['app.hits', 'ap'] })).message).toMatch(
    /there:\n {2}app\.misses \S+\nDo one/,
  );
  await run(body, { shared: ['app'] });
  const { LRUCache } = await import('lru-cache');
  const cache = new LRUCache({ max: 2 });
  expect((await failureOf(() => cache.set('a', 1))).message).toMatch(/an object of lru-cache\).*with sim\.start/s);
  await run(() => cache.set('k', 1), { shared: ['lru-cache'] });
});

test("loggers, the runner's mocks, and a WeakMap's entries for objects of the run may change", async () => {
  const lines: string[] = [];
  const sink = new Writable({ write: (line, _, done) => (lines.push(String(line)), done()) });
  const loggers = [
    pino(sink),
    winston.createLogger({ transports: [new winston.transports.Console({ silent: true })] }),
  ];
  const [send, mailer, notes] = [vi.fn(), { send: () => 1 }, new WeakMap()];
  await run(() => {
    for (const logger of loggers) (logger as winston.Logger).info('order');
    vi.spyOn(mailer, 'send');
    expect(notes.set({}, send(mailer.send())).has(mailer)).toBe(false);
  }, SEEDS);
  expect(printed()).toMatch(/^simulate: Not judged: what all runs have collected in lines \(\S+\)\.\n$/);
});

test("a mock's calls may be read in any way", async () => {
  const send = vi.fn();
  const { mock } = send;
  const { calls } = mock;
  await run(() => {
    send('ada');
    expect([send.mock.calls, mock.calls, calls].map(({ length }) => length)).toEqual([1, 1, 1]);
  }, SEEDS);
});

test('a body may name a variable whose declaration has not run yet', async () => {
  await run((sim) => sim.seed === 3 && later, SEEDS);
  const later = 1;
});

test("the state behind a mock's implementation may not", async () => {
  const seen = new Set();
  const isNew = vi.fn((id) => seen.size < seen.add(id).size);
  expect((await failureOf(() => isNew(1))).message).toMatch(/\n {2}seen \(/);
});

test("a pass says that it could not follow an arrow function's this", async function (this: unknown) {
  await run(() => String(this));
  expect(printed()).toMatch(
    /^simulate: Not judged: the state that an arrow function reaches through 'this' in \S+outsideState/,
  );
});

test('a SQLite database in memory from outside the body may be read, but not written', async () => {
  const open = () => {
    const db = new DatabaseSync(':memory:');
    db.exec("CREATE TABLE mails (name); INSERT INTO mails VALUES ('delete')");
    return [db, db.prepare("UPDATE mails SET name = 'ada'"), db.prepare('SELECT name FROM mails')] as const;
  };
  const [db, update, select] = open();
  const writes = [
    () => db.exec('DELETE FROM mails'),
    () => db.prepare('REPLACE INTO mails VALUES (1)').run(),
    () => update.run(),
  ];
  for (const write of writes) expect((await failureOf(write)).message).toContain('writes to a database of node:sqlite');
  await run(() => {
    expect([select.all(), db.prepare("SELECT * FROM mails WHERE name = 'delete'").all()].flat()).toHaveLength(2);
    open()[1].run();
  }, SEEDS);
});

describe('a real callback', () => {
  const EXPOSED = /the body writes to state that a real timer or listener reads.*\n {2}\S*(?:batch|queue) \(/;

  /** Each starts to call `flush` from real work, and returns a function that stops. */
  const CALLERS: Record<string, (flush: () => void) => () => unknown> = {
    'an interval': (flush) => clearInterval.bind(null, setInterval(flush, 5)),
    'a timeout that does not keep the process alive': (flush) =>
      clearTimeout.bind(null, setTimeout(() => flush(), 60_000).unref()),
    "a timer's argument": (flush) =>
      clearTimeout.bind(
        null,
        setTimeout((call) => call(), 60_000, flush),
      ),
    'a listener of the process': (flush) => (process.on('beforeExit', flush), () => process.off('beforeExit', flush)),
    'a server': (flush) => {
      const server = createServer(flush).listen(join(scratch(), 'socket'));
      return () => server.close();
    },
  };

  /** Each returns the functions that add to a queue, and that send its contents. */
  const QUEUES: Record<string, (send: (items: unknown[]) => void) => { add(): unknown; flush(): void }> = {
    'a list': (send, batch: unknown[] = []) => ({ add: () => batch.push(1), flush: () => send(batch.splice(0)) }),
    'a list that is also read': (send, batch: unknown[] = []) => ({
      add: () => batch.push(1) > 100,
      flush: () => send(batch.splice(0)),
    }),
    'a variable': (send, batch: unknown[] = []) => ({ add: () => (batch = [...batch, 1]), flush: () => send(batch) }),
    'a private field': (send) => {
      const sender = new (class {
        #queue: unknown[] = [];
        add() {
          this.#queue.push(1);
        }
        flusher() {
          return () => send(this.#queue.splice(0));
        }
      })();
      return { add: () => sender.add(), flush: sender.flusher() };
    },
  };

  test.for(pairsOf(CALLERS, QUEUES))(
    'of %s that reads %s is refused before the first run, and one that reads another is not',
    async ([, , start, makeQueue]) => {
      const sent: unknown[] = [];
      const { add, flush } = makeQueue((items) => sent.push(...items));
      const stop = start(flush);
      onTestFinished(() => void stop());
      expect((await failureOf(add)).message).toMatch(EXPOSED);
      flush();
      expect(sent).toEqual([]);
      const statuses: number[] = [];
      await run(() => statuses.push(1));
    },
  );

  test('that is a sleeping loop is refused too, unless its state is shared', async () => {
    const [batch, controller] = [[] as unknown[], new AbortController()];
    const flush = () => batch.splice(0);
    void (async () => {
      while (await sleep(60_000, true, controller)) flush();
    })().catch(ignore);
    onTestFinished(() => controller.abort());
    expect((await failureOf(() => batch.push(1))).message).toMatch(EXPOSED);
    await run(() => batch.push(1), { shared: ['batch'] });
  });

  test("that is a hook of the runner's does not count", async () => {
    const seeds: number[] = [];
    onTestFinished(() => expect(seeds).toEqual([1, 2]));
    await run((sim) => seeds.push(sim.seed), SEEDS);
  });
});

describe('a real file', () => {
  const WRITES: Record<string, (path: string) => unknown> = {
    writeFileSync: (path) => fs.writeFileSync(path, 'x'),
    'promises.appendFile': (path) => fs.promises.appendFile(path, 'x'),
    'a handle': async (path) => (await fs.promises.open(path, 'w')).close(),
    'a stream': (path) =>
      new Promise((done) =>
        fs
          .createWriteStream(path)
          .on('close', () => done(1))
          .end('x'),
      ),
    rename: (path) => (fs.writeFileSync(`${path}.tmp`, 'x'), promisify(fs.rename)(`${path}.tmp`, path)),
    copyFileSync: (path) => fs.copyFileSync(import.meta.filename, path),
  };
  const READS: Record<string, (path: string) => unknown> = {
    existsSync: (path) => fs.existsSync(path),
    'promises.readFile': (path) => fs.promises.readFile(path).catch(ignore),
    'stat with a callback': (path) => new Promise((done) => fs.stat(path, done)),
    'a listing': (path) => fs.readdirSync(join(path, '..')),
    'a stream': (path) => fs.createReadStream(path).toArray().catch(ignore),
    'an exclusive write': (path) => fs.promises.writeFile(path, 'x', { flag: 'wx' }).catch(ignore),
  };

  test.for(pairsOf(WRITES, READS))(
    'that one run writes with %s must not be read by a later one with %s',
    async ([, , write, read]) => {
      const [leaked = '', shared = '', removed = '', cleaned = '', log = ''] = [0, 1, 2, 3, 4].map(() =>
        join(scratch(), 'mails'),
      );
      const leaking = (path: string) => async () => (await read(path), write(path));
      expect((await failureOf(leaking(leaked), SEEDS)).message).toMatch(
        /the body reads the file \S+mails, which an earlier/,
      );
      await run(leaking(shared), { ...SEEDS, shared: [shared] });
      await run(async () => (fs.rmSync(removed, { force: true }), leaking(removed)()), SEEDS);
      await run(async () => (await leaking(cleaned)(), fs.unlinkSync(cleaned)), SEEDS);
      await run(() => write(log), SEEDS);
    },
  );

  test('is not touched by node:sqlite that the test has imported', async () => {
    const path = join(scratch(), 'data.db');
    for (const body of [() => backup(new DatabaseSync(':memory:'), path), () => new DatabaseSync(path)])
      expect((await failureOf(body)).message).toContain('SQLite files');
    expect(fs.existsSync(path)).toBe(false);
  });

  test('ends a sweep with its own error, which no entry of accept excuses', async () => {
    const path = join(scratch(), 'mails');
    const { message } = await failureOf(async (sim) => {
      const redis = new Redis(sim.url).on('error', ignore);
      const work = async () => ((await redis.incr('n')) === 1 ? fs.writeFileSync(path, '') : fs.existsSync(path));
      await sim.everyFault(work, {
        kinds: ['replyLost'],
        recovery: false,
        accept: [{ fault: 'replyLost', reason: 'all' }],
      });
    });
    expect(message).toMatch(/^simulate: the body reads the file/);
  });

  test('that a run has removed is such state too', async () => {
    const path = join(scratch(), 'fixture');
    fs.writeFileSync(path, '');
    const { message } = await failureOf(() => fs.existsSync(path) && fs.rmSync(path), SEEDS);
    expect(message).toContain('which an earlier run has changed');
  });

  test('may be looked at by the logger that appends to it', async () => {
    const filename = join(scratch(), 'app.log');
    await run(async (sim) => {
      winston.createLogger({ transports: [new winston.transports.File({ filename })] }).info('order');
      await sim.sleep(100);
    }, SEEDS);
    expect(fs.readFileSync(filename, 'utf8').match(/order/g)).toHaveLength(2);
  });
});

describe('process.env', () => {
  test('is put back after each run, also one that fails', async () => {
    vi.stubEnv('SHOP_KEPT', 'kept');
    const variables = process.env;
    const body = (sim: { seed: number }) => {
      expect([process.env['SHOP_URL'], process.env['SHOP_KEPT']]).toEqual([undefined, 'kept']);
      variables['SHOP_URL'] = 'redis://n1';
      delete process.env['SHOP_KEPT'];
      process.env = { ...process.env, SHOP_KEPT: 'replaced' };
      if (sim.seed === 2) throw new Error('the end');
    };
    expect((await failureOf(body, SEEDS)).message).toMatch(/^the end/);
    expect(process.env === variables).toBe(true);
    expect([process.env['SHOP_URL'], process.env['SHOP_KEPT']]).toEqual([undefined, 'kept']);
  });

  test('keeps what a package sets while it loads, and what other code sets meanwhile', async () => {
    const folder = scratch();
    fs.mkdirSync(join(folder, 'node_modules'));
    fs.writeFileSync(join(folder, 'node_modules/settings.js'), "process.env.SHOP_MODE = 'test';");
    for (const name of ['SHOP_MODE', 'SHOP_OTHER']) vi.stubEnv(name, undefined);
    const other = Promise.withResolvers<string>();
    void other.promise.then((value) => (process.env['SHOP_OTHER'] = value));
    const body = () => {
      createRequire(join(folder, 'index.js'))('settings');
      expect(process.env['SHOP_MODE']).toBe('test');
      other.resolve('other');
    };
    await run(body, { ...SEEDS, shared: ['other'] });
    expect(process.env['SHOP_OTHER']).toBe('other');
  });
});

test('a global that an imported module sets is named, and one that a package sets is not', async () => {
  const folder = scratch();
  const load = createRequire(join(folder, 'index.js'));
  fs.mkdirSync(join(folder, 'node_modules'));
  fs.writeFileSync(
    join(folder, 'node_modules/polyfill.js'),
    `globalThis.${'poly'}${'Filled'} = globalThis[Symbol.for('load.${'version'}')] = true;`,
  );
  fs.writeFileSync(join(folder, 'db.js'), 'globalThis.cachedClient ??= {};');
  onTestFinished(() => void Reflect.deleteProperty(globalThis, 'cachedClient'));
  await run(() => load('polyfill'), SEEDS);
  expect((await failureOf(() => load('./db.js'), SEEDS)).message).toMatch(
    new RegExp(`${CHANGED}.*\n {2}cachedClient \\(a global\\)`),
  );
});

describe.for(['import()', 'require'])('a module that the body gets with %s', (how) => {
  const moduleWith = (files: Record<string, string>): ((name: string) => Promise<Record<string, () => unknown>>) => {
    const folder = scratch();
    fs.mkdirSync(join(folder, 'node_modules/registry'), { recursive: true });
    for (const [name, text] of Object.entries(files)) fs.writeFileSync(join(folder, name), text);
    return async (name) => (how === 'require' ? createRequire(folder)(join(folder, name)) : import(join(folder, name)));
  };
  const ORDERS = { 'orders.mjs': 'let orders = 0; export const next = () => ++orders;' };
  const SHOP = { 'shop.mjs': "import { next } from './orders.mjs'; export const order = () => next();" };

  test('is guarded if it was loaded outside, also behind a module that is loaded again', async () => {
    const load = moduleWith({ ...ORDERS, ...SHOP });
    await run(async () => expect((await load('shop.mjs'))['order']?.()).toBe(1), SEEDS);
    await load('orders.mjs');
    for (const [name, call] of [
      ['orders.mjs', 'next'],
      ['shop.mjs', 'order'],
    ] as const)
      expect((await failureOf(async () => (await load(name))[call]?.())).message).toMatch(
        /\n {2}orders \(\S+orders\.mjs\)/,
      );
  });

  test('is refused before the body can fill its batch', async () => {
    const load = moduleWith({
      'events.mjs': `const batch = []; const timer = setInterval(() => batch.splice(0), 60_000);
        export const track = () => batch.push(1), stop = () => (clearInterval(timer), batch.length);`,
    });
    const { stop } = await load('events.mjs');
    const { message } = await failureOf(async () => (await load('events.mjs'))['track']?.());
    expect([message, stop?.()]).toEqual([expect.stringContaining('a real timer or listener reads'), 0]);
  });

  test("must not change a package's singleton, but may configure it while it loads", async () => {
    const load = moduleWith({
      'node_modules/registry/index.js': 'module.exports = { entries: {}, set(key) { this.entries[key] = true; } };',
      'app.mjs':
        "import registry from 'registry'; registry.set('plugin'); export const work = () => registry.set('job');",
    });
    await run(() => load('app.mjs'), SEEDS);
    expect((await failureOf(async () => (await load('app.mjs'))['work']?.())).message).toMatch(
      /\n {2}registry.*an object of registry/,
    );
  });
});
