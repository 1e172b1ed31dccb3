/**
 * The inputs for proving that an outage was unavoidable: the final state, the executed plan and the restart policies.
 */
import type { Bytes } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { commandText } from '../../base/schema/commandWords.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { SyncLoop } from '../../model/results/outcome.ts';
import type { StrikeReport } from '../../model/report.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { type ProcessSpec, type Topology, directiveOf } from '../../model/topology/topology.ts';
import { type ClusterView } from '../views/clusterView.ts';
import type { FindNode } from '../views/monitoredNodes.ts';
import type { NodeView } from '../views/nodeView.ts';
import { type DefectTracker } from './defects.ts';

export interface StalledWorld {
  readonly topology: Topology;
  readonly strikes: readonly StrikeReport[];
  readonly defects: DefectTracker;
  /** Returns why the process will stay down until it is started manually, or null if it will not. */
  whyPermanentlyDown(process: SimProcess): Phrase | null;
  /** Returns the key of each probe whose writes still fail, with its last error code (null if it got no reply). */
  refusals(): readonly { readonly key: Bytes; readonly refusal: string | null }[];
  /** The data nodes that clients with a fixed server connect to. */
  entryNodes(): readonly NodeView[];
  /** The proxies through which clients connect. */
  readonly proxies?: readonly SimProcess[];
  /** The Kubernetes operator, if there is one. */
  readonly reconciler?: { whyStuck(): Phrase | null; actedAfter(at: number): Phrase | null } | null;
  /** Returns the cluster nodes that own at least one slot, according to the claim with the highest config epoch. */
  claimants(): readonly ClusterView[];
  readonly find: FindNode;
  readonly nowMs: number;
  /** When a fault or an action last began or ended. */
  readonly changedMs: number;
  /** The servers that never finish loading or syncing, given the dataset size that the user declared. */
  readonly loops?: readonly SyncLoop[];
}

/**
 * Returns a reason if the server is stuck after a failed AOF fsync. The server refuses writes and replies MISCONF to
 * PING until an fsync succeeds. That may never happen: the server fsyncs only when it has something to write, and an
 * AOF rewrite does not clear the error.
 * Source: flushAppendOnlyFile and writeCommandsDeniedByDiskError of Redis 7.0; compared with redis-server 7.0.15 on a
 * failing disk.
 */
export const refusesAfterFailedSync = ({ name, process, hasFailedSync }: NodeView): Phrase | null =>
  process.state !== 'running' || !hasFailedSync ? null : phrase('stall.failedSync', { node: name });

/**
 * Returns a reason if the node's wall clock was set back and has not caught up yet. Until then, delays measured on that
 * clock, such as `repl-diskless-sync-delay`, do not expire.
 */
export const clockWentBack = (
  { strikes, nowMs }: Pick<StalledWorld, 'strikes' | 'nowMs'>,
  { name, process }: Pick<NodeView, 'name' | 'process'>,
): Phrase | null => {
  const jumps = strikes
    .filter(({ entry, targets = [] }) => entry.do === 'clockJump' && targets.includes(process.machine.name))
    .map(({ entry, atMs }) => ({ atMs: atMs ?? 0, backMs: Math.max(0, -Number(entry.with?.['byMs'])) }));
  for (const { atMs } of jumps.filter((jump) => jump.backMs > 0)) {
    const backMs = jumps.reduce((sum, later) => sum + (later.atMs >= atMs ? later.backMs : 0), 0);
    if (atMs + backMs > nowMs)
      return phrase('stall.clockBack', { node: name, seconds: backMs / 1000, at: atMs / 1000 });
  }
  return null;
};

/** Returns the settings that the plan's CONFIG SET steps have given the node since its last start, oldest first. */
export const setByPlan = ({ strikes }: StalledWorld, { name, process }: NodeView): ProcessSpec['directives'] =>
  strikes
    .filter(
      ({ resolved, refused, endedMs = 0 }) =>
        resolved === name && refused !== true && endedMs * MICROS_PER_MS > (process.readiedAt.at(-1) ?? 0),
    )
    .sort((left, right) => (left.endedMs ?? 0) - (right.endedMs ?? 0))
    .flatMap(({ entry }) => {
      const [, words] = /^config set (.+)$/.exec(commandText(entry.with?.['argv']).toLowerCase()) ?? [];
      return words === undefined ? [] : [words.split(' ')];
    });

/** The actions that change replication roles manually. `ROLE_COMMANDS` lists the equivalent commands. */
const ROLE_ACTIONS: readonly string[] = ['promote', 'follow'];
const ROLE_COMMANDS: readonly string[] = ['REPLICAOF', 'FAILOVER'];

const setsRoles = ({ entry }: StrikeReport): boolean => {
  const argv = entry.with?.['argv'];
  const [word] = Array.isArray(argv) ? argv : [];
  return (
    ROLE_ACTIONS.includes(entry.do) ||
    (entry.do === 'command' && typeof word === 'string' && ROLE_COMMANDS.includes(word.toUpperCase()))
  );
};

/**
 * Attributes the node's role to a manual change, or to its configuration at a restart. Returns null if the plan never
 * changed a role.
 */
export const manualRoleReason = ({ strikes, topology }: StalledWorld, view: NodeView): Phrase | null => {
  const last = strikes
    .filter((step) => step.resolved !== null && step.refused !== true && setsRoles(step))
    .sort((left, right) => (left.atMs ?? 0) - (right.atMs ?? 0))
    .at(-1);
  if (last === undefined) return null;
  const spec = topology.processes.find(({ name }) => name === view.name);
  const role =
    view.role === 'replica'
      ? phrase('stall.replicaOf', { primary: view.primary ?? phrase('found.nobody') })
      : phrase('stall.aPrimary');
  const isAsConfigured =
    spec !== undefined && view.role !== null && isConfigured(spec, view) && view.process.starts > 1;
  return phrase(isAsConfigured ? 'stall.asConfigured' : 'stall.asLeft', {
    node: view.name,
    role,
    entry: last.entry.do,
    at: (last.atMs ?? 0) / 1000,
  });
};

const isConfigured = (spec: ProcessSpec, view: NodeView): boolean =>
  (directiveOf(spec, 'replicaof') !== null) === (view.role === 'replica');

/** Returns a reason if a manual DNS change directs clients to this replica, or null if the plan made no such change. */
export const pointedAtReplica = ({ strikes }: StalledWorld, { name }: NodeView): Phrase | null => {
  const last = strikes.findLast(({ entry, resolved }) => entry.do === 'point' && resolved !== null);
  return last === undefined ? null : phrase('stall.pointed', { node: name, at: (last.atMs ?? 0) / 1000 });
};

/** Returns the node and its chain of upstream primaries, stopping at a cycle. */
export const lineage = ({ find }: StalledWorld, view: NodeView): readonly NodeView[] => {
  const chain: NodeView[] = [];
  for (
    let at: NodeView | null = view;
    at !== null && !chain.includes(at);
    at = at.primary === null ? null : find(at.primary)
  )
    chain.push(at);
  return chain;
};
