/** Tests what the web UI shows of a sandbox session: data, messages, voters and upcoming events. */
import { describe, expect, test } from 'vitest';
import { InteractiveRun } from '../../../../../sim/run/live/interactiveRun.ts';
import { tallyOf } from '../../../../../viz/model/mechanism/tallies.ts';
import { votersOf } from '../../../../../viz/model/mechanism/voters.ts';
import { forecast, latestOf, pendingOf } from '../../../../../viz/model/sandbox/forecast.ts';
import { Sandbox } from '../../../../../viz/model/sandbox/sandbox.ts';
import { readScript } from '../../../../../viz/model/sandbox/script.ts';
import { SETUP_PRESETS } from '../../../../../viz/model/sandbox/setup.ts';
import { Board } from '../../../../../viz/model/story/boardState.ts';
import type { Flight } from '../../../../../viz/model/story/flights.ts';
import {
  HEAL,
  continueSandboxScript,
  isolate,
  kill,
  restart,
  runSandboxScript,
} from '../../../../support/runSandboxScript.ts';

const stateOf = (sandbox: Sandbox) => new Board(sandbox.frames.scene().board).stateAt(sandbox.run.nowMicros);
const serversOf = (sandbox: Sandbox) => stateOf(sandbox).servers;
const flightsOf = (sandbox: Sandbox) => sandbox.frames.scene().board.board.flights;
const cardOf = (sandbox: Sandbox, node: string) =>
  serversOf(sandbox)
    .find(({ name }) => name === node)
    ?.card?.data.map(({ what, state, isOnDisk }) =>
      [
        'command' in what ? what.command : `${what.key}=${what.items.join()}`,
        state,
        ...(isOnDisk ? ['disk'] : []),
      ].join(' '),
    );
const lastReply = (sandbox: Sandbox) => sandbox.frames.scene().exchanges.at(-1)?.reply;

describe('the card of a node', () => {
  test("a node's card lists the node's data, with the latest change first", () => {
    const sandbox = runSandboxScript(
      SETUP_PRESETS.replication,
      'n1 SET a 1',
      'n1 RPUSH l p q',
      'n1 HSET h f v',
      'n1 INCR a',
      'n3 GET a',
    );
    expect(lastReply(sandbox)).toBe('"2"');
    expect(cardOf(sandbox, 'n3')).toEqual(['a=2 held', 'h=f: v held', 'l=p,q held']);
  });

  test("a node's card shows keys as deleted after FLUSHALL or expiry", () => {
    const sandbox = runSandboxScript(SETUP_PRESETS.replication, 'n1 SET a 1', 'n1 FLUSHALL');
    expect(cardOf(sandbox, 'n2')).toEqual(['a=1 deleted']);
    expect(serversOf(sandbox).map(({ card }) => card?.isEmpty)).toEqual([true, true, true]);
    expect(cardOf(continueSandboxScript(sandbox, 6, 'n1 SET b 1 PX 500', 1), 'n2')).toEqual(['b=1 deleted']);
  });

  test("a node's card marks the keys on disk, which are those that survive a restart", () => {
    const sandbox = runSandboxScript(SETUP_PRESETS.standalone, 'n1 SET a 1', 'n1 SAVE', 1, 'n1 SET b 2', 1);
    expect(cardOf(sandbox, 'n1')).toEqual(['b=2 held', 'a=1 held disk']);
    expect(cardOf(continueSandboxScript(sandbox, kill('n1'), 1), 'n1')).toEqual(['b=2 erased', 'a=1 held disk']);
    continueSandboxScript(sandbox, 6, { do: 'start', target: 'n1' }, 6, 'n1 KEYS *');
    expect([lastReply(sandbox), cardOf(sandbox, 'n1')]).toEqual(['1) "a"', ['a=1 held disk']]);
  });

  test("a node's card strikes out the keys and hash fields that a restart or a full sync erases", () => {
    const sandbox = runSandboxScript(
      SETUP_PRESETS.replication,
      'n1 HSET h f 1',
      'n1 SAVE',
      1,
      'n1 HSET h f 2',
      'n1 SET d 4',
      restart('n1'),
      2,
    );
    for (const node of ['n1', 'n2'])
      expect(cardOf(sandbox, node)?.slice(0, 2).sort()).toEqual(['d=4 erased', 'h=f: 2 erased']);
  });

  test('reading the data for the node cards does not change the trace hash', () => {
    const { run } = runSandboxScript(SETUP_PRESETS.sentinel, 'n1 SADD s 2 1', 'n1 SET e 1 PX 10', 'n1 ZADD z 1 m', 2);
    const unwatched = new InteractiveRun(run.recording() as never, 1);
    unwatched.advance(run.nowMicros);
    expect(unwatched.world.kernel.hash).toBe(run.world.kernel.hash);
  });
});

