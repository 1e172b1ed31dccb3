/** Fails a test whose function does not settle after an outage. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import { isHealthy } from '../../../../sim/run/live/liveState.ts';
import { framesOf, withFrames } from '../../errors/callSites.ts';
import { PHASE } from '../../loop/eventLoop.ts';
import { periodText } from '../../sweep/recoveryText.ts';
import type { Round } from '../../sweep/round.ts';
import type { Harness } from '../body/harness.ts';

/** How long a function may take after an outage, beyond twice its usual time. */
const SETTLING_MS = 120_000;

/** Call it as the function begins. `origin` is an error whose stack leads to the call, and `tookMs` its usual time. */
export const limitSettling = (
  harness: Harness,
  { outage, world }: Round,
  { origin, tookMs }: { readonly origin: Error; readonly tookMs: number },
  hasSettled: () => boolean,
): void => {
  const limitMs = SETTLING_MS + 2 * tookMs + (outage?.isBefore ? 0 : (outage?.forMs ?? 0));
  const check = (): void => {
    if (hasSettled() || harness.hasResumed) return;
    const message = `${periodText(isHealthy(world))}, and the function did not settle`;
    harness.loop.fail(withFrames(new ScenarioError(message), framesOf(origin)));
  };
  harness.extendLimit(limitMs);
  harness.loop.schedule(Math.ceil(limitMs * MICROS_PER_MS), check, PHASE.timers);
};
