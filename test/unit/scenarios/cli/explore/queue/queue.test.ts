/**
 * Addresses of a Redis, and when jobs that were given out together are over; `test/realtime/sharedSearch.test.ts` has
 * the whole.
 */
import { describe, expect, test } from 'vitest';
import { ConfigError } from '../../../../../../engine/core/errors.ts';
import { GivenOut } from '../../../../../../scenarios/cli/explore/queue/givenOut.ts';
import { parseRedisAddress } from '../../../../../../scenarios/cli/explore/queue/redisConnection.ts';
import { summaryWith } from '../../../../sim/explore/reports.ts';
import type { ExploreResult } from '../../../../../../scenarios/node/runner/exploreJob.ts';

describe('an address', () => {
  test.each([
    ['redis://queue', 'redis://queue:6379', { host: 'queue', port: 6379, db: 0 }],
    [
      'redis://:p%40ss%@10.0.0.7:7000/3',
      'redis://10.0.0.7:7000/3',
      { host: '10.0.0.7', port: 7000, db: 3, password: 'p%40ss%' },
    ],
    [
      'rediss://me:p%40ss@[::1]:6380',
      'rediss://[::1]:6380',
      { host: '::1', port: 6380, db: 0, username: 'me', password: 'p@ss', tls: {} },
    ],
  ])('%s', (text, shown, options) => expect(parseRedisAddress(text, '--queue')).toEqual({ shown, options }));

  test.each([
    '',
    'queue',
    'queue:6379',
    'http://queue',
    'redis://',
    'redis://queue:99999',
    'redis://queue/name',
    'redis://queue?db=1',
  ])('%j is none', (text) => {
    expect(() => parseRedisAddress(text, '--queue')).toThrow(ConfigError);
  });

  test('a wrong one is told without its password', () => {
    expect(() => parseRedisAddress('redis://me:secret@queue/name', 'worker')).toThrow(
      /^worker: expected an address such as .*, got 'redis:\/\/queue\/name'$/,
    );
  });
});

describe('jobs that were given out', () => {
  const result: ExploreResult = { kind: 'run', summary: summaryWith([]) };

  test('are over when all have come, in whatever order; the same one counts in each of its places', async () => {
    const heard: number[] = [];
    const round = new GivenOut(['a', 'b', 'a'], { onResult: (_, place) => heard.push(place) });
    round.take('b', result);
    round.take('b', result);
    expect(round.isOver).toBe(false);
    round.take('a', result);
    expect(await round.results).toEqual([result, result, result]);
    expect(heard).toEqual([1, 0, 2]);
  });

  test('where it is to stop, those in front of a result are waited for, and those behind are given up', async () => {
    let isStopped = false;
    const round = new GivenOut(['a', 'b', 'c', 'd'], { isOver: () => isStopped });
    isStopped = true;
    round.take('c', result);
    round.take('a', result);
    expect(round.isOver).toBe(false);
    round.take('b', result);
    expect(await round.results).toEqual([result, result, result, undefined]);
    expect([...round.open.keys()]).toEqual(['d']);
  });

  test('the first one is waited for even after the end, if one is needed', async () => {
    const round = new GivenOut(['a', 'b'], { endsAt: 0, needsOne: true });
    expect(round.isOver).toBe(false);
    round.take('b', result);
    expect(await round.results).toEqual([undefined, result]);
    expect(await new GivenOut(['a'], { endsAt: 0 }).results).toEqual([undefined]);
    expect(await new GivenOut([], {}).results).toEqual([]);
  });
});
