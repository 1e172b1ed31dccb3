/** `run` and `check` on deployment files as they lie in somebody's folders. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { CheckReport } from '../../../../scenarios/check/table.ts';
import { COMMAND } from '../../../support/programs.ts';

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

const faultline = (
  from: string,
  ...words: readonly string[]
): { readonly status: number | null; readonly out: string; readonly errors: string } => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...words], {
    encoding: 'utf8',
    cwd: join(directory, from),
  });
  return { status, out: stdout, errors: stderr };
};

describe('check', () => {
  test('a requirement is not judged where the sentinels were left out', () => {
    write({
      'built.yaml':
        'services:\n  main: { image: redis }\n  copy: { image: redis, command: redis-server --replicaof main 6379 }\n  watch: { build: ./sentinel }\n',
    });
    const { status, errors } = faultline('.', 'check', 'built.yaml', '--require', 'survives=1machine');
    expect(status).toBe(2);
    expect(errors).toContain(
      'built.yaml: cannot evaluate the requirements, because services.watch is built from source and may be a sentinel',
    );
  });

  test('what serves nobody with nothing broken is not checked, and meets no requirement', () => {
    write({
      'closed.yaml': `services:\n${[1, 2, 3].map((node) => `  n${node}: { image: redis, command: redis-server --cluster-enabled yes --bind 127.0.0.1 }\n`).join('')}`,
    });
    const { status, out } = faultline('.', 'check', 'closed.yaml', '--require', 'survives=1machine', '--quiet');
    expect(out).toMatch(
      /^NOT CHECKED: no client is served, even without a fault: the cluster was never created: n1\s+listens/,
    );
    expect(status).toBe(1);
  });

  test('what a file refers to lies beside it, wherever the command is typed', () => {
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
    const check = (from: string, file: string): CheckReport => {
      const { out, errors } = faultline(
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
    const { withinMs, faults, warnings } = check('.', 'deploy/compose.yaml');
    // 45 s more than what sentinels wait, which `.env` says.
    expect(withinMs).toBe(57_345);
    expect(warnings).toEqual([]);
    expect(check('deploy', 'compose.yaml')).toMatchObject({
      withinMs,
      faults: [{ seed: 1, verdict: faults[0]?.verdict }],
    });
  });
});

describe('a Compose file', () => {
  const check = (file: string) =>
    faultline('compose', 'check', file, '--only', 'main/kill', '--seeds', '1', '--no-findings');

  test('has no warning about DNS options, or about a web server on a network named after Redis', () => {
    write({
      'compose/web.yaml':
        'services:\n  main: { image: redis, dns_opt: ["ndots:1"], networks: [redis] }\n  web: { image: nginx, networks: [redis] }\nnetworks: { redis: {} }\n',
    });
    const { status, out } = check('web.yaml');
    expect([status, out]).toEqual([0, expect.not.stringMatching(/dns_opt|Not modelled/)]);
  });

  test('whose primary has a build that is not understood says so', () => {
    write({
      'compose/built.yaml':
        'services:\n  main: { build: . }\n  copy: { image: redis, command: redis-server --replicaof main 6379 }\n',
      'compose/Dockerfile': 'FROM redis:7.2\nRUN make start\nENTRYPOINT ["/start.sh"]\n',
    });
    expect(check('built.yaml').errors).toMatch(
      /the service 'main' is built from source, and its build is not understood/,
    );
  });
});

describe('a declared size', () => {
  const GIB = 1024 ** 3;
  const ONE_FAULT = ['--only', 'main/kill', '--seeds', '1', '--workers', '1', '--no-findings', '--json'];
  const sizeOf = (...words: readonly string[]): unknown =>
    JSON.parse(faultline('sized', 'check', ...words, ...ONE_FAULT).out).outcome.scope.size;
  beforeAll(() =>
    write({
      'sized/compose.yaml': 'services:\n  main: { image: "redis:7.2", restart: always }\n',
      'sized/faultline.yaml': 'files: [compose.yaml]\nsize: { data: 1GB, writeRate: 1MB/s }\n',
      'sized/flow.yaml':
        '{ apiVersion: v1, kind: Pod, metadata: { name: main }, spec: { containers: [{ name: r, image: "redis:7.2" }] } }\n',
    }),
  );

  test('comes from faultline.yaml, and a flag overrides one field', () => {
    expect(sizeOf()).toMatchObject({ data: GIB, writeRate: GIB / 1024 });
    expect(sizeOf('--data', '2GB')).toMatchObject({ data: 2 * GIB, writeRate: GIB / 1024 });
  });

  test('applies to a manifest in flow style', () => {
    expect(sizeOf('flow.yaml')).toMatchObject({ data: GIB });
  });

  test('reads Mb/s as bits', () => {
    expect(sizeOf('--write-rate', '80Mb/s')).toMatchObject({ writeRate: 10_000_000 });
  });

  test('takes the rate of a server without replicas from what it received, and --info overrides the file', () => {
    const info = (seconds: number): string =>
      `redis_version:7.2.0\nrun_id:a\nserver_time_usec:${seconds * 1e6}\nused_memory:${GIB / 2}\nmaster_repl_offset:0\ntotal_net_input_bytes:${seconds * 2e6}\n`;
    write({ 'sized/info.txt': info(10) + info(12.5) });
    expect(sizeOf('--info', 'info.txt')).toMatchObject({ data: GIB / 2, writeRate: 2e6 });
  });

  test('a primary that is OOM-killed at every full sync never recovers, wherever the run ends', () => {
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
    const { status, out } = faultline('sized', 'check', 'values.yaml', ...size, '--require', 'rto<=10m');
    expect([status, out]).toEqual([1, expect.stringContaining('never recovers')]);
  });

  test('is reported by run', () => {
    expect(faultline('sized', 'run', 'sentinel/primary-power-loss', '--data', '1GB').out).toContain('1 GB of data');
  });

  test.each([
    [['check', '--data', 'much'], /--data: .*expected a size/],
    [['check', '--write-rate', '100GB/s'], /100 GB\/s/],
    [['run', 'replication/primary-power-loss', '--data', '1GB', '--world', 'real'], /size/],
  ])('%j is refused', (words, message) => {
    expect(faultline('sized', ...words)).toMatchObject({ status: 2, errors: expect.stringMatching(message) });
  });
});
