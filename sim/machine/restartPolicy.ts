/**
 * The container runtime's restart policy: what happens after a process ended or was killed, or its machine came back. The delays are data of the
 * topology; those of Docker are 100 ms, doubled up to a minute, and reset after the process has run for ten seconds. The number of restarts is not.
 */
import { micros } from '../../engine/index.ts';
import { DOCKER_DELAYS, type RestartDelays } from '../topology/platform.ts';
import type { RestartPolicy } from '../topology/topology.ts';
import type { Kernel } from '../time/kernel.ts';
import { KIND } from '../time/kinds.ts';
import { Later } from '../time/simEvent.ts';
import type { Machine } from './machine.ts';
import type { ProcessEnd, SimProcess } from './simProcess.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

/** From a machine's boot until its processes start. */
const BOOT_MICROS = 100_000;

export interface RestartState {
  readonly policy: RestartPolicy;
  /** How often it was started again after an end, and how often it may be; null: always. */
  readonly restarts: number;
  readonly restartsMax: number | null;
}

interface Watched extends RestartState {
  readonly delays: RestartDelays;
  restarts: number;
  /** Before the next start. */
  delayMs: number;
  /** From when on the process counts as running well, in virtual microseconds. */
  runsWellFrom: number;
}

export class RestartPolicies {
  private readonly kernel: Kernel;
  private readonly watched: Map<SimProcess, Watched> = new Map();

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** `restartsMax`: null: there is no limit. */
  set(process: SimProcess, policy: RestartPolicy, restartsMax: number | null = null, delays: RestartDelays = DOCKER_DELAYS): void {
    this.watched.set(process, { policy, restarts: 0, restartsMax, delays, delayMs: delays.firstMs, runsWellFrom: 0 });
  }

  /** A process ended. Without power nothing happens until the machine boots. */
  ended(process: SimProcess, end: ProcessEnd): void {
    const watched = this.watched.get(process);
    if (watched === undefined || end.kind === 'power' || process.isStoppedByHand) return;
    const failed = end.kind === 'kill' || (end.kind === 'exit' && end.status !== 0);
    if (watched.policy === 'no' || (watched.policy === 'on-failure' && !failed)) return;
    if (watched.restartsMax !== null && watched.restarts >= watched.restartsMax) return;
    watched.restarts++;
    const { delays, delayMs, runsWellFrom } = watched;
    const waitsMs = this.kernel.now - runsWellFrom > delays.resetAfterMs * MICROS_PER_MS ? delays.firstMs : delayMs;
    this.kernel.schedule(restart(process), micros(this.kernel.now + waitsMs * MICROS_PER_MS));
    watched.delayMs = Math.min(waitsMs === delays.firstMs ? delays.nextMs : waitsMs * 2, delays.maxMs);
    // Runs of Docker's containers that were saved count from the end of the delay after this one.
    watched.runsWellFrom = this.kernel.now + (delays === DOCKER_DELAYS ? watched.delayMs : waitsMs) * MICROS_PER_MS;
  }

  /** A machine booted by itself: starts the processes that its policies start. */
  booted(machine: Machine): void {
    for (const process of machine.processes) {
      if (this.startsAtBoot(process)) {
        this.kernel.schedule(restart(process), micros(this.kernel.now + BOOT_MICROS));
      }
    }
  }

  stateOf(process: SimProcess): RestartState {
    return this.watched.get(process) ?? { policy: 'no', restarts: 0, restartsMax: null };
  }

  private startsAtBoot(process: SimProcess): boolean {
    const { policy } = this.stateOf(process);
    return (policy === 'always' || policy === 'unless-stopped') && !process.isStoppedByHand;
  }
}

const restart = (process: SimProcess): Later => new Later(KIND.boot, process.node, 0, 0, () => {
  if (process.state === 'dead' && process.machine.isUp && !process.isStoppedByHand) process.start();
});
