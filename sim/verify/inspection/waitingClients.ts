/**
 * Invariant `no-stuck-clients`: after recovery, no client is still blocked on a condition that is already met, such as
 * a BLPOP on a list that has elements.
 *
 * The check examines the clients of kind `commands` that wait for each reply before they send more. It covers only
 * those that a server lists as blocked, because a connection that died unnoticed is not the server's fault. A client
 * counts as stuck only if its condition is still met some seconds later and the server is not paused. A stream read
 * that starts at `$` is not compared with the stream's entries, because only the server knows which ID `$` stood for.
 */
import { type Bytes, ErrorReply, INFO_REPLICATION, keySlot } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { type AdminScript, askAll, sleepFor, textOf } from '../../world/client/cluster/clusterAdmin.ts';
import type { OpenCommands } from '../../world/client/history.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import { comparedAll, violated } from '../check.ts';
import type { NamedResult } from '../excuses/excuses.ts';
import type { NodeView } from '../views/nodeView.ts';
import { type KeyWait, type ReplicaWait, waitOf } from './blockingCommands.ts';
import { fieldsOf, listOf } from './readContent.ts';
import { hasCompleteAof, readInfo } from './readDataset.ts';
import { bytesText } from '../../base/text/bytesText.ts';
import { SHOWN_MAX } from '../../world/client/call.ts';

export const STUCK_CHECK = 'no-stuck-clients';

/** How long a client may stay blocked needlessly: longer than a replica takes to fsync its AOF and acknowledge it. */
const GRACE_MS = 3000;
const STEP_MS = 50;

export interface WaitingClient {
  readonly process: SimProcess;
  readonly open: OpenCommands;
}

export interface WaitingWorld {
  /** The data nodes that are running. */
  readonly nodes: readonly NodeView[];
  readonly hasWritableReplicas: boolean;
  /** Whether the run may use XGROUP SETID, which can give a group unread entries without waking its readers. */
  readonly rewindsGroups: boolean;
  endpointOf(view: NodeView): Bytes;
  primaryOf(view: NodeView): NodeView | null;
}

/** The results of examining the blocked clients, filled in as the script runs. */
export interface ExaminedClients {
  blocked: number;
  stuck: Wording | null;
}

interface Blocked extends WaitingClient {
  readonly view: NodeView;
  readonly database: string;
  readonly argv: readonly Bytes[];
}

function* blockedOn(
  world: WaitingWorld,
  view: NodeView,
  clients: readonly WaitingClient[],
): AdminScript<readonly Blocked[]> {
  const endpoint = world.endpointOf(view);
  const connections = clients.flatMap((client) =>
    [...client.process.machine.stack.sockets]
      .filter(({ isOpen, remoteAddress, remotePort }) => isOpen && `${remoteAddress}:${remotePort}` === endpoint)
      .map(({ localAddress, localPort }) => ({ client, field: ` addr=${localAddress}:${localPort} ` })),
  );
  if (connections.length === 0) return [];
  const [list = null] = (yield* askAll(endpoint, [['CLIENT', 'LIST']])) ?? [];
  const lines = textOf(list).split('\n');
  return connections.flatMap(({ client, field }) => {
    const line = lines.find((candidate) => candidate.includes(field)) ?? '';
    const [, database, name] = / flags=\S*b.* db=(\d+) .* cmd=([^ |]+)/.exec(line) ?? [];
    // Replies may be in flight, so use CLIENT LIST to determine which unanswered command is blocked.
    const [argv, other] = client.open.unanswered.filter(([command]) => command?.toLowerCase() === name?.toLowerCase());
    if (database === undefined || argv === undefined || (other !== undefined && waitOf(argv) !== null)) return [];
    return [{ ...client, view, database, argv }];
  });
}

function* keyReason(world: WaitingWorld, { view, database }: Blocked, wait: KeyWait): AdminScript<Phrase | null> {
  const [node, endpoint] = [view.name, world.endpointOf(view)];
  const { type, keys, ids = [], group } = wait;
  // Redis 6.2 leaves the readers of a deleted stream blocked.
  const endsWithGroup = view.process.software?.number.startsWith('6.') === false;
  for (const [index, key] of keys.entries()) {
    const [, found = null] =
      (yield* askAll(endpoint, [
        ['SELECT', database],
        ['TYPE', key],
      ])) ?? [];
    if (found === null) return null;
    if (found instanceof ErrorReply) {
      const isImporting = view.process.server?.importingSlots().includes(keySlot(key)) === true;
      return found.code === 'MOVED' && !isImporting ? phrase('waiting.moved', { node }) : null;
    }
    if (textOf(found) !== type) {
      if (group !== undefined && endsWithGroup) return phrase('waiting.noGroup', { node });
      continue;
    }
    if (type !== 'stream') return phrase('waiting.hasData', { node, type });
    let id: string = ids[index] ?? '$';
    if (group !== undefined) {
      const [groups] = (yield* askAll(endpoint, [['XINFO', 'GROUPS', key]])) ?? [];
      const own = listOf(groups)
        .map(fieldsOf)
        .find((one) => one.get('name') === group);
      if (own === undefined) return Array.isArray(groups) && endsWithGroup ? phrase('waiting.noGroup', { node }) : null;
      if (world.rewindsGroups) continue;
      id = textOf(own.get('last-delivered-id') ?? null);
    }
    if (!/^\d/.test(id)) continue;
    const [entries] = (yield* askAll(endpoint, [['XREAD', 'COUNT', 1, 'STREAMS', key, id]])) ?? [];
    if (listOf(entries).length > 0) return phrase('waiting.hasData', { node, type });
  }
  return null;
}

