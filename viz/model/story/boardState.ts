/**
 * Computes the state of the web UI's diagram (the board) at a given time: each node's role and primary, each sentinel's
 * view, and each client's last reply. It is a pure function of the run data that the web UI has.
 */
import type { ClusterStatus, ReplicationStatus } from '../../../engine/server/observe/status.ts';
import type { LessonDiagram } from '../../../scenarios/catalog/lessons/lesson.ts';
import type { Flight } from './flights.ts';
import type { PrimaryView } from '../primaryViews.ts';
import type { FaultSpan } from '../faults.ts';
import { type Lane, type LaneState, isDeployed } from '../lanes.ts';
import { type Card, Cards, type FollowedWrite, type StoredFile } from '../mechanism/cards.ts';
import type { PodState } from '../mechanism/conditions.ts';
import { valueAt } from '../mechanism/gauges.ts';
import { type NodeWrites, nodeWritesAt } from '../mechanism/nodeWrites.ts';
import type { Suspicion } from '../mechanism/suspicions.ts';
import { type OperationResult } from '../operations.ts';
import { firstNot } from '../sorted.ts';
import type { TimerSpan } from '../timers.ts';
import type { RunView } from '../runStore.ts';
import { clientOutcomeAt } from './clientOutcomes.ts';
import { BETWEEN_SERVERS } from '../../../sim/model/proxy/proxyConfig.ts';
import { type OwnedRange, ownersAt, rangesText } from './ownedSlots.ts';
import { type FileKind, replicationAt, seriesAt } from '../mechanism/statuses.ts';
import { isSummarised } from '../mechanism/contents.ts';

/** The data from which the diagram is drawn, taken from a computed run or from a recording. */
export type BoardSource = Pick<
  RunView,
  'lanes' | 'beliefs' | 'faults' | 'timers' | 'names' | 'nodes' | 'endAt' | 'board'
> & {
  /** Set if the run is still in progress, so that later events are unknown. */
  readonly isLive?: true;
  /** Set if the client reaches both sides of a partition, which is then drawn as a cut link and not as two sides. */
  readonly hasNoSides?: true;
  /** A lesson's choice of which details the diagram shows. */
  readonly diagram?: LessonDiagram;
};

export interface BoardServer {
  readonly name: string;
  readonly kind: 'data' | 'sentinel' | 'proxy';
  readonly state: LaneState;
  /** The node that this server sees as the primary, or null if it sees none or is dead. */
  readonly holds: string | null;
  /** For a proxy, the servers to which it routes new connections. */
  readonly routes?: readonly string[];
  /** The slots that a cluster node claims. For a dead node, its slots that no other node has taken over. */
  readonly slots: string;
  /** The kinds of the faults that currently affect this server. */
  readonly troubles: readonly string[];
  /** The remaining fraction of a timeout that is running on this server, from 1 to 0, or null if there is none. */
  readonly timeLeft: number | null;
  /** For a data node, the writes that it has. */
  readonly holding?: NodeWrites;
  /** For a data node whose data can be observed, its keys and values. */
  readonly card?: Card;
  readonly replication?: ReplicationStatus | undefined;
  readonly files?: Readonly<Record<FileKind, StoredFile | null>>;
  /** The node's view of its cluster, with node names instead of IDs. */
  readonly cluster?: ClusterStatus;
  /** For a running sentinel, the other sentinels that it knows. */
  readonly peers?: readonly string[];
  /** For a running sentinel, whether its primary is not replying. */
  readonly isWaiting?: boolean;
  /** The failover state of a running sentinel or a cluster candidate. Here `suspect` is a node name. */
  readonly suspicion?: Suspicion;
  /** Why a running process does not reply. */
  readonly condition?: 'loading' | 'blocked';
  readonly pod?: PodState;
  /** The server's `replica-priority`, unless it is the default. */
  readonly priority?: number;
}

export interface BoardClient {
  readonly name: string;
  /** The server that the client uses, or null if that is unknown. */
  readonly server: string | null;
  readonly told: OperationResult | null;
  /** The error code of the client's last reply, such as `MOVED`, if that reply is an error. */
  readonly error?: string;
  /** The key of the lock that the client believes it holds: empty if it holds none, null if it does not use locks. */
  readonly lock: string | null;
  /** The state of an application instance, or null for other clients. `silent` means that its recording has ended. */
  readonly app: 'lives' | 'dead' | 'silent' | null;
}

