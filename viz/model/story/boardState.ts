/**
 * How things stand at one time, as people draw them on a whiteboard: who is what, who follows whom, whom the sentinels
 * look at, what clients were told last. A pure function of what the page was told of the run.
 */
import type { ClusterStatus, ReplicationStatus } from '../../../engine/server/observe/status.ts';
import type { LessonDiagram } from '../../../scenarios/catalog/lessons/lesson.ts';
import type { Flight } from './flights.ts';
import type { Belief } from '../beliefs.ts';
import type { FaultSpan } from '../faults.ts';
import { type Lane, type LaneState, isDeployed } from '../lanes.ts';
import { type Card, Cards, type FollowedWrite, type StoredFile } from '../mechanism/cards.ts';
import type { PodState } from '../mechanism/conditions.ts';
import { valueAt } from '../mechanism/gauges.ts';
import { type Holding, holdingsAt } from '../mechanism/holdings.ts';
import type { Suspicion } from '../mechanism/suspicions.ts';
import { type Fate } from '../operations.ts';
import { firstNot } from '../sorted.ts';
import type { TimerSpan } from '../timers.ts';
import type { RunView } from '../runStore.ts';
import { toldAt } from './told.ts';
import { BETWEEN_SERVERS } from '../../../sim/proxy/proxyConfig.ts';
import { type OwnedRange, ownersAt, rangesText } from './ownedSlots.ts';
import { type FileKind, replicationAt, seriesAt } from '../mechanism/statuses.ts';
import { isSummarised } from '../mechanism/contents.ts';

/** What a whiteboard is drawn from: of a run, or of one that was recorded. */
export type BoardSource = Pick<
  RunView,
  'lanes' | 'beliefs' | 'faults' | 'timers' | 'names' | 'nodes' | 'endAt' | 'board'
> & {
  /** The run is still going, so nothing is known of what follows. */
  readonly isLive?: true;
  /** A partition is drawn as a cut link, since the client reaches both sides. */
  readonly hasNoSides?: true;
  /** Of a lesson that shows only some things. */
  readonly diagram?: LessonDiagram;
};

export interface BoardServer {
  readonly name: string;
  readonly kind: 'data' | 'sentinel' | 'proxy';
  readonly state: LaneState;
  /** Whom it holds to be the primary; null: nobody, or it is dead. */
  readonly holds: string | null;
  /** Of a proxy: the servers to which it sends new connections. */
  readonly routes?: readonly string[];
  /** Of a cluster's node: the slots that it claims. Of a dead one: those that no other has taken over. */
  readonly slots: string;
  /** Kinds of faults that stand on it. */
  readonly troubles: readonly string[];
  /** A timeout that runs at it: how much of it is left, 1 to 0. */
  readonly timeLeft: number | null;
  /** Of a data node: the writes that it has. */
  readonly holding?: Holding;
  /** Of a data node whose data can be observed: its keys and values. */
  readonly card?: Card;
  readonly replication?: ReplicationStatus | undefined;
  readonly files?: Readonly<Record<FileKind, StoredFile | null>>;
  /** With names in place of IDs. */
  readonly cluster?: ClusterStatus;
  /** Of a running sentinel: the others that it knows. */
  readonly peers?: readonly string[];
  /** Of a running sentinel: its primary does not reply. */
  readonly isWaiting?: boolean;
  /** Of a running sentinel, or a candidate in a cluster; its `suspect` is the name of a node. */
  readonly suspicion?: Suspicion;
  /** Why a running process does not reply. */
  readonly condition?: 'loading' | 'blocked';
  readonly pod?: PodState;
  /** Its `replica-priority`, unless that is the default. */
  readonly priority?: number;
}

export interface BoardClient {
  readonly name: string;
  /** Whom it talks to; null: it does not know. */
  readonly server: string | null;
  readonly told: Fate | null;
  /** The first word of its last reply, if that is an error, such as `MOVED`. */
  readonly error?: string;
  /** The key of the lock that it believes it holds; empty if it holds none. Null: it asks for no locks. */
  readonly lock: string | null;
  /** An instance of an application: its process may be dead, or played from a tape that has an end. */
  readonly app: 'lives' | 'dead' | 'silent' | null;
}

