/**
 * What one process of an application did with Redis, as its connections show it: which commands were answered, and how;
 * for how long none was; what had no answer when its connection ended; and what was then sent once more, although it
 * may have been executed.
 *
 * What a node executes of it as a write becomes an operation of the history, so the ledger follows it whatever it
 * writes: nodes note the connection and the number of the request.
 *
 * Always holds: commands by which a client library introduces itself or looks around are not counted.
 */
import {
  type Bytes,
  type CauseId,
  type Connection,
  ErrorReply,
  PushReply,
  type Reply,
  ReplyDecoder,
  RequestDecoder,
  SENTINEL_EVENT,
  bytes,
  lower,
  micros,
} from '../../engine/index.ts';
import { ErrorCounts } from '../client/errorCounts.ts';
import type { History, Operation, Requests } from '../client/history.ts';
import { Outage } from '../client/probe.ts';
import type { AppTrafficReport } from '../report.ts';
import { isListening, isOfLibrary, isWaiting } from './appCommands.ts';
import type { JobCommand, Jobs } from './jobs.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

/** Commands are remembered up to this length and number; of others nobody can say that they were sent again. */
const TEXT_LENGTH_MAX = 1000;
const TEXTS_MAX = 100_000;
/** Whoever waited longer was not served meanwhile, even if an answer came in the end. As long as probes wait. */
const LATE_MICROS = 1_000_000;

/** Client libraries subscribe to it at sentinels. */
const SWITCH_CHANNEL = bytes(SENTINEL_EVENT.switchPrimary);

const REDIRECTION = /^(?:MOVED|ASK) \d/;

interface Sent extends JobCommand {
  readonly atMicros: number;
  /** The whole command; '' for housekeeping. */
  readonly text: string;
  /** The unanswered command that this one is, sent once more. */
  readonly repeats: Sent | null;
  /** Made when a node has executed it as a write. */
  operation: Operation | null;
  /** It was answered, or its connection has ended. */
  isOver: boolean;
}

/** The process that it belongs to, and the run. */
export interface AppPlace {
  readonly name: string;
  readonly history: History;
  readonly jobs: Jobs;
  now(): number;
  cause(): CauseId;
}

/** When an application was served. Times are virtual ms; null: never. */
export interface AppActivity {
  readonly outage: Outage;
  /** Of its own commands that succeeded; those of its client library do not count. */
  readonly firstServedMs: number | null;
  readonly lastServedMs: number | null;
  /** When a command last failed, or a connection broke. */
  readonly lastFailedMs: number | null;
  /** When it sent the oldest command that is still unanswered and does not block by design. */
  readonly waitingSinceMs: number | null;
  /** It has subscribed to something, or waits in a blocking command. */
  readonly isListening: boolean;
}

export class AppTraffic implements Requests {
  private readonly place: AppPlace;
  private readonly outage = new Outage();
  private readonly errors = new ErrorCounts();
  /** By the local port. */
  private readonly connections = new Map<number, AppConnectionTraffic>();
  /** Commands that repeat an unanswered one. */
  private readonly again: Sent[] = [];
  /** Unanswered commands of connections that have ended, by their texts. */
  private readonly left = new Map<string, Sent>();
  /**
   * Commands that were sent, and whether the application itself repeats them: such a one says nothing when it comes
   * again.
   */
  private readonly known = new Map<string, boolean>();
  /** No command has failed, but a connection broke, and there is no other yet. */
  private isBroken = false;
  private isOfCluster = false;
  /** When the last good answer came. */
  private workedAt = 0;
  private firstServedAt: number | null = null;
  private lastServedAt: number | null = null;
  private lastFailedAt: number | null = null;
  private hasSubscribed = false;
  private commands = 0;
  private writes = 0;
  private answered = 0;
  private unanswered = 0;

  constructor(place: AppPlace) {
    this.place = place;
  }

  /** `isData`: it leads to a data node, not to a sentinel. */
  open(isData = true): AppConnectionTraffic {
    return new AppConnectionTraffic(this, isData);
  }

  /** The connection has this port on the machine at `address`. */
  opened(address: Bytes, port: number, connection: AppConnectionTraffic): void {
    this.place.history.requests.set(address, this);
    this.connections.set(port, connection);
  }