describe('a message drawn in the sandbox', () => {
  const copy = (sandbox: Sandbox) =>
    flightsOf(sandbox).findLast(({ kind, to }) => kind === 'copy' && to === 'n2') as Flight;

  test('a drawn message shows its command, even after a SELECT, and redacts passwords', () => {
    const flights = flightsOf(runSandboxScript(SETUP_PRESETS.replication, 'n1 SET x 5', 'n1 AUTH secret')).filter(
      ({ at }) => at > 15e6,
    );
    expect(flights.slice(0, 4).map(({ from, to, text }) => `${from} ${to} ${text}`)).toEqual(
      expect.arrayContaining(['cli1 n1 SET x 5', 'n1 n2 SET x 5', 'n1 n3 SET x 5', 'n1 cli1 OK']),
    );
    expect(flights.map(({ text }) => text)).toContain('AUTH redacted');
  });

  test('a delayed message is shown in transit, and is still delayed when the session is reopened', () => {
    const sandbox = runSandboxScript(SETUP_PRESETS.replication, 'n1 SET x 5', 0.2);
    sandbox.disruptMessage(copy(sandbox), 'delay');
    expect([cardOf(sandbox, 'n2'), cardOf(sandbox, 'n3')]).toEqual([[], ['x=5 held']]);
    expect(copy(sandbox).at - copy(sandbox).sentAt).toBeGreaterThan(5e6);
    expect(new Sandbox(readScript(sandbox.script)).run.world.kernel.hash).toBe(sandbox.run.world.kernel.hash);
    expect(cardOf(continueSandboxScript(sandbox, 5), 'n2')).toEqual(['x=5 held']);
  });

  test('a message in transit is lost if its connection is reset', () => {
    const sandbox = runSandboxScript(SETUP_PRESETS.replication, 'n1 SET x 5');
    sandbox.disruptMessage(flightsOf(sandbox).findLast(({ kind }) => kind === 'ask') as Flight, 'reset');
    expect([cardOf(sandbox, 'n1'), sandbox.frames.scene().exchanges[0]?.state]).toEqual([[], 'closed']);
  });
});

describe('voters', () => {
  test('the majority of a cluster is that of its primaries, not of its machines', () => {
    const sandbox = runSandboxScript(SETUP_PRESETS.cluster, isolate('n1', 'n2'), 1);
    expect(
      [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5', 'n6'],
      ].map((side) => votersOf(side, stateOf(sandbox))),
    ).toEqual([
      { kind: 'primaries', count: 2, all: 3, isMajority: true },
      { kind: 'primaries', count: 1, all: 3, isMajority: false },
    ]);
  });

  test('a replaced primary no longer counts as a voter on its side of a partition', () => {
    const state = stateOf(runSandboxScript(SETUP_PRESETS.cluster, isolate('n1'), 10));
    expect([['n1'], ['n2', 'n3', 'n4', 'n5', 'n6']].map((side) => votersOf(side, state)?.count)).toEqual([0, 3]);
  });

  test('a dead sentinel is not counted as a voter, and plain replication has no voters', () => {
    const state = stateOf(runSandboxScript(SETUP_PRESETS.sentinel, kill('s2')));
    expect(votersOf(['n3', 's2', 's3'], state)).toEqual({ kind: 'sentinels', count: 1, all: 3, isMajority: false });
    expect(votersOf(['n1'], stateOf(runSandboxScript(SETUP_PRESETS.replication)))).toBeNull();
  });

  test('the tally of a cluster election names the voters', () => {
    const sandbox = runSandboxScript(SETUP_PRESETS.cluster, kill('n1'));
    const promoted = forecast(sandbox.script).steps.find(({ code }) => code.startsWith('promoted'));
    sandbox.goTo((promoted?.at ?? 0) + 100_000);
    const tally = tallyOf(serversOf(sandbox));
    expect({ ...tally, voters: tally?.voters.toSorted() }).toEqual({
      stage: 'won',
      name: 'n5',
      count: 2,
      needed: 2,
      voters: ['n2', 'n3'],
    });
  });
});

test('the sandbox predicts exactly when an old primary is demoted, then shows its lost write as erased', () => {
  const sandbox = runSandboxScript(SETUP_PRESETS.sentinel, isolate('n1', 'cli1'), 6, 'n1 SET mine hello', HEAL, 0.5);
  const { steps } = forecast(sandbox.script);
  const pending = pendingOf(steps, sandbox.run.nowMicros);
  expect([latestOf(steps, sandbox.run.nowMicros)?.code, pending?.code]).toEqual(['healed', 'demoted']);
  const role = () => sandbox.frames.scene().servers.find(({ name }) => name === 'n1')?.role;
  sandbox.goTo((pending?.at ?? 0) - 1);
  expect(role()).toBe('primary');
  sandbox.goTo(pending?.at ?? 0);
  expect(role()).toBe('replica');
  sandbox.goTo((pendingOf(steps, sandbox.run.nowMicros)?.at ?? 0) + 100_000);
  expect([latestOf(steps, sandbox.run.nowMicros)?.code, cardOf(sandbox, 'n1')]).toEqual([
    'discarded',
    ['mine=hello erased'],
  ]);
});

test.each([0.1, 2.9, 3.8])(
  'the caption about a promotion stays visible during the following resync (fault after %d s)',
  (seconds) => {
    const { steps } = forecast(runSandboxScript(SETUP_PRESETS.sentinel, seconds, isolate('n1', 'cli1')).script);
    const synced = steps.find(({ code }) => code === 'partialSync');
    expect(latestOf(steps, synced?.at ?? 0)?.code).toBe('promoted.rival.two');
  },
);
