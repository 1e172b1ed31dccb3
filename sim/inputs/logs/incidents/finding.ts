/**
 * The incidents and statements that `explain` reports for logs.
 *
 * Invariant: every statement cites log lines. It is `shown` if it only restates them, and lists its assumptions if it
 * is `inferred`. Each kind and each assumption has a check in `test/gate/logs`.
 */
import type { Phrase, Wording } from '../../../../engine/core/message.ts';
import { allOf, said } from '../../../../engine/core/said.ts';
import { type Statement, statement } from '../../../model/results/outcome.ts';
import { listPhrase } from '../../../base/text/formatValues.ts';
import type { GivenSetting, LogLocation } from '../read/givenSettings.ts';
import type { LogEvent } from '../history/logEvent.ts';
import type { Absence } from '../history/logHistory.ts';

/** An input line that a statement cites as evidence. */
export interface Citation extends LogLocation {
  /**
   * The log message without its prefix and without passwords. Empty for a routine line, which is cited only to show
   * that its server was running.
   */
  readonly text: string;
  /** The time of the line, after any correction of its server's clock. A setting has none. */
  readonly atMs?: number;
}

/** A sentence with its evidence. */
export interface CitedStatement extends Statement {
  /** The input lines that support the statement. */
  readonly lines: readonly Citation[];
}

/** The question that a statement answers. */
export type LogTopic = 'what' | 'cause' | 'writes' | 'time' | 'failover' | 'loss' | 'change';

/** The kinds of statement that only restate log lines. */
export type ShownKind =
  | ('shutdown' | 'shutdownFailed' | 'stopped' | 'crashed' | 'restarted' | 'started' | 'truncated')
  | ('loaded' | 'slowLoad' | 'resumeRefused' | 'voted' | 'ownReplica')
  | ('diskError' | 'diskRecovered' | 'slowDisk' | 'slowScript' | 'fileUnsaved')
  | ('promoted' | 'demoted' | 'following' | 'discarded' | 'inSync' | 'unlinked' | 'syncFailed')
  | ('replicaLost' | 'replicaTimedOut' | 'overflowed' | 'backlog' | 'syncLoop' | 'resumeLoop')
  | ('suspected' | 'failed' | 'replicaDown' | 'sentinelsDown' | 'cleared' | 'replicaBack' | 'agreed')
  | ('requested' | 'attempted' | 'announced' | 'converted' | 'notElected' | 'noGoodReplica' | 'notPromoted')
  | ('manualTimedOut' | 'endedByTimeout' | 'delayed' | 'resets' | 'tilt' | 'unresolved' | 'tooOld' | 'voteDenied')
  | ('clusterDown' | 'clusterUp' | 'priority' | 'barred' | 'replicasDown' | 'answered');

/** The kinds of statement that are inferred from log lines. */
export type InferredKind =
  | ('started' | 'announced' | 'outage' | 'paused' | 'phases' | 'electionWait' | 'transfer' | 'tooFewReplicas')
  | (
      | 'crashed'
      | 'killed'
      | 'lost'
      | 'ended'
      | 'network'
      | 'notRestarted'
      | 'slowDisk'
      | 'wrongRole'
      | 'writeRate'
      | 'minority'
    )
  | ('notElected' | 'noQuorum' | 'noMajority' | 'forgotten' | 'promotionUndone' | 'slowDetection' | 'tooOld')
  | ('nothing' | 'saved' | 'inSync' | 'lagging' | 'diverged' | 'cutOff' | 'secondPrimary' | 'overwritten')
  | ('snapshot' | 'staleAof' | 'everything' | 'rolledBack');

/** The kinds of statement that describe what the logs cannot determine. */
export type UnknownKind =
  | ('disputed' | 'onlyReplicas' | 'neverReached' | 'role' | 'untimed' | 'neverInSync' | 'noFailover' | 'unfit')
  | ('noSentinelLog' | 'unreachable' | 'silent' | 'endedHow' | 'unreplicated');

