/** Generates what two clients say to one PostgreSQL server, and says it to any server. */
import { serialize } from 'pg-protocol';
import { RandomStream } from '../../../sim/base/random/streams.ts';
import { WireClient } from './wireClient.ts';

export const ROLES = 'CREATE ROLE clerk LOGIN; ALTER ROLE clerk SET work_mem = 777';
export const SCHEMA = `
  CREATE TABLE items (id serial PRIMARY KEY, n int UNIQUE, owner text DEFAULT current_user);
  CREATE UNLOGGED TABLE cache (n int);
  CREATE SCHEMA other; CREATE TABLE other.items (id serial, n int, owner text);
  INSERT INTO items (n) VALUES (1), (2); INSERT INTO cache VALUES (7); INSERT INTO other.items (n) VALUES (100);
  GRANT ALL ON items, cache, items_id_seq TO clerk;
  ALTER TABLE items ENABLE ROW LEVEL SECURITY; CREATE POLICY own ON items USING (owner = current_user);
  CREATE FUNCTION choose(text) RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN set_config('app.chosen', $1, false); END $$`;

const STARTUPS: readonly Record<string, string>[] = [
  {},
  { application_name: 'first', TimeZone: 'Asia/Seoul' },
  { options: '-c search_path=other,public --app.tenant=given' },
  { user: 'clerk' },
];

const SETTINGS = `SELECT current_user, session_user, ${[
  'search_path',
  'TimeZone',
  'work_mem',
  'application_name',
  'transaction_isolation',
]
  .map((name) => `current_setting('${name}')`)
  .join()}, ${['tenant', 'chosen', 'bound'].map((name) => `nullif(current_setting('app.${name}', true), '')`).join()}`;

/** Statements by topic. `#` stands for a small number. */
export const TOPICS: Readonly<Record<string, readonly string[]>> = {
  rows: [
    ...['INSERT INTO items (n) VALUES (#) RETURNING id', 'UPDATE items SET n = n + 10 WHERE n = #', 'TABLE cache'],
    ...[
      'DELETE FROM items WHERE n = #',
      'SELECT * FROM items ORDER BY id',
      'SELECT * FROM items ORDER BY id FOR UPDATE',
    ],
    ...['SELECT 1 / (# - 1)', 'SELEC', '', 'CREATE TABLE made# (id serial)', 'DROP TABLE made#', 'TABLE made#'],
    ...['INSERT INTO cache VALUES (#); SELECT 1 / (# - 1)', 'ALTER SEQUENCE items_id_seq INCREMENT 1#'],
    ...['SET statement_timeout = 600000; SELECT 1', 'SELECT pg_sleep(0.001)', 'COPY cache TO STDOUT'],
  ],
  transactions: [
    ...['BEGIN', 'BEGIN', 'BEGIN ISOLATION LEVEL SERIALIZABLE', 'COMMIT', 'COMMIT', 'COMMIT', 'ROLLBACK'],
    ...['SAVEPOINT s', 'ROLLBACK TO s', 'BEGIN; INSERT INTO cache VALUES (#)', 'COMMIT; BEGIN'],
    ...['BEGIN; SAVEPOINT s', 'ROLLBACK TO s', 'ROLLBACK'],
  ],
  settings: [
    ...[SETTINGS, SETTINGS, SETTINGS, 'SET search_path = other', "SET TIME ZONE 'Europe/Rome'", 'SET work_mem = 10#'],
    ...[
      "SET app.tenant = 'it''s #'",
      "SET LOCAL app.tenant = 'local'",
      "SELECT choose('#')",
      'SET ROLE clerk',
      'RESET ROLE',
    ],
    ...['SET default_transaction_read_only = on', 'SET default_transaction_read_only = off'],
    ...['SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL REPEATABLE READ', 'DISCARD ALL'],
  ],
  prepared: [
    ...['PREPARE p# AS SELECT #', 'PREPARE p# (int) AS SELECT $1; INSERT INTO cache VALUES (#)', 'EXECUTE p#'],
    ...['DEALLOCATE p#', 'DEALLOCATE s#', 'DEALLOCATE ALL', 'SELECT name FROM pg_prepared_statements ORDER BY 1'],
    ...['PREPARE p# AS SELECT #', 'EXECUTE p#', 'EXECUTE p#'],
  ],
  temporary: [
    ...['CREATE TEMP TABLE t# (id serial PRIMARY KEY, n int)', 'INSERT INTO t# (n) VALUES (#)', 'TABLE t#', 'TABLE t#'],
    ...['CREATE TEMP TABLE t# (n int) ON COMMIT DELETE ROWS', 'DROP TABLE t#', 'DISCARD TEMP'],
    ...['CREATE TEMP VIEW cache AS SELECT # AS n', 'TABLE cache'],
  ],
  locks: [
    ...['SELECT pg_try_advisory_lock(#)', 'SELECT pg_try_advisory_lock_shared(#)', 'SELECT pg_advisory_unlock(#)'],
    ...['SELECT pg_try_advisory_lock(-#, #)', 'SELECT pg_try_advisory_xact_lock(#)', 'SELECT pg_advisory_lock(#)'],
    ...['SELECT pg_advisory_unlock_shared(#)', 'SELECT pg_try_advisory_lock(-# * 5000000000)'],
    ...['SELECT pg_advisory_unlock_all()'],
  ],
  channels: [
    'LISTEN c#',
    'LISTEN "C#"',
    'UNLISTEN c#',
    'UNLISTEN *',
    "NOTIFY c#, 'to #'",
    "SELECT pg_notify('C#', '#')",
  ],
  cursors: ['DECLARE c CURSOR WITH HOLD FOR SELECT generate_series(1, 3)', 'FETCH c', 'CLOSE c', 'CLOSE ALL'],
};

