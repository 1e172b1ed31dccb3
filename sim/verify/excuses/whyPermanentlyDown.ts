/**
 * Determines whether a dead process will stay down until it is started manually, and why. A process that its restart
 * policy would restart, or that exited for no known reason, does not justify an outage.
 */
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { type RestartState, isFailure } from '../../world/machine/restartPolicy.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';

/**
 * Returns why the process is permanently down, or null if it is running or should be. `refused` returns why it cannot
 * start with its files.
 */
export const whyPermanentlyDown = (
  process: SimProcess,
  { policy, restarts, restartsMax }: RestartState,
  refused: () => Phrase | null,
): Phrase | null => {
  if (process.state !== 'dead') return null;
  const { name: node, lastEnd } = process;
  if (process.isStoppedByHand) return phrase('dead.byHand', { node });
  if (lastEnd === null) return null;
  if (policy === 'no') return phrase('dead.noRestart', { node });
  if (process.isStranded) return phrase('dead.stranded', { node });
  if (restartsMax !== null && restarts >= restartsMax) return phrase('dead.usedUp', { node, count: restarts });
  if (policy === 'on-failure' && process.wrapper !== null && !isFailure(process, lastEnd))
    return phrase('dead.wrapperSucceeded', { node });
  if (lastEnd.kind !== 'exit') return null;
  if (policy === 'on-failure' && lastEnd.status === 0) return phrase('dead.endedWell', { node });
  if (lastEnd.status === 0) return null;
  const { lied, failedSync, rotted, tore } = process.machine.disk.trouble;
  const damage = rotted
    ? 'dead.rotted'
    : tore
      ? 'dead.tore'
      : lied
        ? 'dead.lied'
        : failedSync
          ? 'dead.failedSync'
          : null;
  const why = refused() ?? (damage === null ? null : phrase(damage));
  return why === null ? null : phrase('dead.endsItself', { node, status: lastEnd.status, why });
};
