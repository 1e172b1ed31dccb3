/**
 * The operations available to a reconcile pass: listing pods as the API server shows them, and sending commands to
 * their servers over the simulated network. A pass is a generator script, as in `clusterAdmin.ts`.
 *
 * Invariant: an operator learns the state of a server only from its replies.
 * Source: go-redis, which both operators use, for the number of attempts.
 */
import { type Bytes, type Reply, bytes } from '../../../engine/index.ts';
import { type Said, said } from '../../../engine/core/said.ts';
import { AdminFailure, type AdminScript, ask, reportStep, textOf } from '../client/cluster/clusterAdmin.ts';
import { type ReplicationInfo, replicationInfo } from '../client/replicationInfo.ts';
import type { PodStatus, Pods } from '../machine/pods.ts';
import type { SimProcess } from '../machine/simProcess.ts';
import type { OperatorAction } from '../../model/report.ts';
import type { KubeOperator } from '../../model/topology/kubeOperator.ts';
import type { ProcessKind, ProcessSpec } from '../../model/topology/topology.ts';

const ATTEMPTS = 4;

/** A server of the deployment. */
export interface Server {
  readonly spec: ProcessSpec;
  readonly process: SimProcess;
}

/** A pod as it was when it was listed. */
export interface ListedPod extends Server, PodStatus {
  readonly name: string;
  readonly address: Bytes;
  /** The server's endpoint, as `address:port`. */
  readonly place: Bytes;
}

/** An error that aborts a reconcile pass. */
export class PassError extends Error {
  readonly why: Said;

  constructor(why: Said) {
    super(String(why));
    this.why = why;
  }
}

/** The result of a reconcile pass. */
export interface PassEnd {
  /** The time until the next reconcile pass, or Infinity if only a change of the watched state triggers it. */
  readonly afterMs: number;
  /** Why the reconcile pass left the deployment unrepaired, such as a pod that is not ready. */
  readonly waits?: Said | undefined;
}

/** The reconcile loop of one custom resource. */
export interface Loop {
  pass(): AdminScript<PassEnd>;
  /** Returns a fingerprint of the watched state. A pass begins as soon as it changes. */
  watches?(): string;
  /** Whether the loop runs no pass until something changes. */
  readonly isIdleAtFirst?: boolean;
  /**
   * Whether passes begin at a fixed rate. If not, `afterMs` counts from the end of a pass, and a failed pass is retried
   * with exponential backoff.
   */
  readonly hasFixedRate?: boolean;
}

/** Records an operator's action. `at` is when its command was sent, in simulated microseconds. */
export type ActionRecorder = (kind: OperatorAction['kind'], pod: ListedPod, what: Said, at: number) => void;

/** A resource that an operator manages: the actions on its pods, and the state that survives operator restarts. */
export class ManagedResource {
  readonly operator: KubeOperator;
  readonly pods: Pods;
  /** The name of the last seen primary, as stored in a RedisReplication's status. Empty if there is none. */
  recordedPrimary: string;
  private readonly servers: readonly Server[];
  private readonly record: ActionRecorder;
  /** The DNS names of the Service that selects the pods labelled as primary. */
  private readonly labelled: readonly string[];

  constructor(operator: KubeOperator, pods: Pods, servers: readonly Server[], record: ActionRecorder) {
    this.operator = operator;
    this.pods = pods;
    this.servers = servers;
    this.record = record;
    const { primaryService } = operator;
    const primary = servers.find(
      ({ spec }) => spec.kind === 'redis' && spec.directives.every(([name]) => name !== 'replicaof'),
    );
    this.recordedPrimary = primary?.spec.name ?? '';
    this.labelled = (primary?.spec.aliases ?? []).filter(
      (alias) => primaryService !== undefined && `${alias}.`.startsWith(`${primaryService}.`),
    );
    for (const name of this.labelled) pods.select(name, primary === undefined ? [] : [primary.process.machine]);
  }

  /** Lists the existing pods of data nodes or of sentinels. */
  list(kind: ProcessKind): readonly ListedPod[] {
    return this.servers.flatMap(({ spec, process }) => {
      const status = spec.kind === kind ? this.pods.statusOf(process.machine) : null;
      const { address } = process.machine;
      return status === null
        ? []
        : [{ spec, process, ...status, name: spec.name, address, place: bytes(`${address}:${spec.port}`) }];
    });
  }

