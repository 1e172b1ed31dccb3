/**
 * Moves slots from one primary to another as `redis-cli --cluster reshard` does, one slot after the other:
 *
 *   1 target: SETSLOT IMPORTING             reported as `importing`
 *   2 source: SETSLOT MIGRATING             `migrating`
 *   3 source: GETKEYSINSLOT, MIGRATE KEYS   `keys` while any remain, then `empty`
 *   4 target: SETSLOT NODE                  `target`
 *   5 source: SETSLOT NODE                  `source`
 *   6 every other primary: SETSLOT NODE     `others`
 *
 * Invariant: the target gets SETSLOT NODE first, so that the slot has an owner whichever process dies in between. Any
 * failure stops the program and leaves the slot as it is.
 * Source: clusterManagerMoveSlot and clusterManagerMigrateKeysInSlot in redis-cli.c of Redis 7.0, read for their
 * behaviour.
 */
import { type Bytes, ErrorReply, type Reply, bytes } from '../../../../engine/index.ts';
import { type Wording, phrase } from '../../../base/text/phrase.ts';
import { moveAtomically } from './atomicMover.ts';
import {
  type AdminClusterView,
  AdminFailure,
  type AdminScript,
  ask,
  loadCluster,
  reportStep,
  sleepFor,
  textOf,
} from './clusterAdmin.ts';
import { clusterProblem } from './clusterCheck.ts';
import { type ClusterNodeInfo, readMembers } from './clusterMembers.ts';
import { parseServerName } from '../redisClient.ts';

/** Defaults of redis-cli: `--cluster-pipeline`, `--cluster-timeout`. */
export const KEYS_PER_MIGRATE = 10;
const MIGRATE_TIMEOUT_MS = 60_000;
/** The maximum number of GETKEYSINSLOT batches for one slot. */
const BATCHES_MAX = 100_000;

export interface MoveOptions {
  /** The pause between the steps of a slot migration. */
  readonly pauseMs: number;
  readonly perMigrate: number;
  /** Whether to overwrite keys that already exist on the target (`--cluster-replace`). */
  readonly replaces: boolean;
  readonly password: string | undefined;
}

export interface SlotMove {
  readonly source: ClusterNodeInfo;
  readonly target: ClusterNodeInfo;
  readonly slot: number;
  readonly options: MoveOptions;
  /** The other primaries, which are informed of the new owner with SETSLOT NODE. */
  readonly others: readonly ClusterNodeInfo[];
  /**
   * How the slot is migrated. `reshard` is a normal migration. `cold` transfers only the keys, without SETSLOT. `fixes`
   * is for `--cluster fix`: if MIGRATE fails and the source knows no owner of the slot, the slot is assigned to the
   * target and MIGRATE is retried.
   */
  readonly mode: 'reshard' | 'fixes' | 'cold';
}

export interface Resharding {
  /** Nodes as `address:port`. */
  readonly from: Bytes;
  readonly to: Bytes;
  /** Which of the source's slots to move, or how many of them. */
  readonly slots: readonly [first: number, last: number] | number;
  readonly options: MoveOptions;
  /** Whether to use Valkey's atomic CLUSTER MIGRATESLOTS instead of SETSLOT and MIGRATE. */
  readonly isAtomic?: boolean;
}

export function* reshard({ from, to, slots, options, isAtomic }: Resharding): AdminScript<Wording | AdminFailure> {
  const picture = yield* loadCluster(from);
  if (picture instanceof AdminFailure) return picture;
  const problem = clusterProblem(picture);
  if (problem !== null) return new AdminFailure(problem);
  const ends = sourceAndTarget(picture, from, to);
  if (ends instanceof AdminFailure) return ends;
  const { source, target } = ends;
  const moving = chosenSlots(source, slots);
  if (moving.length === 0) return new AdminFailure(phrase('admin.noSlots', { node: from }));
  if (isAtomic === true) return yield* moveAtomically(source, target, moving);
  const others = picture.members.filter((member) => member.isPrimary && member !== source && member !== target);
  let keys = 0;
  for (const slot of moving) {
    const moved = yield* moveSlot({ source, target, slot, options, others, mode: 'reshard' });
    if (moved instanceof AdminFailure) return new AdminFailure(phrase('admin.slot', { slot, why: moved.why }));
    keys += moved;
  }
  return phrase('strike.slotsMoved', { slots: moving.length, keys });
}

/** Finds the source and target nodes, or returns the reason why redis-cli would refuse to start. */
const sourceAndTarget = (
  { members }: AdminClusterView,
  from: Bytes,
  to: Bytes,
): Pick<SlotMove, 'source' | 'target'> | AdminFailure => {
  const source = members.find(({ place }) => place === from);
  const target = members.find(({ place }) => place === to);
  if (source === undefined || !source.isPrimary) return new AdminFailure(phrase('admin.noSource'));
  if (target === undefined || !target.isPrimary) return new AdminFailure(phrase('admin.noTarget'));
  return source === target ? new AdminFailure(phrase('admin.sameNode')) : { source, target };
};

const chosenSlots = ({ slots }: ClusterNodeInfo, wanted: Resharding['slots']): readonly number[] => {
  const owned = [...slots];
  return typeof wanted === 'number'
    ? owned.slice(0, wanted)
    : owned.filter((slot) => slot >= wanted[0] && slot <= wanted[1]);
};

