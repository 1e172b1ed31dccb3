/**
 * Invariant `replica-data-matches`: at the end, a replica that is in step with its primary has the same keys, values,
 * expiry times and stream groups.
 *
 * The two are read one after the other, so a difference counts only if a second read shows it too. Not compared: keys
 * that expire meanwhile by either clock, replicas that are writable or evict on their own, and the keys of a slot that
 * the primary is importing, which the replicas of Redis 8.8 do not list.
 */
import { type Bytes, keySlot } from '../../../engine/index.ts';
import { type Script, rest } from '../../client/cluster/clusterAdmin.ts';
import { shownToken } from '../../client/history.ts';
import { type Phrase, allOf, phrase } from '../../text/phrase.ts';
import { comparedAll, resultOf, violated } from '../check.ts';
import { type DefectName, type Defects, defectPhrase, hasDefect } from '../excuses/defects.ts';
import type { NamedResult } from '../excuses/excuses.ts';
import type { NodeView } from '../views/nodeView.ts';
import { type Dataset, type StoredKey, readDataset } from './readDataset.ts';

export const REPLICA_DATA_CHECK = 'replica-data-matches';

/** Between the two reads, for the replication stream to arrive. */
const SECOND_READ_MS = 300;
/** A key that expires this soon after a read may have been gone in the other. */
const EXPIRING_MS = 1000;
/** A time to live that is replicated as a duration starts later by the delay of the link. */
const RELATIVE_EXPIRY_MS = 100;

type Part = 'missing' | 'extra' | 'value' | 'expiry' | 'fieldExpiry' | 'groups' | 'entriesRead';

interface Difference {
  readonly key: Bytes;
  readonly part: Part;
}

export interface ComparedReplica {
  readonly primary: NodeView;
  readonly replica: NodeView;
  readonly keys: number;
  readonly differences: readonly Difference[];
}

const differs = <Value>(left: Value | undefined, right: Value | undefined): boolean =>
  left !== undefined && right !== undefined && left !== right;

const partOf = (own: StoredKey | undefined, copy: StoredKey | undefined, toleranceMs: number): Part | null => {
  if (own === undefined || copy === undefined) return own === undefined ? 'extra' : 'missing';
  if (differs(own.value, copy.value)) return 'value';
  const [ownMs = NaN, copyMs = NaN] = [own.expiresMs, copy.expiresMs];
  if (Math.abs(ownMs - copyMs) > toleranceMs) return 'expiry';
  if (differs(own.fieldsExpireMs?.join(), copy.fieldsExpireMs?.join())) return 'fieldExpiry';
  if (differs(own.groups, copy.groups)) return 'groups';
  return differs(own.entriesRead, copy.entriesRead) ? 'entriesRead' : null;
};

const differencesOf = (own: Dataset, copy: Dataset, toleranceMs: number): readonly Difference[] => {
  const untilMs = Math.max(own.clockMs, copy.clockMs) + EXPIRING_MS;
  const isExpiring = ({ expiresMs = -1, fieldsExpireMs = [] }: Partial<StoredKey> = {}): boolean =>
    [expiresMs, ...fieldsExpireMs].some((ms) => ms >= 0 && ms <= untilMs);
  return [...new Map([...own.keys, ...copy.keys])].flatMap(([name, { key }]) => {
    const both = [own.keys.get(name), copy.keys.get(name)] as const;
    const part = both.some((stored) => isExpiring(stored)) ? null : partOf(...both, toleranceMs);
    return part === null ? [] : [{ key, part }];
  });
};

const replicatesDurations = ({ process: { software } }: NodeView): boolean =>
  software !== null && hasDefect('relativeExpiry', software);

/** Null: one of the two could not be read. */
export function* compareReplica(
  primary: NodeView,
  replica: NodeView,
  placeOf: (view: NodeView) => Bytes,
): Script<ComparedReplica | null> {
  const toleranceMs = [primary, replica].some(replicatesDurations) ? RELATIVE_EXPIRY_MS : 0;
  const importing = primary.process.server?.importingSlots() ?? [];
  const counts = ({ key, part }: Difference): boolean => part !== 'missing' || !importing.includes(keySlot(key));
  function* read(): Script<ComparedReplica | null> {
    const own = yield* readDataset(placeOf(primary));
    const copy = yield* readDataset(placeOf(replica));
    return own === null || copy === null
      ? null
      : { primary, replica, keys: own.keys.size, differences: differencesOf(own, copy, toleranceMs).filter(counts) };
  }
  const first = yield* read();
  if (first === null || first.differences.length === 0) return first;
  yield* rest(SECOND_READ_MS);
  const second = yield* read();
  const wasFound = ({ key }: Difference): boolean => first.differences.some((one) => one.key === key);
  return second === null ? null : { ...second, differences: second.differences.filter(wasFound) };
}

/** The known defect that has this symptom; null if there is none. */
const defectOf = ({ primary, replica }: ComparedReplica, { part }: Difference): DefectName | null => {
  if (part === 'entriesRead') return 'entriesRead';
  if (primary.mayDiffer || replica.mayDiffer) return 'lostSlotKept';
  return part === 'expiry' ? 'relativeExpiry' : null;
};

/** `nodes`: all data nodes, since data passes through any. */
export const replicaDataMatches = (
  compared: readonly ComparedReplica[],
  nodes: readonly NodeView[],
  defects: Defects,
): NamedResult => {
  const found: Phrase[] = [];
  const known: Phrase[] = [];
  const excuses: Phrase[] = [];
  for (const pair of compared) {
    for (const difference of pair.differences) {
      const defect = defectOf(pair, difference);
      const values = { node: pair.replica.name, primary: pair.primary.name, key: shownToken(difference.key) };
      const detail = phrase(`copy.${difference.part}`, values);
      if (defect === null) found.push(detail);
      else if (!defects.excuses(defect, ...nodes.map(({ process }) => process))) known.push(detail);
      else if (excuses.length === 0) excuses.push(detail, defectPhrase(defect));
    }
  }
  const keys = compared.reduce((sum, pair) => sum + pair.keys, 0);
  // A known defect must not hide another difference.
  const [first] = [...found, ...known];
  const check = { name: REPLICA_DATA_CHECK, isSafety: true };
  if (first !== undefined) return { ...check, ...violated(first, found.length + known.length, keys) };
  const [, excuse] = excuses;
  if (excuse !== undefined) return { ...check, excuse, ...resultOf('holds', allOf(excuses), 0) };
  return { ...check, ...comparedAll(keys, phrase('compared.keys')), verdict: 'holds' };
};
