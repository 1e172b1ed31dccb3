/**
 * A cluster client. It sends each request to the owner of its key's slot, using a slot map fetched from any node. It
 * follows MOVED and ASK, and retries after temporary errors. A request that was sent but got no reply is never resent.
 *
 *   idle --open--> asking --slot map received--> open --close--> idle
 *   asking --no node has a slot map--> waiting --CLUSTER_RETRY_MS--> asking
 *
 *   request: waiting --connected--> sent --reply--> over
 *            sent --connection lost--> over, without a reply
 *            sent --MOVED, ASK--> waiting (immediately)
 *            sent --TRYAGAIN, CLUSTERDOWN, LOADING--> waiting (later)
 *            waiting --connection refused or lost--> waiting
 *            waiting --CLUSTER_TRIES_MAX--> over, with the last error
 *
 * Invariant: a request ends once; a request that ends with an error was not executed.
 * Source: Redis Cluster specification, "MOVED Redirection", "ASK redirection". The limits are the defaults of ioredis.
 */
import {
  type Bytes,
  ErrorReply,
  type Host,
  type Reply,
  type Timer,
  bytes,
  keySlot,
  mark,
  ms,
} from '../../../../engine/index.ts';
import { authGreetings } from '../greetings.ts';
import { type Greeting, RedisClient, type ReplyCallback, type ServerName, parseServerName } from '../redisClient.ts';
import type { Sender, ServerClient, ServerClientEvents } from '../serverClient.ts';
import { SlotMap, formatServerName } from './slotMap.ts';

/**
 * The maximum number of attempts for one request. An attempt also counts if the request could not be sent, because no
 * node is known for its slot.
 */
export const CLUSTER_TRIES_MAX = 16;
/** The delay before a request is retried after a temporary error, and before the slot map is fetched again. */
export const CLUSTER_RETRY_MS = 100;

const ASKING: Bytes = bytes('ASKING');
/** The error of a request that was never sent. */
const UNSENT: ErrorReply = new ErrorReply(bytes('CLUSTERDOWN no node for this slot could be reached'));
/** The prefixes of temporary errors, after which a request is retried. */
const TEMPORARY_ERRORS: readonly string[] = ['CLUSTERDOWN ', 'TRYAGAIN ', 'LOADING '];

interface Request {
  readonly argv: readonly Bytes[];
  readonly slot: number;
  /** The request's current number of consecutive MOVED and ASK replies. `hopsMost` is the maximum so far. */
  hops: number;
  hopsMost: number;
  readonly answer: ReplyCallback;
  tries: number;
  /** The last error that the request got. */
  refused: ErrorReply;
  /** The node whose reply the request is waiting for, or null if the request is not in flight. */
  sentTo: NodeLink | null;
  isOver: boolean;
  /** Whether the request's last attempt got a non-error reply. */
  isServed: boolean;
  transmissions: number;
  /** A follow-up command, such as WAIT, that must be sent directly after this request, to the same node. */
  behind: { readonly argv: readonly Bytes[]; readonly answer: ReplyCallback } | null;
}

/** The connection to one node, and the requests that wait for it to open. */
interface NodeLink {
  readonly server: ServerName;
  readonly client: RedisClient;
  waiting: { readonly request: Request; readonly isAsking: boolean }[];
}

const newRequest = (argv: readonly Bytes[], slot: number, answer: ReplyCallback): Request => ({
  argv,
  slot,
  answer,
  tries: 0,
  hops: 0,
  hopsMost: 0,
  refused: UNSENT,
  sentTo: null,
  isOver: false,
  isServed: false,
  transmissions: 0,
  behind: null,
});

type State = { readonly kind: 'idle' | 'asking' | 'open' } | { readonly kind: 'waiting'; readonly timer: Timer };

export class ClusterClient implements ServerClient {
  private readonly host: Host;
  private readonly connectTimeoutMs: number;
  private readonly events: ServerClientEvents;
  private readonly greetings: readonly Greeting[];
  private readonly map: SlotMap;
  private readonly links: NodeLink[] = [];
  private readonly requests: Set<Request> = new Set();
  private last: Request | null = null;
  /** The node that sent the last reply. After ASK, it differs from the owner in the slot map. */
  private answering: NodeLink | null = null;
  private state: State = { kind: 'idle' };
  /** Whether the slot map was refreshed within the last `CLUSTER_RETRY_MS`. */
  private isFresh = false;

