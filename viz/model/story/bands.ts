/**
 * The run in a few rows: clients by what they were told, nodes by their role, beliefs by whom they are about. Who says
 * the same all along stands in one row.
 */
import type { BoardSource } from './boardState.ts';
import type { LaneState } from '../lanes.ts';
import { FATES } from '../operations.ts';
import { TOLD_COLUMNS, type Told } from './told.ts';

export interface BandSpan {
  /** Of a client a fate or `silent`, of a node a state or `behind`, of a belief the name of a primary; `''`: nobody. */
  readonly what: string;
  readonly from: number;
  readonly to: number;
}

export interface Band {
  readonly kind: 'clients' | 'nodes' | 'beliefs';
  readonly names: readonly string[];
  readonly spans: readonly BandSpan[];
}

/** Changes that lie nearer than this count as one. */
const SAME_SHARE = 1 / 60;
/**
 * A shorter span of a node is no more than a change of its neighbours; clients that are served by turns are told so
 * only for longer.
 */
const SHORT_SHARE = 1 / 400;
const SHORT_TOLD_SHARE = 1 / 90;

/**
 * `until`: nothing behind this time is known yet, virtual microseconds; who will do what later must not part who is
 * alike so far.
 */
export const buildBands = (source: BoardSource, until: number = Infinity): readonly Band[] => {
  const { lanes, board, endAt } = source;
  const names = new Map(source.names);
  const clients = board.told
    .filter(({ client }) => lanes.some(({ name, kind }) => name === client && kind === 'client'))
    .map((told) => ({
      name: told.client,
      spans: untilSilent(
        toldSpans(told, endAt),
        board.apps.find(({ name }) => name === told.client)?.silentFrom ?? null,
        endAt,
      ),
    }));
  const nodes = lanes
    .filter(({ kind }) => kind === 'data' || kind === 'proxy')
    .map(({ name, spans }) => ({
      name,
      spans: merged(
        spans.map(({ state, from, to }) => ({ what: roleOf(state), from, to })),
        endAt,
      ),
    }));
  const believers = believersOf(source).map(({ believer, spans }) => ({
    name: believer,
    spans: merged(
      spans.map(({ primary, from, to }) => ({ what: primary === null ? '' : (names.get(primary) ?? ''), from, to })),
      endAt,
    ),
  }));
  const known = (rows: readonly Row[]): readonly Row[] =>
    until === Infinity ? rows : rows.map(({ name, spans }) => ({ name, spans: knownSpans(spans, until) }));
  return [
    ...grouped('clients', known(clients), endAt),
    ...grouped('nodes', known(nodes), endAt),
    ...grouped('beliefs', known(believers), endAt),
  ];
};

/** Sentinels and proxies where there are any, else nodes of a cluster about a slot, else clients. */
const believersOf = ({ lanes, beliefs }: BoardSource): BoardSource['beliefs'] => {
  const ofKind = (kind: string): BoardSource['beliefs'] =>
    beliefs.filter(({ believer }) => lanes.some((lane) => lane.name === believer && lane.kind === kind));
  const sentinels = ofKind('sentinel');
  const ofSlot = beliefs.filter(({ believer }) => believer.includes(' (slot '));
  const deciding = [...sentinels, ...ofKind('proxy')];
  return deciding.length > 0 ? deciding : ofSlot.length > 0 ? ofSlot : ofKind('client');
};

/** What matters of a state in a row: whoever is not a replica in step, whatever it waits for, is on its way. */
const roleOf = (state: LaneState): string =>
  state === 'starting' || state === 'waiting' || state === 'candidate' || state === 'syncing' ? 'behind' : state;

const toldSpans = ({ strip }: Told, endAt: number): readonly BandSpan[] => {
  const spans: BandSpan[] = [];
  let before = 'silent';
  for (let column = 0; column < TOLD_COLUMNS; column++) {
    const fate = FATES[(strip[column] as number) - 1];
    // Between two answers the last one holds.
    const what = fate === undefined ? before : fate === 'unknown' ? 'failed' : fate;
    before = what;
    spans.push({ what, from: (column * endAt) / TOLD_COLUMNS, to: ((column + 1) * endAt) / TOLD_COLUMNS });
  }
  return merged(spans, endAt, SHORT_TOLD_SHARE);
};

/** An application whose tape has ended hears nothing any more. */
const untilSilent = (spans: readonly BandSpan[], silentFrom: number | null, endAt: number): readonly BandSpan[] =>
  silentFrom === null
    ? spans
    : [
        ...spans
          .filter(({ from }) => from < silentFrom)
          .map((span) => ({ ...span, to: Math.min(span.to, silentFrom) })),
        { what: 'silent', from: silentFrom, to: endAt },
      ];

/**
 * Neighbours that say the same are one span, and what is too short to be seen goes to the one before it; losses never
 * do.
 */
const merged = (spans: readonly BandSpan[], endAt: number, shortShare: number = SHORT_SHARE): readonly BandSpan[] => {
  const joined = (all: readonly BandSpan[]): BandSpan[] => {
    const found: BandSpan[] = [];
    for (const span of all) {
      const last = found.at(-1);
      if (last !== undefined && last.what === span.what && span.from <= last.to + 1)
        found[found.length - 1] = { ...last, to: span.to };
      else found.push(span);
    }
    return found;
  };
  let last: BandSpan | null = null;
  return joined(
    joined(spans).map((span) => {
      const isShort = span.to - span.from < endAt * shortShare && span.what !== 'lost' && span.what !== 'dead';
      return (last = isShort && last !== null && span.from <= last.to + 1 ? { ...span, what: last.what } : span);
    }),
  );
};

/** That a write is lost shows only later: nobody knows it yet. */
const knownSpans = (spans: readonly BandSpan[], until: number): readonly BandSpan[] => {
  const known: BandSpan[] = [];
  for (const { what: said, from, to } of spans) {
    if (from >= until) break;
    const what = said === 'lost' ? 'acknowledged' : said;
    const last = known.at(-1);
    if (last?.what === what) known[known.length - 1] = { ...last, to: Math.min(to, until) };
    else known.push({ what, from, to: Math.min(to, until) });
  }
  return known;
};

interface Row {
  readonly name: string;
  readonly spans: readonly BandSpan[];
}

const grouped = (kind: Band['kind'], rows: readonly Row[], endAt: number): readonly Band[] => {
  const bands: { readonly names: string[]; readonly spans: readonly BandSpan[] }[] = [];
  for (const { name, spans } of rows) {
    const known = bands.find((band) => isSame(band.spans, spans, endAt * SAME_SHARE));
    if (known === undefined) bands.push({ names: [name], spans });
    else known.names.push(name);
  }
  return bands.map((band) => ({ kind, ...band }));
};

const isSame = (left: readonly BandSpan[], right: readonly BandSpan[], near: number): boolean =>
  left.length === right.length &&
  left.every(({ what, from, to }, index) => {
    const other = right[index] as BandSpan;
    return what === other.what && Math.abs(from - other.from) <= near && Math.abs(to - other.to) <= near;
  });
