/**
 * The events that a plan step can wait for: every kind of instrumentation event, with its description and fields. A
 * pattern with any other name would never match, so its step would never run.
 *
 * Invariant: `EVENTS` lists every kind of event and all its fields. The type checker enforces this.
 */
import { type Note, SENTINEL_EVENT } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import type { Problems } from '../base/schema/problems.ts';
import { unknownName } from '../base/text/nearest.ts';
import type { EventPattern } from '../model/scenario.ts';

type FieldsOf<Kind extends Note['kind']> = Readonly<
  Record<Exclude<keyof Extract<Note, { readonly kind: Kind }>, 'kind' | 'tally'>, true>
>;

interface EventRow<Fields> {
  /** A one-sentence description of the event. */
  readonly says: string;
  readonly fields: Fields;
}

export const EVENTS: { readonly [Kind in Note['kind']]: EventRow<FieldsOf<Kind>> } = {
  history: {
    says: "a node's data or replication history was replaced, or the history got a new ID: `reason` is start, promotion, newBacklog, backlogExpired, full-sync, emptied, partial-sync or load",
    fields: {
      reason: true,
      id: true,
      offset: true,
      parent: true,
      parentOffset: true,
      digestLo: true,
      digestHi: true,
      because: true,
    },
  },
  stream: {
    says: 'a primary produced bytes of its replication stream, or a replica applied them',
    fields: { id: true, offset: true, chunk: true, role: true, digestLo: true, digestHi: true },
  },
  write: {
    says: "a client's write was executed",
    fields: { id: true, offset: true, database: true, argv: true, address: true, port: true, request: true },
  },
  moved: {
    says: 'keys are migrating between cluster nodes: `stage` is sent, deleted or dropped',
    fields: { stage: true, id: true, offset: true, keys: true, checksums: true, target: true },
  },
  step: {
    says: 'a redis-cli started by the plan completed a step of its task, or the source of an atomic slot migration entered a state',
    fields: { task: true, step: true, number: true, slot: true, node: true },
  },
  redirect: { says: "a client's request completed after redirections", fields: { slot: true, hops: true } },
  saved: { says: 'a snapshot was saved to disk', fields: { id: true, offset: true } },
  leftOut: {
    says: "a replica ran out of memory and skipped part of its primary's stream",
    fields: { id: true, offset: true },
  },
  evicted: {
    says: 'a node ran out of memory and evicted this key',
    fields: { id: true, offset: true, database: true, key: true, role: true },
  },
  logged: {
    says: 'the state of the AOF changed: `state` is written, synced, failed or stopped',
    fields: { state: true, id: true, offset: true, policy: true, isSuspended: true },
  },
  role: {
    says: 'a node became a primary, or a replica of a given primary',
    fields: { role: true, primary: true, because: true },
  },
  sync: {
    says: "a replica's sync state changed: `state` is none, connect, connecting, handshake, transfer or connected",
    fields: { state: true, detail: true, because: true },
  },
  replica: {
    says: 'a primary replied to a replica or disconnected it: `event` is full-sync, partial-sync, partial-refused, online or dropped',
    fields: { event: true, replica: true, offset: true, detail: true, because: true },
  },
  belief: {
    says: 'a client or a sentinel now sees a different server as the primary',
    fields: { name: true, primary: true },
  },
  sentinel: {
    says: 'a sentinel event, named as in the Redis log: `+sdown`, `+odown`, `+try-failover`',
    fields: { event: true, detail: true, name: true, instance: true, because: true },
  },
  vote: {
    says: 'a sentinel or a cluster primary voted',
    fields: { name: true, epoch: true, voter: true, candidate: true, because: true },
  },
  leader: {
    says: 'a sentinel or a cluster replica was elected',
    fields: {
      name: true,
      epoch: true,
      leader: true,
      countedEpoch: true,
      votes: true,
      known: true,
      quorum: true,
      isForced: true,
      isCoordinated: true,
      because: true,
    },
  },
  odown: {
    says: 'a sentinel marked a primary ODOWN: a quorum agrees that it is down',
    fields: { name: true, agreeing: true, quorum: true, because: true },
  },
  epoch: { says: "a sentinel's epochs changed", fields: { name: true, current: true, config: true } },
  cluster: {
    says: 'a cluster node made a decision: `event` is pfail, fail, told, recovered, election, ok or down',
    fields: { event: true, node: true, detail: true, epoch: true, reporters: true, isReplaced: true, because: true },
  },
  slots: {
    says: "slots changed owner in a node's slot map",
    fields: { slots: true, owner: true, configEpoch: true, byCommand: true, because: true },
  },
  selected: {
    says: 'a sentinel selected the replica to promote',
    fields: { name: true, replica: true, priority: true, replOffset: true, runId: true, because: true },
  },
  mark: { says: 'the engine reached a coverage point; `explore` counts these', fields: { name: true } },
};

const PREFIX = 'note.';

/** The name of a composite event: the end of a Sentinel failover, or the election of a cluster replica. */
const FAILOVER_EVENT = 'failover';

/** Matches a cluster node ID. In the `leader` event of a cluster election, `name` is the ID of the failed primary. */
const NODE_ID = /^[0-9a-f]{40}$/;

const isFailover = (note: Note): boolean =>
  (note.kind === 'sentinel' && note.event === SENTINEL_EVENT.failoverEnd) ||
  (note.kind === 'leader' && NODE_ID.test(note.name));

/** The event names that a plan can use. */
export const EVENT_NAMES: readonly string[] = [
  FAILOVER_EVENT,
  ...Object.keys(EVENTS).map((name) => `${PREFIX}${name}`),
];

/** Whether a pattern matches an instrumentation event from the process `node`. */
export const matchesEventPattern = (pattern: EventPattern, node: string, note: Note): boolean => {
  const isOfKind = pattern.kind === FAILOVER_EVENT ? isFailover(note) : pattern.kind === `${PREFIX}${note.kind}`;
  if (!isOfKind || (pattern.node !== undefined && pattern.node !== node)) return false;
  const noteFields = note as unknown as Readonly<Record<string, unknown>>;
  for (const [name, value] of Object.entries(pattern.fields ?? {}))
    if (String(noteFields[name]) !== value) return false;
  return true;
};

/** Reports an unknown event or field in a pattern, which could then never match. `path` is its path in the plan. */
export const checkPattern = ({ kind, fields = {} }: EventPattern, path: string, problems: Problems): void => {
  const found = Object.entries(EVENTS).find(([name]) => `${PREFIX}${name}` === kind);
  if (found === undefined && kind !== FAILOVER_EVENT) {
    problems.add(`${path}.kind`, unknownName(said`event`, kind, EVENT_NAMES));
    return;
  }
  const known = Object.keys(found?.[1].fields ?? {});
  const unknownField = Object.keys(fields).find((name) => !known.includes(name));
  if (unknownField !== undefined)
    problems.add(`${path}.fields`, unknownName(said`field of ${kind}`, unknownField, known));
};
