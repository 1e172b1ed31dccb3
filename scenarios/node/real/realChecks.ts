/**
 * The invariants that can be verified on real processes. They use only the clients' operations, the data read back
 * after the run, the nodes' final replies and the logs. Each invariant declares which of these it needs. Any other
 * invariant that a scenario names is reported as `not observable`, never as holding.
 */
import { SENTINEL_EVENT } from '../../../engine/index.ts';
import type { History } from '../../../sim/world/client/history.ts';
import type { FinalReadResult } from '../../../sim/verify/ledger/finalRead.ts';
import { consistencyChecks } from '../../../sim/verify/consistency/consistencyChecks.ts';
import { FreshReads } from '../../../sim/verify/consistency/staleReads.ts';
import type { CheckResult } from '../../../sim/verify/check.ts';
import type { LedgerReport } from '../../../sim/model/report.ts';
import type { Expectations } from '../../../sim/model/scenario.ts';
import { type LoggedLine, eventArguments, eventOf } from './eventLog.ts';
import type { ReportedNodeState } from './observer.ts';

/** A source of information that an invariant needs. */
export type ObservationSource = 'history' | 'final read' | 'answers of the nodes' | 'logs' | 'notes';

/** A node at the end of the run. */
export interface EndNode {
  readonly name: string;
  readonly isAlive: boolean;
  /** The node's endpoints as `host:port`, for its address, its name and each alias. */
  readonly places: readonly string[];
  readonly answer: ReportedNodeState | null;
  /**
   * The keys whose values on this node differ from those read back from the primary after the run. Null if the node
   * could not be queried.
   */
  readonly differingKeys: readonly string[] | null;
}

export interface EndOfRun {
  readonly history: History;
  readonly read: FinalReadResult;
  readonly ledger: LedgerReport;
  readonly nodes: readonly EndNode[];
  /** The primary's endpoint as reported by each running sentinel. `place` is null if it reports none. */
  readonly beliefs: readonly { readonly sentinel: string; readonly place: string | null }[];
  /** The slot map of each running node. */
  readonly slotMaps: readonly { readonly node: string; readonly map: readonly string[] | null }[];
  readonly lines: readonly LoggedLine[];
  /** The zones whose availability probes still fail at the end of the run. */
  readonly failingZones: readonly string[];
  readonly isCluster: boolean;
  readonly hasSentinels: boolean;
}

export interface RealCheck {
  readonly name: string;
  readonly isSafety: boolean;
  readonly needs: readonly ObservationSource[];
  /** Verifies the invariant. Returns null if it does not apply to this run. */
  judge(end: EndOfRun): CheckResult | null;
}

const holds = (detail: string): CheckResult => ({ verdict: 'holds', detail });
const violated = (detail: string): CheckResult => ({ verdict: 'violated', detail });
const notExercised = (detail: string): CheckResult => ({ verdict: 'not exercised', detail });
const notObservable = (detail: string): CheckResult => ({ verdict: 'not observable', detail });

/** Returns the nodes from which the data was read back at the end of the run: those that accept writes. */
export const servingNodes = ({ nodes, read }: EndOfRun): readonly EndNode[] => {
  const places = new Set<string>([...(read.server === null ? [] : [read.server]), ...read.servers.values()]);
  return nodes.filter((node) => node.places.some((place) => places.has(place)));
};

/** Returns why a node has not converged with its primary, or null if it has. */
const disagreement = (
  node: EndNode,
  { nodes: all, isCluster }: EndOfRun,
  serving: readonly EndNode[],
): string | null => {
  const { name, answer, differingKeys } = node;
  if (!node.isAlive) return null;
  if (answer === null) return `${name} does not respond`;
  if (differingKeys !== null && differingKeys.length > 0)
    return `${name} has different data (${differingKeys[0] ?? ''})`;
  if (serving.includes(node)) return null;
  // A primary of a cluster may own none of the keys that were read back.
  if (answer.role !== 'replica') return isCluster || all.length === 1 ? null : `${name} is a separate primary`;
  if (!answer.isConnected) return `${name} is not connected to a primary`;
  const above = all.find(({ places }) => answer.primary !== null && places.includes(answer.primary));
  if (above?.answer === undefined || above.answer === null)
    return `${name} replicates from ${answer.primary ?? 'no primary'}, which does not respond`;
  if (above.answer.replicationId !== answer.replicationId) return `${name} has a different replication history`;
  return above.answer.offset === answer.offset
    ? null
    : `${name} is at offset ${answer.offset}, expected ${above.answer.offset}`;
};

