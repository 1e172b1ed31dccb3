/** A step that is injected into an interactive run: a step of a plan without a time, with short names for roles. */
import { type Bytes, ScenarioError } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import { findKind } from '../fault/kinds.ts';
import { THE_OTHERS } from '../fault/linkKinds.ts';
import type { World } from '../run/world.ts';
import type { PlanEntry, PlanValue } from '../scenario.ts';
import { readAs } from '../schema/readField.ts';
import { allProcesses } from '../topology/proxies.ts';
import { ENTRY } from '../validate/planFields.ts';

/**
 * A fault or an action of the scenario language (`npx faultline list --faults`). A role may lack its article, as in
 * `primary`. A partition with one group separates that group from all other machines.
 */
export type Step = Pick<PlanEntry, 'do' | 'target' | 'forMs' | 'with'>;

const ROLES: ReadonlyMap<string, string> = new Map([
  ...['primary', 'primaries', 'sentinels', 'proxies', 'clients', 'others'].map(
    (role) => [role, `the ${role}`] as const,
  ),
  ...['replica', 'sentinel', 'proxy'].map((role) => [role, `a ${role}`] as const),
  ['leader', 'the sentinel leader'],
]);

/** Throws `ScenarioError` if the step has a wrong form. */
export const entryOf = (world: World, step: Step, atMicros: number): PlanEntry => {
  if (typeof step !== 'object' || step === null || Array.isArray(step) || 'when' in step)
    throw new ScenarioError(
      said`inject: expected an object such as {"do": "kill", "target": "primary"}, without a time`,
    );
  const names = new Set(
    [...allProcesses(world.scenario.topology), ...world.applications.outside].map(({ name }) => name),
  );
  const spelled = <Value>(word: Value): Value | string => {
    if (typeof word !== 'string' || names.has(word)) return word;
    return ROLES.get(word) ?? (word.startsWith('primary of ') ? `the ${word}` : word);
  };
  const takes = findKind(step.do)?.takes ?? {};
  const parameter = (name: string, value: PlanValue): unknown => {
    const type = Object.hasOwn(takes, name) ? takes[name]?.type : undefined;
    if (type === 'target') return spelled(value);
    if (!Array.isArray(value)) return value;
    if (type === 'command') return redacted(world, value);
    const groups = value.map((group: unknown) => (Array.isArray(group) ? group.map(spelled) : group));
    return type === 'groups' && groups.length === 1 ? [...groups, [THE_OTHERS]] : groups;
  };
  const given = typeof step.with === 'object' && step.with !== null ? Object.entries(step.with) : [];
  const entry = {
    ...step,
    when: { atMicros: 0 },
    ...(step.target === undefined ? {} : { target: spelled(step.target) }),
    ...(given.length === 0
      ? {}
      : { with: Object.fromEntries(given.map(([name, value]) => [name, parameter(name, value)])) }),
  };
  return { ...readAs<PlanEntry>(ENTRY, entry, 'inject'), when: { atMicros } };
};

/** The plan is saved and printed, so it must not contain passwords. */
const redacted = ({ applications: { secrets } }: World, argv: readonly unknown[]): readonly unknown[] =>
  argv.length > 0 && argv.every((word) => typeof word === 'string')
    ? secrets.command(argv as readonly Bytes[], { remoteAddress: '', remotePort: 0 }, true)
    : argv;
