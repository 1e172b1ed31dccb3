/**
 * The building blocks of faults and actions: the definition of a kind, the result of an executed step, and functions
 * that read a step's parameters.
 *
 * Invariant: a step with several targets is a single step, and ends for all of them simultaneously.
 */
import type { Reply } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import type { Machine } from '../world/machine/machine.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import { type Wording, joinMessages } from '../base/text/phrase.ts';
import type { PlanEntry } from '../model/scenario.ts';
import type { FaultScope } from '../verify/causes/disruptionLog.ts';
import type { Parameters } from '../base/schema/parameters.ts';
import { PlanError } from './planError.ts';
import { resolveMachines, resolveProcesses } from './target.ts';
import type { CaughtCommand, FaultDependencies } from './faultDependencies.ts';
import type { ActionName, FaultName, StepKindName } from '../base/text/stepKindName.ts';

/**
 * The result of injecting a fault or performing an action. A step returns `null` instead if its target matched nothing,
 * in which case nothing was tested.
 */
export interface ExecutedStep {
  /** The processes or machines that the step affected. */
  readonly targets: readonly string[];
  /** The groups of a partition, or the two ends of links. Absent if all links of the targets are affected. */
  readonly sides?: readonly (readonly string[])[];
  /** What reports show in place of the list of targets. */
  readonly resolved?: string;
  readonly outcome: Wording;
  /** Ends the fault. Absent if the fault cannot be ended. */
  readonly undo?: () => void;
  /** Called if the step has no `forMs`. It arranges for `end` to be called when the fault ends by itself. */
  readonly scheduleEnd?: (end: () => void) => void;
  /** Whether the recovery phase leaves the fault to end by itself. */
  readonly outlastsPlan?: boolean;
  /** What the fault affects. Absent if it cannot stop any node from replying. */
  readonly reach?: FaultScope;
  /** Whether the fault still has an effect. Default: `reach.stands`, or else whether the fault has not ended. */
  readonly isActive?: () => boolean;
}

/**
 * Reports the outcome of an action that takes time. `isRefused` means that the reply was an error or never arrived, so
 * the action had no effect.
 */
export type OutcomeReporter = (outcome: Wording, isRefused?: boolean, reply?: Reply) => void;

/**
 * The definition of a fault or action, used by plans, the web UI menu, the list of kinds and the reference. Only some
 * kinds are supported with real processes.
 */
export interface KindRow {
  readonly name: StepKindName;
  /** A one-sentence description. */
  readonly says: string;
  readonly isFault: boolean;
  readonly needsTarget: boolean;
  /** The parameters that a plan step of this kind must have in its `with` field. */
  readonly parameters: readonly string[];
  /** All parameters that `with` accepts. */
  readonly takes: Parameters;
  /** Whether the `heal` action ends this kind of fault. */
  readonly isHealed: boolean;
  /** The label in the web UI menu, or `null` if it is not offered there. */
  readonly label: string | null;
  /** The error text that explains why this fault or action takes no duration (`forMs`), or `null` if it takes one. */
  readonly isOver: string | null;
  /** An example step for the reference, without `when`. */
  readonly example: Omit<PlanEntry, 'when'>;
  /** Validates a step before the run. Throws `PlanError` if its parameters can never work. */
  check?(entry: PlanEntry): void;
  /** Like `check`, for what depends on the deployment. */
  checkIn?(deps: FaultDependencies, entry: PlanEntry): void;
  /** Executes the step. `caught` is the command that a step `atCommand` has waited for. */
  strike(
    deps: FaultDependencies,
    entry: PlanEntry,
    report: OutcomeReporter,
    caught?: CaughtCommand,
  ): ExecutedStep | null;
}

/** The description, target and parameters with which a kind of fault or action is defined. */
export interface KindTraits
  extends Pick<KindRow, 'says'>, Partial<Pick<KindRow, 'needsTarget' | 'isOver' | 'isHealed' | 'label' | 'check'>> {
  /** The required parameters of `with`. `may` lists the optional ones. */
  readonly needs?: Parameters;
  readonly may?: Parameters;
  /** The target and parameters of this step's example in the manual, where the generated ones do not fit. */
  readonly example?: Pick<PlanEntry, 'target' | 'with'>;
}

const EXAMPLE_MS = 5000;

