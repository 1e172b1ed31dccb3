/**
 * Follows an HTTP request of a script (a `simulate()` test body) from its call to the socket that sends it, so that its
 * row gets a source line. A request that never gets a connection has no row.
 */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { ClientRequest } from 'node:http';
import type { ClientCall } from '../commandOrigins.ts';
import { currentProcess } from '../context.ts';
import type { EventLoop } from '../eventLoop.ts';
import type { ScriptProcess } from '../scriptProcess.ts';

/** The call of each request of undici, and of the request that each socket is about to send. */
const calls = new WeakMap<object, ClientCall>();

const callIn = ({ loop, simulated, program }: ScriptProcess): ClientCall =>
  loop.origins.capture(simulated.name, program?.Error);

/** Follows a request of `node:http`. Call it while the request is being created. */
export const followRequest = (process: ScriptProcess, request: ClientRequest): void => {
  if (!process.loop.isTest) return;
  const call = callIn(process);
  request.once('socket', (socket) => calls.set(socket, call));
};

/** Follows the requests of `fetch` and of undici, until the run ends. */
export const followFetches = (loop: EventLoop): void => {
  const listeners: Record<string, (message: { readonly request: object; readonly socket: object }) => void> = {
    'undici:request:create': ({ request }) => {
      const process = currentProcess();
      if (process?.loop === loop) calls.set(request, callIn(process));
    },
    'undici:client:sendHeaders': ({ request, socket }) => {
      const call = calls.get(request);
      if (call !== undefined) calls.set(socket, call);
    },
  };
  for (const [channel, listener] of Object.entries(listeners) as [string, (message: unknown) => void][]) {
    subscribe(channel, listener);
    loop.cleanups.push(() => unsubscribe(channel, listener));
  }
};

/** Notes the request that begins with a socket's next write, if one does. */
export const noteRequest = ({ loop, simulated: { name } }: ScriptProcess, socket: object): void => {
  const call = calls.get(socket);
  if (call === undefined) return;
  calls.delete(socket);
  const client = loop.run.world.applications.outside.find((one) => one.name === name);
  if (client !== undefined) loop.origins.addRequest(name, client.nextMicros, call);
};
