/**
 * Makes all accepted connections read into one shared buffer. By default, Node.js allocates 64 KB for every read and
 * passes it through a stream, which was measured at a fifth of the time of a short request. The `onread` option avoids
 * both, but only for manually created sockets, so a new socket takes over the accepted socket's handle.
 *
 * Invariant: the next `data` event overwrites the buffer, so listeners must convert or copy the data immediately.
 */
import { type BoundSocket, Socket, type SocketConstructorOpts } from 'node:net';

/** The private socket field with which Node.js transfers a connection. */
interface HandleOwner {
  _handle: unknown;
}

const RECEIVED_BYTES_MAX = 64 * 1024;
const received = Buffer.allocUnsafeSlow(RECEIVED_BYTES_MAX);

/**
 * Returns a socket that reads into the shared buffer. `accepted` must come from a server with `pauseOnConnect`, so that
 * nothing has been read yet, and must not be used afterwards.
 */
export const withSharedReadBuffer = (accepted: Socket): Socket => {
  const owner = accepted as unknown as HandleOwner;
  // If this version of Node.js has no `_handle`, fall back to the slower ordinary socket.
  if (typeof owner._handle !== 'object' || owner._handle === null) return accepted.resume();
  const options: SocketConstructorOpts = {
    handle: owner._handle as BoundSocket,
    allowHalfOpen: true,
    onread: { buffer: received, callback: (size) => socket.emit('data', received.subarray(0, size)) },
  };
  const socket = new Socket(options);
  owner._handle = null;
  accepted.destroy();
  return socket;
};
