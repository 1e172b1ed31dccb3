/**
 * One slot is moved, and somebody dies in the middle: the node that gives it, the node that gets it, or the redis-cli
 * that moves it; behind each step of the move. A dead node's replica takes over, and knows nothing of the move. Later
 * the operator starts the dead node again and has redis-cli close what is open (`--cluster fix`).
 *
 * The slot holds all keys of two clients, so that it takes several MIGRATEs; the others write everywhere.
 */
import type { Bounds, Expectations, PlanEntry, Scenario } from '../../../sim/scenario.ts';
import { clusterHolds, slotsChangeHands } from '../../authoring/expectations.ts';
import { afterStep, at, fixSlots, kill, moveSlots, start } from '../../authoring/plan.ts';
import { MOVED_SLOT, movesHold, slotClients, threeAndThree } from './deployment.ts';

const MOVE_AT_MS = 15_000;
/** Between two steps of the move; the fault falls in the middle. */
const PAUSE_MS = 600;
const FAULT_AFTER_MS = 300;
const START_AT_MS = 40_000;
const FIX_AT_MS = 45_000;
/** Of the keys in the slot, so that it takes four MIGRATEs. */
const PER_MIGRATE = 4;

const topology = threeAndThree();

type Victim = 'source' | 'target' | 'mover';

const NAME_OF: Readonly<Record<Victim, string>> = { source: 'n1', target: 'n2', mover: 'redis-cli' };

interface Crash {
  readonly victim: Victim;
  /** The step behind which it dies, as `sim/client/cluster/resharder.ts` calls it. */
  readonly step: 'importing' | 'migrating' | 'keys' | 'empty' | 'target' | 'source';
  readonly teaches: string;
  readonly lost: Bounds;
  /** Of the slot that moves: the probe of the first range writes there. */
  readonly unavailableMs: Bounds;
  /** Of the most affected slots, where that is longer. */
  readonly downtimeMs?: Bounds;
  readonly verdicts?: Expectations['verdicts'];
}

const NOTHING: Bounds = { max: 0 };
/**
 * A replica is elected; with the slot somewhere else all are down for a moment only, until the dead node's others are
 * served again.
 */
const ELECTION: Bounds = { min: 5500, max: 11_500 };
const MOMENT: Bounds = { max: 2000 };
const UNNOTICED: Bounds = { max: 500 };
/** Until the dead node is started again. */
const UNTIL_THE_START: Bounds = { min: 17_000, max: 26_000 };

/** Nobody had any key to give, or to look for. */
const NO_KEY_MOVED: Expectations['verdicts'] = {
  'no-key-lost-or-doubled': 'not exercised',
  'redirects-bounded': 'not exercised',
};
/** The source sends clients on to a node that sends them back, until the slot is fixed. */
const IN_A_CIRCLE: Expectations['verdicts'] = { 'no-key-lost-or-doubled': 'holds', 'redirects-bounded': 'violated' };

