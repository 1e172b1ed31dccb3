/** Builds the explanation steps for disturbances: the start and end of each plan step, and expired certificates. */
import { commandFaultOf, effectiveKindOf } from '../../fault/commandKind.ts';
import { type Effect, type EffectKind, effectOf } from '../../fault/effects.ts';
import { overlapsOf } from '../../fault/holds.ts';
import { findKind } from '../../fault/kinds.ts';
import { groupBy } from '../../base/groupBy.ts';
import type { StrikeReport } from '../../model/report.ts';
import { commandText } from '../../base/schema/commandWords.ts';
import { type Phrase, joinMessages, phrase } from '../../base/text/phrase.ts';
import { type StepCode, isStepCode } from '../../base/text/stepPhrases.ts';
import { allProcesses } from '../../model/topology/proxies.ts';
import type { RunHistory } from './runHistory.ts';
import { type DraftStep, draft, justBefore } from './step.ts';
import type { StepFact } from '../../model/results/explanation.ts';
import { clientsPhrase, namesPhrase, stepPhrases } from './stepWords.ts';

interface Injected extends StrikeReport, Effect {
  readonly planIndex: number;
  readonly atMs: number;
  readonly targets: readonly string[];
}

const WEIGHT = { fault: 66, command: 64, action: 42, healed: 84, over: 44, implied: 10 } as const;
/** An operator's action before this time counts as part of the deployment's setup. */
const SETUP_MS = 3000;
/** An operator's command takes effect within this time after its reply. */
const ORDER_MS = 1000;
/** The longest time after a fault's end at which the messages that it delayed may still arrive. */
const LINGERS_MS_MAX = 5000;
/** The maximum length of a quoted command or reply. Longer text is truncated. */
const QUOTE_MAX = 80;

export const addPlanSteps = (runHistory: RunHistory): void => {
  const injected: Injected[] = [];
  runHistory.report.strikes.forEach((step, planIndex) => {
    const { atMs, targets, entry } = step;
    if (atMs === null) return;
    // A command that got an error reply did nothing. A command without a reply may have run.
    const effect: Effect = step.refused === true && step.phrase === undefined ? { does: 'nothing' } : effectOf(entry);
    if (targets !== undefined) injected.push({ ...step, ...effect, planIndex, atMs, targets });
    else
      runHistory.add(
        draft({ atMs }, 'missed', WEIGHT.implied, {
          values: { what: entry.do },
          planIndexes: [planIndex],
          facts: [{ is: 'missed', planIndex, nodes: [] }],
        }),
      );
  });
  injected.sort((left, right) => left.atMs - right.atMs || left.planIndex - right.planIndex);
  const together = groupBy(injected, ({ entry, atMs, outcome, sides }) =>
    JSON.stringify([entry.do, atMs, entry.forMs, outcome, entry.with?.['argv'], entry.with?.['oneWay'], sides]),
  );
  const steps = together.map((same) => addInjection(runHistory, same));
  for (const [index, [one]] of together.entries()) addEnd(runHistory, one, steps[index] as DraftStep, injected);
  const expiresMs = runHistory.scenario.topology.tlsExpiresMs ?? Infinity;
  if (expiresMs >= runHistory.endMs) return;
  const facts: readonly StepFact[] = [{ is: 'certificatesExpired' }];
  const step = runHistory.add(
    draft({ atMs: expiresMs }, 'expired', WEIGHT.healed, { part: 'blocker', tone: 'outage', facts }),
  );
  runHistory.faults.push({ step, does: 'locksOut', untilMs: Infinity, nodes: [] });
};

const isFault = ({ entry }: Injected): boolean => findKind(entry.do)?.isFault === true;

const quoted = (text: string): string => {
  const line = text.trim().replace(/\s+/g, ' ');
  return line.length > QUOTE_MAX ? `${line.slice(0, QUOTE_MAX)}…` : line;
};

/**
 * Removes the availability probes from a list of targets, unless nothing else is left. They mean nothing to readers.
 */
const withoutProbes = ({ scenario }: RunHistory, nodes: readonly string[]): readonly string[] => {
  const others = nodes.filter((node) => scenario.workload.probes.every(({ name }) => name !== node));
  return others.length === 0 ? nodes : others;
};

