/**
 * Converts a fault or action that is injected into an interactive run to a plan step. Unlike a plan step, it has no
 * time, and it may use short names for roles, such as `primary`.
 */
import { type Bytes, ScenarioError } from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import { findKind } from '../../fault/kinds.ts';
import { THE_OTHERS } from '../../fault/linkKinds.ts';
import type { World } from '../world.ts';
import type { StrikeReport } from '../../model/report.ts';
import { statusOf } from '../../base/text/planPhrases.ts';
import type { PlanEntry } from '../../model/scenario.ts';
import { readAs } from '../../base/schema/readField.ts';
import { allProcesses } from '../../model/topology/proxies.ts';
import { ENTRY } from '../validate/planFields.ts';
import { fullRole } from '../../fault/roles.ts';

/**
 * A fault or an action to inject (`npx faultline list --faults`). A target may omit "the", as in `primary`. A partition
 * with one group separates that group from all other machines.
 */
export type Step = Pick<PlanEntry, 'do' | 'target' | 'forMs' | 'with'>;

/**
 * Returns the step with `replace` applied to each target, including targets in its parameters. Invalid values are left
 * unchanged.
 */
export const mapTargets = (step: Step, replace: (target: string) => string): Step => {
  const takes = findKind(step.do)?.takes ?? {};
  const replaced = (value: unknown): unknown =>
    Array.isArray(value) ? value.map(replaced) : typeof value === 'string' ? replace(value) : value;
  const parameters = Object.entries(typeof step.with === 'object' ? (step.with ?? {}) : {}).map(([name, value]) => [
    name,
    ['target', 'groups'].includes(takes[name]?.type ?? '') ? replaced(value) : value,
  ]);
  return {
    ...step,
    ...(typeof step.target === 'string' && { target: replace(step.target) }),
    ...(parameters.length > 0 && { with: Object.fromEntries(parameters) }),
  };
};

/** Whether an injected step found no target. A step that is waiting for its command has not missed. */
export const isMissed = (step: StrikeReport): boolean => step.resolved === null && statusOf(step) !== 'armed';

/** Returns the steps that are still waiting for their commands, and that fail the run if none comes. */
export const armedSteps = ({ plan }: World): readonly StrikeReport[] =>
  plan.reports().filter((step) => statusOf(step) === 'armed' && step.entry.mayMiss !== true);

/** Converts an injected step to a plan step at `atMicros`. Throws `ScenarioError` if it is malformed. */
export const entryOf = (world: World, step: Step, atMicros: number): PlanEntry => {
  if (typeof step !== 'object' || step === null || Array.isArray(step) || 'when' in step)
    throw new ScenarioError(
      said`inject: expected an object such as {"do": "kill", "target": "primary"}, without a time`,
    );
  const names = new Set(
    [...allProcesses(world.scenario.topology), ...world.applications.outside].map(({ name }) => name),
  );
  const spelled = mapTargets(step, (target) =>
    names.has(target) ? target : target === 'others' ? THE_OTHERS : fullRole(target),
  );
  const { argv, groups, command } = spelled.with ?? {};
  const { redactor, commandName } = world.applications.secrets;
  const completed = {
    ...(typeof command === 'string' && {
      command: redactor.everywhere(command.replace(/\S+/, commandName), () => '*'),
    }),
    ...(Array.isArray(argv) && { argv: redacted(world, argv) }),
    ...(Array.isArray(groups) && groups.length === 1 && { groups: [...groups, [THE_OTHERS]] }),
  };
  const parameters = Object.keys(completed).length === 0 ? {} : { with: { ...spelled.with, ...completed } };
  const { forMs } = step;
  const rounded = typeof forMs === 'number' && forMs > 0 && { forMs: Math.max(1, Math.floor(forMs + 0.5)) };
  const entry = { ...spelled, when: { atMicros: 0 }, ...parameters, ...rounded };
  return { ...readAs<PlanEntry>(ENTRY, entry, 'inject'), when: { atMicros } };
};

/** Removes passwords from a step's command arguments, because the plan is saved and printed. */
const redacted = ({ applications: { secrets } }: World, argv: readonly unknown[]): readonly unknown[] =>
  argv.length > 0 && argv.every((word) => typeof word === 'string')
    ? secrets.command(argv as readonly Bytes[], { remoteAddress: '', remotePort: 0 }, true)
    : argv;
