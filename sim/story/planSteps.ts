/** What disturbed the deployment: the steps of the plan and their ends, and certificates that expired. */
import { faultEndMsOf } from '../fault/faultEnd.ts';
import { HEAL, REPAIR, findKind } from '../fault/kinds.ts';
import { groupBy } from '../groupBy.ts';
import type { StrikeReport } from '../report.ts';
import { commandText } from '../schema/commandWords.ts';
import { type StepCode, isStepCode } from '../text/stepPhrases.ts';
import { type Course, isOneOf } from './course.ts';
import { type Draft, type StepFact, draft, justBefore } from './step.ts';
import { stepPhrases } from './stepWords.ts';

interface Injected extends StrikeReport {
  readonly planIndex: number;
  readonly atMs: number;
  readonly resolved: string;
}

const WEIGHT = { first: 96, fault: 66, command: 64, action: 42, healed: 84, over: 44, implied: 10 } as const;
/** Their effect is a step of its own. */
const IMPLIED: readonly string[] = ['promote', 'start', 'boot', HEAL, REPAIR];
/** They repair the deployment, so they trigger no failure. */
const REPAIRS: readonly string[] = ['start', 'boot', HEAL, REPAIR];
/** They end with the restart of a node, which is a step of its own. */
const RESTARTING: readonly string[] = ['kill', 'power', 'recreate', 'newAddress', 'terminate'];
/** They continue after their time in the plan. */
const GRADUAL: readonly string[] = ['rollingUpdate', 'drain', 'scale', 'deletePod', 'moveSlots', 'upgrade', 'stop'];
/** The outcomes of a slot migration that left no slot open. */
const MIGRATED: readonly string[] = ['strike.slotsMoved', 'strike.slotsMigrated'];
/** What an operator does this early is part of the setup. */
const SETUP_MS = 3000;
/** Commands that change nothing. */
const READING =
  /^(?:info|role|ping|get|dbsize|config get|cluster (?:info|nodes|slots|shards)|sentinel (?:masters?|replicas|sentinels|get-\S+|ckquorum))(?: |$)/i;
/** A longer command or reply is cut. */
const QUOTE_MAX = 80;

