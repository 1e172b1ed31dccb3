/**
 * A thread that listens on ports and never accepts a connection. Node.js accepts in its event loop, so this thread never
 * returns to it: it waits for orders with `Atomics.wait`, and listening and closing need only microtasks.
 */
import { once } from 'node:events';
import { type Server, createServer } from 'node:net';
import { type MessagePort, receiveMessageOnPort, workerData } from 'node:worker_threads';

export interface SilenceOrder {
  readonly port: number;
  readonly listens: boolean;
}

export interface SilenceData {
  /** Carries orders in, and for each whether it succeeded out. The first message out says that the thread runs. */
  readonly channel: MessagePort;
  /** Incremented with each order. */
  readonly orders: Int32Array;
}

const serve = async ({ channel, orders }: SilenceData): Promise<void> => {
  const servers = new Map<number, Server>();
  channel.postMessage(true);
  for (let done = 0; ; done++) {
    Atomics.wait(orders, 0, done);
    const { port, listens } = (receiveMessageOnPort(channel) as { message: SilenceOrder }).message;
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
