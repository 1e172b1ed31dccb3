/** Queries on a recorded run, for checking a report of its logs. Times are simulated unless named as report times. */
import type { DomainEvent } from '../../../sim/world/events/domainEvent.ts';
import type { Citation, LogIncident, LogStatement } from '../../../sim/inputs/logs/incidents/finding.ts';
import type { LogReport } from '../../../sim/inputs/logs/logReport.ts';
import { type CollectedFiles, type Damage, START_MS, type ServerLogLine } from './collectors.ts';
import type { Recording } from './recording.ts';

export const TOLERANCE_MS = 350;
export const NETWORK = /^(?:partition|clog|lossy|slow|jitter|bandwidth|reset|newAddress|\w+Names?|point)$/;
const YEAR_SHIFT_MS = START_MS - new Date(START_MS).setUTCFullYear(2000);
const NAME = /[\w.-]+:\d{2,5}\b|[\w-]+/g;

export interface TrueLine extends ServerLogLine {
  readonly atMs: number;
}

/** A statement of the report, with the context needed to check it. */
export interface Claim {
  readonly truth: LogGroundTruth;
  readonly incident: LogIncident;
  readonly statement: LogStatement;
  readonly text: string;
  /** The server log lines that the statement cites. */
  readonly lines: readonly TrueLine[];
  /** The servers to which the name of the incident's primary may refer. `successor` does the same for its successor. */
  readonly primary: readonly string[];
  readonly successor: readonly string[];
  /**
   * Converts a report time to the earliest possible simulated time, given the clock errors. `latest` is the other
   * bound.
   */
  readonly earliest: (reportMs: number) => number;
  readonly latest: (reportMs: number) => number;
}

export class LogGroundTruth {
  readonly run: Recording;
  readonly lines: readonly TrueLine[];
  readonly files: CollectedFiles;
  readonly isWhole: boolean;
  /** Whether the logs are complete or one contiguous excerpt. Inferences are checked only in that case. */
  readonly isUnbroken: boolean;
  /** Whether a step moved a clock by more than the tolerance. */
  readonly hasWrongClock: boolean;

  constructor(run: Recording, lines: readonly TrueLine[], files: CollectedFiles, damage: Damage) {
    [this.run, this.lines, this.files, this.isWhole] = [run, lines, files, Object.keys(damage).length === 0];
    this.isUnbroken = this.isWhole || damage.window !== undefined;
    this.hasWrongClock = Object.values(run.logs).some((own) => {
      const errors = own.flatMap(
        ({ text, atMs }) => Date.parse(`${/\d+ \w+ \d+ [\d:.]+/.exec(text)?.[0]} UTC`) - atMs || [],
      );
      return errors.some((ms) => Math.abs(ms - (errors[0] ?? 0)) > TOLERANCE_MS);
    });
  }

  /** Returns the log line that a citation refers to, or undefined if it cites a configuration file. */
  lineAt({ file, line }: Pick<Citation, 'file' | 'line'>): TrueLine | undefined {
    if (file.startsWith('conf/')) return undefined;
    if (file !== 'all.log') return this.lines.filter(({ server }) => file === `logs/${server}.log`)[line - 1];
    const [first = ''] = (this.files[file] ?? '').split('\n', 1);
    const [oldest] = this.lines;
    const isOldestFirst = first.includes(oldest?.server ?? '') && first.includes(oldest?.text.slice(-12) ?? '');
    return this.lines.at(isOldestFirst ? line - 1 : -line);
  }

  /** Returns the time that the report should show for a log line, after its correction for clock skew. */
  reportMs({ server, ms }: TrueLine, { nodes }: LogReport): number {
    const own = nodes.filter(({ name }) => this.ownersOf(name).includes(server));
    const aheadMs =
      (own.find(({ fromMs, toMs, clockAheadMs }) => ms - clockAheadMs >= fromMs && ms - clockAheadMs <= toMs) ?? own[0])
        ?.clockAheadMs ?? 0;
    const isDated = (nodes[0]?.fromMs ?? 0) > Date.UTC(2020, 0);
    return ms - aheadMs - (isDated ? 0 : YEAR_SHIFT_MS);
  }

  claim(report: LogReport, incident: LogIncident, statement: LogStatement): Claim {
    const linesOf = ({ lines }: LogStatement) => lines.flatMap((one) => this.lineAt(one) ?? []);
    const lines = linesOf(statement);
    const errors = incident.statements.flatMap(linesOf).map((line) => this.reportMs(line, report) - line.atMs);
    const [most, least] = [Math.max(...errors), Math.min(...errors)];
    return {
      ...{ truth: this, incident, statement, text: statement.text, lines },
      ...{ primary: this.ownersOf(incident.node), successor: this.ownersOf(incident.successor ?? '') },
      earliest: (ms) => ms - most - TOLERANCE_MS,
      latest: (ms) => ms - least + TOLERANCE_MS,
    };
  }

