/** Asynchronous queries of INFO fields and data digests, for checking that servers agree. */
import type { Reply, Status } from '../../engine/protocol/reply.ts';
import { machine, sleep } from './machine/testMachine.ts';
import { RawClient } from './rawClient.ts';
import { DATABASES, SHORT_LIFE_MS } from './randomCommands.ts';

interface Listening {
  readonly port: number;
}

const WITHIN_MS = 20_000;
const POLL_MS = 20;

/** Polls `ask` until `isRight` accepts its result. On timeout, throws an error that includes the last result. */
export const until = async <Value>(ask: () => Promise<Value>, isRight: (value: Value) => boolean): Promise<Value> => {
  const end = machine().nowMs() + WITHIN_MS;
  for (;;) {
    const value = await ask();
    if (isRight(value)) return value;
    if (machine().nowMs() > end) throw new Error(`still not so after ${WITHIN_MS} ms: ${JSON.stringify(value)}`);
    await sleep(POLL_MS);
  }
};

const withClient = async <Value>(server: Listening, ask: (client: RawClient) => Promise<Value>): Promise<Value> => {
  const client = await RawClient.open(server.port);
  try {
    return await ask(client);
  } finally {
    client.close();
  }
};

/** Returns the values of the named INFO fields, in order. A missing field yields an empty string. */
export const fields = (server: Listening, ...names: readonly string[]): Promise<readonly string[]> =>
  withClient(server, async (client) => {
    const info = String(await client.run('INFO', 'everything'));
    return names.map((name) => new RegExp(`^${name}:([^\r\n]*)`, 'm').exec(info)?.[1] ?? '');
  });

export const field = async (server: Listening, name: string): Promise<string> => (await fields(server, name))[0] ?? '';

export const count = async (server: Listening, name: string): Promise<number> => Number(await field(server, name));

/**
 * Returns whether all expired keys have been deleted. KEYS omits them, DBSIZE counts them, and neither deletes them.
 */
export const areExpiredGone = async (client: RawClient): Promise<boolean> => {
  const asked: Promise<Reply>[] = [];
  for (let database = 0; database < DATABASES; database++) {
    void client.run('SELECT', String(database));
    asked.push(client.run('KEYS', '*'), client.run('DBSIZE'));
  }
  void client.run('SELECT', '0');
  const replies = await Promise.all(asked);
  return replies.every((reply, place) => !Array.isArray(reply) || reply.length === replies[place + 1]);
};

/** Waits until all short-lived keys on an idle primary have expired and been deleted, so that its data is stable. */
export const untilKeysExpired = async (server: Listening): Promise<void> => {
  await sleep(SHORT_LIFE_MS + 2);
  await until(
    () => withClient(server, areExpiredGone),
    (areGone) => areGone,
  );
};

/** Returns the DEBUG DIGEST of a server. Redis and Faultline give the same digest for equal data. */
export const digest = (server: Listening): Promise<string> =>
  withClient(server, async (client) => ((await client.run('DEBUG', 'DIGEST')) as Status).text);

export const untilLinked = (replica: Listening): Promise<string> =>
  until(
    () => field(replica, 'master_link_status'),
    (status) => status === 'up',
  );

/**
 * Waits until every replica's link is up and its offset equals the primary's. The primary must get no writes meanwhile.
 */
export const untilInSync = async (primary: Listening, replicas: readonly Listening[]): Promise<void> => {
  await untilKeysExpired(primary);
  for (const replica of replicas) {
    await untilLinked(replica);
    await until(
      async () => [await field(primary, 'master_repl_offset'), await field(replica, 'master_repl_offset')],
      ([first, second]) => first === second,
    );
  }
};
