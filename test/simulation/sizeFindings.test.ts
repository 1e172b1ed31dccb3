/** Tests that a run reproduces each finding about dataset size, and that a run of the fixed files does not. */
import { expect, test } from 'vitest';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { loadDeployment } from '../../scenarios/check/checkDeployment.ts';
import { suspectsOf } from '../../scenarios/check/findings/findingRules.ts';
import { findHeadroom } from '../../scenarios/check/headroom.ts';
import { Runs } from '../../scenarios/check/runs.ts';
import { checkDeployment } from '../../scenarios/index.ts';
import type { WrittenSize } from '../../sim/model/topology/sizeFields.ts';
import { fewerInCi } from '../support/tiers.ts';
import { withFixes } from '../../sim/inputs/importers/fix/withFix.ts';

const MB = 1024 * 1024;
const SPEEDS = { save: '100MB/s', load: '100MB/s', flush: '1GB/s' };
const SIZE: WrittenSize = { data: '2GB', writeRate: '10MB/s', speeds: SPEEDS };
const ROOMY = '--client-output-buffer-limit replica 2gb 0 0';

const compose = (flags: string, more: string = ''): string => `services:
  main:
    image: redis:7.2
    command: redis-server --appendonly no ${flags}
    restart: always
    volumes: ['main:/data']${more}
  copy:
    image: redis:7.2
    command: redis-server --replicaof main 6379 ${flags}
    restart: always
    volumes: ['copy:/data']${more}
volumes: { main: {}, copy: {} }
`;

const pods = (probe: string, limit: string = '2gb'): string => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: store }
spec:
  serviceName: store
  replicas: 1
  selector: { matchLabels: { app: store } }
  template:
    metadata:
      labels: { app: store }
    spec:
      containers:
        - name: redis
          image: redis:7.2
          args: [--client-output-buffer-limit, replica, ${limit}, '0', '0']
          volumeMounts: [{ name: data, mountPath: /data }]
          ${probe}:
            exec: { command: [sh, -c, 'redis-cli ping | grep PONG'] }
            periodSeconds: 3
  volumeClaimTemplates: [{ metadata: { name: data } }]
`;

const values = (more: string): string => `architecture: replication
image: { tag: '7.2' }
auth: { enabled: false }
sentinel: { enabled: true }
replica:
  replicaCount: 2
  resources: { limits: { memory: 16Gi } }
${more}`;

const HA = `hardAntiAffinity: true
replicas: 2
redis:
  masterGroupName: mymaster
  resources: { limits: { memory: 2300Mi } }
