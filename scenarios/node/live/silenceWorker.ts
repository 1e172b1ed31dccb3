/**
 * A thread that listens on ports but never accepts a connection. Node.js accepts in its event loop, so this thread
 * never returns to it: it waits for requests with `Atomics.wait`, and listening and closing need only microtasks.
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
   * The port that delivers requests to the thread and returns whether each succeeded. Its first reply signals start-up.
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
