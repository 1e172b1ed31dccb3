/**
 * Link faults, in one or both directions: partitions, latency, bandwidth limits, packet loss and connection resets. A
 * group is a list of names, roles and zones. In a partition, one group may be `the others`: all machines that are in no
 * other group.
 */
import { said } from '../../engine/core/said.ts';
import type { LinkChange } from '../world/net/link.ts';
import type { NetStack } from '../world/net/netStack.ts';
import { type Phrase, phrase } from '../base/text/phrase.ts';
import { listPhrase, rateText } from '../base/text/formatValues.ts';
import type { PlanEntry } from '../model/scenario.ts';
import {
  type Parameters,
  type PlanValue,
  flag,
  groups,
  milliseconds,
  number,
  target,
} from '../base/schema/parameters.ts';
import { PlanError } from './planError.ts';
import { type ExecutedStep, type KindRow, type KindTraits, fault, numberOf, textOf } from './injection.ts';
import { resolveMachines } from './target.ts';
import type { FaultDependencies } from './faultDependencies.ts';
import { MS_PER_SECOND, MICROS_PER_MS } from '../../engine/core/units.ts';

/** The group of all machines that are in no other group. */
export const THE_OTHERS = 'the others';

/** How long a reset with `twice` waits for the new connections. */
export const HANDSHAKES_MS = 6000;

const PER_MILLION_PER_PERCENT = 10_000;

const isGroups = (value: PlanValue | undefined): value is readonly (readonly string[])[] =>
  Array.isArray(value) && value.every((group) => Array.isArray(group));

/** Resolves a group's names and roles to network stacks. A role that no node has adds nothing. */
const stacksOf = (deps: FaultDependencies, words: readonly string[]): NetStack[] => {
  const stacks: NetStack[] = [];
  for (const word of words) {
    for (const { stack } of resolveMachines(deps, word)) if (!stacks.includes(stack)) stacks.push(stack);
  }
  return stacks;
};

const namesOf = (stacks: readonly NetStack[]): readonly string[] => stacks.map(({ name }) => name);

const allStacks = (deps: FaultDependencies): readonly NetStack[] =>
  [...deps.machines.values()].map((machine) => machine.stack);

/** Resolves the groups of a partition. A machine that matches several groups goes into the first. */
const groupsOf = (
  deps: FaultDependencies,
  groups: readonly (readonly string[])[],
): readonly (readonly NetStack[])[] => {
  const isOthers = (group: readonly string[]): boolean => group.includes(THE_OTHERS);
  const taken = new Set<NetStack>();
  const named = groups.map((group) =>
    isOthers(group)
      ? []
      : stacksOf(deps, group).filter((stack) => {
          if (taken.has(stack)) return false;
          taken.add(stack);
          return true;
        }),
  );
  const left = allStacks(deps).filter((stack) => !taken.has(stack));
  return groups.map((group, index) => (isOthers(group) ? left : (named[index] ?? [])));
};

const partition: KindRow['strike'] = (deps, entry) => {
  const words = entry.with?.['groups'];
  if (!isGroups(words)) throw new PlanError(said`'partition': with.groups must be a list of lists of names`);
  const groups = groupsOf(deps, words);
  if (groups.some((group) => group.length === 0)) return null;
  const isOneWay = entry.with?.['oneWay'] === true;
  const cut = isOneWay ? deps.network.cutOneWay(groups[0] ?? [], groups.slice(1).flat()) : deps.network.cut(groups);
  const sides = groups.map(namesOf);
  const paths = groups.map((from, index) => ({
    from,
    to: groups.filter((_, other) => (isOneWay ? index === 0 && other > 0 : other !== index)).flat(),
  }));
  const resolved = sides.map((side) => side.join(' ')).join(' | ');
  return {
    targets: sides.flat(),
    sides,
    resolved,
    outcome: phrase('strike.cut'),
    undo: () => cut.heal(),
    reach: { paths },
  };
};

/**
 * The links that a network fault affects. If the step has a target, the fault affects the target's links in both
 * directions. Otherwise it affects only traffic sent by `with.from`. In both cases, `with.to` selects the other end,
 * which defaults to all machines.
 */
interface Sides {
  readonly source: readonly NetStack[];
  readonly targets: readonly NetStack[];
  readonly isBothWays: boolean;
}

const sidesOf = (deps: FaultDependencies, entry: PlanEntry): Sides | null => {
  const source = stacksOf(deps, [entry.target ?? textOf(entry, 'from')]);
  const to = entry.with?.['to'];
  const targets = typeof to === 'string' ? stacksOf(deps, [to]) : allStacks(deps);
  return source.length === 0 || targets.length === 0
    ? null
    : { source, targets, isBothWays: entry.target !== undefined };
};

const endsOf = (entry: PlanEntry, { source, targets }: Sides): Pick<ExecutedStep, 'targets' | 'sides'> => ({
  targets: namesOf(source),
  ...(entry.with?.['to'] === undefined ? {} : { sides: [namesOf(source), namesOf(targets)] }),
});

