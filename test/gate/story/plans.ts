/** Generates plans with known faults, and harmless steps to add around those faults. */
import * as fc from 'fast-check';
import { type ExpandedScenario, type PlanEntry, type RunReport, validateScenario } from '../../../sim/index.ts';
import { clusterTopology } from '../../../scenarios/authoring/topologies.ts';
import { resolve } from '../../../scenarios/index.ts';
import { readSeed } from '../../simulation/resolvedScenario.ts';
import { sample } from '../../support/sample.ts';

type Step = Omit<PlanEntry, 'when'>;

const pick = <Item>(...items: Item[]): fc.Arbitrary<Item> => fc.constantFrom(...items);

const persistence = pick(
  [['appendonly', 'yes']],
  [['save', '']],
  [
    ['appendonly', 'yes'],
    ['appendfsync', 'always'],
  ],
);

const topology = fc
  .record({
    shape: pick('alone', 'replicated', 'watched', 'watched', 'watched', 'cluster'),
    directives: persistence,
    restart: pick('no', 'always'),
    minReplicas: pick(0, 0, 1),
    timeoutMs: pick(2000, 4000),
  })
  .map(({ shape, directives, restart, minReplicas, timeoutMs }) => {
    const all = [
      ...directives,
      ['repl-diskless-sync-delay', '0'],
      ['enable-debug-command', 'yes'],
      ...(shape === 'watched' ? [['min-replicas-to-write', String(minReplicas)]] : []),
    ];
    const node = (name: string, follows?: string) => ({
      name,
      restart,
      persistentData: true,
      directives: all,
      ...(follows === undefined ? {} : { follows }),
    });
    const replicated = [node('n1'), node('n2', 'n1'), node('n3', 'n1')];
    if (shape === 'cluster')
      return clusterTopology({
        primaries: 3,
        replicasEach: 1,
        nodeTimeoutMs: timeoutMs,
        directives: all,
        restart,
      } as never);
    if (shape !== 'watched') return { processes: shape === 'alone' ? [node('n1')] : replicated };
    return {
      processes: [...replicated, ...['s1', 's2', 's3'].map((name) => ({ name, kind: 'sentinel' }))],
      watch: { downAfterMs: timeoutMs, failoverTimeoutMs: 10_000 },
    };
  });

/** Generates a fault that is severe enough to cause data loss or downtime if it hits a primary. */
const faultOn = (target: string, forMs: number): fc.Arbitrary<Step> =>
  pick<Step>(
    ...['kill', 'power', 'pause', 'terminate', 'recreate', 'stuckDisk', 'fullDisk'].map((kind) => ({
      do: kind,
      target,
      forMs,
    })),
    { do: 'kill', target },
    { do: 'partition', forMs, with: { groups: [[target], ['the others']] } },
    { do: 'partition', forMs, with: { groups: [[target, 'C1'], ['the others']] } },
    { do: 'partition', forMs, with: { groups: [[target], ['the others']], oneWay: true } },
    { do: 'clog', target, forMs, with: { delayMs: 3000 } },
    { do: 'jitter', target, forMs, with: { upToMs: 4000 } },
    { do: 'lossy', target, forMs, with: { percent: 50 } },
    { do: 'bandwidth', target, forMs, with: { bytesPerSecond: 300 } },
    { do: 'slow', target, forMs, with: { times: 20_000 } },
    { do: 'slowDisk', target, forMs, with: { byMs: 3000 } },
    { do: 'ioError', target, forMs, with: { on: 'write' } },
    { do: 'command', target, with: { argv: ['DEBUG', 'SLEEP', '6'] } },
    { do: 'command', target, with: { argv: ['CLIENT', 'PAUSE', '3000', 'WRITE'] } },
    { do: 'command', target, with: { argv: ['FLUSHALL'] } },
    { do: 'command', target, with: { argv: ['SHUTDOWN', 'NOSAVE'] } },
  );

const stepsOn = (targets: readonly string[]): fc.Arbitrary<PlanEntry> =>
  fc
    .tuple(pick(...targets), pick(1500, 5000, 9000), fc.integer({ min: 9000, max: 16_000 }))
    .chain(([target, forMs, atMs]) => faultOn(target, forMs).map((step) => ({ when: { atMs }, ...step })));

