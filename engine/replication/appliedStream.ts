/**
 * Counts the bytes of our primary's stream when they are applied, and passes them on exactly as they came.
 *
 * Always holds: inside an open MULTI nothing is counted, so that a link that breaks there resumes at the MULTI; a
 * command that waits until a pause is over is counted when it has run.
 * Source: commandProcessed in networking.c of Redis 7.0.
 */
import { sizeOf } from '../core/ballast.ts';
import { type Bytes, EMPTY, join } from '../core/bytes.ts';
import { replOffset } from '../core/units.ts';
import type { ReplicationServices } from './services.ts';

/** The planted bug `offsetNotAdvanced` leaves out one command in this many. */
const UNCOUNTED_PERIOD = 50;

export class AppliedStream {
  private readonly services: Pick<ReplicationServices, 'bugs' | 'history' | 'host'>;
  private readonly pass: (chunk: Bytes) => void;
  /** Applied inside an open MULTI, and not counted yet. */
  private uncounted: Bytes[] = [];
  /** The command that waits until a pause is over. */
  private heldBack: Bytes = EMPTY;
  private appliedCount = 0;
  /** A command of the present unit was refused for lack of memory. */
  private leavesOut = false;

  constructor(services: AppliedStream['services'], pass: (chunk: Bytes) => void) {
    this.services = services;
    this.pass = pass;
  }

  /** Bytes of returned commands that are not counted yet. */
  get waitingLength(): number {
    return this.uncounted.reduce((sum, frame) => sum + frame.length, this.heldBack.length);
  }

  /** A command waits until a pause is over. The decoder forgets its bytes as soon as more arrives. */
  holdBack(frame: Bytes): void {
    if (this.heldBack === EMPTY) this.heldBack = frame;
  }

  /** There is no memory for the command that came last. What stands with it between MULTI and EXEC is left out too. */
  leaveOut(): void {
    this.leavesOut = true;
  }

  /** A command was applied. `decoded`: its bytes, unless it was held back. */
  applied(decoded: Bytes, isInMulti: boolean): void {
    const frame = this.heldBack === EMPTY ? decoded : this.heldBack;
    this.heldBack = EMPTY;
    if (this.services.bugs.offsetNotAdvanced && ++this.appliedCount % UNCOUNTED_PERIOD === 0) return;
    if (isInMulti) this.uncounted.push(frame);
    else if (this.uncounted.length === 0) this.count(frame);
    else {
      const unit = join([...this.uncounted, frame]);
      this.uncounted = [];
      this.count(unit);
    }
  }

  private count(unit: Bytes): void {
    const { host, history } = this.services;
    if (this.leavesOut)
      host.note({
        kind: 'leftOut',
        id: history.id,
        offset: replOffset(history.position + sizeOf(unit, host.ballast !== undefined)),
      });
    this.leavesOut = false;
    this.pass(unit);
  }

  /** The stream has ended. Returns whether that was inside an open MULTI. */
  end(): boolean {
    const wasInMulti = this.uncounted.length > 0;
    this.uncounted = [];
    this.heldBack = EMPTY;
    this.leavesOut = false;
    return wasInMulti;
  }
}
