/** Tests a Sentinel failover from its start to +switch-master, and each way in which it is aborted. */
import { describe, expect, test } from 'vitest';
import { bytes } from '../../../../engine/core/bytes.ts';
import { sentinelCommands } from '../../../../engine/sentinel/sentinelCommands.ts';
import {
  type BenchNode,
  type BenchOptions,
  type FakePeer,
  OWN_ID,
  PRIMARY,
  SentinelBench,
} from '../../../support/sentinelBench.ts';

const REPLICA = '10.0.1.2:6379';
const OTHER = '10.0.1.3:6379';

interface Deployment {
  readonly bench: SentinelBench;
  readonly primary: BenchNode;
  readonly replicas: readonly [BenchNode, BenchNode];
  readonly peers: readonly FakePeer[];
}

/**
 * Sets up a healthy primary, two replicas (the first with the higher offset) and two peer sentinels, all discovered.
 */
const deploy = (options: BenchOptions = {}): Deployment => {
  const bench = new SentinelBench(options);
  const {
    primary,
    replicas: [first, second],
  } = bench.group(2) as { primary: BenchNode; replicas: [BenchNode, BenchNode] };
  first.offset = 2000;
  const peers = ['1', '2'].map((digit) => bench.peer(digit));
  bench.start();
  bench.host.advance(12_000);
  bench.events();
  return { bench, primary, replicas: [first, second], peers };
};

/** Silences the primary, makes the peers report it as down, and runs until the failover has started. */
const kill = ({ bench, peers }: Deployment, votesFor: string | null = 'asker'): void => {
  bench.silence(PRIMARY);
  for (const peer of peers) Object.assign(peer, { isDown: true, votesFor });
  for (let tries = 0; bench.primary.failoverState === 'none' && tries < 300; tries++) bench.host.advance(50);
  expect(bench.primary.failoverState).not.toBe('none');
};

const runUntil = (bench: SentinelBench, isDone: () => boolean, limitMs = 60_000): void => {
  for (let passedMs = 0; !isDone(); passedMs += 50) {
    if (passedMs > limitMs) throw new Error(`still ${bench.primary.failoverState} after ${limitMs} ms`);
    bench.host.advance(50);
  }
};

/** Applies the last SLAVEOF command that a fake node received. */
const obey = (node: BenchNode, from: string): void => {
  const command = [...node.received].reverse().find((said) => said.startsWith('slaveof '));
  if (command === undefined) return;
  node.role = command === 'slaveof NO ONE' ? 'primary' : 'replica';
  node.follows = command === 'slaveof NO ONE' ? null : command.replace('slaveof ', '').replace(' ', ':');
  if (node.follows === from) node.linkDownSeconds = null;
};