/** Returns the reasons why the nodes have not converged yet, one line per node. */
export const disagreements = (end: EndOfRun): readonly string[] => {
  const serving = servingNodes(end);
  return end.nodes.flatMap((node) => disagreement(node, end, serving) ?? []);
};

const convergence: RealCheck['judge'] = (end) => {
  if (!end.read.isPrimary) return violated('no primary is available');
  const problems = disagreements(end);
  if (problems.length > 0) return violated(problems.join('; '));
  const living = end.nodes.filter(({ isAlive }) => isAlive);
  return living.length < 2 ? notExercised('fewer than two nodes are running') : holds(`${living.length} nodes agree`);
};

const serviceRestored: RealCheck['judge'] = (end) => {
  const { read, failingZones, history } = end;
  if (!read.done || !read.isPrimary) return violated('clients cannot find a primary that accepts writes');
  const unserved = history.operations.find(({ key }) => !read.values.has(key));
  if (unserved !== undefined) return violated(`no node serves ${unserved.key}`);
  if (failingZones.length > 0) return violated(`writes still fail from ${failingZones.join(', ')}`);
  return holds(
    `${servingNodes(end)
      .map(({ name }) => name)
      .join(', ')} accepts writes`,
  );
};

const oneWritablePrimary: RealCheck['judge'] = ({ nodes, beliefs, hasSentinels }) => {
  if (!hasSentinels) return null;
  if (beliefs.length === 0) return notExercised('no running sentinel monitors a primary');
  const primaries = nodes.filter(({ isAlive, answer }) => isAlive && answer?.role === 'primary');
  const [primary] = primaries;
  if (primary === undefined) return violated('there is no primary');
  if (primaries.length > 1)
    return violated(`there are multiple primaries: ${primaries.map(({ name }) => name).join(', ')}`);
  const other = beliefs.find(({ place }) => place !== null && !primary.places.includes(place));
  return other === undefined
    ? holds(`${primary.name} is the primary at the end of the run`)
    : violated(`${primary.name} is the primary, but ${other.sentinel} reports ${other.place ?? ''}`);
};

const sentinelsAgree: RealCheck['judge'] = ({ beliefs, nodes, hasSentinels }) => {
  if (!hasSentinels) return null;
  const known = beliefs.filter(({ place }) => place !== null);
  if (known.length < 2) return notExercised('fewer than two sentinels respond');
  const names = new Set(
    known.map(({ place }) => nodes.find(({ places }) => places.includes(place ?? ''))?.name ?? place),
  );
  return names.size === 1
    ? holds(`${known.length} sentinels agree on ${[...names][0] ?? ''}`)
    : violated(known.map(({ sentinel, place }) => `${sentinel} reports ${place ?? 'no primary'}`).join('; '));
};

const slotMapsAgree: RealCheck['judge'] = ({ slotMaps, isCluster }) => {
  if (!isCluster) return null;
  const known = slotMaps.flatMap(({ node, map }) => (map === null ? [] : [{ node, map: map.join(', ') }]));
  const [first] = known;
  if (first === undefined || known.length < 2) return notExercised('fewer than two nodes respond');
  const other = known.find(({ map }) => map !== first.map);
  return other === undefined
    ? holds(`${known.length} nodes have the same slot map`)
    : violated(`${other.node} and ${first.node} have different slot maps`);
};

/** Verifies that each sentinel votes for one leader per epoch, from its `+vote-for-leader ID EPOCH` log lines. */
const oneVotePerEpoch: RealCheck['judge'] = ({ lines, hasSentinels }) => {
  if (!hasSentinels) return null;
  const votes = new Map<string, string>();
  for (const { node, message } of lines) {
    if (eventOf(message) !== SENTINEL_EVENT.voteForLeader) continue;
    const [leader = '', epoch = ''] = eventArguments(message);
    const key = `${node} ${epoch}`;
    const before = votes.get(key);
    if (before !== undefined && before !== leader) return violated(`${node} voted twice in epoch ${epoch}`);
    votes.set(key, leader);
  }
  return votes.size === 0 ? notExercised('no votes') : holds(`${votes.size} votes`);
};

