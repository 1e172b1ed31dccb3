/**
 * The service that clients get, as rows of the timeline. Clients that fare alike share a row.
 *
 * Always holds: a group of clients in the run's outcome has one row, whose downtime is exactly that group's outages.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { DOWNTIME_PARTS, partSpans } from '../../../sim/outcome/downtimeParts.ts';
import type { ClientGroup, Span } from '../../../sim/outcome/outcome.ts';
import type { RunReport } from '../../../sim/report.ts';
import type { BoardSource } from './boardState.ts';
import { FATES } from '../operations.ts';
import { HEARD_MICROS, TOLD_COLUMNS, type Told } from './told.ts';

export interface BandSpan {
  /** A fate, `down` or `silent`. */
  readonly what: string;
  readonly from: number;
  readonly to: number;
  /** Set for lost writes that are no downtime, such as the last before a crash. Their length is not a figure. */
  readonly isUntimed?: true;
}

export interface Band {
  readonly names: readonly string[];
  readonly spans: readonly BandSpan[];
  /** Set if the row shows a zone that has only availability probes. */
  readonly zone?: string;
}

/** A run that has no outcome yet is drawn from the replies alone. */
export type BandsSource = BoardSource & { readonly report?: Pick<RunReport, 'outcome'> };

/** Changes that lie nearer than this count as one. */
const SAME_SHARE = 1 / 60;
/** Where clients are served by turns, a shorter span is not shown. */
const SHORT_TOLD_SHARE = 1 / 90;

/** `until`: nothing from this time on is known yet, so it must not separate clients that have fared alike so far. */
export const buildBands = (source: BandsSource, until: number = Infinity): readonly Band[] => {
  const { board, endAt } = source;
  const groups = source.report?.outcome?.availability.groups.filter(({ downtime }) => downtime.measured) ?? [];
  const clients = board.told
    .filter(({ client }) => isClient(source, client) && !groups.some(({ members }) => members.includes(client)))
    .map((told) => ({ name: told.client, spans: untilSilent(source, told.client, toldSpans(told, endAt)) }));
  const known =
    until === Infinity ? clients : clients.map(({ name, spans }) => ({ name, spans: knownSpans(spans, until) }));
  return [...groupBands(source, groups, until), ...grouped(known, endAt)];
};

const isClient = ({ lanes }: BoardSource, client: string): boolean =>
  lanes.some(({ name, kind }) => name === client && kind === 'client');

/** Under a cover, groups that have fared alike so far share a row. */
const groupBands = (source: BandsSource, groups: readonly ClientGroup[], until: number): readonly Band[] => {
  const bands = groups.map((group): Band => {
    const names = group.members.filter((member) => isClient(source, member));
    const spans = untilSilent(source, group.name, serviceSpans(source, group));
    return names.length > 0 ? { names, spans } : { names: group.members, spans, zone: group.name };
  });
  if (until === Infinity) return bands;
  const rows = bands
    .filter(({ zone }) => zone === undefined)
    .flatMap(({ names, spans }) => names.map((name) => ({ name, spans: knownSpans(spans, until) })));
  return grouped(rows, source.endAt);
};

/** The outages and discarded writes of a group, and the writes that a crash destroyed, which are no downtime. */
const serviceSpans = ({ board, endAt, report }: BandsSource, group: ClientGroup): readonly BandSpan[] => {
  const measuredTo = Math.min(endAt, (report?.outcome?.availability.endMs ?? Infinity) * MICROS_PER_MS);
  const inMicros =
    (what: string) =>
    ({ fromMs, toMs }: Span): BandSpan => ({
      what,
      from: Math.min(measuredTo, fromMs * MICROS_PER_MS),
      to: Math.min(measuredTo, (toMs ?? Infinity) * MICROS_PER_MS),
    });
  const discards = group.discarded.map(inMicros('lost'));
  const own = board.told.filter(({ client }) => group.members.includes(client));
  const lost = own
    .flatMap((told) => toldSpans(told, endAt, 'silent').filter(({ what }) => what === 'lost'))
    .filter(({ from, to }) => !discards.some((span) => span.from <= to && from <= span.to));
  const parts = partSpans(group);
  // Of spans that overlap, the first in this list is drawn.
  const layers: readonly BandSpan[] = [
    ...DOWNTIME_PARTS.flatMap((part) => parts[part].map(inMicros(part))),
    ...[...discards, ...lost].map((span): BandSpan => ({ ...span, isUntimed: true })),
    ...idleSpans(own, endAt),
    { what: 'silent', from: measuredTo, to: endAt },
  ];
  const edges = [...new Set([0, endAt, ...layers.flatMap(({ from, to }) => [from, to])])].sort((a, b) => a - b);
  const spans = edges.slice(1).map((to, index): BandSpan => {
    const from = edges[index] as number;
    return { what: 'acknowledged', ...layers.find((layer) => layer.from <= from && to <= layer.to), from, to };
  });
  return merged(spans, endAt, 0);
};

