/**
 * Scenarios that interrupt a slot migration after each of its steps, by killing the source, the target or redis-cli. A
 * dead node's replica takes over without the migration state. Later the operator restarts the dead node and closes the
 * open slot with `redis-cli --cluster fix`.
 *
 * The slot holds all the keys of two clients, so moving it takes several MIGRATEs. Other clients write to all shards.
 */
import type { Bounds, Expectations, PlanEntry, Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds, slotsReassigned } from '../../authoring/expectations.ts';
import { afterStep, at, fixSlots, kill, moveSlots, start } from '../../authoring/plan.ts';
import { MOVED_SLOT, movesHold, slotClients, threeAndThree } from './deployment.ts';

const MOVE_AT_MS = 15_000;
/** The pause between two steps of the migration. The fault is injected halfway through it. */
const PAUSE_MS = 600;
const FAULT_AFTER_MS = 300;
const START_AT_MS = 40_000;
const FIX_AT_MS = 45_000;
/** The number of keys per MIGRATE, chosen so that the slot takes four MIGRATEs. */
const PER_MIGRATE = 4;

const topology = threeAndThree();

type Victim = 'source' | 'target' | 'mover';

const NAME_OF: Readonly<Record<Victim, string>> = { source: 'n1', target: 'n2', mover: 'redis-cli' };

interface Crash {
  readonly victim: Victim;
  /** The migration step after which the victim is killed, as named in `sim/world/client/cluster/resharder.ts`. */
  readonly step: 'importing' | 'migrating' | 'keys' | 'empty' | 'target' | 'source';
  readonly teaches: string;
  readonly lost: Bounds;
  /** The expected downtime of the most affected slots. */
  readonly downtimeMs: Bounds;
  readonly verdicts?: Expectations['verdicts'];
}

const NOTHING: Bounds = { max: 0 };
/** The expected downtime if a primary dies and its replica must be elected. */
const ELECTION: Bounds = { min: 5500, max: 11_500 };
const UNNOTICED: Bounds = { max: 500 };
/** An outage that lasts until the dead node is restarted. */
const UNTIL_RESTART: Bounds = { min: 20_000, max: 36_000 };

/** The expected verdicts when no key was migrated, so no client was redirected to find one. */
const NO_KEY_MOVED: Expectations['verdicts'] = {
  'no-key-lost-or-doubled': 'not exercised',
  'redirects-bounded': 'not exercised',
};
/** The expected verdicts when the source and another node redirect clients to each other until the slot is fixed. */
const REDIRECT_LOOP: Expectations['verdicts'] = { 'no-key-lost-or-doubled': 'holds', 'redirects-bounded': 'violated' };

