/** Tests how real runs are evaluated: log parsing, target resolution, metrics, and comparison with the simulation. */
import { describe, expect, test } from 'vitest';
import { type Bytes, bytes } from '../../../../../engine/core/bytes.ts';
import { NO_CAUSE, micros } from '../../../../../engine/core/units.ts';
import { type MeasuredRun, compareEnvironments, isWithin } from '../../../../../scenarios/cli/compare/comparison.ts';
import { comparisonText } from '../../../../../scenarios/cli/compare/comparisonText.ts';
import { eventOf, messageOf, ordersOf } from '../../../../../scenarios/node/real/eventLog.ts';
import { readerIn } from '../../../../../scenarios/node/io/files.ts';
import { comparedMetricsOf } from '../../../../../scenarios/node/real/comparedMetrics.ts';
import { measureVirtual } from '../../../../../scenarios/cli/compare/measureVirtual.ts';
import { eventOrdersByRole, orderDifferences } from '../../../../../scenarios/cli/compare/eventOrders.ts';
import { type EndOfRun, judgeReal, needsOf } from '../../../../../scenarios/node/real/realChecks.ts';
import { KUBERNETES_DELAYS } from '../../../../../sim/model/topology/platform.ts';
import { claimOf, slotOwners } from '../../../../../scenarios/node/real/clusterRoles.ts';
import { type RealFaultDependencies, inject } from '../../../../../scenarios/node/real/realFaults.ts';
import { styleFor } from '../../../../../scenarios/node/io/tables.ts';
import { findScenario, resolve } from '../../../../../scenarios/index.ts';
import { observedLedger } from '../../../../../sim/verify/ledger/observedLedger.ts';
import { newFinalRead } from '../../../../../sim/verify/ledger/finalRead.ts';
import { History } from '../../../../../sim/world/client/history.ts';
import type { Verdict } from '../../../../../sim/model/scenario.ts';
import { type Roster, machineNames, processNames } from '../../../../../sim/fault/roles.ts';
import { RestartBackoff } from '../../../../../sim/world/machine/restartBackoff.ts';

describe('parsing of server logs', () => {
  test('messageOf extracts the message of a Redis log line, and returns null for a banner line', () => {
    expect(messageOf('4711:X 23 Nov 2026 04:06:11.123 # +sdown master mymain 10.0.0.1 6379')).toBe(
      '+sdown master mymain 10.0.0.1 6379',
    );
    expect(messageOf('9:M 01 Jan 2026 00:00:00.000 * Ready to accept connections')).toBe('Ready to accept connections');
    expect(messageOf("             _.-``__ ''-._")).toBeNull();
  });

  test.each([
    ['+sdown master mymain 10.0.0.1 6379', '+sdown'],
    ['+tilt #tilt mode entered', '+tilt'],
    ['Marking node 0123 as failing (quorum reached).', 'node-failed'],
    ["Failover election won: I'm the new master.", 'election-won'],
    ['Full resync from master: 0123:14', 'full-sync'],
    [
      'Unable to partial resync with replica 10.0.0.2:6379 for lack of backlog (Replica request was: 9).',
      'partial-refused',
    ],
    ["MASTER MODE enabled (user request from 'id=3')", 'promoted'],
    ['MASTER MODE enabled', 'promoted'],
    ['Ready to accept connections', null],
    ['-1 is no event', null],
  ])('eventOf maps the log message "%s" to %s', (message, event) => expect(eventOf(message)).toBe(event));

  test("ordersOf lists each node's events in order of first occurrence", () => {
    const line = (node: string, message: string) => ({ node, atMs: 0, message });
    expect([
      ...ordersOf([
        line('s1', '+sdown x'),
        line('s2', '+odown x'),
        line('s1', '+odown x'),
        line('s1', '+sdown x'),
        line('s1', 'other'),
      ]),
    ]).toEqual([
      ['s1', ['+sdown', '+odown']],
      ['s2', ['+odown']],
    ]);
  });
});

