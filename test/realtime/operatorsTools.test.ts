/**
 * Compares the simulator's model of `redis-cli --cluster` with the real tool. Each runs in the same situation on its
 * own cluster of real nodes, and the results must be equal.
 */
import { execFile } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { type Bytes, bytes } from '../../engine/core/bytes.ts';
import { NodeHost } from '../../engine/node/nodeHost.ts';
import { type AdminTask, adminProgram } from '../../sim/world/client/cluster/clusterAdmin.ts';
import { addNode } from '../../sim/world/client/cluster/memberChanges.ts';
import { reshard } from '../../sim/world/client/cluster/resharder.ts';
import { fixSlots } from '../../sim/world/client/cluster/slotFixer.ts';
import {
  type ClusterProcess,
  SLOTS,
  follow,
  freeNodePort,
  makeCluster,
  startNode,
  untilServing,
} from '../support/clusterNodes.ts';
import { eventually } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';

const QUICK: readonly string[] = ['--cluster-node-timeout', '2000', '--cluster-require-full-coverage', 'no'];
const OPTIONS = { pauseMs: 0, perMigrate: 10, replaces: false, password: undefined };
const MOVED = 10;
/** The number of slots owned by the shard that is stopped. */
const DEAD = 100;

const placeOf = ({ port }: ClusterProcess): Bytes => bytes(`127.0.0.1:${port}`);

/** The operations of `redis-cli --cluster`. Each resolves to true on success, or false if it refused or gave up. */
interface Operator {
  fix(entry: ClusterProcess, withUnreachable: boolean): Promise<boolean>;
  reshard(from: ClusterProcess, to: ClusterProcess): Promise<boolean>;
  add(node: ClusterProcess, member: ClusterProcess): Promise<boolean>;
}

const manage = (command: string, ...words: readonly string[]): Promise<boolean> =>
  new Promise((resolve) => {
    const child = execFile('redis-cli', ['--cluster', command, ...words], { timeout: 60_000 }, (error) =>
      resolve(error === null),
    );
    // `--cluster-yes` does not answer all of redis-cli's prompts.
    child.stdin?.on('error', () => {});
    child.stdin?.end('yes\n'.repeat(3));
  });

const theirs: Operator = {
  fix: (entry, withUnreachable) =>
    manage(
      'fix',
      placeOf(entry),
      '--cluster-yes',
      ...(withUnreachable ? ['--cluster-fix-with-unreachable-masters'] : []),
    ),
  reshard: (from, to) =>
    manage(
      'reshard',
      placeOf(from),
      '--cluster-from',
      from.name,
      '--cluster-to',
      to.name,
      '--cluster-slots',
      String(MOVED),
      '--cluster-yes',
    ),
  add: (node, member) => manage('add-node', placeOf(node), placeOf(member)),
};

const play = (script: AdminTask['script']): Promise<boolean> =>
  new Promise((resolve) => {
    adminProgram({ name: 'test', password: undefined, script, ended: (_outcome, isRefused) => resolve(!isRefused) })(
      new NodeHost(),
    );
  });

const ours: Operator = {
  fix: (entry, withUnreachable) => play(() => fixSlots({ first: placeOf(entry), options: OPTIONS, withUnreachable })),
  reshard: (from, to) => play(() => reshard({ from: placeOf(from), to: placeOf(to), slots: MOVED, options: OPTIONS })),
  add: (node, member) => play(() => addNode({ node: placeOf(node), member: placeOf(member), follows: null })),
};

/** Returns how many slots the node reports as its own, and how many as migrating or importing. */
const slotsOf = (node: ClusterProcess): { readonly count: number; readonly open: number } => {
  const own =
    node
      .cli('CLUSTER', 'NODES')
      .split('\n')
      .find((line) => line.includes('myself'))
      ?.split(' ')
      .slice(8) ?? [];
  const ranges = own.filter((word) => !word.startsWith('['));
  return {
    open: own.length - ranges.length,
    count: ranges.reduce((sum, range) => {
      const [first = 0, last = first] = range.split('-').map(Number);
      return sum + last - first + 1;
    }, 0),
  };
};

const knownBy = (node: ClusterProcess): string =>
  /cluster_known_nodes:(\d+)/.exec(node.cli('CLUSTER', 'INFO'))?.[1] ?? '';

/** Starts a real node for each list of directives, calls `use` with the operator and the nodes, and stops them. */
const meet = async <Result>(
  operator: Operator,
  directives: readonly (readonly string[])[],
  use: (operator: Operator, nodes: readonly ClusterProcess[]) => Promise<Result>,
): Promise<Result> => {
  const nodes = await Promise.all(directives.map((own) => startNode('redis', [...QUICK, ...own])));
  try {
    return await use(operator, nodes);
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
  }
};

