/** The schema of a scenario's expectations: verdicts of invariants, and bounds on the run's metrics. */
import { CHECKS } from '../verify/checkRows.ts';
import { name, text, whole } from '../schema/parameters.ts';
import { METRICS } from '../outcome/metrics.ts';
import type { MetricName } from '../results/metricName.ts';
import type {
  Bounds,
  ClientExpectation,
  Expectations,
  ExpectedVerdict,
  LogExpectation,
  Tolerance,
} from '../scenario.ts';
import { PATTERN } from './planFields.ts';
import { type FieldDescriptions, type ObjectField, either, list, map, needed, object, or } from '../schema/field.ts';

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
    min: whole('', 'at least', { max: Number.MAX_SAFE_INTEGER }),
    max: whole('', 'at most', { max: Number.MAX_SAFE_INTEGER }),
  },
);

const bounds = (what: string): ObjectField => ({ ...BOUNDS, says: what });

const TOLERANCE: ObjectField = object<Tolerance>(
  'Tolerance',
  'the allowed difference between the medians of the simulation and real Redis in the `compare` command',
  {
    percent: whole('%', 'relative tolerance for a metric', { max: TOLERANCE_MAX }),
    ms: whole('ms', 'absolute tolerance for a duration', { max: TOLERANCE_MAX }),
    points: whole('points', 'tolerance for a percentage, in percentage points', { max: TOLERANCE_MAX }),
    slowMs: whole(
      'ms',
      'the write outage above which a run is slow; the share of slow runs is compared, and the durations of the others',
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
  outageMs: bounds('total time without a reply, in ms'),
  errors: map('how many operations may fail with each error', ERRORS_MAX, bounds('number of operations'), ERRORS),
});

const LOG: ObjectField = object<LogExpectation>('LogExpectation', 'log lines that contain a given text', {
  text: needed({ ...text('the text that the line must contain'), min: 1 }),
  node: name('the process that logs it (default: any)'),
  times: bounds('the number of matching lines (default: at least one)'),
});

const NAME = name('a process');
const NAMES = list('all of the primaries', PRIMARIES_MAX, NAME, 1);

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
          'the expected verdict of each invariant; `any` accepts every verdict',
          VERDICTS_MAX,
          text('the expected verdict', VERDICTS),
          Object.fromEntries(CHECKS.map((check) => [check.name, check.says])),
        ),
      ),
      primary: either('the node that accepts writes at the end; several in a cluster', [NAME, NAMES], (value) =>
        Array.isArray(value) ? NAMES : NAME,
      ),
      follows: map('the primary that each process replicates from at the end', PRIMARIES_MAX, NAME),
      clients: map("limits on each client's downtime and errors", CLIENTS_MAX, CLIENT),
      logs: list('lines that must or must not be logged', LOGS_MAX, LOG),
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