describe('target resolution in real runs', () => {
  const node = (name: string, role: 'primary' | 'replica' | null, offset: number, isAlive = true) => ({
    name,
    machine: `m-${name}`,
    isAlive,
    role,
    offset,
    place: `${name}:1`,
    primary: role === 'replica' ? 'a:1' : null,
  });
  const known: Roster = {
    nodes: [node('a', 'primary', 9), node('b', 'replica', 5), node('c', 'replica', 7), node('d', null, 0, false)],
    sentinels: ['s1', 's2', 's3', 's4'].map((name) => ({ name, machine: 'm-a', isAlive: name !== 's2' })),
    leader: 's3',
    beliefs: new Map([
      ['C1', 'c:1'],
      ['C2', 'z:1'],
    ]),
    processes: new Map([
      ['a', 'm-a'],
      ['b', 'm-b'],
      ['c', 'm-c'],
      ['d', 'm-d'],
      ['s1', 'm-a'],
      ['s3', 'm-a'],
      ['s4', 'm-a'],
      ['C1', 'C1'],
    ]),
    machines: new Map([
      ['m-a', ['a', 's1']],
      ['m-b', ['b']],
    ]),
    slots: null,
    zones: new Map([
      ['m-a', 'east'],
      ['m-b', 'west'],
      ['m-c', 'west'],
    ]),
    clients: new Map([
      ['C1', 'east'],
      ['P1', 'west'],
    ]),
  };

  test.each([
    ['the primary', ['a']],
    ['a replica', ['b']],
    ['replica 2', ['c']],
    ['replica 3', []],
    ['the most advanced replica', ['c']],
    ['the least advanced replica', ['b']],
    ['the primary as C1 believes', ['c']],
    ['the primary as C2 believes', []],
    ['d', ['d']],
    ['m-a', ['a']],
    ['the sentinels', ['s1', 's3', 's4']],
    ['a minority of the sentinels', ['s1']],
    ['a majority of the sentinels', ['s3', 's4']],
    ['the sentinel leader', ['s3']],
    ['a voter', ['s1']],
    ['sentinel 2', ['s3']],
    ['the owner of slot 7', null],
    ['the dead nodes', ['d', 's2']],
    ['zone east', ['a', 's1']],
    ['a minority of the machines', ['a', 's1']],
  ])('the target "%s" resolves to the expected processes', (target, names) =>
    expect(processNames(known, target)).toEqual(names),
  );

  test('machineNames lists a machine once even if several of its processes match', () => {
    expect(machineNames(known, 'the sentinels')).toEqual(['m-a']);
    expect(machineNames(known, 'C1')).toEqual(['C1']);
    expect(machineNames(known, 'the moon')).toBeNull();
  });

  test.each([
    ['zone west', ['m-b', 'm-c']],
    ['zone north', []],
    ['the clients', ['C1', 'P1']],
    ['the clients of zone west', ['P1']],
    ['a minority of the machines', ['m-a']],
    ['a majority of the machines', ['m-b', 'm-c', 'm-d']],
  ])('the target "%s" resolves to the expected machines', (target, names) =>
    expect(machineNames(known, target)).toEqual(names),
  );

  const claim = (epoch: number, ...ranges: readonly (readonly [number, number])[]) => ({ epoch, ranges });
  const sharded: Roster = {
    ...known,
    nodes: [
      node('a', 'primary', 9),
      node('b', 'replica', 5),
      node('c', 'primary', 7),
      node('d', null, 0, false),
      node('e', 'primary', 1),
    ],
    // Node d died owning slots 100 to 199. Node c has since claimed 100 to 149 with a higher epoch.
    slots: slotOwners(
      new Map([
        ['a', claim(1, [0, 99])],
        ['c', claim(5, [100, 149])],
        ['d', claim(4, [100, 199])],
        ['e', claim(2, [16_000, 16_383])],
      ]),
    ),
  };

  test.each([
    ['the primary of slot 7', ['a']],
    ['the replicas of slot 7', ['b']],
    ['a replica of slot 120', []],
    ['the primary of slot 120', ['c']],
    ['the primary of slot 160', []],
    ['the primary of slot 5000', []],
    ['the primary of key x', ['e']],
    ['the primaries', ['a', 'c', 'e']],
    ['a minority of the primaries', ['a']],
    ['a majority of the primaries', ['c', 'e']],
    ['the moon', null],
  ])('in a cluster, the target "%s" resolves to the expected processes', (target, names) =>
    expect(processNames(sharded, target)).toEqual(names),
  );

  test("claimOf reads a node's slots from its myself line in CLUSTER NODES, ignoring open slots", () => {
    const other = 'f00 10.0.0.2:6379@16379 master - 0 1 9 connected 7-8';
    expect(
      claimOf(`${other}\nabc 10.0.0.1:6379@16379,name myself,master - 0 0 3 connected 0-5460 5462 [7->-f00]\n`),
    ).toEqual({
      epoch: 3,
      ranges: [
        [0, 5460],
        [5462, 5462],
      ],
    });
    expect(claimOf(`${other}\nabc 10.0.0.1:6379@16379 myself,slave f00 0 0 3 connected\n`)).toBeNull();
  });

  test('a partition puts each machine in the first group that matches, and the rest in "the others"', () => {
    const cuts: string[] = [];
    const deps = {
      machineNames: (word: string) => machineNames(known, word),
      everyone: ['m-a', 'm-b', 'm-c', 'C1', 'P1'],
      addEffect: (from: readonly string[], to: readonly string[]) => {
        cuts.push(`${from.join(' ')} > ${to.join(' ')}`);
        return () => undefined;
      },
    } as unknown as RealFaultDependencies;
    const cut = (groups: readonly (readonly string[])[], oneWay: boolean): unknown =>
      inject(deps, { when: { atMs: 0 }, do: 'partition', with: { groups, oneWay } }, () => undefined);
    expect(cut([['zone east', 'C1'], ['m-a', 'zone west'], ['the others']], false)).toMatchObject({
      resolved: 'm-a C1 | m-b m-c | P1',
    });
    expect(cuts.splice(0)).toEqual(['m-a C1 > m-b m-c P1', 'm-b m-c > m-a C1 P1', 'P1 > m-a C1 m-b m-c']);
    expect(cut([['the others'], ['zone west']], true)).toMatchObject({ resolved: 'm-a C1 P1 | m-b m-c' });
    expect(cuts).toEqual(['m-a C1 P1 > m-b m-c']);
    expect(cut([['m-a'], ['zone east']], false)).toBe('nobody');
    expect(cut([['m-a'], ['the moon']], false)).toHaveProperty('notDone');
  });
});

