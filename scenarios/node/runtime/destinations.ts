/**
 * Routes the connections of one application process. `localhost` maps to the server that publishes the port. A
 * destination that can never exist in the simulation ends the run, because the application would retry forever.
 *
 * Invariant: connecting to an address that a server may have announced never aborts the run. If the address is
 * unreachable, the connection fails as it would in production.
 */
import { type Said, said } from '../../../engine/core/said.ts';
import { realPasswords } from '../../../sim/model/secrets/placeholders.ts';
import { REDIS_PORT, isLoopback } from '../../../sim/model/topology/addresses.ts';
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import type { AppSpec } from './spec.ts';
import { secretsOf } from './secrets.ts';
import { serviceEnv } from './serviceEnv.ts';
import { portsOf, serversAt } from '../../../sim/model/topology/proxies.ts';

/**
 * Where an application's connection goes: a host name and port, or else a message on why no such destination exists.
 */
export type ConnectionRoute =
  | {
      readonly name: string;
      readonly port: number;
      /** The address to use if the lookup fails. Docker forwards a published port without DNS. */
      readonly address?: string;
    }
  | { readonly problem: Said };

/** The origin of connections: an application, or a client machine of a `simulate` script (`isScript`). */
type Connector = Pick<AppSpec, 'name' | 'env' | 'service'> & { readonly isScript?: true };

/**
 * The environment variables for a single server. With Sentinel or Cluster, `MULTI_SERVER_VARIABLES` are set instead.
 */
const SINGLE_SERVER_VARIABLES: readonly string[] = ['REDIS_URL', 'REDIS_HOST', 'REDIS_PORT'];
const MULTI_SERVER_VARIABLES: readonly string[] = ['REDIS_SENTINELS', 'REDIS_NODES'];
/** Matches the errors that applications typically throw when they get no Redis address. */
const NO_ADDRESS = /Invalid URL|undefined|REDIS_(?:URL|HOST|PORT)/;
/** The `host` of a service with `network_mode: host`. */
const DOCKER_HOST = 'host';

export class Destinations {
  /** Whether the process has received data, and so may have learnt addresses from a server. */
  hasReceived = false;
  private readonly spec: Connector;
  private readonly topology: Topology;
  /** The listening endpoints: every server, and every port of each proxy, starting with its port for writes. */
  private readonly listeners: readonly ProcessSpec[];
  private readonly connectionEnv: Readonly<Record<string, string>>;
  /** The Redis connection variables that the process has read. */
  private readonly read: Set<string> = new Set();
  private hasConnected = false;

  constructor(spec: Connector, topology: Topology) {
    this.spec = spec;
    this.topology = topology;
    this.listeners = [
      ...topology.processes,
      ...(topology.proxies ?? []).flatMap((proxy) =>
        [...new Set([proxy.port, ...portsOf(proxy)])].map((port) => ({ ...proxy, port })),
      ),
    ];
    this.connectionEnv = serviceEnv(topology);
  }

  /** Returns the application's `process.env`. With Sentinel or Cluster, it records reads of connection variables. */
  watchedEnv(env: Record<string, string>): Record<string, string> {
    if (
      this.spec.isScript === true ||
      this.spec.service !== undefined ||
      !MULTI_SERVER_VARIABLES.some((name) => name in this.connectionEnv)
    )
      return env;
    return new Proxy(env, {
      get: (_, name: string) => {
        if (name in env ? MULTI_SERVER_VARIABLES.includes(name) : SINGLE_SERVER_VARIABLES.includes(name))
          this.read.add(name);
        return env[name];
      },
    });
  }

  /**
   * Explains an application's uncaught error if it came from reading an unset variable, such as `REDIS_URL` with a
   * cluster. Returns `null` for other errors.
   */
  explain(error: string): Said | null {
    const isUnaware = !this.hasConnected && !MULTI_SERVER_VARIABLES.some((name) => this.read.has(name));
    const unset = isUnaware && NO_ADDRESS.test(error) ? this.unsetVariableProblem() : null;
    return unset === null ? null : said`${unset} (${this.redacted(error.split('\n')[0] ?? '')})`;
  }

  route(name: string, port: number): ConnectionRoute {
    this.hasConnected = true;
    const isLocal = isLoopback(name) || name === '0.0.0.0';
    const isDefault = name === 'undefined' || Number.isNaN(port) || (isLocal && port === REDIS_PORT);
    const unset = isDefault && !this.hasReceived ? this.unsetVariableProblem() : null;
    if (unset !== null) return { problem: unset };
    const server = isLocal ? this.localServer(port) : undefined;
    if (server !== undefined) {
      const address = this.topology.machines.find((machine) => machine.name === server.machine)?.address;
      return { name: server.name, port: server.port, ...(address === undefined ? {} : { address }) };
    }
    const { published = [] } = this.topology;
    const isOfRedis =
      port === REDIS_PORT ||
      [...this.listeners, ...published].some((one) => one.port === port) ||
      this.announced().includes(String(port));
    if (!isOfRedis) return { problem: this.nothingAt(name, port) };
    if (!isLocal || (this.hasReceived && this.announced().some(isLoopback))) return { name, port };
    const [app, place, way] = [this.spec.name, `${name}:${port}`, this.connectionAdvice()];
    return {
      problem:
        this.spec.service === undefined
          ? said`${app}: connects to ${place}, but no server of the deployment publishes that port; ${way}`
          : said`${app}: connects to ${place}, which is its own container; ${way}`,
    };
  }

