/** Tests the parts of the CLI that need no simulation: flags, campaign shards, text formatting and file reading. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as fc from 'fast-check';
import { ConfigError, ScenarioError } from '../../../../engine/core/errors.ts';
import { campaignSeeds } from '../../../../scenarios/cli/run/campaign.ts';
import { readTextFile, readerIn } from '../../../../scenarios/node/io/files.ts';
import { parseRunFlags, parseSeed } from '../../../../scenarios/cli/options/options.ts';
import { grouped, table, wrap } from '../../../../scenarios/node/io/tables.ts';
import type { Style } from '../../../../scenarios/node/io/tables.ts';
import pico from 'picocolors';

const style: Style = { colours: pico.createColors(false), width: 60 };

describe('flags', () => {
  test.each(['0', '7', '9007199254740991'])('parseSeed accepts %s', (text) =>
    expect(parseSeed(text)).toBe(Number(text)),
  );
  test.each(['', '-1', '1.5', '0x10', '9007199254740992', '1e3', ' 1', '99999999999999999999'])(
    'parseSeed rejects %j',
    (text) => {
      expect(() => parseSeed(text)).toThrow(ConfigError);
    },
  );
  test.each([
    { seeds: '2', html: 'x' },
    { shard: '1/2' },
    { workers: '2' },
    { seeds: '0' },
    { seeds: '2', shard: '3/2' },
    { seeds: '2', shard: '0/2' },
    { seeds: '2', trace: 'x' },
    { seeds: '2', save: 'x' },
    { seeds: '2', seed: '9007199254740990' },
    { seeds: '2', workers: '0' },
  ])('parseRunFlags rejects %j', (flags) => expect(() => parseRunFlags(flags)).toThrow(ConfigError));
});

describe('campaigns', () => {
  test('splitting a range of seeds with --shard assigns each seed to exactly one part', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 50 }), fc.integer({ min: 1, max: 7 }), (seeds, count) => {
        const shares = Array.from({ length: count }, (_, index) =>
          campaignSeeds(10, seeds, { index: index + 1, count }),
        ).flat();
        expect(shares.sort((left, right) => left - right)).toEqual(
          Array.from({ length: seeds }, (_, index) => index + 10),
        );
      }),
    );
  });
});

describe('text and table formatting', () => {
  test('numbers are formatted with thousands separators', () => {
    expect([0, 999, 1000, 1234567].map(grouped)).toEqual(['0', '999', '1,000', '1,234,567']);
  });

  test('a table fits the terminal width without dropping any text', () => {
    const text = 'a long text that will certainly not fit into what is left of the line';
    const drawn = table(style, ['one', 'two'], [['short', text]]);
    for (const line of drawn.split('\n')) expect(line.length).toBeLessThanOrEqual(style.width);
    for (const word of text.split(' ')) expect(drawn).toContain(word);
  });

  test('wrap breaks text at spaces to fit the terminal width', () => {
    const wrapped = wrap(style, 'word '.repeat(40).trim(), 2);
    for (const line of wrapped.split('\n')) expect(line.length).toBeLessThanOrEqual(style.width);
  });
});

describe('files', () => {
  let directory = '';
  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
  });
  afterAll(() => rmSync(directory, { recursive: true }));

  test('reading a missing file, a directory or a path with no base directory gives a clear error', () => {
    expect(() => readTextFile(join(directory, 'missing'))).toThrow(ScenarioError);
    expect(() => readTextFile(directory)).toThrow(/not a file$/);
    expect(() => readerIn(null)('../package.json')).toThrow(/without a directory$/);
  });

  test('a scenario reads files below its directory, and none above', () => {
    expect(readerIn('scenarios')('seeds/sentinel.compose.yaml')).toContain('services:');
    expect(() => readerIn('scenarios')('seeds/../../package.json')).toThrow(/own directory/);
  });
});
