/** Tests the "Currently unable to failover" messages of a cluster replica. */
import { expect, test } from 'vitest';
import type { ClusterState } from '../../../../engine/cluster/clusterState.ts';
import { handleReplicaFailover } from '../../../../engine/cluster/election.ts';
import { type FakeClusterServices, fakeCluster, nodeOf } from '../../../support/fakeClusterServices.ts';

const TIMEOUT_MS = 2000;
const SAID = /Currently unable to failover: (.*)$/;

/** Creates a cluster in which `m` replicates from the newly failed `a`. The primaries `b` and `c` never vote. */
const setUp = (): {
  state: ClusterState;
  services: FakeClusterServices;
  reasons(afterMs: number): readonly string[];
} => {
  const { state, services } = fakeCluster('a', 'b', 'c');
  services.values.set('cluster-replica-validity-factor', 10);
  services.values.set('repl-ping-replica-period', 10);
  services.values.set('cluster-replica-no-failover', false);
  for (const [slot, letter] of ['a', 'b', 'c'].entries()) state.setOwner(slot, slot, nodeOf(state, letter));
  state.size = 3;
  state.myself.role = 'replica';
  state.setPrimaryOf(state.myself, nodeOf(state, 'a'));
  nodeOf(state, 'a').isFail = true;
  nodeOf(state, 'a').failMs = services.host.nowMs;
  return {
    state,
    services,
    reasons: (afterMs) => {
      const before = services.host.logged.length;
      for (const until = services.host.nowMs + afterMs; services.host.nowMs < until; services.host.nowMs += 100)
        handleReplicaFailover(state);
      return services.host.logged.slice(before).flatMap((line) => SAID.exec(line)?.[1] ?? []);
    },
  };
};

test('a replica logs why it cannot fail over only after the time that a normal election needs', () => {
  const { reasons } = setUp();
  expect(reasons(TIMEOUT_MS + 4900)).toEqual([]);
  expect(reasons(10_000)).toEqual([
    'Failover attempt expired.',
    'Waiting the delay before I can start a new failover.',
    'Waiting for votes, but majority still not reached.',
    'Failover attempt expired.',
  ]);
});

test('a reason for not failing over is logged again after five minutes, or after a new failure', () => {
  const { state, services, reasons } = setUp();
  services.dataAgeMs = () => 1_000_000;
  const [said] = reasons(10_000);
  expect(said).toMatch(
    /^Disconnected from master for longer than allowed\. Please check the 'cluster-replica-validity-factor'/,
  );
  expect([reasons(280_000), reasons(20_000)]).toEqual([[], [said]]);
  nodeOf(state, 'a').isFail = false;
  reasons(100);
  nodeOf(state, 'a').isFail = true;
  expect(reasons(100)).toEqual([said]);
});
