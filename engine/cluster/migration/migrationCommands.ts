/**
 * CLUSTER MIGRATESLOTS, GETSLOTMIGRATIONS and CANCELSLOTMIGRATIONS, and SYNCSLOTS, which nodes send to each other.
 * Source: cluster_migrateslots.c of Valkey 9, for the order of the checks; replies of Valkey 9.1.0.
 */
import { type Bytes, EMPTY, bytes, detach, lower } from '../../core/bytes.ts';
import { parseInt64 } from '../../core/integers.ts';
import { isKeyword } from '../../commands/arguments.ts';
import { type Call, type CommandRow, NO_KEYS } from '../../commands/command.ts';
import { ErrorReply, NO_REPLY, OK, type Reply, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import { NODE_NAME_LENGTH } from '../busWire.ts';
import { NO_CLUSTER } from '../clusterCommands.ts';
import type { ClusterNode } from '../clusterNode.ts';
import type { ClusterState } from '../clusterState.ts';
import { readSlot } from '../slotCommands.ts';
import { type SlotRange, slotsIn } from '../slots.ts';
import { ExportJob } from './exportJob.ts';
import { ImportJob } from './importJob.ts';
import type { SlotMigrations } from './slotMigrations.ts';

type MigrationHandler = (migrations: SlotMigrations, argv: readonly Bytes[], call: Call) => Reply;

interface ParsedSlotRanges {
  readonly ranges: readonly SlotRange[];
  readonly owner: ClusterNode | null;
  /** The index of the first argument after the slot ranges. */
  readonly next: number;
}

const CONTROL_WORDS: readonly string[] = [
  'ack',
  'snapshot-eof',
  'request-pause',
  'paused',
  'request-failover',
  'failover-granted',
];

const overlaps = (one: SlotRange, other: SlotRange): boolean => one[0] <= other[1] && other[0] <= one[1];

const shareSlots = (some: readonly SlotRange[], others: readonly SlotRange[]): boolean =>
  some.some((range) => others.some((other) => overlaps(range, other)));

/** Parses slot ranges up to the first non-numeric argument. If `cluster` is given, all slots must have one owner. */
const readRanges = (
  argv: readonly Bytes[],
  from: number,
  cluster: ClusterState | null,
): ParsedSlotRanges | ErrorReply => {
  const ranges: SlotRange[] = [];
  let owner: ClusterNode | null = null;
  let next = from;
  for (; parseInt64(argv[next] ?? EMPTY) !== null; next += 2) {
    const first = readSlot(argv[next] as Bytes);
    if (first instanceof ErrorReply) return first;
    if (next + 1 === argv.length) return error('ERR No end slot for final slot range');
    const last = readSlot(argv[next + 1] as Bytes);
    if (last instanceof ErrorReply) return last;
    if (first > last) return error(`ERR Start slot number ${first} is greater than end slot number ${last}.`);
    for (const { first: slot, value: node } of cluster?.owners.runs(first, last) ?? []) {
      if (node === null) return error(`ERR Slot ${slot} has no node served.`);
      owner ??= node;
      if (node !== owner) return error('ERR Requested slots span multiple shards');
    }
    const earlier = ranges.find((range) => overlaps(range, [first, last]));
    if (earlier !== undefined)
      return error(`ERR Slot range ${first}-${last} overlaps with previous range ${earlier.join('-')}.`);
    ranges.push([first, last]);
  }
  return ranges.length === 0 ? error('ERR No slot ranges specified') : { ranges, owner, next };
};

const whyNotReady = ({ myself, importingFrom, migratingTo }: ClusterState): ErrorReply | null => {
  if (!myself.isPrimary) return error('ERR Slot migration can only be used on primary nodes.');
  if (importingFrom.size > 0) return error('ERR Slots are being manually imported');
  return migratingTo.size > 0 ? error('ERR Slots are being manually migrated') : null;
};

/** Handles CLUSTER MIGRATESLOTS, with one or more `SLOTSRANGE first last … NODE id`. All migrations start, or none. */
const migrateSlots: MigrationHandler = (migrations, argv) => {
  const { cluster, exports } = migrations;
  const refusal = whyNotReady(cluster);
  if (refusal !== null) return refusal;
  const requested: { readonly ranges: readonly SlotRange[]; readonly target: ClusterNode }[] = [];
  for (let at = 2; at < argv.length;) {
    if (!isKeyword(argv[at], 'slotsrange')) return SYNTAX_ERROR;
    const slots = readRanges(argv, at + 1, cluster);
    if (slots instanceof ErrorReply) return slots;
    const { ranges, owner, next } = slots;
    if (owner !== cluster.myself) return error('ERR Slots are not served by this node.');
    const busy = slotsIn(ranges).find((slot) => exports.some((job) => job.has(slot)));
    if (busy !== undefined) return error(`ERR I am already migrating slot ${busy}.`);
    if (requested.some((other) => shareSlots(other.ranges, ranges)))
      return error('ERR Slot ranges in migrations overlap');
    const name = argv[next + 1];
    if (name === undefined || !isKeyword(argv[next], 'node')) return SYNTAX_ERROR;
    if (name.length !== NODE_NAME_LENGTH) return error(`ERR Invalid node name: ${name}`);
    const target = cluster.nodes.get(name);
    if (target === undefined) return error(`ERR Unknown node name: ${name}`);
    if (target.isMyself) return error('ERR Target node can not be this node.');
    requested.unshift({ ranges, target });
    at = next + 2;
  }
  for (const { ranges, target } of requested) migrations.add(new ExportJob(migrations, ranges, target));
  return OK;
};

const cancel: MigrationHandler = (migrations) => {
  const { exports } = migrations;
  if (exports.length === 0) return error('ERR No migrations ongoing');
  for (const job of exports) job.finish('cancelled');
  migrations.settle();
  return OK;
};

/** Handles `ESTABLISH SOURCE id NAME name SLOTSRANGE first last …`, sent by the source or by this node's primary. */
const establish: MigrationHandler = (migrations, argv, call) => {
  const { cluster } = migrations;
  const { client } = call;
  const isTracked = client.kind === 'primary';
  const refusal = isTracked ? null : whyNotReady(cluster);
  if (refusal !== null) return refusal;
  const [, , , , source = EMPTY, , name = EMPTY] = argv;
  const hasWords = isKeyword(argv[3], 'source') && isKeyword(argv[5], 'name') && isKeyword(argv[7], 'slotsrange');
  if (!hasWords || name.length !== NODE_NAME_LENGTH || client.imported !== null) return SYNTAX_ERROR;
  if (!isTracked && !cluster.nodes.has(source)) return error('ERR Target node does not know the source node');
  if (!isTracked && source === cluster.myself.name) return error('ERR Source node is target node itself');
  const slots = readRanges(argv, 8, isTracked ? null : cluster);
  if (slots instanceof ErrorReply) return slots;
  const earlier = migrations.imports.filter((job) => job.name === name || shareSlots(job.ranges, slots.ranges));
  if (!isTracked) {
    if (earlier.length > 0) return error('ERR Slot is already being imported on the target by a different migration');
    if (slots.owner?.name !== source) return error('ERR Target node does not agree about current slot ownership');
  }
  call.propagate(argv);
  if (earlier.some((job) => job.name === name)) return OK;
  // Our primary would reject an import that overlaps running imports, so it must have lost them in a restart.
  for (const job of earlier) job.finish('failed', 'Process restarted');
  migrations.add(
    new ImportJob(migrations, detach(name), slots.ranges, isTracked ? null : { name: detach(source), client }),
  );
  // Send +OK directly, because normal replies to the source node are suppressed once the import exists.
  if (!isTracked) client.push(bytes('+OK\r\n'));
  return NO_REPLY;
};

/** Handles `FINISH STATE state NAME name [MESSAGE text]`, sent by this node's primary. */
const finish: MigrationHandler = (migrations, argv, call) => {
  const [, , , , state, , name = EMPTY, , message = EMPTY] = argv;
  if (!isKeyword(argv[3], 'state') || !isKeyword(argv[5], 'name') || name.length !== NODE_NAME_LENGTH)
    return SYNTAX_ERROR;
  if (call.client.kind !== 'primary') return error('ERR No such slot migration job');
  const job = migrations.imports.find((candidate) => candidate.name === name);
  job?.finish(isKeyword(state, 'success') ? 'success' : 'failed', detach(message));
  migrations.settle();
  call.propagate(argv);
  return OK;
};

const syncSlots: MigrationHandler = (migrations, argv, call) => {
  const word = lower(argv[2] as Bytes);
  if (word === 'establish') return establish(migrations, argv, call);
  if (word === 'finish') return finish(migrations, argv, call);
  if (call.client.kind === 'primary') return NO_REPLY;
  const job = migrations.imports.find(({ client }) => client === call.client);
  job?.received(word);
  if (job !== undefined) return NO_REPLY;
  return CONTROL_WORDS.includes(word)
    ? error(`ERR CLUSTER SYNCSLOTS ${word.toUpperCase()} should only be used by slot migration clients`)
    : SYNTAX_ERROR;
};

/** Adds the migration subcommands to the `rows` of CLUSTER, and makes SETSLOT fail during a migration. */
export const withSlotMigrations = (
  migrations: SlotMigrations | null,
  rows: readonly CommandRow[],
): readonly CommandRow[] => {
  const row = (name: string, arity: number, answer: MigrationHandler): CommandRow => ({
    name: `cluster|${name}`,
    arity,
    flags: ['admin', 'stale', 'no_async_loading'],
    keys: NO_KEYS,
    since: '9.0.0',
    handler: (call, argv) => (migrations === null ? NO_CLUSTER : answer(migrations, argv, call)),
  });
  const guarded = (setSlot: CommandRow): CommandRow => ({
    ...setSlot,
    handler: (call, argv) => {
      if (migrations?.cluster.myself.isPrimary === true && call.client.kind !== 'primary') {
        if (migrations.imports.length > 0) return error('ERR Slot import in progress.');
        if (migrations.exports.length > 0) return error('ERR Slot export in progress.');
      }
      return setSlot.handler(call, argv);
    },
  });
  return [
    ...rows.map((command) => (command.name === 'cluster|setslot' ? guarded(command) : command)),
    row('migrateslots', -4, migrateSlots),
    row('getslotmigrations', 2, ({ log }) => log.map((job) => job.describe())),
    row('cancelslotmigrations', 2, cancel),
    row('syncslots', -3, syncSlots),
  ];
};

/** Handles `DEBUG SLOTMIGRATION PREVENT-PAUSE|PREVENT-FAILOVER 0|1`. */
export const preventMigrationStep = (migrations: SlotMigrations | null, [step, value]: readonly Bytes[]): Reply => {
  const isPause = isKeyword(step, 'prevent-pause');
  if (!isPause && !isKeyword(step, 'prevent-failover'))
    return error("ERR unknown subcommand or wrong number of arguments for 'slotmigration'. Try DEBUG HELP.");
  if (migrations !== null) migrations.prevented[isPause ? 'pause' : 'failover'] = value !== '0';
  return OK;
};
