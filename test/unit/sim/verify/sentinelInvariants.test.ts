/** Tests each Sentinel invariant with instrumentation events that satisfy it and events that violate it. */
import { describe, expect, test } from 'vitest';
import { type Bytes, type Note, SENTINEL_EVENT, bytes, causeId } from '../../../../engine/index.ts';
import type { Check, FinalState } from '../../../../sim/verify/check.ts';
import { EpochsNeverGoBack } from '../../../../sim/verify/invariants/epochsNeverGoBack.ts';
import { FailoverNeedsQuorum } from '../../../../sim/verify/invariants/failoverNeedsQuorum.ts';
import { MonitoredNodes } from '../../../../sim/verify/views/monitoredNodes.ts';
import { OneLeaderPerEpoch } from '../../../../sim/verify/invariants/oneLeaderPerEpoch.ts';
import { OneVotePerEpoch } from '../../../../sim/verify/invariants/oneVotePerEpoch.ts';
import { OnlyListedPromoted } from '../../../../sim/verify/invariants/onlyListedPromoted.ts';
import { PriorityZero } from '../../../../sim/verify/invariants/priorityZero.ts';
import type { SentinelView } from '../../../../sim/verify/views/sentinelView.ts';
import { A, B, say, sentinel, view } from './fixtures.ts';

/** Passes the instrumentation events of the named sentinels to `check`, numbered from 1, and returns its result. */
const verdictOf = (check: Check, notes: readonly (readonly [string, Note])[]): readonly [string, string, number?] => {
  const views = new Map<string, SentinelView>();
  for (const [index, [name, note]] of notes.entries()) {
    const one = views.get(name) ?? sentinel(name);
    views.set(name, one);
    one.note(note);
    check.sentinelNote?.(one, note, causeId(index + 1));
  }
  const { verdict, detail, event } = check.finish({} as FinalState);
  return event === undefined ? [verdict, detail] : [verdict, detail, event];
};

describe('one-vote-per-epoch', () => {
  test('one-vote-per-epoch holds if each sentinel votes for one candidate per epoch', () => {
    expect(
      verdictOf(new OneVotePerEpoch(), [
        ['s1', say.vote(1, A)],
        ['s2', say.vote(1, B)],
        ['s1', say.vote(2, B)],
        ['s1', say.vote(2, B)],
      ]),
    ).toEqual(['holds', '4 votes']);
  });

  test('votes for two candidates in one epoch are a violation, even across a restart', () => {
    const check = new OneVotePerEpoch();
    const first = sentinel('s1');
    check.sentinelNote(first, say.vote(3, A), causeId(1));
    first.ended();
    check.sentinelNote(first, say.vote(4, A), causeId(2));
    check.sentinelNote(first, say.vote(3, B), causeId(3));
    expect(check.finish()).toMatchObject({
      verdict: 'violated',
      detail: 's1 voted in epoch 3 of mymain for aaaaaaaa and also for bbbbbbbb',
      event: 3,
    });
  });

  test('a sentinel may vote again in an epoch after its primary was removed and monitored again', () => {
    expect(
      verdictOf(new OneVotePerEpoch(), [
        ['s1', say.vote(1, A)],
        ['s1', say.event(SENTINEL_EVENT.unmonitor)],
        ['s1', say.vote(1, B)],
      ])[0],
    ).toBe('holds');
  });

  test.each([
    [true, 'holds'],
    [false, 'violated'],
  ])(
    'a second vote in an epoch is allowed only after a restart with a new configuration file (%s)',
    (hasNewConfig, verdict) => {
      const [voter, other] = [sentinel('s1'), sentinel('s2')];
      const [votes, leaders] = [new OneVotePerEpoch(), new OneLeaderPerEpoch([voter, other])];
      for (const [index, [leader, candidate]] of (
        [
          [voter, A],
          [other, B],
        ] as const
      ).entries()) {
        Object.assign(voter.process, { starts: index + 1, hasNewConfig });
        voter.note(say.vote(1, candidate));
        votes.sentinelNote(voter, say.vote(1, candidate), causeId(index));
        leaders.sentinelNote(leader, say.leader(1, candidate, 2), causeId(index));
      }
      expect([votes.finish().verdict, leaders.finish().verdict]).toEqual([verdict, verdict]);
    },
  );

  test('one-vote-per-epoch is not exercised without votes', () =>
    expect(verdictOf(new OneVotePerEpoch(), [])[0]).toBe('not exercised'));
});