  /** Returns the servers that have had this name, address, ID or eight-character ID prefix. */
  ownersOf(alias: string): readonly string[] {
    const { logs, owners } = this.run;
    const [server = ''] = alias.split(/[[#]|\..*\.local:6379/);
    if (server in logs) return [server];
    return /^\w{8}$/.test(alias)
      ? Object.keys(owners).flatMap((id) => (id.startsWith(alias) ? (owners[id] ?? []) : []))
      : (owners[alias] ?? []);
  }

  /**
   * Returns whether any of the servers had been a primary by `byMs`, including servers reached through wrong DNS
   * answers.
   */
  wasPrimaryUnderName(servers: readonly string[] | null, byMs: number): boolean {
    const misnamed = this.steps(/^wrongName$/, null, 0, byMs)
      .filter(({ entry }) => servers?.includes(String(entry.with?.['name'])) === true)
      .flatMap(({ targets = [] }) => targets);
    return this.events(['role'], servers && [...servers, ...misnamed], 0, byMs).some(({ isPrimary }) => isPrimary);
  }

  /** Returns, for each server name or address in the text, the servers to which it may refer. */
  namedIn(text: string): readonly (readonly string[])[] {
    return (text.replace(/\(likely [^)]*\)/, '').match(NAME) ?? [])
      .map((word) => this.ownersOf(word))
      .filter(({ length }) => length > 0);
  }

  events<Kind extends DomainEvent['kind']>(
    kinds: readonly Kind[],
    nodes: readonly string[] | null,
    fromMs: number,
    toMs: number,
  ) {
    return this.run.events.filter(
      (one): one is DomainEvent & { kind: Kind } =>
        kinds.includes(one.kind as Kind) &&
        nodes?.includes(one.node) !== false &&
        one.atMs >= fromMs &&
        one.atMs <= toMs,
    );
  }

  /** Returns the matching plan steps that affected one of `nodes` at some time in the interval. */
  steps(what: RegExp, nodes: readonly string[] | null, fromMs: number, toMs: number) {
    return this.run.report.strikes.filter(
      ({ entry, atMs, endedMs, targets, resolved }) =>
        what.test(entry.do === 'command' ? JSON.stringify(entry.with) : entry.do) &&
        atMs !== null &&
        resolved !== null &&
        atMs <= toMs &&
        (entry.do === 'command'
          ? atMs + Number(/"PAUSE","(\d+)/.exec(JSON.stringify(entry.with))?.[1] ?? 0)
          : (endedMs ?? Infinity)) >= fromMs &&
        (nodes === null ||
          targets === undefined ||
          targets.some((one) => nodes.includes(one) || nodes.some((node) => this.machineOf(node) === one))),
    );
  }

  private machineOf(node: string): string | undefined {
    return this.run.scenario.topology.processes.find(({ name }) => name === node)?.machine;
  }

  /**
   * Returns whether one of `nodes` was a running, loaded primary during the interval, with cluster state ok if
   * clustered.
   */
  wasPrimary(nodes: readonly string[], fromMs: number, toMs: number): boolean {
    return nodes.some((node) => {
      let [isPrimary, isUp] = [false, this.run.scenario.topology.cluster === undefined];
      for (const event of this.events(['role', 'ended', 'clusterUp', 'clusterDown'], [node], -Infinity, toMs)) {
        if (event.atMs >= fromMs && isPrimary && isUp) return true;
        if (event.kind === 'role' || event.kind === 'ended') isPrimary = event.kind === 'role' && event.isPrimary;
        if (event.kind !== 'role' && this.run.scenario.topology.cluster !== undefined)
          isUp = event.kind === 'clusterUp';
      }
      return isPrimary && isUp;
    });
  }

  /** Returns the writes that one of `nodes` executed and acknowledged within the interval. */
  served(nodes: readonly string[], fromMs: number, toMs: number) {
    return this.run.served.filter((one) => nodes.includes(one.node) && one.fromMs >= fromMs && one.toMs <= toMs);
  }

  /** Returns the lost writes of `nodes` whose last copy on those nodes disappeared within the interval. */
  lost(nodes: readonly string[], fromMs: number, toMs: number) {
    return this.run.report.ledger.lostWrites.filter(
      ({ node, chain }) =>
        nodes.includes(node ?? '') &&
        chain.some(({ node: holder, atMs }) => nodes.includes(holder) && atMs >= fromMs) &&
        chain.every(({ atMs, fate }) => atMs <= toMs && fate !== 'moved' && fate !== 'taken' && fate !== 'evicted'),
    );
  }
}
