/**
 * Tests `repl-diskless-load` on simulated servers: whether a file is written, what clients see while loading, and the
 * state after a broken transfer. Expected values come from redis-server 7.0.15 (`test/binary/disklessLoad.test.ts`).
 */
import { beforeEach, describe, expect, test } from 'vitest';
import type { HistoryNote } from '../../../../engine/index.ts';
import { bytes } from '../../../../engine/index.ts';
import { NULL_ARRAY } from '../../../../engine/protocol/reply.ts';
import { EngineDeployment, type Node, PORT, type Session, textOf } from '../../../support/engineDeployment.ts';

let deployment: EngineDeployment;
beforeEach(() => {
  deployment = new EngineDeployment();
});

/** Enough keys for the snapshot to exceed both socket buffers, so that the link can break mid-transfer. */
const KEYS = 12_000;
const VALUE_BYTES = 1000;

const run = (seconds: number): void => deployment.world.run(seconds);

const field = (session: Session, section: string, name: string): string | undefined => {
  const reply = session.ask('INFO', section);
  const text = typeof reply === 'string' ? reply : (reply as { text: string }).text;
  return new RegExp(`^${name}:([^\r\n]*)`, 'm').exec(text)?.[1];
};

const histories = (node: Node): HistoryNote[] =>
  node.notes.filter((note): note is HistoryNote => note.kind === 'history');
const hasSnapshot = (node: Node): boolean => node.process.directory.find(bytes('dump.rdb')) !== null;

const fill = (session: Session, keys: number): void => {
  for (let from = 0; from < keys; from += 500) {
    const words = Array.from({ length: Math.min(500, keys - from) }, (_, index) => [
      `k${from + index}`,
      'v'.repeat(VALUE_BYTES),
    ]).flat();
    session.ask('MSET', ...words);
  }
};

/** A directive that makes a loading server reply to clients after every 20,000 bytes. */
const OFTEN = 'loading-process-events-interval-bytes 20000';

interface Pair {
  readonly primary: Node;
  readonly replica: Node;
  readonly one: Session;
  readonly two: Session;
}

/** Starts two unlinked nodes, with `keys` keys on the primary. With `own`, the future replica has one key too. */
const apart = (configuration: string, keys: number, own: boolean): Pair => {
  const primary = deployment.server('primary', 'rdbcompression no');
  const replica = deployment.server('replica', `${configuration}\n${OFTEN}`);
  const one = deployment.session(primary);
  const two = deployment.session(replica);
  fill(one, keys);
  if (own) two.ask('SET', 'own', '1');
  slowDown(primary, replica);
  return { primary, replica, one, two };
};

/** Limits the bandwidth between the nodes, so that transferring thousands of keys takes a while. */
const slowDown = (primary: Node, replica: Node): void => {
  deployment.world.network.changeLinks([primary.machine.stack], [replica.machine.stack], {
    bandwidthBytesPerMs: 20_000,
  });
};

/** Kills the replication link mid-transfer, delays the next sync by 5 s, and runs until the replica stops loading. */
const cutInTheMiddle = ({ one, two, replica }: Pair): void => {
  replica.notes.length = 0;
  one.ask('CONFIG', 'SET', 'repl-diskless-sync-delay', '5');
  expect(one.ask('CLIENT', 'KILL', 'TYPE', 'replica')).toBe(1);
  const isLoading = (): boolean => ['loading', 'async_loading'].some((name) => field(two, 'persistence', name) === '1');
  expect(isLoading()).toBe(true);
  for (let step = 0; step < 10_000 && isLoading(); step++) run(0.001);
};

const follow = (session: Session, node: Node): void =>
  expect(textOf(session.ask('REPLICAOF', node.machine.address, String(PORT)))).toBe('OK');

/** Runs the simulation until the replica reports that it is loading. */
const untilLoading = (two: Session, name: 'loading' | 'async_loading'): void => {
  for (let step = 0; step < 2000; step++) {
    if (field(two, 'persistence', name) === '1') return;
    run(0.0002);
  }
  throw new Error(`${name} was never seen`);
};

/**
 * Creates a replica with old data under the primary's replication ID. It needs a full sync, because the backlog no
 * longer has the writes that it missed.
 */