describe('one-leader-per-epoch', () => {
  test('one-leader-per-epoch holds for different leaders in different epochs', () => {
    expect(
      verdictOf(new OneLeaderPerEpoch([]), [
        ['s1', say.leader(1, A, 2)],
        ['s2', say.leader(2, B, 2)],
      ]),
    ).toEqual(['holds', '2 elections']);
  });

  test('two leaders in the same epoch violate one-leader-per-epoch', () => {
    expect(
      verdictOf(new OneLeaderPerEpoch([]), [
        ['s1', say.leader(1, A, 2)],
        ['s2', say.leader(1, B, 2)],
      ]),
    ).toEqual(['violated', 's1 and s2 were both elected in epoch 1 of mymain', 2]);
  });

  test('the leader of a forced failover does not count as elected', () => {
    expect(
      verdictOf(new OneLeaderPerEpoch([]), [
        ['s1', say.leader(1, A, 1, 3, 2, true)],
        ['s2', say.leader(1, B, 2)],
      ])[0],
    ).toBe('holds');
  });
});

describe('elections as Redis counts them', () => {
  const late = (note: Note): Note => ({ ...note, countedEpoch: 2 }) as Note;

  test('two groups of sentinels that do not know each other may each elect a leader in one epoch', () => {
    const all = ['s1', 's2', 's3', 's4'].map((name) => sentinel(name));
    for (const one of all) one.note(say.belief('10.0.0.1:6379'));
    const verdict = (known: number): string => {
      const check = new OneLeaderPerEpoch(all);
      for (const [index, leader] of [A, B].entries())
        check.sentinelNote(all[index] as SentinelView, say.leader(1, leader, 2, known), causeId(1));
      return check.finish().verdict;
    };
    expect(verdict(2)).toBe('not exercised');
    expect(verdict(4)).toBe('violated');
  });

  test('votes in the current epoch count for a failover that started in an earlier epoch', () => {
    expect(
      verdictOf(new OneLeaderPerEpoch([]), [
        ['s1', say.leader(1, A, 2)],
        ['s2', late(say.leader(1, B, 2))],
      ])[0],
    ).toBe('holds');
    const begun = [
      ['s1', say.odown(2, 2)],
      ['s1', say.event(SENTINEL_EVENT.tryFailover)],
      ['s1', say.vote(1, A)],
      ['s2', say.vote(2, A)],
    ] as const;
    expect(verdictOf(new FailoverNeedsQuorum(), [...begun, ['s1', late(say.leader(1, A, 2))]])[0]).toBe('holds');
    expect(verdictOf(new FailoverNeedsQuorum(), [...begun, ['s1', say.leader(1, A, 2)]])[0]).toBe('violated');
  });
});

describe('epochs-never-go-back', () => {
  test("epochs-never-go-back holds if each sentinel's epochs increase or stay the same", () => {
    expect(
      verdictOf(new EpochsNeverGoBack(), [
        ['s1', say.epoch(0, 0)],
        ['s1', say.epoch(2, 1)],
        ['s1', say.epoch(2, 2)],
        ['s2', say.epoch(1, 1)],
      ]),
    ).toEqual(['holds', '4 epochs']);
  });

  test.each([
    [say.epoch(2, 1), 's1 went back from epoch 3 to 2'],
    [say.epoch(3, 0), 's1 went back from config epoch 1 to 0 for mymain'],
  ])('a lower current epoch or config epoch is a violation, even after a restart', (note, detail) => {
    const check = new EpochsNeverGoBack();
    const first = sentinel('s1');
    check.sentinelNote(first, say.epoch(3, 1), causeId(1));
    first.ended();
    check.sentinelNote(first, note, causeId(2));
    expect(check.finish()).toMatchObject({ verdict: 'violated', detail, event: 2 });
  });

  test('a restarted sentinel may forget the epoch of its failover attempt, unless it had voted in that epoch', () => {
    const begun = (...more: readonly Note[]): string => {
      const check = new EpochsNeverGoBack();
      const first = sentinel('s1');
      const notes = [say.epoch(1, 0), say.vote(1, A), say.epoch(2, 0), say.event(SENTINEL_EVENT.tryFailover), ...more];
      for (const note of notes) check.sentinelNote(first, note, causeId(1));
      Object.assign(first.process, { starts: 2 });
      check.sentinelNote(first, say.epoch(1, 0), causeId(2));
      return check.finish().verdict;
    };
    expect(begun()).toBe('holds');
    expect(begun(say.vote(2, A))).toBe('violated');
    // Without a restart, the epoch must never decrease.
    expect(begun(say.epoch(1, 0))).toBe('violated');
  });

  test('a restarted sentinel may forget a newer config epoch, unless a later vote had saved its configuration', () => {
    const heard = (...more: readonly Note[]): string => {
      const check = new EpochsNeverGoBack();
      const first = sentinel('s1');
      for (const note of [say.epoch(2, 1), say.event(SENTINEL_EVENT.switchPrimary), say.epoch(2, 2), ...more])
        check.sentinelNote(first, note, causeId(1));
      Object.assign(first.process, { starts: 2 });
      check.sentinelNote(first, say.epoch(2, 1), causeId(2));
      return check.finish().verdict;
    };
    expect(heard()).toBe('holds');
    expect(heard(say.vote(3, A))).toBe('violated');
  });

  test("removing a monitored primary resets its config epoch, but not the sentinel's current epoch", () => {
    const removed = [
      ['s1', say.epoch(3, 3)],
      ['s1', say.event(SENTINEL_EVENT.unmonitor)],
    ] as const;
    expect(verdictOf(new EpochsNeverGoBack(), [...removed, ['s1', say.epoch(3, 0)]])[0]).toBe('holds');
    expect(verdictOf(new EpochsNeverGoBack(), [...removed, ['s1', say.epoch(2, 0)]])[0]).toBe('violated');
  });
});

