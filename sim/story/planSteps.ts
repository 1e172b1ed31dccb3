/** Builds the explanation steps for disturbances: the start and end of each plan step, and expired certificates. */
import { type Effect, type EffectKind, effectOf } from '../fault/effects.ts';
import { findKind } from '../fault/kinds.ts';
import { groupBy } from '../groupBy.ts';
import type { StrikeReport } from '../report.ts';
import { commandText } from '../schema/commandWords.ts';
import { type Phrase, phrase } from '../text/phrase.ts';
import { type StepCode, isStepCode } from '../text/stepPhrases.ts';
import { allProcesses } from '../topology/proxies.ts';
import type { Course } from './course.ts';
import { type Draft, draft, justBefore } from './step.ts';
import type { StepFact } from '../results/explanation.ts';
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

export const addPlanSteps = (course: Course): void => {
  const injected: Injected[] = [];
  course.report.strikes.forEach((step, planIndex) => {
    const { atMs, targets, entry } = step;
    if (atMs === null) return;
    // A command that got an error reply did nothing. A command without a reply may have run.
    const effect: Effect = step.refused === true && step.phrase === undefined ? { does: 'nothing' } : effectOf(entry);
    if (targets !== undefined) injected.push({ ...step, ...effect, planIndex, atMs, targets });
    else
      course.add(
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
  const steps = together.map((same) => addInjection(course, same));
  for (const [index, [one]] of together.entries()) addEnd(course, one, steps[index] as Draft, injected);
  const expiresMs = course.scenario.topology.tlsExpiresMs ?? Infinity;
  if (expiresMs >= course.endMs) return;
  const facts: readonly StepFact[] = [{ is: 'certificatesExpired' }];
  const step = course.add(
    draft({ atMs: expiresMs }, 'expired', WEIGHT.healed, { part: 'blocker', tone: 'outage', facts }),
  );
  course.faults.push({ step, does: 'locksOut', untilMs: Infinity, nodes: [] });
};

const isFault = ({ entry }: Injected): boolean => findKind(entry.do)?.isFault === true;

const quoted = (text: string): string => {
  const line = text.trim().replace(/\s+/g, ' ');
  return line.length > QUOTE_MAX ? `${line.slice(0, QUOTE_MAX)}…` : line;
};

/**
 * Removes the availability probes from a list of targets, unless nothing else is left. They mean nothing to readers.
 */
const withoutProbes = ({ scenario }: Course, nodes: readonly string[]): readonly string[] => {
  const others = nodes.filter((node) => scenario.workload.probes.every(({ name }) => name !== node));
  return others.length === 0 ? nodes : others;
};

const addInjection = (course: Course, same: readonly [Injected, ...Injected[]]): Draft => {
  const [one] = same;
  const { entry, does, atMs } = one;
  const nodes = [...new Set(same.flatMap(({ targets }) => targets))];
  const isProcess = entry.do === 'kill' || entry.do === 'pause' || entry.do === 'command';
  const about = isProcess ? nodes : course.withProcesses(nodes);
  const own = entry.do === 'partition' ? partition(course, one) : sentence(course, one, nodes);
  const isInert = does === 'repairs' || does === 'nothing' || own.code === 'idle' || own.code === 'idle.resumed';
  const isMinor = isInert || entry.do === 'promote' || (!isFault(one) && atMs < SETUP_MS);
  const weight = isFault(one) ? WEIGHT.fault : does === 'orders' ? WEIGHT.action : WEIGHT.command;
  const step = course.add(
    draft(one, own.code, isMinor ? WEIGHT.implied : weight, {
      part: isInert ? 'event' : 'trigger',
      about,
      planIndexes: same.map(({ planIndex }) => planIndex),
      values: {
        ...(own.values ?? { nodes: withoutProbes(course, nodes) }),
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
    course.faults.push({
      ...effectOf(entry),
      step,
      isFault: isFault(one) || does === 'stops' || does === 'stalls',
      untilMs: Math.max(...same.map((each) => untilMsOf(course, each, about))),
      nodes: entry.with?.['name'] !== undefined || does === 'failsNames' ? namedBy(course, one) : about,
      sides: one.sides?.map((side) => course.withProcesses(side)),
    });
  return step;
};

/** Returns the processes that a DNS step affects: the processes with the step's name, or all if it has no name. */
const namedBy = ({ scenario: { topology } }: Course, { entry }: Injected): readonly string[] => {
  const wanted = String(entry.with?.['name'] ?? topology.managed?.endpoint).split('.')[0];
  const isAny = entry.with?.['name'] === undefined || entry.with['name'] === topology.managed?.endpoint;
  return allProcesses(topology)
    .filter(({ name, machine, aliases, services = [] }) =>
      [name, machine, ...aliases, ...services].some((own) => isAny || own.split('.')[0] === wanted),
    )
    .map(({ name }) => name);
};

const untilMsOf = (course: Course, one: Injected, about: readonly string[]): number => {
  const { entry, does, atMs, lastsMs, endedMs, delayMs = 0 } = one;
  if (lastsMs !== undefined) return atMs + lastsMs;
  if (does === 'stops') {
    // An action that has finished stopped only the processes that were down by then.
    const lastMs = isFault(one) || entry.do === 'command' ? Infinity : (endedMs ?? Infinity);
    return Math.max(endedMs ?? atMs, ...about.map((node) => course.backMs(node, atMs, lastMs)));
  }
  if (findKind(entry.do)?.isOver === null || does === 'stalls')
    return (endedMs ?? Infinity) + Math.min(delayMs, LINGERS_MS_MAX);
  return (endedMs ?? (does === 'movesSlots' ? Infinity : atMs)) + ORDER_MS;
};

type Sentence = { readonly code: StepCode } & Partial<Pick<Draft, 'values' | 'facts'>>;

/** Returns the names for each side of a partition: its data nodes if it has any, or else its machines. */
const sidesOf = (course: Course, { sides = [] }: Injected): Record<'left' | 'right', readonly string[]> => {
  const [left = [], ...others] = sides.map((machines) => {
    const servers = course.withProcesses(machines).filter((name) => course.dataNodes.includes(name));
    return servers.length > 0 ? servers : machines;
  });
  return { left, right: others.flat() };
};

/** Describes one side of a partition, as in `n1 and 2 clients` or `n1 and n2 (with 1 sentinel and 2 clients)`. */
const membersOf = (course: Course, machines: readonly string[]): Phrase => {
  const names = course.withProcesses(machines);
  const among = (some: readonly string[]): readonly string[] => some.filter((name) => names.includes(name));
  const [sentinels, clients] = [among(course.sentinels), among(course.clients)];
  const servers = among([...course.dataNodes, ...course.proxies]);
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

const partition = (course: Course, one: Injected): Sentence => {
  const { entry, sides = [] } = one;
  const isOneWay = entry.with?.['oneWay'] === true;
  const [first = [], ...rest] = isOneWay ? sides : sides.toSorted((left, right) => left.length - right.length);
  const all = course.withProcesses(sides.flat());
  const isWhole = [...course.dataNodes, ...course.sentinels, ...course.clients].every((name) => all.includes(name));
  const side = membersOf(course, first);
  const others = isWhole ? phrase('story.rest') : membersOf(course, rest.flat());
  return {
    code: isOneWay ? 'partition.oneWay' : 'partition',
    values: {
      ...sidesOf(course, one),
      side,
      others,
      clause: isWhole ? phrase('story.isolated', { side }) : phrase('story.separated', { side, others }),
    },
    facts: [
      { is: 'cut', ...sidesOf(course, one) },
      { is: 'cut', left: first, right: rest.flat() },
    ],
  };
};

const sentence = (
  course: Course,
  { entry, does, atMs, outcome, lastsMs }: Injected,
  nodes: readonly string[],
): Sentence => {
  const kind = entry.do;
  const { strikes } = course.report;
  if (kind === 'kill' || kind === 'pause') {
    const alive = nodes.filter((node) => course.stateAt(node, justBefore(atMs))?.kind !== 'ended');
    if (alive.length === 0) return { code: 'idle' };
    // The end of a pause comes after the steps of the same instant, and so undoes a new pause too.
    const isResumed = (node: string): boolean =>
      strikes.some((other) => other.entry.do === 'pause' && other.endedMs === atMs && other.targets?.includes(node));
    if (kind === 'pause' && alive.every(isResumed)) return { code: 'idle.resumed' };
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

/** Adds the explanation step for a fault's end, unless that is a data node's restart, which has its own step. */
const addEnd = (course: Course, one: Injected, began: Draft, injected: readonly Injected[]): void => {
  const { entry, does, planIndex, atMs: sinceMs, endedMs: atMs = Infinity } = one;
  if (!isFault(one) || atMs <= sinceMs || atMs >= course.endMs) return;
  if (does === 'stops' && began.about.some((node) => course.dataNodes.includes(node))) return;
  const forMs = atMs - sinceMs;
  const end = (code: StepCode, weight: number, { values, facts = [], ...rest }: Partial<Draft>): void =>
    void course.add(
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
    const sides = sidesOf(course, one);
    if (course.last(['healed'], atMs)?.atMs !== atMs)
      end('healed', WEIGHT.healed, { values: sides, facts: [{ is: 'connected', ...sides }] });
  } else if (entry.do === 'pause') {
    const nodes = began.about.filter((node) => course.isPaused(node, atMs));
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
