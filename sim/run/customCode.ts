/**
 * The types of a library user's custom code: invariants, workloads and a property, created afresh for each run.
 *
 * A module that every worker can load exports one or more of them under these names:
 *
 *     export const check = ({ history, now }) => ({
 *       name: 'no-slow-writes', isSafety: true,
 *       finish: () => ({ verdict: 'holds', detail: '…', comparisons: history.operations.length }),
 *     });
 *
 *     export const workload = ({ connect, every }) => ({
 *       name: 'orders', zone: 'zone-a',
 *       program: (host) => {
 *         const client = connect(host, { timeoutMs: 500 });
 *         let count = 0;
 *         every(host, 100, () => client.add('orders', `order:${count++}`, ({ outcome }) => { … }));
 *       },
 *     });
 *
 *     export const property = ({ ledger }) => (ledger.lost <= 100 ? null : `${ledger.lost} writes were lost`);
 *
 * All three also receive `always` and `sometimes`: see `assertionRecorder.ts`.
 *
 * Custom code must depend only on its arguments (no clock, no randomness, no state that outlives the run), or the same
 * seed no longer reproduces the run. `Check` documents when each of its methods is called.
 */
import type { Bytes, Host } from '../../engine/index.ts';
import type { AppWorkload } from '../applications/appHost.ts';
import type { Check } from '../verify/check.ts';
import type { Statements } from '../verify/assertionRecorder.ts';
import type { HistoryTree } from '../verify/views/historyTree.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { History } from '../world/client/history.ts';
import type { OwnClient, OwnClientOptions } from '../world/client/customClient.ts';
import type { Recorder } from '../world/client/workload.ts';
import type { AppReport } from '../model/report.ts';
import type { ExpandedScenario } from '../model/scenario.ts';
import type { BinaryRun } from '../world/machine/serverProgram.ts';
import type { RestartPolicy } from '../model/topology/topology.ts';

/** What a custom invariant can access, in addition to the instrumentation events that it receives. */
export interface CheckContext extends Statements {
  readonly scenario: ExpandedScenario;
  /** The clients' requests and replies. Grows as the run proceeds. */
  readonly history: History;
  /** The ancestry of the replication IDs. */
  readonly tree: HistoryTree;
  /** The data nodes, sorted by name. */
  readonly views: readonly NodeView[];
  /** The simulated time, in microseconds. */
  now(): number;
}

export type CheckFactory = (context: CheckContext) => Check;

export interface WorkloadContext extends Statements {
  readonly scenario: ExpandedScenario;
  /** Records operations so that the write ledger tracks them. Use `recorder.history.invoke(…)` and `complete(…)`. */
  readonly recorder: Recorder;
  /**
   * Creates a client for the workload. It connects in the way that matches the deployment (through Sentinel, as a
   * cluster client, or directly to the primary) unless `options.to` is set. See `OwnClient` for how it handles lost
   * connections and failovers.
   *
   * Throws `ScenarioError` if the deployment can be reached in more than one way.
   */
  connect(host: Host, options?: OwnClientOptions): OwnClient;
  /** Calls `tick` immediately and then every `periodMs` of simulated time, until the workload phase ends. */
  every(host: Host, periodMs: number, tick: () => void): void;
}

/** A key that is read back at the end of the run and compared with the write ledger. */
export interface OwnKey {
  readonly key: Bytes;
  /** `true` for a set of unique members (SADD), `false` for a register (SET). */
  readonly isSet: boolean;
}

export interface OwnWorkload {
  /** A name that is unique within the simulation. */
  readonly name: string;
  readonly zone: string;
  /**
   * The keys of operations that the workload records itself. Keys written with a client's `add` and `set` are
   * registered automatically.
   */
  readonly keys?: readonly OwnKey[];
  /**
   * The workload's code, which runs on its own machine. Use `connect` to get a client, or `RedisClient` for a single
   * raw connection.
   */
  readonly program: (host: Host) => void;
  /** The restart policy of the workload's process. Default: `no`. */
  readonly restart?: RestartPolicy;
  /** Returns the workload's section of the run report. */
  readonly report?: () => AppReport;
}

export type WorkloadFactory = (context: WorkloadContext) => OwnWorkload | AppWorkload;

/** Sets up the real server binaries for a run. Called once per run. */
export type BinaryFactory = (scenario: ExpandedScenario) => BinaryRun;

/** The custom code of a run. */
export interface OwnParts {
  /** Custom invariants. */
  readonly checks?: readonly CheckFactory[];
  /** Custom workloads. */
  readonly workloads?: readonly WorkloadFactory[];
  /** Runs real servers in place of the engine. The library sets it from its option `binary`. */
  readonly realServers?: BinaryFactory | undefined;
}
