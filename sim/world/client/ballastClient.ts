/**
 * The client that gives a deployment its declared data size. During the warm-up it stores the dataset as grains. A
 * grain is a tiny placeholder value that the simulator counts as many bytes. It then overwrites one key of each shard
 * ten times a second, with a grain that represents the writes of that interval. The write ledger does not track its
 * writes.
 */
import {
  type Bytes,
  ErrorReply,
  GRAIN_BYTES_MIN,
  type Host,
  bytes,
  grainOf,
  keySlot,
  ms,
  sizeOf,
} from '../../../engine/index.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { RunSize } from '../net/network.ts';
import type { Locator } from '../../model/topology/serviceLocator.ts';
import { clusterRolesOf, shardHashTags } from '../../model/topology/clusterSetup.ts';
import { type Topology, directiveOf } from '../../model/topology/topology.ts';
import { locatedClient } from './locate.ts';
import type { ServerClient } from './serverClient.ts';

const TICK_MS = 100;
const TIMEOUT_MS = 1000;
/**
 * The number of grains (placeholder values) that represent the dataset. Each shard gets at least `SHARD_GRAINS_MIN`.
 */
const GRAINS = 512;
const SHARD_GRAINS_MIN = 64;
/**
 * The longest time allowed for transferring one grain, a tiny value that represents many bytes. No data arrives until
 * the whole grain does, so a replica would mistake a longer transfer for a dead replication link.
 */
const GRAIN_SECONDS_MAX = 4;
const GRAIN_SECONDS_FROM_SOCKET = 0.5;
const FILLS_AT_ONCE = 32;
const SET = bytes('SET');

/** The progress of storing the declared dataset during the warm-up. */
export interface BallastFillProgress {
  /** The number of grains (placeholder values) that no server has acknowledged yet. */
  missing: number;
  /** The last error reply received while storing the dataset. */
  refusal: string | null;
}

export interface BallastDependencies {
  readonly topology: Topology;
  readonly size: RunSize;
  readonly locator: Locator;
  readonly filling: BallastFillProgress;
  readonly now: () => number;
  /** Returns when the writes stop, in simulated microseconds. The time may change during the run. */
  readonly stopAt: () => number;
}

const grainsPerShard = ({ processes }: Topology, { shards, dataBytes, speeds }: RunSize): number => {
  const limits = processes.flatMap((process) => [
    Number(directiveOf(process, 'repl-timeout')?.[0] ?? Infinity) / 4,
    (directiveOf(process, 'repl-diskless-load')?.[0] ?? 'disabled') === 'disabled'
      ? GRAIN_SECONDS_MAX
      : GRAIN_SECONDS_FROM_SOCKET,
  ]);
  const seconds = dataBytes / Math.min(speeds.save, speeds.disk, speeds.network);
  return Math.ceil(Math.max(GRAINS / shards, SHARD_GRAINS_MIN, seconds / Math.min(...limits)));
};

/** Generates `count` keys for each shard, spread over its slots. */
const storedKeys = (topology: Topology, count: number): Bytes[] => {
  const shards = clusterRolesOf(topology).flatMap((part) =>
    part.kind === 'primary' && part.slots.length > 0 ? [{ slots: part.slots, count: 0 }] : [],
  );
  const keys: Bytes[] = [];
  for (let index = 0; keys.length < count * Math.max(1, shards.length); index++) {
    const key = bytes(`ballast:${index}`);
    const slot = keySlot(key);
    const shard = shards.find(({ slots }) => slots.some(({ first, last }) => slot >= first && slot <= last));
    if (shard === undefined ? shards.length === 0 : shard.count++ < count) keys.push(key);
  }
  return keys;
};

/** Returns the client that stores and updates the declared dataset, as a program to run on a Host. */
export const ballastClient = (deps: BallastDependencies): ((host: Host) => void) => {
  const { topology, size, filling } = deps;
  const count = grainsPerShard(topology, size);
  const keys = storedKeys(topology, count);
  const tickBytes = (size.writeBytesPerSecond * TICK_MS) / MS_PER_SECOND;
  // The key that simulates the write load also counts towards the dataset, so subtract its size (`tickBytes`).
  const grain = grainOf('stored', Math.max(GRAIN_BYTES_MIN, (size.dataBytes - tickBytes) / count));
  filling.missing = keys.length;
  return (host) => new BallastClient(host, deps, keys, grain).tick();
};

class BallastClient {
  private readonly host: Host;
  private readonly deps: BallastDependencies;
  private readonly client: ServerClient;
  private readonly unsent: Bytes[];
  private readonly grain: Bytes;
  /** For each shard: its overwritten key, and when each unanswered write to it was sent. */
  private readonly shards: readonly { readonly key: Bytes; readonly sentAt: number[] }[];
  private fills = 0;
  /**
   * The simulated write load per shard that has not been sent yet, in bytes. It accumulates until it fills the smallest
   * placeholder value.
   */
  private dueBytes = 0;

  constructor(host: Host, deps: BallastDependencies, keys: Bytes[], grain: Bytes) {
    const tags = shardHashTags(deps.topology);
    this.host = host;
    this.deps = deps;
    this.unsent = keys;
    this.grain = grain;
    this.shards = (tags.length === 0 ? [''] : tags).map((tag) => ({ key: bytes(`ballast:written${tag}`), sentAt: [] }));
    this.client = locatedClient(host, deps.locator, TIMEOUT_MS, { opened: () => this.fill() });
  }

  tick(): void {
    const { client, deps } = this;
    if (deps.now() >= deps.stopAt()) return client.end('workload over');
    this.host.setTimer(ms(TICK_MS), () => this.tick());
    if (!client.isOpen) client.open();
    else if (deps.now() < deps.size.warmMicros) this.fill();
    else this.write();
  }

  private fill(): void {
    const { filling, now, size } = this.deps;
    while (this.fills < FILLS_AT_ONCE && this.client.isOpen && now() < size.warmMicros) {
      const key = this.unsent.pop();
      if (key === undefined) return;
      this.fills++;
      this.client.send([SET, key, this.grain], (reply) => {
        this.fills--;
        if (reply instanceof ErrorReply) filling.refusal = reply.text;
        if (reply === undefined || reply instanceof ErrorReply) this.unsent.push(key);
        else {
          filling.missing--;
          this.fill();
        }
        this.leaveReplica(reply instanceof ErrorReply ? reply : null, key);
      });
    }
  }

  private write(): void {
    const { client, deps } = this;
    this.dueBytes += (deps.size.writeBytesPerSecond * TICK_MS) / MS_PER_SECOND;
    if (this.dueBytes < GRAIN_BYTES_MIN) return;
    const grain = grainOf('written', this.dueBytes);
    this.dueBytes -= sizeOf(grain, true);
    for (const { key, sentAt } of this.shards) {
      if (!client.isOpen) return;
      if (deps.now() - (sentAt[0] ?? Infinity) > TIMEOUT_MS * MICROS_PER_MS) {
        client.close('no answer in time', key);
        continue;
      }
      sentAt.push(deps.now());
      client.send([SET, key, grain], (reply) => {
        sentAt.shift();
        this.leaveReplica(reply instanceof ErrorReply ? reply : null, key);
      });
    }
  }

  /** Disconnects after a READONLY error, because the server's name may now lead to the new primary. */
  private leaveReplica(refusal: ErrorReply | null, key: Bytes): void {
    if (refusal?.code === 'READONLY' && this.client.isOpen) this.client.close('writes refused', key);
  }
}
