/** One application instance in a run: its starts, its observed traffic, its output and the outcome of its writes. */
import { type Host, type Bytes } from '../../engine/index.ts';
import type { Recorder } from '../world/client/work/operationSource.ts';
import type { AppHost } from './appHost.ts';
import type { AppLine, AppReport, LedgerReport } from '../model/report.ts';
import { AppCalls } from './appCalls.ts';
import type { GroupOf } from './observedCommand.ts';
import { AppOutput } from './appOutput.ts';
import { withoutAnsi } from '../base/text/withoutAnsi.ts';
import { type AppActivity, waitingSince } from './appHealth.ts';
import { AppTraffic } from './appTraffic.ts';
import { Crashes, lastErrorOf } from './crashes.ts';
import type { DeclaredWork, WorkTracker } from './workTracker.ts';
import type { TurnRecording, SkippedPeriod } from '../model/results/recordings.ts';
import { RecordingPlayer } from './recordingPlayer.ts';
import { watchedHost } from './watchedHost.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { UsageTrackers } from './uses/usageTrackers.ts';
import type { WriteOutcomes } from './observedCommand.ts';
import type { AppWait } from './appWaits.ts';
import { OutsideClient } from './outside/outsideClient.ts';
import type { CommandTraps } from './traps/commandTraps.ts';
import { ShardGaps, type Shards } from './outside/shardGaps.ts';

/** The line added to an application's output when the run diverges from its recording. */
const RECORDING_DIVERGED =
  '[from here on the world is another than when this was recorded, and the program is not here to react]';

/** The state and services that all applications of a run share. */
export interface AppEnvironment {
  /** The `address:port` of each sentinel. */
  readonly sentinels: ReadonlySet<string>;
  readonly uses: UsageTrackers;
  readonly traps: CommandTraps;
  /** Returns the name of the data node at an `address:port`, or null if there is none. */
  readonly serverAt: (endpoint: Bytes) => string | null;
  readonly shards: Shards;
  /** Returns whether a data node is the current primary. A primary that is down counts until another replaces it. */
  readonly isPrimary: (server: string) => boolean;
  readonly isWritableReplica: (server: string) => boolean;
  readonly groupOf: GroupOf;
  /** When a step of the plan last began or ended. */
  readonly changedAt: () => number;
  /** Receives each line of output. */
  readonly onLine: (line: AppLine) => void;
}

/** The results of the write ledger at the end of a run, as needed for an application's report. */
export interface AppLedgerOutcome extends WriteOutcomes {
  readonly ledger: LedgerReport;
  /** Returns whether a blocking command or subscription is still waiting on a connection that nothing can reach. */
  isStalled(wait: AppWait): boolean;
}

export type AppDowntime = Pick<AppReport, 'outageMs'> & Partial<AppReport>;

/** The maximum number of command patterns that are considered for `--progress` suggestions. */
const SHAPES_MAX = 20;

/** An exit status above this value means that a signal terminated the process. */
const SIGNALLED = 128;

export class AppRun {
  /**
   * Whether this is a client outside the simulation. Its library calls cannot be observed, and neither can its refused
   * connections unless it is a scripted client, which only sends fixed commands at fixed times.
   */
  readonly isOutside: boolean;
  readonly traffic: AppTraffic;
  readonly crashes: Crashes = new Crashes();
  /** When the application's process exited, or null while it runs. */
  exitedMs: number | null = null;
  private readonly app: TurnRecording | OutsideClient;
  private readonly recorder: Recorder;
  private readonly sentinels: ReadonlySet<string>;
  private readonly uses: UsageTrackers;
  private readonly calls: AppCalls;
  private readonly output = new AppOutput();
  private readonly world: AppEnvironment;
  private starts = 0;
  /** The state of the process: `finished` after exit status 0, and `crashed` after any other termination. */
  private state: 'running' | 'finished' | 'crashed' = 'running';
  private host: Host | null = null;
  private silentFromMs: number | null = null;

