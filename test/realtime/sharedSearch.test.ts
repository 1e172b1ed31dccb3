/**
 * Tests `explore --queue` with worker processes and a real redis-server as the queue. Whichever process dies, the
 * report must equal that of a single-process search.
 */
import { pathToFileURL } from 'node:url';
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { once } from 'node:events';
import { createServer } from 'node:tls';
import { QueueEvents } from 'bullmq';
import { Redis } from 'ioredis';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { NO_CUSTOM_MODULES } from '../../scenarios/node/replay/customModules.ts';
import { connectTo, parseRedisAddress } from '../../scenarios/cli/explore/queue/redisConnection.ts';
import {
  PREFIX,
  announce,
  capabilitiesOf,
  queueName,
  recordRejection,
  takeRejections,
} from '../../scenarios/cli/explore/queue/sharedSearch.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { COMMAND, type CliResult } from '../support/programs.ts';
import { type ServerProcess, eventually, freePort, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';

const small = {
  ...resolvedScenario('replication/link-cut'),
  name: 'test/small',
  plan: [{ when: { atMs: 300 }, do: 'pause', target: 'a replica', forMs: 200 }],
  durationMs: 1000,
  settlingMs: 500,
  expects: { verdicts: {} },
};
const OWN = "export const property = ({ seed }) => (seed % 50 === 7 ? 'one in fifty' : null);\n";

interface Running {
  readonly child: ChildProcess;
  readonly ended: Promise<CliResult>;
  readonly errors: () => string;
}

describe('a search on several machines', () =>
  requireRedis(() => {
    let directory = '';
    let redis: ServerProcess;
    let address = '';
    let running: Running[] = [];
    beforeAll(async () => {
      directory = mkdtempSync(join(tmpdir(), 'faultline-queue-'));
      writeFileSync(join(directory, 'small.json'), JSON.stringify(small));
      writeFileSync(join(directory, 'own.mjs'), OWN);
      writeFileSync(join(directory, 'other.mjs'), OWN.replace('one in fifty', 'another'));
      redis = await startServerProcess('redis');
      address = `redis://127.0.0.1:${redis.port}`;
    });
    afterEach(async () => {
      for (const { child } of running) child.kill('SIGKILL');
      await Promise.all(running.map(({ ended }) => ended));
      running = [];
      redis.cli('FLUSHALL');
    });
    afterAll(async () => {
      await redis.stop();
      rmSync(directory, { recursive: true });
    });

    const start = (...words: readonly string[]): Running => {
      const child = spawn(process.execPath, [COMMAND, ...words], { cwd: directory, stdio: ['ignore', 'pipe', 'pipe'] });
      let [out, errors] = ['', ''];
      child.stdout.on('data', (chunk: Buffer) => (out += chunk.toString()));
      child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()));
      const ended = new Promise<CliResult>((resolve) => {
        child.on('close', (status) => resolve({ status, out, errors }));
      });
      const one = { child, ended, errors: () => errors };
      running.push(one);
      return one;
    };
    const worker = (...words: readonly string[]): Running => start('worker', address, '--workers', '1', ...words);
    const SEARCH = ['explore', 'small.json', '--json', '--out', 'failures'];

    test(
      'a distributed search prints an identical report although workers are repeatedly killed',
      { tags: 'nightly' },
      async () => {
        const words = [...SEARCH, '--seeds', '150', '--machines', '2', '--property', 'own.mjs'];
        const alone = await start(...words).ended;
        expect(alone.status).toBe(1);
        const own = { ...NO_CUSTOM_MODULES, property: pathToFileURL(join(directory, 'own.mjs')).href };
        const events = new QueueEvents(queueName(capabilitiesOf(own)), {
          connection: { host: '127.0.0.1', port: redis.port },
          prefix: PREFIX,
        });
        await events.waitUntilReady();
        const workers = [1, 2, 3].map(() => worker('--property', 'own.mjs'));
        let begun = 0;
        let killed = 0;
        events.on('active', () => {
          begun++;
          if (begun % 30 !== 0) return;
          workers.shift()?.child.kill('SIGKILL');
          killed++;
          workers.push(worker('--property', 'own.mjs'));
        });
        const shared = await start(...words, '--queue', address).ended;
        await events.close();
        expect(killed).toBeGreaterThan(3);
        expect([shared.status, shared.out]).toEqual([alone.status, alone.out]);
      },
    );

    test(
      'a distributed search that is killed and resumed prints the same report as a local search',
      { tags: 'nightly' },
      async () => {
        const words = [...SEARCH, '--seeds', '260', '--machines', '2'];
        const alone = start(...words);
        worker();
        worker();
        const state = join(directory, 'state.json');
        const first = start(...words, '--queue', address, '--resume', state);
        const roundsOf = (): number =>
          existsSync(state)
            ? (JSON.parse(readFileSync(state, 'utf8')) as { campaigns: [{ state: { rounds: number } }] }).campaigns[0]
                .state.rounds
            : 0;
        await eventually(roundsOf, (rounds) => rounds > 0, 60_000);
        first.child.kill('SIGKILL');
        await first.ended;
        expect(roundsOf()).toBeLessThan(3);
        const second = await start(...words, '--queue', address, '--resume', state).ended;
        expect(second.status).toBe(0);
        expect(second.out).toBe((await alone.ended).out);
        expect(JSON.parse(second.out)).toMatchObject({ runs: 260, rounds: 3 });
      },
    );

    test(
      'a distributed search survives a restart of the queue server that loses all its data',
      { tags: 'nightly' },
      async () => {
        const words = [...SEARCH, '--seeds', '130'];
        const alone = start(...words);
        const server = await startServerProcess('redis');
        const target = `redis://127.0.0.1:${server.port}`;
        start('worker', target, '--workers', '1');
        const shared = start(...words, '--queue', target);
        await eventually(
          () => Number(server.cli('XLEN', `${PREFIX}:${queueName(capabilitiesOf(NO_CUSTOM_MODULES))}:events`)),
          (length) => length > 60,
          60_000,
        );
        await server.stop();
        const again = await startServerProcess('redis', [], [], [], server.port);
        try {
          expect([(await shared.ended).status, (await shared.ended).out]).toEqual([0, (await alone.ended).out]);
        } finally {
          await again.stop();
        }
      },
    );

    test(
      'the queue works without @admin, and other missing ACL permissions give a one-line error',
      { tags: 'nightly' },
      async () => {
        const words = [...SEARCH, '--seeds', '8'];
        redis.cli('ACL', 'SETUSER', 'plain', 'on', '>secret', '~*', '&*', '+@all', '-@admin');
        const target = `redis://plain:secret@127.0.0.1:${redis.port}`;
        const [alone, helper] = [start(...words), start('worker', target, '--workers', '1')];
        expect(await start(...words, '--queue', target).ended).toMatchObject({
          status: 0,
          out: (await alone.ended).out,
        });
        helper.child.kill('SIGKILL');
        for (const denied of ['-@scripting', '-hset']) {
          redis.cli('ACL', 'SETUSER', 'plain', '+@all', denied);
          const { status, errors } = await start(...words, '--queue', target).ended;
          expect([status, errors]).toEqual([2, expect.stringMatching(/: cannot be accessed \(NOPERM .*\)\n$/)]);
        }
      },
    );

    test(
      'a search reports that its queue server was demoted, and continues once it is a primary again',
      { tags: 'nightly' },
      async () => {
        const words = [...SEARCH, '--seeds', '8', '--queue', address];
        const other = await startServerProcess('redis');
        const search = start(...words);
        try {
          await eventually(search.errors, (errors) => errors.includes('waiting for workers'), 30_000);
          redis.cli('REPLICAOF', '127.0.0.1', String(other.port));
          expect(await start(...words).ended).toMatchObject({
            status: 2,
            errors: `faultline: ${address}: this is a read-only replica; use the address of its primary\n`,
          });
          await eventually(search.errors, (errors) => errors.includes('has become a read-only replica'), 30_000);
        } finally {
          redis.cli('REPLICAOF', 'NO', 'ONE');
          await other.stop();
        }
        worker();
        const { status, errors } = await search.ended;
        expect(status, errors).toBe(0);
      },
    );

    test('a TLS connection to the queue server sends the host name with SNI', async () => {
      const names: string[] = [];
      const endpoint = createServer({
        SNICallback: (name, done) => {
          names.push(name);
          done(new Error('no certificate'));
        },
      });
      const port = await freePort();
      await once(endpoint.listen(port, '127.0.0.1'), 'listening');
      onTestFinished(() => void endpoint.close());
      await expect(connectTo(parseRedisAddress(`rediss://localhost:${port}`, '--queue'))).rejects.toThrow('localhost');
      expect(names).toEqual(['localhost']);
    });

    test('a cluster node is rejected as the queue server, with or without assigned slots', async () => {
      const node = await startServerProcess('redis', ['--cluster-enabled', 'yes']);
      onTestFinished(async () => void (await node.stop()));
      const connect = () => connectTo(parseRedisAddress(`redis://127.0.0.1:${node.port}`, '--queue'));
      await expect(connect()).rejects.toThrow('cannot run on Redis Cluster');
      node.cli('CLUSTER', 'ADDSLOTSRANGE', '0', '16383');
      await eventually(
        () => node.cli('CLUSTER', 'INFO'),
        (info) => info.includes('cluster_state:ok'),
      );
      await expect(connect()).rejects.toThrow('cannot run on Redis Cluster');
    });

    test('rejected workers are reported exactly once, even if the queue server is demoted meanwhile', async () => {
      const client = await connectTo(parseRedisAddress(address, '--queue'));
      onTestFinished(() => client.disconnect());
      await recordRejection(client, 'queue', 'a worker');
      redis.cli('REPLICAOF', '127.0.0.1', String(await freePort()));
      client.once('close', () => redis.cli('REPLICAOF', 'NO', 'ONE'));
      expect([await takeRejections(client, 'queue'), await takeRejections(client, 'queue')]).toEqual([
        ['a worker'],
        [],
      ]);
    });

    test('a worker with another build or custom code is rejected, and the search reports the reason', async () => {
      const search = start(...SEARCH, '--seeds', '64', '--property', 'own.mjs', '--queue', address);
      await eventually(
        () => search.errors(),
        (errors) => errors.includes('waiting for workers'),
      );
      expect(search.errors()).toBe(
        `faultline: waiting for workers: run npx --no -- faultline worker ${address} on one or more machines\n`,
      );
      expect(await worker('--property', 'other.mjs').ended).toMatchObject({
        status: 2,
        errors: expect.stringContaining(
          "rejected: the code of its --property other.mjs differs from the search's --property own.mjs\n",
        ) as string,
      });
      expect(await worker().ended).toMatchObject({
        status: 2,
        errors: expect.stringContaining('rejected: the search requires --property own.mjs\n') as string,
      });
      await eventually(
        () => search.errors(),
        (errors) => errors.includes('was rejected: the search requires --property own.mjs'),
      );
      worker('--property', 'own.mjs');
      expect((await search.ended).status).toBe(1);
      redis.cli('FLUSHALL');
      const client = new Redis(redis.port, '127.0.0.1');
      await announce(client, { build: '0.0.9-abc', own: [] });
      client.disconnect();
      expect((await worker().ended).errors).toMatch(
        /rejected: it runs build .*, but the search requires 0\.0\.9-abc\n$/,
      );
    });

    test(
      'a failed login or connection to the queue server gives a one-line error without the password',
      { tags: 'nightly' },
      async () => {
        redis.cli('CONFIG', 'SET', 'requirepass', 'secret');
        try {
          const { port } = redis;
          for (const command of [['worker'], [...SEARCH, '--queue']]) {
            expect(await start(...command, address).ended).toEqual({
              status: 2,
              out: '',
              errors: `faultline: ${address}: password required: redis://:PASSWORD@host:6379\n`,
            });
            expect(await start(...command, `redis://:wrong@127.0.0.1:${port}`).ended).toEqual({
              status: 2,
              out: '',
              errors: `faultline: ${address}: invalid username or password\n`,
            });
          }
        } finally {
          redis.cli('-a', 'secret', 'CONFIG', 'SET', 'requirepass', '');
        }
        const gone = await startServerProcess('redis');
        await gone.stop();
        expect(await start('worker', `redis://127.0.0.1:${gone.port}`).ended).toEqual({
          status: 2,
          out: '',
          errors: `faultline: redis://127.0.0.1:${gone.port}: connection refused\n`,
        });
      },
    );
  }));
