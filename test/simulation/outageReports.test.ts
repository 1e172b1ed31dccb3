/**
 * Runs kinds of outage that users have reported. The report must explain the mechanism, and the `--why` experiments
 * must name the cause.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runReportText } from '../../scenarios/cli/output/runReport.ts';
import { styleFor } from '../../scenarios/node/io/tables.ts';
import { runScenario } from '../../sim/index.ts';
import { loaded, searched } from '../gate/causes/search.ts';
import { falseSteps } from '../support/stepFacts.ts';
import { fewerInCi } from '../support/tiers.ts';

interface Outage {
  readonly says: readonly RegExp[];
  readonly never?: RegExp;
  /** Matches the cause, which must appear in one of the first three `--why` experiments. */
  readonly cause: RegExp;
}

const OUTAGES: Readonly<Record<string, Outage>> = {
  'aof-switched-on': {
    says: [/starts with appendonly yes loads only its AOF, and ignores the snapshot/],
    never: /without explanation/,
    cause: /^Without the new `appendonly yes` on n1, no write is lost/,
  },
  'writable-replica': {
    says: [
      /never executed by a primary, as happens on a writable replica/,
      /n1 .* discards at least 103/,
      /failed or were lost from 15\.1 s to the end of the run/,
    ],
    never: /writes on \?|without explanation/,
    cause: /down-after-milliseconds.* no write is lost/,
  },
  'small-replica-evicts': {
    says: [/n2 is promoted to primary.* n2 has lost 772 /s, /2\.\d s of rejected writes \(OOM\)/],
    never: /n1 has lost/,
    cause: /maxmemory/,
  },
  'small-replica-promoted': {
    says: [/Recovery is blocked: n2 exceeds maxmemory/],
    never: /LOADING/,
    cause: /maxmemory/,
  },
  'majority-returns-late': {
    says: [/n4 does not try to replace n3\. .*cluster-replica-validity-factor/],
    cause: /cluster-replica-validity-factor/,
  },
  'forced-on-minority': {
    says: [/after a network split separated n3 .* SENTINEL FAILOVER/, /s3 leads a forced failover of n1/],
    cause: /SENTINEL FAILOVER/,
  },
  'stale-epoch-denied': {
    says: [/denies its vote: slot 0 epoch \(\d+\) > reqEpoch/],
    never: /does not try to replace/,
    cause: /BUMPEPOCH/,
  },
  'moved-before-sync': { says: [/is promoted before its first sync with n1/], cause: /repl-diskless-sync-delay/ },
  'roles-swapped-by-hand': {
    says: [/after REPLICAOF was sent to n1/, /n1 and n2 replicate from each other/],
    cause: /follow/,
  },
  'link-cut-then-power': {
    says: [/after a network split separated n1 from n4, and after n1 lost power/],
    never: /isolated n1/,
    cause: /power/,
  },
  'slow-voters': {
    says: [/after the disk on n2 and n3 slowed down/, /nodes-conf-one-sync/],
    never: /No failover begins/,
    cause: /CLUSTER FAILOVER/,
  },
  'promoted-with-full-disk': {
    says: [/n2 rejects writes with MISCONF\..* 10\.\d s of rejected writes \(MISCONF\)/s],
    never: /not determined/,
    cause: /save|fullDisk/,
  },
  'sentinels-without-peer-password': { says: [/does not find 2 sentinels that agree/], cause: /sentinel-pass/ },
  'aof-switched-off': {
    says: [/after CONFIG SET appendonly no was sent.* ignores the snapshot/s],
    never: /not on disk|after a full sync/,
    cause: /appendonly/,
  },
  'successor-evicts': { says: [/keys that n5 evicted/], cause: /maxmemory/ },
  'writes-paused': {
    says: [/failed for [45]\.\d s after CLIENT PAUSE.* s with the fault in effect/s],
    cause: /CLIENT PAUSE/,
  },
  'hello-channel-denied': {
    says: [/do not reach the quorum|does not find 2/],
    never: /no sentinel lists/,
    cause: /user|auth/,
  },
  'slow-dns-tilt': {
    says: [/after DNS slowed down.* enters TILT mode\. .*quorum/s],
    never: /the, name, server/,
    cause: /Without the step/,
  },
  'fixed-address': { says: [/the clients connect only to n1, which is down/], cause: /^Without the step `stop`/ },
  'promoted-then-restarted': {
    says: [/1,160 of the writes were lost because without an AOF/],
    never: /later became a replica/,
    cause: /appendonly|Without the step/,
  },
  'protected-sentinels': { says: [/do not reach the quorum/], cause: /^Without `protected-mode yes`/ },
  'shared-sentinel-id': { says: [/do not reach the quorum/], cause: /^Without `sentinel myid/ },
  'renamed-config': {
    says: [/n2 rejects the order of s1 .* CONFIG .* rename-command/],
    never: /hidden-config/,
    cause: /^Without `rename-command CONFIG` on n2, writes return after 4\.\d s instead of never/,
  },
  'stale-primary-chosen': {
    says: [
      /6\.\d s to detect .* 17\.\d s for the election \(failover-timeout 10000\).* 2\.9 s with the primary down/,
      /The sentinels choose n1 to replace n2/,
    ],
    never: /(?<!2\.9 s) with the primary down/,
    cause: /min-replicas-to-write|Without the step `stop`|failover-timeout/,
  },
  'no-masterauth': {
    says: [/n1 stayed out of sync/, /n1 keeps failing to sync with n2\. .*NOAUTH/],
    never: /wait for failover-timeout/,
    cause: /^With the password of the data nodes as `masterauth` on n1/,
  },
  'replica-returns-late': {
    says: [/after n5 was killed, and after n1 was killed/, /No replica can replace n1/],
    cause: /^Without the step `kill`/,
  },
  'replica-starts-first': {
    says: [/n5 does not try to replace n1\. .*cluster-replica-validity-factor/],
    never: /none that is running/,
    cause: /^Without the step `stop`/,
  },
  'quorum-out-of-reach': {
    says: [/after a network split cut off n1.* The sentinels do not reach the quorum/s],
    cause: /^With quorum 1 in place of 2/,
  },
  'sentinels-remembered': {
    says: [/3 of 6 sentinels can vote, but 4 are required: 3 known sentinels no longer exist/],
    never: /will not retry/,
    cause: /^Without `sentinel known-sentinel .* writes return/,
  },
  'follows-itself': { says: [/n1 is a replica of itself/], cause: /^Without the new `replicaof n1 6379`/ },
  'proxy-keeps-connection': {
    says: [/haproxy marks n1 as DOWN, but keeps 1 connection/, /after FAILOVER was sent to n1/],
    cause: /^With `on-marked-down shutdown-sessions`/,
  },
  'proxy-never-served': {
    says: [
      /^Writes failed for 16\.0 s\. No injected fault/,
      /haproxy marks n2 as DOWN/,
      /app already had an outage when the first step began/,
    ],
    never: /^OK/m,
    cause: /^With `on-marked-down shutdown-sessions`/,
  },
  'replica-restarts-stale': {
    says: [
      /250 of the writes were lost because without an AOF/,
      /n2 is back .* n2 is promoted/s,
      /after n2 was stopped, and after n1 was stopped/,
    ],
    never: /not promoted|permanently|primary has no AOF/,
    cause: /^With `appendonly yes` in place of `no`, 10 writes are lost instead of 260/,
  },
  'healthy-primaries-listed': {
    says: [/^n1 stayed down\./m, /\d\d\.\d s to detect the failure \(cluster-node-timeout 15000\)/],
    cause: /cluster-node-timeout/,
  },
  'new-id-wipes-replica': {
    says: [/lost 480 .* the whole dataset/, /lost its nodes\.conf.* the vote of another primary/],
    never: /in sync again/,
    cause: /on a volume that is kept, writes return/,
  },
  'elected-replica-stopped': {
    says: [/denies its vote: can't vote about this master before .* The next attempt follows after 20\.\d s/],
    never: /No replica can replace|primary down/,
    cause: /cluster-node-timeout/,
  },
  'full-disk-crash': {
    says: [/68\.0 s +n1 exits with a fatal error\. It logs: Replica was unable to write command to disk/m],
    cause: /^Without `save 10 1` on n1, n2 \(default: `3600 1 300 100 60 10000`\)/,
  },
  'script-outlasts-detection': { says: [/An operator sends EVAL .* 3\.\d s to detect/s], never: /BUSY/, cause: /EVAL/ },
  'stale-primary-after-failover': {
    says: [/choose n1 to replace n2\. n1 already acts as a primary/],
    cause: /down-after-milliseconds/,
  },
  'shard-without-replica': { says: [/No replica can replace n1/], cause: /`stop`/ },
  'successor-stopped-at-election': {
    says: [/after n1 was stopped, and after (n\d) was stopped.* \1 is promoted/s],
    cause: /`stop`/,
  },
  'successor-made-replica': {
    says: [/after n1 received SIGTERM, and after REPLICAOF was sent to n2/],
    cause: /down-after|step/,
  },
  'unauthenticated-replica-promoted': { says: [/n1 keeps failing to sync .*NOAUTH/], cause: /masterauth/ },
  'replicated-then-resynced': { says: [/n3 .* discards \d+ /], never: /not yet replicated/, cause: /power|quorum/ },
  'successor-restarts-as-replica': {
    says: [/n2 receives SIGTERM/],
    cause: /configuration file of .* kept across restarts/,
  },
  'long-load': { says: [/LOADING is a valid reply/, /40\.5 s of loading/], cause: /master-reboot-down-after-period/ },
  'sync-loop': {
    says: [/n1 disconnects n2 .* allows 256 MB.* about 769 MB/s, /CLIENT KILL TYPE replica was sent to n1/],
    never: /what the scenario expects/,
    cause: /client-output-buffer-limit/,
  },
};

const scenarioOf = (name: string) =>
  loaded(JSON.parse(readFileSync(`test/simulation/outages/${name}.json`, 'utf8')) as object);

describe('outage reports', () => {
  test('the report does not blame a later fault for an outage that exists from the start', () => {
    const scenario = scenarioOf('protected-from-start');
    const text = runReportText({ ...styleFor(process.stdout), width: 400 }, scenario, runScenario(scenario, 1));
    expect(text).toMatch(/^Writes failed from 0\.0 s to the end of the run\. No injected fault/m);
    expect(runScenario(scenario, 1).explanation?.accounts?.downtime?.blockers).toEqual([]);
  });

  for (const [name, { says, never }] of Object.entries(OUTAGES))
    test(
      `the report of the outage ${name} is accurate and explains its mechanism`,
      { tags: name === 'script-outlasts-detection' ? 'nightly' : [] },
      () => {
        const scenario = scenarioOf(name);
        const report = runScenario(scenario, 1);
        const text = runReportText({ ...styleFor(process.stdout), width: 400 }, scenario, report);
        for (const pattern of says) expect(text).toMatch(pattern);
        expect(text).not.toMatch(/NOT TESTED|not determined/);
        if (never !== undefined) expect(text).not.toMatch(never);
        expect(text).toMatch(/^Test wh.* --why$/m);
        expect(falseSteps(scenario, report)).toEqual([]);
      },
    );
});

test('a normal gossip delay is not reported as a missing majority', () => {
  const steps = runScenario(scenarioOf('slow-gossip'), 1).explanation?.steps ?? [];
  expect(steps.map(({ text }) => text).join('\n')).toMatch(/agrees that n1 has failed/);
  expect(steps.map(({ code }) => code)).not.toContain('noQuorum.cluster');
});

test('the time that SHUTDOWN waits for a replica is reported as a phase of the downtime', () => {
  const scenario = scenarioOf('shutdown-waits');
  const text = runReportText({ ...styleFor(process.stdout), width: 400 }, scenario, runScenario(scenario, 1));
  expect(text).toMatch(/An operator sends SHUTDOWN to n1.* s for the primary's shutdown/s);
  expect(text).not.toMatch(/not determined/);
});

describe('the experiments of --why', () => {
  test('--why identifies a stale known-replica line as the cause', { tags: 'nightly' }, () => {
    const { causes } = searched(scenarioOf('stale-known-replica'));
    expect(causes.experiments[0]?.text).toMatch(/^Without `sentinel known-replica/);
  });

  test(
    '--why does not blame a fault for a permanent outage that occurs with only one of five seeds',
    { tags: 'nightly' },
    () => {
      const text = readFileSync('test/simulation/outages/elected-replica-stopped.json', 'utf8');
      const scenario = { ...(JSON.parse(text.replaceAll('"no"', '"yes"')) as object), timers: 'aligned' };
      const { report, causes } = searched(loaded(scenario));
      expect(causes.harms[0]?.note?.text).toMatch(/it is endless with only 1 of 5 seeds/);
      expect(causes.undecided.map(({ id }) => id)).toContain('no-step-2');
      // The elected replica is stopped before any node has received its claim.
      expect(report.verdicts.find(({ name }) => name === 'newest-claim-stays')?.verdict).toBe('holds');
    },
  );

  test.each(fewerInCi(Object.entries(OUTAGES)))('--why names the cause of the outage %s', (name, { cause }) => {
    const { causes } = searched(scenarioOf(name));
    expect(causes.experiments.slice(0, 3).map(({ text }) => text)).toContainEqual(expect.stringMatching(cause));
    expect(causes.runs).toBeLessThan(40);
  });
});

test('writes that only an availability probe lost are not reported as client data loss', () => {
  const text = readFileSync('test/simulation/outages/shared-sentinel-id.json', 'utf8');
  const scenario = loaded(JSON.parse(text.replaceAll('"2"', '"1"')) as object);
  const report = runScenario(scenario, 3);
  expect(report.ledger.lost).toBe(0);
  expect(report.outcome?.availability.groups[0]?.discarded).not.toEqual([]);
  expect(runReportText({ ...styleFor(process.stdout), width: 400 }, scenario, report)).not.toMatch(
    /writes are lost|Redis lost/,
  );
});

test('the summary warns about lost availability probe writes even if no client write was lost', () => {
  const on = (machine: string, more: object) => ({ machine, restart: 'always', ...more });
  const sentinels = ['A', 'A', 'B', 'B'].map((machine, index) =>
    on(machine, { name: `s${index + 1}`, kind: 'sentinel', port: 26_379 + index }),
  );
  const scenario = loaded({
    name: 'two-machines',
    topology: {
      machines: [{ name: 'A' }, { name: 'B' }],
      processes: [on('A', { name: 'n1' }), on('B', { name: 'n2', follows: 'n1' }), ...sentinels],
      watch: { quorum: 2, downAfterMs: 5000, failoverTimeoutMs: 5000 },
    },
    plan: [{ when: { atMs: 20_000 }, do: 'power', target: 'A' }],
    durationMs: 90_000,
  });
  const { ledger, outcome } = runScenario(scenario, 1);
  expect(ledger.lost).toBe(0);
  expect(outcome?.summary[1]).toMatchObject({ tone: 'warning', text: expect.stringContaining("probes' writes") });
});

test('the explanation of a data loss omits the fault of an unrelated outage', () => {
  const step = (atMs: number, action: string, more: object = {}) => ({
    when: { atMs },
    do: action,
    target: 'n1',
    ...more,
  });
  const directives = [
    ['appendonly', 'yes'],
    ['appendfsync', 'always'],
  ];
  const scenario = loaded({
    name: 'two-harms',
    topology: { processes: [{ name: 'n1', restart: 'always', directives }] },
    plan: [
      step(5000, 'fullDisk', { forMs: 4000 }),
      step(20_000, 'command', { with: { argv: ['CONFIG', 'SET', 'appendonly', 'no'] } }),
      step(25_000, 'kill'),
    ],
    durationMs: 30_000,
  });
  const text = runReportText({ ...styleFor(process.stdout), width: 400 }, scenario, runScenario(scenario, 1));
  expect(text).toMatch(
    /^Redis lost \d+ acknowledged writes after CONFIG SET appendonly no was sent to n1, and after n1 was killed\./,
  );
});

test('the RPO is unbounded if writes are lost for as long as a primary is isolated from its sentinel', () => {
  const scenario = loaded({
    name: 'untold',
    topology: {
      processes: [{ name: 'n1' }, { name: 'n2', follows: 'n1' }, { name: 's1', kind: 'sentinel' }],
      watch: { quorum: 1, downAfterMs: 2000 },
    },
    workload: { clients: [{ name: 'C1', sentinel: { name: 'n1', sentinels: ['s1:26379'] } }] },
    plan: [{ when: { atMs: 15_000 }, do: 'partition', with: { groups: [['n1'], ['s1']] } }],
    durationMs: 40_000,
  });
  expect(runScenario(scenario, 1).outcome?.data).toMatchObject({ value: { extent: 'isolated', rpoMs: null } });
});

test('the explanation shows a paused node resuming at a repair step', () => {
  const scenario = loaded({
    name: 'repaired',
    topology: { processes: [{ name: 'n1' }, { name: 'n2', follows: 'n1' }] },
    plan: [
      { when: { atMs: 8000 }, do: 'pause', target: 'n1' },
      { when: { atMs: 11_000 }, do: 'repair' },
      { when: { atMs: 18_000 }, do: 'promote', target: 'n2' },
    ],
    durationMs: 25_000,
  });
  const codes = runScenario(scenario, 1).explanation?.steps.map(({ code }) => code);
  expect(codes?.join()).toMatch(/resumed.*promoted\.rival/);
});

test('clients-served is violated if the only client has a wrong sentinel password', () => {
  const scenario = loaded({
    name: 'locked-out',
    topology: { processes: [{ name: 'n1' }, { name: 's1', kind: 'sentinel', directives: [['requirepass', 'right']] }] },
    workload: { clients: [{ name: 'C1', sentinel: { name: 'n1', sentinels: ['s1:26379'], password: 'wrong' } }] },
    durationMs: 5000,
  });
  const { verdicts } = runScenario(scenario, 1);
  expect(verdicts.find(({ name }) => name === 'clients-served')?.verdict).toBe('violated');
});

test('the report points out clients that connect only to a demoted node', () => {
  const scenario = loaded({
    name: 'demoted',
    topology: { processes: [{ name: 'n1' }, { name: 'n2', follows: 'n1' }, { name: 's1', kind: 'sentinel' }] },
    workload: {
      clients: [
        { name: 'asks', sentinel: { name: 'n1', sentinels: ['s1:26379'] } },
        { name: 'direct', server: 'n2:6379', fromMs: 12_000 },
      ],
    },
    plan: [{ when: { atMs: 10_000 }, do: 'promote', target: 'n2' }],
    durationMs: 40_000,
  });
  const text = runReportText({ ...styleFor(process.stdout), width: 400 }, scenario, runScenario(scenario, 1));
  expect(text).toContain('connect only to n2, which is a replica');
});

describe('a DNS name that is moved to a replica', () => {
  const textOf = (plan: readonly object[], settlingMs: number): string => {
    const scenario = loaded({
      name: 'moved-name',
      topology: {
        processes: [
          { name: 'n1', aliases: ['writer'] },
          { name: 'n2', follows: 'n1' },
        ],
      },
      workload: { clients: [{ name: 'app', server: 'writer:6379', like: 'ioredis' }] },
      plan: [...plan, { when: { atMs: 23_000 }, do: 'point', with: { name: 'writer', to: 'n2' } }],
      durationMs: 50_000,
      settlingMs,
    });
    return runReportText({ ...styleFor(process.stdout), width: 400 }, scenario, runScenario(scenario, 1));
  };

  test.each([20_000, 60_000])(
    'writes sent to the old primary after a DNS switch span 30 s, excluding the recovery phase of %i ms',
    (settlingMs) => {
      const text = textOf([{ when: { atMs: 20_000 }, do: 'promote', target: 'n2' }], settlingMs);
      expect(text).toMatch(/lost 300 acknowledged writes.* covers (?:29\.9|30\.\d) s of writes on n1/s);
      expect(text).not.toMatch(/!×/);
    },
  );

  test("if the clients' DNS name points to a replica, the report says that clients find no primary", () => {
    const text = textOf([], 20_000);
    expect(text).toContain('convergence is violated. It reports "clients find no primary');
    expect(text).not.toContain('no server serves');
  });
});

describe('outage reports of a cluster', () => {
  const textOf = (cluster: object, count: number, rest: object): string => {
    const directives = [
      ['cluster-node-timeout', '5000'],
      ['cluster-require-full-coverage', 'no'],
    ];
    const processes = Array.from({ length: count }, (_, index) => ({ name: `n${index + 1}`, directives }));
    const scenario = loaded({ name: 'shards', topology: { processes, cluster }, durationMs: 40_000, ...rest });
    return runReportText({ ...styleFor(process.stdout), width: 400 }, scenario, runScenario(scenario, 1));
  };

  test('only the client of the paused shard is reported as having downtime', () => {
    const text = textOf({ replicas: 1 }, 6, {
      plan: [{ when: { atMs: 20_000 }, do: 'pause', target: 'n1', forMs: 15_000 }],
      workload: { clients: ['a', 'b', 'c'].map((hashTag) => ({ name: `C${hashTag}`, hashTag, keys: 1 })) },
    });
    expect(text).toMatch(/Writes work again for Cb, after/);
  });

  test('a primary without slots is not reported as a missing replica', () => {
    const parts = [
      { kind: 'primary', slots: [{ first: 0, last: 16_383 }] },
      { kind: 'primary', slots: [] },
      { kind: 'replica', primary: 0 },
    ];
    const text = textOf({ parts }, 3, { plan: [{ when: { atMs: 20_000 }, do: 'stop', target: 'n3' }] });
    expect(text).toMatch(/^n3 stayed down/);
  });
});

test('a client that stops during an outage is reported as neither recovered nor permanently down', () => {
  const scenario = loaded({
    name: 'stops-early',
    topology: { processes: [{ name: 'n1' }, { name: 'n2', follows: 'n1' }] },
    workload: {
      clients: [
        { name: 'steady', server: 'n1:6379' },
        { name: 'batch', server: 'n1:6379', untilMs: 22_000 },
        { name: 'stray', server: 'n2:6379', fromMs: 10_000, untilMs: 18_000 },
      ],
    },
    plan: [{ when: { atMs: 20_000 }, do: 'pause', target: 'n1', forMs: 8000 }],
  });
  const report = runScenario(scenario, 1);
  const text = runReportText({ ...styleFor(process.stdout), width: 400 }, scenario, report, { verbose: true });
  expect(text).toMatch(/stray was not served from 10\.\d s until it stopped at 18\.0 s/);
  expect(text).toMatch(/Writes work again for steady, after/);
  expect(text).not.toMatch(/never recovered|to the end of the run/);
});

test('the RPO of a promoted primary does not include time before its promotion', () => {
  const written = JSON.parse(readFileSync('test/simulation/outages/successor-stopped.json', 'utf8')) as object;
  const { outcome, failovers = [] } = runScenario(loaded(written), 1);
  const primaryMs = 20_000 - (failovers[0]?.switchedMs ?? NaN);
  expect(outcome?.data).toMatchObject({ value: { rpoMs: expect.closeTo(primaryMs - 150, -2.5) } });
});

test('a client left on a replica is reported as never recovering, even if availability probes recover', () => {
  const written = JSON.parse(readFileSync('test/simulation/outages/fixed-address-on-replica.json', 'utf8')) as object;
  expect(runScenario(loaded(written), 1).outcome?.availability.downtime).toMatchObject({
    value: { recovery: 'never' },
  });
});

test('a failed disk write is blamed neither for earlier lost writes nor for the restart time', () => {
  const { ledger, explanation } = runScenario(scenarioOf('power-loss-on-full-disk'), 1);
  const early = ledger.lostWrites.filter(({ acknowledgedMs }) => acknowledgedMs < 15_000);
  expect(early.length).toBeGreaterThan(0);
  expect(JSON.stringify(early)).not.toContain('rule.writeFailed');
  expect(explanation?.accounts?.downtime?.phases.find(({ name }) => name === 'restart')?.ms).toBeGreaterThan(6000);
});

test('a sentinel that has already switched to the new primary is not reported as lacking a quorum', () => {
  const { explanation } = runScenario(scenarioOf('suspected-at-old-address'), 1);
  expect(explanation?.steps.map(({ code }) => code)).not.toContain('noQuorum');
});

test('two nodes that replicate from each other are the cause of the downtime', () => {
  const { explanation } = runScenario(scenarioOf('replication-loop'), 1);
  expect(explanation?.accounts?.downtime?.cause?.text).toMatch(/a and b replicate from each other/);
});

test(
  'the explanation of a run still lists both promotions after thousands of rejected sync attempts',
  { tags: 'nightly' },
  () => {
    const { explanation } = runScenario(scenarioOf('long-sync-rejection'), 1);
    expect(explanation?.steps.filter(({ code }) => code.startsWith('promoted'))).toHaveLength(2);
  },
);

test('CLUSTERDOWN replies from a surviving primary count as rejected writes in the downtime', () => {
  const phases = runScenario(scenarioOf('survivor-rejoins-late'), 1).explanation?.accounts?.downtime?.phases ?? [];
  expect(phases.find(({ name }) => name === 'rejected')?.ms).toBeGreaterThan(5000);
});

test('writes that the promoted replica flushed are reported as replicated and then flushed', () => {
  const causes = runScenario(scenarioOf('primary-upgraded-first'), 1).ledger.lostWrites.map(({ cause }) => cause);
  expect(causes).toContain('replicated, then flushed by a replica for a snapshot that it never loaded');
  expect(causes.join()).not.toMatch(/not to the replica/);
});

test('a scenario whose clients use two monitored primaries is rejected', () => {
  const processes = [{ name: 'a' }, { name: 'b' }, { name: 's', kind: 'sentinel' }];
  const probes = ['a', 'b'].map((name) => ({ name: `P${name}`, sentinel: { name, sentinels: ['s:26379'] } }));
  expect(() => loaded({ name: 'two', topology: { processes }, workload: { clients: [], probes } })).toThrow(
    /uses 2 monitored primaries/,
  );
});

test("a zone's report includes the time when writes were accepted but lost, even if rejections follow", () => {
  const [zone] = runScenario(scenarioOf('discarded-then-rejected'), 1).zones;
  expect(zone?.discardedMs).toBeGreaterThan(500);
});

test('--why does not suggest a grace period that outlasts the run', () => {
  const { causes } = searched(scenarioOf('shutdown-on-full-disk'));
  expect(causes.experiments.length).toBeGreaterThan(0);
  expect(causes.experiments.map(({ text }) => text).join()).not.toMatch(/grace period/);
});

test('unreplicated writes of a replaced primary are not blamed on its later flush', () => {
  const causes = runScenario(scenarioOf('old-primary-cannot-load'), 1).ledger.lostWrites.map(({ cause }) => cause);
  expect([...new Set(causes)]).toEqual([expect.stringMatching(/already been replaced/)]);
});

test.each(['one-sided-masterauth'])(
  '--why does not count an earlier loss of all data as an improvement in %s',
  { tags: 'nightly' },
  (name) => {
    const { causes } = searched(scenarioOf(name));
    expect(causes.experiments.map(({ text }) => text).join()).not.toMatch(/449 writes are lost instead/);
    expect(causes.tried.length).toBeGreaterThan(0);
  },
);

test('the RPO of a server with snapshots is unbounded while its saves fail', () => {
  const { outcome } = runScenario(scenarioOf('snapshots-fail'), 1);
  expect(outcome?.data).toMatchObject({ value: { extent: 'snapshot', rpoMs: null } });
  expect(outcome?.summary.map(({ text }) => text).join()).not.toMatch(/up to/);
});

test('the whole dataset is reported as lost if a restarted server ignores its RDB snapshot', () => {
  const { outcome } = runScenario(scenarioOf('snapshot-ignored-after-kill'), 1);
  expect(outcome?.data).toMatchObject({ value: { extent: 'dataset' } });
  expect(outcome?.summary.map(({ text }) => text).join()).not.toMatch(/no snapshot yet/);
});

test('a healthy cluster without clients violates neither convergence nor stall-is-excusable', () => {
  const processes = ['n1', 'n2', 'n3'].map((name) => ({ name }));
  const scenario = loaded({ name: 'idle', topology: { processes, cluster: { replicas: 0 } }, plan: [] });
  const { verdicts } = runScenario({ ...scenario, workload: { clients: [], probes: [] }, durationMs: 10_000 }, 1);
  expect(verdicts.find(({ name }) => name === 'convergence')?.verdict).toBe('holds');
  expect(verdicts.find(({ name }) => name === 'stall-is-excusable')?.verdict).not.toBe('violated');
});

test('writes that survive only on a second, manually promoted primary are reported as stranded', () => {
  const processes = [
    { name: 'n1', directives: [['save', '']] },
    ...['n2', 'n3'].map((name) => ({ name, follows: 'n1' })),
  ];
  const plan = [
    { when: { atMs: 20_000 }, do: 'kill', target: 'n1', forMs: 3000 },
    { when: { atMs: 21_000 }, do: 'command', target: 'n2', with: { argv: ['REPLICAOF', 'NO', 'ONE'] } },
  ];
  const { explanation } = runScenario(loaded({ name: 'two', topology: { processes }, plan, durationMs: 35_000 }), 1);
  expect(explanation?.accounts?.loss?.shares.map(({ cause }) => cause.text)).toEqual([
    expect.stringMatching(/^stranded/),
  ]);
});

test('SIGTERM during DEBUG SLEEP is reported as not modelled, and the sleep is not a shutdown phase', () => {
  const processes = [{ name: 'n1', directives: [['enable-debug-command', 'yes']] }];
  const sleep = {
    when: { atMs: 5000 },
    do: 'command',
    target: 'n1',
    with: { argv: ['DEBUG', 'SLEEP', '100'] },
    mayMiss: true,
  };
  const reportAfter = (what: string) => {
    const plan = [sleep, { when: { atMs: 10_000 }, do: what, target: 'n1', forMs: 40_000 }];
    return runScenario(
      loaded({ name: 'sleep', topology: { processes }, plan, durationMs: 60_000, settlingMs: 1000 }),
      1,
    );
  };
  expect(reportAfter('terminate').outcome?.scope.unmodelled).toEqual(['signal-ends-debug-sleep']);
  const { outcome, explanation } = reportAfter('kill');
  expect(outcome?.scope.unmodelled).toBeUndefined();
  expect(explanation?.accounts?.downtime?.phases.map(({ name }) => name)).toEqual(
    expect.not.arrayContaining(['shutdown']),
  );
});
