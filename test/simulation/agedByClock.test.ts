/** A cluster replica measures the age of its data by its own clock. */
import { expect, test } from 'vitest';
import { readScenario } from '../../scenarios/authoring/resolve.ts';
import { noOtherFiles } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { runScenario } from '../../sim/run/run.ts';

const directives = [
  ['cluster-node-timeout', '2000'],
  ['repl-diskless-sync-delay', '0'],
];
const shard = (first: number, last: number) => ({ kind: 'primary', slots: [{ first, last }] });

test.for([
  [60_000, 8200, true],
  [60_000, 4000, false],
  [5000, 8200, false],
] as const)(
  "a replica's clock jump of %i ms at %i ms does not fail the run (data too old to fail over: %s)",
  ([byMs, atMs, isTooOld]) => {
    const file = {
      name: 'aged by its clock',
      topology: {
        processes: ['n1', 'n2', 'n3', 'n4'].map((name) => ({ name, directives })),
        cluster: {
          parts: [shard(0, 5460), shard(5461, 10_922), shard(10_923, 16_383), { kind: 'replica', primary: 0 }],
        },
      },
      plan: [
        { when: { atMs: 8000 }, do: 'stop', target: 'n1' },
        { when: { atMs }, do: 'clockJump', target: 'n4', with: { byMs } },
      ],
      durationMs: 15_000,
      settlingMs: 20_000,
      expects: { verdicts: { 'stall-is-excusable': 'holds' } },
    };
    const { failures, verdicts } = runScenario(readScenario(file, 'file', noOtherFiles), 1);
    expect(failures).toEqual([]);
    expect(verdicts.some(({ excuse = '' }) => excuse.includes('the data of n4 became too old'))).toBe(isTooOld);
  },
);
