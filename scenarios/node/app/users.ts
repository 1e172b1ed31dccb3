/**
 * Runs the `users` function of an application's mocks. It shares the application's process, and sends real HTTP requests
 * to its servers, but only a request in progress keeps that process alive.
 */
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import type { PeerPlace } from '../../../sim/run/live/peerNetwork.ts';
import type { Mocks } from '../runtime/mocks.ts';
import { runInBackground } from '../loop/context.ts';
import type { ScriptProcess } from '../loop/scriptProcess.ts';

interface UserRequest {
  readonly method?: string;
  readonly url?: string;
  readonly headers?: http.OutgoingHttpHeaders;
  /** Text and bytes are sent as they are, and any other value as JSON. */
  readonly body?: unknown;
  readonly timeoutMs?: number;
}

interface UserResponse {
  readonly status: number | undefined;
  readonly headers: http.IncomingHttpHeaders;
  readonly body: string;
}

const send = (request: UserRequest, places: readonly PeerPlace[]): Promise<UserResponse> =>
  new Promise((resolve, reject) => {
    const { url = '/', headers, body, timeoutMs, method = body === undefined ? 'GET' : 'POST' } = request;
    const { host, port, pathname, search } = new URL(url, 'http://localhost');
    const place = places.find((one) => port === '' || one.port === Number(port));
    if (place === undefined) throw Object.assign(new Error(`connect ECONNREFUSED ${host}`), { code: 'ECONNREFUSED' });
    const isData = body === undefined || typeof body === 'string' || body instanceof Uint8Array;
    const content = isData ? body : JSON.stringify(body);
    const path = pathname + search;
    const sent = (place.isTls ? https : http).request({
      ...{ host: place.address === '0.0.0.0' ? '127.0.0.1' : place.address, port: place.port, method, path },
      // A connection that was kept open would keep a server from closing.
      agent: false,
      headers: {
        host,
        ...(!isData && { 'content-type': 'application/json' }),
        ...(content !== undefined && { 'content-length': Buffer.byteLength(content) }),
        ...headers,
      },
    });
    const giveUp = (): void => {
      const error = new Error(`no answer to ${method} ${path} within ${timeoutMs} ms`);
      reject(Object.assign(error, { name: 'TimeoutError', code: 'ETIMEDOUT' }));
      sent.destroy();
    };
    const timer = timeoutMs === undefined ? undefined : setTimeout(giveUp, timeoutMs);
    sent.on('error', reject).on('close', () => clearTimeout(timer));
    sent.on('response', (response) =>
      text(response).then(
        (all) => resolve({ status: response.statusCode, headers: response.headers, body: all }),
        reject,
      ),
    );
    sent.end(content);
  });

/** Calls `users`. Its requests wait until the application first listens. */
export const startUsers = (process: ScriptProcess, users: NonNullable<Mocks['users']>): void => {
  const { loop, peers } = process;
  const listening = new Promise<void>((resolve) =>
    loop.when(
      () => peers.hasListened || process.isKilled,
      () => process.enter(resolve),
    ),
  );
  const request = (given: UserRequest = {}): Promise<UserResponse> => listening.then(() => send(given, peers.places));
  runInBackground(() => users({ request }));
};
