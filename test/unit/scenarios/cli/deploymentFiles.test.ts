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
