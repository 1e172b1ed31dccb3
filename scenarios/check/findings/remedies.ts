/**
 * Proposes settings that may help a deployment to meet a requirement, such as `rpo<=1s`. Only a run shows whether a
 * setting really helps.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { Fix } from '../../../sim/inputs/importers/fix/fix.ts';
import { type Topology, directiveOf, downAfterMsOf } from '../../../sim/model/topology/topology.ts';
import { nodeTimeoutMsOf } from '../caseScenario.ts';
import type { Breach, Requirements } from '../requirements.ts';
import type { CheckRow } from '../table.ts';
import { directiveFix } from './proofs.ts';
import { LAG_EXCESS_SECONDS } from '../../../sim/analysis/outcome/dataLoss.ts';
import { dataNodesOf, sentinelsOf } from '../../../sim/inputs/importers/roles.ts';

/** A set of fixes that only work together. */
export type Remedy = readonly Fix[];

/** The shortest timeout to propose. With less, a healthy primary is replaced whenever it is briefly busy. */
const TIMEOUT_MS_MIN = 1000;
/** The time that a failover takes in addition to the detection timeout. */
const ELECTION_MS = 3000;

const directive = (...words: readonly string[]): Fix => ({ kind: 'directive', words });

/** Returns the sets of settings to try when the fault in `row` misses a requirement, the least drastic first. */
export const remediesFor = (
  { about }: Breach,
  row: CheckRow,
  requirements: Requirements,
  topology: Topology,
): readonly Remedy[] => {
  // Propose nothing for a proxy's faults, since automatic fixes cannot edit a proxy's configuration.
  const isOfProxy = topology.proxies?.some(({ name }) => name === row.failures[0]?.component) === true;
  if (about === 'other' || isOfProxy) return [];
  const all = about === 'loss' ? forLoss(row, requirements, topology) : forDowntime(requirements, topology);
  return all.filter((remedy) => remedy.length > 0);
};

const forLoss = (
  { outcome: { data } }: CheckRow,
  { rpoMsMax }: Requirements,
  topology: Topology,
): readonly Remedy[] => {
  if (!data.measured) return [];
  const nodes = dataNodesOf(topology);
  const unless = (name: string, isSet: (value: string) => boolean, fix: Fix): Remedy =>
    nodes.every((node) => isSet(directiveOf(node, name)?.[0] ?? '')) ? [] : [fix];
  const aof = unless('appendonly', (value) => value === 'yes', { kind: 'appendOnly' });
  const always = unless('appendfsync', (value) => value === 'always', directive('appendfsync', 'always'));
  const volume: Remedy = nodes.every(({ persistentData }) => persistentData) ? [] : [{ kind: 'volume' }];
  const quorum = unless(
    'min-replicas-to-write',
    (value) => Number(value) > 0,
    directiveFix(topology, 'min-replicas-to-write', '1'),
  );
  const lag = Math.max(1, Math.floor((rpoMsMax ?? 0) / MS_PER_SECOND) - LAG_EXCESS_SECONDS);
  const fenced = [...new Set([lag, 1])].map((seconds): Remedy => [
    ...quorum,
    ...unless(
      'min-replicas-max-lag',
      (value) => value === String(seconds),
      directiveFix(topology, 'min-replicas-max-lag', String(seconds)),
    ),
  ]);
  switch (data.value.extent) {
    case 'isolated':
      return fenced;
    case 'recent':
      return [[...aof, ...always], ...(nodes.length > 1 && (data.value.rpoMs ?? 0) > 2 * MS_PER_SECOND ? fenced : [])];
    case 'evicted':
      return [[directive('maxmemory-policy', 'noeviction')]];
    default:
      return [aof, volume, [...volume, ...aof], [...volume, ...aof, ...always]];
  }
};

const forDowntime = ({ outageMsMax }: Requirements, topology: Topology): readonly Remedy[] => {
  const isCluster = topology.cluster !== undefined;
  const nowMs = isCluster ? nodeTimeoutMsOf(topology) : downAfterMsOf(topology);
  const timeouts = (
    outageMsMax === null ? [] : [outageMsMax - ELECTION_MS, outageMsMax / 2, outageMsMax / 3, TIMEOUT_MS_MIN]
  )
    .map((ms) => Math.max(TIMEOUT_MS_MIN, Math.floor(ms / MS_PER_SECOND) * MS_PER_SECOND))
    .filter((ms) => ms < nowMs && (isCluster || sentinelsOf(topology).length > 0))
    .sort((left, right) => right - left);
  return [
    ...timeouts.map((ms): Remedy => [
      isCluster ? directive('cluster-node-timeout', String(ms)) : { kind: 'downAfter', ms },
    ]),
    topology.processes.some(({ restart }) => restart === 'no') ? [{ kind: 'restart' }] : [],
  ];
};

/** Why no setting can prevent this breach, if that follows from the fault itself; otherwise null. */
export const whyUnavoidable = ({ about }: Breach, { fault, isSharedHost, outcome }: CheckRow): Said | null => {
  if (about === 'downtime' && isSharedHost === true) return said`all containers are on this host`;
  const isUnreplicated = outcome.data.measured && ['recent', 'isolated'].includes(outcome.data.value.extent);
  return about === 'loss' && isUnreplicated && ['lag then crash', 'partition with clients'].includes(fault)
    ? said`Redis acknowledges a write before a replica has it, unless the client waits with WAIT`
    : null;
};
