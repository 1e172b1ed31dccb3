/**
 * Failure detection, from PFAIL to FAIL: a majority of the primaries must report a node within a time window.
 * Source: clusterNodeAddFailureReport, markNodeAsFailingIfNeeded, clearNodeFailureIfNeeded in cluster.c of Redis 7.0.
 */
import { mark } from '../core/marks.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { broadcastFail } from './messenger.ts';

/** How long a failure report stays valid, in node timeouts. */
const REPORT_TIMEOUTS = 2;
/** The number of node timeouts after which FAIL may be cleared for a primary that still owns its slots. */
const UNDO_TIMEOUTS = 2;

/** Whether failure reports sent by `node` count towards FAIL. */
export const mayReport = (state: ClusterState, node: ClusterNode): boolean =>
  state.behaviour.countsOnlyVoters ? node.isVoter : node.isPrimary;

/** Records or refreshes a failure report. Returns true if the report is new. */
export const addReport = (state: ClusterState, node: ClusterNode, reporter: ClusterNode): boolean => {
  const isNew = !node.failReports.has(reporter);
  node.failReports.set(reporter, { atMs: state.nowMs, cause: state.services.host.cause() });
  return isNew;
};

export const reportCount = (state: ClusterState, node: ClusterNode): number => {
  if (!node.hasFailReports) return 0;
  const oldest = state.nowMs - state.nodeTimeoutMs * REPORT_TIMEOUTS;
  for (const [reporter, { atMs }] of node.failReports) if (atMs < oldest) node.failReports.delete(reporter);
  return node.failReports.size;
};

/** Marks a PFAIL node as FAIL and broadcasts this, if a majority has reported it. */
export const markFailing = (state: ClusterState, node: ClusterNode): void => {
  if (!node.isPfail || node.isFail) return;
  const reports = reportCount(state, node) + (mayReport(state, state.myself) ? 1 : 0);
  if (reports < state.neededQuorum) return;
  const { host } = state.services;
  host.log('notice', `Marking node ${node.name} as failing (quorum reached).`);
  setFail(state, node);
  host.note({
    kind: 'cluster',
    event: 'fail',
    node: node.name,
    detail: `${reports} of ${state.size}`,
    epoch: state.currentEpoch,
    reporters: [...node.failReports.keys()].map(({ name }) => name),
    because: [node.suspectCause, ...[...node.failReports.values()].map(({ cause }) => cause)],
  });
  broadcastFail(state, node);
};

/** Called when this node marks `node` PFAIL. In some versions, checks whether that completes a majority. */
export const countOwnReport = (state: ClusterState, node: ClusterNode): void => {
  const { failsAlone, failsOnOwnReport } = state.behaviour;
  if (mayReport(state, state.myself) && (failsOnOwnReport || (failsAlone && state.size === 1)))
    markFailing(state, node);
};

/** Called when a node with another ID replies at the address of `node`. Marks `node` FAIL, in versions that do so. */
export const failReplaced = (state: ClusterState, node: ClusterNode): void => {
  if (!state.behaviour.failsReplacedNode || node.isFail) return;
  setFail(state, node);
  state.services.host.note({
    kind: 'cluster',
    event: 'fail',
    node: node.name,
    detail: '',
    epoch: state.currentEpoch,
    isReplaced: true,
    because: [node.failCause],
  });
  broadcastFail(state, node);
};

export const setFail = (state: ClusterState, node: ClusterNode): void => {
  node.isFail = true;
  node.isPfail = false;
  node.failMs = state.nowMs;
  node.failCause = state.services.host.cause();
  if (state.behaviour.electsBestAtOnce && node === state.myself.primary) state.mustHandleFailover = true;
  state.mustUpdate = true;
  state.mustSave = true;
};

/** Clears the FAIL flag, if allowed. Called when the node replies to a ping again. */
export const clearFail = (state: ClusterState, node: ClusterNode): void => {
  const isReplica = !node.isPrimary;
  const mayClear =
    isReplica || node.slots.count === 0 || state.nowMs - node.failMs > state.nodeTimeoutMs * UNDO_TIMEOUTS;
  if (!mayClear) return;
  const what = isReplica
    ? 'replica'
    : node.slots.count === 0
      ? 'master without slots'
      : 'is reachable again and nobody is serving its slots after some time';
  state.services.host.log(
    'notice',
    isReplica || node.slots.count === 0
      ? `Clear FAIL state for node ${node.name}: ${what} is reachable again.`
      : `Clear FAIL state for node ${node.name}: ${what}.`,
  );
  node.isFail = false;
  if (!isReplica && node.slots.count > 0) mark(state.services.host, 'clusterFailUndone');
  state.services.host.note({
    kind: 'cluster',
    event: 'recovered',
    node: node.name,
    detail: '',
    epoch: state.currentEpoch,
    because: [state.services.host.cause()],
  });
  state.mustUpdate = true;
  state.mustSave = true;
};
