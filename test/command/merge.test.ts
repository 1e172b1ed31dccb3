/**
 * Tests `faultline merge`. Merging the reports of shards must give exactly the output of an unsharded search.
 *
 * @module-tag nightly
 */
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ExploreReport } from '../../scenarios/cli/documents/exploreDocument.ts';
import { mergeCommand } from '../../scenarios/cli/explore/mergeCommand.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { type CliResult } from '../support/programs.ts';

/** A two-second scenario whose plan is generated from the seed, so that plans differ in size. */
const small = {
  ...resolvedScenario('replication/chaos'),
  name: 'test/small',
  durationMs: 1500,
  settlingMs: 500,
  expects: {
    verdicts: Object.fromEntries(
      ['service-restored', 'clients-served', 'convergence', 'equal-offset-equal-data'].map((name) => [name, 'any']),
    ),
  },
};

/**
 * A custom property with two hard cases for `merge`. The second failure class overall is only the fourteenth in shard 1
 * of 3, which has its smallest run but does not shrink it. And a `sometimes` assertion is true in one shard only.
 */
const OWN = `export const property = ({ seed }, { sometimes }) => {
  sometimes('seed eight', seed === 8);
  sometimes('seed zero', seed === 0);
  if (seed === 2 || (seed % 3 === 1 && seed > 39)) return 'a common kind';
  return seed % 3 === 1 ? 'kind ' + 'abcdefghijklm'[(seed - 1) / 3] : null;
};
`;

let directory = '';
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-merge-'));
  writeFileSync(join(directory, 'small.json'), JSON.stringify(small));
  writeFileSync(join(directory, 'own.mjs'), OWN);
});
afterAll(() => rmSync(directory, { recursive: true }));

const faultline = (...words: readonly string[]): Promise<CliResult> => faultlineAt({ cwd: directory }, ...words);

/** Returns the files that a search has written, and deletes them. */
const takeFiles = (): Readonly<Record<string, string>> => {
  const out = join(directory, 'faultline-failures');
  const files = Object.fromEntries(readdirSync(out).map((name) => [name, readFileSync(join(out, name), 'utf8')]));
  rmSync(out, { recursive: true });
  return files;
};

const SEARCH = ['explore', 'small.json', '--seeds', '60', '--workers', '2', '--no-mutate', '--property', 'own.mjs'];

