/**
 * Infers from the logs whether a primary's process, disk or network failed. A cause that the primary logged itself is
 * already reported as an event.
 *
 * Invariant: no cause is inferred from a lack of replies alone. A paused process, a lost machine and a partition look
 * alike from outside.
 */
import type { Wording } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { type Episode, endOfTenure } from './episodes.ts';
import { type LogStatement, statementsAbout, withAdvice } from './finding.ts';
import { type LogEvent, isKind, isMarkedDown, isRefusal } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { explanationFor } from '../messages/loggedMessages.ts';
import { BOOT_MS, type OutagePeriod, wasRunning } from './outageBounds.ts';
import { firstFrom, lastBefore, lastUpTo, within } from '../within.ts';

/**
 * The cause of a primary's failure. `lost` means that the primary restarted without a shutdown. `silent` means that it
 * stopped replying but did not restart. `unreachable` means that the logs cannot tell these two apart.
 */
export type FaultKind =
  | ('requested' | 'shutdown' | 'crashed' | 'killed' | 'lost')
  | ('diskError' | 'slowDisk' | 'slowScript' | 'network' | 'silent' | 'unreachable');

export interface FailureCause {
  readonly fault: FaultKind;
  readonly statements: readonly LogStatement[];
}

const { inferred, shown, unknown } = statementsAbout('cause');
/** How long before the first evidence of a failure a slow disk can be logged and still count as its cause. */
const BEFORE_MS = 60 * MS_PER_SECOND;
/** The maximum time until peers notice that a server is reachable again. */
const NOTICED_MS = 2500;
const OWN_FAULTS: Partial<Readonly<Record<LogEvent['kind'], FaultKind>>> = {
  stopping: 'shutdown',
  ended: 'shutdown',
  crashed: 'crashed',
  MISCONF: 'diskError',
  slowScript: 'slowScript',
  requested: 'requested',
  role: 'requested',
  converted: 'requested',
};

const cause = (fault: FaultKind, ...statements: readonly LogStatement[]): FailureCause => ({ fault, statements });

/** Returns the cause if the logs show that the primary's process ended without logging a shutdown, otherwise null. */
const endedCause = (
  history: LogHistory,
  episode: Episode,
  sign: LogEvent,
  atMs: number,
  name: Wording,
): FailureCause | null => {
  const { primary } = episode;
  const next = sign.kind === 'starting' ? sign : firstFrom(history.of(primary), atMs);
  const start = next?.kind === 'starting' ? next : undefined;
  const last = start && lastUpTo(history.of(primary), start.atMs - 1);
  const noShutdown = start && last && history.absent(['stopping', 'ended', 'crashed'], primary, last.atMs, start.atMs);
  const isRefused =
    isRefusal(sign) &&
    sign.atMs < Math.min((start?.atMs ?? Infinity) - BOOT_MS, episode.events.find(isMarkedDown)?.atMs ?? Infinity);
  if (noShutdown && isRefused) {
    const sentence = said`Likely SIGKILL or the OOM killer: the port of ${name} refused connections, and it logged no shutdown. Its kernel log would show an OOM kill.`;
    return cause('killed', inferred('killed', sentence, ['noProxy', 'noReboot'], sign, noShutdown));
  }
  if (noShutdown) {
    const sentence = said`${name} ended without a shutdown, as after SIGKILL, the OOM killer or a power loss. The kernel log of its machine can tell which.`;
    return cause('lost', inferred('lost', sentence, [], noShutdown));
  }
  const how = unknown(
    'endedHow',
    history.covers(primary, sign.atMs - 1, -Infinity)
      ? said`The logs do not show how it ended. The kernel log of its machine would show an OOM kill.`
      : said`The log of ${name} before that time would tell a shutdown from a crash.`,
    sign,
  );
  // A refused connection shows that the process had exited. Accept later refusals too, if the primary has logged
  // nothing since it failed.
  const refusal = [sign, ...(next === undefined ? episode.events : [])].find(
    (event) => isRefusal(event) && event.subject === primary && event.atMs <= endOfTenure(episode),
  );
  if (refusal !== undefined && wasRunning(history, primary, refusal.atMs) !== true)
    return cause(
      'killed',
      inferred('ended', said`The process of ${name} had ended: its port refused connections.`, ['noProxy'], refusal),
      how,
    );
  const reboot = within(history.all('rebooted'), sign.atMs, episode.untilMs).find(({ other }) => other === primary);
  return (start ?? reboot) === undefined || wasRunning(history, primary, atMs) === true ? null : cause('lost', how);
};

