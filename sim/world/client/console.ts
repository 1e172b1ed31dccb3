/**
 * A console that sends commands to one server over its own connection and collects the replies. It is used to inspect a
 * disposable copy of a simulation. Commands that are part of a scenario's plan are sent by `operator.ts` instead.
 */
import { type Host, type Reply, bytes } from '../../../engine/index.ts';
import { authGreetings } from './greetings.ts';
import { RedisClient, type ServerName } from './redisClient.ts';

/** How long the console waits for the server to respond. */
export const CONSOLE_TIMEOUT_MS = 200;

export interface ConsoleAnswers {
  /** The replies, in the order of the commands. Some are missing if the connection was lost. */
  readonly replies: Reply[];
  /** The reason why replies are missing, or null if none are. */
  failure: string | null;
  isDone: boolean;
}

export const newConsoleAnswers = (): ConsoleAnswers => ({ replies: [], failure: null, isDone: false });

/** Returns a program that sends `commands`, whose words are bytes, to a server and stores the replies in `answers`. */
export const consoleProgram =
  (
    server: ServerName,
    password: string | undefined,
    commands: readonly (readonly string[])[],
    answers: ConsoleAnswers,
  ) =>
  (host: Host): void => {
    const client = new RedisClient(
      host,
      CONSOLE_TIMEOUT_MS,
      {
        opened: () => {
          for (const argv of commands) {
            client.send(
              argv.map((word) => bytes(word)),
              (reply) => {
                if (reply === undefined) return;
                answers.replies.push(reply);
                if (answers.replies.length < commands.length) return;
                answers.isDone = true;
                client.close('done');
              },
            );
          }
        },
        lost: (reason) => {
          if (answers.isDone) return;
          answers.failure = reason;
          answers.isDone = true;
        },
      },
      authGreetings(password),
    );
    client.open(server);
  };
