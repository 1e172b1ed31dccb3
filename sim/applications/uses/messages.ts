/**
 * Pub/Sub: what applications published, and what their subscriptions received. A subscription lasts from its first
 * confirmation until the application ends it, over any number of connections.
 */
import { type Bytes, globMatch } from '../../../engine/index.ts';
import type { AppMessagesReport } from '../../model/report.ts';
import type { Route } from '../appWaits.ts';
import {
  IN_FLIGHT_MICROS,
  type LogicalRequest,
  type ObservedCommand,
  type UsageTracker,
  type WriteOutcomes,
  append,
} from '../observedCommand.ts';
import { scriptChannels } from './scriptChannels.ts';

/** `''` for a channel, `p` for a pattern, `s` for a shard channel. */
export type ChannelKind = string;

export interface Subscription {
  readonly by: string;
  readonly kind: ChannelKind;
  readonly channel: Bytes;
  readonly sinceAt: number;
  /** When the application last unsubscribed, or null while it wants messages. */
  untilAt: number | null;
  isConnected: boolean;
  /** When a server last confirmed the subscription. Messages published before then cannot still be in flight. */
  confirmedAt: number;
  /** The server on which it was last confirmed. */
  route: Route;
  /** When the subscription received each message, by channel and payload. */
  readonly received: Map<string, number[]>;
}

interface Published {
  readonly intent: LogicalRequest;
  readonly by: string;
  readonly kind: ChannelKind;
  readonly channel: Bytes;
  readonly payload: Bytes;
  readonly sentAt: number;
}

export class Messages implements UsageTracker {
  private readonly published: Map<LogicalRequest, Published> = new Map();
  /** The channels on which an application has tried to publish. */
  private readonly channels: Set<Bytes> = new Set();
  private readonly subscriptions: Subscription[] = [];
  /**
   * The channels on which scripts may have published (null means any). `scriptUsers` lists the applications that ran
   * them.
   */
  private readonly scripted: Set<Bytes | null> = new Set();
  private readonly scriptUsers: Set<string> = new Set();
  /** The channels on which loaded functions may publish (null means any). */
  private readonly functionChannels: Set<Bytes | null> = new Set();
  /** The scripts known to contain no PUBLISH, cached so that each is searched only once. */
  private readonly scriptsWithoutPublish: Set<Bytes> = new Set();

  sent({ by, name, argv, script }: ObservedCommand): void {
    const [, first] = argv;
    if ((name === 'publish' || name === 'spublish') && first !== undefined) this.channels.add(first);
    if (name === 'function' && first?.toLowerCase() === 'load')
      for (const channel of scriptChannels(argv.at(-1) as Bytes, null)) this.functionChannels.add(channel);
    const ofScript = script === null || this.scriptsWithoutPublish.has(script) ? [] : scriptChannels(script, argv);
    if (script !== null && ofScript.length === 0) this.scriptsWithoutPublish.add(script);
    for (const channel of name.startsWith('fcall') ? this.functionChannels : ofScript) {
      this.scripted.add(channel);
      this.scriptUsers.add(by);
    }
  }

  answered({ by, name, argv: [, channel, payload], sentAt, intent }: ObservedCommand): void {
    if ((name !== 'publish' && name !== 'spublish') || channel === undefined || payload === undefined) return;
    this.published.set(intent, { intent, by, kind: name === 'publish' ? '' : 's', channel, payload, sentAt });
  }

  /**
   * Called when a server confirms a subscription. Resumes a matching disconnected subscription, or creates a new one.
   */
  subscribed(by: string, kind: ChannelKind, channel: Bytes, route: Route, now: number): Subscription {
    const known = this.subscriptions.find(
      (subscription) =>
        subscription.by === by &&
        subscription.kind === kind &&
        subscription.channel === channel &&
        !subscription.isConnected,
    );
    if (known !== undefined) return Object.assign(known, { isConnected: true, untilAt: null, confirmedAt: now, route });
    const fresh = {
      by,
      kind,
      channel,
      route,
      sinceAt: now,
      confirmedAt: now,
      untilAt: null,
      isConnected: true,
      received: new Map(),
    };
    this.subscriptions.push(fresh);
    return fresh;
  }