  constructor(
    host: Host,
    nodes: readonly string[],
    password: string | undefined,
    connectTimeoutMs: number,
    events: ServerClientEvents,
  ) {
    this.host = host;
    this.connectTimeoutMs = connectTimeoutMs;
    this.events = events;
    this.greetings = authGreetings(password);
    this.map = new SlotMap(host, nodes, password);
  }

  get isOpen(): boolean {
    return this.state.kind === 'open';
  }

  /** Always null, because a cluster client has no single remote server. */
  get remote(): null {
    return null;
  }

  /** The `address:port` of the node that sent the last reply. */
  get answeredBy(): Bytes | null {
    return this.answering === null ? null : formatServerName(this.answering.server);
  }

  open(): void {
    if (this.state.kind === 'idle') this.begin();
  }

  /** Sends a command to the owner of its key, which is its first argument. Without one, it goes to slot 0. */
  send(argv: readonly Bytes[], answer: ReplyCallback): void {
    const request = newRequest(argv, keySlot(argv[1] ?? bytes('')), answer);
    this.last = request;
    this.requests.add(request);
    this.dispatch(request);
  }

  /**
   * Sends a command, such as WAIT, directly after the last request. If that request is redirected or retried, the
   * command is sent again behind it. `answer` receives only this command's reply.
   */
  sendBehind(argv: readonly Bytes[], answer: ReplyCallback): void {
    const { last } = this;
    if (last === null || last.isOver) {
      answer(undefined);
      return;
    }
    last.behind = { argv, answer };
    if (last.sentTo !== null) this.transmitBehind(last.sentTo, last);
  }

  pinned(key: Bytes): Sender | null {
    const slot = keySlot(key);
    const owner = this.map.owner(slot);
    const link = owner === null ? null : this.linkTo(owner);
    if (owner === null || link === null || !link.client.isOpen) {
      if (owner === null) this.renewMap();
      else link?.client.open(owner);
      return null;
    }
    return { send: (argv, answer) => this.sendPinned(link, slot, argv, answer) };
  }

  close(reason: string, key?: Bytes): void {
    if (key !== undefined) {
      this.giveUp(reason, keySlot(key));
      return;
    }
    if (this.state.kind === 'waiting') this.host.clearTimer(this.state.timer);
    this.state = { kind: 'idle' };
    this.map.cancel();
    for (const request of [...this.requests]) if (request.sentTo === null) this.finish(request, request.refused);
    for (const link of [...this.links]) link.client.close(reason);
    this.events.lost?.(reason);
  }

  end(reason: string): void {
    this.close(reason);
  }

  private begin(): void {
    this.state = { kind: 'asking' };
    this.map.refresh((isKnown) => {
      if (isKnown) {
        this.state = { kind: 'open' };
        this.events.opened?.();
        return;
      }
      this.state = { kind: 'waiting', timer: this.host.setTimer(ms(CLUSTER_RETRY_MS), () => this.begin()) };
      this.events.lost?.('no node knows the slots');
    });
  }

  /** Fails the pending requests for a slot. Requests already sent are failed by closing their connection. */
  private giveUp(reason: string, slot: number): void {
    for (const request of [...this.requests]) {
      if (request.isOver || request.slot !== slot) continue;
      if (request.sentTo === null) this.finish(request, request.refused);
      else request.sentTo.client.close(reason);
    }
    this.renewMap();
  }

  private renewMap(): void {
    if (this.state.kind !== 'open' || this.isFresh || this.map.isRefreshing) return;
    this.map.refresh(() => {
      this.isFresh = true;
      this.host.setTimer(ms(CLUSTER_RETRY_MS), () => {
        this.isFresh = false;
      });
    });
  }

  private dispatch(request: Request): void {
    const owner = this.map.owner(request.slot);
    if (owner === null) this.tryLater(request);
    else this.sendTo(owner, request, false);
  }

  private tryLater(request: Request): void {
    this.renewMap();
    request.hops = 0;
    if (!this.countAttempt(request)) return;
    this.host.setTimer(ms(CLUSTER_RETRY_MS), () => {
      if (!request.isOver) this.dispatch(request);
    });
  }