describe('failover-needs-quorum-and-majority', () => {
  const begun = [
    ['s1', say.odown(2, 2)],
    ['s1', say.event(SENTINEL_EVENT.tryFailover)],
    ['s1', say.vote(1, A)],
  ] as const;
  const verdict = (...notes: readonly (readonly [string, Note])[]): readonly [string, string, number?] =>
    verdictOf(new FailoverNeedsQuorum(), notes);

  test('a failover is valid if the quorum agreed on ODOWN and a majority voted', () => {
    expect(verdict(...begun, ['s2', say.vote(1, A)], ['s1', say.leader(1, A, 2)])).toEqual([
      'holds',
      '1 election with the votes counted',
    ]);
  });

  test('an election stays valid if the primary leaves ODOWN after the failover has started', () => {
    expect(
      verdict(
        ...begun,
        ['s1', say.event(SENTINEL_EVENT.noOdown)],
        ['s2', say.vote(1, A)],
        ['s1', say.leader(1, A, 2)],
      )[0],
    ).toBe('holds');
  });

  test('a forced failover needs neither a quorum nor a majority', () => {
    expect(verdict(['s1', say.leader(1, A, 1, 3, 2, true)])[0]).toBe('not exercised');
  });

  test.each([
    [
      'fewer votes than the majority',
      [...begun, ['s1', say.leader(1, A, 1)]],
      's1 led a failover of mymain in epoch 1 with only 1 of the 2 required votes',
    ],
    [
      'votes that reach the majority but not the quorum',
      [
        ['s1', say.odown(3, 3)],
        ['s1', say.event(SENTINEL_EVENT.tryFailover)],
        ['s1', say.vote(1, A)],
        ['s2', say.vote(1, A)],
        ['s1', say.leader(1, A, 2, 3, 3)],
      ],
      's1 led a failover of mymain in epoch 1 with only 2 of the 3 required votes',
    ],
    [
      'counted votes that the leader never received',
      [...begun, ['s2', say.vote(1, B)], ['s1', say.leader(1, A, 2)]],
      's1 led a failover of mymain in epoch 1, but received votes from 1 sentinel and needed 2',
    ],
    [
      'a primary that was never ODOWN',
      [...begun.slice(1), ['s2', say.vote(1, A)], ['s1', say.leader(1, A, 2)]],
      's1 led a failover of mymain in epoch 1, but the primary was not ODOWN',
    ],
    [
      'a primary that left ODOWN before the failover started',
      [
        begun[0],
        ['s1', say.event(SENTINEL_EVENT.noOdown)],
        ...begun.slice(1),
        ['s2', say.vote(1, A)],
        ['s1', say.leader(1, A, 2)],
      ],
      's1 led a failover of mymain in epoch 1, but the primary was not ODOWN',
    ],
    [
      'fewer sentinels than the quorum saw the primary as down',
      [['s1', say.odown(1, 2)], ...begun.slice(1), ['s2', say.vote(1, A)], ['s1', say.leader(1, A, 2)]],
      's1 led a failover of mymain in epoch 1, but only 1 agreed that the primary was down and the quorum is 2',
    ],
  ] as readonly (readonly [string, readonly (readonly [string, Note])[], string])[])(
    'a failover without the required quorum and majority is a violation: %s',
    (_, notes, detail) => {
      expect(verdict(...notes).slice(0, 2)).toEqual(['violated', detail]);
    },
  );
});

