/**
 * What the control plane knows of the nodes. It goes by heartbeats, so it cannot tell a power loss from a partition.
 *
 *     heard --power loss, partition--> silent --50 s--> lost --toleration, 300 s--> evicted
 *       '----------------------- the next heartbeat ------------------------------------'
 *
 * The control plane is where the plan's `operator` machine is: a node is silent while a partition separates the two.
 *
 * Source: Kubernetes, "Nodes: heartbeats" (`node-monitor-grace-period`, as of 1.32) and "Taints and Tolerations: taint
 * based evictions".
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { NODE_LOST_MS, type Pod, evictedAfterMs } from '../topology/platform.ts';
import type { Machine } from './machine.ts';

interface Silence {
  /** In simulated microseconds. */
  readonly since: number;
  /** The readiness of the pod that its node reported last. */
  readonly wasReady: boolean;
}

export class Heartbeats {
  /** The machine on whose side of a partition the control plane is. */
  controlPlane: Machine | null = null;
  private readonly silences: Map<Machine, Silence> = new Map();

  /** Whether a partition separates the machine from the control plane. */
  isCutOff(machine: Machine): boolean {
    return this.controlPlane?.stack.isCutFrom(machine.stack) === true;
  }

  isSilent(machine: Machine): boolean {
    return this.silences.has(machine);
  }

  fallSilent(machine: Machine, wasReady: boolean): void {
    this.silences.set(machine, { since: machine.kernel.now, wasReady });
  }

  hear(machine: Machine): void {
    this.silences.delete(machine);
  }

  /** The readiness that the control plane assumes for a pod on a silent node; null: the node is not silent. */
  assumedReady(machine: Machine): boolean | null {
    const silence = this.silences.get(machine);
    return silence === undefined ? null : silence.wasReady && !this.isSilentFor(machine, NODE_LOST_MS);
  }

  isEvicted(machine: Machine, pod: Pod | undefined): boolean {
    return pod !== undefined && this.isSilentFor(machine, evictedAfterMs(pod));
  }

  private isSilentFor(machine: Machine, durationMs: number): boolean {
    const silence = this.silences.get(machine);
    return silence !== undefined && machine.kernel.now - silence.since >= durationMs * MICROS_PER_MS;
  }
}
