/**
 * On a replica, adds the primary's stream to the offset as it is applied, and forwards it unchanged.
 *
 * Invariant: nothing is counted inside an open MULTI, so a link that breaks there resumes at the MULTI. A command
 * postponed by a client pause is counted only once it has run.
 * Source: commandProcessed in networking.c of Redis 7.0.
 */
import { sizeOf } from '../core/ballast.ts';
import { type Bytes, EMPTY, join } from '../core/bytes.ts';
import { replOffset } from '../core/units.ts';
import type { ReplicationServices } from './services.ts';

/** The injected bug `offsetNotAdvanced` fails to count one command in this many. */
const UNCOUNTED_PERIOD = 50;

export class AppliedStream {
  private readonly services: Pick<ReplicationServices, 'bugs' | 'history' | 'host'>;
  private readonly forward: (chunk: Bytes) => void;
  /** The commands received inside an open MULTI, which are not yet counted in the offset. */
  private uncounted: Bytes[] = [];
  /** The bytes of a command that is postponed until a client pause ends. */
  private heldBack: Bytes = EMPTY;
  private appliedCount = 0;
  /** Whether the current command or transaction was rejected for lack of memory. */
  private leavesOut = false;

  constructor(services: AppliedStream['services'], pass: (chunk: Bytes) => void) {
    this.services = services;
    this.forward = pass;
  }

  /** The size of the commands that have been decoded but not yet counted in the offset. */
  get waitingLength(): number {
    return this.uncounted.reduce((sum, frame) => sum + frame.length, this.heldBack.length);
  }

  /**
   * Saves the bytes of a command postponed by a client pause, because the decoder discards them when more data arrives.
   */
  holdBack(frame: Bytes): void {
    if (this.heldBack === EMPTY) this.heldBack = frame;
  }

  /** Records that the last command was skipped for lack of memory, together with the rest of its transaction. */
  leaveOut(): void {
    this.leavesOut = true;
  }

  /** Called when a command has been applied. `decoded` holds its bytes, unless `holdBack` saved them. */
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
    this.forward(unit);
  }

  /** Resets the state when the stream ends. Returns whether it ended inside an open MULTI. */
  end(): boolean {
    const wasInMulti = this.uncounted.length > 0;
    this.uncounted = [];
    this.heldBack = EMPTY;
    this.leavesOut = false;
    return wasInMulti;
  }
}
