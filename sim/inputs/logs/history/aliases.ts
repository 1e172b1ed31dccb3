/**
 * Determines which logged server each alias, meaning an address or a node ID, belongs to.
 *
 * Invariant: an alias resolves to a server only if the evidence points to exactly one. Pods and DNS names change
 * addresses, so an alias with conflicting evidence stays unresolved.
 */
import { SENTINEL_EVENT } from '../../../../engine/index.ts';
import { groupBy } from '../../../base/groupBy.ts';
import type { GivenSettings } from '../read/givenSettings.ts';
import type { Entry } from '../read/logCollector.ts';
import { type LoggedNode, portOf } from './loggedNodes.ts';
import { isNonSentinelClient, sentinelEventOf } from './sentinelEvent.ts';
import { ZONE_STEP_MS, nearestMultiple } from '../logTime.ts';
import { within } from '../within.ts';

const DEFAULT_PORTS: readonly string[] = ['6379', '26379'];
export const CLUSTER_MESSAGES: readonly string[] = [
  ...['clusterId', 'clusterState', 'failed', 'toldFailed', 'electionDelayed', 'electionStarted'],
  ...['electionWon', 'epochWon', 'voteGranted', 'voteDenied', 'failCleared', 'reconfigured'],
  ...['manualRequested', 'manualTimedOut', 'cannotFailOver', 'possiblyFailing'],
];
const ADDRESS_MESSAGES: readonly string[] = ['event', 'connecting', 'replicaAsks'];
const BROKEN_LINK_MESSAGES: readonly string[] = ['connectFailed', 'connectTimedOut', 'linkTimedOut'];
const SYNC_MESSAGES: readonly string[] = ['fullSync', 'channelSync', 'resumed'];
const PROMOTIONS: readonly string[] = ['promoted', SENTINEL_EVENT.promotedReplica, SENTINEL_EVENT.switchPrimary];
/** Matches generic host names, which could be the name of any server's log. */
const COMMON_HOST = /^(?:redis|valkey|server|sentinel)(?:\.|$)/;
const SHORT_ID_LENGTH = 8;
/** The maximum time between the lines with which two servers log the same exchange. */
const EXCHANGE_MS = 300;
/** The maximum time until a replica tries to reconnect. */
const RETRY_MS = 1500;
/** All nodes of a cluster learn of a promotion within this time. */
const ANNOUNCED_MS = 5000;

const isNumeric = (address: string): boolean => /^[\d.]+:\d+$|:.*:/.test(address);

export class Aliases {
  /** The addresses that were attributed to a server only because it was the sole primary in the logs. */
  readonly assumed: Set<string> = new Set();
  /**
   * The addresses that were attributed to a replica on one piece of evidence only: the replica logged a sync request
   * just as its primary logged a request from that address.
   */
  readonly likely: Set<string> = new Set();
  private readonly claims: Map<string, Set<string>> = new Map();
  /** Maps an alias to a more recognisable alias of the same server, even if that server's log is missing. */
  private readonly same: Map<string, string> = new Map();

  claim(alias: string, node: string): void {
    if (alias !== '') this.claims.set(alias, (this.claims.get(alias) ?? new Set<string>()).add(node));
  }

  /**
   * Attributes an address or ID to `node` on weak evidence. Skips it if it belongs to one of the node's primaries or
   * replicas, or would be the node's second IP address.
   */
  suggest(alias: string, node: LoggedNode): void {
    const isSecond = isNumeric(alias) && this.addressesOf(node.name).some(isNumeric);
    if (!isSecond && !node.peers.has(alias)) this.claim(alias, node.name);
  }

  equate(alias: string, better: string): void {
    if (alias !== better && better !== '' && !this.same.has(alias) && !this.same.has(better))
      this.same.set(alias, better);
    const [own, other] = [this.owner(alias), this.owner(better)];
    if (own !== null && !this.claims.has(better)) this.claim(better, own);
    if (other !== null && !this.claims.has(alias)) this.claim(alias, other);
  }

  /** Returns the name of the logged server that has this alias, or null if it is unknown or ambiguous. */
  owner(alias: string): string | null {
    const claims = this.claims.get(alias) ?? this.claims.get(this.same.get(alias) ?? '');
    return claims?.size === 1 ? ([...claims][0] ?? null) : null;
  }

