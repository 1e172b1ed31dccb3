/**
 * The interface that both networks of real runs implement: addresses for machines and clients, DNS, power, and link
 * faults through `LinkRules`.
 *
 *     namespaces  a network namespace for each machine, joined by a frame switch (`realNetwork.ts`); needs root
 *     proxies     loopback addresses, with a proxy for each connection (`proxyNetwork.ts`); works for any user
 */
import { ConfigError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import type { ProcessSpec } from '../../../../sim/model/topology/topology.ts';
import type { DnsRecords } from './dnsRecords.ts';

export type NetworkKind = 'namespaces' | 'proxies';

export interface MachineOfRun {
  readonly name: string;
  readonly zone: string;
  readonly address: string;
}

/** A machine of a real run. */
export interface RealMachine {
  readonly name: string;
  readonly zone: string;
  /** The machine's number within the run, starting at 1. */
  readonly index: number;
  /** The machine's current address. It changes if the machine reboots with a new one. */
  address: string;
}

export type Directives = ProcessSpec['directives'];

export interface WorldNetwork {
  readonly kind: NetworkKind;
  readonly names: DnsRecords;
  /** The ways in which this network differs from a physical one, as sentences for the report. */
  readonly limits: readonly string[];
  /** Whether a machine's disk can be a file system of its own. */
  readonly hasOwnDisks: boolean;
  open(): Promise<void>;
  /** Creates the machines. Their DNS names must already be registered. */
  addMachines(specs: readonly MachineOfRun[]): Promise<readonly RealMachine[]>;
  /**
   * Allocates an IP address for a client, or for a machine's start script. With `isObserver`, its traffic bypasses
   * network faults.
   */
  addClient(machine: string, isObserver?: boolean): Promise<string>;
  /**
   * Prepares a machine's networking at its address. It stays unreachable until `LinkRules` lets its traffic through.
   */
  bootMachine(machine: RealMachine): Promise<void>;
  /** Drops all of a machine's connections without notifying the peers. Its traffic must already be blocked. */
  removeMachine(machine: RealMachine): Promise<void>;
  /** Called when a machine has power again and its traffic is no longer blocked. */
  poweredOn(machine: RealMachine): void;
  /** Returns the command line that runs a program on the machine. */
  commandOn(machine: RealMachine, words: readonly string[]): readonly string[];
  /** Adapts a server's configuration directives to this network. */
  directivesOn(machine: RealMachine, spec: ProcessSpec, given: Directives): Directives;
  /** Adapts a program's environment variables to this network. */
  environmentOn(given: Readonly<Record<string, string>>): Readonly<Record<string, string>>;
  /** Registers the PID of the application process on a machine, or null when it has exited. */
  setClientPid(machine: RealMachine, pid: number | null): void;
  /** Registers the PID of a server process, or null when it has exited. */
  setServerPid(machine: RealMachine, spec: ProcessSpec, pid: number | null): void;
  /**
   * Resets the connections between the machines in `from` and `to` at both ends. Returns a description for the report.
   */
  reset(from: readonly string[], to: readonly string[]): string;
  close(): void;
}

/** Parses `--network`. The default is `namespaces` for root and `proxies` for other users. Throws `ConfigError`. */
export const networkKindOf = (flag: string | undefined): NetworkKind => {
  if (flag === undefined) return process.getuid?.() === 0 ? 'namespaces' : 'proxies';
  if (flag === 'namespaces' || flag === 'proxies') return flag;
  throw new ConfigError(said`--network: expected namespaces or proxies, got '${flag}'`);
};
