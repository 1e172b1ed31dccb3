/**
 * Custom workloads and a custom invariant, written as a library user would: expiring keys, and key pairs that are
 * written in one transaction and read from a replica, which must never show half of a transaction.
 */
import {
  RedisClient,
  type CheckFactory,
  type OwnWorkload,
  Violations,
  type WorkloadFactory,
} from '../../../sim/index.ts';
import { type Bytes, type Host, bytes, causeId, ms } from '../../../engine/index.ts';

const PERIOD_MS = 50;
const PAIR_READ_MS = 5;
const CONNECT_TIMEOUT_MS = 1000;
const KEYS = 20;
/** The value size. It exceeds a TCP segment, so that the network can split a transaction. */
const VALUE_BYTES = 20_000;

/** Creates a workload that calls `tick` every `periodMs` with an open connection to the server. */
const clientOf = (
  name: string,
  server: string,
  periodMs: number,
  tick: (client: RedisClient, count: number) => void,
): OwnWorkload => ({
  name,
  zone: 'zone-a',
  keys: [],
  program: (host: Host) => {
    const client = new RedisClient(host, CONNECT_TIMEOUT_MS, {});
    let count = 0;
    const due = (): void => {
      if (client.isOpen) tick(client, count++);
      else if (!client.isOpening) client.open({ host: bytes(server), port: 6379 });
      host.setTimer(ms(periodMs), due);
    };
    due();
  },
});

const ignore = (): void => {};

/** A workload that sets keys with a TTL of 200 ms. */
export const expiringKeys: WorkloadFactory = () =>
  clientOf('expiring', 'redis-main', PERIOD_MS, (client, count) => {
    client.send(
      [bytes('SET'), bytes(`short:${count % KEYS}`), bytes(String(count)), bytes('PX'), bytes('200')],
      ignore,
    );
  });

const PAIR: readonly [Bytes, Bytes] = [bytes('pair:left'), bytes('pair:right')];

const pairValue = (count: number): Bytes => bytes(`${count}:`.padEnd(VALUE_BYTES, '.'));

/** A workload that writes the same value to two keys in one transaction. */
export const pairWriter: WorkloadFactory = () =>
  clientOf('pairs', 'redis-main', PERIOD_MS, (client, count) => {
    const value = pairValue(count);
    client.send([bytes('MULTI')], ignore);
    for (const key of PAIR) client.send([bytes('SET'), key, value], ignore);
    client.send([bytes('EXEC')], ignore);
  });

/** Creates a workload that reads the key pair from a replica, and an invariant that both values were always equal. */
export const wholePairs = (): { readonly check: CheckFactory; readonly workload: WorkloadFactory } => {
  let violations = new Violations();
  let read = 0;
  let now: () => number;
  return {
    // The invariant is created at the start of each run, so the shared state is reset here.
    check: (world) => {
      ({ now } = world);
      violations = new Violations();
      read = 0;
      return {
        name: 'transactions-are-whole',
        isSafety: true,
        finish: () => violations.result(read, 'pairs read from a replica'),
      };
    },
    workload: () =>
      clientOf('pair-reader', 'redis-replica-1', PAIR_READ_MS, (client) => {
        client.send([bytes('MGET'), ...PAIR], (reply) => {
          if (!Array.isArray(reply)) return;
          read++;
          const [left, right] = reply.map((value) =>
            typeof value === 'string' ? value.slice(0, value.indexOf(':')) : 'nothing',
          );
          if (left !== right)
            violations.add(`a replica showed ${left} beside ${right}, which one transaction wrote`, causeId(0), [
              {
                at: now(),
                node: 'redis-replica-1',
                what: `redis-replica-1 has returned ${left} for pair:left and ${right} for pair:right.`,
              },
            ]);
        });
      }),
  };
};
