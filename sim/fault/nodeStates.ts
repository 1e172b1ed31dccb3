/**
 * The transient node states that a plan step can wait for and target. All can also be observed when the simulation runs
 * real Redis binaries.
 */
import { MICROS_PER_SECOND } from '../../engine/core/units.ts';
import type { AwaitedState } from '../model/scenario.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { FaultDependencies } from './faultDependencies.ts';

interface StateRow {
  /** A description of the state that completes the sentence "The node …". */
  readonly says: string;
  holds(node: NodeView): boolean;
}

/** Whether `atMicros` is within the last second. A value of 0 means that the event has not happened. */
const isRecent = ({ process }: NodeView, atMicros: number): boolean =>
  atMicros > 0 && process.kernel.now - atMicros < MICROS_PER_SECOND;

export const NODE_STATES: Readonly<Record<AwaitedState, StateRow>> = {
  saving: {
    says: 'has a child process that writes a snapshot or an AOF',
    holds: ({ process }) => process.childTarget !== null || process.server?.hasChild?.() === true,
  },
  restarted: {
    says: 'has restarted within the last second',
    holds: (node) => node.process.starts > 1 && isRecent(node, node.process.startedAt),
  },
  handshake: { says: 'has reached its primary, and waits for a sync', holds: ({ sync }) => sync === 'handshake' },
  syncing: { says: 'receives or loads the snapshot of a full sync', holds: ({ sync }) => sync === 'transfer' },
  synced: {
    says: 'has completed a sync within the last second',
    holds: (node) => node.sync === 'connected' && isRecent(node, node.syncedAt),
  },
  electing: {
    says: 'is a sentinel in a failover, or a replica that has asked for votes within the last second',
    holds: (node) => node.role === 'replica' && isRecent(node, node.electionAt),
  },
  promoted: {
    says: 'has become a primary within the last second',
    holds: (node) => node.role === 'primary' && isRecent(node, node.promotedAt),
  },
  migrating: {
    says: 'is moving a slot away',
    holds: ({ role, process }) => role === 'primary' && (process.server?.migratingSlots?.().length ?? 0) > 0,
  },
  importing: {
    says: 'is receiving a slot',
    holds: ({ role, process }) => role === 'primary' && (process.server?.importingSlots().length ?? 0) > 0,
  },
};

export const isNodeState = (name: string): name is AwaitedState => Object.hasOwn(NODE_STATES, name);

/** The names of the running nodes that are in this state now. */
export const nodesInState = ({ views, sentinels }: FaultDependencies, state: AwaitedState): readonly string[] =>
  [
    ...views.filter((node) => node.isAlive && NODE_STATES[state].holds(node)),
    ...sentinels.filter(
      ({ watched }) => state === 'electing' && [...watched.values()].some((primary) => primary.isFailingOver),
    ),
  ].map(({ name }) => name);
