/** Tests users' start scripts in whole runs. A script runs at every start, and sees the current replies and files. */
import { describe, expect, test } from 'vitest';
import { withOrder } from '../../sim/inputs/importers/podUpdate.ts';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { baselineScenario, caseScenario } from '../../scenarios/check/caseScenario.ts';
import { faultCaseNamed } from '../../scenarios/check/failures.ts';
import { changeOf } from '../../scenarios/check/findings/deploymentChange.ts';
import { twinsOf } from '../../scenarios/check/interchangeable.ts';
import { readSavedRun, saveRun, savedRunText } from '../../scenarios/index.ts';
import { redactTopology, revealSecrets } from '../../sim/model/secrets/placeholders.ts';
import {
  type ResolvedScenario,
  type Topology,
  importDeployment,
  noOtherFiles,
  redactSecrets,
  runScenario,
} from '../../sim/index.ts';
import type { PlanEntry } from '../../sim/model/scenario.ts';
import { validateTopology } from '../../sim/model/topology/validateTopology.ts';
import { checkDeployment } from '../support/inProcess.ts';
import { MARKER, leakIn } from '../support/marker.ts';
import { ASKS_SENTINEL, SENTINEL_LINES, scriptedPods } from '../support/scriptedPods.ts';
import { withSparePods } from '../../sim/model/topology/sparePods.ts';

const load = (text: string, files: Readonly<Record<string, string>> = {}): Topology =>
  validateTopology(
    JSON.parse(
      JSON.stringify(importDeployment([{ file: 'a.yaml', text }], (name) => files[name] ?? noOtherFiles(name))),
    ),
    'topology',
  );

const step = (
  seconds: number,
  what: string,
  target: string,
  { forMs, ...more }: Readonly<Record<string, number | string>> = {},
): PlanEntry => ({
  when: { atMs: seconds * 1000 },
  do: what,
  target,
  with: more,
  ...(forMs === undefined ? {} : { forMs: Number(forMs) }),
});

const scenarioOf = (topology: Topology, seconds: number, plan: readonly PlanEntry[]): ResolvedScenario => ({
  ...baselineScenario(topology),
  plan,
  durationMs: seconds * 1000,
  settlingMs: 3000,
});

/** Runs the plan. Returns the report and helpers, such as `when` for the seconds at which a node logged a text. */
const run = (topology: Topology, seconds: number, ...plan: readonly PlanEntry[]) => {
  const logs: { at: number; node: string; message: string }[] = [];
  const report = runScenario(scenarioOf(topology, seconds, plan), 1, {
    writeTrace: (line) => void (line.includes('"kind":"log"') && logs.push(JSON.parse(line) as (typeof logs)[number])),
  });
  const when = (name: string, text: string): readonly number[] =>
    logs
      .filter(({ node, message }) => node === name && message.includes(text))
      .map(({ at }) => Math.floor(at / 1_000_000));
  const node = (name: string) => report.nodes.find((one) => one.name === name);
  const scripts = report.outcome?.scope.omissions.filter(({ name }) => name === 'script').map(({ text }) => text);
  return { report, when, node, scripts };
};

const READY = 'Ready to accept';
const FIRST = '[ "$(hostname)" = store-0 ] || follow="--replicaof store-0.store 6379"\n';
const ASK = 'redis-cli -h watch -p 26379 sentinel get-master-addr-by-name main';
const cell = (topology: Topology, name: string) =>
  runFaultCase(caseScenario(topology, faultCaseNamed(topology, name), 50_000), 1);

