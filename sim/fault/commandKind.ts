/**
 * The step `atCommand`: a fault that begins at a command of users' code, rather than at a time. `sim/applications/traps` finds the
 * command and holds it, or its reply. This file does the rest.
 *
 * Invariant: a client observes only what a real network or crash could cause. No reply is forged or changed.
 */
import { said } from '../../engine/core/said.ts';
import { MICROS_PER_MS, MS_PER_DAY, micros } from '../../engine/core/units.ts';
import { isHandshake } from '../world/client/commands/appCommands.ts';
import { patternFormProblem, patternOf } from '../world/client/commands/commandPattern.ts';
import type { PlanEntry } from '../model/scenario.ts';
import { flag, text, whole } from '../base/schema/parameters.ts';
import { unknownName } from '../base/text/nearest.ts';
import { phrase } from '../base/text/phrase.ts';
import type { CommandFault, StepKindName } from '../base/text/stepKindName.ts';
import type { Kernel } from '../base/time/kernel.ts';
import { KIND } from '../base/time/kinds.ts';
import { ClosureEvent } from '../base/time/simEvent.ts';
import type { CaughtCommand, FaultDependencies } from './faultDependencies.ts';
import { type ExecutedStep, type KindRow, type OutcomeReporter, fault, textOf } from './injection.ts';
import { keepDown, keepPaused } from './outages.ts';
import { PlanError } from './planError.ts';
import { fillServer } from './fullServer.ts';

export const AT_COMMAND = 'atCommand';

/** How long a delay or a pause lasts if the step has no `forMs`. */
const LENGTH_MS = 3000;
/** How long a lost primary stays down after the promotion of a replica. */
const RETURN_MS = 10_000;
const POLL_MS = 100;
const NTH_MAX = 1_000_000;

interface CommandFaultRow {
  /** The step that has the same effect when it begins at a time. */
  readonly like: StepKindName;
  /** Whether the fault picks its command when that is sent, or when its reply arrives. */
  readonly side: 'request' | 'reply';
  /** Whether the fault takes a duration. */
  readonly lasts: boolean;
  /** What the fault does to the process that sends the command, if anything. */
  readonly toSender?: 'pause' | 'kill';
  strike(deps: FaultDependencies, caught: CaughtCommand, report: OutcomeReporter): Omit<ExecutedStep, 'outcome'>;
}

/** Calls `call` after a simulated delay, as an event of the plan. */
export const callAfter = (kernel: Kernel, delayMs: number, call: () => void): void =>
  kernel.schedule(new ClosureEvent(KIND.plan, 0, 0, 1, call), micros(kernel.now + delayMs * MICROS_PER_MS));

const onConnection = ({ sender, socket }: CaughtCommand): Omit<ExecutedStep, 'outcome'> => {
  const [near, far] = [[socket.stack], socket.out === null ? [] : [socket.out.receiver.stack]];
  return {
    targets: [sender.name],
    sides: [[sender.name], far.map(({ name }) => name)],
    reach: { paths: [{ from: near, to: far }] },
  };
};

const resetConnection: CommandFaultRow['strike'] = (_, caught) => {
  caught.socket.sever();
  return onConnection(caught);
};

const killSender: CommandFaultRow['strike'] = (_, { sender }) => {
  const { starts } = sender;
  sender.kill();
  return { targets: [sender.name], reach: { processes: [sender], stands: () => sender.starts === starts } };
};

/** The primary stays down until it has been replaced. If it returned before, nothing would fail over. */
const losePrimary: CommandFaultRow['strike'] = (deps, { server, sender, replicas, release }) => {
  const { kernel } = deps;
  const primary = server ?? sender;
  const outage = keepDown(deps, primary);
  let isOver = false;
  primary.kill();
  const awaitPromotion = (end: () => void): void => {
    if (replicas.some(({ role }) => role === 'primary')) callAfter(kernel, RETURN_MS, end);
    else if (!isOver) callAfter(kernel, POLL_MS, () => awaitPromotion(end));
  };
  const undo = (): void => {
    isOver = true;
    release();
    outage.undo();
  };
  return { ...outage, targets: [primary.name], undo, scheduleEnd: awaitPromotion, outlastsPlan: true };
};

const fill: CommandFaultRow['strike'] = (deps, { server, sender, release }, report) => {
  const process = server ?? sender;
  return { targets: [process.name], reach: { processes: [process] }, undo: fillServer(deps, process, report, release) };
};