  /** Returns the desired number of pods of this kind. */
  sizeOf(kind: ProcessKind): number {
    const first = this.servers.find(({ spec }) => spec.kind === kind);
    return first === undefined ? 0 : this.pods.sizeOf(first.process.machine);
  }

  /** Returns why the StatefulSets of these kinds of pod are not ready, or undefined if they are. */
  whyNotReady(...kinds: readonly ProcessKind[]): Said | undefined {
    const pods = kinds.flatMap((kind) => this.list(kind));
    const unready = pods.find(({ isReady }) => !isReady);
    if (pods.some(({ isOutdated }) => isOutdated)) return said`a rolling update is in progress`;
    return unready === undefined ? undefined : said`${unready.name} is not ready`;
  }

  /** Returns a fingerprint that changes with the StatefulSet status for this kind of pod. */
  statusOf(kind: ProcessKind): string {
    return this.list(kind)
      .map(({ isReady, isOutdated, createdAt }) => `${isReady} ${isOutdated} ${createdAt}`)
      .join();
  }

  /** Records an action of the operator, and emits an event with which a scenario can trigger a fault. */
  *recordAction(
    kind: OperatorAction['kind'],
    pod: ListedPod,
    what: Said,
    at: number = pod.process.kernel.now,
  ): AdminScript<void> {
    this.record(kind, pod, what, at);
    yield* reportStep(kind, null, bytes(pod.name));
  }

  *promote(pod: ListedPod, why: Said): AdminScript<void> {
    const at = pod.process.kernel.now;
    yield* send(pod, 'REPLICAOF', 'NO', 'ONE');
    yield* this.recordAction('promote', pod, said`promoted ${pod.name}, ${why}`, at);
  }

  /** Makes a pod a replica of `primary`. Records no action if it already was. */
  *attach(pod: ListedPod, primary: ListedPod): AdminScript<void> {
    const at = pod.process.kernel.now;
    if (textOf(yield* send(pod, 'REPLICAOF', primary.address, primary.spec.port)) === 'OK')
      yield* this.recordAction('attach', pod, said`made ${pod.name} a replica of ${primary.name}`, at);
  }

  /** Sets the role label, which the primary's Service selects. */
  *label(pod: ListedPod, isPrimary: boolean): AdminScript<void> {
    const [service] = this.labelled;
    const { machine } = pod.process;
    const others = service === undefined ? [] : this.pods.selected(service);
    if (service === undefined || others.includes(machine) === isPrimary) return;
    const selected = isPrimary ? [...others, machine] : others.filter((candidate) => candidate !== machine);
    for (const name of this.labelled) this.pods.select(name, selected);
    const what = isPrimary
      ? said`added ${pod.name} to the Service ${service}`
      : said`removed ${pod.name} from the Service ${service}`;
    yield* this.recordAction('label', pod, what);
  }

  /** Applies the resource's settings to the running servers. */
  *configure(pods: readonly ListedPod[]): AdminScript<void> {
    for (const pod of pods)
      for (const [name = '', ...values] of this.operator.directives ?? [])
        yield* send(pod, 'CONFIG', 'SET', name, values.join(' '));
  }
}

/**
 * Sends a command, and retries if there is no reply. Throws `PassError` for an error reply, or if all attempts fail.
 */
export function* send(pod: ListedPod, ...argv: readonly (string | number)[]): AdminScript<Reply> {
  const command = argv.slice(0, argv[0] === 'REPLICAOF' || argv[0] === 'INFO' ? 1 : 2).join(' ');
  // A pending pod has no address yet.
  if (pod.phase === 'pending') throw new PassError(said`${pod.name} is pending`);
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const reply = yield* ask(pod.place, ...argv);
    if (!(reply instanceof AdminFailure)) return reply;
    if (typeof reply.why === 'string') throw new PassError(said`${pod.name} rejected ${command}: ${reply.why}`);
  }
  throw new PassError(said`${pod.name} did not reply to ${command}`);
}

/** Runs a script without letting a `PassError` abort the pass. Returns its result, or undefined after an error. */
export function* attempt<Result>(script: AdminScript<Result>): AdminScript<Result | undefined> {
  try {
    return yield* script;
  } catch (error) {
    if (error instanceof PassError) return undefined;
    throw error;
  }
}

/** Reads a data node's INFO replication. Throws `PassError` on failure. */
export function* infoOf(pod: ListedPod): AdminScript<ReplicationInfo> {
  return replicationInfo(yield* send(pod, 'INFO', 'replication'));
}
