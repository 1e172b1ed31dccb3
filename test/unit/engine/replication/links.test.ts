/**
 * Tests replication links: how a primary lists its replicas, slow and stalled syncs, wrong credentials and late
 * replicas.
 */
import { beforeEach, describe, expect, test } from 'vitest';
import type { HistoryNote } from '../../../../engine/index.ts';
import type { TraceRecord } from '../../../../sim/base/time/traceEvent.ts';
import { EngineDeployment, type Node, PORT, type Session, textOf } from '../../../support/engineDeployment.ts';

let deployment: EngineDeployment;
let log: string[];
beforeEach(() => {
  deployment = new EngineDeployment();
  log = [];
  deployment.world.kernel.attach({
    record: (record: TraceRecord) => log.push(String(record.detail?.['message'] ?? '')),
  });
});

const run = (seconds: number): void => deployment.world.run(seconds);
const saidTimes = (text: string): number => log.filter((line) => line.includes(text)).length;

const field = (session: Session, name: string, section = 'replication'): string | undefined => {
  const reply = session.ask('INFO', section);
  const text = typeof reply === 'string' ? reply : (reply as { text: string }).text;
  return new RegExp(`^${name}:([^\r\n]*)`, 'm').exec(text)?.[1];
};
const histories = (node: Node): string[] =>
  node.notes.filter((note): note is HistoryNote => note.kind === 'history').map((note) => note.reason);

const replicaOf = (primary: Node, name: string, configuration = ''): Node =>
  deployment.server(name, `${configuration}\nreplicaof ${primary.machine.address} ${PORT}`);

/** Writes `megabytes` of data, so that a snapshot can exceed the socket buffers of both ends. */
const fill = (session: Session, megabytes: number): void => {
  for (let count = 0; count < megabytes * 10; count++) session.ask('SET', `k${count}`, 'v'.repeat(100_000));
};

describe("a replica's announced settings", () => {
  test("a primary's INFO and ROLE show a replica's announced address and port", () => {
    const primary = deployment.server('primary');
    replicaOf(primary, 'replica', 'replica-announce-ip 1.2.3.4\nreplica-announce-port 77');
    run(2);
    const one = deployment.session(primary);
    expect(field(one, 'slave0')).toMatch(/^ip=1\.2\.3\.4,port=77,state=online,offset=[0-9]+,lag=[01]$/);
    expect(one.ask('ROLE')).toEqual(['master', expect.any(Number), [['1.2.3.4', '77', expect.any(String)]]]);
  });

  test('by default, a primary lists a replica by its source address and listening port', () => {
    const primary = deployment.server('primary');
    const replica = replicaOf(primary, 'replica');
    run(2);
    expect(field(deployment.session(primary), 'slave0')).toMatch(
      new RegExp(`^ip=${replica.machine.address},port=${PORT},state=online`),
    );
  });

  test("a replica's INFO shows replica-priority and replica-announced, also after CONFIG SET", () => {
    const primary = deployment.server('primary');
    const two = deployment.session(replicaOf(primary, 'replica', 'replica-priority 7\nreplica-announced no'));
    run(1.2);
    expect([field(two, 'slave_priority'), field(two, 'replica_announced')]).toEqual(['7', '0']);
    two.ask('CONFIG', 'SET', 'replica-priority', '0', 'replica-announced', 'yes');
    expect([field(two, 'slave_priority'), field(two, 'replica_announced')]).toEqual(['0', '1']);
    // A primary's INFO has neither field.
    expect(field(deployment.session(primary), 'slave_priority')).toBeUndefined();
  });
});

