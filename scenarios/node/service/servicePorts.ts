/** Chooses the port of a service, and tells whether something listens on it. */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { listenOn } from '../live/realPort.ts';

/** Systems give higher ports to outgoing connections, which could take one before the service does. */
const PORTS = [10_000, 32_768] as const;
const ATTEMPTS_MAX = 1000;

/** Tries IPv4 and IPv6, since a service that listens on `localhost` may have either. */
export const isListening = async (port: number): Promise<boolean> => {
  const attempts = ['127.0.0.1', '::1'].map(
    (host) =>
      new Promise<boolean>((resolve) => {
        const socket = connect({ host, port }).on('error', () => resolve(false));
        socket.on('connect', () => resolve(true)).on('connect', () => socket.destroy());
      }),
  );
  return (await Promise.all(attempts)).includes(true);
};

const chosen = new Set<number>();

/** Returns a port that is free, and that no other service of this process has. Give it back with `releasePort`. */
export const choosePort = async (): Promise<number> => {
  for (;;) {
    const port = randomInt(...PORTS);
    if (chosen.has(port)) continue;
    chosen.add(port);
    const server = createServer();
    try {
      await listenOn(server, port);
      await once(server.close(), 'close');
      return port;
    } catch (error) {
      if (chosen.size > ATTEMPTS_MAX) throw error;
    }
  }
};

export const releasePort = (port: number): void => void chosen.delete(port);