/** The assumptions on which an inference from log lines can depend. */
export type Assumption =
  | ('complete' | 'served' | 'unreachable' | 'used' | 'readOnly' | 'stopsWrites' | 'slots' | 'allSlots' | 'configured')
  | ('noProxy' | 'onlyFault' | 'noReboot' | 'voteWon' | 'emptyBuffer' | 'noMinReplicas')
  | ('hadData' | 'anyWrites' | 'sameFiles' | 'twoServers' | 'stayed');

/** One statement about an incident. */
export interface LogStatement extends CitedStatement {
  /** The question that the statement answers. */
  readonly topic: LogTopic;
  /** The kind of statement. Unlike the text, it is stable. Advice has the kind of the statement that it addresses. */
  readonly kind: ShownKind | InferredKind | UnknownKind;
  /**
   * How the statement is supported. The logs state it (`shown`), imply it (`inferred`) or leave it open (`unknown`).
   * `advice` is a suggestion that has not been tested.
   */
  readonly basis: 'shown' | 'inferred' | 'unknown' | 'advice';
  /** The conditions that must be true for this inference from the logs to be right, such as "the logs have no gaps". */
  readonly assumption?: Statement;
  /** The identifiers of the conditions on which this inference depends, such as `complete` for logs without gaps. */
  readonly assumes?: readonly Assumption[];
  /**
   * Present if the statement describes an event. `atMs` is the time of the event, and `untilMs` the time of its last
   * repeat. `count` is how often it was logged by the server that logged it most often.
   */
  readonly event?: { readonly atMs: number; readonly count: number; readonly untilMs: number };
}

export type LogEvidence = readonly (LogEvent | GivenSetting | Absence | undefined)[];

/** The maximum number of lines that a statement cites per server. */
const CITATIONS_MAX = 6;

export const assumptionPhrase = (names: readonly Assumption[]): Phrase => {
  const phrases = {
    complete: said`the logs have no gaps or jumps of a clock`,
    served: said`it served until then`,
    unreachable: said`clients could not reach it either`,
    used: said`clients had no other primary`,
    readOnly: said`replica-read-only is yes`,
    stopsWrites: said`save and stop-writes-on-bgsave-error are on`,
    slots: said`it owned slots`,
    allSlots: said`every slot had an owner`,
    configured: said`the settings were those of the given files`,
    noMinReplicas: said`min-replicas-to-write was 0, since the new primary had no replica by then`,
    noProxy: said`the refusals came from its own machine`,
    onlyFault: said`nothing else failed at the same time`,
    noReboot: said`its machine stayed up`,
    voteWon: said`the replica that it voted for won`,
    emptyBuffer: said`the buffer was empty when the snapshot began`,
    hadData: said`it had data before, and no other copy is left`,
    anyWrites: said`there were such writes`,
    sameFiles: said`its files were kept intact`,
    twoServers: said`no third server accepted writes`,
    stayed: said`clients moved to the successor for good`,
  };
  return allOf(names.map((name) => phrases[name])) as Phrase;
};

/** Formats names as `a, b and c`, sorted and without duplicates. */
export const namesPhrase = (all: readonly string[]): Wording => {
  const names = [...new Set(all)].sort();
  return names.length < 2 || names.length > 3
    ? listPhrase(names, 2)
    : said`${listPhrase(names.slice(0, -1))} and ${names.at(-1) ?? ''}`;
};

const citationsOf = (evidence: LogEvidence): readonly Citation[] => {
  const [seen, counts] = [new Set<object>(), new Map<string, number>()];
  return evidence
    .flatMap((one): readonly (LogEvent | GivenSetting)[] =>
      one === undefined ? [] : 'around' in one ? one.around : [one],
    )
    .flatMap((one) => {
      const [place, source] = 'entry' in one ? [one.entry, one.node] : [one, ''];
      const count = counts.get(source) ?? 0;
      if (seen.has(place) || count >= CITATIONS_MAX) return [];
      seen.add(place);
      counts.set(source, count + 1);
      return {
        file: place.file,
        line: place.line,
        text: 'entry' in one ? one.entry.message : `${one.name} ${one.value}`,
        ...('entry' in one && { atMs: one.entry.ms }),
      };
    });
};