/** Moves one slot; returns the number of keys that were moved. */
export function* moveSlot(move: SlotMove): AdminScript<number | AdminFailure> {
  const {
    source,
    target,
    slot,
    options: { pauseMs },
    others,
    mode,
  } = move;
  if (mode !== 'cold') {
    const importing = yield* step(target.place, 'importing', slot, pauseMs, 'IMPORTING', source.id);
    if (importing instanceof AdminFailure) return importing;
    const migrating = yield* step(source.place, 'migrating', slot, pauseMs, 'MIGRATING', target.id);
    if (migrating instanceof AdminFailure) return migrating;
  }
  const keys = yield* moveKeys(move);
  if (keys instanceof AdminFailure || mode === 'cold') return keys;
  const taken = yield* step(target.place, 'target', slot, pauseMs, 'NODE', target.id);
  if (taken instanceof AdminFailure) return taken;
  const given = yield* step(source.place, 'source', slot, pauseMs, 'NODE', target.id);
  // A source that has given away its last slot may be a replica by now.
  if (given instanceof AdminFailure && !given.text.startsWith(ONLY_PRIMARIES)) return given;
  for (const { place } of others) {
    const told = yield* ask(place, 'CLUSTER', 'SETSLOT', slot, 'NODE', target.id);
    if (told instanceof AdminFailure) return told;
  }
  yield* reportStep('others', slot, target.place);
  yield* sleepFor(pauseMs);
  return keys;
}

const ONLY_PRIMARIES = 'ERR Please use SETSLOT only with ';

function* step(
  node: Bytes,
  name: string,
  slot: number,
  pauseMs: number,
  ...words: readonly string[]
): AdminScript<Reply | AdminFailure> {
  const reply = yield* ask(node, 'CLUSTER', 'SETSLOT', slot, ...words);
  if (reply instanceof AdminFailure) return reply;
  yield* reportStep(name, slot, node);
  yield* sleepFor(pauseMs);
  return reply;
}

function* moveKeys(move: SlotMove): AdminScript<number | AdminFailure> {
  const {
    source,
    slot,
    options: { perMigrate, pauseMs },
  } = move;
  let moved = 0;
  for (let portion = 0; portion < BATCHES_MAX; portion++) {
    const reply = yield* ask(source.place, 'CLUSTER', 'GETKEYSINSLOT', slot, perMigrate);
    if (reply instanceof AdminFailure) return reply;
    const keys = Array.isArray(reply) ? (reply as readonly Bytes[]) : [];
    if (keys.length === 0) {
      yield* reportStep('empty', slot, source.place);
      yield* sleepFor(pauseMs);
      return moved;
    }
    const gone = yield* migrate(move, keys);
    if (gone instanceof AdminFailure) return gone;
    moved += keys.length;
    yield* reportStep('keys', slot, source.place);
    yield* sleepFor(pauseMs);
  }
  return new AdminFailure(phrase('admin.neverEmpty'));
}

/** Sends MIGRATE, and repeats it after errors that redis-cli can handle. */
function* migrate(move: SlotMove, keys: readonly Bytes[]): AdminScript<Reply | AdminFailure> {
  const { source, target, slot, options, mode } = move;
  const first = yield* migrateOnce(move, keys, false);
  if (!(first instanceof AdminFailure)) return first;
  if (first.text.includes('BUSYKEY')) {
    if (!options.replaces) {
      const differs = yield* compareValues(source.place, target.place, keys);
      if (differs !== null) return differs;
    }
    return yield* migrateOnce(move, keys, true);
  }
  if (mode === 'reshard' || (yield* isServed(source.place, slot))) return first;
  const given = yield* ask(source.place, 'CLUSTER', 'SETSLOT', slot, 'NODE', target.id);
  return given instanceof AdminFailure ? given : yield* migrateOnce(move, keys, false);
}

function* migrateOnce(
  { source, target, options: { password } }: SlotMove,
  keys: readonly Bytes[],
  replaces: boolean,
): AdminScript<Reply | AdminFailure> {
  const { host, port } = parseServerName(target.place);
  return yield* ask(
    source.place,
    'MIGRATE',
    host,
    port,
    '',
    0,
    MIGRATE_TIMEOUT_MS,
    ...(replaces ? ['REPLACE'] : []),
    ...(password === undefined ? [] : ['AUTH', password]),
    'KEYS',
    ...keys,
  );
}

/**
 * Checks that keys have equal values on both nodes, so that they may be overwritten. Fails if they differ, or if DEBUG
 * is disabled, as it is by default.
 */
function* compareValues(source: Bytes, target: Bytes, keys: readonly Bytes[]): AdminScript<AdminFailure | null> {
  const here = yield* ask(source, 'DEBUG', 'DIGEST-VALUE', ...keys);
  const there = yield* ask(target, 'DEBUG', 'DIGEST-VALUE', ...keys);
  for (const reply of [here, there]) {
    if (reply instanceof AdminFailure) return new AdminFailure(phrase('admin.notCompared', { why: reply.why }));
  }
  const digests = [here, there].map((reply) =>
    Array.isArray(reply) ? (reply as readonly Reply[]).map((one) => textOf(one)).join(' ') : '',
  );
  return digests[0] === digests[1] ? null : new AdminFailure(phrase('admin.valuesDiffer'));
}

function* isServed(node: Bytes, slot: number): AdminScript<boolean> {
  const reply = yield { kind: 'ask', node, argv: [bytes('CLUSTER'), bytes('NODES')] };
  return (
    reply !== undefined &&
    !(reply instanceof ErrorReply) &&
    readMembers(textOf(reply), node).some(({ slots }) => slots.has(slot))
  );
}
