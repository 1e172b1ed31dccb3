/**
 * The Kubernetes control plane's view of the nodes. It relies on heartbeats, so it cannot distinguish a power loss from
 * a partition.
 *
 *     alive --power loss, partition--> silent --50 s--> lost --toleration, 300 s--> evicted
 *       '----------------------- the next heartbeat ------------------------------------'
 *
 * The control plane shares the network position of the `operator` machine, which runs the plan's commands. A node is
 * silent while a partition separates it from that machine.
 *
 * Source: Kubernetes, "Nodes: heartbeats" (`node-monitor-grace-period`, as of 1.32) and "Taints and Tolerations: taint
 * based evictions".
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { NODE_LOST_MS, type Pod, evictedAfterMs } from '../../model/topology/platform.ts';
import type { Machine } from './machine.ts';

interface Silence {
  /** When the node's heartbeats stopped, in simulated microseconds. */
  readonly since: number;
  /** Whether the pod was ready in its node's last report. */
  readonly wasReady: boolean;
}

export class Heartbeats {
  /** The machine that represents the control plane in network partitions. */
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

  /** Returns the readiness that the control plane assumes for a pod whose node sends no heartbeats, or else null. */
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
