/** Collects the events and network messages behind a violated invariant, a lost write or a failed test. */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { operationText } from '../../../sim/world/client/operationText.ts';
import type { LostWrite, VerdictReport, ViolationReport } from '../../../sim/model/report.ts';
import type { TestAction } from '../../../sim/model/results/testActions.ts';
import { type Wording, phrase } from '../../../sim/base/text/phrase.ts';
import { CHECKS } from '../../../sim/verify/checkRows.ts';
import { failedVerdicts } from '../../../sim/verify/evidence/failedVerdicts.ts';
import { lossEvidence } from '../../../sim/verify/evidence/lossEvidence.ts';
import type { PlayedRun } from '../play.ts';
import type { Recording } from '../recording.ts';
import { type Arrow, arrowAt } from '../window/slice.ts';
import { isMissed } from './flights.ts';
import { brokenLimit, evidenceOfUnmet } from './unmet.ts';
import { shortId } from '../../../sim/verify/evidence/observations.ts';

export interface EvidenceItem {
  /** The simulated time, in microseconds. */
  readonly at: number;
  readonly node: string;
  readonly what: Wording;
  /** The message that the node was handling. */
  readonly arrow: Arrow | null;
  /** The action of a test that the item stands for. */
  readonly action?: TestAction;
}

export interface Evidence {
  readonly kind: 'violation' | 'loss' | 'test' | 'saved' | 'unmet';
  /** The evidence's key in a URL: the invariant's name, `test`, or `loss-` followed by the write's index. */
  readonly key: string;
  /** Whether the problem that this evidence shows makes the run fail. */
  readonly isFailure: boolean;
  /** The English description of what the invariant guarantees. */
  readonly rule?: string | undefined;
  /** For a lost write, the description of the client receiving its acknowledgement. */
  readonly lead?: Wording | undefined;
  readonly finding: Wording;
  /** For a requirement or bound that is not met: its figures, and the sentences that explain them. */
  readonly title?: Wording;
  readonly reasons?: readonly Wording[];
  /** The time of the finding, or null if it is unknown, as for some custom invariants. */
  readonly at: number | null;
  readonly nodes: readonly string[];
  /** The items of evidence, sorted by time. */
  readonly items: readonly EvidenceItem[];
  /** The action of a test that the user has selected. */
  readonly selected?: TestAction;
}

const microsOf = (ms: number): number => Math.round(ms * MICROS_PER_MS);

/**
 * Returns the message that a node was handling at time `at`. A busy or paused process reads all of a connection's
 * pending messages together, and `row` is only the first of them. Returns null if the node read several messages
 * together, since it is then unclear which one mattered.
 */
const handledMessage = (recording: Recording, row: number, node: string, at: number): Arrow | null => {
  if (arrowAt(recording, row)?.to !== node) return null;
  const { rows, messages, messageCount } = recording;
  const first = rows.message[row] as number;
  const read: number[] = [];
  for (let message = first; message < messageCount; message++) {
    const arrival = messages.row[message] as number;
    if (message > first && (rows.at[arrival] as number) >= at) break;
    const isOwn = messages.connection[message] === messages.connection[first] && rows.node[arrival] === rows.node[row];
    if (isOwn && messages.bytes[message] !== 0 && !isMissed({ miss: recording.miss(message) })) read.push(arrival);
  }
  return read.length === 1 ? arrowAt(recording, read[0] as number) : null;
};

const itemsOf = (recording: Recording, { events }: ViolationReport): readonly EvidenceItem[] =>
  events.map(({ atMs, node, event, text, phrase: what = text }) => {
    const at = microsOf(atMs);
    return { at, node, what, arrow: handledMessage(recording, event - 1, node, at) };
  });

/** Replaces the addresses and eight-character ID prefixes in a finding with process names. */
const withNames = ({ names }: Recording, finding: Wording): Wording => {
  const known = new Map([...names].map(([key, name]) => [key.includes(':') ? key : shortId(key), name]));
  return JSON.parse(JSON.stringify(finding), (_, value: string) => known.get(value) ?? value) as Wording;
};

