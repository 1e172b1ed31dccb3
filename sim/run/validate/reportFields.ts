/**
 * The schema of a stored run report (`RunReport`), for a reader that displays the report without repeating its run.
 * The compiler checks that it lists every field of the report's types.
 */
import { type ActionMark, MARK_NAMES, type MarkName, type TestAction } from '../../model/results/testActions.ts';
import type * as Report from '../../model/report.ts';
import type { AppReport } from '../../model/results/appReport.ts';
import { type Field, type ObjectField, either, hasField, orNull } from '../../base/schema/field.ts';
import { ANYTHING, FLAG, FREE_TEXT, NUMBER, choice, count, entries, listOf, shape } from '../../base/schema/stored.ts';
import type { Overlaps, Timers, Verdict } from '../../model/scenario.ts';
import {
  DOWNTIME,
  EXPLANATION,
  HISTORY,
  OUTCOME,
  PHRASE,
  STATEMENT,
  TEXTS,
  WORDING,
  numbers,
  texts,
} from './outcomeFields.ts';
import { ENTRY } from './planFields.ts';

const COUNTS = entries(Infinity, NUMBER);
const MAYBE_NUMBER = orNull(NUMBER);
const MAYBE_TEXT = orNull(FREE_TEXT);
const PHRASES = listOf(PHRASE);
const VERDICT = choice<Verdict>()('holds', 'violated', 'unknown', 'not exercised', 'not observable');
const STATE = choice<Report.NodeReport['state']>()('running', 'paused', 'dead');

const CAUSE_STEP = shape<Report.CauseStep>(
  { ...texts('node', 'what'), ...numbers('event', 'atMs'), rule: MAYBE_TEXT },
  {
    ...texts('fate', 'ruleId', 'by'),
    phrase: PHRASE,
    rulePhrase: PHRASE,
    restartedMs: NUMBER,
    aof: shape<Report.CauseStep['aof']>({ policy: FREE_TEXT, isSynced: FLAG }, {}),
  },
);

const LOST_WRITE = shape<Report.LostWrite>(
  {
    ...texts('client', 'operation', 'cause'),
    ...numbers('invokedMs', 'acknowledgedMs'),
    position: MAYBE_TEXT,
    acknowledgedBy: MAYBE_NUMBER,
    permitted: FLAG,
    chain: listOf(CAUSE_STEP),
  },
  {
    node: FREE_TEXT,
    acknowledgedEvent: count(),
    execution: shape<Report.LostWrite['execution']>({ atMs: NUMBER, event: count(), copies: TEXTS }, {}),
    phrase: PHRASE,
  },
);

const WRITES = shape<Report.LedgerReport['waited']>(numbers('acknowledged', 'lost'), {});

const LEDGER = shape<Report.LedgerReport>(
  {
    ...numbers('acknowledged', 'survived', 'superseded', 'lost', 'permitted', 'bugs', 'unknown'),
    ...numbers('unacknowledged', 'unacknowledgedEffective'),
    waited: WRITES,
    lostWrites: listOf(LOST_WRITE),
  },
  {},
);

const EVIDENCE_EVENT = shape<Report.EvidenceEvent>(
  { ...texts('node', 'text'), atMs: NUMBER, event: count() },
  { phrase: PHRASE },
);

const EVIDENCE_CALL = shape<Report.EvidenceCall>(
  { ...texts('client', 'call'), ...numbers('process', 'invokedMs'), completedMs: MAYBE_NUMBER, result: MAYBE_TEXT },
  {},
);

const INVARIANT = shape<Report.VerdictReport>(
  { ...texts('name', 'detail'), verdict: VERDICT, expected: orNull(VERDICT) },
  {
    phrase: PHRASE,
    excuse: FREE_TEXT,
    excusePhrase: PHRASE,
    comparisons: NUMBER,
    event: count(),
    violation: shape<Report.ViolationReport>({ atMs: NUMBER, nodes: TEXTS, events: listOf(EVIDENCE_EVENT) }, {}),
    evidence: listOf(EVIDENCE_CALL),
    lock: shape<Report.LockConflict>({ key: FREE_TEXT, clients: TEXTS, ...numbers('atMs', 'forMs') }, {}),
    isSometimes: FLAG,
  },
);

const STRIKE = shape<Report.StrikeReport>(
  { entry: ENTRY, atMs: MAYBE_NUMBER, resolved: MAYBE_TEXT, outcome: FREE_TEXT },
  {
    targets: TEXTS,
    sides: listOf(TEXTS),
    ...numbers('endedMs', 'doneMs'),
    phrase: PHRASE,
    refused: FLAG,
    reply: ANYTHING,
  },
);

