/**
 * A generated Node.js service must get the same verdicts for each kind of fault from `faultline sweep` as from
 * `sim.everyFault` with `sim.start`. Both have their default limits.
 */
import { expect, test, vi } from 'vitest';
import type { SweepFault } from '../../scenarios/api/test.ts';
import { DEFECT_NAMES, type DefectName, servicePair } from '../support/sweptServices.ts';
import type { Library } from '../support/sweptServices/plan.ts';
import { type VerdictsByKind, only, sweepByCommand, sweepBySimulate } from '../support/sweptServices/sweeps.ts';
import { IS_NIGHTLY } from '../support/tiers.ts';

// The command mostly waits, but too many processes that start at once make the services' own timeouts expire.
vi.setConfig({ maxConcurrency: 2 });

/** `simulate` tries these after the body, whose assertions therefore cannot see their writes. */
const AFTER_BODY: readonly SweepFault[] = ['down', 'frozen', 'emptied', 'downAtStart'];
/** Not `delayed`, whose lengths differ between the two. */
const KINDS: readonly SweepFault[] = ['requestLost', 'replyLost', 'full', 'restarted', 'resetTwice', ...AFTER_BODY];

type Case = readonly [DefectName, Library, readonly SweepFault[]];

/** One case for each verdict. Its kinds are tried besides those that expose the defect. */
const IN_CI: readonly Case[] = [
  ['has no timeout', 'ioredis', ['emptied']],
  ['loses its subscriber', 'ioredis', []],
  ['crashes when its write fails', 'node-redis', []],
  ['needs its cache for a write', 'ioredis', []],
  ['retries a write that adds', 'node-redis', ['requestLost']],
  ['hides a failed write', 'ioredis', []],
];

const CASES = (
  IS_NIGHTLY
    ? DEFECT_NAMES.map((name, index): Case => [name, index % 2 === 0 ? 'ioredis' : 'node-redis', KINDS])
    : IN_CI
).map(([name, library, more]) => ({ ...servicePair(name, library), more }));

const comparable = (verdicts: VerdictsByKind): VerdictsByKind =>
  Object.fromEntries(
    Object.entries(verdicts).map(([kind, found]) => [
      kind,
      AFTER_BODY.includes(kind as SweepFault) ? found.filter((one) => one !== 'twice' && one !== 'unwritten') : found,
    ]),
  );

test.concurrent.for(CASES)(
  'a service that $defect gets the same verdicts from the command as from simulate, with $library',
  { timeout: 900_000 },
  async ({ bug, verdict, exposedBy, more }, { signal }) => {
    const kinds = [...new Set([...exposedBy, ...more])];
    const [real, simulated] = await Promise.all([
      sweepByCommand(bug, [...only(kinds), '--jobs', '2'], signal),
      sweepBySimulate(bug, kinds, signal),
    ]);
    expect(simulated).toMatchObject(Object.fromEntries(exposedBy.map((kind) => [kind, [verdict]])));
    expect(comparable(real.verdicts), real.account).toEqual(simulated);
  },
);
