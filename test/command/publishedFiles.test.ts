/** Tests the CLI's reports for the kinds of deployment file that are commonly published. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { CheckReport } from '../../scenarios/check/table.ts';
import type { Texts } from '../support/deploymentTexts.ts';
import { faultlineAt } from '../support/inProcess.ts';

const root = mkdtempSync(join(tmpdir(), 'faultline-published-'));
afterAll(() => rmSync(root, { recursive: true }));

let folders = 0;

/** Runs the command in a new folder with these files, and returns all that it prints. */
const faultline = async (
  files: Texts,
  ...words: readonly string[]
): Promise<{ readonly status: number | null; readonly out: string }> => {
  const cwd = join(root, String(folders++));
  mkdirSync(cwd);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const { status, out, errors } = await faultlineAt({ cwd, env: { NO_COLOR: '1' } }, ...words);
  return { status, out: out + errors };
};

const QUICK = ['--seeds', '1', '--workers', '1', '--no-findings', '--within', '20s', '--only'];

const summary = async (files: Texts, only: string, ...words: readonly string[]): Promise<string> =>
  (await faultline(files, 'check', ...words, ...QUICK, only)).out.replace(/\s+/g, ' ');

/** Runs `check` and returns the verdict and the longest downtime of each fault case. */
const rows = async (
  files: Texts,
  only: string,
  ...words: readonly string[]
): Promise<Readonly<Record<string, readonly [string, number]>>> => {
  const { faults } = JSON.parse(
    (await faultline(files, 'check', ...Object.keys(files), ...words, ...QUICK, only, '--json')).out,
  ) as CheckReport;
  return Object.fromEntries(
    faults.map(({ component, fault, verdict, outageMs }) => [`${component}/${fault}`, [verdict, outageMs.max]]),
  );
};

const between = (min: number, max: number): unknown =>
  expect.toSatisfy((value: number) => value >= min && value <= max);

describe('Helm charts', () => {
  const AMBIGUOUS = {
    'v.yaml': 'architecture: replication\nsentinel: { enabled: true }\npersistence: { enabled: false }\n',
  };

  test('the summary names the chart and its version, and whether they were assumed', async () => {
    expect(await summary(AMBIGUOUS, '1/kill', 'v.yaml')).toContain(
      'chart bitnami/redis 23.1.1 (assumed; --chart selects another)',
    );
    expect(
      await summary({ ...AMBIGUOUS, 'faultline.yaml': 'files: [v.yaml]\nchart: cloudpirates/redis\n' }, '1/kill'),
    ).toContain('chart cloudpirates/redis (version 0.34.18 assumed)');
    expect(await summary(AMBIGUOUS, '1/kill', 'v.yaml', '--chart', 'bitnami/redis@18.6.3')).toContain(
      '; redis-7.2, chart bitnami/redis 18.6.3;',
    );
  });

  test('--chart selects the Helm chart for the values file that a scenario refers to', async () => {
    const scenario = (topology: object): string =>
      JSON.stringify({ name: 's', topology, plan: [], durationMs: 15_000 });
    const files = {
      ...AMBIGUOUS,
      's.json': scenario({ file: 'v.yaml' }),
      'own.json': scenario({ processes: [{ name: 'a' }] }),
    };
    const { out } = await faultline(files, 'run', 's.json', '--chart', 'cloudpirates/valkey');
    expect(out).toContain('run s.json --chart cloudpirates/valkey');
    expect(out).toContain('valkey-0');
    expect((await faultline(files, 'run', 'own.json', '--chart', 'bitnami/redis')).out).toContain(
      'own.json has no Helm values',
    );
  });

  test('run repeats --chart in its replay command', async () => {
    expect((await faultline(AMBIGUOUS, 'run', 'v.yaml', '--chart', 'cloudpirates/redis')).out).toContain(
      'run v.yaml --chart cloudpirates/redis',
    );
  });

  test(
    'the CloudPirates chart fails over after 1.5 s, and a restart without a volume loses data',
    { tags: 'nightly' },
    async () => {
      const found = await rows(AMBIGUOUS, 'redis-0/', '--chart', 'cloudpirates/redis');
      expect(found['redis-0/power']).toEqual(['recovers', between(1500, 5000)]);
      expect(found['redis-0/kill']?.[0]).toBe('loses data');
    },
  );

  test(
    'the Valkey Helm chart fails over when its primary is killed, and within 3 s when it is drained',
    { tags: 'nightly' },
    async () => {
      const values =
        'replica: { enabled: true, replicas: 2 }\npersistence: { enabled: true, size: 1Gi }\nsentinel: { enabled: true, replicas: 5, password: example, downAfterMilliseconds: 3000 }\n';
      const found = await rows({ 'v.yaml': values }, 'valkey-0/');
      expect(found['valkey-0/kill']).toEqual(['recovers', between(3000, 7000)]);
      expect(found['valkey-0/drain']?.[1]).toBeLessThan(3000);
      const unguarded = await rows(
        { 'v.yaml': values.replace('password', 'restartFailoverWaitSeconds: 0, password') },
        'valkey-0/kill',
      );
      expect(unguarded['valkey-0/kill']?.[0]).toBe('loses data');
    },
  );

  test("the Valkey project's chart keeps the promoted primary when all pods restart", async () => {
    const values =
      'replica: { enabled: true, replicas: 2 }\nsentinel: { enabled: true, password: example, downAfterMilliseconds: 1000 }\nextraConfig: "appendonly yes\\nappendfsync always"\n';
    const plan = [
      { when: { atMs: 10_000 }, do: 'kill', target: 'valkey-0' },
      { when: { atMs: 22_000 }, do: 'power', target: 'zone zone-a', forMs: 2000 },
    ];
    const scenario = JSON.stringify({ name: 'cold start', topology: { file: 'v.yaml' }, durationMs: 30_000, plan });
    const { status, out } = await faultline({ 'v.yaml': values, 's.json': scenario }, 'run', 's.json', '--verbose');
    expect([status, out]).toEqual([0, expect.stringContaining('Data loss: none')]);
    expect(out).toMatch(/^ +valkey-0 .*─$/m);
    expect(out).toMatch(/^ +valkey-1 .*█$/m);
  });
});

