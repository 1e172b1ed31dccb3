/**
 * Finds the differences between the servers' clocks from exchanges that both sides have logged.
 *
 * Invariant: clocks are assumed to agree unless the evidence for an offset is stronger.
 */
import { SENTINEL_EVENT } from '../../../../engine/index.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { type Aliases, type NodeLogEntry, nodeLogEntries } from './aliases.ts';
import type { LoggedNode } from './loggedNodes.ts';
import { ZONE_STEP_MS, nearestMultiple } from '../logTime.ts';
import { senderOf } from './sentinelEvent.ts';

/** One server's log record of an exchange with another server. */
interface ExchangeSide {
  readonly key: string;
  readonly side: 'sent' | 'received' | 'either';
  /**
   * How reliably `key` pairs this line with the other server's line. An `exact` key identifies both servers, and a
   * `likely` key identifies one. A `vague` key may also match an unrelated line. A `loose` key pairs lines that may be
   * logged seconds apart.
   */
  readonly fit: 'exact' | 'likely' | 'vague' | 'loose';
}

export interface Clock {
  /** How far this server's clock is ahead of the time on which most servers agree. */
  readonly aheadMs: number;
  /** A group number shared by servers whose clocks have been compared, directly or through others. */
  readonly group: number;
}

/** The smallest detectable clock offset. Smaller offsets are indistinguishable from latency. */
const CLOCK_ERROR_MS = 250;
const COARSE_ERROR_MS = 1250;
const LOOSE_ERROR_MS = 5000;
const BUS_MESSAGES: readonly string[] = ['voteGranted', 'toldFailed'];
const PAIRS_MAX = 400;
const SAMPLES_MAX = 200;
const WEIGHT = { exact: 3, likely: 2, vague: 1, loose: 2, rough: 0.5, agreeing: 1.5, needed: 2, certain: 5 } as const;

const exchangeSidesOf = (
  { node: { name: self }, entry, kind, address, primary }: NodeLogEntry,
  aliases: Aliases,
): readonly ExchangeSide[] => {
  const [first = '', second = ''] = entry.groups;
  const mark = (
    side: ExchangeSide['side'],
    what: string,
    ...names: readonly (string | null)[]
  ): readonly ExchangeSide[] => (names.includes(null) ? [] : [{ key: [what, ...names].join(' '), side, fit: 'exact' }]);
  const likely = (...parts: Parameters<typeof mark>): readonly ExchangeSide[] =>
    mark(...parts).map((side) => ({ ...side, fit: 'likely' }));
  const vague = (side: ExchangeSide['side'], key: string): ExchangeSide => ({ key, side, fit: 'vague' });
  const owner = (alias: string): string | null => aliases.owner(alias);
  switch (kind) {
    case SENTINEL_EVENT.voteForLeader:
      return likely('either', entry.message);
    case SENTINEL_EVENT.stateWaitPromotion:
      return likely('sent', 'promoted', owner(address));
    case 'promoted':
      return likely('received', 'promoted', self);
    case SENTINEL_EVENT.reconfSent:
    case SENTINEL_EVENT.convertToReplica:
      return mark('sent', 'order', self, owner(address));
    case 'following':
      return mark('received', 'order', owner(senderOf(second)), self);
    case 'replicaAsks':
      return owner(first) === null ? [vague('received', `sync ${self}`)] : mark('received', 'sync', self, owner(first));
    case 'resumeAsked':
    case 'syncAsked':
      return [
        ...mark('sent', 'sync', owner(primary), self),
        vague('sent', `sync ${owner(primary)}`),
        // At offset 1 the replication history is empty, so its ID is unique to this server.
        ...(second === '1' ? mark('sent', 'history', first) : []),
      ];
    case 'resumeRefused':
      return mark('received', 'history', /asked for '(\w+)'/.exec(first)?.[1] ?? null);
    case 'electionStarted':
      return [{ key: `election ${first}`, side: 'sent', fit: 'exact' }];
    case 'voteGranted':
      return [{ key: `election ${second}`, side: 'received', fit: 'exact' }];
    case 'failed':
      return mark('sent', `fail ${first}`, self);
    case 'toldFailed':
      return mark('received', `fail ${second}`, owner(first));
    case 'ready':
      return [{ key: `ready ${self}`, side: 'sent', fit: 'loose' }];
    case SENTINEL_EVENT.reboot:
      return [{ key: `ready ${owner(address)}`, side: 'received', fit: 'loose' }];
    case SENTINEL_EVENT.sdown:
    case SENTINEL_EVENT.switchPrimary:
      return [{ key: entry.message, side: 'either', fit: 'loose' }];
    default:
      return [];
  }
};

/** One measurement of how far the clock of `right` is ahead of the clock of `left`. */
interface Sample {
  readonly left: LoggedNode;
  readonly right: LoggedNode;
  readonly aheadMs: number;
  readonly weight: number;
  readonly errorMs: number;
  /**
   * Whether the two logs overlap enough that, if their clocks agreed, both sides of the exchange would appear at the
   * same time.
   */
  readonly isCovered: boolean;
}

const covers = ({ entries }: LoggedNode, ms: number): boolean =>
  (entries[0]?.ms ?? 0) <= ms && ms <= (entries.at(-1)?.lastMs ?? 0);

