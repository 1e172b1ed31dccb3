/**
 * The state of each sentinel according to its instrumentation events: its primary for each monitored name, its epochs
 * and votes, and the progress of its failovers.
 */
import { type Bytes, type Note, SENTINEL_EVENT } from '../../../engine/index.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { SentinelSettings } from './sentinelSettings.ts';

/** What one sentinel knows about one monitored primary. */
export interface MonitoredPrimary {
  readonly name: Bytes;
  /** The primary's `address:port`, as this sentinel reports it. */
  primary: Bytes | null;
  /** When the sentinel began to report this primary, in simulated microseconds. */
  believedAt: number;
  currentEpoch: number;
  configEpoch: number;
  /** The sentinel's last vote. */
  vote: { readonly epoch: number; readonly candidate: Bytes } | null;
  /** When the sentinel cast its last vote, in simulated microseconds. */
  votedAt: number;
  /** The epoch of the last failover that the sentinel led, or `null` if it has led none since it started. */
  ledEpoch: number | null;
  isSdown: boolean;
  /** When the primary was marked SDOWN, in simulated microseconds. `null` if it is not SDOWN. */
  sdownAt: number | null;
  isOdown: boolean;
  /**
   * The number of sentinels that this one knew, including itself, when it last set or cleared SDOWN on the primary or
   * lost an election. 0 if none of that has happened.
   */
  known: number;
  /** Whether the sentinel has started a failover that has neither ended nor been aborted. */
  isFailingOver: boolean;
  /**
   * The epoch of a failover that this sentinel led and that SENTINEL RESET interrupted after the promotion, or `null`.
   */
  resetEpoch: number | null;
  /** Whether the sentinel has discovered no replica since SENTINEL RESET. */
  hasForgotten: boolean;
  /** When the sentinel last aborted a failover because a reset had left it no replicas, in simulated microseconds. */
  gaveUpAt: number;
}

const FAILOVER_ENDS: readonly string[] = [
  SENTINEL_EVENT.switchPrimary,
  SENTINEL_EVENT.resetPrimary,
  SENTINEL_EVENT.abortNotElected,
  SENTINEL_EVENT.abortNoGoodReplica,
  SENTINEL_EVENT.abortReplicaTimeout,
  SENTINEL_EVENT.abortPrimaryTimeout,
];

export class SentinelView {
  readonly process: SimProcess;
  readonly port: number;
  readonly settings: SentinelSettings;
  /** The sentinel's run ID, known from its first vote. Kept when the process exits, as in the configuration file. */
  id: Bytes | null = null;
  isTilted = false;
  /** Whether the sentinel has ever been in TILT mode. */
  hasTilted = false;
  /** Number of configuration files that the sentinel has had. With each new file it loses its epochs and votes. */
  files = 0;
  /** How many times the sentinel had started at its last instrumentation event. Used to detect restarts. */
  private start = 0;
  /** The monitored primaries by name, in order of appearance. Empty while the process is down. */
  readonly watched: Map<Bytes, MonitoredPrimary> = new Map();

  constructor(process: SimProcess, port: number) {
    this.process = process;
    this.port = port;
    this.settings = new SentinelSettings(process);
  }

  get name(): string {
    return this.process.name;
  }

  get isAlive(): boolean {
    return this.process.state !== 'dead';
  }

  /** Applies an instrumentation event. */
  note(note: Note): void {
    const { starts, hasNewConfig } = this.process;
    if (starts !== this.start && (hasNewConfig || this.files === 0)) this.files++;
    this.start = starts;
    switch (note.kind) {
      case 'belief':
        if (note.name !== undefined) this.setPrimary(note.name, note.primary);
        break;
      case 'epoch': {
        const watched = this.of(note.name);
        watched.currentEpoch = note.current;
        watched.configEpoch = note.config;
        break;
      }
      case 'vote':
        this.id = note.voter;
        this.of(note.name).vote = { epoch: note.epoch, candidate: note.candidate };
        this.of(note.name).votedAt = this.process.kernel.now;
        break;
      case 'leader':
        this.of(note.name).ledEpoch = note.epoch;
        break;
      case 'sentinel':
        this.event(note.event, note.name, note.instance);
        if (note.name !== null) this.settings.event(note.event, note.name, note.detail);
        if (note.name !== null && note.tally !== undefined) this.of(note.name).known = note.tally.known;
        break;
      default:
    }
  }