test('two Compose files that share a network give the same failover with and without -f', async () => {
  const watch = `{ image: "redis:7.0", networks: [shop], command: [sh, -c, "printf 'sentinel monitor shop 172.30.0.10 6379 2\\\\nsentinel down-after-milliseconds shop 3000' > /tmp/s; redis-sentinel /tmp/s"], scale: 3 }`;
  const files = {
    'servers.yaml': `services:
  main: { image: "redis:7.0", ports: ["6379:6379"], networks: { shop: { ipv4_address: 172.30.0.10 } } }
  copy: { image: "redis:7.0", ports: ["6380:6379"], networks: [shop], command: --replicaof main 6379 }
networks: { shop: { name: shop } }
`,
    'sentinels.yaml': `services: { watch: ${watch} }\nnetworks: { shop: { external: true } }\n`,
  };
  const found = await rows(files, 'main/kill');
  expect(found).toEqual({ 'main/kill': ['recovers', between(3000, 6000)] });
  expect(await summary(files, 'main/kill', '-f', 'servers.yaml', '-f', 'sentinels.yaml')).toContain(
    `the downtime is at most ${((found['main/kill']?.[1] ?? 0) / 1000).toFixed(1)} s`,
  );
});

describe('servers bound to the loopback address', () => {
  const PORTS = [7101, 7102, 7103];
  const confs = Object.fromEntries(
    PORTS.map((port) => [
      `${port}.conf`,
      `bind 127.0.0.1\nprotected-mode yes\nport ${port}\ncluster-enabled yes\ncluster-config-file ${port}\ndbfilename ${port}.rdb\n`,
    ]),
  );
  const nodes = ['0-5460', '5461-10922', '10923-16383']
    .map(
      (slots, index) =>
        `${String(index + 1).repeat(40)} 127.0.0.1:${PORTS[index]}@1${PORTS[index]} ${index === 0 ? 'myself,' : ''}master - 0 0 ${index + 1} connected ${slots}\n`,
    )
    .join('');

  test.each<[string, Texts]>([
    ['a cluster', confs],
    ['a cluster with nodes.conf', { ...confs, 'nodes.conf': nodes }],
    [
      'a primary and its replica',
      {
        '7101.conf': 'bind 127.0.0.1\nprotected-mode yes\n',
        'b.conf': 'bind 127.0.0.1\nprotected-mode yes\nport 6380\nreplicaof 127.0.0.1 6379\n',
      },
    ],
  ])('servers bound to 127.0.0.1 serve clients as %s on one machine', async (_what, files) => {
    expect(await summary(files, '7101/pause', ...Object.keys(files), '--verbose')).toMatch(
      /Writes continue or recover in \d of 1 fault.* 1 machine in 1 zone/,
    );
  });
});

test('a scenario file may have an upper-case extension', async () => {
  const scenario = { name: 'small kill', topology: { processes: [{ name: 'n1' }] }, durationMs: 3000, plan: [] };
  expect(await faultline({ 'mine.JSON': JSON.stringify(scenario) }, 'run', 'mine.JSON', '--quiet')).toEqual({
    status: 0,
    out: expect.stringContaining('small kill'),
  });
});
