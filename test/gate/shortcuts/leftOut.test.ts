/**
 * Checks that two optimisations of `check` do not change its results: skipping client requests in quiet periods, and
 * sharing equivalent runs.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runFaultCase } from '../../../scenarios/check/caseRun.ts';
import { scenarioByFaultName } from '../../../scenarios/check/caseScenario.ts';
import { checkDeployment, loadDeployment } from '../../../scenarios/check/checkDeployment.ts';
import type { PlanEntry } from '../../../sim/index.ts';
import { runShort } from '../../../sim/run/shortRun.ts';
import type { WrittenSize } from '../../../sim/model/topology/sizeFields.ts';
import { readSeed } from '../../simulation/resolvedScenario.ts';
import { IS_NIGHTLY, fewerInCi } from '../../support/tiers.ts';
import { deploymentNumber } from '../../tools/races/deployments.ts';
import { type Settings, anySettings, composeFile, sampled } from '../deployments.ts';
import { LONG_MS, expectNothingMissed, runnerOf } from './nothingMissed.ts';
import { sample } from '../../support/sample.ts';

describe('the default check compared with a check that skips nothing', { timeout: LONG_MS }, () => {
  test('check gives the same results for a Sentinel deployment with and without its speed optimisations', async () => {
    const file = { file: 'compose.yaml', text: readSeed('sentinel.compose.yaml') };
    expect(await expectNothingMissed(file, IS_NIGHTLY ? '' : 'redis-main/')).toBeGreaterThan(5);
  });

  describe.each(fewerInCi(['standalone', 'replication', 'sentinel', 'cluster'] as const))(
    'generated %s deployments',
    (kind) => {
      test.each(sample(anySettings(kind), sampled(`left out ${kind}`, 2, 1)))(
        'check gives the same results with and without its speed optimisations for deployment %#: %j',
        async (settings) => void (await expectNothingMissed(composeFile(settings), '')),
      );
    },
  );

  test.each(sample(fc.nat(500), sampled('left out pods', 2, 1)))(
    'check gives the same results with and without its speed optimisations for Kubernetes deployment %i',
    { tags: 'nightly' },
    async (number) => void (await expectNothingMissed(deploymentNumber(2 * number).file, '')),
  );
});

describe('a primary whose shutdown waits a second for its replica with some seeds', () => {
  const service = (name: string, flags: string) =>
    `  ${name}:\n    image: redis:7.2\n    restart: always\n    command: redis-server ${flags} --requirepass example --appendonly yes\n`;
  const text = `services:\n${service('db', '')}${service('copy', '--replicaof db 6379 --masterauth example')}`;
  const files = [{ file: 'compose.yaml', text }];

  test('skipping requests does not change the downtime of a shutdown for any tested seed', () => {
    const scenario = scenarioByFaultName(loadDeployment({ files, place: null }, {}), 'db/replace', 30_000);
    const times = (isThinned: boolean) =>
      [1, 2, 3, 17].map((seed) => runFaultCase(scenario, seed, {}, true, isThinned).writeOutageMs);
    expect(times(true)).toEqual(times(false));
  });

  test('with --require, check simulates every client request and tries more than three seeds', async () => {
    const runner = runnerOf(({ scenario, seed, sendsAll }) => {
      expect(sendsAll).toBe(true);
      return { ...runFaultCase(scenario, seed <= 3 ? 1 : seed, {}, true, false), seed };
    });
    const { required } = await checkDeployment(files, {
      only: 'db/replace',
      findings: false,
      require: 'rto<=1s',
      runner,
    });
    expect(required?.broken).toHaveLength(1);
  });
});

describe('the fraction of writes that a shortened run skips', () => {
  const leftOut = (fault: string, flags = '', more: Partial<Settings> = {}, steps: PlanEntry[] = []) => {
    const settings = { kind: 'replication', persistence: 'everysec', hasVolumes: true, restart: 'always' } as const;
    const { file, text } = composeFile({ ...settings, ...more });
    const files = [{ file, text: text.replaceAll('--appendonly', `${flags} --appendonly`) }];
    const scenario = scenarioByFaultName(loadDeployment({ files, place: null }, {}), fault, 40_000);
    const run = runShort({ ...scenario, plan: [...steps, ...(scenario.plan as PlanEntry[])] }, 1, {});
    const count = run.leftOut?.(Infinity) ?? 0;
    return count / (count + run.report.ledger.acknowledged);
  };

  test('a shortened run skips most writes if the fault is harmless', () =>
    expect(leftOut('copy1/pause')).toBeGreaterThan(0.7));

  test.each([
    '--repl-backlog-size 16kb',
    '--save 10 200',
    '--auto-aof-rewrite-min-size 20kb',
    '--maxmemory 2mb',
    '--appendfsync always',
  ])('the simulation sends every client write with %s, whose effect depends on the number of writes', (flags) =>
    expect(leftOut('copy1/pause', flags)).toBe(0),
  );

  test('the simulation does not skip client writes for speed if writes begin to fail unexpectedly', () => {
    const argv = ['CONFIG', 'SET', 'min-replicas-to-write', '1'];
    const steps = [{ when: { atMs: 10_000 }, do: 'command', target: 'main', with: { argv } }];
    expect(leftOut('copy1/pause', '', {}, steps)).toBe(0);
  });

  test('the simulation does not skip client writes for speed if a crash loses writes made before the fault', () =>
    expect(leftOut('main/kill', '', { persistence: 'rdb' })).toBe(0));

  test('the simulation does not skip client writes for speed if data is reloaded after a power loss', () =>
    expect(leftOut('main/power')).toBe(0));
});

describe('a shortened run at a declared size', () => {
  const scenarioAt = (size: WrittenSize, fault: string, more = '') => {
    const { file, text } = composeFile({
      kind: 'replication',
      persistence: 'rdb',
      hasVolumes: true,
      restart: 'always',
    });
    const files = [{ file, text: text.replaceAll(/^( +)restart:/gm, `$1${more}\n$&`) }];
    return scenarioByFaultName(loadDeployment({ files, place: null }, { size }), fault, 40_000);
  };
  const leftOut = (...given: Parameters<typeof scenarioAt>) =>
    runShort(scenarioAt(...given), 1, {}).leftOut?.(Infinity) ?? 0;

  test("skips writes only if they are a small share of the dataset's write rate", () => {
    expect(leftOut({ data: '1GB', writeRate: '5MB/s' }, 'copy1/pause')).toBeGreaterThan(1000);
    expect(leftOut({ data: '1GB', writeRate: '50KB/s' }, 'copy1/pause')).toBe(0);
  });

  test('sends every write if a server is ended for its memory', () => {
    const scenario = scenarioAt({ data: '1GB', writeRate: '50MB/s' }, 'copy1/pause', 'mem_limit: 1150m');
    const { report, leftOut } = runShort(scenario, 1, {});
    expect(report.outcome?.size?.interruptions).toContainEqual(expect.objectContaining({ cause: 'memory' }));
    expect(leftOut?.(Infinity) ?? 0).toBe(0);
  });

  test('measures the time for which a fork blocks the primary', () => {
    const scenario = scenarioAt({ data: '4GB', writeRate: '5MB/s', speeds: { fork: '1GB/s' } }, 'copy1/kill');
    const [thinned, full] = [runFaultCase(scenario, 1, {}, true, true), runFaultCase(scenario, 1, {}, true, false)];
    expect(runShort(scenario, 1, {}).leftOut?.(Infinity)).toBeGreaterThan(0);
    expect(full.writeOutageMs).toBeGreaterThan(3000);
    expect(Math.abs(thinned.writeOutageMs - full.writeOutageMs)).toBeLessThan(300);
  });
});