/** Whether the server fsyncs all its writes to the AOF within a second. */
function* syncsAof(endpoint: Bytes, info: ReadonlyMap<string, string>): AdminScript<boolean> {
  if (!hasCompleteAof(info) || info.get('rdb_bgsave_in_progress') !== '0') return false;
  const [setting] = (yield* askAll(endpoint, [['CONFIG', 'GET', 'appendfsync']])) ?? [];
  return ['always', 'everysec'].includes(textOf(listOf(setting)[1] ?? null));
}

function* replicaReason(world: WaitingWorld, { view }: Blocked, wait: ReplicaWait): AdminScript<Phrase | null> {
  const info = yield* readInfo(world.endpointOf(view));
  if (info.size === 0 || (wait.needsOwnAof && !(yield* syncsAof(world.endpointOf(view), info)))) return null;
  const links = [...info.values()].filter((value) => /^ip=.*,state=/.test(value));
  const areHeard = links.length >= wait.replicas && links.every((link) => /,state=online,.*,lag=[01]\b/.test(link));
  let count = 0;
  for (const replica of areHeard ? world.nodes.filter((node) => world.primaryOf(node) === view) : []) {
    const own = yield* readInfo(world.endpointOf(replica));
    const hasAll =
      Number(own.get(INFO_REPLICATION.replicationOffset)) >= Number(info.get(INFO_REPLICATION.replicationOffset));
    if (replica.sync !== 'connected' || !hasAll) continue;
    // A replica of an older release may not report its AOF fsyncs, so for WAITAOF count only the same release.
    const isSameRelease = replica.process.software?.number === view.process.software?.number;
    if (wait.type === 'replicas' || (isSameRelease && (yield* syncsAof(world.endpointOf(replica), own)))) count++;
  }
  if (count < wait.replicas) return null;
  return phrase(wait.type === 'replicas' ? 'waiting.replicated' : 'waiting.synced', { node: view.name });
}

/** Returns why the client should no longer be blocked, assuming that the server is not paused, or null. */
function* reasonOf(world: WaitingWorld, blocked: Blocked): AdminScript<Phrase | null> {
  const { view, argv, open } = blocked;
  const node = view.name;
  const wait = waitOf(argv);
  if (wait === null) {
    const [rows] = (yield* askAll(world.endpointOf(view), [['COMMAND', 'INFO', argv[0] ?? '']])) ?? [];
    const flags = listOf(listOf(listOf(rows)[0])[2]).map(textOf);
    const mayBlock = flags.length === 0 || flags.some((flag) => ['blocking', 'module', 'admin'].includes(flag));
    return mayBlock ? null : phrase('waiting.unpaused', { node });
  }
  const isRead = wait.type === 'stream' && wait.group === undefined;
  if (view.role === 'replica' && !isRead && !world.hasWritableReplicas) return phrase('waiting.demoted', { node });
  const reason = yield* 'keys' in wait ? keyReason(world, blocked, wait) : replicaReason(world, blocked, wait);
  const { kernel, machine } = view.process;
  const isLate = wait.timeoutMs > 0 && kernel.now - open.sentAt > (wait.timeoutMs + GRACE_MS) * MICROS_PER_MS;
  return reason ?? (isLate && !machine.clockWasWrong ? phrase('waiting.timedOut', { node }) : null);
}

/**
 * Tests that the server is not paused by sending PUBLISH, which every kind of pause blocks and which changes no data.
 */
function* isUnpaused(endpoint: Bytes): AdminScript<boolean> {
  const [receivers] = (yield* askAll(endpoint, [['PUBLISH', 'faultline:inspection', '']])) ?? [];
  return typeof receivers === 'number';
}

function* lastingReason(world: WaitingWorld, blocked: Blocked): AdminScript<Phrase | null> {
  const { view, open, argv } = blocked;
  const reason = yield* reasonOf(world, blocked);
  if (reason === null || !(yield* isUnpaused(world.endpointOf(view)))) return null;
  // The server may have only just started the command's timeout, after a pause or network delay, so wait it out.
  const graceMs = GRACE_MS + (reason.code === 'waiting.timedOut' ? (waitOf(argv)?.timeoutMs ?? 0) : 0);
  for (let waitedMs = 0; waitedMs < graceMs && open.unanswered.includes(argv); waitedMs += STEP_MS)
    yield* sleepFor(STEP_MS);
  if ((yield* reasonOf(world, blocked))?.code !== reason.code || !(yield* isUnpaused(world.endpointOf(view))))
    return null;
  return (yield* blockedOn(world, view, [blocked])).some((one) => one.argv === argv) ? reason : null;
}

/** Examines the blocked clients of every node, stopping at the first stuck client. */
export function* examineClients(
  world: WaitingWorld,
  clients: readonly WaitingClient[],
  examined: ExaminedClients,
): AdminScript<void> {
  for (const view of world.nodes) {
    for (const blocked of yield* blockedOn(world, view, clients)) {
      examined.blocked++;
      const reason = yield* lastingReason(world, blocked);
      if (reason === null) continue;
      const command = blocked.argv.map((word) => bytesText(word, SHOWN_MAX)).join(' ');
      examined.stuck = joinMessages([reason, phrase('waiting.client', { client: blocked.process.name, command })]);
      return;
    }
  }
}

export const noStuckClients = ({ blocked, stuck }: ExaminedClients): NamedResult => ({
  name: STUCK_CHECK,
  isSafety: true,
  ...(stuck === null
    ? { ...comparedAll(blocked, phrase('compared.blockedClients')), verdict: 'holds' }
    : violated(stuck, 1, blocked)),
});