const fallenBehind = (configuration: string, keys: number): Pair => {
  const primary = deployment.server('primary', 'rdbcompression no\nrepl-backlog-size 16384\nrepl-timeout 5');
  const replica = deployment.server('replica', `${configuration}\nrepl-timeout 5\n${OFTEN}`);
  const one = deployment.session(primary);
  const two = deployment.session(replica);
  one.ask('SET', 'old', '1');
  follow(two, primary);
  run(2);
  const cut = deployment.world.network.cut([[primary.machine.stack], [replica.machine.stack]]);
  fill(one, keys);
  run(8);
  cut.heal();
  slowDown(primary, replica);
  return { primary, replica, one, two };
};

describe('repl-diskless-load on-empty-db', () => {
  test('with on-empty-db, an empty replica loads from the socket and writes no file', () => {
    const { one, two, primary, replica } = apart('repl-diskless-load on-empty-db', 5000, false);
    follow(two, primary);
    untilLoading(two, 'loading');
    expect(textOf(two.ask('GET', 'k0'))).toMatch(/^LOADING /);
    expect(textOf(two.ask('REPLICAOF', 'NO', 'ONE'))).toMatch(/^LOADING /);
    run(3);
    expect(field(two, 'persistence', 'loading')).toBe('0');
    expect(field(two, 'replication', 'master_link_status')).toBe('up');
    expect(two.ask('DBSIZE')).toBe(5000);
    expect(hasSnapshot(replica)).toBe(false);
    expect(field(two, 'persistence', 'rdb_last_load_keys_loaded')).toBe('5000');
    one.ask('SET', 'after', '1');
    run(1.2);
    expect(two.ask('GET', 'after')).toBe('1');
    const last = histories(replica).at(-1);
    expect(last?.reason).toBe('full-sync');
    expect(field(two, 'replication', 'master_repl_offset')).toBe(field(one, 'replication', 'master_repl_offset'));
    // The last events of both replication streams must have the same offset and data digest.
    const lastOf = (node: Node): string | undefined =>
      node.notes
        .flatMap((note) => (note.kind === 'stream' ? [`${note.offset} ${note.digestLo} ${note.digestHi}`] : []))
        .at(-1);
    expect(lastOf(replica)).toBeDefined();
    expect(lastOf(replica)).toBe(lastOf(primary));
  });

  test('a replica replies to no client while a diskless load is stalled, until repl-timeout', () => {
    const { two, primary } = apart('repl-diskless-load on-empty-db\nrepl-timeout 4', KEYS, false);
    follow(two, primary);
    untilLoading(two, 'loading');
    primary.process.pause();
    // Let the data in transit arrive.
    run(1);
    const from = deployment.world.kernel.now;
    expect(textOf(two.ask('PING'))).toBe('PONG');
    expect(deployment.world.kernel.now - from).toBeGreaterThan(2_500_000);
  });

  test('with on-empty-db, a replica that has data loads the snapshot through a file', () => {
    const { two, primary, replica } = apart('repl-diskless-load on-empty-db', 100, true);
    follow(two, primary);
    run(3);
    expect(two.ask('DBSIZE')).toBe(100);
    expect(hasSnapshot(replica)).toBe(true);
  });

  test('with on-empty-db, a broken transfer leaves no data, and the replica retries a full sync', () => {
    const pair = apart('repl-diskless-load on-empty-db', KEYS, false);
    const { two, primary, replica } = pair;
    follow(two, primary);
    untilLoading(two, 'loading');
    cutInTheMiddle(pair);
    expect(field(two, 'persistence', 'loading')).toBe('0');
    expect(two.ask('DBSIZE')).toBe(0);
    expect(histories(replica)).toEqual([]);
    expect(replica.notes.flatMap((note) => (note.kind === 'sync' ? [note.state] : [])).slice(0, 2)).toEqual([
      'connect',
      'connecting',
    ]);
    run(8);
    expect(two.ask('DBSIZE')).toBe(KEYS);
    expect(histories(replica).map(({ reason }) => reason)).toEqual(['full-sync']);
  });
});

