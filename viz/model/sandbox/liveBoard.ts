/** Builds the data for the web UI's diagram of servers and clients (the board), for a run that is still in progress. */
import type { InteractiveRun } from '../../../sim/run/live/interactiveRun.ts';
import type { World } from '../../../sim/run/world.ts';
import { KIND } from '../../../sim/base/time/kinds.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { TraceRecord } from '../../../sim/base/time/traceEvent.ts';
import { allProcesses } from '../../../sim/model/topology/proxies.ts';
import type { PrimaryView } from '../primaryViews.ts';
import { buildFaults } from '../faults.ts';
import { type LaneKind, buildLanes } from '../lanes.ts';
import { buildClusterElections } from '../mechanism/clusterElections.ts';
import { buildConditions } from '../mechanism/conditions.ts';
import { VOTE_TEXT, buildSuspicions } from '../mechanism/suspicions.ts';
import { buildWriteTree } from '../mechanism/writeTree.ts';
import { OPERATION_RESULTS } from '../operations.ts';
import { namesOf } from '../processNames.ts';
import { Recording, payloadKept } from '../recording.ts';
import { slotsOf } from '../story/boardFacts.ts';
import type { BoardSource } from '../story/boardState.ts';
import { type Message, buildFlights, flightKindOf } from '../story/flights.ts';
import { type ClientOutcomes, OUTCOME_COLUMNS, appOutcomes, columnAt } from '../story/clientOutcomes.ts';
import { primaryViewsOf } from '../runStore.ts';
import type { Exchange } from './consoles.ts';

const DRAWN: ReadonlySet<string> = new Set([
  'start',
  'kill',
  'exit',
  'power',
  'pause',
  'unpause',
  'fault',
  'action',
  'note',
]);

/** Matches a sentinel's vote reply: a down flag, then a candidate's ID. The live recording decodes no other message. */
const VOTE_REPLY = /\*3\r\n:[01]\r\n\$40\r\n/;

/**
 * A recording that keeps only the trace records that the diagram draws. This saves time, since the diagram is rebuilt
 * several times a second and most records are timers and pings. Rows are renumbered, so causes cannot be traced.
 */
export class BoardRecording extends Recording {
  /** States that have not ended are drawn until this time. */
  horizon = 0;
  private readonly kinds: ReadonlyMap<string, LaneKind>;

  constructor({ topology, workload }: ResolvedScenario) {
    super();
    this.kinds = new Map<string, LaneKind>([
      ...allProcesses(topology).map(({ name, kind }) => [name, kind === 'redis' ? 'data' : kind] as const),
      ...[...workload.clients, ...(workload.outside ?? [])].map(({ name }) => [name, 'client'] as const),
    ]);
  }

  override get endAt(): number {
    return this.horizon;
  }

  override record(record: TraceRecord): void {
    const isVote = this.kinds.get(record.node) === 'sentinel' && VOTE_REPLY.test(record.payload ?? '');
    const detail = isVote ? { ...record.detail, text: VOTE_TEXT } : record.detail;
    if (isVote || this.isDrawn(record)) super.record({ ...record, detail, id: this.count + 1, parent: 0 });
    else {
      this.sample(record);
      this.streams.follow(record);
    }
  }

  private isDrawn({ kind, node, detail, payload = '' }: TraceRecord): boolean {
    if (kind !== 'segment') return DRAWN.has(kind);
    const [from = 'other', to = 'other'] = [this.kinds.get(String(detail?.['from'])), this.kinds.get(node)];
    return to === 'client' || flightKindOf(String(detail?.['message']), payload, from, to) !== null;
  }
}

/** How long a board stays valid if nothing happens, in simulated microseconds. */
const AHEAD_MICROS = 1_000_000;

/**
 * Builds the board of an interactive run. `exchanges` are the console commands, or null if the clients are not
 * consoles.
 */
export const liveBoard = (
  { world, nowMicros }: InteractiveRun,
  recording: BoardRecording,
  exchanges: readonly Exchange[] | null,
): BoardSource => {
  const { scenario } = world;
  const endAt = (recording.horizon = nowMicros + AHEAD_MICROS);
  const strikes = world.plan.reports();
  const played = { recording, scenario: { ...scenario, plan: strikes.map(({ entry }) => entry) } };
  const lanes = buildLanes(recording, scenario);
  const faults = buildFaults(recording, { strikes }, lanes);
  const names = namesOf(played);
  const clients = lanes.filter(({ kind }) => kind === 'client').map(({ name }) => name);
  const own = (client: string): readonly Exchange[] =>
    exchanges?.filter((exchange) => exchange.client === client) ?? [];
  const flights = buildFlights(recording, lanes, { pending: travelling(world) });
  const slots = slotsOf(recording, names);
  return {
    isLive: true,
    lanes,
    faults,
    names: [...names, ...lanes.map(({ name }) => [name, name] as const)],
    endAt,
    nodes: recording.nodes,
    // A run in progress shows no countdowns, because a timeout appears in the trace only once it has expired.
    timers: [],
    beliefs: [
      ...primaryViewsOf(played, 0),
      ...(exchanges === null ? [] : clients).map((name) => usedBy(name, own(name), endAt)),
    ],
    board: {
      story: [],
      apps: [],
      outageMs: 0,
      told: clients.map((name) =>
        exchanges === null ? appOutcomes(recording, name) : consoleOutcomes(name, own(name), endAt),
      ),
      flights,
      contents: recording.contents.all(),
      locks: [],
      lost: [],
      writes: buildWriteTree(recording, lanes),
      suspicions: [...buildSuspicions(recording, scenario), ...buildClusterElections(flights, slots)],
      conditions: buildConditions(recording, played.scenario, faults),
      slots,
    },
  };
};

/** The messages that have been sent and have not arrived. */
const travelling = ({ kernel }: World): readonly Message[] =>
  kernel.pending().flatMap((event) => {
    if (event.kind !== KIND.segment) return [];
    const { from, sent, message } = event.detail() ?? {};
    const word = String(message);
    const payload = payloadKept(word, event.payload());
    return [
      { sentAt: Number(sent), at: event.time, from: String(from), to: kernel.nodeName(event.node), word, payload },
    ];
  });

/** Returns the node that a console is drawn connected to over time: the node of its latest command. */
const usedBy = (believer: string, exchanges: readonly Exchange[], endAt: number): PrimaryView => ({
  believer,
  spans: exchanges.map(({ node, redirects, at }, index) => ({
    primary: redirects.at(-1) ?? node,
    from: at,
    to: exchanges[index + 1]?.at ?? endAt,
    row: 0,
  })),
});

const FATE_OF = { ok: 'acknowledged', error: 'failed', closed: 'failed', waiting: 'unknown' } as const;

const consoleOutcomes = (client: string, exchanges: readonly Exchange[], endAt: number): ClientOutcomes => {
  const strip = new Uint8Array(OUTCOME_COLUMNS);
  for (const { at, endedAt, state } of exchanges) {
    const last = columnAt(endedAt ?? endAt, endAt);
    strip.fill(OPERATION_RESULTS.indexOf('unknown') + 1, columnAt(at, endAt), last);
    strip[last] = OPERATION_RESULTS.indexOf(FATE_OF[state]) + 1;
  }
  return { client, strip };
};
