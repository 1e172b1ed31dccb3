/**
 * Runs a simulated deployment on real ports, at the pace of the real clock, for `faultline up` and `up()`.
 *
 * Invariant: a live deployment listens only on 127.0.0.1, and nothing that a client sends reaches the real network or
 * disk. After `stop` or `close`, no port, thread or timer is left.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { MICROS_PER_MS, MICROS_PER_SECOND } from '../../../engine/core/units.ts';
import {
  type ExpandedScenario,
  type InteractiveRun,
  type LiveEvent,
  type LiveState,
  type ResolvedScenario,
  type RunReport,
  type StrikeReport,
  openScenario,
} from '../../../sim/index.ts';
import { type RecordingPart, incrementAfter } from '../../../sim/run/live/increments.ts';
import { commandFaultOf } from '../../../sim/fault/commandKind.ts';
import { armedSteps, isMissed } from '../../../sim/run/live/steps.ts';
import { runInSteps } from '../../../sim/run/run.ts';
import { type SavedRun, saveRun } from '../../index.ts';
import { mainGroupOf } from '../../../sim/model/topology/serverGroups.ts';
import { serviceEnv } from '../runtime/serviceEnv.ts';
import { fullHeapMb } from '../io/heap.ts';
import { ControlServer } from './controlServer.ts';
import { endpointsOf } from '../session/endpoints.ts';
import { Judgements } from './judgements.ts';
import type { WorkResult } from '../../../sim/model/results/recordings.ts';
import { Gateway } from './gateway.ts';
import { type LiveResult, LiveResults, completed } from './liveResults.ts';
import type { UpOptions } from './upOptions.ts';
import { Pacer } from './pacer.ts';
import { LOOPBACK } from './realPort.ts';
import { LiveMissingCommands } from './liveMissingCommands.ts';
import { LiveSweep } from './liveSweep.ts';
import { LIVE_FAULTS } from './roundRequests.ts';
import { ServerTls } from './serverTls.ts';
import { LiveError, type WaitOptions, type WaitedFor, Waits } from '../session/waits.ts';
import { warmRun } from '../session/warmRun.ts';
import { PROGRESS_FIELDS, SKIPPED } from './routes.ts';
import { WAIT_OPTIONS } from '../session/waits.ts';
import { checkArgument, checkOptions, isObject } from '../../authoring/checkOptions.ts';
import { Faults, type NamedStep } from '../session/faults.ts';

/** How an outside client reaches the deployment. */
export interface ClientAccess {
  readonly name: string;
  /**
   * The variables that locate Redis, such as `REDIS_SENTINELS`. A password is a placeholder that the servers accept.
   */
  readonly env: Readonly<Record<string, string>>;
  /** The `127.0.0.1:port` of each server, by its name. */
  readonly addresses: Readonly<Record<string, string>>;
}

/** The current servers, faults and outside clients of a live deployment. */
export interface DeploymentState extends LiveState {
  readonly clients: readonly ClientAccess[];
  /** The steps `atCommand` that are still waiting for their commands. */
  readonly armed: readonly StrikeReport[];
  /** The `id` of the latest event. */
  readonly lastEvent: number;
}

/**
 * The minimum simulated time between two polls. A poll updates which real ports accept connections, and resolves
 * pending `wait` calls.
 */
const POLL_MICROS = 1000;
const HEAP_MICROS = 200_000;
/** The simulated time that passes after an injected step: enough for a command's reply, unless its server is stuck. */
const REPLY_MICROS = 5000;

/** The current simulation, with the `Pacer` that keeps it in step with real time, and the pending `wait` calls. */
interface CurrentRun {
  readonly run: InteractiveRun;
  readonly pacer: Pacer;
  readonly waits: Waits;
  lookedAt: number;
  heapCheckedAt: number;
  /** Whether the scenario's faults are delayed until the first client connects. */
  isHeld: boolean;
}

