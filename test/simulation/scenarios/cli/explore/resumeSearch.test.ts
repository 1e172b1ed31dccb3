/**
 * Checks that `explore --resume` works after the importer has changed, but only with the original files and flags. The
 * tests simulate another importer by altering the scenario stored in the state file.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { exploreCommand } from '../../../../../scenarios/cli/explore/exploreCommand.ts';
import type { ExploreReport } from '../../../../../scenarios/cli/documents/exploreDocument.ts';
import { mergeCommand } from '../../../../../scenarios/cli/explore/mergeCommand.ts';
import { searchStarts } from '../../../../../scenarios/cli/explore/resumeSearch.ts';
import { sourcesOf } from '../../../../../scenarios/cli/explore/searchSources.ts';
import { type ExploreFlags, parseExploreFlags } from '../../../../../scenarios/cli/options/exploreOptions.ts';
import { loadInput } from '../../../../../scenarios/cli/options/inputs.ts';
import type { DeploymentFlags } from '../../../../../scenarios/cli/options/deploymentFlags.ts';
import { type SavedRun, readSavedRun, scenarios } from '../../../../../scenarios/index.ts';
import { NO_CUSTOM_MODULES } from '../../../../../scenarios/node/replay/customModules.ts';
import type { CampaignFile, SavedCampaign } from '../../../../../sim/search/explore/campaignState.ts';
import { realPasswords } from '../../../../../sim/model/secrets/placeholders.ts';
import { runScenario } from '../../../../../sim/index.ts';
import { GENERATOR_VERSION, generatorVersionOf } from '../../../../../sim/fault/random/generatorVersion.ts';

const PASSWORD = 'correct-horse-42';
const compose = (primary = PASSWORD, replica = primary): string => `services:
  primary:
    image: 'redis:\${CACHE_TAG:-7.2}'
    command: redis-server /etc/redis.conf --requirepass ${primary}
    volumes: ['./redis.conf:/etc/redis.conf']
  replica:
    image: redis:7.2
    command: redis-server --replicaof primary 6379 --requirepass ${replica} --masterauth ${primary}
`;

/** A short scenario for the tests that execute runs. */
const SHORT = {
  name: 'short',
  topology: { file: 'compose.yaml' },
  plan: [{ when: { atMs: 1000 }, do: 'pause', target: 'replica', forMs: 100 }],
  durationMs: 2000,
  settlingMs: 6000,
};

let directory = '';
const at = (name: string): string => join(directory, name);
const write = (name: string, text: string): void => writeFileSync(at(name), text);

const setUp = (): void => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-resume-'));
  write('compose.yaml', compose());
  write('redis.conf', 'appendonly yes\n');
  write('short.json', JSON.stringify(SHORT));
};
const cleanUp = (): void => {
  rmSync(directory, { recursive: true });
  vi.unstubAllEnvs();
};
beforeEach(setUp);
afterEach(cleanUp);

