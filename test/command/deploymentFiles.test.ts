/** Tests `run` and `check` on deployment files in realistic folder layouts. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { CheckReport } from '../../scenarios/check/table.ts';
import { faultlineAt } from '../support/inProcess.ts';

let directory = '';
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-files-'));
});
afterAll(() => rmSync(directory, { recursive: true }));

const write = (files: Readonly<Record<string, string>>): void => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
};

const faultline = (from: string, ...words: readonly string[]) => faultlineAt({ cwd: join(directory, from) }, ...words);

describe('check', () => {
  test('check refuses to evaluate requirements if an unmodelled service may be a sentinel', async () => {
    write({
      'built.yaml':
        'services:\n  main: { image: redis }\n  copy: { image: redis, command: redis-server --replicaof main 6379 }\n  watch: { build: ./sentinel }\n',
    });
    const { status, errors } = await faultline('.', 'check', 'built.yaml', '--require', 'survives=1machine');
    expect(status).toBe(2);
    expect(errors).toContain(
      'built.yaml: cannot evaluate the requirements, because services.watch is built from source and may be a sentinel',
    );
  });

  test('a deployment that does not work even without faults is NOT CHECKED and fails', async () => {
    write({
      'closed.yaml': `services:\n${[1, 2, 3].map((node) => `  n${node}: { image: redis, command: redis-server --cluster-enabled yes --bind 127.0.0.1 }\n`).join('')}`,
    });
    const { status, out } = await faultline('.', 'check', 'closed.yaml', '--require', 'survives=1machine', '--quiet');
    expect(out).toMatch(
      /^NOT CHECKED: the deployment does not work even without a fault: the cluster was never created:\s+n1\s+listens/,
    );
    expect(status).toBe(1);
  });

  test('paths in a Compose file are resolved relative to the file, not to the working directory', async () => {
    write({
      'deploy/.env': 'DOWN_AFTER=12345\n',
      'deploy/compose.yaml': `
services:
  redis:
    image: redis:7.0
    command: redis-server /etc/redis/redis.conf
    volumes: [./conf/redis.conf:/etc/redis/redis.conf, ./conf/more.conf:/data/more.conf]
    configs: [unused]
  sentinel:
    image: bitnami/redis-sentinel:7.0
    env_file: sentinel.env
    environment: { REDIS_MASTER_HOST: redis, REDIS_MASTER_PASSWORD_FILE: /run/secrets/password }
    secrets: [password]
    deploy: { replicas: 3 }
configs: { unused: { file: ./conf/redis.conf } }
secrets: { password: { file: ./conf/password } }
`,
      'deploy/conf/redis.conf': 'include more.conf\nappendonly yes\n',
      'deploy/conf/more.conf': 'requirepass geheim\n',
      'deploy/conf/password': 'geheim\n',
      'deploy/sentinel.env': 'REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS=${DOWN_AFTER}\n',
    });
    const check = async (from: string, file: string): Promise<CheckReport> => {
      const { out, errors } = await faultline(
        from,
        'check',
        file,
        '--only',
        'redis/kill',
        '--seeds',
        '1',
        '--no-findings',
        '--json',
      );
      expect(errors).toBe('');
      return JSON.parse(out) as CheckReport;
    };
    const { withinMs, faults, warnings } = await check('.', 'deploy/compose.yaml');
    // The time limit is 45 s plus the down-after-milliseconds that `.env` sets.
    expect(withinMs).toBe(57_345);
    expect(warnings).toEqual([]);
    expect(await check('deploy', 'compose.yaml')).toMatchObject({
      withinMs,
      faults: [{ seed: 1, verdict: faults[0]?.verdict }],
    });
  });
});

describe('a Compose file', () => {
  const check = (file: string) =>
    faultline('compose', 'check', file, '--only', 'main/kill', '--seeds', '1', '--no-findings');

  test('check does not warn about dns_opt, or about a web server on a network named redis', async () => {
    write({
      'compose/web.yaml':
        'services:\n  main: { image: redis, dns_opt: ["ndots:1"], networks: [redis] }\n  web: { image: nginx, networks: [redis] }\nnetworks: { redis: {} }\n',
    });
    const { status, out } = await check('web.yaml');
    expect([status, out]).toEqual([0, expect.not.stringMatching(/dns_opt|Not modelled/)]);
  });

  test('check reports a primary whose Dockerfile it cannot interpret', async () => {
    write({
      'compose/built.yaml':
        'services:\n  main: { build: . }\n  copy: { image: redis, command: redis-server --replicaof main 6379 }\n',
      'compose/Dockerfile': 'FROM redis:7.2\nRUN make start\nENTRYPOINT ["/start.sh"]\n',
    });
    expect((await check('built.yaml')).errors).toMatch(
      /the service 'main' is built from source, and its build is not understood/,
    );
  });
});

describe('the declared data size and write rate', () => {
  const GIB = 1024 ** 3;
  const ONE_FAULT = ['--only', 'main/kill', '--seeds', '1', '--workers', '1', '--no-findings', '--json'];
  const sizeOf = async (...words: readonly string[]): Promise<unknown> =>
    JSON.parse((await faultline('sized', 'check', ...words, ...ONE_FAULT)).out).outcome.scope.size;
  beforeAll(() =>
    write({
      'sized/compose.yaml': 'services:\n  main: { image: "redis:7.2", restart: always }\n',
      'sized/faultline.yaml': 'files: [compose.yaml]\nsize: { data: 1GB, writeRate: 1MB/s }\n',
      'sized/flow.yaml':
        '{ apiVersion: v1, kind: Pod, metadata: { name: main }, spec: { containers: [{ name: r, image: "redis:7.2" }] } }\n',
    }),
  );

  test('data size and write rate are read from faultline.yaml, and --data overrides only the data size', async () => {
    expect(await sizeOf()).toMatchObject({ data: GIB, writeRate: GIB / 1024 });
    expect(await sizeOf('--data', '2GB')).toMatchObject({ data: 2 * GIB, writeRate: GIB / 1024 });
  });

  test('the declared size applies to a Kubernetes manifest in YAML flow style', async () => {
    expect(await sizeOf('flow.yaml')).toMatchObject({ data: GIB });
  });

  test('--write-rate reads Mb/s as megabits per second', async () => {
    expect(await sizeOf('--write-rate', '80Mb/s')).toMatchObject({ writeRate: 10_000_000 });
  });

  test('--info takes the data size from used_memory, and the write rate from network input if there are no replicas', async () => {
    const info = (seconds: number): string =>
      `redis_version:7.2.0\nrun_id:a\nserver_time_usec:${seconds * 1e6}\nused_memory:${GIB / 2}\nmaster_repl_offset:0\ntotal_net_input_bytes:${seconds * 2e6}\n`;
    write({ 'sized/info.txt': info(10) + info(12.5) });
    expect(await sizeOf('--info', 'info.txt')).toMatchObject({ data: GIB / 2, writeRate: 2e6 });
  });

  test('a primary that is OOM-killed at every full sync is reported as never recovering', async () => {
    const limit = '{ limits: { memory: 3584Mi } }';
    write({
      'sized/values.yaml': `architecture: replication\nmaster: { resources: ${limit} }\nreplica: { replicaCount: 1, resources: ${limit} }\n`,
    });
    const size = [
      '--data',
      '3GB',
      '--write-rate',
      '10MB/s',
      '--only',
      'master-0/kill',
      '--seeds',
      '1',
      '--no-findings',
    ];
    const { status, out } = await faultline('sized', 'check', 'values.yaml', ...size, '--require', 'rto<=10m');
    expect([status, out]).toEqual([1, expect.stringContaining('to the end of the run')]);
  });

  test('run reports the size given with --data', async () => {
    expect((await faultline('sized', 'run', 'sentinel/primary-power-loss', '--data', '1GB')).out).toContain(
      '1 GB of data',
    );
  });

  test.each([
    [['check', '--data', 'much'], /--data: .*expected a size/],
    [['check', '--write-rate', '100GB/s'], /100 GB\/s/],
    [['run', 'replication/primary-power-loss', '--data', '1GB', '--world', 'real'], /size/],
  ])('the invalid or unsupported size in %j is rejected', async (words, message) => {
    expect(await faultline('sized', ...words)).toMatchObject({ status: 2, errors: expect.stringMatching(message) });
  });
});