describe('credentials', () => {
  test('a replica logs a wrong masterauth once a second, and connects when it is corrected', () => {
    const primary = deployment.server('primary', 'requirepass good');
    const two = deployment.session(replicaOf(primary, 'replica', 'masterauth bad'));
    run(5);
    const problem = 'Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair or user is disabled.';
    expect(saidTimes(problem)).toBeGreaterThan(3);
    expect(saidTimes(problem)).toBeLessThan(7);
    expect(field(two, 'master_link_status')).toBe('down');
    two.ask('CONFIG', 'SET', 'masterauth', 'good');
    run(3);
    expect(field(two, 'master_link_status')).toBe('up');
  });

  test("without the required masterauth, a replica's handshake fails only at PSYNC", () => {
    const primary = deployment.server('primary', 'requirepass good');
    const two = deployment.session(replicaOf(primary, 'replica'));
    run(3);
    expect(
      saidTimes('(Non critical) Master does not understand REPLCONF listening-port: -NOAUTH Authentication required.'),
    ).toBeGreaterThan(0);
    expect(saidTimes('Unexpected reply to PSYNC from master: -NOAUTH Authentication required.')).toBeGreaterThan(0);
    expect(field(two, 'master_link_status')).toBe('down');
  });
});

describe('a slow or stalled full sync', () => {
  /** Starts a full sync of 20 MB over a slow link. */
  const slow = (
    configuration: string,
    bytesPerMs: number,
    diskless = 'yes',
  ): { primary: Node; replica: Node; one: Session } => {
    const primary = deployment.server(
      'primary',
      `rdbcompression no\nrepl-ping-replica-period 1\nrepl-diskless-sync ${diskless}\n${configuration}`,
    );
    const one = deployment.session(primary);
    fill(one, 20);
    const replica = deployment.server('replica', 'repl-timeout 4');
    deployment.world.network.changeLinks([primary.machine.stack], [replica.machine.stack], {
      bandwidthBytesPerMs: bytesPerMs,
    });
    deployment.session(replica).ask('REPLICAOF', primary.machine.address, String(PORT));
    run(1.5);
    return { primary, replica, one };
  };

  test('a primary drops a replica that reads nothing of a diskless sync for repl-timeout', () => {
    const { one, replica } = slow('repl-timeout 4', 2000);
    expect(field(one, 'slave0')).toContain('state=wait_bgsave');
    replica.process.pause();
    run(8);
    expect(saidTimes(`Disconnecting timedout replica (full sync): ${replica.machine.address}:${PORT}`)).toBe(1);
    expect(saidTimes('Diskless rdb transfer, last replica dropped, killing fork child.')).toBe(1);
    expect(field(one, 'connected_slaves')).toBe('0');
    expect(field(one, 'rdb_bgsave_in_progress', 'persistence')).toBe('0');
  });

  test('a slow full sync that makes progress may take longer than repl-timeout', () => {
    const { one, replica } = slow('repl-timeout 4', 2000);
    run(6);
    expect(field(one, 'slave0')).toContain('state=wait_bgsave');
    run(10);
    expect(field(one, 'slave0')).toContain('state=online');
    expect(histories(replica)).toEqual(['start', 'full-sync']);
    expect(saidTimes('Disconnecting timedout replica')).toBe(0);
  });

  test.each([
    ['disabled', 'Timeout receiving bulk data from MASTER...'],
    ['on-empty-db', 'Failed trying to load the MASTER synchronization DB from socket: Connection timed out'],
  ])('with repl-diskless-load %s, a replica retries a transfer that stalls for repl-timeout', (mode, said) => {
    const primary = deployment.server('primary', 'rdbcompression no\nrepl-ping-replica-period 1\nrepl-timeout 4');
    const one = deployment.session(primary);
    fill(one, 20);
    const replica = deployment.server('replica', `repl-timeout 4\nrepl-diskless-load ${mode}`);
    deployment.world.network.changeLinks([primary.machine.stack], [replica.machine.stack], {
      bandwidthBytesPerMs: 2000,
    });
    const two = deployment.session(replica);
    two.ask('REPLICAOF', primary.machine.address, String(PORT));
    run(1.5);
    expect(field(two, 'master_sync_in_progress')).toBe('1');
    const cut = deployment.world.network.cut([[primary.machine.stack], [replica.machine.stack]]);
    run(7);
    expect(saidTimes(said)).toBe(1);
    expect(field(two, 'loading', 'persistence')).toBe('0');
    expect(two.ask('DBSIZE')).toBe(0);
    cut.heal();
    run(40);
    expect(field(two, 'master_link_status')).toBe('up');
    expect(two.ask('DBSIZE')).toBe(200);
  });

  test.each(['yes', 'no'])(
    'a replica that overflows its output buffer during a sync is dropped and retries (diskless %s)',
    (diskless) => {
      const { one, replica } = slow(
        'client-output-buffer-limit replica 1mb 0 0\nrepl-backlog-size 16384',
        2000,
        diskless,
      );
      expect(field(one, 'connected_slaves')).toBe('1');
      for (let count = 0; count < 12; count++) one.ask('SET', 'hot', 'w'.repeat(100_000));
      expect(saidTimes('scheduled to be closed ASAP for overcoming of output buffer limits.')).toBe(1);
      expect(field(one, 'connected_slaves')).toBe('0');
      run(60);
      expect(field(one, 'connected_slaves')).toBe('1');
      expect(deployment.session(replica).ask('STRLEN', 'hot')).toBe(100_000);
      expect(histories(replica)).toEqual(['start', 'full-sync']);
    },
  );
});

