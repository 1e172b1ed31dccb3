/** The schema of a scenario's expectations: verdicts of invariants, and bounds on the run's metrics. */
import { CHECKS } from '../../verify/checkRows.ts';
import { name, text, whole } from '../../base/schema/parameters.ts';
import { METRICS } from '../../analysis/outcome/metrics.ts';
import type { MetricName } from '../../model/results/metricName.ts';
import type {
  Bounds,
  ClientExpectation,
  Expectations,
  ExpectedVerdict,
  LogExpectation,
  Tolerance,
} from '../../model/scenario.ts';
import { PATTERN } from './planFields.ts';
import {
  type FieldDescriptions,
  type ObjectField,
  either,
  list,
  map,
  needed,
  object,
  or,
} from '../../base/schema/field.ts';

const VERDICTS_MAX = 64;
const CLIENTS_MAX = 64;
const ERRORS_MAX = 64;
const LOGS_MAX = 64;
const PRIMARIES_MAX = 512;
const ORDER_MAX = 64;
/** The largest tolerance, whether in milliseconds, percent or percentage points. */
const TOLERANCE_MAX = 1_000_000;

const VERDICTS: readonly ExpectedVerdict[] = ['holds', 'violated', 'unknown', 'not exercised', 'not observable', 'any'];

const BOUNDS: ObjectField = object<Bounds>(
  'Bounds',
  'inclusive bounds for a metric; omit one to leave that side unbounded',
  {
    min: whole('', 'the lowest allowed value, inclusive (default: no lower bound)', { max: Number.MAX_SAFE_INTEGER }),
    max: whole('', 'the highest allowed value, inclusive (default: no upper bound)', { max: Number.MAX_SAFE_INTEGER }),
  },
);

const bounds = (what: string): ObjectField => ({ ...BOUNDS, says: what });

const TOLERANCE: ObjectField = object<Tolerance>(
  'Tolerance',
  "how far a metric's median in the simulation may differ from its median on real Redis in the `compare` command; a difference counts only if it exceeds both the relative and the absolute tolerance",
  {
    percent: whole(
      '%',
      "the relative tolerance for the difference between a metric's medians, in percent (default: 20)",
      { max: TOLERANCE_MAX },
    ),
    ms: whole('ms', 'the absolute tolerance for a metric that is a duration, such as downtime (default: 500)', {
      max: TOLERANCE_MAX,
    }),
    points: whole(
      'points',
      'the absolute tolerance for a metric that is a percentage, such as lost writes, in percentage points (default: 1)',
      { max: TOLERANCE_MAX },
    ),
    slowMs: whole(
      'ms',
      'the write outage above which a run counts as slow. The `compare` command then compares the percentages of slow runs, and leaves those runs out of the medians of durations',
      { max: TOLERANCE_MAX },
    ),
  },
);

const ERRORS = {
  READONLY: 'the server is a replica',
  NOREPLICAS: 'the primary has too few replicas',
  LOADING: 'the server is loading its data',
  MISCONF: 'the server cannot save',
  CLUSTERDOWN: 'the cluster is down',
  timeout: 'the request timed out',
  disconnected: 'there was no connection, or it was lost',
} as const;

const CLIENT: ObjectField = object<ClientExpectation>('ClientExpectation', "limits on a client's downtime and errors", {
  outageMs: bounds('bounds on the total time for which the client got no successful reply, in ms'),
  errors: map(
    "bounds on the number of the client's failed operations, keyed by error",
    ERRORS_MAX,
    bounds('bounds on the number of operations that fail with this error'),
    ERRORS,
  ),
});

const LOG: ObjectField = object<LogExpectation>(
  'LogExpectation',
  'an expectation about how many log lines contain a given text',
  {
    text: needed({ ...text('the text to search for in the log lines'), min: 1 }),
    node: name('the name of the process whose log is searched (default: all processes)'),
    times: bounds('bounds on the number of log lines that contain the text (default: at least one)'),
  },
);

const NAME = name("a process's name");
const NAMES = list('the names of all primaries', PRIMARIES_MAX, NAME, 1);

const FIGURE_FIELDS = Object.fromEntries(
  METRICS.map((figure) => [figure.name, bounds(figure.description ?? figure.what)]),
) as FieldDescriptions<Pick<Expectations, MetricName>>;

export const EXPECTS: ObjectField = or(
  { verdicts: {} },
  object<Expectations>(
    'Expectations',
    'the expected results; safety invariants must hold even if they are not listed',
    {
      verdicts: or(
        {},
        map(
          "the expected verdict of each invariant, keyed by the invariant's name; `any` accepts every verdict",
          VERDICTS_MAX,
          text('the expected verdict', VERDICTS),
          Object.fromEntries(CHECKS.map((check) => [check.name, check.says])),
        ),
      ),
      primary: either(
        'the name of the process that must accept writes at the end of the run; in a cluster, the names of all such processes',
        [NAME, NAMES],
        (value) => (Array.isArray(value) ? NAMES : NAME),
      ),
      follows: map(
        "the name of the primary that each replica must replicate from at the end of the run, keyed by the replica's name",
        PRIMARIES_MAX,
        NAME,
      ),
      clients: map("limits on each client's downtime and errors, keyed by the client's name", CLIENTS_MAX, CLIENT),
      logs: list('the lines that the processes must or must not log', LOGS_MAX, LOG),
      ...FIGURE_FIELDS,
      tolerance: TOLERANCE,
      order: list(
        'events that must occur in this order; other events may occur in between, and the same events may also occur earlier',
        ORDER_MAX,
        PATTERN,
        1,
      ),
    },
  ),
);
