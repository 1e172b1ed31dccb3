/**
 * The run on the start screen: one client, a primary and a replica on slow links, and one lost write. It is an ordinary
 * simulation with simplified captions.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { at, kill, partition, promote } from '../../scenarios/authoring/plan.ts';
import { scriptedClient } from '../../sim/applications/outside/scriptedClient.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import type { BoardSource } from '../model/story/boardState.ts';
import { RunStore } from '../model/runStore.ts';
import type { StoryMoment } from '../model/story/storyMoment.ts';

const CLIENT = 'app';
/** The link latency, long enough for the viewer to watch a message travel. */
const LATENCY_MS = 900;
/** The time at which the animation starts, after the replica has synced. */
const FROM_MS = 15_000;

const pair = topologyOf('a primary and a replica', [
  {
    name: 'n1',
    directives: [
      ['repl-diskless-sync-delay', '0'],
      ['save', ''],
    ],
  },
  { name: 'n2', follows: 'n1', directives: [['save', '']] },
]);
const ZONES = ['zone-a', 'zone-b', 'zone-c'] as const;

const app = scriptedClient(CLIENT, pair, Infinity, [
  [FROM_MS + 800, 'n1', 'SET a 1'],
  [FROM_MS + 6500, 'n1', 'SET x 5'],
  [FROM_MS + 14_000, 'n2', 'GET x'],
]);

const scenario: ResolvedScenario = {
  name: 'one lost write',
  teaches: '',
  topology: {
    ...pair,
    machines: pair.machines.map((machine, index) => ({ ...machine, zone: ZONES[index] ?? '' })),
    distances: ZONES.map((zone, index) => ({ zones: [zone, ZONES[(index + 1) % ZONES.length] ?? ''], ms: LATENCY_MS })),
  },
  workload: { clients: [], probes: [], outside: [{ ...app, zone: ZONES[2] }] },
  plan: [
    partition(at(FROM_MS + 4000), [['n1'], ['n2']]),
    kill(at(FROM_MS + 10_000), 'n1'),
    promote(at(FROM_MS + 12_500), 'n2'),
  ],
  durationMs: FROM_MS + 19_000,
  settlingMs: 5000,
  expects: { verdicts: {} },
};

/** The code of each caption, its time after `FROM_MS`, and its tone. */
const CAPTIONS = [
  ['copied', 0, 'plain'],
  ['cut', 4000, 'outage'],
  ['acknowledged', 6500, 'plain'],
  ['crashed', 10_000, 'loss'],
  ['promoted', 12_500, 'plain'],
  ['lost', 15_800, 'loss'],
] as const;

export const openingRun = (): BoardSource => {
  const steps = new RunStore().open(scenario, 1);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  const { lanes, beliefs, faults, names, nodes, board, report } = step.value;
  const [from, endAt] = [FROM_MS, scenario.durationMs].map((ms) => ms * MICROS_PER_MS) as [number, number];
  if (report.ledger.lostWrites.length !== 1) throw new Error('the first screen must lose exactly one write');
  const story = CAPTIONS.map(([code, ms, tone]): StoryMoment => ({
    at: from + ms * MICROS_PER_MS,
    code: `opening.${code}`,
    tone,
    values: {},
    facts: [],
    about: [],
    row: -1,
    step: -1,
    isInjected: false,
    hasWhy: false,
  }));
  const servers = board.flights.filter(({ kind }) => kind === 'ask');
  return {
    lanes: lanes.filter(({ kind }) => kind === 'data' || kind === 'client'),
    beliefs: [
      ...beliefs,
      {
        believer: CLIENT,
        spans: servers.map(({ sentAt, to }, index) => ({
          primary: to,
          from: index === 0 ? 0 : sentAt,
          to: servers[index + 1]?.sentAt ?? endAt + 1,
          row: 0,
        })),
      },
    ],
    faults,
    timers: [],
    names: [...names, ['n1', 'n1'], ['n2', 'n2']],
    nodes,
    endAt,
    hasNoSides: true,
    diagram: { shows: [] },
    board: { ...board, story, told: [], apps: [], lost: [], writes: { ...board.writes, acknowledged: [] } },
  };
};