const addInjection = (runHistory: RunHistory, same: readonly [Injected, ...Injected[]]): DraftStep => {
  const [one] = same;
  const { entry, does, atMs } = one;
  const nodes = [...new Set(same.flatMap(({ targets }) => targets))];
  const isProcess = ['kill', 'pause', 'command'].includes(effectiveKindOf(entry));
  const about = isProcess ? nodes : runHistory.withProcesses(nodes);
  const own = entry.do === 'partition' ? partition(runHistory, one) : sentence(runHistory, one, nodes);
  const isInert = does === 'repairs' || does === 'nothing' || own.code === 'idle' || own.code === 'idle.resumed';
  const isMinor = isInert || entry.do === 'promote' || (!isFault(one) && atMs < SETUP_MS);
  const weight = isFault(one) ? WEIGHT.fault : does === 'orders' ? WEIGHT.action : WEIGHT.command;
  const step = runHistory.add(
    draft(one, own.code, isMinor ? WEIGHT.implied : weight, {
      part: isInert ? 'event' : 'trigger',
      about,
      planIndexes: same.map(({ planIndex }) => planIndex),
      values: {
        ...(own.values ?? { nodes: withoutProbes(runHistory, nodes) }),
        what: entry.do,
        outcome: one.phrase ?? quoted(one.outcome),
        ...(entry.do === 'command' ? { command: quoted(commandText(entry.with?.['argv'])) } : {}),
      },
      facts: [
        ...same.map(({ planIndex, targets }): StepFact => ({ is: 'injected', planIndex, nodes: targets })),
        ...(own.facts ?? []),
      ],
    }),
  );
  if (!isInert)
    runHistory.faults.push({
      ...effectOf(entry),
      step,
      isFault: isFault(one) || does === 'stops' || does === 'stalls',
      untilMs: Math.max(...same.map((each) => untilMsOf(runHistory, each, about))),
      nodes: entry.with?.['name'] !== undefined || does === 'failsNames' ? namedBy(runHistory, one) : about,
      sides: one.sides?.map((side) => runHistory.withProcesses(side)),
    });
  return step;
};

/** Returns the processes that a DNS step affects: the processes with the step's name, or all if it has no name. */
const namedBy = ({ scenario: { topology } }: RunHistory, { entry }: Injected): readonly string[] => {
  const wanted = String(entry.with?.['name'] ?? topology.managed?.endpoint).split('.')[0];
  const isAny = entry.with?.['name'] === undefined || entry.with['name'] === topology.managed?.endpoint;
  return allProcesses(topology)
    .filter(({ name, machine, aliases, services = [] }) =>
      [name, machine, ...aliases, ...services].some((own) => isAny || own.split('.')[0] === wanted),
    )
    .map(({ name }) => name);
};

const untilMsOf = (runHistory: RunHistory, one: Injected, about: readonly string[]): number => {
  const { entry, does, atMs, lastsMs, endedMs, delayMs = 0 } = one;
  if (lastsMs !== undefined) return atMs + lastsMs;
  if (does === 'stops') {
    // If an operator's action has finished, only the processes that were down by its end count as stopped by it.
    const lastMs = isFault(one) || entry.do === 'command' ? Infinity : (endedMs ?? Infinity);
    return Math.max(endedMs ?? atMs, ...about.map((node) => runHistory.backMs(node, atMs, lastMs)));
  }
  if (findKind(effectiveKindOf(entry))?.isOver === null || does === 'stalls')
    return (endedMs ?? Infinity) + Math.min(delayMs, LINGERS_MS_MAX);
  return (endedMs ?? (does === 'movesSlots' ? Infinity : atMs)) + ORDER_MS;
};

type Sentence = { readonly code: StepCode } & Partial<Pick<DraftStep, 'values' | 'facts'>>;

/** Returns the names for each side of a partition: its data nodes if it has any, or else its machines. */
const sidesOf = (runHistory: RunHistory, { sides = [] }: Injected): Record<'left' | 'right', readonly string[]> => {
  const [left = [], ...others] = sides.map((machines) => {
    const servers = runHistory.withProcesses(machines).filter((name) => runHistory.dataNodes.includes(name));
    return servers.length > 0 ? servers : machines;
  });
  return { left, right: others.flat() };
};