  /** Returns a display name for an alias: the server's name, or else the address or a shortened ID. */
  name(alias: string): string {
    const best = this.same.get(alias) ?? alias;
    return this.owner(alias) ?? (/^\w{40}$/.test(best) ? best.slice(0, SHORT_ID_LENGTH) : best);
  }

  /** The addresses of a server. */
  addressesOf(node: string): readonly string[] {
    return [...this.claims.keys()].filter((alias) => alias.includes(':') && this.owner(alias) === node);
  }
}

export interface NodeLogEntry {
  readonly node: LoggedNode;
  readonly entry: Entry;
  /** The sentinel event, such as `+sdown`, or else the name of the log entry's message type. */
  readonly kind: string;
  /** The address or node ID that the entry refers to, if any. */
  readonly address: string;
  /** The address of the primary to which the logging server most recently tried to connect. */
  readonly primary: string;
  readonly atMs: number;
}

export const nodeLogEntries = (nodes: readonly LoggedNode[]): readonly NodeLogEntry[] =>
  nodes
    .flatMap((node) => {
      let primary = '';
      return node.entries.map((entry) => {
        const { event: kind = entry.name, address = entry.groups[0] ?? '' } = sentinelEventOf(entry) ?? {};
        if (kind === 'connecting' || kind === 'following') primary = address;
        return { node, entry, kind, address, primary, atMs: entry.ms };
      });
    })
    .sort((left, right) => left.atMs - right.atMs);

const split = (address: string): readonly [host: string, port: string] => [
  address.slice(0, address.lastIndexOf(':')),
  address.slice(address.lastIndexOf(':') + 1),
];

/** Assigns the IDs and addresses that a server logs as its own. */
const claimOwn = (aliases: Aliases, { name: node, entries }: LoggedNode): void => {
  let isCandidate = false;
  const port = portOf({ entries });
  for (const entry of entries) {
    const { name, groups } = entry;
    const event = sentinelEventOf(entry);
    const isOwnVote = isCandidate && event?.event === SENTINEL_EVENT.voteForLeader;
    const id = name === 'sentinelId' ? groups[0] : name === 'clusterId' ? groups[1] : isOwnVote ? event.words[0] : '';
    aliases.claim(id ?? '', node);
    aliases.claim(id?.slice(0, SHORT_ID_LENGTH) ?? '', node);
    if (name === 'promoted' || name === 'following')
      aliases.claim(/ laddr=(\S+)/.exec(groups[1] ?? '')?.[1] ?? '', node);
    if (name === 'ownAddress' && port !== undefined) aliases.claim(`${groups[0]}:${port}`, node);
    if (event !== null) isCandidate = event.event === SENTINEL_EVENT.tryFailover;
  }
};

/** Assigns addresses whose host matches a server's name, or whose port only one server uses. */
const claimByName = (aliases: Aliases, nodes: readonly LoggedNode[], all: readonly NodeLogEntry[]): void => {
  const mentions = all.filter(({ entry, address }) => address.includes(':') && ADDRESS_MESSAGES.includes(entry.name));
  const addresses = groupBy(mentions, ({ address }) => address).slice(0, ADDRESSES_MAX);
  const ports = groupBy(addresses, ([{ address }]) => split(address)[1]);
  // If data nodes on several hosts share one port, they may share others too, so no port identifies a server.
  const arePortsShared = ports.some(
    (ofPort) => ofPort.filter(([{ entry }]) => sentinelEventOf(entry)?.instance !== 'sentinel').length > 1,
  );
  const facts = nodes.map((node) => {
    const host = (node.name.split('/')[0] ?? '').toLowerCase();
    return { node, port: portOf(node), hosts: [host, host.replace(/[-_]1$/, '')] };
  });
  for (const ofPort of ports)
    for (const same of ofPort) {
      const [{ address, entry }] = same;
      const isSentinel = sentinelEventOf(entry)?.instance === 'sentinel';
      const [host, port] = split(address.toLowerCase());
      const by = new Set(same.map((one) => one.node));
      const fitting = facts.filter(({ node, port: own }) => node.isSentinel === isSentinel && (own ?? port) === port);
      const isTelling = !arePortsShared && ofPort.length === 1 && ports.length > 1 && !DEFAULT_PORTS.includes(port);
      const [found, ...others] =
        [
          fitting.filter(({ hosts }) => hosts[0] === host || hosts[0] === host.split('.')[0]),
          fitting.filter(({ hosts }) => hosts[1] === host),
          fitting.filter((one) => isTelling && one.port === port && !by.has(one.node)),
        ].find((some) => some.length > 0) ?? [];
      if (found !== undefined && others.length === 0 && !(COMMON_HOST.test(host) && by.has(found.node)))
        aliases.claim(address, found.node.name);
    }
};

