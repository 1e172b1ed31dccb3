/** Tests each cluster invariant with one state in which it holds and one in which it is violated. */
import { describe, expect, test } from 'vitest';
import { type Bytes, type Note, SLOTS, bytes, causeId, micros } from '../../../../engine/index.ts';
import type { Check, CheckResult, FinalState } from '../../../../sim/verify/check.ts';
import { ClusterView } from '../../../../sim/verify/views/clusterView.ts';
import { ConfigEpochsUnique } from '../../../../sim/verify/invariants/configEpochsUnique.ts';
import { HistoryTree } from '../../../../sim/verify/views/historyTree.ts';
import { MinorityStopsWrites } from '../../../../sim/verify/invariants/minorityStopsWrites.ts';
import { NewestClaimStays } from '../../../../sim/verify/invariants/newestClaimStays.ts';
import type { NodeView } from '../../../../sim/verify/views/nodeView.ts';
import { OneClusterVotePerEpoch } from '../../../../sim/verify/invariants/oneClusterVotePerEpoch.ts';
import { OneElectedPerEpoch } from '../../../../sim/verify/invariants/oneElectedPerEpoch.ts';
import { OneOwnerPerSlotEpoch } from '../../../../sim/verify/invariants/oneOwnerPerSlotEpoch.ts';
import { NO_SERVING_PRIMARY } from '../../../../sim/verify/views/serving.ts';
import { SlotEpochsNeverGoBack } from '../../../../sim/verify/invariants/slotEpochsNeverGoBack.ts';
import { SlotMapsAgree } from '../../../../sim/verify/invariants/slotMapsAgree.ts';
import type { SimProcess } from '../../../../sim/world/machine/simProcess.ts';
import { A, B, C, say, view } from './fixtures.ts';

const ALL: readonly number[] = Array.from({ length: SLOTS }, (_, slot) => slot);
const third = (which: number): readonly number[] => ALL.filter((slot) => slot % 3 === which);

const slots = (
  owner: Bytes | null,
  configEpoch: number,
  moved: readonly number[] = [1, 2],
  byCommand = false,
): Note => ({ kind: 'slots', slots: moved, owner, configEpoch, byCommand, because: [] });

const state: FinalState = {
  tree: new HistoryTree(),
  views: [],
  sentinels: [],
  clusterNodes: [],
  serving: NO_SERVING_PRIMARY,
  settledFrom: micros(0),
  now: micros(0),
};

const node = (name: string, id: Bytes, config: number, process: SimProcess['state'] = 'running'): ClusterView => {
  const made = new ClusterView(view(name, process));
  made.node.note({ kind: 'role', role: 'primary', primary: null, because: [] });
  made.note({ kind: 'epoch', name: id, current: config, config });
  return made;
};

/** Returns three primaries that each own a third of the slots, and all know the full slot map. */
const three = (): [ClusterView, ClusterView, ClusterView] => {
  const all: [ClusterView, ClusterView, ClusterView] = [node('a', A, 1), node('b', B, 2), node('c', C, 3)];
  for (const one of all) for (const [which, id] of [A, B, C].entries()) one.note(slots(id, which + 1, third(which)));
  return all;
};

/** Passes a node's instrumentation events to `check`, and returns its result. */
const tell = (check: Check, { node: told }: { readonly node: NodeView }, ...notes: readonly Note[]): CheckResult => {
  for (const note of notes) check.note?.(told, note, causeId(7));
  return check.finish(state);
};

const [a, b] = [node('a', A, 1), node('b', B, 2)];

describe('one-owner-per-slot-and-epoch', () => {
  /** Passes each instrumentation event to its node's view and then to the invariant, and returns the result. */
  const claims = (...told: readonly (readonly [ClusterView, Note])[]): CheckResult => {
    const check = new OneOwnerPerSlotEpoch([a, b]);
    for (const [one, note] of told) {
      one.note(note);
      tell(check, one, note);
    }
    for (const one of [a, b]) one.ended();
    return check.finish();
  };
  test('one-owner-per-slot-and-epoch holds if each new owner has a higher epoch', () => {
    expect(
      claims([a, slots(A, 1)], [b, slots(B, 2)], [a, slots(B, 2)], [a, slots(null, 0)], [a, slots(A, 3)]).verdict,
    ).toBe('holds');
  });
  test('one-owner-per-slot-and-epoch ignores claims with epoch 0', () => {
    expect(claims([a, slots(A, 0)], [b, slots(B, 0)]).verdict).toBe('not exercised');
  });
  test("one-owner-per-slot-and-epoch ignores a node's possibly stale view of other owners", () => {
    expect(claims([b, slots(B, 7)], [a, slots(C, 7)]).verdict).toBe('holds');
  });
  test('two nodes that claim a slot in the same epoch violate one-owner-per-slot-and-epoch', () => {
    expect(claims([a, slots(A, 1)], [b, slots(B, 1, [2])])).toMatchObject({
      verdict: 'violated',
      detail: 'b sees bbbbbbbb as the owner of slot 2 in epoch 1, but aaaaaaaa owned it in that epoch',
      event: 7,
    });
  });
  test('the source and target of a manual slot move may claim the slot with the same epoch', () => {
    const taken: Note = { kind: 'epoch', name: A, current: 4, config: 4 };
    expect(claims([a, slots(A, 1)], [b, slots(B, 4, [2], true)], [a, taken]).verdict).toBe('holds');
    expect(claims([a, slots(A, 1)], [b, slots(B, 4, [2], true)], [b, slots(B, 4, [1])], [a, taken]).verdict).toBe(
      'violated',
    );
  });
  test("a violation is reported if a slot's owner takes on an epoch in which another node owned that slot", () => {
    const taken: Note = { kind: 'epoch', name: B, current: 4, config: 4 };
    expect(claims([a, slots(A, 4)], [b, slots(B, 2)], [b, taken])).toMatchObject({
      verdict: 'violated',
      detail: expect.stringContaining('slot 1 in epoch 4'),
    });
  });
});

