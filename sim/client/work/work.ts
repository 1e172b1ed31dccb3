/**
 * What each kind of workload must tell the common loop (`workload.ts`): its next operation, and the meaning of answers.
 * Each kind is a class in a file beside this one.
 *
 * Always holds: an errand ends once; it ends as `failed` only if Redis guarantees that nothing was executed.
 */
import { type Bytes, ErrorReply, type Host, type Reply } from '../../../engine/index.ts';
import { mix32 } from '../../../engine/core/hash.ts';
import { micros } from '../../../engine/core/units.ts';
import type { Asked, Call, CallResult } from '../call.ts';
import type { History } from '../history.ts';
import type { ServerClient } from '../serverClient.ts';

/** Records the requests and replies of clients. All clients share the clock `now`. */
export interface Recorder {
  readonly history: History;
  now(): number;
  /** The time from which no more requests are sent. */
  readonly stopAtMicros: number;
  /** The seed for the clients' random choices, combined with each client's name. Default: 0. */
  readonly seed?: number;
}

/** `refused`: it was not executed, and this server will refuse the next one too. */
export type ErrandEnd = 'ok' | 'failed' | 'refused' | 'unknown';

/** One operation, recorded already. */
export interface Errand {
  readonly key: Bytes;
  /** Sends its requests over an open connection; calls `over` once. */
  send(client: ServerClient, over: (end: ErrandEnd) => void): void;
  /** Records the outcome. Also called if nothing was sent. */
  complete(end: ErrandEnd): void;
}

export interface Work {
  /** The next operation for the client's connection with this number; null: nothing to do now. */
  next(process: number): Errand | null;
  /** Leaves out the next operation, so that the later ones stay the same. */
  skip?(): void;
}

/** How errors begin that say: nothing was executed, and this server is the wrong one or cannot serve now. */
const REFUSALS: ReadonlySet<string> = new Set([
  'READONLY',
  'LOADING',
  'CLUSTERDOWN',
  'NOREPLICAS',
  'MISCONF',
  'MOVED',
  'ASK',
  'TRYAGAIN',
  'UNBLOCKED',
  'NOAUTH',
  'OOM',
]);
/** Other errors after which nothing was executed. */
const FAILURES: ReadonlySet<string> = new Set(['ERR', 'EXECABORT', 'WRONGTYPE', 'BUSY', 'NOPERM', 'CROSSSLOT']);

/** The outcome by the answer, if the kind of workload has no rule of its own. */
export const endOfReply = (reply: Reply | undefined): ErrandEnd => {
  if (reply === undefined) return 'unknown';
  if (!(reply instanceof ErrorReply)) return 'ok';
  if (REFUSALS.has(reply.code)) return 'refused';
  return FAILURES.has(reply.code) ? 'failed' : 'unknown';
};

/** What every kind needs: the client's name, its Host, and where to record. */
export interface Worker {
  readonly name: string;
  readonly host: Host;
  readonly recorder: Recorder;
  readonly keys: readonly Bytes[];
}

/** An errand that is one call of the history. */
export abstract class CallErrand implements Errand {
  readonly key: Bytes;
  protected readonly worker: Worker;
  protected readonly call: Call;
  protected result: CallResult = null;

  constructor(worker: Worker, process: number, asked: Asked) {
    const { name, host, recorder } = worker;
    this.worker = worker;
    this.key = asked.key;
    this.call = recorder.history.invokeCall(name, process, asked, micros(recorder.now()), host.cause());
  }

  abstract send(client: ServerClient, over: (end: ErrandEnd) => void): void;

  complete(end: ErrandEnd): void {
    const { recorder, host } = this.worker;
    recorder.history.completeCall(
      this.call,
      end === 'refused' ? 'failed' : end,
      this.result,
      micros(recorder.now()),
      host.cause(),
    );
  }
}

/** A call that is one request; `read` gets the result from an answer without an error. */
export class SimpleErrand extends CallErrand {
  private readonly argv: readonly Bytes[];
  private readonly read: (reply: Reply) => CallResult;

  constructor(
    worker: Worker,
    process: number,
    asked: Asked,
    argv: readonly Bytes[],
    read: (reply: Reply) => CallResult = nothing,
  ) {
    super(worker, process, asked);
    this.argv = argv;
    this.read = read;
  }

  send(client: ServerClient, over: (end: ErrandEnd) => void): void {
    client.send(this.argv, (reply) => {
      const end = endOfReply(reply);
      if (end === 'ok') this.result = this.read(reply as Reply);
      over(end);
    });
  }
}

const nothing = (): null => null;

/** The text of a bulk reply; null: there is none. */
export const bulkOf = (reply: Reply | undefined): Bytes | null => (typeof reply === 'string' ? reply : null);

/** A choice from 0 to `count` - 1 by its name, so that other clients and operations do not change it. */
export const choose = ({ name, recorder }: Worker, ordinal: number, count: number): number => {
  let hash = recorder.seed ?? 0;
  for (let place = 0; place < name.length; place++) hash = mix32(hash ^ name.charCodeAt(place));
  return (mix32(hash + Math.imul(ordinal, 0x9e3779b1)) >>> 0) % count;
};