/** Returns a history in which C1 adds s1 to s3 to a set and writes r1 to r4 to a register. Adding s3 gets no reply. */
const played = (): History => {
  const history = new History();
  const play = (kind: 'setAdd' | 'register', key: string, token: string, at: number, outcome: 'ok' | 'unknown'): void =>
    history.complete(
      history.invoke('C1', kind, bytes(key), bytes(token), micros(at), NO_CAUSE),
      outcome,
      micros(at + 5),
      NO_CAUSE,
    );
  for (const index of [1, 2, 3]) play('setAdd', 'set', `s${index}`, index * 10, index === 3 ? 'unknown' : 'ok');
  for (const index of [1, 2, 3, 4]) play('register', 'reg', `r${index}`, index * 10, 'ok');
  return history;
};

const readOf = (members: readonly string[], value: string | null) => ({
  isPrimary: true,
  values: new Map<Bytes, ReadonlySet<Bytes> | Bytes | null>([
    [bytes('set'), new Set(members.map((member) => bytes(member)))],
    [bytes('reg'), value === null ? null : bytes(value)],
  ]),
});

describe('the ledger of the final read', () => {
  test('an acknowledged write is lost if the final read lacks it, unless a later write replaced it', () => {
    const ledger = observedLedger(played(), readOf(['s1', 's3'], 'r3'));
    expect(ledger).toMatchObject({
      acknowledged: 6,
      survived: 2,
      superseded: 2,
      lost: 2,
      permitted: 2,
      bugs: 0,
      unknown: 0,
      unacknowledged: 1,
      unacknowledgedEffective: 1,
    });
    expect(ledger.lostWrites.map(({ operation }) => operation)).toEqual(['setAdd set s2', 'register reg r4']);
  });

  test("no write to a key counts as lost if the key's final value comes from an unacknowledged write", () => {
    const history = played();
    const late = history.invoke('C1', 'register', bytes('reg'), bytes('r0'), micros(5), NO_CAUSE);
    history.complete(late, 'unknown', micros(8), NO_CAUSE);
    const ledger = observedLedger(history, readOf(['s1', 's2', 's3'], 'r0'));
    expect(ledger).toMatchObject({ acknowledged: 6, survived: 2, superseded: 4, lost: 0, unacknowledgedEffective: 2 });
  });

  test('all writes count as lost if the primary ends up empty, and as unknown if no primary can be read', () => {
    expect(observedLedger(played(), readOf([], null))).toMatchObject({ lost: 6, survived: 0, superseded: 0 });
    expect(observedLedger(played(), { ...readOf([], null), isPrimary: false })).toMatchObject({ unknown: 6, lost: 0 });
  });
});

