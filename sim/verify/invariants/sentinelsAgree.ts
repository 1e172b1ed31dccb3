/**
 * Liveness invariant: at the end, all running sentinels report the same address for each primary, that of the newest
 * configuration. Sentinels that were partitioned, paused or started too recently to learn of it are not checked.
 */
import type { Bytes, Note } from '../../../engine/index.ts';
import { type Phrase, joinMessages, phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type FinalState, resultOf } from '../check.ts';
import { type SentinelView, primaryReportedBy, watchedNames } from '../views/sentinelView.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/**
 * The time that a sentinel may need to learn of a new primary. It takes 15 s to drop a dead connection, 1 s to
 * reconnect, and 2 s until the next hello message. The sentinel that sends the message may need the same time again.
 */
export const PROPAGATION_MS_MAX = 40_000;

export class SentinelsAgree implements Check {
  readonly name = 'sentinels-agree';
  readonly isSafety = false;
  private readonly now: () => number;
  private readonly lastHindered: (view: SentinelView) => number | null;
  /** The time of each sentinel's first instrumentation event since its last start. */
  private readonly upSince: Map<SentinelView, { readonly start: number; readonly at: number }> = new Map();

  /** `lastHindered` returns when a fault last affected a sentinel, in simulated microseconds, or null if none did. */
  constructor(now: () => number, lastHindered: (view: SentinelView) => number | null) {
    this.now = now;
    this.lastHindered = lastHindered;
  }

  sentinelNote(view: SentinelView, _note: Note): void {
    const { starts } = view.process;
    if (this.upSince.get(view)?.start !== starts) this.upSince.set(view, { start: starts, at: this.now() });
  }

  finish({ sentinels, now, steadyUntil = now }: FinalState): CheckResult {
    const living = sentinels.filter((view) => view.isAlive);
    const judged = living.filter((view) => this.hadTimeToLearn(view, steadyUntil));
    if (judged.length < 2) {
      return resultOf(
        'not exercised',
        phrase('sentinels.fewUnhindered', { count: judged.length, ms: PROPAGATION_MS_MAX }),
        0,
      );
    }
    const names = watchedNames(judged);
    const problems = names.flatMap((name) => this.disagreement(name, living, judged));
    if (problems.length > 0) return resultOf('violated', joinMessages(problems));
    if (names.length === 0) return resultOf('not exercised', phrase('sentinels.nothingWatched'), 0);
    const left = living.filter((view) => !judged.includes(view)).map((view) => view.name);
    const primaries = joinMessages(
      names.map((name) =>
        phrase('sentinels.primary', { name, primary: primaryReportedBy(living, name) ?? phrase('sentinels.nowhere') }),
      ),
      'list',
    );
    const agreed = { count: judged.length, primaries };
    return resultOf(
      'holds',
      left.length === 0
        ? phrase('sentinels.agree', agreed)
        : phrase('sentinels.agreeOthers', { ...agreed, nodes: left.join(', ') }),
      judged.length,
    );
  }

  private hadTimeToLearn(view: SentinelView, now: number): boolean {
    const since = Math.max(this.upSince.get(view)?.at ?? now, this.lastHindered(view) ?? 0);
    return view.process.state === 'running' && now - since >= PROPAGATION_MS_MAX * MICROS_PER_MS;
  }

  private disagreement(name: Bytes, living: readonly SentinelView[], judged: readonly SentinelView[]): Phrase[] {
    const right = primaryReportedBy(living, name);
    return judged.flatMap((view) => {
      const watched = view.watched.get(name);
      if (watched === undefined || watched.primary === right) return [];
      return [
        phrase('sentinels.differ', {
          node: view.name,
          primary: watched.primary ?? phrase('found.nobody'),
          epoch: watched.configEpoch,
          name,
          right: right ?? phrase('found.nobody'),
        }),
      ];
    });
  }
}
