/**
 * Builds the timeline rows that show the service that clients receive. Clients with similar results share a row.
 *
 * Invariant: each client group in the run's outcome has one row, and the downtime drawn on that row is exactly the
 * group's outages.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { DOWNTIME_PARTS, partSpans } from '../../../sim/analysis/outcome/downtimeParts.ts';
import type { ClientGroup, Span } from '../../../sim/model/results/outcome.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { BoardSource } from './boardState.ts';
import { OPERATION_RESULTS } from '../operations.ts';
import { type ClientOutcomes, OUTCOME_COLUMNS, RECENT_REPLY_MICROS } from './clientOutcomes.ts';

export interface BandSpan {
  /** The kind of span: an operation outcome from `OPERATION_RESULTS`, `down` or `silent`. */
  readonly what: string;
  readonly from: number;
  readonly to: number;
  /**
   * Set if the span marks lost writes that do not count as downtime, such as the last writes before a crash. Its
   * duration is then not meaningful.
   */
  readonly isUntimed?: true;
}

export interface ServiceBand {
  readonly names: readonly string[];
  readonly spans: readonly BandSpan[];
  /** The zone's name, if the row shows a zone that has only availability probes. */
  readonly zone?: string;
}

/** The input for the timeline's client rows. If the run has no measured outcome yet, only the replies are used. */
export type BandsSource = BoardSource & { readonly report?: Pick<RunReport, 'outcome'> };

/**
 * The tolerance, as a fraction of the run's length, within which two clients' spans count as the same, so that they
 * share a timeline row.
 */
const SAME_SHARE = 1 / 60;
/** The minimum length of a span, as a fraction of the run. Shorter spans of intermittent service are not shown. */
const SHORT_SPAN_SHARE = 1 / 90;

/**
 * Builds the timeline rows that show when clients were served. Clients with similar results share a row. Events from
 * `until` onwards are ignored, so that a lesson can hide the rest of the run.
 */
export const buildBands = (source: BandsSource, until: number = Infinity): readonly ServiceBand[] => {
  const { board, endAt } = source;
  const groups = source.report?.outcome?.availability.groups.filter(({ downtime }) => downtime.measured) ?? [];
  const clients = board.told
    .filter(({ client }) => isClient(source, client) && !groups.some(({ members }) => members.includes(client)))
    .map((told) => ({ name: told.client, spans: untilSilent(source, told.client, ownSpans(source, told)) }));
  const known =
    until === Infinity ? clients : clients.map(({ name, spans }) => ({ name, spans: knownSpans(spans, until) }));
  return [...groupBands(source, groups, until), ...grouped(known, endAt)].map((band) => withErrors(source, band));
};

/**
 * Shows the errors of a row's clients where the row would otherwise say that they were served. Errors need not count as
 * downtime: they may precede the first measurement, or be the errors of reads.
 */
const withErrors = ({ board }: BoardSource, band: ServiceBand): ServiceBand => {
  const errors = board.told
    .flatMap((told) => (band.names.includes(told.client) && band.zone === undefined ? (told.errors ?? []) : []))
    .sort((left, right) => left.from - right.from);
  return { ...band, spans: overlaid(band.spans, 'acknowledged', 'failed', errors) };
};

/** Gives the kind `what` to the parts of the spans of kind `under` that lie in `periods`, which are sorted by start. */
const overlaid = (
  spans: readonly BandSpan[],
  under: string,
  what: string,
  periods: readonly Pick<BandSpan, 'from' | 'to'>[],
): readonly BandSpan[] => {
  const split = (span: BandSpan): readonly BandSpan[] => {
    const parts: BandSpan[] = [];
    let { from } = span;
    for (const period of span.what === under ? periods : []) {
      const [start, end] = [Math.max(from, period.from), Math.min(span.to, period.to)];
      if (start >= end) continue;
      if (start > from) parts.push({ ...span, from, to: start });
      parts.push({ what, from: start, to: end });
      from = end;
    }
    return from < span.to ? [...parts, { ...span, from }] : parts;
  };
  return merged(spans.flatMap(split), 0, 0);
};

/**
 * Returns the spans of a client whose downtime was not measured. A built-in client that sends nothing does not fail. An
 * application that sends nothing may be waiting.
 */
const ownSpans = ({ board, endAt }: BoardSource, told: ClientOutcomes): readonly BandSpan[] => {
  const isApp = board.apps.some(({ name }) => name === told.client);
  return overlaid(outcomeSpans(told, endAt), 'failed', 'silent', isApp ? [] : idleSpans([told], endAt));
};

const isClient = ({ lanes }: BoardSource, client: string): boolean =>
  lanes.some(({ name, kind }) => name === client && kind === 'client');

/**
 * Returns a timeline row for each client group. If `until` is finite, later events are ignored, and clients with
 * similar results up to then share a row.
 */
const groupBands = (source: BandsSource, groups: readonly ClientGroup[], until: number): readonly ServiceBand[] => {
  const bands = groups.map((group): ServiceBand => {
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

/**
 * Returns the spans of a client group's timeline row. They show its outages, and the periods whose writes were
 * discarded. They also mark writes that were lost in a crash, although those do not count as downtime.
 */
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
    .flatMap((told) => outcomeSpans(told, endAt, 'silent').filter(({ what }) => what === 'lost'))
    .filter(({ from, to }) => !discards.some((span) => span.from <= to && from <= span.to));
  const parts = partSpans(group);
  // Where spans overlap, the first in this list is drawn.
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

/** Returns the long periods in which none of these clients sent a request, so that their service is unknown. */
const idleSpans = (told: readonly ClientOutcomes[], endAt: number): readonly BandSpan[] => {
  const strip = new Uint8Array(OUTCOME_COLUMNS).map((_, column) =>
    Number(told.some((outcomes) => outcomes.strip[column] !== 0)),
  );
  return (told.length === 0 ? [] : outcomeSpans({ client: '', strip }, endAt, 'silent')).filter(
    ({ what, from, to }) => what === 'silent' && to - from > RECENT_REPLY_MICROS,
  );
};

/**
 * Converts a client's outcomes into spans. A period without replies gets the kind `between` if that is given, and
 * otherwise continues the previous span.
 */
const outcomeSpans = ({ strip }: ClientOutcomes, endAt: number, between?: string): readonly BandSpan[] => {
  const spans: BandSpan[] = [];
  const lastLost = Array.from(strip).findLastIndex((fate) => OPERATION_RESULTS[fate - 1] === 'lost');
  let before = 'silent';
  for (let column = 0; column < OUTCOME_COLUMNS; column++) {
    // Do not extend a `lost` span beyond the client's last lost write.
    if (column > lastLost && before === 'lost') before = 'silent';
    const fate = OPERATION_RESULTS[(strip[column] as number) - 1];
    const what = fate === undefined ? (between ?? before) : fate === 'unknown' ? 'failed' : fate;
    before = what;
    spans.push({ what, from: (column * endAt) / OUTCOME_COLUMNS, to: ((column + 1) * endAt) / OUTCOME_COLUMNS });
  }
  return merged(spans, endAt, between === undefined ? SHORT_SPAN_SHARE : 0);
};

/** Replaces an application's spans with `silent` from the time at which its recording ends. */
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
 * Joins adjacent spans of the same kind. A span that is too short to see is merged into the previous one, but a span of
 * lost writes is always kept.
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

/** Truncates spans at `until`. Lost writes appear as acknowledged, because their loss is revealed only later. */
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

const grouped = (rows: readonly Row[], length: number): readonly ServiceBand[] => {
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
