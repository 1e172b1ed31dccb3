/**
 * A server as one backend sees it: its address, its health, and the sessions that it has.
 *
 *     UP --`fall` failed checks in a row--> DOWN --`rise` passed checks in a row--> UP
 *
 * Invariant: at startup, and when its name resolves again, a server is UP, and its first failed check takes it DOWN.
 * The check interval counts from the end of the previous check.
 * DOWN leaves established sessions alone, unless `on-marked-down` is set.
 *
 * Source: HAProxy 2.6 configuration manual, "check", "inter", "rise" and "fall"; `test/realtime/haproxy.test.ts`.
 */
import { type Bytes, type Host, bytes, ms } from '../../../engine/index.ts';
import { HealthCheck } from './healthCheck.ts';
import type { Section, ServerConfig } from './proxyConfig.ts';

export class BackendServer {
  readonly config: ServerConfig;
  readonly sessions: Set<{ close(): void }> = new Set();
  /** The server's IP address, or null if its name does not resolve. */
  address: Bytes | null = null;
  /**
   * The server's round-robin state. `streak` counts the connections that it has received in its current turn, up to its
   * weight. `chosenAt` is the sequence number of its last completed turn.
   */
  chosenAt = 0;
  streak = 0;
  private readonly host: Host;
  private readonly backend: Section;
  private readonly changed: (server: BackendServer) => void;
  private isHealthy = true;
  /** The number of consecutive health checks that contradict the server's current state. */
  private contraryChecks: number;
  private isStopped = false;

  /** `changed` is called when the server has gone UP or DOWN, or its address has changed. */
  constructor(host: Host, backend: Section, config: ServerConfig, changed: (server: BackendServer) => void) {
    this.host = host;
    this.backend = backend;
    this.config = config;
    this.changed = changed;
    this.contraryChecks = config.fall - 1;
  }

  get isUp(): boolean {
    return this.isHealthy && this.address !== null && !this.config.isDisabled;
  }

  get place(): string {
    return `${this.address}:${this.config.port}`;
  }

  /** Changes the server's address. Null means that its name no longer resolves. */
  setAddress(address: Bytes | null): void {
    if (address === this.address) return;
    const wasUp = this.isUp;
    if (this.address === null) {
      this.isHealthy = true;
      this.contraryChecks = this.config.fall - 1;
    }
    this.address = address;
    this.report(wasUp, address === null ? 'its name does not resolve' : `its address is ${address}`);
  }

  checkAfter(delayMs: number): void {
    this.host.setTimer(ms(delayMs), () => {
      const { host, backend, config, address } = this;
      if (this.isStopped) return;
      if (address === null) this.checkAfter(config.interMs);
      else new HealthCheck(host, backend, config, address, (failure) => this.checked(failure)).start();
    });
  }

  stopChecks(): void {
    this.isStopped = true;
  }

  private checked(failure: string | null): void {
    const { rise, fall, interMs, fastInterMs, downInterMs } = this.config;
    this.contraryChecks = (failure === null) === this.isHealthy ? 0 : this.contraryChecks + 1;
    if (this.contraryChecks >= (this.isHealthy ? fall : rise)) {
      const wasUp = this.isUp;
      this.isHealthy = !this.isHealthy;
      this.contraryChecks = 0;
      this.report(wasUp, failure ?? 'check passed');
    }
    this.checkAfter((this.contraryChecks > 0 ? fastInterMs : this.isHealthy ? null : downInterMs) ?? interMs);
  }

  private report(wasUp: boolean, reason: string): void {
    const { isUp, config } = this;
    if (wasUp && !isUp && config.closesWhenDown) for (const session of [...this.sessions]) session.close();
    else if (wasUp && !isUp && this.sessions.size > 0)
      this.host.obstacle?.({ kind: 'connectionsKept', instance: bytes(this.place), count: this.sessions.size });
    if (wasUp !== isUp)
      this.host.log('warning', `Server ${this.backend.name}/${config.name} is ${isUp ? 'UP' : 'DOWN'}: ${reason}`);
    this.changed(this);
  }
}
