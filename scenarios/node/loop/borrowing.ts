/**
 * Checks the use of a client by another process than the one that connected it. The connection belongs
 * to its owner's machine, so a fault of the user's machine would pass it by, and the run would show nothing.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { LINK_KINDS } from '../../../sim/fault/linkKinds.ts';
import type { StrikeReport } from '../../../sim/index.ts';
import type { ScriptProcess } from './scriptProcess.ts';

export const OF_ANOTHER_RUN =
  'this client works only in the run of simulate() that it belongs to; create it inside the body that uses it, or import its module only there, with import()';

/** Matches the error for a client whose task was killed. */
export const KILLED_OWNER: RegExp = /^this client belongs to a task of '.*' that was killed/;

/** When each process last used a client of another machine, in simulated ms. */
const borrowedAtMs = new WeakMap<ScriptProcess, number>();

/** Returns the fault that hits the machine of `user`, but not that of `owner`, or null. */
const faultOf = (user: ScriptProcess, owner: ScriptProcess): string | null => {
  const { run } = user.loop;
  const { plan, servers } = run.world;
  if (user.isKilled) return 'kill';
  if (user.simulated.state === 'paused') return 'pause';
  const [own, other] = [user.simulated.machine, owner.simulated.machine];
  if (servers.some(({ machine: { stack } }) => stack.isCutFrom(own.stack) && !stack.isCutFrom(other.stack)))
    return 'partition';
  const sinceMs = borrowedAtMs.get(user) ?? Infinity;
  borrowedAtMs.set(user, run.nowMicros / MICROS_PER_MS);
  const active = plan.active();
  const hits = ({ entry, targets = [], sides = [targets], atMs }: StrikeReport, index: number): boolean =>
    entry.do !== 'partition' &&
    LINK_KINDS.some(({ name }) => name === entry.do) &&
    // A reset is over at once, so it counts at the next use.
    (entry.do === 'reset' ? (atMs ?? 0) > sinceMs : active[index] === true) &&
    sides.some((side) => side.includes(own.name) && !side.includes(other.name));
  return plan.reports().find(hits)?.entry.do ?? null;
};

/** Fails the run of `user` if it must not use, now, a client that `owner` has connected. */
export const checkUse = (owner: ScriptProcess, user: ScriptProcess): void => {
  if (user === owner || user.loop.state === 'ended') return;
  const fail = (problem: string): void => void user.loop.fail(new ScenarioError(problem));
  const [name, ownerName] = [user.simulated.name, owner.simulated.name];
  if (user.loop !== owner.loop) return fail(OF_ANOTHER_RUN);
  if (name === ownerName)
    return owner.isKilled
      ? fail(`this client belongs to a task of '${name}' that was killed; create it inside the task that uses it`)
      : undefined;
  const fault = faultOf(user, owner);
  if (fault !== null)
    fail(
      `'${name}' uses a client of the machine '${ownerName}', which its own fault (${fault}) does not affect; create the client inside the task that uses it`,
    );
};
