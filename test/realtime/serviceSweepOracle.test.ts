/**
 * Runs `faultline sweep` on generated services, in Node.js and Python. A defect must get its verdict and no other, and
 * its remedy must pass. Only a limit that the defect exceeds for good is shortened, so no result depends on speed.
 */
import { describe, expect, test, vi } from 'vitest';
import type { SweepFault } from '../../scenarios/api/test.ts';
import { PYTEST, hasToolchain } from '../support/examples.ts';
import { reportMissing } from '../support/requireTool.ts';
import {
  DEFECT_NAMES,
  type DefectName,
  type ServicePair,
  type Verdict,
  servicePair,
} from '../support/sweptServices.ts';
import { LIBRARIES, type Library } from '../support/sweptServices/plan.ts';
import { type CommandSweep, only, sweepByCommand } from '../support/sweptServices/sweeps.ts';
import { IS_NIGHTLY } from '../support/tiers.ts';

// Sweeps mostly wait, but too many that start at once make the services' own timeouts expire.
vi.setConfig({ maxConcurrency: 4 });

const SHORT_LIMITS: Partial<Record<Verdict, readonly string[]>> = {
  slow: ['--within', '2s'],
  unrecovered: ['--recover', '3s'],
};

/** The kinds that a default sweep tries on any deployment, if the request writes. */
const ALWAYS_TRIED: readonly SweepFault[] = [
  ...(['requestLost', 'replyLost', 'delayed', 'full', 'restarted', 'resetTwice'] as const),
  ...(['down', 'frozen', 'emptied', 'downAtStart'] as const),
];

/** Each verdict has a case in both languages. */
const IN_CI: readonly (readonly [DefectName, Library])[] = [
  ['crashes when its write fails', 'ioredis'],
  ['crashes when its write fails', 'redis-py'],
  ['has no timeout', 'node-redis'],
  ['has no timeout', 'redis-py'],
  ['loads its script only once', 'redis-py'],
  ['loses its subscriber', 'node-redis'],
  ['loses its polling worker', 'redis-py'],
  ['disables its cache after an error', 'ioredis'],
  ['needs its cache for a write', 'node-redis'],
  ['needs its cache for a write', 'redis-py'],
  ['retries a write that adds', 'ioredis'],
  ['retries a script that is not idempotent', 'redis-py'],
  ['hides a failed write', 'node-redis'],
  ['hides a failed write', 'redis-py'],
  ['hides a failed write after it has published', 'ioredis'],
  ['hides a failed write after it has queued a job', 'redis-py'],
];

const everyPair = (): readonly ServicePair[] =>
  DEFECT_NAMES.flatMap((name, index) => [
    ...LIBRARIES.map((library) => servicePair(name, library)),
    servicePair(name, index % 2 === 0 ? 'ioredis' : 'redis-py', { variant: 1, on: 'sentinel' }),
    servicePair(name, index % 2 === 0 ? 'redis-py' : 'node-redis', { variant: 1, on: 'managed' }),
  ]);

const withOneKind = (pair: ServicePair): ServicePair => ({ ...pair, exposedBy: pair.exposedBy.slice(-1) });

const PAIRS = IS_NIGHTLY ? everyPair() : IN_CI.map(([name, library]) => withOneKind(servicePair(name, library)));

/** Starting a process costs more than a few faults do. */
const narrowedTo = (kinds: readonly SweepFault[]): readonly string[] => [...only(kinds), '--jobs', '2'];

/** Only caches are swept whole where a failover can lose an acknowledged write. */
const WHOLE: readonly ServicePair[] = [
  servicePair('retries a script that is not idempotent', 'ioredis'),
  servicePair('disables its cache after an error', 'redis-py'),
  ...(IS_NIGHTLY
    ? [
        ...LIBRARIES.map((library) => servicePair('loses its blocking consumer', library, { variant: 2 })),
        ...LIBRARIES.map((library) => servicePair('needs its cache for a write', library, { on: 'managed' })),
        servicePair('needs its cache for a write', 'ioredis', { on: 'sentinel' }),
        servicePair('needs its cache for a write', 'redis-py', { on: 'sentinel' }),
      ]
    : []),
];

const expectPass = (
  { status, ok, failures, faults, verdicts, account }: CommandSweep,
  kinds: readonly SweepFault[],
) => {
  expect({ status, ok, failures }, account).toEqual({ status: 0, ok: true, failures: [] });
  expect(verdicts, account).toMatchObject(Object.fromEntries(kinds.map((kind) => [kind, []])));
  expect(
    faults.filter(({ result }) => result !== 'passed' && result !== 'untried'),
    account,
  ).toEqual([]);
};

if (hasToolchain(PYTEST))
  describe.concurrent('faultline sweep', () => {
    test.for(WHOLE)(
      'the remedy of a service that $defect passes a default sweep, with $library on $on',
      async ({ remedy }, { signal }) => expectPass(await sweepByCommand(remedy, [], signal), ALWAYS_TRIED),
    );

    test.for(PAIRS)(
      'a service that $defect gets the verdict $verdict, with $library on $on',
      async ({ bug, verdict, exposedBy }, { signal }) => {
        const flags = [...narrowedTo(exposedBy), ...(SHORT_LIMITS[verdict] ?? [])];
        const { status, ok, failures, verdicts, account } = await sweepByCommand(bug, flags, signal);
        expect(verdicts, account).toEqual(Object.fromEntries(exposedBy.map((kind) => [kind, [verdict]])));
        expect([status, ok, ...new Set(failures.map((one) => one.verdict))], account).toEqual([1, false, verdict]);
      },
    );

    test.for(PAIRS)(
      'the remedy of a service that $defect passes the same faults, with $library on $on',
      async ({ remedy, exposedBy }, { signal }) =>
        expectPass(await sweepByCommand(remedy, narrowedTo(exposedBy), signal), exposedBy),
    );
  });
else reportMissing('redis-py: see install_python in .ci/install');
