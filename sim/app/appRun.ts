/**
 * One instance of an application in a run: its starts, what its connections showed, what it printed, and what became of
 * its writes.
 */
import { type Host, type Bytes } from '../../engine/index.ts';
import type { Recorder } from '../client/work/work.ts';
import type { AppWorkload } from '../run/own.ts';
import type { AppLine, AppReport, LedgerReport } from '../report.ts';
import { AppCalls } from './appCalls.ts';
import type { AppHost } from './appHost.ts';
import { AppOutput } from './appOutput.ts';
import { withoutAnsi } from '../text/withoutAnsi.ts';
import { type AppActivity, waitingSince } from './appHealth.ts';
import { AppTraffic } from './appTraffic.ts';
import type { ClientSecrets } from './clientSecrets.ts';
import { Crashes, lastErrorOf } from './crashes.ts';
import type { DeclaredWork, Works } from './works.ts';
import { redactingHost } from './redactingHost.ts';
import type { AppTape } from './tape.ts';
import { TapePlayer } from './tapePlayer.ts';
import type { TapeRecorder, Tapes } from './tapeRecorder.ts';
import { watchedHost } from './watchedHost.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { Uses } from './uses/uses.ts';
import type { Fates } from './command.ts';
import type { Wait } from './waits.ts';
import type { Skip } from './outside/arrivals.ts';
import { OutsideClient } from './outside/outsideClient.ts';
import { ShardGaps, type Shards } from './outside/shardGaps.ts';

/** What an application says when its tape does not go on. */
const TAPE_OVER =
  '[from here on the world is another than when this was recorded, and the program is not here to react]';

/** What applications of one run have in common. */
export interface AppWorld {
  /** `address:port` of each. */
  readonly sentinels: ReadonlySet<string>;
  readonly uses: Uses;
  /** The name of the data node at an address; null if there is none. */
  readonly serverAt: (place: Bytes) => string | null;
  readonly shards: Shards;
  /** Whether writes belong on this data node, even if it is down: no other has taken its place. */
  readonly isPrimary: (server: string) => boolean;
  /** Null unless they are to be recorded. */
  readonly tapes: Tapes | null;
  readonly secrets: ClientSecrets;
  /** When a step of the plan last began or ended. */
  readonly changedAt: () => number;
  /** Receives each line of output. */
  readonly onLine: (line: AppLine) => void;
}

/** What the ledger says at the end. */
export interface Outcome extends Fates {
  readonly ledger: LedgerReport;
  /** Whether a wait that has not ended is on a connection that nothing reaches any more. */
  isStalled(wait: Wait): boolean;
}

export type AppDowntime = Pick<AppReport, 'outageMs'> & Partial<AppReport>;

/** Only so many shapes of commands are considered for suggestions. */
const SHAPES_MAX = 20;

/** A process that a signal has ended exits with a status above this. */
const SIGNALLED = 128;

export class AppRun {
  /** It stands for a client outside the simulation, whose refused connections and whose calls cannot be seen. */
  readonly isOutside: boolean;
  readonly crashes: Crashes = new Crashes();
  /** When its process ended; null while it runs. */
  exitedMs: number | null = null;
  private readonly app: AppWorkload | AppTape | OutsideClient;
  private readonly recorder: Recorder;
  private readonly sentinels: ReadonlySet<string>;
  private readonly traffic: AppTraffic;
  private readonly uses: Uses;
  private readonly secrets: ClientSecrets;
  private readonly calls: AppCalls;
  private readonly output = new AppOutput();
  private readonly world: AppWorld;
  private starts = 0;
  /** Of its process: it runs, it has exited with status 0, or it has ended otherwise. */
  private state: 'running' | 'finished' | 'crashed' = 'running';
  private host: Host | null = null;
  private readonly tape: TapeRecorder | null;
  private silentFromMs: number | null = null;

  /** `app`: itself, or its tape. */
  constructor(app: AppWorkload | AppTape | OutsideClient, recorder: Recorder, world: AppWorld) {
    const { sentinels, uses, serverAt, tapes, secrets } = world;
    this.world = world;
    this.app = app;
    this.recorder = recorder;
    this.sentinels = sentinels;
    this.uses = uses;
    this.secrets = secrets;
    this.isOutside = app instanceof OutsideClient;
    if ('secrets' in app) for (const secret of app.secrets ?? []) secrets.redactor.add(secret);
    this.calls = new AppCalls(() => recorder.now());
    this.tape = this.isOutside ? null : (tapes?.recorder(app) ?? null);
    this.traffic = new AppTraffic({
      name: app.name,
      history: recorder.history,
      uses,
      calls: this.calls,
      serverAt,
      isPrimary: world.isPrimary,
      progress: app.progress ?? [],
      gaps: this.isOutside ? new ShardGaps(world.shards) : null,
      now: () => recorder.now(),
      cause: () => (this.host as Host).cause(),
    });
  }