describe('a start script that queries Sentinel', () => {
  test('an emptied primary loses no writes when its start script makes it a replica of itself', () => {
    const topology = load(scriptedPods({ script: ASKS_SENTINEL, isEphemeral: true }));
    // As on real servers that keep their addresses, the sentinels see the primary return before they fail over.
    const { lost, writeOutageMs, problems } = cell({ ...topology, refusesOldAddresses: true }, 'store-0/replace');
    expect([lost, problems, topology.omissions]).toEqual([0, [], undefined]);
    expect(writeOutageMs).toBeGreaterThan(25_000);
    expect(cell(topology, 'store-0/replace').lost).toBe(0);
  });

  test('a start script that waits for the failover starts its server as a replica', () => {
    const script = `${FIRST}while leader=$(${ASK} | head -n 1); [ "$leader" = "$(hostname).store" ]; do sleep 2; done
[ -z "$leader" ] || follow="--replicaof $leader 6379"
exec redis-server $follow`;
    const { when, node, report } = run(load(scriptedPods({ script })), 25, step(10, 'kill', 'store-0'));
    expect(when('store-0', READY)).toEqual([0, 18]);
    expect([node('store-0')?.role, report.failures]).toEqual(['replica', []]);
  });

  test("a start script runs in a pod added by scaling, and sees that pod's name", () => {
    const script = `echo "replica-announce-ip $POD.store" > /conf/r.conf\n${ASKS_SENTINEL.replaceAll('redis-server', 'redis-server /conf/r.conf')}`;
    const env = [{ name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }];
    const { when } = run(
      withSparePods(load(scriptedPods({ script, env })), 'store', 1),
      25,
      step(2, 'scale', 'store-0', { pods: 4 }),
    );
    expect(when('watch-0', '+slave slave store-3.store:6379')).toHaveLength(1);
  });

  test("a start script reaches Sentinel through a ClusterIP Service's variables and mapped port", () => {
    const script = ASKS_SENTINEL.replace('-h watch -p 26379', '-h $WATCH_SERVICE_HOST -p $WATCH_SERVICE_PORT');
    const topology = load(scriptedPods({ script }, { service: { ports: [{ port: 5000, targetPort: 26_379 }] } }));
    const { node, scripts } = run(topology, 8, step(5, 'kill', 'store-0'));
    expect([node('store-0')?.role, scripts]).toEqual(['replica', []]);
  });

  test('a start script hangs on a powered-off sentinel unless it uses a timeout', () => {
    const startsOf = (prefix: string): readonly number[] => {
      const script = ASKS_SENTINEL.replace('redis-cli -h watch', `${prefix}redis-cli -h watch-0.watch`);
      return run(load(scriptedPods({ script })), 15, step(2, 'power', 'watch-0'), step(4, 'kill', 'store-1')).when(
        'store-1',
        READY,
      );
    };
    expect(startsOf('timeout 3 ')).toEqual([0, 7]);
    expect(startsOf('').filter((seconds) => seconds < 15)).toEqual([0]);
  });

  test('a start script can configure a server that it started in the background', () => {
    const script = `redis-server &
until redis-cli ping; do sleep 0.1; done
leader=$(${ASK} | head -n 1)
[ "\${leader:=store-0.store}" = "$(hostname).store" ] || redis-cli replicaof "$leader" 6379
wait`;
    const { node, scripts } = run(
      load(scriptedPods({ script })),
      30,
      step(10, 'power', 'store-0'),
      step(20, 'boot', 'store-0'),
    );
    expect(['store-0', 'store-1', 'store-2'].map((name) => node(name)?.role).sort()).toEqual([
      'primary',
      'replica',
      'replica',
    ]);
    expect([node('store-0')?.role, scripts]).toEqual(['replica', []]);
  });
});