describe('verdicts on real processes', () => {
  const end = (change: Partial<EndOfRun> = {}): EndOfRun => {
    const history = played();
    const read = {
      ...newFinalRead(),
      ...readOf(['s1', 's2'], 'r4'),
      values: new Map(readOf(['s1', 's2'], 'r4').values),
      server: bytes('10.0.0.1:1'),
      done: true,
    };
    const answer = { primary: null, isConnected: true, offset: 7, replicationId: 'x' };
    return {
      history,
      read,
      ledger: observedLedger(history, read),
      nodes: [
        {
          name: 'a',
          isAlive: true,
          places: ['10.0.0.1:1', 'a:1'],
          answer: { ...answer, role: 'primary' },
          differingKeys: [],
        },
        {
          name: 'b',
          isAlive: true,
          places: ['10.0.0.2:1'],
          answer: { ...answer, role: 'replica', primary: 'a:1' },
          differingKeys: [],
        },
      ],
      beliefs: [
        { sentinel: 's1', place: '10.0.0.1:1' },
        { sentinel: 's2', place: 'a:1' },
      ],
      slotMaps: [],
      lines: [
        { node: 's1', atMs: 1, message: '+new-epoch 1' },
        { node: 's1', atMs: 2, message: '+vote-for-leader x 1' },
        { node: 's1', atMs: 3, message: '+elected-leader master m 10.0.0.1 1' },
      ],
      failingZones: [],
      isCluster: false,
      hasSentinels: true,
      ...change,
    };
  };
  const verdictOf = (of: EndOfRun, name: string): Verdict | undefined =>
    judgeReal(of, { 'history-prefix': 'holds' }).find((one) => one.name === name)?.verdict;

  test('observable invariants hold in a healthy real run, and the others are marked not observable', () => {
    const names = [
      'convergence',
      'one-vote-per-epoch',
      'one-leader-per-epoch',
      'sentinels-agree',
      'one-writable-primary',
      'ledger-no-bugs',
      'service-restored',
    ];
    expect(names.map((name) => verdictOf(end(), name))).toEqual(names.map(() => 'holds'));
    expect(verdictOf(end(), 'history-prefix')).toBe('not observable');
    expect(verdictOf(end(), 'slot-maps-agree')).toBeUndefined();
    const needs = needsOf(judgeReal(end(), { 'history-prefix': 'holds', linearizable: 'holds' }));
    expect(needs).toMatchObject({
      'history-prefix': ['notes'],
      'one-vote-per-epoch': ['logs'],
      convergence: ['final read', 'answers of the nodes'],
    });
    expect(Object.values(needs).every((each) => each.length > 0)).toBe(true);
  });

  test('a second primary that serves none of the keys violates convergence, except in a cluster', () => {
    const [a, b] = end().nodes;
    const nodes = [a, { ...b, answer: a?.answer }] as EndOfRun['nodes'];
    expect(verdictOf(end({ nodes }), 'convergence')).toBe('violated');
    expect(verdictOf(end({ nodes, isCluster: true }), 'convergence')).toBe('holds');
  });

  test('each invariant of a real run is violated by the corresponding bad final state', () => {
    const [a, b] = end().nodes;
    const nodes = (change: object) => [a, { ...b, ...change }] as EndOfRun['nodes'];
    expect(verdictOf(end({ nodes: nodes({ differingKeys: ['set'] }) }), 'convergence')).toBe('violated');
    expect(verdictOf(end({ nodes: nodes({ answer: { ...b?.answer, offset: 8 } }) }), 'convergence')).toBe('violated');
    expect(verdictOf(end({ nodes: nodes({ answer: { ...a?.answer } }) }), 'one-writable-primary')).toBe('violated');
    expect(
      verdictOf(
        end({
          beliefs: [
            { sentinel: 's1', place: '10.0.0.1:1' },
            { sentinel: 's2', place: '10.0.0.2:1' },
          ],
        }),
        'sentinels-agree',
      ),
    ).toBe('violated');
    expect(verdictOf(end({ failingZones: ['z'] }), 'service-restored')).toBe('violated');
    const voted = [...end().lines, { node: 's1', atMs: 4, message: '+vote-for-leader y 1' }];
    expect(verdictOf(end({ lines: voted }), 'one-vote-per-epoch')).toBe('violated');
    const led = [
      ...end().lines,
      { node: 's2', atMs: 4, message: '+new-epoch 1' },
      { node: 's2', atMs: 5, message: '+elected-leader master m 10.0.0.1 1' },
    ];
    expect(verdictOf(end({ lines: led }), 'one-leader-per-epoch')).toBe('violated');
    const slotMaps = [
      { node: 'a', map: ['0-5 x'] },
      { node: 'b', map: ['0-5 y'] },
    ];
    expect(verdictOf(end({ isCluster: true, slotMaps }), 'slot-maps-agree')).toBe('violated');
  });

  test('the invariant ledger-no-bugs is reported as not observable if real servers lose writes', () => {
    const history = played();
    expect(verdictOf(end({ ledger: observedLedger(history, readOf([], null)) }), 'ledger-no-bugs')).toBe(
      'not observable',
    );
  });
});

