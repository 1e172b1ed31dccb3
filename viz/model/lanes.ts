/**
 * Builds the lanes of the timeline: the state of each process and client over time, grouped by zone and machine.
 *
 * State transitions:
 *   dead --start--> starting --role--> primary | waiting --transfer--> syncing --connected--> replica
 *   replica --link to primary lost--> waiting
 *   dead --start--> sentinel --leader of an epoch--> leader --failover over--> sentinel
 *   dead --start--> proxy
 *   any --pause--> paused --unpause--> previous state;   any --kill, exit, power--> dead
 *   client: idle --first reply--> served <--replies--> outage
 *
 * Invariant: a lane's spans cover the whole run without gaps, and adjacent spans have different states.
 */
import { type DomainEvent, isAbort } from '../../sim/world/events/domainEvent.ts';
import type { ExpandedScenario } from '../../sim/model/scenario.ts';
import { KIND } from '../../sim/base/time/kinds.ts';
import { domainEventsOf } from './mechanism/domainEvents.ts';
import type { Recording } from './recording.ts';
import { allProcesses } from '../../sim/model/topology/proxies.ts';

export type LaneState =
  | 'dead'
  | 'starting'
  | 'primary'
  | 'replica'
  | 'waiting'
  | 'syncing'
  | 'candidate'
  | 'paused'
  | 'sentinel'
  | 'leader'
  | 'tilt'
  | 'proxy'
  | 'idle'
  | 'served'
  | 'outage';

export type LaneKind = 'data' | 'sentinel' | 'proxy' | 'client' | 'probe' | 'other';

export interface LaneSpan {
  readonly state: LaneState;
  /** The start of the span, in simulated microseconds. */
  readonly from: number;
  readonly to: number;
  /** The row of the trace record that began the span, or `NONE` for the first span. */
  readonly row: number;
}

export interface Lane {
  readonly name: string;
  readonly kind: LaneKind;
  readonly machine: string;
  readonly zone: string;
  readonly spans: readonly LaneSpan[];
}

/** Returns whether the lane is a process of the deployment: a data node, a sentinel or a proxy. */
export const isDeployed = ({ kind }: Pick<Lane, 'kind'>): boolean => ['data', 'sentinel', 'proxy'].includes(kind);

const STATE_BY_LINK_EVENT: Partial<Record<DomainEvent['kind'], LaneState>> = {
  linked: 'replica',
  syncBegan: 'syncing',
  syncFailed: 'waiting',
  linkLost: 'waiting',
  connecting: 'waiting',
};

const STATE_BY_SENTINEL_EVENT: Partial<Record<DomainEvent['kind'], LaneState>> = {
  elected: 'leader',
  tilt: 'tilt',
  tiltEnded: 'sentinel',
  failoverEnded: 'sentinel',
  switched: 'sentinel',
};

class OpenLane {
  readonly name: string;
  readonly kind: LaneKind;
  readonly machine: string;
  readonly zone: string;
  readonly spans: LaneSpan[] = [];
  /** The state to which a paused process returns when it resumes. */
  private awake: LaneState;
  private state: LaneState;
  private since = 0;
  private sinceRow = -1;

  constructor(name: string, kind: LaneKind, machine: string, zone: string) {
    this.name = name;
    this.kind = kind;
    this.machine = machine;
    this.zone = zone;
    this.state = isDeployed({ kind }) ? 'dead' : 'idle';
    this.awake = this.state;
  }

  get now(): LaneState {
    return this.state;
  }

  change(state: LaneState, at: number, row: number): void {
    if (state !== 'paused') this.awake = state;
    if (this.state === state) return;
    this.end(at);
    this.state = state;
    this.sinceRow = row;
  }

  wake(at: number, row: number): void {
    if (this.state === 'paused') this.change(this.awake, at, row);
  }

  end(at: number): void {
    if (at > this.since) this.spans.push({ state: this.state, from: this.since, to: at, row: this.sinceRow });
    this.since = at;
  }
}