const arrange = (
  given: readonly EvidenceItem[],
  others: readonly string[],
): Pick<Evidence, 'at' | 'nodes' | 'items'> => {
  const items = given.toSorted((left, right) => left.at - right.at);
  const nodes = items.flatMap(({ node, arrow }) => (arrow === null ? [node] : [arrow.from, arrow.to]));
  return { at: items.at(-1)?.at ?? null, nodes: [...new Set([...nodes, ...others])], items };
};

/**
 * Returns the evidence for a violation that has only the ID of a trace record, and no list of events. A custom
 * invariant may report a violation that way.
 */
const bareItems = (recording: Recording, { event = 0, detail }: VerdictReport): readonly EvidenceItem[] => {
  const row = event - 1;
  if (row < 0 || row >= recording.count) return [];
  return [
    {
      at: recording.rows.at[row] as number,
      node: recording.nodeName(row),
      what: detail,
      arrow: arrowAt(recording, row),
    },
  ];
};

const ofVerdict = (recording: Recording, verdict: VerdictReport, isFailure: boolean): Evidence => {
  const { name, detail, phrase: finding = detail, violation } = verdict;
  const items = violation === undefined ? bareItems(recording, verdict) : itemsOf(recording, violation);
  const rule = CHECKS.find((check) => check.name === name)?.says;
  return {
    kind: 'violation',
    key: name,
    isFailure,
    rule,
    finding: withNames(recording, finding),
    ...arrange(items, violation?.nodes ?? []),
  };
};

/**
 * For each replica that received a lost write, returns the first message that carried the write to it. A replica that
 * received the write in a snapshot has no such message.
 */
const copiesOf = (
  recording: Recording,
  { node, operation, execution }: LostWrite,
  endAt: number,
): readonly EvidenceItem[] => {
  if (execution === undefined) return [];
  const [executedAt, command] = [microsOf(execution.atMs), operationText(operation).toLowerCase()];
  const [awaited, holders] = [new Set(execution.copies), new Set([node])];
  const items: EvidenceItem[] = [];
  for (let row = recording.firstAt(executedAt), end = recording.firstAt(endAt); row < end && awaited.size > 0; row++) {
    const arrow = awaited.has(recording.nodeName(row)) ? arrowAt(recording, row) : null;
    if (arrow === null || isMissed(arrow) || arrow.sentAt < executedAt || !holders.has(arrow.from)) continue;
    if (!arrow.text.toLowerCase().split('; ').includes(command)) continue;
    awaited.delete(arrow.to);
    holders.add(arrow.to);
    items.push({ at: arrow.at, node: arrow.to, what: phrase('seen.copied', { node: arrow.to }), arrow });
  }
  return items;
};

/** Returns the evidence for a lost write, or null if the ledger has none with this index. */
export const evidenceOfLoss = ({ recording, report }: PlayedRun, index: number): Evidence | null => {
  const write = report.ledger.lostWrites[index];
  if (write === undefined) return null;
  const path = lossEvidence(write);
  const items = [...itemsOf(recording, path), ...copiesOf(recording, write, microsOf(path.atMs))];
  const lead = items.find(({ node }) => node === write.client)?.what;
  const finding = write.phrase ?? write.cause;
  return { kind: 'loss', key: `loss-${index}`, isFailure: false, lead, finding, ...arrange(items, path.nodes) };
};

/** The most targets of one fault that get a lane. */
const FAULT_LANES_MAX = 3;
/** The most trace records that are searched for the message of an action. */
const SEARCHED_MAX = 20_000;
/** The time that a machine takes to put a command on the network. */
const SENDING_MICROS = 50;

