/**
 * The outages after the body share one world. The oracle generates services from parts with known defects, and compares
 * the verdicts of such a sweep with the truth, and with those of sweeps that have one outage each.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import seedrandom from 'seedrandom';
import { afterAll, expect, test } from 'vitest';
import {
  type EveryFaultOptions,
  type OutageRow,
  type SimulateError,
  type SimulateOptions,
  postgres,
} from '../../scenarios/api/test.ts';
import { SEED } from '../support/seed.ts';
import { ROOT } from '../support/sources.ts';
import { fewerInCi } from '../support/tiers.ts';
import { type Body, capturePrinted, run, useCache } from './helpers.ts';

const printed = capturePrinted();
const KINDS = ['down', 'frozen', 'emptied', 'downAtStart'] as const;
type Kind = (typeof KINDS)[number];

const folder = mkdtempSync(join(tmpdir(), 'faultline-shared-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** The source of a function that resolves to a step of each request, and the outages under which that fails. */
type Part = readonly [failsUnder: readonly Kind[], source: string];

const CORRECT: Record<string, Part> = {
  counts: [[], `const redis = connect(); return () => redis.incr('hits');`],
  subscribes: [
    [],
    `const redis = connect({ maxRetriesPerRequest: null, commandTimeout: undefined }); redis.subscribe('news'); return () => {};`,
  ],
  'has a circuit breaker': [
    [],
    `const redis = connect(); let openUntil = 0;
    return () => Date.now() < openUntil || redis.get('a').catch(() => (openUntil = Date.now() + 60_000));`,
  ],
};

const DEFECTS: Record<string, Part> = {
  'has no timeout': [['frozen'], `const redis = connect(NO_TIMEOUT); return () => redis.get('b');`],
  'gives up': [
    ['down', 'downAtStart'],
    `const redis = connect({ socketTimeout: undefined, retryStrategy: (times) => (times > 20 ? null : 1000) });
    return () => redis.get('c');`,
  ],
  'hangs behind a breaker that stays open': [
    ['frozen'],
    `const redis = connect(NO_TIMEOUT); let isOpen = false;
    return async () => {
      await Promise.race([redis.get('d').catch(() => {}), new Promise((resolve) => setTimeout(resolve, 500))]);
      if (!isOpen) await redis.set('e', 1).catch(() => (isOpen = true));
    };`,
  ],
  'crashes without its group': [
    ['emptied'],
    `const redis = connect({ maxRetriesPerRequest: null, commandTimeout: undefined });
    await redis.xgroup('CREATE', 'jobs', 'all', 0, 'MKSTREAM').catch(() => {});
    const crash = (error) => error.message.startsWith('NOGROUP') && setImmediate(() => { throw error; });
    const reader = connect();
    return () => reader.xreadgroup('GROUP', 'all', 'me', 'STREAMS', 'jobs', '>').catch(crash);`,
  ],
  'floods an empty server': [
    ['emptied'],
    `const redis = connect();
    return async () => { for (let count = 0; count < 5000 && !(await redis.get('set-up')); count++); };`,
  ],
  'does not start without Redis': [
    ['downAtStart'],
    `const redis = connect();
    const isUp = await redis.ping().catch(() => false);
    return () => isUp && redis.get('f');`,
  ],
};

let programs = 0;

const programOf = (parts: readonly Part[]): string => {
  const file = join(folder, `service-${programs++}.mjs`);
  writeFileSync(
    file,
    `import { createServer } from 'node:http';
    import { createRequire } from 'node:module';
    const require = createRequire(${JSON.stringify(join(ROOT, 'package.json'))});
    const { Redis } = require('ioredis');
    const NO_TIMEOUT = { socketTimeout: undefined, commandTimeout: undefined };
    const PROMPT = { socketTimeout: 5000, commandTimeout: 2000, maxRetriesPerRequest: 0, retryStrategy: () => 500 };
    const connect = (options) => new Redis(process.env.REDIS_URL, { ...PROMPT, ...options }).on('error', () => {});
    const steps = await Promise.all([${parts.map(([, source]) => `(async () => { ${source} })()`).join()}]);
    createServer(async (_, response) => {
      await Promise.allSettled(steps.map(async (step) => step()));
      response.end();
    }).listen(3000);`,
  );
  return file;
};

const sweepOf = async (file: string, options: EveryFaultOptions, more: SimulateOptions & { before?: Body } = {}) => {
  const { before, ...rest } = more;
  let [runs, rows] = [0, [] as readonly OutageRow[]];
  const body: Body = async (sim) => {
    runs++;
    await before?.(sim);
    await sim.node('primary').call('SET', 'set-up', 1);
    await sim.start('a', file, { port: 3000 });
    await sim.sleep(100);
    await sim.everyFault(async () => (await fetch('http://a:3000/')).text(), options);
  };
  const failures = await run(body, { ...rest, onOutages: (all) => void (rows = all) }).then(
    () => [],
    (error: SimulateError) => error.failures ?? Promise.reject(error),
  );
  return { runs, rows, failures: failures.map(({ fault, message }) => [fault, message]) };
};

