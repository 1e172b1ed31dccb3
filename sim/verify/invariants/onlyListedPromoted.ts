/**
 * Invariant: sentinels promote only nodes that they can know of: direct replicas of a monitored primary, and former
 * primaries. A chained replica that no primary ever listed is unknown to them.
 */
import type { Bytes, CauseId, Note } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import type { FindNode, MonitoredNodes } from '../views/monitoredNodes.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { SentinelView } from '../views/sentinelView.ts';
import { observe } from '../evidence/observations.ts';

export class OnlyListedPromoted implements Check {
  readonly name = 'only-listed-replicas-promoted';
  readonly isSafety = true;
  private readonly nodes: MonitoredNodes;
  private readonly find: FindNode;
  /** The node that was at an address when a sentinel last mentioned it: its pod may have been replaced since. */
  private readonly known: Map<Bytes, NodeView> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  constructor(nodes: MonitoredNodes, find: FindNode) {
    this.nodes = nodes;
    this.find = find;
  }

  sentinelNote(view: SentinelView, note: Note, cause: CauseId): void {
    if (note.kind === 'sentinel' && note.instance !== null) {
      const there = this.find(note.instance);
      if (there !== null) this.known.set(note.instance, there);
    }
    if (note.kind !== 'selected') return;
    this.compared++;
    const node = this.find(note.replica) ?? this.known.get(note.replica) ?? null;
    const seen = [observe(view, phrase('seen.selects', { node: view.name, replica: note.replica }))];
    if (node === null)
      this.violations.add(phrase('election.noDataNode', { node: view.name, replica: note.replica }), cause, seen);
    else if (!this.nodes.has(note.name, node)) {
      this.violations.add(
        phrase('election.stranger', { node: view.name, replica: node.name, name: note.name }),
        cause,
        seen,
      );
    }
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.chosen'));
  }
}
