/**
 * Compares a dataset with a copy of it, such as a replica's, and reports the differences. Keys and hash fields are not
 * compared if they are about to expire by the clock of either server.
 *
 * Invariant: the first sentence of a result says what differs and in which Redis type, but names no key. Failed runs
 * are grouped by that sentence, so it must not vary with the key.
 */
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import { comparedAll, resultOf } from '../check.ts';
import { severalFindings } from '../evidence/findings.ts';
import { type DefectName, type DefectTracker, defectPhrase, hasDefect } from '../excuses/defects.ts';
import type { NamedResult } from '../excuses/excuses.ts';
import type { NodeView } from '../views/nodeView.ts';
import { CONTENT_ASPECTS, type ContentAspect, type HashField, KNOWN_TYPES } from './readContent.ts';
import type { Dataset, StoredKey } from './readDataset.ts';
import { bytesText } from '../../base/text/bytesText.ts';
import { SHOWN_MAX } from '../../world/client/call.ts';

/** Keys that expire within this time of a read are skipped, since they may be missing from the other read. */
const EXPIRING_MS = 1000;
/**
 * How much a key's expiry may differ on a replica if the server version replicates relative TTLs. The replica then
 * starts the TTL later, by the link's latency.
 */
const RELATIVE_EXPIRY_MS = 100;

type KeyAspect =
  | 'missing'
  | 'extra'
  | 'type'
  | 'expiry'
  | 'missingFields'
  | 'extraFields'
  | 'fieldExpiry'
  | ContentAspect;

export interface Difference {
  readonly aspect: KeyAspect | 'libraries';
  /** The key in the original dataset, if it exists there. `copy` is the same key in the copy. */
  readonly own?: StoredKey | undefined;
  readonly copy?: StoredKey | undefined;
}

interface Tolerance {
  readonly expiryMs: number;
  readonly ignored: readonly ContentAspect[];
  isExpiring(stored: StoredKey | HashField | undefined): boolean;
}

const differs = (left: string | undefined, right: string | undefined): boolean =>
  left !== undefined && right !== undefined && left !== right;

const fieldAspect = (
  own: StoredKey | undefined,
  copy: StoredKey | undefined,
  { isExpiring }: Tolerance,
): KeyAspect | null => {
  const pairs = [...(own?.fields ?? []), ...(copy?.fields ?? [])]
    .map(([name]) => [own?.fields?.get(name), copy?.fields?.get(name)] as const)
    .filter((pair) => !pair.some(isExpiring));
  if (pairs.some(([, copied]) => copied === undefined)) return 'missingFields';
  if (pairs.some(([field]) => field === undefined)) return 'extraFields';
  if (pairs.some(([field, copied]) => field?.value !== copied?.value)) return 'value';
  return pairs.some(([field, copied]) => field?.expiresMs !== copied?.expiresMs) ? 'fieldExpiry' : null;
};

const aspectOf = (own: StoredKey | undefined, copy: StoredKey | undefined, tolerance: Tolerance): KeyAspect | null => {
  if ([own, copy].some(tolerance.isExpiring)) return null;
  // A hash is deleted with its last field, so treat an absent key as an empty hash.
  const areHashes = [own, copy].every((stored) => stored === undefined || stored.fields !== undefined);
  const ofFields = areHashes ? fieldAspect(own, copy, tolerance) : null;
  if (own === undefined) return areHashes ? ofFields : 'extra';
  if (copy === undefined) return areHashes ? ofFields : 'missing';
  if (differs(own.type, copy.type)) return 'type';
  if (Math.abs((own.expiresMs ?? NaN) - (copy.expiresMs ?? NaN)) > tolerance.expiryMs) return 'expiry';
  return (
    ofFields ??
    CONTENT_ASPECTS.find((aspect) => !tolerance.ignored.includes(aspect) && differs(own[aspect], copy[aspect])) ??
    null
  );
};

const replicatesDurations = ({ process: { software } }: NodeView): boolean =>
  software !== null && hasDefect('relativeExpiry', software);

