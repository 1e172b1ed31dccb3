/**
 * The network of a real run as root: a network namespace for each machine, connected by the switch, plus name
 * resolution.
 *
 *     tunnel namespace:  the kernel's end of every VXLAN device        --veth-->  world namespace: switch and clients
 *     machine namespace: one VXLAN device with the machine's address, and its own hosts file
 *
 * Invariant: a machine's namespace is recreated at each boot, so its old connections are gone and a peer's next segment
 * gets a RST.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ConfigError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import type { ProcessSpec } from '../../../../sim/model/topology/topology.ts';
import { NAMESPACE_FILES, killNamespaceProcesses } from '../cleanUpRun.ts';
import { VNI_MAX, addressNumber } from './frame.ts';
import { type FrameSwitch, SWITCH_ADDRESS, TUNNEL_ADDRESS, VXLAN_PORT } from './frameSwitch.ts';
import { type RunNames, machineNamespace } from '../names.ts';
import { DNS_TIMEOUT_MS, type DnsRecords } from './dnsRecords.ts';
import { ip, run } from '../shell.ts';
import type { Directives, MachineOfRun, RealMachine, WorldNetwork } from './worldNetwork.ts';

/** The tunnel's MTU, large enough for a full 1500-byte frame plus the VXLAN headers. */
const TUNNEL_MTU = 9000;
const MTU = 1500;
/** The MAC address that all machines' network devices share, so that no ARP is needed; see `readdress`. */
const HARDWARE_ADDRESS = '02:00:00:00:00:01';
/** The VXLAN network identifier of the device that all clients use. */
const CLIENTS_VNI: number = VNI_MAX;
/** The prefix of the extra addresses in the clients' namespace: one for each client and each machine's entrypoint. */
const CLIENT_NETWORK = '10.1.';
const CLIENTS_PER_NETWORK = 250;
/**
 * The `ip link` options of each device. `gso_max_segs 1` makes the switch see single frames, as on a physical network.
 */
const DEVICE: string = `address ${HARDWARE_ADDRESS} arp off mtu ${MTU} gso_max_segs 1`;

/**
 * Creates the two namespaces that every run has, for the tunnel and the switch. Called by the process that starts the
 * run.
 */
export const createBaseNamespaces = async ({ tunnel, world }: RunNames): Promise<void> => {
  await ip(null, [`netns add ${tunnel}`, `netns add ${world}`]).catch((error: unknown) => {
    throw error instanceof ConfigError
      ? new ConfigError(said`${error.said}; --network proxies works without namespaces`)
      : error;
  });
  await ip(tunnel, [
    'link set lo up',
    `link add hub mtu ${TUNNEL_MTU} type veth peer name hub mtu ${TUNNEL_MTU} netns ${world}`,
    `addr add ${TUNNEL_ADDRESS}/30 dev hub`,
    'link set hub up',
  ]);
  await ip(world, ['link set lo up', `addr add ${SWITCH_ADDRESS}/30 dev hub`, 'link set hub up']);
};

/** An unassigned address, used as a DNS server that never replies. */
const SILENT_NAME_SERVER = '10.255.255.254';
const SILENCE_SECONDS: number = DNS_TIMEOUT_MS / 1000;

export class RealNetwork implements WorldNetwork {
  readonly kind = 'namespaces';
  readonly limits: readonly string[] = [];
  readonly hasOwnDisks = true;
  readonly names: DnsRecords;
  private readonly run: RunNames;
  private readonly frames: FrameSwitch;
  private readonly machines: RealMachine[] = [];
  /** The machine namespaces that currently exist: those of machines that have power or are ready to be powered on. */
  private readonly booted: Set<string> = new Set();
  private clients = 0;

  constructor(names: DnsRecords, runNames: RunNames, frames: FrameSwitch) {
    this.names = names;
    this.run = runNames;
    this.frames = frames;
    names.changed = () => {
      for (const namespace of this.booted) this.writeNames(namespace);
    };
  }

  /** Starts the switch, and creates the clients' VXLAN device in this process's namespace. */
  async open(): Promise<void> {
    const { tunnel, world } = this.run;
    await this.frames.open();
    await ip(tunnel, [vxlan(CLIENTS_VNI), `link set vx${CLIENTS_VNI} netns ${world} name clients`]);
    await ip(world, [`link set clients ${DEVICE}`, 'link set clients up', 'route add default dev clients']);
  }

