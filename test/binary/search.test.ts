/** Tests early endings and shards of `explore --binary`. `test/realtime/sharedBinaries.test.ts` covers `--queue`. */
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import { failureClasses } from '../../sim/search/explore/failureClass.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { faultline, faultlineJson } from '../support/inProcess.ts';
import { requireTool } from '../support/requireTool.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

const binary = 'redis-server';
const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

const written = (name: string, text: string): string => {
  writeFileSync(join(directory, name), text);
  return join(directory, name);
};

const pauses = {
  ...resolvedScenario('replication/chaos'),
  plan: { generate: 'chaos', kinds: ['pause'] },
  durationMs: 15_000,
  settlingMs: 30_000,
};

const early = (): void => {
  const seeds = ['sentinel/chaos', 'cluster/chaos'].flatMap((name) =>
    Array.from({ length: 20 }, (_, index) => [name, index + 1] as const),
  );
  // With seed 12, a fault affects a sentinel less than 40 s before the run ends early.
  test.each([['sentinel/chaos', 12] as const, ...fewerInCi(seeds, 1)])(
    'ending %s early with seed %i gives the same verdicts as the full run',
    (name, seed) => {
      const resultOf = (report: RunReport) => ({
        failures: failureClasses(report),
        verdicts: report.verdicts.map((one) => `${one.name} ${one.verdict}`),
        lost: report.ledger.lost,
      });
      const [short, full] = [true, false].map((endsEarly) => resultOf(runScenario(name, seed, { binary, endsEarly })));
      expect(short).toEqual(full);
    },
  );

  const search = async (name: string, scenario: object, ...more: string[]) => {
    const out = join(directory, name);
    const target = written(`${name}.json`, JSON.stringify(scenario));
    const flags = ['--seeds', '1', '--no-shrink', '--workers', '1', '--binary', binary, '--out', out, '--json'];
    const { virtualMs } = await faultlineJson('explore', target, ...flags, ...more);
    const files = readdirSync(out).filter((one) => one.endsWith('.json'));
    return { virtualMs, files: files.map((one) => join(out, one)) };
  };

  test('a passing run ends early and can be replayed', async () => {
    const { virtualMs, files } = await search('passes', pauses, '--objective', 'rare');
    expect(virtualMs).toBeLessThan(30_000);
    expect((await faultline('replay', files[0] ?? '', '--binary', binary)).status).toBe(0);
  });

  test('a failing run is saved at its full length and replays with the same failure', async () => {
    const { files } = await search('fails', { ...pauses, expects: { verdicts: { convergence: 'violated' } } });
    const failure = files.find((one) => 'failure' in JSON.parse(readFileSync(one, 'utf8'))) ?? '';
    expect((await faultlineJson('replay', failure, '--binary', binary, '--json'))['replayed']).toEqual({
      hashAsSaved: true,
      failsAsSaved: true,
    });
  });

  test('a run does not end early if --property is given', { tags: 'nightly' }, async () => {
    const property = written('full.mjs', 'export const property = () => true;');
    expect((await search('property', pauses, '--property', property)).virtualMs).toBeGreaterThan(45_000);
  });
};

const shards = (): void => {
  const other = serverOf('redis-7.4');
  const shard = async (part: string, ...binaries: string[]): Promise<string> => {
    const target = written('pauses.json', JSON.stringify(pauses));
    const flags = ['--seeds', '2', '--shard', part, '--workers', '1', '--out', directory, '--json'];
    const { out } = await faultline('explore', target, ...flags, ...binaries.flatMap((one) => ['--binary', one]));
    return written(`shard-${readdirSync(directory).length}.json`, out);
  };
  const merge = (...words: string[]) => faultline('merge', ...words, '--out', directory, '--quiet');

  test('merge rejects partial search reports unless they and the merge command use the same --binary', async () => {
    const [first, second, third] = [await shard('1/2', binary), await shard('2/2', binary), await shard('2/2', other)];
    expect(await merge(first, second, '--binary', binary)).toMatchObject({
      status: 0,
      out: expect.stringContaining('2 runs'),
    });
    expect(await merge(first, third, '--binary', binary)).toMatchObject({
      status: 2,
      errors: expect.stringMatching(
        /created with --binary \S+7\.4\S+ \(SHA-256 \w+\), but \S+ with --binary \S+ \(SHA/,
      ),
    });
    expect((await merge(first, second, '--binary', other)).errors).toMatch(/but this command has --binary \S+7\.4/);
    expect((await merge(first, second)).errors).toMatch(/but this command has no --binary/);
  });

  test('merge rejects partial search reports whose --binary flags name different servers', async () => {
    const [first, second] = [
      await shard('1/2', `redis-main=${binary}`),
      await shard('2/2', `redis-replica-1=${binary}`),
    ];
    expect((await merge(first, second, '--binary', `redis-main=${binary}`)).errors).toMatch(
      /redis-replica-1=.*, but .*'redis-main=/,
    );
  });
};

requireTool('gcc', () =>
  requireVersions(() => {
    describe('runs that end early', early);
    describe('shards of a search with --binary', shards);
  }),
);
