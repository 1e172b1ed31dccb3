/** Builds the report sections for the user's applications and custom workloads after a run has finished. */
import type { FinalState } from '../verify/check.ts';
import type { Operation } from '../world/client/history.ts';
import type { AppService } from '../analysis/outcome/availability.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { reachabilityOf } from '../analysis/outcome/appService.ts';
import type { FinishedRun } from '../analysis/outcome/evidence.ts';
import { endOf, lengthWithin, unionOf, without } from '../analysis/outcome/spans.ts';
import { statement } from '../model/results/outcome.ts';
import { isStalled } from '../analysis/outcome/stalls.ts';
import type { AppReport, LedgerReport } from '../model/report.ts';

const SUGGESTED_MAX = 3;

/** Builds the reports of custom workloads and applications. `services` has one entry per application, in order. */
export const appReports = (
  ended: FinishedRun,
  state: FinalState,
  report: LedgerReport,
  services: readonly AppService[],
): readonly AppReport[] => {
  const { observers, applications, managed } = ended.world;
  const { apps, told } = applications;
  const { ledger } = observers;
  const survivors = new Set(apps.length === 0 ? [] : ledger.surviving(state).map(({ operation }) => operation));
  const precedes = (earlier: Operation, later: Operation): boolean => {
    const [write, place] = [ledger.write(earlier), ledger.write(later)];
    return write !== undefined && place !== undefined && ledger.moves.passes(place.id, place.offset, write);
  };
  return [
    ...told.map((tell) => tell()),
    ...apps.map((app, index) => {
      const reachability = reachabilityOf(ended, app);
      const { unservedMs, sources, unmeasured, outages, progress, otherWork } = services[index] as AppService;
      const isEndless = outages.at(-1)?.toMs === null;
      const longestMs = outages.reduce((most, span) => Math.max(most, endOf(span) - span.fromMs), 0);
      const longest = outages.find((span) => endOf(span) - span.fromMs === longestMs);
      const source = unmeasured === null ? sources.find(({ fromMs }) => fromMs === longest?.fromMs) : undefined;
      const suggested = progress === undefined ? app.patterns.slice(0, SUGGESTED_MAX) : [];
      const beyond = managed && without(unionOf(outages), managed.report().interruptions);
      const beyondDelayMs =
        beyond && (beyond.some(({ toMs }) => toMs === null) ? Infinity : lengthWithin(beyond, 0, reachability.endMs));
      return app.report(
        {
          ledger: report,
          survives: (operation) => survivors.has(operation),
          precedes,
          endAt: apps.every(({ isOutside }) => isOutside) ? reachability.endMs * MICROS_PER_MS : state.now,
          isStalled: (wait) => isStalled(wait, reachability),
        },
        {
          outageMs: unservedMs,
          ...(unmeasured === null ? {} : { isOutageUnmeasured: true }),
          ...(beyondDelayMs !== null && unmeasured === null && { beyondDelayMs }),
          ...(isEndless && unmeasured === null && { isOutageEndless: true }),
          ...(source && { outageSource: { command: source.command, server: source.server } }),
          ...(sources.length > 0 && unmeasured === null && { outageSources: sources }),
          ...(progress && { progress }),
          ...(otherWork && { otherWork: statement(otherWork) }),
          ...(suggested.length > 0 && { suggestedProgress: suggested }),
        },
      );
    }),
  ];
};
