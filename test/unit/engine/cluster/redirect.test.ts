import { describe, expect, it } from 'vitest';
import { type Bytes, bytes } from '../../../../engine/core/bytes.ts';
import { ClusterNode } from '../../../../engine/cluster/clusterNode.ts';
import { type ClusterServices, ClusterState, NO_CLUSTER_BUGS } from '../../../../engine/cluster/clusterState.ts';
import {
  CLUSTER_DOWN,
  CLUSTER_READ_ONLY,
  CROSS_SLOT,
  SLOT_NOT_SERVED,
  type SlotRequest,
  TRY_AGAIN,
  blockedClientRedirection,
  isServedLocally,
  redirection,
} from '../../../../engine/cluster/redirect.ts';
import { Random } from '../../../../engine/core/random.ts';
import { keySlot } from '../../../../engine/cluster/slots.ts';
import type { ErrorReply } from '../../../../engine/protocol/reply.ts';
import { FakeHost } from '../../../support/fakeHost.ts';
import { ENGINE_DEFAULT_VERSION } from '../../../../engine/versions.ts';

const OURS = bytes('{b}1');
const OURS_TOO = bytes('{b}2');
const OTHERS = bytes('{a}1');
const NOBODYS = bytes('{foo}1');

/**
 * Creates a cluster in which this node owns the slot of {b}, another owns that of {a}, and that of {foo} is unassigned.
 */
const bench = (): { state: ClusterState; other: ClusterNode; settings: Map<string, string> } => {
  const settings = new Map<string, string>();
  const host = new FakeHost();
  const services: ClusterServices = {
    host,
    random: new Random(bytes('\x01'.repeat(12))),
    bugs: NO_CLUSTER_BUGS,
    settings: {
      version: ENGINE_DEFAULT_VERSION,
      text: (name) => bytes(settings.get(name) ?? ''),
      flag: (name) => settings.get(name) === 'yes',
      number: (name) => Number(settings.get(name)),
    },
    isLoading: () => false,
    offset: () => 0,
    followed: () => null,
    follow: () => {},
    promote: () => {},
    dataAgeMs: () => 0,
    keysInSlot: () => 0,
    slotsWithKeys: () => [],
    deleteKeysInSlot: () => {},
    pauseWrites: () => {},
    publish: () => {},
    applyAfterReplicas: (_call, _timeoutMs, apply) => apply(),
    slotLost: () => {},
  };
  const state = new ClusterState(services, bytes('0'.repeat(40)));
  const other = new ClusterNode(bytes('1'.repeat(40)), host.nowMs);
  other.ip = bytes('10.0.0.2');
  other.port = 7002;
  state.addNode(other);
  state.setOwner(keySlot(OURS), keySlot(OURS), state.myself);
  state.setOwner(keySlot(OTHERS), keySlot(OTHERS), other);
  state.isOk = true;
  return { state, other, settings };
};

const request = (keys: readonly Bytes[], more: Partial<SlotRequest> = {}): SlotRequest => ({
  keys,
  isWrite: false,
  queuedWrites: false,
  isShardPubsub: false,
  isMigrate: false,
  isAsking: false,
  isReadOnlyClient: false,
  ...more,
});

const text = (reply: ErrorReply | null): string | null => reply?.text ?? null;
const none = (): boolean => false;
const onlyFirst = (key: Bytes): boolean => key === OURS;