  constructor(app: TurnRecording | OutsideClient, recorder: Recorder, world: AppEnvironment) {
    const { sentinels, uses, serverAt } = world;
    this.world = world;
    this.app = app;
    this.recorder = recorder;
    this.sentinels = sentinels;
    this.uses = uses;
    this.isOutside = app instanceof OutsideClient && !app.isApplication;
    this.calls = new AppCalls(() => recorder.now());
    this.traffic = new AppTraffic({
      name: app.name,
      history: recorder.history,
      uses,
      calls: this.calls,
      serverAt,
      isPrimary: world.isPrimary,
      isWritableReplica: world.isWritableReplica,
      groupOf: world.groupOf,
      progress: app.progress ?? [],
      gaps: this.isOutside ? new ShardGaps(world.shards) : null,
      log: app instanceof OutsideClient ? app.log : null,
      now: () => recorder.now(),
      cause: () => (this.host as Host).cause(),
    });
  }

  /** The entry point of the application's process. `onTerminate` registers its SIGTERM handler. */
  start(host: Host, onTerminate: AppHost['onTerminate']): void {
    this.starts++;
    this.state = 'running';
    this.exitedMs = null;
    this.crashes.started(this.recorder.now() / MICROS_PER_MS);
    this.host = host;
    const watched = watchedHost(host, {
      owner: { name: this.name, traps: this.world.traps, isOutside: this.isOutside, isDying: false },
      traffic: this.traffic,
      sentinels: this.sentinels,
      calls: this.calls,
      said: (text) => this.said(text),
      exits: (status) => {
        if (status === 0) this.state = 'finished';
        else if (status <= SIGNALLED) this.crashes.exited(this.recorder.now() / MICROS_PER_MS, status);
      },
      onTerminate,
    });
    this.begin(watched);
  }

  /** Called when the application's process has exited. */
  exited(): void {
    if (this.state === 'running') this.state = 'crashed';
    this.exitedMs = this.recorder.now() / MICROS_PER_MS;
    this.calls.exited();
    this.traffic.exited(this.state === 'finished');
    if (this.app instanceof OutsideClient) this.app.exited();
    this.uses.locks.exited(this.app.name, this.recorder.now());
  }

  get name(): string {
    return this.app.name;
  }

  /** The number of commands that the application sent, excluding its client library's housekeeping. */
  get commands(): number {
    return this.traffic.commands;
  }

  /** The lower-case names of the commands that the application sent. */
  get writtenReplica(): string | null {
    return this.traffic.writtenReplica;
  }

  get commandNames(): ReadonlySet<string> {
    return this.traffic.commandNames;
  }

  /**
   * Whether the application has subscribed, sent a command other than its client library's handshake and discovery
   * commands, or reported the result of an operation to the run.
   */
  get hasAsked(): boolean {
    return (
      this.traffic.commands > 0 || this.traffic.health.hasSubscribed || this.declared.some(({ isMatched }) => isMatched)
    );
  }

  /**
   * Whether this is an external client (a program on real sockets, or an interactive console) that has tried to connect
   * at least once. A console connects only when it has a command to send.
   */
  get hasConnected(): boolean {
    return this.hasHiddenAttempts && (this.app as OutsideClient).connections > 0;
  }

  /**
   * The operations that measure the application's progress: one for each `--progress` pattern, and one for each named
   * operation whose results an external client reports to the run.
   */
  get declared(): readonly DeclaredWork[] {
    return [
      ...this.traffic.health.works.declared.keys(),
      ...(this.app instanceof OutsideClient ? this.app.works.values() : []),
    ];
  }

  get works(): Pick<WorkTracker, 'shapes' | 'patternFor' | 'declaredShapes'> {
    return this.traffic.health.works;
  }

  /** The `--progress` patterns that match the application's most frequent commands. */
  get patterns(): readonly string[] {
    return this.works.shapes.slice(0, SHAPES_MAX).flatMap((work) => this.works.patternFor(work) ?? []);
  }