describe('restart policies in real time', () => {
  test('the restart delay doubles with each exit, and resets after the process has run long enough', () => {
    const always = new RestartBackoff('always');
    expect([
      always.ended(false, 20_000_000),
      always.ended(true, 20_200_000),
      always.ended(true, 20_500_000),
      always.ended(true, 40_000_000),
    ]).toEqual([100, 200, 400, 100]);
    expect([
      new RestartBackoff('no').ended(true, 0),
      new RestartBackoff('on-failure').ended(false, 0),
      new RestartBackoff('on-failure').ended(true, 0),
    ]).toEqual([null, null, 100]);
    const pod = new RestartBackoff('always', undefined, KUBERNETES_DELAYS);
    expect([
      pod.ended(false, 700_000_000),
      pod.ended(true, 700_100_000),
      pod.ended(true, 710_200_000),
      pod.ended(true, 1_400_000_000),
    ]).toEqual([0, 10_000, 20_000, 0]);
    expect(
      (['always', 'unless-stopped', 'on-failure', 'no'] as const).map((policy) =>
        new RestartBackoff(policy).atBoot(true),
      ),
    ).toEqual([100, 100, 100, null]);
  });
});

const run = (
  failoverMs: number | null,
  lostPercent = 0,
  verdict: Verdict = 'holds',
  order: readonly string[] = ['+sdown', '+odown'],
): MeasuredRun => ({
  verdicts: { check: verdict },
  notDone: [],
  figures: {
    acknowledged: 100,
    lost: lostPercent,
    lostPercent,
    unavailableMs: 1000,
    failoverMs,
    orders: { s1: order },
  },
});
const compare = (virtual: readonly MeasuredRun[], real: readonly MeasuredRun[]) =>
  compareEnvironments('x/y', [
    { world: 'virtual', runs: virtual },
    { world: 'real', runs: real },
  ]);