describe('merge', () => {
  let whole: CliResult;
  let files: Readonly<Record<string, string>>;
  beforeAll(async () => {
    whole = await faultline(...SEARCH, '--json', '--junit', 'whole.xml', '--github');
    files = takeFiles();
    for (const shard of [1, 2, 3])
      writeFileSync(
        join(directory, `${shard}.json`),
        (await faultline(...SEARCH, '--json', '--shard', `${shard}/3`)).out,
      );
    takeFiles();
  });

  test('merging the reports of a search split into three parts gives the same output and files as one search', async () => {
    const report = JSON.parse(whole.out) as ExploreReport;
    expect(report).toMatchObject({
      runs: 60,
      ok: false,
      neverTrue: ['seed zero'],
      sometimes: [
        { name: 'seed eight', runs: 1 },
        { name: 'seed zero', runs: 0 },
      ],
    });
    expect(report.failed.map(({ cause, shrunk }) => [cause, shrunk !== null]).slice(0, 3)).toEqual([
      ['kind a', true],
      ['a common kind', true],
      ['kind b', true],
    ]);
    expect(report.failed).toHaveLength(14);
    expect(
      (JSON.parse(readFileSync(join(directory, '1.json'), 'utf8')) as ExploreReport).shard?.shrunk.at(-1),
    ).toBeNull();
    expect(report.failed[1]?.seed).toBeGreaterThan(39);
    const merged = await faultline(
      'merge',
      '3.json',
      '1.json',
      '2.json',
      '--property',
      'own.mjs',
      '--json',
      '--junit',
      'merged.xml',
      '--github',
    );
    expect(merged.out).toBe(whole.out);
    expect(merged).toEqual(whole);
    expect(takeFiles()).toEqual(files);
    expect(readFileSync(join(directory, 'merged.xml'), 'utf8')).toBe(
      readFileSync(join(directory, 'whole.xml'), 'utf8'),
    );
  });

  test(
    'merging partial search reports prints the same text as one search, even if a report is UTF-16',
    { tags: 'nightly' },
    async () => {
      const bytes = readFileSync(join(directory, '2.json'), 'utf8');
      writeFileSync(
        join(directory, 'powershell.json'),
        Buffer.from(`\uFEFF${bytes.replaceAll('\n', '\r\n')}`, 'utf16le'),
      );
      const [alone, merged] = [
        await faultline(...SEARCH),
        await faultline('merge', '1.json', 'powershell.json', '3.json', '--property', 'own.mjs'),
      ];
      expect(merged.out).toBe(alone.out.replace(/; 60 runs in .*\n$/, '\n'));
      expect(merged.status).toBe(1);
      expect((await faultline('merge', '1.json', '2.json', '3.json', '--property', 'own.mjs', '--quiet')).out).toBe(
        (await faultline(...SEARCH, '--quiet')).out,
      );
    },
  );

  test(
    'merge adds up the run and event counts of partial searches that mutated their fault plans',
    { tags: 'nightly' },
    async () => {
      const parts = await Promise.all(
        [1, 2].map(async (shard) => {
          const { out } = await faultline(
            'explore',
            'small.json',
            '--seeds',
            '140',
            '--no-shrink',
            '--shard',
            `${shard}/2`,
            '--json',
          );
          writeFileSync(join(directory, `mutated${shard}.json`), out);
          return JSON.parse(out) as ExploreReport;
        }),
      );
      const merged = JSON.parse(
        (await faultline('merge', 'mutated1.json', 'mutated2.json', '--json')).out,
      ) as ExploreReport;
      expect(merged).toMatchObject({ runs: 140, events: parts.reduce((sum, { events }) => sum + events, 0), ok: true });
    },
  );

  test('merge combines the partial reports of run --seeds --shard into one report', { tags: 'nightly' }, async () => {
    const words = ['run', 'small.json', '--seeds', '11', '--property', 'own.mjs'];
    const untimed = ({ out, ...rest }: CliResult): CliResult => ({
      ...rest,
      out: out.replace(/"wallMs": \d+|simulated in .*/g, ''),
    });
    const names = await Promise.all(
      [1, 2].map(async (shard) => {
        writeFileSync(
          join(directory, `run${shard}.json`),
          (await faultline(...words, '--json', '--shard', `${shard}/2`)).out,
        );
        return `run${shard}.json`;
      }),
    );
    const alone = await faultline(...words, '--json');
    expect(alone.status).toBe(1);
    expect(untimed(await faultline('merge', ...names, '--json'))).toEqual(untimed(alone));
    expect(untimed(await faultline('merge', ...names))).toEqual(untimed(await faultline(...words)));
    expect(await faultline('merge', 'run1.json')).toMatchObject({
      status: 2,
      errors: 'faultline: merge: shard 2/2 is missing\n',
    });
    expect(await faultline('merge', 'run1.json', '2.json')).toMatchObject({
      status: 2,
      errors: 'faultline: 2.json: is an explore report, but run1.json is a run report\n',
    });
  });

  test('merge prints a one-line error if the reports are not the parts of the same search', async () => {
    const changed = (
      name: string,
      change: (shard: Record<string, unknown>, report: Record<string, unknown>) => void,
    ): string => {
      const report = JSON.parse(readFileSync(join(directory, '2.json'), 'utf8')) as {
        readonly shard: Record<string, unknown>;
      };
      change(report.shard, report);
      writeFileSync(join(directory, `${name}.json`), JSON.stringify(report));
      return name;
    };
    writeFileSync(join(directory, 'whole.json'), whole.out);
    writeFileSync(join(directory, 'empty.json'), '');
    writeFileSync(join(directory, 'list.json'), '[]');
    const merge = (...names: readonly string[]): Promise<number> =>
      mergeCommand(
        names.map((name) => join(directory, `${name}.json`)),
        { property: join(directory, 'own.mjs') },
      );
    await expect(merge('1', '2')).rejects.toThrow(/^merge: shard 3\/3 is missing$/);
    await expect(merge('1', '2', '3', '2')).rejects.toThrow(
      /^merge: shard 2\/3 appears twice: .*2\.json and .*2\.json$/,
    );
    await expect(merge('1', 'whole', '3')).rejects.toThrow(/whole\.json: not a shard report; /);
    await expect(merge('empty')).rejects.toThrow(/empty\.json: invalid JSON: /);
    await expect(merge('list')).rejects.toThrow(/list\.json: contains no report$/);
    await expect(
      merge(
        '1',
        changed('seeds', (shard) => (shard['seeds'] = 61)),
        '3',
      ),
    ).rejects.toThrow(/seeds\.json: has 61 seeds starting at 1, but .*1\.json has 60 starting at 1$/);
    await expect(
      merge(
        '1',
        changed('build', (shard) => (shard['build'] = '0.0.9-0')),
        '3',
      ),
    ).rejects.toThrow(/build\.json: was created by build 0\.0\.9-0, but this is build /);
    await expect(
      merge(
        '1',
        changed('search', (shard) => (shard['search'] = 'x')),
        '3',
      ),
    ).rejects.toThrow(/search\.json: comes from a different search than .*1\.json: /);
    await expect(
      merge(
        '1',
        changed('state', (shard) => (shard['state'] = {})),
        '3',
      ),
    ).rejects.toThrow(/state\.json: shard\.state\.rounds: is required and must be an integer\b/);
    await expect(
      merge(
        '1',
        changed('scenario', (_, report) => (report['scenario'] = 'other')),
        '3',
      ),
    ).rejects.toThrow(/scenario\.json: covers other, but .*1\.json covers test\/small$/);
    await expect(
      mergeCommand(
        ['1', '2', '3'].map((name) => join(directory, `${name}.json`)),
        {},
      ),
    ).rejects.toThrow(
      /1\.json was created with custom code, which is never loaded automatically; add --property own\.mjs$/,
    );
    writeFileSync(join(directory, 'other.mjs'), OWN.replace('a common kind', 'another'));
    await expect(
      mergeCommand(
        ['1', '2', '3'].map((name) => join(directory, `${name}.json`)),
        { property: join(directory, 'other.mjs') },
      ),
    ).rejects.toThrow(/differs from the code specified here$/);
    expect(await faultline('merge', '1.json')).toMatchObject({
      status: 2,
      out: '',
      errors: 'faultline: merge: shard 2/3 is missing\n',
    });
  });
});