type Nodes = readonly [ClusterProcess, ClusterProcess, ClusterProcess, ClusterProcess];

/** Stops a whole shard, then runs `fix` without and with `--cluster-fix-with-unreachable-masters`. */
const deadShard = async (operator: Operator, nodes: readonly ClusterProcess[]): Promise<unknown> => {
  const [first, second, third, replica] = nodes as Nodes;
  // Keep the third shard small, because redis-cli reassigns slots one at a time, which is slow.
  for (const [index, [node, from, to]] of (
    [
      [first, 0, 8191],
      [second, 8192, SLOTS - DEAD - 1],
      [third, SLOTS - DEAD, SLOTS - 1],
    ] as const
  ).entries()) {
    node.cli('CLUSTER', 'SET-CONFIG-EPOCH', String(index + 1));
    node.cli('CLUSTER', 'ADDSLOTSRANGE', String(from), String(to));
    if (index > 0) first.cli('CLUSTER', 'MEET', '127.0.0.1', String(node.port));
  }
  await untilServing([first, second, third], 3);
  await follow(replica, third);
  await Promise.all([third.stop(), replica.stop()]);
  await eventually(
    () => first.cli('CLUSTER', 'INFO'),
    (info) => /cluster_slots_fail:[1-9]/.test(info),
  );
  const alone = () => slotsOf(first).count + slotsOf(second).count;
  const before = [await operator.fix(first, false), alone()];
  return [before, await operator.fix(first, true), alone()];
};

/** Tries to reshard and to add a node while some slots have no owner. Both should be refused. */
const holes = async (operator: Operator, nodes: readonly ClusterProcess[]): Promise<unknown> => {
  const [first, second, newcomer] = nodes as Nodes;
  await makeCluster([first, second]);
  for (const node of [first, second]) node.cli('CLUSTER', 'DELSLOTS', '1', '2');
  return [
    await operator.reshard(first, second),
    slotsOf(second),
    await operator.add(newcomer, first),
    knownBy(newcomer),
  ];
};

/** Runs `fix` on an importing slot that has no owner and no keys. */
const orphan = async (operator: Operator, nodes: readonly ClusterProcess[]): Promise<unknown> => {
  const [first, second] = nodes as Nodes;
  await makeCluster([first, second]);
  for (const node of [first, second]) node.cli('CLUSTER', 'DELSLOTS', '10');
  second.cli('CLUSTER', 'SETSLOT', '10', 'IMPORTING', first.name);
  return [await operator.fix(first, false), slotsOf(first), slotsOf(second)];
};

const ownBusPort = async (operator: Operator, nodes: readonly ClusterProcess[]): Promise<unknown> => {
  const [member, newcomer] = nodes as Nodes;
  await makeCluster([member]);
  const isDone = await operator.add(newcomer, member);
  await eventually(
    () => knownBy(member),
    (count) => count === '2',
  );
  return [isDone, knownBy(newcomer)];
};

describe('the simulated and the real redis-cli --cluster', () =>
  requireRedis(() => {
    it(
      "cluster fix reassigns a dead shard's slots only with --cluster-fix-with-unreachable-masters",
      { tags: 'nightly' },
      async () => {
        const found = await Promise.all([theirs, ours].map((operator) => meet(operator, [[], [], [], []], deadShard)));
        expect(found[0]).toEqual([[false, SLOTS - DEAD], true, SLOTS]);
        expect(found[1]).toEqual(found[0]);
      },
    );

    it('reshard and add-node are refused while some slots have no owner', async () => {
      const found = await Promise.all([theirs, ours].map((operator) => meet(operator, [[], [], []], holes)));
      expect(found[0]).toEqual([false, { count: SLOTS / 2, open: 0 }, false, '1']);
      expect(found[1]).toEqual(found[0]);
    });

    it('cluster fix assigns an open slot with no owner and no keys to the first primary', async () => {
      const found = await Promise.all([theirs, ours].map((operator) => meet(operator, [[], []], orphan)));
      expect(found[0]).toEqual([true, { count: SLOTS / 2, open: 0 }, { count: SLOTS / 2, open: 0 }]);
      expect(found[1]).toEqual(found[0]);
    });

    it('add-node works when the existing node has a custom cluster-port', async () => {
      const found = await Promise.all(
        [theirs, ours].map(async (operator) =>
          meet(operator, [['--cluster-port', String(await freeNodePort())], []], ownBusPort),
        ),
      );
      expect(found[0]).toEqual([true, '2']);
      expect(found[1]).toEqual(found[0]);
    });
  }));
