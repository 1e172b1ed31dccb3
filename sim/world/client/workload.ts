/**
 * The client loop shared by all workloads. An open loop sends at a fixed rate, and a closed loop sends after the
 * previous reply. An operation that times out closes its connection. If there is no connection, an operation fails
 * without being sent, and the client tries to reconnect. The classes in `work/` decide what to send and interpret the
 * replies.
 */
import { type Bytes, type Host, ms } from '../../../engine/index.ts';
import { type ClientRecord, DISCONNECTED } from './clientRecord.ts';
import { OperationClient } from './operationClient.ts';
import { recordOf } from './history.ts';
import { LibraryClient } from './libraryClient.ts';
import { locatedClient } from './locate.ts';
import { longestPeriodMs, periodMs } from './rates.ts';
import type { ServerClient } from './serverClient.ts';
import { CommandsWork } from './work/commandsWork.ts';
import { CounterWork } from './work/counterWork.ts';
import { type WriterSpec, workloadKeys } from './work/keys.ts';
import { LedgerWork } from './work/ledgerWork.ts';
import { LOCK_DEFAULT, LockWork } from './work/lockWork.ts';
import { MultiKeyWork } from './work/multiKeyWork.ts';
import { QueueWork } from './work/queueWork.ts';
import { SharedRegisterWork } from './work/sharedRegisterWork.ts';
import type {
  OperationResult,
  OperationSource,
  Recorder,
  WorkloadClientContext,
  WorkloadOperation,
} from './work/operationSource.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { RequestThinning } from './requestThinning.ts';

export { type WriterSpec, isWriter, workloadKeys } from './work/keys.ts';
export type { Recorder } from './work/operationSource.ts';

/**
 * Returns a workload client as a Host program. `phaseMs` delays its start, so that clients do not send simultaneously.
 */
export const workloadClient =
  (spec: WriterSpec, recorder: Recorder, phaseMs: number, pace?: RequestThinning) =>
  (host: Host): void => {
    new WorkloadClient(spec, recorder, host, pace).start(phaseMs);
  };

const workOf = (spec: WriterSpec, worker: WorkloadClientContext): OperationSource => {
  switch (spec.kind) {
    case 'setAdd':
    case 'register':
      return new LedgerWork(worker, { ...spec, kind: spec.kind });
    case 'sharedRegister':
      return new SharedRegisterWork(worker);
    case 'queue':
      return new QueueWork(worker, spec);
    case 'counter':
      return new CounterWork(worker);
    case 'lock':
      return new LockWork(worker, spec.lock ?? LOCK_DEFAULT);
    case 'multiKey':
      return new MultiKeyWork(worker);
    case 'commands':
      return new CommandsWork(worker, spec);
  }
};

class WorkloadClient {
  private readonly spec: WriterSpec;
  private readonly recorder: Recorder;
  private readonly host: Host;
  private readonly client: ServerClient;
  private readonly work: OperationSource;
  private readonly pace: RequestThinning | undefined;
  /** The client's latest operation, or null once that operation has succeeded. */
  private unserved: WorkloadOperation | null = null;
  /** The number of the current or last connection. A cluster client uses one number for all its connections. */
  private connections = 0;
  private readonly tickLater = (): void => this.tick();

  constructor(spec: WriterSpec, recorder: Recorder, host: Host, pace: RequestThinning | undefined) {
    this.pace = pace;
    this.spec = spec;
    this.recorder = recorder;
    this.host = host;
    this.work = workOf(spec, { name: spec.name, host, recorder, keys: workloadKeys(spec) });
    const events = { opened: (): void => this.opened() };
    this.client =
      spec.like === undefined
        ? locatedClient(host, spec, spec.timeoutMs, events)
        : new LibraryClient(host, spec.like, spec, events);
  }

  start(phaseMs: number): void {
    this.client.open();
    this.host.setTimer(ms(phaseMs), this.tickLater);
  }

  private get periodMs(): number {
    return periodMs(this.spec, this.recorder.now() / MICROS_PER_MS);
  }

  private get isClosedLoop(): boolean {
    return this.spec.loop === 'closed';
  }

  private tick(): void {
    if (this.recorder.now() >= this.recorder.stopAtMicros) {
      this.client.end('workload over');
      return;
    }
    if (!this.isClosedLoop) this.host.setTimer(ms(this.periodMs), this.tickLater);
    if (this.pace?.skips(this.recorder.now(), this.client.isOpen && this.unserved === null) === true) {
      this.work.skip?.();
      return;
    }
    const operation = this.work.next(this.connections);
    this.unserved = operation;
    if (operation === null) {
      this.next();
      return;
    }
    const record = recordOf(this.recorder.history, this.spec.name, this.recorder.now(), longestPeriodMs(this.spec));
    if (!this.client.isOpen) {
      record.failed(DISCONNECTED);
      operation.complete('failed');
      this.client.open();
      this.next();
      return;
    }
    this.send(operation, record);
  }

  /** Schedules the next operation of a closed loop, after the previous one has ended. */
  private next(): void {
    if (this.isClosedLoop) this.host.setTimer(ms(this.spec.thinkMs ?? this.periodMs), this.tickLater);
  }

  private send(operation: WorkloadOperation, record: ClientRecord): void {
    const operationClient = new OperationClient(this.host, this.client, operation.key, this.spec.timeoutMs);
    operation.send(operationClient, (end) => {
      operationClient.finish(record, this.recorder.now());
      this.answered(operation, end);
    });
  }

  private answered(operation: WorkloadOperation, end: OperationResult): void {
    if (end === 'ok' && operation === this.unserved) this.unserved = null;
    operation.complete(end);
    this.next();
    // A server that refuses writes is not the primary we want: look for another one.
    if (end === 'refused') this.client.close('writes refused', operation.key);
  }

  private opened(): void {
    this.connections++;
    const remote: Bytes | null = this.client.remote;
    if (remote !== null) this.host.note({ kind: 'belief', primary: remote });
  }
}