const ADDRESSES_MAX = 2000;
const SNAPSHOTS_MAX = 100;

/** Whether a snapshot started at about `atMs`, allowing for a time zone difference. */
const hasSnapshotAt = (starts: readonly NodeLogEntry[], atMs: number): boolean =>
  starts
    .slice(0, SNAPSHOTS_MAX)
    .some((start) => Math.abs(start.atMs - atMs - nearestMultiple(start.atMs - atMs, ZONE_STEP_MS)) <= EXCHANGE_MS);

/**
 * Uses replication IDs to work out which server has an address. A replica that receives an ID has connected to the
 * primary that created the ID, or to a replica of that primary.
 */
const claimByHistory = (aliases: Aliases, all: readonly NodeLogEntry[]): void => {
  const starts = all.filter(({ entry }) => entry.name === 'snapshotStarted' || entry.name === 'replicaAsks');
  const snapshots = new Map(groupBy(starts, ({ node }) => node).map((same) => [same[0].node, same]));
  const makers = new Map<string | undefined, NodeLogEntry>();
  for (const entry of all) {
    const { name, groups, role } = entry.entry;
    if (name === 'branched') makers.set(groups[2], entry);
    if (name === 'backlogCreated' && role !== 'S') makers.set(groups[0], entry);
  }
  // Track the replicas that were repointed. A sub-replica also learns a promoted node's ID, but without being
  // repointed.
  const sent = new Set<LoggedNode>();
  // Redis 8 logs no replication ID for a full sync over the RDB channel, so take it from the next line that has an ID.
  const unnamed = new Map<LoggedNode, NodeLogEntry>();
  for (const one of all) {
    const { node, entry } = one;
    const [id = ''] = entry.groups;
    const sync = entry.name === 'branched' || entry.name === 'resumeAsked' ? unnamed.get(node) : undefined;
    if (entry.name === 'channelSync') unnamed.set(node, one);
    else if (sync !== undefined || entry.name === 'starting' || entry.name === 'fullSync') unnamed.delete(node);
    const { primary, atMs } = sync ?? one;
    const maker =
      entry.name === 'fullSync' || entry.name === 'historyChanged' || sync !== undefined ? makers.get(id) : undefined;
    const isDirect =
      maker !== undefined &&
      (maker.entry.name === 'branched' ? sent.delete(node) : hasSnapshotAt(snapshots.get(maker.node) ?? [], atMs));
    if (isDirect && maker.node !== node) aliases.suggest(primary, maker.node);
    if (entry.name === 'following' || entry.name === 'reconfigured') sent.add(node);
  }
};

/** Resolves the aliases that can be determined before the servers' clocks are aligned. */
export const aliasesOf = (nodes: readonly LoggedNode[], given: GivenSettings): Aliases => {
  const aliases = new Aliases();
  const all = nodeLogEntries(nodes);
  for (const node of nodes) claimOwn(aliases, node);
  // Valkey 9 logs a node's address after its ID.
  for (const { entry } of all)
    for (const [, id = '', address = ''] of entry.message.matchAll(/(\w{40}) \((\S+:\d+)\)/g))
      aliases.equate(id, address);
  claimByName(aliases, nodes, all);
  claimByHistory(aliases, all);
  for (const { id, address } of given.members.values()) aliases.equate(id, address);
  for (const event of all.map(({ entry }) => sentinelEventOf(entry)))
    if (event?.instance === 'sentinel') aliases.equate(event.words[1] ?? '', event.address);
  for (const node of nodes) equateInCluster(aliases, node);
  return aliases;
};

