/**
 * Tests the import of nodes.conf files: slots keep their owners, and invalid files give a one-line error. The first
 * fixture was written by redis-server 7.0.15.
 */
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../../engine/core/errors.ts';
import { clusterRolesOf, shardHashTags } from '../../../../../../sim/model/topology/clusterSetup.ts';
import { importDeployment, noOtherFiles } from '../../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { Topology } from '../../../../../../sim/model/topology/topology.ts';
import { validateTopology } from '../../../../../../sim/model/topology/validateTopology.ts';

const id = (letter: string): string => letter.repeat(40);

const NODES = [
  `${id('a')} 127.0.0.1:7001@17001 myself,master - 0 1711111111000 2 connected 0-5460 10000-10001`,
  `${id('b')} 127.0.0.1:7002@17002 master - 0 1711111111001 1 connected 5461-9999`,
  `${id('c')} 127.0.0.1:7003@17003,third.example master - 0 1711111111002 3 connected 10002-16383 [10002->-${id('a')}]`,
  `${id('d')} 127.0.0.1:7004@17004 slave ${id('b')} 0 1711111111003 1 connected`,
  `${id('e')} 127.0.0.1:7005@17005 slave,fail? ${id('b')} 0 1711111111003 1 connected`,
  `${id('f')} :0@0 noaddr,handshake - 0 0 0 disconnected`,
  'vars currentEpoch 3 lastVoteEpoch 0',
].join('\n');

const load = (...texts: readonly (readonly [string, string])[]): Topology =>
  importDeployment(
    texts.map(([file, text]) => ({ file, text })),
    noOtherFiles,
  );

describe('a nodes.conf', () => {
  test('a nodes.conf alone is imported with its slot owners and replicas', () => {
    const topology = load(['nodes.conf', NODES]);
    expect(topology.processes.map(({ name, machine, port }) => `${name} ${machine} ${port}`)).toEqual([
      'localhost-7001 localhost 7001',
      'localhost-7002 localhost 7002',
      'third.example localhost 7003',
      'localhost-7004 localhost 7004',
      'localhost-7005 localhost 7005',
    ]);
    expect(topology.cluster?.replicas).toBe(2);
    expect(clusterRolesOf(topology)).toEqual([
      {
        kind: 'primary',
        slots: [
          { first: 0, last: 5460 },
          { first: 10000, last: 10001 },
        ],
      },
      { kind: 'primary', slots: [{ first: 5461, last: 9999 }] },
      { kind: 'primary', slots: [{ first: 10002, last: 16383 }] },
      { kind: 'replica', primary: 1 },
      { kind: 'replica', primary: 1 },
    ]);
    expect(shardHashTags(topology)).toHaveLength(3);
    expect(topology.warnings).toEqual([
      `nodes.conf:3: cccccccccccc: slot [10002->-${id('a')}] was being migrated; the migration is ignored`,
      'nodes.conf:5: eeeeeeeeeeee: was down (slave,fail?), but is running in the simulation',
      'nodes.conf:6: ffffffffffff: is flagged noaddr,handshake and is ignored',
    ]);
    expect(validateTopology(JSON.parse(JSON.stringify(topology)), 'topology')).toEqual(topology);
  });

  test('a nodes.conf can be combined with one shared redis.conf, or with one for each node', () => {
    const shared = load(
      ['nodes.conf', NODES],
      ['redis.conf', 'port 7001\ncluster-enabled yes\ncluster-announce-ip 1.2.3.4\nappendonly yes\n'],
    );
    expect(shared.processes[3]?.directives).toEqual([
      ['port', '7004'],
      ['appendonly', 'yes'],
      ['cluster-enabled', 'yes'],
    ]);
    const each = load(
      ['nodes.conf', NODES],
      ...[1, 2, 3, 4, 5].map(
        (node) => [`${node}.conf`, `port 700${node}\ncluster-enabled yes\nrepl-timeout ${node}0\n`] as const,
      ),
    );
    expect(each.processes[4]?.directives).toEqual([
      ['port', '7005'],
      ['repl-timeout', '50'],
      ['cluster-enabled', 'yes'],
    ]);
  });

  test.each<[string, (readonly [string, string])[], RegExp]>([
    [
      'an unassigned slot',
      [['n', NODES.replace(' 10000-10001', '')]],
      /^n:1: slots: slot 10000 is not assigned to any node/,
    ],
    [
      'a slot assigned to two nodes',
      [['n', NODES.replace('5461-9999', '5460-9999')]],
      /^n:2: bbbbbbbbbbbb: slot 5460 is also assigned to aaaaaaaaaaaa$/,
    ],
    [
      'a replica of a replica',
      [['n', NODES.replace(`slave,fail? ${id('b')}`, `slave ${id('d')}`)]],
      /^n:5: eeeeeeeeeeee: replicates from dddddddddddd, which is not a primary in this file$/,
    ],
    ['a malformed line', [['n', `${NODES}\nwhat is this\n`]], /^n:8: what: is not a valid nodes\.conf line$/],
    [
      'a port that is too long',
      [['n', NODES.replace(':7002@', ':999999999997002@')]],
      /^n:2: bbbbbbbbbbbb: is not a valid nodes\.conf line$/,
    ],
    [
      'a port that is too large',
      [['n', NODES.replace(':7002@17002', ':70002')]],
      /^n:2: bbbbbbbbbbbb: is not a valid nodes\.conf line$/,
    ],
    [
      'a non-default bus port',
      [['n', NODES.replace('@17002', '@7102')]],
      /bus port 7102 is not 7002 \+ 10000, which is not supported yet$/,
    ],
    [
      'files from two different clusters',
      [
        ['n', NODES],
        ['m', NODES.replaceAll(id('d'), id('9'))],
      ],
      /^m:4: 999999999999: is not in n: the two files are not from the same cluster$/,
    ],
    [
      'a redis.conf without cluster-enabled',
      [
        ['n', NODES],
        ['redis.conf', 'port 7001\n'],
      ],
      /^redis\.conf:1: cluster-enabled: is not yes, but n lists/,
    ],
    ['a node listed twice', [['n', `${NODES}\n${NODES.split('\n')[0]}`]], /^n:8: aaaaaaaaaaaa: is listed twice$/],
  ])('the nodes.conf importer rejects %s', (_what, files, message) => {
    let said: unknown;
    try {
      load(...files);
    } catch (error) {
      said = error;
    }
    expect(said).toBeInstanceOf(ScenarioError);
    expect((said as ScenarioError).message).toMatch(message);
  });
});
