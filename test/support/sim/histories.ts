/** Builds histories for tests of the consistency checkers, and provides a brute-force checker to compare them with. */
import { NO_CAUSE, bytes, micros } from '../../../engine/index.ts';
import type { Model } from '../../../sim/verify/consistency/model.ts';
import type { Call, CallKind, CallResult, DataModel } from '../../../sim/world/client/call.ts';

export interface CallSpec {
  readonly client?: string;
  readonly key?: string;
  readonly model: DataModel;
  readonly what: CallKind;
  readonly argument?: string | null;
  readonly result?: string | readonly string[] | null;
  readonly from: number;
  /** The completion time in microseconds, or null if the call got no reply. */
  readonly to: number | null;
  readonly outcome?: Call['outcome'];
  readonly leaseMs?: number;
}

export const resultOf = (result: CallSpec['result']): CallResult => {
  if (result === undefined || result === null) return null;
  return typeof result === 'string' ? bytes(result) : result.map((item) => bytes(item));
};

export const callsOf = (lines: readonly CallSpec[]): readonly Call[] =>
  lines.map((line, index) => ({
    index,
    client: line.client ?? `C${index}`,
    process: 1,
    key: bytes(line.key ?? 'k'),
    model: line.model,
    what: line.what,
    argument: line.argument === undefined || line.argument === null ? null : bytes(line.argument),
    leaseMs: line.leaseMs ?? 0,
    invokedAt: micros(line.from),
    completedAt: line.to === null ? null : micros(line.to),
    outcome: line.outcome ?? (line.to === null ? 'unknown' : 'ok'),
    result: resultOf(line.result),
    completedBy: NO_CAUSE,
  }));

/**
 * Returns whether the calls are linearizable, by trying every order with every subset of the unanswered calls. Suitable
 * only for a handful of calls.
 */
export const isLinearizable = (model: Model, calls: readonly Call[]): boolean => {
  const end = (call: Call): number => (call.outcome === 'ok' ? (call.completedAt ?? Infinity) : Infinity);
  const visit = (state: string, left: readonly Call[]): boolean => {
    if (left.every(({ outcome }) => outcome !== 'ok')) return true;
    const first = Math.min(...left.filter(({ outcome }) => outcome === 'ok').map(end));
    return left.some((call) => {
      if (call.invokedAt > first || call.outcome === 'failed') return false;
      // A read without a reply changes nothing, so it never needs to be part of the order.
      if (call.outcome !== 'ok' && call.what === 'read') return false;
      const after = model.step(state, call);
      return (
        after !== null &&
        visit(
          after,
          left.filter((other) => other !== call),
        )
      );
    });
  };
  return visit(model.initial, calls);
};