const samplesOf = (marks: readonly (ExchangeSide & NodeLogEntry)[]): readonly Sample[] => {
  const [sent, received] = [
    marks.filter(({ side }) => side !== 'received'),
    marks.filter(({ side }) => side !== 'sent'),
  ];
  if (sent.length * received.length > PAIRS_MAX) return [];
  const isSingle = ({ node, side, entry }: ExchangeSide & NodeLogEntry): boolean =>
    entry.count === 1 && marks.filter((mark) => mark.node === node && mark.side === side).length === 1;
  return sent.flatMap((one) =>
    received.flatMap((other): readonly Sample[] => {
      const [left, right] = one.node.name < other.node.name ? [one, other] : [other, one];
      const [differenceMs, isLoose] = [right.atMs - left.atMs, one.fit === 'loose'];
      const aheadMs = isLoose ? nearestMultiple(differenceMs, ZONE_STEP_MS) : differenceMs;
      const isUnique = isSingle(one) && isSingle(other);
      // Two lines that may be logged seconds apart can show only a time zone difference, or that the clocks roughly
      // agree.
      const isUseless =
        isLoose &&
        ((!isUnique && aheadMs !== 0) ||
          Math.abs(differenceMs - aheadMs) > (aheadMs === 0 ? COARSE_ERROR_MS : LOOSE_ERROR_MS));
      if (one.node === other.node || isUseless) return [];
      // A paused cluster node logs received messages only when it resumes, so a delay need not be a clock offset.
      const lateMs = other.atMs - one.atMs;
      const mayHaveWaited =
        BUS_MESSAGES.includes(other.entry.name) &&
        lateMs > 0 &&
        Math.abs(lateMs - nearestMultiple(lateMs, ZONE_STEP_MS)) > CLOCK_ERROR_MS;
      return [
        {
          left: left.node,
          right: right.node,
          aheadMs,
          weight: isLoose && aheadMs === 0 ? WEIGHT.rough : isUnique && !mayHaveWaited ? WEIGHT[one.fit] : WEIGHT.vague,
          errorMs: one.entry.isCoarse || other.entry.isCoarse ? COARSE_ERROR_MS : CLOCK_ERROR_MS,
          isCovered: covers(left.node, right.atMs) || covers(right.node, left.atMs) || Math.abs(aheadMs) < 60_000,
        },
      ];
    }),
  );
};

/**
 * Returns the best-supported clock offset between two servers, with its total weight, or null if the evidence is weak
 * or tied.
 */
const bestOf = (all: readonly Sample[]): Sample | null => {
  const samples = all.slice(0, SAMPLES_MAX);
  // A retried request can be paired with the wrong line of the other log. So accept a clock offset only if it comes
  // from a message that occurs once, or if it equals a time zone difference.
  const isSound = ({ aheadMs, errorMs, weight }: Sample): boolean =>
    weight > WEIGHT.vague || Math.abs(aheadMs - nearestMultiple(aheadMs, ZONE_STEP_MS)) <= errorMs;
  const scored = samples.filter(isSound).map((sample): Sample => {
    const zoneMs = nearestMultiple(sample.aheadMs, ZONE_STEP_MS);
    const aheadMs = Math.abs(sample.aheadMs - zoneMs) <= sample.errorMs ? zoneMs : sample.aheadMs;
    const near = samples.filter((other) => Math.abs(other.aheadMs - sample.aheadMs) <= sample.errorMs);
    const weight = near.reduce<number>((sum, other) => sum + other.weight, aheadMs === 0 ? WEIGHT.agreeing : 0);
    return { ...sample, aheadMs, weight, isCovered: sample.isCovered || aheadMs === zoneMs };
  });
  const [best, ...others] = scored.sort((left, right) => right.weight - left.weight);
  if (best === undefined || best.weight < (best.isCovered ? WEIGHT.needed : WEIGHT.certain)) return null;
  const isTied = others.some(
    ({ weight, aheadMs }) => weight === best.weight && Math.abs(aheadMs - best.aheadMs) > best.errorMs,
  );
  return isTied ? null : best;
};

export const clocksOf = (nodes: readonly LoggedNode[], aliases: Aliases): ReadonlyMap<LoggedNode, Clock> => {
  const marks = nodeLogEntries(nodes).flatMap((entry) =>
    exchangeSidesOf(entry, aliases).map((mark) => ({ ...entry, ...mark })),
  );
  const samples = groupBy(marks, ({ key }) => key).flatMap(samplesOf);
  const links = groupBy(samples, ({ left, right }) => `${left.name}\n${right.name}`).flatMap(
    (same) => bestOf(same) ?? [],
  );
  const clocks = new Map<LoggedNode, Clock>(nodes.map((node, group) => [node, { aheadMs: 0, group }]));
  const clockOf = (node: LoggedNode): Clock => clocks.get(node) as Clock;
  for (const { left, right, aheadMs } of links.sort((one, other) => other.weight - one.weight)) {
    const [kept, moved] = [clockOf(left), clockOf(right)];
    if (kept.group === moved.group) continue;
    for (const [node, clock] of clocks)
      if (clock.group === moved.group)
        clocks.set(node, { group: kept.group, aheadMs: clock.aheadMs - moved.aheadMs + kept.aheadMs + aheadMs });
  }
  for (const same of groupBy(nodes, (node) => clockOf(node).group)) {
    const offsets = same.map((node) => clockOf(node).aheadMs);
    const agreeing = (ms: number): number => offsets.filter((other) => Math.abs(other - ms) <= CLOCK_ERROR_MS).length;
    const usualMs = offsets.reduce((best, ms) => (agreeing(ms) > agreeing(best) ? ms : best));
    for (const node of same) {
      const aheadMs = clockOf(node).aheadMs - usualMs;
      clocks.set(node, { ...clockOf(node), aheadMs: Math.abs(aheadMs) <= CLOCK_ERROR_MS ? 0 : aheadMs });
    }
  }
  return clocks;
};
