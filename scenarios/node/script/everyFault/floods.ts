/**
 * Ends a run in which a client sends commands or reconnects without a pause. Simulated time would hardly pass, so it
 * would take hours. A backlog is no flood, since it ends.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_SECOND } from '../../../../engine/core/units.ts';
import { counted } from '../../sweep/sweepText.ts';
import type { Harness } from '../body/harness.ts';

/** The commands in one second that count as a flood: this many, and ten times the most without the fault. */
const FLOOD_COMMANDS = 2000;
const FLOOD_FACTOR = 10;
/** The commands in one second that end a dry run, which may come before the run that shows what is usual. */
const DRY_FLOOD_COMMANDS = 10_000;
/** The rate at which a backlog in the application's own code, which is not observed, may grow after a fault. */
const BACKLOG_COMMANDS_PER_SECOND = 100;

/** The failed connection attempts in one second that do: this many, and 50 for each connection without the fault. */
const FLOOD_ATTEMPTS = 1000;
const ATTEMPTS_PER_CONNECTION = 50;

export interface UsualTraffic {
  /** The most commands in one second. */
  commands: number;
  /** The connections that have been opened. */
  connections: number;
}

export class Floods {
  /** Whether the run was ended for a flood. */
  hasEnded = false;
  private readonly harness: Harness;

  constructor(harness: Harness) {
    this.harness = harness;
  }

  /** Measures the traffic from now to the end of the body. */
  measure(): UsualTraffic {
    const peak = { commands: 0, connections: 0 };
    this.count((count) => {
      if (this.harness.hasResumed) return;
      Object.assign(peak, {
        commands: Math.max(peak.commands, count),
        connections: this.harness.traffic.connections.opened,
      });
    });
    return peak;
  }

  /**
   * Fails the run at a flood, until the returned function is called. `usual` is null if it is not known. `who` begins the
   * error's message.
   */
  watch(usual: readonly UsualTraffic[] | null, who: string): () => void {
    let isWatching = true;
    const end = (what: string): void => void (isWatching && this.end(who, what));
    const most = (name: keyof UsualTraffic): number => Math.max(0, ...(usual ?? []).map((one) => one[name]));
    const commandsMax = usual === null ? DRY_FLOOD_COMMANDS : FLOOD_COMMANDS + FLOOD_FACTOR * most('commands');
    const attemptsMax = FLOOD_ATTEMPTS + ATTEMPTS_PER_CONNECTION * most('connections');
    // The limits vary with the seed, so the messages leave them out: `accept` must match them in each.
    this.watchCommands(commandsMax, () => end(`at least ${counted(FLOOD_COMMANDS, 'command')} were sent`));
    const [{ loop }, { connections }] = [this.harness, this.harness.traffic];
    const { run } = loop;
    let second = { fromMicros: run.nowMicros, failed: connections.failed };
    loop.afterEachTurn(() => {
      if (run.nowMicros - second.fromMicros > MICROS_PER_SECOND)
        second = { fromMicros: run.nowMicros, failed: connections.failed };
      if (!this.hasEnded && connections.failed - second.failed >= attemptsMax)
        end(`at least ${counted(FLOOD_ATTEMPTS, 'connection attempt')} failed`);
    });
    return () => void (isWatching = false);
  }

  /** The seconds that reach `commandsMax` must together send no more than the backlog that preceded the first. */
  private watchCommands(commandsMax: number, onFlood: () => void): void {
    const { loop, traffic } = this.harness;
    const fromMicros = loop.run.nowMicros;
    let [unsent, backlog, flushed] = [0, 0, 0];
    traffic.callListeners.add(() => void unsent++);
    this.count((count) => {
      if (count === 1 && flushed === 0) {
        const seconds = (loop.run.nowMicros - fromMicros) / MICROS_PER_SECOND;
        backlog = unsent + BACKLOG_COMMANDS_PER_SECOND * seconds;
      }
      unsent = Math.max(0, unsent - 1);
      if (count < commandsMax || this.hasEnded) return;
      flushed += count === commandsMax ? count : 1;
      if (flushed > backlog) onFlood();
    });
  }

  private end(who: string, what: string): void {
    this.hasEnded = true;
    this.harness.loop.fail(
      new ScenarioError(`${who} floods the server: ${what} within a second. Make it wait between attempts`),
    );
  }

  /** From now on, calls `onCommand` for each command, with the number of those in the current second. */
  private count(onCommand: (count: number) => void): void {
    const { run } = this.harness.loop;
    let second = { fromMicros: run.nowMicros, commands: 0 };
    run.world.applications.traps.observers.add(({ side }) => {
      if (run.nowMicros - second.fromMicros > MICROS_PER_SECOND) second = { fromMicros: run.nowMicros, commands: 0 };
      if (side === 'request') onCommand(++second.commands);
    });
  }
}
