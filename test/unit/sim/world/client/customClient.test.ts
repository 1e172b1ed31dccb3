/** Tests the client API of custom workloads, through failovers and on each kind of deployment. */
import { describe, expect, test } from 'vitest';
import { ErrorReply } from '../../../../../engine/index.ts';
import { threeAndThree } from '../../../../../scenarios/catalog/cluster/deployment.ts';
import { kill, pause, power } from '../../../../../scenarios/authoring/plan.ts';
import { appendOnly, primaryWithReplicas } from '../../../../../scenarios/catalog/persistence/deployment.ts';
import { sentinelDeployment } from '../../../../../scenarios/catalog/sentinel/deployment.ts';
import {
  type OwnAnswer,
  type OwnClient,
  type OwnClientOptions,
  type PlanEntry,
  type RunReport,
  type Topology,
  type WorkloadFactory,
  runScenario,
} from '../../../../../sim/index.ts';

interface Heard extends OwnAnswer {
  /** The time of the request, in simulated ms. */
  readonly askedAt: number;
  readonly heardAt: number;
}

interface Outcome {
  readonly report: RunReport;
  readonly heard: readonly Heard[];
}

/** Runs a scenario whose only client is a custom workload that calls `ask` every 100 ms for 20 s. */
const run = (
  topology: Topology,
  plan: readonly PlanEntry[],
  ask: (client: OwnClient, count: number, heard: (answer: OwnAnswer) => void) => void,
  options: OwnClientOptions = {},
): Outcome => {
  const heard: Heard[] = [];
  const workload: WorkloadFactory = ({ connect, every, recorder }) => ({
    name: 'mine',
    zone: 'zone-a',
    program: (host) => {
      const client = connect(host, options);
      let count = 0;
      const now = (): number => recorder.now() / 1000;
      every(host, 100, () => {
        const askedAt = now();
        ask(client, count++, (answer) => void heard.push({ ...answer, askedAt, heardAt: now() }));
      });
    },
  });
  const report = runScenario(
    {
      name: 'own client',
      teaches: 'x',
      topology,
      plan,
      workload: { clients: [], probes: [] },
      durationMs: 20_000,
      settlingMs: 10_000,
      expects: { verdicts: { 'stall-is-excusable': 'holds' } },
    },
    1,
    { workloads: [workload] },
  );
  return { report, heard };
};

const adds = (client: OwnClient, count: number, heard: (answer: OwnAnswer) => void): void =>
  client.add(`set:${count % 8}`, `mine:${count}`, heard);
const outcomes = (heard: readonly Heard[]): ReadonlySet<string> => new Set(heard.map(({ outcome }) => outcome));

describe("a custom workload's client with the deployment's default discovery", () => {
  test('a custom client finds the new primary through sentinels, and the ledger tracks its writes', () => {
    const topology = sentinelDeployment({
      replicas: 2,
      sentinels: 3,
      quorum: 2,
      placement: 'apart',
      downAfterMs: 1000,
      failoverTimeoutMs: 6000,
    });
    const { report, heard } = run(topology, [kill({ atMs: 8000 }, 'the primary')], adds);
    expect(report).toMatchObject({
      ok: true,
      failures: [],
      ledger: { acknowledged: heard.filter(({ outcome }) => outcome === 'ok').length, bugs: 0 },
    });
    expect(heard).toHaveLength(200);
    expect(outcomes(heard.filter(({ askedAt }) => askedAt < 8000 && askedAt > 1000))).toEqual(new Set(['ok']));
    expect(outcomes(heard.filter(({ askedAt }) => askedAt > 8000 && askedAt < 9000)).has('failed')).toBe(true);
    expect(outcomes(heard.filter(({ askedAt }) => askedAt > 15_000))).toEqual(new Set(['ok']));
  });

  test('a custom client routes commands by slot, and follows a cluster failover', () => {
    const topology = threeAndThree({ nodeTimeoutMs: 1000 });
    const { report, heard } = run(topology, [power({ atMs: 10_000 }, 'the primary of slot 0')], adds);
    expect(report).toMatchObject({ ok: true, failures: [] });
    expect(outcomes(heard.filter(({ askedAt }) => askedAt < 9000 && askedAt > 6000))).toEqual(new Set(['ok']));
    expect(outcomes(heard.filter(({ askedAt }) => askedAt > 17_000))).toEqual(new Set(['ok']));
  });

  test('a custom client\'s requests to a paused server time out reproducibly, with the outcome "unknown"', () => {
    const topology = primaryWithReplicas(appendOnly('everysec'));
    const plan = [pause({ atMs: 5000 }, 'redis-main', 4000)];
    const first = run(topology, plan, adds, { timeoutMs: 300 });
    expect(run(topology, plan, adds, { timeoutMs: 300 })).toEqual(first);
    const during = first.heard.filter(({ askedAt }) => askedAt >= 5000 && askedAt < 8500);
    // The kernel still accepts requests for a paused process, so their outcome is unknown.
    expect(outcomes(during)).toEqual(new Set(['unknown']));
    expect(Math.max(...during.map(({ askedAt, heardAt }) => Math.floor(heardAt - askedAt)))).toBeLessThanOrEqual(300);
  });
});

test('a custom client can send any command, and gets replies as plain values', () => {
  const said: OwnAnswer[] = [];
  run(primaryWithReplicas([]), [], (client, count) => {
    if (count !== 20) return;
    for (const words of [
      ['PING'],
      ['INCRBY', 'n', 5],
      ['GET', 'none'],
      ['LPUSH', 'n', 'x'],
      ['MULTI'],
      ['INCR', 'n'],
      ['LPOP', 'n'],
      ['EXEC'],
    ]) {
      client.send(words, (answer) => void said.push(answer));
    }
  });
  const ok = (reply: OwnAnswer['reply']): OwnAnswer => ({ outcome: 'ok', reply, error: null });
  expect(said.slice(0, 7)).toEqual([
    ok('PONG'),
    ok(5),
    ok(null),
    { outcome: 'failed', reply: null, error: 'WRONGTYPE Operation against a key holding the wrong kind of value' },
    ok('OK'),
    ok('QUEUED'),
    ok('QUEUED'),
  ]);
  expect(said[7]?.reply).toEqual([6, expect.any(ErrorReply)]);
});

test('a custom client can connect to a chosen server, and its requests fail after close', () => {
  const { heard } = run(
    primaryWithReplicas([]),
    [],
    (client, count, answered) => {
      if (count === 30) client.send(['ROLE'], answered);
      if (count !== 40) return;
      client.close();
      client.send(['PING'], answered);
    },
    { to: { server: 'redis-replica-1:6379' } },
  );
  expect(heard[0]?.reply).toEqual(expect.arrayContaining(['redis-main']));
  expect(heard[1]).toMatchObject({ outcome: 'failed', error: 'the client is closed' });
});
