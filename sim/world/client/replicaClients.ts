/**
 * Keeps connections to the replicas that sentinels list for a primary, after checking each with ROLE. The list is
 * refreshed when a connection is lost, when the primary changes, and periodically.
 *
 * Source: "Connecting to replicas" in "Guidelines for Redis clients with support for Redis Sentinel".
 */
import { type Host, type Timer, ms } from '../../../engine/index.ts';
import type { FollowedService } from '../../model/topology/serviceLocator.ts';
import { authGreetings, roleGreeting } from './greetings.ts';
import type { Greeting, ServerName } from './redisClient.ts';
import { SENTINEL_RETRY_MS, Sentinels } from './sentinels.ts';
import { NamedClient, type ServerClient } from './serverClient.ts';
import { SwitchListener } from './switchListener.ts';

/**
 * The interval between refreshes of the replica list, which bounds how long a new or returning replica stays unused.
 */
export const REPLICAS_REFRESH_MS = 10_000;

export class ReplicaClients {
  private readonly host: Host;
  private readonly connectTimeoutMs: number;
  private readonly greetings: readonly Greeting[];
  private readonly sentinels: Sentinels;
  private readonly listener: SwitchListener | null;
  /** The client of each replica, by `host:port`, in the order in which the replicas were first listed. */
  private readonly clients: Map<string, NamedClient> = new Map();
  private isAsking = false;
  private timer: Timer | null = null;

  constructor(host: Host, service: FollowedService, password: string | undefined, connectTimeoutMs: number) {
    this.host = host;
    this.connectTimeoutMs = connectTimeoutMs;
    this.greetings = [...authGreetings(password), roleGreeting('replica')];
    this.sentinels = new Sentinels(host, service);
    this.listener = !service.listens
      ? null
      : new SwitchListener(host, service, (_to, sentinel) => {
          this.sentinels.prefer(sentinel);
          this.refresh();
        });
  }

  /** The connections that are open. */
  get open(): readonly ServerClient[] {
    return [...this.clients.values()].filter((client) => client.isOpen);
  }

  start(): void {
    this.listener?.start();
    this.refresh();
  }

  end(reason: string): void {
    this.listener?.stop(reason);
    this.sentinels.cancel();
    for (const client of this.clients.values()) client.end(reason);
    // Cancel the refresh that closing the connections has just scheduled.
    this.clearTimer();
  }

  private refresh(): void {
    if (this.isAsking) return;
    this.isAsking = true;
    this.clearTimer();
    this.sentinels.askReplicas((servers) => {
      this.isAsking = false;
      if (servers === null) this.refreshAfter(SENTINEL_RETRY_MS);
      else this.take(servers);
    });
  }

  private take(servers: readonly ServerName[]): void {
    const listed = new Map(servers.map((server) => [`${server.host}:${server.port}`, server]));
    for (const [endpoint, client] of this.clients) {
      if (listed.has(endpoint)) continue;
      this.clients.delete(endpoint);
      client.end('it is no replica any more');
    }
    // Closing the old connections has just scheduled a quick refresh of the replica list. Replace that timer.
    this.refreshAfter(listed.size === 0 ? SENTINEL_RETRY_MS : REPLICAS_REFRESH_MS);
    for (const [endpoint, server] of listed) this.clientAt(endpoint, server).open();
  }

  private clientAt(endpoint: string, server: ServerName): NamedClient {
    const known = this.clients.get(endpoint);
    if (known !== undefined) return known;
    const client = new NamedClient(
      this.host,
      server,
      this.connectTimeoutMs,
      { lost: () => this.refreshAfter(SENTINEL_RETRY_MS) },
      this.greetings,
    );
    this.clients.set(endpoint, client);
    return client;
  }

  private refreshAfter(delayMs: number): void {
    this.clearTimer();
    this.timer = this.host.setTimer(ms(delayMs), () => {
      this.timer = null;
      this.refresh();
    });
  }

  private clearTimer(): void {
    if (this.timer !== null) this.host.clearTimer(this.timer);
    this.timer = null;
  }
}
