/** Tests the bus extensions of Redis 7.2 and later: shard IDs, and the nodes that CLUSTER FORGET has removed. */
import { expect, test } from 'vitest';
import { bytes } from '../../../../engine/core/bytes.ts';
import { forget, reset } from '../../../../engine/cluster/nodeCommands.ts';
import { applyExtensions, outgoingExtensions } from '../../../../engine/cluster/shards.ts';
import { fakeCluster, fakeClusterOf, nameOf, nodeOf } from '../../../support/fakeClusterServices.ts';

const MINUTE = 60;

test('after CLUSTER FORGET, Redis 7.2 gossips the forgotten node for a minute', () => {
  const { state, services } = fakeClusterOf('redis-7.2', 'a', 'b');
  state.myself.shard = nameOf('5');
  expect(outgoingExtensions(state)).toEqual({ hostname: null, shard: nameOf('5') });
  forget(state, nameOf('a'));
  services.host.advance(1000);
  expect(outgoingExtensions(state)).toEqual({
    hostname: null,
    shard: nameOf('5'),
    forgotten: [{ name: nameOf('a'), seconds: MINUTE - 1 }],
  });
  services.host.advance(MINUTE * 1000);
  expect(outgoingExtensions(state)).toEqual({ hostname: null, shard: nameOf('5'), forgotten: [] });
});

test('Redis 7.0 does not gossip forgotten nodes', () => {
  const { state } = fakeCluster('a');
  forget(state, nameOf('a'));
  expect(outgoingExtensions(state)).toBeNull();
  expect(forget(state, nameOf('a'))).toMatchObject({ text: `ERR Unknown node ${nameOf('a')}` });
});

test('a node forgets the nodes that are gossiped as forgotten, except itself and its primary', () => {
  const { state } = fakeClusterOf('valkey-9', 'a', 'b', 'p');
  state.becomeReplicaOf(nodeOf(state, 'p'));
  const forgotten = ['a', 'm', 'p', 'x'].map((letter) => ({ name: nameOf(letter), seconds: 30 }));
  applyExtensions(state, nodeOf(state, 'b'), { hostname: null, forgotten });
  expect([...state.nodes.keys()].sort()).toEqual(['b', 'm', 'p'].map(nameOf));
  expect(state.isForgotten(nameOf('a'))).toBe(true);
  // The operator's CLUSTER FORGET still succeeds if it arrives after the gossip.
  expect(forget(state, nameOf('a'))).toMatchObject({ text: 'OK' });
});

test('a replica adopts the shard ID that it receives from its primary', () => {
  const { state } = fakeClusterOf('redis-8.2', 'p', 'r');
  state.myself.shard = nameOf('1');
  state.setPrimaryOf(nodeOf(state, 'r'), nodeOf(state, 'p'));
  state.becomeReplicaOf(nodeOf(state, 'p'));
  expect(state.myself.shard).toBe(nameOf('1'));
  applyExtensions(state, nodeOf(state, 'p'), { hostname: null, shard: nameOf('2') });
  expect(state.myself.shard).toBe(nameOf('2'));
  // A replica of an older version sends no shard ID.
  applyExtensions(state, nodeOf(state, 'r'), { hostname: null });
  expect(nodeOf(state, 'r').shard).toBe(nameOf('2'));
});

test('CLUSTER RESET clears the list of forgotten nodes', () => {
  const { state, services } = fakeClusterOf('redis-7.2', 'a');
  forget(state, nameOf('a'));
  reset(state, [bytes('CLUSTER'), bytes('RESET'), bytes('SOFT')], services.keyspace);
  expect(state.forgotten.size).toBe(0);
});
