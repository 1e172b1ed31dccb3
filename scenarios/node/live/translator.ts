/**
 * Translates between simulated and real server addresses on one client connection. It pairs replies with their
 * requests, and changes only redirections, a sentinel's events, and the replies that contain server addresses.
 *
 * Invariant: keys, values and messages of data nodes pass unchanged, whatever they contain.
 */
import { type Bytes, INSTANCE_WORD, bytes } from '../../../engine/index.ts';
import { requestRewriter } from '../../../sim/applications/requestRewriter.ts';
import { type PortOf, type Translation, translateEvent, translateRedirection, translationOf } from './announcements.ts';
import { FrameScanner, type RespFrame, encodeFrame, parseFrame } from './frames.ts';
import { LOOPBACK } from './realPort.ts';

export interface Addresses {
  readonly portOf: PortOf;
  /** The simulated address behind a real port; null if the port is not one of the deployment's. */
  placeAt(port: number): { readonly host: string; readonly port: number } | null;
}

/** How to handle a pending reply: translate it, expect the named Pub/Sub confirmation, or pass it through (null). */
type Expected = Translation | string | null;

const SUBSCRIPTION = /^[ps]?(?:un)?subscribe$/;
const MESSAGE = /^[ps]?message$/;
/** The commands after which the server streams data that belongs to no request. */
const STREAMING: readonly string[] = ['monitor', 'sync', 'psync'];
/** The index of the host in commands that name a server. The port follows it. */
const HOST_AT: ReadonlyMap<string, number> = new Map([
  ...['replicaof', `${INSTANCE_WORD.replica}of`, 'migrate'].map((name) => [name, 1] as const),
  ['cluster meet', 2],
  ['failover to', 2],
  ['sentinel monitor', 3],
]);
/** Answered requests are dropped from the queue in batches of this size. */
const BATCH = 1024;

export class Translator {
  /** Takes a chunk from the client, and returns the chunks for the server. */
  readonly request: (chunk: Bytes) => readonly Bytes[];
  private readonly addresses: Addresses;
  private readonly isSentinel: boolean;
  private readonly scanner: FrameScanner = new FrameScanner();
  private readonly expected: Expected[] = [];
  private answered = 0;
  /**
   * For each command queued since MULTI, the function that rewrites the addresses in its reply, if any. Null outside a
   * transaction.
   */
  private queued: (Translation | null)[] | null = null;
  private replies: 'on' | 'off' | 'skip' = 'on';
  private isStreaming = false;
  private hasPushes = false;
  /** The subscription counts: channels plus patterns, and shard channels, which the server counts separately. */
  private readonly subscriptions: [number, number] = [0, 0];
  /** The buffered start of a reply that must be parsed whole, or null while a reply is passed through. */
  private held: string | null = null;

  constructor(addresses: Addresses, isSentinel: boolean) {
    this.addresses = addresses;
    this.isSentinel = isSentinel;
    this.request = requestRewriter(
      (argv) => this.requested(argv),
      (text) => text,
    );
  }

  /** Takes a chunk from the server, and returns what to send to the client. */
  reply(chunk: string): string {
    let output = '';
    for (let at = 0; at < chunk.length;) {
      if (this.scanner.isBetweenFrames) {
        if (this.isStreaming && this.answered === this.expected.length) return output + chunk.slice(at);
        this.held = this.needsWhole(chunk.charAt(at)) ? '' : null;
      }
      const end = this.scanner.scan(chunk, at);
      const part = chunk.slice(at, end < 0 ? undefined : end);
      if (this.held === null) output += part;
      else this.held += part;
      if (end < 0) break;
      if (this.held === null) this.answer();
      else output += this.translated(parseFrame(this.held));
      at = end;
    }
    return output;
  }

  private requested(argv: readonly Bytes[]): readonly Bytes[] {
    const [name, second] = [(argv[0] ?? '').toLowerCase(), argv[1] ?? ''];
    this.expect(name, second, argv[2] ?? '');
    const isGroup = name === 'cluster' || name === 'failover' || name === 'sentinel';
    const at = HOST_AT.get(isGroup ? `${name} ${second.toLowerCase()}` : name);
    if (at === undefined || (argv[at] !== LOOPBACK && argv[at] !== 'localhost')) return argv;
    const place = this.addresses.placeAt(Number(argv[at + 1]));
    return place === null ? argv : argv.toSpliced(at, 2, bytes(place.host), bytes(String(place.port)));
  }

  private expect(name: string, second: string, third: string): void {
    const { queued, replies } = this;
    this.isStreaming ||= STREAMING.includes(name);
    if (this.isStreaming) return;
    const mode = name === 'client' && second.toLowerCase() === 'reply' ? third.toLowerCase() : null;
    if (replies === 'skip' || mode === 'on' || name === 'reset') this.replies = 'on';
    if (mode === 'off' || (mode === 'skip' && replies !== 'off')) this.replies = mode;
    const translation = translationOf(name, second);
    const isEnd = name === 'exec' || name === 'discard' || name === 'reset';
    if (isEnd || name === 'multi') this.queued = isEnd ? null : (queued ?? []);
    else queued?.push(translation);
    if (this.replies !== 'on' || (replies === 'skip' && mode !== 'on')) return;
    if (queued === null) this.expected.push(SUBSCRIPTION.test(name) ? name : translation);
    else
      this.expected.push(
        name === 'exec' && queued.some((candidate) => candidate !== null) ? execTranslation(queued) : null,
      );
  }

  private get next(): Expected {
    return this.expected[this.answered] ?? null;
  }

  private get isSubscribed(): boolean {
    return this.subscriptions[0] + this.subscriptions[1] > 0;
  }

  private needsWhole(type: string): boolean {
    return type === '-' || type === '>' || this.next !== null || this.isSubscribed;
  }

  private answer(): void {
    if (this.answered < this.expected.length) this.answered++;
    if (this.answered < BATCH) return;
    this.expected.splice(0, this.answered);
    this.answered = 0;
  }

  private translated(frame: RespFrame): string {
    const { next, addresses } = this;
    const { type, items = [] } = frame;
    const word = items[0]?.text ?? '';
    // A push shows that the connection uses RESP3, where an array is always a reply and never a Pub/Sub message.
    this.hasPushes ||= type === '>';
    const isPubSub = type === '>' || (!this.hasPushes && (this.isSubscribed || typeof next === 'string'));
    if (isPubSub && SUBSCRIPTION.test(word)) {
      this.subscriptions[/^s(?:un)?subscribe$/.test(word) ? 1 : 0] = Number(items[2]?.text);
      if (next === word) this.answer();
    } else if (type === '>' || (isPubSub && MESSAGE.test(word))) {
      if (this.isSentinel) translateEvent(frame, addresses.portOf);
    } else {
      if (type === '-') translateRedirection(frame, addresses.portOf);
      else if (typeof next === 'function') next(frame, addresses.portOf);
      if (type === '+' && frame.text === 'RESET') this.subscriptions.fill(0);
      this.answer();
    }
    return encodeFrame(frame);
  }
}

/** Returns a function that rewrites the server addresses in an EXEC reply, using each queued command's own function. */
const execTranslation =
  (translations: readonly (Translation | null)[]): Translation =>
  ({ items = [] }, portOf) => {
    for (const [index, item] of items.entries()) translations[index]?.(item, portOf);
  };
