/**
 * Decides how long a `simulate()` test continues after its body has returned, so that a check which the body did not
 * await can still fail. Meanwhile only I/O and the timers of Redis clients run.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { isAssertion, isOfClient } from '../../errors/errorKinds.ts';
import { promiseState } from '../../errors/promiseState.ts';

/** The test ends once its connections have been silent for this long. */
const QUIET_MICROS = 10_000;
/** How long the commands from the body's last turn, and those that follow from them, are awaited beyond that. */
const COMMANDS_MICROS_MAX = 5_000_000;
/** The number of callbacks after which a loop of commands is stopped. */
const TURNS_MAX = 1000;

/**
 * Whether an error after the body fails the test. A check cannot be told by its class, since many libraries throw a plain
 * `Error`. So all errors count, except those of work that the body has cut off or left behind.
 */
export const isFailedCheck = (error: unknown): boolean =>
  isAssertion(error) || !(error instanceof ScenarioError || isOfClient(error));

export class Drain {
  private readonly commands: unknown[];
  private readonly startMicros: number;
  private quietAt: number;
  private turns = 0;

  /** `commands` has the promises of the clients' latest commands, and keeps growing. */
  constructor(nowMicros: number, commands: unknown[]) {
    this.commands = commands;
    this.startMicros = nowMicros;
    this.quietAt = nowMicros + QUIET_MICROS;
  }

  countTurn(nowMicros: number): void {
    this.turns++;
    this.quietAt = nowMicros + QUIET_MICROS;
  }

  /** Returns when the test ends unless another callback runs before. */
  endMicros(): number {
    const { commands } = this;
    if (this.turns >= TURNS_MAX) return 0;
    while (commands.length > 0 && promiseState(commands.at(-1)) !== '<pending>') commands.pop();
    return Math.max(this.quietAt, commands.length > 0 ? this.startMicros + COMMANDS_MICROS_MAX : 0);
  }
}
