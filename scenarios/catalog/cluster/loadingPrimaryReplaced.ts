/**
 * A primary restarts after a second, with all its data on disk. Its cluster bus accepts no connections while it loads,
 * so the other nodes still see it as down, and its replica is elected.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, command, kill, start } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

/** The time that n1 takes to load each of its few keys, which mimics a large dataset. */
const LOAD_MICROS_EACH = '700000';

const topology = threeAndThree({
  directives: [['appendonly', 'yes']],
  directivesOf: { n1: [['key-load-delay', LOAD_MICROS_EACH]] },
});

export const loadingPrimaryReplaced: Scenario = {
  name: 'cluster/loading-primary-replaced',
  teaches:
    'A primary that restarts quickly but takes longer than cluster-node-timeout to load its data is still replaced.',
  topology,
  workload: clusterClients(topology),
  // Rewrite the AOF first, so that the keys are in its RDB base file, to which `key-load-delay` applies per key.
  plan: [command(at(14_000), 'n1', 'BGREWRITEAOF'), kill(at(15_000), 'n1'), start(at(16_000), 'n1')],
  durationMs: 45_000,
  settlingMs: 40_000,
  expects: { verdicts: clusterHolds, lost: { max: 3 }, downtimeMs: { min: 5500, max: 12_000 } },
};
