/**
 * Tests the invariants at the end of a run: sentinels agree, and each monitored name has exactly one primary, the one
 * that they report.
 */
import { describe, expect, test } from 'vitest';
import { type Bytes, SENTINEL_EVENT, bytes, micros } from '../../../../engine/index.ts';
import type { FinalState } from '../../../../sim/verify/check.ts';
import { HistoryTree } from '../../../../sim/verify/views/historyTree.ts';
import { MonitoredNodes } from '../../../../sim/verify/views/monitoredNodes.ts';
import type { NodeView } from '../../../../sim/verify/views/nodeView.ts';
import { OneWritablePrimary, ROLE_CORRECTION_MS_MAX } from '../../../../sim/verify/invariants/oneWritablePrimary.ts';
import { type SentinelView, primaryReportedBy, watchedNames } from '../../../../sim/verify/views/sentinelView.ts';
import { PROPAGATION_MS_MAX, SentinelsAgree } from '../../../../sim/verify/invariants/sentinelsAgree.ts';
import { NO_SERVING_PRIMARY } from '../../../../sim/verify/views/serving.ts';
import { NAME, say, sentinel, view } from './fixtures.ts';

const R0 = '10.0.0.1:6379';
const R1 = '10.0.0.2:6379';

const state = (over: Partial<FinalState>): FinalState => ({
  tree: new HistoryTree(),
  views: [],
  sentinels: [],
  clusterNodes: [],
  serving: NO_SERVING_PRIMARY,
  settledFrom: micros(0),
  now: micros(0),
  ...over,
});

describe('views of sentinels', () => {
  test('when sentinels disagree on the primary, the highest config epoch wins, and then the majority', () => {
    const all = [sentinel('s1'), sentinel('s2'), sentinel('s3'), sentinel('s4', 'dead')];
    for (const one of all) one.note(say.belief(R0));
    expect(primaryReportedBy(all, NAME)).toBe(R0);
    (all[2] as SentinelView).note(say.belief(R1));
    expect(primaryReportedBy(all, NAME)).toBe(R0);
    (all[2] as SentinelView).note(say.epoch(1, 1));
    expect(primaryReportedBy(all, NAME)).toBe(R1);
    // A dead sentinel is ignored, even if it had the highest epoch.
    (all[3] as SentinelView).note(say.epoch(2, 2));
    expect(primaryReportedBy(all, NAME)).toBe(R1);
    expect(primaryReportedBy(all, bytes('another'))).toBeNull();
    expect(watchedNames(all)).toEqual([NAME]);
  });

  test('a sentinel view tracks SDOWN, ODOWN and TILT, and is cleared when the process ends', () => {
    const one = sentinel('s1');
    one.note(say.belief(R0));
    one.note(say.event(SENTINEL_EVENT.sdown, R0));
    one.note(say.event(SENTINEL_EVENT.odown, R0));
    // A -sdown for another instance of the same service does not affect the primary's state.
    one.note(say.event(SENTINEL_EVENT.noSdown, R1));
    one.note(say.event(SENTINEL_EVENT.tilt));
    expect([one.watched.get(NAME), one.isTilted]).toMatchObject([{ isSdown: true, isOdown: true }, true]);
    one.note(say.event(SENTINEL_EVENT.noTilt));
    one.note(say.belief(R1));
    expect([one.watched.get(NAME), one.isTilted]).toMatchObject([
      { isSdown: false, isOdown: false, primary: R1 },
      false,
    ]);
    one.ended();
    expect(one.watched.size).toBe(0);
  });
});

describe('sentinels-agree', () => {
  const END = micros(100_000_000);

  /** Returns the verdict for sentinels that each report the given primary and config epoch, learnt at `sinceMs`. */
  const verdict = (
    beliefs: readonly (readonly [primary: string, configEpoch: number, sinceMs?: number])[],
    hinderedMs: Readonly<Record<string, number>> = {},
    states: Readonly<Record<string, 'running' | 'paused' | 'dead'>> = {},
  ): readonly [string, string] => {
    let now = 0;
    const check = new SentinelsAgree(
      () => now,
      ({ name }) => (hinderedMs[name] === undefined ? null : hinderedMs[name] * 1000),
    );
    const sentinels = beliefs.map(([primary, configEpoch, sinceMs = 0], index) => {
      const one = sentinel(`s${index + 1}`, states[`s${index + 1}`]);
      now = sinceMs * 1000;
      for (const note of [say.belief(primary), say.epoch(configEpoch, configEpoch)]) {
        one.note(note);
        check.sentinelNote(one, note);
      }
      return one;
    });
    const { verdict: found, detail } = check.finish(state({ sentinels, now: END }));
    return [found, detail];
  };

  test('sentinels-agree holds if all sentinels report the same primary', () => {
    expect(
      verdict([
        [R1, 1],
        [R1, 1],
        [R1, 1],
      ]),
    ).toEqual(['holds', `3 sentinels agree that the primary of 'mymain' is ${R1}`]);
  });

  test('sentinels-agree is violated if one sentinel has an older configuration', () => {
    expect(
      verdict([
        [R1, 1],
        [R0, 0],
        [R1, 1],
      ]),
    ).toEqual(['violated', `s2 reports ${R0} (epoch 0) as the primary of mymain, expected ${R1}`]);
  });

  test('a sentinel with an outdated primary does not violate sentinels-agree if it had no time to catch up', () => {
    const late = 100_000 - PROPAGATION_MS_MAX + 1;
    expect(
      verdict(
        [
          [R1, 1],
          [R0, 0],
          [R1, 1],
        ],
        { s2: late },
      ),
    ).toEqual(['holds', `2 sentinels agree that the primary of 'mymain' is ${R1}; not judged: s2`]);
    expect(
      verdict([
        [R1, 1],
        [R0, 0, late],
        [R1, 1],
      ])[0],
    ).toBe('holds');
    expect(
      verdict(
        [
          [R1, 1],
          [R0, 0],
          [R1, 1],
        ],
        { s2: late - 1 },
      )[0],
    ).toBe('violated');
    expect(
      verdict(
        [
          [R1, 1],
          [R0, 0],
          [R0, 0],
        ],
        { s1: late },
      )[0],
    ).toBe('violated');
  });

  test('sentinels-agree ignores dead and paused sentinels, and needs at least two running ones', () => {
    expect(
      verdict(
        [
          [R1, 1],
          [R0, 0],
          [R1, 1],
        ],
        {},
        { s2: 'dead' },
      )[0],
    ).toBe('holds');
    expect(
      verdict(
        [
          [R1, 1],
          [R0, 0],
          [R1, 1],
        ],
        {},
        { s2: 'paused' },
      )[0],
    ).toBe('holds');
    expect(
      verdict(
        [
          [R1, 1],
          [R0, 0],
          [R1, 1],
        ],
        {},
        { s1: 'dead', s2: 'dead' },
      )[0],
    ).toBe('not exercised');
  });
});