const linkChange =
  (
    change: (entry: PlanEntry) => LinkChange,
    describe: (entry: PlanEntry, links: Phrase) => Phrase,
  ): KindRow['strike'] =>
  (deps, entry) => {
    const sides = sidesOf(deps, entry);
    if (sides === null) return null;
    const { source, targets, isBothWays } = sides;
    const to = entry.with?.['to'] === undefined ? phrase('strike.everyone') : listPhrase(namesOf(targets));
    const undos = [deps.network.changeLinks(source, targets, change(entry))];
    if (isBothWays) undos.push(deps.network.changeLinks(targets, source, change(entry)));
    return {
      ...endsOf(entry, sides),
      outcome: describe(
        entry,
        phrase(isBothWays ? 'strike.between' : 'strike.fromTo', { from: listPhrase(namesOf(source)), to }),
      ),
      undo: () => undos.forEach((undo) => undo.undo()),
      reach: { paths: [{ from: source, to: targets }, ...(isBothWays ? [{ from: targets, to: source }] : [])] },
    };
  };

/** Resets connections: both ends get a RST, and data in flight is lost. */
const reset: KindRow['strike'] = (deps, entry) => {
  const sides = sidesOf(deps, entry);
  if (sides === null) return null;
  if (entry.with?.['twice'] === true) deps.commands.resetSuccessors(sides.source, sides.targets, HANDSHAKES_MS);
  const count = deps.network.resetConnections(sides.source, sides.targets);
  return {
    ...endsOf(entry, sides),
    outcome: phrase('strike.reset', { count }),
    reach: {
      paths: [
        { from: sides.source, to: sides.targets },
        { from: sides.targets, to: sides.source },
      ],
    },
  };
};

/** The `from` and `to` parameters, which select the links that a network fault affects. See `sidesOf`. */
const SIDES: Parameters = {
  from: target('the source, if the step has no target; only one direction is then affected'),
  to: target('the other end (default: all other machines)'),
};

const onLinks = (traits: KindTraits): KindTraits => ({
  needsTarget: false,
  may: SIDES,
  example: { target: 'the primary' },
  ...traits,
  check: (entry) => {
    if (entry.target === undefined && entry.with?.['from'] === undefined)
      throw new PlanError(said`'${entry.do}' requires a target or with.from`);
  },
});

export const LINK_KINDS: readonly KindRow[] = [
  fault('partition', partition, {
    says: 'Partitions the network. Machines in different groups cannot reach each other. A machine in no group can reach all others.',
    needsTarget: false,
    isHealed: true,
    needs: { groups: groups(`the groups; one of them may be ["${THE_OTHERS}"]`) },
    may: { oneWay: flag('drop only traffic sent by the first group') },
    example: { with: { groups: [['the primary'], [THE_OTHERS]] } },
  }),
  fault(
    'clog',
    linkChange(
      (entry) => ({ clogMicros: numberOf(entry, 'delayMs') * MICROS_PER_MS }),
      (entry, links) => phrase('strike.clog', { ms: numberOf(entry, 'delayMs'), links }),
    ),
    onLinks({
      says: 'Adds latency to the link.',
      label: 'Add latency',
      isHealed: true,
      needs: { delayMs: milliseconds('extra latency', 200) },
    }),
  ),
  fault(
    'jitter',
    linkChange(
      (entry) => ({ jitterMicros: numberOf(entry, 'upToMs') * MICROS_PER_MS }),
      (entry, links) => phrase('strike.jitter', { ms: numberOf(entry, 'upToMs'), links }),
    ),
    onLinks({
      says: 'Adds a random delay to each packet.',
      label: 'Add jitter',
      isHealed: true,
      needs: { upToMs: milliseconds('maximum extra latency', 200) },
    }),
  ),
  fault(
    'lossy',
    linkChange(
      (entry) => ({ lossPerMillion: numberOf(entry, 'percent') * PER_MILLION_PER_PERCENT }),
      (entry, links) => phrase('strike.lossy', { percent: numberOf(entry, 'percent'), links }),
    ),
    onLinks({
      says: 'Drops packets, which are retransmitted later.',
      label: 'Drop packets',
      isHealed: true,
      needs: { percent: number('%', 'packet loss rate', { max: 100, initial: 20 }) },
    }),
  ),
  fault(
    'bandwidth',
    linkChange(
      (entry) => ({ bandwidthBytesPerMs: Math.max(1, numberOf(entry, 'bytesPerSecond')) / MS_PER_SECOND }),
      (entry, links) => phrase('strike.bandwidth', { rate: rateText(numberOf(entry, 'bytesPerSecond')), links }),
    ),
    onLinks({
      says: 'Limits the bandwidth of the link.',
      label: 'Limit bandwidth',
      isHealed: true,
      needs: {
        bytesPerSecond: number('bytes per second', 'the limit in each direction', {
          max: 1_000_000_000_000,
          initial: 10_000,
        }),
      },
    }),
  ),
  fault(
    'reset',
    reset,
    onLinks({
      says: 'Resets open connections. Data in flight is lost.',
      label: 'Reset connections',
      may: { ...SIDES, twice: flag("also reset the successor of each application's connection, at its first command") },
      isOver: 'connections are reset once and then reopened',
    }),
  ),
];
