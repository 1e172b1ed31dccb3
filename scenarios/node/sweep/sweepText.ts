/** Describes a sweep and its rounds for people. Keys are quoted, but of values only numbers, nil and status replies. */
import { ErrorReply, NULL_ARRAY, type Reply, Status } from '../../../engine/index.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { SentCommand } from '../../../sim/applications/appTraffic.ts';
import type { Passage } from '../../../sim/applications/traps/passage.ts';
import { groupBy } from '../../../sim/base/groupBy.ts';
import { COMMAND_FAULTS, COMMAND_FAULT_NAMES, killsSender } from '../../../sim/fault/commandKind.ts';
import { isDetour } from './errorReplies.ts';
import type { PlannedOutage } from './outages.ts';
import { type Round, countedFor, isOutage } from './round.ts';
import type { PlannedFault, SweepFault, SweepPlan, Trial } from './sweepPlan.ts';
import { bytesText } from '../../../sim/base/text/bytesText.ts';
import { type Remark, notJudged, notTried } from './remarks.ts';
import { remainingErrors, resultsOf } from './wire.ts';

const PATTERNS_SHOWN = 3;

export const counted = (count: number, noun: string): string =>
  `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;

export const lengthText = (ms: number): string => (ms < MS_PER_SECOND ? `${ms} ms` : `${ms / MS_PER_SECOND} s`);

export const listText = (items: readonly string[], word: 'and' | 'or'): string =>
  items.length < 2 ? items.join() : `${items.slice(0, -1).join(', ')} ${word} ${items.at(-1)}`;

/** Lists the first few of the distinct items. */
export const someText = (items: readonly string[]): string => {
  const all = [...new Set(items)];
  return listText([...all.slice(0, PATTERNS_SHOWN), ...(all.length > PATTERNS_SHOWN ? ['others'] : [])], 'and');
};

/** Names a fault's command, as in `INCR stock` or `a message on news`. */
export const commandText = ({ command: { sent, label } }: PlannedFault): string =>
  sent === null ? `a message on ${label}` : label;

/** Like `commandText`, with the name of its script if the client has one. */
export const namedCommandText = (fault: PlannedFault): string =>
  `${commandText(fault)}${fault.command.scriptName === undefined ? '' : ` (script ${fault.command.scriptName})`}`;

/** Says what the fault does. `length` describes its length, if it has one. */
export const faultSentence = (planned: PlannedFault, length: string = lengthText(planned.forMs ?? 0)): string => {
  const { machine, command } = planned;
  const [isMessage, isMulti] = [command.sent === null, command.sent?.name === 'multi'];
  const reply = command.reply?.reply;
  const executed =
    reply instanceof ErrorReply ? `Redis refused the command with ${reply.code}` : 'Redis executed the command';
  switch (planned.fault) {
    case 'requestLost':
      return 'The connection was reset before Redis executed the command.';
    case 'replyLost':
      if (isMulti) return 'The connection was reset before any reply of the transaction arrived.';
      return isMessage
        ? 'The connection was reset before the message arrived.'
        : `${executed}, and the connection was reset before its reply.`;
    case 'delayed':
      return `The network held the command for ${length}, while other connections kept working.`;
    case 'paused':
      return `The process on '${machine}' froze for ${length} as the ${isMessage ? 'message' : 'reply'} arrived.`;
    case 'killed':
      return isMessage
        ? `The process on '${machine}' was killed before it read the message.`
        : `${executed}, and the process on '${machine}' was killed before it read the reply.`;
    case 'killedBefore':
      return `The process on '${machine}' was killed just before it sent the command.`;
    case 'primaryLost':
      return 'The primary replied and crashed before it replicated the write, and a replica took its place.';
    case 'full':
      return `The server was out of memory for ${length}, and refused the writes that need more.`;
  }
};

/** Names an outage, as in `restarted for 8 s` or `demoted, in the group of cache`. */
export const outageText = ({ fault, forMs, group, shard }: PlannedOutage): string =>
  `${fault}${forMs === undefined || fault !== 'restarted' ? '' : ` for ${lengthText(forMs)}`}${group === null ? '' : `, in the group of ${group}`}${shard === undefined ? '' : `, in the shard of ${shard}`}`;

export const outageSentence = ({ fault, primary, isBefore, programs = [] }: PlannedOutage): string => {
  switch (fault) {
    case 'restarted':
      return `The servers stopped cleanly, and returned through LOADING with their data, but without scripts or connections. The call ${isBefore ? 'was due afterwards' : 'began while they were down'}.`;
    case 'resetTwice':
      return 'As the call began, the connections were reset, and then their successors during the handshake.';
    case 'demoted':
      return `Before the call, a planned failover made the primary ${primary} a replica.`;
    case 'silent':
      return `Before the call, the primary ${primary} stopped replying, and was replaced. Its connections stayed open and silent.`;
    case 'resharded':
      return `The call began while the slot of one of its keys was moving from ${primary} to another node.`;
    case 'down':
      return 'The call came while the servers refused connections.';
    case 'frozen':
      return 'The call came while the servers accepted connections, but never replied.';
    case 'emptied':
      return 'The servers restarted without their data, and the call came afterwards.';
    case 'downAtStart':
      if (programs.length === 0) return 'The service started again while the servers were down.';
      return `After the body, ${listText(
        programs.map((name) => `'${name}'`),
        'and',
      )} started again while the servers were down.`;
  }
};

/** Returns a reply if it is a number, nil, a status or the code of an error, and otherwise null. */
export const replyText = (reply: Reply | undefined): string | null => {
  if (reply === null || reply === NULL_ARRAY) return 'nil';
  if (reply instanceof Status) return bytesText(reply.text);
  if (reply instanceof ErrorReply) return bytesText(reply.code);
  return typeof reply === 'number' || typeof reply === 'bigint' ? String(reply) : null;
};

const isSameCommand = (one: SentCommand, other: SentCommand): boolean =>
  one.by === other.by && (one.text || one.argv.join()) === (other.text || other.argv.join());

/** Returns the commands that were sent with the same arguments, leaving out those that got NOSCRIPT or a redirection. */
const attemptsOf = (passages: readonly Passage[], command: SentCommand): readonly SentCommand[] => {
  const same = passages.filter((one) => one.command !== null && isSameCommand(one.command, command));
  const detours = new Set(same.filter(({ reply }) => isDetour(reply)).map((one) => one.command));
  return [...new Set(same.flatMap((one) => (one.command === null || detours.has(one.command) ? [] : one.command)))];
};

export const NOT_RESENT = 'The client did not send it again.';
const RUN_COUNTS: readonly string[] = ['', '; it ran once', '; it ran twice'];

/** For a command that also repeats without a fault, a retry cannot be told from the next call. */
const repeatSentence = ({ passages, aimed }: Round, hit: SentCommand): string => {
  const next = passages.find(
    ({ command }) =>
      command?.by === hit.by && command.connection.openedAt > hit.sentAt && command.transaction !== 'queued',
  )?.command;
  const isReset = aimed?.fault === 'requestLost' || aimed?.fault === 'replyLost';
  return isReset && next && isSameCommand(next, hit)
    ? 'The next command on a new connection was the same, so it may have been a retry.'
    : '';
};

const retrySentence = (round: Round, clean: Round, hit: SentCommand): string => {
  const [attempts, usual] = [attemptsOf(round.passages, hit), attemptsOf(clean.own, hit).length];
  if (usual > 1 || attempts[0] !== hit) return repeatSentence(round, hit);
  if (attempts.length === 1) return round.aimed?.fault === 'delayed' ? '' : NOT_RESENT;
  // A client library resends a command once for each reset. Any further copies may be a loop that polls.
  if (attempts.length > 2)
    return `The same command was sent ${attempts.length - 1} more times, by the client library or by the code above it.`;
  const replies = attempts.map((one) =>
    round.passages.find(({ command, side }) => command === one && side === 'reply'),
  );
  const runs = attempts.filter(
    ({ operation }, index) => operation !== null || (replies[index] && !(replies[index].reply instanceof ErrorReply)),
  ).length;
  const texts = replies.map((one) => replyText(one?.reply));
  const differ = !texts.includes(null) && texts[0] !== texts[1];
  // No client library resends a command that is only late.
  const sentAgain = round.aimed?.fault === 'delayed' ? 'The same command was sent again' : 'The client sent it again';
  return `${sentAgain}${RUN_COUNTS[runs] ?? ''}${differ ? `, with the replies ${texts[0]} and then ${texts[1]}` : ''}.`;
};

/** Says what the client did after the fault of `round`, as far as its commands show. `clean` had no fault. */
export const reactionSentence = (round: Round, clean: Round): string => {
  const { aimed, passages } = round;
  const passage = aimed === null || round.isUnhit ? undefined : countedFor(passages, aimed)[aimed.nth - 1];
  if (aimed === null || aimed.fault === 'full' || !passage?.command) return '';
  const { connection, name } = passage.command;
  const later = passages.filter(({ command }) => (command?.sentAt ?? 0) >= (passage.command?.sentAt ?? 0));
  if (aimed.fault === 'primaryLost')
    return later.some(
      ({ command, side }) =>
        side === 'reply' &&
        command?.name === 'wait' &&
        command.by === aimed.machine &&
        command.connection !== connection,
    )
      ? 'A later WAIT was answered on another connection, where it does not cover this write.'
      : '';
  const exec = later.find(({ command }) => command?.name === 'exec' && command.connection === connection);
  const hit = name === 'multi' ? exec?.command : passage.command;
  return COMMAND_FAULTS[aimed.fault].toSender !== undefined || !hit ? '' : retrySentence(round, clean, hit);
};

/** Names the commands that a sweep has left out as repeats. `option` says how to try them all, if that can be done. */
export const untriedRepeats = (plans: readonly SweepPlan[], option: string | null): readonly Remark[] => {
  const repeats = plans.flatMap((plan) => [...plan.repeats]);
  const total = repeats.reduce((sum, [, count]) => sum + count, 0);
  const patterns = someText(repeats.map(([pattern]) => pattern));
  return total === 0
    ? []
    : [notTried(`${counted(total, 'repeat')} of ${patterns}${option === null ? '' : ` (${option} tries all)`}`)];
};

/** Names the faults that were left out for those that the test has armed itself. */
export const untriedTaken = (plans: readonly SweepPlan[]): readonly Remark[] => {
  const taken = plans.flatMap((plan) => plan.taken);
  const text = `${counted(taken.length, 'fault')} at ${someText(taken.map(commandText))}, where the test's own fault begins`;
  return taken.length === 0 ? [] : [notTried(text)];
};

