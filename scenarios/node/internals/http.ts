/** The undocumented parts of Node's HTTP server, its agents and `fetch`. */
import type net from 'node:net';
import { hiddenValueOf } from './symbols.ts';

/** The method of a response that formats its status line and headers. */
export const HEADER_METHOD = '_storeHeader';

/** The name of the copy of undici that implements `fetch`, among Node's own modules. */
export const UNDICI = 'internal/deps/undici/undici';
/** The keys of undici's global dispatcher, one for each version of its interface. */
export const DISPATCHERS: readonly symbol[] = [1, 2].map((version) => Symbol.for(`undici.globalDispatcher.${version}`));

export interface AgentInternals {
  readonly sockets: Record<string, readonly unknown[]>;
  readonly freeSockets: Record<string, readonly unknown[]>;
  readonly requests: Record<string, readonly unknown[]>;
  totalSocketCount: number;
}

/** Node's native parser of one connection. */
export interface Parser {
  /** The last request whose headers have arrived. */
  readonly incoming: { readonly complete: boolean } | null;
}

/** The parsers of a server. Node.js calls `expired` periodically, and answers their connections with 408. */
export interface ConnectionsList {
  /** Returns those in the middle of a request, or before their first. */
  active(): readonly Parser[];
  expired(headersTimeoutMs: number, requestTimeoutMs: number): readonly Parser[];
}

export interface HttpSocket extends net.Socket {
  readonly parser?: Parser | null;
}

/** Returns the parsers of a listening server, or undefined if it does not speak HTTP. */
export const connectionsListOf = (server: net.Server): ConnectionsList | undefined =>
  hiddenValueOf(server, 'http.server.connections') as ConnectionsList | undefined;
