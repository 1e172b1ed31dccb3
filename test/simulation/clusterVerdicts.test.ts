/**
 * Checks that two real behaviours of Redis Cluster are not reported as violations: a migration target ignores claims
 * for the slot that it imports, and a replica reuses the votes of its last election.
 */
import { describe, expect, test } from 'vitest';
import { clusterFailoverText } from '../../scenarios/cli/output/clusterReport.ts';
import { styleFor } from '../../scenarios/node/io/tables.ts';
import { clusterFailovers } from '../../sim/model/report.ts';
import { causesOf, command, runCase, verdictOf } from './reportedCase.ts';
import { fewerInCi } from '../support/tiers.ts';

const VARIANTS = fewerInCi([
  { seed: 1, version: 'redis-7.0' },
  { seed: 2, version: 'redis-8.2' },
  { seed: 3, version: 'redis-7.2' },
]);

describe('a slot migration whose source dies', () => {
  test.each(VARIANTS)('the loss and outage after a migration source dies are reported as expected: %j', (variant) => {
    const report = runCase('move-source-dies-redis', variant);
    expect(report.failures).toEqual([]);
    expect(verdictOf(report, 'newest-claim-stays')?.verdict).toBe('holds');
    expect(causesOf(report)).toContain('migrated, then held by a node that is importing the slot but does not own it');
    expect(verdictOf(report, 'slot-maps-agree')?.excuse).toMatch(
      /^n2 is still importing slot 3300, so it ignores the new owner n\d/,
    );
  });

  const importing = command(12_000, 'n3', 'CLUSTER', 'SETSLOT', '3300', 'IMPORTING', { idOf: 'n1' });
  const expects = { verdicts: { 'stall-is-excusable': 'holds' } };

  test.each([
    ['stays down', { do: 'stop' }],
    ['returns as a replica', { do: 'kill', forMs: 9000 }],
  ])('an outage caused by a manual SETSLOT IMPORTING is expected if the source %s', (_, fault) => {
    const report = runCase('move-source-dies-redis', {
      with: { plan: [importing, { when: { atMs: 13_000 }, target: 'n1', ...fault }], settlingMs: 5000, expects },
    });
    expect(report.failures).toEqual([]);
    expect(verdictOf(report, 'stall-is-excusable')?.detail).toMatch(/^n3 is still importing slot 3300/);
  });

  test("an importing node accepts the slot's new owner after SETSLOT STABLE", () => {
    const plan = [
      importing,
      { when: { atMs: 13_000 }, do: 'stop', target: 'n1' },
      command(22_000, 'n3', 'CLUSTER', 'SETSLOT', '3300', 'STABLE'),
    ];
    const report = runCase('move-source-dies-redis', { with: { plan, settlingMs: 5000, expects: {} } });
    expect(report.failures).toEqual([]);
    expect(verdictOf(report, 'slot-maps-agree')?.verdict).toBe('holds');
  });
});

describe('a replica that wins again with the votes of its last election', () => {
  test.each(VARIANTS)(
    'a replica promoted again after a manual failback reuses the votes of its first election: %j',
    (variant) => {
      const report = runCase('failover-thrice-redis', variant);
      expect(report.failures).toEqual([]);
      const [first, second, third] = clusterFailovers(report);
      expect([first?.reusesVotes, second?.reusesVotes]).toEqual([undefined, undefined]);
      if (third === undefined) throw new Error('the third failover is missing');
      expect(third).toMatchObject({
        replica: 'n4',
        name: 'n1',
        epoch: first?.epoch,
        isByHand: true,
        reusesVotes: true,
      });
      expect(third.steppedDownMs).toBeGreaterThan(third.atMs);
      expect(third.because.at(-1)).toMatch(/^because at 30.000 s command: n4/);
      expect(clusterFailoverText(styleFor({ isTTY: false, columns: 400 }), third)).toMatch(
        /reused the votes from epoch \d+, as Redis does [^]* n4\s+stepped down at 30/,
      );
      expect(verdictOf(report, 'elected-by-majority')?.comparisons).toBe(2);
    },
  );

  const twice = [command(12_000, 'n4', 'CLUSTER', 'FAILOVER'), command(15_000, 'n1', 'CLUSTER', 'FAILOVER')];

  test.each([
    ['is forced', command(21_000, 'n4', 'CLUSTER', 'FAILOVER', 'FORCE'), true],
    ['is automatic', { when: { atMs: 16_000 }, do: 'stop', target: 'n1' }, false],
  ])(
    'after a failover and a failback, a replica reuses its old votes if the next failover %s',
    (_, third, isByHand) => {
      const report = runCase('failover-thrice-redis', { with: { plan: [...twice, third], settlingMs: 45_000 } });
      expect(report.failures).toEqual([]);
      expect(clusterFailovers(report)[2]).toMatchObject({ reusesVotes: true, isByHand });
      // As in Redis 7.0.15: without its old primary the replica never steps down, and the cluster stays down.
      expect(verdictOf(report, 'stall-is-excusable')?.detail).toMatch(
        isByHand ? /^no unavailability at the end$/ : /^n4 took over with votes from the outdated epoch/,
      );
    },
  );
});
