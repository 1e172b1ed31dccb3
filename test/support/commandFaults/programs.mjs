/**
 * The programs that run with a fault at a command. Each waits for events only, so the speed of the machine cannot
 * change what it logs. `world` is described in `main.mjs`.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { LIBRARIES, TIMEOUT_MS, errorText } from './libraries.mjs';
import { sample } from '../sample.ts';

const FAULTS = ['requestLost', 'replyLost', 'delayed'];
/** Round trips after which a client has finished what it does by itself, such as sending EVAL after NOSCRIPT. */
const SETTLING_TRIPS = 3;
const BATCH = [
  ['INCR', 'a'],
  ['RPUSH', 'log', 'x'],
  ['INCR', 'b'],
];

const show = (value) => JSON.stringify(value, (_, one) => (one instanceof Error ? errorText(one) : one));

/** Returns a list that holds the current state of each promise. */
const track = (promises) => {
  const states = promises.map(() => 'pending');
  for (const [index, promise] of promises.entries())
    promise.then(
      (value) => (states[index] = show(value)),
      (error) => (states[index] = `rejected ${show(error)}`),
    );
  return states;
};

const settle = async (client) => {
  for (let trip = 0; trip < SETTLING_TRIPS; trip++) await client.call(['PING']);
};

const report = async ({ log, data }, title, client, states) => {
  log(`${title}: results ${states.join(' | ')}`);
  log(`${title}: events ${client.events.splice(0).join(' | ')}`);
  log(`${title}: data ${show(await data())}`);
};

/**
 * Arms a fault, calls `send`, and logs what the client observes while a command is held and after the fault. `during`
 * runs after `send`, and `whileHeld` before a held command is released.
 */
const strike = async (world, client, { fault, pattern, nth = 1, send, during, whileHeld }) => {
  const reconnected = client.next('ready');
  if (fault !== null) await world.arm(pattern, fault, nth);
  // Later commands in other segments would race with the reset, and could be executed or not.
  const states = track([fault === 'replyLost' ? client.inOneWrite(send) : send()].flat());
  await during?.();
  if (fault === 'delayed') {
    await world.held();
    await whileHeld?.();
    await report(world, 'held', client, states);
    await world.release();
  } else if (fault !== null) await reconnected;
  await settle(client);
  await report(world, 'after', client, states);
};

const simple =
  (pattern, send, nth = 1) =>
  async (world, fault) => {
    const client = await world.connect();
    await strike(world, client, { fault, pattern, nth, send: () => send(client) });
  };

const push = ({ control }) => control.lpush('jobs', 'first', 'second', 'third');

/** Resolves when the server has a blocked client. */
const blocked = async ({ control }) => {
  while (!(await control.info('clients')).includes('blocked_clients:1')) await sleep(1);
};

const CASES = {
  'a single command': simple('INCR a', (client) => client.call(['INCR', 'a'])),
  'a command that fails': simple('LPOP a', (client) => [client.call(['INCR', 'a']), client.call(['LPOP', 'a'])]),
  'a large value': simple('APPEND', (client) => client.call(['APPEND', 'large', 'x'.repeat(300_000)])),
  'the second of three equal commands': simple('INCR a', (client) => [1, 2, 3].map(() => client.call(BATCH[0])), 2),
  'the first command of a pipeline': simple('INCR a', (client) => client.pipeline(BATCH)),
  'the middle command of a pipeline': simple('RPUSH log', (client) => client.pipeline(BATCH)),
  'the last command of a pipeline': simple('INCR b', (client) => client.pipeline(BATCH)),
  MULTI: simple('MULTI', (client) => client.transaction(BATCH)),
  EXEC: simple('EXEC', (client) => client.transaction(BATCH)),
  'a command inside MULTI': simple('RPUSH log', (client) => client.transaction(BATCH)),
  'the first call of a script': simple('EVAL a', (client) => client.script('a')),
  'a script that the server knows': async (world, fault) => {
    const client = await world.connect();
    await client.script('a');
    await strike(world, client, { fault, pattern: 'EVAL a', send: () => client.script('a') });
  },
  'EXEC after WATCH, with a conflicting write': async (world, fault) => {
    const client = await world.connect();
    await client.call(['WATCH', 'a']);
    await world.control.set('a', 10);
    await strike(world, client, { fault, pattern: 'EXEC', send: () => client.transaction(BATCH) });
  },
  // The reply of the waiting BLPOP can still be lost. The other faults hit the BLPOP behind it.
  'a BLPOP that is already waiting': async (world, fault) => {
    const client = await world.connect();
    const pop = () => client.call(['BLPOP', 'jobs', '0']);
    const waiting = pop();
    await blocked(world);
    const send = () => (fault === 'replyLost' ? waiting : [waiting, pop()]);
    const isReset = fault === 'requestLost' ? client.next('ready') : undefined;
    const during = async () => (await isReset, push(world));
    await strike(world, client, { fault, pattern: 'BLPOP jobs', send, during });
  },
  'the push for a BLPOP that is already waiting': async (world, fault) => {
    const [consumer, producer] = [await world.connect(), await world.connect()];
    const popped = track([consumer.call(['BLPOP', 'jobs', '0'])]);
    await blocked(world);
    await strike(world, producer, { fault, pattern: 'RPUSH jobs', send: () => producer.call(['RPUSH', 'jobs', 'j']) });
    await push(world);
    await settle(consumer);
    await report(world, 'consumer', consumer, popped);
  },
  SUBSCRIBE: async (world, fault) => {
    const client = await world.connect();
    const publish = async (text) => world.log(`${text} has ${await world.control.publish('news', text)} receivers`);
    const send = () => client.subscribe('news', (text) => world.log(`received ${text}`));
    await strike(world, client, { fault, pattern: 'SUBSCRIBE news', send, whileHeld: () => publish('early') });
    await world.control.publish('news', 'late');
    await settle(client);
  },
  // A message can be lost like a reply. The other faults hit its PUBLISH.
  'the second of three messages': async (world, fault) => {
    const [subscriber, publisher] = [await world.connect(), await world.connect()];
    const received = [];
    await subscriber.subscribe('news', (text) => received.push(text));
    const send = () => publisher.pipeline(['1', '2', '3'].map((text) => ['PUBLISH', 'news', text]));
    const [client, pattern] = fault === 'replyLost' ? [subscriber, 'SUBSCRIBE news'] : [publisher, 'PUBLISH news'];
    await strike(world, client, { fault, pattern, nth: 2, send });
    await publisher.call(['PUBLISH', 'news', '4']);
    await settle(subscriber);
    await report(world, 'subscriber', subscriber, received);
  },
  // The timer of the timeout starts earlier than the others and is shorter, so it always fires first.
  'a command with a timeout': async (world, fault) => {
    const client = await world.connect({ reconnectMs: 2 * TIMEOUT_MS });
    const send = () => client.callWithTimeout(['INCR', 'a']);
    await strike(world, client, { fault, pattern: 'INCR a', send, whileHeld: () => sleep(2 * TIMEOUT_MS) });
  },
};