describe('slot-epochs-never-go-back', () => {
  test('slot-epochs-never-go-back holds if epochs do not decrease, or an operator moves the slot', () => {
    expect(tell(new SlotEpochsNeverGoBack(), a, slots(A, 1), slots(B, 2), slots(A, 2)).verdict).toBe('holds');
    expect(tell(new SlotEpochsNeverGoBack(), a, slots(B, 9), slots(A, 1, [2], true)).verdict).toBe('holds');
    expect(tell(new SlotEpochsNeverGoBack(), a, slots(B, 9), slots(B, 9, [3])).verdict).toBe('not exercised');
  });
  test('a lower epoch for a slot is not a violation after the slot was unassigned or the node restarted', () => {
    expect(tell(new SlotEpochsNeverGoBack(), a, slots(B, 9), slots(null, 0), slots(A, 1)).verdict).toBe(
      'not exercised',
    );
    const check = new SlotEpochsNeverGoBack();
    tell(check, a, slots(B, 9));
    check.ended(a.node);
    expect(tell(check, a, slots(A, 1)).verdict).toBe('not exercised');
  });
  test('slot-epochs-never-go-back checks each node separately', () => {
    const check = new SlotEpochsNeverGoBack();
    tell(check, a, slots(B, 9));
    expect(tell(check, b, slots(A, 1)).verdict).toBe('not exercised');
  });
  test('a new slot owner with a lower epoch violates slot-epochs-never-go-back', () => {
    expect(tell(new SlotEpochsNeverGoBack(), a, slots(B, 9), slots(A, 1, [2]))).toMatchObject({
      verdict: 'violated',
      detail: 'a sees aaaaaaaa as the owner of slot 2 with epoch 1, but previously saw an owner with epoch 9',
      event: 7,
    });
    // After an operator's command has lowered the epoch, it must still not decrease without a command.
    expect(tell(new SlotEpochsNeverGoBack(), a, slots(B, 9), slots(A, 5, [2], true), slots(B, 4, [2])).verdict).toBe(
      'violated',
    );
  });
});

describe('votes and elections', () => {
  test('a cluster node may vote only once per epoch, even for the same candidate', () => {
    expect(tell(new OneClusterVotePerEpoch(), a, say.vote(1, B), say.vote(2, C)).verdict).toBe('holds');
    expect(tell(new OneClusterVotePerEpoch(), a, say.vote(1, B), say.vote(1, C)).detail).toMatch(
      /^a voted in epoch 1 for b+ and also for c+$/,
    );
    expect(tell(new OneClusterVotePerEpoch(), a, say.vote(1, B), say.vote(1, B)).verdict).toBe('violated');
  });
  test('only one cluster node may be elected in each epoch', () => {
    const check = new OneElectedPerEpoch();
    expect(tell(check, a, say.leader(1, A, 2)).verdict).toBe('holds');
    expect(tell(check, b, say.leader(2, B, 2)).verdict).toBe('holds');
    expect(tell(check, b, say.leader(1, B, 2)).detail).toBe('a and b were both elected in epoch 1');
  });
});

describe('newest-claim-stays', () => {
  test('a slot may pass to an owner with a higher epoch, but reverting to an older owner is a violation', () => {
    const [first, second, other] = three();
    const check = new NewestClaimStays([first, second, other]);
    const told = (which: ClusterView, ...notes: readonly Note[]): CheckResult => {
      for (const note of notes) which.note(note);
      return tell(check, which, ...notes);
    };
    expect(told(first, slots(A, 1, third(0))).verdict).toBe('holds');
    // Only the last result counts, after all nodes have learnt of the new owner.
    const [, , last] = [second, first, other].map((one) => told(one, slots(B, 2, [0])));
    expect(last?.verdict).toBe('holds');
    expect(told(other, slots(A, 1, [0]))).toMatchObject({
      verdict: 'violated',
      detail: expect.stringMatching(
        /^c sees a as the owner of slot 0 with epoch 1, but b had claimed it with epoch 2$/,
      ),
    });
  });
});