`;

const LIMITED = '\n    mem_limit: 2300m';

test.each<[string, string, Partial<WrittenSize>, RegExp]>(
  fewerInCi(
    [
      ['resync-loop', compose(''), {}, /--client-output-buffer-limit replica 6\d\dmb 0 0/],
      ['backlog-too-small', compose(ROOMY), {}, /--repl-backlog-size 600mb/],
      [
        'repl-timeout-too-short',
        compose(`${ROOMY} --repl-timeout 3`),
        { speeds: { ...SPEEDS, fork: '300MB/s' } },
        /--repl-timeout 60/,
      ],
      ['fork-exceeds-memory', compose('', LIMITED), {}, /mem_limit: 4G/],
      ['fork-exceeds-memory', HA, {}, /memory: 4Gi/],
      ['sync-exceeds-memory', compose(ROOMY, LIMITED), {}, /mem_limit: 5G/],
      ['grace-too-short', compose(''), {}, /stop_grace_period: 31s/],
      ['probe-kills-loading', pods('livenessProbe'), {}, /failureThreshold: 12/],
      ['probe-kills-loading', pods('startupProbe'), {}, /failureThreshold: 12/],
      [
        'probe-kills-syncing',
        values('commonConfiguration: client-output-buffer-limit replica 4gb 0 0'),
        { speeds: { ...SPEEDS, flush: '30MB/s' } },
        /failureThreshold: \d\d/,
      ],
      [
        'update-outruns-sync',
        values(''),
        { data: '4GB' },
        /minReadySeconds: \d+[^]*output-buffer-limit|output-buffer-limit[^]*minReadySeconds/,
      ],
    ],
    { every: 3 },
  ),
)('the finding %s is reproduced by a run, and its fix removes it (%#)', (id, text, size, fixed) => {
  const load = (given: Parameters<typeof loadDeployment>[0]) => loadDeployment(given, { size: { ...SIZE, ...size } });
  const deployment = { files: [{ file: 'deployment.yaml', text }], place: null };
  const suspect = suspectsOf(load(deployment)).find((one) => one.id === id);
  if (suspect === undefined || suspect.suspicion.mend === null) throw new Error('not suspected');
  const { isBad, proof, mend, alongWith = [] } = suspect.suspicion;
  expect(isBad(runFaultCase(suspect.proof.scenario, 1))).toBe(true);
  const after =
    withFixes({ deployment, topology: load(deployment) }, [mend, ...alongWith], load) ??
    expect.fail('the fix is impossible');
  expect(after.deployment.files[0]?.text).toMatch(fixed);
  const outcome = runFaultCase((proof(after.topology) ?? suspect.proof).scenario, 1);
  expect([isBad(outcome), outcome.problems]).toEqual([false, []]);
});

test(
  'check marks a full sync loop as marginal near the output buffer limit, and fixes it with CONFIG SET',
  { tags: 'nightly' },
  async () => {
    // A sync takes 10.5 s, in which 105 MB are written.
    const check = (limit: number) =>
      checkDeployment(
        [{ file: 'compose.yaml', text: compose(`--client-output-buffer-limit replica ${limit}mb 0 0`) }],
        { size: { ...SIZE, data: '500MB' }, only: 'copy/pause' },
      );
    const [below, above] = [await check(80), await check(150)];
    const loopIn = ({ findings }: typeof below) => findings.find(({ id }) => id === 'resync-loop');
    expect(loopIn(below)).toMatchObject({ severity: 'high', marginal: 'faster', mend: { verified: true } });
    expect(loopIn(below)?.mend?.rollout?.steps[0]).toMatch(
      /^Run CONFIG SET client-output-buffer-limit "replica \d+mb 0 0"/,
    );
    expect(loopIn(above)).toMatchObject({ severity: 'low', marginal: 'slower' });
    expect([below, above].map(({ report }) => report.faults[0]?.isMarginal)).toEqual([true, true]);
    expect(below.report.outcome.summary.map(({ text }) => text).join('\n')).toContain(
      'Servers keep loading or syncing and never recover after copy/pause',
    );
  },
);

test(
  'findHeadroom finds the size at which the writes during one sync fill the output buffer',
  { tags: 'nightly' },
  async () => {
    const text = compose('--client-output-buffer-limit replica 100mb 0 0');
    const size = { data: '200MB', writeRate: '40MB/s', speeds: { ...SPEEDS, write: '400MB/s' } };
    const topology = loadDeployment({ files: [{ file: 'compose.yaml', text }], place: null }, { size });
    const runs = new Runs({
      firstSeed: 1,
      runner: (jobs, _, done) =>
        Promise.resolve(jobs.forEach(({ scenario, seed }, index) => done(index, runFaultCase(scenario, seed)))),
    });
    const headroom = await findHeadroom(topology, runs);
    if (!headroom.measured) throw new Error(headroom.reason.text);
    // A megabyte takes 21 ms to save, free and load. Writes arrive in steps of 0.1 s.
    const filled = (data: number | null, rate: number | null) =>
      (((data ?? 0) / MB) * 0.021 * ((rate ?? 0) / MB)) / 100;
    const { boundary, writeRate } = headroom.value;
    for (const line of boundary.slice(0, 4)) expect(filled(line.data.worksUpTo, line.writeRate)).toBeCloseTo(0.92, 0.6);
    expect(filled(200 * MB, writeRate?.worksUpTo ?? null)).toBeCloseTo(0.92, 0.6);
    expect(writeRate?.breaks?.cause).toBe('outputBuffer');
  },
);
