/** Tests how servers in logs are named, and how addresses and node IDs are matched to them. */
import { expect, test } from 'vitest';
import { type CollectedFiles, analysed } from '../../../../gate/logs/collectors.ts';
import { A, B, C } from './excerpt.ts';

/** Builds a log from lines of the form `SECOND ROLE MESSAGE`. */
const log = (...lines: readonly string[]): string =>
  lines.map((line) => line.replace(/^(\d\d) (\w) /, '7:$2 03 Mar 2025 02:11:$1.000 * ')).join('\n');
const namesIn = (files: CollectedFiles) => analysed(files).report.nodes.map(({ name }) => name);
const ownerOf = (alias: string, files: CollectedFiles) => analysed(files).history.aliases.owner(alias);

const [FIRST, SECOND, THIRD] = ['10.0.0.1:6379', '10.0.0.2:6379', '10.0.0.3:6379'];
const CREATED = `10 M Replication backlog created, my new replication IDs are '${A}' and '${'0'.repeat(40)}'`;
const asks = (second: number, address: string) => `${second} M Replica ${address} asks for synchronization`;
const firstSync = (address: string) => [
  `10 S Connecting to MASTER ${address}`,
  '10 S Partial resynchronization not possible (no cached master)',
  `10 S Full resync from master: ${A}:0`,
];

test.each([
  ['paste.txt', 'server'],
  ['/home/kim/Downloads/Untitled (2).TXT', 'server'],
  ['logs/output.log.1', 'server'],
  ['logs/redis-1.log', 'redis-1'],
  ['out-6380.log', 'out-6380'],
  ['catalog.log', 'catalog'],
  ['cache.LOG.2.GZ', 'cache'],
  ['paste.txt,output.txt', 'server#1,server#2'],
  ['log1.txt,log2.txt', 'log1,log2'],
  ['east/logs/out.log,west/logs/out.log', 'east,west'],
])('the servers of the log files %s are named %s', (files, names) => {
  const given = Object.fromEntries(files.split(',').map((file) => [file, log(CREATED)]));
  expect(namesIn(given).join()).toBe(names);
});

test.each(['sentinel.LOG', 'excerpt'])('a sentinel whose log file is %s is named sentinel', (file) =>
  expect(namesIn({ [file]: log('10 X +sdown master shop 10.0.0.1 6379') })).toEqual(['sentinel']),
);

test.each([
  ['redis', null],
  ['cache-0', 'cache-0'],
])("if a replica's log file and its primary's host are both named %s, the address belongs to %s", (host, owner) =>
  expect(ownerOf(`${host}:6379`, { [`${host}.log`]: log(`10 S Connecting to MASTER ${host}:6379`) })).toBe(owner),
);

test.each([
  [FIRST, 'a'],
  [SECOND, null],
])(
  "a sync source address is assigned to the primary unless it is a known replica's (%s belongs to %s)",
  (address, owner) =>
    expect(ownerOf(address, { 'a.log': log(asks(10, SECOND), CREATED), 'c.log': log(...firstSync(address)) })).toBe(
      owner,
    ),
);

test.each([
  [FIRST, 'a'],
  [SECOND, null],
])(
  "an address that refuses SYNC is assigned to the only primary unless it is a replica's (%s belongs to %s)",
  (address, owner) => {
    const files = {
      'a.log': log(`10 M Synchronization with replica ${SECOND} succeeded`),
      'c.log': log(
        `20 S Connecting to MASTER ${address}`,
        '20 S Error condition on socket for SYNC: Connection refused',
      ),
    };
    expect(ownerOf(address, files)).toBe(owner);
  },
);

test("with several replicas, a resync after a restart reveals a replica's address, but a first sync does not", () => {
  const files = {
    'a.log': log(asks(10, THIRD), CREATED, asks(30, SECOND)),
    'b.log': log(
      ...firstSync(FIRST),
      '30 S Ready to accept connections',
      `30 S Trying a partial resynchronization (request ${A}:500).`,
    ),
    'c.log': log('40 S DB saved on disk'),
  };
  expect([ownerOf(SECOND, files), ownerOf(THIRD, files)]).toEqual(['b', null]);
});

test("a demoted cluster node's ID stays unknown if the logs show its successor replacing two different nodes", () => {
  const failover = (former = '') =>
    `11 M A failover occurred in shard ${A}; node ${former} () failed over to node ${B} () with a config epoch of 4`;
  const demoted = { 'a.log': log(`10 M Configuration change detected. Reconfiguring myself as a replica of ${B} ()`) };
  expect(ownerOf(`${A}`, { ...demoted, 'd.log': log(failover(A)) })).toBe('a');
  expect(ownerOf(`${A}`, { ...demoted, 'd.log': log(failover(A), failover(C)) })).toBeNull();
});
