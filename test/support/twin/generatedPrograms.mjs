/** Generates sequences of calls on a socket, and trees of callbacks. A program's title spells it out. */
import net from 'node:net';
import { setImmediate as soon, setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { stateOf, watch } from './observe.mjs';
import { sample } from '../sample.ts';

const PING = 'PING\r\n';
/** The distance between the due times of generated timers, which a loaded machine can still exceed. */
const TIMER_GAP_MS = 40;

const write =
  (data) =>
  (socket, { log }) =>
    log(socket.write(data, (error) => log('written', error)));

/** The calls between two `settle`s happen in one callback, so none of them races with the server. */
const CALLS = {
  write: write(PING),
  writeBuffer: write(Buffer.from('ECHO é\r\n')),
  writeNothing: write(''),
  quit: (socket, world) => (write('QUIT\r\n')(socket, world), world.settle()),
  end: (socket, { log }) => socket.end((error) => log('ended', error)),
  endWithData: (socket) => socket.end(PING),
  destroy: (socket) => socket.destroy(),
  destroyWithError: (socket) => socket.destroy(new Error('mine')),
  destroySoon: (socket) => socket.destroySoon(),
  abort: (_, { controller }) => controller.abort('enough'),
  pause: (socket) => socket.pause(),
  resume: (socket) => socket.resume(),
  cork: (socket) => socket.cork(),
  uncork: (socket) => socket.uncork(),
  listen: (socket, { onData }) => socket.off('data', onData).on('data', onData),
  read: (socket, { log }) => log(socket.read(3)),
  setEncoding: (socket) => socket.setEncoding('latin1'),
  setOptions: (socket) => socket.setKeepAlive(true, 60_000).setNoDelay().setTimeout(600_000),
  reconnect: (socket, { place, settle }) => settle().then(() => socket.destroyed && socket.connect(place)),
  killedByServer: (_, { settle }) => settle().then(() => settle('CLIENT KILL TYPE normal')),
  tick: () => new Promise(process.nextTick),
  settle: (_, { settle }) => settle(),
};
const COMMON = ['write', 'write', 'settle', 'settle', 'settle', 'listen'];

const socketProgram = (options, names) => async (world) => {
  const { place, log, settle } = world;
  const controller = new AbortController();
  const onData = (data) => log('data', data);
  await settle();
  const socket = watch(net.connect({ ...place, ...options, signal: controller.signal }), log);
  for (const name of [...names, 'settle']) {
    const result = CALLS[name](socket, { ...world, controller, onData });
    if (result instanceof Promise) await result;
    log(name, stateOf(socket));
  }
  socket.destroy();
  await settle();
};

const trees = (kinds) =>
  fc.letrec((tie) => ({
    tree: fc.tuple(fc.constantFrom(...kinds), fc.oneof({ maxDepth: 3 }, fc.constant([]), tie('forest'), tie('forest'))),
    forest: fc.array(tie('tree'), { minLength: 1, maxLength: 3 }),
  })).forest;

/** Each callback logs its path in the tree, and schedules its children. `clear` cancels the oldest pending one. */
const callbackProgram = (forest) => async (world) => {
  const pending = new Map();
  let [start, timers] = [0, 0];
  const schedule = (children, parent) =>
    children.forEach(([kind, below], index) => {
      const path = `${parent}/${kind}${index}`;
      const call = () => (pending.delete(path), world.log(path), schedule(below, path));
      if (kind === 'tick') process.nextTick(call);
      else if (kind === 'promise') void Promise.resolve().then(call);
      else if (kind === 'immediate') pending.set(path, setImmediate(call));
      else if (kind === 'timeout') pending.set(path, setTimeout(call, start + ++timers * TIMER_GAP_MS - Date.now()));
      else
        for (const [oldest, timer] of [...pending].slice(0, 1)) {
          (/timeout\d$/.test(oldest) ? clearTimeout : clearImmediate)(timer);
          pending.delete(oldest);
        }
    });
  await world.settle();
  start = Date.now();
  schedule(forest, '');
  await soon();
  while (pending.size > 0) await (timers > 0 ? sleep(TIMER_GAP_MS) : soon());
};

/** Returns `count` programs of each sort. With `boundsRealTime`, callbacks also include timers. */
export const generatePrograms = (seed, count, boundsRealTime) => {
  const drawn = (arbitrary) => sample(arbitrary, { seed, numRuns: count });
  const calls = fc.array(fc.constantFrom(...Object.keys(CALLS), ...COMMON), { minLength: 3, maxLength: 12 });
  const kinds = ['tick', 'promise', 'immediate', 'immediate', 'clear', ...(boundsRealTime ? ['timeout'] : [])];
  return Object.fromEntries([
    ...drawn(fc.tuple(fc.record({ allowHalfOpen: fc.boolean() }), calls)).map(([options, names]) => [
      `${JSON.stringify(options)} ${names.join(' ')}`,
      socketProgram(options, names),
    ]),
    ...drawn(trees(kinds))
      .slice(0, boundsRealTime ? count / 10 : count)
      .map((forest) => [JSON.stringify(forest), callbackProgram(forest)]),
  ]);
};
