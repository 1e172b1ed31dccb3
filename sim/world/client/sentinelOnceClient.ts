/**
 * A client that misuses Sentinel: it asks for the primary once, at start-up, and never updates the address. After a
 * failover, the server at that address may be down, or may be a replica that rejects writes. It may also still act as a
 * primary, without replicas, so that its writes will be lost.
 */
import type { Bytes, Host } from '../../../engine/index.ts';
import type { SentinelService } from '../../model/topology/sentinelService.ts';
import { authGreetings } from './greetings.ts';
import { RedisClient, type ReplyCallback, type ServerName } from './redisClient.ts';
import { Sentinels } from './sentinels.ts';
import { type ServerClient, type ServerClientEvents, remoteOf } from './serverClient.ts';

export class SentinelOnceClient implements ServerClient {
  private readonly sentinels: Sentinels;
  private readonly client: RedisClient;
  private isAsking = false;
  /** The primary's address from the first sentinel reply, or null until then. */
  private server: ServerName | null = null;

  constructor(
    host: Host,
    service: SentinelService,
    password: string | undefined,
    connectTimeoutMs: number,
    events: ServerClientEvents,
  ) {
    this.sentinels = new Sentinels(host, service);
    this.client = new RedisClient(host, connectTimeoutMs, events, authGreetings(password));
  }

  get isOpen(): boolean {
    return this.client.isOpen;
  }

  get remote(): Bytes | null {
    return this.server === null ? null : remoteOf(this.client, this.server);
  }

  /** Connects to the cached address. Until one is known, each call first queries the sentinels in turn. */
  open(): void {
    if (this.server !== null) this.client.open(this.server);
    else if (!this.isAsking) this.ask();
  }

  send(argv: readonly Bytes[], answer: ReplyCallback): void {
    this.client.send(argv, answer);
  }

  close(reason: string): void {
    this.isAsking = false;
    this.sentinels.cancel();
    this.client.close(reason);
  }

  end(reason: string): void {
    this.close(reason);
  }

  private ask(): void {
    this.isAsking = true;
    this.sentinels.askPrimary((server) => {
      this.isAsking = false;
      this.server = server;
      if (server !== null) this.client.open(server);
    });
  }
}
