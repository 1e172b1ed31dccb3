/**
 * The client that acts as a human operator: it sends one command of a scenario's plan to one server, over a new
 * connection. It uses the simulated network like any other client, so it can fail.
 */
import { type Bytes, ErrorReply, type Host, type Reply, Status } from '../../../engine/index.ts';
import { type Wording, phrase } from '../../base/text/phrase.ts';
import { authGreetings } from './greetings.ts';
import { RedisClient } from './redisClient.ts';
import { bytesText } from '../../base/text/bytesText.ts';

const TIMEOUT_MS = 5000;
/** Matches commands that terminate the server on success, so that the connection closes without a reply. */
const ENDING = /^(?:shutdown(?!.* abort)|debug (?:segfault|panic|assert|oom|restart|crash-and-recover))(?: |$)/i;
/** Commands that leave the connection open and never reply. */
const SILENT = /^(?:client reply (?:off|skip)$|replconf (?:ack|getack) )/i;

/** Formats a reply as one line, joining array elements with spaces. Unexpected reply types become `done`. */
export const describeReply = (reply: Reply): string => {
  if (reply === null) return 'nil';
  if (reply instanceof ErrorReply || reply instanceof Status) return bytesText(reply.text);
  if (typeof reply === 'string') return reply.replaceAll(/[^\r\n]+/g, (line) => bytesText(line));
  if (typeof reply === 'number' || typeof reply === 'bigint') return String(reply);
  if (isList(reply)) return reply.map(describeReply).join(' ');
  return 'done';
};

export const isList = (reply: Reply): reply is readonly Reply[] => Array.isArray(reply);

/** The server that a command is sent to. */
export interface OperatedServer {
  readonly address: Bytes;
  readonly port: number;
  /** The password to authenticate with, or `null` for none. */
  readonly password: string | null;
}

export class Operator {
  private host: Host | null = null;

  /** The entry point of the process that sends the plan's Redis commands. It is idle until `run` is called. */
  readonly program = (host: Host): void => {
    this.host = host;
  };

  /**
   * Sends one command to a server. Must be called from within the event loop of the operator's simulated process.
   *
   * `done` receives one line: the server's reply, or the reason why there is none. `isRefused` is true after an error
   * reply. It is also true if no reply came, except for commands that do not reply on success, such as SHUTDOWN.
   *
   * `connectMs` is the time allowed for the command to reach the server; 0 waits for as long as the kernel retries.
   * Returns a function that cancels the request, after which `done` is not called.
   */
  run(
    { address, port, password }: OperatedServer,
    argv: readonly Bytes[],
    done: (answer: Wording, isRefused: boolean, reply?: Reply) => void,
    connectMs: number = TIMEOUT_MS,
  ): () => void {
    const { host } = this;
    if (host === null) return () => {};
    let answered = false;
    let isSent = false;
    const end = (text: Wording, isRefused: boolean, reply?: Reply): void => {
      if (answered) return;
      answered = true;
      done(text, isRefused, reply);
      client.close('done');
    };
    const client = new RedisClient(
      host,
      connectMs,
      {
        opened: () => {
          const line = argv.join(' ');
          isSent = true;
          client.send(argv, (reply) => {
            if (reply !== undefined) end(describeReply(reply), reply instanceof ErrorReply, reply);
            else if (ENDING.test(line)) end(phrase('strike.closed'), false);
            else if (!SILENT.test(line)) end(phrase('strike.noAnswer'), true);
          });
          // The command has no reply on success. Report it as sent, but keep listening for an error such as NOAUTH.
          if (SILENT.test(line)) done(phrase('strike.sent'), false);
        },
        lost: (reason) => {
          if (!isSent) end(reason, true);
        },
      },
      authGreetings(password ?? undefined),
    );
    client.open({ host: address, port });
    return () => {
      answered = true;
      client.close('given up');
    };
  }
}