/** Functions that create statements about one topic. */
export interface StatementFactory {
  readonly shown: (kind: ShownKind, sentence: Phrase, evidence: readonly (LogEvent | GivenSetting)[]) => LogStatement;
  /**
   * Creates a statement that is inferred from the logs. If it relies on a line being absent, it also assumes that the
   * logs have no gaps.
   */
  readonly inferred: (
    kind: InferredKind,
    sentence: Phrase,
    assumes: readonly Assumption[],
    ...evidence: LogEvidence
  ) => LogStatement;
  readonly unknown: (kind: UnknownKind, sentence: Phrase, ...evidence: LogEvidence) => LogStatement;
}

export const statementsAbout = (topic: LogTopic): StatementFactory => {
  const state = (
    basis: LogStatement['basis'],
    kind: LogStatement['kind'],
    sentence: Phrase,
    evidence: LogEvidence,
  ): LogStatement => ({ topic, kind, basis, ...statement(sentence), lines: citationsOf(evidence) });
  return {
    shown: (kind, sentence, evidence) => state('shown', kind, sentence, evidence),
    inferred: (kind, sentence, named, ...evidence) => {
      const isByAbsence = evidence.some((one) => one !== undefined && 'around' in one);
      const assumes = [...new Set<Assumption>(isByAbsence ? [...named, 'complete'] : named)];
      return {
        ...state('inferred', kind, sentence, evidence),
        assumption: statement(assumptionPhrase(assumes)),
        assumes,
      };
    },
    unknown: (kind, sentence, ...evidence) => state('unknown', kind, sentence, evidence),
  };
};

/** Returns the statement `reason`, followed by `sentence` as advice if there is one. */
export const withAdvice = (reason: LogStatement, sentence: Phrase | undefined): readonly LogStatement[] =>
  sentence === undefined
    ? [reason]
    : [reason, { topic: 'change', kind: reason.kind, basis: 'advice', ...statement(sentence), lines: reason.lines }];

/** The earliest and latest possible time of an event. Each is `null` if the logs give no such bound. */
export interface TimeBounds {
  readonly earliestMs: number | null;
  readonly latestMs: number | null;
}

/** A period in which a shard had no available primary. The outages of one shard never overlap. */
export interface LoggedOutage {
  readonly began: TimeBounds;
  /** When the outage ended, or `null` if the logs do not show its end. */
  readonly ended: TimeBounds | null;
}

/**
 * The data lost in an incident. The extent `bytes` means that at most `bytesMax` bytes of the replication stream were
 * lost. `some` means that the logs do not show the amount.
 */
export interface LoggedLoss {
  readonly extent: 'none' | 'bytes' | 'some' | 'everything' | 'unknown';
  readonly bytesMax?: number;
}

/** A failure or a failover found in the logs. */
export interface LogIncident {
  /**
   * The kind of incident, such as a failed or replaced `primary`, a replica out of sync (`replication`), or another
   * `server` that stopped or failed.
   */
  readonly kind: 'primary' | 'replication' | 'cluster' | 'sentinel' | 'disk' | 'server';
  /** The server that the incident concerns. */
  readonly node: string;
  /** The replica that replaced `node` as the primary. */
  readonly successor?: string;
  /** The time of the incident's first log line. All times count from 1970 on the logs' clock, as if that were UTC. */
  readonly fromMs: number;
  /** The time of the incident's last log line. */
  readonly toMs: number;
  /** The period in which writes failed. Absent if the logs show none. */
  readonly outage?: LoggedOutage;
  /** The data loss. Absent unless the incident concerns a primary. */
  readonly loss?: LoggedLoss;
  /** The statements about the incident, ordered by topic. */
  readonly statements: readonly LogStatement[];
  /** A summary of what happened and how long writes failed. */
  readonly summary: CitedStatement;
}

/** An incident before it is summarised. */
export type IncidentFindings = Omit<LogIncident, 'summary'>;
