/**
 * The real TCP ports of `faultline up`. Each named external client has its own port for each simulated server. The port
 * thus identifies the client, so a partition can affect one client alone. A reset keeps the ports.
 */
import type { Socket } from 'node:net';
import { bytes } from '../../../engine/index.ts';
import type { AppConnectionTraffic } from '../../../sim/applications/appConnection.ts';
import { parseServerName } from '../../../sim/world/client/redisClient.ts';
import type { InteractiveRun } from '../../../sim/index.ts';
import { type Endpoint, endpointAt, simulatedAddressOf } from '../session/endpoints.ts';
import { InputOrder } from './inputOrder.ts';
import { LOOPBACK, RealPort } from './realPort.ts';
import { Relay } from './relay.ts';
import type { ServerTls } from './serverTls.ts';
import { PortSilencer } from './portSilencer.ts';
import { Translator } from './translator.ts';

/** The part of a live deployment that the gateway uses. */
export interface GatewayHost {
  readonly run: InteractiveRun;
  act(change: () => void): void;
}

export interface GatewayPort {
  readonly client: string;
  readonly endpoint: Endpoint;
  readonly port: RealPort;
}

export class Gateway {
  readonly ports: readonly GatewayPort[];
  private readonly host: GatewayHost;
  private readonly endpoints: readonly Endpoint[];
  private readonly tls: ServerTls | null;
  private readonly silence: PortSilencer = new PortSilencer();
  private readonly relays: Set<Relay> = new Set();
  private readonly order: InputOrder = new InputOrder();
  private readonly clients: WeakMap<Relay, string> = new WeakMap();
  private isOpen = false;

  /** Creates a port for each client and endpoint. `tls` is required if any endpoint uses TLS. */
  constructor(host: GatewayHost, clients: readonly string[], endpoints: readonly Endpoint[], tls: ServerTls | null) {
    this.host = host;
    this.endpoints = endpoints;
    this.tls = tls;
    this.ports = clients.flatMap((client) =>
      endpoints.map((endpoint) => ({
        client,
        endpoint,
        port: new RealPort(this.silence, (socket) => this.accept(client, endpoint, socket)),
      })),
    );
  }

  /** Opens consecutive ports from `firstPort`, or any free ports if it is 0. Rejects with `ConfigError`. */
  async open(firstPort: number): Promise<void> {
    for (const [index, { port }] of this.ports.entries()) await port.open(firstPort === 0 ? 0 : firstPort + index);
    this.isOpen = true;
  }

  /**
   * Makes each port accept, refuse or ignore connections, to match its simulated server. Rejects with `ConfigError` if
   * a port cannot listen again.
   */
  async syncPorts(): Promise<void> {
    if (!this.isOpen) return;
    const { run } = this.host;
    await Promise.all(
      this.ports.map(({ client, endpoint, port }) =>
        port.setReach(
          endpoint.kind === 'nowhere' ? 'open' : run.reach(client, simulatedAddressOf(run.world, endpoint)),
        ),
      ),
    );
  }

  /** Maps a simulated `host:port` from the clients' configuration to the real address for `client`. */
  addressOf(client: string, address: string): string {
    const wanted = parseServerName(bytes(address));
    const named = this.endpoints.find(({ kind, name }) => kind === 'name' && name === wanted.host);
    return `${LOOPBACK}:${this.portOf(client, named ?? endpointAt(this.host.run.world, this.endpoints, null, wanted))}`;
  }

  /** Closes the real connections of all clients, without notifying the simulation. */
  disconnect(): void {
    for (const relay of this.relays) relay.destroy();
    this.relays.clear();
  }

  /** Closes one connection on both sides. */
  hangUp(connection: AppConnectionTraffic): void {
    for (const relay of this.relays) {
      const client = this.host.run.world.applications.runs.find(({ name }) => name === this.clients.get(relay));
      relay.hangUpIf((port) => client?.traffic.connectionAt(port) === connection);
    }
  }

  async close(): Promise<void> {
    this.isOpen = false;
    this.disconnect();
    await Promise.all(this.ports.map(({ port }) => port.close()));
    await this.silence.close();
  }

  private portOf(client: string, endpoint: Endpoint): number {
    return this.ports.find((gate) => gate.client === client && gate.endpoint === endpoint)?.port.number ?? 0;
  }

  private accept(client: string, endpoint: Endpoint, socket: Socket): void {
    if (!this.isOpen) return void socket.destroy();
    const { host, endpoints, tls, relays } = this;
    const { run } = host;
    const translator = new Translator(
      {
        portOf: (name, port) => this.portOf(client, endpointAt(run.world, endpoints, endpoint, { host: name, port })),
        placeAt: (number) => {
          const gate = this.ports.find(({ port }) => port.number === number);
          return gate === undefined ? null : simulatedAddressOf(run.world, gate.endpoint);
        },
      },
      endpoint.isSentinel,
    );
    const relay = new Relay(
      {
        relays,
        order: this.order,
        act: (change) => host.act(change),
        connect: (handlers, opened) => run.connect(client, simulatedAddressOf(run.world, endpoint), handlers, opened),
        secure: (plain, ready) => (endpoint.isTls && tls !== null ? tls.secure(plain, ready) : ready(plain)),
      },
      socket,
      translator,
    );
    relays.add(relay);
    this.clients.set(relay, client);
  }
}
