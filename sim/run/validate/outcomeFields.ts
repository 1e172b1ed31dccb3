/** The schemas of the outcome, the explanation and the messages in a stored run report. See `reportFields.ts`. */
import { said } from '../../../engine/core/said.ts';
import type * as Explanation from '../../model/results/explanation.ts';
import { PHASE_NAMES } from '../../model/results/explanation.ts';
import type * as Outcome from '../../model/results/outcome.ts';
import { type Field, type ObjectField, type ValidationContext, either, orNull } from '../../base/schema/field.ts';
import { text } from '../../base/schema/parameters.ts';
import { FLAG, FREE_TEXT, NUMBER, choice, count, entries, like, listOf, shape } from '../../base/schema/stored.ts';
import type { Phrase } from '../../base/text/phrase.ts';
import { SPEED_NAMES } from '../../model/topology/size.ts';
import { OMISSION_NAMES } from '../../model/topology/topology.ts';

/** How deeply messages may be nested. A joined list has one level for each of its items. */
const DEPTH_MAX = 300;

const allAs =
  (field: Field) =>
  <Name extends string>(...names: readonly Name[]): Record<Name, Field> =>
    Object.fromEntries(names.map((name) => [name, field])) as Record<Name, Field>;

type FieldsNamed = <Name extends string>(...names: readonly Name[]) => Record<Name, Field>;

export const numbers: FieldsNamed = allAs(NUMBER);
export const texts: FieldsNamed = allAs(FREE_TEXT);
export const TEXTS: Field = listOf(FREE_TEXT);

const INDEXES = listOf(count());
const MAYBE_NUMBER = orNull(NUMBER);

/** Describes a value in a message: text, a number, or an object of the form `inner`. */
const valueOr = (inner: Field): Field =>
  either('', [FREE_TEXT, NUMBER, inner], (value) =>
    typeof value === 'number' ? NUMBER : typeof value === 'object' ? inner : FREE_TEXT,
  );

const phraseOf = (value: Field): Field => shape<Phrase>({ code: FREE_TEXT, values: entries(Infinity, value) }, {});

export const PHRASE: Field = Array.from({ length: DEPTH_MAX }).reduce<Field>(
  (inner) => phraseOf(valueOr(inner)),
  phraseOf(FREE_TEXT),
);

export const WORDING: Field = either('', [FREE_TEXT, PHRASE], (value) =>
  typeof value === 'string' ? FREE_TEXT : PHRASE,
);

const SAYS = { text: FREE_TEXT, phrase: PHRASE };

export const STATEMENT: Field = shape<Outcome.Statement>(SAYS, {});

/** Describes an object whose field `by` decides which other fields it has. */
const variants = <Name extends string>(by: string, forms: Readonly<Record<Name, Field>>): Field => {
  const unknown = like({}, { [by]: text('', Object.keys(forms)) });
  return either('', [unknown], (value) => {
    const name = (value as Readonly<Record<string, unknown>> | null)?.[by];
    return typeof name === 'string' && Object.hasOwn(forms, name) ? forms[name as Name] : unknown;
  });
};

const measurement = (value: Field): Field => {
  const [measured, unmeasured] = [like({}, { value }), like({}, { measured: FLAG, reason: STATEMENT })];
  return either('', [measured], (one) =>
    (one as { measured?: unknown } | null)?.measured === true ? measured : unmeasured,
  );
};

export const DOWNTIME: Field = measurement(
  variants<Outcome.Downtime['recovery']>('recovery', {
    uninterrupted: like({}, numbers('totalMs')),
    recovered: like({}, numbers('totalMs')),
    afterRepair: like({}, numbers('sinceMs', 'untilMs', 'otherMs')),
    never: like({}, numbers('sinceMs', 'otherMs')),
  }),
);

const REDUNDANCY = variants<Outcome.Redundancy['state']>('state', {
  none: like({}),
  kept: like({}),
  restored: like({}, { ...numbers('atMs', 'afterMs'), isAfterRepair: FLAG }),
  degraded: like({}, { ...numbers('replicas', 'inSync'), missing: TEXTS }),
});

const LOSS = shape<Outcome.DataLoss>(
  {
    extent: choice<Outcome.LossExtent>()(
      'none',
      'recent',
      'isolated',
      'snapshot',
      'evicted',
      'scattered',
      'shard',
      'dataset',
    ),
    ...numbers('writes', 'losses', 'spanMs'),
    rpoMs: MAYBE_NUMBER,
    node: orNull(FREE_TEXT),
    clients: TEXTS,
  },
  { allowedMs: NUMBER, isUnsaved: FLAG, atSize: like({}, numbers('bytes'), numbers('keys', 'writes')) },
);

const SPANS = listOf(shape<Outcome.Span>({ fromMs: NUMBER, toMs: MAYBE_NUMBER }, {}));

const GROUP = shape<Outcome.ClientGroup>(
  {
    kind: choice<Outcome.ClientGroup['kind']>()('zone', 'client', 'application'),
    name: FREE_TEXT,
    members: TEXTS,
    isCutOff: FLAG,
    downtime: DOWNTIME,
    outages: SPANS,
    discarded: SPANS,
  },
  { beyondDelay: DOWNTIME },
);

const SCOPE = shape<Outcome.Scope>(
  {
    versions: TEXTS,
    chart: orNull(FREE_TEXT),
    ...numbers('machines', 'zones', 'operationsPerSecond'),
    omissions: listOf(like({}, { name: text('', OMISSION_NAMES), text: FREE_TEXT }, { phrase: PHRASE })),
  },
  {
    hasBinaries: FLAG,
    ...texts('chartVersion', 'chartAssumed', 'operator'),
    ...numbers('failoverDelayMs', 'containers'),
    isOutsideOnly: FLAG,
    unmodelled: TEXTS,
    size: shape<Outcome.Scope['size']>(
      { ...numbers('data', 'writeRate', 'keys'), speeds: like({}, numbers(...SPEED_NAMES)) },
      {},
    ),
  },
);

