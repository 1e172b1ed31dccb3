/**
 * Generates programs whose result depends on real timing. Each repeats its experiment, and logs the most common result.
 * A title spells its program out.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { ask, opened } from './observe.mjs';
import { sample } from '../sample.ts';

const TRIES = 15;
/** Each command, with the number of lines in its reply. */
const COMMANDS = { PING: 1, 'INCR n': 1, 'ECHO a': 2, 'GET absent': 1, 'NO-SUCH-COMMAND': 1, 'EVAL "return 1" 0': 1 };

const mostCommon = async (tries, experiment) => {
  const results = [];
  for (let index = 0; index < tries; index++) results.push(await experiment());
  const countOf = (result) => results.filter((other) => other === result).length;
  return results.toSorted((left, right) => countOf(right) - countOf(left))[0];
};

/** Writes the commands one by one in a tick, and counts the reads of their replies. */
const readsProgram =
  (commands) =>
  async ({ place, log }) => {
    const socket = await opened({ ...place, noDelay: true });
    const reads = async () => {
      await sleep(2);
      let [count, lines] = [0, commands.reduce((sum, command) => sum + COMMANDS[command], 0)];
      for (const command of commands) socket.write(`${command}\r\n`);
      await new Promise((resolve) =>
        socket.on('data', (chunk) => {
          count++;
          if ((lines -= String(chunk).split('\n').length - 1) === 0) resolve();
        }),
      );
      socket.removeAllListeners('data');
      return count;
    };
    log(await mostCommon(TRIES, reads));
    socket.destroy();
  };

const SETTERS = {
  set: (ms) => `SET ttl 1 PX ${ms}`,
  script: (ms) => `EVAL "redis.call('SET', 'ttl', 1) return redis.call('PEXPIRE', 'ttl', ${ms})" 0`,
};

/** Waits for as long as a key lives, and asks whether it exists. */
const expiryProgram =
  (setter, ms) =>
  async ({ place, log }) => {
    const socket = await opened(place);
    const exists = async () => {
      await ask(socket, SETTERS[setter](ms));
      await sleep(ms);
      return ask(socket, 'EXISTS ttl');
    };
    log(await mostCommon(3, exists));
    socket.destroy();
  };

/** Returns `count` programs of each sort. */
export const generateCommonCases = (seed, count) => {
  const drawn = (arbitrary) => sample(arbitrary, { seed, numRuns: count });
  const ticks = fc.array(fc.constantFrom(...Object.keys(COMMANDS)), { minLength: 2, maxLength: 3 });
  const waits = fc.tuple(fc.constantFrom(...Object.keys(SETTERS)), fc.integer({ min: 800, max: 2000 }));
  return Object.fromEntries([
    ...drawn(ticks).map((commands) => [`reads after ${commands.join(', ')}`, readsProgram(commands)]),
    ...drawn(waits).map(([setter, ms]) => [`a key after ${setter} and ${ms} ms`, expiryProgram(setter, ms)]),
  ]);
};
