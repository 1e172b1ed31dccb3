/** The course of a finished run, as explanations ask about it: the state of a node at a time, and the steps so far. */
import type { CauseRecords } from '../verify/causes/causeRecord.ts';
import { groupBy } from '../groupBy.ts';
import type { RunReport } from '../report.ts';
import type { ExpandedScenario } from '../scenario.ts';
import type { StepCode } from '../text/stepPhrases.ts';
import { allProcesses } from '../topology/proxies.ts';
import type { Copies } from './copies.ts';
import type { DomainEvent, EventOf } from '../events/domainEvent.ts';
import type { MilestoneLog } from './milestones.ts';
import type { Draft } from './step.ts';

/** What has watched the run. */
export interface Witnesses {
  readonly milestones: MilestoneLog;
  readonly chronicle: CauseRecords;
  /** Absent if only a trace of the run is left. */
  readonly copies?: Copies;
  /** When the pod of a data node became ready, in ms. Absent too if only a trace is left. */
  readonly readiedMs?: (node: string) => readonly number[];
}

/** A code with all that extend it: `back` includes `back.empty`. */
type Family = StepCode | 'back';

/** A fault can still be the trigger of what happens this long after its end. */
const AFTERMATH_MS = 2000;

export class Course {
  readonly scenario: ExpandedScenario;
  readonly report: RunReport;
  readonly chronicle: CauseRecords;
  readonly copies: Copies | undefined;
  readonly readiedMs: (node: string) => readonly number[];
  readonly dataNodes: readonly string[];
  readonly sentinels: readonly string[];
  readonly isCluster: boolean;
  /** The end of the run. `knownMs` is earlier if the log of milestones became full. */
  readonly endMs: number;
  readonly knownMs: number;
  /** In the order in which they were added. */
  readonly steps: Draft[] = [];
  /** For each step of the plan: when its effect ended. */
  readonly untilMs: Map<Draft, number> = new Map();
  private readonly byKind: ReadonlyMap<string, readonly DomainEvent[]>;
  private readonly lives: ReadonlyMap<string, readonly DomainEvent[]>;

  constructor(
    scenario: ExpandedScenario,
    { milestones: log, chronicle, copies, readiedMs = () => [] }: Witnesses,
    report: RunReport,
  ) {
    const named = (kind: string): readonly string[] =>
      scenario.topology.processes.filter((process) => process.kind === kind).map(({ name }) => name);
    const lives = log.milestones.filter(({ kind }) => kind === 'role' || kind === 'ended' || kind === 'sentinelUp');
    this.scenario = scenario;
    this.report = report;
    this.chronicle = chronicle;
    this.copies = copies;
    this.readiedMs = readiedMs;
    this.dataNodes = named('redis');
    this.sentinels = named('sentinel');
    this.isCluster = scenario.topology.cluster !== undefined;
    this.endMs = report.outcome?.availability.endMs ?? report.virtualMs;
    this.knownMs = Math.min(this.endMs, log.fullAtMs);
    this.byKind = new Map(groupBy(log.milestones, ({ kind }) => kind).map((same) => [same[0].kind, same]));
    this.lives = new Map(groupBy(lives, ({ node }) => node).map((same) => [same[0].node, same]));
  }

  add(step: Draft): Draft {
    this.steps.push(step);
    return step;
  }

  all<Kind extends DomainEvent['kind']>(kind: Kind): readonly EventOf<Kind>[] {
    return (this.byKind.get(kind) ?? []) as readonly EventOf<Kind>[];
  }

  /** The last start, change of role or end of a node up to a time. */
  stateAt(node: string, atMs: number): DomainEvent | undefined {
    return this.lives.get(node)?.findLast((one) => one.atMs <= atMs);
  }

  /** Null: it is down, or still starting. */
  roleAt(node: string, atMs: number): EventOf<'role'> | null {
    const state = this.stateAt(node, atMs);
    return state?.kind === 'role' ? state : null;
  }

