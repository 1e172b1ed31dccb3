/**
 * The final read of a cluster: one client reads every key that the workload wrote from the node that serves its slot,
 * following redirections. Keys that no node serves get no result, but the results for the other keys remain valid.
 */
import { ErrorReply, type Host, type Reply, ms } from '../../../engine/index.ts';
import { ClusterClient } from '../../world/client/cluster/clusterClient.ts';
import type { ClusterService, Locator } from '../../model/topology/serviceLocator.ts';
import {
  type FinalReadResult,
  type KeyToRead,
  finalReader,
  isAnswer,
  readCommandOf,
  sendReads,
  valueOf,
} from './finalRead.ts';

const CONNECT_TIMEOUT_MS = 1000;
const RETRY_MS = 500;
/** The number of failed read attempts after which a key counts as not served. */
const ROUNDS_MAX = 5;

/** Returns the final read's client program, for a cluster or a single primary as the locator specifies. */
export const finalReaderFor = (
  locator: Locator,
  keys: readonly KeyToRead[],
  result: FinalReadResult,
  now: () => number,
): ((host: Host) => void) =>
  locator.cluster === undefined
    ? finalReader(locator, keys, result, now)
    : clusterFinalReader(locator.cluster, locator.password, keys, result, now);

/** Returns a simulated cluster client that reads each of `keys` into `result`, retrying failed reads. */
const clusterFinalReader =
  (
    { nodes }: ClusterService,
    password: string | undefined,
    keys: readonly KeyToRead[],
    result: FinalReadResult,
    now: () => number,
  ) =>
  (host: Host): void => {
    const client = new ClusterClient(host, nodes, password, CONNECT_TIMEOUT_MS, {
      opened: () => read(keys, 1),
      lost: (reason) => {
        if (!result.done) result.refusal = reason;
      },
    });
    const read = (wanted: readonly KeyToRead[], round: number): void => {
      // Record only the first attempt's time: a write executed between retries may or may not appear in the result.
      if (round === 1) result.askedAt = now();
      const missing: KeyToRead[] = [];
      // Count each pending reply, plus one that is released when all requests have been sent.
      let open = wanted.length + 1;
      const answered = (): void => {
        if (--open > 0) return;
        if (missing.length > 0 && round < ROUNDS_MAX) {
          host.setTimer(ms(RETRY_MS), () => read(missing, round + 1));
          return;
        }
        result.isPrimary = result.servers.size > 0;
        result.done = true;
        client.end('read');
      };
      const ask = (want: KeyToRead, next: () => void): void =>
        client.send(readCommandOf(want), (reply) => {
          if (!recordReply(client, result, want, reply)) missing.push(want);
          answered();
          next();
        });
      sendReads(wanted, ask, answered);
    };
    client.open();
  };

/**
 * Records a key's value and the node that served it: the slot's owner, or the ASK target during a migration. Returns
 * false if the reply is missing or an error.
 */
const recordReply = (
  client: ClusterClient,
  result: FinalReadResult,
  want: KeyToRead,
  reply: Reply | undefined,
): boolean => {
  if (reply === undefined) return false;
  if (reply instanceof ErrorReply && !isAnswer(reply)) {
    result.refusal = reply.text;
    return false;
  }
  const { key } = want;
  const owner = client.answeredBy;
  if (owner === null) return false;
  if (want.isPlaceOnly !== true) result.values.set(key, valueOf(reply, want));
  result.servers.set(key, owner);
  return true;
};