/** The faults at a command, in the order in which a sweep tries them. */
export const COMMAND_FAULTS: Readonly<Record<CommandFault, CommandFaultRow>> = {
  requestLost: { like: 'reset', side: 'request', lasts: false, strike: resetConnection },
  replyLost: { like: 'reset', side: 'reply', lasts: false, strike: resetConnection },
  delayed: {
    like: 'clog',
    side: 'request',
    lasts: true,
    strike: (_, caught) => ({ ...onConnection(caught), undo: caught.release }),
  },
  paused: {
    like: 'pause',
    side: 'reply',
    lasts: true,
    toSender: 'pause',
    strike: (deps, { sender }) => ({ targets: [sender.name], ...keepPaused(deps, sender) }),
  },
  killed: { like: 'kill', side: 'reply', lasts: false, toSender: 'kill', strike: killSender },
  killedBefore: { like: 'kill', side: 'request', lasts: false, toSender: 'kill', strike: killSender },
  primaryLost: { like: 'kill', side: 'request', lasts: false, strike: losePrimary },
  full: { like: 'command', side: 'request', lasts: true, strike: fill },
};

export const COMMAND_FAULT_NAMES = Object.keys(COMMAND_FAULTS) as readonly CommandFault[];

export const killsSender = (fault: CommandFault): boolean => COMMAND_FAULTS[fault].toSender === 'kill';

/** Returns the fault of a step `atCommand`, or null for any other step. */
export const commandFaultOf = (entry: Pick<PlanEntry, 'do' | 'with'>): CommandFault | null =>
  (entry.do === AT_COMMAND ? COMMAND_FAULT_NAMES.find((name) => name === entry.with?.['fault']) : null) ?? null;

/** Returns the kind of a step. A fault at a command counts as the kind that has the same effect. */
export const effectiveKindOf = (entry: PlanEntry): string => {
  const name = commandFaultOf(entry);
  return name === null ? entry.do : COMMAND_FAULTS[name].like;
};

const strike: KindRow['strike'] = (deps, entry, report, caught) => {
  const name = commandFaultOf(entry);
  if (name === null || caught === undefined) return null;
  const { label: command, isMessage, sender, server } = caught;
  const reply = isMessage ? phrase('strike.message', { channel: command }) : phrase('strike.reply', { command });
  const row = COMMAND_FAULTS[name];
  // The story of the run reads all of these values.
  const values = { command, reply, sender: sender.name, server: server?.name ?? '' };
  return {
    ...(row.lasts && { scheduleEnd: (end) => callAfter(deps.kernel, LENGTH_MS, end) }),
    ...row.strike(deps, caught, report),
    outcome: phrase(`strike.at.${name}`, values),
  };
};

const check = (entry: PlanEntry): void => {
  const [pattern, name] = [textOf(entry, 'command'), commandFaultOf(entry)];
  const problem = patternFormProblem(pattern);
  if (problem !== null) throw new PlanError(problem);
  if (name === null)
    throw new PlanError(unknownName(said`fault at a command`, textOf(entry, 'fault'), COMMAND_FAULT_NAMES));
  const command = patternOf(pattern).name;
  if (isHandshake(command))
    throw new PlanError(
      said`client libraries send ${command.toUpperCase()} themselves, so no fault begins at it; name a command that reads or writes data`,
    );
  if (entry.forMs !== undefined && !COMMAND_FAULTS[name].lasts)
    throw new PlanError(said`${name} has no duration; only delayed, paused and full take forMs`);
  if (entry.with?.['hasWritten'] === true && COMMAND_FAULTS[name].side === 'request')
    throw new PlanError(said`${name} begins before the command is executed, so it does not take hasWritten`);
};

const checkIn = ({ commands: { senders, failsOver } }: FaultDependencies, entry: PlanEntry): void => {
  if (senders.length === 0)
    throw new PlanError(said`'atCommand' needs an application: it does not apply to the built-in clients`);
  if (entry.target !== undefined && !senders.includes(entry.target))
    throw new PlanError(unknownName(said`machine of an application`, entry.target, senders));
  if (commandFaultOf(entry) === 'primaryLost' && !failsOver)
    throw new PlanError(said`primaryLost needs a deployment that fails over, such as sentinel, cluster or managed`);
};

export const COMMAND_KIND: KindRow = {
  ...fault(AT_COMMAND, strike, {
    says: "Waits for a command of an application, and injects a fault at it. A target restricts it to that application's commands.",
    needsTarget: false,
    needs: {
      command: text('the command and an optional key pattern, such as `SET order:*`'),
      fault: { ...text('what happens at the command', COMMAND_FAULT_NAMES), isLookedUp: true },
    },
    may: {
      nth: whole('matches', 'which match is hit, counted from 1 (default: the next)', { min: 1, max: NTH_MAX }),
      hasWritten: flag('count only the replies to commands that have changed data, such as the poll that got a job'),
      untilMicros: whole('µs', 'the time at which the wait ends; recordings of `everyFault` use it', {
        max: MS_PER_DAY * MICROS_PER_MS,
      }),
      withinMs: whole('ms', 'how long to wait for the command (default: until the plan ends)', { max: MS_PER_DAY }),
    },
    example: { with: { command: 'INCR stock', fault: 'delayed' } },
    check,
  }),
  checkIn,
};
