/**
 * Invariant: a primary with `min-replicas-to-write` N executes no client write while fewer than N replicas are
 * attached. A replica is attached from when the primary grants it a sync until the primary drops it. Redis counts only
 * replicas with a recent ACK. Instrumentation events do not show ACKs, so this check is weaker than Redis's rule.
 *
 * Only non-blocking commands are checked, because Redis does not check `min-replicas-to-write` again when it unblocks a
 * command.
 * Source: processCommand, refreshGoodSlavesCount in Redis 7.0.
 */
import type { CauseId, Note } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observe, observeExecution } from '../evidence/observations.ts';

const NEVER_WAIT: readonly string[] = ['set', 'sadd', 'incr', 'rpush', 'lpush', 'hset', 'zadd'];

/** The states of a replica's connection in which the primary has not yet started the snapshot for its sync. */
const UNGRANTED: readonly string[] = ['waitStart', 'waitChannel', 'possiblyWaiting'];

export class MinReplicasStopWrites implements Check {
  readonly name = 'min-replicas-stop-writes';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['replica', 'write'];
  private readonly needed: ReadonlyMap<NodeView, number>;
  private readonly attached: Map<NodeView, number> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  /** `needed` gives the `min-replicas-to-write` of each node for which it is constant during the run. */
  constructor(needed: ReadonlyMap<NodeView, number>) {
    this.needed = needed;
  }

  note(view: NodeView, note: Note, cause: CauseId): void {
    const needed = this.needed.get(view);
    if (needed === undefined) return;
    const attached = this.attached.get(view) ?? 0;
    if (note.kind === 'replica') {
      if (note.event === 'full-sync' || note.event === 'partial-sync') this.attached.set(view, attached + 1);
      // A replica that was still waiting for its snapshot to begin was never counted as attached.
      else if (note.event === 'dropped' && !UNGRANTED.includes(note.detail))
        this.attached.set(view, Math.max(0, attached - 1));
    } else if (
      note.kind === 'write' &&
      view.role !== 'replica' &&
      NEVER_WAIT.includes((note.argv[0] ?? '').toLowerCase())
    ) {
      this.compared++;
      if (attached >= needed) return;
      this.violations.add(
        phrase('replication.tooFewAttached', {
          node: view.name,
          place: `${note.id.slice(0, 8)}:${note.offset}`,
          attached,
          needed,
        }),
        cause,
        [
          observe(view, phrase('seen.attached', { node: view.name, count: attached, needed })),
          observeExecution(view, note, cause),
        ],
      );
    }
  }

  ended(view: NodeView): void {
    this.attached.delete(view);
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.inStep'));
  }
}