describe('a failover', () => {
  test('a failover passes through its states in order, and ends with +switch-master', () => {
    const deployment = deploy();
    const {
      bench,
      replicas: [first, second],
    } = deployment;
    kill(deployment);
    expect(bench.sentinel.currentEpoch).toBe(1);
    runUntil(bench, () => bench.primary.failoverState === 'wait-promotion');
    expect(
      first.received
        .slice(first.received.indexOf('MULTI'))
        .filter((said) => said !== 'PING' && said !== 'INFO')
        .slice(0, 6),
    ).toEqual([
      'MULTI',
      'slaveof NO ONE',
      'CONFIG REWRITE',
      'CLIENT KILL TYPE normal',
      'CLIENT KILL TYPE pubsub',
      'EXEC',
    ]);
    expect(bench.primary.configEpoch).toBe(0);
    expect(bench.run('sentinel', 'get-master-addr-by-name', 'one')).toEqual(['10.0.1.1', '6379']);
    obey(first, REPLICA);
    runUntil(bench, () => bench.primary.failoverState === 'reconf-replicas');
    // From now on, the sentinel gives clients the new address, and has the new config epoch.
    expect(bench.primary.configEpoch).toBe(1);
    expect(bench.run('sentinel', 'get-master-addr-by-name', 'one')).toEqual(['10.0.1.2', '6379']);
    runUntil(bench, () => second.received.includes('slaveof 10.0.1.2 6379'));
    obey(second, REPLICA);
    runUntil(bench, () => bench.primary.address.ip === '10.0.1.2');
    expect(bench.primary.failoverState).toBe('none');
    expect([...bench.primary.replicas.keys()].sort()).toEqual([PRIMARY, OTHER]);
    const seen = bench
      .events()
      .map((event) => event.split(' ')[0])
      .filter((name) => !/sentinel|sdown$|role-change|new-epoch/.test(name ?? ''));
    expect(seen).toEqual([
      '+odown',
      '+try-failover',
      '+vote-for-leader',
      '+elected-leader',
      '+failover-state-select-slave',
      '+selected-slave',
      '+failover-state-send-slaveof-noone',
      '+failover-state-wait-promotion',
      '+promoted-slave',
      '+failover-state-reconf-slaves',
      '+slave-reconf-sent',
      '+slave-reconf-inprog',
      '+slave-reconf-done',
      '+failover-end',
      '+switch-master',
      '+slave',
      '+slave',
    ]);
  });

  test('a sentinel that starts a failover immediately requests votes with its ID and new epoch', () => {
    const deployment = deploy();
    kill(deployment);
    expect(deployment.peers[0]?.asked.at(-1)).toBe(`SENTINEL is-master-down-by-addr 10.0.1.1 6379 1 ${OWN_ID}`);
  });

  test('a sentinel publishes a hello with the new address immediately after the promotion', () => {
    const deployment = deploy();
    const {
      bench,
      replicas: [first, second],
    } = deployment;
    kill(deployment);
    runUntil(bench, () => bench.primary.failoverState === 'wait-promotion');
    obey(first, REPLICA);
    runUntil(bench, () => bench.primary.failoverState === 'reconf-replicas');
    bench.host.advance(200);
    expect(second.received.some((said) => said.startsWith('PUBLISH') && said.endsWith(',one,10.0.1.2,6379,1'))).toBe(
      true,
    );
  });
});

describe('an aborted failover', () => {
  test('a sentinel that is not elected aborts after min(10 s, failover-timeout)', () => {
    const deployment = deploy();
    const { bench } = deployment;
    kill(deployment, 'f'.repeat(40));
    const startedMs = bench.primary.failoverStartMs;
    runUntil(bench, () => bench.primary.failoverState === 'none');
    expect(bench.host.nowMs - startedMs).toBeGreaterThan(10_000);
    expect(bench.host.nowMs - startedMs).toBeLessThan(10_300);
    expect(bench.eventNames()).toContain('-failover-abort-not-elected');
  });

  test('after a lost election, a sentinel waits twice failover-timeout before trying again', () => {
    const deployment = deploy();
    const { bench } = deployment;
    kill(deployment, 'f'.repeat(40));
    const startedMs = bench.primary.failoverStartMs;
    runUntil(bench, () => bench.primary.failoverState === 'none');
    bench.host.advance(startedMs + 40_000 - bench.host.nowMs - 1);
    expect(bench.primary.failoverState).toBe('none');
    expect(bench.host.logged.filter((line) => line.includes('I will not start a failover before'))).toHaveLength(1);
    bench.host.advance(300);
    expect(bench.primary.failoverState).toBe('wait-start');
    expect(bench.sentinel.currentEpoch).toBe(2);
  });

  test('a failover is aborted if no replica is suitable', () => {
    const deployment = deploy();
    for (const replica of deployment.replicas) replica.priority = 0;
    deployment.bench.host.advance(12_000);
    kill(deployment);
    runUntil(deployment.bench, () => deployment.bench.primary.failoverState === 'none');
    expect(deployment.bench.eventNames()).toContain('-failover-abort-no-good-slave');
  });

  test.each([
    ['the selected replica cannot be reached', 'send-replicaof-noone'],
    ['it does not become a primary', 'wait-promotion'],
  ] as const)("a replica's promotion is aborted after failover-timeout if %s", (_name, state) => {
    const deployment = deploy();
    const { bench } = deployment;
    kill(deployment);
    runUntil(bench, () => bench.primary.failoverState === 'send-replicaof-noone');
    if (state === 'send-replicaof-noone') {
      bench.host.responders.delete(REPLICA);
      for (const connection of bench.host.connections)
        if (connection.remoteAddress === '10.0.1.2') connection.drop('reset');
    } else runUntil(bench, () => bench.primary.failoverState === state);
    const sinceMs = bench.primary.failoverStateChangedMs;
    bench.host.advance(sinceMs + 20_000 - bench.host.nowMs);
    expect(bench.primary.failoverState).toBe(state);
    bench.host.advance(300);
    expect(bench.primary.failoverState).toBe('none');
    expect(bench.primary.promoted).toBeNull();
    expect(bench.eventNames()).toContain('-failover-abort-slave-timeout');
  });
});

