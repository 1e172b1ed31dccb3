/** The history of a finished run, as explanations query it: each node's state at a time, and the steps added so far. */
import { groupBy } from '../../base/groupBy.ts';
import type { RunReport } from '../../model/report.ts';
import type { ExpandedScenario } from '../../model/scenario.ts';
import type { StepCode } from '../../base/text/stepPhrases.ts';
import { allProcesses } from '../../model/topology/proxies.ts';
import { type ServerGroup, type ServerGroups, probedGroupsOf } from '../../model/topology/serverGroups.ts';
import type { Topology } from '../../model/topology/topology.ts';
import type { Copies } from './copies.ts';
import type { DomainEvent, EventOf } from '../../world/events/domainEvent.ts';
import type { MilestoneLog } from './milestones.ts';
import type { DraftStep } from './step.ts';
import type { Fault } from './symptoms.ts';
import type { Span } from '../../model/results/outcome.ts';

/** The observers whose records of a run are used to explain it. */
export interface RunRecords {
  readonly milestones: MilestoneLog;
  /** Determines which lost writes each node had. Absent if only a trace of the run is available. */
  readonly copies?: Copies;
  /** Returns the times at which a data node's pod became ready, in ms. Absent if only a trace is available. */
  readonly readiedMs?: (node: string) => readonly number[];
  /** Returns the periods from each crash of an application to its next start. Absent if only a trace is available. */
  readonly crashesOf?: (app: string) => readonly Span[];
}

/** A step code that also matches every code that extends it. For example, `back` matches `back.empty`. */
type StepFamily = StepCode | 'back';

export class RunHistory {
  readonly scenario: ExpandedScenario;
  readonly report: RunReport;
  readonly copies: Copies | undefined;
  readonly readiedMs: (node: string) => readonly number[];
  readonly crashesOf: (app: string) => readonly Span[];
  readonly dataNodes: readonly string[];
  readonly sentinels: readonly string[];
  readonly proxies: readonly string[];
  /** Built-in clients and applications, without availability probes. */
  readonly clients: readonly string[];
  /** The data nodes that are down or out of sync at the end. */
  readonly missing: readonly string[];
  readonly isCluster: boolean;
  /** When the clients stopped. The rest of the run is time for the deployment to recover. */
  readonly clientsEndMs: number;
  /** The end of the run. `knownMs` is the end of the recorded events, which is earlier if their log became full. */
  readonly endMs: number;
  readonly knownMs: number;
  /** The explanation's steps, in the order in which they were added. */
  readonly steps: DraftStep[] = [];
  readonly faults: Fault[] = [];
  /**
   * For each explanation step about a lasting state, such as a missing quorum or a proxy's route, when that state
   * ended.
   */
  readonly untilMs: Map<DraftStep, number> = new Map();
  private readonly groups: ServerGroups;
  private readonly byKind: ReadonlyMap<string, readonly DomainEvent[]>;
  private readonly lives: ReadonlyMap<string, readonly DomainEvent[]>;

  constructor(
    scenario: ExpandedScenario,
    { milestones: log, copies, readiedMs = () => [], crashesOf = () => [] }: RunRecords,
    report: RunReport,
  ) {
    const named = (kind: string): readonly string[] =>
      scenario.topology.processes.filter((process) => process.kind === kind).map(({ name }) => name);
    const lives = log.milestones.filter(({ kind }) => kind === 'role' || kind === 'ended' || kind === 'sentinelUp');
    this.scenario = scenario;
    this.report = report;
    this.groups = probedGroupsOf(scenario.topology, scenario.workload.probes);
    this.copies = copies;
    this.readiedMs = readiedMs;
    this.crashesOf = crashesOf;
    this.dataNodes = named('redis');
    this.sentinels = named('sentinel');
    this.proxies = (scenario.topology.proxies ?? []).map(({ name }) => name);
    this.clients = [...(report.clients ?? []), ...(report.apps ?? [])].map(({ name }) => name);
    this.clientsEndMs = report.outcome?.size?.durationMs ?? scenario.durationMs;
    const { redundancy } = report.outcome ?? {};
    this.missing =
      redundancy?.measured === true && redundancy.value.state === 'degraded' ? redundancy.value.missing : [];
    this.isCluster = scenario.topology.cluster !== undefined;
    this.endMs = report.outcome?.availability.endMs ?? report.virtualMs;
    this.knownMs = Math.min(this.endMs, log.fullAtMs);
    this.byKind = new Map(groupBy(log.milestones, ({ kind }) => kind).map((same) => [same[0].kind, same]));
    this.lives = new Map(groupBy(lives, ({ node }) => node).map((same) => [same[0].node, same]));
  }

  /** Returns the deployment without the servers that are independent of this node. */
  around(node: string): Topology {
    const has = ({ topology }: ServerGroup): boolean => topology.processes.some(({ name }) => name === node);
    return (this.groups.find(has) ?? this.groups[0]).topology;
  }

  isInCluster(node: string): boolean {
    return this.around(node).cluster !== undefined;
  }

