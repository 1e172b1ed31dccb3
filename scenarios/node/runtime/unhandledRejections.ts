/**
 * Collects unhandled promise rejections during a run. Node reports them only when it is idle, which would be after the
 * run, so this file runs Node's queues itself. With no other ticks pending, that call has no other effect
 * and takes a tenth of a microsecond.
 */
import { runQueues } from '../internals/process.ts';

interface NodeProcess {
  emit(name: string, ...values: readonly unknown[]): boolean;
}

export interface Rejection {
  readonly reason: unknown;
  readonly promise: unknown;
}

export class UnhandledRejections {
  private readonly node: NodeProcess = process as unknown as NodeProcess;
  private readonly emit: NodeProcess['emit'] = this.node.emit;
  private found: Rejection[] = [];

  /** Returns the unhandled rejections since the last call, and hides them from the real process's listeners. */
  take(): readonly Rejection[] {
    const { node, found } = this;
    const { emit } = node;
    node.emit = this.interceptEmit;
    try {
      runQueues();
    } finally {
      node.emit = emit;
    }
    if (found.length > 0) this.found = [];
    return found;
  }

  private readonly interceptEmit = (name: string, ...values: readonly unknown[]): boolean => {
    if (name !== 'unhandledRejection') return this.emit.call(this.node, name, ...values);
    this.found.push({ reason: values[0], promise: values[1] });
    return true;
  };
}