describe('an init container', () => {
  const init = `sleep 4
leader=$(${ASK} | head -n 1)
[ "\${leader:=store-0.store}" = "$(hostname).store" ] && touch /conf/r.conf || echo "replicaof $leader 6379" > /conf/r.conf`;
  const server = 'exec redis-server /conf/r.conf';

  test('an init container runs for a new pod and after a reboot, but not on a container restart', () => {
    const plan = [
      step(2, 'kill', 'store-1'),
      step(5, 'deletePod', 'store-1'),
      step(14, 'power', 'store-1'),
      step(15, 'boot', 'store-1'),
    ];
    expect(run(load(scriptedPods({ script: server, init })), 21, ...plan).when('store-1', READY)).toEqual([
      0, 2, 11, 19,
    ]);
  });

  test('an init container resolves the name of its own pod before the pod is ready', () => {
    const own = `getent hosts $(hostname).store || exit 1\n${init}`;
    const { when } = run(load(scriptedPods({ script: server, init: own })), 18, step(8, 'deletePod', 'store-0'));
    expect(when('store-0', 'has ended')).toEqual([]);
    expect(when('store-0', READY)).toHaveLength(2);
  });

  test("a failing init container is retried with a back-off, and delays the server's start", () => {
    const failing = `[ "$(hostname)" = store-0 ] || redis-cli -h store-0.store ping || exit 1\n${init.replace('sleep 4', '')}`;
    const plan = [step(1, 'terminate', 'store-0', { forMs: 4000 }), step(2, 'deletePod', 'store-1')];
    const topology = load(scriptedPods({ script: server, init: failing }));
    // With OrderedReady, the new pod would wait for store-0.
    const { when } = run({ ...topology, machines: withOrder(topology.machines, false) }, 16, ...plan);
    expect(when('store-1', 'has ended with status 1')).toEqual([4, 4]);
    expect(when('store-1', READY)).toEqual([0, 14]);
  });

  test("a sentinel's init container finds the primary from INFO replies with CRLF line endings", () => {
    const finding = `for n in 0 1 2; do
  [ "$(redis-cli -h store-$n.store info replication | grep role: | tr -d '\\r')" = role:master ] && found=store-$n.store
done
printf '${SENTINEL_LINES.replace('store-0.store', '%s')}' $found > /conf/s.conf`;
    const topology = load(
      scriptedPods({ script: ASKS_SENTINEL }, { init: finding, script: 'exec redis-sentinel /conf/s.conf' }),
    );
    const { when, report } = run(topology, 25, step(10, 'power', 'store-0'), step(18, 'deletePod', 'watch-0'));
    const promoted = report.nodes.find(({ role, name }) => role === 'primary' && name !== 'store-0')?.name;
    expect(when('watch-0', `+monitor master main ${promoted}.store`)).toHaveLength(1);
  });
});

/** Returns a Compose deployment of a primary, and a replica that has `script` as its mounted entrypoint. */
const composed = (script: string, more: string = ''): Topology =>
  load(
    `services:
  copy: { image: "redis:7.0", restart: always, entrypoint: /start.sh, volumes: ["./start.sh:/start.sh", "./more:/more"]${more} }
  main: { image: "redis:7.0", restart: always }`,
    { 'start.sh': script, 'more/later.sh': 'sleep 2' },
  );

