/**
 * Finds what was abnormal about the commands and requests of a test.
 *
 * Invariant: a mark is a fact that was true when the test ended. What happens in the cleanup afterwards marks nothing.
 * A lost write is marked only if the run shows that the test has missed it, since most failovers lose some write.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Bytes } from '../../../engine/index.ts';
import type { Route } from '../../applications/appWaits.ts';
import { append } from '../../applications/observedCommand.ts';
import { type ActionLog, type CommandEntry, type LogEntry, hasNoReply } from '../../applications/outside/actionLog.ts';
import { isFoundBy, searchedBy } from '../../applications/outside/neededWrites.ts';
import { KeyFinder } from '../../world/client/commands/commandPattern.ts';
import type { Messages, Subscription } from '../../applications/uses/messages.ts';
import { LATE_MICROS, blockMicrosOf } from '../../world/client/commands/appCommands.ts';
import { type Operation, describeOperation } from '../../world/client/history.ts';
import { partitionsOf, separates } from '../outcome/partitions.ts';
import type { LostWrite, RunReport } from '../../model/report.ts';
import { statement } from '../../model/results/outcome.ts';
import type { ActionMark, MarkName, SavedTest } from '../../model/results/testActions.ts';
import { decisiveStep, isPromotion } from '../story/lossAccount.ts';
import { duration, instant } from '../../base/text/formatValues.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { allProcesses } from '../../model/topology/proxies.ts';
import { savePointsOf } from '../../model/topology/savePoints.ts';
import type { Topology } from '../../model/topology/topology.ts';
import { entryText } from './entryText.ts';

/** A finished run of a test. */
export interface TestRun {
  readonly log: ActionLog;
  readonly messages: Messages;
  readonly topology: Topology;
  readonly report: RunReport;
  readonly test: SavedTest;
  /** When the test ended, in simulated microseconds. */
  readonly endAt: number;
  /** Returns when a server executed a write, or Infinity if none did. */
  executedAt(operation: Operation): number;
  machineAt(address: string): string | null;
}

export interface Finding extends ActionMark {
  /** The other machines and servers that it concerns. */
  readonly others: readonly string[];
  /** The earlier command that it refers to. */
  readonly earlier?: CommandEntry;
}

interface Loss {
  readonly finding: Finding;
  /** Whether the test has missed the write. */
  readonly isNoticed: boolean;
}

const found = (name: MarkName, what: Phrase, others: readonly string[] = [], earlier?: CommandEntry): Finding => ({
  name,
  ...statement(what),
  others,
  ...(earlier && { earlier }),
});

const timeAt = (micros: number): Phrase => instant(micros / MICROS_PER_MS);
export const timeFor = (micros: number): Phrase => duration(Math.max(1, micros) / MICROS_PER_MS);

/** Returns how an entry ended, or null if it was still waiting when the test ended. */
export const endIn = ({ endAt }: TestRun, { end }: LogEntry): LogEntry['end'] =>
  end !== null && end.at <= endAt ? end : null;

export class Marks {
  private readonly run: TestRun;
  readonly firstFaultAt: number;
  private readonly lost: ReadonlyMap<string, LostWrite>;
  /** The subscriptions that missed each published message. */
  private readonly missed: Map<object, Subscription[]> = new Map();
  /** The previous attempt of each retry. */
  private readonly previous: Map<LogEntry, CommandEntry> = new Map();
  /** When the test last searched the keys with each glob. Its report has every lost write, so it counts as `*`. */
  private readonly searches: Map<Bytes, number> = new Map();

  constructor(run: TestRun) {
    const { report, log, test, messages, endAt } = run;
    this.run = run;
    this.firstFaultAt = Math.min(
      ...report.strikes.map(({ atMs, resolved }) =>
        resolved === null ? Infinity : (atMs ?? Infinity) * MICROS_PER_MS,
      ),
    );
    this.lost = new Map(report.ledger.lostWrites.map((write) => [`${write.client} ${write.operation}`, write]));
    for (const { intent, subscription } of messages.missed(endAt)) append(this.missed, intent, subscription);
    const attempts = new Map<object, CommandEntry>();
    const keys = new KeyFinder();
    const searched = (glob: Bytes | null, at: number): unknown =>
      glob !== null && this.searches.set(glob, Math.max(at, this.searches.get(glob) ?? 0));
    for (const { text, from } of test.steps) if (text === 'report') searched('*' as Bytes, from);
    for (const entry of log.entries) {
      if (!('command' in entry)) continue;
      const end = endIn(run, entry);
      if (end?.how === 'answered' && !end.isError) searched(searchedBy(entry.command, keys), end.at);
      const before = attempts.get(entry.command.intent);
      if (before !== undefined) this.previous.set(entry, before);
      attempts.set(entry.command.intent, entry);
    }
    for (const { command, again } of test.resent ?? []) {
      const [first, second] = [log.entries[command], log.entries[again]];
      if (first !== undefined && second !== undefined && command < again && 'command' in first)
        this.previous.set(second, first);
    }
  }