/** The lanes in the order in which they are drawn: by zone, machine and name; clients first. */
export const buildLanes = (recording: Recording, scenario: ExpandedScenario): readonly Lane[] => {
  const { topology, workload } = scenario;
  const zoneOf = new Map(topology.machines.map(({ name, zone }) => [name, zone]));
  const open = [
    ...[...workload.clients, ...(workload.apps ?? []), ...(workload.outside ?? [])].map(
      ({ name, zone }) => new OpenLane(name, 'client', name, zone),
    ),
    ...workload.probes.map(({ name, zone }) => new OpenLane(name, 'probe', name, zone)),
    ...allProcesses(topology).map(
      ({ name, machine, kind }) =>
        new OpenLane(name, kind === 'redis' ? 'data' : kind, machine, zoneOf.get(machine) ?? ''),
    ),
  ];
  const byNode = new Map<string, OpenLane[]>();
  for (const lane of open) {
    for (const key of [lane.name, `machine/${lane.machine}`]) byNode.set(key, [...(byNode.get(key) ?? []), lane]);
  }
  const lanesOf = recording.nodes.map((name) => byNode.get(name) ?? []);
  const { rows } = recording;
  const count = recording.firstAt(recording.endAt + 1);
  const events = domainEventsOf(recording);
  let next = 0;
  for (let row = 0; row < count; row++) {
    const lanes = lanesOf[rows.node[row] as number] as OpenLane[];
    for (const lane of lanes) apply(lane, recording, row);
    for (let event = events[next]; event?.event === row + 1; event = events[++next])
      for (const lane of lanes) applyEvent(lane, event, rows.at[row] as number, row);
  }
  for (const lane of open) lane.end(recording.endAt);
  return open
    .map(({ name, kind, machine, zone, spans }) => ({ name, kind, machine, zone, spans }))
    .sort(inDrawingOrder);
};

const apply = (lane: OpenLane, recording: Recording, row: number): void => {
  const at = recording.rows.at[row] as number;
  switch (recording.rows.kind[row]) {
    case KIND.start: {
      lane.change(
        lane.kind === 'sentinel' || lane.kind === 'proxy' ? lane.kind : lane.kind === 'data' ? 'starting' : 'idle',
        at,
        row,
      );
      break;
    }
    case KIND.kill:
    case KIND.exit:
    case KIND.power: {
      lane.change('dead', at, row);
      break;
    }
    case KIND.pause: {
      lane.change('paused', at, row);
      break;
    }
    case KIND.unpause: {
      lane.wake(at, row);
      break;
    }
    case KIND.complete: {
      if (lane.kind === 'client')
        lane.change(recording.detail(row)?.['outcome'] === 'ok' ? 'served' : 'outage', at, row);
      break;
    }
    default:
  }
};

const applyEvent = (lane: OpenLane, event: DomainEvent, at: number, row: number): void => {
  const state =
    lane.kind === 'data' ? ofDataNode(lane.now, event) : lane.kind === 'sentinel' ? ofSentinel(event) : undefined;
  if (state !== undefined) lane.change(state, at, row);
};

const ofDataNode = (now: LaneState, event: DomainEvent): LaneState | undefined => {
  if (event.kind === 'role') return event.isPrimary ? 'primary' : 'waiting';
  if (event.kind === 'candidate') return 'candidate';
  return now === 'primary' || now === 'dead' ? undefined : STATE_BY_LINK_EVENT[event.kind];
};

const ofSentinel = (event: DomainEvent): LaneState | undefined =>
  isAbort(event) ? 'sentinel' : STATE_BY_SENTINEL_EVENT[event.kind];

/** Orders lanes with clients first, then by zone. Digits compare numerically, so `node-10` follows `node-9`. */
const inDrawingOrder = (left: Lane, right: Lane): number =>
  rank(left) - rank(right) ||
  byText(left.zone, right.zone) ||
  byText(left.machine, right.machine) ||
  byText(left.name, right.name);

const rank = ({ kind }: Lane): number => (kind === 'client' ? 0 : kind === 'probe' ? 1 : 2);

/** Compares names, with their digits as numbers. */
export const byText = (left: string, right: string): number => {
  const [a, b] = [padded(left), padded(right)];
  return a < b ? -1 : a > b ? 1 : 0;
};

const padded = (text: string): string => text.replace(/\d+/g, (digits) => digits.padStart(8, '0'));
