/** What twin programs use to note the events of a socket, in a form that does not depend on ports or chunk sizes. */
import { once } from 'node:events';
import net from 'node:net';

const EVENTS = [
  'lookup',
  'connectionAttempt',
  'connect',
  'ready',
  'timeout',
  'drain',
  'finish',
  'end',
  'error',
  'close',
];
const STATE = ['readyState', 'connecting', 'pending', 'destroyed', 'readable', 'writable', 'writableLength'];
const COUNTS = ['bytesRead', 'bytesWritten', 'readableLength', 'remoteAddress', 'remoteFamily', 'localFamily'];

/** Formats a value, and an error with all its fields. */
export const show = (value) => {
  if (!(value instanceof Error)) return String(value);
  const fields = Object.entries(value).map(
    ([name, field]) => `${name}=${name === 'port' ? typeof field : show(field)}`,
  );
  return `${value.name}(${value.message.replace(/:\d+$/, ':PORT')}; ${fields.sort().join()})`;
};

/** Omits `bytesWritten` after an error: Node.js counts a failed write of a Buffer, but not one of a short string. */
export const stateOf = (socket) =>
  [...STATE, ...COUNTS]
    .filter((name) => name !== 'bytesWritten' || !socket.errored)
    .map((name) => `${name}=${socket[name]}`)
    .join(' ');

/** Logs the socket's events, except `data`, whose listener would start the flow. */
export const watch = (socket, log) => {
  for (const event of EVENTS)
    socket.on(event, (...values) => log(event, ...(event === 'connectionAttempt' ? values.slice(0, 1) : values)));
  return socket;
};

/** Resolves at the socket's `close`, also after an error. */
export const closed = (socket) => new Promise((resolve) => socket.once('close', resolve));

export const opened = async (options) => {
  const socket = net.connect(options);
  await once(socket, 'connect');
  return socket;
};

/** Sends an inline command, and resolves to the first chunk of its reply. */
export const ask = async (socket, command) => String(await once(socket, 'data', void socket.write(`${command}\r\n`)));
