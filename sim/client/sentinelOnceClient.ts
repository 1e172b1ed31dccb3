/**
 * A client that uses Sentinel wrongly: it asks for the primary once, when it starts, and keeps that address for ever.
 * After a failover it may find nobody there, a replica that refuses writes, or an old primary without replicas whose
 * writes will be lost.
 */
import type { Bytes, Host } from '../../engine/index.ts';
import type { SentinelService } from '../scenario.ts';
import { authGreetings } from './greetings.ts';
import { type Answer, RedisClient, type ServerName } from './redisClient.ts';
import { Sentinels } from './sentinels.ts';
import { type ServerClient, type ServerClientEvents, remoteOf } from './serverClient.ts';

export class SentinelOnceClient implements ServerClient {
  private readonly sentinels: Sentinels;
  private readonly client: RedisClient;
  private isAsking = false;
  /** The address from the first answer. */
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

  /** Until a sentinel answers, each attempt asks all of them once. */
  open(): void {
    if (this.server !== null) this.client.open(this.server);
    else if (!this.isAsking) this.ask();
  }

  send(argv: readonly Bytes[], answer: Answer): void {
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
