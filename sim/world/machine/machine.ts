/**
 * A machine: everything that its processes share, and that is lost with its power. Its disk and name outlive a reboot;
 * its address may change. Booting starts no process; restart policies do that.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';
import { hashText } from '../../../engine/core/hash.ts';
import { Disk } from '../disk/disk.ts';
import { Resolver } from '../net/dnsServer.ts';
import type { NetStack } from '../net/netStack.ts';
import type { Network } from '../net/network.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import { MachineClock } from './clock.ts';
import type { SimChild } from './simChild.ts';
import type { SimProcess } from './simProcess.ts';
import { ScriptState } from '../startup/scriptState.ts';

export interface MachineOptions {
  readonly name: string;
  readonly zone: string;
  readonly address: Bytes;
  /** How far the machine's wall clock is ahead. */
  readonly clockOffsetMicros?: number;
  readonly clockDriftPpm?: number;
}

/** Process IDs begin here, and differ between machines. */
const PID_FIRST = 1000;
const PID_SPREAD = 20_000;

export class Machine {
  readonly kernel: Kernel;
  readonly network: Network;
  readonly name: string;
  readonly zone: string;
  /** The machine's index among the simulation kernel's nodes. */
  readonly node: number;
  readonly stack: NetStack;
  readonly clock: MachineClock;
  readonly disk: Disk;
  readonly resolver: Resolver;
  readonly processes: SimProcess[] = [];
  readonly scripts: ScriptState = new ScriptState();
  /** The platform's agent process, which supervises the other processes. It runs whenever the machine is on. */
  agent: SimProcess | null = null;
  /** Child processes that have outlived their parents. */
  readonly orphans: Set<SimChild> = new Set();
  /** The times at which the machine lost power, in simulated microseconds. */
  readonly powerLosses: number[] = [];
  /**
   * Whether the machine's clock has ever jumped, drifted or been offset. If so, timing invariants are skipped for it.
   */
  clockWasWrong: boolean;
  private nextPid: number;

  constructor(kernel: Kernel, network: Network, options: MachineOptions) {
    this.kernel = kernel;
    this.network = network;
    this.name = options.name;
    this.zone = options.zone;
    this.node = kernel.addNode(`machine/${options.name}`);
    this.stack = network.addStack(this.node, options.name, options.zone, options.address);
    const offsetMicros = options.clockOffsetMicros ?? 0;
    this.clock = new MachineClock(kernel.startMicros + offsetMicros, options.clockDriftPpm);
    this.clockWasWrong = offsetMicros !== 0 || (options.clockDriftPpm ?? 0) !== 0;
    this.disk = new Disk(kernel, this.node, options.name);
    this.resolver = new Resolver(kernel, network.names);
    this.nextPid = PID_FIRST + ((hashText(options.name) >>> 0) % PID_SPREAD);
  }

  get isUp(): boolean {
    return this.stack.isUp;
  }

  get address(): Bytes {
    return this.stack.address;
  }

  newPid(): number {
    return this.nextPid++;
  }

  /** Cuts the power. No FIN is sent, and unsynced data may be lost. */
  power(): void {
    if (!this.isUp) return;
    const { kernel } = this;
    kernel.observe(KIND.power, this.node, 0, 0, null);
    this.powerLosses.push(kernel.now);
    this.stack.powerOff(kernel.now);
    for (const process of this.processes) process.losePower();
    this.agent?.losePower();
    for (const orphan of [...this.orphans]) orphan.vanish();
    this.disk.losePower();
    this.scripts.restartPod();
  }

  /**
   * Removes a pod from its node after its processes have exited. Its address is unassigned until it boots. Its volumes
   * are unchanged.
   */
  leave(): void {
    if (!this.isUp) return;
    this.agent?.losePower();
    this.stack.powerOff(this.kernel.now);
  }

  /** Boots the machine, optionally with a new address. Earlier connections get a RST. */
  boot(address: Bytes = this.address): void {
    if (this.isUp) return;
    this.network.move(this.stack, address);
    this.resolver.forget();
    this.stack.powerOn();
    this.kernel.observe(KIND.up, this.node, 0, 0, this.kernel.tracing ? { address } : null);
    this.agent?.start();
  }

  /** Moves the wall clock by `byMicros`. */
  jumpClock(byMicros: number): void {
    this.clock.jump(byMicros);
    this.clockWasWrong = true;
    this.kernel.observe(KIND.clock, this.node, byMicros, 0, this.kernel.tracing ? { jumpMicros: byMicros } : null);
  }

  /** Makes the machine's clocks run fast by `ppm` parts per million from now on. */
  driftClock(ppm: number): void {
    this.clock.setDrift(this.kernel.now, ppm);
    this.clockWasWrong = true;
    this.kernel.observe(KIND.clock, this.node, ppm, 1, this.kernel.tracing ? { driftPpm: ppm } : null);
  }
}