describe('repl-diskless-load swapdb', () => {
  const SWAP = 'repl-diskless-load swapdb';

  test('with swapdb and a different replication ID, a replica replies LOADING during the sync', () => {
    const { two, primary, replica } = apart(SWAP, 5000, true);
    follow(two, primary);
    untilLoading(two, 'loading');
    expect(field(two, 'persistence', 'async_loading')).toBe('0');
    expect(textOf(two.ask('GET', 'own'))).toMatch(/^LOADING /);
    run(3);
    expect(two.ask('DBSIZE')).toBe(5000);
    expect(hasSnapshot(replica)).toBe(false);
  });

  test('with swapdb and a different replication ID, a broken transfer keeps the old data', () => {
    const pair = apart(SWAP, KEYS, true);
    const { two, primary, replica } = pair;
    follow(two, primary);
    untilLoading(two, 'loading');
    cutInTheMiddle(pair);
    expect(two.ask('GET', 'own')).toBe('1');
    expect(histories(replica)).toEqual([]);
    run(8);
    expect(two.ask('DBSIZE')).toBe(KEYS);
  });

  test('with swapdb and the same replication ID, a loading replica serves reads but rejects saves', () => {
    const { one, two } = fallenBehind(SWAP, KEYS);
    untilLoading(two, 'async_loading');
    expect(field(two, 'persistence', 'loading')).toBe('0');
    expect(two.ask('GET', 'old')).toBe('1');
    expect(two.ask('DBSIZE')).toBe(1);
    expect(textOf(two.ask('PING'))).toBe('PONG');
    expect(textOf(two.ask('SET', 'a', '1'))).toMatch(/^READONLY /);
    for (const refused of [['REPLICAOF', 'NO', 'ONE'], ['BGSAVE'], ['SAVE'], ['BGREWRITEAOF']]) {
      expect(textOf(two.ask(...refused))).toMatch(/^LOADING /);
    }
    two.ask('MULTI');
    two.ask('BGSAVE');
    expect(textOf(two.ask('EXEC'))).toMatch(/^EXECABORT .*LOADING|^EXECABORT/);
    run(3);
    expect(field(two, 'persistence', 'async_loading')).toBe('0');
    expect(two.ask('DBSIZE')).toBe(KEYS + 1);
    expect(field(two, 'replication', 'master_repl_offset')).toBe(field(one, 'replication', 'master_repl_offset'));
  });

  test('with swapdb, a transaction that watched a key fails after the data is swapped', () => {
    const { two } = fallenBehind(SWAP, KEYS);
    untilLoading(two, 'async_loading');
    two.ask('WATCH', 'k1');
    two.ask('MULTI');
    two.ask('GET', 'k1');
    run(3);
    expect(two.ask('EXEC')).toBe(NULL_ARRAY);
    expect(two.ask('DBSIZE')).toBe(KEYS + 1);
  });

  test('with swapdb, a broken transfer keeps the old data and offset, and the replica is promotable', () => {
    const pair = fallenBehind(SWAP, KEYS);
    const { two, replica } = pair;
    const third = deployment.server('third', `replicaof ${replica.machine.address} ${PORT}`);
    const before = field(two, 'replication', 'master_repl_offset');
    untilLoading(two, 'async_loading');
    cutInTheMiddle(pair);
    expect(two.ask('GET', 'old')).toBe('1');
    expect(field(two, 'replication', 'master_repl_offset')).toBe(before);
    expect(histories(replica)).toEqual([]);
    // The replica has kept its replication history, so it can be promoted and serve its own replica.
    expect(textOf(two.ask('REPLICAOF', 'NO', 'ONE'))).toBe('OK');
    expect(histories(replica).map(({ reason }) => reason)).toEqual(['promotion']);
    two.ask('SET', 'new', '1');
    run(5);
    expect(deployment.session(third).ask('GET', 'new')).toBe('1');
  });

  test('after a swapdb load, the AOF is rewritten with the new data', () => {
    const { two, replica } = fallenBehind(`${SWAP}\nappendonly yes`, 3000);
    run(5);
    expect(two.ask('DBSIZE')).toBe(3001);
    expect(field(two, 'persistence', 'aof_last_bgrewrite_status')).toBe('ok');
    replica.process.kill();
    replica.process.start();
    run(0.5);
    expect(histories(replica).some(({ reason }) => reason === 'load')).toBe(true);
    run(3);
    expect(deployment.session(replica).ask('DBSIZE')).toBe(3001);
  });

  test('with swapdb, a replica loads from the socket even if the primary uses disk-based sync', () => {
    const { one, two, primary, replica } = apart(SWAP, 3000, true);
    one.ask('CONFIG', 'SET', 'repl-diskless-sync', 'no');
    follow(two, primary);
    run(3);
    expect(two.ask('DBSIZE')).toBe(3000);
    expect(hasSnapshot(replica)).toBe(false);
    expect(field(two, 'replication', 'master_link_status')).toBe('up');
  });
});
