/** Tests Sentinel's leader election: one vote per epoch, and the number of votes that a leader needs. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bytes } from '../../../../engine/core/bytes.ts';
import { leaderOf, vote } from '../../../../engine/sentinel/election.ts';
import { OWN_ID, SentinelBench } from '../../../support/sentinelBench.ts';

const id = (digit: string): string => digit.repeat(40);
const ask = (bench: SentinelBench, epoch: number, candidate: string): unknown =>
  bench.run('sentinel', 'is-master-down-by-addr', '10.0.1.1', '6379', String(epoch), candidate);

describe('voting', () => {
  test('a sentinel votes for the first candidate of an epoch, and reports that vote to later ones', () => {
    const bench = new SentinelBench();
    expect(ask(bench, 3, id('b'))).toEqual([0, id('b'), 3]);
    expect(ask(bench, 3, id('c'))).toEqual([0, id('b'), 3]);
    expect(ask(bench, 2, id('c'))).toEqual([0, id('b'), 3]);
    expect(ask(bench, 4, id('c'))).toEqual([0, id('c'), 4]);
    expect(
      bench.host.notes.filter((note) => note.kind === 'vote').map(({ epoch, candidate }) => [epoch, candidate]),
    ).toEqual([
      [3, id('b')],
      [4, id('c')],
    ]);
  });

  test('a sentinel does not vote without a candidate, or for a primary that it does not monitor', () => {
    const bench = new SentinelBench();
    expect(ask(bench, 3, '*')).toEqual([0, '*', 0]);
    expect(bench.run('sentinel', 'is-master-down-by-addr', '10.9.9.9', '6379', '3', id('b'))).toEqual([0, '*', 0]);
    expect(bench.sentinel.currentEpoch).toBe(0);
    expect(bench.saves).toBe(0);
  });

  test.each(['-1', '9007199254740993', '9223372036854775807'])(
    'a sentinel does not vote in the out-of-range epoch %s',
    (epoch) => {
      const bench = new SentinelBench();
      expect(bench.run('sentinel', 'is-master-down-by-addr', '10.0.1.1', '6379', epoch, id('b'))).toEqual([0, '*', 0]);
      expect(bench.sentinel.currentEpoch).toBe(0);
      expect(bench.saves).toBe(0);
    },
  );

  test("a vote is saved before the reply, and delays the voter's own failover attempt", () => {
    const bench = new SentinelBench();
    const before = bench.host.nowMs;
    ask(bench, 3, id('b'));
    expect(bench.saves).toBe(2);
    expect(bench.primary.failoverStartMs).toBeGreaterThanOrEqual(before);
    expect(bench.primary.failoverStartMs).toBeLessThan(before + 1000);
    expect(bench.events()).toEqual(['+new-epoch 3', `+vote-for-leader ${id('b')} 3`]);
  });

  test("a sentinel's vote for itself does not delay its own failover attempt", () => {
    const bench = new SentinelBench();
    vote(bench.sentinel, bench.primary, 3, OWN_ID);
    expect(bench.primary.failoverStartMs).toBe(0);
  });

  test('a sentinel does not vote in a past epoch, even if it cast no vote in that epoch', () => {
    const bench = new SentinelBench({ lines: ['current-epoch 9', 'leader-epoch one 2'] });
    expect(ask(bench, 5, id('b'))).toEqual([0, '*', 2]);
  });

  test("a sentinel's vote is valid even if saving the configuration fails", () => {
    const bench = new SentinelBench();
    bench.canSave = false;
    expect(ask(bench, 3, id('b'))).toEqual([0, id('b'), 3]);
  });

  test('the injected bug votesTwice makes a sentinel vote twice in one epoch', () => {
    const bench = new SentinelBench({ bugs: { votesTwice: true } });
    ask(bench, 3, id('b'));
    expect(ask(bench, 3, id('c'))).toEqual([0, id('c'), 3]);
  });
});

describe('vote counting', () => {
  /**
   * A reference model: this sentinel votes for the front-runner, which needs a majority of all sentinels and the
   * quorum.
   */
  const winnerOf = (votes: readonly (string | null)[], quorum: number): string | null => {
    const counts = new Map<string, number>();
    for (const candidate of votes) if (candidate !== null) counts.set(candidate, (counts.get(candidate) ?? 0) + 1);
    const front = [...counts].reduce<readonly [string, number]>(
      (best, one) => (one[1] > best[1] ? one : best),
      [OWN_ID, 0],
    );
    const total = front[1] + 1;
    const known = votes.length + 1;
    return total >= Math.max(Math.floor(known / 2) + 1, quorum) ? front[0] : null;
  };

  test('a leader needs a majority of all known sentinels and the quorum, for any set of votes', async () => {
    const candidates = fc.option(fc.constantFrom(id('b'), id('c'), String(OWN_ID)), { nil: null });
    await fc.assert(
      fc.property(fc.array(candidates, { maxLength: 6 }), fc.integer({ min: 1, max: 8 }), (votes, quorum) => {
        const bench = new SentinelBench({ quorum, lines: ['current-epoch 7'] });
        for (const [index, leader] of votes.entries()) {
          const digit = (index + 1).toString(16);
          bench.peer(digit);
          bench.peerState(digit).leader = leader === null ? null : bytes(leader);
          bench.peerState(digit).leaderEpoch = 7;
        }
        expect(leaderOf(bench.sentinel, bench.primary, 7).leader).toBe(winnerOf(votes, quorum));
      }),
    );
  });

  test('votes from another epoch are ignored, and silent sentinels still raise the majority needed', () => {
    const bench = new SentinelBench({ lines: ['current-epoch 7'] });
    for (const digit of ['1', '2', '3', '4']) bench.peer(digit);
    for (const digit of ['1', '2']) bench.peerState(digit).leader = OWN_ID;
    bench.peerState('1').leaderEpoch = 7;
    bench.peerState('2').leaderEpoch = 6;
    expect(leaderOf(bench.sentinel, bench.primary, 7)).toMatchObject({ leader: null, votes: 2, known: 5 });
    bench.peerState('2').leaderEpoch = 7;
    expect(leaderOf(bench.sentinel, bench.primary, 7)).toMatchObject({ leader: OWN_ID, votes: 3, known: 5 });
  });

  test('a sentinel that voted for another candidate does not count itself among its own voters', () => {
    const bench = new SentinelBench({ quorum: 1 });
    bench.peer('1');
    bench.peer('2');
    ask(bench, 7, id('c'));
    bench.peerState('1').leader = OWN_ID;
    bench.peerState('1').leaderEpoch = 7;
    expect(leaderOf(bench.sentinel, bench.primary, 7)).toMatchObject({ leader: null, votes: 1 });
  });
});