describe('redirection', () => {
  it("a node serves its own slots and keyless commands, and replies MOVED for other nodes' slots", () => {
    const { state } = bench();
    expect(redirection(state, request([]), none)).toBe(null);
    expect(redirection(state, request([OURS, OURS_TOO]), none)).toBe(null);
    expect(text(redirection(state, request([OTHERS]), none))).toBe('MOVED 15495 10.0.0.2:7002');
    expect(redirection(state, request([OURS, OTHERS]), none)).toBe(CROSS_SLOT);
    expect(redirection(state, request([NOBODYS, OURS]), none)).toBe(SLOT_NOT_SERVED);
  });

  it("isServedLocally is true only for the node's own slots in a healthy cluster with no migration", () => {
    for (const isOk of [true, false]) {
      for (const moving of ['none', 'out', 'in'] as const) {
        const { state, other } = bench();
        state.isOk = isOk;
        if (moving === 'out') state.migratingTo.set(keySlot(OURS), other);
        if (moving === 'in') state.importingFrom.set(keySlot(OTHERS), other);
        for (const key of [OURS, OTHERS, NOBODYS]) {
          const isPlain = isServedLocally(state, key);
          expect(isPlain).toBe(key === OURS && isOk && moving === 'none');
          if (isPlain) expect(redirection(state, request([key], { isWrite: true }), none)).toBe(null);
        }
      }
    }
  });

  it('MOVED uses the endpoint that cluster-preferred-endpoint-type selects', () => {
    const { state, other, settings } = bench();
    settings.set('cluster-preferred-endpoint-type', 'hostname');
    expect(text(redirection(state, request([OTHERS]), none))).toBe('MOVED 15495 ?:7002');
    other.hostname = bytes('b.example');
    expect(text(redirection(state, request([OTHERS]), none))).toBe('MOVED 15495 b.example:7002');
    settings.set('cluster-preferred-endpoint-type', 'unknown-endpoint');
    expect(text(redirection(state, request([OTHERS]), none))).toBe('MOVED 15495 :7002');
  });

  it('a node replies ASK for keys that are missing from a migrating slot', () => {
    const { state, other } = bench();
    state.migratingTo.set(keySlot(OURS), other);
    expect(redirection(state, request([OURS]), onlyFirst)).toBe(null);
    expect(text(redirection(state, request([OURS_TOO]), onlyFirst))).toBe('ASK 3300 10.0.0.2:7002');
    expect(redirection(state, request([OURS, OURS_TOO]), onlyFirst)).toBe(TRY_AGAIN);
    expect(redirection(state, request([OURS_TOO], { isMigrate: true }), none)).toBe(null);
    expect(redirection(state, request([OURS_TOO], { isShardPubsub: true }), none)).toBe(null);
  });

  it('an importing slot is served after ASKING, with TRYAGAIN if some of several keys are missing', () => {
    const { state, other } = bench();
    const second = bytes('{a}2');
    state.importingFrom.set(keySlot(OTHERS), other);
    expect(text(redirection(state, request([OTHERS]), none))).toBe('MOVED 15495 10.0.0.2:7002');
    expect(redirection(state, request([OTHERS], { isAsking: true }), none)).toBe(null);
    expect(redirection(state, request([OTHERS, OTHERS], { isAsking: true }), none)).toBe(null);
    expect(redirection(state, request([OTHERS, second], { isAsking: true }), (key) => key === second)).toBe(TRY_AGAIN);
    expect(redirection(state, request([OTHERS, second], { isAsking: true }), () => true)).toBe(null);
  });

  it('a replica serves the reads of READONLY clients and sharded Pub/Sub, and redirects writes', () => {
    const { state, other } = bench();
    state.moveSlotsOf(state.myself, null);
    state.myself.role = 'replica';
    state.setPrimaryOf(state.myself, other);
    expect(text(redirection(state, request([OTHERS]), none))).toBe('MOVED 15495 10.0.0.2:7002');
    expect(redirection(state, request([OTHERS], { isReadOnlyClient: true }), none)).toBe(null);
    expect(redirection(state, request([OTHERS], { isShardPubsub: true }), none)).toBe(null);
    for (const write of [{ isWrite: true }, { queuedWrites: true }]) {
      expect(text(redirection(state, request([OTHERS], { isReadOnlyClient: true, ...write }), none))).toBe(
        'MOVED 15495 10.0.0.2:7002',
      );
    }
  });

  it('a cluster that is down serves reads and sharded Pub/Sub only if its settings allow them', () => {
    const { state, settings } = bench();
    state.isOk = false;
    expect(redirection(state, request([OURS]), none)).toBe(CLUSTER_DOWN);
    expect(redirection(state, request([OURS], { isShardPubsub: true }), none)).toBe(CLUSTER_DOWN);
    settings.set('cluster-allow-pubsubshard-when-down', 'yes');
    settings.set('cluster-allow-reads-when-down', 'yes');
    expect(redirection(state, request([OURS], { isShardPubsub: true }), none)).toBe(null);
    expect(redirection(state, request([OURS]), none)).toBe(null);
    expect(redirection(state, request([OURS], { isWrite: true }), none)).toBe(CLUSTER_READ_ONLY);
    expect(redirection(state, request([OURS, OTHERS], { isWrite: true }), none)).toBe(CROSS_SLOT);
  });

  it("a blocked client gets an error when its key's slot has moved or is not served", () => {
    const { state, other } = bench();
    expect(blockedClientRedirection(state, OURS, false)).toBe(null);
    expect(text(blockedClientRedirection(state, OTHERS, false))).toBe('MOVED 15495 10.0.0.2:7002');
    expect(blockedClientRedirection(state, NOBODYS, false)).toBe(SLOT_NOT_SERVED);
    state.importingFrom.set(keySlot(OTHERS), other);
    expect(blockedClientRedirection(state, OTHERS, false)).toBe(null);
    state.isOk = false;
    expect(blockedClientRedirection(state, OURS, false)).toBe(CLUSTER_DOWN);
  });
});
