/**
 * The state of a sentinel, which all its parts share: primaries, epochs, events, configuration.
 *
 * Invariant: what must survive a crash (epochs, known replicas and sentinels, own ID) is saved before any message
 * that depends on it is sent. Source: sentinelState, sentinelEvent in sentinel.c of Redis 7.0.
 */
import type { Host, LogLevel } from '../host.ts';
import { type Bytes, EMPTY, bytes, lower } from '../core/bytes.ts';
import { assert } from '../core/errors.ts';
import type { Random } from '../core/random.ts';
import type { CauseId } from '../core/units.ts';
import type { Client } from '../commands/client.ts';
import type { Settings } from '../commands/settings.ts';
import type { Reply } from '../protocol/reply.ts';
import {
  INSTANCE_WORD,
  SENTINEL_DIRECTIVE,
  SENTINEL_EVENT,
  type SentinelEventName,
} from '../protocol/sentinelNames.ts';
import type { InstanceAddress } from './address.ts';
import {
  type Instance,
  PeerSentinel,
  type PrimaryOptions,
  WatchedPrimary,
  WatchedReplica,
  primaryOf,
} from './instance.ts';
import { InstanceLink } from './instanceLink.ts';
import { tallyOf } from './tally.ts';
import { numericAddress } from '../core/numericAddress.ts';
import { type Periods, newPeriods } from './periods.ts';
import { ScriptQueue } from './scripts.ts';

export const ID_LENGTH = 40;

export interface SentinelServices {
  /** Whether a hostname is never looked up again once it has been resolved, as before Redis 6.2. */
  readonly resolvesOnce?: boolean | undefined;
  readonly host: Host;
  readonly random: Random;
  /** Directives that sentinels have in common with servers: port, bind-source-addr, … */
  readonly settings: Settings;
  /** Publishes to clients that are subscribed at this sentinel. */
  publish(channel: Bytes, message: Bytes): void;
  /** Defers the reply to a client. Returns the function that sends the reply. */
  answerLater(client: Client): (reply: Reply) => void;
  /** Writes the configuration file. Returns false if that failed; the reason is logged. */
  saveConfig(): boolean;
  /** Bugs injected for testing. */
  readonly bugs: SentinelBugs;
}

/** Bugs that can be injected into Sentinel, to verify that the invariants detect them. */
export interface SentinelBugs {
  /** Votes for several candidates in the same epoch. */
  readonly votesTwice: boolean;
  /** A single vote is enough to win an election. */
  readonly electsWithoutMajority: boolean;
  /** Also promotes replicas with priority 0. */
  readonly promotesPriorityZero: boolean;
  /** Ignores the epochs in its configuration file. */
  readonly forgetsEpochs: boolean;
  /** Detects that a primary is down but never starts a failover. */
  readonly neverFailsOver: boolean;
}

/** No injected Sentinel bugs. */
export const NO_SENTINEL_BUGS: SentinelBugs = {
  votesTwice: false,
  electsWithoutMajority: false,
  promotesPriorityZero: false,
  forgetsEpochs: false,
  neverFailsOver: false,
};

export class Sentinel {
  readonly services: SentinelServices;
  readonly host: Host;
  readonly periods: Periods = newPeriods();
  readonly primaries: Map<Bytes, WatchedPrimary> = new Map();
  readonly scripts: ScriptQueue;
  /** This sentinel's run ID, which is saved in the configuration file. */
  id: Bytes = EMPTY;
  currentEpoch = 0;
  isTilted = false;
  tiltStartMs = 0;
  lastTickMs: number;
  /**
   * The `announce-ip` setting, or null to announce the connection's local address. CONFIG SET can also set it to the
   * empty string, which is announced as it is.
   */
  announceIp: Bytes | null = null;
  announcePort = 0;
  resolveHostnames = false;
  announceHostnames = false;
  endsOvertakenFailovers = false;
  denyScriptsReconfig = true;
  /** Credentials for other sentinels. */
  sentinelUser: Bytes = EMPTY;
  sentinelPass: Bytes = EMPTY;
  /** The crashes requested by SENTINEL SIMULATE-FAILURE. */
  crashAfterElection = false;
  crashAfterPromotion = false;

  constructor(services: SentinelServices) {
    this.services = services;
    this.host = services.host;
    this.lastTickMs = services.host.wallMs();
    this.scripts = new ScriptQueue(services.host, this.periods, (level, event, text) =>
      this.event(level, event, null, text),
    );
  }

  get nowMs(): number {
    return this.host.wallMs();
  }

