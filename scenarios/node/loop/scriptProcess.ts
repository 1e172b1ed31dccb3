/**
 * The simulated process that runs scripts on one machine, from its start until it is killed. Its tasks share its
 * clocks, timers, randomness and connections.
 *
 * Invariant: callbacks are delayed while the process is paused or about to be killed, and are never called once it has been killed.
 */
import { AsyncResource } from 'node:async_hooks';
import type { Sentence } from '../../../engine/core/said.ts';
import { type Bytes, ScenarioError } from '../../../engine/index.ts';
import type { SimProcess } from '../../../sim/world/machine/simProcess.ts';
import { KillForecast } from '../../../sim/run/live/killForecast.ts';
import { Resolver } from '../../../sim/world/net/dnsServer.ts';
import type { Destinations } from '../runtime/destinations.ts';
import { cryptoOf } from '../runtime/crypto.ts';
import { Timers } from '../runtime/timers.ts';
import { packageOf } from '../runtime/modules/loadProblems.ts';
import { isFaultlineFile } from '../runtime/userFrames.ts';
import { unsupportedError } from '../runtime/unsupportedError.ts';
import type { RuntimeHost, RuntimeRealm } from '../runtime/runtime.ts';
import { callSites, isInLoader } from '../errors/callSites.ts';
import { isInBackground, runInScript } from './context.ts';
import { type EventLoop, PHASE, type Phase } from './eventLoop.ts';
import { outlivingConnection } from './outlivingConnection.ts';
import { currentTimers } from './realTimers.ts';
import { Peers } from './peers.ts';
import { ReplyReads } from './replyReads.ts';
import { ScriptTimers } from './scriptTimers.ts';
import { addSimulatedAddress } from './simulatedAddresses.ts';
import type { DrivenRun } from '../../../sim/run/live/drivenRun.ts';
import { ApplicationError } from '../../../sim/applications/applicationError.ts';

/** Enough stack frames to reach from a library's `Math.random` call to the module loader that evaluates the library. */
const FRAMES_MAX = 50;

/** Returns the name of the random stream for the code that a loader is running, or null if that is the user's. */
const loadingStream = (): string | null => {
  const sites = callSites(loadingStream, FRAMES_MAX);
  const loader = sites.findIndex(isInLoader);
  const files = sites.slice(0, loader < 0 ? undefined : loader).map((site) => site.getFileName() ?? '');
  const outermost = files.findLast((file) => !/^node:|^$/.test(file) && !isFaultlineFile(file));
  const name = outermost === undefined ? '' : packageOf(outermost);
  // Without a loader on the stack, a package may be continuing work that the user's module gave it.
  return name === null ? null : loader < 0 ? `script modules/${name}` : 'script modules';
};

/** What a program does in place of the loop's owner. */
export interface ProcessOwner {
  readonly directory: string;
  /** The class of its errors, whose stacks have its source lines. */
  readonly Error: ErrorConstructor;
  /** Returns the running code's stack frames that have a file, as far as they reach past library code. */
  frames(): readonly string[];
  /** Receives the error of an unsupported call, before it is thrown. */
  refused(error: Error): void;
  uncaught(error: unknown, origin: 'uncaughtException' | 'unhandledRejection', promise?: unknown): void;
}

export interface ProcessSettings {
  /** The name of its random stream. */
  readonly stream: string;
  /** The names of the native add-ons that it may use without limits. */
  readonly addOns: readonly string[];
  readonly destinations: Destinations;
}

export class ScriptProcess {
  readonly loop: EventLoop<DrivenRun>;
  readonly simulated: SimProcess;
  readonly host: RuntimeHost;
  readonly realm: RuntimeRealm;
  readonly timers: Timers;
  readonly destinations: Destinations;
  readonly peers: Peers;
  readonly addOns: readonly string[];
  isKilled = false;
  program: ProcessOwner | null = null;
  /** Callbacks that undo what the process has left in Node.js. They run when it or its run ends. */
  readonly cleanups: Set<() => void> = new Set();
  /** The callbacks that became due while this process was paused. */
  private readonly held: (() => void)[] = [];
  private readonly kills: KillForecast;
  private readonly stream: string;
  private cryptoModule: Readonly<Record<string, unknown>> | null = null;

  /** Wraps the process `simulated`, which must not be dead. */
  constructor(loop: EventLoop<DrivenRun>, simulated: SimProcess, { stream, addOns, destinations }: ProcessSettings) {
    this.loop = loop;
    this.simulated = simulated;
    this.stream = stream;
    this.addOns = addOns;
    this.kills = new KillForecast(loop.run.world.applications);
    this.host = this.createHost();
    this.realm = {
      global: globalThis,
      waiting: 0,
      isInBackground,
      tick: (call) => runInScript(this, () => process.nextTick(call)),
      inContext: (call) => {
        const resource = new AsyncResource('SimulatedCallback');
        return (...args) => resource.runInAsyncScope(() => runInScript(this, () => call(...args)));
      },
    };
    this.timers = new Timers(this.host, this.realm, () => (this.hasEnded ? currentTimers() : null));
    this.destinations = destinations;
    this.peers = new Peers(this);
    simulated.whenEnded(() => {
      this.isKilled = true;
      this.cleanUp();
    });
  }

  /** Whether this process has been killed, or its run is over. */
  get hasEnded(): boolean {
    return this.isKilled || this.loop.state === 'ended';
  }

  /** Adds one of the `cleanups`, or calls it now if it is too late for that. */
  atEnd(cleanup: () => void): void {
    if (this.hasEnded) cleanup();
    else this.cleanups.add(cleanup);
  }

  cleanUp(): void {
    for (const cleanup of this.cleanups) cleanup();
    this.cleanups.clear();
  }

