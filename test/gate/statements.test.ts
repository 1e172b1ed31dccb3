/** Regression tests for statements of `check`, and tests of its search for settings that meet a requirement. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { NodeCheckOptions } from '../../scenarios/api/libraryCheck.ts';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { findingOf, suspectsOf } from '../../scenarios/check/findings/findingRules.ts';
import { slowDns } from '../../scenarios/check/findings/slowDns.ts';
import { openingOf } from '../../scenarios/check/summary/opening.ts';
import { shownVerdict } from '../../scenarios/check/rowLabels.ts';
import type { DeploymentFile } from '../../sim/index.ts';
import { type Settings, composeFile } from './deployments.ts';
import { checkDeployment } from '../support/inProcess.ts';

const caseFile = (file: string): DeploymentFile => ({
  file,
  text: readFileSync(new URL(`cases/${file}`, import.meta.url), 'utf8'),
});

const check = async (files: DeploymentFile | readonly DeploymentFile[], options: NodeCheckOptions) => {
  const result = await checkDeployment([files].flat(), options);
  const finding = (id: string) => result.findings.find((one) => one.id === id) ?? expect.fail(`no finding ${id}`);
  const said = (topic: string) => openingOf(result).find((line) => line.topic === topic)?.text;
  return { ...result, finding, said };
};

const compose = (text: string): DeploymentFile => ({ file: 'compose.yaml', text });
const SENTINEL: Settings = {
  kind: 'sentinel',
  persistence: 'everysec',
  hasVolumes: true,
  restart: 'always',
  replicas: 2,
};

describe('the table of fault cases', () => {
  test('snapshots on a volume bound the reported loss even if the fault precedes the first snapshot', async () => {
    const options = { only: 'power', findings: false, seeds: 1 };
    const file = caseFile('snapshot-power.values.yaml');
    const { report } = await check(file, options);
    expect(report.outcome.data).toMatchObject({ value: { extent: 'snapshot', rpoMs: 61_000 } });
    const without = await check({ ...file, text: file.text.replace('enabled: true', 'enabled: false') }, options);
    expect(without.report.outcome.data).toMatchObject({ value: { extent: 'dataset' } });
  });

  test("the RPO of a surge update on a shared volume is the save interval plus the pods' overlap", async () => {
    const container = `{ name: r, image: 'redis:7.4', args: [--save, '60', '1'], volumeMounts: [{ name: d, mountPath: /data }] }`;
    const pod = `{ metadata: { labels: { app: r } }, spec: { containers: [${container}], volumes: [{ name: d, persistentVolumeClaim: { claimName: d } }] } }`;
    const text = `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: r }\nspec: { template: ${pod} }\n---\napiVersion: v1\nkind: Service\nmetadata: { name: r }\nspec: { selector: { app: r }, ports: [{ port: 6379 }] }\n`;
    const { report } = await check({ file: 'r.yaml', text }, { only: 'rolling', findings: false, seeds: 1 });
    expect(report.outcome.data).toMatchObject({
      value: { extent: 'snapshot', rpoMs: expect.toSatisfy((ms: number) => ms > 61_000) },
    });
  });

  test.each([
    ['before version 14', 'cluster: { slaveCount: 1 }\nmaster: { readinessProbe: { initialDelaySeconds: 20 } }\n'],
    ['in its current version', 'architecture: replication\nreplica: { replicaCount: 1 }\n'],
  ])('the reported downtime of the Bitnami chart %s includes the wait for the readiness probe', async (_, text) => {
    const { said } = await check({ file: 'v.yaml', text }, { only: 'master-0/restart', findings: false, seeds: 1 });
    expect(said('downtime')).toMatch(/^Worst downtime: 2\d\.\d s.* [12]\d\.\d s of waiting for the readiness probe/);
  });

  test('a run does not count as recovered if a sentinel keeps advertising a second primary', async () => {
    const { said } = await check(caseFile('sentinel-forgets.manifests.yaml'), {
      only: 'mem-0/replace',
      findings: false,
      seeds: 1,
    });
    expect(said('downtime')).toMatch(/not measured.* two primaries remain/);
  });

  test('no partition separates servers on the loopback from their clients', async () => {
    const files = ['main', 'copy'].map((name) => caseFile(`loopback/${name}.conf`));
    const verdicts = async (given: readonly DeploymentFile[]) =>
      (await check(given, { only: 'localhost/partition', findings: false, seeds: 1 })).report.faults.map(shownVerdict);
    expect(await verdicts(files)).toEqual(['serves on', 'serves on']);
    const open = files.map(({ file, text }) => ({ file, text: text.replace('bind 127.0.0.1', 'protected-mode no') }));
    expect((await verdicts(open))[0]).toBe('down meanwhile');
  });

  test('a start script runs again at each restart, so a test for nodes.conf can prevent recovery', async () => {
    const script = 'SEEN=/data/nodes.conf; [ ! -f $$SEEN ] || exit 1; exec redis-server --cluster-enabled yes';
    const node = { image: 'redis:7.0', restart: 'always', command: ['sh', '-c', script] };
    const services = Object.fromEntries([1, 2, 3].map((index) => [`node${index}`, node]));
    const {
      report: { faults },
    } = await check(compose(JSON.stringify({ services })), { only: 'node1/kill', seeds: 1, findings: false });
    expect(faults.map(({ availability }) => availability)).toEqual(['not even repaired']);
  });

  const valkey = (text: string): DeploymentFile => ({
    file: 'values.yaml',
    text: `fullnameOverride: store\ndeploymentStrategy: Recreate\nvalkeyConfig: appendonly yes\n${text}`,
  });

  test('the single pod of the Valkey chart serves clients only after its readiness probe passes', async () => {
    const file = valkey('readinessProbe: { enabled: true, initialDelaySeconds: 30 }');
    const {
      report: { faults },
    } = await check(file, { only: 'store/kill', seeds: 1, findings: false });
    expect(faults[0]?.outageMs.max).toBeGreaterThan(30_000);
  });

  test.each([
    ['gp3', 'when repaired'],
    ['local-path', 'when repaired'],
  ])('after its node fails, a Deployment with a %s volume has the availability "%s"', async (name, expected) => {
    const file = valkey(`dataStorage: { enabled: true, requestedSize: 1Gi, className: ${name} }`);
    const {
      report: { faults },
    } = await check(file, { only: 'store/power', seeds: 1, findings: false });
    expect(faults.map(({ availability }) => availability)).toEqual([expected]);
  });

  test('a deployment that runs out of memory without a fault is not checked, and the report says why', async () => {
    const { text } = composeFile({ ...SENTINEL, persistence: 'rdb', restart: 'no', replicas: 1 });
    const limited = compose(text.replace(/^( +)restart:/gm, '$1mem_limit: 3g\n$&'));
    const { ok, report } = await check(limited, { size: { data: '2GB', writeRate: '20MB/s' } });
    expect(ok).toBe(false);
    expect(report.unserved).toMatch(/main was killed because it exceeded its memory limit .* while writing a snapshot/);
  });

  test('data that a server is still loading is reported as not measured instead of lost', async () => {
    const file = composeFile({ kind: 'replication', persistence: 'everysec', hasVolumes: true, restart: 'always' });
    const text = file.text.replace(/^( +)restart:/gm, '$1mem_limit: 8g\n$&').replaceAll('--save "" ', '');
    const size = { data: '6GB', writeRate: '20MB/s' };
    const { report, said } = await check(compose(text), { size, only: 'copy1/partition-', findings: false, seeds: 1 });
    expect(report.faults).toMatchObject([{ verdict: 'needs a hand', problems: [] }]);
    expect(said('loss')).toMatch(/not measured after .* still loading on main/);
    expect(said('downtime')).toMatch(/to the end of the run, .* exceeds its memory limit/);
  });
});

describe('the causes named at the start of the report', () => {
  test.each([
    [
      SENTINEL,
      'main/power',
      'downtime',
      /^Worst downtime: \d\.\d s, .* 2\.\d s to detect the failure \(down-after-milliseconds 2000\)/,
    ],
    [SENTINEL, 'main/lag', 'loss', /: 0\.5 s .*: a replica that lacked them was promoted/],
    [
      SENTINEL,
      'main/partition-with',
      'loss',
      /all writes to the isolated primary.*: the old primary kept accepting writes/,
    ],
    [SENTINEL, 'docker-host', 'loss', /appendfsync everysec had not yet synced them/],
    [
      { ...SENTINEL, hasVolumes: false },
      'main/replace',
      'loss',
      /whole dataset.*is not on a volume, and the replicas resynced/,
    ],
    [{ ...SENTINEL, persistence: 'none' }, 'main/kill', 'loss', /whole dataset.*has no AOF, and the replicas resynced/],
    [
      { ...SENTINEL, replicas: 1, needsReplica: true },
      'copy1/power',
      'downtime',
      /main rejects writes with NOREPLICAS\. min-replicas-to-write requires more replicas in sync/,
    ],
    [{ ...SENTINEL, restart: 'no' }, 'docker-host', 'downtime', /until someone steps in.* none has a restart policy/],
    [{ ...SENTINEL, kind: 'replication' }, 'main/pause', 'downtime', /as long as main\/pause lasts .* no sentinels/],
    [{ ...SENTINEL, sentinels: 1, kind: 'standalone' }, 'main/pause', 'downtime', /no replica to take over/],
  ] as const)(
    'for the deployment %j, the report names the cause of the loss or downtime after %s',
    async (settings, only, topic, cause) => {
      const { said } = await check(composeFile(settings), { only, findings: false, seeds: 2 });
      expect(said(topic)).toMatch(cause);
    },
  );
});

describe('findings and rollouts', () => {
  test('an image without a volume loses its data when Compose replaces the container', async () => {
    const text = 'services:\n  store:\n    image: valkey/valkey:9.0\n    command: valkey-server --appendonly yes\n';
    const { finding } = await check(compose(text), { only: 'kill' });
    expect(finding('no-volume').proof.failure).toBe('store/replace');
    expect(finding('no-restart-policy').mend?.rollout).toMatchObject({
      safety: 'migration',
      hazard: 'acknowledged writes are lost: the whole dataset',
    });
  });

  test.each([
    ['7.0', true],
    ['5.0', false],
  ])('sentinels of Redis %s can be blocked by slow DNS: %s', async (tag, isSuspected) => {
    const lines = `${tag === '7.0' ? 'sentinel resolve-hostnames yes\\n' : ''}sentinel monitor m main 6379 1\\n`;
    const command = ['sh', '-c', `printf '${lines}' > /s.conf; exec redis-sentinel /s.conf`];
    const image = `redis:${tag}`;
    const services = { main: { image }, copy: { image, command: '--replicaof main 6379' }, watch: { image, command } };
    const { topology } = await check(compose(JSON.stringify({ services })), { only: 'copy/kill', findings: false });
    expect(slowDns.suspect(topology) !== null).toBe(isSuspected);
  });

  // With `mem-1/kill`, the table has no rolling update, so the rollout's own runs must find the race.
  test.each(['rolling', 'mem-1/kill'])(
    'a fix is not rolled out by a rolling update that would lose data (only: %s)',
    async (only) => {
      const { file, text } = caseFile('ordinal-primary.yaml');
      const { finding } = await check({ file, text: text.replace('periodSeconds: 10', 'periodSeconds: 4') }, { only });
      expect(finding('min-replicas-unset').mend?.rollout).toMatchObject({
        safety: 'steps',
        hazard: expect.stringMatching(/^acknowledged writes are lost/),
        steps: [
          expect.stringContaining('CONFIG SET min-replicas-to-write 1'),
          expect.stringContaining('restart no server'),
        ],
      });
    },
  );

  test('the missing-volume finding cites the deletion of all pods if replacing a single pod loses nothing', async () => {
    const options = { only: '0/replace', seeds: 1, findings: false };
    const { topology, report } = await check(caseFile('no-volume.values.yaml'), options);
    expect(report.faults).toMatchObject([{ verdict: 'recovers' }]);
    const suspect = suspectsOf(topology).find(({ id }) => id === 'no-volume') ?? expect.fail('not suspected');
    const finding = findingOf(suspect, [runFaultCase(suspect.proof.scenario, 1, {}, true)]) ?? expect.fail('not shown');
    expect(finding.proof.failure).toBe('all pods with data are deleted at the same time');
    expect(finding.says).not.toContain('update');
    expect(openingOf({ topology, report, findings: [{ ...finding, mend: null }] })[2]?.text).toBe(
      'Worst loss: none in the selected faults; beyond the table, everything (no-volume).',
    );
  });

  test('the fix for a finding names the faults that it makes worse', async () => {
    const id = 'min-replicas-unset';
    const { finding } = await check(composeFile(SENTINEL), { only: 'main/re', finding: id });
    expect(finding(id).mend?.compared).toBe(2);
    expect(finding(id).mend?.worse?.map(({ text }) => text)).toContainEqual(
      expect.stringMatching(/^raises the downtime of main\/re\w+ from 0\.\d s to/),
    );
  });

  test('a cache gets no findings about data loss, but the loss still counts for requirements', async () => {
    const file = composeFile({ kind: 'standalone', persistence: 'none', hasVolumes: false, restart: 'always' });
    const [plain, cache] = [
      await check(file, { only: 'kill', require: 'rpo<=1s' }),
      await check(file, { only: 'kill', require: 'rpo<=1s', cache: true }),
    ];
    expect(plain.findings.map(({ id }) => id)).toEqual([
      'no-volume',
      'restarts-empty',
      'single-node',
      'empty-password',
    ]);
    expect(cache.findings.map(({ id }) => id)).toEqual(['single-node', 'empty-password']);
    expect(cache.required).toEqual(plain.required);
    expect(
      openingOf(cache)
        .map(({ topic }) => topic)
        .slice(2, 4),
    ).toEqual(['downtime', 'loss']);
    expect(cache.said('verdict')).not.toContain('loses data');
    expect(cache.said('loss')).toContain('the whole dataset');
  });
});

describe('--fix with --require', () => {
  test(
    '--fix adds the lowest min-replicas-max-lag, and reports that an RPO of 2 s is still not met',
    { tags: 'nightly' },
    async () => {
      const settings = { ...SENTINEL, persistence: 'always', needsReplica: true } as const;
      const options = { only: 'main/partition-with', require: 'rpo<=2s', fix: true, seeds: 1 };
      const { fixed, requirementSearch } = await check(composeFile(settings), options);
      expect(requirementSearch).toMatchObject({
        added: [{ text: expect.stringMatching(/^min-replicas-max-lag 1\. /) }],
        remaining: [{ text: expect.stringContaining('WAIT') }],
      });
      expect(fixed?.required).toMatchObject({ ok: false, reasons: [{ text: expect.stringContaining('up to 3 s') }] });
    },
  );

  test('--fix adds min-replicas-max-lag to meet an RPO, and states its cost', { tags: 'nightly' }, async () => {
    const options = { only: '0/partition-with', require: 'rpo<=3s', fix: true };
    const { fixed, requirementSearch } = await check(caseFile('gate.values.yaml'), options);
    expect(requirementSearch).toMatchObject({
      added: [{ text: expect.stringMatching(/^min-replicas-max-lag 1\. Cost: /) }],
      remaining: [],
    });
    expect(fixed?.required?.ok).toBe(true);
    // The chart pauses the old primary, which blocks any client that has no timeout.
    expect(fixed?.rollout.evidence).toMatch(
      /2\.\d s of downtime \(2\d\.\d s for a client without a timeout\); redis-node-0 may end as a replica/,
    );
    expect(fixed?.rollout.runs).toBeGreaterThanOrEqual(3);
    const again = await check(fixed?.deployment.files ?? [], { ...options, fix: false, findings: false, seeds: 6 });
    expect(again.required?.ok).toBe(true);
  });

  test('--fix picks the longest cluster-node-timeout that meets the RTO', { tags: 'nightly' }, async () => {
    const file = composeFile({ ...SENTINEL, kind: 'cluster', downAfterMs: 15_000 });
    const { fixed, requirementSearch } = await check(file, { only: 'node1/power', require: 'rto<=8s', fix: true });
    expect(fixed?.included).toContain('node-timeout-too-long');
    expect(requirementSearch?.added.map(({ text }) => text.split('.')[0])).toEqual(['cluster-node-timeout 2000']);
    expect(fixed?.required?.ok).toBe(true);
  });

  test.each(['main/partition-with', 'main/'])(
    '--fix of %s does not require a replica that a failover leaves the new primary without',
    { tags: 'nightly' },
    async (only) => {
      const file = composeFile({ ...SENTINEL, replicas: 1 });
      const { fixed } = await check(file, { only, require: 'rpo<=3s', fix: true, seeds: 1 });
      const files = fixed?.deployment.files ?? [file];
      const after = await check(files, { only: 'main/power', findings: false, seeds: 1 });
      expect(after.report.faults.map(({ recovered }) => recovered)).toEqual([1]);
    },
  );

  test('--fix reports a requirement that no setting can meet, and the settings that it tried', async () => {
    const file = composeFile({ ...SENTINEL, needsReplica: true });
    const { fixed, requirementSearch } = await check(file, { only: 'main/lag', require: 'rpo<=0s', fix: true });
    expect(fixed?.required?.ok ?? false).toBe(false);
    expect(requirementSearch?.added).toEqual([]);
    expect(requirementSearch?.remaining.map(({ text }) => text)).toEqual([
      expect.stringMatching(/^main\/lag-then-crash: no setting .* data loss: .* WAIT\. Tried: appendfsync always$/),
    ]);
  });
});
