import { describe, expect, test } from 'vitest';
import type { TraceDetail } from '../../../../sim/base/time/traceEvent.ts';
import { SteppedRun, queryServer } from '../../../../sim/run/steppedRun.ts';
import { LADDER_MAX, ReplayCheckpoints } from '../../../../viz/model/replayCheckpoints.ts';
import { play } from '../../../../viz/model/play.ts';
import { resolvedScenario } from '../../../simulation/resolvedScenario.ts';
import { finished } from '../../../support/finished.ts';

describe('paused simulations cached along a run', () => {
  const scenario = {
    ...resolvedScenario('sentinel/primary-killed'),
    durationMs: 5000,
    settlingMs: 500,
    plan: [{ when: { atMs: 3500 }, do: 'kill', target: 'the primary' }],
    expects: { verdicts: {} },
  };
  const { recording } = finished(play(scenario, 4));

  /** The details of every trace record by row, including those that the recording drops. */
  const whole = new Map<number, TraceDetail | null>();
  new SteppedRun(scenario, 4, { record: ({ id, detail }) => void whole.set(id - 1, detail) }).advance(Infinity);

  const tendAll = (parking: ReplayCheckpoints): number => {
    let times = 0;
    while (parking.tend()) times++;
    return times;
  };

  /** Returns a summary of a simulation's state: its time, trace hash, event count, and one node's INFO and DBSIZE. */
  const stateOf = ({ at, world }: SteppedRun): readonly unknown[] => [
    at,
    world.kernel.hash,
    world.kernel.events,
    queryServer(world, 'redis-replica-1', [['INFO'], ['DBSIZE']]),
  ];

  test('no replay checkpoint is created until a point in the run is first inspected', () => {
    const parking = new ReplayCheckpoints(scenario, 4, recording);
    expect(parking.tend()).toBe(false);
    expect(parking.places).toEqual([]);
  });

  test('resuming from a replay checkpoint gives the same state as running from the start', () => {
    const parking = new ReplayCheckpoints(scenario, 4, recording);
    for (const at of [3_700_000, 3_699_000, 5_300_000, 4_999_999]) {
      const fresh = new SteppedRun(scenario, 4);
      fresh.advance(at);
      expect(stateOf(parking.take(at))).toEqual(stateOf(fresh));
      tendAll(parking);
      expect(parking.places.length).toBeGreaterThanOrEqual(LADDER_MAX / 2);
    }
  });

  test('inspecting a point in a run creates a replay checkpoint shortly before that point', () => {
    const parking = new ReplayCheckpoints(scenario, 4, recording);
    parking.take(3_700_000);
    tendAll(parking);
    const { rows } = recording;
    const near = parking.places.filter((at) => at < 3_700_000).at(-1) as number;
    expect(recording.firstAt(3_700_000) - recording.firstAt(near)).toBeLessThanOrEqual(2100);
    // Elsewhere, the gaps between cached simulations are about as small as even spacing allows.
    const steps = [0, ...parking.places, rows.at[recording.count - 1] as number].map((at) => recording.firstAt(at));
    const widest = Math.max(...steps.slice(1).map((row, step) => row - (steps[step] as number)));
    expect(widest).toBeLessThanOrEqual(recording.count / (LADDER_MAX + 1) + 2100);
  });

  test('details that the recording dropped are recomputed to match the full trace, in any order', () => {
    const parking = new ReplayCheckpoints(scenario, 4, recording);
    const dropped = Array.from({ length: recording.count }, (_, row) => row).filter(
      (row) => recording.hasDropped(row) && whole.has(row),
    );
    expect(dropped.length).toBeGreaterThan(1600);
    const looked = [
      ...dropped.filter((_, index) => index % 211 === 0),
      ...dropped.slice(1500, 1510).reverse(),
      dropped[0] as number,
    ];
    for (const row of looked) {
      expect([row, parking.detail(row)]).toEqual([row, whole.get(row)]);
      if (row % 4 === 0) tendAll(parking);
    }
    const last = recording.count - 1;
    expect(whole.has(last)).toBe(false);
    expect(parking.detail(last)).toBeNull();
  });
});
