/** Tests the rollout of fixes to a running deployment: which are safe, their steps, and which `--fix` writes. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { NodeCheckOptions } from '../../scenarios/api/libraryCheck.ts';
import { readSeed } from '../simulation/resolvedScenario.ts';
import { checkDeployment, faultlineAt } from '../support/inProcess.ts';
import { composeFile } from './deployments.ts';

const caseText = (file: string): string => readFileSync(new URL(`cases/${file}`, import.meta.url), 'utf8');
const AOF = caseText('fix-aof.compose.yaml');

const check = async (file: string, text: string, options: NodeCheckOptions = {}) => {
  const result = await checkDeployment([{ file, text }], { only: '/kill', withinMs: 10_000, ...options });
  const fixOf = (id: string) => result.findings.find((one) => one.id === id)?.mend ?? expect.fail(`no fix for ${id}`);
  return { ...result, fixOf };
};

const single = (command: string, more = ''): string =>
  `services:\n  db:\n    image: redis:7.2\n    restart: always\n    command: redis-server ${command}\n${more}    volumes: ["d:/data"]\nvolumes: {d: {}}\n`;

describe('rollouts', () => {
  test('a patch that includes a migration says to deploy the persistence fix separately first', async () => {
    const { fixed } = await check('compose.yaml', single('--save 900 1'), { fix: true, migrate: true });
    expect(fixed?.included).toEqual(['restarts-empty', 'empty-password']);
    expect(fixed?.rollout.steps[0]).toMatch(/^First deploy the fixes for restarts-empty alone/);
  });

  test('enabling the AOF needs a migration if the chart disables CONFIG', async () => {
    const values = 'architecture: standalone\ncommonConfiguration: |-\n  appendonly no\n  save 900 1\n';
    const { fixOf } = await check('values.yaml', `${values}master:\n  disableCommands: [FLUSHALL, CONFIG]\n`);
    expect(fixOf('restarts-empty').rollout).toMatchObject({
      safety: 'migration',
      steps: expect.arrayContaining([expect.stringContaining('ignores dump.rdb')]),
    });
  });

  test('a maxmemory fix first asks to check used_memory, and its diff redacts a nearby token', async () => {
    const more = '    labels: [https://9f8e7d6c5b4a39281706@errors.example/1]\n    mem_limit: 1g\n';
    const { fixOf } = await check('compose.yaml', single('--appendonly yes --requirepass example', more));
    expect(fixOf('memory-limit-kills').rollout?.steps[0]).toMatch(/^Check that used_memory .* below 768mb/);
    expect(fixOf('memory-limit-kills').diff).toContain('https://[redacted]@errors.example');
  });

  test('a server whose ACL forbids ROLE is checked like any other', async () => {
    const user = '--appendonly yes --user default on ">example" "~*" +@all -@admin';
    const { report } = await check('compose.yaml', single(user), { findings: false });
    expect(report.faults.map(({ availability, verdict }) => [availability, verdict])).toEqual([
      ['serves on', 'serves on'],
    ]);
  });

  test('the AOF is enabled with CONFIG SET first, because a restart would ignore the snapshot', async () => {
    const { fixOf, fixed } = await check('compose.yaml', AOF, { fix: true });
    expect(fixOf('restarts-empty').rollout).toMatchObject({
      safety: 'steps',
      hazard: 'acknowledged writes are lost: the whole dataset',
      steps: [
        expect.stringContaining('CONFIG SET appendonly yes'),
        expect.stringMatching(/^Run docker compose -f compose\.yaml up -d --no-deps \w/),
      ],
    });
    expect(fixOf('restarts-empty').diff).toContain(
      '+    command: redis-server --save 60 1 --requirepass [redacted] --appendonly yes\n',
    );
    expect(fixed?.included).toEqual(['restarts-empty']);
  });

  test('the fix that adds a password lists the clients it would lock out, and is written only with --migrate', async () => {
    const text = caseText('fix-password.compose.yaml');
    const { fixOf, fixed } = await check('compose.yaml', text, { fix: true });
    expect(fixOf('empty-password').rollout).toMatchObject({
      safety: 'migration',
      hazard: 'existing clients can no longer write',
      steps: expect.arrayContaining([expect.stringContaining('compose.yaml:9, compose.yaml:12')]),
    });
    expect(fixed).toBeNull();
    const asked = await check('compose.yaml', text, { fix: true, migrate: true });
    expect(asked.fixed?.deployment.files[0]?.text).toMatch(/--requirepass \$\{REDIS_PASSWORD:\?\}[^]*REDISCLI_AUTH/);
    expect(asked.fixed?.rollout.safety).toBe('migration');
  });

  test('the fix that adds sentinels to a Helm chart is a migration, and also shortens their down-after time', async () => {
    const { findings, fixOf } = await check('values.yaml', caseText('fix-sentinels.values.yaml'));
    expect(findings.map(({ id }) => id)).toEqual(['no-sentinels']);
    const { rollout, folded = [], diff } = fixOf('no-sentinels');
    expect(rollout).toMatchObject({
      safety: 'migration',
      steps: expect.arrayContaining([expect.stringContaining('empty volumes')]),
    });
    expect(folded.filter(({ isFixed }) => isFixed).map(({ id }) => id)).toContain('down-after-too-long');
    expect(diff).toContain('+  downAfterMilliseconds: 5000');
  });

  test('adding a volume is a staged rollout with sentinels, and a migration without them', async () => {
    const staged = await check('compose.yaml', readSeed('sentinel.compose.yaml'), { fix: true });
    expect(staged.fixOf('no-volume').rollout).toMatchObject({
      safety: 'steps',
      hazard: 'acknowledged writes are lost: the whole dataset',
      steps: expect.arrayContaining([expect.stringContaining('SENTINEL FAILOVER mymain')]),
    });
    expect(staged.fixed?.included).toEqual([
      'slow-dns-blocks-failover',
      'no-volume',
      'no-restart-policy',
      'min-replicas-unset',
    ]);
    const plain = await check('compose.yaml', readSeed('replication.compose.yaml'), { fix: true });
    // Even adding a restart policy replaces the container, which loses its data.
    for (const id of ['no-volume', 'no-restart-policy']) expect(plain.fixOf(id).rollout?.safety, id).toBe('migration');
    expect(plain.fixed).toBeNull();
  });

  test('the fix for a cluster that restarts empty adds appendonly once, to the command that all nodes share', async () => {
    const { fixOf } = await check('compose.yaml', caseText('cluster-in-memory.compose.yaml'), { only: 'n1/kill' });
    expect(fixOf('restarts-empty').rollout?.safety).toBe('steps');
    expect(fixOf('restarts-empty').diff?.match(/appendonly/g)).toHaveLength(1);
  });

  test(
    "the fix for a missing masterauth uses the primary's password without showing it in findings",
    { tags: 'nightly' },
    async () => {
      const text = caseText('no-masterauth.compose.yaml').replaceAll('example', 's3cret-Value');
      const { findings, fixOf, fixed } = await check('compose.yaml', text, { only: 'main/kill', fix: true });
      expect(fixOf('primary-cannot-rejoin').rollout).toMatchObject({ safety: 'direct', hazard: null });
      expect(JSON.stringify(findings)).not.toContain('s3cret');
      const primary = /^  main:\n.*\n +command: (.*)$/m.exec(fixed?.deployment.files[0]?.text ?? '')?.[1];
      expect(primary).toContain('--masterauth s3cret-Value');
    },
  );

  test('a short password on a line of its own is redacted in the context of a diff', async () => {
    const words = ['redis-server', '--save', '""', '--requirepass', 'abc'].map((word) => `\n      - ${word}`).join('');
    const { fixOf } = await check('compose.yaml', AOF.replace(/command: .*/, `command:${words}`));
    expect(fixOf('restarts-empty').diff).toContain('- [redacted]\n');
    expect(fixOf('restarts-empty').diff).not.toContain('abc');
  });
});

