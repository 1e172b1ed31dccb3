/**
 * The network of a real run without root, in which machines are loopback addresses. Connections go to a proxy on the
 * machine's public address. The proxy identifies the link by the source address, and applies that link's faults in each
 * direction.
 *
 * Invariant: a server listens on a private address that only the proxies connect to, and announces its public address.
 */
import { type Server, type Socket, createConnection, createServer } from 'node:net';
import { ConfigError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { type ProcessSpec, isClusterNode } from '../../../../sim/model/topology/topology.ts';
import type { LinkRules } from './linkRules.ts';
import { BLOCKS, BLOCK_FIRST, clientAddress, lockAddress, privateAddress } from './loopbackAddresses.ts';
import type { DnsRecords } from './dnsRecords.ts';
import { type LinkEnd, ProxiedConnection } from './proxiedConnection.ts';
import { ownerOfSocket } from './socketOwner.ts';
import type { Directives, MachineOfRun, RealMachine, WorldNetwork } from './worldNetwork.ts';

const LOCK_PORT = 47_890;
const BUS_PORT_OFFSET = 10_000;
const LISTENING_AFTER_MS = 5;

const LIMITS: readonly string[] = [
  'a powered-off or partitioned machine is an unresponsive proxy: clients connect and then wait for a reply, instead of waiting for the connection',
  'host names in server configurations are replaced with addresses, so servers see a DNS change only when they restart',
  'data queued on a link fills the buffers of two connections, so a sender blocks later than on a direct connection',
  'packet loss drops whole application writes rather than TCP segments; acknowledgements are never lost',
];

/** The directives that contain a host name, each with the index of that argument. */
const HOST_ARGUMENTS: readonly { readonly words: readonly string[]; readonly place: number }[] = [
  { words: ['replicaof'], place: 1 },
  { words: ['replica-announce-ip'], place: 1 },
  { words: ['cluster-announce-ip'], place: 1 },
  { words: ['sentinel', 'monitor'], place: 3 },
  { words: ['sentinel', 'announce-ip'], place: 2 },
];

/** Reserves a free block of loopback addresses for this run, until the returned `close` is called. */
export const takeBlock = async (first: number): Promise<{ readonly block: number; close(): void }> => {
  for (let tried = 0; tried < BLOCKS; tried++) {
    const block = BLOCK_FIRST + ((first + tried) % BLOCKS);
    const lock = createServer();
    if ((await listening(lock, LOCK_PORT, lockAddress(block))) === null) return { block, close: () => lock.close() };
  }
  throw new ConfigError(said`--network proxies: port ${LOCK_PORT} is in use on all loopback addresses`);
};

/** Starts listening. Resolves to null on success, or else to the error code. */
const listening = (server: Server, port: number, host: string): Promise<string | null> =>
  new Promise((resolve) => {
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
    server.listen(port, host, () => resolve(null));
  });

const BEFORE_PORT = /[A-Za-z0-9][A-Za-z0-9._-]*(?=:[0-9])/g;

/** A proxied port on a machine's public address. */
interface ProxyPort {
  readonly machine: RealMachine;
  readonly port: number;
  /** The proxy's listener, or null while connections are refused. */
  server: Server | null;
}

export interface ProxyOptions {
  /** The run's block of loopback addresses. `release` frees it. */
  readonly block: number;
  release(): void;
  /** Called with an error that prevents the run from continuing. */
  failed(error: unknown): void;
}

export class ProxyNetwork implements WorldNetwork {
  readonly kind = 'proxies';
  readonly limits: readonly string[] = LIMITS;
  readonly hasOwnDisks = false;
  readonly names: DnsRecords;
  private readonly rules: LinkRules;
  private readonly block: number;
  private readonly release: () => void;
  private readonly failed: (error: unknown) => void;
  /** Clients, by their address. */
  private readonly clientEnds: Map<string, LinkEnd> = new Map();
  private readonly machines: RealMachine[] = [];
  private readonly proxyPorts: Map<string, ProxyPort[]> = new Map();
  private readonly connections: Set<ProxiedConnection> = new Set();
  /**
   * The PID and machine of each running server and application, by name. Used to find which machine opened a connection
   * if its source address does not show that.
   */
  private readonly servers: Map<string, { readonly pid: number; readonly machine: RealMachine }> = new Map();
  private clients = 0;
  private isClosed = false;

  constructor(names: DnsRecords, rules: LinkRules, { block, release, failed }: ProxyOptions) {
    this.names = names;
    this.rules = rules;
    this.block = block;
    this.release = release;
    this.failed = failed;
  }

  async open(): Promise<void> {
    // Nothing to set up: all loopback addresses already exist.
  }

  async addMachines(specs: readonly MachineOfRun[]): Promise<readonly RealMachine[]> {
    for (const { name, zone, address } of specs) {
      const machine: RealMachine = { name, zone, address, index: this.machines.length + 1 };
      this.machines.push(machine);
    }
    return this.machines;
  }

  async addClient(machine: string, isObserver: boolean = false): Promise<string> {
    const address = clientAddress(this.block, this.clients++);
    this.clientEnds.set(address, { machine, isObserver });
    return address;
  }

  async bootMachine(): Promise<void> {
    // Nothing to do: the machine is reachable as soon as `LinkRules` stops dropping its traffic.
  }

  /** Powers a machine off: drops its connections, and makes its ports accept new ones without ever replying. */
  async removeMachine(machine: RealMachine): Promise<void> {
    for (const connection of [...this.connections]) connection.lose(machine.name);
    for (const proxyPort of this.portsOf(machine)) this.openPort(proxyPort);
  }

  poweredOn(machine: RealMachine): void {
    for (const proxyPort of this.portsOf(machine)) this.closePort(proxyPort);
  }

  commandOn(_machine: RealMachine, words: readonly string[]): readonly string[] {
    return words;
  }

  directivesOn(machine: RealMachine, spec: ProcessSpec, given: Directives): Directives {
    const own = privateAddress(this.block, machine.index);
    const kept = given
      .filter(([name]) => name !== 'bind' && name !== 'bind-source-addr')
      .map((words) => this.withAddress(words));
    const announced: Directives =
      spec.kind === 'sentinel'
        ? [['sentinel', 'announce-ip', machine.address]]
        : [
            ['replica-announce-ip', machine.address],
            ...(isClusterNode(spec) ? [['cluster-announce-ip', machine.address]] : []),
          ];
    const has = (words: readonly string[]): boolean =>
      kept.some((other) => words.slice(0, -1).every((word, place) => other[place] === word));
    return [['bind', own], ['bind-source-addr', own], ...announced.filter((words) => !has(words)), ...kept];
  }

  /** Replaces host names in environment values, alone or before a port, with their current addresses. */
  environmentOn(given: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
    const addressOf = (name: string): string => this.names.addressesOf(name)[0] ?? name;
    return Object.fromEntries(
      Object.entries(given).map(([name, value]) => [name, addressOf(value).replaceAll(BEFORE_PORT, addressOf)]),
    );
  }

  setClientPid(machine: RealMachine, pid: number | null): void {
    if (pid === null) this.servers.delete(machine.name);
    else this.servers.set(machine.name, { pid, machine });
  }

  setServerPid(machine: RealMachine, spec: ProcessSpec, pid: number | null): void {
    if (pid === null) this.servers.delete(spec.name);
    else this.servers.set(spec.name, { pid, machine });
    const ports = isClusterNode(spec) ? [spec.port, spec.port + BUS_PORT_OFFSET] : [spec.port];
    for (const port of ports) {
      const proxyPort =
        this.portsOf(machine).find((candidate) => candidate.port === port) ?? this.addPort(machine, port);
      if (pid !== null) this.openWhenListening(proxyPort, () => this.servers.get(spec.name)?.pid !== pid);
      else if (!this.rules.isSilent(machine.name)) this.closePort(proxyPort);
    }
  }

  reset(from: readonly string[], to: readonly string[]): string {
    const isMeant = (one: LinkEnd, other: LinkEnd): boolean =>
      !one.isObserver &&
      !other.isObserver &&
      ((from.includes(one.machine) && to.includes(other.machine)) ||
        (from.includes(other.machine) && to.includes(one.machine)));
    const found = [...this.connections].filter((connection) => isMeant(connection.from, connection.to));
    for (const connection of found) connection.reset();
    return `${found.length} connections reset`;
  }

  close(): void {
    this.isClosed = true;
    this.release();
    for (const connection of this.connections) connection.drop();
    for (const doors of this.proxyPorts.values()) for (const proxyPort of doors) this.closePort(proxyPort);
  }

  /**
   * Replaces the host name in a directive with its current address. Without root, processes have no private hosts file.
   */
  private withAddress(words: readonly string[]): readonly string[] {
    const place =
      HOST_ARGUMENTS.find((known) => known.words.every((word, index) => words[index] === word))?.place ?? -1;
    return words.map((word, index) => (index === place ? (this.names.addressesOf(word)[0] ?? word) : word));
  }

  private portsOf(machine: RealMachine): readonly ProxyPort[] {
    return this.proxyPorts.get(machine.name) ?? [];
  }

  private addPort(machine: RealMachine, port: number): ProxyPort {
    const proxyPort: ProxyPort = { machine, port, server: null };
    this.proxyPorts.set(machine.name, [...this.portsOf(machine), proxyPort]);
    return proxyPort;
  }

  /** Opens a proxy port once the server behind it is listening. Until then, connections to the port are refused. */
  private openWhenListening(proxyPort: ProxyPort, hasEnded: () => boolean): void {
    const isOver = (): boolean => this.isClosed || hasEnded() || this.rules.isSilent(proxyPort.machine.name);
    if (isOver()) return;
    const probe = createConnection({ host: privateAddress(this.block, proxyPort.machine.index), port: proxyPort.port });
    probe.on('connect', () => {
      probe.destroy();
      if (!isOver()) this.openPort(proxyPort);
    });
    probe.on('error', () => setTimeout(() => this.openWhenListening(proxyPort, hasEnded), LISTENING_AFTER_MS));
  }

  private openPort(proxyPort: ProxyPort): void {
    if (proxyPort.server !== null) return;
    const { port } = proxyPort;
    const { address } = proxyPort.machine;
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (caller) =>
      this.onConnection(proxyPort, caller),
    );
    proxyPort.server = server;
    void listening(server, port, address).then((error) => {
      if (error !== null)
        this.failed(
          new ConfigError(
            said`${proxyPort.machine.name}: cannot listen on ${address}:${port} (${error}); another program is using the port`,
          ),
        );
    });
  }

  private closePort(proxyPort: ProxyPort): void {
    proxyPort.server?.close();
    proxyPort.server = null;
  }

  private onConnection(proxyPort: ProxyPort, caller: Socket): void {
    const found = this.callerOf(caller);
    if (found === null) {
      caller.resetAndDestroy();
      return;
    }
    const { from, localAddress } = found;
    const { machine, port } = proxyPort;
    const connection: ProxiedConnection = new ProxiedConnection({
      rules: this.rules,
      from,
      to: { machine: machine.name, isObserver: from.isObserver },
      caller,
      target: { host: privateAddress(this.block, machine.index), port, localAddress },
      over: () => this.connections.delete(connection),
    });
    this.connections.add(connection);
  }

  /**
   * Identifies the machine or client that opened a connection, and the source address that the server should see. For a
   * machine, that is its public address. Returns null if the source is not part of this run.
   */
  private callerOf(caller: Socket): { readonly from: LinkEnd; readonly localAddress: string } | null {
    const { remoteAddress = '', remotePort = 0, localAddress = '', localPort = 0 } = caller;
    const client = this.clientEnds.get(remoteAddress);
    if (client !== undefined) return { from: client, localAddress: remoteAddress };
    const servers = [...this.servers.values()];
    const known = this.machines.find(({ index }) => privateAddress(this.block, index) === remoteAddress);
    const pid =
      known === undefined
        ? ownerOfSocket(
            { address: remoteAddress, port: remotePort },
            { address: localAddress, port: localPort },
            servers.map((server) => server.pid),
          )
        : null;
    const machine = known ?? servers.find((server) => server.pid === pid)?.machine;
    return machine === undefined
      ? null
      : { from: { machine: machine.name, isObserver: false }, localAddress: machine.address };
  }
}
