/**
 * The oracle of the plugin `shardSweeps`: generated projects mix sweeps with other tests, and real Vitest runs them. The
 * generator knows which faults must be tried, and how each test must end.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hasFault } from '../../scenarios/node/script/repeat/shard.ts';
import { sample } from '../support/sample.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { IMPORTS, configText, vitestProject } from './vitestProjects.ts';

/** `odd` and `even` fail with the faults of those numbers. The other kinds have one special fault, in the last seed. */
const KINDS = ['accepted', 'stale', 'met', 'unmet', 'odd', 'even'] as const;

interface Sweep {
  readonly kind: (typeof KINDS)[number];
  readonly commands: number;
  readonly seeds: number;
  /** The special fault. */
  readonly number: number;
}

const sweepOf = (kind: Sweep['kind']): fc.Arbitrary<Sweep> =>
  fc
    .record({ commands: fc.integer({ min: 4, max: 6 }), seeds: fc.integer({ min: 1, max: 3 }), at: fc.nat() })
    .map(({ commands, seeds, at }) => ({ kind, commands, seeds, number: 1 + (at % (2 * commands)) }));

const sourceOf = ({ kind, commands, seeds, number }: Sweep): string => {
  const isSpecial = `number === ${number} && sim.seed === ${seeds}`;
  const accept = `options: { accept: [{ fault: '${number % 2 === 1 ? 'requestLost' : 'replyLost'}', reason: 'known' }] },`;
  const failing = (rest: number) => `if (number > 0 && number % 2 === ${rest}) throw new Error('bug ' + number)`;
  const [options, then] = {
    accepted: [accept, `if (${isSpecial}) throw new Error('bug')`],
    stale: [accept, ''],
    met: ['', `sim.sometimes('rare', ${isSpecial})`],
    unmet: ['', "sim.sometimes('rare', false)"],
    odd: ['', failing(1)],
    even: ['', failing(0)],
  }[kind];
  return `test('${kind}', () => sweep('${kind}', { commands: ${commands}, seeds: ${seeds}, ${options} then: (number, sim) => { ${then} } }));`;
};

const others = (file: string): string => `
import { simulate } from 'faultline/test';
test('plain ${file}', () => log('once plain ${file}'));
test('unswept ${file}', () => simulate({ deployment: 'standalone' }, () => log('once unswept ${file}')));
`;

/** Moves the special fault out of the part of the test's own worker, so that only a merge can see it. */
const elsewhere = (sweep: Sweep, count: number): Sweep =>
  hasFault({ index: 1, count }, sweep.seeds, sweep.number)
    ? elsewhere({ ...sweep, number: 1 + (sweep.number % (2 * sweep.commands)) }, count)
    : sweep;

/** Each project has three of the kinds, and two projects in a row have all. Every second pair runs as a shard of CI. */
const projects = sample(
  fc.record({
    sweeps: fc.tuple(...KINDS.map(sweepOf)).chain((all) => fc.shuffledSubarray([...all], { minLength: all.length })),
    processes: fc.shuffledSubarray([2, 3], { minLength: 2 }),
    index: fc.integer({ min: 1, max: 2 }),
  }),
  { seed: SEED, numRuns: fewerInCi(12, 2), unbiased: true },
).flatMap(({ sweeps, processes, index }, pair) =>
  processes.map((count, half) => ({
    name: 2 * pair + half,
    sweeps: sweeps.slice(3 * half, 3 * half + 3).map((sweep) => (pair === 0 ? elsewhere(sweep, count) : sweep)),
    processes: count,
    shard: pair % 2 === 0 ? { index: 1, count: 1 } : { index, count: 2 },
  })),
);

test.for(projects)(
  'project $name tries each fault of shard $shard.index/$shard.count in $processes processes, and has its known verdicts',
  ({ sweeps, processes, shard }) => {
    const [first = '', ...rest] = sweeps.map(sourceOf);
    const run = vitestProject({
      'vitest.config.js': configText({ processes, partMsMin: 0 }),
      'a.test.js': `${IMPORTS}${others('a')}${first}`,
      'b.test.js': `${IMPORTS}describe('suite', () => { ${rest.join('\n')} });${others('b')}`,
    }).run('', shard.count === 1 ? '' : `FAULTLINE_SHARD=${shard.index}/${shard.count}`);
    expect(run.logged('once'), run.printed).toEqual(['plain a', 'plain b', 'unswept a', 'unswept b']);
    expect(run.printed).not.toMatch(/takes over|repeating/);
    const verdicts = sweeps.map(({ kind, commands, seeds }) => {
      const numbersOf = (seed: number): readonly number[] =>
        Array.from({ length: 2 * commands }, (_, at) => at + 1).filter((number) => hasFault(shard, seed, number));
      const failingOf = (seed: number) => numbersOf(seed).filter((number) => kind === (number % 2 ? 'odd' : 'even'));
      const all = Array.from({ length: seeds }, (_, at) => at + 1);
      const failedSeed = all.find((seed) => failingOf(seed).length > 0);
      const { status, message } = run.tests.find(({ title }) => title === kind) ?? expect.fail(run.printed);
      const faultsOf = (seed: number) => numbersOf(seed).map((number) => `${seed} ${number}`);
      const tried = run.logged(`fault ${kind}`);
      expect(run.processes(`fault ${kind}`), kind).toBe(processes);
      if (failedSeed === undefined) expect(tried, kind).toEqual(all.flatMap(faultsOf).sort());
      else {
        // A fault that fails is run again, and other processes may have begun the next seed.
        const passing = (one: string) => !failingOf(failedSeed).some((number) => one === `${failedSeed} ${number}`);
        expect(tried.filter((one) => one.startsWith(`${failedSeed} `) && passing(one))).toEqual(
          faultsOf(failedSeed).filter(passing).sort(),
        );
        expect(message).toContain(
          `fails with ${failingOf(failedSeed).length} of ${numbersOf(failedSeed).length} faults`,
        );
      }
      const recordings = failingOf(failedSeed ?? 1).map((number) => `-${kind}-${failedSeed}-fault-${number}.json`);
      const saved = run.saved.filter((name) => name.endsWith('.json') && name.includes(`-${kind}-`));
      expect(saved.map((name) => name.slice(1))).toEqual(recordings.sort());
      const whole: Partial<Record<Sweep['kind'], string>> = {
        stale: 'an entry of accept matches no failure',
        unmet: "sim.sometimes: never true in any seed: 'rare'",
      };
      const reason = shard.count === 1 ? whole[kind] : undefined;
      expect(message).toContain(reason ?? '');
      expect(status, message).toBe(reason === undefined && failedSeed === undefined ? 'passed' : 'failed');
      return status;
    });
    expect(run.tests).toHaveLength(sweeps.length + 4);
    expect(run.tests.filter(({ status }) => status !== 'passed')).toHaveLength(
      verdicts.filter((one) => one === 'failed').length,
    );
    expect(run.status).toBe(verdicts.includes('failed') ? 1 : 0);
  },
);