describe('a mounted entrypoint', () => {
  test('a replica keeps the address that its entrypoint resolved until its next start', () => {
    const topology = composed(`exec redis-server --replicaof $(getent hosts main | awk '{ print $1 }') 6379`);
    const moved = step(2, 'newAddress', 'main', { address: '10.0.0.77', forMs: 1000 });
    expect(run(topology, 10, moved).node('copy')?.primary).toBe('10.0.0.2:6379');
    expect(run(topology, 10, moved, step(6, 'kill', 'copy')).node('copy')?.primary).toBe('10.0.0.77:6379');
  });

  test.each(['redis-cli -h main ping', 'nc -z main 6379', 'getent hosts main', '(echo > /dev/tcp/main/6379)'])(
    'an entrypoint that waits with "%s" starts its server when the primary is back',
    (question) => {
      const topology = composed(
        `#!/bin/bash\nuntil ${question}; do sleep 1; done\nexec redis-server --replicaof main 6379`,
      );
      const plan = [step(8, 'terminate', 'main', { forMs: 5500 }), step(10, 'kill', 'copy')];
      expect(run(topology, 16, ...plan).when('copy', READY)).toEqual([0, 14]);
    },
  );

  test('an entrypoint that waits only for an unsimulated service is not rerun at each start', () => {
    const { processes, omissions } = composed(
      'until nc -z database 5432; do sleep 1; done\nexec redis-server --replicaof main 6379',
    );
    expect([processes[0]?.entrypoint, omissions]).toEqual([undefined, undefined]);
  });

  test.each([
    ['/tmp/seen', [0, 4, 7]],
    ['/data/seen', [0, 4, 9]],
  ])(
    "an entrypoint's file %s survives a restart, but survives container replacement only on a volume",
    (path, starts) => {
      const topology = composed(
        `redis-cli -h main ping\n[ ! -f ${path} ] || . /more/later.sh\ntouch ${path}\nexec redis-server --replicaof main 6379`,
      );
      const { when, scripts } = run(
        topology,
        11,
        step(2, 'kill', 'copy'),
        step(6, 'recreate', 'copy', { forMs: 1000 }),
      );
      expect([when('copy', READY), scripts]).toEqual([starts, []]);
    },
  );

  test("an entrypoint sees the server's data files, and can remove them", () => {
    const topology = composed(
      'redis-cli -h main ping\n[ ! -f dump.rdb ] || { rm dump.rdb; sleep 2; }\n[ ! -f dump.rdb ] || exit 1\nexec redis-server --replicaof main 6379',
    );
    expect(run(topology, 12, step(8, 'kill', 'copy')).when('copy', READY)).toEqual([0, 10]);
  });

  test.each([
    ['rm -f /data/dump.rdb', 'no', true],
    ['rm -rf /data/*', 'yes', true],
    ['[ ! -d appendonlydir ] || rm -r appendonlydir', 'yes', true],
    ['OLD=/data/dump.rdb\nrm -f "$OLD"', 'no', true],
    ['rm -f /data/dump.rdb', 'yes', false],
    ['rm -f /tmp/dump.pid', 'no', false],
  ])('an entrypoint runs its cleanup command %s at every start (appendonly %s, data lost: %s)', (line, aof, isLost) => {
    const topology = load(
      'services: { main: { image: "redis:7.0", entrypoint: /start.sh, volumes: ["./start.sh:/start.sh"] } }',
      { 'start.sh': `${line}\nexec redis-server --appendonly ${aof}` },
    );
    const { lost, problems, outcome } = cell(topology, 'main/replace');
    expect([lost > 0, problems, topology.omissions]).toEqual([isLost, [], undefined]);
    expect(outcome.lossCause?.text).toBe(isLost ? "the primary's start script removes its data files" : undefined);
  });

  test('an entrypoint can give its server different arguments at the second start', () => {
    const topology = composed('[ ! -f /e ] || exec redis-server\ntouch /e\nexec redis-server --replicaof main 6379');
    expect(run(topology, 4, step(2, 'kill', 'copy')).node('copy')?.role).toBe('primary');
  });

  test('a server exits, as Redis does, if its entrypoint passes an invalid directive', () => {
    const topology = composed('exec redis-server --replicaof $(getent hosts main | cut -d" " -f1) 6379');
    const { when } = run(topology, 14, step(8, 'terminate', 'main', { forMs: 5000 }), step(10, 'kill', 'copy'));
    expect(when('copy', 'replicaof').length).toBeGreaterThan(1);
    expect(when('copy', READY).filter((seconds) => seconds < 13)).toEqual([0]);
  });
});

test('a sentinel keeps its rewritten configuration if its start script does not overwrite it', () => {
  const script = `[ -f /data/s.conf ] || cat > /data/s.conf <<END\n${SENTINEL_LINES}END\nredis-cli -h store ping\nexec redis-sentinel /data/s.conf`;
  const topology = load(scriptedPods({ script: ASKS_SENTINEL }, { script }));
  const { when, report } = run(
    topology,
    26,
    step(10, 'terminate', 'store-0', { forMs: 60_000 }),
    step(18, 'deletePod', 'watch-0'),
  );
  expect(when('watch-0', '+monitor master main store-0.store')).toEqual([0]);
  expect(when('watch-0', '+monitor master main 10.0.0.')).toEqual([20]);
  expect(report.failures).toEqual([]);
});

