/** Collects the events and network messages behind a violated invariant, a lost write or a failed test. */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { SavedTest, TestStep } from '../../../scenarios/authoring/savedRun.ts';
import { operationText } from '../../../sim/client/operationText.ts';
import type { LostWrite, VerdictReport, ViolationReport } from '../../../sim/report.ts';
import { type Wording, phrase } from '../../../sim/text/phrase.ts';
import { CHECKS } from '../../../sim/verify/checkRows.ts';
import { failedVerdicts } from '../../../sim/verify/evidence/failedVerdicts.ts';
import { lossEvidence } from '../../../sim/verify/evidence/lossEvidence.ts';
import type { PlayedRun } from '../play.ts';
import type { Recording } from '../recording.ts';
import { type Arrow, arrowAt } from '../window/slice.ts';
import { shortId } from '../../../sim/verify/evidence/observations.ts';

export interface EvidenceItem {
  /** The simulated time, in microseconds. */
  readonly at: number;
  readonly node: string;
  readonly what: Wording;
  /** The message that the node was handling. */
  readonly arrow: Arrow | null;
  /** The test step, if the item belongs on the lane of the test's steps. */
  readonly step?: TestStep;
}

export interface Evidence {
  readonly kind: 'violation' | 'loss' | 'test' | 'saved';
  /** The evidence's key in a URL: the invariant's name, `test`, or `loss-` followed by the write's index. */
  readonly key: string;
  /** Whether the problem that this evidence shows makes the run fail. */
  readonly isFailure: boolean;
  /** The English description of what the invariant guarantees. */
  readonly rule?: string | undefined;
  /** For a lost write, the description of the client receiving its acknowledgement. */
  readonly lead?: Wording | undefined;
  readonly finding: Wording;
  /** The time of the finding, or null if it is unknown, as for some custom invariants. */
  readonly at: number | null;
  readonly nodes: readonly string[];
  /** The items of evidence, sorted by time. */
  readonly items: readonly EvidenceItem[];
}

/** How many of a failed test's last steps, and how many of its last network messages, are shown as evidence. */
const TEST_STEPS_MAX = 5;
const TEST_MESSAGES_MAX = 2;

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
    if (isOwn && messages.bytes[message] !== 0) read.push(arrival);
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
    if (arrow === null || arrow.isDropped || arrow.sentAt < executedAt || !holders.has(arrow.from)) continue;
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

const ofTest = ({ recording, scenario }: PlayedRun, { steps }: SavedTest, failure: TestStep): Evidence => {
  const servers = scenario.topology.processes.filter(({ kind }) => kind === 'redis').map(({ name }) => name);
  const machines = scenario.workload.outside?.map(({ name }) => name) ?? [];
  const messages: EvidenceItem[] = [];
  for (let row = recording.firstAt(failure.to + 1) - 1; row >= 0 && messages.length < TEST_MESSAGES_MAX; row--) {
    const arrow = recording.word(row) === '' ? null : arrowAt(recording, row);
    if (arrow === null || arrow.isDropped) continue;
    const { at, from, to, text } = arrow;
    if ([servers, machines].every((side) => side.includes(from) || side.includes(to)))
      messages.unshift({ at, node: to, what: { code: 'evidence.receives', values: { from, to, text } }, arrow });
  }
  const itemOf = (step: TestStep): EvidenceItem => ({
    at: step.from,
    node: step.machine,
    what: step.text,
    arrow: null,
    step,
  });
  // For steps in a loop, list only the last iteration.
  const distinct = [...new Map(steps.map((step) => [step.place ?? step.text, step])).values()];
  const last = distinct.sort((left, right) => left.from - right.from).slice(-TEST_STEPS_MAX);
  const items = [
    ...messages,
    ...last.map(itemOf),
    { ...itemOf(failure), what: { code: 'evidence.fails', values: {} } },
  ];
  return { kind: 'test', key: 'test', isFailure: true, finding: failure.text, ...arrange(items, servers) };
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
 * Returns a run's evidence: first the failure for which it was saved, then other failures, then expected violations.
 */
export const evidenceOfRun = (played: PlayedRun, isFork: boolean): readonly Evidence[] => {
  const { recording, report, test, failure } = played;
  // A fork is a rerun that the user changed, so the scenario's expectations about the end state do not apply to it.
  const failed = failedVerdicts(report).filter(({ event }) => !isFork || event !== undefined);
  const verdicts = new Set([
    ...failed.filter(({ name }) => name === failure?.check),
    ...failed,
    ...report.verdicts.filter(({ verdict, event }) => verdict === 'violated' && event !== undefined),
  ]);
  const violations = [...verdicts].map((verdict) => ofVerdict(recording, verdict, failed.includes(verdict)));
  if (test?.failure !== undefined) return [ofTest(played, test, test.failure), ...violations];
  const finding = recordedFailure(played);
  if (finding === null) return violations;
  return [{ kind: 'saved', key: 'test', isFailure: true, finding, ...arrange([], []) }, ...violations];
};