/** Returns the first message that a machine sent to its server when an action began, if it ever arrived. */
const requestOf = (recording: Recording, { at, machine, server }: TestAction): Arrow | null => {
  if (server === null) return null;
  const first = recording.firstAt(at);
  for (let row = first; row < Math.min(recording.count, first + SEARCHED_MAX); row++) {
    const arrow = recording.nodeName(row) === server ? arrowAt(recording, row) : null;
    if (arrow?.from === machine && arrow.sentAt >= at && arrow.text !== '')
      return arrow.sentAt <= at + SENDING_MICROS ? { ...arrow, sentAt: at } : null;
  }
  return null;
};

/** Returns the item of an action, on the lane of its machine, or for a fault on that of its first target. */
export const itemOfAction = (action: TestAction, arrow: Arrow | null = null): EvidenceItem => ({
  at: action.at,
  node: action.machine ?? action.others[0] ?? '',
  what: action.text,
  arrow,
  action,
});

/** Returns the lanes that an action concerns. */
export const lanesOfAction = ({ machine, server, others }: TestAction): readonly string[] =>
  [machine, server, ...others].filter((name) => name !== null);

const ofTest = ({ recording, report, test }: PlayedRun, finding: string): Evidence => {
  const shown = (report.actions ?? []).filter(({ isShown }) => isShown);
  const items = shown.map((action) => itemOfAction(action, requestOf(recording, action)));
  const lanes = shown.flatMap((action) =>
    lanesOfAction(action.kind === 'fault' ? { ...action, others: action.others.slice(0, FAULT_LANES_MAX) } : action),
  );
  const probes = new Set(
    report.outcome?.availability.groups.flatMap(({ kind, members }) => (kind === 'zone' ? members : [])),
  );
  const { nodes } = arrange(items, lanes);
  return {
    kind: 'test',
    key: 'test',
    isFailure: true,
    finding,
    at: test?.failure?.to ?? null,
    items,
    nodes: nodes.filter((name) => name !== '' && !probes.has(name)),
  };
};

/**
 * Returns the failure that the user's test or custom invariant found when the run was saved, or null if there is none.
 * A browser does not run that code, so the failure is taken from the saved file.
 */
export const recordedFailure = ({ test, own, failure, report }: PlayedRun): string | null => {
  if (test?.failure !== undefined) return test.failure.text;
  const hasOwnCode = own?.property !== undefined || (own?.checks ?? []).length > 0;
  if (failure === undefined || !hasOwnCode || report.verdicts.some(({ name }) => name === failure.check)) return null;
  return `${failure.check}: ${failure.cause}`;
};

/**
 * Returns a run's evidence: first a failed test or a broken bound, then the failure for which it was saved, then other failures, then expected violations.
 */
export const evidenceOfRun = (played: PlayedRun, isFork: boolean): readonly Evidence[] => {
  const { report, test } = played;
  const found = ofFailures(played, isFork);
  if (report.ok || isFork || test?.failure !== undefined) return found;
  if (brokenLimit(report) !== null) return [evidenceOfUnmet(report), ...found];
  return found.some(({ isFailure }) => isFailure) ? found : [evidenceOfUnmet(report), ...found];
};

const ofFailures = (played: PlayedRun, isFork: boolean): readonly Evidence[] => {
  const { recording, report, test, failure } = played;
  // A fork is a rerun that the user changed, so the scenario's expectations about the end state do not apply to it.
  const failed = failedVerdicts(report).filter(({ event }) => !isFork || event !== undefined);
  const verdicts = new Set([
    ...failed.filter(({ name }) => name === failure?.check),
    ...failed,
    ...report.verdicts.filter(({ verdict, event }) => verdict === 'violated' && event !== undefined),
  ]);
  const violations = [...verdicts].map((verdict) => ofVerdict(recording, verdict, failed.includes(verdict)));
  if (test?.failure !== undefined) return [ofTest(played, test.failure.text), ...violations];
  const finding = recordedFailure(played);
  if (finding === null) return violations;
  return [{ kind: 'saved', key: 'test', isFailure: true, finding, ...arrange([], []) }, ...violations];
};