/** Generates a plan that partitions the first primary from its replicas, but not from clients, and then fails it. */
const afterLag = (replicas: readonly string[]): fc.Arbitrary<PlanEntry[]> =>
  fc.tuple(pick(1500, 4000), pick('kill', 'power', 'pause')).map(([lagMs, kind]) => [
    { when: { atMs: 9000 }, do: 'partition', forMs: 9000, with: { groups: [['n1'], [...replicas]] } },
    { when: { atMs: 9000 + lagMs }, do: kind, target: 'n1', forMs: 9000 },
  ]);

/** Generates scenarios. Half have one fault on the first primary, and the rest two or three on any data node. */
export const generatedScenarios = (count: number, seed: number): readonly ExpandedScenario[] =>
  sample(
    topology.chain((one) => {
      const names = one.processes.map(({ name }) => name).filter((name) => name.startsWith('n'));
      const several = fc.array(stepsOn(['n1', ...names]), { minLength: 2, maxLength: 3 });
      const plan = fc.oneof(
        { arbitrary: fc.tuple(stepsOn(['n1'])), weight: 4 },
        { arbitrary: several, weight: 3 },
        { arbitrary: names.length > 1 ? afterLag(names.slice(1)) : several, weight: 1 },
      );
      return fc.record({ topology: fc.constant(one), plan });
    }),
    { numRuns: count, seed, unbiased: true },
  ).map(
    (parts, index) =>
      resolve(
        validateScenario(
          {
            name: `generated-${seed}-${index}`,
            ...JSON.parse(JSON.stringify(parts)),
            durationMs: 30_000,
            settlingMs: 15_000,
          },
          'generated',
        ),
        readSeed,
      ) as ExpandedScenario,
  );

/** Returns plan steps of potentially harmful kinds that are too small to matter, or that the server rejects. */
const harmlessOn = (target: string): readonly Step[] => [
  { do: 'drift', target, with: { ppm: 1 } },
  { do: 'drift', target, forMs: 2000, with: { ppm: -3 } },
  { do: 'clockJump', target, with: { byMs: 1 } },
  { do: 'jitter', target, forMs: 4000, with: { upToMs: 0 } },
  { do: 'clog', target, forMs: 3000, with: { delayMs: 1 } },
  { do: 'lossy', target, forMs: 6000, with: { percent: 0 } },
  { do: 'bandwidth', target, forMs: 6000, with: { bytesPerSecond: 1_000_000_000_000 } },
  { do: 'slow', target, forMs: 3000, with: { times: 1 } },
  { do: 'slowDisk', target, forMs: 3000, with: { byMs: 1 } },
  { do: 'slowNames', forMs: 3000, with: { delayMs: 1 } },
  { do: 'wrongName', forMs: 5000, with: { name: 'unused.example' } },
  { do: 'pause', target, forMs: 1 },
  { do: 'partition', forMs: 1, with: { groups: [[target], ['the others']] } },
  { do: 'undoneRename', target, forMs: 50 },
  { do: 'command', target, with: { argv: ['PING'] } },
  { do: 'command', target, with: { argv: ['CLIENT', 'PAUSE', '5000', 'REJECTED'] } },
  { do: 'command', target, with: { argv: ['CONFIG', 'SET', 'slowlog-max-len', '64'] } },
];

/** Returns the scenario with a harmless step added before, during or after one of the steps executed in `report`. */
export const withHarmlessStep = (scenario: ExpandedScenario, report: RunReport, seed: number): ExpandedScenario => {
  const servers = scenario.topology.processes.map(({ name }) => name);
  const done = report.strikes.filter(({ targets }) => targets !== undefined);
  const [step] = sample(
    pick(...done).chain(({ atMs, endedMs, targets = [] }) => {
      const fromMs = Math.floor(atMs ?? 0);
      const times = [-700, -10, 10, 400, 2500]
        .map((ms) => fromMs + ms)
        .concat(Math.floor(endedMs ?? fromMs + 5000) + 100);
      const target = targets.find((name) => servers.includes(name)) ?? (servers[0] as string);
      return fc
        .tuple(pick(...harmlessOn(target)), pick(...times))
        .map(([one, ms]) => ({
          when: { atMs: Math.max(1, Math.min(ms, scenario.durationMs - 1)) },
          ...one,
          mayMiss: true,
        }));
    }),
    { numRuns: 1, seed, unbiased: true },
  );
  return { ...scenario, plan: [...scenario.plan, JSON.parse(JSON.stringify(step))] };
};
