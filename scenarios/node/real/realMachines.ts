/**
 * A machine in a real run: its namespace, disk, processes and power state.
 *
 * `losePower` silences the machine immediately. It then tears down the processes, disk and namespace, and prepares the
 * next boot. `powerOn` turns the machine on again.
 *
 * Invariant: operations keep their order however fast the plan is. The disk is reverted after the processes are killed,
 * and a boot waits for the power loss to complete.
 */
import type { LinkRules } from './net/linkRules.ts';
import type { RealDisk } from './realDisk.ts';
import type { RealMachine, WorldNetwork } from './net/worldNetwork.ts';
import type { SupervisedProcess } from './supervisedProcess.ts';
import { ScriptState } from '../../../sim/world/startup/scriptState.ts';

export interface RealMachineDependencies {
  readonly rules: LinkRules;
  readonly network: WorldNetwork;
  readonly disk: RealDisk;
  /** Returns whether no machine has this address. */
  isFree(address: string): boolean;
  /** Called when a system tool fails, so that the run cannot continue. */
  failed(error: unknown): void;
}

export class RealMachineState {
  readonly real: RealMachine;
  readonly disk: RealDisk;
  readonly processes: SupervisedProcess[] = [];
  readonly scripts: ScriptState = new ScriptState();
  /** How many times the machine has lost power. */
  powerLosses = 0;
  private readonly deps: RealMachineDependencies;
  private isOn = true;
  private work: Promise<void> = Promise.resolve();

  constructor(real: RealMachine, deps: RealMachineDependencies) {
    this.real = real;
    this.deps = deps;
    this.disk = deps.disk;
  }

  get isUp(): boolean {
    return this.isOn;
  }

  /** Cuts the machine's power. If `address` is given, the machine comes back at that address. */
  losePower(address: string | null = null): void {
    if (!this.isOn) return;
    const { rules, network, disk } = this.deps;
    this.isOn = false;
    this.powerLosses++;
    rules.silence(this.real.name);
    this.scripts.restartPod();
    for (const process of this.processes) process.losePower();
    this.enqueue(async () => {
      await network.removeMachine(this.real);
      await disk.losePower();
      // Prepare the disk and namespace now, while the machine is unreachable, or the next boot would be unrealistically
      // slow.
      await disk.powerOn();
      // If another machine has taken the new address by now, this machine keeps its old address.
      if (address !== null && this.deps.isFree(address)) {
        network.names.move(this.real.address, address);
        this.real.address = address;
      }
      await network.bootMachine(this.real);
    });
  }

  /** Powers the machine on. `by hand` starts every process; `by itself` follows each process's restart policy. */
  powerOn(how: 'by hand' | 'by itself'): void {
    this.enqueue(() => {
      if (!this.isOn) {
        this.isOn = true;
        this.deps.network.poweredOn(this.real);
        this.deps.rules.unsilence(this.real.name);
      } else if (how === 'by itself') return;
      for (const process of this.processes) {
        if (how === 'by hand') process.start();
        else process.booted();
      }
    });
  }

  fillDisk(roomBytes: number): void {
    this.enqueue(() => this.disk.fill(roomBytes));
  }

  /** Frees the space that `fillDisk` took. If the machine is off, its disk stays full. */
  emptyDisk(): void {
    this.enqueue(async () => {
      if (this.isOn) await this.disk.empty();
    });
  }

  private enqueue(work: () => Promise<void> | void): void {
    this.work = this.work.then(work).catch((error: unknown) => this.deps.failed(error));
  }
}