const SIZE = shape<Outcome.SizeOutcome>(
  {
    ...numbers('fullSyncs', 'stopsDuringSync', 'durationMs'),
    longestSyncMs: MAYBE_NUMBER,
    longestLoadMs: MAYBE_NUMBER,
    interruptions: listOf(shape<Outcome.Interruption>({ ...texts('node', 'cause', 'during'), atMs: NUMBER }, {})),
    loops: listOf(shape<Outcome.SyncLoop>({ ...texts('node', 'cause'), attempts: NUMBER }, {})),
    unfinished: TEXTS,
  },
  { unfilled: STATEMENT },
);

const SERVER_GROUP = shape<Outcome.GroupOutcome>(
  { name: FREE_TEXT, nodes: TEXTS, acknowledged: NUMBER, data: measurement(LOSS), downtime: DOWNTIME },
  {},
);

const linesOn = (topic: Field): Field =>
  listOf(
    shape<Outcome.SummaryLine<string>>(
      { ...SAYS, topic, tone: choice<Outcome.SummaryLine<string>['tone']>()('good', 'neutral', 'warning', 'bad') },
      {},
    ),
  );

export const OUTCOME: Field = shape<Outcome.RunOutcome>(
  {
    data: measurement(LOSS),
    availability: shape<Outcome.Availability>({ downtime: DOWNTIME, groups: listOf(GROUP), endMs: NUMBER }, {}),
    redundancy: measurement(REDUNDANCY),
    scope: SCOPE,
    restarted: TEXTS,
    summary: linesOn(
      choice<Outcome.RunTopic>()(
        'faults',
        'data',
        'downtime',
        'group',
        'applications',
        'cause',
        'redundancy',
        'size',
        'scope',
      ),
    ),
  },
  {
    serverGroups: listOf(SERVER_GROUP),
    size: SIZE,
    race: shape<Outcome.Race>({ ...texts('node', 'about'), atMs: NUMBER }, {}),
  },
);

const NODE_STATE = choice<Outcome.NodeState>()('primary', 'replica', 'stale', 'paused', 'down');

export const HISTORY: Field = shape<Outcome.NodeHistory>(
  { name: FREE_TEXT, states: listOf(like({}, { fromMs: NUMBER, state: NODE_STATE })) },
  {},
);

const SINGLE_VALUE = valueOr(PHRASE);
const STEP_VALUE = either('', [SINGLE_VALUE, TEXTS], (value) => (Array.isArray(value) ? TEXTS : SINGLE_VALUE));

const STEP = shape<Explanation.ExplanationStep>(
  {
    ...numbers('atMs', 'weight'),
    ...texts('code', 'text', 'part'),
    event: count(),
    values: entries(Infinity, STEP_VALUE),
    // Facts are for programs that verify an explanation, and are never displayed.
    facts: listOf(like({ is: '' })),
    tone: choice<Explanation.StepTone>()('plain', 'outage', 'loss', 'good'),
    about: TEXTS,
    planIndexes: INDEXES,
    causes: INDEXES,
  },
  {},
);

const CAUSE = { cause: orNull(STATEMENT) };

const ACCOUNTS = shape<Explanation.Accounts>(
  {},
  {
    loss: shape<Explanation.LossAccount>(
      { ...CAUSE, shares: listOf(like({}, { writes: NUMBER, cause: STATEMENT })) },
      {},
    ),
    downtime: shape<Explanation.DowntimeAccount>(
      {
        ...CAUSE,
        phases: listOf(shape<Explanation.Phase>({ name: text('', PHASE_NAMES), ms: NUMBER }, texts('detail'))),
      },
      { blockers: listOf(shape<Explanation.Blocker>({ ...SAYS, ...numbers('fromMs', 'toMs') }, {})) },
    ),
    redundancy: like({}, CAUSE),
  },
);

const ACCOUNT = shape<Explanation.RunAccount>(
  {
    headline: linesOn(choice<Explanation.HarmName>()('loss', 'downtime', 'violation', 'redundancy')),
    faults: shape<Explanation.RunAccount['faults']>(allAs(INDEXES)('loss', 'downtime', 'violation', 'redundancy'), {}),
    setup: STATEMENT,
    events: listOf(
      shape<Explanation.AccountEvent>({ ...SAYS, ...numbers('atMs', 'rank'), step: count() }, texts('mark')),
    ),
    reasons: listOf(STATEMENT),
  },
  {},
);

/** Checks that the indexes in an explanation refer to its steps. */
const checkIndexes = (explanation: Explanation.RunExplanation, { reject }: ValidationContext): unknown => {
  const { steps, why, account } = explanation;
  const check = (index: number, place: string): void => {
    if (index >= steps.length) reject(place, said`refers to step ${index}, which the explanation does not have`);
  };
  for (const [at, index] of why.entries()) check(index, `why[${at}]`);
  for (const [at, { step }] of (account?.events ?? []).entries()) check(step, `account.events[${at}].step`);
  for (const [own, { causes }] of steps.entries())
    for (const [at, index] of causes.entries()) check(index, `steps[${own}].causes[${at}]`);
  return explanation;
};

export const EXPLANATION: ObjectField = {
  ...shape<Explanation.RunExplanation>({ steps: listOf(STEP), why: INDEXES }, { accounts: ACCOUNTS, account: ACCOUNT }),
  finish: checkIndexes,
};