/** The crash cases. Their bounds and verdicts were measured over 50 seeds each, and `downtimeMs` over 6. */
const CRASHES: readonly Crash[] = [
  {
    victim: 'source',
    step: 'importing',
    lost: NOTHING,
    downtimeMs: UNTIL_RESTART,
    verdicts: NO_KEY_MOVED,
    teaches:
      'A node that is importing a slot ignores ownership updates for it: when the source is replaced, it reports the cluster as down.',
  },
  {
    victim: 'source',
    step: 'migrating',
    lost: NOTHING,
    downtimeMs: UNTIL_RESTART,
    verdicts: NO_KEY_MOVED,
    teaches:
      'If the source dies before the first key moves, the migration state is lost; the importing node stays down until the source returns.',
  },
  {
    // Measured: 111 to 140 writes lost. Clients recreate the migrated keys on the source's promoted replica, which
    // loses their earlier contents.
    victim: 'source',
    step: 'keys',
    lost: { min: 60, max: 200 },
    downtimeMs: UNTIL_RESTART,
    teaches:
      'The source dies between two MIGRATEs: its replica serves the slot without the keys that had moved, and --cluster fix gives up.',
  },
  {
    victim: 'source',
    step: 'empty',
    lost: NOTHING,
    downtimeMs: ELECTION,
    teaches:
      'Once all keys have moved, the target is notified first: the slot stays available even if the source dies.',
  },
  {
    victim: 'source',
    step: 'target',
    lost: NOTHING,
    downtimeMs: ELECTION,
    teaches:
      "The target owns the slot before the source is notified: its new epoch overrides the promoted replica's older claim.",
  },
  {
    victim: 'source',
    step: 'source',
    lost: NOTHING,
    downtimeMs: ELECTION,
    teaches: 'Source and target agree on the new owner: the other nodes learn of it through gossip.',
  },
  {
    victim: 'target',
    step: 'importing',
    lost: NOTHING,
    downtimeMs: ELECTION,
    verdicts: NO_KEY_MOVED,
    teaches:
      'MIGRATE to a dead target fails and deletes nothing: the keys stay on the source, and --cluster fix closes the slot.',
  },
  {
    victim: 'target',
    step: 'migrating',
    lost: NOTHING,
    downtimeMs: ELECTION,
    verdicts: NO_KEY_MOVED,
    teaches:
      'The target dies after both sides have opened the slot: the source still has all the keys and keeps serving them.',
  },
  {
    // In 3 of 4 runs the target's replica gets the slot. In the rest, a client first recreates a migrated key, and 18
    // to 36 writes are lost.
    victim: 'target',
    step: 'keys',
    lost: { max: 80 },
    downtimeMs: { min: 10_000, max: 30_000 },
    verdicts: REDIRECT_LOOP,
    teaches:
      'ASK keeps pointing to the dead target: once it rejoins as a replica, it redirects clients back to the source, in a loop, until --cluster fix.',
  },
  {
    victim: 'target',
    step: 'empty',
    lost: NOTHING,
    downtimeMs: { min: 20_000, max: 30_000 },
    verdicts: REDIRECT_LOOP,
    teaches:
      "All keys are on the target's promoted replica, but the source redirects clients to the dead node: the slot is unavailable until --cluster fix.",
  },
  {
    victim: 'target',
    step: 'target',
    lost: NOTHING,
    downtimeMs: ELECTION,
    teaches: 'The target dies after becoming the owner: its replica inherits the slot along with all its other slots.',
  },
  {
    victim: 'target',
    step: 'source',
    lost: NOTHING,
    downtimeMs: ELECTION,
    teaches: 'The migration is complete on both sides: when the target dies, an ordinary failover follows.',
  },
  {
    victim: 'mover',
    step: 'importing',
    lost: NOTHING,
    downtimeMs: UNNOTICED,
    verdicts: NO_KEY_MOVED,
    teaches:
      'redis-cli dies and leaves the target in the importing state: clients are unaffected, and --cluster fix closes the slot.',
  },
  {
    victim: 'mover',
    step: 'migrating',
    lost: NOTHING,
    downtimeMs: UNNOTICED,
    teaches:
      'redis-cli dies before the first key moves: --cluster fix finds one migrating and one importing node, and completes the migration.',
  },
  {
    // Measured: no writes lost in three runs out of four, and up to 104 in the others.
    victim: 'mover',
    step: 'keys',
    lost: { max: 200 },
    downtimeMs: { max: 15_000 },
    teaches:
      'Half the keys have moved and clients can reach both halves; --cluster fix closes the source before moving them back, and may lose that race.',
  },
  {
    // While `--cluster fix` makes the target the owner, redirects may loop briefly (11 of 50 runs).
    victim: 'mover',
    step: 'empty',
    lost: NOTHING,
    downtimeMs: UNNOTICED,
    verdicts: { 'no-key-lost-or-doubled': 'holds' },
    teaches:
      'All keys have moved but no node was notified: ASK keeps the slot available until --cluster fix makes the target its owner.',
  },
  {
    victim: 'mover',
    step: 'target',
    lost: NOTHING,
    downtimeMs: UNNOTICED,
    teaches:
      "Only the target knows that it owns the slot; its new epoch informs the others, and --cluster fix clears the source's migrating state.",
  },
  {
    victim: 'mover',
    step: 'source',
    lost: NOTHING,
    downtimeMs: UNNOTICED,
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
    verdicts: { ...(crash.victim === 'mover' ? slotsReassigned : clusterHolds), ...(crash.verdicts ?? movesHold) },
    lost: crash.lost,
    downtimeMs: crash.downtimeMs,
    // The migration may fail on the dead node, and `--cluster fix` may give up on a conflict that needs a human.
    refused: { max: 2 },
  },
}));
