/**
 * A sandbox session: an interactive run driven by the list of the user's faults and commands. Rewinding replays the
 * list in a new run. Later actions stay in the list and happen again, unless the user does something new first.
 *
 * Invariant: the run's state at a given time depends only on the deployment and the user's recorded actions, not on
 * rewinding or skipping.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { mapCommand, passwordsOf } from '../../../sim/model/secrets/mapPasswords.ts';
import { Placeholders } from '../../../sim/model/secrets/placeholders.ts';
import { InteractiveRun } from '../../../sim/run/live/interactiveRun.ts';
import { idleScenario, openScenario } from '../../../sim/run/live/openScenario.ts';
import { type Step, entryOf } from '../../../sim/run/live/steps.ts';
import { Problems } from '../../../sim/base/schema/problems.ts';
import type { Flight } from '../story/flights.ts';
import { Consoles, type Exchange } from './consoles.ts';
import { Frames } from './frame.ts';
import { BoardRecording } from './liveBoard.ts';
import {
  END_MICROS,
  MOVES_MAX,
  type Move,
  SEED,
  START_MICROS,
  type SandboxAction,
  type Script,
  checkConsoleCommand,
  isWithinLimits,
} from './script.ts';
import { CONSOLES } from './setup.ts';
import { topologyFor } from './topology.ts';
import { withRules } from '../../../sim/fault/runRules.ts';
import { upgradeRun } from '../../../sim/stored/upgradeRun.ts';

/**
 * How far simulated time advances after each user action, so that its reply and first effects appear even while
 * playback is paused.
 */
const MOVE_MICROS = 5000;

export type MessageFault = 'delay' | 'reset';

const DELAY_MS = 5000;
/**
 * To delay a message, the latency fault is injected this long before the message is sent. It must come early because a
 * message's latency is chosen when the sender's event loop iteration begins.
 */
const BEFORE_SENDING_MICROS = 100;

const limitReached = (): ScenarioError =>
  new ScenarioError(said`the session has reached its limit: rewind it, or start over`);

interface SandboxRun {
  readonly run: InteractiveRun;
  readonly consoles: Consoles;
  readonly frames: Frames;
  /** The number of the user's recorded faults and commands that this run has executed. */
  made: number;
}

const begin = ({ setup, timers, overlaps }: Script): SandboxRun => {
  const idle = { ...idleScenario(topologyFor(setup)), name: 'sandbox' };
  const scenario = openScenario(withRules(idle, upgradeRun({ timers, overlaps })), {
    clients: CONSOLES,
    isScripted: true,
  });
  const recording = new BoardRecording(scenario);
  recording.contents.detailedMax = 2 * MOVES_MAX;
  const run = new InteractiveRun(scenario, SEED, { sink: recording });
  const consoles = new Consoles(run);
  return { run, consoles, frames: new Frames(run, recording, consoles.exchanges), made: 0 };
};

export class Sandbox {
  private readonly opened: Script;
  private readonly placeholders: Placeholders;
  private moves: readonly Move[];
  private parts: SandboxRun;

  /** Replays a script up to its current time. Throws `ScenarioError` if a step is invalid. */
  constructor(script: Script) {
    const { moves, now } = script;
    this.opened = script;
    this.moves = moves;
    this.placeholders = new Placeholders(new Map(), passwordsOf(moves));
    this.parts = begin(script);
    const { world } = this.run;
    const problems = new Problems();
    for (const [index, move] of moves.entries())
      if ('step' in move) world.plan.check(entryOf(world, move.step, move.at), `moves[${index}]`, problems);
    problems.throwAll();
    this.goTo(now);
  }

  get run(): InteractiveRun {
    return this.parts.run;
  }

  get frames(): Frames {
    return this.parts.frames;
  }

  get exchanges(): readonly Exchange[] {
    return this.parts.consoles.exchanges;
  }

  get script(): Script {
    return { ...this.opened, moves: this.moves, now: this.run.nowMicros };
  }

  /**
   * Returns a run that has all recorded actions, including those that a rewind has left in the future. Such a run lasts
   * at least until `reached`, the latest time that the user has seen.
   */
  wholeRun(reached: number): InteractiveRun {
    const last = this.moves.at(-1);
    if (last === undefined || this.parts.made === this.moves.length) return this.run;
    return new Sandbox({ ...this.script, now: Math.max(reached, last.at + MOVE_MICROS) }).run;
  }

  goTo(micros: number): void {
    const until = Math.min(END_MICROS, Math.max(START_MICROS, Math.round(micros)));
    if (until < this.run.nowMicros) this.parts = begin(this.opened);
    for (let move = this.moves[this.parts.made]; move !== undefined && move.at < until;) {
      this.run.advance(move.at);
      this.make(move);
      move = this.moves[this.parts.made];
    }
    this.run.advance(until);
  }

  /**
   * Applies a user's fault or command now, and discards any actions recorded for later times. Throws `ScenarioError`,
   * and changes nothing, if it is invalid.
   */
  act(deed: SandboxAction): void {
    const { made } = this.parts;
    const at = this.run.nowMicros;
    if (at + MOVE_MICROS > END_MICROS) throw limitReached();
    const move: Move =
      'step' in deed
        ? { at, step: deed.step }
        : { at, ...deed, argv: mapCommand(deed.argv, (password) => this.placeholders.for(password)) };
    if (!('step' in move)) checkConsoleCommand(move, this.opened.setup, 'command');
    const moves = [...this.moves.slice(0, made), move];
    if (!isWithinLimits(moves)) throw limitReached();
    this.make(move);
    this.moves = moves;
    this.goTo(at + MOVE_MICROS);
  }

  /**
   * Delays a message, or resets its connection while it is on its way. The session is replayed with that step at the
   * time of the message, up to the present time. Throws `ScenarioError`.
   */
  disruptMessage({ from, to, sentAt, at }: Flight, how: MessageFault): void {
    const now = this.run.nowMicros;
    const step: Step =
      how === 'delay'
        ? { do: 'clog', with: { from, to, delayMs: DELAY_MS }, forMs: 1 }
        : { do: 'reset', with: { from, to } };
    let when = Math.floor(how === 'delay' ? sentAt - BEFORE_SENDING_MICROS : Math.min(now, (sentAt + at) / 2) - 1);
    // Keep this fault at least 2 µs from the user's other actions, since injecting a fault takes a microsecond.
    for (const move of this.moves.toReversed()) if (Math.abs(move.at - when) < 2) when = move.at - 2;
    when = Math.max(when, START_MICROS + 2);
    const moves = [...this.moves, { at: when, step }].sort((one, other) => one.at - other.at);
    if (!isWithinLimits(moves)) throw limitReached();
    this.moves = moves;
    this.parts = begin(this.opened);
    this.goTo(now);
  }

  private make(move: Move): void {
    if ('step' in move) this.run.inject(move.step);
    else this.parts.consoles.type(move);
    this.parts.made++;
  }
}
