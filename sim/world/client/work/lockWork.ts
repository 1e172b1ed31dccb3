/**
 * The `lock` workload: acquires a lock with SET NX PX and a token, holds it, then releases it with WATCH, GET, MULTI,
 * DEL and EXEC. The client assumes that it holds the lock from the reply to SET until it sends the release or the lease
 * expires. It measures the lease on its own clock, from the moment it sent SET.
 */
import { type Bytes, type Reply, bytes } from '../../../../engine/index.ts';
import type { LockSpec } from '../../../model/scenario.ts';
import type { ServerClient } from '../serverClient.ts';
import { compareAndSet } from './compareAndSet.ts';
import {
  CallOperation,
  type OperationResult,
  type OperationSource,
  SingleRequestOperation,
  type WorkloadClientContext,
  type WorkloadOperation,
} from './operationSource.ts';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';

export const LOCK_DEFAULT: LockSpec = { leaseMs: 5000, holdMs: 2000 };

interface Hold {
  readonly key: Bytes;
  readonly token: Bytes;
  /** When the client's work under the lock is done. `overAt` is when the lease expires. */
  readonly doneAt: number;
  readonly overAt: number;
}

export class LockWork implements OperationSource {
  private readonly worker: WorkloadClientContext;
  private readonly spec: LockSpec;
  private hold: Hold | null = null;
  private isAsking = false;
  private sent = 0;

  constructor(worker: WorkloadClientContext, spec: LockSpec) {
    this.worker = worker;
    this.spec = spec;
  }

  next(process: number): WorkloadOperation | null {
    const { worker, hold } = this;
    const now = worker.recorder.now();
    if (this.isAsking || (hold !== null && now < Math.min(hold.doneAt, hold.overAt))) return null;
    this.isAsking = true;
    this.hold = null;
    if (hold !== null && now < hold.overAt) return new Release(worker, process, hold, () => this.ended());
    const ordinal = this.sent++;
    const key = worker.keys[ordinal % worker.keys.length] as Bytes;
    const token = bytes(`${worker.name}:${ordinal}`);
    const { leaseMs } = this.spec;
    return new Acquire(worker, process, key, token, leaseMs, (isHeld) => {
      this.ended();
      if (isHeld) this.held(key, token, now);
    });
  }

  private held(key: Bytes, token: Bytes, askedAt: number): void {
    const { leaseMs, holdMs } = this.spec;
    const now = this.worker.recorder.now();
    this.hold = { key, token, doneAt: now + holdMs * MICROS_PER_MS, overAt: askedAt + leaseMs * MICROS_PER_MS };
  }

  private ended(): void {
    this.isAsking = false;
  }
}

class Acquire extends SingleRequestOperation {
  private readonly ended: (isHeld: boolean) => void;

  constructor(
    worker: WorkloadClientContext,
    process: number,
    key: Bytes,
    token: Bytes,
    leaseMs: number,
    ended: (isHeld: boolean) => void,
  ) {
    const read = (reply: Reply): Bytes | null => (reply === null ? null : token);
    super(
      worker,
      process,
      { key, model: 'lock', what: 'acquire', argument: token, leaseMs },
      [bytes('SET'), key, token, bytes('NX'), bytes('PX'), bytes(String(leaseMs))],
      read,
    );
    this.ended = ended;
  }

  override complete(end: OperationResult): void {
    super.complete(end);
    this.ended(end === 'ok' && this.result !== null);
  }
}

class Release extends CallOperation {
  private readonly token: Bytes;
  private readonly ended: () => void;

  constructor(worker: WorkloadClientContext, process: number, { key, token }: Hold, ended: () => void) {
    super(worker, process, { key, model: 'lock', what: 'release', argument: token });
    this.token = token;
    this.ended = ended;
  }

  send(client: ServerClient, over: (end: OperationResult) => void): void {
    // Delete the lock only if it still has this token, because another client may hold it by now.
    compareAndSet(client, this.key, (found) => (found === this.token ? [bytes('DEL'), this.key] : null), over);
  }

  override complete(end: OperationResult): void {
    super.complete(end);
    this.ended();
  }
}
