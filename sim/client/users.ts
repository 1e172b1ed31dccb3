/**
 * The clients and probes of a scenario, and the program that creates its cluster. The same programs run on simulated
 * and on real servers.
 */
import { type Host, ms } from '../../engine/index.ts';
import type { ClientSpec, ExpandedScenario } from '../scenario.ts';
import { clusterPassword, clusterPlaces, partsOf } from '../topology/clusterSetup.ts';
import { type ClusterCreation, clusterCreator } from './cluster/clusterCreator.ts';
import type { History } from './history.ts';
import { type ProbeRecord, probeClient } from './probe.ts';
import { readerClient } from './reader.ts';
import { readableKeys } from './work/keys.ts';
import { type Recorder, isWriter, workloadClient } from './workload.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { Pace } from './pace.ts';

/** Probes stop so long before the end of settling, so that nodes can become equal. */
const QUIET_MS = 2000;

export interface User {
  readonly name: string;
  readonly zone: string;
  /** The program for the Host. */
  readonly program: (host: Host) => void;
}

export interface Usage {
  readonly history: History;
  readonly probes: readonly ProbeRecord[];
  /** Microseconds since the start of the run. */
  now(): number;
  /** The seed for clients' choices. */
  readonly seed?: number;
  /** By name: the clients and probes that leave out requests. */
  readonly paces?: ReadonlyMap<string, Pace> | undefined;
  /** When a client starts within its first second. */
  phaseMs(client: ClientSpec): number;
}

/** The phases of a run with a declared size become longer while it runs, so they are read each time. */
type Phases = Pick<ExpandedScenario, 'durationMs' | 'settlingMs'>;

/** When probes stop. */
export const probesEndMicros = ({ durationMs, settlingMs }: Phases): number =>
  (durationMs + Math.max(0, settlingMs - QUIET_MS)) * MICROS_PER_MS;

/** The recorder of clients that stop when the plan is over. */
export const recorderOf = (phases: Phases, parts: Omit<Recorder, 'stopAtMicros'>): Recorder => ({
  ...parts,
  get stopAtMicros(): number {
    return phases.durationMs * MICROS_PER_MS;
  },
});

/** Clients come first, then probes, which continue during settling. */
export const usersOf = (
  scenario: ExpandedScenario,
  { history, probes, now, seed, phaseMs, paces }: Usage,
): readonly User[] => {
  const { clients } = scenario.workload;
  const registers = readableKeys(clients);
  const recorder = recorderOf(scenario, { history, now, ...(seed === undefined ? {} : { seed }) });
  const probesStopAt = (): number => probesEndMicros(scenario);
  return [
    ...clients.map((spec): User => ({
      name: spec.name,
      zone: spec.zone,
      program: during(spec, recorder, (until) =>
        isWriter(spec)
          ? workloadClient(spec, until, phaseMs(spec), paces?.get(spec.name))
          : readerClient(spec, registers, until, phaseMs(spec)),
      ),
    })),
    ...probes.map((record): User => ({
      name: record.spec.name,
      zone: record.spec.zone,
      program: probeClient(record, now, probesStopAt, paces?.get(record.spec.name)),
    })),
  ];
};

/** The client's program, for its part of the run. */
const during = (
  { fromMs, untilMs }: ClientSpec,
  recorder: Recorder,
  programFor: (recorder: Recorder) => User['program'],
): User['program'] => {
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

/** The program that creates the topology's cluster, if it has one to be created. */
export const creatorOf = ({ topology }: ExpandedScenario, heard: Pick<ClusterCreation, 'created' | 'waits'>): User => {
  const first = topology.processes.find(({ name }) => name === topology.cluster?.create[0]);
  return {
    name: 'cluster-creator',
    zone: topology.machines.find(({ name }) => name === first?.machine)?.zone ?? 'operator',
    program: clusterCreator({
      ...heard,
      nodes: clusterPlaces(topology),
      parts: partsOf(topology),
      meetsAll: topology.cluster?.meetsAll === true,
      password: clusterPassword(topology),
    }),
  };
};