/** A client closes its socket while its command is held, and another one writes before the command arrives. */
const closing = (pattern, send) => async (world) => {
  const client = await world.connect();
  await world.arm(pattern, 'delayed', 1);
  const states = track([send(client)].flat());
  await world.held();
  await client.destroy();
  await (await world.connect()).call(['SET', 'a', '10']);
  await report(world, 'closed', client, states);
  await world.release();
  await report(world, 'after', client, states);
};

const CLOSING_CASES = {
  'a single command': closing('INCR a', (client) => client.call(['INCR', 'a'])),
  'the middle command of a pipeline': closing('RPUSH log', (client) => client.pipeline(BATCH)),
  MULTI: closing('MULTI', (client) => client.transaction(BATCH)),
  EXEC: closing('EXEC', (client) => client.transaction(BATCH)),
  'a script': closing('EVAL a', (client) => client.call(['EVAL', "return redis.call('INCR', KEYS[1])", '1', 'a'])),
};

const COMMANDS = ['INCR a', 'INCR b', 'GET a', 'SET b 7', 'RPUSH log y', 'LPOP log', 'LPOP a', 'DEL a', 'GET none'];
const SENDERS = {
  calls: (client, commands) => commands.map(client.call),
  pipeline: (client, commands) => client.pipeline(commands),
  transaction: (client, commands) => client.transaction(commands),
};

const patternOf = (command) => command.split(' ').slice(0, 2).join(' ');

/** Sends a list of commands in one of three ways, with a fault at one of them or without. */
const STEP = fc
  .record({
    way: fc.constantFrom(...Object.keys(SENDERS)),
    commands: fc.array(fc.constantFrom(...COMMANDS), { minLength: 1, maxLength: 5 }),
    fault: fc.constantFrom(...FAULTS, null),
    place: fc.nat(),
  })
  .map(({ way, commands, fault, place }) => {
    const patterns = [...commands.map(patternOf), ...(way === 'transaction' ? ['MULTI', 'EXEC'] : [])];
    const upToIt = patterns.slice(0, (place % patterns.length) + 1);
    const pattern = upToIt.at(-1);
    const nth = way === 'transaction' ? 1 : upToIt.filter((one) => one === pattern).length;
    const title = `${way}(${commands.join(', ')})${fault === null ? '' : ` with ${fault} at ${pattern} #${nth}`}`;
    return { title, way, commands: commands.map((command) => command.split(' ')), fault, pattern, nth };
  });

const SEQUENCE = fc.tuple(fc.constantFrom(...Object.keys(LIBRARIES)), fc.array(STEP, { minLength: 1, maxLength: 4 }));

const sequence = (steps) => async (world) => {
  const client = await world.connect();
  for (const step of steps)
    await strike(world, client, { ...step, send: () => SENDERS[step.way](client, step.commands) });
};

/** Auto-pipelining sends nothing behind a waiting BLPOP, so that command cannot be lost. */
const IMPOSSIBLE = 'ioredis with auto-pipelining: requestLost at a BLPOP that is already waiting';

/** Returns the fixed programs for the first `libraries` of `LIBRARIES`, and `count` generated ones. */
export const listPrograms = (libraries, seed, count) => [
  ...Object.keys(LIBRARIES)
    .slice(0, libraries)
    .flatMap((library) =>
      [
        ...Object.entries(CASES).flatMap(([title, run]) =>
          FAULTS.map((fault) => [`${fault} at ${title}`, (world) => run(world, fault)]),
        ),
        ...Object.entries(CLOSING_CASES).map(([title, run]) => [`closes its socket while ${title} is held`, run]),
      ].map(([title, run]) => ({ library, title: `${library}: ${title}`, run })),
    )
    .filter(({ title }) => title !== IMPOSSIBLE),
  ...sample(SEQUENCE, { seed, numRuns: count }).map(([library, steps], index) => ({
    library,
    title: `${index + 1}. ${library}: ${steps.map(({ title }) => title).join('; ')}`,
    run: sequence(steps),
  })),
];
