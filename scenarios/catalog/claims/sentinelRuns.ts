/** The scenarios that exist only to test the claims about Sentinel. */
import { SENTINEL_COMMAND } from '../../../sim/base/protocolNames.ts';
import type { PlanEntry, Scenario } from '../../../sim/model/scenario.ts';
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import { SENTINEL_PORT } from '../../../sim/model/topology/addresses.ts';
import { at, boot, command, follow, kill, partition, power } from '../../authoring/plan.ts';
import { COMPOSE, PERSISTED, clientsOf, composeClients, sentinelDeployment } from '../sentinel/deployment.ts';
import { PRIMARY_NAME } from '../../authoring/topologies.ts';

/** The command with which clients ask a sentinel for the primary's address. */
export const ASK_ADDRESS: readonly string[] = ['SENTINEL', SENTINEL_COMMAND.primaryAddress, PRIMARY_NAME];
export const ASK_PRIMARY: readonly string[] = ['SENTINEL', SENTINEL_COMMAND.primary, PRIMARY_NAME];

const withProcesses = (topology: Topology, change: (process: ProcessSpec) => ProcessSpec): Topology => ({
  ...topology,
  processes: topology.processes.map(change),
});

/** A failover with clients that both query the sentinels and subscribe to their announcements. */
export const sentinelDuties: Scenario = {
  name: 'claims/sentinel-duties',
  teaches:
    "Sentinels detect that the primary is down, replace it, publish the change, and report the new primary's address.",
  topology: COMPOSE,
  workload: composeClients({ listens: true }),
  plan: [
    command(at(15_000), 'redis-sentinel-3', ...ASK_ADDRESS),
    kill(at(20_000), 'the primary'),
    command(at(32_000), 'redis-sentinel-3', ...ASK_ADDRESS),
  ],
  durationMs: 36_000,
  settlingMs: 20_000,
  expects: { verdicts: { 'service-restored': 'holds' }, failovers: { min: 1, max: 1 }, lost: { max: 0 } },
};

/** A deployment in which n2 must not be promoted. The scenarios below chain n3 behind n2. */
const twoLevels = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: PERSISTED,
  directivesOf: { n2: [['replica-priority', '0']] },
});
const SECOND_LEVEL = 'n3';
const chain = withProcesses(twoLevels, (process) =>
  process.name === SECOND_LEVEL
    ? {
        ...process,
        directives: process.directives.map((words) =>
          words[0] === 'replicaof' ? ['replicaof', '10.0.0.2', '6379'] : words,
        ),
      }
    : process,
);

const secondLevel = { durationMs: 50_000, settlingMs: 20_000, expects: { verdicts: {} } } as const;

export const secondLevelUnknown: Scenario = {
  ...secondLevel,
  name: 'claims/second-level-unknown',
  teaches:
    'A chained replica that was never a direct replica of the primary is unknown to Sentinel, so it is not promoted.',
  topology: chain,
  workload: clientsOf(chain),
  plan: [kill(at(25_000), 'n1')],
  expects: { verdicts: { 'service-restored': 'violated' } },
};

export const secondLevelKnown: Scenario = {
  ...secondLevel,
  name: 'claims/second-level-known',
  teaches:
    'A replica that the primary once listed remains a candidate: it can be promoted even after it is chained behind another replica.',
  topology: twoLevels,
  workload: clientsOf(twoLevels),
  plan: [follow(at(22_000), SECOND_LEVEL, 'n2'), kill(at(25_000), 'n1')],
};

const apart = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart', directives: PERSISTED });

/** A deployment with all sentinels on the primary's machine, each on its own port. */
const together = withProcesses(apart, (process) => {
  if (process.kind !== 'sentinel') return process;
  const port = SENTINEL_PORT + Number(process.name.slice(1)) - 1;
  return {
    ...process,
    machine: 'n1',
    port,
    directives: process.directives.map((words) => (words[0] === 'port' ? ['port', String(port)] : words)),
  };
});

export const sentinelsOnOneMachine: Scenario = {
  name: 'claims/sentinels-on-one-machine',
  teaches: "Three sentinels on the primary's machine go down with it: none is left to run a failover.",
  topology: together,
  workload: clientsOf(together),
  plan: [power(at(20_000), 'n1'), boot(at(50_000), 'n1')],
  durationMs: 70_000,
  settlingMs: 30_000,
  expects: { verdicts: {}, failovers: { max: 0 }, downtimeMs: { min: 30_000, max: 36_000 } },
};

const askKnown: readonly PlanEntry[] = ['s1', 's2', 's3'].map((sentinel) =>
  command(at(20_000), sentinel, ...ASK_PRIMARY),
);

/** From the start of the run, the sentinels can reach the data nodes but not each other. */
export const sentinelsMeet: Scenario = {
  name: 'claims/sentinels-meet',
  teaches:
    'Sentinels discover each other through Pub/Sub on the primary, but need direct connections to agree and vote.',
  topology: apart,
  workload: clientsOf(apart),
  plan: [partition(at(0), [['s1'], ['s2'], ['s3']], 60_000), ...askKnown, kill(at(25_000), 'n1')],
  durationMs: 60_000,
  settlingMs: 40_000,
  expects: { verdicts: { 'clients-served': 'violated' } },
};

const withoutPublish = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: [...PERSISTED, ['rename-command', 'PUBLISH', '']],
});

export const sentinelsWithoutPubSub: Scenario = {
  name: 'claims/sentinels-without-pubsub',
  teaches:
    'If PUBLISH is disabled on the data nodes, sentinels never discover each other, and no leader can be elected.',
  topology: withoutPublish,
  workload: clientsOf(withoutPublish),
  plan: [...askKnown, kill(at(25_000), 'n1')],
  durationMs: 60_000,
  settlingMs: 10_000,
  expects: { verdicts: { 'service-restored': 'violated' }, failovers: { max: 0 } },
};

/** s1 is partitioned from the data nodes, but can still reach the other sentinels. */
export const sdownAlone: Scenario = {
  name: 'claims/sdown-alone',
  teaches: 'A single sentinel that cannot reach the primary marks it SDOWN, and nothing else happens.',
  topology: apart,
  workload: clientsOf(apart),
  plan: [partition(at(20_000), [['s1'], ['n1', 'n2', 'n3']], 40_000)],
  durationMs: 65_000,
  settlingMs: 30_000,
  expects: {
    verdicts: { 'service-restored': 'holds' },
    failovers: { max: 0 },
    lost: { max: 0 },
    downtimeMs: { max: 0 },
  },
};

const infoRefused = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: PERSISTED,
  directivesOf: Object.fromEntries(
    ['s1', 's2', 's3'].map((name) => [name, [['sentinel', 'rename-command', PRIMARY_NAME, 'INFO', 'NOSUCH']]]),
  ),
});

/** The primary replies normally to the sentinels' PING, but returns an error for every INFO. */
export const infoUnanswered: Scenario = {
  name: 'claims/info-unanswered',
  teaches: 'A failed INFO never causes SDOWN: only PING counts.',
  topology: infoRefused,
  workload: clientsOf(infoRefused),
  plan: [command(at(30_000), 's1', ...ASK_PRIMARY)],
  durationMs: 60_000,
  settlingMs: 20_000,
  expects: { verdicts: {}, failovers: { max: 0 }, lost: { max: 0 } },
};