  of(entry: LogEntry): readonly Finding[] {
    const loss = this.loss(entry);
    const ofCommand =
      'command' in entry
        ? [
            this.twice(entry),
            loss?.isNoticed === true ? loss.finding : null,
            this.stale(entry),
            ...this.misses(entry),
            this.rejection(entry),
          ]
        : [];
    return [...ofCommand, this.silence(entry)].filter((finding) => finding !== null);
  }

  /** Whether this is a lost write without a mark. */
  isLostUnnoticed(entry: LogEntry): boolean {
    return this.loss(entry)?.isNoticed === false;
  }

  /** Without a failure of the test's own, an invariant has failed, and that reads all data back. */
  private isNoticed(entry: CommandEntry, lostAt: number): boolean {
    const { test, endAt } = this.run;
    if (test.failure === undefined || entry.neededAt <= endAt) return true;
    return [...this.searches].some(([glob, at]) => at >= Math.max(lostAt, entry.at) && isFoundBy(entry, glob));
  }

  private isExecuted({ command: { operation } }: CommandEntry): boolean {
    return operation !== null && this.run.executedAt(operation) <= this.run.endAt;
  }

  private twice(entry: CommandEntry): Finding | null {
    // A retry such as that of SET NX is executed without writing anything.
    const end = endIn(this.run, entry);
    const isServed = end?.how === 'answered' && !end.isError;
    let earlier = isServed || this.isExecuted(entry) ? this.previous.get(entry) : undefined;
    while (earlier !== undefined && !this.isExecuted(earlier)) earlier = this.previous.get(earlier);
    return earlier === undefined ? null : found('twice', phrase('mark.twice', { at: timeAt(earlier.at) }), [], earlier);
  }

  /** Whether a partition separates two servers from `fromAt` until the test ends, so that no write passes in that time. */
  private isCutOffUntilEnd(one: string, other: string, fromAt: number): boolean {
    const { report, topology, endAt } = this.run;
    const machineOf = (node: string): string => topology.processes.find(({ name }) => name === node)?.machine ?? node;
    return partitionsOf(report.strikes).some(
      (span) =>
        span.fromMs * MICROS_PER_MS <= fromAt &&
        endAt <= span.toMs * MICROS_PER_MS &&
        separates(span, machineOf(one), machineOf(other)),
    );
  }

  private loss(entry: LogEntry): Loss | null {
    if (!('command' in entry)) return null;
    const { operation } = entry.command;
    const write = operation && this.lost.get(`${operation.client} ${describeOperation(operation)}`);
    const step = write && endIn(this.run, entry)?.how === 'answered' ? decisiveStep(write) : undefined;
    if (!write || step === undefined) return null;
    // Without a promotion, a write is not lost while a replica still has it.
    const needed = write.chain.some(isPromotion)
      ? [step]
      : write.chain.filter((copy) => !this.isCutOffUntilEnd(copy.node, write.node ?? step.node, entry.at));
    if (needed.some(({ atMs }) => atMs * MICROS_PER_MS > this.run.endAt)) return null;
    const { node, fate, ruleId, rulePhrase } = step;
    const spec = this.run.topology.processes.find(({ name }) => name === node);
    const isUnsaved = ruleId === 'rule.memoryOnly' && spec !== undefined && savePointsOf(spec).length === 0;
    const rule = isUnsaved ? phrase('mark.lost.unsaved') : rulePhrase;
    const when = phrase(fate === 'promoted' || fate === 'died' ? `mark.lost.${fate}` : 'mark.lost.other', { node });
    const cause = (write.permitted ? rule : undefined) ?? write.phrase ?? write.cause;
    const at = instant(step.atMs);
    const isAfterwards = fate === 'promoted' && step.atMs < (write.execution?.atMs ?? 0);
    const finding = found(
      'lost',
      isAfterwards ? phrase('mark.lost.before', { node, at, cause }) : phrase('mark.lost', { at, when, cause }),
      [node],
    );
    return { finding, isNoticed: this.isNoticed(entry, step.atMs * MICROS_PER_MS) };
  }

  private stale(entry: CommandEntry): Finding | null {
    const { lacked, command, at } = entry;
    if (lacked === null || endIn(this.run, entry) === null) return null;
    const [server, writer] = [command.connection.server ?? '', lacked.command.connection.server ?? ''];
    const time = timeFor(at - (lacked.end?.at ?? at));
    return found('stale', phrase('mark.stale', { server, write: entryText(lacked), writer, time }), [writer], lacked);
  }

