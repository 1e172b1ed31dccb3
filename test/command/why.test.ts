/** Tests `--why` and `--change` on the command line, and `findCauses` in the library. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { findCauses } from '../../scenarios/api/library.ts';
import type { Causes } from '../../sim/model/results/experiments.ts';
import { HARMLESS } from '../gate/causes/healthy.ts';
import { faultline, faultlineJson } from '../support/inProcess.ts';

const STUCK = 'test/simulation/outages/renamed-config.json';
const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

const write = (name: string, lines: readonly string[]): string => {
  writeFileSync(join(directory, name), `${lines.join('\n')}\n`);
  return join(directory, name);
};
const causesOf = async (...words: readonly string[]): Promise<Causes> =>
  (await faultlineJson(...words, '--why', '--json'))['causes'] as Causes;

/** Asserts that the printed command of each experiment reproduces its trace hash. */
const expectRepeatable = async ({ experiments }: Causes): Promise<void> => {
  expect(experiments.length).toBeGreaterThan(0);
  for (const { replay, result } of experiments) {
    const words = (replay ?? '').replace(/^.*?faultline /, '').split(' ');
    expect((await faultlineJson(...words.map((word) => word.replaceAll("'", '')), '--json'))['traceHash']).toBe(
      result.traceHash,
    );
  }
};

test('--why finds the same causes on the main thread as with workers', async () => {
  const causes = await causesOf('run', 'replication/primary-power-loss');
  expect(causes.runs).toBeGreaterThan(0);
  expect(await causesOf('run', 'replication/primary-power-loss', '--workers', '2')).toEqual(causes);
});

test(
  'the experiments of --why are reproducible, and equal for any --workers and in findCauses',
  { tags: 'nightly' },
  async () => {
    const causes = await causesOf('run', STUCK, '--workers', '1');
    await expectRepeatable(causes);
    expect(causes.experiments[0]?.changes[0]?.places).toEqual([`${STUCK}:6`]);
    expect(await causesOf('run', STUCK, '--workers', '3')).toEqual(causes);
    const found = await findCauses(STUCK, 1, { saveTo: null, workers: 1 });
    expect(found.experiments.map(({ result }) => result)).toEqual(causes.experiments.map(({ result }) => result));
  },
);

test('replay --why finds the same causes for a saved run', { tags: 'nightly' }, async () => {
  const saved = join(directory, 'run.json');
  expect((await faultline('run', STUCK, '--save', saved)).status).toBe(1);
  const causes = await causesOf('replay', saved);
  expect(causes.experiments.map(({ changes }) => changes[0]?.id)).toEqual(['no-rename-command-config', 'no-step-1']);
  await expectRepeatable(causes);
});

/** Non-default settings. Together with `HARMLESS` there are 60. */
const TUNING = `
  active-defrag-cycle-max 30, active-defrag-cycle-min 2, active-defrag-threshold-lower 20, active-defrag-threshold-upper 90,
  active-expire-effort 2, aof-rewrite-incremental-fsync no, aof-timestamp-enabled yes, aof-use-rdb-preamble no, appendonly yes,
  auto-aof-rewrite-min-size 128mb, client-query-buffer-limit 512mb, databases 8, dbfilename data.rdb, dynamic-hz no,
  hash-max-listpack-value 128, hll-sparse-max-bytes 2000, lazyfree-lazy-eviction yes, lazyfree-lazy-user-del yes,
  lazyfree-lazy-user-flush yes, lfu-decay-time 2, lfu-log-factor 5, list-compress-depth 1, list-max-listpack-size -1, maxmemory 4gb,
  maxmemory-policy allkeys-lru, maxmemory-samples 10, proto-max-bulk-len 256mb, rdb-save-incremental-fsync no,
  repl-backlog-size 16mb, repl-diskless-sync-delay 1, repl-ping-replica-period 5, repl-timeout 90, replica-lazy-flush yes,
  replica-priority 50, set-max-intset-entries 256, shutdown-timeout 5, stream-node-max-entries 200, tcp-backlog 1024,
  zset-max-listpack-value 128, protected-mode no`
  .trim()
  .split(/,\s+/);

test(
  '--why locates the one relevant setting among 60 without revealing its secret value',
  { tags: 'nightly' },
  async () => {
    const settings = [...HARMLESS, ...TUNING];
    expect(settings).toHaveLength(60);
    const lines = [...settings.slice(0, 30), 'rename-command CONFIG hunter2', ...settings.slice(30)];
    const files = [
      write('a.conf', ['bind 10.1.0.1', ...lines]),
      write('b.conf', ['bind 10.1.0.2', ...lines, 'replicaof 10.1.0.1 6379']),
      write('s.conf', [
        'bind 10.1.0.3',
        'sentinel monitor m 10.1.0.1 6379 1',
        'sentinel down-after-milliseconds m 3000',
      ]),
    ];
    const causes = await causesOf('check', ...files, '--show', 'a/kill');
    const settingsNamed = causes.experiments.flatMap(({ changes }) => changes).filter(({ kind }) => kind === 'setting');
    expect(settingsNamed.map(({ places }) => places)).toEqual([[`${files[0]}:32`, `${files[1]}:32`]]);
    expect(causes.runs).toBeLessThan(120);
    expect(causes.undecided).toEqual([]);
    expect(JSON.stringify(causes)).not.toContain('hunter2');
    await expectRepeatable(causes);
  },
);

test.each([
  [['--why', '--seeds', '3'], /--why: applies to a single run/],
  [['--why', '--world', 'real'], /only for simulated runs/],
  [['--change', 'nope'], /no change named 'nope'; available: no-step-1, no-rename-command-config/],
  [['--why', '--change', 'no-step-1'], /--why: cannot be used with --change/],
])('run rejects the flags %j', async (flags, message) =>
  expect(await faultline('run', STUCK, ...flags)).toMatchObject({ status: 2, errors: expect.stringMatching(message) }),
);