const NODE = shape<Report.NodeReport>(
  {
    name: FREE_TEXT,
    state: STATE,
    role: orNull(choice<'primary' | 'replica'>()('primary', 'replica')),
    primary: MAYBE_TEXT,
    replicationId: MAYBE_TEXT,
    offset: MAYBE_NUMBER,
    digest: MAYBE_TEXT,
  },
  {},
);

const WATCHED = shape<Report.SentinelReport['watched'][number]>(
  { name: FREE_TEXT, primary: MAYBE_TEXT, ...numbers('currentEpoch', 'configEpoch') },
  {},
);

const SENTINEL = shape<Report.SentinelReport>(
  { name: FREE_TEXT, state: STATE, isTilted: FLAG, watched: listOf(WATCHED) },
  { hasTilted: FLAG },
);

const ATTEMPT = { ...texts('name', 'outcome'), atMs: NUMBER, event: count(), switchedMs: MAYBE_NUMBER, because: TEXTS };

const SENTINEL_FAILOVER = shape<Report.FailoverReport>(
  { ...ATTEMPT, sentinel: FREE_TEXT, epoch: MAYBE_NUMBER, chosen: MAYBE_TEXT },
  { becausePhrases: PHRASES },
);

const CLUSTER_FAILOVER = shape<Report.ClusterFailoverReport>(
  {
    ...ATTEMPT,
    replica: FREE_TEXT,
    epoch: NUMBER,
    isByHand: FLAG,
    votes: orNull(shape<Report.ClusterFailoverReport['votes']>(numbers('given', 'needed', 'primaries'), {})),
    slots: listOf(listOf(count(), 2, 2)),
    silentMs: MAYBE_NUMBER,
    failedMs: MAYBE_NUMBER,
    gapMs: MAYBE_NUMBER,
  },
  { reusesVotes: FLAG, steppedDownMs: MAYBE_NUMBER, becausePhrases: PHRASES },
);

const FAILOVER = either('', [SENTINEL_FAILOVER, CLUSTER_FAILOVER], (value) =>
  hasField(value, 'replica') ? CLUSTER_FAILOVER : SENTINEL_FAILOVER,
);

const SOURCE = { command: MAYBE_TEXT, server: FREE_TEXT };

const APP: Field = shape<AppReport>(
  {
    name: FREE_TEXT,
    ...numbers('commands', 'answered', 'unanswered', 'sentAgain', 'outageMs', 'starts', 'linesLeftOut'),
    errors: COUNTS,
    output: listOf(shape<Report.AppLine>({ atMs: NUMBER, text: FREE_TEXT }, { skipped: NUMBER })),
  },
  {
    isOutside: FLAG,
    isOutageUnmeasured: FLAG,
    isOutageEndless: FLAG,
    ...numbers('beyondDelayMs', 'executedTwice', 'silentFromMs'),
    progress: listOf(shape<Report.AppProgress>({ work: FREE_TEXT, successes: NUMBER, downtime: DOWNTIME }, {})),
    otherWork: STATEMENT,
    suggestedProgress: TEXTS,
    crashes: listOf(shape<Report.AppCrash>({ ...numbers('atMs', 'status', 'count'), error: MAYBE_TEXT }, {})),
    outageSource: shape<AppReport['outageSource']>(SOURCE, {}),
    outageSources: listOf(shape<Report.OutageSource>({ ...SOURCE, fromMs: NUMBER }, { error: FREE_TEXT })),
    writes: WRITES,
    calls: shape<Report.AppCallsReport>({ ...numbers('asked', 'neverSettled', 'longestMs'), errors: COUNTS }, {}),
    jobs: shape<Report.AppJobsReport>(
      numbers('added', 'run', 'runTwice', 'lost'),
      numbers('neverRun', 'retried', 'unacknowledged'),
    ),
    unmeasuredQueues: TEXTS,
    streams: shape<Report.AppStreamsReport>(
      numbers('added', 'neverProcessed', 'lost', 'processed', 'processedTwice', 'pending'),
      {},
    ),
    messages: shape<Report.AppMessagesReport>(numbers('published', 'received', 'missed', 'disconnected'), {
      isMissedUnmeasured: FLAG,
    }),
    locks: shape<Report.AppLocksReport>(numbers('acquired', 'conflicts', 'conflictMs'), {
      atLeast: shape<Report.AppLocksReport['atLeast']>(numbers('conflicts', 'conflictMs'), {}),
    }),
  },
);