/**
 * Returns a line that the primary logged while a peer could not reach it, which shows that it kept running. The line
 * may date from after the failover, when the server was already a replica.
 */
const lineWhileUnreachable = (
  history: LogHistory,
  { primary, untilMs }: Episode,
  { sign, fromMs }: OutagePeriod,
): LogEvent | undefined => {
  if (!isMarkedDown(sign) || !history.areAligned(primary, sign.node)) return undefined;
  const [cleared, again] = (['cleared', 'suspected'] as const).map((kind) =>
    history.between(kind, sign.atMs + 1, untilMs, sign.node).find(({ other }) => other === primary),
  );
  // After `+switch-master`, the old primary counts as reachable unless it is marked down again as a replica.
  const switched =
    (again?.atMs ?? Infinity) < (cleared?.atMs ?? Infinity)
      ? undefined
      : firstFrom(history.all('switched', sign.node), sign.atMs);
  const toMs = history.isCluster
    ? sign.atMs
    : Math.min(cleared?.atMs ?? sign.atMs, switched?.atMs ?? Infinity) - NOTICED_MS;
  const [line] = within(history.of(primary), fromMs, Math.max(toMs, sign.atMs - NOTICED_MS));
  return line?.kind === 'starting' ? undefined : line;
};

/**
 * Returns the SDOWN events of sentinels that marked each other down at about the same time, which proves that both were
 * running.
 */
const mutualSuspicions = (history: LogHistory, { atMs }: LogEvent): readonly LogEvent[] => {
  const near = history
    .between('suspected', atMs - NOTICED_MS, atMs + NOTICED_MS)
    .filter(({ instance }) => instance === 'sentinel')
    .slice(0, 50);
  return near.flatMap((one) =>
    near.filter(({ node, other }) => node === one.other && other === one.node).flatMap((other) => [one, other]),
  );
};

const silentCause = (
  history: LogHistory,
  episode: Episode,
  stretches: readonly OutagePeriod[],
  sign: LogEvent,
  name: Wording,
): FailureCause => {
  const atMs = stretches[0]?.fromMs ?? sign.atMs;
  const { primary } = episode;
  const slow = lastUpTo(history.all('slowDisk', primary), sign.atMs + NOTICED_MS);
  if (slow !== undefined && slow.untilMs > sign.atMs - BEFORE_MS) {
    const sentence = said`The disk of ${name} was too slow for its AOF, which blocked it.`;
    const found = inferred('slowDisk', sentence, ['onlyFault'], slow, sign);
    return cause('slowDisk', ...withAdvice(found, explanationFor(slow)?.next));
  }
  const [line] = stretches
    .slice(0, 10)
    .flatMap((stretch) =>
      stretch.sign.subject === primary ? (lineWhileUnreachable(history, episode, stretch) ?? []) : [],
    );
  if (line !== undefined) {
    const sentence = said`${name} kept running while others could not reach it: likely the network or DNS failed, or else CLIENT PAUSE or a wrong password kept them out.`;
    return cause('network', inferred('network', sentence, ['complete'], line, sign));
  }
  const [event, other] = mutualSuspicions(history, sign);
  if (event !== undefined && other !== undefined) {
    const sentence = said`The network failed: ${event.node} and ${other.node} were both running, and lost each other at the same time.`;
    return cause('network', inferred('network', sentence, ['onlyFault'], event, other));
  }
  const same = history.absent(['starting'], primary, atMs, Math.max(sign.atMs, endOfTenure(episode) - NOTICED_MS));
  if (same !== null && same.around[1].kind !== 'starting' && wasRunning(history, primary, sign.atMs) === true) {
    const sentence = said`${name} was likely paused or cut off: it did not restart.`;
    const doubt = said`The logs cannot tell a slow command or a paused process from a network partition. SLOWLOG GET, its system log and network metrics can.`;
    return cause('silent', inferred('notRestarted', sentence, [], same), unknown('silent', doubt, sign));
  }
  const doubt =
    history.of(primary).length === 0
      ? said`The logs cannot tell a crash from a pause or a partition. The log of ${name} would narrow that down.`
      : said`The logs cannot tell a crash from a pause or a partition. More of the log of ${name}, and the system log of its machine, would narrow that down.`;
  return cause('unreachable', unknown('unreachable', doubt, sign));
};