/** The long times in which none of these clients had a request, so that nothing is known of their service. */
const idleSpans = (told: readonly Told[], endAt: number): readonly BandSpan[] => {
  const strip = new Uint8Array(TOLD_COLUMNS).map((_, column) => Number(told.some((one) => one.strip[column] !== 0)));
  return (told.length === 0 ? [] : toldSpans({ client: '', strip }, endAt, 'silent')).filter(
    ({ what, from, to }) => what === 'silent' && to - from > HEARD_MICROS,
  );
};

/** Between two replies the last one holds, unless `between` is given. */
const toldSpans = ({ strip }: Told, endAt: number, between?: string): readonly BandSpan[] => {
  const spans: BandSpan[] = [];
  const lastLost = Array.from(strip).findLastIndex((fate) => FATES[fate - 1] === 'lost');
  let before = 'silent';
  for (let column = 0; column < TOLD_COLUMNS; column++) {
    // A client that sends nothing more loses nothing more.
    if (column > lastLost && before === 'lost') before = 'silent';
    const fate = FATES[(strip[column] as number) - 1];
    const what = fate === undefined ? (between ?? before) : fate === 'unknown' ? 'failed' : fate;
    before = what;
    spans.push({ what, from: (column * endAt) / TOLD_COLUMNS, to: ((column + 1) * endAt) / TOLD_COLUMNS });
  }
  return merged(spans, endAt, between === undefined ? SHORT_TOLD_SHARE : 0);
};

/** An application whose tape has ended hears nothing any more. */
const untilSilent = (
  { board, endAt }: BoardSource,
  client: string,
  spans: readonly BandSpan[],
): readonly BandSpan[] => {
  const silentFrom = board.apps.find(({ name }) => name === client)?.silentFrom ?? null;
  return silentFrom === null
    ? spans
    : [
        ...spans
          .filter(({ from }) => from < silentFrom)
          .map((span) => ({ ...span, to: Math.min(span.to, silentFrom) })),
        { what: 'silent', from: silentFrom, to: endAt },
      ];
};

/**
 * Neighbours that say the same are one span, and what is too short to be seen goes to the one before it; losses never
 * do.
 */
const merged = (spans: readonly BandSpan[], length: number, shortShare: number): readonly BandSpan[] => {
  const joined = (all: readonly BandSpan[]): BandSpan[] => {
    const found: BandSpan[] = [];
    for (const span of all) {
      const last = found.at(-1);
      if (last?.what === span.what && last.isUntimed === span.isUntimed && span.from <= last.to + 1)
        found[found.length - 1] = { ...last, to: span.to };
      else found.push(span);
    }
    return found;
  };
  let last: BandSpan | null = null;
  return joined(
    joined(spans).map((span) => {
      const isShort = span.to - span.from < length * shortShare && span.what !== 'lost';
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

const grouped = (rows: readonly Row[], length: number): readonly Band[] => {
  const bands: { readonly names: string[]; readonly spans: readonly BandSpan[] }[] = [];
  for (const { name, spans } of rows) {
    const known = bands.find((band) => isSame(band.spans, spans, length * SAME_SHARE));
    if (known === undefined) bands.push({ names: [name], spans });
    else known.names.push(name);
  }
  return bands;
};

const isSame = (left: readonly BandSpan[], right: readonly BandSpan[], near: number): boolean =>
  left.length === right.length &&
  left.every(({ what, from, to }, index) => {
    const other = right[index] as BandSpan;
    return what === other.what && Math.abs(from - other.from) <= near && Math.abs(to - other.to) <= near;
  });
