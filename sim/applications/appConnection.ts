/** Observes one connection of an application: pairs its commands with their replies, and separates Pub/Sub messages. */
import {
  type Bytes,
  type Connection,
  ErrorReply,
  ProtocolError,
  PushReply,
  type Reply,
  ReplyDecoder,
  RequestDecoder,
} from '../../engine/index.ts';
import type { AppTraffic, SentCommand } from './appTraffic.ts';
import { itemsOf, nameOf } from './observedCommand.ts';
import type { Subscription } from './uses/messages.ts';
import { ReplyMode, rejectsReplyMode, replyModeOf } from '../world/client/commands/replyMode.ts';

const CONFIRMATION = /^([ps]?)(un)?subscribe$/;
const MESSAGE = /^([ps]?)message$/;

/** Decides whether the reply to a command, or a Pub/Sub message on a channel, reaches the application. */
type ReplyFilter = (about: SentCommand | Bytes, reply: Reply) => boolean;

export class AppConnectionTraffic {
  /** Whether the connection leads to a data node rather than a sentinel. */
  readonly isData: boolean;
  /** The name of the data node at the other end, or null if it is unknown. */
  server: string | null = null;
  /** The name of the proxy that relays the connection, or null if it is direct. */
  proxy: string | null = null;
  /** When the connection attempt began, or null once the connection is open. */
  connectingSince: number | null = null;
  openedAt = 0;
  /** Whether the application can still be waiting for replies. False once its process has exited. */
  isAwaited = true;
  lostAt: number | null = null;
  /**
   * When the connection stopped working: the time from which the server could have run its first command that got no
   * reply, or else the time at which it broke. Null if it has not failed.
   */
  failedAt: number | null = null;
  /** The last two distinct times at which the connection carried a new command of the application. */
  usedAt: readonly [last: number, before: number] = [0, 0];
  /** The connection's subscriptions at a data node, keyed by kind and channel. */
  readonly subscriptions: Map<string, Subscription> = new Map();
  private readonly traffic: AppTraffic;
  private readonly requests = new RequestDecoder();
  private readonly replies = new ReplyDecoder();
  /**
   * The commands without a reply, by request number from 1. They outlive the connection, because a server may execute
   * them late.
   */
  private readonly unanswered = new Map<number, SentCommand>();
  private sent = 0;
  private answered = 0;
  /** The request number of the last blocking command. */
  private lastBlocking = 0;
  /** The commands since MULTI; null outside a transaction. */
  private queued: SentCommand[] | null = null;
  /** The number of (un)subscribe confirmations that the oldest command still expects, or 0 before the first arrives. */
  private confirmationsDue = 0;
  private isLeft = false;
  private replyMode = new ReplyMode();
  /**
   * Whether replies can still be paired with commands. False once the connection ends, or carries MONITOR output, a
   * subscription to a sentinel, or data that is not RESP.
   */
  private isPaired = true;
  /** Whether the pairing was given up while the connection was open, so that its later replies are unknown. */
  isOpaque = false;

  constructor(traffic: AppTraffic, isData: boolean) {
    this.traffic = traffic;
    this.isData = isData;
    this.requests.isAuthenticated = true;
  }

  opened(connection: Connection): void {
    this.traffic.opened(connection, this);
    this.connectingSince = null;
  }

  /** Returns the request with this number, or null if it already has a reply. */
  request(number: number): SentCommand | null {
    return this.unanswered.get(number) ?? null;
  }

  /** Returns the application's commands that still await a reply, excluding its client library's housekeeping. */
  pending(): readonly SentCommand[] {
    return this.isPaired && this.isAwaited
      ? [...this.unanswered.values()].filter(({ text, isOver, isSilent }) => text !== '' && !isOver && !isSilent)
      : [];
  }

  /** Returns up to `count` commands whose replies come next, including housekeeping. */
  awaited(count: number): readonly SentCommand[] {
    const commands: SentCommand[] = [];
    const last = this.isPaired && this.isAwaited ? this.sent : 0;
    for (let number = this.answered + 1; number <= last && commands.length < count; number++) {
      const sent = this.unanswered.get(number) as SentCommand;
      if (!sent.isSilent) commands.push(sent);
    }
    return commands;
  }

