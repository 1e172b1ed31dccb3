/** Tests that no secret reaches the error or the recording of a test, with generated secrets and ways to reveal them. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { Redis } from 'ioredis';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import type { SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { HARMLESS_VALUES, TOKEN_FORMS } from '../support/variableValues.ts';
import { ignore } from './clients.ts';
import { type Body, failureOf, run } from './helpers.ts';

const root = mkdtempSync(join(tmpdir(), 'faultline-script-secrets-'));
afterAll(() => rmSync(root, { recursive: true }));
const before = new Set(Object.keys(process.env));
afterEach(() => {
  vi.unstubAllEnvs();
  for (const name of Object.keys(process.env)) if (!before.has(name)) delete process.env[name];
});

const random = new RandomStreams(SEED).named('secrets of scripts');
const io = (sim: Simulation) => new Redis(sim.url).on('error', ignore);
const token = () => random.pick(Object.values(TOKEN_FORMS))(random);

/** Returns all that a failing test prints and saves. */
const outputsOf = async (body: Body, options: SimulateOptions = {}) => {
  const saveTo = mkdtempSync(join(root, 'saved-'));
  const error = await failureOf(body, { ...options, saveTo });
  const files = readdirSync(saveTo).map((name) => join(saveTo, name));
  const saved = files.map((file) => readFileSync(file, 'utf8'));
  return { error, files, saved, text: [error.message, inspect(error, { depth: 9 }), ...saved].join('\n') };
};

/** Any ten characters in a row count, because outputs shorten values. */
const expectHidden = (text: string, secret: string) => {
  const parts = Array.from({ length: Math.max(1, secret.length - 9) }, (_, at) => secret.slice(at, at + 10));
  expect(parts.filter((part) => text.includes(part))).toEqual([]);
};

const program = (code: string) => {
  const file = join(mkdtempSync(join(root, 'program-')), 'main.mjs');
  writeFileSync(file, code);
  return file;
};

type Use = (sim: Simulation, secret: string) => Promise<unknown>;

const USES: Readonly<Record<string, Use>> = {
  'a value': (sim, secret) => io(sim).set('config', secret),
  'a key': (sim, secret) => io(sim).incr(`user:${secret}`),
  JSON: (sim, secret) => io(sim).rpush('jobs', JSON.stringify({ note: 'x'.repeat(20), secret })),
  'a transaction': (sim, secret) => io(sim).multi().hset('h', 'f', secret).hgetall('h').exec(),
  'an assertion': async (sim, secret) => assert.deepEqual({ is: await io(sim).echo(secret) }, { is: 'other' }),
  'a cause': async (_, secret) => assert.fail(new Error('wrapped', { cause: new Error(`bad key ${secret}`) })),
};

/** Each puts the secret into a variable at another time. */
const TIMES: Readonly<Record<string, (name: string, secret: string, use: Use) => Body>> = {
  'before the test': (name, secret, use) => (vi.stubEnv(name, secret), (sim) => use(sim, secret)),
  'before its use': (name, secret, use) => (sim) => use(sim, (process.env[name] = secret)),
  'after its use': (name, secret, use) => (sim) => use(sim, secret).finally(() => (process.env[name] = secret)),
  'through an earlier reference': (name, secret, use) => {
    const { env } = process;
    return (sim) => use(sim, (env[name] = secret));
  },
  'for a moment': (name, secret, use) => (sim) =>
    use(sim, (process.env[name] = secret)).finally(() => delete process.env[name]),
  'by a program': (name, secret, use) => {
    const file = program(`process.env.${name} = ${JSON.stringify(secret)};`);
    return (sim) => use(sim, secret).finally(() => sim.start('a', file));
  },
  'in the options of a program': (name, secret, use) => {
    const file = program('');
    return (sim) => use(sim, secret).finally(() => sim.start('a', file, { env: { [name]: secret } }));
  },
};

const cases = Array.from({ length: fewerInCi(210, 21) }, (_, index) => {
  const [time = '', use] = [Object.keys(TIMES)[index % Object.keys(TIMES).length], random.pick(Object.keys(USES))];
  const [name, secret] = random.pick([
    ['API_TOKEN', token()],
    ['GH_PAT', token()],
    ['SIGNING', token()],
    ['SMTP_PASSWORD', random.pick(['Marigoldtea', 'marigoldtea', 'hunter2'])],
  ] as const);
  return { time, use, name, secret };
});

test.for(cases)('$name, set $time, is hidden in $use', async ({ time, use, name, secret }) => {
  const body = TIMES[time]?.(name, secret, USES[use] as Use);
  const { text, files, error } = await outputsOf(async (sim) => {
    await body?.(sim);
    throw new Error('an unrelated failure');
  });
  expectHidden(text, secret);
  expect(error.message).not.toMatch(/outlives|differ/);
  expect(files).toHaveLength(1);
});

test.for([
  'console.log(secret); process.env.STRIPE = secret;',
  'process.env = { ...process.env, STRIPE: secret }; console.log(secret);',
  'Object.assign(process.env, { STRIPE: secret }); console.log(process.env); delete process.env.STRIPE;',
])('the output of a program that crashes is redacted: %s', async (code) => {
  const secret = token();
  const file = program(`const secret = ${JSON.stringify(secret)};\n${code}\nthrow new Error('crash');`);
  const { text } = await outputsOf((sim) => sim.start('a', file));
  expect(text).toContain('[redacted]');
  expectHidden(text, secret);
});

