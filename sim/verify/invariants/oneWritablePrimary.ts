/**
 * Liveness invariant: at the end, each monitored name has exactly one primary, the sentinels report it, and all other
 * running nodes replicate from it. This must hold within a time limit from the start of the recovery phase, or by the
 * end of the run if that is sooner.
 */
import type { Bytes, Note } from '../../../engine/index.ts';
import { type Phrase, joinMessages, phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type FinalState, resultOf } from '../check.ts';
import type { FindNode, MonitoredNodes } from '../views/monitoredNodes.ts';
import type { NodeView } from '../views/nodeView.ts';
import { type SentinelView, primaryReportedBy } from '../views/sentinelView.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/**
 * The time that sentinels may take to correct wrong roles: 15 s to reopen a dead connection, 10 s until the next INFO,
 * 8 s before a stale primary is demoted, and then that node's sync. This does not allow for another failover, which may
 * have to wait for twice `failover-timeout` (6 minutes by default) after the previous one.
 */
export const ROLE_CORRECTION_MS_MAX = 60_000;

export interface WritablePrimaryDependencies {
  readonly nodes: MonitoredNodes;
  readonly find: FindNode;
  /** The data nodes, sorted by name. */
  readonly views: readonly NodeView[];
  readonly sentinels: readonly SentinelView[];
  /** The simulated time, in microseconds. */
  readonly now: () => number;
}

export class OneWritablePrimary implements Check {
  readonly name = 'one-writable-primary';
  readonly isSafety = false;
  readonly hears: readonly Note['kind'][] = ['role', 'sync'];
  private readonly nodes: MonitoredNodes;
  private readonly find: FindNode;
  private readonly views: readonly NodeView[];
  private readonly sentinels: readonly SentinelView[];
  private readonly now: () => number;
  /**
   * For each primary name that sentinels monitor, since when it has had exactly one primary from which all other nodes
   * replicate. Null while that is not the case.
   */
  private readonly correctSince: Map<Bytes, number | null> = new Map();

  constructor({ nodes, find, views, sentinels, now }: WritablePrimaryDependencies) {
    this.nodes = nodes;
    this.find = find;
    this.views = views;
    this.sentinels = sentinels;
    this.now = now;
  }

  note(): void {
    this.updateCorrectSince();
  }

  ended(): void {
    this.updateCorrectSince();
  }

  sentinelNote(_view: SentinelView, note: Note): void {
    if (note.kind === 'belief') this.updateCorrectSince();
  }

  finish({ settledFrom }: FinalState): CheckResult {
    this.updateCorrectSince();
    const { names } = this.nodes;
    if (names.length === 0 || this.sentinels.every((view) => !view.isAlive)) {
      return resultOf('not exercised', phrase('primary.notWatched'), 0);
    }
    const problems = names.flatMap((name) => this.problem(name) ?? []);
    if (problems.length > 0) return resultOf('violated', joinMessages(problems));
    const latest = Math.max(...names.map((name) => this.correctSince.get(name) ?? 0));
    const afterMs = Math.max(0, Math.ceil((latest - settledFrom) / MICROS_PER_MS));
    if (afterMs > ROLE_CORRECTION_MS_MAX)
      return resultOf('violated', phrase('primary.late', { afterMs, limitMs: ROLE_CORRECTION_MS_MAX }));
    const isOne = names.length === 1;
    const found =
      afterMs === 0
        ? phrase(isOne ? 'primary.oneAtOnce' : 'primary.eachAtOnce')
        : phrase(isOne ? 'primary.oneAfter' : 'primary.eachAfter', { afterMs });
    return resultOf('holds', found, names.length);
  }

  private updateCorrectSince(): void {
    for (const name of this.nodes.names) {
      const isRight = this.problem(name) === null;
      const since = this.correctSince.get(name) ?? null;
      if (!isRight) this.correctSince.set(name, null);
      else if (since === null) this.correctSince.set(name, this.now());
    }
  }

  /**
   * Returns a problem, such as two primaries or a disconnected replica, among the nodes monitored as `name`, or null.
   */
  private problem(name: Bytes): Phrase | null {
    const members = this.views.filter((view) => view.isAlive && this.nodes.has(name, view));
    const primaries = members.filter((view) => view.role === 'primary');
    const [primary] = primaries;
    if (primary === undefined) return phrase('primary.noneOf', { name });
    if (primaries.length > 1)
      return phrase('primary.severalOf', { name, nodes: primaries.map((view) => view.name).join(', ') });
    const believed = primaryReportedBy(this.sentinels, name);
    if (believed === null || this.find(believed) !== primary) {
      return phrase('primary.notBelieved', { node: primary.name, name, believed: believed ?? phrase('found.nobody') });
    }
    const notFollowing = members.find(
      (view) =>
        view !== primary && (view.primary === null || this.find(view.primary) !== primary || view.sync !== 'connected'),
    );
    return notFollowing === undefined
      ? null
      : phrase('primary.notFollowed', { node: notFollowing.name, primary: primary.name });
  }
}
