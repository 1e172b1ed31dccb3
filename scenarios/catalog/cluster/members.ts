/**
 * Adds and removes cluster nodes under load. A new node serves no keys until slots are moved to it. A node must have no
 * slots before it leaves. Every other node must then get CLUSTER FORGET within the minute for which a forgotten node is
 * banned.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { slotsReassigned } from '../../authoring/expectations.ts';
import { addNode, at, moveSlots, removeNode } from '../../authoring/plan.ts';
import { movesHold, slotClients, threeAndThree } from './deployment.ts';

/** The spare nodes `n7` and `n8` start outside the cluster. */
const topology = threeAndThree({ spares: 2 });
const SLOTS = '1550-1650';

export const addingANode: Scenario = {
  name: 'cluster/adding-a-node',
  teaches: 'A new node serves no keys until slots are migrated to it; a second new node joins as its replica.',
  topology,
  workload: slotClients(topology),
  plan: [
    addNode(at(12_000), 'n7', 'n1'),
    moveSlots(at(20_000), 'n1', 'n7', SLOTS),
    addNode(at(28_000), 'n8', 'n1', 'n7'),
  ],
  durationMs: 40_000,
  settlingMs: 15_000,
  // Measured over 50 seeds: no availability probe detected an outage.
  expects: { verdicts: { ...slotsReassigned, ...movesHold }, lost: { max: 0 }, downtimeMs: { max: 500 } },
};

export const removingANode: Scenario = {
  name: 'cluster/removing-a-node',
  teaches:
    'To remove a node, its slots are migrated away first; then all other nodes are told to forget it, and it leaves the cluster.',
  topology,
  workload: slotClients(topology),
  plan: [
    addNode(at(12_000), 'n7', 'n1'),
    moveSlots(at(20_000), 'n1', 'n7', SLOTS),
    moveSlots(at(28_000), 'n7', 'n2', SLOTS),
    removeNode(at(36_000), 'n7'),
  ],
  durationMs: 42_000,
  settlingMs: 15_000,
  // Measured over 50 seeds: no availability probe detected an outage.
  expects: { verdicts: { ...slotsReassigned, ...movesHold }, lost: { max: 0 }, downtimeMs: { max: 500 } },
};