describe('the metrics of a run', () => {
  test('the failover time runs from the first fault to the next log line that announces a new primary', () => {
    const { failoverMs, orders, lostPercent } = comparedMetricsOf({
      availability: {
        downtime: { measured: true, value: { recovery: 'uninterrupted', totalMs: 0 } },
        groups: [],
        endMs: 0,
      },
      ledger: observedLedger(played(), readOf(['s1'], 'r4')),
      unavailableMs: 7,
      strikes: [{ entry: { when: { atMs: 20 }, do: 'kill' }, atMs: 20, resolved: 'a', outcome: 'killed' }],
      lines: [
        { node: 's1', atMs: 10, message: '+switch-master x' },
        { node: 's1', atMs: 30, message: '+sdown x' },
        { node: 's1', atMs: 55, message: '+switch-master x' },
      ],
    });
    expect({ failoverMs, orders }).toEqual({ failoverMs: 35, orders: { s1: ['+sdown', '+switch-master'] } });
    expect(lostPercent).toBeCloseTo(100 / 6);
  });
});

describe('a simulated run', () => {
  test("measureVirtual derives metrics from a simulated run's logs and client history", () => {
    const scenario = resolve(
      findScenario('sentinel/primary-killed') ?? expect.fail('no such scenario'),
      readerIn(null),
    );
    const { figures, verdicts, notDone } = measureVirtual(scenario, 1);
    expect(figures.failoverMs).toBeGreaterThan(3000);
    expect(figures.failoverMs).toBeLessThan(9000);
    expect(figures).toMatchObject({ lost: 0 });
    expect(figures.acknowledged).toBeGreaterThan(1000);
    const leader = Object.values(figures.orders).find((order) => order.includes('+elected-leader')) ?? [];
    const chain = ['+sdown', '+odown', '+try-failover', '+elected-leader', '+switch-master'];
    expect(leader.filter((event) => chain.includes(event))).toEqual(chain);
    expect(Object.values(figures.orders).filter((order) => order.includes('promoted'))).toHaveLength(1);
    expect(verdicts['convergence']).toBe('holds');
    expect(notDone).toEqual([]);
  });
});

