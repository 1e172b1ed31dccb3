/**
 * Lays out the timeline's rows: servers by shard, clients, test steps, proxies and sentinels. Further rows show which
 * node a client or cluster member sees as the primary, if that changes during the run.
 */
import type { TestStep } from '../../scenarios/authoring/savedRun.ts';
import type { PrimaryViewSpan } from '../model/primaryViews.ts';
import { type Lane, type LaneSpan, byText, isDeployed } from '../model/lanes.ts';
import type { RunView } from '../model/runStore.ts';
import { type BandSpan, buildBands } from '../model/story/bands.ts';
import { text } from '../texts/text.ts';
import { shardsOf } from '../model/mechanism/shards.ts';

export interface RowContent {
  readonly kind: 'heading' | 'server' | 'clients' | 'belief' | 'steps';
  readonly name: string;
  /** The nodes whose messages and markers are drawn on this row. */
  readonly nodes: readonly string[];
  readonly states?: readonly LaneSpan[];
  readonly service?: readonly BandSpan[];
  /** The name of the node that this row's node sees as the primary, over time. */
  readonly beliefs?: readonly PrimaryViewSpan[];
  readonly steps?: readonly TestStep[];
}

export interface Row extends RowContent {
  /** The row's distance from the top of the timeline, in pixels. */
  readonly top: number;
  readonly height: number;
}

export interface Layout {
  readonly rows: readonly Row[];
  readonly height: number;
  readonly nodeRows: ReadonlyMap<string, Row>;
}

const HEADING_HEIGHT = 19;
const ROW_HEIGHT = { min: 20, natural: 25, max: 120 } as const;
const NAMES_LENGTH_MAX = 11;
const BAR_HEIGHT_MAX = 22;

/**
 * Returns the timeline's rows. `only` lists the nodes to show, one per row, or is null for all. Events from `until`
 * onwards are ignored.
 */
export const rowsOf = (run: RunView, only: readonly string[] | null, until: number): readonly RowContent[] => {
  const beliefs = changingBeliefs(run, until);
  const servers = (lanes: readonly Lane[]): readonly RowContent[] =>
    lanes
      .filter(({ name }) => only?.includes(name) ?? true)
      .map(({ name, kind, spans }) => ({
        kind: 'server',
        name,
        nodes: [name],
        states: spans,
        beliefs: kind === 'data' ? [] : (beliefs.get(name) ?? []),
      }));
  const ofKind = (wanted: Lane['kind']): readonly Lane[] =>
    run.lanes.filter(({ kind }) => kind === wanted).sort((left, right) => byText(left.name, right.name));
  const shards = shardsOf(run);
  const sections: readonly (readonly [string, readonly RowContent[]])[] = [
    ...shards.map(
      (shard, index) =>
        [
          shards.length === 1 ? text('lane.servers') : text('lane.shard', { number: index + 1 }),
          servers(shard),
        ] as const,
    ),
    [
      text('lane.clients'),
      only === null && run.test === null ? clientRows(run, until) : otherRows(run, only ?? machinesOf(run)),
    ],
    [text('lane.test'), only === null ? stepRows(run) : []],
    [text('lane.proxies'), servers(ofKind('proxy'))],
    [text('lane.sentinels'), servers(ofKind('sentinel'))],
    [text('lane.beliefs'), only === null ? beliefRows(run, beliefs) : []],
  ];
  return sections.flatMap(([name, rows]) => (rows.length === 0 ? [] : [{ kind: 'heading', name, nodes: [] }, ...rows]));
};

const listed = (names: readonly string[]): string =>
  names.length === 1 || names.join().length <= NAMES_LENGTH_MAX ? names.join(', ') : `${names[0]} +${names.length - 1}`;

/**
 * Returns the client rows. A zone that has only availability probes (Faultline's own test clients) gets a row if it has
 * downtime. The web UI's header reports that downtime, so the timeline must show it too.
 */