/** Describes one side of a partition, as in `n1 and 2 clients` or `n1 and n2 (with 1 sentinel and 2 clients)`. */
const membersOf = (runHistory: RunHistory, machines: readonly string[]): Phrase => {
  const names = runHistory.withProcesses(machines);
  const among = (some: readonly string[]): readonly string[] => some.filter((name) => names.includes(name));
  const [sentinels, clients] = [among(runHistory.sentinels), among(runHistory.clients)];
  const servers = among([...runHistory.dataNodes, ...runHistory.proxies]);
  const [first, second] = [
    ...(sentinels.length === 0 ? [] : [phrase('story.sentinels', { count: sentinels.length })]),
    ...(clients.length === 0 ? [] : [clientsPhrase(clients)]),
  ];
  if (first === undefined) return namesPhrase(servers.length === 0 ? machines : servers);
  const others = second === undefined ? first : phrase('story.pair', { first, second });
  if (servers.length === 0) return others;
  return servers.length === 1 && second === undefined
    ? phrase('story.pair', { first: namesPhrase(servers), second: others })
    : phrase('story.side', { servers: namesPhrase(servers), others });
};

/** Names every side of a partition, those with a primary first. The last may be called the rest. */
const severalSides = (runHistory: RunHistory, one: Injected, isWhole: boolean): Sentence => {
  const primaries = runHistory.primariesAt(justBefore(one.atMs));
  const rankOf = (side: readonly string[]): number =>
    runHistory.withProcesses(side).some((name) => primaries.includes(name)) ? 0 : side.length;
  const sides = (one.sides ?? []).toSorted((left, right) => rankOf(left) - rankOf(right));
  const parts = sides.map((side, index) =>
    isWhole && index === sides.length - 1 && rankOf(side) > 0 ? phrase('story.rest') : membersOf(runHistory, side),
  );
  const ends = sidesOf(runHistory, { ...one, sides });
  return {
    code: 'partition.several',
    values: { ...ends, count: sides.length, sides: joinMessages(parts) },
    facts: [{ is: 'cut', ...ends }],
  };
};

const partition = (runHistory: RunHistory, one: Injected): Sentence => {
  const { entry, sides = [] } = one;
  const isOneWay = entry.with?.['oneWay'] === true;
  const [first = [], ...rest] = isOneWay ? sides : sides.toSorted((left, right) => left.length - right.length);
  const all = runHistory.withProcesses(sides.flat());
  const isWhole = [...runHistory.dataNodes, ...runHistory.sentinels, ...runHistory.clients].every((name) =>
    all.includes(name),
  );
  if (!isOneWay && sides.length > 2) return severalSides(runHistory, one, isWhole);
  const side = membersOf(runHistory, first);
  const others = isWhole ? phrase('story.rest') : membersOf(runHistory, rest.flat());
  return {
    code: isOneWay ? 'partition.oneWay' : 'partition',
    values: {
      ...sidesOf(runHistory, one),
      side,
      others,
      clause: isWhole ? phrase('story.isolated', { side }) : phrase('story.separated', { side, others }),
    },
    facts: [
      { is: 'cut', ...sidesOf(runHistory, one) },
      { is: 'cut', left: first, right: rest.flat() },
    ],
  };
};

