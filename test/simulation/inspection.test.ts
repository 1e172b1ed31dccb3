/** `aof-data-matches` and `no-stuck-clients` fail with a defect in the engine, and hold without it. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { BlockedClients } from '../../engine/server/clients/blockedClients.ts';
import { threeAndThree } from '../../scenarios/catalog/cluster/deployment.ts';
import { locatorOf } from '../../sim/world/client/defaultClients.ts';
import { shrink } from '../../sim/search/explore/shrink.ts';
import { expandScenario } from '../../sim/fault/expandPlan.ts';
import { runScenario, runUntilConverged } from '../../sim/run/run.ts';
import { type InspectedScenarioOptions, inspectedScenario, verdictNamed } from '../support/inspectedScenario.ts';

afterEach(() => vi.restoreAllMocks());

describe('aof-data-matches', () => {
  const bugs = ['incrementNotLoaded'];
  const scenario = inspectedScenario({ steps: ['SET a 1', 'SET b 2'], hasReplica: true });

  test('aof-data-matches detects an AOF bug in a run that ends early, and after shrinking', () => {
    const long = expandScenario({ ...scenario, settlingMs: 60_000 }, 1);
    expect(runUntilConverged(long, 1, { bugs }).virtualMs).toBeLessThan(30_000);
    const shrunk = shrink(long, 1, null, (one, seed) => runUntilConverged(one, seed, { bugs }), { runsMax: 8 });
    expect(runScenario(JSON.parse(JSON.stringify(shrunk.scenario)), 1, { bugs }).failures).toEqual([
      expect.stringContaining('after a restart from its AOF: a key of type set is missing'),
    ]);
  });

  test('the invariant aof-data-matches fails if a function library is missing after the AOF is reloaded', () => {
    const later = ["FUNCTION LOAD #!lua_name=l\nredis.register_function('f',function()end)"];
    expect(runScenario(inspectedScenario({ steps: ['BGREWRITEAOF'], later }), 1, { bugs }).failures).toEqual([
      expect.stringContaining('the function libraries are not the same'),
    ]);
  });

  test('enabling aof-data-matches does not change the outcome, the explanation or the ledger', () => {
    const plain = runScenario({ ...scenario, expects: { verdicts: { 'replica-data-matches': 'holds' } } }, 1);
    const report = runScenario(scenario, 1);
    expect(verdictNamed(plain, 'aof-data-matches')).toBeUndefined();
    expect(verdictNamed(report, 'aof-data-matches')).toMatchObject({ verdict: 'holds', comparisons: 6 });
    for (const part of ['outcome', 'explanation', 'ledger'] as const) expect(report[part]).toEqual(plain[part]);
  });
});

describe('no-stuck-clients', () => {
  const GROUP_READ = 'XREADGROUP GROUP g c BLOCK 0 STREAMS x >';
  const scenarioOf = (waits: string, later: readonly string[]) => {
    const given: InspectedScenarioOptions = { steps: ['XGROUP CREATE x g 0 MKSTREAM'], hasReplica: true, waits, later };
    return inspectedScenario(given);
  };
  const verdictOf = (waits: string, ...later: string[]) =>
    verdictNamed(runScenario(scenarioOf(waits, later), 1), 'no-stuck-clients');

  test.for([
    ['BLPOP p q 0', 'RPUSH q v', 'touched', 'its list has data'],
    ['BLMOVE q p LEFT LEFT 0', 'RPUSH q v', 'touched', 'its list has data'],
    ['BZMPOP 0 2 p q MIN', 'ZADD q 1 v', 'touched', 'its zset has data'],
    ['XREAD BLOCK 0 STREAMS x 5', 'XADD x 6 f v', 'touched', 'its stream has data'],
    [GROUP_READ, 'XADD x 6 f v', 'touched', 'its stream has data'],
    [GROUP_READ, 'DEL x', 'touched', 'no longer exists'],
    ['BLPOP q 0', 'REPLICAOF 10.0.0.9 6379', 'waiting', 'has become a replica'],
    ['SET k v ; WAIT 1 0', 'PING', 'serveReplicaWaits', 'enough replicas'],
    ['SET k v ; WAITAOF 1 1 0', 'PING', 'serveReplicaWaits', 'enough AOFs'],
    ['SET k v ; WAIT 2 500', 'PING', 'expire', 'its timeout has passed'],
    ['SET k v', 'CLIENT PAUSE 500 WRITE', 'takePaused', 'clients are not paused'],
  ] as const)(
    '%s followed by %s violates no-stuck-clients only if the server skips its %s handler',
    ([waits, later, method, reason]) => {
      expect(verdictOf(waits, later)?.verdict).toBe('holds');
      vi.spyOn(BlockedClients.prototype, method).mockReturnValue([]);
      expect(verdictOf(waits, later)).toMatchObject({ verdict: 'violated', detail: expect.stringContaining(reason) });
    },
  );

  test.for([
    ['SELECT 1 ; BLPOP q 0', 'RPUSH q v'],
    ['BLPOP q 60', 'ZADD q 1 v'],
    ['XREAD BLOCK 0 STREAMS x 5', 'XADD x 4 f v'],
    ['SET k v ; WAIT 2 0', 'PING'],
    ['SET k v ; WAITAOF 1 0 0', 'CONFIG SET appendfsync no'],
    ['SET k v', 'CLIENT PAUSE 600000 WRITE'],
  ] as const)('no-stuck-clients allows %s to remain blocked after %s', ([waits, later]) => {
    expect(verdictOf(waits, later)).toMatchObject({ verdict: 'holds', comparisons: 1 });
  });

  test('a node must redirect a blocked client whose slot it has lost', () => {
    const topology = threeAndThree();
    const base = { name: 'B', zone: 'zone-a', operationsPerSecond: 10, timeoutMs: 0, ...locatorOf(topology) };
    const client = { ...base, kind: 'commands', commands: ['BLPOP <q> 0'], hashTag: '3', loop: 'closed' } as const;
    const plan = [['SETSLOT', '1584', 'NODE', { idOf: 'n2' }], ['BUMPEPOCH']].map(
      (words) =>
        ({ when: { atMs: 8000 }, do: 'command', target: 'n2', with: { argv: ['CLUSTER', ...words] } }) as const,
    );
    const scenario = { ...inspectedScenario({ steps: [] }), topology, plan, durationMs: 20_000 };
    const verdict = () =>
      verdictNamed(runScenario({ ...scenario, workload: { clients: [client], probes: [] } }, 1), 'no-stuck-clients');
    expect(verdict()).toMatchObject({ verdict: 'holds', comparisons: 1 });
    vi.spyOn(BlockedClients.prototype, 'waiting').mockReturnValue([]);
    expect(verdict()?.detail).toContain('another node serves its key');
  });

  test('no-stuck-clients also detects a stuck client in a run that ends early', () => {
    vi.spyOn(BlockedClients.prototype, 'touched').mockReturnValue();
    const report = runUntilConverged({ ...scenarioOf('BLPOP q 0', ['RPUSH q v']), settlingMs: 60_000 }, 1, {});
    expect(report.virtualMs).toBeLessThan(30_000);
    expect(report.failures).toEqual([expect.stringContaining('B has sent BLPOP q 0')]);
  });
});
