import { deflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { GENERATOR_VERSION } from '../../../../sim/fault/random/generatorVersion.ts';
import {
  FILTER_NAMES_MAX,
  LINK_FORKS_MAX,
  PACKED_LENGTH_MAX,
  type RunLink,
  UNPACKED_LENGTH_MAX,
  addressOf,
  bareAddress,
  pack,
  parseLink,
  unpack,
} from '../../../../viz/app/link.ts';
import { saveRun, savedRunText } from '../../../../scenarios/index.ts';
import { type ResolvedScenario, noOtherFiles } from '../../../../sim/index.ts';
import { readSource } from '../../../../viz/model/files/source.ts';

const BASE = 'http://page/index.html?lang=ko&scenario=old&row=3#forks=old';
const NAMED: RunLink = {
  source: { scenario: 'sentinel/primary-killed' },
  seed: 7,
  rules: { timers: 'spread', overlaps: 'independent', generator: 1 },
  forks: [],
  shown: 0,
  traceHash: 'f83875c3112de49f',
  view: null,
};
const FILTER = {
  hiddenFamilies: new Set(['reply', 'bus'] as const),
  hiddenWords: new Set(['', 'SENTINEL ckquorum']),
  hiddenNodes: new Set(['redis-replica-1']),
};
const FORKED: RunLink = {
  ...NAMED,
  shown: 2,
  view: {
    isFull: true,
    evidence: 'loss-3',
    action: 4,
    compared: [0, 2],
    mode: 'warped',
    from: -5,
    to: 1_000_000,
    now: 20,
    row: 0,
    slot: 866,
    filter: FILTER,
  },
  forks: [
    { parent: 0, change: { kind: 'plan', entries: [{ when: { atMicros: 12 }, do: 'kill', target: 'redis-main' }] } },
    { parent: 1, change: { kind: 'setting', process: 'data', directive: 'appendfsync', value: 'always' } },
  ],
};

describe('links', () => {
  test.each([
    ['a named run', NAMED],
    ['forks and a view', FORKED],
    [
      'an embedded run',
      { ...FORKED, rules: undefined, source: { run: '{"faultline":1,"ü":"𝄞"}', name: '실패 #1.json' } },
    ],
  ])('a link with %s survives a round trip through its URL', async (_name, link) => {
    const address = await addressOf(link, BASE);
    expect(await parseLink(address)).toEqual(link);
    const { searchParams, hash } = new URL(address);
    expect(searchParams.get('lang')).toBe('ko');
    // Long data belongs in the URL fragment, which is never sent to a server.
    expect(new URL(address).search.length).toBeLessThan(300);
    expect(hash.includes('forks=')).toBe(link.forks.length > 0);
  });

  test('a URL that names no run yields no link', async () => {
    expect(bareAddress(BASE)).toBe('http://page/index.html?lang=ko');
    expect(await parseLink('http://page/?lang=ko')).toBeNull();
  });

  test('a truncated link is rejected, and a link whose # was percent-encoded is accepted', async () => {
    const source = { run: '{"faultline":1}' };
    const whole = await addressOf(
      { source, seed: 3, forks: [], shown: 0, traceHash: 'ab', view: null },
      'https://a.example/',
    );
    expect(await parseLink(whole.replace('#', '%23'))).toMatchObject({ source, seed: 3, traceHash: 'ab' });
    for (const cut of [whole.replace(/#.*/, ''), 'https://a.example/?scenario=a/b&seed=1&shown=1'])
      await expect(parseLink(cut)).rejects.toThrow('the link is truncated');
  });

  test('unpack restores any text that pack has compressed', () =>
    fc.assert(
      fc.property(fc.string({ unit: 'binary' }), async (text) => {
        expect(await unpack(await pack(text))).toBe(text);
      }),
      { numRuns: 30 },
    ));

  test('unpack rejects input that is too long or that expands beyond the limit', async () => {
    const long = ' '.repeat(UNPACKED_LENGTH_MAX + 1);
    await expect(pack(long)).rejects.toThrow('too large for a link');
    const packed = deflateRawSync(long).toString('base64url');
    expect(packed.length).toBeLessThan(10_000);
    await expect(unpack(packed)).rejects.toThrow(`exceeds ${UNPACKED_LENGTH_MAX}`);
    await expect(unpack('A'.repeat(PACKED_LENGTH_MAX + 1))).rejects.toThrow('too long');
  });

  test('pack rejects text that is too large for a link', async () => {
    // Pseudo-random characters from a multiplicative generator, which compress poorly.
    let state = 1;
    const noise = Array.from({ length: 200_000 }, () => {
      state = Math.imul(state, 48_271) % 0x7fffffff;
      return String.fromCharCode(32 + ((state >>> 8) % 90));
    }).join('');
    await expect(pack(noise).then(() => 'packed')).rejects.toThrow('too large for a link');
  });

  const forked = async (forks: unknown): Promise<string> =>
    `http://page/?scenario=a/b&seed=1#forks=${await pack(JSON.stringify(forks))}`;

  test.each([
    ['an invalid seed', () => 'http://page/?scenario=a/b&seed=1e9', 'seed must be an integer'],
    ['an invalid scenario name', () => 'http://page/?scenario=<b>', 'has an invalid scenario name'],
    ['an invalid hash', () => 'http://page/?scenario=a/b&hash=xyz', 'an invalid hash'],
    [
      'a filter with too many names',
      () => `http://page/?scenario=a/b&from=0&to=9${'&hideWord=a'.repeat(FILTER_NAMES_MAX + 1)}`,
      'hideWord must be at most',
    ],
    [
      'a filter with an overlong name',
      () => `http://page/?scenario=a/b&from=0&to=9&hideNode=${'a'.repeat(200)}`,
      'hideNode must be at most',
    ],
    [
      'an out-of-range slot',
      () => 'http://page/?scenario=a/b&from=0&to=9&slot=16384',
      'slot must be an integer from 0 to 16383',
    ],
    ['an empty time range', () => 'http://page/?scenario=a/b&from=5&to=5', "'to' must be after 'from'"],
    ['a selected run that is not in the link', () => 'http://page/?scenario=a/b&shown=1', 'the link is truncated'],
    ['corrupt run data', () => 'http://page/#run=AAAA', 'the link is corrupt'],
    ['invalid characters in the run data', () => 'http://page/#run=%3Cscript%3E', 'the link is corrupt'],
    [
      'too many forks',
      () => forked(Array.from({ length: LINK_FORKS_MAX + 1 }, () => FORKED.forks[0])),
      `at most ${LINK_FORKS_MAX} forks`,
    ],
    [
      'a fork without a parent',
      () => forked([{ parent: 1, change: FORKED.forks[0]?.change }]),
      'fork 1 must come after its parent',
    ],
    [
      'a fork of an unknown kind',
      () => forked([{ parent: 0, change: { kind: 'eval' } }]),
      'must be a plan or a setting',
    ],
    ['forks that are not a list', () => forked({ length: 1 }), 'at most'],
    ['a null fork', () => forked([null]), 'fork 1 must come after its parent'],
  ])('an invalid link is rejected with a clear message: %s', async (_name, address, message) => {
    await expect(parseLink(await address())).rejects.toThrow(message);
  });
});

test('the link to a deployment file that was opened has no password', async () => {
  const { scenario } = readSource('requirepass marker-4711\n', 'redis.conf', 1, noOtherFiles);
  const link = await parseLink(
    await addressOf({ ...NAMED, source: { run: savedRunText(saveRun(scenario as ResolvedScenario, 1, '')) } }, BASE),
  );
  expect(JSON.stringify(link)).toContain('redacted-1');
  expect(JSON.stringify(link)).not.toContain('marker-4711');
});

test('a link records the generator version, and a link with a newer version is rejected', async () => {
  const old = 'https://example.com/?scenario=cluster/random&seed=7';
  const link = (await parseLink(old)) ?? expect.fail('no link');
  const rules = link.rules ?? expect.unreachable();
  expect(rules.generator).toBe(1);
  expect(await parseLink(await addressOf({ ...link, rules: { ...rules, generator: 2 } }, old))).toMatchObject({
    rules: { generator: 2 },
  });
  await expect(parseLink(`${old}&generator=${GENERATOR_VERSION + 1}`)).rejects.toThrow(/generator/);
});
