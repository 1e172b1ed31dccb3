/** Tests each disk fault in a plan: it appears in the trace, and ends after `forMs` or at the recovery phase. */
import { describe, expect, test } from 'vitest';
import { at, slowDisk, threeClients } from '../../../../scenarios/authoring/plan.ts';
import { appendOnly, loneNode } from '../../../../scenarios/catalog/persistence/deployment.ts';
import { runScenario } from '../../../../sim/run/run.ts';
import type { PlanEntry, ResolvedScenario } from '../../../../sim/model/scenario.ts';
import type { TraceRecord } from '../../../../sim/base/time/traceEvent.ts';

const run = (
  entry: Omit<PlanEntry, 'when' | 'target'>,
  policy: 'always' | 'everysec' = 'everysec',
): { records: TraceRecord[]; report: ReturnType<typeof runScenario> } => {
  const records: TraceRecord[] = [];
  const scenario: ResolvedScenario = {
    name: 'disk',
    teaches: 'x',
    topology: loneNode(appendOnly(policy)),
    workload: threeClients('redis-main:6379'),
    plan: [{ when: at(3000), target: 'redis-main', ...entry }],
    durationMs: 8000,
    settlingMs: 5000,
    expects: { verdicts: {} },
  };
  const report = runScenario(scenario, 1, { sink: { record: (record) => records.push(record) } });
  return { records, report };
};

const changes = (records: readonly TraceRecord[], fault: string): [number, number][] =>
  records
    .filter((record) => record.kind === 'disk' && record.detail?.['fault'] === fault)
    .map((record): [number, number] => [record.at / 1000, record.a]);

const logged = (records: readonly TraceRecord[], text: string): boolean =>
  records.some((record) => String(record.detail?.['message'] ?? '').includes(text));

const faults: readonly (readonly [string, Omit<PlanEntry, 'when' | 'target'>])[] = [
  ['slowDisk', { do: 'slowDisk', with: { byMs: 200 } }],
  ['stuckDisk', { do: 'stuckDisk' }],
  ['fullDisk', { do: 'fullDisk' }],
  ['ioError', { do: 'ioError', with: { on: 'write' } }],
  ['lyingFsync', { do: 'lyingFsync' }],
  ['tornWrites', { do: 'tornWrites' }],
  ['undoneRename', { do: 'undoneRename' }],
];

describe.each(faults)('the disk fault %s', (name, entry) => {
  test('the disk fault ends after forMs', () => {
    expect(changes(run({ ...entry, forMs: 1500 }).records, name)).toEqual([
      [3000, 1],
      [4500, 0],
    ]);
  });

  test('the disk fault ends at the recovery phase if it has no forMs', () =>
    expect(changes(run(entry).records, name)).toEqual([
      [3000, 1],
      [8000, 0],
    ]));

  test('service is restored after the disk fault ends', () => {
    const { report } = run({ ...entry, forMs: 1500 });
    expect(report.failures, report.replay).toEqual([]);
    expect(report.verdicts.find((verdict) => verdict.name === 'service-restored')?.verdict).toBe('holds');
  });
});

