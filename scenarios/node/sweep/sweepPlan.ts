/** Lists the faults that a sweep tries, from the commands of its round without a fault. */
import { types } from 'node:util';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { MS_PER_DAY } from '../../../engine/core/units.ts';
import { said } from '../../../engine/core/said.ts';
import type { SentCommand } from '../../../sim/applications/appTraffic.ts';
import { type Passage, type Subject, passageLabel, patternFor } from '../../../sim/applications/traps/passage.ts';
import { COMMAND_FAULTS, COMMAND_FAULT_NAMES } from '../../../sim/fault/commandKind.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { type Field, type SchemaFields, generated } from '../../../sim/base/schema/field.ts';
import { readAs } from '../../../sim/base/schema/readField.ts';
import { FLAG, FREE_TEXT, listOf, record } from '../../../sim/base/schema/stored.ts';
import type { CommandFault } from '../../../sim/base/text/stepKindName.ts';
import { patternFormProblem } from '../../../sim/world/client/commands/commandPattern.ts';
import { integer, oneOfNames, predicateField } from '../../authoring/checkOptions.ts';
import { commandContent } from './commandContent.ts';
import { OUTAGE_NAMES, type Outage, type PlannedOutage } from './outages.ts';
import { planOutages, usesOf } from './planOutages.ts';
import { type AimedFault, type Round, countedFor } from './round.ts';
import { kindOfReply } from './wire.ts';
import { factOf } from '../../../engine/index.ts';
import { directiveOf } from '../../../sim/model/topology/topology.ts';

/** A kind of fault that `sim.everyFault` tries. */
export type SweepFault = CommandFault | Outage;

const KINDS: readonly SweepFault[] = [...COMMAND_FAULT_NAMES, ...OUTAGE_NAMES];

/** An entry of the option `accept` of `sim.everyFault`. */
export interface AcceptedFailure {
  /** The kind of fault with which the test fails. Without it, the entry accepts a failed recovery from any fault. */
  readonly fault?: SweepFault;
  /** The commands at which it may, as a pattern of `sim.atCommand`. Default: all. An outage takes none. */
  readonly at?: string;
  /** The name that the client has for the command's Lua script, or the start of its SHA-1. Default: any. */
  readonly script?: string;
  /** The shortest delay, pause or restart with which it may. Default: any. */
  readonly fromMs?: number;
  /** A pattern for the error's message, or a part of it. Default: any error but a failed recovery. */
  readonly error?: RegExp | string;
  /** Why the failure is accepted. The line of a pass prints it. */
  readonly reason: string;
}

/** Options for the `everyFault` method of `Simulation`. */
export interface EveryFaultOptions {
  /** The faults at commands and the outages to try. Default: all that apply. */
  readonly kinds?: readonly SweepFault[];
  /** The lengths with which each delay and each pause is tried. Default: 200 ms, 3 s and 40 s. */
  readonly lengthsMs?: readonly number[];
  /** At how many of the commands that are alike the faults are tried, or `Infinity` for all. Default: 3. */
  readonly repeats?: number;
  /** The known failures, which do not fail the test. An entry that matches no failure does. */
  readonly accept?: readonly AcceptedFailure[];
  /** Whether the function is called again after the body, to check that it has recovered. Default: true. */
  readonly recovery?: boolean;
  /** How long a call may take while Redis is down or frozen, or `Infinity`. Default: 12 s, plus twice its usual time. */
  readonly withinMs?: number;
  /** Says that Redis is only a cache here, so the function must succeed under every fault but a kill. Default: false. */
  readonly optional?: boolean;
}

const KIND = oneOfNames(said`fault`, KINDS);

const PATTERN = generated('', (value, path) => {
  const problem = patternFormProblem(readAs<string>(FREE_TEXT, value, path));
  if (problem !== null) throw new ScenarioError(said`${path}: ${problem}`);
  return value;
});

const REASON = predicateField('a text that is not blank', (value) => String(value).trim() !== '');

const ENTRY = record(
  { reason: FREE_TEXT },
  {
    fault: FREE_TEXT,
    at: PATTERN,
    script: predicateField(
      'the name of a script, or the start of its SHA-1',
      (value) => typeof value === 'string' && /^[\w$.-]+$/.test(value),
    ),
    fromMs: integer(1),
    error: predicateField(
      'a regular expression or a text',
      (value) => types.isRegExp(value) || (typeof value === 'string' && value !== ''),
    ),
  },
);

export const ACCEPTED_FAILURE: Field = generated('', (value, path) => {
  const { fault, at, error, reason } = readAs<AcceptedFailure>(ENTRY, value, path);
  if (fault !== undefined) readAs(KIND, fault, `${path}.fault`);
  else if (error === undefined)
    throw new ScenarioError(said`${path}: ${said`give the fault, or the error of a failed recovery`}`);
  readAs(REASON, reason, `${path}.reason`);
  if (at !== undefined && fault !== undefined && OUTAGE_NAMES.some((name) => name === fault))
    throw new ScenarioError(
      said`${`${path}.at`}: ${said`${fault} is an outage, which begins at no command; remove at`}`,
    );
  return value;
});