describe('the patch that --fix writes', () => {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'faultline-patch-')));
  afterAll(() => rmSync(root, { recursive: true }));

  /** Runs `--fix` in a folder of a new repository. */
  const fix = async (file: string, bytes: Uint8Array | string, from = '.') => {
    const repository = mkdtempSync(join(root, 'case-'));
    const cwd = join(repository, from);
    const path = join(cwd, file);
    for (const folder of [cwd, dirname(path)]) mkdirSync(folder, { recursive: true });
    execFileSync('git', ['init', '--quiet'], { cwd: repository });
    writeFileSync(path, bytes);
    const words = ['check', file, '--only', '/kill', '--within', '5s', '--fix', '--workers', '1'];
    const { out: stdout, errors: stderr } = await faultlineAt({ cwd }, ...words);
    return { cwd, path, stdout, stderr };
  };
  const withAof = (text: string): string => text.replace('example', 'example --appendonly yes');

  test.each([
    ['CRLF and a byte-order mark', 'compose.yaml', `\uFEFF${AOF.replaceAll('\n', '\r\n')}`, '.'],
    ['no final newline, in a subfolder of the repository', 'compose.yaml', AOF.trimEnd(), 'deploy'],
    ['a space and Korean in its path', 'my 설정/compose.yaml', AOF, '.'],
    ['a path that leaves the current folder', '../deploy/compose.yaml', AOF, 'app'],
  ])('the printed command applies the patch to a file with %s', async (_what, file, text, from) => {
    const { cwd, path, stdout } = await fix(file, text, from);
    execFileSync('sh', ['-c', /Apply to your files: (.*)/.exec(stdout)?.[1] ?? expect.fail(stdout)], {
      cwd,
      stdio: 'pipe',
    });
    expect(readFileSync(path, 'utf8')).toBe(withAof(text));
    expect(readFileSync(path.replace('.yaml', '.mended.patch'), 'utf8')).toMatch(
      /^Fixes: restarts-empty\n[^]*CONFIG SET/,
    );
  });

  test('a UTF-16 file gets a fixed copy instead of a patch', async () => {
    const { cwd, stderr } = await fix('compose.yaml', Buffer.from(`\uFEFF${AOF}`, 'utf16le'));
    expect(stderr).toContain('a patch cannot change compose.yaml; use compose.mended.yaml instead');
    expect(readdirSync(cwd).sort()).toEqual(['.git', 'compose.mended.yaml', 'compose.yaml']);
  });
});

test('a rollout lists its assumptions, and the fix for Redis 4.0 uses min-slaves-to-write', async () => {
  const { file, text } = composeFile({
    kind: 'sentinel',
    persistence: 'always',
    hasVolumes: true,
    restart: 'always',
    replicas: 2,
  });
  const old = { file, text: text.replaceAll('redis:7.2', 'redis:4.0') };
  const { findings } = await checkDeployment([old], { only: 'main/partition-with', seeds: 1 });
  const { mend } = findings.find(({ id }) => id === 'min-replicas-unset') ?? expect.fail('no finding');
  expect(mend).toMatchObject({ verified: true, change: 'min-slaves-to-write 1' });
  expect(mend?.rollout?.conditions).toEqual([
    expect.stringContaining('ROLE shows main as the primary'),
    expect.stringContaining('older than the simulated Redis 6.2'),
  ]);
});

test('a deployment that rejects every write is reported with the error', async () => {
  const text = 'services: { main: { image: "redis:7.2", command: --min-replicas-to-write 1 } }';
  const { report } = await checkDeployment([{ file: 'compose.yaml', text }], { findings: false });
  expect(JSON.stringify(report.unserved)).toContain('NOREPLICAS');
});