describe('a replica with old data', () => {
  /** Returns the longest reply latency of a node with 200,000 keys during its first full sync. */
  const silenceMs = (configuration: string): number => {
    const primary = deployment.server('primary');
    const two = deployment.session(deployment.server('replica', `enable-debug-command yes\n${configuration}`));
    two.ask('DEBUG', 'POPULATE', '200000');
    two.ask('REPLICAOF', primary.machine.address, String(PORT));
    let longest = 0;
    const { kernel } = deployment.world;
    for (let isUp = false; !isUp;) {
      const before = kernel.now;
      isUp = field(two, 'master_link_status') === 'up';
      longest = Math.max(longest, (kernel.now - before) / 1000);
    }
    expect(two.ask('DBSIZE')).toBe(0);
    return longest;
  };

  test('a replica is unresponsive while a full sync flushes its old data', () =>
    expect(silenceMs('')).toBeGreaterThan(250));
  test('with replica-lazy-flush, a replica stays responsive while its old data is flushed', () =>
    expect(silenceMs('replica-lazy-flush yes')).toBeLessThan(20));
});

test('a replica that connects during an rdb-only sync still gets the writes made meanwhile', () => {
  const primary = deployment.server('primary', 'repl-diskless-sync no\nrdb-key-save-delay 10000');
  const one = deployment.session(primary);
  for (let key = 0; key < 300; key++) one.ask('SET', `k${key}`, 'v');
  const backup = deployment.session(primary);
  backup.ask('REPLCONF', 'rdb-only', '1');
  backup.send('SYNC');
  run(0.2);
  one.ask('SET', 'late', '1');
  const replica = replicaOf(primary, 'replica');
  run(15);
  expect(deployment.session(replica).ask('GET', 'late')).toBe('1');
});

test('a diskless transfer resumes for the other replicas when a stalled replica disconnects', () => {
  const primary = deployment.server('primary', 'rdbcompression no\nrepl-diskless-sync-delay 1');
  fill(deployment.session(primary), 20);
  const [stuck, other] = [deployment.server('stuck'), deployment.server('other')];
  deployment.world.network.changeLinks([primary.machine.stack], [stuck.machine.stack, other.machine.stack], {
    bandwidthBytesPerMs: 2000,
  });
  const two = deployment.session(other);
  for (const session of [deployment.session(stuck), two])
    session.ask('REPLICAOF', primary.machine.address, String(PORT));
  // Wait until one child process is sending the snapshot to both replicas.
  run(2.5);
  stuck.process.pause();
  run(20);
  expect(field(two, 'master_link_status')).toBe('down');
  stuck.process.kill();
  run(20);
  expect(field(two, 'master_link_status')).toBe('up');
});

