/** Sends lists of commands to a server, and returns the replies as redis-cli prints them. */
import { execFileSync } from 'node:child_process';
import { type ServerProcess, eventually } from '../support/redisServer.ts';

/** Sends `commands`, one per line with redis-cli quoting, over one connection. Returns the printed replies. */
export const repliesTo = (port: number, commands: string): string => {
  const printed = execFileSync('redis-cli', ['-p', String(port), '--no-raw'], {
    input: Buffer.from(commands, 'latin1'),
    encoding: 'latin1',
  });
  // Remove the duration that redis-cli prints after any reply that takes more than half a second.
  return printed.replace(/^\(\d+\.\d+s\)\n/gm, '');
};

/** Sends write commands as `repliesTo` does, and throws if any of them gets an error reply. */
export const sendWrites = (port: number, commands: string): void => {
  const refused = /^.*\(error\).*$/m.exec(repliesTo(port, commands))?.[0];
  if (refused !== undefined) throw new Error(refused);
};

/** Starts an AOF rewrite and resolves when it has finished. */
export const rewriteAof = async (server: ServerProcess): Promise<void> => {
  server.cli('BGREWRITEAOF');
  await eventually(
    () => server.cli('INFO', 'persistence'),
    (info) => info.includes('aof_rewrite_in_progress:0') && info.includes('aof_rewrite_scheduled:0'),
  );
};