/** Links cluster node IDs to addresses, using the fact that a replica logs its primary under both. */
const equateInCluster = (aliases: Aliases, { name: node, entries }: LoggedNode): void => {
  const failed = new Map<string, number>();
  let [primary, next, isManual, isWhole] = ['', '', false, false];
  let [epoch, wonEpoch] = ['', ''];
  for (const { name, groups, ms, message } of entries) {
    const [first = '', second = ''] = groups;
    if (name === 'electionStarted') epoch = first;
    if (name === 'electionWon') [wonEpoch, next] = [epoch, ''];
    // Each epoch has one winner. If this node won the epoch of a logged failover, the new primary's ID in that line is
    // this node's ID.
    if (name === 'shardFailover' && message.endsWith(`config epoch of ${wonEpoch}`)) aliases.claim(second, node);
    else if (name === 'failed' || name === 'toldFailed') failed.set(name === 'failed' ? first : second, ms);
    else if (name === 'addressUpdated') aliases.equate(first, second);
    else if (name === 'failCleared') failed.delete(first);
    else if (name === 'reconfigured') next = first;
    else if (['manualAccepted', 'manualTimedOut', 'electionWon'].includes(name)) isManual = name === 'manualAccepted';
    else if (name === 'starting') {
      isWhole = true;
      failed.clear();
    } else if (name === 'cannotFailOver') {
      // A replica logs this only while its primary is marked FAIL, or during a manual failover.
      const [only, other] = failed.keys();
      if (isWhole && only !== undefined && other === undefined && !isManual) aliases.equate(only, primary);
    } else if (name === 'connecting') {
      if (next !== '') aliases.equate(next, first);
      [primary, next] = [first, ''];
    } else if (name === 'electionDelayed') {
      // A replica schedules an election as soon as its primary fails, so the node that just failed is its primary.
      // In an excerpt, only the next connection attempt may give that primary's address.
      const [only, ...others] = [...failed].filter(([, sinceMs]) => ms - sinceMs < EXCHANGE_MS);
      if (only === undefined || others.length > 0 || isManual) continue;
      if (primary !== '') aliases.equate(only[0], primary);
      // An excerpt that has only just begun may lack the line in which the true primary failed.
      else if (ms - (entries[0]?.ms ?? ms) >= EXCHANGE_MS) next = only[0];
    }
  }
};

/** Finds a line of the same server within `spanMs` after the given line, or before it if `spanMs` is negative. */
const near = ({ node, atMs }: NodeLogEntry, lines: readonly NodeLogEntry[], spanMs: number): NodeLogEntry | undefined =>
  within(lines, atMs + Math.min(spanMs, 0), atMs + Math.max(spanMs, 0)).find((entry) => entry.node === node);

/**
 * Attributes addresses and IDs to servers by pairing simultaneous lines of two logs, such as a sync request and its
 * receipt. The clocks must be aligned.
 */
export const claimByTime = (aliases: Aliases, all: readonly NodeLogEntry[]): void => {
  const named = (...kinds: readonly string[]): readonly NodeLogEntry[] =>
    all.filter(({ kind }) => kinds.includes(kind));
  const bySentinel = (name: string): readonly NodeLogEntry[] =>
    named(name).filter(({ entry }) => !isNonSentinelClient(entry.groups[1] ?? ''));
  const asks = named('replicaAsks');
  /** Assigns the address in each `told` line to the only server that logged an `acted` line at about the same time. */
  const match = (
    told: readonly NodeLogEntry[],
    acted: readonly NodeLogEntry[],
    isFor: (entry: NodeLogEntry, mention: NodeLogEntry) => boolean = () => true,
    spanMs: number = EXCHANGE_MS,
  ): void => {
    for (const mention of told) {
      const { address, atMs } = mention;
      const fitting = within(acted, atMs - spanMs, atMs + EXCHANGE_MS).filter((entry) => isFor(entry, mention));
      const [only, other] = new Set(fitting.map(({ node }) => node));
      const isAlone = within(told, atMs - 2 * spanMs, atMs + 2 * spanMs).every((entry) => entry.address === address);
      if (only === undefined || other !== undefined || !isAlone) continue;
      if (aliases.owner(address) === only.name) aliases.likely.delete(address);
      if (aliases.owner(address) !== null) continue;
      aliases.suggest(address, only);
      if (told === asks && aliases.owner(address) === only.name) aliases.likely.add(address);
    }
  };
  match(named(SENTINEL_EVENT.stateWaitPromotion), bySentinel('promoted'));
  match(named(SENTINEL_EVENT.convertToReplica, SENTINEL_EVENT.reconfSent), bySentinel('following'));
  // Use a sync request only if its replica is the only one or has just restarted. Otherwise several replicas request
  // syncs at the same time, and with incomplete logs a request could be paired with another replica's address.
  const replicas = new Set(all.filter(({ entry }) => entry.role === 'S').map(({ node }) => node));
  const restarts = named('ready').filter(({ node, atMs }) => atMs > (node.entries[0]?.ms ?? 0) + RETRY_MS);
  const requests = named('resumeAsked', 'syncAsked').map((entry) => ({ ...entry, address: entry.primary }));
  const single = requests.filter((request) => replicas.size === 1 || near(request, restarts, -RETRY_MS));
  const namesWriter = ({ address }: NodeLogEntry, { node }: NodeLogEntry): boolean =>
    aliases.owner(address) === node.name;
  match(asks, single, namesWriter);
  match(requests, asks, namesWriter);
  // An exiting primary closes its replicas' links, then refuses connections. Cluster nodes are skipped, as their IDs
  // are better evidence.
  const refusals = named('connectFailed').filter(({ entry }) => /refused/i.test(entry.message));
  const closed = named('linkLost').flatMap((lost) => {
    const refusal = near(lost, refusals, RETRY_MS);
    return refusal === undefined ? [] : [{ ...lost, address: refusal.primary }];
  });
  const members = new Set(named('clusterId').map(({ node }) => node));
  const exits = named('exiting').filter(({ entry, node }) => entry.role === 'M' && !members.has(node));
  match(closed, exits, (exit, lost) => exit.node !== lost.node && lost.address.endsWith(portOf(exit.node) ?? ''));
  const isOfSame = (one: NodeLogEntry, { entry }: NodeLogEntry): boolean => one.address === entry.groups[1];
  // Cluster nodes log the ID of the candidate that they vote for, which identifies the epoch's winner.
  const wins = named('electionWon');
  const won = named('electionStarted').filter((entry) => near(entry, wins, ANNOUNCED_MS));
  match(named('voteGranted'), won, isOfSame);
  // A cluster node logs a failover when it sees that a former primary has become a replica of the new primary.
  const demotions = named('reconfigured').filter(({ entry }) => entry.role === 'M');
  match(named('shardFailover'), demotions, isOfSame, ANNOUNCED_MS);
};

