/** Tests atomic slot migration by sending the same commands to a real Valkey 9 cluster and an engine cluster. */
import { expect } from 'vitest';
import {
  type ClusterProcess,
  clusterNodesLine,
  follow,
  makeCluster,
  untilServing,
  withNodes,
} from '../support/clusterNodes.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { eventually } from '../support/redisServer.ts';
import { type VersionedKind, requireVersions } from '../support/versionPrograms.ts';

/** The slot of the keys `{b}…`. */
const SLOT = '3300';
const NOBODY = 'f'.repeat(40);

class Session {
  readonly lines: string[] = [];
  readonly source: ClusterProcess;
  readonly target: ClusterProcess;
  readonly replica: ClusterProcess;

  constructor(nodes: readonly ClusterProcess[]) {
    [this.source, this.target, this.replica] = nodes as readonly [ClusterProcess, ClusterProcess, ClusterProcess];
  }

  /** Records a command and its reply, without IDs, ports, times and sizes of memory. */
  ask(node: ClusterProcess, command: string): void {
    let line = `${node.name} ${command} -> ${node.cli(...command.split(' '))}`;
    for (const role of ['source', 'target', 'replica'] as const)
      line = line.replaceAll(this[role].name, role).replaceAll(`:${this[role].port}`, `:${role}`);
    this.lines.push(
      line
        .replace(/(name|_time|cow_size)\n\w+/g, '$1')
        .replace(/,avg_ttl.*/, '')
        .replaceAll('\n', ' '),
    );
  }

  /** Waits until the node's newest migration job has the state, then records CLUSTER GETSLOTMIGRATIONS. */
  async until(node: ClusterProcess, state: string): Promise<void> {
    await eventually(
      () => /\nstate\n(.*)/.exec(node.cli('CLUSTER', 'GETSLOTMIGRATIONS'))?.[1],
      (found) => found === state,
    );
    this.ask(node, 'CLUSTER GETSLOTMIGRATIONS');
  }

  async untilKeys(node: ClusterProcess, count: number): Promise<void> {
    await eventually(
      () => node.cli('CLUSTER', 'COUNTKEYSINSLOT', SLOT),
      (found) => found === String(count),
    );
  }

  /** Starts a migration and waits until it is held just before the source pauses writes. */
  async begin(to = this.target, tracking = this.replica): Promise<void> {
    this.ask(this.source, `CLUSTER MIGRATESLOTS SLOTSRANGE ${SLOT} ${SLOT} 10 20 NODE ${to.name}`);
    await this.until(this.source, 'waiting-to-pause');
    await this.until(to, 'waiting-for-paused');
    await this.until(tracking, 'occurring-on-primary');
  }

  async failed(sourceState = 'failed'): Promise<void> {
    await this.until(this.source, sourceState);
    for (const node of [this.target, this.replica]) {
      await this.until(node, 'failed');
      await this.untilKeys(node, 0);
    }
  }
}

const refusals = async (session: Session): Promise<void> => {
  const { source, target, replica } = session;
  const to = `NODE ${target.name}`;
  for (const words of [
    'SLOTSRANGE',
    `SLOTS 1 2 ${to}`,
    `SLOTSRANGE ${to}`,
    'SLOTSRANGE 1',
    'SLOTSRANGE 1 2',
    'SLOTSRANGE 1 2 NODE',
    `SLOTSRANGE 1 ${to}`,
    `SLOTSRANGE -1 2 ${to}`,
    `SLOTSRANGE 1 16384 ${to}`,
    `SLOTSRANGE 2 1 ${to}`,
    `SLOTSRANGE 1 5 5 6 ${to}`,
    `SLOTSRANGE 8000 9000 ${to}`,
    `SLOTSRANGE 9000 9000 ${to}`,
    'SLOTSRANGE 1 2 NODE short',
    `SLOTSRANGE 1 2 NODE ${NOBODY}`,
    `SLOTSRANGE 1 2 NODE ${source.name}`,
    `SLOTSRANGE 1 2 ${to} SLOTSRANGE 2 3 ${to}`,
    `SLOTSRANGE 1 2 ${to} more`,
  ])
    session.ask(source, `CLUSTER MIGRATESLOTS ${words}`);
  session.ask(replica, `CLUSTER MIGRATESLOTS SLOTSRANGE 9000 9000 NODE ${source.name}`);
  for (const words of ['GETSLOTMIGRATIONS', 'CANCELSLOTMIGRATIONS', 'SYNCSLOTS ACK', 'SYNCSLOTS other'])
    session.ask(source, `CLUSTER ${words}`);
  session.ask(source, `CLUSTER SETSLOT 1 MIGRATING ${target.name}`);
  session.ask(source, `CLUSTER MIGRATESLOTS SLOTSRANGE 5 5 ${to}`);
  session.ask(source, 'CLUSTER SETSLOT 1 STABLE');
  session.ask(source, `CLUSTER MIGRATESLOTS SLOTSRANGE 5 5 NODE ${replica.name}`);
  await session.until(source, 'failed');
};

