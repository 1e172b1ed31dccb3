/** Compares the default check with a reference check that runs every fault case in full with all twelve seeds. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runFaultCase } from '../../../scenarios/check/caseRun.ts';
import { caseScenario, recoveryWindowMs } from '../../../scenarios/check/caseScenario.ts';
import { loadDeployment } from '../../../scenarios/check/checkDeployment.ts';
import { singleFailures } from '../../../scenarios/check/failures.ts';
import type { Finding } from '../../../scenarios/check/findings/finding.ts';
import { twinsOf } from '../../../scenarios/check/interchangeable.ts';
import { type DeploymentFile, runScenario } from '../../../sim/index.ts';
import { readSeed } from '../../simulation/resolvedScenario.ts';
import { checkDeployment } from '../../support/inProcess.ts';
import { holdsRate } from '../../support/knownLimits.ts';
import { anySettings, composeFile, sampled } from '../deployments.ts';
import { IS_NIGHTLY, fewerInCi } from '../../support/tiers.ts';
import { conclusions } from './conclusions.ts';
import { sample } from '../../support/sample.ts';

const LONG_MS = 1_800_000;

const seedFile = (file: string): DeploymentFile => ({ file, text: readSeed(file) });

/** For each comparison, whether the default check missed a harm that only a rare seed shows. */
const misses: boolean[] = [];

/** Requires the same conclusions. In the nightly run, the default check may lack a finding about an unexplained harm. */
const expectAgreement = async (file: DeploymentFile, only = ''): Promise<void> => {
  const oracle = await checkDeployment([file], { only, seeds: 12 });
  expect(oracle.report.faults.every(({ runs, sameAs }) => runs === 12 && sameAs === undefined)).toBe(true);
  const own = await checkDeployment([file], { only });
  const isMissed = ({ id }: Finding): boolean =>
    IS_NIGHTLY && id.startsWith('unexplained-') && !own.findings.some((other) => other.id === id);
  misses.push(oracle.findings.some(isMissed));
  expect(conclusions(own)).toEqual(
    conclusions({ ...oracle, findings: oracle.findings.filter((one) => !isMissed(one)) }),
  );
};

describe('the default check compared with --seeds 12', () => {
  const samples = ['replication', 'sentinel', 'cluster'].map((name) => `${name}.compose.yaml`);
  test('the default check matches --seeds 12 for all fault cases of a single server', { tags: 'nightly' }, () =>
    expectAgreement(seedFile('standalone.compose.yaml')),
  );
  test.each([...samples, 'kubernetes.values.yaml', 'five-pods.values.yaml'])(
    'the default check matches --seeds 12 for all fault cases of %s',
    { tags: 'nightly' },
    (file) => expectAgreement(seedFile(file)),
  );

  describe.each(fewerInCi(['standalone', 'replication', 'sentinel', 'cluster'] as const))(
    'generated %s deployments',
    (kind) => {
      test.each(sample(anySettings(kind), sampled(`shortcuts ${kind}`, 3, 1)))(
        'the default check matches --seeds 12 for deployment %#: %j',
        (settings) => expectAgreement(composeFile(settings), IS_NIGHTLY ? '' : '/kill'),
        LONG_MS,
      );
    },
  );

  const slow = fc.tuple(anySettings('cluster'), fc.integer({ min: 5, max: 30 }));
  test.each(sample(slow, sampled('shortcuts of slow clusters', 3, 1)))(
    'the default check matches --seeds 12 for a primary of the cluster %j with a %i s node timeout',
    { tags: 'nightly' },
    (settings, seconds) => expectAgreement(composeFile({ ...settings, downAfterMs: seconds * 1000 }), 'node1/'),
  );

  test('the default check misses a rare harm in few of those deployments', { tags: 'nightly' }, () => {
    const count = misses.filter(Boolean).length;
    expect(holdsRate('deployments in which the default check misses a rare harm', count, misses.length)).toBe(true);
  });

  test('varying downtime triggers more seeds, which find a loss that only one seed in twelve shows', async () => {
    const { report } = await checkDeployment([seedFile('kubernetes.values.yaml')], {
      only: 'redis-node-0/pause',
      findings: false,
    });
    expect(report.faults).toMatchObject([{ verdict: 'loses data', runs: 12, lostShare: { median: 0 } }]);
  });
});

describe('a run that ends early', () => {
  test.each(fewerInCi(['sentinel.compose.yaml', 'kubernetes.values.yaml', 'cluster.compose.yaml']))(
    'runs of %s that end early have the same outcome as full runs',
    async (file) => {
      const topology = loadDeployment({ files: [seedFile(file)], place: null }, {});
      const faultCases = singleFailures(topology);
      const twins = twinsOf(topology, faultCases);
      for (const faultCase of faultCases.filter((one) => !twins.has(one))) {
        const scenario = caseScenario(topology, faultCase, recoveryWindowMs(topology));
        const full = runFaultCase(scenario, 7);
        // The number of writes matters only as the denominator of a loss.
        const acknowledged = full.lost === 0 ? expect.any(Number) : full.acknowledged;
        const { unused: _unused, ...early } = runFaultCase(scenario, 7, {}, true, false);
        expect(early, faultCase.name).toEqual({ ...full, acknowledged });
        // Yield to the event loop, so that the Vitest worker can reply to its parent.
        await new Promise(setImmediate);
      }
    },
  );

  test('a run with a harmless fault ends early, unless maxmemory could still be reached', () => {
    const virtualMs = (flags: string): number => {
      const text = `services:\n  store:\n    image: redis:7.2\n    restart: always\n    command: redis-server --appendonly yes ${flags}\n`;
      const topology = loadDeployment({ files: [{ file: 'compose.yaml', text }], place: null }, {});
      const [kill] = singleFailures(topology);
      return runScenario(caseScenario(topology, kill ?? expect.fail('no fault'), 60_000), 1, { endsEarly: true })
        .virtualMs;
    };
    expect(virtualMs('')).toBeLessThan(35_000);
    expect(virtualMs('--maxmemory 2mb')).toBeGreaterThanOrEqual(150_000);
  });
});