const WITH_PARAMETER = [
  'SELECT $1::int * #',
  'INSERT INTO items (n) VALUES ($1) RETURNING id',
  "SELECT set_config('app.bound', $1, false)",
];

export type Step = { readonly client: number } & (
  | { readonly do: 'query' | 'extended' | 'described' | 'copy'; readonly sql: string }
  | { readonly do: 'pipeline'; readonly sql: string; readonly second: string }
  | { readonly do: 'parse'; readonly name: string; readonly sql: string }
  | { readonly do: 'bind' | 'close'; readonly name: string; readonly value: string }
  | {
      readonly do: 'break';
      readonly how: 'terminate' | 'close' | 'reset';
      readonly sql?: string;
      readonly startup: number;
    }
);

export const conversationOf = (seed: number, length: number): { startups: number[]; steps: Step[] } => {
  const random = new RandomStream(`conversation ${seed}`);
  const topics = ['rows', 'transactions', random.pick(Object.keys(TOPICS)), random.pick(Object.keys(TOPICS))];
  const filled = (text: string): string => text.replace(/#/g, () => String(1 + random.below(2)));
  const statement = (): string => filled(random.pick(TOPICS[random.pick([...topics, ...topics.slice(2)])] as string[]));
  const startup = (): number => random.below(STARTUPS.length);
  const step = (): Step => {
    const [client, sql, name] = [random.below(2), statement(), random.pick(['', 's1', 's2'])];
    const how = random.pick(['terminate', 'close', 'reset'] as const);
    const roll = random.below(40);
    if (roll < 20) return { client, do: 'query', sql };
    if (roll < 28) return { client, do: roll < 25 ? 'extended' : 'described', sql };
    // The settings of the startup return only after the round trip of a reset.
    if (roll < 30 && sql !== 'DISCARD ALL')
      return { client, do: 'pipeline', sql, second: filled(random.pick(TOPICS['rows'] as string[])) };
    if (roll < 33) return { client, do: 'parse', name, sql: filled(random.pick(WITH_PARAMETER)) };
    if (roll < 37) return { client, do: roll < 36 ? 'bind' : 'close', name, value: filled('#') };
    if (roll < 38) return { client, do: 'copy', sql: random.pick(['5\n6\n', 'text\n']) };
    return { client, do: 'break', how, startup: startup(), ...(roll < 39 && { sql: 'INSERT INTO cache VALUES (99)' }) };
  };
  return { startups: [startup(), startup()], steps: Array.from({ length }, step) };
};

export const openClient = (url: string, startup: number): Promise<WireClient> =>
  WireClient.open(url, STARTUPS[startup]);

const run = (text: string): Buffer[] => [
  ...[serialize.parse({ text }), serialize.bind(), serialize.describe({ type: 'P' }), serialize.execute()],
];

const copy = async (client: WireClient, data: string): Promise<string[]> => {
  const start = await client.send([serialize.query('COPY cache FROM STDIN')], /copyInResponse|readyForQuery/);
  if (!start.includes('copyInResponse')) return start;
  return client.send([serialize.copyData(Buffer.from(data)), serialize.copyDone()]);
};

/** Performs a step, and returns its answers. After a `break`, the caller opens a new connection. */
export const perform = async (client: WireClient, step: Step): Promise<string[]> => {
  const [sync, flush] = [serialize.sync(), serialize.flush()];
  switch (step.do) {
    case 'query':
      return client.query(step.sql);
    case 'extended':
      return client.send([...run(step.sql), sync]);
    case 'pipeline':
      return client.send([...run(step.sql), ...run(step.second), sync]);
    case 'described': {
      const asked = [serialize.parse({ text: step.sql }), serialize.describe({ type: 'S' }), flush];
      const description = await client.send(asked, /rowDescription|noData|error/);
      return [...description, ...(await client.send([serialize.bind(), serialize.execute(), sync]))];
    }
    case 'parse':
      return client.send([serialize.parse({ name: step.name, text: step.sql }), sync]);
    case 'bind':
      return client.send([serialize.bind({ statement: step.name, values: [step.value] }), serialize.execute(), sync]);
    case 'close':
      return client.send([serialize.close({ type: 'S', name: step.name }), sync]);
    case 'copy':
      return copy(client, step.sql);
    case 'break': {
      // A round trip collects the notifications. With SQL, the connection breaks before the `Sync` that would commit it.
      const answers = await client.send([sync]);
      if (step.sql !== undefined)
        answers.push(...(await client.send([...run(step.sql), flush], /commandComplete|error/)));
      client.end(step.how);
      return [...answers, ...client.notifications];
    }
  }
};