const hiddenAndCancelled = async (session: Session): Promise<void> => {
  const { source, target, replica } = session;
  await session.begin();
  session.ask(source, 'RPUSH {b}list c');
  session.ask(source, 'SET {b}late 1');
  for (const node of [target, replica]) {
    await session.untilKeys(node, 3);
    for (const words of ['DBSIZE', 'KEYS *', 'SCAN 0', 'RANDOMKEY', 'INFO keyspace', 'GET {b}late'])
      session.ask(node, words);
  }
  session.ask(source, `CLUSTER MIGRATESLOTS SLOTSRANGE 15 30 NODE ${target.name}`);
  for (const node of [source, target]) session.ask(node, 'CLUSTER SETSLOT 1 STABLE');
  for (const node of [target, source]) session.ask(node, 'CLUSTER CANCELSLOTMIGRATIONS');
  await session.failed('cancelled');
};

const interrupted = async (session: Session): Promise<void> => {
  const { source, target, replica } = session;
  await session.begin();
  session.ask(target, 'FLUSHALL');
  await session.failed();
  await session.begin();
  session.ask(target, 'CONFIG SET maxmemory 1');
  session.ask(source, 'SET {b}late 2');
  await session.failed();
  session.ask(target, 'CONFIG SET maxmemory 0');
  await session.begin();
  session.ask(replica, 'CLUSTER FAILOVER');
  await session.failed();
  await eventually(
    () => clusterNodesLine(source, replica),
    (line) => line.includes('master'),
  );
};

/** Runs a migration to completion. By now the target and its replica have swapped roles. */
const completed = async (session: Session): Promise<void> => {
  const { source, target, replica } = session;
  await session.begin(replica, target);
  session.ask(source, 'RPUSH {b}list d');
  session.ask(source, 'DEL {b}late');
  session.ask(source, 'DEBUG SLOTMIGRATION PREVENT-PAUSE 0');
  for (const node of [source, replica, target]) {
    await session.until(node, 'success');
    session.ask(node, 'DBSIZE');
  }
  for (const words of ['LRANGE {b}list 0 -1', 'PEXPIRETIME {b}text'])
    for (const node of [source, replica]) session.ask(node, words);
};

const transcript = async (kind: VersionedKind): Promise<readonly string[]> => {
  let lines: readonly string[] = [];
  await withNodes(
    [kind, kind, kind],
    async (nodes) => {
      const session = new Session(nodes);
      const { source, target, replica } = session;
      await makeCluster([source, target]);
      await follow(replica, target);
      await untilServing(nodes, 3);
      session.ask(source, 'SET {b}text 1 PXAT 9000000000000');
      session.ask(source, 'RPUSH {b}list a b');
      session.ask(source, 'DEBUG SLOTMIGRATION PREVENT-PAUSE 1');
      for (const part of [refusals, hiddenAndCancelled, interrupted, completed]) await part(session);
      lines = session.lines;
    },
    ['--enable-debug-command', 'yes', '--cluster-slot-migration-log-max-len', '1000'],
  );
  return lines;
};

requireVersions(() =>
  simulatedTest('atomic slot migration gives the same replies, states and messages as Valkey 9', async () => {
    const [real, ours] = await Promise.all([transcript('real valkey-9'), transcript('our valkey-9')]);
    expect(ours).toEqual(real);
    expect(ours).toContain('replica LRANGE {b}list 0 -1 -> a b c d');
  }),
);
