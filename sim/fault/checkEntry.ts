/**
 * Checks an entry of a plan before the run: every name in it must exist, and every parameter must have an effect.
 * Problems name the place in the plan, and what could stand there.
 */
import { Said, said } from '../../engine/core/said.ts';
import type { Problems } from '../schema/problems.ts';
import { shownValue } from '../schema/readField.ts';
import { unknownName } from '../text/nearest.ts';
import type { PlanEntry } from '../scenario.ts';
import { isNodeIdOf } from '../schema/commandWords.ts';
import { checkPattern } from './eventPatterns.ts';
import { KINDS, findKind } from './kinds.ts';
import { THE_OTHERS } from './linkKinds.ts';
import { type Parameter, describeParameter, misfit, targetsIn, withinBounds } from '../schema/parameters.ts';
import { PlanError } from './planError.ts';
import type { KindRow } from './injection.ts';
import { checkClusterNode, checkProcess, checkTarget } from './target.ts';
import type { WorldParts } from './worldParts.ts';

/**
 * Its kind, and what is wrong with it in any world; null: there is no such kind. `place`: where it is, as `plan[3]`.
 */
export const checkForm = (entry: PlanEntry, place: string, problems: Problems): KindRow | null => {
  const row = findKind(entry.do);
  if (row === undefined) {
    problems.add(
      `${place}.do`,
      unknownName(
        said`fault or action`,
        entry.do,
        KINDS.map(({ name }) => name),
      ),
    );
    return null;
  }
  const before = problems.count;
  if (row.needsTarget && entry.target === undefined)
    problems.add(`${place}.target`, said`'${entry.do}' requires a target`);
  checkParameters(row, entry, place, problems);
  // A drawn entry may have a `forMs` without effect: nobody wrote it, so nobody is misled.
  if (entry.forMs !== undefined && row.isOver !== null && entry.mayMiss !== true) {
    problems.add(`${place}.forMs`, said`is not supported by '${entry.do}': ${new Said(row.isOver, {})}`);
  }
  if (problems.count === before) placed(place, problems, () => row.check?.(entry));
  if ('after' in entry.when) checkPattern(entry.when.after, `${place}.when.after`, problems);
  return row;
};

/** The same in this world, where every name must exist. */
export const checkEntry = (parts: WorldParts, entry: PlanEntry, place: string, problems: Problems): KindRow | null => {
  const row = checkForm(entry, place, problems);
  if (row === null) return null;
  const node = 'after' in entry.when ? entry.when.after.node : undefined;
  if (node !== undefined) placed(`${place}.when.after.node`, problems, () => checkProcess(parts, node));
  for (const [path, target] of targetsOf(row, entry))
    if (target !== THE_OTHERS) placed(`${place}.${path}`, problems, () => checkTarget(parts, target));
  for (const [index, word] of wordsOf(entry).entries()) {
    if (isNodeIdOf(word))
      placed(`${place}.with.argv[${index}].idOf`, problems, () => checkClusterNode(parts, word.idOf));
  }
  return row;
};

/**
 * The entry with only the parameters that its kind takes, within their bounds. Old saved runs have others, which never
 * had any effect.
 */
export const withoutSurplus = (entry: PlanEntry): PlanEntry => {
  const row = findKind(entry.do);
  if (row === undefined) return entry;
  const { forMs, with: given, ...rest } = entry;
  const taken = Object.entries(given ?? {}).flatMap(([name, value]) => {
    const parameter = Object.hasOwn(row.takes, name) ? row.takes[name] : undefined;
    return parameter === undefined ? [] : [[name, withinBounds(parameter, value)] as const];
  });
  return {
    ...rest,
    ...(forMs === undefined || row.isOver !== null ? {} : { forMs }),
    ...(given === undefined ? {} : { with: Object.fromEntries(taken) }),
  };
};

/** A program may hand over a whole script as a word; files are read more strictly before they come here. */
const isWords = ({ type }: Parameter, value: unknown): boolean =>
  type === 'command' &&
  Array.isArray(value) &&
  value.length > 0 &&
  value.every((word) => typeof word === 'string' || isNodeIdOf(word));

const checkParameters = ({ takes, parameters }: KindRow, entry: PlanEntry, place: string, problems: Problems): void => {
  const given = entry.with ?? {};
  let isUnknown = false;
  for (const [name, value] of Object.entries(given)) {
    const parameter = Object.hasOwn(takes, name) ? takes[name] : undefined;
    if (parameter === undefined) {
      isUnknown = true;
      problems.add(`${place}.with`, unknownName(said`parameter of '${entry.do}'`, name, Object.keys(takes)));
      continue;
    }
    const wanted = isWords(parameter, value) ? null : misfit(parameter, value);
    if (wanted !== null) problems.add(`${place}.with.${name}`, said`must be ${wanted}, not ${shownValue(value)}`);
  }
  // What seems to be missing may only be misspelled.
  if (isUnknown) return;
  for (const name of parameters) {
    const parameter = takes[name];
    if (given[name] === undefined && parameter !== undefined)
      problems.add(`${place}.with.${name}`, said`is required and must be ${describeParameter(parameter)}`);
  }
};

/** Of a command. */
const wordsOf = ({ with: given = {} }: PlanEntry): readonly unknown[] =>
  Array.isArray(given['argv']) ? given['argv'] : [];

/** Every name or role in an entry, with its place. */
const targetsOf = (
  { takes }: KindRow,
  { target, with: given = {} }: PlanEntry,
): readonly (readonly [string, string])[] => [
  ...(target === undefined ? [] : [['target', target] as const]),
  ...Object.entries(given).flatMap(([name, value]) => {
    const parameter = takes[name];
    return parameter === undefined ? [] : targetsIn(parameter, value).map((one) => [`with.${name}`, one] as const);
  }),
];

/** Errors of checks that do not know the place in the plan get it here. */
const placed = (place: string, problems: Problems, check: () => void): void => {
  try {
    check();
  } catch (error) {
    if (!(error instanceof PlanError)) throw error;
    problems.add(place, error.reason);
  }
};