export interface BoardState {
  readonly servers: readonly BoardServer[];
  readonly clients: readonly BoardClient[];
  /** Partitions that stand. */
  readonly cuts: readonly FaultSpan[];
  /** Of a cluster. */
  readonly slots: readonly OwnedRange[];
}

export const PRIORITY_DEFAULT = 100;

interface Spanned {
  readonly from: number;
  readonly to: number;
}

const at = <Span extends Spanned>(spans: readonly Span[], time: number): Span | null => {
  const span =
    spans[
      Math.min(
        spans.length - 1,
        firstNot(spans, ({ to }) => to <= time),
      )
    ];
  return span !== undefined && span.from <= time ? span : null;
};

export class Board {
  private readonly source: BoardSource;
  private readonly names: ReadonlyMap<string, string>;
  private readonly beliefs: ReadonlyMap<string, Belief>;
  private readonly cards: ReadonlyMap<string, Cards>;
  /** The server of each client that asks no other; null if it asks several. */
  private readonly asked: Map<string, string | null> = new Map();
  /** The requests and replies of each client. */
  private readonly exchanges: Map<string, Flight[]> = new Map();

  /** `followed`: the write to follow among many. */
  constructor(source: BoardSource, followed: FollowedWrite | null = null) {
    const { contents, locks, writes: tree } = source.board;
    const lockKeys = new Set(locks.map(({ key }) => key));
    const isSummary = isSummarised(contents);
    this.source = source;
    this.cards = new Map(contents.map((own) => [own.node, new Cards({ ...own, tree, lockKeys, followed, isSummary })]));
    this.names = new Map(source.names);
    this.beliefs = new Map(source.beliefs.map((belief) => [belief.believer, belief]));
    for (const { kind, from, to } of source.board.flights)
      if (kind === 'ask') this.asked.set(from, this.asked.has(from) && this.asked.get(from) !== to ? null : to);
    for (const { kind, to } of source.board.flights) if (kind === 'reply') this.exchanges.set(to, []);
    for (const flight of source.board.flights)
      (this.exchanges.get(flight.from) ?? this.exchanges.get(flight.to))?.push(flight);
  }

  /** `isCovered`: what is lost only later is not told yet. */
  stateAt(time: number, isCovered = false): BoardState {
    const { lanes, faults } = this.source;
    const standing = faults.filter(({ from, to, isAction }) => !isAction && from <= time && time < to);
    const servers = lanes.filter(isDeployed).map((lane) => this.server(lane, time, standing, isCovered));
    const holders = servers
      .filter(({ kind }) => kind === 'data')
      .map((server) => ({ ...server, since: at(this.beliefs.get(server.name)?.spans ?? [], time)?.from ?? 0 }));
    const { writes, slots: claims } = this.source.board;
    const holdings = holdingsAt(
      writes,
      holders,
      time,
      claims.map(({ node }) => node),
    );
    const slots = ownersAt(claims, time);
    const isSilent = (name: string | null): boolean =>
      servers.some((one) => one.name === name && (one.state === 'dead' || one.state === 'paused'));
    return {
      servers: servers.map((server) => {
        const { name, kind, state, holds, timeLeft } = server;
        const holding = holdings.get(name);
        return {
          ...server,
          ...(holding !== undefined && { holding }),
          ...(state === 'dead' && { slots: rangesText(slots.filter(({ owner }) => owner === name)) }),
          ...(kind === 'sentinel' && { isWaiting: timeLeft !== null || isSilent(holds) }),
        };
      }),
      slots,
      clients: lanes.filter(({ kind }) => kind === 'client').map((lane) => this.client(lane, time, isCovered)),
      cuts: standing.filter(({ groups }) => groups.length > 1),
    };
  }

  private holds(name: string, time: number): string | null {
    const primary = at(this.beliefs.get(name)?.spans ?? [], time)?.primary ?? null;
    return primary === null ? null : (this.names.get(primary) ?? null);
  }

