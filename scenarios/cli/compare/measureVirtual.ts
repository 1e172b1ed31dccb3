/** Measures a simulated run in the same way as a real run: only from what clients saw and servers logged. */
import { InvariantError } from '../../../engine/core/errors.ts';
import type { FinalReadResult } from '../../../sim/verify/ledger/finalRead.ts';
import { observedLedger } from '../../../sim/verify/ledger/observedLedger.ts';
import { type ObservedRun, observedAvailability } from '../../../sim/analysis/outcome/observedAvailability.ts';
import { runScenario } from '../../../sim/index.ts';
import { untestedOf } from '../../../sim/run/judge.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { MeasuredRun } from './comparison.ts';
import type { LoggedLine } from '../../node/real/eventLog.ts';
import { comparedMetricsOf } from '../../node/real/comparedMetrics.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/** The log levels that a server writes by default. */
const LEVELS: readonly unknown[] = ['notice', 'warning'];

export const measureVirtual = (scenario: ResolvedScenario, seed: number): MeasuredRun => {
  const lines: LoggedLine[] = [];
  const seen: (Pick<ObservedRun, 'history' | 'probes'> & { readonly read: FinalReadResult })[] = [];
  const report = runScenario(scenario, seed, {
    sink: {
      record: ({ at, kind, node, detail }) => {
        if (kind === 'log' && LEVELS.includes(detail?.['level']))
          lines.push({ node, atMs: at / MICROS_PER_MS, message: String(detail?.['message']) });
      },
    },
    onEnd: (end) => seen.push(end),
  });
  const [end] = seen;
  if (end === undefined) throw new InvariantError('a run must end exactly once');
  const ledger = observedLedger(end.history, end.read);
  const { unavailableMs, strikes } = report;
  const availability = observedAvailability(scenario, { ...end, ledger, strikes });
  return {
    verdicts: Object.fromEntries(report.verdicts.map(({ name, verdict }) => [name, verdict])),
    figures: comparedMetricsOf({ ledger, unavailableMs, availability, strikes, lines }),
    notDone: [],
    untested: untestedOf(report),
  };
};
