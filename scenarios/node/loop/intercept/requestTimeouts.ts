/** Moves `headersTimeout` and `requestTimeout` of an HTTP server in a script to simulated time. */
import type net from 'node:net';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { type ConnectionsList, type HttpSocket, type Parser, connectionsListOf } from '../../internals/http.ts';
import type { TcpHandle } from './tcpHandle.ts';

/** For each parser, a function that returns for how many simulated milliseconds its request has been arriving. */
const ages = new WeakMap<Parser, () => number>();

function expired(this: ConnectionsList, headersTimeoutMs: number, requestTimeoutMs: number): readonly Parser[] {
  const isOver = (ageMs: number, limitMs: number): boolean => limitMs > 0 && ageMs > limitMs;
  const simulated = this.active().filter((parser) => ages.has(parser));
  if (simulated.length === 0)
    return Reflect.apply(Object.getPrototypeOf(this).expired, this, [headersTimeoutMs, requestTimeoutMs]);
  return simulated.filter((parser) => {
    const ageMs = ages.get(parser)?.() ?? 0;
    return isOver(ageMs, requestTimeoutMs) || (parser.incoming?.complete !== false && isOver(ageMs, headersTimeoutMs));
  });
}

/** Times the requests of a newly accepted connection, if its server speaks HTTP. Call it before the server's listeners. */
export const watchRequests = (
  process: ScriptProcess,
  server: net.Server,
  socket: HttpSocket,
  handle: TcpHandle,
): void => {
  const list = connectionsListOf(server);
  if (list === undefined) return;
  const { run } = process.loop;
  let since: number | null = run.nowMicros;
  list.expired = expired;
  handle.afterRead = () => (since = list.active().includes(socket.parser as Parser) ? (since ?? run.nowMicros) : null);
  process.realm.tick(() => {
    const { parser } = socket;
    if (!parser) return;
    // Node.js reuses a parser for other connections.
    ages.set(parser, () => (socket.parser === parser && since !== null ? (run.nowMicros - since) / MICROS_PER_MS : 0));
    socket.once('close', () => void (ages.get(parser)?.() === 0 && ages.delete(parser)));
  });
};
