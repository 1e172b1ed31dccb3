/**
 * Defines variants: reruns of a fault with a different server start time, or with a deleted pod's address refusing
 * connections. Deployment files specify neither, but both can change the result.
 */
import { type Said, type SaidValue, said } from '../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../engine/core/units.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import { duration } from '../../sim/base/text/formatValues.ts';

/**
 * The assumption that a rerun changes. It is a server start time such as `1.5s`, or `refused`, which means that the
 * address of a deleted pod refuses connections instead of dropping them.
 */
export type Variant = `${number}s` | 'refused';

/**
 * The container start times to try. The shortest is a restart policy's first delay, and the longest includes a wait for
 * the network and volumes.
 */
const CONTAINER_STARTS: readonly Variant[] = ['0.1s', '1s', '2s', '3s'];
/**
 * The pod start times to try. The shortest is for a node that already has the image, and the longest for a pod whose
 * volumes must first be attached.
 */
const POD_STARTS: readonly Variant[] = ['1s', '1.5s', '3s', '4s', '6s', '10s'];

const startsPod = (entry: PlanEntry): boolean => ['deletePod', 'rollingUpdate', 'drain'].includes(entry.do);
const startsContainer = (entry: PlanEntry): boolean =>
  ['kill', 'recreate'].includes(entry.do) && entry.forMs !== undefined;

const startMsOf = (variant: Variant): number => Number(variant.slice(0, -1)) * MS_PER_SECOND;

/**
 * Returns the alternative assumptions, such as server start times, under which a scenario can be rerun. There are none
 * if its plan restarts nothing or sets `startMs` itself.
 */
export const variantsOf = ({ plan }: ResolvedScenario): readonly Variant[] => {
  const entries: readonly PlanEntry[] = Array.isArray(plan) ? plan : [];
  if (entries.some((entry) => entry.with?.['startMs'] !== undefined)) return [];
  return entries.some(startsPod) ? ['refused', ...POD_STARTS] : entries.some(startsContainer) ? CONTAINER_STARTS : [];
};

export const varied = (scenario: ResolvedScenario, variant: Variant | undefined): ResolvedScenario => {
  if (variant === undefined || !Array.isArray(scenario.plan)) return scenario;
  if (variant === 'refused') return { ...scenario, topology: { ...scenario.topology, refusesOldAddresses: true } };
  const startMs = startMsOf(variant);
  return {
    ...scenario,
    plan: scenario.plan.map((entry: PlanEntry) => {
      if (startsPod(entry)) return { ...entry, with: { ...entry.with, startMs } };
      return startsContainer(entry) ? { ...entry, forMs: startMs } : entry;
    }),
  };
};

/** Appends a run's changed assumption to a statement, such as ", if a server takes 3 s to start". */
export const assuming = <Statement extends SaidValue>(
  statement: Statement,
  variant: Variant | undefined,
): Statement | Said => {
  if (variant === undefined) return statement;
  return variant === 'refused'
    ? said`${statement}, if a deleted pod's address refuses connections`
    : said`${statement}, if a server takes ${duration(startMsOf(variant))} to start`;
};

/** The name of a fault in a variant, such as `store-0/replace@1.5s`. */
export const variedName = (name: string, variant: Variant | undefined): string =>
  variant === undefined ? name : `${name}@${variant}`;

/** Splits a name such as `store-0/replace@1.5s` into the fault and the variant. */
export const parseVariedName = (text: string): { readonly name: string; readonly variant: Variant | undefined } => {
  const [, name = text, variant] = /^(.*)@(refused|\d{1,3}(?:\.\d{1,3})?s)$/.exec(text) ?? [];
  return { name, variant: variant as Variant | undefined };
};
