/** The interface of an invariant: it receives instrumentation events during the run and gives a verdict at the end. */
import type { CauseId, Micros, Note } from '../../engine/index.ts';
import type { Call } from '../world/client/call.ts';
import type { ProcessEnd } from '../world/machine/simProcess.ts';
import type { LockConflict } from '../model/report.ts';
import { type Phrase, type Wording, phrase, phraseOf, renderMessage } from '../base/text/phrase.ts';
import type { Verdict } from '../model/scenario.ts';
import type { ClusterView } from './views/clusterView.ts';
import type { HistoryTree } from './views/historyTree.ts';
import type { NodeView } from './views/nodeView.ts';
import type { SentinelView } from './views/sentinelView.ts';
import type { Serving } from './views/serving.ts';

/** The state that invariants see at the end of a run. */
export interface FinalState {
  readonly tree: HistoryTree;
  readonly views: readonly NodeView[];
  /** The sentinels, sorted by name. */
  readonly sentinels: readonly SentinelView[];
  /** When the recovery phase began: the time after the last fault has ended, in which the deployment can recover. */
  readonly settledFrom: Micros;
  /** The cluster nodes, sorted by name. */
  readonly clusterNodes: readonly ClusterView[];
  /**
   * The nodes that accept writes, as clients would find them: the node that their configured name resolves to, the
   * primary reported by the sentinels, or the owner of the key's slot in a cluster.
   */
  readonly serving: Serving;
  readonly now: Micros;
  /** The time at which the run was planned to end. Set if the run stopped early because it reached a steady state. */
  readonly steadyUntil?: Micros;
}

/** An event or a value that an invariant compared. */
export interface Observation {
  /** The simulated time, in microseconds. */
  readonly at: number;
  /** The server or client at which the observation was made. */
  readonly node: string;
  /** The trace event that the node was handling, if any. */
  readonly event?: number;
  /** A description of the observation, as a complete sentence. */
  readonly what: Wording;
}

export interface CheckResult {
  readonly verdict: Verdict;
  readonly detail: string;
  /** The `detail` text in localisable form. Absent for custom invariants. */
  readonly phrase?: Phrase;
  /** The number of cases that the invariant checked. It shows whether the runs exercised the invariant at all. */
  readonly comparisons?: number;
  /** The trace event ID of the invariant's first violation. */
  readonly event?: CauseId;
  /** The trace event IDs of all violations of the invariant. */
  readonly events?: ReadonlySet<CauseId>;
  /** The evidence for the first violation. The latest observation gives the time of the violation. */
  readonly observations?: readonly Observation[];
  /** The client calls that prove the violation, sorted by invocation time. */
  readonly evidence?: readonly Call[];
  /** The first lock that two clients held at the same time. */
  readonly lock?: LockConflict;
}

export interface Check {
  readonly name: string;
  /**
   * Whether this is a safety invariant. A safety invariant must hold at all times, even if the scenario does not list
   * it. A liveness invariant is evaluated only at the end.
   */
  readonly isSafety: boolean;
  /** The kinds of instrumentation event to pass to `note`. Default: all. */
  readonly hears?: readonly Note['kind'][];
  /** Called for an instrumentation event of a data node, after the view has been updated. */
  note?(view: NodeView, note: Note, cause: CauseId): void;
  /** Called when the node's process exits, after the view has been updated. */
  ended?(view: NodeView, end: ProcessEnd): void;
  /** Called for every instrumentation event of a sentinel, after its view has been updated. */
  sentinelNote?(view: SentinelView, note: Note, cause: CauseId): void;
  finish(state: FinalState): CheckResult;
}

/** A check that needs only the clients' history, so it can judge real servers too. */
export interface HistoryCheck extends Check {
  finish(): CheckResult;
}

/**
 * Records that a violated invariant has disproved an assumption about the servers, such as that WAIT counts only
 * replicas that have the write. The assumption can then no longer be used to classify a lost write as expected. See
 * `disprovedAssumptions.ts`.
 */
export interface DisprovedAssumption {
  /** The check that was violated. */
  readonly check: string;
  /** The subject of the disproved assumption. */
  readonly about: 'positions' | 'promotions' | 'acceptance' | 'waits';
  /** The trace event ID of the invariant's first violation, or 0 if the violation concerns the whole run. */
  readonly since: number;
  /** The trace event IDs of all violations of the invariant. */
  readonly events: ReadonlySet<number>;
}

/** Builds an invariant's result. The detail is stored in English and, unless it is a plain string, for translation. */
export const resultOf = (verdict: Verdict, detail: Wording, comparisons?: number): CheckResult => ({
  verdict,
  detail: renderMessage(detail),
  ...phraseOf(detail),
  ...(comparisons === undefined ? {} : { comparisons }),
});

/** Adds `count` to a message's values, so that its noun is rendered in the singular or plural. */
const counting = (what: Wording, count: number): Wording =>
  typeof what === 'string' ? what : { ...what, values: { ...what.values, count } };

/** The result of a check that found no violation: `holds`, or `not exercised` if nothing was compared. */
export const comparedAll = (comparisons: number, what: Wording): CheckResult =>
  comparisons === 0
    ? resultOf('not exercised', phrase('found.none', { what }), 0)
    : resultOf('holds', phrase('found', { count: comparisons, what: counting(what, comparisons) }), comparisons);

/** Returns a `violated` result that describes the first violation and counts the rest. */
export const violated = (first: Wording, count: number, comparisons: number): CheckResult =>
  resultOf('violated', count > 1 ? phrase('found.more', { first, count: count - 1 }) : first, comparisons);

/** Keeps the first violation of a safety invariant and counts the rest. */
export class Violations {
  private first: { readonly detail: Wording; readonly event: CauseId } | null = null;
  private readonly events: Set<CauseId> = new Set();
  private observations: readonly Observation[] = [];
  private count = 0;

  /** Records a violation. Reports and the timeline show the first violation's `observations` as evidence. */
  add(detail: Wording, event: CauseId, observations: readonly Observation[] = []): void {
    if (this.count++ === 0) this.observations = observations;
    this.events.add(event);
    this.first ??= { detail, event };
  }

  /** Builds the result. `what` names the things that were compared; the report prefixes it with their count. */
  result(comparisons: number, what: Wording): CheckResult {
    return this.first === null
      ? comparedAll(comparisons, what)
      : {
          ...violated(this.first.detail, this.count, comparisons),
          event: this.first.event,
          events: this.events,
          observations: this.observations,
        };
  }
}
