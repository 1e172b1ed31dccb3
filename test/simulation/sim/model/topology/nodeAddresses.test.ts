/**
 * Tests how the redis-cluster image updates addresses in nodes.conf at each start, and the result when all nodes change
 * address simultaneously or one is missing.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type Bytes, EMPTY, bytes } from '../../../../../engine/core/bytes.ts';
import { runScenario } from '../../../../../sim/run/run.ts';
import type { RunReport } from '../../../../../sim/model/report.ts';
import type { PlanEntry } from '../../../../../sim/model/scenario.ts';
import { importDeployment, noOtherFiles } from '../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import {
  type EntrypointContainer,
  prepareNodes,
  rememberNodes,
} from '../../../../../sim/model/topology/nodeAddresses.ts';
import type { NodeNames } from '../../../../../sim/model/topology/topology.ts';
import { SECOND, makeWorld } from '../../../../support/sim/echo.ts';
import { clientsFor, zonesOf } from '../../../../../sim/world/client/defaultClients.ts';

const NODES: NodeNames = { names: ['a', 'b', 'c'], tries: 3, pauseMs: 5000, whileRunning: true };

/** Returns a mock container with the given files, which resolves names through the mutable map `addresses`. */
const containerWith = (addresses: Map<string, string>, files: Map<string, Bytes>): EntrypointContainer => ({
  address: bytes('10.0.0.1'),
  read: (file) => files.get(file) ?? null,
  write: (file, text) => {
    files.set(file, text);
  },
  sentinelConf: () => null,
  routedEndpoints: (places) => places,
  addressOf: (name) => (addresses.has(name) ? bytes(addresses.get(name) ?? '') : null),
});

/** Returns the seconds until the server would start, or null if its container exits instead. */
const startOf = (container: EntrypointContainer, changes: Readonly<Record<number, () => void>> = {}): number | null => {
  const world = makeWorld(1);
  let startedAt: number | null = null;
  const process = world.process('a', (host) =>
    prepareNodes(host, container, NODES, () => {
      startedAt = world.kernel.now / SECOND;
    }),
  );
  const changer = world.process('z', (host) =>
    Object.entries(changes).forEach(([second, change]) => host.setTimer((Number(second) * 1000) as never, change)),
  );
  changer.start();
  process.start();
  world.run(60);
  return startedAt;
};

describe('the resolution of node names at startup', () => {
  const known = (): Map<string, string> =>
    new Map([
      ['a', '10.0.0.1'],
      ['b', '10.0.0.2'],
      ['c', '10.0.0.3'],
    ]);

  test("startup replaces old addresses in nodes.conf, even if one node has taken another's address", () => {
    const addresses = known();
    const files = new Map([
      ['nodes.conf', bytes('n1 10.0.0.1:6379@16379 myself\nn2 10.0.0.2:6379@16379 x\nn3 10.0.0.3:6379@16379,c x\n')],
    ]);
    const container = containerWith(addresses, files);
    rememberNodes(container, NODES);
    addresses.set('b', '10.0.0.3').set('c', '10.0.0.20');
    expect(startOf(container)).toBe(0);
    expect(files.get('nodes.conf')).toBe(
      'n1 10.0.0.1:6379@16379 myself\nn2 10.0.0.3:6379@16379 x\nn3 10.0.0.20:6379@16379,c x\n',
    );
  });

  test('an address that the node learnt after its last start is not updated in nodes.conf', () => {
    const addresses = known();
    const files = new Map([['nodes.conf', EMPTY]]);
    const container = containerWith(addresses, files);
    rememberNodes(container, NODES);
    files.set('nodes.conf', bytes('n2 10.0.0.22:6379@16379 x\n'));
    addresses.set('b', '10.0.0.23');
    startOf(container);
    expect(files.get('nodes.conf')).toBe('n2 10.0.0.22:6379@16379 x\n');
  });

  test('startup waits for a node name that does not resolve, and eventually gives up', () => {
    const addresses = known();
    addresses.delete('c');
    const container = containerWith(addresses, new Map());
    expect(
      startOf(container, {
        7: () => {
          addresses.set('c', '10.0.0.3');
        },
      }),
    ).toBeCloseTo(10, 2);
    addresses.delete('b');
    expect(startOf(container)).toBeNull();
  });
});

describe('a cluster that runs the redis-cluster image', () => {
  const run = (plan: readonly PlanEntry[]): RunReport => {
    const file = 'cluster.compose.yaml';
    const text = readFileSync(new URL(`../../../../../scenarios/seeds/${file}`, import.meta.url), 'utf8');
    const topology = importDeployment(
      [{ file, text: text.replaceAll(/^( +)image: .*redis-cluster.*$/gm, '$&\n$1restart: always') }],
      noOtherFiles,
    );
    return runScenario(
      {
        name: file,
        teaches: '',
        topology,
        workload: clientsFor(topology, zonesOf(topology)),
        plan,
        durationMs: 60_000,
        settlingMs: 30_000,
        expects: { verdicts: {} },
      },
      1,
    );
  };
  const at = (atMs: number): Pick<PlanEntry, 'when'> => ({ when: { atMs } });

  test('the cluster recovers when all of its nodes restart with new addresses', () => {
    const report = run(
      [0, 1, 2, 3, 4, 5].map((node) => ({
        ...at(20_000),
        do: 'newAddress',
        target: `redis-node-${node}`,
        forMs: 5000,
        with: { address: `10.0.0.${node + 50}` },
      })),
    );
    expect(report.verdicts.find(({ name }) => name === 'service-restored')?.verdict).toBe('holds');
    expect(report.nodes.map(({ state }) => state)).toEqual([
      'running',
      'running',
      'running',
      'running',
      'running',
      'running',
    ]);
  });

  test("a restarted container does not start its server while another node's container is stopped", () => {
    const report = run([
      { ...at(20_000), do: 'stop', target: 'redis-node-5' },
      { ...at(21_000), do: 'kill', target: 'redis-node-4' },
    ]);
    const four = report.nodes.find(({ name }) => name === 'redis-node-4');
    expect([four?.state, four?.role]).toEqual(['running', null]);
  });
});