const printedBy = async <Result>(command: () => Promise<Result>) => {
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  try {
    const result = await command();
    const [out = '', errors = ''] = spies.map(({ mock }) => mock.calls.map(([text]) => String(text)).join(''));
    return { result, out, errors };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
};

type Flags = ExploreFlags & DeploymentFlags;

const explore = async (flags: Flags, target = at('short.json')) => {
  const usual = { resume: at('state.json'), workers: '1', shrink: false, json: true, quiet: true, out: at('out') };
  const { out, errors } = await printedBy(() => exploreCommand([target], { ...usual, ...flags }));
  return { report: JSON.parse(out) as ExploreReport, errors };
};

/** Returns the state from which the search would start, without executing any run. */
const start = async (flags: Flags = {}, target = at('compose.yaml')) => {
  const search = { ...parseExploreFlags({ resume: at('state.json'), ...flags }), own: NO_CUSTOM_MODULES };
  const { result, errors } = await printedBy(() =>
    searchStarts([loadInput(target, NO_CUSTOM_MODULES, flags)], search, flags),
  );
  return { ...(result[0] ?? expect.unreachable()), errors };
};

const startShort = (flags: Flags = {}) => start(flags, at('short.json'));

const stateIn = (name = 'state.json'): SavedCampaign =>
  (JSON.parse(readFileSync(at(name), 'utf8')) as CampaignFile).campaigns[0] ?? expect.unreachable();
const save = (campaign: object, explore = 2, name = 'state.json'): void =>
  write(name, JSON.stringify({ explore, campaigns: [campaign] }));

/** Alters the saved search as if another importer had read the files with the AOF disabled. */
const ofOtherImporter = (saved: SavedCampaign): SavedCampaign => ({
  ...saved,
  digest: '0'.repeat(16),
  run: JSON.parse(JSON.stringify(saved.run).replace('["appendonly","yes"]', '["appendonly","no"]')) as unknown,
});

const ofVersion1 = ({ sources: _sources, run: _run, ...saved }: SavedCampaign): SavedCampaign => saved;

describe('resuming with the same importer', () => {
  test('a search resumes after comments or passwords change, and its state contains no password', async () => {
    const { saved } = await start();
    save(saved);
    write('compose.yaml', compose('another-horse-43'));
    expect(JSON.stringify((await start()).saved)).toBe(JSON.stringify(saved));
    expect(JSON.stringify(saved)).not.toContain('horse');
    write('compose.yaml', `# Reviewed.\n${compose()}`);
    expect(await start()).toMatchObject({ errors: '', saved: { digest: saved.digest } });
  });

  test('a search keeps the meaning of overlapping faults with which it began', async () => {
    const { saved } = await start();
    const { overlaps: _overlaps, ...older } = saved.run as SavedRun;
    save(saved);
    expect((await start()).setup.scenario.overlaps).toBeUndefined();
    save({ ...saved, run: older });
    expect(await start()).toMatchObject({
      errors: '',
      setup: { scenario: { overlaps: 'linked' } },
      saved: { digest: saved.digest, run: { overlaps: 'linked' } },
    });
  });

  test('the file hashes in a saved search do not change when only a short password changes', () => {
    const hashes = (text: string, variables: Record<string, string>): unknown => {
      write('compose.yaml', text);
      for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
      return sourcesOf(loadInput(at('compose.yaml')), [], variables);
    };
    expect(hashes(compose('abc'), {})).toEqual(hashes(compose('xyz'), {}));
    expect(hashes(compose('${WORD}'), { WORD: 'abc' })).toEqual(hashes(compose('${WORD}'), { WORD: 'xyz' }));
  });
});

describe.each([
  ['the same importer', (saved: SavedCampaign): SavedCampaign => saved],
  ['another importer', ofOtherImporter],
])("resuming after the user's changes, with %s", (_, alter) => {
  beforeEach(async () => save(alter((await start()).saved)));

  test.each<[string, () => unknown]>([
    ['compose.yaml', () => write('compose.yaml', compose().replace('redis:7.2', 'redis:7.4'))],
    ['compose.yaml', () => write('compose.yaml', compose(PASSWORD, 'its-own-horse-42'))],
    ['redis.conf', () => write('redis.conf', 'appendonly no\n')],
    ['.env', () => write('.env', 'CACHE_TAG=7.4\n')],
    ['a shell variable that its files use', () => vi.stubEnv('CACHE_TAG', '7.4')],
  ])('--resume is refused after a change to %s', async (name, change) => {
    change();
    await expect(start()).rejects.toThrow(`was saved by a different search of compose.yaml: ${name} has changed`);
  });

  test.each<Flags>([
    { seed: '2' },
    { shard: '1/2' },
    { machines: '2' },
    { objective: 'loss' },
    { mutate: false },
    { injectBug: 'votesTwice' },
    { as: 'valkey-9' },
    { data: '1GB' },
  ])('--resume is refused if the flags change to %o', async (flags) => {
    await expect(explore(flags, at('compose.yaml'))).rejects.toThrow(
      /different search of compose\.yaml: --seed, .* has changed$/,
    );
  });
});

describe('resuming with another importer', () => {
  test('a resumed search keeps its saved scenario if this release imports the same files differently', async () => {
    save(ofOtherImporter((await startShort()).saved));
    const { report, errors } = await explore({ seeds: '1' });
    expect(errors).toMatch(/^faultline: --resume: this build reads .*short\.json differently; continuing with /);
    const file = /replay (\S+)$/.exec(report.worst.rare?.replay ?? '')?.[1] ?? '';
    const { scenario, seed, traceHash } = readSavedRun(JSON.parse(readFileSync(file, 'utf8')), file);
    expect(scenario.topology.processes[0]?.directives).toContainEqual(['appendonly', 'no']);
    expect(runScenario(scenario, seed).traceHash).toBe(traceHash);
    const again = await startShort();
    expect(again.saved).toEqual(expect.objectContaining({ digest: stateIn().digest, state: stateIn().state }));
    expect(again.input.isStored).toBe(true);
    // The real password must be restored, because an application logs in with it.
    expect([...realPasswords(again.setup.scenario.topology).values()]).toEqual([PASSWORD]);
  });

  test('a file with a renamed command has the hash that release 1.0.0 saved for it', () => {
    const lines = [
      'services:',
      '  redis: { image: redis:7.4, command: redis-server --rename-command FLUSHALL madeup7f3a91c2e5d84b06a1 --requirepass abcdefgh1234 }',
      '  db: { image: postgres, environment: { POSTGRES_PASSWORD: postgres } }',
    ];
    write('renamed.yaml', `${lines.join('\n')}\n`);
    expect(sourcesOf(loadInput(at('renamed.yaml')), [], {}).files[0]?.hash).toBe('ce4bd3030d250e3a');
  });

  test('a search still resumes if this release reads other input files, or an unrelated variable is set', async () => {
    const { sources, ...saved } = ofOtherImporter((await start()).saved);
    const files = [...(sources?.files ?? []).filter(({ file }) => file !== 'redis.conf'), { file: 'gone', hash: 'a' }];
    save({ ...saved, sources: { ...sources, files } });
    vi.stubEnv('UNRELATED', '1');
    expect((await start()).input.isStored).toBe(true);
  });

  test('the reports of a search split with --shard merge only if all parts used the same scenario', async () => {
    const shard = async (index: number, alter: (saved: SavedCampaign) => SavedCampaign): Promise<string> => {
      rmSync(at('state.json'), { force: true });
      const flags = { shard: `${index}/2`, seeds: '2', mutate: false };
      save(alter((await startShort(flags)).saved));
      const name = `${index}-${alter.name}.json`;
      write(name, JSON.stringify((await explore(flags)).report));
      return at(name);
    };
    const merge = (...files: string[]) => printedBy(() => mergeCommand(files, { json: true, out: at('out') }));
    const first = await shard(1, ofOtherImporter);
    const merged = JSON.parse((await merge(first, await shard(2, ofOtherImporter))).out) as ExploreReport;
    expect(merged.runs).toBe(2);
    expect(merged.worst.rare?.replay).toContain(' replay ');
    await expect(merge(first, await shard(2, (saved) => saved))).rejects.toThrow(/search/);
  });

  test('an invalid stored scenario is rejected with its path in the state file', async () => {
    const saved = ofOtherImporter((await start()).saved);
    const run = saved.run as SavedRun;
    save({ ...saved, run: { ...run, scenario: { ...run.scenario, durationMs: 'long' } } });
    await expect(start()).rejects.toThrow(/state\.json: campaigns\[0\]\.run: scenario: durationMs: /);
  });

  test('every built-in scenario survives a round trip through the state file', async () => {
    for (const { name } of scenarios) {
      rmSync(at('state.json'), { force: true });
      const { saved, setup } = await start({}, name);
      save({ ...saved, digest: '' });
      expect(JSON.parse(JSON.stringify((await start({}, name)).setup)), name).toEqual(
        JSON.parse(JSON.stringify(setup)),
      );
    }
  });

  // These hashes must not change, because users' state files contain them.
  test('the hashes of the same files and flags never change', async () => {
    vi.stubEnv('CACHE_TAG', '7.4');
    const { sources } = (await start({ seed: '5', as: 'redis-7.2', injectBug: 'votesTwice' })).saved;
    expect({ ...sources, files: sources?.files.filter(({ hash }) => hash !== null) }).toMatchInlineSnapshot(`
      {
        "files": [
          {
            "file": "compose.yaml",
            "hash": "505782cb57cbe9f7",
          },
          {
            "file": "redis.conf",
            "hash": "6c165315c151d8b9",
          },
        ],
        "flags": "b34155a057ab4d05",
        "variables": "2f2f5d2c3c4a8283",
      }
    `);
  });
});

describe('a version 1 state file', () => {
  const flags = { injectBug: 'acknowledgedWriteDropped', seed: '4' };
  let saved: SavedCampaign;
  beforeAll(async () => {
    setUp();
    await explore({ ...flags, seeds: '1' });
    await explore({ ...flags, seeds: '3' });
    saved = ofVersion1(stateIn());
    cleanUp();
  });

  test('a search resumes silently from a version 1 state file if its scenario is unchanged', async () => {
    save(saved, 1);
    expect(await startShort(flags)).toMatchObject({ errors: '', saved });
  });

  test('a version 1 state file whose scenario hash differs is upgraded, with its runs marked unverified', async () => {
    save({ ...saved, digest: '0'.repeat(16) }, 1);
    const { report, errors } = await explore({ ...flags, seeds: '3' });
    expect(errors).toMatch(/^faultline: --resume: an earlier release made 3 runs in .*state\.json, .*\n$/);
    expect(report).toMatchObject({
      runs: 3,
      failedRuns: 3,
      failed: [{ seeds: saved.state.groups[0]?.runs.map(({ seed }) => seed) }],
    });
    expect(stateIn()).toMatchObject({ ...saved, unverifiedRuns: 3, run: { scenario: { name: 'short' } } });
    expect((await startShort(flags)).errors).toBe(errors);
  });

  test.each<Flags>([{ seed: '1' }, { seed: '5' }, { shard: '1/2' }])(
    'a version 1 state is refused if its seeds do not match the flags %o',
    async (other) => {
      save(saved, 1);
      await expect(startShort({ ...flags, ...other })).rejects.toThrow(/was saved by a different search/);
    },
  );

  test('a version 1 state is refused and left unchanged if one of its plans names a removed server', async () => {
    const [first] = saved.state.firsts;
    const plan = [{ when: { atMs: 1000 }, do: 'kill', target: 'third' }];
    const old = { ...saved, digest: '', state: { ...saved.state, firsts: [{ ...first, plan }] } };
    save(old, 1);
    await expect(explore(flags)).rejects.toThrow(/state\.json has a plan for a different deployment: .*'third'/);
    expect(stateIn()).toEqual(old);
  });
});

test('a search of a random scenario resumes with the generator that it began with', async () => {
  const plan = { generate: 'random' };
  write('short.json', JSON.stringify({ ...SHORT, plan }));
  const { saved } = await startShort();
  const run = saved.run as SavedRun;
  save(saved);
  const today = await startShort();
  expect([generatorVersionOf(today.setup.scenario.plan), today.errors]).toEqual([GENERATOR_VERSION, '']);
  // Release 1.0.0 stored no version for such a scenario, and used the first.
  save({ ...saved, run: { ...run, scenario: { ...run.scenario, plan } } });
  const earlier = await startShort();
  expect(generatorVersionOf(earlier.setup.scenario.plan)).toBe(1);
  save(earlier.saved);
  expect(generatorVersionOf((await startShort()).setup.scenario.plan)).toBe(1);
});
