/**
 * A sandbox session: an interactive run that follows a script. Going back in time starts a new run; later moves stay in
 * the script and happen again, until a new move replaces them.
 *
 * Always holds: the run at a time depends only on the script, not on the way there.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { mapCommand, passwordsOf } from '../../../sim/importers/secrets/passwordPlaces.ts';
import { Placeholders } from '../../../sim/importers/secrets/placeholders.ts';
import { InteractiveRun } from '../../../sim/live/interactiveRun.ts';
import { withRecordedTimers } from '../../../sim/machine/timers.ts';
import { idleScenario, openScenario } from '../../../sim/live/openScenario.ts';
import { entryOf } from '../../../sim/live/steps.ts';
import { Problems } from '../../../sim/schema/problems.ts';
import { Consoles } from './consoles.ts';
import { Frames } from './frame.ts';
import { BoardRecording } from './liveBoard.ts';
import { type Deed, END_MICROS, MOVES_MAX, type Move, SEED, START_MICROS, type Script, checkTyped } from './script.ts';
import { CONSOLES } from './setup.ts';
import { topologyFor } from './topology.ts';

/** A move takes this long, so that its reply and its first effects show even while time is paused. */
const MOVE_MICROS = 5000;

interface Parts {
  readonly run: InteractiveRun;
  readonly consoles: Consoles;
  readonly frames: Frames;
  /** The number of moves that have been made in it. */
  made: number;
}

const begin = ({ setup, timers }: Script): Parts => {
  const scenario = openScenario(withRecordedTimers({ ...idleScenario(topologyFor(setup)), name: 'sandbox' }, timers), {
    clients: CONSOLES,
    isScripted: true,
  });
  const recording = new BoardRecording(scenario);
  const run = new InteractiveRun(scenario, SEED, { sink: recording });
  const consoles = new Consoles(run);
  return { run, consoles, frames: new Frames(run, recording, consoles.exchanges), made: 0 };
};

export class Sandbox {
  private readonly opened: Script;
  private readonly placeholders: Placeholders;
  private moves: readonly Move[];
  private parts: Parts;

  /** Throws `ScenarioError` if a step is impossible. */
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

  get script(): Script {
    return { ...this.opened, moves: this.moves, now: this.run.nowMicros };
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

  /** Makes a move now, in place of all later ones. Throws `ScenarioError`, and changes nothing, if it is invalid. */
  act(deed: Deed): void {
    const { made } = this.parts;
    const at = this.run.nowMicros;
    if (made >= MOVES_MAX || at + MOVE_MICROS > END_MICROS)
      throw new ScenarioError(said`the session has reached its limit: rewind it, or start over`);
    const move: Move =
      'step' in deed
        ? { at, step: deed.step }
        : { at, ...deed, argv: mapCommand(deed.argv, (password) => this.placeholders.for(password)) };
    if (!('step' in move)) checkTyped(move, this.opened.setup, 'command');
    this.make(move);
    this.moves = [...this.moves.slice(0, made), move];
    this.goTo(at + MOVE_MICROS);
  }

  private make(move: Move): void {
    if ('step' in move) this.run.inject(move.step);
    else this.parts.consoles.type(move);
    this.parts.made++;
  }
}