/**
 * Assigns addresses by elimination: if the logs show only one primary, it must be the one that replicas and sentinels
 * refer to.
 */
export const claimByElimination = (aliases: Aliases, all: readonly NodeLogEntry[]): void => {
  const monitored = new Set(all.flatMap(({ entry }) => sentinelEventOf(entry)?.monitored || []));
  if (monitored.size > 1 || all.some(({ kind }) => CLUSTER_MESSAGES.includes(kind))) return;
  const latest = new Map<LoggedNode, NodeLogEntry>();
  // Collect the servers that were promoted or were ever replicas. None of them can be the original primary.
  const promoted = new Set(
    all.filter(({ kind }) => kind === 'branched' || kind === 'promoted').map(({ node }) => node),
  );
  const having = (role: string): readonly NodeLogEntry[] =>
    [...latest.values()].filter((last) => last.entry.role === role);
  const [seen, suspected] = [new Set<string>(), new Set<string>()];
  // Sentinels repoint a replica from its primary's name to the IP address, so remember the name that it last synced with.
  const synced = new Map<LoggedNode, string>();
  for (const one of all) {
    const { node, entry } = one;
    if (SYNC_MESSAGES.includes(entry.name)) synced.set(node, one.primary);
    else if (PROMOTIONS.includes(one.kind)) synced.clear();
    const isSuspicion = one.kind === SENTINEL_EVENT.sdown && sentinelEventOf(entry)?.instance === 'primary';
    const address = isSuspicion ? one.address : BROKEN_LINK_MESSAGES.includes(entry.name) ? one.primary : '';
    if (isSuspicion && !suspected.has(address) && suspected.add(address)) {
      const [followed = '', ...others] = new Set(
        having('S').map((last) => (last.primary === address ? synced.get(last.node) : undefined) ?? last.primary),
      );
      // Replicas may refer to the primary by host name while sentinels use its IP address.
      if (others.length === 0 && isNumeric(address) && !isNumeric(followed)) aliases.equate(address, followed);
    }
    if (address !== '' && !seen.has(address) && seen.add(address)) {
      const [only, second] = having('M').map((last) => last.node);
      const isFree = only !== undefined && second === undefined && only !== node && !promoted.has(only);
      if (isFree && aliases.owner(address) === null && aliases.addressesOf(only.name).length === 0) {
        for (const alias of [address, aliases.name(address)]) aliases.suggest(alias, only);
        if (aliases.owner(address) !== null) aliases.assumed.add(address);
      }
    }
    if (entry.role === 'S') promoted.add(node);
    if (!node.isSentinel) latest.set(node, one);
  }
};