describe('script commands that cannot be interpreted', () => {
  const later = (line: string): string => ASKS_SENTINEL.replace('then\n', `then\n  ${line}\n`);

  test.each([
    [
      'leader=$(echo $leader | jq -r .)',
      /^a\.yaml: pod store-1: containers\.redis\.args: line 3 of the script: 'jq' cannot be/,
    ],
    ['curl -f http://registry/up || exit 1', /'curl' cannot be interpreted/],
    ['( sleep 5; redis-cli replicaof no one ) &', /'sleep … &' cannot be interpreted/],
    ['redis-cli -h elsewhere.example ping', /queries elsewhere\.example, which is not simulated/],
    ['while true; do :; done', /line 3 of the script cannot be interpreted at a later start/],
    ['f() { sleep 0.01; if true; then f; fi; }; f', /cannot be interpreted at a later start/],
  ])('an unsupported script line is reported only by a run that reaches it: %s', (line, text) => {
    const topology = load(scriptedPods({ script: later(line) }));
    expect([topology.omissions, run(topology, 2).scripts]).toEqual([undefined, []]);
    const { scripts, node } = run(topology, 5, step(2, 'kill', 'store-1'));
    expect(scripts?.[0]).toMatch(text);
    expect(node('store-1')?.role).toBe('replica');
  });

  test('after an unsupported command in an init container, the pod starts as it did the first time', () => {
    const init = `leader=$(${ASK} | head -n 1)
[ -z "$leader" ] || leader=$(echo $leader | jq -r .)
[ "$(hostname)" = store-0 ] && touch /conf/r.conf || echo "replicaof \${leader:-store-0.store} 6379" > /conf/r.conf`;
    const topology = load(scriptedPods({ init, script: 'exec redis-server /conf/r.conf' }));
    const { scripts, node } = run(topology, 8, step(2, 'deletePod', 'store-1'));
    expect(scripts?.[0]).toMatch(/initContainers\.prepare\.args: line 2 of the script: 'jq'/);
    expect(node('store-1')?.role).toBe('replica');
  });

  test('an unsupported script command prevents a check requirement from being met', async () => {
    const check = (script: string) =>
      checkDeployment([{ file: 'a.yaml', text: scriptedPods({ script }) }], {
        only: 'store-1/kill',
        seeds: 1,
        findings: false,
        withinMs: 10_000,
        require: 'rto<=10s',
        workers: 1,
      });
    expect((await check(ASKS_SENTINEL)).required?.ok).toBe(true);
    const { required, report } = await check(later('notify-team'));
    expect(required?.ok).toBe(false);
    expect(JSON.stringify(report.outcome.summary)).toContain("'notify-team' cannot be interpreted");
  });

  test.each([
    ['notify-team\n', /line 1 of the script: 'notify-team' cannot be interpreted/],
    ['redis-cli -h store-0.store set seen 1\n', /sends SET at the first start/],
    ['until redis-cli -h vault.example ping; do sleep 1; done\n', /every start behaves like the first/],
  ])('an unsupported script line at the first start is reported on import: %s', (line, text) => {
    const { omissions } = load(scriptedPods({ script: `${line}${FIRST}exec redis-server $follow\nredis-cli ping` }));
    expect(omissions).toEqual([{ name: 'script', text: expect.stringMatching(text) }]);
  });
});