  /** Whether the connection is open to a data node, and the application has not finished with it. */
  get isInUse(): boolean {
    return this.isData && this.connectingSince === null && !this.isLeft;
  }

  get isOpen(): boolean {
    return this.isInUse && this.isPaired && this.isAwaited;
  }

  /** The commands of the open transaction. */
  get transaction(): readonly SentCommand[] {
    return this.queued ?? [];
  }

  /** Whether the commands ahead of `sent` have their replies. */
  isNext(sent: SentCommand): boolean {
    return (this.nextAnswered() ?? sent) === sent;
  }

  /**
   * Calls `onCommand` for each command that the chunk completes, with the offset at which its part begins. If that
   * returns false, the rest of the chunk is not sent.
   */
  wrote(chunk: Bytes, onCommand?: (sent: SentCommand, start: number) => boolean): void {
    this.read(() => {
      this.requests.push(chunk);
      for (let argv = this.requests.next(); argv !== null; argv = this.requests.next()) {
        const name = nameOf(argv);
        const { queued } = this;
        const isQueued = name === 'multi' || (queued !== null && name !== 'exec' && name !== 'reset');
        const sent = this.traffic.sent(argv, this, isQueued ? 'queued' : name === 'exec' ? (queued ?? []) : []);
        sent.isSilent = this.replyMode.silences(name, argv, isQueued);
        if (this.lastBlocking > this.answered) sent.turnAt = Infinity;
        this.unanswered.set(++this.sent, sent);
        if (sent.isBlocking) this.lastBlocking = this.sent;
        if (name === 'quit') this.left();
        // Inside a transaction, MULTI and WATCH are rejected.
        if (name === 'exec' || name === 'discard' || name === 'reset') this.queued = null;
        else if (name === 'multi') this.queued ??= [];
        else if (name !== 'watch') queued?.push(sent);
        // CLIENT REPLY in a transaction leaves out elements of the reply to EXEC.
        const isMangled = name === 'exec' && queued?.some((one) => replyModeOf(one.argv) !== null) === true;
        if (isMangled || name === 'monitor' || (!this.isData && CONFIRMATION.test(name))) this.stopPairing();
        const start = Math.max(0, chunk.length - this.requests.buffered - this.requests.frameLength);
        if (onCommand?.(sent, start) === false) return;
      }
    });
  }

  /** Returns the part of the chunk before the first frame that `passes` refuses. */
  received(chunk: Bytes, passes: ReplyFilter = () => true): Bytes {
    let passed = chunk;
    this.read(() => {
      this.replies.push(chunk);
      for (let start = 0, reply = this.replies.next(); reply !== undefined; reply = this.replies.next()) {
        if (!this.take(reply, passes)) return void (passed = chunk.slice(0, start) as Bytes);
        start = chunk.length - this.replies.buffered;
      }
    });
    return passed;
  }

  /** Records that the application has finished with the connection, by sending QUIT or shutting down its side. */
  left(): void {
    this.isLeft = true;
  }

  /** Called when the connection ends. `isLost` is set if the server or the network ended it, not the application. */
  ended(isLost: boolean): void {
    const isBroken = isLost && !this.isLeft;
    if (this.connectingSince !== null) this.traffic.health.unopened(this, isLost);
    const wasOpen = this.connectingSince === null;
    if (this.isPaired) this.lostAt = this.nextAnswered()?.sentAt ?? null;
    for (const sent of this.unanswered.values()) {
      if (sent.isOver) continue;
      if (sent.isSilent) this.traffic.passed(sent);
      else this.traffic.lost(sent, this, isBroken);
    }
    for (const subscription of this.subscriptions.values()) this.traffic.disconnected(subscription, isBroken);
    this.subscriptions.clear();
    if (isBroken && wasOpen && this.isPaired && this.isData) this.traffic.health.broke(this);
    this.isPaired = false;
  }

  /**
   * Called after a blocking command's reply. Records that the server can now start on the commands pipelined behind it,
   * up to and including the next blocking one.
   */
  private unblock(): void {
    for (const sent of this.unanswered.values()) {
      this.traffic.unblocked(sent);
      if (sent.isBlocking) return;
    }
  }

  private stopPairing(): void {
    [this.isPaired, this.isOpaque] = [false, true];
  }