/** Names the commands that follow the function, but get no fault. Each kind begins with a line that has its pattern. */
export const untriedLater = (kinds: readonly string[], shortenedMs: number | undefined): readonly Remark[] => {
  const patterns = someText(kinds.map((kind) => kind.split('\n', 1).join()));
  return [
    ...(kinds.length === 0 ? [] : [`${patterns} after the function (let the function wait for that)`]),
    ...(shortenedMs === undefined
      ? []
      : [
          `writes more than ${lengthText(shortenedMs)} after the function, since the clients send too many commands to watch`,
        ]),
  ].map(notTried);
};

/** Names the commands that Redis refuses even without a fault, whose errors the code has swallowed. */
export const unjudgedRefusals = ({ own }: Pick<Round, 'own'>): readonly Remark[] => {
  const refused = remainingErrors(own.flatMap((passage) => resultsOf(passage, 0))).filter(
    ({ reply }) => !isDetour(reply),
  );
  const texts = refused.map(({ pattern, code }) => `${pattern} with ${code}`);
  return texts.length === 0 ? [] : [notJudged(`commands that Redis refuses even without a fault (${someText(texts)})`)];
};

export const KILLING_FAULTS: readonly SweepFault[] = COMMAND_FAULT_NAMES.filter(killsSender);

