/** Derives a real sentinel's instrumentation events from its log and from the configuration file that it rewrites. */
import {
  type Bytes,
  type Connection,
  EMPTY,
  type Host,
  INSTANCE_WORD,
  SENTINEL_EVENT,
  type SentinelTally,
  bytes,
} from '../../../../engine/index.ts';
import { mark } from '../../../../engine/core/marks.ts';
import type { SimDirectory } from '../../../../sim/world/disk/simDirectory.ts';
import { sentinelCommandObserver } from './sentinelCommandObserver.ts';
import type { ConnectionObserver, KernelObserver } from '../kernel/kernelObserver.ts';
import type { LogLine } from '../../../../engine/core/logLine.ts';
import { type LogMessageHandlers, dispatchLogMessage } from '../../../../sim/world/events/logMessages.ts';

/** The default `down-after-milliseconds`, which a sentinel omits when it rewrites its configuration. */
const DOWN_AFTER_MS_DEFAULT = 30_000;

/** The sentinel's state for one monitored primary name. */
interface MonitoredPrimary {
  readonly name: Bytes;
  primary: string;
  quorum: number;
  downAfterMs: number;
  /** The number of other known sentinels. */
  others: number;
  epochs: string;
  leaderEpoch: number;
  /** The epoch of this sentinel's last failover attempt. */
  attempt: number;
  /**
   * Whether the current failover attempt was started by SENTINEL FAILOVER. Such an attempt needs no votes, unless it
   * has the COORDINATED option.
   */
  isRequested: boolean;
}

export class Sentinel implements KernelObserver {
  private readonly host: Host;
  private readonly directory: SimDirectory;
  private readonly path: Bytes;
  private readonly watches: Map<string, MonitoredPrimary> = new Map();
  /** The last vote of each sentinel, as `candidate epoch`. */
  private readonly votes: Map<string, string> = new Map();
  /** The time of each instance's last valid PING reply, by address. */
  private readonly aliveMs: Map<string, number> = new Map();
  private readonly rules: LogMessageHandlers;
  private id: Bytes = EMPTY;
  private epoch = 0;
  /** Whether the last SENTINEL FAILOVER that the sentinel received had the COORDINATED option. */
  private isCoordinated = false;
  /** The primary name for which the configuration file last recorded a vote. The log line of a vote omits the name. */
  private votedOn: Bytes = EMPTY;

  constructor(host: Host, directory: SimDirectory, path: Bytes) {
    this.host = host;
    this.directory = directory;
    this.path = path;
    this.rules = {
      sentinelId: (id) => this.started(bytes(id)),
      failoverRequested: (name) => (this.watchOf(name).isRequested = true),
      failoverDelayed: () => mark(host, 'sentinelFailoverDelayed'),
      voteSeen: (voter, candidate, epoch) => this.votes.set(voter, `${candidate} ${epoch}`),
      event: (event, detail) => this.onSentinelEvent(event, detail),
    };
  }

  logged({ message }: LogLine): void {
    dispatchLogMessage(this.rules, message);
  }

  connected(connection: Connection, isAccepted: boolean): ConnectionObserver {
    if (!isAccepted)
      return sentinelCommandObserver(this.host, connection, (instance) =>
        this.aliveMs.set(instance, this.host.wallMs()),
      );
    const read = (chunk: Bytes): void => {
      if (/\bfailover\b/i.test(chunk)) this.isCoordinated = /\bcoordinated\b/i.test(chunk);
    };
    return { read, wrote: () => undefined };
  }

  renamed(_from: Bytes, to: Bytes): void {
    if (to === this.path) this.read();
  }

  private started(id: Bytes): void {
    this.id = id;
    this.read();
  }

  private watchOf(name: string): MonitoredPrimary {
    const watch = this.watches.get(name) ?? {
      name: bytes(name),
      primary: '',
      quorum: 0,
      downAfterMs: DOWN_AFTER_MS_DEFAULT,
      others: 0,
      epochs: '',
      leaderEpoch: 0,
      attempt: 0,
      isRequested: false,
    };
    this.watches.set(name, watch);
    return watch;
  }

  private read(): void {
    const lines = (this.directory.find(this.path)?.content.read() ?? '')
      .split('\n')
      .filter((line) => line.startsWith('sentinel '))
      .map((line) => line.replaceAll('"', '').split(' ').slice(1));
    const all = (option: string, name?: string): readonly string[][] =>
      lines.filter(([own, about]) => own === option && (name ?? about) === about);
    const current = Number(all('current-epoch')[0]?.[1] ?? 0);
    for (const [, name = '', address, port, quorum] of all('monitor')) {
      const watch = this.watchOf(name);
      const number = (option: string): number => Number(all(option, name).at(-1)?.[2] ?? 0);
      const config = number('config-epoch');
      if (number('leader-epoch') > watch.leaderEpoch) this.votedOn = watch.name;
      watch.leaderEpoch = number('leader-epoch');
      watch.quorum = Number(quorum);
      watch.downAfterMs = number('down-after-milliseconds') || DOWN_AFTER_MS_DEFAULT;
      watch.others = all('known-sentinel', name).length;
      if (watch.epochs !== `${current} ${config}`) this.host.note({ kind: 'epoch', name: watch.name, current, config });
      watch.epochs = `${current} ${config}`;
      this.recordPrimary(watch, `${address}:${port}`);
    }
  }

