/** Queues the requests to a sentinel that CLIENT PAUSE delays. Data servers use `BlockedClients` instead. */
import type { Host } from '../../host.ts';
import type { Bytes } from '../../core/bytes.ts';
import { ms } from '../../core/units.ts';
import type { Client } from '../../commands/client.ts';
import type { Pause } from './pause.ts';

/** The interval at which Redis checks whether a pause has ended. */
const CHECK_INTERVAL_MS = 100;

export class PostponedRequests {
  private readonly host: Host;
  private readonly pause: Pause;
  private readonly handle: (client: Client, argv: readonly Bytes[]) => void;
  private waiting: { readonly client: Client; readonly argv: readonly Bytes[] }[] = [];

  constructor(host: Host, pause: Pause, handle: (client: Client, argv: readonly Bytes[]) => void) {
    this.host = host;
    this.pause = pause;
    this.handle = handle;
  }

  /**
   * Queues the request and returns true if it must wait. Only CLIENT PAUSE ALL applies, as a sentinel has no writes.
   */
  postpones(client: Client, argv: readonly Bytes[]): boolean {
    if (this.waiting.length === 0 && !this.isPaused()) return false;
    if (this.waiting.length === 0) this.scheduleCheck();
    this.waiting.push({ client, argv });
    return true;
  }

  private isPaused(): boolean {
    return this.pause.isActive && this.pause.scope(this.host.wallMs()) === 'all';
  }

  private scheduleCheck(): void {
    this.host.setTimer(ms(CHECK_INTERVAL_MS), () => {
      if (this.isPaused()) {
        this.scheduleCheck();
        return;
      }
      const due = this.waiting;
      this.waiting = [];
      for (const { client, argv } of due) if (!client.closed) this.handle(client, argv);
    });
  }
}