  /** Returns the command that gets the next reply. */
  private nextAnswered(): SentCommand | undefined {
    let number = this.answered + 1;
    while (this.unanswered.get(number)?.isSilent === true) number++;
    return this.unanswered.get(number);
  }

  /** If `reply` rejects the CLIENT REPLY that is next, the commands after that get their replies after all. */
  private undoReplyMode(reply: Reply): void {
    const first = this.unanswered.get(this.answered + 1);
    if (first?.isSilent !== true || !rejectsReplyMode(first.argv, reply)) return;
    this.replyMode = new ReplyMode();
    for (const sent of this.unanswered.values())
      sent.isSilent = sent !== first && this.replyMode.silences(sent.name, sent.argv, sent.transaction === 'queued');
  }

  /** Removes the commands up to `sent`, whose reply has come. Those before it get none. */
  private removeUpTo(sent: SentCommand): void {
    while (this.answered < this.sent) {
      const one = this.unanswered.get(++this.answered) as SentCommand;
      this.unanswered.delete(this.answered);
      if (one.isBlocking) this.unblock();
      if (one === sent) return;
      this.traffic.passed(one);
    }
  }

  /** Handles one frame, unless `passes` refuses it. Returns whether it has passed. */
  private take(reply: Reply, passes: ReplyFilter): boolean {
    this.undoReplyMode(reply);
    const sent = this.nextAnswered();
    const isPush = reply instanceof PushReply;
    const mayBePubSub = isPush || this.subscriptions.size > 0 || CONFIRMATION.test(sent?.name ?? '');
    const [frame, first, second, third] = (
      isPush ? reply.items : mayBePubSub ? itemsOf(reply) : []
    ) as readonly Bytes[];
    const word = typeof frame === 'string' ? frame : '';
    const [message, kind] = MESSAGE.exec(word) ?? [];
    if (message !== undefined) {
      const subscription = this.subscriptions.get(`${kind} ${first}`);
      const [channel, payload] = (kind === 'p' ? [second, third] : [first, second]) as [Bytes, Bytes];
      if (!passes(channel, reply)) return false;
      if (subscription !== undefined) this.traffic.delivered(subscription, channel, payload, this);
      return true;
    }
    const isConfirmation = CONFIRMATION.test(word);
    // Of several confirmations for one command, the first counts as its reply.
    const beginsReply = isConfirmation ? sent?.name === word && this.confirmationsDue === 0 : !isPush;
    if (sent !== undefined && beginsReply && !passes(sent, reply)) return false;
    const endsReply = isConfirmation ? this.confirm(word, first as Bytes, sent) : !isPush;
    if (sent === undefined || !endsReply) return true;
    this.removeUpTo(sent);
    if (sent.name === 'reset' && !(reply instanceof ErrorReply)) {
      for (const subscription of this.subscriptions.values()) this.traffic.unsubscribed(subscription, true);
      this.subscriptions.clear();
    }
    this.traffic.came(sent, reply, this);
    return true;
  }

  /** Handles the confirmation of a subscription or its end. Returns whether it completes the reply to `sent`. */
  private confirm(confirmed: string, first: Bytes, sent: SentCommand | undefined): boolean {
    const [, kind = '', isEnd] = CONFIRMATION.exec(confirmed) ?? [];
    const isAsked = sent?.name === confirmed;
    if (isAsked && this.confirmationsDue === 0) {
      const present = [...this.subscriptions.values()].filter((subscription) => subscription.kind === kind).length;
      this.confirmationsDue = Math.max(1, sent.argv.length > 1 ? sent.argv.length - 1 : present);
    }
    const key = `${kind} ${first}`;
    const known = this.subscriptions.get(key);
    if (isEnd === undefined) this.subscriptions.set(key, known ?? this.traffic.subscribed(kind, first, this));
    else if (known !== undefined && this.subscriptions.delete(key)) this.traffic.unsubscribed(known, isAsked);
    return isAsked && --this.confirmationsDue === 0;
  }

  private read(decode: () => void): void {
    if (!this.isPaired || !this.traffic.isTracking) return;
    try {
      decode();
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      // The traffic is not RESP, so stop interpreting this connection.
      this.stopPairing();
      this.unanswered.clear();
    }
  }
}