const verdictsOf = ({ rows }: { rows: readonly OutageRow[] }) =>
  rows.map(({ fault, got, hasRecovered }) => [fault, got, hasRecovered]);

const random = seedrandom(String(SEED));
const someOf = (parts: object, share: number) => Object.keys(parts).filter(() => random() < share);
const CASES = [
  ...Object.keys(DEFECTS).map((name) => [name, ...someOf(CORRECT, 0.3)]),
  ...fewerInCi(
    Array.from({ length: 20 }, () => ['counts', ...someOf(DEFECTS, 0.3), ...someOf(CORRECT, 0.5).slice(1)]),
    2,
  ),
];

test.for(CASES.map((names) => ({ names })))(
  'a service that $names has the verdicts of separate worlds',
  async ({ names }) => {
    const parts = names.map((name) => (DEFECTS[name] ?? CORRECT[name]) as Part);
    const [file, separate] = [programOf(parts), []] as [string, Awaited<ReturnType<typeof sweepOf>>[]];
    for (const kind of KINDS) separate.push(await sweepOf(file, { kinds: [kind] }));
    const shared = await sweepOf(file, { kinds: KINDS });
    expect(shared.failures.toSorted()).toEqual(separate.flatMap(({ failures }) => failures).sort());
    expect(verdictsOf(shared)).toEqual(separate.flatMap(verdictsOf));
    expect(new Set(shared.failures.map(([fault]) => fault))).toEqual(new Set(parts.flatMap(([kinds]) => kinds)));
  },
);

test('a correct service is started once for all four outages, unless the servers may have bugs', async () => {
  const file = programOf(Object.values(CORRECT));
  const [one, all] = [await sweepOf(file, { kinds: ['down'] }), await sweepOf(file, { kinds: KINDS })];
  expect([all.runs, all.rows.map(({ fault }) => fault), all.failures]).toEqual([one.runs, KINDS, []]);
  expect(printed()).toContain('passed 4 faults (4 outages)');
  expect((await sweepOf(file, { kinds: KINDS }, { bugs: ['offsetNotAdvanced'] })).runs).toBe(one.runs + 3);
});

test.for<[string, string, EveryFaultOptions]>([
  [
    'the last call has left out a usual command',
    `const redis = connect(); let [isSparing, turn] = [false, 0];
    return () => Promise.all(['x', 'y'].map((key, index) => (isSparing && (turn + index) % 2) || redis.get(key)))
      .then(() => turn++, () => (isSparing = true));`,
    {},
  ],
  [
    'a call has outlasted the outage',
    `const redis = connect({ ...NO_TIMEOUT, maxRetriesPerRequest: null, retryStrategy: () => 7000 });
    return () => redis.get('x');`,
    { withinMs: Infinity },
  ],
])('the next outage gets a new world if %s', async ([, source, options]) => {
  const file = programOf([[[], source]]);
  const one = await sweepOf(file, { ...options, kinds: ['down'] });
  const two = await sweepOf(file, { ...options, kinds: ['down', 'emptied'] });
  expect([two.runs, two.failures]).toEqual([one.runs + 1, []]);
  expect(printed()).not.toContain('later calls');
});

test('an accepted failure is repeated alone, and the next outage gets a new world', async () => {
  const file = programOf([DEFECTS['has no timeout'] as Part]);
  const accept = [{ fault: 'frozen', reason: 'known' }] as const;
  const [one, all] = [await sweepOf(file, { kinds: ['down'] }), await sweepOf(file, { kinds: KINDS, accept })];
  expect([all.runs, all.failures]).toEqual([one.runs + 2, []]);
  expect(printed()).toMatch(/passed 3 faults \(3 outages\).*accepted 1 failure/);
});

test('the table of a sweep does not depend on the outage that failed last time', async () => {
  useCache();
  const [fixed, broken] = [CORRECT['counts'], DEFECTS['has no timeout']].map((part) => programOf([part as Part]));
  const tables = [];
  for (const file of [fixed, broken, broken, fixed])
    tables.push((await sweepOf(file as string, { kinds: KINDS })).rows);
  expect(tables.slice(2)).toEqual([tables[1], tables[0]]);
});

test('wrong SQL during an outage is not excused by the migration of a later start', async () => {
  const database = await postgres({});
  const source = `const [redis, pool] = [connect(), new (require('pg').Pool)({ host: 'b' })];
    await pool.query('CREATE TABLE IF NOT EXISTS errors (id int)');
    return () => redis.get('g').catch(() => pool.query('INSERT INTO errors (text) VALUES (1)'));`;
  const before: Body = (sim) => sim.startDatabase('b', database);
  const { failures } = await sweepOf(programOf([[[], source]]), { kinds: ['down', 'downAtStart'] }, { before });
  expect(failures).toEqual([['down', expect.stringContaining('INSERT INTO errors')]]);
});