export const WITHIN_FIELD: Field = predicateField(
  'a positive number of milliseconds or Infinity',
  (value) => typeof value === 'number' && value > 0,
);

export const EVERY_FAULT_OPTIONS: SchemaFields = {
  kinds: listOf(KIND, Infinity, 1),
  accept: listOf(ACCEPTED_FAILURE),
  recovery: FLAG,
  optional: FLAG,
  withinMs: WITHIN_FIELD,
  lengthsMs: listOf(
    predicateField(
      'a number of milliseconds from 1 to one day',
      (value) => typeof value === 'number' && value >= 1 && value <= MS_PER_DAY,
    ),
    Infinity,
    1,
  ),
  repeats: predicateField(
    'a positive integer or Infinity',
    (value) => value === Infinity || (Number.isSafeInteger(value) && (value as number) > 0),
  ),
};

const LENGTHS_MS: readonly number[] = [200, 3000, 40_000];
const REPEATS = 3;
/** How long a server is full. A client's quick retries end within this time. */
const FULL_MS = 3000;
/** Most sweeps have no place for these. */
const SPECIAL_KINDS: readonly SweepFault[] = ['resharded', 'downAtStart', 'full'];

/** A command or a Pub/Sub message of the round without a fault. */
export interface SweptCommand {
  readonly machine: string;
  readonly label: string;
  /** Null for a message. */
  readonly sent: SentCommand | null;
  /** The name that its client has for its Lua script, if any. */
  readonly scriptName?: string | undefined;
  /** Absent if the command was sent before the round. */
  readonly request: Passage | undefined;
  readonly reply: Passage | undefined;
  /** Equal for commands whose failures are listed together: by machine, name, script, key pattern and kind of reply. */
  readonly shape: string;
  /** The passage that describes it. For MULTI, that is the EXEC of its transaction. */
  readonly whole: Passage;
}

export interface PlannedFault extends AimedFault {
  readonly command: SweptCommand;
  /** Whether `atCommand` needs the machine to find the same command. */
  readonly needsMachine: boolean;
}

/** What one run of a sweep injects. */
export type Trial = PlannedFault | PlannedOutage;

export interface SweepPlan {
  readonly faults: readonly PlannedFault[];
  readonly outages: readonly PlannedOutage[];
  /** The number of commands that were sent or answered. */
  readonly seen: number;
  /** The wanted kinds of fault that apply nowhere. Those for special cases count only if they were asked for. */
  readonly untried: readonly SweepFault[];
  /** The commands that were left out as repeats, by pattern. */
  readonly repeats: ReadonlyMap<string, number>;
  /** The faults that were left out, because the test's own `atCommand` begins at the same point. */
  readonly taken: readonly PlannedFault[];
}

/** Which machines a sweep may pause and kill, and what is known about their code. */
export interface SweepTargets {
  mayPause(machine: string): boolean;
  mayKill(machine: string): boolean;
  isProgram?(machine: string): boolean;
  /** The names of Lua scripts by their SHA-1. */
  readonly scriptNames?: ReadonlyMap<string, string>;
  /** Returns the source lines that led to a command. Absent if the clients run in other processes. */
  linesOf?(command: SentCommand): readonly string[];
  /** Returns the pattern by which a fault finds the command in other rounds, if the keys of real clients vary. */
  patternOf?(passage: Passage): string;
}

/** What a plan needs of the round without a fault. */
export type SweptRound = Pick<Round, 'world' | 'own' | 'passages' | 'isLosable' | 'isHit'>;

const commandsOf = (passages: readonly Passage[], { scriptNames }: SweepTargets): readonly SweptCommand[] => {
  const groups = Map.groupBy(passages, (passage) => passage.command ?? passage);
  // MULTI is described by the transaction that it begins, which the next EXEC of its connection has.
  const execs = new Map<object, Passage>();
  return [...groups.values()]
    .toReversed()
    .map((group): SweptCommand => {
      const [first] = group as [Passage];
      const { machine, command: sent } = first;
      if (sent?.name === 'exec') execs.set(sent.connection, first);
      const whole = (sent?.name === 'multi' && execs.get(sent.connection)) || first;
      const [request, reply] = (['request', 'reply'] as const).map((side) => group.find((one) => one.side === side));
      const patterns = whole.subjects.map((subject) => patternFor(subject));
      const shape = JSON.stringify([machine, sent?.name, sent?.hash, patterns, kindOfReply(reply?.reply)]);
      const label = passageLabel({ ...whole, command: sent });
      return { machine, label, sent, request, reply, shape, whole, scriptName: scriptNames?.get(sent?.hash ?? '') };
    })
    .toReversed();
};

