/**
 * Sends random writes to one server over several connections until stopped. The seed determines the commands, but not
 * how the connections interleave.
 */
import * as fc from 'fast-check';
import { ErrorReply } from '../../engine/protocol/reply.ts';
import { sleep } from './machine/testMachine.ts';
import { RawClient } from './rawClient.ts';
import { type CommandArgv, anySelect, anyShortLived, anyTransaction, anyWrite } from './randomCommands.ts';
import { sample } from './sample.ts';

/** The number of connections. They use consecutive seeds, starting with the load's seed. */
export const CONNECTIONS = 3;
/** The number of random command groups that each connection cycles through. */
const COMMANDS = 2000;
/** The number of commands that are pipelined before waiting for replies. */
const BATCH = 20;

const anyBatch: fc.Arbitrary<readonly CommandArgv[]> = fc.oneof(
  { weight: 12, arbitrary: fc.oneof({ weight: 8, arbitrary: anyWrite }, anySelect).map((argv) => [argv]) },
  { weight: 3, arbitrary: anyTransaction },
  { weight: 1, arbitrary: anyShortLived },
  {
    weight: 2,
    arbitrary: fc.nat({ max: 5000 }).map((size): CommandArgv[] => [['SET', `filler:${size % 50}`, 'z'.repeat(size)]]),
  },
);

export class Load {
  private isOver = false;
  private readonly ends: Promise<void>[] = [];
  /** The number of replies received. `refused` counts the errors among them. */
  answered = 0;
  refused = 0;

  private readonly pauseMs: number;

  /** Starts the load. Each connection waits `pauseMs` between batches. */
  constructor(port: number, seed: number, pauseMs = 0) {
    this.pauseMs = pauseMs;
    for (let index = 0; index < CONNECTIONS; index++) {
      const commands = sample(anyBatch, { seed: seed + index, numRuns: COMMANDS })
        .flat()
        // Skip FLUSHALL: FLUSHDB already removes a third of the data often enough.
        .filter(([name]) => name !== 'FLUSHALL');
      this.ends.push(this.send(port, index, commands));
    }
  }

  /** Stops the load, and resolves when every command sent has a reply. */
  async stop(): Promise<void> {
    this.isOver = true;
    await Promise.all(this.ends);
  }

  private async send(port: number, index: number, commands: readonly CommandArgv[]): Promise<void> {
    const client = await RawClient.open(port);
    for (let at = 0; !this.isOver; at = at + BATCH < commands.length ? at + BATCH : 0) {
      const replies = await Promise.all(commands.slice(at, at + BATCH).map((argv) => client.run(...argv)));
      this.answered += replies.length;
      this.refused += replies.filter((reply) => reply instanceof ErrorReply).length;
      if (this.pauseMs > 0) await sleep(this.pauseMs);
    }
    // Discard any open transaction, so that its commands appear in neither server's data.
    await client.run('DISCARD');
    await client.run('SET', `last:${index}`, String(this.answered));
    client.close();
  }
}