const NEEDS: readonly (readonly [SweepFault, string])[] = [
  ['paused', 'a task of sim.spawn'],
  ...KILLING_FAULTS.map((fault) => [fault, 'a task that the function spawns'] as const),
  ['primaryLost', 'a write on a deployment that fails over'],
  ['demoted', 'a deployment that fails over'],
  ['silent', 'a deployment that fails over'],
  ['resharded', 'a key in a cluster'],
  ['full', 'a write on a server that does not evict all keys'],
  ['downAtStart', 'a program of sim.start'],
];

export const needsOf = (fault: SweepFault): string | undefined => NEEDS.find(([name]) => name === fault)?.[1];

/** Names the wanted kinds that applied to no command, and what they need. */
export const untriedKinds = (plans: readonly SweepPlan[]): readonly Remark[] => {
  const untried = NEEDS.filter(([fault]) => plans.some((plan) => plan.untried.includes(fault)));
  const parts = groupBy(untried, ([, needs]) => needs).map(
    (same) =>
      `${listText(
        same.map(([fault]) => fault),
        'and',
      )} (${same.length === 1 ? 'needs' : 'need'} ${same[0][1]})`,
  );
  return parts.map(notTried);
};

export const atCommands = (trials: readonly Trial[]): readonly PlannedFault[] =>
  trials.filter((trial): trial is PlannedFault => !isOutage(trial));

/** Counts faults and their commands, as in `12 faults at 2 commands` or `15 faults (12 at 2 commands, 3 outages)`. */
export const sweptText = (trials: readonly Trial[]): string => {
  const faults = atCommands(trials);
  const commands = counted(new Set(faults.map(({ command }) => command)).size, 'command');
  const [all, outages] = [counted(trials.length, 'fault'), counted(trials.length - faults.length, 'outage')];
  if (trials.length === 0) return 'no fault';
  if (faults.length === trials.length) return `${all} at ${commands}`;
  return `${all} (${faults.length === 0 ? '' : `${faults.length.toLocaleString('en-US')} at ${commands}, `}${outages})`;
};