  executed(port: number, request: number, argv: readonly Bytes[], cause: CauseId): Operation | null {
    const sent = this.connections.get(port)?.request(request) ?? null;
    if (sent === null || sent.text === '') return null;
    const { name, history, jobs, now } = this.place;
    const known = sent.operation;
    const operation =
      known ??
      history.invokeCommand(
        name,
        keyOf(argv),
        `${++this.writes}: ${describe(sent.name, argv)}`,
        micros(sent.atMicros),
        cause,
      );
    jobs.executed(name, sent, argv, operation);
    if (known !== null) return operation;
    sent.operation = operation;
    // A server that stood still executes what its kernel kept, and nobody waits for the answer any more.
    if (sent.isOver) {
      history.complete(operation, 'unknown', micros(now()), cause);
      jobs.lost(name, operation);
    }
    return operation;
  }

  /** Commands that were sent once more and had been executed before, so both are in the data. */
  executedTwice(survives: (operation: Operation) => boolean): number {
    return this.again.filter(
      ({ operation, repeats }) =>
        operation !== null &&
        survives(operation) &&
        repeats !== null &&
        repeats.operation !== null &&
        survives(repeats.operation),
    ).length;
  }

  report(): AppTrafficReport {
    return {
      commands: this.commands,
      answered: this.answered,
      errors: this.errors.report(),
      unanswered: this.unanswered,
      sentAgain: this.again.length,
      outageMs: Math.floor(this.outage.totalMicros(this.place.now()) / MICROS_PER_MS),
    };
  }

  activity(): AppActivity {
    const inMs = (time: number | null): number | null => (time === null ? null : time / MICROS_PER_MS);
    const pending = [...this.connections.values()].flatMap((connection) => connection.pending());
    const oldest = pending.reduce(
      (since, { name, atMicros }) => (isWaiting(name) ? since : Math.min(since, atMicros)),
      Infinity,
    );
    return {
      outage: this.outage,
      firstServedMs: inMs(this.firstServedAt),
      lastServedMs: inMs(this.lastServedAt),
      lastFailedMs: inMs(this.lastFailedAt),
      waitingSinceMs: oldest === Infinity ? null : inMs(oldest),
      isListening: this.hasSubscribed || pending.some(({ name }) => isWaiting(name)),
    };
  }

  sent(argv: readonly Bytes[]): Sent {
    const name = (argv[0] ?? '').toLowerCase();
    const atMicros = this.place.now();
    if (isListening(name) && !argv.includes(SWITCH_CHANNEL)) this.hasSubscribed = true;
    if (isOfLibrary(name))
      return { atMicros, name, argv, text: '', repeats: null, isRepeat: false, operation: null, isOver: false };
    const text = argv.join(' ');
    this.commands++;
    const isRepeated = this.known.get(text);
    const repeats = isRepeated === true ? null : (this.left.get(text) ?? null);
    const sent: Sent = {
      atMicros,
      name,
      argv,
      text,
      repeats,
      isRepeat: repeats !== null,
      operation: null,
      isOver: false,
    };
    this.place.jobs.sent(this.place.name, sent);
    this.left.delete(text);
    if (repeats !== null) this.again.push(sent);
    else if (isRepeated === false) this.known.set(text, true);
    else if (isRepeated === undefined && text.length <= TEXT_LENGTH_MAX && this.known.size < TEXTS_MAX)
      this.known.set(text, false);
    return sent;
  }

  came(sent: Sent, reply: Reply, isData: boolean): void {
    const { atMicros, text, name } = sent;
    const { name: by, now, jobs } = this.place;
    const error = reply instanceof ErrorReply ? reply.text : null;
    this.over(sent, error === null ? 'ok' : 'failed');
    if (text === '') {
      // In a cluster any node answers, whoever has the slots that the application wants.
      if (name === 'cluster') this.isOfCluster = true;
      // Elsewhere a library that has found a data node again would serve the application, even if that wants nothing
      // now.
      if (this.isBroken && isData && error === null && !this.isOfCluster) this.works(now());
      return;
    }
    if (error !== null && REDIRECTION.test(error)) {
      // The library asks the right node then, and that is the same command.
      this.commands--;
      if (this.known.get(text) === false) this.known.delete(text);
      jobs.redirected(sent);
      return;
    }
    this.answered++;
    if (error === null) {
      if (!isWaiting(name) && now() - atMicros > LATE_MICROS && atMicros >= this.workedAt) this.outage.failed(atMicros);
      this.works(atMicros);
      this.lastServedAt = now();
      this.firstServedAt ??= now();
      jobs.answered(by, sent, reply, sent.operation);
      return;
    }
    this.errors.add(error);
    if (!isWaiting(name)) this.fails(atMicros);
  }

