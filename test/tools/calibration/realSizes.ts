/** Measures how long real redis-server processes take to write, save, load and sync gigabytes of data. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ServerProcess, startServerProcess } from '../../support/redisServer.ts';

/** Random hex digits from which values are sliced, so that LZF cannot compress them. */
const POOL = randomBytes(500_000).toString('hex');
const BATCH_BYTES = 500_000;
const POLL_MS = 50;
const WAIT_MS_MAX = 900_000;
const DIRECTIVES = ['--repl-diskless-sync-delay', '0', '--enable-debug-command', 'yes'];

const field = (server: ServerProcess, name: string): string =>
  new RegExp(`^${name}:(.*?)\\r?$`, 'm').exec(server.cli('INFO'))?.[1] ?? '';

/** Polls until `isDone` returns true, and returns the elapsed seconds. */
const until = async (isDone: () => boolean): Promise<number> => {
  const began = performance.now();
  while (!isDone()) {
    if (performance.now() - began > WAIT_MS_MAX) throw new Error('a real server did not finish');
    await sleep(POLL_MS);
  }
  return (performance.now() - began) / 1000;
};

const setOf = (key: number, valueBytes: number): string => {
  const from = (key * 7919) % (POOL.length - valueBytes);
  return `*3\r\n$3\r\nSET\r\n$9\r\n${String(key).padStart(9, '0')}\r\n$${valueBytes}\r\n${POOL.slice(from, from + valueBytes)}\r\n`;
};

/** Writes the keys cyclically while `isWanted` returns true for the numbers of commands and bytes sent so far. */
const write = async (
  server: ServerProcess,
  { keys, valueBytes }: DatasetShape,
  isWanted: (count: number, bytes: number) => Promise<boolean> | boolean,
): Promise<void> => {
  const socket = connect(server.port, '127.0.0.1').resume();
  for (let [count, bytes] = [0, 0]; await isWanted(count, bytes);) {
    const batch = Array.from({ length: Math.ceil(BATCH_BYTES / valueBytes) }, () =>
      setOf(count++ % keys, valueBytes),
    ).join('');
    bytes += batch.length;
    if (!socket.write(batch, 'latin1')) await once(socket, 'drain');
  }
  socket.end();
  await once(socket, 'close');
};

export interface DatasetShape {
  readonly keys: number;
  readonly valueBytes: number;
}

/** The sizes and durations measured on real servers. `writeSeconds` is the CPU time of storing all keys. */
export interface RealTimes {
  readonly dataBytes: number;
  readonly writtenBytes: number;
  readonly writeSeconds: number;
  readonly forkSeconds: number;
  readonly saveSeconds: number;
  readonly loadSeconds: number;
  readonly syncSeconds: number;
  readonly flushSeconds: number;
}

/** Seconds between the last lines of a log that contain these texts. */
const secondsBetween = (log: string, from: string, to: string): number => {
  const timeOf = (text: string): number =>
    Date.parse(
      /^\S+ (\d+ \w+ \d+ [\d:.]+)/.exec(log.split('\n').findLast((line) => line.includes(text)) ?? '')?.[1] ?? '',
    );
  const seconds = (timeOf(to) - timeOf(from)) / 1000;
  if (!(seconds >= 0)) throw new Error(`the log has no '${from}' before '${to}'`);
  return seconds;
};

/** Fills a primary, saves it, loads a replica from that snapshot, and makes the replica do a full sync. */
export const withRealPair = async <Result>(
  shape: DatasetShape,
  use: (times: RealTimes, primary: ServerProcess, replica: ServerProcess) => Promise<Result> | Result,
): Promise<Result> => {
  const primary = await startServerProcess('redis', DIRECTIVES);
  let replica: ServerProcess | undefined;
  try {
    await write(primary, shape, (count) => count < shape.keys);
    const writeSeconds = Number(field(primary, 'used_cpu_user')) + Number(field(primary, 'used_cpu_sys'));
    const dataBytes = Number(field(primary, 'used_memory'));
    const writtenBytes = Number(field(primary, 'total_net_input_bytes'));
    primary.cli('BGSAVE');
    await until(() => primary.log().includes('DB saved on disk'));
    const forkSeconds = Number(field(primary, 'latest_fork_usec')) / 1e6;
    const started = await startServerProcess('redis', DIRECTIVES);
    replica = started;
    copyFileSync(join(primary.directory, 'dump.rdb'), join(started.directory, 'dump.rdb'));
    started.cli('DEBUG', 'RELOAD', 'NOSAVE');
    const loadSeconds = secondsBetween(started.log(), 'Loading RDB produced', 'Done loading RDB');
    started.cli('REPLICAOF', '127.0.0.1', String(primary.port));
    await until(() => started.log().includes('Finished with success'));
    const times = {
      dataBytes,
      writtenBytes,
      writeSeconds,
      forkSeconds,
      saveSeconds: secondsBetween(primary.log(), 'Background saving started', 'DB saved on disk'),
      loadSeconds,
      syncSeconds: secondsBetween(started.log(), 'Full resync from master', 'Finished with success'),
      flushSeconds: secondsBetween(started.log(), 'Flushing old data', 'Loading DB in memory'),
    };
    return await use(times, primary, started);
  } finally {
    await Promise.all([primary.stop(), replica?.stop()]);
  }
};

/** Whether a full sync under this load overflows the limit twice, rather than ending with a replica in sync. */
export const loopsOnReal = async (
  primary: ServerProcess,
  replica: ServerProcess,
  shape: DatasetShape,
  { writeRate, limitBytes }: { readonly writeRate: number; readonly limitBytes: number },
): Promise<boolean> => {
  const drops = (): number => primary.log().split('overcoming of output buffer limits').length;
  const synced = (): number => replica.log().split('Finished with success').length;
  replica.cli('REPLICAOF', 'NO', 'ONE');
  replica.cli('SET', 'diverged', '1');
  primary.cli('CONFIG', 'SET', 'client-output-buffer-limit', `replica ${limitBytes} 0 0`);
  const [dropsBefore, syncedBefore, began] = [drops(), synced(), performance.now()];
  const loops = (): boolean => drops() >= dropsBefore + 2;
  const converges = (): boolean => drops() === dropsBefore && synced() > syncedBefore;
  replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
  await write(primary, shape, async (_, bytes) => {
    await sleep(Math.max(0, (bytes / writeRate) * 1000 - (performance.now() - began)));
    return !loops() && !converges() && performance.now() - began < WAIT_MS_MAX;
  });
  const result = loops();
  await until(() => !replica.cli('PING').includes('LOADING') && field(replica, 'master_link_status') === 'up');
  return result;
};