describe('passwords in start scripts', () => {
  const secret = (value: string): object => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 's' },
    stringData: { w: value, o: `${MARKER}9` },
  });
  const env = ['w', 'o'].map((key) => ({ name: key.toUpperCase(), valueFrom: { secretKeyRef: { name: 's', key } } }));
  const deployment = (spelling: string, value: string): Topology => {
    const script = `# The old one was ${MARKER}0.
${FIRST}if redis-cli -h store-1.store -a ${spelling} ping | grep -q PONG && [ -n "$(${ASK})" ]; then
  redis-cli -h store-1.store -a "$O" ping; redis-cli -h store-1.store -a ${MARKER}8 ping; sleep 2
fi
exec redis-server --requirepass ${spelling} --masterauth ${spelling} $follow`;
    const watch = {
      env,
      script: `printf '${SENTINEL_LINES}sentinel auth-pass main %s\\n' "$W" > /conf/s.conf\nexec redis-sentinel /conf/s.conf`,
    };
    return load(scriptedPods({ script, env }, watch, [secret(value)]));
  };

  test.each([
    ['"$W"', MARKER],
    ['"$W"', `é ${MARKER}`.replace(' ', '&')],
    ['$(W)', MARKER],
    [`'${MARKER}'`, MARKER],
    [`"a\\$b${MARKER}"`, `a$b${MARKER}`],
    ['"$W"', 'redis'],
  ])("a script's password %s with the value %s works, and is in no report, trace or saved run", (spelling, value) => {
    const plain = scenarioOf(deployment(spelling, value), 6, [step(2, 'kill', 'store-2')]);
    const scenario = redactSecrets(plain);
    const trace: string[] = [];
    const report = runScenario(scenario, 1, { writeTrace: (line) => void trace.push(line) });
    const saved = savedRunText(saveRun(scenario, 1, report.traceHash));
    expect(leakIn([JSON.stringify(report), saved, ...trace].join('\n'))).toBeNull();
    expect(saved).not.toContain('W=redis');
    expect([report.failures, report.outcome?.scope.omissions]).toEqual([[], []]);
    // The start time shows that the script authenticated and then slept.
    expect(trace.findLast((line) => line.includes('"store-2"') && line.includes(READY))).toMatch(/"at":4\d{6},/);
    expect(runScenario(readSavedRun(JSON.parse(saved), 'saved').scenario, 1).traceHash).toBe(report.traceHash);
    expect(revealSecrets(scenario)).toEqual(plain);
  });

  test('a start script that computes a password is not stored in the topology', () => {
    const topology = composed(
      `redis-cli -h main ping\nexec redis-server --requirepass $(echo $WORD | tr A Z)`,
      `, environment: { WORD: ${MARKER.replace('Z', 'A')} }`,
    );
    expect(topology.omissions).toEqual([
      { name: 'script', text: expect.stringContaining('every start behaves like the first') },
    ]);
    expect(JSON.stringify(redactTopology(topology))).not.toContain(MARKER.slice(1));
  });
});

describe('changes to a process with a script', () => {
  const topology = load(scriptedPods({ script: ASKS_SENTINEL.replaceAll('--appendonly yes', '--appendonly no') }));
  const AOF = 'Creating AOF';

  test('an edited directive stays in effect when the start script runs again', () => {
    const processes = topology.processes.map((process) => ({
      ...process,
      directives: process.directives.map((words) => (words[0] === 'appendonly' ? ['appendonly', 'yes'] : words)),
    }));
    expect(
      run({ ...topology, processes }, 4, step(2, 'kill', 'store-1')).when('store-1', 'from append only file'),
    ).toEqual([2]);
  });

  test('a changed start script affects only its own pods, and applies once a pod is recreated', () => {
    const { both, changed } = changeOf(topology, load(scriptedPods({ script: `\n${ASKS_SENTINEL}` })));
    expect(changed.map(({ name }) => name)).toEqual(['store-0', 'store-1', 'store-2']);
    expect(run(both, 8, step(1, 'kill', 'store-1'), step(3, 'deletePod', 'store-1')).when('store-1', AOF)[0]).toBe(5);
  });

  test('faults on two replicas are treated as equivalent unless the start script names their pods', () => {
    const twins = (one: Topology): number =>
      twinsOf(
        one,
        ['store-1/kill', 'store-2/kill'].map((name) => faultCaseNamed(one, name)),
      ).size;
    expect(twins(topology)).toBe(1);
    expect(
      twins(
        load(
          scriptedPods({
            script: `case $(hostname) in store-1) sleep 1 ;; store-2) sleep 60 ;; esac\n${ASKS_SENTINEL}`,
          }),
        ),
      ),
    ).toBe(0);
  });
});

test('deadlocked start scripts are reported as an outage, not as a simulator error', () => {
  const script = `[ -f /data/seen ] && until redis-cli -h store ping; do sleep 1; done\ntouch /data/seen\n${FIRST}exec redis-server $follow`;
  const topology = load(scriptedPods({ script }));
  const { report } = run(topology, 20, ...[0, 1, 2].map((ordinal) => step(10, 'kill', `store-${ordinal}`)));
  expect(report.outcome?.availability.downtime).toMatchObject({ value: { recovery: 'never' } });
  expect(report.failures).toEqual([expect.stringMatching(/^service-restored: violated/)]);
});