  /** Counts an attempt. If the limit is reached or the client is closed, fails the request and returns false. */
  private countAttempt(request: Request): boolean {
    if (request.isOver) return false;
    if (++request.tries < CLUSTER_TRIES_MAX && this.state.kind === 'open') return true;
    this.finish(request, request.refused);
    return false;
  }

  private sendTo(server: ServerName, request: Request, isAsking: boolean): void {
    const link = this.linkTo(server);
    if (link.client.isOpen) this.transmit(link, request, isAsking);
    else {
      link.waiting.push({ request, isAsking });
      link.client.open(server);
    }
  }

  private linkTo(server: ServerName): NodeLink {
    const known = this.links.find(({ server: { host, port } }) => host === server.host && port === server.port);
    if (known !== undefined) return known;
    const link: NodeLink = {
      server,
      waiting: [],
      client: new RedisClient(
        this.host,
        this.connectTimeoutMs,
        {
          opened: () => {
            const { waiting } = link;
            link.waiting = [];
            for (const { request, isAsking } of waiting) if (!request.isOver) this.transmit(link, request, isAsking);
          },
          lost: () => this.lost(link),
        },
        this.greetings,
      ),
    };
    this.links.push(link);
    return link;
  }

  private transmit(link: NodeLink, request: Request, isAsking: boolean): void {
    request.sentTo = link;
    if (isAsking) link.client.send([ASKING], () => {});
    request.transmissions++;
    link.client.send(request.argv, (reply) => this.answered(request, reply));
    this.transmitBehind(link, request);
  }

  private sendPinned(link: NodeLink, slot: number, argv: readonly Bytes[], answer: ReplyCallback): void {
    const request = newRequest(argv, slot, answer);
    request.sentTo = link;
    this.requests.add(request);
    link.client.send(argv, (reply) => {
      request.sentTo = null;
      if (reply instanceof ErrorReply) this.learn(request, reply);
      this.finish(request, reply);
    });
  }

  /** Updates the slot map after MOVED or CLUSTERDOWN. These errors mean that the map's entry for the slot is stale. */
  private learn({ slot }: Request, { text }: ErrorReply): void {
    const [word, , endpoint] = text.split(' ');
    const server = word === 'MOVED' ? parseServerName(endpoint ?? '') : null;
    if (server !== null && server.host !== '' && Number.isSafeInteger(server.port)) this.map.moved(slot, server);
    if (word === 'MOVED' || word === 'CLUSTERDOWN') this.renewMap();
  }

  private transmitBehind(link: NodeLink, request: Request): void {
    const { behind, transmissions } = request;
    if (behind === null) return;
    link.client.send(behind.argv, (reply) => {
      if (request.isServed && request.transmissions === transmissions) behind.answer(reply);
    });
  }

  private lost(link: NodeLink): void {
    const { waiting } = link;
    link.waiting = [];
    this.renewMap();
    for (const { request } of waiting) this.tryLater(request);
  }

  private answered(request: Request, reply: Reply | undefined): void {
    this.answering = request.sentTo;
    request.sentTo = null;
    if (!(reply instanceof ErrorReply)) {
      request.isServed = reply !== undefined;
      this.finish(request, reply);
      return;
    }
    request.refused = reply;
    const [word, , endpoint] = reply.text.split(' ');
    if (word === 'MOVED' || word === 'ASK') this.redirected(request, word === 'ASK', endpoint ?? '');
    else if (TEMPORARY_ERRORS.some((beginning) => reply.text.startsWith(beginning))) this.tryLater(request);
    else this.finish(request, reply);
  }

  private redirected(request: Request, isAsking: boolean, endpoint: string): void {
    const server = parseServerName(endpoint);
    if (server.host === '' || !Number.isSafeInteger(server.port)) {
      this.finish(request, request.refused);
      return;
    }
    mark(this.host, isAsking ? 'askFollowed' : 'movedFollowed');
    request.hopsMost = Math.max(request.hopsMost, ++request.hops);
    if (!isAsking) {
      this.map.moved(request.slot, server);
      this.renewMap();
    }
    if (this.countAttempt(request)) this.sendTo(server, request, isAsking);
  }

  private finish(request: Request, reply: Reply | undefined): void {
    if (request.isOver) return;
    request.isOver = true;
    this.requests.delete(request);
    if (request.hopsMost > 0) this.host.note({ kind: 'redirect', slot: request.slot, hops: request.hopsMost });
    request.answer(reply);
  }
}
