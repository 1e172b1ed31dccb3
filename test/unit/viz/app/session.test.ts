import { randomBytes } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import replicationCompose from '../../../../scenarios/seeds/replication.compose.yaml?raw';
import { type ForkChange, RUNS_MAX, RunStore } from '../../../../viz/model/runStore.ts';
import { namedScenario, readSource } from '../../../../viz/model/files/source.ts';
import { Session } from '../../../../viz/app/session.ts';
import { LINK_FORKS_MAX, PACKED_LENGTH_MAX, parsePlace, withForks } from '../../../../viz/app/link.ts';
import type { RunBranch } from '../../../../viz/panels/forkTree.ts';
import type { RunStoreClient } from '../../../../viz/worker/runStoreClient.ts';
import { finished } from '../../../support/finished.ts';

const read = (): string => replicationCompose;
const tiny = JSON.stringify({
  ...namedScenario('replication/primary-killed', read),
  durationMs: 60,
  settlingMs: 0,
  plan: [],
  expects: { verdicts: {} },
});

/** Returns a client that calls `runStore` directly instead of through a web worker. */
const clientOf = (runStore: RunStore): RunStoreClient => {
  const answers: Readonly<Record<string, (ask: never) => unknown>> = {
    openText: ({ text, name, seed }: { text: string; name: string; seed: number }) =>
      finished(runStore.openSource(readSource(text, name, seed, read))),
    fork: ({ parent, change }: { parent: number; change: ForkChange }) => finished(runStore.fork(parent, change)),
    openRuns: () => runStore.openRuns(),
    difference: ({ left, right }: { left: number; right: number }) => runStore.difference(left, right),
  };
  const ask = (name: string, asked: never): Promise<unknown> => Promise.resolve().then(() => answers[name]?.(asked));
  return { ask } as unknown as RunStoreClient;
};

const killAt = (atMicros: number): ForkChange => ({
  kind: 'plan',
  entries: [{ when: { atMicros }, do: 'kill', target: 'redis-main' }],
});

const opened = async (): Promise<Session> => {
  const session = new Session(clientOf(new RunStore()));
  session.note(await session.open({ kind: 'text', name: 'tiny.json', text: tiny, seed: 3 }));
  return session;
};

describe('Session', () => {
  test('forking a run adds a child branch, which becomes the current branch only when it is selected', async () => {
    const session = await opened();
    const [root] = session.branches;
    const first = await session.fork(killAt(10_001));
    expect(session.current).toBe(root);
    session.note(first.view);
    const second = await session.fork(killAt(20_001));
    expect([first.parent, second.parent]).toEqual([root, first]);
    expect(session.note(first.view)).toBe(first);
    expect(session.source).toMatchObject({ kind: 'text', seed: 3 });
  });

  test("a forked run that was dropped from the worker's cache is recomputed with the same trace hash", async () => {
    const session = await opened();
    const root = session.branches[0] as RunBranch;
    const first = await session.fork(killAt(10_001));
    const second = await session.fork(killAt(20_001), first);
    const hashes = [first, second].map(({ view }) => view.report.traceHash);
    const old = second.view.id;
    for (let count = 0; count < RUNS_MAX; count++) await session.fork(killAt(30_000 + count), root);
    const [one, other] = [await session.idOf(second), await session.idOf(first)];
    expect(one).not.toBe(old);
    expect([first, second].map(({ view }) => view.report.traceHash)).toEqual(hashes);
    expect([second.view.id, first.view.id]).toEqual([one, other]);
    expect(session.note(second.view)).toBe(second);
    expect((await session.difference(first, second))?.at).toBe(20_001);
    expect(await session.difference(first, first)).toBeNull();
  });

  test('a session accepts as many forks as a link can hold, and no more', async () => {
    const session = await opened();
    const noise = randomBytes(PACKED_LENGTH_MAX).toString('base64');
    const large = { kind: 'console', node: 'redis-main', at: 1, argv: ['SET', 'k', noise] } as const;
    await expect(session.fork(large)).rejects.toThrow('a link could not hold this fork');
    await session.fork({ ...large, argv: ['SET', 'k', noise.slice(0, 5000)] });
    for (let count = 1; count < LINK_FORKS_MAX; count++) await session.fork(killAt(count));
    await expect(session.fork(killAt(1))).rejects.toThrow(`at most ${LINK_FORKS_MAX} forks`);
    const place = await parsePlace(await withForks('http://page/', { forks: session.forks, shown: 1, view: null }));
    expect(place.forks).toEqual(session.forks);
  });

  test('an aborted computation leaves the tree as it was', async () => {
    const session = await opened();
    const signal = AbortSignal.abort(new Error('replaced'));
    const place = { forks: [{ parent: 0, change: killAt(1) }], shown: 1 };
    const source = { kind: 'text', name: 'tiny.json', text: tiny, seed: 4 } as const;
    await expect(session.fork(killAt(1), session.current, { signal })).rejects.toThrow('replaced');
    await expect(session.open(source, place, { signal })).rejects.toThrow('replaced');
    expect([session.branches.length, session.source?.seed]).toEqual([1, 3]);
  });

  test('opening an unrelated run starts a new tree of forks', async () => {
    const session = await opened();
    await session.fork(killAt(10_001));
    const other = finished(new RunStore().open(readSource(tiny, 'tiny.json', 8, read).scenario as never, 8));
    session.note({ ...other, id: 1000 });
    expect(session.branches).toHaveLength(1);
    expect(session.source).toEqual({ kind: 'named', scenario: 'replication/primary-killed', seed: 8 });
  });

  test('forking or querying a session fails if no run is open', async () => {
    const session = new Session(clientOf(new RunStore()));
    await expect(session.fork(killAt(1))).rejects.toThrow('no run to fork from');
    await expect(session.ask(() => Promise.resolve(1))).rejects.toThrow('no run is open');
  });
});