/** Bounds and verdicts were measured over 50 seeds each, and those of `downtimeMs` over 8. */
const CRASHES: readonly Crash[] = [
  {
    victim: 'source',
    step: 'importing',
    lost: NOTHING,
    unavailableMs: UNTIL_THE_START,
    downtimeMs: { min: 20_000 },
    verdicts: NO_KEY_MOVED,
    teaches:
      'A node that is importing a slot ignores ownership updates for it: when the source is replaced, it reports the cluster as down.',
  },
  {
    victim: 'source',
    step: 'migrating',
    lost: NOTHING,
    unavailableMs: UNTIL_THE_START,
    downtimeMs: { min: 20_000 },
    verdicts: NO_KEY_MOVED,
    teaches:
      'If the source dies before the first key moves, the migration state is lost; the importing node stays down until the source returns.',
  },
  {
    // 111 to 140: all that the moved half of the keys had held, since its writers began them anew at the promoted
    // replica.
    victim: 'source',
    step: 'keys',
    lost: { min: 60, max: 200 },
    unavailableMs: UNTIL_THE_START,
    downtimeMs: { min: 20_000 },
    teaches:
      'The source dies between two MIGRATEs: its replica serves the slot without the keys that had moved, and --cluster fix gives up.',
  },
  {
    victim: 'source',
    step: 'empty',
    lost: NOTHING,
    unavailableMs: MOMENT,
    downtimeMs: { min: 5000 },
    teaches:
      'Once all keys have moved, the target is notified first: the slot stays available even if the source dies.',
  },
  {
    victim: 'source',
    step: 'target',
    lost: NOTHING,
    unavailableMs: MOMENT,
    downtimeMs: { min: 5000 },
    teaches:
      "The target owns the slot before the source is notified: its new epoch overrides the promoted replica's older claim.",
  },
  {
    victim: 'source',
    step: 'source',
    lost: NOTHING,
    unavailableMs: MOMENT,
    downtimeMs: { min: 5000 },
    teaches: 'Source and target agree on the new owner: the other nodes learn of it through gossip.',
  },
  {
    victim: 'target',
    step: 'importing',
    lost: NOTHING,
    unavailableMs: ELECTION,
    verdicts: NO_KEY_MOVED,
    teaches:
      'MIGRATE to a dead target fails and deletes nothing: the keys stay on the source, and --cluster fix closes the slot.',
  },
  {
    victim: 'target',
    step: 'migrating',
    lost: NOTHING,
    unavailableMs: ELECTION,
    verdicts: NO_KEY_MOVED,
    teaches:
      'The target dies after both sides have opened the slot: the source still has all the keys and keeps serving them.',
  },
  {
    // In three runs of four the promoted target is made the owner; in the others a client had begun a key anew in
    // between: 18 to 36.
    victim: 'target',
    step: 'keys',
    lost: { max: 80 },
    unavailableMs: ELECTION,
    downtimeMs: { min: 10_000 },
    verdicts: IN_A_CIRCLE,
    teaches:
      'ASK keeps pointing to the dead target: once it rejoins as a replica, it redirects clients back to the source, in a loop, until --cluster fix.',
  },
  {
    victim: 'target',
    step: 'empty',
    lost: NOTHING,
    unavailableMs: { min: 20_000, max: 30_000 },
    verdicts: IN_A_CIRCLE,
    teaches:
      "All keys are on the target's promoted replica, but the source redirects clients to the dead node: the slot is unavailable until --cluster fix.",
  },
  {
    victim: 'target',
    step: 'target',
    lost: NOTHING,
    unavailableMs: ELECTION,
    teaches: 'The target dies after becoming the owner: its replica inherits the slot along with all its other slots.',
  },
  {
    victim: 'target',
    step: 'source',
    lost: NOTHING,
    unavailableMs: ELECTION,
    teaches: 'The migration is complete on both sides: when the target dies, an ordinary failover follows.',
  },
  {
    victim: 'mover',
    step: 'importing',
    lost: NOTHING,
    unavailableMs: UNNOTICED,
    verdicts: NO_KEY_MOVED,
    teaches:
      'redis-cli dies and leaves the target in the importing state: clients are unaffected, and --cluster fix closes the slot.',
  },
  {
    victim: 'mover',
    step: 'migrating',
    lost: NOTHING,
    unavailableMs: UNNOTICED,
    teaches:
      'redis-cli dies before the first key moves: --cluster fix finds one migrating and one importing node, and completes the migration.',
  },
  {
    // In three runs of four nothing; in the others up to 104.
    victim: 'mover',
    step: 'keys',
    lost: { max: 200 },
    unavailableMs: UNNOTICED,
    teaches:
      'Half the keys have moved and clients can reach both halves; --cluster fix closes the source before moving them back, and may lose that race.',
  },
  {
    // While fix makes the target the owner, clients may be sent in a circle for a moment: in 11 runs of 50.
    victim: 'mover',
    step: 'empty',
    lost: NOTHING,
    unavailableMs: UNNOTICED,
    verdicts: { 'no-key-lost-or-doubled': 'holds' },
    teaches:
      'All keys have moved but no node was notified: ASK keeps the slot available until --cluster fix makes the target its owner.',
  },
  {
    victim: 'mover',
    step: 'target',
    lost: NOTHING,
    unavailableMs: UNNOTICED,
    teaches:
      "Only the target knows that it owns the slot; its new epoch informs the others, and --cluster fix clears the source's migrating state.",
  },
  {
    victim: 'mover',
    step: 'source',
    lost: NOTHING,
    unavailableMs: UNNOTICED,
    teaches: 'Source and target both know the new owner: redis-cli is no longer needed.',
  },
];

const planOf = ({ victim, step }: Crash): readonly PlanEntry[] => [
  moveSlots(at(MOVE_AT_MS), 'n1', 'n2', String(MOVED_SLOT), { pauseMs: PAUSE_MS, perMigrate: PER_MIGRATE }),
  kill(afterStep(step, step === 'keys' ? 2 : 1, FAULT_AFTER_MS), NAME_OF[victim]),
  ...(victim === 'mover' ? [] : [start(at(START_AT_MS), NAME_OF[victim])]),
  fixSlots(at(FIX_AT_MS), 'n3'),
];

export const reshardingCrashes: readonly Scenario[] = CRASHES.map((crash): Scenario => ({
  name: `cluster/resharding-crash-${crash.victim}-${crash.step}`,
  teaches: crash.teaches,
  topology,
  workload: slotClients(topology),
  plan: planOf(crash),
  durationMs: 60_000,
  settlingMs: 20_000,
  expects: {
    verdicts: { ...(crash.victim === 'mover' ? slotsChangeHands : clusterHolds), ...(crash.verdicts ?? movesHold) },
    lost: crash.lost,
    unavailableMs: crash.unavailableMs,
    ...(crash.downtimeMs === undefined ? {} : { downtimeMs: crash.downtimeMs }),
    // Who moves a slot from or to a dead node is told so; who fixes it may find what only a human can decide.
    refused: { max: 2 },
  },
}));
