/**
 * Slots move from n1 to n2 while n3 is partitioned from both; then n1 gets a newer epoch than n2. n3 reconnects first
 * to n1, which no longer claims the moved slots. When n2 dies, its replica needs n3's vote, and gets it only if n3 has
 * learnt the slots' new owner by then.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, command, kill, moveSlots, partition } from '../../authoring/plan.ts';
import { movesHold, slotClients, threeAndThree } from './deployment.ts';

const topology = threeAndThree();

export const movesMissed: Scenario = {
  name: 'cluster/moves-missed',
  teaches: "A node that missed a slot migration learns the new owner afterwards, and votes for that owner's replica.",
  topology,
  workload: slotClients(topology),
  plan: [
    // The partitions are shorter than the node timeout, so no node is marked as failed.
    partition(at(15_000), [['n3'], ['n1']], 3000),
    partition(at(15_000), [['n3'], ['n2']], 4500),
    moveSlots(at(15_100), 'n1', 'n2', '1580-1589'),
    command(at(17_500), 'n1', 'CLUSTER', 'BUMPEPOCH'),
    kill(at(25_000), 'n2'),
  ],
  durationMs: 50_000,
  settlingMs: 20_000,
  expects: { verdicts: { ...clusterHolds, ...movesHold }, lost: { max: 5 }, downtimeMs: { min: 5500, max: 12_000 } },
};