  private misses({ command, at, end }: CommandEntry): readonly Finding[] {
    return ((end?.how === 'answered' && this.missed.get(command.intent)) || []).map((subscription) => {
      const { by: subscriber, route } = subscription;
      const gap = this.run.log.gaps
        .get(subscription)
        ?.find(({ from, to }) => from <= (end?.at ?? at) && at <= (to ?? Infinity));
      if (gap === undefined) {
        const state = this.trouble(subscriber, route, subscription.confirmedAt, at);
        const server = route.server ?? '';
        return state === null
          ? found('missed', phrase('mark.missed', { subscriber }), [subscriber])
          : found('missed', phrase('mark.missed.elsewhere', { subscriber, server, state }), [subscriber, server]);
      }
      const from = timeAt(gap.from);
      const what =
        gap.to === null || gap.to > this.run.endAt
          ? phrase('mark.missed.gone', { subscriber, from })
          : phrase('mark.missed.away', { subscriber, from, to: timeAt(gap.to) });
      const to = Math.min(gap.to ?? Infinity, this.run.endAt);
      return { ...found('missed', what, [subscriber]), gap: { machine: subscriber, from: gap.from, to } };
    });
  }

  private rejection({ index, command: { operation } }: CommandEntry): Finding | null {
    const rejected = this.run.test.rejected?.find(({ command }) => command === index);
    if (rejected === undefined || rejected.at < this.firstFaultAt || rejected.at > this.run.endAt) return null;
    const values = { at: timeAt(rejected.at), error: rejected.error };
    const executedAt = operation === null ? Infinity : this.run.executedAt(operation);
    return found(
      'rejected',
      executedAt > this.run.endAt
        ? phrase('mark.gaveUp', values)
        : phrase('mark.gaveUp.executed', { ...values, executed: timeAt(executedAt) }),
    );
  }

  /** Marks a reply that was late or never came. Without a fault, waiting and hanging up are the test's own doing. */
  private silence(entry: LogEntry): Finding | null {
    const end = endIn(this.run, entry);
    const { machine, at } = entry;
    const untilAt = end?.at ?? this.run.endAt;
    if (this.firstFaultAt > untilAt || hasNoReply(entry)) return null;
    const command = 'command' in entry ? entry.command : null;
    const dueAt =
      command === null ? at : command.turnAt + (command.isBlocking ? blockMicrosOf(command.name, command.argv) : 0);
    const [isOverdue, time] = [untilAt - dueAt > LATE_MICROS, timeFor(untilAt - at)];
    if (end?.how === 'answered') return isOverdue ? found('late', phrase('mark.late', { time })) : null;
    const state = command && this.trouble(machine, command.connection, command.connection.openedAt, untilAt);
    const isOwnChoice = (end === null || end.how === 'closed') && !isOverdue && state === null;
    if (isOwnChoice) return null;
    const why =
      end !== null
        ? end.how === 'exited'
          ? phrase('mark.exited', { machine })
          : phrase(`mark.${end.how}`, { time })
        : state === null
          ? phrase('mark.pending', { time })
          : phrase('mark.pending.on', { server: command?.connection.server ?? '', state });
    const name = 'command' in entry && this.isExecuted(entry) ? 'replyLost' : 'unanswered';
    return found(name, phrase(`mark.${name}`, { why }));
  }

  /** Returns why a connection that opened at `sinceAt` could not reach its server at the time `at`, or null. */
  private trouble(machine: string, { server }: Route, sinceAt: number, at: number): Phrase | null {
    const { report, topology } = this.run;
    const [sinceMs, atMs] = [sinceAt / MICROS_PER_MS, at / MICROS_PER_MS];
    const host = allProcesses(topology).find(({ name }) => name === server)?.machine ?? '';
    const strikeOf = (kinds: readonly string[]): number | undefined =>
      report.strikes.findLast(
        ({ entry, targets = [], atMs: ms }) =>
          kinds.includes(entry.do) &&
          ms !== null &&
          ms > sinceMs &&
          ms <= atMs &&
          targets.some((one) => one === server || one === host),
      )?.atMs ?? undefined;
    const states =
      report.nodeHistories?.find(({ name }) => name === server)?.states.filter(({ fromMs }) => fromMs <= atMs) ?? [];
    // States are sampled, so the step has the more exact time.
    const down = states.find(({ state, fromMs }) => state === 'down' && fromMs > sinceMs);
    if (down !== undefined) return phrase('mark.down', { at: instant(strikeOf(['kill', 'power']) ?? down.fromMs) });
    const last = states.at(-1);
    if (last?.state === 'paused') return phrase('mark.paused', { at: instant(strikeOf(['pause']) ?? last.fromMs) });
    const cut = partitionsOf(report.strikes).find(
      (span) => span.fromMs <= atMs && atMs <= span.toMs && separates(span, machine, host),
    );
    return cut === undefined ? null : phrase('mark.cut', { machine, at: instant(cut.fromMs) });
  }
}