const sentence = (
  runHistory: RunHistory,
  { entry, does, atMs, outcome, lastsMs, phrase: details }: Injected,
  nodes: readonly string[],
): Sentence => {
  const [kind, atCommand] = [entry.do, commandFaultOf(entry)];
  if (atCommand !== null) return { code: `at.${atCommand}`, values: { ...details?.values, nodes } };
  const { strikes } = runHistory.report;
  if (kind === 'kill' || kind === 'pause') {
    const alive = nodes.filter((node) => runHistory.stateAt(node, justBefore(atMs))?.kind !== 'ended');
    if (alive.length === 0) return { code: 'idle' };
    // With linked overlaps, an earlier pause that ends at the instant when this one begins cancels the new pause too.
    const isResumed = (node: string): boolean =>
      strikes.some((other) => other.entry.do === 'pause' && other.endedMs === atMs && other.targets?.includes(node));
    if (kind === 'pause' && overlapsOf(runHistory.scenario) === 'linked' && alive.every(isResumed))
      return { code: 'idle.resumed' };
    // Another plan step at the same instant may have undone the kill or pause.
    const undoes = strikes.some(
      (other) => other.atMs === atMs && other.entry.do !== kind && other.entry.do !== 'partition',
    );
    const is = kind === 'kill' ? 'down' : 'paused';
    return { code: kind, values: { nodes: alive }, facts: undoes ? [] : alive.map((node) => ({ is, node })) };
  }
  if (outcome === '' && kind !== 'power') return { code: 'injected.traced' };
  const isSleep = does === 'stalls' && lastsMs !== undefined && /^debug/i.test(commandText(entry.with?.['argv']));
  return { code: isSleep ? 'command.slow' : isStepCode(kind) ? kind : 'injected' };
};

const NOUNS: Readonly<Partial<Record<EffectKind, `story.fault.${'link' | 'cut' | 'names' | 'clock' | 'disk'}`>>> = {
  slows: 'story.fault.disk',
  delays: 'story.fault.link',
  cuts: 'story.fault.cut',
  failsNames: 'story.fault.names',
  movesClock: 'story.fault.clock',
  failsDisk: 'story.fault.disk',
  lies: 'story.fault.disk',
  damages: 'story.fault.disk',
};

/** Whether a pause that began since the node's last start keeps it paused beyond `atMs`. */
const staysPaused = (runHistory: RunHistory, injected: readonly Injected[], node: string, atMs: number): boolean =>
  overlapsOf(runHistory.scenario) === 'independent' &&
  injected.some(
    ({ entry, targets, atMs: sinceMs, endedMs = Infinity }) =>
      effectiveKindOf(entry) === 'pause' &&
      targets.includes(node) &&
      (runHistory.stateAt(node, atMs)?.atMs ?? 0) <= sinceMs &&
      sinceMs <= atMs &&
      atMs < endedMs,
  );

/**
 * Adds the explanation step for the end of a fault. A fault that stopped a data node gets none, because the node's
 * restart has its own step.
 */
const addEnd = (runHistory: RunHistory, one: Injected, began: DraftStep, injected: readonly Injected[]): void => {
  const { entry, does, planIndex, atMs: sinceMs, endedMs: atMs = Infinity } = one;
  if (!isFault(one) || atMs <= sinceMs || atMs >= runHistory.endMs) return;
  if (does === 'stops' && began.about.some((node) => runHistory.dataNodes.includes(node))) return;
  const forMs = atMs - sinceMs;
  const end = (code: StepCode, weight: number, { values, facts = [], ...rest }: Partial<DraftStep>): void =>
    void runHistory.add(
      draft({ atMs }, code, weight, {
        about: began.about,
        causes: [began],
        values: { ...values, sinceMs, forMs },
        facts: [{ is: 'lasted', planIndex, sinceMs, forMs }, ...facts],
        ...rest,
      }),
    );
  const isStillCut = injected.some(
    (other) => other.does === 'cuts' && other.atMs <= atMs && (other.endedMs ?? Infinity) > atMs,
  );
  if (does === 'cuts' && !isStillCut) {
    const sides = sidesOf(runHistory, one);
    if (runHistory.last(['healed'], atMs)?.atMs !== atMs)
      end('healed', WEIGHT.healed, { values: sides, facts: [{ is: 'connected', ...sides }] });
  } else if (effectiveKindOf(entry) === 'pause') {
    const nodes = began.about.filter(
      (node) => runHistory.isPaused(node, atMs) && !staysPaused(runHistory, injected, node, atMs),
    );
    const facts = nodes.map((node): StepFact => ({ is: 'running', node }));
    if (nodes.length > 0) end('resumed', WEIGHT.fault, { values: { nodes }, facts, about: nodes });
  } else
    end('over', WEIGHT.over, {
      values: {
        began: stepPhrases(began).title,
        fault: phrase(entry.do === 'slow' ? 'story.fault.slow' : (NOUNS[does] ?? 'story.fault')),
      },
    });
};
