/**
 * A model of the web UI's navigation: the browser's history, in which each entry holds a run with its forks. It
 * predicts what the screen shows after any sequence of actions, also if one begins before the last has finished.
 */

export type Action =
  | { readonly kind: 'open'; readonly scenario: string }
  | { readonly kind: 'select'; readonly branch: number }
  | { readonly kind: 'fork' | 'play' | 'back' | 'forward' | 'reload' };

export interface Branch {
  readonly parent: number | null;
  /** The trace hash that the branch had when it was first seen. */
  traceHash?: string;
}

export interface Entry {
  readonly scenario: string;
  readonly branches: readonly Branch[];
  readonly shown: number;
  /** Whether the list of scenarios covers the run. */
  readonly isCovered: boolean;
}

export class HistoryModel {
  private entries: readonly Entry[];
  private index = 0;
  /** What the unfinished navigation will do. */
  private pending: 'open' | Partial<Entry> | null = 'open';

  constructor(scenario: string) {
    this.entries = [{ scenario, branches: [{ parent: null }], shown: 0, isCovered: false }];
  }

  get entry(): Entry {
    return this.entries[this.index] as Entry;
  }

  /** Applies an action, and returns false if a user could not take it now. */
  begin(action: Action): boolean {
    const { entry } = this;
    const isReachable = !entry.isCovered && this.pending !== 'open';
    switch (action.kind) {
      case 'open':
        this.entries = [
          ...this.entries.slice(0, this.index + 1),
          ...(entry.isCovered ? [] : [{ ...entry, isCovered: true }]),
          { scenario: action.scenario, branches: [{ parent: null }], shown: 0, isCovered: false },
        ];
        this.index = this.entries.length - 1;
        this.pending = 'open';
        return true;
      case 'fork':
        if (isReachable)
          this.pending = { branches: [...entry.branches, { parent: entry.shown }], shown: entry.branches.length };
        return isReachable;
      case 'select':
        if (!isReachable || entry.branches.length < 2) return false;
        this.pending = { shown: action.branch % entry.branches.length };
        return true;
      case 'play':
        return isReachable;
      case 'reload':
        this.pending = 'open';
        return true;
      case 'back':
      case 'forward':
        return this.go(action.kind === 'back' ? -1 : 1);
    }
  }

  /** Lets the unfinished navigation finish. */
  finish(): void {
    if (this.pending !== 'open') this.entries = this.entries.with(this.index, { ...this.entry, ...this.pending });
    this.pending = null;
  }

  private go(by: number): boolean {
    if (this.entries[this.index + by] === undefined) return false;
    this.index += by;
    // An entry with the displayed run may differ in its view, so the web UI may have to open it again.
    this.pending = 'open';
    return true;
  }
}
