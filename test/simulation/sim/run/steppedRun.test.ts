import { describe, expect, test } from 'vitest';
import { runScenario } from '../../../../sim/run/run.ts';
import { SteppedRun, queryServer } from '../../../../sim/run/steppedRun.ts';
import type { World } from '../../../../sim/run/world.ts';
import { resolvedScenario } from '../../resolvedScenario.ts';

describe('inspecting a run at a chosen time with Visit', () => {
  const scenario = resolvedScenario('sentinel/primary-killed');

  test('a run advanced step by step has the same trace as an uninterrupted run', () => {
    for (const atMs of [30_000, scenario.durationMs + 5_000]) {
      const wanted: string[] = [];
      const seen: string[] = [];
      const key = ({ id, at, kind, a, b }: { id: number; at: number; kind: string; a: number; b: number }): string =>
        `${id} ${at} ${kind} ${a} ${b}`;
      runScenario(scenario, 1, {
        sink: {
          record: (record) => {
            if (record.at <= atMs * 1000) wanted.push(key(record));
          },
        },
      });
      const visit = new SteppedRun(scenario, 1, { record: (record) => seen.push(key(record)) });
      // Advance in irregular steps, across the start of the recovery phase, and finally try to go backwards.
      for (let at = 0; at < atMs * 1000; at += 1_234_567) visit.advance(at);
      visit.advance(atMs * 1000);
      visit.advance(1000);
      expect(visit.at).toBe(atMs * 1000);
      expect(seen.length).toBeGreaterThan(1000);
      expect(seen.findIndex((line, index) => line !== wanted[index])).toBe(-1);
    }
  });

  const worldAt = (atMicros: number): World => {
    const visit = new SteppedRun(scenario, 1);
    visit.advance(atMicros);
    return visit.world;
  };

  test('queryServer sends commands to a node in a partly completed run and returns the replies', () => {
    const before = queryServer(worldAt(15_000_000), 'redis-main', [['ROLE'], ['DBSIZE']]);
    expect(before.failure).toBeNull();
    expect(before.replies[0]).toMatchObject(['master', expect.any(Number), expect.any(Array)]);
    expect(before.replies[1]).toBeGreaterThan(0);
    const sentinel = queryServer(worldAt(39_000_000), 'redis-sentinel-1', [
      ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymain'],
    ]);
    expect(sentinel.replies[0]).not.toEqual(['10.0.0.1', '6379']);
  });

  test("queryServer sends its words as bytes, as the web UI's prompt gives them", () => {
    const word = Buffer.from('주문').toString('latin1');
    expect(queryServer(worldAt(15_000_000), 'redis-main', [['ECHO', word]]).replies).toEqual([word]);
  });

  test('queryServer reports a failure for a dead node, and throws for an unknown node', () => {
    const dead = queryServer(worldAt(25_000_000), 'redis-main', [['PING']]);
    expect(dead).toMatchObject({ replies: [], failure: expect.any(String) });
    expect(() => queryServer(worldAt(1000), 'nobody', [['PING']])).toThrow("no server named 'nobody'");
  });
});