/**
 * Explains an outage in which the server that should be the primary ran as a replica. Such a server still replies to
 * PING, so sentinels take longer to fail over.
 */
const wrongRole = (history: LogHistory, stretches: readonly OutagePeriod[], name: Wording): readonly LogStatement[] => {
  const [change] = stretches
    .filter(({ fromMs, toMs }) => toMs - fromMs > NOTICED_MS)
    .map(({ sign }) => sign)
    .filter(isKind('role'));
  const dial = change && firstFrom(history.all('connecting', change.node), change.atMs);
  if (change === undefined || dial === undefined || history.isCluster) return [];
  const isStart = change.change === 'started';
  const role = isStart
    ? said`${change.node} came back as a replica of ${dial.subject}, so writes got READONLY.`
    : said`As a replica of ${dial.subject}, ${change.node} answered writes with READONLY.`;
  const sentence = history.hasWatchers
    ? said`${role} Sentinels wait 20 s longer to replace such a server, since it answers PING.`
    : role;
  const cure = said`Look for a stale replicaof in the configuration and the start script of ${name}.`;
  return withAdvice(inferred('wrongRole', sentence, ['readOnly'], change, dial), isStart ? cure : undefined);
};

/** What a primary's error reply says about its state. */
const STATES_BY_REPLY: readonly (readonly [reply: RegExp, state: Wording])[] = [
  [/^(?:NO\w+LINK|\w+DOWN) /, said`it was itself a replica, whose own link was down`],
  [/^LOADING /, said`it was loading data`],
  [/^BUSY /, said`a script blocked it`],
  [/^MISCONF /, said`it could not save its data`],
  [/^(?:NOAUTH|WRONGPASS) /, said`it required another password`],
  [/max number of clients/, said`it had reached maxclients`],
];
const REPLIES_MAX = 50;

/** Reports the state of a primary whose own log is missing, if it told a replica during the failure. */
const answered = (history: LogHistory, episode: Episode, name: Wording): readonly LogStatement[] => {
  const { primary, events } = episode;
  const replies = lastBefore(history.all('syncFailed'), endOfTenure(episode), REPLIES_MAX).filter(
    ({ subject, untilMs, atMs }) =>
      subject === primary && untilMs >= events[0].atMs - NOTICED_MS && !history.covers(primary, atMs, atMs),
  );
  return STATES_BY_REPLY.flatMap(([words, state]) => {
    const reply = replies.find(({ text = '' }) => words.test(text));
    const dial = reply && lastUpTo(history.all('connecting', reply.node), reply.atMs);
    return reply && dial?.subject === primary
      ? shown('answered', said`${name} ran, and told ${reply.node} that ${state}.`, [reply, dial])
      : [];
  });
};

/** Determines from the logs why a primary failed. `name` is the primary's display name. */
export const causeOf = (
  history: LogHistory,
  episode: Episode,
  stretches: readonly OutagePeriod[],
  name: Wording,
): FailureCause => {
  const [first] = episode.events;
  const signs = stretches
    .map(({ sign }) => sign)
    .filter(({ kind, node, subject }) =>
      node === episode.primary
        ? kind in OWN_FAULTS || kind === 'starting'
        : kind !== 'clusterDown' && kind !== 'alive' && subject === episode.primary,
    );
  // If a refused connection was logged before the SDOWN, derive the cause from the refusal.
  const sign =
    (signs[0] && isMarkedDown(signs[0])
      ? signs.find((event) => isRefusal(event) && event.atMs < (signs[0]?.atMs ?? 0))
      : undefined) ??
    signs[0] ??
    first;
  const fault = OWN_FAULTS[sign.kind];
  const found =
    fault !== undefined
      ? cause(fault)
      : signs.length === 0 && sign.kind !== 'rebooted'
        ? cause('unreachable')
        : (endedCause(
            history,
            episode,
            sign,
            stretches.find((stretch) => stretch.sign === sign)?.fromMs ?? sign.atMs,
            name,
          ) ?? silentCause(history, episode, stretches, sign, name));
  const answers = answered(history, episode, name);
  const kept = found.statements.filter(({ kind }) => answers.length === 0 || !['silent', 'unreachable'].includes(kind));
  return { ...found, statements: [...kept, ...answers, ...wrongRole(history, stretches, name)] };
};
