/**
 * The final read: after the recovery phase, one client reads everything that the workload wrote, over the network. It
 * also identifies the serving node: the node that clients are directed to, if it is a primary.
 */
import {
  type Bytes,
  ErrorReply,
  type Host,
  type Reply,
  SetReply,
  bytes,
  ms,
  roleOfWord,
} from '../../../engine/index.ts';
import { freshLocator, locatedClient } from '../../world/client/locate.ts';
import type { ServerClient } from '../../world/client/serverClient.ts';
import type { Locator } from '../../model/topology/serviceLocator.ts';

const CONNECT_TIMEOUT_MS = 1000;
const RETRY_MS = 100;
/**
 * The reason with which the reader closes its connection to retry after error replies. Reports show the server's error
 * instead of this text.
 */
const PARTIAL = 'not all was answered';

export interface FinalReadResult {
  /** `address:port` of the server that the latest attempt read from. `null` before any attempt, and in a cluster. */
  server: string | null;
  /** In a cluster, the `address:port` of the primary that replied for each key. */
  readonly servers: Map<Bytes, Bytes>;
  /** When the read was sent, in simulated microseconds. Writes executed later may be missing. */
  askedAt: number;
  /** Whether the server reported itself as a primary. In a cluster, whether any server did. */
  isPrimary: boolean;
  /** The members, elements or value of each key. `null` if the key does not exist. */
  readonly values: Map<Bytes, ReadonlySet<Bytes> | readonly Bytes[] | Bytes | null>;
  done: boolean;
  /** The last error received, or `null` if there was none. */
  refusal: string | null;
}

/** A key to be read back. */
export interface KeyToRead {
  readonly key: Bytes;
  readonly isSet: boolean;
  readonly isList?: boolean;
  /** Whether only the node that serves the key is needed, not its value. */
  readonly isPlaceOnly?: boolean;
  /** Whether to await this key's reply before the next request. Pending replies can make a real server evict keys. */
  readonly isAlone?: boolean;
}

/**
 * Calls `ask` to send each key's request, and then calls `sent`. `ask` must call `answered` when the reply arrives,
 * unless the connection is lost. After a key with `isAlone`, the next request waits for that call.
 */
export const sendReads = (
  keys: readonly KeyToRead[],
  ask: (wanted: KeyToRead, answered: () => void) => void,
  sent: () => void,
  from: number = 0,
): void => {
  for (let index = from; index < keys.length; index++) {
    const wanted = keys[index] as KeyToRead;
    if (wanted.isAlone === true) return ask(wanted, () => sendReads(keys, ask, sent, index + 1));
    ask(wanted, () => undefined);
  }
  sent();
};

/** The request that reads the whole key. */
export const readCommandOf = ({ key, isSet, isList = false, isPlaceOnly = false }: KeyToRead): readonly Bytes[] => {
  if (isPlaceOnly) return [bytes('EXISTS'), key];
  if (isList) return [bytes('LRANGE'), key, bytes('0'), bytes('-1')];
  return [bytes(isSet ? 'SMEMBERS' : 'GET'), key];
};

export const newFinalRead = (): FinalReadResult => ({
  server: null,
  servers: new Map(),
  askedAt: 0,
  isPrimary: false,
  values: new Map(),
  done: false,
  refusal: null,
});

/** Returns a client program that reads each of `keys`, and retries until it has all their values. */
export const finalReader =
  (locator: Locator, keys: readonly KeyToRead[], result: FinalReadResult, now: () => number) =>
  (host: Host): void => {
    // An ACL may forbid ROLE. The fallback is HELLO, which reports the role to any user.
    let mayAskRole = true;
    const read = (): void => {
      let isWhole = true;
      result.server = client.remote;
      result.askedAt = now();
      client.send([bytes(mayAskRole ? 'ROLE' : 'HELLO')], (reply) => {
        const words = Array.isArray(reply) ? reply.map(String) : [];
        result.isPrimary = roleOfWord(words[mayAskRole ? 0 : words.indexOf('role') + 1] ?? '') === 'primary';
        if (mayAskRole && reply instanceof ErrorReply && /^(?:NOPERM|ERR unknown command)/.test(reply.text))
          mayAskRole = isWhole = false;
      });
      const ask = (wanted: KeyToRead, answered: () => void): void =>
        client.send(readCommandOf(wanted), (reply) => {
          if (reply instanceof ErrorReply) result.refusal = reply.text;
          if (reply !== undefined && isAnswer(reply)) result.values.set(wanted.key, valueOf(reply, wanted));
          else isWhole = false;
          if (reply !== undefined) answered();
        });
      sendReads(keys, ask, () =>
        client.send([bytes('PING')], (reply) => {
          if (reply === undefined) return;
          result.done = isWhole && isAnswer(reply);
          if (result.done) client.end('read');
          else client.close(PARTIAL);
        }),
      );
    };
    const client: ServerClient = locatedClient(host, freshLocator(locator), CONNECT_TIMEOUT_MS, {
      opened: read,
      lost: (reason) => {
        if (result.done) return;
        if (reason !== PARTIAL) result.refusal = reason;
        host.setTimer(ms(RETRY_MS), () => client.open());
      },
    });
    client.open();
  };

/**
 * Whether a reply tells what a key contains, which errors such as LOADING do not. WRONGTYPE does: the key now has
 * another type, so it has lost what was written.
 */
export const isAnswer = (reply: Reply | undefined): boolean =>
  reply !== undefined && (!(reply instanceof ErrorReply) || reply.text.startsWith('WRONGTYPE'));

/** Converts a reply to the value format of `FinalReadResult`. */
export const valueOf = (
  reply: Reply,
  { isList = false }: KeyToRead,
): ReadonlySet<Bytes> | readonly Bytes[] | Bytes | null => {
  if (typeof reply === 'string') return reply;
  const items = reply instanceof SetReply ? reply.items : Array.isArray(reply) ? (reply as readonly Reply[]) : null;
  if (items === null) return null;
  return isList ? (items as readonly Bytes[]) : new Set(items as readonly Bytes[]);
};