export interface BoardState {
  readonly servers: readonly BoardServer[];
  readonly clients: readonly BoardClient[];
  /** The active partitions. */
  readonly cuts: readonly FaultSpan[];
  /** The owner of each slot range, if the deployment is a cluster. */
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
  private readonly beliefs: ReadonlyMap<string, PrimaryView>;
  private readonly cards: ReadonlyMap<string, Cards>;
  /** The only server that each client queries, or null if it queries several. */
  private readonly onlyServerOf: Map<string, string | null> = new Map();
  /** The requests and replies of each client. */
  private readonly exchanges: Map<string, Flight[]> = new Map();

  /** `followed` is the lost write to highlight on the cards. */
  constructor(source: BoardSource, followed: FollowedWrite | null = null) {
    const { contents, locks, writes: tree } = source.board;
    const lockKeys = new Set(locks.map(({ key }) => key));
    const isSummary = isSummarised(contents);
    this.source = source;
    this.cards = new Map(contents.map((own) => [own.node, new Cards({ ...own, tree, lockKeys, followed, isSummary })]));
    this.names = new Map(source.names);
    this.beliefs = new Map(source.beliefs.map((belief) => [belief.believer, belief]));
    for (const { kind, from, to } of source.board.flights)
      if (kind === 'ask')
        this.onlyServerOf.set(from, this.onlyServerOf.has(from) && this.onlyServerOf.get(from) !== to ? null : to);
    for (const { kind, to } of source.board.flights) if (kind === 'reply') this.exchanges.set(to, []);
    for (const flight of source.board.flights)
      (this.exchanges.get(flight.from) ?? this.exchanges.get(flight.to))?.push(flight);
  }

  /**
   * Returns the diagram's state at a given time. `isCovered` means that a lesson is hiding the future, so writes that
   * are lost later still appear as acknowledged.
   */
  stateAt(time: number, isCovered = false): BoardState {
    const { lanes, faults } = this.source;
    const activeFaults = faults.filter(({ from, to, isAction }) => !isAction && from <= time && time < to);
    const servers = lanes.filter(isDeployed).map((lane) => this.server(lane, time, activeFaults, isCovered));
    const holders = servers
      .filter(({ kind }) => kind === 'data')
      .map((server) => ({ ...server, since: at(this.beliefs.get(server.name)?.spans ?? [], time)?.from ?? 0 }));
    const { writes, slots: claims } = this.source.board;
    const holdings = nodeWritesAt(
      writes,
      holders,
      time,
      claims.map(({ node }) => node),
    );
    const slots = ownersAt(claims, time);
    const isSilent = (name: string | null): boolean =>
      servers.some((server) => server.name === name && (server.state === 'dead' || server.state === 'paused'));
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
      cuts: activeFaults.filter(({ groups }) => groups.length > 1),
    };
  }

  private primaryOf(name: string, time: number): string | null {
    const primary = at(this.beliefs.get(name)?.spans ?? [], time)?.primary ?? null;
    return primary === null ? null : (this.names.get(primary) ?? null);
  }

  private server(
    { name, kind, machine, spans }: Lane,
    time: number,
    activeFaults: readonly FaultSpan[],
    isCovered: boolean,
  ): BoardServer {
    const state = at(spans, time)?.state ?? 'dead';
    const card = this.cards.get(name)?.cardAt(time, state === 'dead', isCovered) ?? null;
    const timer = this.source.timers.find(
      (span) =>
        span.node === name &&
        span.kind !== 'failover-timeout' &&
        span.isMinor !== true &&
        this.beginOf(span) <= time &&
        time < span.to,
    );
    const holds = state === 'dead' ? null : this.primaryOf(name, time);
    const changes = this.source.board.slots.find(({ node }) => node === name)?.changes ?? [];
    const troubles = [
      ...new Set(
        activeFaults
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

  /**
   * Returns when to start drawing a countdown such as `down-after-milliseconds`. The real timeout starts at the last
   * reply. If faults were injected while the timeout was running, the drawn countdown starts at the latest of them.
   */
  private beginOf({ from, to }: TimerSpan): number {
    return this.source.faults.reduce(
      (begin, fault) => (!fault.isAction && fault.from > begin && fault.from < to ? fault.from : begin),
      from,
    );
  }

  private client({ name, spans }: Lane, time: number, isCovered: boolean): BoardClient {
    const told = this.source.board.told.find(({ client }) => client === name);
    const { fate, error } = clientOutcomeAt(told, this.exchanges.get(name) ?? [], this.source, time);
    const holds = this.source.board.locks.filter(({ client }) => client === name);
    const app = this.source.board.apps.find((candidate) => candidate.name === name);
    return {
      name,
      server: this.beliefs.has(name) ? this.primaryOf(name, time) : (this.onlyServerOf.get(name) ?? null),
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