/** A running deployment, as `up` returns it. It also has the methods of `Faults`. */
export class LiveDeployment extends Faults {
  /** Called for each event. The callback must not call the deployment's methods. */
  onEvent: ((event: LiveEvent) => void) | null = null;
  /**
   * Resolves when the deployment no longer serves: to null after `stop` or `close`, or else to the error that ended it.
   */
  readonly ended: Promise<Error | null>;
  /** Checks requirements against the reports that the control API has returned. */
  readonly judgements: Judgements;
  /** The sweep that the control API runs. */
  readonly sweep: LiveSweep = new LiveSweep(this, (connection) => this.gateway.hangUp(connection));
  /** The commands that clients have sent although the servers lack them, for the control API. */
  readonly missingCommands: LiveMissingCommands = new LiveMissingCommands();
  private readonly scenario: ResolvedScenario;
  private readonly options: UpOptions;
  private readonly gateway: Gateway;
  private readonly control: ControlServer = new ControlServer(this);
  private readonly results: LiveResults;
  private current: CurrentRun;
  private end: (error: Error | null) => void = () => undefined;
  private closing: Promise<void> | null = null;
  private stopping: Promise<LiveResult> | null = null;
  private failure: Error | null = null;
  private resets = 0;

  private constructor(scenario: ResolvedScenario, options: UpOptions) {
    super((step) => this.inject(step));
    this.options = options;
    this.scenario = openScenario(scenario, { ...options, progress: [options.progress ?? []].flat() });
    this.results = new LiveResults(options, this.scenario.workload.outside?.[0]?.progress ?? []);
    this.judgements = new Judgements(options.accept);
    this.ended = new Promise((resolve) => {
      this.end = resolve;
    });
    if (options.tls === undefined && endpointsOf(scenario.topology).some(({ isTls }) => isTls))
      throw new ConfigError(
        said`${scenario.topology.name} uses TLS, so it needs a certificate for 127.0.0.1: pass --tls-cert and --tls-key, or the option tls`,
      );
    const tls = options.tls === undefined ? null : new ServerTls(options.tls);
    this.current = this.begin();
    const { scenario: expanded, applications } = this.run.world;
    const clients = applications.outside.map(({ name }) => name);
    this.gateway = new Gateway(this, clients, endpointsOf(expanded.topology), tls);
  }

  /** Starts a deployment. On failure it rejects with `ScenarioError` or `ConfigError`, and leaves nothing open. */
  static async start(scenario: ResolvedScenario, options: UpOptions): Promise<LiveDeployment> {
    const live = new LiveDeployment(scenario, options);
    try {
      await live.gateway.open(options.port ?? 0);
      await live.gateway.syncPorts();
      await live.control.open();
    } catch (error) {
      await live.close();
      throw error;
    }
    return live;
  }

  /** The current interactive run, for tools. A reset replaces it. */
  get run(): InteractiveRun {
    return this.current.run;
  }

  /** The address of the control API, with its token. */
  get url(): string {
    return this.control.url;
  }

  /** The variables for the first outside client: those that locate Redis, and `FAULTLINE_URL`. */
  get env(): Readonly<Record<string, string>> {
    return { ...this.clients[0]?.env, FAULTLINE_URL: this.url };
  }

  /** Whether clients must use TLS. */
  get isTls(): boolean {
    return this.gateway.ports.some(({ endpoint }) => endpoint.isTls);
  }

  /**
   * The addresses and variables of each outside client. Each client has its own ports, which a reset does not change.
   */
  get clients(): readonly ClientAccess[] {
    const { gateway, isTls } = this;
    const { scenario, applications } = this.run.world;
    const { machines, processes } = scenario.topology;
    const spares = new Set(machines.filter(({ pod }) => pod?.isSpare === true).map(({ name }) => name));
    const deployed = { ...scenario.topology, processes: processes.filter(({ machine }) => !spares.has(machine)) };
    return applications.outside.map(({ name }) => ({
      name,
      env: serviceEnv(mainGroupOf(deployed), (place) => gateway.addressOf(name, place), isTls),
      addresses: Object.fromEntries(
        gateway.ports
          .filter(({ client, endpoint }) => client === name && endpoint.kind === 'server')
          .map(({ endpoint, port }) => [endpoint.name, `${LOOPBACK}:${port.number}`] as const)
          // Keep only the first port of a proxy, which is its port for writes.
          .filter(([server], index, all) => all.findIndex(([other]) => other === server) === index),
      ),
    }));
  }

