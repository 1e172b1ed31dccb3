/** Tests which fault cases are interchangeable, so that the runs of one can represent the other. */
import { describe, expect, test } from 'vitest';
import { loadDeployment } from '../../../../scenarios/check/checkDeployment.ts';
import { pairedFailures, singleFailures } from '../../../../scenarios/check/failures.ts';
import { twinsOf } from '../../../../scenarios/check/interchangeable.ts';
import { readSeed } from '../../../simulation/resolvedScenario.ts';

const twinsIn = (text: string, place: string | null = null, file = 'compose.yaml', cellsOf = singleFailures) => {
  const topology = loadDeployment({ files: [{ file, text }], place }, {});
  return new Map([...twinsOf(topology, cellsOf(topology))].map(([{ name }, twin]) => [name, twin]));
};

const replicas = (second: string): string => `services:
  main: {image: 'redis:7.2'}
  a: {image: 'redis:7.2', command: redis-server --replicaof main 6379}
  b: {image: 'redis:7.2', ${second}}
`;
const SAME = 'command: redis-server --replicaof main 6379';

describe('interchangeable faults', () => {
  test('the same fault on two identical replicas counts as equivalent, but on the primary it does not', () => {
    const twins = twinsIn(replicas(SAME));
    expect(twins.get('b/kill')).toMatchObject({ cell: { name: 'a/kill' } });
    expect(Object.fromEntries(twins.get('b/kill')?.names ?? [])).toEqual({ main: 'main', a: 'b', b: 'a' });
    expect(twins.get('main - b/partition')?.cell.name).toBe('main - a/partition');
    expect([...twins.keys()].filter((name) => /^(?:a|main)\//.test(name) || name.startsWith('a - b'))).toEqual([]);
  });

  test.each([
    ['a directive', `${SAME} --replica-priority 0`, null],
    ['a directive whose value is the port', `${SAME} --maxclients 6379`, null],
    ['the restart policy', `${SAME}, restart: always`, null],
    ['the grace period', `${SAME}, stop_grace_period: 1s`, null],
    ['the node that they replicate from', 'command: redis-server --replicaof a 6379', null],
    ["whether they share the primary's machine", SAME, 'machines: {m1: [main, a], m2: [b]}'],
    ['the zone', SAME, 'zones: {east: [main, a], west: [b]}'],
  ])('replicas that differ in %s are not interchangeable', (_what, second, place) => {
    expect(twinsIn(replicas(second), place).has('b/kill')).toBe(false);
  });

  test('replicas that differ only in their ports are interchangeable', () => {
    const text = replicas(`${SAME} --port 6381`).replace('replicaof main 6379}', 'replicaof main 6379 --port 6380}');
    expect(twinsIn(text).has('b/kill')).toBe(true);
  });

  test("partitioning a primary from its own replica and from another shard's replica are distinct faults", () => {
    const twins = twinsIn(readSeed('cluster.compose.yaml'));
    const standIn = (name: string): string => twins.get(name)?.cell.name ?? name;
    expect(standIn('redis-node-2/kill')).toBe('redis-node-0/kill');
    expect(new Set([3, 4, 5].map((node) => standIn(`redis-node-0 - redis-node-${node}/partition`))).size).toBe(2);
  });

  test("killing a primary with its own replica is distinct from killing it with another shard's replica", () => {
    const twins = twinsIn(readSeed('cluster.compose.yaml'), null, 'compose.yaml', pairedFailures);
    const names = [0, 1, 2].flatMap((primary) =>
      [3, 4, 5].map((replica) => `redis-node-${primary}/kill + redis-node-${replica}/kill`),
    );
    const standIns = names.map((name) => twins.get(name)?.cell.name ?? name);
    const sizes = [...new Set(standIns)].map((one) => standIns.filter((other) => other === one).length);
    expect(sizes.sort((left, right) => left - right)).toEqual([3, 6]);
  });

  test("the sentinel in the primary's pod is not interchangeable with the other sentinels", () => {
    const twins = twinsIn(readSeed('kubernetes.values.yaml'), null, 'values.yaml');
    expect(twins.get('redis-node-2-sentinel/kill')?.cell.name).toBe('redis-node-1-sentinel/kill');
    expect(twins.has('redis-node-1-sentinel/kill')).toBe(false);
  });
});
