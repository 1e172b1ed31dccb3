/** The outcome of a sandbox session if it ended now. The header, the console and the report all read it. */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { Operation } from '../../../sim/world/client/history.ts';
import { operationsOf } from './copies.ts';
import { Sandbox } from './sandbox.ts';
import type { Script } from './script.ts';

/** What the write ledger found for a command. `expired` means that its keys had expired before they could be lost. */
export type WriteFate = 'lost' | 'expired';

export interface SandboxOutcome {
  /** The simulated time at which the session was ended, in microseconds. */
  readonly at: number;
  readonly report: RunReport;
  /** The fates of the console's commands, by their index. A command without one lost nothing. */
  readonly fates: ReadonlyMap<number, WriteFate>;
}

export const outcomeOf = (script: Script): SandboxOutcome => {
  const { run, exchanges } = new Sandbox(script);
  const report = run.finish();
  const isLost = ({ client, invokedAt }: Operation): boolean =>
    report.ledger.lostWrites.some((write) => write.client === client && write.invokedMs === invokedAt / MICROS_PER_MS);
  const fates = new Map<number, WriteFate>();
  for (const [exchange, operation] of operationsOf(run.world, exchanges)) {
    const index = exchanges.indexOf(exchange);
    if (isLost(operation)) fates.set(index, 'lost');
    else if (run.world.observers.ledger.expired.has(operation) && !fates.has(index)) fates.set(index, 'expired');
  }
  return { at: script.now, report, fates };
};
