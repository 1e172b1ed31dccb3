/** Gives a server a list of commands, and keeps its answers as redis-cli prints them. */
import { execFileSync } from 'node:child_process';
import { type ServerProcess, eventually } from '../support/redisServer.ts';

/** `commands`: one a line, with redis-cli's quotes, all over one connection. */
export const answersOf = (port: number, commands: string): string => {
  const printed = execFileSync('redis-cli', ['-p', String(port), '--no-raw'], {
    input: Buffer.from(commands, 'latin1'),
    encoding: 'latin1',
  });
  // It tells how long an answer took where that is more than half a second.
  return printed.replace(/^\(\d+\.\d+s\)\n/gm, '');
};

/** As `answersOf`, of commands that change something: throws where one was refused. */
export const giveTo = (port: number, commands: string): void => {
  const refused = /^.*\(error\).*$/m.exec(answersOf(port, commands))?.[0];
  if (refused !== undefined) throw new Error(refused);
};

/** Resolves when the append-only file has been written anew. */
export const rewriteLog = async (server: ServerProcess): Promise<void> => {
  server.cli('BGREWRITEAOF');
  await eventually(
    () => server.cli('INFO', 'persistence'),
    (info) => info.includes('aof_rewrite_in_progress:0') && info.includes('aof_rewrite_scheduled:0'),
  );
};