  async addMachines(specs: readonly MachineOfRun[]): Promise<readonly RealMachine[]> {
    for (const { name, zone, address } of specs)
      this.machines.push({ name, zone, address, index: this.machines.length + 1 });
    await Promise.all(this.machines.map((machine) => this.bootMachine(machine)));
    return this.machines;
  }

  /** Adds a local address for a client, or for a machine's entrypoint that runs before its server. */
  async addClient(machine: string, isObserver: boolean = false): Promise<string> {
    const index = this.clients++;
    const address = `${CLIENT_NETWORK}${Math.floor(index / CLIENTS_PER_NETWORK)}.${(index % CLIENTS_PER_NETWORK) + 1}`;
    this.frames.connect(addressNumber(address), { machine, vni: CLIENTS_VNI, isObserver });
    await ip(this.run.world, [`addr add ${address}/32 dev clients`]);
    return address;
  }

  async bootMachine(machine: RealMachine): Promise<void> {
    const { name, address, index: vni } = machine;
    const namespace = this.namespaceOf(machine);
    this.frames.connect(addressNumber(address), { machine: name, vni });
    await ip(null, [`netns add ${namespace}`]);
    await ip(this.run.tunnel, [vxlan(vni), `link set vx${vni} netns ${namespace} name eth0`]);
    await ip(namespace, [
      'link set lo up',
      `link set eth0 ${DEVICE}`,
      `addr add ${address}/32 dev eth0`,
      'link set eth0 up',
      'route add default dev eth0',
    ]);
    mkdirSync(join(NAMESPACE_FILES, namespace), { recursive: true });
    this.booted.add(namespace);
    this.writeNames(namespace);
  }

  /** Deletes a machine's namespace, with all its connections and remaining processes. */
  async removeMachine(machine: RealMachine): Promise<void> {
    const namespace = this.namespaceOf(machine);
    this.booted.delete(namespace);
    await killNamespaceProcesses(namespace);
    this.frames.disconnect(addressNumber(machine.address));
    // Delete the device first: the kernel removes a namespace lazily, and its VXLAN identifier would still be in use.
    await ip(namespace, ['link del eth0']);
    await run('ip', ['netns', 'del', namespace]);
    rmSync(join(NAMESPACE_FILES, namespace), { recursive: true, force: true });
  }

  poweredOn(): void {
    // Nothing to do: the namespace is already up, and the switch now forwards its frames.
  }

  commandOn(machine: RealMachine, words: readonly string[]): readonly string[] {
    return ['ip', 'netns', 'exec', this.namespaceOf(machine), ...words];
  }

  directivesOn(_machine: RealMachine, _spec: ProcessSpec, given: Directives): Directives {
    return given;
  }

  environmentOn(given: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
    return given;
  }

  setClientPid(): void {
    // Nothing to track: with namespaces, a process's connections always come from its machine's address.
  }

  setServerPid(): void {
    // Nothing to track: the kernel knows which ports are listening in the machine's namespace.
  }

  reset(from: readonly string[], to: readonly string[]): string {
    this.frames.reset(from, to);
    return 'each connection is reset when it next sends data';
  }

  close(): void {
    this.frames.close();
  }

  private namespaceOf({ index }: RealMachine): string {
    return machineNamespace(this.run, index);
  }

  /**
   * Rewrites a namespace's resolver files in place, since running processes have them mounted. During a DNS outage,
   * lookups skip the hosts file and go to a server that never replies.
   */
  private writeNames(namespace: string): void {
    const write = (file: string, text: string): void => writeFileSync(join(NAMESPACE_FILES, namespace, file), text);
    write('hosts', this.names.hostsText());
    write('nsswitch.conf', `hosts: ${this.names.isSilent ? 'dns' : 'files'}\n`);
    write('resolv.conf', `nameserver ${SILENT_NAME_SERVER}\noptions timeout:${SILENCE_SECONDS} attempts:1\n`);
  }
}

const vxlan = (vni: number): string =>
  `link add vx${vni} type vxlan id ${vni} local ${TUNNEL_ADDRESS} remote ${SWITCH_ADDRESS} ` +
  `dstport ${VXLAN_PORT} dev hub nolearning`;