describe('the effects of disk faults on a server', () => {
  test('a full disk makes the server refuse writes until there is space again', () => {
    const { records, report } = run({ do: 'fullDisk', forMs: 3000 });
    expect(logged(records, 'Error writing to the AOF file: No space left on device')).toBe(true);
    expect(logged(records, 'AOF write error looks solved, Redis can write again.')).toBe(true);
    expect(report.unavailableMs).toBeGreaterThan(2000);
    expect(report.ledger.lost).toBe(0);
  });

  test('a nearly full disk causes a short write to the AOF', () => {
    expect(
      logged(run({ do: 'fullDisk', forMs: 3000, with: { roomBytes: 100 } }).records, 'Short write while writing'),
    ).toBe(true);
  });

  test('with appendfsync always, a full disk makes the server exit with status 1 and lose no write', () => {
    const { records, report } = run({ do: 'fullDisk', forMs: 2000 }, 'always');
    expect(
      logged(records, "Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting..."),
    ).toBe(true);
    expect(records.some((record) => record.kind === 'exit' && record.a === 1)).toBe(true);
    expect(report.ledger).toMatchObject({ lost: 0, bugs: 0 });
  });

  test('a failed fsync of the AOF is logged', () => {
    const { records } = run({ do: 'ioError', with: { on: 'sync', times: 2 } });
    expect(logged(records, 'Fail to fsync the AOF file: Input/output error')).toBe(true);
  });

  /** Runs a single node with `appendfsync everysec`, one failed fsync at about 3 s, and an AOF rewrite at 6 s. */
  const withFailedSync = (seed: number, faults: readonly PlanEntry[] = []): ReturnType<typeof runScenario> =>
    runScenario(
      {
        name: 'disk',
        teaches: 'x',
        topology: loneNode(appendOnly('everysec')),
        workload: threeClients('redis-main:6379'),
        plan: [
          ...faults,
          { when: at(3000), do: 'ioError', target: 'redis-main', with: { on: 'sync', times: 1 }, forMs: 2000 },
          { when: at(6000), do: 'command', target: 'redis-main', with: { argv: ['BGREWRITEAOF'] } },
        ],
        durationMs: 9000,
        settlingMs: 5000,
        expects: { verdicts: { 'stall-is-excusable': 'holds' } },
      },
      seed,
    );
  const restored = (report: ReturnType<typeof runScenario>): string | undefined =>
    report.verdicts.find(({ name }) => name === 'service-restored')?.detail;

  test('writes made during a failed fsync trigger another fsync, which clears the error', () => {
    const report = withFailedSync(1, [{ when: at(2000), do: 'slowDisk', target: 'redis-main', with: { byMs: 300 } }]);
    expect(report.marks).toMatchObject({ aofSyncFailed: 1, aofSyncMended: 1 });
    expect(report.failures).toEqual([]);
    expect(restored(report)).toMatch(/accepts? writes/);
  });

  // This matches redis-server 7.0.15: after one failed fdatasync it still replies MISCONF ten seconds later, and after
  // a BGREWRITEAOF.
  test('a failed fsync with no pending writes blocks writes permanently, even after an AOF rewrite', () => {
    const stuck = [1, 2, 3, 4]
      .map((seed) => withFailedSync(seed))
      .filter(({ marks }) => marks['aofSyncMended'] === undefined);
    expect(stuck.length).toBeGreaterThan(0);
    for (const report of stuck) {
      expect(report.marks).toMatchObject({ aofSyncFailed: 1 });
      expect(report.failures, report.replay).toEqual([]);
      expect(restored(report)).toMatch(/expected unavailability: the last fsync on redis-main failed/);
    }
  });

  test('a stuck disk first postpones AOF writes, and then blocks the server', () => {
    const { records, report } = run({ do: 'stuckDisk', forMs: 4500 });
    expect(logged(records, 'Asynchronous AOF fsync is taking too long')).toBe(true);
    expect(report.unavailableMs).toBeGreaterThan(1000);
  });

  test('bitRot on an AOF is recorded once in the trace', () => {
    const { records } = run({ do: 'bitRot', with: { file: 'appendonlydir/appendonly.aof.1.incr.aof' } });
    expect(records.filter((record) => record.kind === 'disk' && record.detail?.['fault'] === 'rot')).toHaveLength(1);
  });

  test('a disk fault with a missing or invalid parameter is rejected', () => {
    expect(() => run({ do: 'ioError', with: { on: 'everything' } })).toThrow(/must be one of read, write, sync/);
    expect(() => run({ do: 'slowDisk' })).toThrow(/with\.byMs: is required/);
  });
});

describe('undoneRename', () => {
  /**
   * Saves at 3 s and 5 s, and cuts power before the second rename is synced. Returns the time of the first lost write.
   */
  const lostFromMs = (seed: number, faults: readonly PlanEntry[]): number => {
    const save = (atMs: number): PlanEntry => ({
      when: at(atMs),
      do: 'command',
      target: 'redis-main',
      with: { argv: ['BGSAVE'] },
    });
    const { ledger, strikes } = runScenario(
      {
        name: 'disk',
        teaches: 'x',
        topology: loneNode([['save', '3600 1000000']]),
        workload: threeClients('redis-main:6379'),
        plan: [
          { when: at(2000), do: 'slowDisk', target: 'redis-main', with: { byMs: 600 } },
          save(3000),
          save(5000),
          ...faults,
          { when: at(5900), do: 'power', target: 'redis-main', forMs: 1000 },
        ],
        durationMs: 8000,
        settlingMs: 5000,
        expects: { verdicts: {} },
      },
      seed,
    );
    expect(strikes.map(({ outcome }) => outcome)).toEqual(
      expect.arrayContaining(['Background saving started', 'power lost']),
    );
    expect(ledger.bugs).toBe(0);
    return Math.min(...ledger.lostWrites.map(({ acknowledgedMs }) => acknowledgedMs));
  };
  const seeds = [1, 2, 3, 4, 5, 6];

  test('with the undoneRename fault, a power loss just after BGSAVE always brings back the previous snapshot', () => {
    const undone = seeds.map((seed) =>
      lostFromMs(seed, [{ when: at(4500), do: 'undoneRename', target: 'redis-main' }]),
    );
    const drawn = seeds.map((seed) => lostFromMs(seed, []));
    const isOld = (ms: number): boolean => ms >= 2900 && ms < 3500;
    const isNew = (ms: number): boolean => ms >= 4900 && ms < 5500;
    expect(undone.filter(isOld)).toHaveLength(seeds.length);
    expect(drawn.filter(isNew).length).toBeGreaterThan(0);
    expect(drawn.filter((ms) => isOld(ms) || isNew(ms))).toHaveLength(seeds.length);
  });
});

test('a disk returns to normal speed after two overlapping slowDisk faults have ended', () => {
  const report = runScenario(
    {
      name: 'disk',
      teaches: 'x',
      topology: loneNode(appendOnly('everysec')),
      workload: threeClients('redis-main:6379'),
      plan: [slowDisk(at(5000), 'redis-main', 3000, 1000), slowDisk(at(5000), 'redis-main', 1, 20_000)],
      durationMs: 60_000,
      settlingMs: 20_000,
      expects: { verdicts: { 'service-restored': 'holds' }, unavailableMs: { max: 5000 } },
    },
    1,
  );
  expect(report.failures).toEqual([]);
});