  /** Returns false if the directive or SENTINEL SET option exists only in later server versions. */
  knowsOption(name: Bytes): boolean {
    const { noticesReboots, saysPrimary } = this.services.settings.version.behaviour;
    if (name === SENTINEL_DIRECTIVE.rebootPeriodNew) return saysPrimary;
    return name !== SENTINEL_DIRECTIVE.rebootPeriod || noticesReboots;
  }

  /** Returns the hostname if `announce-hostnames` is on, otherwise the IP address. */
  announcedHost(address: InstanceAddress): Bytes {
    return this.announceHostnames ? address.hostname : address.ip;
  }

  /** Returns `address:port`, which is used as a replica's name and in instrumentation events. */
  formatEndpoint(address: InstanceAddress): Bytes {
    return `${this.announcedHost(address)}:${address.port}` as Bytes;
  }

  /**
   * Creates an address from an IP address, or from a hostname if `resolve-hostnames` is on. A new hostname is left
   * unresolved. Returns null if the host or the port is invalid.
   */
  address(hostname: Bytes, port: number): InstanceAddress | null {
    if (port < 0 || port > PORT_MAX) return null;
    const numeric = numericAddress(hostname);
    if (numeric !== null) return { hostname, ip: numeric, port };
    if (!this.resolveHostnames) return null;
    const known = this.knownNames.get(lower(hostname));
    return { hostname, ip: known ?? EMPTY, port };
  }

  /** Resolves an instance's name again. `done` is called in any case. */
  resolve(instance: Instance, done: () => void): void {
    const { hostname, port } = instance.address;
    const isFinal = this.services.resolvesOnce === true && instance.address.ip !== EMPTY;
    if (numericAddress(hostname) !== null || !this.resolveHostnames || isFinal) {
      done();
      return;
    }
    this.host.resolve(hostname, (addresses) => {
      const ip = addresses[0];
      if (ip === undefined) this.logResolveFailure(hostname);
      else {
        this.knownNames.set(lower(hostname), ip);
        if (instance.address.hostname === hostname && instance.address.ip !== ip) {
          instance.address = { hostname, ip, port };
          if (instance.kind === 'primary') this.notePrimaryView(instance);
        }
      }
      done();
    });
  }

  /**
   * Resolves a hostname and caches the result for later comparisons. Redis instead does a blocking lookup each time it
   * compares a hostname.
   */
  lookUp(hostname: Bytes, done?: (isFound: boolean) => void): void {
    if (hostname === EMPTY) return;
    if (this.services.resolvesOnce === true && this.knownNames.has(lower(hostname))) return done?.(true);
    this.host.resolve(hostname, ([ip]) => {
      if (ip === undefined) this.logResolveFailure(hostname);
      else {
        if (this.knownNames.size >= KNOWN_NAMES_MAX) this.knownNames.clear();
        this.knownNames.set(lower(hostname), ip);
      }
      done?.(ip !== undefined);
    });
  }

  private logResolveFailure(hostname: Bytes): void {
    this.host.log('warning', `Failed to resolve hostname '${hostname}'`);
  }

  /** Cache of resolved hostnames. Its size is limited, because any client can publish a hello with a new name. */
  private readonly knownNames: Map<Bytes, Bytes> = new Map();

  /** Whether `hostname` (from INFO or a hello) is the same machine as `address`. */
  isAt(address: InstanceAddress, hostname: Bytes): boolean {
    // The usual case, which needs no parsing.
    if (hostname !== EMPTY && address.ip === hostname) return true;
    const numeric = numericAddress(hostname);
    if (numeric !== null) return address.ip === numeric;
    if (this.resolveHostnames) this.lookUp(hostname);
    const known = this.knownNames.get(lower(hostname));
    if (known !== undefined) return address.ip === known;
    return lower(this.resolveHostnames ? address.hostname : address.ip) === lower(hostname);
  }

  /**
   * Logs an event, publishes it on the channel of the same name, and emits an instrumentation event. If it concerns an
   * instance, the text begins with the instance's type, name and address. `because` lists the events that caused it.
   */
  event(
    level: LogLevel,
    event: SentinelEventName,
    instance: Instance | null,
    text = '',
    because: readonly CauseId[] = [],
  ): void {
    const message = instance === null ? bytes(text) : bytes(this.describe(instance) + text);
    this.announce(level, event, instance === null ? null : primaryOf(instance), instance, message, because);
  }

