/**
 * Switches each process of a running deployment between the engine and redis-server while clients write. A process gets
 * SIGTERM, and its replacement uses the same directory, port and configuration file. Replication IDs and data must
 * carry over, resyncs must be partial wherever they are in Redis, and no acknowledged write may be lost.
 */
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { describe, expect, it } from 'vitest';
import { type ServerKind, type ServerProcess, freePort, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { SEED } from '../support/seed.ts';
import { type CommandArgv, anyWrite, runsOf } from '../support/randomCommands.ts';
import { digest, fields, until, untilInSync, untilLinked } from '../support/serverState.ts';
import { sample } from '../support/sample.ts';

/** How many times each process is switched between the engine and redis-server. */
const ROUNDS = runsOf(2);
const WRITERS = 3;
/** The number of writes that must be acknowledged between two switches. */
const WRITES_BETWEEN = 150;
/** The number of random write commands that each writer cycles through. */
const OTHER_WRITES = 1000;

const CONFIGURATION = `# One file for both.
repl-diskless-sync-delay 0
repl-timeout 10
repl-backlog-size 64mb
enable-debug-command "local"

appendfsync everysec
loglevel notice
`;

/** A node with a fixed port and data directory, run alternately by the engine and by redis-server. */
class ServerSlot {
  readonly port: number;
  readonly directory: string;
  readonly name: string;
  kind: ServerKind;
  private readonly file: string;
  private readonly directives: readonly string[];
  private running: ServerProcess | null = null;

  constructor(name: string, root: string, port: number, kind: ServerKind, directives: readonly string[]) {
    this.name = name;
    this.directory = join(root, name);
    this.file = join(root, 'redis.conf');
    this.port = port;
    this.kind = kind;
    this.directives = ['--dir', this.directory, '--save', '3600', '1', ...directives];
    mkdirSync(this.directory);
  }

  async start(): Promise<void> {
    this.running = await startServerProcess(this.kind, this.directives, [], [this.file], this.port);
  }

  async changeOver(): Promise<void> {
    // After a full sync the AOF is rewritten, and the server refuses to shut down until that has finished.
    await until(
      () => fields(this, 'aof_rewrite_in_progress', 'aof_rewrite_scheduled'),
      (states) => states.join() === '0,0',
    );
    expect(await this.running?.stop('SIGTERM'), `${this.kind} as ${this.name} ends in order`).toBe(0);
    this.kind = this.kind === 'redis' ? 'faultline' : 'redis';
    await this.start();
  }

  async stop(): Promise<void> {
    await this.running?.stop();
  }
}

/** Commands that writers must not send, because they would delete or move the tracked set. */
const SWEEPING: ReadonlySet<string> = new Set(['FLUSHALL', 'FLUSHDB', 'SWAPDB']);

/**
 * Adds unique set members one at a time, without retries, and records the acknowledged ones. Sends random writes to
 * keys of every type in between.
 */
class Writer {
  readonly acknowledged: string[] = [];
  private readonly client: Redis;
  private readonly end: Promise<void>;
  private isOver = false;

  constructor(name: string, port: number, seed: number) {
    this.client = new Redis(port, '127.0.0.1', {
      enableReadyCheck: false,
      maxRetriesPerRequest: 0,
      retryStrategy: () => 20,
      autoResendUnfulfilledCommands: false,
    });
    this.client.on('error', () => {});
    const others = sample(anyWrite, { seed, numRuns: OTHER_WRITES }).filter(
      ([command]) => !SWEEPING.has(command ?? ''),
    );
    this.end = this.write(name, others);
  }

  async stop(): Promise<void> {
    this.isOver = true;
    await this.end;
    this.client.disconnect();
  }

  private async write(name: string, others: readonly CommandArgv[]): Promise<void> {
    for (let index = 0; !this.isOver; index++) {
      const [command = 'PING', ...words] = others[index % others.length] ?? [];
      await this.client.call(command, ...words.map((word) => Buffer.from(word, 'latin1'))).catch(() => {});
      const member = `${name}:${index}`;
      const isDone = await this.client.sadd('written', member).then(
        (added) => added === 1,
        () => false,
      );
      if (isDone) this.acknowledged.push(member);
      else await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }
}

interface Deployment {
  readonly primary: ServerSlot;
  readonly replicas: readonly ServerSlot[];
  readonly writers: readonly Writer[];
}

const withDeployment = async (
  directives: readonly string[],
  use: (deployment: Deployment) => Promise<void>,
): Promise<void> => {
  using root = mkdtempDisposableSync(join(tmpdir(), 'faultline-swap-'));
  writeFileSync(join(root.path, 'redis.conf'), CONFIGURATION);
  const primary = new ServerSlot('primary', root.path, await freePort(), 'redis', directives);
  const following = [...directives, '--replicaof', '127.0.0.1', String(primary.port)];
  const replicas: ServerSlot[] = [];
  for (const kind of ['faultline', 'redis'] as const) {
    replicas.push(new ServerSlot(`replica-${kind}`, root.path, await freePort(), kind, following));
  }
  const writers: Writer[] = [];
  try {
    for (const place of [primary, ...replicas]) await place.start();
    for (const replica of replicas) await untilLinked(replica);
    for (let index = 0; index < WRITERS; index++) writers.push(new Writer(`w${index}`, primary.port, SEED + index));
    await use({ primary, replicas, writers });
  } catch (error) {
    throw new Error(`FAULTLINE_INTEROP_SEED=${SEED}: ${String(error)}`, { cause: error });
  } finally {
    await Promise.all(writers.map((writer) => writer.stop()));
    for (const place of [primary, ...replicas]) await place.stop();
  }
};

const total = (writers: readonly Writer[]): number =>
  writers.reduce((sum, writer) => sum + writer.acknowledged.length, 0);

/** Waits until every writer has made progress and both replicas are connected. */
const untilWriting = async ({ writers, replicas }: Deployment): Promise<void> => {
  const before = writers.map((writer) => writer.acknowledged.length);
  await until(
    async () => writers.map((writer) => writer.acknowledged.length),
    (now) => now.every((size, place) => size > (before[place] as number) + WRITES_BETWEEN / WRITERS),
  );
  for (const replica of replicas) await untilLinked(replica);
};

const syncs = async (place: ServerSlot): Promise<{ readonly full: number; readonly partial: number }> => {
  const [full, partial] = await fields(place, 'sync_full', 'sync_partial_ok');
  return { full: Number(full), partial: Number(partial) };
};

/** Asserts that every node has all acknowledged writes and the primary's digest. */
const expectNothingLost = async ({ primary, replicas, writers }: Deployment): Promise<void> => {
  await Promise.all(writers.map((writer) => writer.stop()));
  await untilInSync(primary, replicas);
  for (const place of [primary, ...replicas]) {
    const client = new Redis(place.port, '127.0.0.1');
    const kept = new Set(await client.smembers('written'));
    client.disconnect();
    const lost = writers.flatMap((writer) => writer.acknowledged).filter((member) => !kept.has(member));
    expect(lost, `acknowledged and not on ${place.name}`).toEqual([]);
    expect(await digest(place), place.name).toBe(await digest(primary));
  }
};

describe('switching a running deployment between the engine and redis-server', () =>
  requireRedis(() => {
    it(
      'replacing redis-server with Faultline and back, using RDB files, needs no full sync and loses no write',
      { tags: 'nightly' },
      () =>
        withDeployment([], async (deployment) => {
          const { primary, replicas, writers } = deployment;
          await untilWriting(deployment);
          for (let round = 0; round < ROUNDS; round++) {
            for (const replica of replicas) {
              const before = await syncs(primary);
              const [id] = await fields(primary, 'master_replid');
              await replica.changeOver();
              await untilWriting(deployment);
              expect(await syncs(primary), `${replica.name} is ${replica.kind}`).toEqual({
                full: before.full,
                partial: before.partial + 1,
              });
              expect(await fields(replica, 'master_replid')).toEqual([id]);
            }
            const [id] = await fields(primary, 'master_replid');
            await primary.changeOver();
            await untilWriting(deployment);
            expect(await syncs(primary), `the primary is ${primary.kind}`).toEqual({
              full: 0,
              partial: replicas.length,
            });
            const [fresh, second] = await fields(primary, 'master_replid', 'master_replid2');
            expect(second).toBe(id);
            for (const replica of replicas)
              expect(await fields(replica, 'master_replid', 'master_replid2')).toEqual([fresh, id]);
          }
          expect(total(writers)).toBeGreaterThan(ROUNDS * WRITES_BETWEEN);
          await expectNothingLost(deployment);
        }),
    );

    it(
      'replacing redis-server with Faultline and back, using an AOF, causes full syncs but loses no write',
      { tags: 'nightly' },
      () =>
        withDeployment(['--appendonly', 'yes'], async (deployment) => {
          const { primary, replicas } = deployment;
          await untilWriting(deployment);
          for (let round = 0; round < ROUNDS; round++) {
            for (const replica of replicas) {
              const before = await syncs(primary);
              await replica.changeOver();
              await untilWriting(deployment);
              expect(await syncs(primary), `${replica.name} is ${replica.kind}`).toEqual({
                full: before.full + 1,
                partial: before.partial,
              });
            }
            await primary.changeOver();
            await untilWriting(deployment);
            expect((await syncs(primary)).partial, `the primary is ${primary.kind}`).toBe(0);
          }
          await expectNothingLost(deployment);
        }),
    );
  }));