/** Returns the differences between two datasets. `nodes` are the servers that they were read from. */
export const differencesOf = (
  original: Dataset,
  copied: Dataset,
  nodes: readonly NodeView[],
  ignored: readonly ContentAspect[],
): readonly Difference[] => {
  const untilMs = Math.max(original.clockMs, copied.clockMs) + EXPIRING_MS;
  const tolerance: Tolerance = {
    expiryMs: nodes.some(replicatesDurations) ? RELATIVE_EXPIRY_MS : 0,
    ignored,
    isExpiring: (stored) => stored?.expiresMs !== undefined && stored.expiresMs !== -1 && stored.expiresMs <= untilMs,
  };
  const ofKeys = [...new Set([...original.keys.keys(), ...copied.keys.keys()])].flatMap((name) => {
    const [own, copy] = [original.keys.get(name), copied.keys.get(name)];
    const aspect = aspectOf(own, copy, tolerance);
    return aspect === null ? [] : [{ aspect, own, copy }];
  });
  return differs(original.libraries, copied.libraries) ? [...ofKeys, { aspect: 'libraries' }] : ofKeys;
};

export const keyOf = ({ own, copy }: Difference): StoredKey | undefined => own ?? copy;

const differencePhrase = (difference: Difference): Phrase => {
  const { aspect } = difference;
  if (aspect !== 'missing' && aspect !== 'extra' && aspect !== 'value') return phrase(`differs.${aspect}`);
  const type = keyOf(difference)?.type;
  if (type !== undefined) return phrase(`differs.${aspect}`, { type });
  return phrase(aspect === 'extra' ? 'differs.unserved.extra' : 'differs.unserved.missing');
};

export interface DatasetFinding {
  readonly detail: Wording;
  /** The sort order of this difference. The lowest is reported first, and failed runs are grouped by it. */
  readonly rank: number;
  /** The known Redis or Valkey defect that can cause this difference, or null if there is none. */
  readonly defect: DefectName | null;
}

/**
 * Describes a difference between two datasets for the report. Simpler Redis types are ranked first, so that runs with
 * the same bug tend to report the same type and are grouped together.
 */
export const findingOf = (
  difference: Difference,
  defect: DefectName | null,
  statement: (difference: Phrase) => Phrase,
): DatasetFinding => {
  const first = statement(differencePhrase(difference));
  const stored = keyOf(difference);
  if (stored === undefined) return { detail: first, rank: KNOWN_TYPES.length, defect };
  const { database, type = '' } = stored;
  const key = bytesText(stored.key, SHOWN_MAX);
  const place = database === 0 ? phrase('dataset.key', { key }) : phrase('dataset.keyInDatabase', { key, database });
  const rank = KNOWN_TYPES.includes(type) ? KNOWN_TYPES.indexOf(type) : KNOWN_TYPES.length;
  return { detail: joinMessages([first, place]), rank, defect };
};

/** Builds the result of a dataset comparison. Known defects of the servers in `processes` can explain a finding. */
export const comparisonResult = (
  findings: readonly DatasetFinding[],
  { keys, what }: { readonly keys: number; readonly what: Phrase },
  defects: DefectTracker,
  processes: readonly SimProcess[],
): Omit<NamedResult, 'name' | 'isSafety'> => {
  const found: Wording[] = [];
  const known: Wording[] = [];
  const excuses: Wording[] = [];
  for (const { detail, defect } of findings.toSorted((left, right) => left.rank - right.rank)) {
    if (defect === null) found.push(detail);
    else if (!defects.excuses(defect, ...processes)) known.push(detail);
    else if (excuses.length === 0) excuses.push(detail, defectPhrase(defect));
  }
  // List unexplained differences before those that match a known defect, so that the defect does not hide them.
  if (found.length + known.length > 0) return severalFindings([...found, ...known], keys);
  const [, excuse] = excuses;
  if (excuse !== undefined) return { excuse, ...resultOf('holds', joinMessages(excuses), 0) };
  return { ...comparedAll(keys, what), verdict: 'holds' };
};