test('a sweep hits a key that contains a secret, and hides it in all its outputs', async () => {
  const secret = TOKEN_FORMS.prefixed(random);
  const { text, error } = await outputsOf(async (sim) => {
    const redis = io(sim);
    await sim.everyFault(() => redis.incr(`calls-${secret}`), { kinds: ['replyLost'] });
    process.env['GH_PAT'] = secret;
    expect(await redis.get(`calls-${secret}`)).toBe('1');
  });
  expect(error.message).toContain('passes without a fault, but fails with this fault');
  expectHidden(text, secret);
});

test('the password of a stored URL is hidden, the body reads it back, and the recording replays', async () => {
  const secret = TOKEN_FORMS.hex(random);
  const value = JSON.stringify({ url: ['postgres://app', `${secret}@db/shop`].join(':'), mail: 'a@example.org' });
  const other = JSON.stringify({ url: 'http://web:8080', mail: 'a@example.org' });
  const { text, error, files, saved } = await outputsOf(async (sim) => {
    const redis = io(sim);
    await redis.mset('config', value, 'other', other);
    expect([await redis.get('config'), await redis.strlen('other')]).toEqual([value, other.length]);
    throw new Error('an unrelated failure');
  });
  expect(error.message).toContain('an unrelated failure');
  expectHidden(text, secret);
  const { out } = await faultlineAt({ cwd: root }, 'replay', files[0] ?? '', '--json');
  expect(JSON.parse(out).traceHash).toBe(JSON.parse(saved[0] ?? '').traceHash);
});

test('a pattern finds the keys that contain a secret', async () => {
  const secret = TOKEN_FORMS.hex(random);
  vi.stubEnv('API_TOKEN', secret);
  await run(async (sim) => {
    const [redis, listener] = [io(sim), io(sim)];
    await redis.set(`${secret}:1`, 1);
    expect(await redis.keys(`${secret}:*`)).toEqual([`${secret}:1`]);
    expect((await redis.scan(0, 'MATCH', `${secret}:*`))[1]).toEqual([`${secret}:1`]);
    await listener.psubscribe(`${secret}:*`);
    const message = new Promise((resolve) => listener.on('pmessage', (...args) => resolve(args)));
    await redis.publish(`${secret}:1`, 'x');
    expect(await message).toEqual([`${secret}:*`, `${secret}:1`, 'x']);
  });
});

test('a test that passes runs once, and the server gets the true value of a variable that only looks secret', async () => {
  const [prefix, { env }] = [TOKEN_FORMS.hex(random), process];
  let runs = 0;
  vi.stubEnv('QUEUE_PREFIX', prefix);
  await run(async (sim) => {
    runs++;
    expect(await io(sim).append('k', prefix)).toBe(prefix.length);
  });
  expect(runs).toBe(1);
  expect(process.env).toBe(env);
});

test('a failure that does not repeat with a placeholder stays, and is not saved', async () => {
  const secret = TOKEN_FORMS.hex(random);
  vi.stubEnv('SIGNING', secret);
  const { text, error, files } = await outputsOf(async (sim) => {
    assert.notEqual(await io(sim).append('k', secret), secret.length, 'stored whole');
  });
  expect(error.message).toMatch(/^stored whole\n\nNo recording is saved/);
  expect(files).toEqual([]);
  expectHidden(text, secret);
});

test('neither the recording nor its hash depends on unrelated variables', async () => {
  const body: Body = async (sim) => {
    const redis = io(sim);
    await redis.rpush('values', ...HARMLESS_VALUES, 'x'.repeat(300_000));
    // Each chunk of a long reply makes the client send a command.
    const other = io(sim);
    redis.stream.on('data', () => void other.incr('chunks'));
    await redis.lrange('values', 0, -1);
    throw new Error('an unrelated failure');
  };
  for (const name of Object.keys(process.env)) if (!/^(?:VITEST|NODE|TMP)/.test(name)) vi.stubEnv(name, undefined);
  const { saved } = await outputsOf(body);
  for (const [index, value] of HARMLESS_VALUES.entries()) vi.stubEnv(`SETTING_${index}`, value);
  for (const name of ['API_TOKEN', 'GH_PAT']) vi.stubEnv(name, token());
  vi.stubEnv('POSTGRES_PASSWORD', 'postgres');
  vi.stubEnv('SSH_KEY', '/home/runner/.ssh/id_ed25519');
  const again = await outputsOf(body);
  expect(JSON.parse(again.saved[0] ?? '').traceHash).toBe(JSON.parse(saved[0] ?? '').traceHash);
  expect(again.saved[0]?.includes('redacted')).toBe(false);
  // In free text, only the word that is also a password is hidden.
  expect(again.error.message.match(/\S+ \[redacted\]/g)).toEqual(['production [redacted]']);
});

test('a client uses the secret name of a renamed command, which no output has', async () => {
  const name = `Drop${TOKEN_FORMS.hex(random)}`;
  const deployment = join(root, 'compose.yaml');
  const command = `redis-server --rename-command FLUSHALL ${name} --rename-command DBSIZE Howbig`;
  writeFileSync(deployment, `services:\n  redis: { image: 'redis:7.4', command: ${command} }\n`);
  const body: Body = async (sim) => {
    const redis = io(sim);
    await redis.set('k', 1);
    expect(await redis.eval(`return redis.call('HOWBIG')`, 0)).toBe(1);
    expect([await redis.call(name.toUpperCase()), await redis.call('howbig')]).toEqual(['OK', 0]);
    throw new Error('an unrelated failure');
  };
  const { text, error } = await outputsOf(body, { deployment });
  expect(error.message).toContain('an unrelated failure');
  expectHidden(text.toLowerCase(), name.toLowerCase());
});
