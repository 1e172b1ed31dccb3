/**
 * Runs the programs, and prints what each observed, as JSON. `real` uses the server on 127.0.0.1 behind `FaultProxy`,
 * without loading Faultline. `simulated` runs each program as the body of `simulate`, with `sim.atCommand`.
 *
 *     node main.mjs real|simulated PORT LIBRARIES SEED COUNT
 *
 * A side provides `arm`, `held`, which resolves while a delayed command is held and the earlier ones are answered, and
 * `release`, which ends the delay.
 */
import { FaultProxy } from './faultProxy.mjs';

/** The simulated length of a delay, and the time after which a program looks at its effect. */
const [DELAY_MS, HELD_MS] = [2000, 500];
/** Only detects a hang. */
const PROGRAM_MS_MAX = 60_000;

const [side, ...words] = process.argv.slice(2);
const [port, libraries, seed, count] = words.map(Number);
const host = '127.0.0.1';

const { simulate } = side === 'simulated' ? await import('faultline/test') : {};
const { setTimeout: sleep } = await import('node:timers/promises');
const { Redis } = await import('ioredis');
const { LIBRARIES } = await import('./libraries.mjs');
const { listPrograms } = await import('./programs.mjs');

const observe = async ({ library, run }, clientPort, faults) => {
  const [lines, clients] = [[], []];
  // This connection passes no proxy, and sends no command that a pattern names while that is armed.
  const control = new Redis({ host, port });
  await Promise.all([control.flushall(), control.script('FLUSH')]);
  const world = {
    ...faults,
    control,
    log: (line) => lines.push(line),
    connect: async (options) => {
      clients.push(await LIBRARIES[library]({ host, port: clientPort }, options));
      return clients.at(-1);
    },
    data: () =>
      Promise.all([
        control.mget('a', 'b'),
        control.lrange('log', 0, -1),
        control.lrange('jobs', 0, -1),
        control.strlen('large'),
      ]),
  };
  const hang = new AbortController();
  const hung = sleep(PROGRAM_MS_MAX, null, hang).then(() => lines.push('FAILED: the program hangs'));
  await Promise.race([run(world), hung]).catch((error) => lines.push(`FAILED: ${error.stack}`));
  hang.abort();
  const observed = [...lines];
  for (const client of clients) client.close();
  control.disconnect();
  return observed;
};

const observeBehindProxy = async (program) => {
  const proxy = await FaultProxy.open(port);
  const lines = await observe(program, proxy.port, {
    arm: (pattern, fault, nth) => proxy.arm(pattern, fault, nth),
    held: () => proxy.holding,
    release: async () => (await proxy.holding).release(),
  });
  proxy.close();
  return proxy.armed === null ? lines : [...lines, 'FAILED: the fault never began'];
};

const observeInBody = (program) => {
  let lines = [];
  const body = async (sim) => {
    lines = await observe(program, port, {
      arm: (pattern, fault, nth) =>
        sim.atCommand(pattern, fault, { nth, ...(fault === 'delayed' && { forMs: DELAY_MS }) }),
      held: () => sleep(HELD_MS),
      release: () => sleep(DELAY_MS),
    });
  };
  return simulate({ deployment: { processes: [{ name: 'n1', port }] }, saveTo: null }, body).then(
    () => lines,
    (error) => [...lines, `FAILED: ${error.stack}`],
  );
};

const observed = {};
for (const program of listPrograms(libraries, seed, count))
  observed[program.title] = await (side === 'real' ? observeBehindProxy : observeInBody)(program);
process.stdout.write(JSON.stringify(observed), () => process.exit(0));
