/**
 * Validates a plan step before the run: every name in it must exist, and every parameter must have an effect. Each
 * error gives the path in the plan and the allowed values.
 */
import { Said, said } from '../../engine/core/said.ts';
import type { Problems } from '../base/schema/problems.ts';
import { formatValue } from '../base/schema/readField.ts';
import { unknownName } from '../base/text/nearest.ts';
import type { PlanEntry } from '../model/scenario.ts';
import { isNodeIdOf } from '../base/schema/commandWords.ts';
import { checkPattern } from './eventPatterns.ts';
import { KINDS, findKind } from './kinds.ts';
import { THE_OTHERS } from './linkKinds.ts';
import {
  type Parameter,
  describeParameter,
  targetsIn,
  unmetExpectation,
  withinBounds,
} from '../base/schema/parameters.ts';
import { PlanError } from './planError.ts';
import type { KindRow } from './injection.ts';
import { checkClusterNode, checkProcess, checkTarget } from './target.ts';
import type { FaultDependencies } from './faultDependencies.ts';

/**
 * Validates the parts of a plan step that do not depend on the deployment. Returns the definition of the step's fault
 * or action, or null if there is no such kind. `stepPath` is the step's path, such as `plan[3]`.
 */
export const checkForm = (entry: PlanEntry, stepPath: string, problems: Problems): KindRow | null => {
  const row = findKind(entry.do);
  if (row === undefined) {
    problems.add(
      `${stepPath}.do`,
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
    problems.add(`${stepPath}.target`, said`'${entry.do}' requires a target`);
  checkParameters(row, entry, stepPath, problems);
  // Reject `forMs` on a step that has no duration, except in generated steps (`mayMiss`), which no user wrote.
  if (entry.forMs !== undefined && row.isOver !== null && entry.mayMiss !== true) {
    problems.add(`${stepPath}.forMs`, said`is not supported by '${entry.do}': ${new Said(row.isOver, {})}`);
  }
  if (problems.count === before) checkAtPath(stepPath, problems, () => row.check?.(entry));
  if ('after' in entry.when) checkPattern(entry.when.after, `${stepPath}.when.after`, problems);
  return row;
};

/** Like `checkForm`, and also checks that every name in the step exists in the simulation. */
export const checkEntry = (
  deps: FaultDependencies,
  entry: PlanEntry,
  stepPath: string,
  problems: Problems,
): KindRow | null => {
  const before = problems.count;
  const row = checkForm(entry, stepPath, problems);
  if (row === null) return null;
  if (problems.count === before) checkAtPath(stepPath, problems, () => row.checkIn?.(deps, entry));
  const node = 'after' in entry.when ? entry.when.after.node : undefined;
  if (node !== undefined) checkAtPath(`${stepPath}.when.after.node`, problems, () => checkProcess(deps, node));
  for (const [path, target] of targetsOf(row, entry))
    if (target !== THE_OTHERS) checkAtPath(`${stepPath}.${path}`, problems, () => checkTarget(deps, target));
  for (const [index, word] of argvOf(entry).entries()) {
    if (isNodeIdOf(word))
      checkAtPath(`${stepPath}.with.argv[${index}].idOf`, problems, () => checkClusterNode(deps, word.idOf));
  }
  return row;
};

/**
 * Returns the step with only the parameters that its kind takes, clamped to their bounds. Old saved runs contain other
 * parameters, which never had any effect.
 */
export const withoutUnusedParameters = (entry: PlanEntry): PlanEntry => {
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

/**
 * Whether `value` is a command's argv. Arguments of any length are accepted, because API callers may pass a whole
 * script as one. Scenario files have already passed a stricter check.
 */
const isArgv = ({ type }: Parameter, value: unknown): boolean =>
  type === 'command' &&
  Array.isArray(value) &&
  value.length > 0 &&
  value.every((word) => typeof word === 'string' || isNodeIdOf(word));

const checkParameters = (
  { takes, parameters }: KindRow,
  entry: PlanEntry,
  stepPath: string,
  problems: Problems,
): void => {
  const given = entry.with ?? {};
  let isUnknown = false;
  for (const [name, value] of Object.entries(given)) {
    const parameter = Object.hasOwn(takes, name) ? takes[name] : undefined;
    if (parameter === undefined) {
      isUnknown = true;
      problems.add(`${stepPath}.with`, unknownName(said`parameter of '${entry.do}'`, name, Object.keys(takes)));
      continue;
    }
    const wanted = isArgv(parameter, value) ? null : unmetExpectation(parameter, value);
    if (wanted !== null) problems.add(`${stepPath}.with.${name}`, said`must be ${wanted}, not ${formatValue(value)}`);
  }
  // Do not report missing parameters after an unknown parameter, which may be a misspelling.
  if (isUnknown) return;
  for (const name of parameters) {
    const parameter = takes[name];
    if (given[name] === undefined && parameter !== undefined)
      problems.add(`${stepPath}.with.${name}`, said`is required and must be ${describeParameter(parameter)}`);
  }
};

/** Returns the argv of a step's command, or an empty list if it has none. */
const argvOf = ({ with: given = {} }: PlanEntry): readonly unknown[] =>
  Array.isArray(given['argv']) ? given['argv'] : [];

/** Returns every name or role in a step, with its path in the step. */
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

/** Runs `check`, and records any `PlanError` that it throws as a problem at the given path in the plan. */
const checkAtPath = (stepPath: string, problems: Problems, check: () => void): void => {
  try {
    check();
  } catch (error) {
    if (!(error instanceof PlanError)) throw error;
    problems.add(stepPath, error.reason);
  }
};