export const addPlanSteps = (course: Course): void => {
  const injected: Injected[] = [];
  course.report.strikes.forEach((step, planIndex) => {
    const { atMs, resolved, entry } = step;
    if (atMs === null) return;
    if (resolved !== null) injected.push({ ...step, planIndex, atMs, resolved });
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
  const together = groupBy(injected, ({ entry, atMs, outcome, resolved }) =>
    JSON.stringify([
      entry.do,
      atMs,
      entry.forMs,
      outcome,
      entry.with?.['argv'],
      entry.do === 'partition' ? [resolved, entry.with?.['oneWay']] : null,
    ]),
  );
  const first = together.find(([one]) => isNotable(one));
  for (const same of together) {
    const step = course.add(injection(course, same, same === first));
    course.untilMs.set(step, endOf(course, same[0]));
  }
  for (const same of together) addEnd(course, same[0], injected);
  const expiresMs = course.scenario.topology.tlsExpiresMs ?? Infinity;
  if (expiresMs < course.endMs)
    course.add(
      draft({ atMs: expiresMs }, 'expired', WEIGHT.first, {
        part: 'blocker',
        tone: 'outage',
        facts: [{ is: 'certificatesExpired' }],
      }),
    );
};

const isFault = ({ entry }: Injected): boolean => findKind(entry.do)?.isFault === true;

const commandOf = ({ entry }: Injected): string => commandText(entry.with?.['argv']);

/** Whether it is part of the setup, or only looks at a server. */
const isHarmless = (one: Injected): boolean => !isFault(one) && (one.atMs < SETUP_MS || READING.test(commandOf(one)));

const isNotable = (one: Injected): boolean => !IMPLIED.includes(one.entry.do) && !isHarmless(one);

const quoted = (text: string): string => {
  const line = text.trim().replace(/\s+/g, ' ');
  return line.length > QUOTE_MAX ? `${line.slice(0, QUOTE_MAX)}…` : line;
};

const weightOf = (one: Injected): number => {
  if (!isNotable(one)) return WEIGHT.implied;
  if (isFault(one)) return WEIGHT.fault;
  return one.entry.do === 'follow' || one.entry.do === 'point' ? WEIGHT.action : WEIGHT.command;
};

const injection = (course: Course, same: readonly [Injected, ...Injected[]], isFirst: boolean): Draft => {
  const [one] = same;
  const { entry, phrase, outcome } = one;
  const namesOf = ({ resolved }: Injected): readonly string[] => resolved.split(' ').filter((name) => name !== '|');
  const nodes = [...new Set(same.flatMap(namesOf))];
  const isProcess = entry.do === 'kill' || entry.do === 'pause' || entry.do === 'command';
  const processes = isProcess ? nodes : [...new Set([...nodes, ...course.processesOn(nodes)])];
  const own = entry.do === 'partition' ? partition(course, one) : effect(course, one, nodes);
  return draft(one, own.code, isFirst ? WEIGHT.first : weightOf(one), {
    part: REPAIRS.includes(entry.do) || isOneOf(own, ['idle']) || isHarmless(one) ? 'event' : 'trigger',
    about: processes,
    planIndexes: same.map(({ planIndex }) => planIndex),
    values: {
      ...(own.values ?? { nodes }),
      what: entry.do,
      outcome: phrase ?? quoted(outcome),
      ...(entry.do === 'command' ? { command: quoted(commandOf(one)) } : {}),
    },
    facts: [
      ...same.map((each): StepFact => ({ is: 'injected', planIndex: each.planIndex, nodes: namesOf(each) })),
      ...(own.facts ?? []),
    ],
  });
};

type Effect = { readonly code: StepCode } & Partial<Pick<Draft, 'values' | 'facts'>>;

/** A side is named by its data nodes, if it has any. */
const sidesOf = (course: Course, { resolved }: Injected): Record<'left' | 'right', readonly string[]> => {
  const [left = [], ...others] = resolved.split(' | ').map((side) => {
    const machines = side.split(' ');
    const servers = course.processesOn(machines).filter((name) => course.dataNodes.includes(name));
    return servers.length > 0 ? servers : machines;
  });
  return { left, right: others.flat() };
};

const partition = (course: Course, one: Injected): Effect => {
  const sides = sidesOf(course, one);
  const code = one.entry.with?.['oneWay'] === true ? 'partition.oneWay' : 'partition';
  return { code, values: sides, facts: [{ is: 'cut', ...sides }] };
};

const effect = (course: Course, { entry, atMs, outcome }: Injected, nodes: readonly string[]): Effect => {
  const kind = entry.do;
  if (kind === 'kill' || kind === 'pause') {
    const alive = nodes.filter((node) => course.stateAt(node, justBefore(atMs))?.kind !== 'ended');
    if (alive.length === 0) return { code: 'idle' };
    if (kind === 'pause' && alive.every((node) => isResumedAt(course, node, atMs))) return { code: 'idle.resumed' };
    // Another step at the same instant may have undone it.
    const undoes = course.report.strikes.some(
      (other) => other.atMs === atMs && other.entry.do !== kind && other.entry.do !== 'partition',
    );
    const is = kind === 'kill' ? 'down' : 'paused';
    return { code: kind, values: { nodes: alive }, facts: undoes ? [] : alive.map((node) => ({ is, node })) };
  }
  if (outcome === '' && kind !== 'power') return { code: 'injected.traced' };
  if (kind === 'command' && /^debug sleep /i.test(commandText(entry.with?.['argv']))) return { code: 'command.slow' };
  return { code: isStepCode(kind) ? kind : 'injected' };
};

/** The end of a pause comes after the steps of the same instant, and so undoes a new pause too. */
const isResumedAt = ({ report }: Course, node: string, atMs: number): boolean =>
  report.strikes.some(
    ({ entry, atMs: fromMs, resolved }) =>
      entry.do === 'pause' && (fromMs ?? NaN) + (entry.forMs ?? NaN) === atMs && resolved?.split(' ').includes(node),
  );

/** Until when a step has an effect. */
const endOf = (course: Course, one: Injected): number => {
  const { entry, atMs, planIndex, resolved, phrase, doneMs } = one;
  const { durationMs } = course.report.outcome?.size ?? course.scenario;
  const kind = findKind(entry.do);
  if (doneMs !== undefined && MIGRATED.includes(phrase?.code ?? '')) return doneMs;
  if (GRADUAL.includes(entry.do) || RESTARTING.includes(entry.do)) return restoredAt(course, one);
  if (kind?.isFault !== true || kind.isOver !== null) return atMs;
  const names = resolved.split(' ');
  return faultEndMsOf(course.report.strikes, planIndex, durationMs, [...names, ...course.processesOn(names)]);
};

/** When the last of the data nodes that a step hit had started again. */
const restoredAt = (course: Course, { resolved, atMs }: Injected): number => {
  const names = resolved.split(' ');
  const hit = [...names, ...course.processesOn(names)].filter((name) => course.dataNodes.includes(name));
  const startOf = (node: string): number =>
    course.all('role').find((one) => one.node === node && one.change === 'started' && one.atMs > atMs)?.atMs ??
    Infinity;
  return hit.length === 0 ? Infinity : Math.max(...hit.map(startOf));
};

const addEnd = (course: Course, one: Injected, injected: readonly Injected[]): void => {
  const { entry, planIndex } = one;
  const began = course.steps.find(({ planIndexes }) => planIndexes.includes(planIndex));
  const atMs = began === undefined ? Infinity : (course.untilMs.get(began) ?? Infinity);
  if (began === undefined || !isFault(one) || RESTARTING.includes(entry.do)) return;
  // A trace alone does not have the plan, and so no times at which faults end.
  if (atMs <= one.atMs || atMs >= course.endMs || course.report.outcome === undefined) return;
  const forMs = atMs - one.atMs;
  const lasted: StepFact = { is: 'lasted', planIndex, forMs };
  const end = (code: StepCode, weight: number, { values, facts = [], ...rest }: Partial<Draft>): void =>
    void course.add(
      draft({ atMs }, code, weight, {
        about: began.about,
        causes: [began],
        values: { ...values, forMs },
        facts: [lasted, ...facts],
        ...rest,
      }),
    );
  const isStillCut = injected.some(
    (other) => other.entry.do === 'partition' && other.atMs <= atMs && endOf(course, other) > atMs,
  );
  if (entry.do === 'partition' && !isStillCut) {
    const sides = sidesOf(course, one);
    if (course.last(['healed'], atMs)?.atMs !== atMs)
      end('healed', WEIGHT.healed, { values: sides, facts: [{ is: 'connected', ...sides }] });
  } else if (entry.do === 'pause') {
    const nodes = began.about.filter((node) => course.isPaused(node, atMs));
    const facts = nodes.map((node): StepFact => ({ is: 'running', node }));
    if (nodes.length > 0) end('resumed', WEIGHT.fault, { values: { nodes }, facts, about: nodes });
  } else end('over', WEIGHT.over, { values: { began: stepPhrases(began).title } });
};