  private server(
    { name, kind, machine, spans }: Lane,
    time: number,
    standing: readonly FaultSpan[],
    isCovered: boolean,
  ): BoardServer {
    const state = at(spans, time)?.state ?? 'dead';
    const card = this.cards.get(name)?.cardAt(time, state === 'dead', isCovered) ?? null;
    const timer = this.source.timers.find(
      (one) =>
        one.node === name &&
        one.kind !== 'failover-timeout' &&
        one.isMinor !== true &&
        this.beginOf(one) <= time &&
        time < one.to,
    );
    const holds = state === 'dead' ? null : this.holds(name, time);
    const changes = this.source.board.slots.find(({ node }) => node === name)?.changes ?? [];
    const troubles = [
      ...new Set(
        standing
          .filter(({ groups, names }) => groups.length === 0 && (names.includes(name) || names.includes(machine)))
          .map((fault) => fault.kind),
      ),
    ];
    return {
      name,
      kind: kind === 'sentinel' || kind === 'proxy' ? kind : 'data',
      state,
      holds,
      ...(card === null ? {} : { card }),
      ...(kind === 'proxy' ? { routes: holds?.split(BETWEEN_SERVERS) ?? [] } : {}),
      slots: rangesText(valueAt(changes, time)?.ranges ?? []),
      troubles,
      timeLeft: timer === undefined ? null : (timer.to - time) / (timer.to - this.beginOf(timer)),
      ...this.conditionsOf(name, state, holds, time),
      ...this.statusOf(name, time, troubles.includes('power')),
    };
  }

  private statusOf(name: string, time: number, isOff: boolean): Partial<BoardServer> {
    const cards = this.cards.get(name);
    const statuses = this.source.board.contents.find(({ node }) => node === name)?.statuses;
    if (cards === undefined || statuses === undefined) return {};
    const cluster = seriesAt(statuses.cluster, time);
    return {
      replication: replicationAt(statuses, time),
      files: { rdb: cards.fileAt('rdb', time, isOff), aof: cards.fileAt('aof', time, isOff) },
      ...(cluster !== null && {
        cluster: { ...cluster, suspected: this.named(cluster.suspected), failed: this.named(cluster.failed) },
      }),
    };
  }

  private named(places: readonly string[]): readonly string[] {
    return places.map((place) => this.names.get(place) ?? place).sort();
  }

  private conditionsOf(name: string, state: LaneState, holds: string | null, time: number): Partial<BoardServer> {
    const { conditions, suspicions } = this.source.board;
    const own = conditions.find(({ node }) => node === name);
    const [pod, priority] = [valueAt(own?.pod, time), valueAt(own?.priority, time)];
    const isLoading = valueAt(own?.loading, time) === true;
    const isBusy = state !== 'dead' && state !== 'paused' && (isLoading || valueAt(own?.blocked, time) === true);
    const suspicion = valueAt(suspicions.find(({ node }) => node === name)?.changes, time);
    const suspect = suspicion?.suspect ?? null;
    return {
      ...(pod === undefined ? {} : { pod }),
      ...(priority === undefined || priority === PRIORITY_DEFAULT ? {} : { priority }),
      ...(isBusy ? { condition: isLoading ? 'loading' : 'blocked' } : {}),
      ...(suspicion === undefined || holds === null
        ? {}
        : {
            suspicion: { ...suspicion, suspect: this.names.get(suspect ?? '') ?? suspect },
            peers: this.named(suspicion.peers ?? []),
          }),
    };
  }

  /** A timeout begins with the last answer; as long as nothing has struck nobody waits for the next one. */
  private beginOf({ from, to }: TimerSpan): number {
    return this.source.faults.reduce(
      (begin, fault) => (!fault.isAction && fault.from > begin && fault.from < to ? fault.from : begin),
      from,
    );
  }

  private client({ name, spans }: Lane, time: number, isCovered: boolean): BoardClient {
    const told = this.source.board.told.find(({ client }) => client === name);
    const { fate, error } = toldAt(told, this.exchanges.get(name) ?? [], this.source, time);
    const holds = this.source.board.locks.filter(({ client }) => client === name);
    const app = this.source.board.apps.find((one) => one.name === name);
    return {
      name,
      server: this.beliefs.has(name) ? this.holds(name, time) : (this.asked.get(name) ?? null),
      lock: holds.length === 0 ? null : (holds.find(({ from, to }) => from <= time && time < to)?.key ?? ''),
      told: isCovered && fate === 'lost' ? 'acknowledged' : fate,
      ...(error !== undefined && { error }),
      app:
        app === undefined
          ? null
          : at(spans, time)?.state === 'dead'
            ? 'dead'
            : app.silentFrom !== null && time >= app.silentFrom
              ? 'silent'
              : 'lives',
    };
  }
}
