/**
 * Tests a replication chain of four servers, alternately Redis and the engine, under random writes. Every link is cut
 * by CLIENT KILL and by a TCP reset, and must recover with a partial resync, leaving all four with the same data. Then
 * the second server is promoted, and its replicas must continue without a full sync.
 */
import { describe, expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { type ServerKind, type ServerProcess, startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { SEED } from '../support/seed.ts';
import { CONNECTIONS, Load } from '../support/load.ts';
import { runsOf } from '../support/randomCommands.ts';
import { count, digest, field, until, untilInSync, untilLinked } from '../support/serverState.ts';
import { TcpProxy } from '../support/tcpProxy.ts';

const ROUNDS = runsOf(6);
/** The pause between the batches of each writer. */
const PAUSE_MS = 5;
const KINDS: readonly ServerKind[] = ['redis', 'faultline', 'redis', 'faultline'];
/** Server options. The backlog is large enough for the writes made while a link is down for a second or two. */
const DIRECTIVES: readonly string[] = [
  '--repl-diskless-sync-delay',
  '0',
  '--repl-backlog-size',
  '256mb',
  '--enable-debug-command',
  'local',
  '--repl-timeout',
  '10',
];

interface Chain {
  readonly nodes: readonly ServerProcess[];
  /** The proxies between neighbouring nodes: `links[0]` joins nodes 0 and 1. */
  readonly links: readonly TcpProxy[];
}

/** Starts the nodes in order from the primary, calls `use`, and stops them even if `use` throws. */
const withChain = async (kinds: readonly ServerKind[], use: (chain: Chain) => Promise<void>): Promise<void> => {
  const nodes: ServerProcess[] = [];
  const links: TcpProxy[] = [];
  const extend = async (): Promise<void> => {
    const kind = kinds[nodes.length];
    if (kind === undefined) return use({ nodes, links });
    const above = nodes.at(-1);
    const link = above === undefined ? null : await TcpProxy.open(above.port);
    const directives = link === null ? DIRECTIVES : [...DIRECTIVES, '--replicaof', '127.0.0.1', String(link.port)];
    await withServers([startServerProcess(kind, directives)], async (node) => {
      if (node === undefined) return;
      nodes.push(node);
      if (link !== null) {
        links.push(link);
        await untilLinked(node);
      }
      await extend();
    });
  };
  try {
    await extend();
  } finally {
    for (const link of links) link.close();
  }
};

const expectEqual = async (nodes: readonly ServerProcess[]): Promise<void> => {
  const [top, ...below] = nodes as readonly [ServerProcess, ...ServerProcess[]];
  await untilInSync(top, below);
  const digests = await Promise.all(nodes.map(digest));
  expect(digests).toEqual(nodes.map(() => digests[0]));
  expect(digests[0]).not.toBe('0'.repeat(40));
};

const fullSyncs = (nodes: readonly ServerProcess[]): Promise<readonly number[]> =>
  Promise.all(nodes.map((node) => count(node, 'sync_full')));

/** Cuts the link from the node at index `place` to its primary, and waits for the partial resync. */
const cutAndRepair = async ({ nodes, links }: Chain, place: number, way: 'wire' | 'kill'): Promise<void> => {
  const above = nodes[place - 1] as ServerProcess;
  const node = nodes[place] as ServerProcess;
  const before = await count(above, 'sync_partial_ok');
  if (way === 'wire') expect((links[place - 1] as TcpProxy).cut()).toBe(1);
  else expect(node.cli('CLIENT', 'KILL', 'TYPE', 'master')).toBe('1');
  await until(
    () => count(above, 'sync_partial_ok'),
    (fixed) => fixed > before,
  );
  await untilLinked(node);
};

describe('a replication chain of Redis and engine servers', () =>
  requireRedis(() => {
    for (const kinds of [KINDS, KINDS.map((_, place) => KINDS[place + 1] ?? 'redis')]) {
      simulatedTest(`the chain ${kinds.join(' -> ')} keeps its data when each link is cut`, async () => {
        await withChain(kinds, async (chain) => {
          const { nodes } = chain;
          const [top, second] = nodes as readonly [ServerProcess, ServerProcess];
          const load = new Load(top.port, SEED, PAUSE_MS);
          try {
            const full = await fullSyncs(nodes);
            for (let round = 0; round < ROUNDS; round++) {
              for (let place = 1; place < nodes.length; place++)
                await cutAndRepair(chain, place, round % 2 === 0 ? 'wire' : 'kill');
            }
            await load.stop();
            expect(load.answered, `seed ${SEED}`).toBeGreaterThan(1000);
            await expectEqual(nodes);
            expect(await fullSyncs(nodes), 'full syncs').toEqual(full);
            // Promote the second node while the first is still receiving writes.
            const before = new Load(top.port, SEED + CONNECTIONS, PAUSE_MS);
            await until(
              async () => before.answered,
              (answered) => answered > 500,
            );
            second.cli('REPLICAOF', 'NO', 'ONE');
            await before.stop();
            const after = new Load(second.port, SEED + 2 * CONNECTIONS, PAUSE_MS);
            await until(
              async () => after.answered,
              (answered) => answered > 500,
            );
            await after.stop();
            await expectEqual(nodes.slice(1));
            expect(await fullSyncs(nodes), 'full synchronisations after the promotion').toEqual(full);
            expect(await field(nodes[3] as ServerProcess, 'master_replid')).toBe(await field(second, 'master_replid'));
          } catch (error) {
            throw new Error(`FAULTLINE_INTEROP_SEED=${SEED}: ${String(error)}`, { cause: error });
          } finally {
            await load.stop();
          }
        });
      });
    }
  }));
