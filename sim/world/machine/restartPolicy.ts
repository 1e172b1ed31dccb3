/**
 * The container runtime of the simulation: restarts processes after they exit, or after their machine boots, as their
 * `RestartBackoff` decides.
 */
import { micros } from '../../../engine/index.ts';
import type { RestartDelays } from '../../model/topology/platform.ts';
import type { RestartPolicy } from '../../model/topology/topology.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import { ClosureEvent } from '../../base/time/simEvent.ts';
import type { Machine } from './machine.ts';
import type { ProcessEnd, SimProcess } from './simProcess.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { RestartBackoff } from './restartBackoff.ts';

export interface RestartState {
  readonly policy: RestartPolicy;
  /** The number of restarts so far. `restartsMax` is the limit, or null if there is none. */
  readonly restarts: number;
  readonly restartsMax: number | null;
}

export class RestartPolicies {
  private readonly kernel: Kernel;
  private readonly watched: Map<SimProcess, RestartBackoff> = new Map();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** Sets a process's restart policy. `restartsMax` is null for unlimited restarts. */
  set(process: SimProcess, policy: RestartPolicy, restartsMax: number | null = null, delays?: RestartDelays): void {
    this.watched.set(process, new RestartBackoff(policy, restartsMax, delays));
    process.onContainerEnd = () => this.ended(process, { kind: 'kill' });
  }

  /**
   * Schedules the restart of a process that has exited. After a power loss, nothing happens until the machine boots.
   */
  ended(process: SimProcess, end: ProcessEnd): void {
    const watched = this.watched.get(process);
    if (watched === undefined || end.kind === 'power' || process.isStoppedByHand || process.lingers) return;
    this.startAfter(process, watched.ended(isFailure(process, end), this.kernel.now));
  }

  /** Called after an unattended boot. Starts the machine's processes according to their restart policies. */
  booted(machine: Machine): void {
    for (const process of machine.processes)
      if (!process.isStoppedByHand)
        this.startAfter(process, this.watched.get(process)?.atBoot(isFailure(process, process.lastEnd)) ?? null);
  }

  /** Whether the process has ended, and only the lack of a restart policy keeps it down. */
  isLeftDown(process: SimProcess): boolean {
    const { state, lastEnd, machine, isStoppedByHand } = process;
    return (
      state === 'dead' && lastEnd !== null && machine.isUp && !isStoppedByHand && this.stateOf(process).policy === 'no'
    );
  }

  stateOf(process: SimProcess): RestartState {
    return this.watched.get(process) ?? { policy: 'no', restarts: 0, restartsMax: null };
  }

  private startAfter(process: SimProcess, delayMs: number | null): void {
    if (delayMs !== null) this.kernel.schedule(restart(process), micros(this.kernel.now + delayMs * MICROS_PER_MS));
  }
}

/** Whether the container's exit status is not 0. */
export const isFailure = ({ wrapper }: SimProcess, end: ProcessEnd | null): boolean => {
  if (end === null || (end.kind === 'exit' && end.status === 0)) return false;
  const isOfServerOnly = end.kind !== 'power' && (end.reason === undefined || end.reason === 'memory');
  return !(isOfServerOnly && wrapper?.onServerExit === 'succeeds');
};

const restart = (process: SimProcess): ClosureEvent =>
  new ClosureEvent(KIND.boot, process.node, 0, 0, () => {
    if (process.state === 'dead' && process.machine.isUp && !process.isStoppedByHand) process.start();
  });
