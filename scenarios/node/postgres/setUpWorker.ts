/**
 * The thread that serves a new database on a real port while `setUp` runs. It is a thread so that `setUp` can block, as
 * `execSync` does.
 */
import { once } from 'node:events';
import { type AddressInfo, type Socket, createServer } from 'node:net';
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { serialize } from 'pg-protocol';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { Bytes } from '../../../engine/index.ts';
import { Backend, SET_UP_MICROS } from './backend.ts';
import { DatabaseServer, type ServerHost } from './databaseServer.ts';
import { loadPGlite } from './pglite.ts';
import { queryOnce } from './queryOnce.ts';
import { SESSION_SQL } from './sessionSql.ts';
import { fatalError } from './wire.ts';

/** The files of a prepared database, and the names of the custom settings that its SQL has mentioned. */
export interface PreparedFiles {
  readonly dump: Blob;
  readonly customNames: readonly string[];
}

/** The thread sends its port. It then gets whether the files are wanted, and if so sends them. */
export type SetUpMessage = { readonly port: number } | PreparedFiles | { readonly problem: string };

const WAIT_SECONDS_MAX = 10;
const SHUTDOWN = '57P01';

const main = async (parent: MessagePort): Promise<void> => {
  const post = (message: SetUpMessage): void => parent.postMessage(message);
  const backend = await Backend.start(loadPGlite(workerData as string));
  backend.execute(SESSION_SQL);
  /** The sockets that have sent data since their last answer. */
  const asking = new Set<Socket>();
  const customNames = new Set<string>();
  let dataAtMs = 0;
  let ending: Buffer | null = null;
  // An idle connection stays open, since a pool would throw if it were closed.
  const end = (reason: string): void => {
    ending ??= fatalError(SHUTDOWN, reason);
    for (const socket of asking) socket.end(ending);
    asking.clear();
  };
  const host: ServerHost = {
    waitSecondsMax: WAIT_SECONDS_MAX,
    nowMicros: () => performance.now() * MICROS_PER_MS,
    wallMicros: () => SET_UP_MICROS,
    work: (_, call) => void setImmediate(call),
    tick: (call) => void setTimeout(call, MS_PER_SECOND),
    isDisturbed: () => performance.now() - dataAtMs < MS_PER_SECOND,
    note: () => {},
    fail: ({ message }) => (post({ problem: message }), end(message)),
  };
  const server = new DatabaseServer(backend, host, customNames);
  const listener = createServer({ noDelay: true }, (socket) => {
    const write = (data: Buffer): void => void (asking.delete(socket), socket.write(data));
    const connection = server.accept({ name: 'setUp', write, close: () => socket.end(), probe: () => {} });
    socket
      .on('error', () => {})
      .on('close', () => void (ending ?? connection.end()))
      .on('data', (data: Buffer) => {
        dataAtMs = performance.now();
        if (data.equals(serialize.end())) asking.delete(socket);
        else asking.add(socket);
        if (ending === null) connection.receive(data.toString('latin1') as Bytes);
        else if (asking.has(socket)) end('');
        else socket.end();
      });
  }).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  post({ port: (listener.address() as AddressInfo).port });
  const [isWanted] = (await once(parent, 'message')) as [boolean];
  listener.close();
  // This query also waits for a transaction that is still open.
  if (isWanted) await queryOnce(backend, server, 'TRUNCATE faultline_locks, faultline_names');
  end('setUp has ended; await its work there, and use the URL of sim.startDatabase() in a test');
  server.stop();
  if (isWanted) post({ dump: await backend.stop(), customNames: [...customNames] });
};

void main(parentPort as MessagePort);
