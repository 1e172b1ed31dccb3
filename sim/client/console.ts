/**
 * A console to one server: commands over a connection of its own, with answers as values. Used to look into a copy of a
 * world that is thrown away afterwards; commands of a plan go through `operator.ts`.
 */
import { type Host, type Reply, utf8 } from '../../engine/index.ts';
import { authGreetings } from './greetings.ts';
import { RedisClient, type ServerName } from './redisClient.ts';

/** How long to wait for an answer. */
export const CONSOLE_TIMEOUT_MS = 200;

export interface ConsoleAnswers {
  /** In the order of the commands; there are fewer if the connection was lost. */
  readonly replies: Reply[];
  /** Why answers are missing; null: none is. */
  failure: string | null;
  isDone: boolean;
}

export const newConsoleAnswers = (): ConsoleAnswers => ({ replies: [], failure: null, isDone: false });

/** A program that sends each of `commands` and puts the answers into `answers`. */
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
              argv.map((word) => utf8(word)),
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
