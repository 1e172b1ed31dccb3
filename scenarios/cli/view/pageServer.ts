/**
 * Serves the built web UI (`dist/page`) and one opened file on 127.0.0.1, from a list of paths fixed at start-up.
 * Requests with any other Host header are refused, to prevent DNS rebinding.
 */
import { type IncomingMessage, type Server, type ServerResponse, createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { PAGE_HEADERS, type ServedFile, pageFiles } from '../../node/io/pageFiles.ts';
import type { OpenedFile } from './openedFile.ts';

export interface PageServer {
  /** The URL of the web UI, with a query that opens the given file if there is one. */
  readonly address: string;
  /** Stops the server and closes its open connections. */
  close(): Promise<void>;
}

/** The URL path from which `viz/app/initialRun.ts` fetches the opened file. */
const OPENED_PATH = '/opened';

/** Starts serving the web UI. Port 0 selects any free port. Rejects with `ConfigError` if the server cannot start. */
export const servePage = async (port: number, opened: OpenedFile | null): Promise<PageServer> => {
  const served = pageFiles();
  if (opened !== null) served.set(OPENED_PATH, { type: 'text/plain; charset=utf-8', body: () => opened.text });
  const server = createServer((request, response) => handleRequest(served, request, response));
  await listen(server, port);
  const { port: got } = server.address() as AddressInfo;
  const asked = opened === null ? '' : `?open=${encodeURIComponent(opened.name)}`;
  return {
    address: `http://127.0.0.1:${got}/${asked}`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
};

const handleRequest = (
  served: ReadonlyMap<string, ServedFile>,
  request: IncomingMessage,
  response: ServerResponse,
): void => {
  const refuse = (status: number): void => void response.writeHead(status, PAGE_HEADERS).end();
  if (!/^(?:127\.0\.0\.1|localhost)(?::\d+)?$/.test(request.headers.host ?? '')) return refuse(403);
  if (request.method !== 'GET' && request.method !== 'HEAD') return refuse(405);
  const file = served.get((request.url ?? '/').split('?')[0] ?? '/');
  if (file === undefined) return refuse(404);
  let body: Buffer | string;
  try {
    body = file.body();
  } catch {
    // A build in progress may have deleted the file.
    return refuse(404);
  }
  response.writeHead(200, { ...PAGE_HEADERS, 'content-type': file.type, 'content-length': Buffer.byteLength(body) });
  response.end(request.method === 'HEAD' ? undefined : body);
};

const listen = (server: Server, port: number): Promise<void> =>
  new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      reject(
        new ConfigError(
          error.code === 'EADDRINUSE'
            ? said`--port: ${port} is already in use`
            : said`--port: cannot listen on ${port} (${error.code ?? error.message})`,
        ),
      );
    });
    server.listen(port, '127.0.0.1', resolve);
  });