  add(step: DraftStep): DraftStep {
    this.steps.push(step);
    return step;
  }

  all<Kind extends DomainEvent['kind']>(kind: Kind): readonly EventOf<Kind>[] {
    return (this.byKind.get(kind) ?? []) as readonly EventOf<Kind>[];
  }

  /** Returns a node's last start, role change or exit at or before `atMs`. */
  stateAt(node: string, atMs: number): DomainEvent | undefined {
    return this.lives.get(node)?.findLast((event) => event.atMs <= atMs);
  }

  /** Returns a node's role at `atMs`, or null if it is down or still starting. */
  roleAt(node: string, atMs: number): EventOf<'role'> | null {
    const state = this.stateAt(node, atMs);
    return state?.kind === 'role' ? state : null;
  }

  /** Returns a node's role at `atMs`, or its last role if it is down. */
  lastRoleAt(node: string, atMs: number): EventOf<'role'> | undefined {
    return this.lives
      .get(node)
      ?.findLast((event): event is EventOf<'role'> => event.kind === 'role' && event.atMs <= atMs);
  }

  /** Returns when a server that was down between `fromMs` and `toMs` restarted, or `fromMs` if it was not down. */
  backMs(node: string, fromMs: number, toMs: number): number {
    // A proxy's starts are not recorded, so take its next routing change as the time of its restart.
    if (this.proxies.includes(node))
      return this.all('routed').find((one) => one.node === node && one.atMs > fromMs)?.atMs ?? toMs;
    const life = this.lives.get(node) ?? [];
    const end = life.findIndex(
      ({ kind, atMs }, index) => kind === 'ended' && atMs <= toMs && (life[index + 1]?.atMs ?? Infinity) >= fromMs,
    );
    return end < 0 ? fromMs : (life.slice(end).find(({ kind }) => kind !== 'ended')?.atMs ?? Infinity);
  }

  /**
   * Returns a replica's primary at `atMs`. If the plan pointed the primary's DNS name at another node, that node counts
   * as the primary only once the replica has reconnected.
   */
  primaryOf({ node, primary, address, atMs: sinceMs }: EventOf<'role'>, atMs: number): string | null {
    const point = this.report.strikes.findLast(
      ({ entry, atMs: ms, targets }) =>
        entry.do === 'point' &&
        targets !== undefined &&
        ms !== null &&
        ms > sinceMs &&
        ms <= atMs &&
        address?.startsWith(`${String(entry.with?.['name'])}:`),
    );
    const hasReconnected = [...this.all('synced'), ...this.all('syncFailed'), ...this.all('connectFailed')].some(
      (one) => one.node === node && one.atMs > (point?.atMs ?? Infinity) && one.atMs <= atMs,
    );
    return (hasReconnected ? point?.targets?.find((name) => this.dataNodes.includes(name)) : undefined) ?? primary;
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

  /** Returns the given names, plus the servers and proxies that run on any machine among them. */
  withProcesses(names: readonly string[]): readonly string[] {
    const processes = allProcesses(this.scenario.topology).filter(({ machine }) => names.includes(machine));
    return [...new Set([...names, ...processes.map(({ name }) => name)])];
  }

  /** Returns the latest step at or before `atMs` whose code equals or extends one of `codes`. */
  last(
    codes: readonly StepFamily[],
    atMs: number,
    matches: (step: DraftStep) => boolean = () => true,
  ): DraftStep | undefined {
    return this.latest(atMs, (step) => isOneOf(step, codes) && matches(step));
  }

  /** Returns the promotion in which another node replaced `node`. Undefined if `node` has been promoted since. */
  replacementOf(node: string, atMs: number): DraftStep | undefined {
    const last = this.last(['promoted'], atMs, ({ about }) => about.includes(node));
    return last?.about[0] === node ? undefined : last;
  }

  /** The primaries that have not been replaced, whether or not they are up. */
  unreplacedPrimariesAt(atMs: number): readonly string[] {
    return this.dataNodes.filter(
      (node) => this.lastRoleAt(node, atMs)?.isPrimary === true && this.replacementOf(node, atMs) === undefined,
    );
  }

  /** Returns the earliest step at or after `atMs` whose code equals or extends one of `codes`. */
  first(
    codes: readonly StepFamily[],
    atMs: number,
    matches: (step: DraftStep) => boolean = () => true,
  ): DraftStep | undefined {
    const found = this.steps.filter((step) => step.atMs >= atMs && isOneOf(step, codes) && matches(step));
    return found.sort((left, right) => left.atMs - right.atMs)[0];
  }

  latest(atMs: number, matches: (step: DraftStep) => boolean): DraftStep | undefined {
    let found: DraftStep | undefined;
    for (const step of this.steps)
      if (step.atMs <= atMs && step.atMs >= (found?.atMs ?? -Infinity) && matches(step)) found = step;
    return found;
  }
}

export const isOneOf = ({ code }: { readonly code: string }, codes: readonly StepFamily[]): boolean =>
  codes.some((family) => code === family || code.startsWith(`${family}.`));
