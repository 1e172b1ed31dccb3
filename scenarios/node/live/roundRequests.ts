/** The bodies of the requests that begin and end a round of the control API's sweep. */
import { MS_PER_MINUTE } from '../../../engine/core/units.ts';
import { said } from '../../../engine/core/said.ts';
import { type SchemaFields, list, object } from '../../../sim/base/schema/field.ts';
import { flag, text, whole } from '../../../sim/base/schema/parameters.ts';
import type { CommandFault } from '../../../sim/base/text/stepKindName.ts';
import { patternFormProblem } from '../../../sim/world/client/commands/commandPattern.ts';
import type { AcceptedFault } from '../sweep/acceptance.ts';
import { OUTAGE_NAMES, type Outage } from '../sweep/outages.ts';
import type { EveryFaultOptions, SweepFault } from '../sweep/sweepPlan.ts';

/** The faults at a command that leave the sender's process alone, which is all that can be done to a real one. */
export const LIVE_FAULTS: readonly CommandFault[] = ['requestLost', 'replyLost', 'delayed', 'primaryLost', 'full'];
/** `downAtStart` would have to start the caller's process again. */
export const LIVE_OUTAGES: readonly Outage[] = OUTAGE_NAMES.filter((name) => name !== 'downAtStart');
const KINDS: readonly SweepFault[] = [...LIVE_FAULTS, ...LIVE_OUTAGES];
const COUNT_MAX = 1_000_000;

const ACCEPTED_FAULT = object<AcceptedFault>(
  'AcceptedFault',
  'the faults at which the caller accepts a failure',
  {
    fault: text('the fault (default: any)', KINDS),
    at: text('a pattern of its command, such as `SET order:*` (default: any command); an outage takes none'),
    script: text("the start of the SHA-1 of its command's Lua script (default: any)"),
    fromMs: whole('ms', 'the shortest delay or restart (default: any)', { min: 1, max: 60 * MS_PER_MINUTE }),
  },
  (entry, context) => {
    const problem = entry.at === undefined ? null : patternFormProblem(entry.at);
    if (problem !== null) context.reject('at', problem);
    if (entry.at !== undefined && OUTAGE_NAMES.some((name) => name === entry.fault))
      context.reject('at', said`${entry.fault ?? ''} is an outage, which begins at no command; remove at`);
    return entry;
  },
);

export const ROUND_FIELDS: SchemaFields = {
  number: whole('', 'the fault to arm, counted from 1 (default: none, which begins a new sweep)', {
    min: 1,
    max: COUNT_MAX,
  }),
  kinds: list(
    'the faults of a new sweep (default: all faults at commands that apply, and no outage)',
    KINDS.length,
    text('a fault', KINDS),
    1,
  ),
  lengthsMs: list(
    'the lengths of its delays (default: 200 and 3000)',
    COUNT_MAX,
    whole('ms', 'a length', { min: 1, max: 60 * MS_PER_MINUTE }),
    1,
  ),
  repeats: whole('', 'at how many of the commands that are alike it tries them (default: 3)', {
    min: 1,
    max: COUNT_MAX,
  }),
  accept: list('the entries to which `coveredBy` of its faults refers', COUNT_MAX, ACCEPTED_FAULT),
  recovery: flag('check on the wire that the clients recover from each fault; `/sweep/check` has the result'),
  timeoutMs: whole('ms', 'the real time for which a client may hang, or stay away after a fault (default: 10000)', {
    min: 1,
    max: 60 * MS_PER_MINUTE,
  }),
  withinMs: whole(
    'ms',
    'how long the tested code may take under `down` and `frozen` (default: 12000, plus twice its time in the first round); with 0 there is no limit, and they end after `timeoutMs`',
    { max: 60 * MS_PER_MINUTE },
  ),
  suspended: flag("the caller's clients cannot run while it waits for a reply, as in a blocked event loop"),
  warmUp: flag('begin a round without a fault that keeps the current sweep, for a caller that has restarted'),
};

export interface RoundRequest extends Omit<EveryFaultOptions, 'accept' | 'optional'> {
  readonly number?: number;
  readonly accept?: readonly AcceptedFault[];
  readonly timeoutMs?: number;
  readonly suspended?: boolean;
  readonly warmUp?: boolean;
}

export const ROUND_END_FIELDS: SchemaFields = {
  readers: whole(
    '',
    'in the first round, how many subscribed connections are read while the caller waits (default: all)',
    { max: COUNT_MAX },
  ),
  hasRaised: flag('the tested code has ended with an error, so it may not have started its background work'),
  error: text('the message of that error, for the table of outages'),
};

export interface RoundEndRequest {
  readonly readers?: number;
  readonly hasRaised?: boolean;
  readonly error?: string;
}