  private recordPrimary(watch: MonitoredPrimary, primary: string): void {
    if (watch.primary !== primary) this.host.note({ kind: 'belief', name: watch.name, primary: bytes(primary) });
    watch.primary = primary;
  }

  /**
   * Handles a logged Sentinel event. Most name an instance as `kind name address port`, followed by `@ name address
   * port` unless it is the primary.
   */
  private onSentinelEvent(event: string, detail: string): void {
    const words = detail.split(' ');
    const isOfInstance = Object.values<string>(INSTANCE_WORD).includes(words[0] ?? '') && words.length >= 4;
    const isSwitch = event === SENTINEL_EVENT.switchPrimary;
    const name = isSwitch ? words[0] : isOfInstance ? words[words[4] === '@' ? 5 : 1] : this.nameFor(event);
    const watch = name === undefined ? null : this.watchOf(name);
    const instance = isSwitch ? `${words[1]}:${words[2]}` : isOfInstance ? `${words[2]}:${words[3]}` : watch?.primary;
    if (event === SENTINEL_EVENT.newEpoch) this.epoch = Number(words[0]);
    if (event === SENTINEL_EVENT.tryFailover && watch !== null) watch.attempt = this.epoch;
    this.host.note({
      kind: 'sentinel',
      event,
      detail: bytes(detail),
      name: watch?.name ?? null,
      instance: instance === undefined ? null : bytes(instance),
      because: [],
      ...(watch === null ? {} : this.tallyOf(event, watch, words)),
    });
    if (watch !== null && event.startsWith('-failover-abort')) watch.isRequested = false;
    if (watch !== null) this.decided(event, watch, words);
  }

  private nameFor(event: string): string | undefined {
    const [only] = this.watches.size === 1 ? this.watches.keys() : [];
    if (event === SENTINEL_EVENT.voteForLeader) return only ?? this.votedOn;
    return event === SENTINEL_EVENT.newEpoch ? only : undefined;
  }

  private votesFor({ attempt }: MonitoredPrimary): number {
    return [...this.votes.values()].filter((vote) => vote === `${this.id} ${attempt}`).length;
  }

  /**
   * Returns the quorum and vote counts for a Sentinel event. The log gives no reason for SDOWN, so the time of the last
   * PING reply shows whether `down-after-milliseconds` expired.
   */
  private tallyOf(
    event: string,
    watch: MonitoredPrimary,
    [kind]: readonly string[],
  ): { readonly tally?: SentinelTally } {
    const counted: readonly string[] = [SENTINEL_EVENT.sdown, SENTINEL_EVENT.noSdown, SENTINEL_EVENT.abortNotElected];
    const isSilent = this.host.wallMs() - (this.aliveMs.get(watch.primary) ?? -Infinity) >= watch.downAfterMs;
    const expiredMs = isSilent ? watch.downAfterMs : null;
    return kind === INSTANCE_WORD.primary && counted.includes(event)
      ? { tally: { quorum: watch.quorum, known: watch.others + 1, votes: this.votesFor(watch), expiredMs } }
      : {};
  }

  private decided(event: string, watch: MonitoredPrimary, words: readonly string[]): void {
    const { host, id } = this;
    const { name, quorum, isRequested } = watch;
    if (event === SENTINEL_EVENT.odown)
      host.note({ kind: 'odown', name, agreeing: Number.parseInt(words.at(-1) ?? ''), quorum, because: [] });
    else if (event === SENTINEL_EVENT.voteForLeader) {
      this.votes.set(id, words.join(' '));
      host.note({
        kind: 'vote',
        name,
        epoch: Number(words[1]),
        voter: id,
        candidate: bytes(words[0] ?? ''),
        because: [],
      });
    } else if (event === SENTINEL_EVENT.electedLeader) {
      const counts = { votes: this.votesFor(watch), known: watch.others + 1, quorum };
      const isForced = isRequested && !this.isCoordinated;
      const coordinated = isRequested && !isForced ? { isCoordinated: true as const } : {};
      watch.isRequested = false;
      host.note({
        kind: 'leader',
        name,
        epoch: watch.attempt,
        leader: id,
        ...counts,
        isForced,
        ...coordinated,
        because: [],
      });
    } else if (event === SENTINEL_EVENT.selectedReplica) {
      // Use placeholders, because the sentinel does not log the values by which it ranked the replica.
      const unseen = { priority: -1, replOffset: -1, runId: EMPTY };
      host.note({ kind: 'selected', name, replica: bytes(`${words[2]}:${words[3]}`), ...unseen, because: [] });
    } else if (event === SENTINEL_EVENT.switchPrimary) this.recordPrimary(watch, `${words[3]}:${words[4]}`);
    else if (event === SENTINEL_EVENT.resetPrimary) this.recordPrimary(watch, `${words[2]}:${words[3]}`);
  }
}
