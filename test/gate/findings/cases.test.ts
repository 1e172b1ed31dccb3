/** Regression tests for findings that must agree with the fault table. The baselines are from release 0.10.0. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkDeployment, faultlineAt } from '../../support/inProcess.ts';
import { deploymentWithDefects } from './deploymentWithDefects.ts';

const OLD = '--baseline baseline-0.10.json --fail-on high';

test.each<[folder: string, line: string, status: number, says: RegExp, omits?: RegExp]>([
  ['fix-skips-built-services', 'compose.yaml --only docker-host', 0, /Change first: set restart: unless-stopped \[/],
  [
    'pod-without-volume',
    'store.yaml --only kill',
    0,
    /^If store crashes, all data is lost\..*Change first: mount a volume.*appendonly yes.*the same as for no-volume.*\[single-node]/,
    /restarts from its last snapshot/,
  ],
  ['pod-without-volume', 'store.yaml --only kill --finding no-volume', 0, /\+kind: PersistentVolumeClaim/],
  ['pod-without-volume', 'store.yaml --only with-clients --seeds 1 --no-findings', 0, /clients, all data is lost/],
  ['pod-without-volume', `store.yaml --only kill ${OLD}`, 0, /this release models more of it/],
  ['worse-file-passes-gate', 'compose.yaml --fail-on critical', 1, /^FAILED.*: restarts-empty\./],
  ['worse-file-passes-gate', 'with-restart.yaml --fail-on critical', 1, /^FAILED.*: restarts-empty\./],
  ['worse-file-passes-gate', `compose.yaml --only kill ${OLD}`, 0, /the baseline already has: restarts-empty/],
  [
    'quorum-out-of-reach',
    'compose.yaml --only store-a/power',
    0,
    /never fails over, even with every sentinel up\..*Change first: run 3 sentinels.*\(by hand\)/,
    /slow-dns|too-few-sentinels/,
  ],
  [
    'slow-readiness',
    'values.yaml --only power --seeds 1',
    0,
    /loses power the last [\d.]+ s while that lasts/,
    /unexplained|to the end of the run|not measured/,
  ],
  [
    'host-network',
    'compose.yaml --only main/pause --seeds 1 --no-findings',
    0,
    /hangs none for [\d.]+ s/,
    /NOT CHECKED/,
  ],
  ['cache-told-to-persist', 'compose.yaml --only kill', 0, /if this is a cache, pass --cache/],
  ['cache-told-to-persist', 'compose.yaml --cache --fail-on high', 0, /^PASSED/, /restarts-empty|pass --cache/],
  [
    'stopped-replica-called-out-of-sync',
    'compose.yaml --only store-b/kill --no-findings --seeds 1',
    0,
    /after 1 fault a replica stays stopped, since it has no restart policy/,
  ],
  [
    'shell-is-process-1',
    'compose.yaml --only replace --require rpo<=0s',
    1,
    /Change first: start the server with exec/,
  ],
  ['shell-is-process-1', 'compose.yaml --finding server-is-not-process-1', 0, /\bSAVE\b.*"exec redis-server --save/],
  [
    'shell-is-process-1',
    'background.yaml --finding server-is-not-process-1',
    0,
    /"exec redis-server --appendonly yes"/,
  ],
  ['shell-is-process-1', `compose.yaml --only replace ${OLD}`, 0, /this release models more of it/],
])(
  'in the folder %s, check %s gives the expected findings and exit status',
  async (folder, line, status, says, omits = /rejected|unexplained/) => {
    const cwd = join(import.meta.dirname, `../deployments/${folder}`);
    const printed = await faultlineAt({ cwd }, 'check', ...line.split(' '));
    const text = printed.out.replace(/\s+/g, ' ');
    expect(text).toMatch(says);
    expect(text).not.toMatch(omits);
    expect(printed.status).toBe(status);
  },
  600_000,
);

test('data loss that no rule explains is a critical finding, unless the deployment is a cache', async () => {
  const { files } = deploymentWithDefects('standalone', []);
  const wiping = files.map((one) => ({ ...one, text: one.text.replace('exec ', 'rm -rf /data/appendonlydir; exec ') }));
  const criticalIn = async (cache: boolean) =>
    (await checkDeployment(wiping, { only: 'kill', cache })).findings.filter(({ severity }) => severity === 'critical');
  expect(await criticalIn(false)).toMatchObject([
    { id: 'unexplained-loss', proof: { failure: 'main/kill' }, mend: null },
  ]);
  expect(await criticalIn(true)).toEqual([]);
});

test('a fix that cannot be made by editing the files is recommended as manual and not written', async () => {
  const { files, ...others } = deploymentWithDefects('standalone', ['noAof'], 'build');
  const { findings, fixed } = await checkDeployment(files, { ...others, fix: true, migrate: true });
  expect(findings[0]?.mend).toMatchObject({ isManual: true, edits: [], decision: { kind: 'recommended' } });
  expect(findings[0]?.mend?.rollout?.steps.join()).toContain('up -d --build');
  expect(fixed).toBeNull();
});

test.each([
  ['sentinel', 'longLag', 'main/partition-with-clients', 'max-lag-too-long', 'low'],
  ['cluster', 'slowDetection', 'node1/power', 'node-timeout-too-long', 'medium'],
] as const)(
  'in a %s deployment with %s, the fault case %s leads to the finding %s',
  async (kind, defect, only, id, severity) => {
    const { findings } = await checkDeployment(deploymentWithDefects(kind, [defect]).files, { only });
    expect(findings.find(({ first }) => first !== undefined)).toMatchObject({ id, severity, first: { helps: only } });
  },
  600_000,
);

test.each([
  ['ReadWriteOnce', 'when repaired'],
  ['ReadWriteMany', 'recovers'],
])(
  'after a node failure, a Deployment with a %s volume claim is reported with availability "%s"',
  async (mode, availability) => {
    const claim = {
      file: 'claim.yaml',
      text: `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: { name: data }\nspec: { accessModes: [${mode}] }\n`,
    };
    const options = { only: 'power', seeds: 1, findings: false, withinMs: 400_000 };
    const { report } = await checkDeployment([...deploymentWithDefects('deployment', []).files, claim], options);
    expect(report.faults).toMatchObject([{ availability }]);
  },
);
