/** The requests on one connection to a real server, paired with their replies. */
import {
  type Bytes,
  ProtocolError,
  PushReply,
  type Reply,
  ReplyDecoder,
  RequestDecoder,
} from '../../../../engine/index.ts';
import type { ConnectionObserver } from '../kernel/kernelObserver.ts';
import type { ReplicationPosition } from './history.ts';
import { ReplyMode } from '../../../../sim/world/client/commands/replyMode.ts';

/**
 * Commands after whose first reply a connection streams other data, so requests and replies can no longer be paired.
 */
const LAST_PAIRED = /^(?:[ps]?subscribe|p?sync|monitor)$/;

export interface Request {
  /** The command name in lower case. */
  readonly name: string;
  readonly argv: readonly Bytes[];
  /** The request's sequence number on its connection, starting at 1. */
  readonly number: number;
  /**
   * For a write, the server's replication ID and offset just after it read the request. Reset to null if the command
   * was delayed, as by CLIENT PAUSE.
   */
  place: ReplicationPosition | null;
}

export interface RequestListener {
  received(request: Request): void;
  answered(request: Request, reply: Reply): void;
}

export class Requests implements ConnectionObserver {
  private readonly listener: RequestListener;
  private readonly requests = new RequestDecoder();
  private readonly replies = new ReplyDecoder();
  private readonly unanswered: Request[] = [];
  private readonly replyMode = new ReplyMode();
  private isPaired = true;

  constructor(listener: RequestListener) {
    this.listener = listener;
  }

  /** Creates an observer for a connection on which the real server sends the requests. */
  static sent(listener: RequestListener): ConnectionObserver {
    const requests = new Requests(listener);
    return { read: (chunk) => requests.wrote(chunk), wrote: (chunk) => requests.read(chunk) };
  }

  read(chunk: Bytes): void {
    this.decode(() => {
      const { requests } = this;
      requests.push(chunk);
      for (let argv = requests.next(); argv !== null; argv = requests.next()) {
        const request = { name: (argv[0] ?? '').toLowerCase(), argv, number: requests.returned, place: null };
        if (!this.replyMode.silences(request.name, argv, false)) this.unanswered.push(request);
        this.listener.received(request);
      }
    });
  }

  wrote(chunk: Bytes): void {
    this.decode(() => {
      // A primary sends empty lines to a replica that waits for a snapshot.
      if (chunk === '\n' && this.unanswered[0]?.name === 'psync') return;
      this.replies.push(chunk);
      for (let reply; this.isPaired && (reply = this.replies.next()) !== undefined;) {
        const request = reply instanceof PushReply ? undefined : this.unanswered.shift();
        if (request === undefined) continue;
        this.isPaired = !LAST_PAIRED.test(request.name);
        this.listener.answered(request, reply);
      }
    });
  }

  private decode(act: () => void): void {
    try {
      if (this.isPaired) act();
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.isPaired = false;
    }
  }
}