describe('priority-zero-never-promoted', () => {
  test('a sentinel may select a replica with a non-zero priority', () => {
    expect(verdictOf(new PriorityZero(), [['s1', say.selected('10.0.0.2:6379', 1)]])).toEqual([
      'holds',
      '1 replica selected for promotion',
    ]);
  });
  test('selecting a replica with priority 0 is a violation', () => {
    expect(verdictOf(new PriorityZero(), [['s1', say.selected('10.0.0.2:6379', 0)]])).toEqual([
      'violated',
      's1 selected 10.0.0.2:6379, whose priority is 0',
      1,
    ]);
  });
});

describe('only-listed-replicas-promoted', () => {
  const nodes = { '1': view('r0'), '2': view('r1'), '3': view('below') };
  const find = (place: Bytes): (typeof nodes)['1'] | null => nodes[place.slice(7, 8) as keyof typeof nodes] ?? null;

  /** Returns the verdict for the events of s1. r1 replicates from r0, the monitored primary, and `below` from r1. */
  const chosen = (...notes: readonly Note[]): readonly [string, string, number?] => {
    const named = new MonitoredNodes(find);
    for (const [node, primary] of [
      [nodes['2'], '10.0.0.1:6379'],
      [nodes['3'], '10.0.0.2:6379'],
    ] as const) {
      node.primary = bytes(primary);
      named.note(node, { kind: 'sync', state: 'connected', detail: '', because: [] });
    }
    named.sentinelNote(say.belief('10.0.0.1:6379'));
    for (const note of notes) named.sentinelNote(note);
    return verdictOf(
      new OnlyListedPromoted(named, find),
      notes.map((note) => ['s1', note] as const),
    );
  };

  test('a sentinel may select a direct replica, or a former primary after its replacement', () => {
    expect(chosen(say.selected('10.0.0.2:6379'))[0]).toBe('holds');
    expect(chosen(say.selected('10.0.0.2:6379'), say.belief('10.0.0.2:6379'), say.selected('10.0.0.1:6379'))).toEqual([
      'holds',
      '2 replicas selected for promotion',
    ]);
  });

  test('a sentinel may select a sub-replica only after the node above it has become the primary', () => {
    expect(chosen(say.selected('10.0.0.3:6379'))).toEqual([
      'violated',
      's1 selected below, which was never a replica of any primary of mymain',
      1,
    ]);
    expect(chosen(say.belief('10.0.0.2:6379'), say.selected('10.0.0.3:6379'))[0]).toBe('holds');
  });

  test('selecting an address that belongs to no data node is a violation', () => {
    expect(chosen(say.selected('10.0.0.9:6379'))).toEqual([
      'violated',
      's1 selected 10.0.0.9:6379, which is not a data node',
      1,
    ]);
  });

  test('a replica whose only PSYNC was refused does not count as discoverable by sentinels', () => {
    const named = new MonitoredNodes(find);
    const asked = nodes['3'];
    asked.primary = bytes('10.0.0.1:6379');
    named.sentinelNote(say.belief('10.0.0.1:6379'));
    named.note(asked, { kind: 'sync', state: 'handshake', detail: 'ping', because: [] });
    expect(named.has(bytes('mymain'), asked)).toBe(false);
    named.note(asked, { kind: 'sync', state: 'handshake', detail: 'psync', because: [] });
    expect(named.has(bytes('mymain'), asked)).toBe(true);
    named.note(asked, {
      kind: 'sync',
      state: 'connect',
      detail: "NOMASTERLINK Can't SYNC while not connected with my master",
      because: [],
    });
    expect(named.has(bytes('mymain'), asked)).toBe(false);
    named.note(asked, { kind: 'sync', state: 'transfer', detail: '', because: [] });
    expect(named.has(bytes('mymain'), asked)).toBe(true);
  });

  test('a replica whose PSYNC was once not refused stays discoverable by sentinels after a later refusal', () => {
    const named = new MonitoredNodes(find);
    const asked = nodes['3'];
    asked.primary = bytes('10.0.0.1:6379');
    named.sentinelNote(say.belief('10.0.0.1:6379'));
    for (const detail of ['closed by primary', "NOMASTERLINK Can't SYNC while not connected with my master"]) {
      named.note(asked, { kind: 'sync', state: 'handshake', detail: 'psync', because: [] });
      named.note(asked, { kind: 'sync', state: 'connect', detail, because: [] });
      expect(named.has(bytes('mymain'), asked)).toBe(true);
    }
  });
});
