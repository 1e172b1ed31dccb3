/**
 * Converts an incident found in logs into bars on a linear time axis: failed writes, each data node's role, and periods
 * with two primaries.
 */
import { MS_PER_DAY, MS_PER_SECOND } from '../../engine/core/units.ts';
import type { LoggedRole } from '../../sim/inputs/logs/history/loggedRoles.ts';
import type { LogIncident } from '../../sim/inputs/logs/incidents/finding.ts';
import type { NodeInLogs } from '../../sim/inputs/logs/logReport.ts';

export interface LogBar {
  readonly what: LoggedRole['role'] | 'failed' | 'unsure' | 'rivals';
  readonly fromMs: number;
  readonly toMs: number;
}

export interface LogBars {
  readonly fromMs: number;
  readonly toMs: number;
  /** The axis ticks, at round clock times. */
  readonly ticks: readonly number[];
  readonly writes: readonly LogBar[];
  readonly servers: readonly { readonly name: string; readonly bars: readonly LogBar[] }[];
  /** The periods in which both the former primary and its successor were primaries. */
  readonly rivals: readonly LogBar[];
}

const MARGIN_MS_MIN = 1000;
const TICKS_MAX = 9;
const STEPS_SECONDS: readonly number[] = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600, 10_800, 21_600];

const ticksOf = (fromMs: number, toMs: number): readonly number[] => {
  const leastMs = (toMs - fromMs) / TICKS_MAX;
  const stepMs =
    STEPS_SECONDS.map((seconds) => seconds * MS_PER_SECOND).find((ms) => ms >= leastMs) ??
    Math.ceil(leastMs / MS_PER_DAY) * MS_PER_DAY;
  const first = Math.ceil(fromMs / stepMs);
  return Array.from({ length: Math.floor(toMs / stepMs) - first + 1 }, (_, index) => (first + index) * stepMs);
};

const clipped = (bars: readonly LogBar[], fromMs: number, toMs: number): readonly LogBar[] =>
  bars
    .map((bar) => ({ ...bar, fromMs: Math.max(fromMs, bar.fromMs), toMs: Math.min(toMs, bar.toMs) }))
    .filter((bar) => bar.fromMs < bar.toMs);

const roleBars = (roles: readonly LoggedRole[]): readonly LogBar[] =>
  [{ fromMs: -Infinity, role: 'unknown' } as const, ...roles].map(({ fromMs, role }, index) => ({
    what: role,
    fromMs,
    toMs: roles[index]?.fromMs ?? Infinity,
  }));

/**
 * Returns the periods in which the former primary and its successor were both primaries. A period counts only if the
 * former primary later logged that it became a replica. Otherwise nothing proves that it was still a primary.
 */
const rivalsOf = ({ node, successor }: LogIncident, servers: LogBars['servers']): readonly LogBar[] => {
  const barsOf = (server: string | undefined): readonly LogBar[] =>
    servers.find(({ name }) => name === server)?.bars ?? [];
  const promoted = barsOf(successor).filter(({ what }) => what === 'primary');
  return barsOf(node)
    .filter(({ what }, index, all) => what === 'primary' && all[index + 1]?.what === 'replica')
    .flatMap(({ fromMs, toMs }) => clipped(promoted, fromMs, toMs))
    .filter(({ fromMs, toMs }) => toMs - fromMs >= MS_PER_SECOND)
    .map((bar) => ({ ...bar, what: 'rivals' }));
};

export const logBars = (incident: LogIncident, nodes: readonly NodeInLogs[]): LogBars => {
  const { began, ended } = incident.outage ?? {};
  const firstMs = Math.min(incident.fromMs, began?.latestMs ?? Infinity);
  const marginMs = Math.max(MARGIN_MS_MIN, (incident.toMs - firstMs) / 8);
  const [fromMs, toMs] = [firstMs - marginMs, incident.toMs + marginMs];
  const writes: readonly LogBar[] =
    began === undefined
      ? []
      : [
          { what: 'unsure', fromMs: began.earliestMs ?? fromMs, toMs: ended?.latestMs ?? toMs },
          {
            what: 'failed',
            fromMs: began.latestMs ?? toMs,
            toMs: ended === null ? incident.toMs : (ended?.earliestMs ?? fromMs),
          },
        ];
  const servers = nodes.flatMap(({ name, roles }) =>
    roles === undefined ? [] : [{ name, bars: clipped(roleBars(roles), fromMs, toMs) }],
  );
  return {
    fromMs,
    toMs,
    ticks: ticksOf(fromMs, toMs),
    writes: clipped(writes, fromMs, toMs),
    servers,
    rivals: rivalsOf(incident, servers),
  };
};