  /** The node that a replica follows at a time. If it follows a name that was changed, it has gone along on reconnecting. */
  primaryOf({ node, primary, address, atMs: sinceMs }: EventOf<'role'>, atMs: number): string | null {
    const point = this.report.strikes.findLast(
      ({ entry, atMs: ms, resolved }) =>
        entry.do === 'point' &&
        resolved !== null &&
        ms !== null &&
        ms > sinceMs &&
        ms <= atMs &&
        address?.startsWith(`${String(entry.with?.['name'])}:`),
    );
    const hasReconnected = [...this.all('synced'), ...this.all('syncFailed'), ...this.all('connectFailed')].some(
      (one) => one.node === node && one.atMs > (point?.atMs ?? Infinity) && one.atMs <= atMs,
    );
    return (
      (hasReconnected ? point?.resolved?.split(' ').find((name) => this.dataNodes.includes(name)) : undefined) ??
      primary
    );
  }

  /** The primary that a node replicated from until its last promotion; null if it has not been a replica. */
  predecessorOf(node: string, atMs: number): string | null {
    return this.all('role').findLast((one) => one.node === node && one.atMs <= atMs && !one.isPrimary)?.primary ?? null;
  }

  isUp(node: string, atMs: number): boolean {
    return (this.stateAt(node, atMs)?.kind ?? 'ended') !== 'ended';
  }

  isPaused(node: string, atMs: number): boolean {
    const pause = this.last(['pause'], atMs, ({ about }) => about.includes(node));
    if (pause === undefined || !this.isUp(node, pause.atMs)) return false;
    const hasResumed = this.last(['resumed'], atMs, (step) => step.atMs >= pause.atMs && step.about.includes(node));
    return hasResumed === undefined && (this.stateAt(node, atMs)?.atMs ?? 0) <= pause.atMs && this.isUp(node, atMs);
  }

  primariesAt(atMs: number): readonly string[] {
    return this.dataNodes.filter((node) => this.roleAt(node, atMs)?.isPrimary === true);
  }

  replicasOf(primary: string, atMs: number): readonly string[] {
    return this.dataNodes.filter((node) => this.roleAt(node, atMs)?.primary === primary);
  }

  /** The servers and proxies on these machines. */
  processesOn(machines: readonly string[]): readonly string[] {
    return allProcesses(this.scenario.topology)
      .filter(({ machine }) => machines.includes(machine))
      .map(({ name }) => name);
  }

  /** The latest step up to a time with one of these codes, or with a code that extends one. */
  last(codes: readonly Family[], atMs: number, isMeant: (step: Draft) => boolean = () => true): Draft | undefined {
    return this.latest(atMs, (step) => isOneOf(step, codes) && isMeant(step));
  }

  /** The triggers that were in effect at a time or had just ended, the latest first. Of simultaneous ones, commands are last. */
  triggersAt(atMs: number): readonly Draft[] {
    return this.steps
      .filter(
        (step) =>
          step.part === 'trigger' && step.atMs <= atMs && atMs <= (this.untilMs.get(step) ?? step.atMs) + AFTERMATH_MS,
      )
      .sort(
        (left, right) => right.atMs - left.atMs || Number(left.code === 'command') - Number(right.code === 'command'),
      );
  }

  /** The trigger in effect at a time that hit the server on which the longest outage of one of these applications began. */
  triggerOfSource(clients: readonly string[], atMs: number): Draft | undefined {
    const server = this.report.apps?.find(({ name }) => clients.includes(name))?.outageSource?.server;
    return this.triggersAt(atMs).find(({ about }) => about.includes(server ?? ''));
  }

  /** What most likely disturbed a node: a current trigger that hit it, an earlier one that did, or any current one. */
  triggerOf(node: string, atMs: number): Draft | undefined {
    const current = this.triggersAt(atMs);
    const hits = ({ about, part }: Draft): boolean => part === 'trigger' && about.includes(node);
    return current.find(hits) ?? this.latest(atMs, hits) ?? current[0];
  }

  latest(atMs: number, isMeant: (step: Draft) => boolean): Draft | undefined {
    let found: Draft | undefined;
    for (const step of this.steps)
      if (step.atMs <= atMs && step.atMs >= (found?.atMs ?? -Infinity) && isMeant(step)) found = step;
    return found;
  }
}

export const isOneOf = ({ code }: { readonly code: string }, codes: readonly Family[]): boolean =>
  codes.some((one) => code === one || code.startsWith(`${one}.`));
