/**
 * Tracks the periods in which an application was in a blocking command or subscribed. No reply is due then, so downtime
 * is inferred from what happened to its server, and from when it managed to wait again.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { append } from './observedCommand.ts';

/** Where a connection leads. Through a proxy, the data node is known only some time after the connection opens. */
export interface Route {
  /** The name of the data node, or null if it is unknown. */
  readonly server: string | null;
  readonly proxy: string | null;
}

export interface AppWait {
  /** Identifies what the application waits for: the command name followed by its keys or channel. */
  readonly subject: string;
  readonly route: Route;
  readonly fromMs: number;
  /** When the wait ended, or null if it is still in progress. */
  toMs: number | null;
  /**
   * When the application blocked or subscribed again after this wait broke off, or null if it never did. Absent if the
   * wait ended with a reply.
   */
  resumedMs?: number | null;
  /** The blocking command, or null for a subscription. */
  readonly command: Blocking | null;
  /** Whether the server or the network ended the wait. */
  isInterrupted?: boolean;
  /** Set if the application ended this subscription itself. Any later subscription counts as resuming it. */
  isClosed?: true;
  /** Whether the wait ended without a reply, and the application never consumed from its keys again. */
  readonly isAbandoned?: boolean;
}

export interface Blocking {
  readonly name: string;
  readonly keys: readonly string[];
}

/**
 * A blocking command answered within this time is not recorded, because it is too short to contain a relevant outage.
 */
const KEPT_MS_MIN = 500;

export class AppWaits {
  private readonly now: () => number;
  /** The waits in progress, keyed by their command or subscription. */
  private readonly open: Map<object, AppWait & { readonly resumed: AppWait | undefined }> = new Map();
  private readonly past: AppWait[] = [];
  private readonly latest: WeakMap<object, AppWait> = new WeakMap();
  /** The blocking commands and subscriptions that broke off and were not repeated yet, by `subject`, oldest first. */
  private readonly broken: Map<string, AppWait[]> = new Map();
  /** Subscriptions that the application has ended since it last subscribed. */
  private readonly closed: AppWait[] = [];

  /** For each key, how many blocking commands waited on it, and when it was last waited on or popped. */
  private readonly keys: Map<string, { name: string; count: number; lastMs: number }> = new Map();
  /** When each blocking command was last sent, by command name. */
  private readonly sentMs: Map<string, number> = new Map();

  private subscribedMs = -1;

  constructor(now: () => number) {
    this.now = now;
  }

  get all(): readonly AppWait[] {
    return [...this.past.map((wait) => ({ ...wait, isAbandoned: this.isAbandoned(wait) })), ...this.open.values()];
  }

  /** The keys that the application blocked on repeatedly but no longer does, each with the time of its last use. */
  get sources(): readonly { readonly name: string; readonly key: string; readonly lastMs: number }[] {
    const awaited = new Set([...this.open.values()].flatMap(({ command }) => command?.keys ?? []));
    return [...this.keys].flatMap(([key, { name, count, lastMs }]) =>
      count > 1 && !awaited.has(key) ? [{ name, key, lastMs }] : [],
    );
  }

  of(waiter: object): AppWait | undefined {
    return this.open.get(waiter) ?? this.latest.get(waiter);
  }

  /**
   * Records the start of a wait. `subject` identifies what is awaited, and stays the same when the wait is repeated.
   */
  begin(waiter: object, subject: string, route: Route, command: Blocking | null): void {
    const fromMs = this.now() / MICROS_PER_MS;
    const resumed = this.broken.get(subject)?.shift();
    if (resumed !== undefined) resumed.resumedMs = fromMs;
    this.open.set(waiter, { subject, resumed, route, fromMs, toMs: null, command });
    if (command === null) this.subscribedMs = fromMs;
    if (command === null) return this.closed.splice(0).forEach((wait) => (wait.resumedMs ??= fromMs));
    this.sentMs.set(command.name, fromMs);
    for (const key of command.keys)
      this.keys.set(key, { name: command.name, count: (this.keys.get(key)?.count ?? 0) + 1, lastMs: fromMs });
  }

  /** Records that the application no longer wants a subscription whose connection has broken. */
  leave(waiter: object): void {
    const wait = this.latest.get(waiter);
    if (wait?.resumedMs !== null || wait.isClosed === true) return;
    this.broken.set(wait.subject, this.broken.get(wait.subject)?.filter((other) => other !== wait) ?? []);
    wait.isClosed = true;
    if (this.subscribedMs > (wait.toMs ?? 0)) wait.resumedMs = this.now() / MICROS_PER_MS;
    else this.closed.push(wait);
  }

  /**
   * Records that a non-blocking command with the arguments `words`, such as LPOP, has consumed data. Any of these keys
   * that the application blocked on earlier counts as still in use.
   */
  took(words: readonly string[]): void {
    for (const key of words.map((word) => this.keys.get(word)))
      if (key !== undefined) key.lastMs = this.now() / MICROS_PER_MS;
  }

  /** Records the end of a wait. `how` is `left` if the application closed the connection or exited. */
  end(waiter: object, how: 'answered' | 'interrupted' | 'left'): void {
    const isBroken = how !== 'answered';
    const wait = this.open.get(waiter);
    if (wait === undefined) return;
    this.open.delete(waiter);
    if (wait.command === null) this.latest.set(waiter, wait);
    wait.toMs = this.now() / MICROS_PER_MS;
    if (isBroken || wait.toMs - wait.fromMs > KEPT_MS_MIN) this.past.push(wait);
    if (!isBroken && wait.command === null && wait.toMs - wait.fromMs > KEPT_MS_MIN)
      this.closed.push(Object.assign(wait, { isClosed: true as const, resumedMs: null }));
    if (!isBroken) return;
    // A repeated blocking command or subscription that fails immediately does not end the earlier interruption.
    if (wait.resumed !== undefined && how === 'interrupted' && wait.toMs - wait.fromMs <= KEPT_MS_MIN)
      wait.resumed.resumedMs = wait.toMs;
    wait.resumedMs = null;
    wait.isInterrupted = how === 'interrupted';
    append(this.broken, wait.subject, wait);
  }

  /**
   * Returns whether a blocking command ended without a reply and the application never consumed from its keys again.
   * For keys used only once, such as RPC reply keys, a later command of the same name on any key counts as consuming
   * again.
   */
  private isAbandoned({ command, resumedMs, toMs }: AppWait): boolean {
    if (command === null || command.keys.length === 0 || resumedMs !== null || toMs === null) return false;
    const keys = command.keys.flatMap((key) => this.keys.get(key) ?? []);
    const isReplaced = keys.every(({ count }) => count === 1) && (this.sentMs.get(command.name) ?? 0) >= toMs;
    return !isReplaced && keys.every(({ lastMs }) => lastMs < toMs);
  }
}