describe('slot-maps-agree and config-epochs-unique', () => {
  test('slot-maps-agree and config-epochs-unique hold in a consistent cluster', () => {
    const all = three();
    expect(new SlotMapsAgree(all).finish().verdict).toBe('holds');
    expect(new ConfigEpochsUnique(all).finish().verdict).toBe('holds');
  });
  test('slot-maps-agree reports differing maps, an unowned slot, a dead owner and a replica as owner', () => {
    const different = three();
    different[1].note(slots(C, 3, [0]));
    expect(new SlotMapsAgree(different).finish().detail).toBe('b sees c as the owner of slot 0, but a sees a');
    const unowned = three();
    for (const one of unowned) one.note(slots(null, 0, [5]));
    expect(new SlotMapsAgree(unowned).finish().detail).toBe('slot 5 has no owner');
    const dead = three();
    (dead[2].node.process as { state: SimProcess['state'] }).state = 'dead';
    expect(new SlotMapsAgree(dead).finish().detail).toBe('slot 2 belongs to c, which is down');
    const replica = three();
    replica[0].node.note({ kind: 'role', role: 'replica', primary: null, because: [] });
    expect(new SlotMapsAgree(replica).finish().detail).toBe('slot 0 belongs to a, which is a replica');
  });
  test('config-epochs-unique reports two primaries with the same config epoch', () => {
    const all = three();
    all[2].note({ kind: 'epoch', name: C, current: 3, config: 2 });
    expect(new ConfigEpochsUnique(all).finish().detail).toBe('b and c both have config epoch 2');
  });
});

describe('minority-stops-writes', () => {
  /** Creates the invariant for three primaries. `at` sets the time in ms and whether node a can reach the others. */
  const setUp = (
    isNear: (peer: { name: string }) => boolean = () => false,
  ): {
    check: MinorityStopsWrites;
    views: ClusterView[];
    at(ms: number, isReached: boolean): void;
    write(word?: string): CheckResult;
  } => {
    const views = three();
    const world = { now: 0, isReached: true, changes: { count: 0, lastAt: 0 } };
    const check = new MinorityStopsWrites({
      views,
      disruptions: { changes: world.changes },
      nodeTimeoutMs: () => 1000,
      isJudged: () => true,
      canTalk: (_, peer) => (world.isReached || isNear(peer)) && peer.process.state === 'running',
      now: () => world.now * 1000,
    });
    const at = (ms: number, isReached: boolean): void => {
      if (isReached !== world.isReached) {
        world.changes.count++;
        world.changes.lastAt = ms * 1000;
      }
      world.now = ms;
      world.isReached = isReached;
    };
    const write = (word = 'SET'): CheckResult =>
      tell(check, views[0], {
        kind: 'write',
        id: A,
        offset: 1 as never,
        database: 0,
        argv: [bytes(word)],
        address: bytes('10.1.0.1'),
        port: 1,
        request: 1,
      });
    return { check, views, at, write };
  };

  test('a primary may accept writes shortly after losing the majority, and after regaining it', () => {
    const { at, write } = setUp();
    expect(write().verdict).toBe('not exercised');
    at(10_000, false);
    expect(write().verdict).toBe('holds');
    at(11_800, false);
    expect(write().verdict).toBe('holds');
    at(12_000, true);
    expect(write().verdict).toBe('holds');
    at(90_000, true);
    expect(write().verdict).toBe('holds');
  });

  test('a write more than 1.5 node timeouts plus a margin after losing the majority is a violation', () => {
    const { at, write } = setUp();
    at(10_000, false);
    write();
    at(11_801, false);
    expect(write()).toMatchObject({
      verdict: 'violated',
      detail: 'a accepted a write 1,801 ms after losing the majority',
    });
  });

  test('a primary in a minority partition gets more time to stop writes if a node on its side restarts', () => {
    const { views, at, write } = setUp((peer) => peer.name === 'replica');
    const replica = { ...views[1], node: { name: 'replica', process: { state: 'running', startedAt: 11_000_000 } } };
    views.push(replica as never);
    at(10_000, false);
    write();
    at(12_800, false);
    expect(write().verdict).toBe('holds');
    at(12_801, false);
    expect(write().verdict).toBe('violated');
  });

  test('a primary in the minority may still accept a write that belongs to no slot', () => {
    const { at, write } = setUp();
    at(10_000, false);
    write();
    at(20_000, false);
    expect(write('FUNCTION').verdict).toBe('holds');
  });

  test('a primary regains its majority, and may accept writes again, when the dead primaries restart', () => {
    const { check, views, at, write } = setUp();
    const peers = views.slice(1).map(({ node: { process } }) => process as { state: SimProcess['state'] });
    const all = (state: SimProcess['state']): void => {
      for (const peer of peers) peer.state = state;
    };
    at(10_000, true);
    all('dead');
    check.ended();
    at(10_500, true);
    expect(write()).toMatchObject({
      verdict: 'holds',
      detail: '1 write to a primary without a majority, the last 500 ms after the majority was lost (limit 1,800 ms)',
    });
    all('running');
    at(90_000, true);
    expect(write().verdict).toBe('holds');
    all('dead');
    check.ended();
    at(92_000, true);
    expect(write().verdict).toBe('violated');
  });
});
