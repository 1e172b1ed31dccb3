/**
 * The platform's agent on a machine. It probes the containers, terminates failing containers, and runs hooks before
 * SIGTERM. Probes use the simulated network, so a hanging or slow server fails them as a real server would.
 *
 *     started --startup probe succeeds--> probed --liveness probe fails--> ending (hook, SIGTERM, SIGKILL) --> dead
 *     the container's restart policy then decides whether it restarts
 *
 * Invariant: only one probe of each kind runs at a time, and a terminating container is not probed.
 *
 * Source: Kubernetes, "Configure Liveness, Readiness and Startup Probes", "Container Lifecycle Hooks", "Pod Lifecycle:
 * termination of Pods".
 */
import { type Host, bytes, ms } from '../../../engine/index.ts';
import { Operator } from '../client/operator.ts';
import { parseServerName } from '../client/redisClient.ts';
import { type Wording, phrase, renderMessage } from '../../base/text/phrase.ts';
import type { HealthProbe, HealthQuestion } from '../../model/topology/platform.ts';
import { type ProcessSpec, passwordOf } from '../../model/topology/topology.ts';
import { LOOPBACK } from '../net/netStack.ts';
import { type HookPod, runFailoverHook } from './failoverHook.ts';
import type { Machine } from './machine.ts';
import { runPreStop } from './preStop.ts';
import { SimProcess, type Termination } from './simProcess.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { startSidecar } from './splitBrainSidecar.ts';
import { INIT_DONE_EVERY_MS } from './haInit.ts';

/** The minimum time between SIGTERM and SIGKILL, however much of the grace period the preStop hook used. */
export const SHUTDOWN_MS_MIN = 2000;

/** The kubelet's state for one start of a container. */
interface ContainerState {
  readonly process: SimProcess;
  readonly spec: ProcessSpec;
  readonly start: number;
  isStarted: boolean;
  isReady: boolean;
  isEnding: boolean;
  readonly answeredOnce: Set<HealthQuestion>;
}

type ProbeKind = 'startup' | 'liveness' | 'readiness';

/** Returns the text that the kubelet logs for a probe that timed out. */
const timedOut = (timeoutMs: number): string => `no answer within ${timeoutMs} ms`;

export class Kubelet {
  private readonly machine: Machine;
  private readonly graceMs: number;
  private readonly served: HookPod['served'];
  private readonly client: Operator = new Operator();
  private readonly agent: SimProcess;
  private readonly containers: Map<SimProcess, ContainerState> = new Map();
  private host: Host | null = null;

  /** `graceMs` is the termination grace period for containers that do not set their own. */
  constructor(machine: Machine, graceMs: number, served: HookPod['served']) {
    this.machine = machine;
    this.served = served;
    this.graceMs = graceMs;
    this.agent = new SimProcess(machine, {
      name: `${machine.name}/kubelet`,
      isAgent: true,
      program: (host) => {
        this.host = host;
        this.client.program(host);
      },
    });
  }

  /** Starts monitoring a container from its next start. */
  watch(process: SimProcess, spec: ProcessSpec): void {
    process.hasLivenessProbe = spec.probes?.liveness !== undefined;
    process.onStart = () => this.started(process, { ...spec, ...process.revision });
  }

  /** Returns whether a container is ready. Without a readiness probe, it is ready as soon as it has started. */
  isReady(process: SimProcess): boolean {
    const watched = this.containers.get(process);
    return (
      process.state !== 'dead' &&
      !process.isInInit &&
      watched !== undefined &&
      watched.start === process.starts &&
      watched.isStarted &&
      watched.isReady
    );
  }

  /**
   * Terminates a container: preStop hook, SIGTERM, then SIGKILL after the grace period. Calls `ended` when it exits.
   */
  end(process: SimProcess, ended: () => void, termination?: Termination): void {
    const watched = this.containers.get(process);
    if (process.state === 'dead' || watched === undefined) return;
    process.whenEnded(ended);
    if (watched.isEnding) return;
    watched.isEnding = true;
    watched.isReady = false;
    const since = process.kernel.now;
    const graceMs = process.graceMs ?? this.graceMs;
    let isHookOver = false;
    const terminate = (): void => {
      if (isHookOver || !this.isCurrent(watched)) return;
      isHookOver = true;
      const leftMs = graceMs - (process.kernel.now - since) / MICROS_PER_MS;
      process.terminateWithin(Math.max(SHUTDOWN_MS_MIN, leftMs), () => {}, termination);
    };
    this.agent.submit(() => {
      if (this.host === null || watched.spec.preStop === undefined) {
        terminate();
        return;
      }
      // A hook that outlasts the grace period is abandoned.
      this.host.setTimer(ms(graceMs), terminate);
      const { failover } = watched.spec.preStop;
      const place = { host: this.host, client: this.client, address: this.machine.address };
      if (failover === undefined) runPreStop(place, watched.spec, watched.spec.preStop, terminate);
      else runFailoverHook({ ...place, served: this.served }, watched.spec, failover, terminate);
    });
  }