  /**
   * Returns an error message for a host name that failed to resolve. Returns `null` if the failure may be temporary:
   * the deployment has that name, or the application may have learnt it from a server.
   */
  unresolved(name: string, port: number): Said | null {
    const { machines } = this.topology;
    const names = [
      ...machines.map((machine) => machine.name),
      ...this.listeners.flatMap((process) => [process.name, ...process.aliases]),
      ...this.announced(),
    ];
    const labelOf = (text: string): string | undefined => text.toLowerCase().split('.')[0];
    if (this.hasReceived || names.some((known) => labelOf(known) === labelOf(name))) return null;
    return said`${this.spec.name}: connects to ${this.redacted(name)}:${port}, but the deployment has no such host; ${this.connectionAdvice()}`;
  }

  /**
   * Returns the client's choice of TLS as it applies to a connection. A proxy accepts either choice, because its own TLS
   * settings are not modelled.
   */
  tlsFor(address: string, port: number, isTls: boolean): boolean | undefined {
    const isProxyPort = this.listeners.some((listener) => listener.kind === 'proxy' && listener.port === port);
    return isProxyPort && serversAt(this.topology, { host: address, port }).length === 0 ? undefined : isTls;
  }

  private localServer(port: number): ProcessSpec | undefined {
    const { published = [] } = this.topology;
    const { listeners: processes } = this;
    const { service } = this.spec;
    const listening = processes.filter((process) => process.port === port);
    // A service may share the network of a server's container.
    const shared = listening.find(({ machine }) => machine === service?.host);
    if (shared !== undefined || (service !== undefined && service.host !== DOCKER_HOST)) return shared;
    const publisher = published.find((candidate) => candidate.port === port)?.process;
    if (publisher !== undefined) return processes.find(({ name }) => name === publisher);
    const [only, other] = listening.filter(
      ({ isContainer, machine }) => isContainer !== true || machine === DOCKER_HOST,
    );
    return other === undefined ? only : undefined;
  }

  /**
   * Returns the arguments of address directives such as `replica-announce-ip` and `sentinel monitor`. Servers may
   * announce these addresses to clients.
   */
  private announced(): readonly string[] {
    return this.topology.processes
      .flatMap(({ directives }) => directives)
      .filter((words) => /announce|monitor|known-|replicaof|slaveof/.test(words.slice(0, 2).join()))
      .flat();
  }

  private unsetVariableProblem(): Said | null {
    const variable = SINGLE_SERVER_VARIABLES.find((name) => this.read.has(name));
    if (variable === undefined) return null;
    const { name } = this.spec;
    return 'REDIS_NODES' in this.connectionEnv
      ? said`${name}: reads ${variable}, which is not set for a cluster; use a cluster client with REDIS_NODES, or set the variable with --env`
      : said`${name}: reads ${variable}, which is not set behind sentinels because the primary changes; use REDIS_SENTINELS and REDIS_SENTINEL_NAME, or set the variable with --env`;
  }

  private nothingAt(name: string, port: number): Said {
    if (this.spec.isScript === true)
      return said`net.connect: nothing is simulated at ${this.redacted(`${name}:${port}`)}; mock that client, or start its server inside the body, on localhost or on one of the machines, as sim.startDatabase() does for PostgreSQL; or, if it is meant for Redis, ${this.connectionAdvice()}`;
    return said`${this.spec.name}: connects to ${this.redacted(`${name}:${port}`)}, where nothing is simulated; provide a mock for that client (--mocks FILE, or the mocks option of app()), or, if it is meant for Redis, ${this.connectionAdvice()}`;
  }

  private connectionAdvice(): Said {
    const { REDIS_SENTINELS: sentinels, REDIS_NODES: nodes, REDIS_HOST: host, REDIS_PORT: port } = this.connectionEnv;
    if (sentinels !== undefined) return said`use the sentinels at ${sentinels}`;
    if (nodes !== undefined) return said`use the cluster nodes at ${nodes}`;
    const [first] = this.topology.processes;
    return said`use the address ${`${host ?? first?.name}:${port ?? first?.port}`}`;
  }

  /** Redacts text that overlaps a password, ignoring case. A misparsed URL can turn its password into the host name. */
  private redacted(text: string): string {
    const secrets = [...secretsOf(this.spec), ...realPasswords(this.topology).values()];
    const lower = text.toLowerCase();
    const [host = ''] = lower.split(':');
    const reveals = (secret: string): boolean => lower.includes(secret) || secret.includes(host);
    return secrets.some((secret) => secret !== '' && reveals(secret.toLowerCase())) ? 'redacted' : text;
  }
}
