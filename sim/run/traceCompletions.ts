/** Adds a trace record whenever a client's call completes, with or without a reply. */
import { type CauseId, InvariantError } from '../../engine/index.ts';
import { describeCall, describeResult } from '../world/client/call.ts';
import { type History, type OperationOutcome, describeOperation } from '../world/client/history.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import type { Kernel } from '../base/time/kernel.ts';
import { KIND } from '../base/time/kinds.ts';
import type { TraceDetail } from '../base/time/traceEvent.ts';
import { bytesText } from '../base/text/bytesText.ts';

const OUTCOMES: readonly OperationOutcome[] = ['pending', 'ok', 'failed', 'unknown'];

export interface CompletionTraceDependencies {
  readonly kernel: Kernel;
  readonly history: History;
  readonly processes: ReadonlyMap<string, SimProcess>;
  /** The faults that affected a client or its server since the call was sent. */
  faultsSince(client: SimProcess, invokedAt: number): readonly CauseId[];
}

interface CompletedCall {
  readonly client: string;
  readonly index: number;
  readonly outcome: OperationOutcome;
  readonly invokedAt: number;
}

export const traceCompletions = ({ kernel, history, processes, faultsSince }: CompletionTraceDependencies): void => {
  const record = (
    ended: CompletedCall,
    what: () => string,
    more: (client: SimProcess) => TraceDetail = () => ({}),
  ): void => {
    const client = processes.get(ended.client);
    if (client === undefined) throw new InvariantError(`a call from ${ended.client}, which is not a client`);
    const { index, outcome, invokedAt } = ended;
    kernel.observe(
      KIND.complete,
      client.node,
      index,
      OUTCOMES.indexOf(outcome),
      kernel.tracing ? { outcome, operation: what(), invokedAt, ...more(client) } : null,
    );
  };
  history.onCompleted((operation) =>
    record(
      operation,
      () => describeOperation(operation),
      (client) => {
        const because = operation.outcome === 'unknown' ? faultsSince(client, operation.invokedAt) : [];
        return because.length === 0 ? {} : { because };
      },
    ),
  );
  history.onReadCompleted((read) => record(read, () => `read ${bytesText(read.key)}`));
  history.onCallCompleted((call) =>
    record(
      call,
      () => describeCall(call),
      () => (call.outcome === 'ok' && call.result !== null ? { result: describeResult(call.result) } : {}),
    ),
  );
};
