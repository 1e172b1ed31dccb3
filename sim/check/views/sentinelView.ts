/**
 * What the simulator knows of each sentinel from its notes: its primary for each name, its epochs and votes, and the
 * state of its failovers.
 */
import { type Bytes, type Note, SENTINEL_EVENT } from '../../../engine/index.ts';
import type { SimProcess } from '../../machine/simProcess.ts';

/** What one sentinel knows of one name. */
export interface Watched {
  readonly name: Bytes;
  /** `address:port`. */
  primary: Bytes | null;
  /** Since when it believes in that primary, in virtual microseconds. */
  believedAt: number;
  currentEpoch: number;
  configEpoch: number;
  /** Its last vote. */
  vote: { readonly epoch: number; readonly candidate: Bytes } | null;
  /** When it gave it, in virtual microseconds. */
  votedAt: number;
  /** The epoch of the last failover that it led; null: none since its start. */
  ledEpoch: number | null;
  isSdown: boolean;
  /** Since when, in virtual microseconds; null: it is not. */
  sdownAt: number | null;
  isOdown: boolean;
}

export class SentinelView {
  readonly process: SimProcess;
  readonly port: number;
  /** Its run ID, known since its first vote. Kept when it dies, as the configuration file keeps it. */
  id: Bytes | null = null;
  isTilted = false;
  /** How many configuration files it has had: with a new one it has forgotten its epochs and votes. */
  files = 0;
  /** The number of the process's start that its last note came from. */
  private start = 0;
  /** By name, in the order in which they appeared. Empty while the process is dead. */
  readonly watched: Map<Bytes, Watched> = new Map();

  constructor(process: SimProcess, port: number) {
    this.process = process;
    this.port = port;
  }

  get name(): string {
    return this.process.name;
  }

  get isAlive(): boolean {
    return this.process.state !== 'dead';
  }

  /** Applies a note. */
  note(note: Note): void {
    const { starts, hasNewConfig } = this.process;
    if (starts !== this.start && (hasNewConfig || this.files === 0)) this.files++;
    this.start = starts;
    switch (note.kind) {
      case 'belief':
        if (note.name !== undefined) this.believe(note.name, note.primary);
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
        break;
      default:
    }
  }

  /** The process ended, and its memory is gone. */
  ended(): void {
    this.watched.clear();
    this.isTilted = false;
  }

  private believe(name: Bytes, primary: Bytes | null): void {
    const watched = this.of(name);
    if (watched.primary === primary) return;
    watched.primary = primary;
    watched.believedAt = this.process.kernel.now;
    watched.isSdown = false;
    watched.sdownAt = null;
    watched.isOdown = false;
  }

  private event(event: string, name: Bytes | null, instance: Bytes | null): void {
    if (event === SENTINEL_EVENT.tilt) this.isTilted = true;
    else if (event === SENTINEL_EVENT.noTilt) this.isTilted = false;
    else if (name !== null && event === SENTINEL_EVENT.unmonitor) this.watched.delete(name);
    if (name === null) return;
    const watched = this.watched.get(name);
    if (watched === undefined || watched.primary !== instance) return;
    if (event === SENTINEL_EVENT.sdown || event === SENTINEL_EVENT.noSdown) {
      watched.isSdown = event === SENTINEL_EVENT.sdown;
      watched.sdownAt = watched.isSdown ? this.process.kernel.now : null;
    } else if (event === SENTINEL_EVENT.odown) watched.isOdown = true;
    else if (event === SENTINEL_EVENT.noOdown) watched.isOdown = false;
  }

  private of(name: Bytes): Watched {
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
      };
      this.watched.set(name, watched);
    }
    return watched;
  }
}

type Belief = Watched & { readonly primary: Bytes };

/**
 * The primary of `name` by the newest configuration that a living sentinel has. If several have the same epoch: the one
 * that most sentinels believe in, then that of the first sentinel. Null: no sentinel lives, or none monitors the name.
 */
export const believedPrimary = (sentinels: readonly SentinelView[], name: Bytes): Bytes | null => {
  let best: { readonly primary: Bytes; readonly epoch: number; readonly believers: number } | null = null;
  const beliefs = livingBeliefs(sentinels, name);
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

const livingBeliefs = (sentinels: readonly SentinelView[], name: Bytes): readonly Belief[] => {
  const beliefs: Belief[] = [];
  for (const view of sentinels) {
    const watched = view.isAlive ? view.watched.get(name) : undefined;
    if (watched !== undefined && watched.primary !== null) beliefs.push(watched as Belief);
  }
  return beliefs;
};
