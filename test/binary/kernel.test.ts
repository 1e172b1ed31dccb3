/** Tests the shim and the simulated kernel with a real server. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import { at, command, power } from '../../scenarios/authoring/plan.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import { CALL } from '../../scenarios/node/binary/kernel/linux.ts';
import { FrameCodec } from '../../scenarios/node/binary/kernel/wire.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { requireTool } from '../support/requireTool.ts';

const binary = 'redis-server';
const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** Returns a scenario with a primary and a replica whose replication link is idle. */
const idlePair = (plan: readonly PlanEntry[], ...directives: string[][]): ResolvedScenario => ({
  name: 'pair',
  teaches: '',
  topology: topologyOf('pair', [
    { name: 'n1', directives: [['repl-diskless-sync-delay', '0'], ['repl-ping-replica-period', '50'], ...directives] },
    { name: 'n2', follows: 'n1' },
  ]),
  workload: { clients: [], probes: [] },
  plan,
  durationMs: 15_000,
  settlingMs: 100,
  expects: { verdicts: {} },
});

const script = (atMs: number, node: string, text: string): PlanEntry => command(at(atMs), node, 'EVAL', text, '0');

const replies = (scenario: ResolvedScenario): readonly string[] =>
  runScenario(scenario, 1, { binary }).strikes.map(({ outcome }) => outcome);

const counter = (name: string): string => `return 'count=' .. string.match(redis.call('INFO'), '${name}:(%d+)')`;
const countIn = (reply: string = ''): number => Number(/count=(\d+)/.exec(reply)?.[1]);

const tests = (): void => {
  test('the shim compiles where gettimeofday takes a `struct timezone`, as in glibc 2.28', () => {
    mkdirSync(join(directory, 'sys'));
    const header = [
      '#pragma once',
      '#define gettimeofday unused_gettimeofday',
      '#include_next <sys/time.h>',
      '#undef gettimeofday',
      'extern int gettimeofday(struct timeval *restrict, struct timezone *restrict);',
    ];
    writeFileSync(join(directory, 'sys/time.h'), header.join('\n'));
    const words = ['-D_GNU_SOURCE', '-fsyntax-only', '-I', directory, 'scenarios/node/binary/shim/library.c'];
    expect(spawnSync('gcc', words, { encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
  });

  test.each([
    ['0', [1, 1]],
    ['3', [1, 0]],
  ])('with tcp-keepalive %s, connected_slaves 4 s and 8 s after a replica loses power is %j', (seconds, expected) => {
    const asks = [7000, 11_000].map((atMs) => script(atMs, 'n1', counter('connected_slaves')));
    const [, ...counts] = replies(idlePair([power(at(3000), 'n2'), ...asks], ['tcp-keepalive', seconds]));
    expect(counts.map((reply) => countIn(reply))).toEqual(expected);
  });

  test('large socket writes are split into partial writes, and the data arrives intact', () => {
    const writesFor = (size: number): number => {
      const appends = Array.from({ length: 40 }, (_, index) =>
        script(2000 + 100 * index, 'n1', `return redis.call('APPEND', 'key', string.rep('${index % 10}', ${size}))`),
      );
      const digests = ['n1', 'n2'].map((node) => script(8000, node, "return redis.sha1hex(redis.call('GET', 'key'))"));
      const plan = [...appends, script(7000, 'n1', counter('total_writes_processed')), ...digests];
      const [count, ...sums] = replies(idlePair(plan)).slice(appends.length);
      const [primary, replica] = sums.map((reply) => /[0-9a-f]{40}/.exec(reply)?.[0]);
      expect(replica).toBe(primary ?? 'a digest');
      return countIn(count);
    };
    expect(writesFor(10_000)).toBeGreaterThan(writesFor(100) + 2);
  });

  test.each(['sentinel/primary-killed', 'cluster/primary-killed'])(
    'in %s, most round trips from the shim to the kernel end in epoll_wait',
    { tags: 'nightly' },
    (name) => {
      const decode = vi.spyOn(FrameCodec.prototype, 'decode');
      runScenario(name, 1, { binary });
      const last = decode.mock.results.map(
        ({ value }) => (value as ReturnType<FrameCodec['decode']>).calls.at(-1)?.number,
      );
      decode.mockRestore();
      expect(last.filter((number) => number === CALL.epollWait).length / last.length).toBeGreaterThan(0.75);
    },
  );
};

requireTool('gcc', () => requireRedis(tests));