  /** Emits an event about a primary without prefixing the primary's name and address, such as `+new-epoch 3`. */
  plainEvent(
    level: LogLevel,
    event: SentinelEventName,
    primary: WatchedPrimary,
    text: string,
    because: readonly CauseId[] = [],
  ): void {
    this.announce(level, event, primary, primary, bytes(text), because);
  }

  private announce(
    level: LogLevel,
    event: SentinelEventName,
    primary: WatchedPrimary | null,
    instance: Instance | null,
    message: Bytes,
    because: readonly CauseId[],
  ): void {
    this.host.log(level, `${event} ${message}`);
    if (level !== 'debug') this.services.publish(bytes(event), message);
    this.host.note({
      kind: 'sentinel',
      event,
      detail: message,
      name: primary?.name ?? null,
      instance: instance === null ? null : this.formatEndpoint(instance.address),
      because,
      ...tallyOf(this, event, instance),
    });
    const script = primary?.options.notificationScript ?? null;
    if (level === 'warning' && script !== null) this.scripts.add(script, [bytes(event), message]);
  }

  private describe(instance: Instance): string {
    const { address } = instance;
    const itself = `${INSTANCE_WORD[instance.kind]} ${instance.name} ${this.announcedHost(address)} ${address.port}`;
    if (instance.kind === 'primary') return itself;
    const { primary } = instance;
    return `${itself} @ ${primary.name} ${this.announcedHost(primary.address)} ${primary.address.port}`;
  }

  addPrimary(name: Bytes, address: InstanceAddress, options: PrimaryOptions): WatchedPrimary {
    const primary = new WatchedPrimary(
      name,
      address,
      this.newLink(),
      options,
      this.periods.defaultDownAfter,
      this.nowMs,
    );
    this.primaries.set(name, primary);
    this.notePrimaryView(primary);
    return primary;
  }

  /** Returns null if the address is invalid or already known. */
  addReplica(primary: WatchedPrimary, hostname: Bytes, port: number): WatchedReplica | null {
    if (this.resolveHostnames && numericAddress(hostname) === null) this.lookUp(hostname);
    const address = this.address(hostname, port);
    if (address === null) return null;
    const name = this.formatEndpoint(address);
    if (primary.replicas.has(name)) return null;
    const replica = new WatchedReplica(name, address, this.newLink(), primary, this.nowMs);
    primary.replicas.set(name, replica);
    return replica;
  }

  /** Returns null if the address is invalid or the run ID already known. */
  addPeer(primary: WatchedPrimary, hostname: Bytes, port: number, runId: Bytes): PeerSentinel | null {
    const address = this.address(hostname, port);
    if (address === null || primary.sentinels.has(runId)) return null;
    const peer = new PeerSentinel(runId, address, this.newLink(), primary, this.nowMs);
    primary.sentinels.set(runId, peer);
    return peer;
  }

  removePrimary(primary: WatchedPrimary): void {
    for (const replica of primary.replicas.values()) replica.link.release();
    for (const peer of primary.sentinels.values()) peer.link.release();
    primary.link.release();
    this.primaries.delete(primary.name);
  }

  /** Returns the name under which this primary and its replicas accept a command, after `rename-command`. */
  command(primary: WatchedPrimary, name: string): Bytes {
    const { renamedCommands } = primary.options;
    return renamedCommands.size === 0 ? bytes(name) : (renamedCommands.get(lower(bytes(name)))?.to ?? bytes(name));
  }

  /** Random delay, so that sentinels do not start failovers at the same time. */
  get desyncMs(): number {
    return this.services.random.below(DESYNC_MS);
  }

  notePrimaryView(primary: WatchedPrimary): void {
    this.host.note({ kind: 'belief', name: primary.name, primary: this.formatEndpoint(primary.currentAddress) });
  }

  noteEpochs(primary: WatchedPrimary): void {
    this.host.note({ kind: 'epoch', name: primary.name, current: this.currentEpoch, config: primary.configEpoch });
  }

  /** Advances the current epoch, when another sentinel announces a newer epoch or this sentinel starts one. */
  enterEpoch(epoch: number, primary: WatchedPrimary): void {
    assert(epoch >= this.currentEpoch, 'the current epoch must not decrease');
    this.currentEpoch = epoch;
    this.noteEpochs(primary);
  }

  announceEpoch(primary: WatchedPrimary): void {
    this.plainEvent('warning', SENTINEL_EVENT.newEpoch, primary, String(this.currentEpoch));
  }

  private newLink(): InstanceLink {
    return new InstanceLink(this.nowMs, this.host.cause());
  }
}

const PORT_MAX = 65535;
const KNOWN_NAMES_MAX = 1024;
const DESYNC_MS = 1000;
