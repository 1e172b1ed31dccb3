/**
 * A Kubernetes operator in a run: the program of its process, and the record of what it did.
 *
 * Invariant: a run begins with the deployment already set up by its operator. The first reconcile pass comes at a
 * random point of the reconcile interval. A restarted operator waits for its old leader lease to expire, and then runs
 * one pass of every loop.
 */
import type { Host } from '../../../engine/index.ts';
import { type Said, said } from '../../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Pods } from '../machine/pods.ts';
import type { SimProcess } from '../machine/simProcess.ts';
import type { OperatorAction, OperatorReport } from '../../model/report.ts';
import { instant } from '../../base/text/formatValues.ts';
import { type KubeOperator, RECONCILE_EVERY_MS, operatorSoftware } from '../../model/topology/kubeOperator.ts';
import type { Topology } from '../../model/topology/topology.ts';
import { clusterLoop } from './clusterLoop.ts';
import { failoverLoop } from './failoverLoop.ts';
import { LoopRunner } from './loopRunner.ts';
import { type Loop, ManagedResource } from './pass.ts';
import { replicationLoop, sentinelLoop } from './replicationLoops.ts';

const LOOPS: Readonly<Record<KubeOperator['resource'], readonly ((managed: ManagedResource) => Loop)[]>> = {
  RedisFailover: [failoverLoop],
  RedisReplication: [replicationLoop],
  RedisSentinel: [replicationLoop, sentinelLoop],
  RedisCluster: [clusterLoop],
};

/** The time that the sentinels of a new simulation need to discover the replicas and each other. */
const WARM_UP_MS = 15_000;
/** How long a restarted operator waits for its previous leader lease to expire. */
const LEASE_MS = 15_000;
const ACTIONS_MAX = 1000;

export class Reconciler {
  readonly process: SimProcess;
  private readonly operator: KubeOperator;
  private readonly managed: ManagedResource;
  private readonly actions: OperatorAction[] = [];
  /** The total number of actions, including unrecorded actions beyond `ACTIONS_MAX`. */
  private count = 0;
  private runners: readonly LoopRunner[] = [];

  /** `addProcess` creates the operator's process from the program that is passed to it. */
  constructor(
    { operator, processes }: Topology & { readonly operator: KubeOperator },
    pods: Pods,
    processOf: ReadonlyMap<string, SimProcess>,
    addProcess: (program: (host: Host) => void) => SimProcess,
  ) {
    this.operator = operator;
    const servers = processes.flatMap((spec) => {
      const process = processOf.get(spec.name);
      return process === undefined ? [] : [{ spec, process }];
    });
    this.managed = new ManagedResource(operator, pods, servers, (kind, pod, what, at) => {
      if (kind === 'promote' || kind === 'attach')
        pod.process.orders.push({ at, what: said`${operator.name} ${what}` });
      this.add(kind, pod.name, what);
    });
    this.process = addProcess((host) => this.start(host));
  }

  /** Returns whether the operator will stay idle, provided nothing has changed since `at` (simulated microseconds). */
  isCalmSince(at: number): boolean {
    return this.process.state === 'running' && this.runners.every((runner) => runner.isIdleSince(at));
  }

  /** Returns why the operator is not repairing the deployment, or null if nothing blocked its last passes. */
  whyStuck(): Said | null {
    const { name, state } = this.process;
    if (state !== 'running') return said`${name} is not running`;
    const why = this.runners.find(({ waitsFor }) => waitsFor !== undefined)?.waitsFor;
    if (why !== undefined) return said`${name} waits: ${why}`;
    return this.managed.list('redis').some(({ isOutdated }) => isOutdated)
      ? said`a rolling update is in progress`
      : null;
  }

  /** Describes the operator's last action if it came after `at` (simulated microseconds), or else returns null. */
  actedAfter(at: number): Said | null {
    const last = this.actions.findLast(({ kind }) => kind !== 'wait');
    return last === undefined || last.atMs * MICROS_PER_MS <= at
      ? null
      : said`${this.operator.name} was still at work at ${instant(last.atMs)}: ${last.phrase}`;
  }

  report(): OperatorReport {
    const { name, resource } = this.operator;
    const { actions } = this;
    return { name, resource, software: operatorSoftware(this.operator), actions, omitted: this.count - actions.length };
  }

  private start(host: Host): void {
    const { process, managed } = this;
    const context = {
      host,
      process,
      managed,
      actions: () => this.count,
      waits: (why: Said) => this.add('wait', null, said`waits: ${why}`),
    };
    this.runners = LOOPS[this.operator.resource].map((make) => {
      const loop = make(managed);
      if (process.starts > 1) return new LoopRunner(loop, context, LEASE_MS);
      if (loop.isIdleAtFirst === true) return new LoopRunner(loop, context, Infinity);
      return new LoopRunner(
        loop,
        context,
        WARM_UP_MS + process.kernel.streams.named('reconcile').below(RECONCILE_EVERY_MS),
      );
    });
  }

  private add(kind: OperatorAction['kind'], pod: string | null, what: Said): void {
    const atMs = this.process.kernel.now / MICROS_PER_MS;
    if (++this.count <= ACTIONS_MAX) this.actions.push({ atMs, kind, pod, text: String(what), phrase: what });
  }
}
