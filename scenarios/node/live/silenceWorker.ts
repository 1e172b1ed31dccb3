/**
 * A thread that listens on ports but never accepts a connection. Node.js accepts connections in its event loop, so this
 * thread never returns to the event loop. It waits for requests with `Atomics.wait`, and needs only microtasks to open
 * and close a listener.
 */
import { once } from 'node:events';
import { type Server, createServer } from 'node:net';
import { type MessagePort, receiveMessageOnPort, workerData } from 'node:worker_threads';

export interface SilenceRequest {
  readonly port: number;
  readonly listens: boolean;
}

export interface SilenceData {
  /**
   * The channel on which the thread receives requests and replies whether each succeeded. The thread's first message
   * signals that it has started.
   */
  readonly channel: MessagePort;
  /** A shared counter that is incremented with each request, to wake the thread. */
  readonly orders: Int32Array;
}

const serve = async ({ channel, orders }: SilenceData): Promise<void> => {
  const servers = new Map<number, Server>();
  channel.postMessage(true);
  for (let done = 0; ; done++) {
    Atomics.wait(orders, 0, done);
    const { port, listens } = (receiveMessageOnPort(channel) as { message: SilenceRequest }).message;
    servers.get(port)?.close();
    servers.delete(port);
    if (listens) {
      const server = createServer().listen({ host: '127.0.0.1', port, backlog: 1, exclusive: true });
      await once(server, 'listening').then(
        () => servers.set(port, server),
        () => undefined,
      );
    }
    channel.postMessage(servers.has(port) === listens);
  }
};

void serve(workerData as SilenceData);