describe('the reconfiguration of the other replicas', () => {
  const promoted = (options: BenchOptions = {}): Deployment => {
    const deployment = deploy(options);
    kill(deployment);
    runUntil(deployment.bench, () => deployment.bench.primary.failoverState === 'wait-promotion');
    obey(deployment.replicas[0], REPLICA);
    runUntil(deployment.bench, () => deployment.bench.primary.failoverState === 'reconf-replicas');
    return deployment;
  };

  test('a replica that is not reconfigured within 10 s is sent SLAVEOF again, and not waited for', () => {
    const { bench, replicas } = promoted({ lines: ['parallel-syncs one 2'] });
    const second = replicas[1];
    runUntil(bench, () => bench.replica(OTHER)?.reconf === 'sent');
    runUntil(bench, () => bench.primary.address.ip === '10.0.1.2');
    expect(second.received.filter((said) => said === 'slaveof 10.0.1.2 6379')).toHaveLength(2);
    const names = bench.eventNames();
    expect(names).toContain('-slave-reconf-sent-timeout');
    expect(names).not.toContain('+failover-end-for-timeout');
  });

  test("with parallel-syncs 1, a stuck replica delays the failover's end until failover-timeout", () => {
    const { bench } = promoted();
    const sinceMs = bench.primary.failoverStateChangedMs;
    runUntil(bench, () => bench.primary.address.ip === '10.0.1.2');
    expect(bench.host.nowMs - sinceMs).toBeGreaterThan(20_000);
    expect(bench.eventNames()).not.toContain('-slave-reconf-sent-timeout');
  });

  test('a failover ends after failover-timeout even if replicas are not yet reconfigured', () => {
    const { bench } = promoted({ lines: ['failover-timeout one 8000'] });
    const sinceMs = bench.primary.failoverStateChangedMs;
    runUntil(bench, () => bench.primary.address.ip === '10.0.1.2');
    expect(bench.host.nowMs - sinceMs).toBeGreaterThan(8000);
    expect(bench.eventNames()).toContain('+failover-end-for-timeout');
  });

  test('a failover does not wait for the reconfiguration of a replica that is SDOWN', () => {
    const { bench } = promoted();
    bench.replica(OTHER).isSdown = true;
    bench.silence(OTHER);
    bench.host.advance(6000);
    bench.replica(OTHER).isSdown = true;
    runUntil(bench, () => bench.primary.address.ip === '10.0.1.2', 9000);
    expect(bench.eventNames()).not.toContain('+failover-end-for-timeout');
  });
});

describe('SENTINEL FAILOVER', () => {
  test('SENTINEL FAILOVER needs no votes, and is rejected while a failover is in progress', () => {
    const { bench } = deploy({ quorum: 3 });
    expect(bench.run('sentinel', 'failover', 'one')).toMatchObject({ text: 'OK' });
    expect(bench.run('sentinel', 'failover', 'one')).toMatchObject({ text: 'INPROG Failover already in progress' });
    bench.host.advance(500);
    expect(bench.primary.failoverState).toBe('wait-promotion');
    expect(bench.host.notes.filter((note) => note.kind === 'leader')).toMatchObject([
      { isForced: true, votes: 1, known: 3 },
    ]);
  });

  test('SENTINEL FAILOVER is rejected without a suitable replica, or for an unknown primary', () => {
    const bench = new SentinelBench();
    bench.group(0);
    bench.start();
    expect(bench.run('sentinel', 'failover', 'one')).toMatchObject({
      text: 'NOGOODSLAVE No suitable replica to promote',
    });
    expect(bench.run('sentinel', 'failover', 'two')).toMatchObject({ text: 'ERR No such master with that name' });
  });

  test.each([
    ['crash-after-election', '+elected-leader'],
    ['crash-after-promotion', '+promoted-slave'],
  ])('SENTINEL SIMULATE-FAILURE %s makes the sentinel exit with status 99', (how, last) => {
    const { bench, replicas } = deploy();
    bench.run('sentinel', 'simulate-failure', how);
    bench.run('sentinel', 'failover', 'one');
    bench.host.advance(500);
    obey(replicas[0], REPLICA);
    runUntil(bench, () => bench.host.exitStatus !== null);
    expect(bench.host.exitStatus).toBe(99);
    expect(bench.eventNames()).toContain(last);
  });
});