  private started(process: SimProcess, spec: ProcessSpec): void {
    const { startup, liveness, readiness } = spec.probes ?? {};
    // A container that exists when the run begins counts as started and ready.
    const isOld = process.starts === 1 && process.kernel.now === 0;
    const watched: ContainerState = {
      process,
      spec,
      start: process.starts,
      isStarted: isOld || startup === undefined,
      isReady: isOld || readiness === undefined,
      isEnding: false,
      answeredOnce: new Set(),
    };
    this.containers.set(process, watched);
    const begin = (): void => {
      if (process.isInInit) {
        if (this.isCurrent(watched)) this.host?.setTimer(ms(INIT_DONE_EVERY_MS), begin);
        return;
      }
      if (this.host !== null && process.isNewPod) startSidecar(this.host, process, spec, this.served);
      if (startup !== undefined && !isOld) this.scheduleProbe(watched, 'startup', startup);
      if (liveness !== undefined) this.scheduleProbe(watched, 'liveness', liveness);
      if (readiness !== undefined) this.scheduleProbe(watched, 'readiness', readiness);
    };
    this.agent.submit(begin);
  }

  private isCurrent({ process, start }: ContainerState): boolean {
    return (process.state !== 'dead' || process.lingers) && process.starts === start;
  }

  private scheduleProbe(watched: ContainerState, kind: ProbeKind, probe: HealthProbe): void {
    let failures = 0;
    let successes = 0;
    let isAsking = false;
    let isDue = false;
    const isOver = (): boolean =>
      !this.isCurrent(watched) || watched.isEnding || (kind === 'startup' && watched.isStarted);
    const ask = (): void => {
      isDue = false;
      isAsking = true;
      this.runProbe(watched, probe, (failure) => {
        isAsking = false;
        if (isOver()) return;
        failures = failure === null ? 0 : failures + 1;
        successes = failure === null ? successes + 1 : 0;
        if (successes >= probe.successes) this.succeeded(watched, kind);
        else if (failure !== null && failures >= probe.failures) this.failed(watched, kind, failure, probe);
        // Run the probe that became due while the last probe was running.
        if (isDue && !isOver()) ask();
      });
    };
    const tick = (): void => {
      if (isOver()) return;
      this.host?.setTimer(ms(probe.everyMs), tick);
      if (kind !== 'startup' && !watched.isStarted) return;
      if (isAsking) isDue = true;
      else ask();
    };
    // The probe's schedule has a random phase, which is independent of the container's start.
    const { process } = watched;
    this.host?.setTimer(
      ms(probe.delayMs + process.kernel.streams.named(`probes/${process.name}`).below(probe.everyMs)),
      tick,
    );
  }

  private succeeded(watched: ContainerState, kind: ProbeKind): void {
    if (kind === 'startup') watched.isStarted = true;
    else if (kind === 'readiness' && !watched.isReady) {
      watched.isReady = true;
      watched.process.readiedAt.push(watched.process.kernel.now);
    }
  }

  private failed(watched: ContainerState, kind: ProbeKind, failure: string, { timeoutMs }: HealthProbe): void {
    const { process } = watched;
    if (kind === 'readiness') {
      if (watched.isReady) this.host?.log('warning', `${process.name} is not ready: ${failure}`);
      watched.isReady = false;
      return;
    }
    this.host?.log('warning', `${process.name} failed its ${kind} probe and will be restarted: ${failure}`);
    // Show only the first line of the failed probe's reply, since a reply to INFO has many.
    const shown: Wording =
      failure === timedOut(timeoutMs)
        ? phrase('end.probeTimeout', { ms: timeoutMs })
        : failure.split(/\r?\n/, 1).join();
    const ended = (): void => {
      if (this.isCurrent(watched)) process.endContainer();
    };
    this.end(process, ended, { reason: 'probe', why: phrase('end.probe', { probe: kind, failure: shown }) });
    if (!process.lingers) return;
    watched.isEnding = true;
    this.host?.setTimer(ms(process.wrapper?.onStop === 'ignores' ? (process.graceMs ?? this.graceMs) : 0), ended);
  }

  /** Runs a probe's commands in order. Passes the first failure to `done`, or null if every reply was as expected. */
  private runProbe(
    watched: ContainerState,
    { asks, timeoutMs }: HealthProbe,
    done: (failure: string | null) => void,
  ): void {
    let cancel = (): void => {};
    let isOver = false;
    const over = (failure: string | null): void => {
      if (isOver) return;
      isOver = true;
      if (timer !== undefined) this.host?.clearTimer(timer);
      cancel();
      done(failure);
    };
    const timer = this.host?.setTimer(ms(timeoutMs), () => over(timedOut(timeoutMs)));
    const askNext = (index: number): void => {
      const question = asks[index];
      if (question === undefined) {
        over(null);
        return;
      }
      if (watched.answeredOnce.has(question)) {
        askNext(index + 1);
        return;
      }
      cancel = this.ask(
        watched.spec,
        question,
        (answer) => {
          const isIn = (text: string): boolean => answer.includes(text);
          if (!question.wants.some(isIn) || question.rejects?.some(isIn) === true) over(answer);
          else {
            if (question.once === true) watched.answeredOnce.add(question);
            askNext(index + 1);
          }
        },
        timeoutMs,
      );
    };
    askNext(0);
  }

  private ask(
    spec: ProcessSpec,
    { command, server }: Pick<HealthQuestion, 'command' | 'server'>,
    answered: (answer: string) => void,
    connectMs: number,
  ): () => void {
    const place = server === undefined ? { host: LOOPBACK, port: spec.port } : parseServerName(server);
    return this.client.run(
      { address: place.host, port: place.port, password: passwordOf(spec) },
      command.map((word) => bytes(word)),
      (answer) => answered(renderMessage(answer)),
      connectMs,
    );
  }
}
