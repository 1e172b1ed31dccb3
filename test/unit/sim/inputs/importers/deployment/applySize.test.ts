/** Tests dataset sizes that are declared or read from saved INFO output, and the errors for impossible sizes. */
import { describe, expect, test } from 'vitest';
import { clusterTopology, sentinelTopology } from '../../../../../../scenarios/authoring/topologies.ts';
import { type SizeChoice, applySize } from '../../../../../../sim/inputs/importers/deployment/applySize.ts';

const MB = 1024 * 1024;
const GB = 1024 * MB;
const plain = (...directives: string[][]) =>
  sentinelTopology({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart', directives });

const info = (fields: Record<string, string | number>, file = 'info.txt') => ({
  file,
  text: `# Server\r\n${Object.entries({ redis_version: '7.2.4', ...fields })
    .map(([name, value]) => `${name}:${value}\r\n`)
    .join('')}`,
});

const PRIMARY = {
  run_id: 'a',
  uptime_in_seconds: 100,
  used_memory: 10 * GB + 101 * MB,
  used_memory_startup: MB,
  mem_total_replication_buffers: 100 * MB,
  rdb_last_bgsave_time_sec: 80,
  latest_fork_usec: 250_000,
  instantaneous_output_repl_kbps: '2048.00',
  role: 'master',
  connected_slaves: 2,
  master_replid: 'x',
  master_repl_offset: 1000,
  db0: 'keys=4000000,expires=0,avg_ttl=0',
  db3: 'keys=1000000,expires=0,avg_ttl=0',
};

test.each([
  ['20GB', '30MB/s', 20 * GB, 30 * MB],
  ['1.5 GiB', '80Mbit/s', 1.5 * GB, 10_000_000],
  ['512Mi', '8mbps', 512 * MB, 1_000_000],
  ['2g', '100k', 2 * GB, 102_400],
])('applySize parses the dataset size %s and the write rate %s', (data, writeRate, ...expected) => {
  expect(Object.values(applySize(plain(), { size: { data, writeRate } }).size ?? {})).toEqual(expected);
});

test.each<[SizeChoice, string]>([
  [{ size: { data: 'large' } }, "size.data: expected a size such as 500MB or 20GB, got 'large'"],
  [{ size: { data: '30MB/s' } }, 'size.data: expected a size'],
  [{ size: { data: '20' } }, 'size.data: must be at least 1MB'],
  [{ size: { writeRate: '1MB/s' } }, 'size.data: is required'],
  [{ size: { data: '1GB', keys: 1e9 } }, 'size.keys: is too many'],
  [{ size: { data: '1GB', speeds: { disk: '0' } } }, 'size.speeds.disk: must be at least 1MB/s'],
  [{ size: { data: '5GB' } }, '5 GB of data do not fit into maxmemory 4 GB'],
  [{ size: { data: '1GB', writeRate: '5GB/s' } }, 'cannot be sustained: the write speed'],
  [
    { size: { data: '1GB', writeRate: '60MB/s', speeds: { network: '1Gbit/s' } } },
    'the network speed of 119 MB/s allows 53.6 MB/s',
  ],
  [{ info: [{ file: 'info.txt', text: 'NOAUTH Authentication required.' }] }, 'info.txt: has no used_memory'],
  [{ info: [info({ used_memory: GB })] }, 'info.txt: has no write rate'],
])('applySize rejects %j', (choice, message) => {
  expect(() => applySize(plain(['maxmemory', '4gb']), choice)).toThrow(message);
});

test('a dataset so large that its full sync would take days is rejected', () => {
  expect(() => applySize(plain(), { size: { data: '100TB' } })).toThrow('too long to simulate');
});

describe('dataset size from INFO output', () => {
  test('INFO output gives the dataset size without buffers, the write rate and measured speeds', () => {
    expect(applySize(plain(), { info: [info(PRIMARY)] }).size).toEqual({
      data: 10 * GB,
      writeRate: MB,
      keys: 5_000_000,
      speeds: { save: 128 * MB, fork: 40 * GB },
    });
  });

  test('the write rate is derived from the growth of master_repl_offset between two INFO outputs', () => {
    const both = [info(PRIMARY), info({ ...PRIMARY, uptime_in_seconds: 160, master_repl_offset: 1000 + 420 * MB })];
    for (const files of [both, [{ file: 'both.txt', text: both.map(({ text }) => text).join('') }]])
      expect(applySize(plain(), { info: files }).size?.writeRate).toBe(7 * MB);
  });

  test('the INFO output of one shard is scaled to the cluster, and declared values take precedence', () => {
    const cluster = clusterTopology({ primaries: 3, replicasEach: 1 });
    expect(applySize(cluster, { info: [info(PRIMARY)] }).size).toMatchObject({ data: 30 * GB, writeRate: 3 * MB });
    expect(
      applySize(plain(), { info: [info(PRIMARY)], size: { data: '20GB', speeds: { save: '1GB/s' } } }).size,
    ).toEqual({ data: 20 * GB, writeRate: MB, keys: 10_000_000, speeds: { save: GB, fork: 40 * GB } });
  });
});
