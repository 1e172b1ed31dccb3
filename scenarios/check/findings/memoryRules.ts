/** The finding rule for servers that exceed their container's memory limit. */
import { type Said, said } from '../../../engine/core/said.ts';
import { SERVICE_CHECK } from '../../../sim/run/judge.ts';
import type { ClientSpec } from '../../../sim/model/scenario.ts';
import { maxmemoryOf } from '../../../sim/model/topology/memorySizes.ts';
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import { sizeModelIn } from '../../../sim/model/topology/size.ts';
import type { CaseOutcome } from '../caseRun.ts';
import { baselineScenario } from '../caseScenario.ts';
import type { FindingRule, Proof } from './finding.ts';
import { originsOf } from './proofs.ts';
import { BYTES_PER_MIB, MS_PER_SECOND, msAsSeconds } from '../../../engine/core/units.ts';
import { dataNodesOf, primaryOf } from '../../../sim/inputs/importers/roles.ts';

/** The fraction of the memory limit available for data. The rest is for copy-on-write and output buffers. */
const SHARE_OF_DATA = 0.75;
/**
 * The container memory limit in the rule's test run. It is small, so that memory fills in seconds rather than hours.
 * `maxmemory` is scaled down by the same factor.
 */
const PROOF_BYTES = 16 * BYTES_PER_MIB;
const FILLER = { operationsPerSecond: 100, valueBytes: 5000 } as const;

/** The length of the run: enough to fill `PROOF_BYTES` of memory and observe the consequences. */
const FILLING_MS = 50_000;

const isDead = ({ readOutageMs }: CaseOutcome): boolean => readOutageMs > MS_PER_SECOND;

const showsReads = (outcome: CaseOutcome): Said =>
  isDead(outcome)
    ? said`even reads fail for ${msAsSeconds(outcome.readOutageMs, 1)} s`
    : outcome.writeOutageMs === 0
      ? said`writes continue`
      : said`writes are rejected, but reads continue`;

/**
 * The rule for a `maxmemory` that is unset or too close to the container's limit. Replicas hold the same data, so all
 * nodes are OOM-killed, and killed again after reloading it.
 */
const memoryLimitKills: FindingRule = {
  id: 'memory-limit-kills',
  severity: 'high',
  seedsMax: 2,
  meaning:
    "`maxmemory` is unset or too close to the container's memory limit, so the server is OOM-killed as the dataset grows.",
  fix: `Set \`maxmemory\` to ${SHARE_OF_DATA * 100}% of the limit, if the dataset fits.`,
  suspect: (topology) => {
    const primary = primaryOf(topology);
    const limit = primary?.memoryBytesMax;
    if (primary === null || limit === undefined) return null;
    const maxmemory = maxmemoryOf(primary);
    if (maxmemory > 0 && maxmemory <= limit * SHARE_OF_DATA) return null;
    const allowed = Math.floor(limit / BYTES_PER_MIB);
    return {
      says:
        maxmemory === 0
          ? said`the container is limited to ${allowed} MB and maxmemory is not set: when the dataset reaches the limit, every node is OOM-killed, and killed again after it reloads the data`
          : said`the container is limited to ${allowed} MB and maxmemory is ${Math.floor(maxmemory / BYTES_PER_MIB)} MB: that leaves too little for buffers and copy-on-write after a fork, so the server is OOM-killed`,
      where: originsOf(dataNodesOf(topology)),
      proof: fillMemoryProof,
      isBad: isDead,
      shows: showsReads,
      // Offer no fix if the declared dataset would not fit into the proposed `maxmemory`.
      mend:
        (sizeModelIn(topology)?.dataBytes ?? 0) >= limit * SHARE_OF_DATA
          ? null
          : { kind: 'directive', words: ['maxmemory', `${Math.floor((limit * SHARE_OF_DATA) / BYTES_PER_MIB)}mb`] },
    };
  },
};

const fillMemoryProof = (topology: Topology): Proof | null => {
  const limit = primaryOf(topology)?.memoryBytesMax;
  if (limit === undefined) return null;
  const share = Math.min(1, PROOF_BYTES / limit);
  const { size: _size, ...unsized } = topology;
  const scenario = baselineScenario({
    ...unsized,
    processes: topology.processes.map((process) => scaled(process, share)),
  });
  const { clients } = scenario.workload;
  const fillers = clients
    .slice(0, 1)
    .map((client): ClientSpec => ({ ...client, ...FILLER, name: 'filler', kind: 'setAdd' }));
  return {
    name: said`writes fill the available memory (${Math.floor((limit * share) / BYTES_PER_MIB)} MB in this run)`,
    scenario: {
      ...scenario,
      name: `${topology.name}: memory is full`,
      durationMs: FILLING_MS,
      workload: { ...scenario.workload, clients: [...clients, ...fillers] },
      expects: { verdicts: { [SERVICE_CHECK]: 'any' }, failovers: { min: 0 } },
    },
  };
};

const scaled = (process: ProcessSpec, share: number): ProcessSpec => {
  const { memoryBytesMax } = process;
  const maxmemory = maxmemoryOf(process);
  return memoryBytesMax === undefined || process.kind !== 'redis'
    ? process
    : {
        ...process,
        memoryBytesMax: Math.floor(memoryBytesMax * share),
        directives:
          maxmemory === 0
            ? process.directives
            : [...process.directives, ['maxmemory', String(Math.floor(maxmemory * share))]],
      };
};

export const MEMORY_RULES: readonly FindingRule[] = [memoryLimitKills];