const ACTION = shape<Report.OperatorAction>(
  { atMs: NUMBER, ...texts('kind', 'text'), pod: MAYBE_TEXT, phrase: PHRASE },
  {},
);

const INTERRUPTION = shape<Report.EndpointInterruption>(
  { fromMs: NUMBER, toMs: MAYBE_NUMBER, former: FREE_TEXT, primary: MAYBE_TEXT },
  {},
);

const TEST_ACTION = shape<TestAction>(
  {
    kind: choice<TestAction['kind']>()('command', 'request', 'sql', 'fault', 'failure', 'log'),
    ...numbers('index', 'at', 'until'),
    machine: MAYBE_TEXT,
    server: MAYBE_TEXT,
    others: TEXTS,
    text: WORDING,
    result: orNull(WORDING),
    marks: listOf(
      shape<ActionMark>(
        { name: choice<MarkName>()(...MARK_NAMES), text: FREE_TEXT, phrase: PHRASE },
        { gap: shape<ActionMark['gap']>({ machine: FREE_TEXT, ...numbers('from', 'to') }, {}) },
      ),
    ),
    isShown: FLAG,
  },
  {
    repeats: shape<TestAction['repeats']>(
      { count: NUMBER, text: WORDING, result: orNull(WORDING) },
      { isInterleaved: FLAG },
    ),
    ...texts('place', 'code'),
  },
);

export const BOUND: ObjectField = shape<Report.BoundReport>(
  { ...texts('name', 'what'), value: NUMBER, min: MAYBE_NUMBER, max: MAYBE_NUMBER },
  {},
);

export const REPORT: ObjectField = shape<Report.RunReport>(
  {
    ...texts('scenario', 'traceHash', 'replay'),
    ...numbers('seed', 'virtualMs', 'wallMs', 'events', 'unavailableMs'),
    ok: FLAG,
    eventsByKind: COUNTS,
    plan: listOf(ENTRY),
    strikes: listOf(STRIKE),
    fired: COUNTS,
    marks: COUNTS,
    ledger: LEDGER,
    staleness: shape<Report.StalenessReport>(numbers('reads', 'stale', 'maxMs', 'medianMs'), {}),
    syncs: shape<Report.SyncsReport>(numbers('full', 'partialOk', 'partialRefused'), {}),
    zones: listOf(
      shape<Report.ZoneOutage>({ zone: FREE_TEXT, ...numbers('writeMs', 'readMs') }, { discardedMs: NUMBER }),
    ),
    nodes: listOf(NODE),
    verdicts: listOf(INVARIANT),
    failures: TEXTS,
    warnings: TEXTS,
  },
  {
    outcome: OUTCOME,
    explanation: EXPLANATION,
    // The web UI does not read the experiments of `--why`, but runs its own.
    causes: ANYTHING,
    timers: choice<Timers>()('spread', 'aligned'),
    overlaps: choice<Overlaps>()('independent', 'linked'),
    drawnByVersion: NUMBER,
    changedData: TEXTS,
    clients: listOf(shape<Report.ClientReport>({ name: FREE_TEXT, outageMs: NUMBER, errors: COUNTS }, {})),
    nodeHistories: listOf(HISTORY),
    addresses: entries(Infinity, FREE_TEXT),
    failovers: listOf(FAILOVER),
    sentinels: listOf(SENTINEL),
    operator: shape<Report.OperatorReport>(
      { ...texts('name', 'resource', 'software'), actions: listOf(ACTION), omitted: NUMBER },
      {},
    ),
    managed: shape<Report.ManagedReport>(
      { endpoint: FREE_TEXT, delayMs: NUMBER, interruptions: listOf(INTERRUPTION) },
      {},
    ),
    apps: listOf(APP),
    actions: listOf(TEST_ACTION),
    defects: listOf(
      shape<Report.ExcusedDefect>(
        { issue: MAYBE_TEXT, url: MAYBE_TEXT, nodes: TEXTS, detail: FREE_TEXT, phrase: PHRASE },
        {},
      ),
    ),
    bounds: listOf(BOUND),
    requirement: shape<Report.RunReport['requirement']>(
      { ok: FLAG, line: FREE_TEXT, phrase: PHRASE, reasons: listOf(STATEMENT) },
      {},
    ),
    failurePhrases: listOf(WORDING),
  },
);