  /** Calls code of this process. An error fails the run, unless it is a program's to handle. */
  guard(call: () => void): void {
    this.loop.shared.enter(this);
    this.loop.guard(() => {
      try {
        call();
      } catch (error) {
        if (this.program !== null) this.program.uncaught(error, 'uncaughtException');
        else if (this.loop.state === 'ended') throw error;
        else this.loop.fail(error, 'uncaught');
      }
    });
  }

  /** Fails the run with this message and the current stack. */
  readonly abort = (problem: Sentence): void =>
    void this.loop.fail(
      this.program === null ? new ScenarioError(problem) : new ApplicationError(problem, this.program.frames()),
    );

  /**
   * Throws an error about an unsupported feature, which fails the run even if it is caught. A program may catch it, since
   * its packages probe for features.
   */
  readonly refuse = (call: string, what: string, wayOut: string): never => {
    const error = unsupportedError(call, what, wayOut);
    this.program?.refused(error);
    throw this.program === null ? this.loop.fail(error) : error;
  };

  /** `node:crypto`, with seeded randomness. */
  get crypto(): Readonly<Record<string, unknown>> {
    return (this.cryptoModule ??= cryptoOf(this));
  }

  /**
   * Reads one of the machine's clocks. Throws if the script busy-waits on the clock, since that loop would never end.
   */
  readClock(clock: 'wallMicros' | 'monotonicMicros'): number {
    const failure = this.loop.countStep();
    if (failure !== null) throw failure;
    return this.simulated.machine.clock[clock](this.loop.run.nowMicros);
  }

  /**
   * Schedules `call` to run as code of this process, in its own event loop iteration. Returns a function that cancels
   * it.
   */
  post(call: () => void, delayMicros: number = 0, phase: Phase = PHASE.poll): () => void {
    let isCancelled = false;
    const fire = (): void => {
      this.cleanups.delete(cancel);
      this.enter(() => void (isCancelled || call()));
    };
    const unschedule = this.loop.schedule(delayMicros, fire, phase);
    const cancel = (): void => {
      isCancelled = true;
      this.cleanups.delete(cancel);
      unschedule();
    };
    this.cleanups.add(cancel);
    return cancel;
  }

  /** Calls `call` as code of this process: now, or after the callbacks that a pause has delayed. */
  enter(call: () => void): void {
    if (this.hasEnded) return;
    if (this.simulated.state === 'running' && this.held.length === 0 && !this.isDying)
      runInScript(this, () => this.guard(call));
    else if (this.held.push(call) === 1) this.awaitResumption();
  }

  /** Whether the process has written a command before which a fault will kill it. */
  get isDying(): boolean {
    return this.kills.isDue(this.simulated.name);
  }

  /** Whether the running code belongs to a module that is being loaded, or to its loader. */
  isLoading(): boolean {
    const { waits, state } = this.loop;
    return (
      waits.requireDepth > 0 ||
      (waits.hasImports && (state !== 'inTurn' || callSites(this.isLoading, FRAMES_MAX).some(isInLoader)))
    );
  }

  private awaitResumption(): void {
    this.loop.when(
      () => this.simulated.state !== 'paused' && !this.isDying,
      () => {
        const call = this.held.shift();
        if (this.isKilled || call === undefined) return;
        if (this.held.length > 0) this.awaitResumption();
        runInScript(this, () => this.guard(call));
      },
    );
  }

  private createHost(): RuntimeHost {
    const { run } = this.loop;
    const { name, machine } = this.simulated;
    // Use a separate resolver: a replay makes no DNS lookups, so these must not fill the machine's resolver cache.
    const resolver = new Resolver(run.world.kernel, run.world.network.names);
    const timers = new ScriptTimers(this);
    return {
      monotonicMicros: () => machine.clock.monotonicMicros(run.nowMicros),
      setTimer: (delayMs, call) => timers.set(delayMs, call),
      clearTimer: (timer) => timers.clear(timer),
      entropy: (count) => this.entropy(count),
      resolve: (host, done) => {
        const { addresses, delayMicros, isUnanswered } = resolver.lookup(host);
        // The script's machines have no records, which would change the traces of earlier recordings.
        const own = isUnanswered ? undefined : this.peers.machineAt(host);
        this.post(() => done(own === undefined ? addresses : [own as Bytes], isUnanswered), delayMicros);
      },
      connect: (host, port, _keepAliveMs, handlers, opened, isTls) => {
        let isOpen = false;
        addSimulatedAddress(host, port);
        const reads = new ReplyReads(
          this,
          () => attempt.isMoreDue(),
          (chunk) => handlers.onData(chunk),
        );
        const attempt = run.connect(
          name,
          { host, port, isTls },
          {
            onData: (chunk) => reads.receive(chunk),
            onWritable: () => void this.post(() => handlers.onWritable()),
            onClose: (problem) => {
              reads.end();
              if (!isOpen) this.loop.hooks.traffic?.attempted(false);
              this.post(() => (isOpen ? handlers.onClose(problem) : opened(problem ?? 'reset')));
            },
          },
          (connection) => {
            isOpen = true;
            this.loop.hooks.traffic?.attempted(true);
            this.post(() => opened(outlivingConnection(this, connection, handlers)));
          },
        );
        return attempt;
      },
    };
  }

  /**
   * Returns seeded random bytes. Loaders, and packages that are being loaded, get separate streams: their code runs only
   * in the first run, so a shared stream would give the test different values in a rerun. The user's modules load in
   * every run, and so share the stream of their process.
   */
  private entropy(count: number): Bytes {
    const name = this.program === null && this.isLoading() ? (loadingStream() ?? this.stream) : this.stream;
    return this.loop.run.world.kernel.streams.named(name).bytes(count);
  }
}