  /** The servers, their roles and the active faults. */
  state(): DeploymentState {
    return {
      ...this.run.state(),
      clients: this.clients,
      armed: armedSteps(this.run.world),
      lastEvent: this.run.events.lastId,
    };
  }

  /** The latest thousand events whose `id` is greater than `after`. */
  events(after: number = 0): readonly LiveEvent[] {
    return this.run.events.all.filter(({ id }) => id > after);
  }

  /**
   * Injects a fault or an action now, and resolves once the real ports reflect it. Rejects with `ScenarioError` if the
   * step is invalid or its target matches nothing.
   */
  async inject<Name extends string>(step: NamedStep<Name>): Promise<StrikeReport> {
    const { run, waits } = this.serving();
    this.act(() => undefined);
    waits.mark();
    const fault = isObject(step) ? commandFaultOf(step) : null;
    if (fault !== null && !LIVE_FAULTS.includes(fault))
      throw new ScenarioError(said`${fault} cannot be done to a real process; use it in simulate()`);
    const injected = run.inject(step);
    const [{ entry }, index] = [injected, run.world.plan.length - 1];
    if (isMissed(injected)) throw new LiveError(said`${entry.do}: nothing matches '${entry.target ?? ''}' now`);
    run.advance(run.nowMicros + REPLY_MICROS);
    await this.gateway.syncPorts();
    return run.world.plan.report(index);
  }

  /**
   * Waits for an event and resolves to it, or to null for `healthy`. Rejects with `ScenarioError` after the timeout.
   */
  async wait(event: WaitedFor, options: WaitOptions = {}): Promise<LiveEvent | null> {
    checkOptions('wait', options, WAIT_OPTIONS);
    const { waits } = this.serving();
    this.act(() => undefined);
    const found = await waits.wait(event, options);
    await this.gateway.syncPorts();
    return found;
  }

  /** Runs this much simulated time at full speed. The servers' clocks are then ahead of the real one. */
  async skip(ms: number): Promise<void> {
    checkArgument('skip', 'ms', ms, SKIPPED);
    const current = this.serving();
    const { run, pacer } = current;
    this.act(() => undefined);
    for (let leftMicros = ms * MICROS_PER_MS; leftMicros > 0 && this.serving() === current;) {
      const stepMicros = Math.min(leftMicros, MICROS_PER_SECOND);
      leftMicros -= stepMicros;
      run.skip(stepMicros);
      pacer.start();
      this.poll(current);
      await nextTurn();
    }
    await this.gateway.syncPorts();
  }

  /**
   * Lets the application report whether an attempt at the task named `work` succeeded, or `finished` if no more will
   * follow. These results determine the downtime of `client` (default: the first). Throws `ScenarioError` if an
   * argument is invalid.
   */
  progress(work: string, result: WorkResult[2], client?: string): void {
    checkOptions('progress', { work, result }, PROGRESS_FIELDS);
    const { run } = this.serving();
    this.act(() => undefined);
    run.progress(client ?? run.world.applications.outside[0]?.name ?? '', work, result);
  }

  /** Closes all connections, and starts again with an empty, healthy deployment on the same ports. */
  async reset(): Promise<void> {
    const previous = this.serving();
    this.retire(previous);
    this.resets++;
    this.current = this.begin();
    await Promise.all([this.gateway.syncPorts(), this.results.add(previous.run)]);
  }

  /**
   * The report that the run would have if it ended now. It comes from a replay, so the deployment continues. Rejects
   * with `ScenarioError` once the recording has reached its limit.
   */
  async report(): Promise<RunReport> {
    return completed(runInSteps(this.recorded(), this.run.world.kernel.seed));
  }

  /** Returns the run so far as a saved run for `faultline replay`. Rejects like `report`. */
  async saved(): Promise<SavedRun> {
    const recording = this.recorded();
    const { seed, traceHash } = await completed(runInSteps(recording, this.run.world.kernel.seed));
    return saveRun(recording, seed, traceHash);
  }

