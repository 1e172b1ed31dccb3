/** Checks the shortcuts of `check` for a declared dataset without a write rate, against runs that take none. */
import { describe, expect, test } from 'vitest';
import { runFaultCase } from '../../../scenarios/check/caseRun.ts';
import { scenarioByFaultName } from '../../../scenarios/check/caseScenario.ts';
import { checkDeployment, loadDeployment } from '../../../scenarios/check/checkDeployment.ts';
import { runScenario } from '../../../sim/index.ts';
import type { WrittenSize } from '../../../sim/model/topology/sizeFields.ts';
import { runShort } from '../../../sim/run/shortRun.ts';
import { LONG_MS, runnerOf } from './nothingMissed.ts';

const AOF = '--save "" --appendonly yes';

const filesOf = (flags: string, more = '') => {
  const service = (name: string, role: string) =>
    `  ${name}:\n    image: redis:7.2\n    restart: always\n    ${more}\n    command: redis-server ${role} ${flags}\n`;
  return [{ file: 'compose.yaml', text: `services:\n${service('db', '')}${service('copy', '--replicaof db 6379')}` }];
};

const runsOf = (size: WrittenSize, fault: string, flags: string, more?: string) => {
  const topology = loadDeployment({ files: filesOf(flags, more), place: null }, { size, spread: true });
  const scenario = scenarioByFaultName(topology, fault, 40_000);
  const { report, leftOut } = runShort(scenario, 1, {});
  return { short: report, skipped: leftOut?.(Infinity) ?? 0, full: runScenario(scenario, 1) };
};

describe('a shortened run with a dataset and no write rate', { timeout: LONG_MS }, () => {
  test('skips requests and ends early if the fault is harmless', () => {
    const { short, skipped, full } = runsOf({ data: '1GB' }, 'copy/pause', AOF);
    expect(skipped).toBeGreaterThan(1000);
    expect(short.virtualMs).toBeLessThan(0.7 * full.virtualMs);
    expect(short.outcome?.size).toEqual(full.outcome?.size);
  });

  test('skips requests during the full sync after a shutdown, and ends only after that sync', () => {
    const { short, skipped, full } = runsOf({ data: '4GB' }, 'copy/replace', AOF);
    const syncMs = ({ outcome }: typeof full) => outcome?.size?.longestSyncMs ?? NaN;
    expect(skipped).toBeGreaterThan(1000);
    expect(Math.abs(syncMs(short) - syncMs(full))).toBeLessThan(1000);
  });

  test('continues until the fork of a save point, which blocks the primary', () => {
    const { short, full } = runsOf({ data: '1GB', speeds: { fork: '256MB/s' } }, 'copy/pause', '--save "90 1"');
    const outages = ({ outcome }: typeof full) => outcome?.availability.groups.flatMap((group) => group.outages).length;
    expect(outages(full)).toBeGreaterThan(0);
    expect(outages(short)).toBe(outages(full));
  });

  test('sends every write if all of them overrun the backlog of a disconnected replica', () => {
    const { short, skipped, full } = runsOf(
      { data: '256MB' },
      'db - copy/partition',
      `${AOF} --repl-backlog-size 32kb --repl-timeout 15`,
    );
    expect(full.outcome?.size?.fullSyncs).toBe(1);
    expect([skipped, short.outcome?.size?.fullSyncs]).toEqual([0, 1]);
  });

  test('sends every write if a sync makes the run long enough for them to reach a save point', () => {
    const flags = '--save "60 4000"';
    expect(runsOf({ data: '4GB' }, 'copy/pause', flags).skipped).toBeGreaterThan(0);
    expect(runsOf({ data: '4GB' }, 'copy/replace', flags).skipped).toBe(0);
  });

  test('sends every write if they make the AOF grow enough for a rewrite', () => {
    const flags = `${AOF} --auto-aof-rewrite-min-size 1mb --auto-aof-rewrite-percentage`;
    expect(runsOf({ data: '4MB' }, 'copy/pause', `${flags} 50`).skipped).toBeGreaterThan(0);
    expect(runsOf({ data: '4MB' }, 'copy/pause', `${flags} 1`).skipped).toBe(0);
  });

  test('takes no shortcut if a second copy of the dataset would not fit into the memory limit', () => {
    const { short, full } = runsOf({ data: '1GB' }, 'copy/pause', AOF, 'mem_limit: 1500m');
    expect(short.traceHash).toBe(full.traceHash);
  });
});

test('check tries other machine speeds only for the rows that it shows', { timeout: LONG_MS }, async () => {
  const atOtherSpeeds: boolean[] = [];
  const runner = runnerOf(({ scenario, seed }) => {
    const { size, processes } = scenario.topology;
    if (size?.speeds !== undefined) atOtherSpeeds.push(processes.some(({ persistentData }) => persistentData));
    return runFaultCase(scenario, seed, {}, true);
  });
  const files = filesOf(`${AOF} --requirepass example --masterauth example --dir /tmp`);
  const { findings } = await checkDeployment(files, { only: 'db/replace', size: { data: '128MB' }, runner });
  expect(findings.find(({ id }) => id === 'no-volume')?.mend?.compared).toBe(1);
  expect(atOtherSpeeds).toEqual([false, false]);
});
