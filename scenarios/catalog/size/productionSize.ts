/** Failures that a tiny dataset never shows. Each deployment has a primary, a replica and three sentinels. */
import { BYTES_PER_MIB } from '../../../engine/core/units.ts';
import type { Scenario } from '../../../sim/model/scenario.ts';
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import { at, command, kill, partition, recreate } from '../../authoring/plan.ts';
import { clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';

const GIB = 1024 * BYTES_PER_MIB;

/** Builds a deployment with the given dataset size, and its clients. `node` has extra settings for each data node. */
const sized = (
  gibibytes: number,
  directives: ProcessSpec['directives'],
  node: Partial<ProcessSpec> = {},
): Pick<Scenario, 'topology' | 'workload'> => {
  const plain = sentinelDeployment({
    replicas: 1,
    sentinels: 3,
    quorum: 2,
    placement: 'apart',
    restart: 'always',
    directives,
  });
  const topology: Topology = {
    ...plain,
    size: { data: gibibytes * GIB, writeRate: 30 * BYTES_PER_MIB },
    processes: plain.processes.map((process) => (process.kind === 'redis' ? { ...process, ...node } : process)),
  };
  return { topology, workload: clientsOf(topology) };
};

const SYNCED = 'MASTER <-> REPLICA sync: Finished with success';

export const resyncLoop: Scenario = {
  name: 'size/resync-loop',
  teaches:
    'With 20 GB and 30 MB/s of writes, the default output buffer overflows 8 s into every full sync: a new replica never gets its data.',
  ...sized(20, [], { persistentData: false }),
  plan: [recreate(at(20_000), 'n2', 1000)],
  durationMs: 40_000,
  settlingMs: 20_000,
  expects: {
    verdicts: { convergence: 'violated' },
    lost: { max: 0 },
    logs: [
      { text: 'overcoming of output buffer limits', times: { min: 3 } },
      // A full sync succeeds only during the warm-up.
      { text: SYNCED, times: { max: 2 } },
    ],
  },
};

export const backlogTooSmall: Scenario = {
  name: 'size/backlog-too-small',
  teaches:
    'At 30 MB/s the default backlog holds 34 ms of writes: a disconnection of one second costs a full sync, and leaves no usable replica meanwhile.',
  ...sized(4, [['client-output-buffer-limit', 'replica', '4gb', '0', '0']]),
  plan: [
    { when: at(20_000), do: 'reset', with: { from: 'n1', to: 'n2' } },
    partition(at(20_000), [['n1'], ['n2']], 1000),
  ],
  durationMs: 30_000,
  settlingMs: 10_000,
  expects: { verdicts: { convergence: 'holds' }, lost: { max: 0 }, logs: [{ text: 'lack of backlog' }] },
};

export const probeKillsLoading: Scenario = {
  name: 'size/probe-kills-loading',
  teaches:
    'A liveness probe that requires PONG restarts a replica that is still loading 20 GB, and does so again every time.',
  ...sized(20, [['save', '3600', '1']], {
    probes: {
      liveness: {
        asks: [{ command: ['PING'], wants: ['PONG'] }],
        delayMs: 5000,
        everyMs: 5000,
        timeoutMs: 1000,
        failures: 3,
        successes: 1,
      },
    },
  }),
  plan: [kill(at(20_000), 'n2')],
  durationMs: 40_000,
  settlingMs: 20_000,
  expects: {
    verdicts: { convergence: 'violated' },
    lost: { max: 0 },
    logs: [{ text: 'Server initialized', node: 'n2', times: { min: 4 } }],
  },
};

export const forkExceedsMemory: Scenario = {
  name: 'size/fork-exceeds-memory',
  teaches:
    'Writes during a background save copy pages: 4 GB of data outgrow a 5 GB container, so the primary is OOM-killed, and again at each full sync.',
  ...sized(
    4,
    [
      ['client-output-buffer-limit', 'replica', '0', '0', '0'],
      ['save', '3600', '1'],
    ],
    { memoryBytesMax: 5 * GIB },
  ),
  plan: [command(at(20_000), 'n1', 'BGSAVE')],
  durationMs: 30_000,
  settlingMs: 20_000,
  expects: { verdicts: {}, lost: { min: 1 }, logs: [{ text: 'Out of memory', node: 'n1' }] },
};
