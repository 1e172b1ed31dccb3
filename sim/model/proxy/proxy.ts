/**
 * HAProxy in TCP mode, as a program on the Host. It knows nothing of Redis: health checks decide which servers get new
 * connections.
 *
 * The proxy reports which servers may get the next connection to its write port. It does so with an instrumentation
 * event of the kind `belief`.
 */
import {
  type Bytes,
  type Connection,
  type ConnectionHandlers,
  EMPTY,
  type Host,
  bytes,
  ms,
} from '../../../engine/index.ts';
import { groupBy } from '../../base/groupBy.ts';
import { Backend, isMatched } from './backend.ts';
import type { BackendServer } from './backendServer.ts';
import { BETWEEN_SERVERS, type ProxyConfig, type Section, defaultBackendOf } from './proxyConfig.ts';
import { keepResolving, resolveAtStart } from './serverNames.ts';
import { Session, type SessionEvents } from './session.ts';

/** The reply of an HTTP frontend. HTTP is not simulated, so Kubernetes probes get the status code as a RESP string. */
const HEALTHY = bytes('+200\r\n');
const IGNORING: ConnectionHandlers = { onData: () => {}, onWritable: () => {}, onClose: () => {} };

export interface ProxyOptions extends Pick<SessionEvents, 'relayed'> {
  /** The port to which clients send writes. */
  readonly port: number;
  /** The address to listen on; empty for all. */
  readonly address?: Bytes;
}

export class TcpProxy {
  private readonly host: Host;
  private readonly config: ProxyConfig;
  private readonly options: ProxyOptions;
  private readonly backends: Map<string, Backend> = new Map();
  private readonly listeners: { close(): void }[] = [];
  private readonly sessions: Set<Session> = new Set();
  private routed: string | null = null;
  private isStopping = false;

  constructor(host: Host, config: ProxyConfig, options: ProxyOptions) {
    this.host = host;
    this.config = config;
    this.options = options;
    for (const backend of config.backends)
      this.backends.set(backend.name, new Backend(host, backend, this.backends, () => this.noteRoute()));
  }

  /** Exits with status 1 if `resolve` does not find a server's name, or a port is taken. */
  start(resolve: Host['resolve'] = (name, done) => this.host.resolve(name, done)): void {
    resolveAtStart(resolve, this.servers(), (unresolved) => {
      if (unresolved !== null) {
        this.fail(`could not resolve address '${unresolved.config.host}'`);
        return;
      }
      for (const frontend of this.config.frontends) for (const port of frontend.ports) this.listen(frontend, port);
      this.startResolvers();
      this.startChecks();
      this.noteRoute();
    });
  }

  /** A graceful stop: accepts no more clients, and exits when the last one has left. */
  stop(): void {
    this.isStopping = true;
    for (const listener of this.listeners.splice(0)) listener.close();
    for (const server of this.servers()) server.stopChecks();
    const { hardStopMs } = this.config;
    if (this.sessions.size === 0) this.host.exit(0);
    else if (hardStopMs !== null) this.host.setTimer(ms(hardStopMs), () => this.host.exit(0));
  }

  private servers(): readonly BackendServer[] {
    return [...this.backends.values()].flatMap(({ servers }) => servers);
  }

  private fail(reason: string): void {
    this.host.log('warning', `HAProxy does not start: ${reason}`);
    this.host.exit(1);
  }

  private startResolvers(): void {
    for (const { servers } of this.backends.values()) {
      for (const alike of groupBy(servers, ({ config }) => `${config.resolvers} ${config.host}:${config.port}`)) {
        const [{ config }] = alike;
        const resolvers = config.resolvers === null ? undefined : this.config.resolvers.get(config.resolvers);
        if (resolvers !== undefined) keepResolving(this.host, config.host, alike, resolvers);
      }
    }
  }

  /** Starts the health checks, spreading the first checks over the shortest check interval. */
  private startChecks(): void {
    const checked = this.servers().filter(({ config }) => config.isChecked && !config.isDisabled);
    const shortestMs = checked.reduce((least, { config }) => Math.min(least, config.interMs), Infinity);
    for (const [index, server] of checked.entries())
      server.checkAfter(Math.floor((shortestMs * index) / checked.length));
  }

  private listen(frontend: Section, port: number): void {
    this.host.listen(
      this.options.address ?? EMPTY,
      port,
      (client) => this.accept(frontend, client),
      (result) => (typeof result === 'string' ? this.fail(`cannot bind port ${port}`) : this.listeners.push(result)),
    );
  }

  private backendOf(frontend: Section): Backend | undefined {
    const rule = frontend.backendRules.find((candidate) => isMatched(candidate, frontend.name, this.backends));
    return this.backends.get(rule?.target ?? defaultBackendOf(frontend) ?? '');
  }

  private accept(frontend: Section, client: Connection): ConnectionHandlers {
    if (frontend.isHttp) return { ...IGNORING, onData: () => void client.write(HEALTHY) };
    const backend = this.backendOf(frontend);
    if (backend === undefined) {
      client.close();
      return IGNORING;
    }
    const session = new Session(this.host, client, frontend, backend, {
      relayed: this.options.relayed,
      closed: (closed) => {
        this.sessions.delete(closed);
        if (this.isStopping && this.sessions.size === 0) this.host.exit(0);
      },
    });
    this.sessions.add(session);
    session.start();
    return session;
  }

  private noteRoute(): void {
    const frontend = this.config.frontends.find(({ ports }) => ports.includes(this.options.port));
    const servers = frontend === undefined ? [] : (this.backendOf(frontend)?.candidates() ?? []);
    const routed = servers.map(({ place }) => place).join(BETWEEN_SERVERS);
    if (routed === this.routed) return;
    this.routed = routed;
    this.host.note({ kind: 'belief', primary: routed === '' ? null : bytes(routed) });
  }
}
