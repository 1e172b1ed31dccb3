/**
 * Accepted connections that all read into one buffer. Usually Node makes a buffer of 64 KB for every piece that
 * arrives, and takes it through a stream; that is a fifth of the server's time for a short request (measured). It
 * spares both with `onread`, but offers that only to sockets that are made by hand. So one is made here, which takes
 * over the handle of the accepted one.
 *
 * Always holds: what a `data` event brings is overwritten by the next one, so listeners must convert or copy it at
 * once.
 */
import { type ConnectOpts, Socket, type SocketConstructorOpts } from 'node:net';

/** Both are what Node's own modules pass connections on with. */
interface HandleOwner {
  _handle: unknown;
}
interface HandleOption {
  readonly handle: unknown;
}

const RECEIVED_BYTES_MAX = 64 * 1024;
const received = Buffer.allocUnsafeSlow(RECEIVED_BYTES_MAX);

/** `accepted` comes from a server with `pauseOnConnect`, so nothing was read from it. It must not be used any more. */
export const intoOneBuffer = (accepted: Socket): Socket => {
  const owner = accepted as unknown as HandleOwner;
  // A Node that keeps it elsewhere: slower, but the same.
  if (typeof owner._handle !== 'object' || owner._handle === null) return accepted.resume();
  const options: SocketConstructorOpts & ConnectOpts & HandleOption = {
    handle: owner._handle,
    allowHalfOpen: true,
    onread: { buffer: received, callback: (size) => socket.emit('data', received.subarray(0, size)) },
  };
  const socket = new Socket(options);
  owner._handle = null;
  accepted.destroy();
  return socket;
};