  /** Called when the process exits and loses its in-memory state. */
  ended(): void {
    this.watched.clear();
    this.isTilted = false;
  }

  private setPrimary(name: Bytes, primary: Bytes | null): void {
    const watched = this.of(name);
    if (watched.primary === primary) return;
    watched.primary = primary;
    watched.believedAt = this.process.kernel.now;
    watched.isSdown = false;
    watched.sdownAt = null;
    watched.isOdown = false;
  }

  private event(event: string, name: Bytes | null, instance: Bytes | null): void {
    if (event === SENTINEL_EVENT.tilt) this.isTilted = this.hasTilted = true;
    else if (event === SENTINEL_EVENT.noTilt) this.isTilted = false;
    else if (name !== null && event === SENTINEL_EVENT.unmonitor) this.watched.delete(name);
    if (name === null) return;
    const watched = this.watched.get(name);
    if (watched === undefined) return;
    if (event === SENTINEL_EVENT.resetPrimary) {
      watched.hasForgotten = true;
      if (watched.isFailingOver && watched.ledEpoch === watched.configEpoch) watched.resetEpoch = watched.ledEpoch;
    } else if (event === SENTINEL_EVENT.replica) watched.hasForgotten = false;
    else if (event === SENTINEL_EVENT.abortNoGoodReplica && watched.hasForgotten)
      watched.gaveUpAt = this.process.kernel.now;
    if (event === SENTINEL_EVENT.tryFailover) watched.isFailingOver = true;
    else if (FAILOVER_ENDS.includes(event)) watched.isFailingOver = false;
    if (watched.primary !== instance) return;
    if (event === SENTINEL_EVENT.sdown || event === SENTINEL_EVENT.noSdown) {
      watched.isSdown = event === SENTINEL_EVENT.sdown;
      watched.sdownAt = watched.isSdown ? this.process.kernel.now : null;
    } else if (event === SENTINEL_EVENT.odown) watched.isOdown = true;
    else if (event === SENTINEL_EVENT.noOdown) watched.isOdown = false;
  }

  private of(name: Bytes): MonitoredPrimary {
    let watched = this.watched.get(name);
    if (watched === undefined) {
      watched = {
        name,
        primary: null,
        believedAt: 0,
        currentEpoch: 0,
        configEpoch: 0,
        vote: null,
        votedAt: -Infinity,
        ledEpoch: null,
        isSdown: false,
        sdownAt: null,
        isOdown: false,
        known: 0,
        isFailingOver: false,
        resetEpoch: null,
        hasForgotten: false,
        gaveUpAt: -Infinity,
      };
      this.watched.set(name, watched);
    }
    return watched;
  }
}

type KnownPrimaryView = MonitoredPrimary & { readonly primary: Bytes };

/**
 * Returns the primary of `name` in the newest configuration of any running sentinel. Ties go to the address that most
 * sentinels report, then to the first sentinel. Returns null if no running sentinel monitors the name.
 */
export const primaryReportedBy = (sentinels: readonly SentinelView[], name: Bytes): Bytes | null => {
  let best: { readonly primary: Bytes; readonly epoch: number; readonly believers: number } | null = null;
  const beliefs = runningPrimaryViews(sentinels, name);
  for (const { primary, configEpoch } of beliefs) {
    let believers = 0;
    for (const other of beliefs) if (other.primary === primary && other.configEpoch === configEpoch) believers++;
    const isBetter =
      best === null || configEpoch > best.epoch || (configEpoch === best.epoch && believers > best.believers);
    if (isBetter) best = { primary, epoch: configEpoch, believers };
  }
  return best?.primary ?? null;
};

/** All monitored names, in the order of the sentinels. */
export const watchedNames = (sentinels: readonly SentinelView[]): readonly Bytes[] => [
  ...new Set(sentinels.flatMap((view) => [...view.watched.keys()])),
];

const runningPrimaryViews = (sentinels: readonly SentinelView[], name: Bytes): readonly KnownPrimaryView[] => {
  const beliefs: KnownPrimaryView[] = [];
  for (const view of sentinels) {
    const watched = view.isAlive ? view.watched.get(name) : undefined;
    if (watched !== undefined && watched.primary !== null) beliefs.push(watched as KnownPrimaryView);
  }
  return beliefs;
};
