/** Lists the writes that the servers have executed for a service, from the simulation's own record. */
import { ErrorReply, factOf } from '../../../engine/index.ts';
import { isScript, itemsOf, nameOf } from '../../../sim/applications/observedCommand.ts';
import type { Subject } from '../../../sim/applications/traps/passage.ts';
import type { World } from '../../../sim/run/world.ts';
import type { Exchange } from './activity.ts';

/** A second execution of these changes the data again. */
const ADDING = /^(?:[hz]?incr|decr|[lr]push|append$|xadd$|linsert$)/;
/** These take work, or keep data small. The next request makes up for one that is left out. */
const HOUSEKEEPING = /pop|^b?lmove$|^x(?:read|ack|claim|autoclaim|group|setid)|trim$|^zremrange/;
const EXPIRING = /^(?:h?p?expire|getex$|h?persist$)/;
const DELETING = /^(?:del|unlink)$/;

export const adds = ({ name }: Subject): boolean => ADDING.test(name);

/** For a script, these are its effects. Any other write counts even if it has found nothing to change. */
export const writesOf = ({ applications }: World, { passage, effects }: Exchange): readonly Subject[] => {
  const { command, subjects, side, reply } = passage;
  if (command === null || command.transaction === 'queued') return [];
  if ([command, ...command.transaction].some(isScript))
    return effects.map((argv) => applications.traps.subjectOf({ name: nameOf(argv), argv }));
  const isExec = command.name === 'exec';
  const replies = isExec ? itemsOf(reply) : [reply];
  return subjects
    .slice(isExec ? 1 : 0)
    .filter((_, index) =>
      side === 'reply' ? index < replies.length && !(replies[index] instanceof ErrorReply) : effects.length > 0,
    )
    .filter(({ name }) => factOf(name).categories.includes('write'));
};

/**
 * Whether a request with all these writes owes its caller this one. It does not owe the release of a lock that it has
 * taken, which expires. It owes an expiry only for a key that it has written, which would otherwise stay for ever.
 */
export const isOwed = (write: Subject, all: readonly Subject[]): boolean => {
  const [{ name }, [key]] = [write, write.keys];
  const earlier = all.slice(0, all.indexOf(write));
  const isWritten = earlier.some((one) => one.keys[0] === key && !EXPIRING.test(one.name));
  if (EXPIRING.test(name)) return isWritten;
  return DELETING.test(name) ? !isWritten : !HOUSEKEEPING.test(name);
};