  /**
   * Returns since when the oldest non-blocking command that matches `work`, such as a `--progress` pattern, has awaited
   * a reply. Returns `Infinity` if none is waiting.
   */
  waitingSinceMs(work: DeclaredWork): number {
    const { traffic } = this;
    return (
      waitingSince(traffic.pending().filter((sent) => traffic.health.works.declaredIn(sent).includes(work))) /
      MICROS_PER_MS
    );
  }

  /**
   * Whether the client's failed connection attempts are invisible, because the real operating system refuses them.
   * False for a scripted client, which connects within the simulation.
   */
  private get hasHiddenAttempts(): boolean {
    return this.isOutside && !(this.app as OutsideClient).isScripted;
  }

  /** When an external client's last connection ended. `Infinity` while it has one, and for other applications. */
  get leftMs(): number {
    return this.isOutside ? (this.app as OutsideClient).leftMicros / MICROS_PER_MS : Infinity;
  }

  /** The periods of simulated time that were fast-forwarded, and so did not pass for an external client. */
  get skipped(): readonly SkippedPeriod[] {
    return this.app instanceof OutsideClient ? this.app.skipped : [];
  }

  /** Starts an outage if an external client's server is unreachable. See `AppHealth.lookAtServers`. */
  lookAtServers(isReachable: (server: string) => boolean): void {
    if (this.hasHiddenAttempts) this.traffic.health.lookAtServers(isReachable);
  }

  /** Stops observing the application's connections. */
  untrack(): void {
    this.traffic.isTracking = false;
  }

  /** Whether the application was replayed from a recording from which the run has diverged. */
  get isRecordingOver(): boolean {
    return this.silentFromMs !== null;
  }

  get lastError(): string | null {
    return lastErrorOf(this.output.report().output);
  }

  /** Whether the process was killed or exited with a non-zero status, and has not restarted. */
  get hasCrashed(): boolean {
    return this.state === 'crashed';
  }

  activity(): AppActivity {
    const activity = this.traffic.health.activity(this.traffic.pending());
    return this.state === 'crashed' ? { ...activity, idleSinceMs: null } : activity;
  }

  report(outcome: AppLedgerOutcome, downtime: AppDowntime): AppReport {
    const { ledger, survives, isStalled } = outcome;
    const { name } = this.app;
    const calls = this.calls.report(this.traffic.scripts.unanswered(this.recorder.now()));
    const executedTwice = this.traffic.executedTwice(survives);
    const uses = this.uses.report(name, outcome, (subscription) => {
      const wait = this.traffic.waitOf(subscription);
      return wait !== undefined && isStalled(wait);
    });
    const acknowledged = this.recorder.history.operations.filter(
      (operation) => operation.client === name && operation.outcome === 'ok',
    ).length;
    return {
      name,
      ...(this.isOutside ? { isOutside: true } : {}),
      starts: this.starts,
      ...(this.crashes.all.length === 0 ? {} : { crashes: this.crashes.all }),
      ...this.traffic.report(),
      ...downtime,
      writes: { acknowledged, lost: ledger.lostWrites.filter(({ client }) => client === name).length },
      ...(executedTwice === null ? {} : { executedTwice }),
      ...(calls === null ? {} : { calls }),
      ...uses,
      ...(this.silentFromMs === null ? {} : { silentFromMs: this.silentFromMs }),
      ...this.output.report(),
    };
  }

  private begin(host: AppHost): void {
    const { app } = this;
    const onDiverged = (): void => {
      this.silentFromMs ??= this.recorder.now() / MICROS_PER_MS;
      host.say(RECORDING_DIVERGED);
    };
    if (app instanceof OutsideClient) app.start(host, this.host as Host, onDiverged);
    else new RecordingPlayer(host, app.starts[this.starts - 1] ?? [], onDiverged).start();
  }

  private said(text: string): void {
    const line = { atMs: this.recorder.now() / MICROS_PER_MS, text: withoutAnsi(text) };
    this.output.add(line, this.world.changedAt());
    this.crashes.printed(line);
    this.world.onLine(line);
  }
}
