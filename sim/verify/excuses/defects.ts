/**
 * The known defects of Redis and Valkey that do not fail a run. Each is tolerated only on the versions that have it,
 * and never if the scenario sets `excuses: false`.
 *
 * Invariant: every defect that was used to tolerate a violation appears in the report.
 * Source: the pull requests, and the first tags that contain them.
 */
import type { SimProcess, Software } from '../../world/machine/simProcess.ts';
import {
  type Phrase,
  type PhraseCode,
  type Wording,
  joinMessages,
  phrase,
  renderMessage,
} from '../../base/text/phrase.ts';
import { compareReleases } from '../views/releases.ts';
import type { ExcusedDefect } from '../../model/report.ts';

interface Defect {
  /** The pull request that fixes the defect, or null if it is unreported (see docs/reference/found-bugs.md). */
  readonly issue: `${Software['product']}#${number}` | null;
  /** The first fixed release of each release series, oldest first. All later series contain the fix. */
  readonly fixedIn: Readonly<Record<Software['product'], readonly string[]>>;
}

/** Valkey's first release, which has all fixes up to Redis 7.2.4. */
const FORK = '7.2.5';

export type DefectName = PhraseCode extends infer Code ? (Code extends `defect.${infer Name}` ? Name : never) : never;

const DEFECTS: Readonly<Record<DefectName, Defect>> = {
  relativeExpiry: { issue: 'redis#8474', fixedIn: { redis: ['7.0.0'], valkey: [FORK] } },
  renameNotSynced: { issue: 'redis#10737', fixedIn: { redis: ['7.0.3'], valkey: [FORK] } },
  nodesFileTorn: { issue: 'redis#10924', fixedIn: { redis: ['7.2.0'], valkey: [FORK] } },
  lostSlotKept: { issue: 'redis#11084', fixedIn: { redis: ['7.2.0'], valkey: [FORK] } },
  entriesRead: { issue: 'redis#12898', fixedIn: { redis: ['7.4.0'], valkey: ['8.0.0'] } },
  migrationForgotten: { issue: 'valkey#445', fixedIn: { redis: [], valkey: ['8.0.0'] } },
  votesReused: { issue: 'valkey#782', fixedIn: { redis: [], valkey: ['8.0.0'] } },
  oldAddress: { issue: 'valkey#965', fixedIn: { redis: [], valkey: ['7.2.7', '8.0.0'] } },
  missedEpoch: { issue: 'valkey#2178', fixedIn: { redis: [], valkey: ['7.2.10', '8.0.4', '8.1.3'] } },
  // The fix was merged after Valkey 9.1 had branched.
  openTransaction: { issue: 'valkey#4342', fixedIn: { redis: [], valkey: ['9.2.0'] } },
  dividedEpoch: { issue: null, fixedIn: { redis: [], valkey: [] } },
  failoverNeverEnds: { issue: null, fixedIn: { redis: [], valkey: [] } },
};

const urlOf = (issue: string): string =>
  `https://github.com/${issue.replace('redis#', 'redis/redis/pull/').replace('valkey#', 'valkey-io/valkey/pull/')}`;

/** Whether this release has the defect. */
export const hasDefect = (name: DefectName, { product, number }: Software): boolean => {
  const fixes = DEFECTS[name].fixedIn[product];
  const fix = fixes.find((candidate) => compareReleases(number, candidate, 2) <= 0) ?? fixes.at(-1);
  return fix === undefined || compareReleases(number, fix, 3) < 0;
};

/** Returns a description of the defect, with its upstream issue. */
export const defectPhrase = (name: DefectName): Phrase =>
  phrase('defect', { issue: DEFECTS[name].issue ?? phrase('defectUnreported'), what: phrase(`defect.${name}`) });

/** Tracks the known server defects that occurred in one run. */
export class DefectTracker {
  private readonly isExcusing: boolean;
  private readonly used: Map<DefectName, Set<string>> = new Map();

  constructor(isExcusing: boolean) {
    this.isExcusing = isExcusing;
  }

  /** Whether the defect would be tolerated on this server. Does not add it to the report. */
  wouldExcuse(name: DefectName, { software }: Pick<SimProcess, 'software'>): boolean {
    return this.isExcusing && software !== null && hasDefect(name, software);
  }

  /**
   * Returns whether the defect is tolerated on any of these servers, and if so adds the defect to the report. Call this
   * only when the run has definitely shown the defect's symptom.
   */
  excuses(name: DefectName, ...processes: readonly Pick<SimProcess, 'name' | 'software'>[]): boolean {
    const affected = processes.filter((process) => this.wouldExcuse(name, process));
    if (affected.length === 0) return false;
    this.used.set(name, new Set([...(this.used.get(name) ?? []), ...affected.map((process) => process.name)]));
    return true;
  }

  /** Returns an outage's explanation followed by the defect's description, or null if the defect is not tolerated. */
  excuse(name: DefectName, process: Pick<SimProcess, 'name' | 'software'>, proof: Wording): Wording | null {
    return this.excuses(name, process) ? joinMessages([proof, defectPhrase(name)]) : null;
  }

  report(): readonly ExcusedDefect[] {
    return [...this.used].map(([name, nodes]) => {
      const { issue } = DEFECTS[name];
      const what = phrase(`defect.${name}`);
      return {
        issue,
        url: issue === null ? null : urlOf(issue),
        nodes: [...nodes].sort(),
        detail: renderMessage(what),
        phrase: what,
      };
    });
  }
}