test.each([
  ['', '0'],
  ['save 3600 1000', '1'],
])('a BGSAVE for a replica is cancelled when it disconnects, unless there are save points: "%s"', (save, running) => {
  const primary = deployment.server('primary', `repl-diskless-sync no\nrdb-key-save-delay 10000\n${save}`);
  const one = deployment.session(primary);
  for (let key = 0; key < 500; key++) one.ask('SET', `k${key}`, 'v');
  const replica = replicaOf(primary, 'replica');
  run(1.5);
  expect(field(one, 'rdb_bgsave_in_progress', 'persistence')).toBe('1');
  replica.process.kill();
  run(0.2);
  expect(field(one, 'rdb_bgsave_in_progress', 'persistence')).toBe(running);
});

describe('repl-backlog-ttl', () => {
  /** Disconnects a replica for `seconds` from a primary with this `repl-backlog-ttl`, then reconnects it. */
  const awayFor = (
    seconds: number,
    ttl: number,
  ): { primary: Node; replica: Node; id: string | undefined; one: Session } => {
    const primary = deployment.server('primary', `repl-backlog-ttl ${ttl}`);
    const one = deployment.session(primary);
    const replica = replicaOf(primary, 'replica');
    const two = deployment.session(replica);
    run(2);
    const id = field(one, 'master_replid');
    two.ask('REPLICAOF', '10.9.9.9', '1');
    one.ask('SET', 'meanwhile', '1');
    run(seconds);
    expect(textOf(two.ask('REPLICAOF', primary.machine.address, String(PORT)))).toBe('OK');
    run(3);
    return { primary, replica, id, one };
  };

  test('a replica that returns within repl-backlog-ttl gets a partial resync', () => {
    const { replica, id, one } = awayFor(4, 6);
    expect(histories(replica)).toEqual(['start', 'full-sync', 'partial-sync']);
    expect(field(one, 'master_replid')).toBe(id);
  });

  test('after repl-backlog-ttl, the primary has a new ID, and a returning replica needs a full sync', () => {
    const { replica, primary, id, one } = awayFor(12, 6);
    expect(histories(replica)).toEqual(['start', 'full-sync', 'full-sync']);
    expect(histories(primary)).toEqual(['start', 'newBacklog', 'backlogExpired', 'newBacklog']);
    expect(field(one, 'master_replid')).not.toBe(id);
  });

  test('with repl-backlog-ttl 0, the backlog never expires', () => {
    const { replica, id, one } = awayFor(7200, 0);
    expect(histories(replica)).toEqual(['start', 'full-sync', 'partial-sync']);
    expect(field(one, 'master_replid')).toBe(id);
  });
});

test('after a promotion in a replication chain, all downstream replicas partially resync to the new ID', () => {
  const first = deployment.server('first');
  const one = deployment.session(first);
  const second = replicaOf(first, 'second');
  const third = replicaOf(second, 'third');
  run(3);
  const fourth = replicaOf(third, 'fourth');
  run(4);
  one.ask('SET', 'a', '1');
  run(0.5);
  const two = deployment.session(second);
  two.ask('REPLICAOF', 'NO', 'ONE');
  two.ask('SET', 'b', '1');
  run(4);
  for (const node of [third, fourth]) {
    const session = deployment.session(node);
    expect(histories(node)).toEqual(['start', 'full-sync', 'partial-sync']);
    expect(field(session, 'master_replid')).toBe(field(two, 'master_replid'));
    expect(field(session, 'master_replid2')).toBe(field(one, 'master_replid'));
    expect(field(session, 'master_repl_offset')).toBe(field(two, 'master_repl_offset'));
    expect(session.ask('DBSIZE')).toBe(2);
  }
  // The old primary can also partially resync, from the offset at which the histories diverge.
  one.ask('REPLICAOF', second.machine.address, String(PORT));
  run(2);
  expect(histories(first).at(-1)).toBe('partial-sync');
});
