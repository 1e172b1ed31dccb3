/**
 * The HTTP API of a live deployment.
 *
 * Invariant: every request must have the token as its first path segment. Requests with a foreign `Host` or `Origin`
 * are refused, because any web page can make a browser send requests to 127.0.0.1.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import { type IncomingMessage, type Server, type ServerResponse, createServer } from 'node:http';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import { readAs } from '../../../sim/base/schema/readField.ts';
import { record } from '../../../sim/base/schema/stored.ts';
import { renderMessage } from '../../../sim/base/text/phrase.ts';
import { PAGE_HEADERS, type ServedFile, pageFiles } from '../io/pageFiles.ts';
import { parseJson } from '../io/parseJson.ts';
import type { LiveDeployment } from './liveDeployment.ts';
import { openApi } from './openApi.ts';
import { LOOPBACK, listenOn } from './realPort.ts';
import { type ControlRoute, ROUTES } from './routes.ts';
import { LiveError } from '../session/waits.ts';

const TOKEN_BYTES = 16;
const BODY_BYTES_MAX = 64 * 1024;
/** The files of the web UI are below this path. */
const VIEW = '/view';

class HttpError extends ScenarioError {
  readonly status: number;

  constructor(status: number, message: Sentence) {
    super(message);
    this.status = status;
  }
}

const statusOf = (error: unknown): number => {
  if (error instanceof HttpError) return error.status;
  if (error instanceof LiveError) return 409;
  return error instanceof ScenarioError || error instanceof ConfigError ? 400 : 500;
};

const bodyOf = async (request: IncomingMessage): Promise<unknown> => {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length > BODY_BYTES_MAX) throw new HttpError(413, said`the body is larger than ${BODY_BYTES_MAX} bytes`);
    chunks.push(chunk);
  }
  const text = Buffer.concat(chunks).toString();
  return text.trim() === '' ? {} : parseJson(text, 'body');
};

const readParameters = async (
  { method, takes }: ControlRoute,
  request: IncomingMessage,
  query: string,
): Promise<unknown> => {
  const given =
    method === 'POST'
      ? await bodyOf(request)
      : Object.fromEntries(
          [...new URLSearchParams(query)].map(([name, value]) => [name, /^\d+$/.test(value) ? Number(value) : value]),
        );
  return takes === 'step' ? given : readAs(record({}, takes), given, method === 'POST' ? 'body' : 'query');
};

export class ControlServer {
  private readonly live: LiveDeployment;
  private readonly token: string = randomBytes(TOKEN_BYTES).toString('hex');
  private readonly server: Server = createServer((request, response) => void this.serve(request, response));
  private port = 0;
  /** The web UI's files by path. Empty until `view` is called. */
  private files: ReadonlyMap<string, ServedFile> = new Map();

  constructor(live: LiveDeployment) {
    this.live = live;
  }

  get url(): string {
    return `http://${LOOPBACK}:${this.port}/${this.token}`;
  }

  /** Serves the web UI from now on, and returns its address. Throws `ConfigError` if it is not built. */
  view(): string {
    this.files = pageFiles();
    return `${this.url}${VIEW}/sandbox.html?live`;
  }

  async open(): Promise<void> {
    this.port = await listenOn(this.server, 0);
  }

  close(): Promise<void> {
    return new Promise((resolve) => {
      this.server.close(() => resolve());
      // Close the connections later, so that `/wait` requests that were just cancelled get their replies first.
      setImmediate(() => this.server.closeAllConnections());
    });
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const reply = (status: number, value: unknown): void => {
      const body = `${JSON.stringify(value)}\n`;
      response.writeHead(status, {
        'content-type': 'application/json',
        'content-length': Buffer.byteLength(body),
        'cache-control': 'no-store',
        'x-content-type-options': 'nosniff',
        ...(request.complete ? {} : { connection: 'close' }),
      });
      response.end(body);
    };
    try {
      const { path, query } = this.authorize(request);
      const file =
        request.method === 'GET' && path.startsWith(VIEW) ? this.files.get(path.slice(VIEW.length)) : undefined;
      if (file === undefined) return reply(200, await this.dispatch(request, path, query));
      const body = file.body();
      // Disable the Referer header, because the URL contains the token.
      response.writeHead(200, { ...PAGE_HEADERS, 'content-type': file.type, 'referrer-policy': 'no-referrer' });
      response.end(body);
    } catch (error) {
      const isKnown = error instanceof ScenarioError || error instanceof ConfigError;
      reply(
        statusOf(error),
        isKnown ? { error: renderMessage(error.said), phrase: error.said } : { error: String(error) },
      );
    }
  }

  /** Checks a request's Host, Origin and token. Returns the path and query after the token. */
  private authorize(request: IncomingMessage): { readonly path: string; readonly query: string } {
    const { host = '', origin } = request.headers;
    const hosts = [LOOPBACK, 'localhost'].map((name) => `${name}:${this.port}`);
    if (!hosts.includes(host.toLowerCase()) || (origin !== undefined && origin !== `http://${host}`))
      throw new HttpError(403, said`requests from other hosts or origins are not accepted`);
    const [, token = '', path = '', query = ''] = /^\/([^/?]*)([^?]*)\??(.*)$/s.exec(request.url ?? '') ?? [];
    const [given, expected] = [Buffer.from(token), Buffer.from(this.token)];
    if (given.length !== expected.length || !timingSafeEqual(given, expected))
      throw new HttpError(401, said`the token is missing or wrong; append the path to FAULTLINE_URL`);
    return { path, query };
  }

  private async dispatch(request: IncomingMessage, path: string, query: string): Promise<unknown> {
    if (path === '/openapi.json' && request.method === 'GET') return openApi();
    const route = ROUTES.find((candidate) => candidate.path === (path.replace(/\/$/, '') || '/state'));
    if (route === undefined)
      throw new HttpError(404, said`unknown path; the paths are ${ROUTES.map((one) => one.path).join(', ')}`);
    if (route.method !== request.method) throw new HttpError(405, said`${route.path} requires ${route.method}`);
    return route.handle(this.live, (await readParameters(route, request, query)) as never);
  }
}
