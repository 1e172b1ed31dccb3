/**
 * Incidents in which a cluster goes down because it loses a majority of its primaries, however many replicas survive.
 *
 * - https://github.com/redis/redis/issues/2989: two of three primaries are shut down simultaneously, and their
 *   replicas do not replace them. The remedy is CLUSTER FAILOVER TAKEOVER.
 * - https://github.com/redis/redis/issues/3697: all primaries are in one of two laboratories.
 * - https://github.com/redis/redis/issues/6771: three machines have two nodes each. After a failover, two
 *   primaries share a machine, whose loss takes the cluster down.
 */
import { clusterRolesOf } from '../../../sim/model/topology/clusterSetup.ts';
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import { clusterClients, threeAndThree } from '../cluster/deployment.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, boot, command, kill, power, start } from '../../authoring/plan.ts';
import type { Incident } from './incident.ts';

const PERSISTED = [['appendonly', 'yes']] as const;

const plain = threeAndThree({ directives: PERSISTED });

export const twoOfThreePrimaries: Incident = {
  reports: ['https://github.com/redis/redis/issues/2989'],
  says: 'Two of three primaries are shut down at the same time: their replicas do not replace them, and the cluster stays down.',
  today: 'shown',
  scenario: {
    name: 'incidents/redis-2989',
    teaches:
      'Two of three primaries die at the same time: no replica is promoted until an operator forces a takeover, which needs no votes.',
    topology: plain,
    workload: clusterClients(plain),
    plan: [
      kill(at(20_000), 'n1'),
      kill(at(20_000), 'n2'),
      command(at(50_000), 'n5', 'CLUSTER', 'FAILOVER', 'TAKEOVER'),
    ],
    durationMs: 75_000,
    settlingMs: 20_000,
    // One takeover restores a majority of primaries, which then elects the other dead primary's replica.
    expects: { verdicts: clusterHolds, lost: { max: 10 }, downtimeMs: { min: 30_000, max: 50_000 } },
  },
};

const LABS = ['lab-1', 'lab-1', 'lab-1', 'lab-2', 'lab-2', 'lab-2'] as const;
const PRIMARIES = ['n1', 'n2', 'n3'] as const;

const twoLabs = threeAndThree({ directives: PERSISTED, zones: LABS });

export const primariesInOneLab: Incident = {
  reports: ['https://github.com/redis/redis/issues/3697'],
  says: 'All primaries are in one lab; when its machines are shut down, no node is left to vote and no replica takes over.',
  today: 'shown',
  scenario: {
    name: 'incidents/redis-3697',
    teaches:
      'Three replicas in the second lab have all the data but cannot be elected: a two-site cluster goes down if the site with its primaries dies.',
    topology: twoLabs,
    workload: clusterClients(twoLabs, ['lab-2']),
    plan: [...PRIMARIES.map((name) => power(at(20_000), name)), ...PRIMARIES.map((name) => boot(at(60_000), name))],
    durationMs: 80_000,
    settlingMs: 20_000,
    expects: {
      verdicts: { 'service-restored': 'holds', 'slot-maps-agree': 'holds', 'ledger-no-bugs': 'holds' },
      downtimeMs: { min: 40_000, max: 50_000 },
    },
  },
};

/** The port of the replica that runs as the second node on each machine. */
const SECOND_PORT = 6380;
/** n1 shares its machine with the replica of n2, n2 with that of n3, n3 with that of n1. */
const MOVED: Readonly<Record<string, string>> = { n6: 'n1', n4: 'n2', n5: 'n3' };

const onMachineOf = (process: ProcessSpec): ProcessSpec => {
  const machine = MOVED[process.name];
  if (machine === undefined) return process;
  return {
    ...process,
    machine,
    port: SECOND_PORT,
    directives: process.directives.map((words) => (words[0] === 'port' ? ['port', String(SECOND_PORT)] : words)),
  };
};

/** Six nodes on three machines. The roles are explicit, because redis-cli would assign the replicas differently. */
const threeMachines: Topology = {
  ...plain,
  machines: plain.machines.slice(0, 3),
  processes: plain.processes.map(onMachineOf),
  ...(plain.cluster === undefined ? {} : { cluster: { ...plain.cluster, parts: clusterRolesOf(plain) } }),
};

export const twoPrimariesOnOneMachine: Incident = {
  reports: ['https://github.com/redis/redis/issues/6771'],
  says: "Three machines each host a primary and another primary's replica: after a restart two primaries share a machine, which becomes a single point of failure.",
  today: 'shown',
  scenario: {
    name: 'incidents/redis-6771',
    teaches:
      'One failover puts two of three primaries on one machine: losing that machine takes the cluster down, although two of three machines are up.',
    topology: threeMachines,
    workload: clusterClients(threeMachines),
    plan: [kill(at(20_000), 'n1'), start(at(35_000), 'n1'), power(at(50_000), 'n3'), boot(at(85_000), 'n3')],
    durationMs: 105_000,
    settlingMs: 20_000,
    // The outage covers the first failover, plus the 35 s until the machine is back.
    expects: { verdicts: { ...clusterHolds, 'loads-own-prefix': 'holds' }, downtimeMs: { min: 38_000, max: 62_000 } },
  },
};
