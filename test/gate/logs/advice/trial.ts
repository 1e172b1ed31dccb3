/**
 * Follows the advice of `explain` as a reader would. The text decides which steps are taken, and which losses are
 * allowed.
 */
import { expect } from 'vitest';
import type { VersionName } from '../../../../engine/versions.ts';
import { type CollectedFiles, analysed } from '../collectors.ts';

/** Words that repair, move, delete, reset or promote something. */
const CHANGING =
  /\b(?:[Rr]epair|[Mm]ove|[Dd]elet(?:e|ing)|[Rr]emove|[Rr]estore|[Rr]eset|[Pp]romote|take over|[Rr]eturn to|RESET|NO ONE|FAILOVER|NOSAVE|BGREWRITEAOF)\b|--fix|aof-load-truncated yes/;
/** A sentence that forbids a change, or only mentions one. */
const PASSIVE = /^(?:Do not|Look|If the server then became ready|SHUTDOWN NOSAVE and SIGKILL lose)/;

const STEPS = {
  fixAof: /redis-check-aof --fix/,
  loadTruncated: /aof-load-truncated yes/,
  runWriter: /(?:Return to|Run|Start) the product|start Valkey 9/,
  moveFile: /move (?:the|its) file away/,
  moveFiles: /move the snapshot and the whole AOF directory away/,
  rewriteAof: /BGREWRITEAOF/,
  stopUnsaved: /SHUTDOWN NOSAVE/,
  promote: /promote the one|REPLICAOF NO ONE/,
  removeKnownReplica: /Remove the known-replica line/,
  resetSentinels: /run SENTINEL RESET|Reset one sentinel/,
  sentinelFailover: /SENTINEL FAILOVER/,
  takeover: /CLUSTER FAILOVER TAKEOVER/,
  force: /CLUSTER FAILOVER FORCE/,
  anyAge: /cluster-replica-validity-factor 0/,
};

const LOSSES = {
  all: /lose its data|without (?:that|the) data/,
  incompleteEnd: /discard the incomplete end/,
  afterDamage: /discards? every write (?:after the damage|from the unreadable command on)/,
  unsaved: /loses? unsaved writes/,
  unreplicated: /[Ww]rites that it lacks are lost|loses every write that it lacks|can lose writes/,
  duringFailover: /loses the writes that the old primary accepts/,
  replicasToo: /its replicas/,
};

export type StepName = keyof typeof STEPS;

export interface Situation {
  readonly logs: CollectedFiles;
  /** The keys that have been acknowledged. A step may add to them. */
  readonly keys: readonly string[];
  /** The keys that each kind of announced loss would cover. */
  readonly covered?: Partial<Record<keyof typeof LOSSES, readonly string[]>>;
  readonly steps: Partial<Record<StepName, (advice: string) => unknown>>;
  /** Returns the keys that are left, once the servers have settled. */
  readonly survivors: () => Promise<readonly string[]>;
  readonly end?: () => Promise<void>;
}

export interface Cause {
  readonly title: string;
  /** The messages whose advice is followed. */
  readonly rows: readonly string[];
  readonly except?: readonly VersionName[];
  readonly arrange: (version: VersionName) => Promise<Situation>;
}

const matching = <Name extends string>(table: Record<Name, RegExp>, text: string): Name[] =>
  (Object.keys(table) as Name[]).filter((name) => table[name].test(text));

const activeSentences = (advice: string): string[] =>
  advice.split(/(?<=\.) (?=[A-Z])/).filter((sentence) => !PASSIVE.test(sentence));

export const stepsIn = (advice: string): StepName[] => matching(STEPS, activeSentences(advice).join(' '));

/** Returns the sentences that change something in a way that no trial can follow. */
export const untestableIn = (advice: string): string[] =>
  activeSentences(advice).filter((sentence) => CHANGING.test(sentence) && matching(STEPS, sentence).length === 0);

/** Takes each advised step in a fresh situation, and expects that only announced losses follow. */
export const followAdvice = async ({ rows, arrange }: Cause, version: VersionName): Promise<void> => {
  const first = await arrange(version);
  const { messages = [] } = analysed(first.logs).report;
  await first.end?.();
  expect.soft(messages.map(({ id }) => id)).toEqual(expect.arrayContaining([...rows]));
  const advised = messages.filter(({ id, weight }) => rows.includes(id) || weight === 'problem');
  for (const advice of new Set(advised.map(({ next }) => next.text)))
    for (const name of stepsIn(advice)) {
      const { keys, covered = {}, steps, survivors, end } = await arrange(version);
      try {
        await (steps[name] ?? expect.fail(`this cause cannot take the step ${name}: ${advice}`))(advice);
        const allowed = matching(LOSSES, advice).flatMap((loss) => (loss === 'all' ? keys : (covered[loss] ?? [])));
        const left = [...(await survivors()), ...allowed];
        expect
          .soft(
            keys.filter((key) => !left.includes(key)),
            `lost without notice by ${name}: ${advice}`,
          )
          .toEqual([]);
      } finally {
        await end?.();
      }
    }
};