  lost(sent: Sent): void {
    const { atMicros, text, name, operation } = sent;
    this.over(sent, 'unknown');
    if (operation !== null) this.place.jobs.lost(this.place.name, operation);
    if (text === '') return;
    this.unanswered++;
    if (this.known.get(text) === false) this.left.set(text, sent);
    if (!isWaiting(name)) this.fails(atMicros);
  }

  /** A connection to a data node broke: what the application wants from now on has to wait. */
  broke(): void {
    this.isBroken = true;
    this.fails(this.place.now());
  }

  private fails(sinceMicros: number): void {
    this.lastFailedAt = this.place.now();
    this.outage.failed(sinceMicros);
  }

  private works(sinceMicros: number): void {
    this.isBroken = false;
    this.workedAt = this.place.now();
    this.outage.succeeded(sinceMicros, this.place.now());
  }

  private over(sent: Sent, outcome: 'ok' | 'failed' | 'unknown'): void {
    const { history, now, cause } = this.place;
    sent.isOver = true;
    if (sent.operation !== null) history.complete(sent.operation, outcome, micros(now()), cause());
  }
}

/** Of most write commands it is the first argument. */
const keyOf = (argv: readonly Bytes[]): Bytes =>
  (KEY_IS_SECOND.has(lower(argv[0] as Bytes)) ? argv[2] : argv[1]) ?? (argv[0] as Bytes);

const KEY_IS_SECOND: ReadonlySet<string> = new Set(['bitop', 'xgroup']);

/** A script and a transaction are told by the first thing that they wrote. */
const describe = (name: string, argv: readonly Bytes[]): string => {
  const [written = '', ...rest] = argv;
  const text = [written.toLowerCase(), ...rest].join(' ').replaceAll(/[^\x20-\x7e]+/g, '.');
  return written.toLowerCase() === name ? text : `${name}: ${text}`;
};

/** One connection of it. What is not RESP is left alone. */
export class AppConnectionTraffic {
  private readonly traffic: AppTraffic;
  private readonly isData: boolean;
  private readonly requests = new RequestDecoder();
  private readonly replies = new ReplyDecoder();
  /**
   * Those that were not answered, by their numbers, from 1. They outlive the connection: a server may execute them
   * late.
   */
  private readonly unanswered = new Map<number, Sent>();
  private sent = 0;
  private answered = 0;
  private isLeft = false;
  /** False once it carries something else than commands and their answers. */
  private isPaired = true;

  constructor(traffic: AppTraffic, isData: boolean) {
    this.traffic = traffic;
    this.isData = isData;
    this.requests.isAuthenticated = true;
  }

  opened({ localAddress, localPort }: Connection): void {
    this.traffic.opened(localAddress, localPort, this);
  }

  /** The request with this number, unless it was answered. */
  request(number: number): Sent | null {
    return this.unanswered.get(number) ?? null;
  }

  /** The application's own commands that still wait for a reply. */
  pending(): readonly Sent[] {
    return this.isPaired ? [...this.unanswered.values()].filter(({ text, isOver }) => text !== '' && !isOver) : [];
  }

  wrote(chunk: Bytes): void {
    this.read(() => {
      this.requests.push(chunk);
      for (let argv = this.requests.next(); argv !== null; argv = this.requests.next()) {
        const sent = this.traffic.sent(argv);
        this.unanswered.set(++this.sent, sent);
        if (isListening(sent.name)) this.isPaired = false;
      }
    });
  }

  received(chunk: Bytes): void {
    this.read(() => {
      this.replies.push(chunk);
      for (let reply = this.replies.next(); reply !== undefined; reply = this.replies.next()) {
        const sent = reply instanceof PushReply ? undefined : this.unanswered.get(this.answered + 1);
        if (sent === undefined) continue;
        this.unanswered.delete(++this.answered);
        this.traffic.came(sent, reply, this.isData);
      }
    });
  }

  /** The application has said that it is done with it. */
  left(): void {
    this.isLeft = true;
  }

  /** `isLost`: it was not the application that ended it. */
  ended(isLost: boolean): void {
    for (const sent of this.unanswered.values()) if (!sent.isOver) this.traffic.lost(sent);
    if (isLost && !this.isLeft && this.isPaired && this.isData) this.traffic.broke();
    this.isPaired = false;
  }

  private read(decode: () => void): void {
    if (!this.isPaired) return;
    try {
      decode();
    } catch {
      // Another protocol: nothing is known of it.
      this.isPaired = false;
      this.unanswered.clear();
    }
  }
}