/** Verifies that each epoch has at most one leader. A leader's epoch is taken from its last `+new-epoch` log line. */
const oneLeaderPerEpoch: RealCheck['judge'] = ({ lines, hasSentinels }) => {
  if (!hasSentinels) return null;
  const epochs = new Map<string, string>();
  const leaders = new Map<string, string>();
  for (const { node, message } of lines) {
    const event = eventOf(message);
    if (event === SENTINEL_EVENT.newEpoch) epochs.set(node, eventArguments(message)[0] ?? '');
    if (event !== SENTINEL_EVENT.electedLeader) continue;
    const key = `${epochs.get(node) ?? ''} ${eventArguments(message)[1] ?? ''}`;
    const other = leaders.get(key);
    if (other !== undefined && other !== node) return violated(`${node} and ${other} were elected in the same epoch`);
    leaders.set(key, node);
  }
  return leaders.size === 0 ? notExercised('no leaders') : holds(`${leaders.size} elected`);
};

const ledgerNoBugs: RealCheck['judge'] = ({ ledger }) => {
  if (ledger.acknowledged === 0) return notExercised('no writes were acknowledged');
  return ledger.lost === 0
    ? holds('no writes were lost')
    : notObservable(`${ledger.lost} lost; the cause is not observable`);
};

/** The invariants of a real run, in the order in which reports list them. */
const REAL_CHECKS: readonly RealCheck[] = [
  { name: 'convergence', isSafety: false, needs: ['final read', 'answers of the nodes'], judge: convergence },
  {
    name: 'fresh-reads',
    isSafety: false,
    needs: ['history'],
    judge: ({ history }) => new FreshReads(history).finish(),
  },
  { name: 'one-vote-per-epoch', isSafety: true, needs: ['logs'], judge: oneVotePerEpoch },
  { name: 'one-leader-per-epoch', isSafety: true, needs: ['logs'], judge: oneLeaderPerEpoch },
  { name: 'sentinels-agree', isSafety: false, needs: ['answers of the nodes'], judge: sentinelsAgree },
  { name: 'one-writable-primary', isSafety: false, needs: ['answers of the nodes'], judge: oneWritablePrimary },
  { name: 'slot-maps-agree', isSafety: false, needs: ['answers of the nodes'], judge: slotMapsAgree },
  { name: 'ledger-no-bugs', isSafety: true, needs: ['history', 'final read'], judge: ledgerNoBugs },
  { name: 'service-restored', isSafety: false, needs: ['history', 'final read'], judge: serviceRestored },
];

export interface JudgedCheck extends CheckResult {
  readonly name: string;
  readonly isSafety: boolean;
}

/**
 * Returns the sources of information, such as `logs`, that each invariant needs. An invariant that cannot be verified
 * on real servers is listed as needing `notes`, the internal events that servers report only in the simulation.
 */
export const needsOf = (judged: readonly JudgedCheck[]): Readonly<Record<string, readonly ObservationSource[]>> =>
  Object.fromEntries(
    judged.map(({ name, verdict }) => {
      const known = REAL_CHECKS.find((check) => check.name === name)?.needs;
      return [name, known ?? (verdict === 'not observable' ? ['notes'] : ['history'])];
    }),
  );

/** Verifies all observable invariants. Other invariants that the scenario names are reported as `not observable`. */
export const judgeReal = (end: EndOfRun, expected: Expectations['verdicts']): readonly JudgedCheck[] => {
  const judged = REAL_CHECKS.flatMap(({ name, isSafety, judge }): JudgedCheck[] => {
    const result = judge(end);
    return result === null ? [] : [{ name, isSafety, ...result }];
  });
  const names = Object.keys(expected);
  for (const check of consistencyChecks(end.history, names))
    judged.push({ name: check.name, isSafety: check.isSafety, ...check.finish() });
  const unseen = names
    .filter((name) => judged.every((check) => check.name !== name))
    .map((name): JudgedCheck => ({
      name,
      isSafety: true,
      ...notObservable('requires access to the internal state of the processes'),
    }));
  return [...judged, ...unseen];
};
