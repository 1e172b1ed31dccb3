/**
 * What a user of the library brings along: checks, workloads and a property of his own, made anew for each run.
 *
 * A module that every worker can load exports one or several of them by these names:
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
 *     export const property = ({ unavailableMs }) => (unavailableMs <= 60_000 ? null : `no writes for ${unavailableMs} ms`);
 *
 * All three get `always` and `sometimes` too: `check/statements.ts`.
 *
 * What must always hold: they depend on what they are given and on nothing else (no clock, no chance, no state that
 * outlives the run), or the same seed no longer gives the same run. `Check` says when which of its functions is called.
 */
import { type Bytes, type Host, NO_CAUSE } from '../../engine/index.ts';
import type { AppHost } from '../app/appHost.ts';
import type { Check } from '../check/check.ts';
import { StatementBook, type Statements } from '../check/statements.ts';
import type { HistoryTree } from '../check/views/historyTree.ts';
import type { NodeView } from '../check/views/nodeView.ts';
import type { History } from '../client/history.ts';
import type { OwnClient, OwnClientOptions } from '../client/ownClient.ts';
import type { Recorder } from '../client/workload.ts';
import { inWords, phrase } from '../text/phrase.ts';
import type { AppReport, RunReport, VerdictReport } from '../report.ts';
import type { ExpandedScenario } from '../scenario.ts';
import type { RestartPolicy } from '../topology/topology.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

/** What a check may look at, besides the notes that it hears. */
export interface CheckContext extends Statements {
  readonly scenario: ExpandedScenario;
  /** What the clients asked and heard; grows while the run goes on. */
  readonly history: History;
  /** How the replication IDs descend from one another. */
  readonly tree: HistoryTree;
  /** The data nodes, ordered by name. */
  readonly views: readonly NodeView[];
  /** Virtual microseconds. */
  now(): number;
}

export type CheckFactory = (context: CheckContext) => Check;

export interface WorkloadContext extends Statements {
  readonly scenario: ExpandedScenario;
  /** Where operations are recorded, so that the ledger follows them: `recorder.history.invoke(…)` and `complete(…)`. */
  readonly recorder: Recorder;
  /**
   * A client for the program. It goes the deployment's own way (by its sentinels, as a cluster, or to its primary)
   * unless `options.to` says another; what it does with lost connections and failovers, `OwnClient` says. Throws
   * `ScenarioError` where the deployment has several ways.
   */
  connect(host: Host, options?: OwnClientOptions): OwnClient;
  /** Calls `tick` every `periodMs` of virtual time, the first time at once, until the time of workloads is over. */
  every(host: Host, periodMs: number, tick: () => void): void;
}

/** A key that is read back at the end, and held against what the ledger says. */
export interface OwnKey {
  readonly key: Bytes;
  /** A set of unique members (SADD); otherwise a register (SET). */
  readonly isSet: boolean;
}

export interface OwnWorkload {
  /** Unique in the world. */
  readonly name: string;
  readonly zone: string;
  /** The keys of what it records itself; those that its clients write by `add` and `set` are known. */
  readonly keys?: readonly OwnKey[];
  /** Runs on a machine of its own, with what `connect` gives it; `RedisClient` is one bare connection. */
  readonly program: (host: Host) => void;
  /** How its process is started again when it ends; `no` when absent. */
  readonly restart?: RestartPolicy;
  /** What it tells of itself in the run's report. */
  readonly report?: () => AppReport;
}

/**
 * A program that knows nothing of the simulation, such as an application with its own packages. What it did is read off
 * its connections, and the ledger follows whatever it writes.
 */
export interface AppWorkload {
  /** Unique in the world. */
  readonly name: string;
  readonly zone: string;
  readonly restart?: RestartPolicy;
  /** Secrets that it knows besides the passwords of the deployment. They are removed from what it prints and sends. */
  readonly secrets?: readonly string[];
  /** Begins it, on a machine of its own; again after each restart. */
  readonly start: (host: AppHost) => void;
}

interface Properties {
  judge(report: RunReport, statements?: Statements): string | null | undefined;
}

/**
 * Looks at one run's report: what is wrong with it, or nothing. Campaigns hand it `always` and `sometimes`; who calls
 * it by hand need not.
 */
export type Property = Properties['judge'];

/** What a failure of a property is called, as if that were a check. */
export const PROPERTY_CHECK = 'property';

/** The report with what the property finds wrong. */
export const withProperty = (property: Property | null, report: RunReport): RunReport => {
  if (property === null) return report;
  const book = new StatementBook({ now: report.virtualMs * MICROS_PER_MS, cause: () => NO_CAUSE });
  const wrong = property(report, book) ?? null;
  const stated = book.results(report.verdicts.map(({ name }) => name));
  const failures = [
    ...stated
      .filter(({ verdict }) => verdict === 'violated')
      .map((one) => phrase('failure.violated', { check: one.name, detail: one.phrase ?? one.detail })),
    ...(wrong === null ? [] : [phrase('failure.property', { check: PROPERTY_CHECK, wrong })]),
  ];
  return {
    ...report,
    ok: report.ok && failures.length === 0,
    verdicts: [
      ...report.verdicts,
      ...stated.map(({ name, verdict, detail, phrase: said, comparisons = 0, isSometimes }): VerdictReport => ({
        name,
        verdict,
        expected: null,
        detail,
        ...(said === undefined ? {} : { phrase: said }),
        comparisons,
        ...(isSometimes === undefined ? {} : { isSometimes }),
      })),
    ],
    failures: [...report.failures, ...failures.map((failure) => inWords(failure))],
    failurePhrases: [...(report.failurePhrases ?? report.failures), ...failures],
  };
};

export type WorkloadFactory = (context: WorkloadContext) => OwnWorkload | AppWorkload;

export interface OwnParts {
  readonly checks?: readonly CheckFactory[];
  readonly workloads?: readonly WorkloadFactory[];
}