  /** The program of its process. `onTerminate` takes what hears SIGTERM. */
  start(host: Host, onTerminate: AppHost['onTerminate']): void {
    this.starts++;
    this.state = 'running';
    this.exitedMs = null;
    this.host = host;
    const watched = watchedHost(host, {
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
    if (this.tape === null) this.begin(watched);
    else this.tape.start(watched, (taped) => this.begin(taped));
  }

  /** Its process has ended. */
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

  /** The number of its commands, without those of its client library. */
  get commands(): number {
    return this.traffic.commands;
  }

  /** Their names, in lower case. */
  get commandNames(): ReadonlySet<string> {
    return this.traffic.commandNames;
  }

  /** It has sent a command of its own, subscribed, or reported work. */
  get hasAsked(): boolean {
    return (
      this.traffic.commands > 0 || this.traffic.health.hasSubscribed || this.declared.some(({ isMatched }) => isMatched)
    );
  }

  /** A console connects only in order to send a command. */
  get hasConnected(): boolean {
    return this.hasHiddenAttempts && (this.app as OutsideClient).connections > 0;
  }

  /** The work of `--progress`, and that whose results it reports itself. */
  get declared(): readonly DeclaredWork[] {
    return [
      ...this.traffic.health.works.declared.keys(),
      ...(this.app instanceof OutsideClient ? this.app.works.values() : []),
    ];
  }

  get works(): Pick<Works, 'shapes' | 'patternFor'> {
    return this.traffic.health.works;
  }

  /** Patterns that fit its most frequent commands. */
  get patterns(): readonly string[] {
    return this.works.shapes.slice(0, SHAPES_MAX).flatMap((work) => this.works.patternFor(work) ?? []);
  }

  /** When it sent the oldest command of this work that is still unanswered and does not block by design. */
  waitingSinceMs(work: DeclaredWork): number {
    const { traffic } = this;
    return (
      waitingSince(traffic.pending().filter((sent) => traffic.health.works.declaredIn(sent).includes(work))) /
      MICROS_PER_MS
    );
  }

  /** Whether the operating system refuses its connections unseen. A scripted client makes all within the simulation. */
  private get hasHiddenAttempts(): boolean {
    return this.app instanceof OutsideClient && !this.app.isScripted;
  }

  /** Since when an outside client has had no connection; otherwise infinite. */
  get leftMs(): number {
    return this.app instanceof OutsideClient ? this.app.leftMicros / MICROS_PER_MS : Infinity;
  }

  /** The simulated time that passed at full speed, and so did not pass for an outside client. */
  get skipped(): readonly Skip[] {
    return this.app instanceof OutsideClient ? this.app.skipped : [];
  }

  /** See `AppHealth.lookAtServers`. */
  lookAtServers(isReachable: (server: string) => boolean): void {
    if (this.hasHiddenAttempts) this.traffic.health.lookAtServers(isReachable);
  }

  /** Stops looking at its connections. */
  untrack(): void {
    this.traffic.isTracking = false;
  }

  /** It was played from a recording that no longer fits the run. */
  get isRecordingOver(): boolean {
    return this.silentFromMs !== null;
  }

  get lastError(): string | null {
    return lastErrorOf(this.output.report().output);
  }

  /** Its process has ended otherwise than with status 0, and does not run again. */
  get hasCrashed(): boolean {
    return this.state === 'crashed';
  }

  activity(): AppActivity {
    const activity = this.traffic.health.activity(this.traffic.pending());
    return this.state === 'crashed' ? { ...activity, idleSinceMs: null } : activity;
  }

  report(outcome: Outcome, downtime: AppDowntime): AppReport {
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
    const strayed = (): void => {
      this.silentFromMs ??= this.recorder.now() / MICROS_PER_MS;
      host.say(TAPE_OVER);
    };
    // The arrivals of an outside client are redacted before they are recorded.
    if (app instanceof OutsideClient) app.start(host, strayed);
    else if ('start' in app) app.start(redactingHost(host, this.secrets));
    else new TapePlayer(host, app.starts[this.starts - 1] ?? [], strayed).start();
  }

  private said(text: string): void {
    const line = { atMs: this.recorder.now() / MICROS_PER_MS, text: withoutAnsi(text) };
    this.output.add(line, this.world.changedAt());
    this.crashes.printed(line);
    this.world.onLine(line);
  }
}
