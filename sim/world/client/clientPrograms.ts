/**
 * The clients and probes of a scenario, and the program that creates its cluster. The same programs run on simulated
 * and on real servers.
 */
import { type Host, ms } from '../../../engine/index.ts';
import type { ClientSpec, ExpandedScenario } from '../../model/scenario.ts';
import { clusterEndpoints, clusterPassword, clusterRolesOf } from '../../model/topology/clusterSetup.ts';
import { type ClusterCreation, clusterCreator } from './cluster/clusterCreator.ts';
import type { History } from './history.ts';
import { type ProbeRecord, probeClient } from './probe.ts';
import { readerClient } from './reader.ts';
import { readableKeys } from './work/keys.ts';
import { type Recorder, isWriter, workloadClient } from './workload.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { RequestThinning } from './requestThinning.ts';

/**
 * Availability probes stop writing this long before the recovery phase ends, so that their last writes can reach all
 * replicas.
 */
const QUIET_MS = 2000;

export interface ClientProgram {
  readonly name: string;
  readonly zone: string;
  /** The client's entry point, which runs on a Host. */
  readonly program: (host: Host) => void;
}

export interface ClientProgramContext {
  readonly history: History;
  readonly probes: readonly ProbeRecord[];
  /** Microseconds since the start of the run. */
  now(): number;
  /** The seed for the clients' random choices. */
  readonly seed?: number;
  /**
   * Some clients and probes skip requests while nothing is happening, to speed up the run. This maps the name of each
   * to the object that decides which requests it skips.
   */
  readonly paces?: ReadonlyMap<string, RequestThinning> | undefined;
  /** Returns how long a client waits before its first request. The delay is random, to stagger the clients. */
  phaseMs(client: ClientSpec): number;
}

/**
 * The durations of a run's workload and recovery phases. Do not cache them: if the scenario declares a dataset size,
 * they can be extended during the run.
 */
type Phases = Pick<ExpandedScenario, 'durationMs' | 'settlingMs'>;

/** Returns the time at which the availability probes stop. */
export const probesEndMicros = ({ durationMs, settlingMs }: Phases): number =>
  (durationMs + Math.max(0, settlingMs - QUIET_MS)) * MICROS_PER_MS;

/** Creates a `Recorder` that makes its clients stop at the end of the workload phase (`durationMs`). */
export const recorderOf = (phases: Phases, parts: Omit<Recorder, 'stopAtMicros'>): Recorder => ({
  ...parts,
  get stopAtMicros(): number {
    return phases.durationMs * MICROS_PER_MS;
  },
});

/** Returns a scenario's clients, followed by its availability probes, which also run during the recovery phase. */
export const clientProgramsOf = (
  scenario: ExpandedScenario,
  { history, probes, now, seed, phaseMs, paces }: ClientProgramContext,
): readonly ClientProgram[] => {
  const { clients } = scenario.workload;
  const registers = readableKeys(clients);
  const recorder = recorderOf(scenario, { history, now, ...(seed === undefined ? {} : { seed }) });
  const probesStopAt = (): number => probesEndMicros(scenario);
  return [
    ...clients.map((spec): ClientProgram => ({
      name: spec.name,
      zone: spec.zone,
      program: during(spec, recorder, (until) =>
        isWriter(spec)
          ? workloadClient(spec, until, phaseMs(spec), paces?.get(spec.name))
          : readerClient(spec, registers, until, phaseMs(spec)),
      ),
    })),
    ...probes.map((record): ClientProgram => ({
      name: record.spec.name,
      zone: record.spec.zone,
      program: probeClient(record, now, probesStopAt, paces?.get(record.spec.name)),
    })),
  ];
};

/** Returns the client's program, restricted to the period from `fromMs` to `untilMs`. */
const during = (
  { fromMs, untilMs }: ClientSpec,
  recorder: Recorder,
  programFor: (recorder: Recorder) => ClientProgram['program'],
): ClientProgram['program'] => {
  const program = programFor(
    untilMs === undefined
      ? recorder
      : {
          ...recorder,
          get stopAtMicros(): number {
            return Math.min(recorder.stopAtMicros, untilMs * MICROS_PER_MS);
          },
        },
  );
  if (fromMs === undefined) return program;
  return (host) =>
    void host.setTimer(ms(Math.max(0, fromMs - Math.floor(recorder.now() / MICROS_PER_MS))), () => program(host));
};

/** Returns the program that creates the topology's cluster. */
export const creatorOf = (
  { topology }: ExpandedScenario,
  options: Pick<ClusterCreation, 'isFormed' | 'created' | 'waits'>,
): ClientProgram => {
  const first = topology.processes.find(({ name }) => name === topology.cluster?.create[0]);
  return {
    name: 'cluster-creator',
    zone: topology.machines.find(({ name }) => name === first?.machine)?.zone ?? 'operator',
    program: clusterCreator({
      ...options,
      nodes: clusterEndpoints(topology),
      parts: clusterRolesOf(topology),
      meetsAll: topology.cluster?.meetsAll === true,
      password: clusterPassword(topology),
    }),
  };
};