describe('one-writable-primary', () => {
  /** Returns a fixture with the primary r0, its replica r1, one sentinel that reports r0, and a clock. */
  const world = (): {
    readonly check: OneWritablePrimary;
    readonly r0: NodeView;
    readonly r1: NodeView;
    readonly one: SentinelView;
    now: number;
  } => {
    const r0 = view('r0');
    const r1 = view('r1');
    const find = (place: Bytes): NodeView | null => (place === R0 ? r0 : place === R1 ? r1 : null);
    const nodes = new MonitoredNodes(find);
    const one = sentinel('s1');
    const parts = {
      r0,
      r1,
      one,
      now: 0,
      check: new OneWritablePrimary({ nodes, find, views: [r0, r1], sentinels: [one], now: (): number => parts.now }),
    };
    r0.role = 'primary';
    Object.assign(r1, { role: 'replica', primary: R0, sync: 'connected' });
    nodes.note(r1, { kind: 'sync', state: 'connected', detail: '', because: [] });
    for (const note of [say.belief(R0), say.belief(R0)]) {
      one.note(note);
      nodes.sentinelNote(note);
      parts.check.sentinelNote(one, note);
    }
    return parts;
  };

  test('one-writable-primary holds for one primary with a connected replica', () => {
    expect(world().check.finish(state({}))).toMatchObject({
      verdict: 'holds',
      detail: 'one primary at the start of the recovery phase',
      comparisons: 1,
    });
  });

  test.each([
    [
      'two primaries',
      ({ r1 }) => Object.assign(r1, { role: 'primary', primary: null }),
      'mymain has several primaries: r0, r1',
    ],
    ['no primary', ({ r0 }) => Object.assign(r0, { role: 'replica' }), 'mymain has no primary'],
    [
      'the sentinels report a different primary',
      ({ one }) => one.note(say.belief(R1)),
      `r0 is the primary of mymain, but the sentinels report ${R1}`,
    ],
    ['a disconnected replica', ({ r1 }) => Object.assign(r1, { sync: 'connect' }), 'r1 does not replicate from r0'],
    [
      'a replica of a different server',
      ({ r1 }) => Object.assign(r1, { primary: '10.0.0.9:6379' }),
      'r1 does not replicate from r0',
    ],
  ] as readonly (readonly [string, (parts: ReturnType<typeof world>) => void, string])[])(
    'one-writable-primary is violated by wrong primaries or replicas at the end: %s',
    (_, spoil, detail) => {
      const parts = world();
      spoil(parts);
      expect(parts.check.finish(state({}))).toMatchObject({ verdict: 'violated', detail });
    },
  );

  test('one-writable-primary holds only if replication is restored within the time limit', () => {
    for (const [afterMs, verdict] of [
      [ROLE_CORRECTION_MS_MAX, 'holds'],
      [ROLE_CORRECTION_MS_MAX + 1, 'violated'],
    ] as const) {
      const parts = world();
      Object.assign(parts.r1, { sync: 'connect' });
      parts.check.note();
      parts.now = 5_000_000 + afterMs * 1000;
      Object.assign(parts.r1, { sync: 'connected' });
      parts.check.note();
      parts.now += 1_000_000;
      expect(parts.check.finish(state({ settledFrom: micros(5_000_000) })).verdict).toBe(verdict);
    }
  });

  test('one-writable-primary ignores dead nodes, and is not exercised without a live sentinel', () => {
    const parts = world();
    Object.assign(parts.r1.process, { state: 'dead' });
    Object.assign(parts.r1, { role: 'primary' });
    expect(parts.check.finish(state({})).verdict).toBe('holds');
    Object.assign(parts.one.process, { state: 'dead' });
    expect(parts.check.finish(state({})).verdict).toBe('not exercised');
  });
});