const clientRows = (run: RunView, until: number): readonly RowContent[] => {
  const bands = buildBands(run, until).filter(
    ({ zone, spans }) => zone === undefined || spans.some(({ what }) => what === 'down' || what === 'lost'),
  );
  const rows = bands.map(({ names, spans, zone }): RowContent => ({
    kind: 'clients',
    name: zone === undefined ? listed(names) : text('bands.probes', { name: zone }),
    nodes: zone === undefined ? names : [],
    service: spans,
  }));
  // Clients whose service is not measured still need a row for their messages.
  const others = run.lanes
    .filter(({ kind, name }) => kind === 'client' && !rows.some(({ nodes }) => nodes.includes(name)))
    .map(({ name }) => name);
  return others.length === 0 ? rows : [...rows, { kind: 'clients', name: listed(others), nodes: others }];
};

/** The machines of a test. Their rows show their actions, not the service that the built-in clients measure. */
const machinesOf = ({ lanes }: RunView): readonly string[] =>
  lanes.filter(({ kind }) => kind === 'client').map(({ name }) => name);

const otherRows = ({ lanes }: RunView, nodes: readonly string[]): readonly RowContent[] =>
  nodes
    .filter((node) => !lanes.some((lane) => lane.name === node && isDeployed(lane)))
    .map((name) => ({ kind: 'clients', name, nodes: [name] }));

const stepRows = ({ test }: RunView): readonly RowContent[] => {
  const steps = test === null ? [] : [...test.steps, ...(test.failure === undefined ? [] : [test.failure])];
  return [...new Set(steps.map(({ machine }) => machine))].map((name) => ({
    kind: 'steps',
    name,
    nodes: [],
    steps: steps.filter(({ machine }) => machine === name),
  }));
};

const changingBeliefs = (
  { beliefs, names }: RunView,
  until: number,
): ReadonlyMap<string, readonly PrimaryViewSpan[]> => {
  const nameOf = new Map(names);
  const named = beliefs.map(({ believer, spans }) => {
    const known = spans.filter(({ from, primary }) => from < until && nameOf.has(primary ?? ''));
    return [believer, known.map((span) => ({ ...span, primary: nameOf.get(span.primary ?? '') ?? null }))] as const;
  });
  return new Map(named.filter(([, spans]) => spans.some(({ primary }) => primary !== spans[0]?.primary)));
};

/**
 * Returns the rows that show who is seen as the primary. In a cluster, each row shows which node one member sees as a
 * slot's owner. Otherwise, each row shows which node one client sees as the primary. Returns no rows if there are
 * sentinels or proxies, because their own rows already show the primary.
 */
const beliefRows = (run: RunView, beliefs: ReadonlyMap<string, readonly PrimaryViewSpan[]>): readonly RowContent[] => {
  if (run.lanes.some(({ kind }) => kind === 'sentinel' || kind === 'proxy')) return [];
  const ofSlot = run.beliefs.map(({ believer }) => believer).filter((name) => name.includes(' (slot '));
  const clients = run.lanes.filter(({ kind }) => kind === 'client').map(({ name }) => name);
  return (ofSlot.length > 0 ? ofSlot : clients)
    .filter((name) => beliefs.has(name))
    .sort(byText)
    .map((name) => ({ kind: 'belief', name, nodes: [], beliefs: beliefs.get(name) ?? [] }));
};

/**
 * Positions the rows to share `room` pixels, within their height limits. Without `room`, rows have their natural
 * height.
 */
export const layOut = (contents: readonly RowContent[], room?: number): Layout => {
  const headings = contents.filter(({ kind }) => kind === 'heading').length;
  const share =
    room === undefined ? ROW_HEIGHT.natural : (room - headings * HEADING_HEIGHT) / (contents.length - headings);
  const rowHeight = Math.max(ROW_HEIGHT.min, Math.min(ROW_HEIGHT.max, Math.floor(share)));
  let bottom = 0;
  const rows = contents.map((content): Row => {
    const height = content.kind === 'heading' ? HEADING_HEIGHT : rowHeight;
    bottom += height;
    return { ...content, top: bottom - height, height };
  });
  const nodeRows = new Map(rows.flatMap((row) => row.nodes.map((node) => [node, row] as const)));
  return { rows, height: Math.max(bottom, room ?? 0), nodeRows };
};

export const middleOf = ({ top, height }: Row): number => top + Math.round(height / 2);

/** Returns the vertical position and height of a row's bars. */
export const barOf = (row: Row): { readonly y: number; readonly height: number } => {
  const half = Math.min(BAR_HEIGHT_MAX / 2, Math.floor(row.height / 2) - 1);
  return { y: middleOf(row) - half, height: 2 * half };
};
