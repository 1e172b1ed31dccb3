/**
 * Promises that were rejected and that nobody has handled. Node tells of them when it is idle, which would be after the
 * run; `_tickCallback` is what it calls then, and does nothing else where nothing else waits. It costs a tenth of a
 * microsecond.
 */

/** Node's process, with what is there but not written down. */
interface NodeProcess {
  _tickCallback?(): void;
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

  /** Those since the last call. Nobody else hears of them. */
  take(): readonly Rejection[] {
    const { node, found } = this;
    const { emit } = node;
    node.emit = this.heard;
    try {
      node._tickCallback?.();
    } finally {
      node.emit = emit;
    }
    if (found.length > 0) this.found = [];
    return found;
  }

  private readonly heard = (name: string, ...values: readonly unknown[]): boolean => {
    if (name !== 'unhandledRejection') return this.emit.call(this.node, name, ...values);
    this.found.push({ reason: values[0], promise: values[1] });
    return true;
  };
}