/** Commands are alike if they have the same machine, name, content, source lines and kind of reply. */
const likenessOf = ({ machine, sent, reply, whole }: SweptCommand, { linesOf }: SweepTargets): string =>
  JSON.stringify([
    machine,
    sent?.name,
    commandContent(whole),
    whole.command && linesOf?.(whole.command),
    kindOfReply(reply?.reply),
  ]);

/** Of commands that are alike, the first ones and the last are tried. */
const chosenOf = (alike: readonly SweptCommand[], repeats: number): readonly SweptCommand[] =>
  alike.filter((_, index) => index < Math.max(1, repeats - 1) || (repeats > 1 && index === alike.length - 1));

/** Whether a full server may refuse the command. One that evicts any key makes room instead. */
const needsMemory = ({ world }: SweptRound, request: Passage): boolean => {
  const spec = world.scenario.topology.processes.find(({ name }) => name === request.command?.connection.server);
  const adds = ({ name }: Subject): boolean => {
    const { categories, keySpecs } = factOf(name);
    if (!categories.includes('write'))
      return name !== 'exec' && world.applications.traps.mayHaveWritten(request) && !categories.includes('read');
    return keySpecs.some(({ flags }) => !flags.includes('delete'));
  };
  return (
    spec !== undefined &&
    !/^allkeys/i.test(directiveOf(spec, 'maxmemory-policy')?.[0] ?? '') &&
    request.subjects.some(adds)
  );
};

const applies = (fault: CommandFault, command: SweptCommand, round: SweptRound, targets: SweepTargets): boolean => {
  const { machine, sent, request, reply } = command;
  // The reply to MULTI matters only if it is lost, together with those of the whole transaction.
  const isResult = reply !== undefined && sent?.name !== 'multi';
  switch (fault) {
    case 'requestLost':
    case 'delayed':
      return request !== undefined;
    case 'replyLost':
      return reply !== undefined;
    case 'paused':
      return isResult && targets.mayPause(machine);
    case 'killed':
      return isResult && targets.mayKill(machine);
    case 'killedBefore':
      return request !== undefined && targets.mayKill(machine);
    case 'primaryLost':
      return isResult && request !== undefined && round.isLosable(request);
    case 'full':
      return request !== undefined && needsMemory(round, request);
  }
};

export const planSweep = (round: SweptRound, options: EveryFaultOptions, targets: SweepTargets): SweepPlan => {
  const { kinds = KINDS, lengthsMs = LENGTHS_MS, repeats = REPEATS } = options;
  const lengths = [...new Set(lengthsMs.map(Math.round))].sort((left, right) => left - right);
  const commands = commandsOf(round.own, targets);
  const groups = groupBy(commands, (command) => likenessOf(command, targets));
  const chosen = new Set(groups.flatMap((alike) => chosenOf(alike, repeats)));
  const leftOut = new Map<string, number>();
  const all = commands.flatMap((command) => {
    const { machine, request, reply } = command;
    const first = (request ?? reply) as Passage;
    const pattern = targets.patternOf?.(first) ?? patternFor(first.subjects[0]);
    if (!chosen.has(command)) leftOut.set(pattern, (leftOut.get(pattern) ?? 0) + 1);
    const tried = COMMAND_FAULT_NAMES.filter(
      (fault) => chosen.has(command) && kinds.includes(fault) && applies(fault, command, round, targets),
    );
    return tried.flatMap((fault): readonly PlannedFault[] => {
      const counted = countedFor(round.passages, { pattern, fault });
      const upToIt = counted.slice(0, counted.indexOf(command[COMMAND_FAULTS[fault].side] as Passage) + 1);
      const nth = upToIt.filter((passage) => passage.machine === machine).length;
      const needsMachine = counted.some((passage) => passage.machine !== machine);
      const planned = { pattern, fault, machine, nth, command, needsMachine };
      if (fault === 'full') return [{ ...planned, forMs: FULL_MS }];
      return COMMAND_FAULTS[fault].lasts ? lengths.map((forMs) => ({ ...planned, forMs })) : [planned];
    });
  });
  const isTaken = ({ command, fault }: PlannedFault): boolean =>
    round.isHit(command[COMMAND_FAULTS[fault].side] as Passage);
  const outages = planOutages(round.world, usesOf(round), (machine) => targets.isProgram?.(machine) === true).filter(
    ({ fault }) => kinds.includes(fault),
  );
  const untried = kinds.filter(
    (kind) =>
      [...all, ...outages].every(({ fault }) => fault !== kind) && (!SPECIAL_KINDS.includes(kind) || kinds !== KINDS),
  );
  const [faults, taken] = [all.filter((one) => !isTaken(one)), all.filter(isTaken)];
  return { faults, outages, untried, seen: commands.length, repeats: leftOut, taken };
};
