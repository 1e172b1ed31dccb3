/**
 * Aims random faults at commands. The gap between a command and its reply lasts microseconds, so a fault that begins at
 * a random time hardly ever falls into it.
 *
 * Invariant: each kind of command is as likely a target as any other, however rarely it is sent. The choice among two
 * kinds does not depend on the others, so omitting a fault seldom changes the aim of the rest.
 */
import { hashText, mix32 } from '../../../../engine/core/hash.ts';
import { type Passage, patternFor } from '../../../../sim/applications/traps/passage.ts';
import { COMMAND_FAULTS } from '../../../../sim/fault/commandKind.ts';
import type { PlanContext } from '../../../../sim/fault/generate/planContext.ts';
import type { RandomStream } from '../../../../sim/base/random/streams.ts';
import type { CommandFault } from '../../../../sim/base/text/stepKindName.ts';

/**
 * What a fault of each kind becomes, with equal chances; null leaves it unaimed. A lost reply leaves more to go wrong than
 * a lost request. Only unaimed faults can hit servers and the links between them.
 */
const AIMED_FAULTS: Readonly<Record<string, readonly (CommandFault | null)[]>> = {
  reset: ['replyLost', 'replyLost', 'replyLost', 'replyLost', 'requestLost', null],
  clog: ['delayed', 'delayed', 'delayed', null],
  pause: ['paused', 'paused', null],
  kill: ['killed', 'killed', null],
};
const KINDS_MAX = 1000;

export interface Aim {
  readonly fault: CommandFault;
  /** Decides between the kinds of command. */
  readonly salt: number;
}

export interface CommandKind {
  readonly machine: string;
  readonly pattern: string;
  readonly side: Passage['side'];
}

/** Decides whether a random fault of this kind is aimed, and how. */
export const drawAim = (random: RandomStream, kind: string): Aim | null => {
  const fault = random.pick(AIMED_FAULTS[kind] ?? [null]);
  return fault === null ? null : { fault, salt: random.below(2 ** 31) };
};

/** The kinds of command that the machines have sent or had answered. */
export class CommandKinds {
  private readonly kinds: Map<string, CommandKind> = new Map();

  readonly observe = ({ machine, side, subjects }: Passage): void => {
    const pattern = patternFor(subjects[0]);
    if (this.kinds.size < KINDS_MAX) this.kinds.set(`${machine} ${side} ${pattern}`, { machine, pattern, side });
  };

  /** Returns the kind to hit, or undefined if the fault applies to none. */
  choose({ fault, salt }: Aim, { apps, killableApps }: PlanContext): CommandKind | undefined {
    const { toSender } = COMMAND_FAULTS[fault];
    const machines = toSender === undefined ? null : { pause: apps, kill: killableApps }[toSender];
    const fits = ({ machine, side, pattern }: CommandKind): boolean =>
      side === COMMAND_FAULTS[fault].side && (machines === null || (machines.includes(machine) && pattern !== 'MULTI'));
    const rank = (name: string): number => mix32(hashText(name, salt)) >>> 0;
    const fitting = [...this.kinds].filter(([, kind]) => fits(kind));
    return fitting.sort(([left], [right]) => rank(left) - rank(right) || (left < right ? -1 : 1))[0]?.[1];
  }
}
