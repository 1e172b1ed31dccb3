/**
 * The proxies of a simulation. A server sees only the proxy's end of a connection, so this module tracks the original
 * client, whose address the ledger and the availability probes use to identify writes.
 */
import { type Bytes, type Connection, type Note, bytes } from '../../engine/index.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { Program, SimProcess } from '../world/machine/simProcess.ts';
import type { NodeHistory, NodeState } from '../model/results/outcome.ts';
import { TcpProxy } from '../model/proxy/proxy.ts';
import { readProxyConfig } from '../model/proxy/readConfig.ts';
import { serversBehind } from '../model/topology/proxies.ts';
import { proxyAt } from '../model/topology/serviceLocator.ts';
import type { ProcessSpec } from '../model/topology/topology.ts';
import type { World } from './world.ts';
import { LOOPBACK } from '../world/net/netStack.ts';
import { isAddress } from '../model/topology/addresses.ts';

/**
 * Maps a proxy's process state to a node state. A running proxy counts as a primary, because clients send their writes
 * to it.
 */
const STATES: Readonly<Record<SimProcess['state'], NodeState>> = { running: 'primary', paused: 'paused', dead: 'down' };

const addressIn = (name: Bytes): readonly Bytes[] =>
  name === 'localhost' ? [LOOPBACK] : isAddress(name) ? [name] : [];

export class Proxies {
  readonly processes: SimProcess[] = [];
  private readonly world: World;
  /** Each client's endpoint, keyed by the proxy's end of its upstream connection. A reused port replaces the entry. */
  private readonly clients: Map<string, { readonly address: Bytes; readonly port: number }> = new Map();
  private readonly states: Map<SimProcess, NodeHistory['states'][number][]> = new Map();
  /** The data node that last executed a write that came through a proxy. */
  private lastWriter: NodeView | null = null;

  constructor(world: World) {
    this.world = world;
  }

  /** The program of one proxy. `self` returns its process. */
  program(spec: ProcessSpec, self: () => SimProcess): Program {
    const config = readProxyConfig(spec.directives);
    const relayed = (client: Connection, upstream: Connection): void => this.relayed(spec.name, client, upstream);
    return (host) => {
      const proxy = new TcpProxy(host, config, { port: spec.port, relayed });
      // HAProxy's container image uses SIGUSR1 as its stop signal, which stops it gracefully. Outside a container,
      // SIGTERM terminates HAProxy immediately.
      if (spec.isContainer === true) self().onTerminate(() => proxy.stop());
      const { kernel, network } = this.world;
      // Assume that a proxy that exists when the run begins was started after its servers had become ready. Their names
      // therefore resolve immediately.
      if (kernel.now === 0) proxy.start((name, done) => done(network.names.find(name)?.addresses ?? addressIn(name)));
      else proxy.start();
    };
  }

  add(process: SimProcess, { aliases }: ProcessSpec): void {
    const { world } = this;
    this.processes.push(process);
    this.states.set(process, []);
    for (const alias of aliases) world.network.names.balanced.add(alias);
    process.notes = {
      obstacle: (_, obstacle) => world.observers.obstacle(process, obstacle),
      note: (_, note, event) => {
        world.observers.proxyNote(process, note, event);
        world.observers.changedAt = world.kernel.now;
      },
    };
  }

  /** Returns a data node's event, with the original client's address restored if it is a write through a proxy. */
  fromClient(view: NodeView, note: Note): Note {
    if (note.kind !== 'write' || this.clients.size === 0) return note;
    const client = this.clients.get(`${note.address}:${note.port}`);
    if (client === undefined) return note;
    this.lastWriter = view;
    return { ...note, ...client };
  }

  /** Returns the data nodes behind the proxy at this `host:port`, or an empty list if there is no proxy. */
  nodesBehind(endpoint: string | undefined): readonly NodeView[] {
    const { scenario, views } = this.world;
    const proxy = proxyAt(scenario.topology, endpoint);
    const servers = proxy === undefined ? [] : serversBehind(scenario.topology, proxy);
    const nodes = servers.flatMap(({ name }) => views.filter((view) => view.name === name));
    return this.lastWriter === null || proxy === undefined ? nodes : [this.lastWriter, ...nodes];
  }

  /** Returns the `address:port` of a running primary behind the proxy, preferring the last written to, or null. */
  primaryBehind(endpoint: string | undefined): string | null {
    const primary = this.nodesBehind(endpoint).find(({ isAlive, role }) => isAlive && role === 'primary');
    return primary === undefined ? null : `${primary.process.machine.address}:${primary.port}`;
  }

  sample(nowMs: number): void {
    for (const [process, states] of this.states) {
      const state = STATES[process.state];
      if (states.at(-1)?.state !== state) states.push({ fromMs: nowMs, state });
    }
  }

  /** When each proxy ran, was paused, or was down. */
  histories(): readonly NodeHistory[] {
    return [...this.states].map(([{ name }, states]) => ({ name, states }));
  }

  private relayed(proxy: string, { remoteAddress: address, remotePort: port }: Connection, upstream: Connection): void {
    const { history, observers } = this.world;
    const server = bytes(`${upstream.remoteAddress}:${upstream.remotePort}`);
    this.clients.set(`${upstream.localAddress}:${upstream.localPort}`, { address, port });
    history.requests.get(address)?.relayed?.(port, proxy, observers.places.node(server)?.name ?? null);
  }
}