  /** Ends a subscription that has lost its connection, and returns it. */
  left(by: string, channel: Bytes, now: number): Subscription | undefined {
    const isLost = (subscription: Subscription): boolean => !subscription.isConnected && subscription.untilAt === null;
    const found = this.subscriptions.findLast(
      (subscription) => subscription.by === by && subscription.channel === channel && isLost(subscription),
    );
    return found && Object.assign(found, { untilAt: now });
  }

  received({ received }: Subscription, channel: Bytes, payload: Bytes, now: number): void {
    append(received, `${channel}\0${payload}`, now);
  }

  /** Returns each message that was published before `endAt`, with each subscription that never received it. */
  missed(endAt: number): readonly { readonly intent: LogicalRequest; readonly subscription: Subscription }[] {
    const all = [...this.published.values()];
    return this.subscriptions.flatMap((subscription) =>
      missedBy(subscription, all, endAt).map(({ intent }) => ({ intent, subscription })),
    );
  }

  /**
   * Returns an application's Pub/Sub statistics, or null if it used none. `isBroken` tests whether a subscription's
   * last connection is dead, or was when it closed.
   */
  report(
    by: string,
    { endAt }: WriteOutcomes,
    isBroken: (subscription: Subscription) => boolean,
  ): AppMessagesReport | null {
    const all = [...this.published.values()];
    const own = this.subscriptions.filter((subscription) => subscription.by === by);
    const published = all.filter((one) => one.by === by).length;
    if (published + own.length === 0 && !this.scriptUsers.has(by)) return null;
    // A message published by a server (such as a keyspace notification) or by a script is observed only if a subscriber
    // receives it, so missed messages cannot be counted on such channels.
    const isUnseen = ({ kind, channel, received }: Subscription): boolean =>
      channel.startsWith('__key') ||
      [...this.scripted].some((one) => one === null || (kind === 'p' ? globMatch(channel, one) : one === channel)) ||
      [...received.keys()].some((key) => !this.channels.has(key.slice(0, key.indexOf('\0')) as Bytes));
    return {
      published,
      received: own.flatMap(({ received }) => [...received.values()]).reduce((sum, { length }) => sum + length, 0),
      missed: own.reduce((sum, subscription) => sum + missedBy(subscription, all, endAt).length, 0),
      ...((this.scriptUsers.has(by) || own.some(isUnseen)) && { isMissedUnmeasured: true }),
      disconnected: own.filter(
        (subscription) => (subscription.untilAt === null && !subscription.isConnected) || isBroken(subscription),
      ).length,
    };
  }
}

const missedBy = (subscription: Subscription, published: readonly Published[], endAt: number): readonly Published[] => {
  const { kind, channel, sinceAt, confirmedAt, untilAt, received } = subscription;
  const left = new Map<string, number>();
  const isDue = (one: Published): boolean =>
    (kind === 'p'
      ? one.kind === '' && globMatch(channel, one.channel)
      : one.kind === kind && one.channel === channel) &&
    one.sentAt >= sinceAt &&
    one.sentAt < Math.max(confirmedAt, (untilAt ?? endAt) - IN_FLIGHT_MICROS);
  // Of equal messages, a delivery belongs to the latest one that was published before it.
  return published
    .filter(isDue)
    .toReversed()
    .filter((one) => {
      const key = `${one.channel}\0${one.payload}`;
      const times = received.get(key) ?? [];
      const count = left.get(key) ?? times.length;
      const isReceived = (times[count - 1] ?? -1) >= one.sentAt;
      if (isReceived) left.set(key, count - 1);
      return !isReceived;
    });
};