describe('the comparison of simulated and real runs', () => {
  const five = [4000, 4100, 4200, 4300, 4400].map((ms) => run(ms));

  test('simulated and real runs match if their metrics are within the tolerance', () => {
    const found = compare(five, [run(4600), run(4700), run(4300)]);
    expect(found).toMatchObject({ ok: true, differences: [] });
    const failover = found.figures.find(({ name }) => name === 'failover');
    expect(failover).toMatchObject({ differences: { real: 400 }, ranks: { real: 100 }, smallestShown: { real: 500 } });
  });

  test('compareEnvironments reports differences in medians, verdicts and event order', () => {
    expect(compare(five, [run(5300), run(5400), run(5500)]).differences).toEqual([
      'failover: median virtual 4200 ms, real 5400 ms',
    ]);
    expect(compare(five, [run(4200), run(4200, 0, 'violated'), run(4200)]).differences).toEqual([
      'check: virtual holds, real holds or violated',
    ]);
    expect(compare(five, [run(4200, 0, 'not observable'), run(4200, 0, 'not exercised')]).ok).toBe(true);
    expect(
      compare(
        five,
        [1, 2, 3].map(() => run(4200, 0, 'holds', ['+odown', '+sdown'])),
      ).differences,
    ).toHaveLength(1);
    expect(compare(five, [run(null), run(null)]).ok).toBe(false);
    expect(compare([run(null)], [run(null)]).ok).toBe(true);
    expect(compare(five, [run(4200, 30), run(4200, 30)]).differences).toEqual([
      'acknowledged writes lost: median virtual 0 %, real 30 %',
    ]);
  });

  test('a comparison fails as NOT COMPARED if no simulated run tested anything', () => {
    const idle = { ...run(null), untested: ['NOTHING WAS TESTED: no client sent a request'] };
    const found = compare([idle, idle], [run(null)]);
    expect(found).toMatchObject({
      ok: false,
      differences: [],
      untested: 'NOTHING WAS TESTED: no client sent a request',
    });
    expect(comparisonText(styleFor({}), found, true)).toMatch(/^NOT COMPARED {2}x\/y .*\n {2}NOTHING WAS TESTED/);
    expect(compare([idle, run(null)], [run(null)]).ok).toBe(true);
  });

  test("compareEnvironments applies a scenario's custom tolerance", () => {
    const columns = [
      { world: 'virtual', runs: five },
      { world: 'real', runs: [run(5000), run(5000, 3), run(5000, 3)] },
    ];
    expect(compareEnvironments('x/y', columns).differences).toEqual([
      'acknowledged writes lost: median virtual 0 %, real 3 %',
    ]);
    expect(compareEnvironments('x/y', columns, { points: 3 })).toMatchObject({
      ok: true,
      tolerance: { percent: 20, ms: 500, points: 3 },
    });
    expect(compareEnvironments('x/y', columns, { percent: 0, points: 3 }).differences).toEqual([
      'failover: median virtual 4200 ms, real 5000 ms',
    ]);
  });

  test('isWithin allows a difference of 20 % or a fixed absolute amount', () => {
    expect([
      isWithin(1000, 1500, 'ms'),
      isWithin(1000, 1501, 'ms'),
      isWithin(10_000, 12_000, 'ms'),
      isWithin(0, 1.1, '%'),
    ]).toEqual([true, false, true, false]);
  });

  test('event orders count as different only if they differ consistently in at least three runs', () => {
    const parts = (orders: readonly (readonly string[])[]) => eventOrdersByRole(orders.map((order) => ({ s1: order })));
    const abc = parts([
      ['+a', '+b'],
      ['+a', '+b'],
      ['+a', '+b'],
    ]);
    expect(
      orderDifferences(
        abc,
        parts([
          ['+b', '+a'],
          ['+b', '+a'],
        ]),
      ),
    ).toEqual([]);
    expect(
      orderDifferences(
        abc,
        parts([
          ['+b', '+a'],
          ['+b', '+a'],
          ['+a', '+b'],
        ]),
      ),
    ).toEqual([]);
    expect(
      orderDifferences(
        abc,
        parts([
          ['+b', '+a'],
          ['+b', '+a'],
          ['+b', '+a'],
        ]),
      ),
    ).toHaveLength(1);
    expect(orderDifferences(abc, parts([['+a'], ['+a'], ['+a']]))).toEqual([
      'other sentinel: +b occurs in every run in one environment, but never in the other',
    ]);
    expect(orderDifferences(abc, parts([['+a'], ['+a', '+b'], ['+a']]))).toEqual([]);
  });
});
