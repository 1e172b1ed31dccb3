/**
 * Invariant: a cluster replica requests votes only while its data is fresh. The data is fresh if the link to the
 * primary has been down for at most `repl-ping-replica-period` plus (`cluster-replica-validity-factor` + 1) node
 * timeouts. A manual failover does not need fresh data.
 *
 * Redis counts this time in whole seconds, so one second more is allowed. Source: clusterHandleSlaveFailover in
 * cluster.c of Redis 7.0.
 */
import { CLUSTER_BY_HAND, type CauseId, type Note } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { observe } from '../evidence/observations.ts';

const ROUNDING_MS = 1000;

export interface FreshnessDependencies {
  /** The maximum data age of each node, in simulated ms. Nodes with a validity factor of 0 have no entry. */
  readonly limitMs: ReadonlyMap<NodeView, number>;
  /** The simulated time, in microseconds. */
  now(): number;
}

export class OnlyFreshElected implements Check {
  readonly name = 'only-fresh-replicas-elected';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['cluster', 'sync', 'history'];
  private readonly deps: FreshnessDependencies;
  /** When each node's replication link went down, or when it started unconnected. Connected nodes have no entry. */
  private readonly downSince: Map<NodeView, number> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  constructor(deps: FreshnessDependencies) {
    this.deps = deps;
  }

  note(view: NodeView, note: Note, cause: CauseId): void {
    if (note.kind === 'sync') {
      if (note.state === 'connected') this.downSince.delete(view);
      else this.markLinkDown(view);
    } else if (note.kind === 'history') this.markDownAtStart(view, note.reason);
    else if (note.kind === 'cluster' && note.event === 'election' && note.detail !== CLUSTER_BY_HAND)
      this.judge(view, cause);
  }

  ended(view: NodeView): void {
    this.downSince.delete(view);
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.ages'));
  }

  private markLinkDown(view: NodeView): void {
    if (!this.downSince.has(view)) this.downSince.set(view, this.deps.now());
  }

  private markDownAtStart(view: NodeView, reason: string): void {
    if (reason === 'start' || reason === 'load') this.markLinkDown(view);
  }

  private judge(view: NodeView, cause: CauseId): void {
    const limitMs = this.deps.limitMs.get(view);
    if (limitMs === undefined || view.process.machine.clockWasWrong) return;
    this.compared++;
    const since = this.downSince.get(view);
    if (since === undefined) return;
    const ageMs = Math.floor((this.deps.now() - since) / MICROS_PER_MS);
    if (ageMs <= limitMs + ROUNDING_MS) return;
    const node = view.name;
    this.violations.add(phrase('election.oldData', { node, ageMs, limitMs }), cause, [
      { at: since, node, what: phrase('seen.unlinked', { node }) },
      observe(view, phrase('seen.standsStale', { node, ageMs, limitMs })),
    ]);
  }
}
