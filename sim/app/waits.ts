/**
 * The periods in which an application waited for others: in a blocking command, or subscribed. No reply is due then, so
 * whether it was served follows from what happened to its server, and from when it could wait again.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { append } from './command.ts';

/** Where a connection leads. Behind a proxy, that is known only some time after it has opened. */
export interface Route {
  /** The data node; null if it is not known. */
  readonly server: string | null;
  readonly proxy: string | null;
}

export interface Wait {
  readonly route: Route;
  readonly fromMs: number;
  /** Null: it still waits. */
  toMs: number | null;
  /** Set if it ended without a reply: when the application waited for the same thing again, or null if it never did. */
  resumedMs?: number | null;
  readonly isSubscription: boolean;
}

/** A wait that was answered sooner cannot contain an outage that counts. */
const KEPT_MS_MIN = 500;

export class Waits {
  private readonly now: () => number;
  /** By the command or the subscription. */
  private readonly open: Map<object, Wait & { readonly subject: string }> = new Map();
  private readonly past: Wait[] = [];
  /** By their subject: waits that ended without a reply and were not resumed, oldest first. */
  private readonly broken: Map<string, Wait[]> = new Map();

  constructor(now: () => number) {
    this.now = now;
  }

  get all(): readonly Wait[] {
    return [...this.past, ...this.open.values()];
  }

  of(waiter: object): Wait | undefined {
    return this.open.get(waiter);
  }

  /** `subject`: what it waits for, in terms that stay the same when it is repeated. */
  begin(waiter: object, subject: string, route: Route, isSubscription: boolean): void {
    const fromMs = this.now() / MICROS_PER_MS;
    const resumed = this.broken.get(subject)?.shift();
    if (resumed !== undefined) resumed.resumedMs = fromMs;
    this.open.set(waiter, { subject, route, fromMs, toMs: null, isSubscription });
  }

  end(waiter: object, isBroken: boolean): void {
    const wait = this.open.get(waiter);
    if (wait === undefined) return;
    this.open.delete(waiter);
    wait.toMs = this.now() / MICROS_PER_MS;
    if (isBroken || wait.toMs - wait.fromMs > KEPT_MS_MIN) this.past.push(wait);
    if (!isBroken) return;
    wait.resumedMs = null;
    append(this.broken, wait.subject, wait);
  }
}
