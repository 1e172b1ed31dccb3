import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Holds } from '../../../../sim/fault/holds.ts';
import { ConfigError } from '../../../../engine/core/errors.ts';
import { readerIn } from '../../../../scenarios/node/io/files.ts';
import { type MeasuredRun, compareEnvironments } from '../../../../scenarios/cli/compare/comparison.ts';
import { FIDELITY_SCENARIOS } from '../../../tools/fidelity/fidelityList.ts';
import { fidelityPage } from '../../../tools/fidelity/fidelityPage.ts';
import {
  FidelityState,
  type FinishedRun,
  STALL_MS_MAX,
  digestOf,
  kindOf,
} from '../../../tools/fidelity/fidelityState.ts';
import { fidelityTable } from '../../../tools/fidelity/fidelityTable.ts';
import { DnsRecords } from '../../../../scenarios/node/real/net/dnsRecords.ts';
import { inject } from '../../../../scenarios/node/real/realFaults.ts';
import { findScenario, resolve } from '../../../../scenarios/index.ts';
import { expandScenario } from '../../../../sim/index.ts';

const measured = (failoverMs: number | null): MeasuredRun => ({
  verdicts: { check: 'holds' },
  notDone: [],
  figures: { acknowledged: 100, lost: 0, lostPercent: 0, unavailableMs: 1000, failoverMs, orders: {} },
});
const finished = (change: Partial<FinishedRun> = {}): FinishedRun => ({
  scenario: 'x/y',
  digest: 'd',
  world: 'real',
  version: 'Redis server v=7.0.15',
  endedAt: '2026-11-23T05:00:00.000Z',
  load: 3,
  stallMs: 60,
  run: measured(4000),
  details: {},
  ...change,
});
const compare = (virtual: readonly number[], real: readonly number[]) =>
  compareEnvironments('x/y', [
    { world: 'virtual', runs: virtual.map(measured) },
    { world: 'real', runs: real.map(measured) },
  ]);

describe('the state file of a fidelity campaign', () => {
  let directory = '';
  let file = '';
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'fidelity-'));
    file = join(directory, 'state.jsonl');
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  test('the fidelity state saves each run immediately, and drops a truncated line on resuming', () => {
    const state = new FidelityState(file, false);
    state.add(finished());
    state.add(finished({ world: 'ours on TCP' }));
    appendFileSync(file, '{"scenario":"x/y","wor');
    const resumed = new FidelityState(file, true);
    expect(resumed.runs).toEqual(state.runs);
    resumed.add(finished({ load: 4 }));
    expect(new FidelityState(file, true).runs.map(({ load }) => load)).toEqual([3, 3, 4]);
  });

  test('an existing fidelity state file is used only when resuming, and an invalid file is rejected', () => {
    new FidelityState(file, false).add(finished());
    expect(() => new FidelityState(file, false)).toThrow(ConfigError);
    writeFileSync(file, '{"scenario":1}\n');
    expect(() => new FidelityState(file, true)).toThrow(/line 1 is not a valid campaign run/);
    writeFileSync(file, 'nothing\n');
    expect(() => new FidelityState(file, true)).toThrow(ConfigError);
    expect(readFileSync(file, 'utf8')).toBe('nothing\n');
  });

  test('runs that stalled or failed are kept apart from valid runs, and runs of an edited scenario are ignored', () => {
    expect(
      [finished(), finished({ stallMs: STALL_MS_MAX + 1 }), finished({ run: null, stallMs: 0 })].map(kindOf),
    ).toEqual(['counted', 'disturbed', 'failed']);
    const state = new FidelityState(file, false);
    state.add(finished());
    state.add(finished({ digest: 'of another text' }));
    state.add(finished({ stallMs: STALL_MS_MAX + 1 }));
    expect(state.of('x/y', 'd', 'real', 'counted')).toHaveLength(1);
    expect(state.of('x/y', 'd', 'real', 'disturbed')).toHaveLength(1);
    expect(state.of('x/y', 'd', 'ours on TCP', 'counted')).toHaveLength(0);
  });
});

describe('docs/reference/fidelity-real-time.md', () => {
  test('the fidelity table has one row for simulated runs and one for real runs', () => {
    const text = fidelityTable([compare([4000, 4100], [5000, 6000])]);
    expect(text).toContain(
      '| `x/y` | virtual | 2 | 0 % (0–0) | 4050 ms (4000–4100) | 1000 ms (1000–1000) | – | – | 0 |  |',
    );
    expect(text).toContain(
      '|  | real | 2 | 0 % (0–0) | 5500 ms (5000–6000) | 1000 ms (1000–1000) | – | – | 0 | different |',
    );
    expect(fidelityTable([compare([4000], [])])).toContain('| not measured |');
  });

  test('the fidelity page states the versions, the differences and the number of excluded runs', () => {
    const runs = [
      finished(),
      finished({ stallMs: 900 }),
      finished({ run: null, details: { failed: 'n1 was ended by SIGBUS' } }),
    ];
    const text = fidelityPage([compare([4000, 4100], [5000, 6000])], [], runs, '0.1.0');
    expect(text).toContain('Faultline 0.1.0; Redis 7.0.15.');
    expect(text).toContain('Runs on real processes: 1. Another 2 are excluded');
    expect(text).toMatch(
      /\*\*0 of 1\*\* measured rows.*\| redis-7.0 \| failover: median virtual 4050 ms, real 5500 ms.*## Method/s,
    );
    const [same, unmeasured] = [compare([4000], [4100]), compare([4000], [])];
    const mixed = fidelityPage([same], [['valkey-9', [same, compare([4000], [6000]), unmeasured]]], runs, '0.1.0');
    expect(mixed).toContain('**2 of 3** measured rows');
    expect(mixed).toContain('| [valkey-9](#valkey-9) | 1 | 1 | 1 |');
    expect(fidelityPage([compare([4000], [4100])], [], runs, '0.1.0')).toContain('No row differs.');
  });

  test('at least 20 scenarios for replication, persistence, Sentinel and Cluster can also run on real Redis', () => {
    expect(FIDELITY_SCENARIOS.length).toBeGreaterThanOrEqual(20);
    expect(FIDELITY_SCENARIOS.map((name) => name.split('/')[0])).toEqual(
      expect.arrayContaining(['replication', 'persistence', 'sentinel', 'cluster']),
    );
    const nobody = {
      processes: () => [],
      everyProcess: () => [],
      machineNames: () => [],
      machine: () => undefined,
      everyone: [],
      holds: new Holds('independent'),
      addEffect: () => () => undefined,
      network: { names: new DnsRecords(), reset: () => '0 connections reset', hasOwnDisks: true },
      operate: () => undefined,
      startTool: () => 'redis-cli',
      killTool: () => false,
      nodeIdOf: () => null,
      clusterPassword: undefined,
    };
    const digests = FIDELITY_SCENARIOS.map((name) => {
      const scenario = resolve(findScenario(name) ?? expect.fail(`no scenario is called ${name}`), readerIn(null));
      for (const entry of expandScenario(scenario, 1).plan)
        expect(
          inject(nobody, entry, () => undefined),
          `${name}: ${entry.do}`,
        ).not.toHaveProperty('notDone');
      return digestOf(scenario);
    });
    expect(new Set(digests).size).toBe(digests.length);
  });
});