describe('SENTINEL FAILOVER … COORDINATED', () => {
  const said = ({ received: all }: BenchNode): readonly string[] =>
    all.slice(all.indexOf('MULTI')).filter((words) => !/^(PING|INFO|PUBLISH)/.test(words));
  const begin = (options: BenchOptions = {}): Deployment => {
    const deployment = deploy({ version: 'valkey-9', ...options });
    const { bench, primary, peers } = deployment;
    for (const peer of peers) peer.votesFor = 'asker';
    primary.failoverState = 'no-failover';
    runUntil(bench, () => bench.primary.reportsFailover === false);
    expect(bench.run('sentinel', 'failover', 'one', 'coordinated')).toMatchObject({ text: 'OK' });
    return deployment;
  };

  test("a coordinated failover sends FAILOVER to the primary, then disconnects both nodes' clients", () => {
    const {
      bench,
      primary,
      replicas: [first],
    } = begin();
    runUntil(bench, () => bench.primary.failoverState === 'wait-promotion');
    expect(said(primary)).toEqual([
      'MULTI',
      expect.stringMatching(/^CLIENT PAUSE 19\d{3} WRITE$/),
      expect.stringMatching(/^FAILOVER TO 10.0.1.2 6379 TIMEOUT 19\d{3}$/),
      'EXEC',
    ]);
    expect(said(first)).not.toContain('slaveof NO ONE');
    primary.received.length = 0;
    first.role = 'primary';
    runUntil(bench, () => bench.primary.failoverState === 'reconf-replicas');
    for (const node of [primary, first]) {
      expect(said(node)).toEqual([
        'MULTI',
        'CONFIG REWRITE',
        'CLIENT KILL TYPE normal',
        'CLIENT KILL TYPE pubsub',
        'CLIENT UNPAUSE',
        'EXEC',
      ]);
    }
    expect(primary.received.filter((words) => words.startsWith('PUBLISH'))).toEqual([]);
  });

  test('a coordinated failover needs an election', () => {
    const { bench } = begin({ quorum: 3 });
    expect(bench.run('sentinel', 'master', 'one')).toMatchObject({
      entries: expect.arrayContaining([['flags', expect.stringContaining('coordinated_failover')]]),
    });
    runUntil(bench, () => bench.primary.failoverState !== 'wait-start');
    expect(bench.host.notes.filter((note) => note.kind === 'leader')).toMatchObject([
      { isForced: false, votes: 3, known: 3 },
    ]);
  });

  test('a coordinated failover is aborted if less than a second of failover-timeout is left', () => {
    const { bench } = begin({ lines: ['failover-timeout one 999'] });
    runUntil(bench, () => bench.primary.failoverState === 'none');
    expect(bench.eventNames()).toContain('-failover-abort-master-timeout');
  });

  test('a coordinated failover needs a Valkey 9 sentinel and a primary that supports FAILOVER', () => {
    const { bench } = deploy({ version: 'valkey-9' });
    expect(bench.run('sentinel', 'failover', 'one', 'coordinated')).toMatchObject({
      text: 'NOGOODPRIMARY Primary does not support FAILOVER command',
    });
    expect(bench.run('sentinel', 'failover', 'one', 'gently')).toMatchObject({
      text: 'ERR Unknown failover option specified',
    });
    const arity = (version: 'redis-8.2' | 'valkey-9'): number | undefined =>
      sentinelCommands(new SentinelBench({ version }).sentinel).find(({ name }) => name === 'sentinel|failover')?.arity;
    expect([arity('redis-8.2'), arity('valkey-9')]).toEqual([3, -3]);
  });
});

test('of two replicas with equal priority, the one with the higher offset is promoted', () => {
  const deployment = deploy();
  kill(deployment);
  runUntil(deployment.bench, () => deployment.bench.primary.promoted !== null);
  expect(deployment.bench.primary.promoted?.name).toBe(bytes(REPLICA));
});