/** Builds the documentation's example step for a fault or action. Required parameters get their `initial` values. */
const exampleOf = (
  name: string,
  { needs = {}, needsTarget = true, isOver = null, example = {} }: KindTraits,
): KindRow['example'] => {
  const initial = Object.entries(needs).flatMap(([parameter, { initial: value }]) =>
    value === undefined ? [] : [[parameter, value] as const],
  );
  const parameters = { ...Object.fromEntries(initial), ...example.with };
  const target = example.target ?? (needsTarget ? 'the primary' : undefined);
  return {
    do: name,
    ...(target === undefined ? {} : { target }),
    ...(isOver === null ? { forMs: EXAMPLE_MS } : {}),
    ...(Object.keys(parameters).length === 0 ? {} : { with: parameters }),
  };
};

const kind = (name: StepKindName, isFault: boolean, step: KindRow['strike'], traits: KindTraits): KindRow => {
  const {
    says,
    needs = {},
    may = {},
    needsTarget = true,
    isOver = null,
    isHealed = false,
    label = null,
    check,
  } = traits;
  return {
    name,
    says,
    isFault,
    needsTarget,
    parameters: Object.keys(needs),
    takes: { ...needs, ...may },
    isOver,
    isHealed,
    label,
    strike: step,
    example: exampleOf(name, traits),
    ...(check === undefined ? {} : { check }),
  };
};

/** Defines a kind of fault. A fault lasts for its duration or until the recovery phase begins. */
export const fault = (name: FaultName, step: KindRow['strike'], traits: KindTraits): KindRow =>
  kind(name, true, step, traits);

/** Defines a kind of manual action, whose effect is permanent. */
export const action = (name: ActionName, step: KindRow['strike'], traits: KindTraits): KindRow =>
  kind(name, false, step, { isOver: 'it runs once and its effect is permanent', ...traits });

export const textOf = (entry: PlanEntry, name: string): string => {
  const value = entry.with?.[name];
  if (typeof value !== 'string') throw new PlanError(said`'${entry.do}': with.${name} must be a string`);
  return value;
};

export const numberOf = (entry: PlanEntry, name: string, otherwise: number | null = null): number => {
  const value = entry.with?.[name] ?? otherwise;
  if (typeof value !== 'number') throw new PlanError(said`'${entry.do}': with.${name} must be a number`);
  return value;
};

/** Whether the step's command is sent by an unauthenticated client (`with.stranger`). */
export const isUnauthenticated = (entry: PlanEntry): boolean => entry.with?.['stranger'] === true;

export const combineStrikes = (strikes: readonly ExecutedStep[]): ExecutedStep | null => {
  const [first] = strikes;
  if (first === undefined || strikes.length === 1) return first ?? null;
  const undos = strikes.flatMap(({ undo }) => (undo === undefined ? [] : [undo]));
  const reaches = strikes.flatMap(({ reach }) => (reach === undefined ? [] : [reach]));
  return {
    targets: strikes.flatMap(({ targets }) => targets),
    outcome: joinMessages(strikes.map(({ outcome }) => outcome)),
    ...(undos.length === 0 ? {} : { undo: (): void => undos.forEach((undo) => undo()) }),
    ...(first.isActive === undefined
      ? {}
      : { isActive: (): boolean => strikes.some(({ isActive }) => isActive?.() === true) }),
    ...(reaches.length === 0
      ? {}
      : {
          reach: {
            processes: reaches.flatMap(({ processes }) => processes ?? []),
            machines: reaches.flatMap(({ machines }) => machines ?? []),
            stands: (): boolean => reaches.some(({ stands }) => stands?.() ?? true),
          },
        }),
  };
};

export const onProcess =
  (
    act: (process: SimProcess, entry: PlanEntry, deps: FaultDependencies) => Omit<ExecutedStep, 'targets'>,
  ): KindRow['strike'] =>
  (deps, entry) =>
    combineStrikes(
      resolveProcesses(deps, entry.target as string).map((process) => ({
        targets: [process.name],
        ...act(process, entry, deps),
      })),
    );

export const onMachine =
  (
    act: (machine: Machine, entry: PlanEntry, deps: FaultDependencies) => Omit<ExecutedStep, 'targets'>,
  ): KindRow['strike'] =>
  (deps, entry) =>
    combineStrikes(
      resolveMachines(deps, entry.target as string).map((machine) => ({
        targets: [machine.name],
        ...act(machine, entry, deps),
      })),
    );