  /** Serves the web UI for this deployment, and returns its address. Throws `ConfigError` if it is not built. */
  view(): string {
    return this.control.view();
  }

  /**
   * Returns the recorded steps and client input that a caller still needs to replay this deployment. `known` is the run
   * number that the caller's previous call returned. If the deployment has been reset since then, returns all input of
   * the new run. Otherwise returns only the input after `afterMicros`.
   */
  recordingAfter(known: number | undefined, afterMicros: number = 0): RecordingPart {
    const { run } = this.serving();
    const { scenario, kernel } = run.world;
    const isKnown = known === this.resets;
    return {
      run: this.resets,
      start: isKnown ? null : { scenario, seed: kernel.seed },
      increment: incrementAfter(run, isKnown ? afterMicros : 0),
    };
  }

  /** Closes the ports, lets the deployment recover at full speed, reads the data back, and judges the requirement. */
  stop(): Promise<LiveResult> {
    this.stopping ??= this.close().then(() => {
      if (this.failure !== null) throw this.failure;
      return this.results.finish(this.run);
    });
    return this.stopping;
  }

  /** Closes the ports without making a report. */
  close(): Promise<void> {
    if (this.closing !== null) return this.closing;
    this.retire(this.current);
    this.closing = Promise.all([this.gateway.close(), this.control.close()]).then(() => this.end(this.failure));
    return this.closing;
  }

  /** Applies a change to `run` at the current time. Intended for tools. */
  act(change: () => void): void {
    const { current } = this;
    if (this.closing !== null) return;
    if (current.isHeld) current.pacer.start();
    current.isHeld = false;
    current.pacer.act(change);
  }

  private recorded(): ExpandedScenario {
    const recording = this.serving().run.recording();
    if (recording !== null) return recording;
    throw new LiveError(said`the recording has reached its limit, so there is a report only when the deployment stops`);
  }

  private serving(): CurrentRun {
    if (this.closing !== null) throw this.failure ?? new LiveError(said`the deployment has stopped`);
    return this.current;
  }

  private begin(): CurrentRun {
    const { seed = 1, holdsPlan = false } = this.options;
    const { run, atMicros } = warmRun(this.scenario, seed, this.options);
    const pacer = new Pacer(run, { advanced: () => this.poll(current), failed: (error) => this.fail(error) });
    // Pause the simulation until the first client connects, but only if the deployment already accepts writes. If it
    // were paused during start-up, it would never accept a connection.
    const isHeld = holdsPlan && run.world.plan.length > 0 && run.world.probes.some(({ write }) => write.successes > 0);
    const current: CurrentRun = { run, pacer, waits: new Waits(run), lookedAt: 0, heapCheckedAt: 0, isHeld };
    this.missingCommands.watch(run.world);
    run.events.onEvent = (event) => this.onEvent?.(event);
    if (!isHeld) pacer.start(atMicros);
    return current;
  }

  private retire({ run, pacer, waits }: CurrentRun): void {
    pacer.stop();
    waits.cancel();
    this.sweep.abandon();
    run.events.onEvent = null;
    this.gateway.disconnect();
  }

  private poll(current: CurrentRun): void {
    const { nowMicros } = current.run;
    if (nowMicros - current.lookedAt < POLL_MICROS) return;
    current.lookedAt = nowMicros;
    current.waits.poll();
    this.gateway.syncPorts().catch((error: unknown) => this.fail(error));
    if (nowMicros - current.heapCheckedAt < HEAP_MICROS) return;
    current.heapCheckedAt = nowMicros;
    const limitMb = fullHeapMb();
    if (limitMb === null) return;
    this.fail(
      new ConfigError(
        said`the servers' data needs more than the Node.js heap limit of ${limitMb} MB; set maxmemory, or raise the limit: NODE_OPTIONS=--max-old-space-size=${2 * limitMb}`,
      ),
    );
  }

  private fail(error: unknown): void {
    this.failure ??= error instanceof Error ? error : new Error(String(error));
    void this.close();
  }
}
