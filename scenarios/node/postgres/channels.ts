/**
 * The channels on which one connection listens. The session listens on those of all connections, so its own list cannot
 * tell whose they are, and the statements are read instead.
 */
import { nameOf, statementsIn } from './sqlText.ts';

const LISTEN = /^(un)?listen\s*([^]*)$/i;

export class Channels {
  readonly names: Set<string> = new Set();
  /** The changes of the open transaction, and the savepoints among them. A name of null stands for all channels. */
  private pending: ({ readonly name: string | null; readonly isAdded: boolean } | { readonly savepoint: string })[] =
    [];

  /** Notes the tags with which the statements of a text have completed. */
  note(text: string, tags: readonly string[]): void {
    const statements = tags.some((tag) => /LISTEN|SAVEPOINT|ROLLBACK/.test(tag)) ? statementsIn(text) : [];
    for (const [index, tag] of tags.entries()) {
      const statement = statements[index] ?? '';
      const [, un, name] = LISTEN.exec(statement) ?? [];
      const savepoint = nameOf(/\S*$/.exec(statement.slice(-100))?.[0] ?? '');
      if (name !== undefined)
        this.pending.push({ name: name === '*' ? null : nameOf(name), isAdded: un === undefined });
      else if (tag === 'DISCARD ALL') this.names.clear();
      else if (tag === 'COMMIT') this.settle(true);
      else if (tag === 'SAVEPOINT') this.pending.push({ savepoint });
      else if (tag === 'ROLLBACK') this.rollBack(/\sto\s/i.test(statement) ? savepoint : null);
    }
  }

  /** Ends the transaction. */
  settle(isCommitted: boolean): void {
    for (const change of this.pending.splice(0))
      if (!isCommitted || 'savepoint' in change) continue;
      else if (change.name === null) this.names.clear();
      else this.names[change.isAdded ? 'add' : 'delete'](change.name);
  }

  /** Takes over what functions have changed. `foreign` are the channels that the session has had for other connections. */
  correct(actual: readonly string[], foreign: ReadonlySet<string>): void {
    for (const name of this.names) if (!actual.includes(name)) this.names.delete(name);
    for (const name of actual) if (!foreign.has(name)) this.names.add(name);
  }

  private rollBack(savepoint: string | null): void {
    this.pending.length =
      this.pending.findLastIndex((change) => 'savepoint' in change && change.savepoint === savepoint) + 1;
  }
}
