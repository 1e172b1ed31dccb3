/** Tests a sentinel's failure detection: SDOWN, ODOWN and TILT mode. */
import { describe, expect, test } from 'vitest';
import { error } from '../../../../engine/protocol/reply.ts';
import { PRIMARY, SentinelBench } from '../../../support/sentinelBench.ts';

const SLACK_MS = 250;

describe('subjectively down', () => {
  test('a node is SDOWN only when its oldest unanswered PING is older than down-after-milliseconds', () => {
    const bench = new SentinelBench();
    bench.group(0);
    bench.start();
    bench.silence(PRIMARY);
    // The next PING is sent within a second, and the timeout counts from then.
    while (bench.primary.link.activePingMs === 0) bench.host.advance(1);
    const pingedMs = bench.primary.link.activePingMs;
    bench.host.advance(pingedMs + 5000 - bench.host.nowMs);
    expect(bench.primary.isSdown).toBe(false);
    bench.host.advance(SLACK_MS);
    expect(bench.primary.isSdown).toBe(true);
    expect(bench.primary.sdownSinceMs).toBeGreaterThan(pingedMs + 5000);
  });

  test("the SDOWN timeout of a node that never replied counts from the sentinel's start", () => {
    const bench = new SentinelBench();
    bench.start();
    bench.host.advance(3400);
    expect(bench.primary.isSdown).toBe(false);
    bench.host.advance(400);
    expect(bench.primary.isSdown).toBe(true);
    expect(bench.events()).toContain('+sdown master one 10.0.1.1 6379');
  });

  test.each(['LOADING Redis is loading', 'MASTERDOWN Link is down'])(
    'a node is not SDOWN while it replies to PING with %s',
    (text) => {
      const bench = new SentinelBench();
      bench.group(0).primary.ping = error(text);
      bench.start();
      bench.host.advance(10_000);
      expect(bench.primary.isSdown).toBe(false);
    },
  );

  test.each(['BUSY script', 'MISCONF disk', 'NOAUTH password', 'ERR other'])(
    'a node is SDOWN but stays connected while it replies to PING with %s',
    (text) => {
      const bench = new SentinelBench();
      const { primary } = bench.group(0);
      bench.start();
      primary.ping = error(text);
      bench.host.advance(30_000);
      expect(bench.primary.isSdown).toBe(true);
      expect(primary.received.filter((said) => said === 'SCRIPT KILL')).toHaveLength(text.startsWith('BUSY') ? 1 : 0);
      expect(bench.host.connections).toHaveLength(2);
    },
  );

  test('SDOWN is cleared by the next valid reply to PING', () => {
    const bench = new SentinelBench();
    const { primary } = bench.group(0);
    bench.start();
    primary.ping = error('MISCONF disk');
    bench.host.advance(8000);
    expect(bench.primary.isSdown).toBe(true);
    primary.ping = error('LOADING');
    bench.host.advance(1500);
    expect(bench.primary.isSdown).toBe(false);
    expect(bench.eventNames().filter((name) => name.endsWith('sdown'))).toEqual(['+sdown', '-sdown']);
  });

  test('a sentinel reopens a silent connection after half of down-after-milliseconds', () => {
    const bench = new SentinelBench({ lines: ['down-after-milliseconds one 60000'] });
    bench.group(0);
    bench.start();
    bench.silence(PRIMARY);
    bench.host.advance(30_000);
    const opened = bench.host.connections.length;
    bench.host.advance(2500);
    expect(bench.host.connections.length).toBeGreaterThan(opened);
  });

  test('a primary that reports the replica role is SDOWN after down-after plus two INFO periods', () => {
    const bench = new SentinelBench();
    const { primary } = bench.group(0);
    bench.start();
    primary.role = 'replica';
    primary.follows = '10.0.1.9:6379';
    while (bench.primary.roleReported === 'primary') bench.host.advance(50);
    bench.host.advance(5000 + 20_000 - 100);
    expect(bench.primary.isSdown).toBe(false);
    bench.host.advance(400);
    expect(bench.primary.isSdown).toBe(true);
  });
});

