/**
 * Invariant: a cluster client reaches the right node within a few consecutive redirections. More would indicate a
 * redirection loop. The count restarts when the client waits before retrying.
 */
import type { CauseId, RedirectNote } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, Violations, resultOf } from '../check.ts';

/**
 * The most consecutive redirections that are legitimate. A node with an old slot map replies MOVED. The node that it
 * points to has been replaced in a failover, and replies MOVED too. The slot is being migrated, so its owner replies
 * ASK. More redirections follow if the migration ends meanwhile. Client libraries commonly give up after 5 or 16.
 */
const REDIRECTS_IN_A_ROW_MAX = 5;

export class RedirectsBounded implements Check {
  readonly name = 'redirects-bounded';
  readonly isSafety = false;
  private readonly violations: Violations = new Violations();
  private redirected = 0;
  private longest = 0;

  /** Called when a client reports the redirections of one request. */
  clientNote({ hops, slot }: RedirectNote, client: string, cause: CauseId, at: number): void {
    this.redirected++;
    this.longest = Math.max(this.longest, hops);
    if (hops > REDIRECTS_IN_A_ROW_MAX)
      this.violations.add(phrase('slots.redirectedOften', { client, count: hops, slot }), cause, [
        { at, node: client, event: cause, what: phrase('seen.redirected', { node: client, count: hops, slot }) },
      ]);
  }

  finish(): CheckResult {
    const result = this.violations.result(this.redirected, phrase('compared.redirected'));
    if (this.redirected === 0) return result;
    const found = phrase('slots.inARow', { found: result.phrase ?? result.detail, count: this.longest });
    return { ...result, ...resultOf(result.verdict, found) };
  }
}
