/**
 * Subscribes to one sentinel's `+switch-master` messages. If that sentinel disconnects or stops replying, the listener
 * moves to the next sentinel, and misses the messages published in between. The messages therefore only help a client
 * to switch sooner. The client must also be able to find its primary without them.
 *
 *   stopped --start--> listening --lost--> waiting --SENTINEL_RETRY_MS--> listening (to the next sentinel)
 *   listening, waiting --stop--> stopped
 *
 * Source: "Subscribe to Sentinel events to improve responsiveness" in "Guidelines for Redis clients with support for
 * Redis Sentinel"; the message in the documentation of Sentinel, "Pub/Sub messages".
 */
import { type Bytes, type Host, INSTANCE_WORD, SENTINEL_EVENT, type Timer, bytes, ms } from '../../../engine/index.ts';
import type { SentinelService } from '../../model/topology/sentinelService.ts';
import { authGreetings, subscribeGreeting } from './greetings.ts';
import { RedisClient, type ServerName, parseServerName } from './redisClient.ts';
import { SENTINEL_RETRY_MS, SENTINEL_TIMEOUT_MS, readServer } from './sentinels.ts';

/** The interval between PINGs to the subscribed sentinel. The sentinel must reply before the next PING is due. */
export const LISTENER_PING_PERIOD_MS = 3000;

const SWITCH: Bytes = bytes(SENTINEL_EVENT.switchPrimary);
/** The `+sdown` channel. Its messages concern any instance, and have the form `master name host port` for a primary. */
const DOWN: Bytes = bytes(SENTINEL_EVENT.sdown);

/** The number of fields in a `+switch-master` message: `name old-host old-port new-host new-port`. */
const SWITCH_FIELDS = 5;

/** Called with the new primary's address, and the sentinel that announced it. */
export type SwitchHandler = (to: ServerName, sentinel: ServerName) => void;

export class SwitchListener {
  private readonly host: Host;
  private readonly name: string;
  private readonly sentinels: readonly ServerName[];
  private readonly switched: SwitchHandler;
  private readonly down: (() => void) | null;
  private readonly client: RedisClient;
  private sentinelIndex = 0;
  private isStopped = true;
  private timer: Timer | null = null;
  private isPingOpen = false;

  /** `down`, if given, is called when the sentinel marks the primary SDOWN. */
  constructor(
    host: Host,
    { name, sentinels, password }: SentinelService,
    switched: SwitchHandler,
    down: (() => void) | null = null,
  ) {
    this.host = host;
    this.name = name;
    this.sentinels = sentinels.map(parseServerName);
    this.switched = switched;
    this.down = down;
    this.client = new RedisClient(
      host,
      SENTINEL_TIMEOUT_MS,
      {
        opened: () => {
          this.isPingOpen = false;
          this.setTimer(LISTENER_PING_PERIOD_MS, () => this.ping());
        },
        lost: () => this.lost(),
        message: (channel, text) => this.onMessage(channel, text),
      },
      [...authGreetings(password), ...(down === null ? [SWITCH] : [SWITCH, DOWN]).map(subscribeGreeting)],
    );
  }

  start(): void {
    if (!this.isStopped) return;
    this.isStopped = false;
    this.client.open(this.sentinel);
  }

  stop(reason: string): void {
    this.isStopped = true;
    this.clearTimer();
    this.client.close(reason);
  }

  private get sentinel(): ServerName {
    return this.sentinels[this.sentinelIndex] as ServerName;
  }

  private lost(): void {
    if (this.isStopped) return;
    this.sentinelIndex = (this.sentinelIndex + 1) % this.sentinels.length;
    this.setTimer(SENTINEL_RETRY_MS, () => this.client.open(this.sentinel));
  }

  private ping(): void {
    if (this.isPingOpen) {
      this.client.close('no answer in time');
      return;
    }
    this.isPingOpen = true;
    this.client.send([bytes('PING')], () => {
      this.isPingOpen = false;
    });
    this.setTimer(LISTENER_PING_PERIOD_MS, () => this.ping());
  }

  private onMessage(channel: Bytes, text: Bytes): void {
    const words = text.split(' ');
    if (channel === DOWN) {
      if (words[0] === INSTANCE_WORD.primary && words[1] === this.name) this.down?.();
      return;
    }
    if (words.length !== SWITCH_FIELDS || words[0] !== this.name) return;
    const to = readServer(words[3], words[4]);
    if (to !== null) this.switched(to, this.sentinel);
  }

  private setTimer(delayMs: number, call: () => void): void {
    this.clearTimer();
    this.timer = this.host.setTimer(ms(delayMs), () => {
      this.timer = null;
      call();
    });
  }

  private clearTimer(): void {
    if (this.timer !== null) this.host.clearTimer(this.timer);
    this.timer = null;
  }
}