describe('objectively down', () => {
  const withPeers = (): { bench: SentinelBench; peers: ReturnType<SentinelBench['peer']>[] } => {
    const bench = new SentinelBench({ quorum: 3 });
    bench.group(0);
    const peers = ['1', '2', '3'].map((digit) => bench.peer(digit));
    bench.start();
    return { bench, peers };
  };

  test('a primary is ODOWN when a quorum of sentinels, including this one, sees it as down', () => {
    const { bench, peers } = withPeers();
    bench.silence(PRIMARY);
    Object.assign(peers[0] as object, { isDown: true });
    bench.host.advance(9000);
    expect(bench.primary.isSdown).toBe(true);
    expect(bench.primary.isOdown).toBe(false);
    Object.assign(peers[1] as object, { isDown: true });
    bench.host.advance(1500);
    expect(bench.primary.isOdown).toBe(true);
    expect(bench.events()).toContain('+odown master one 10.0.1.1 6379 #quorum 3/3');
  });

  test("another sentinel's down report counts towards ODOWN for five seconds", () => {
    const { bench, peers } = withPeers();
    for (const peer of peers) peer.isDown = true;
    bench.silence(PRIMARY);
    bench.host.advance(7500);
    expect(bench.primary.isOdown).toBe(true);
    for (const peer of peers) peer.isSilent = true;
    bench.host.advance(3500);
    expect(bench.primary.isOdown).toBe(true);
    bench.host.advance(2500);
    expect(bench.primary.isOdown).toBe(false);
    expect(bench.primary.isSdown).toBe(true);
  });

  test('a sentinel queries its peers once a second, and only while the primary is SDOWN', () => {
    const { bench, peers } = withPeers();
    bench.host.advance(5000);
    expect(peers[0]?.asked).toEqual([]);
    bench.silence(PRIMARY);
    bench.host.advance(7500);
    const before = peers[0]?.asked.length ?? 0;
    expect(before).toBeGreaterThan(0);
    bench.host.advance(10_000);
    const asked = (peers[0]?.asked.length ?? 0) - before;
    expect(asked).toBeGreaterThanOrEqual(8);
    expect(asked).toBeLessThanOrEqual(10);
    expect(peers[0]?.asked[0]).toBe('SENTINEL is-master-down-by-addr 10.0.1.1 6379 0 *');
  });
});

describe('TILT', () => {
  test.each([-10_000, 5000])('a clock jump of %i ms puts a sentinel into TILT mode for 30 s', (jumpMs) => {
    const bench = new SentinelBench();
    bench.group(0);
    bench.start();
    bench.silence(PRIMARY);
    bench.host.advance(500);
    bench.host.jump(jumpMs);
    bench.host.advance(300);
    expect(bench.sentinel.isTilted).toBe(true);
    bench.host.advance(29_000);
    expect(bench.primary.isSdown).toBe(false);
    expect(bench.run('sentinel', 'is-master-down-by-addr', '10.0.1.1', '6379', '0', '*')).toEqual([0, '*', 0]);
    bench.host.advance(1500);
    expect(bench.sentinel.isTilted).toBe(false);
    expect(bench.primary.isSdown).toBe(true);
    expect(bench.eventNames().filter((name) => name.endsWith('tilt'))).toEqual(['+tilt', '-tilt']);
  });

  test('a sentinel in TILT mode does not report the primary as down, but still votes', () => {
    const bench = new SentinelBench();
    bench.start();
    bench.host.advance(5000);
    expect(bench.primary.isSdown).toBe(true);
    bench.sentinel.isTilted = true;
    const candidate = 'b'.repeat(40);
    expect(bench.run('sentinel', 'is-master-down-by-addr', '10.0.1.1', '6379', '5', candidate)).toEqual([
      0,
      candidate,
      5,
    ]);
  });
});
