/**
 * Tests the parsing of the queue's Redis URL, and when a batch of dispatched jobs is complete. The end-to-end test is
 * `test/realtime/sharedSearch.test.ts`.
 */
import { describe, expect, test } from 'vitest';
import { ConfigError } from '../../../../../../engine/core/errors.ts';
import { JobBatch } from '../../../../../../scenarios/cli/explore/queue/jobBatch.ts';
import { parseRedisAddress } from '../../../../../../scenarios/cli/explore/queue/redisConnection.ts';
import { summaryWith } from '../../../../../support/sim/exploredReports.ts';
import type { ExploreResult } from '../../../../../../scenarios/node/runner/exploreJob.ts';

describe('the Redis URL of the queue', () => {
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
  ])('parseRedisAddress converts %s to connection options', (text, shown, options) =>
    expect(parseRedisAddress(text, '--queue')).toEqual({ shown, options }),
  );

  test.each([
    '',
    'queue',
    'queue:6379',
    'http://queue',
    'redis://',
    'redis://queue:99999',
    'redis://queue/name',
    'redis://queue?db=1',
  ])('parseRedisAddress rejects %j', (text) => {
    expect(() => parseRedisAddress(text, '--queue')).toThrow(ConfigError);
  });

  test('the error for an invalid Redis URL omits the password', () => {
    expect(() => parseRedisAddress('redis://me:secret@queue/name', 'worker')).toThrow(
      /^worker: expected an address such as .*, got 'redis:\/\/queue\/name'$/,
    );
  });
});

describe('a batch of dispatched jobs', () => {
  const result: ExploreResult = { kind: 'run', summary: summaryWith([]) };

  test('a job batch ends once all results arrive in any order, and duplicate jobs share a result', async () => {
    const heard: number[] = [];
    const round = new JobBatch(['a', 'b', 'a'], { onResult: (_, place) => heard.push(place) });
    round.recordResult('b', result);
    round.recordResult('b', result);
    expect(round.isOver).toBe(false);
    round.recordResult('a', result);
    expect(await round.results).toEqual([result, result, result]);
    expect(heard).toEqual([1, 0, 2]);
  });

  test('a stopped batch waits for the jobs ahead of its last finished job, and abandons the rest', async () => {
    let isStopped = false;
    const round = new JobBatch(['a', 'b', 'c', 'd'], { isOver: () => isStopped });
    isStopped = true;
    round.recordResult('c', result);
    round.recordResult('a', result);
    expect(round.isOver).toBe(false);
    round.recordResult('b', result);
    expect(await round.results).toEqual([result, result, result, undefined]);
    expect([...round.pending.keys()]).toEqual(['d']);
  });

  test('a job batch waits past its deadline for a first result only if needsOne is set', async () => {
    const round = new JobBatch(['a', 'b'], { endsAt: 0, needsOne: true });
    expect(round.isOver).toBe(false);
    round.recordResult('b', result);
    expect(await round.results).toEqual([undefined, result]);
    expect(await new JobBatch(['a'], { endsAt: 0 }).results).toEqual([undefined]);
    expect(await new JobBatch([], {}).results).toEqual([]);
  });
});
