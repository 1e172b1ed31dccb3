import { describe, expect, test } from 'vitest';
import { type Lane, buildLanes } from '../../../../viz/model/lanes.ts';
import { cachedRun } from '../../../support/cachedRun.ts';

const statesOf = (lanes: readonly Lane[], name: string): readonly string[] =>
  lanes.find((lane) => lane.name === name)?.spans.map(({ state }) => state) ?? [];

describe('timeline lanes', () => {
  const { recording, scenario } = cachedRun('sentinel/primary-killed');
  const lanes = buildLanes(recording, scenario);

  test('the lane of a killed primary shows it dead, and ends with it as a replica', () => {
    const states = statesOf(lanes, 'redis-main');
    expect(states.slice(0, 2)).toEqual(['starting', 'primary']);
    expect(states).toContain('dead');
    expect(states.at(-1)).toBe('replica');
  });

  test('the lanes of a failover show one sentinel as leader and one replica promoted', () => {
    const leaders = lanes.filter(({ name }) => statesOf(lanes, name).includes('leader'));
    expect(leaders.map(({ kind }) => kind)).toEqual(['sentinel']);
    const promoted = lanes.filter(({ name }) => name !== 'redis-main' && statesOf(lanes, name).at(-1) === 'primary');
    expect(promoted).toHaveLength(1);
  });

  test("a lane's spans cover the run without gaps, and adjacent spans have different states", () => {
    for (const { name, spans } of lanes) {
      expect(spans[0]?.from, name).toBe(0);
      expect(spans.at(-1)?.to, name).toBe(recording.endAt);
      for (let index = 1; index < spans.length; index++) {
        expect(spans[index]?.from).toBe(spans[index - 1]?.to);
        expect(spans[index]?.state).not.toBe(spans[index - 1]?.state);
      }
    }
  });

  test('client lanes come first, then probes, then data nodes', () => {
    const kinds = lanes.map(({ kind }) => kind);
    expect(kinds.indexOf('probe')).toBeGreaterThan(kinds.lastIndexOf('client'));
    expect(kinds.indexOf('data')).toBeGreaterThan(kinds.indexOf('probe'));
  });
});
