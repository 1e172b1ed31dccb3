/** The description of what a scenario expects: verdicts of checks, and bounds for figures of the run. */
import { CHECKS } from '../check/checkRows.ts';
import { name, text, whole } from '../schema/parameters.ts';
import { FIGURES, type FigureName } from '../outcome/figures.ts';
import type {
  Bounds,
  ClientExpectation,
  Expectations,
  ExpectedVerdict,
  LogExpectation,
  Tolerance,
} from '../scenario.ts';
import { PATTERN } from './planFields.ts';
import { type Described, type ObjectField, either, list, map, needed, object, or } from '../schema/field.ts';

const VERDICTS_MAX = 64;
const CLIENTS_MAX = 64;
const ERRORS_MAX = 64;
const LOGS_MAX = 64;
const PRIMARIES_MAX = 512;
const ORDER_MAX = 64;
/** Of a tolerance in milliseconds, percent or points. */
const TOLERANCE_MAX = 1_000_000;

const VERDICTS: readonly ExpectedVerdict[] = ['holds', 'violated', 'unknown', 'not exercised', 'not observable', 'any'];

const BOUNDS: ObjectField = object<Bounds>(
  'Bounds',
  'limits of a figure, both included; without one there is none on that side',
  {
    min: whole('', 'at least', { max: Number.MAX_SAFE_INTEGER }),
    max: whole('', 'at most', { max: Number.MAX_SAFE_INTEGER }),
  },
);

const bounds = (what: string): ObjectField => ({ ...BOUNDS, says: what });

const TOLERANCE: ObjectField = object<Tolerance>(
  'Tolerance',
  'how far the medians of two worlds may be apart in `npx faultline compare`',
  {
    percent: whole('%', 'of the figure', { max: TOLERANCE_MAX }),
    ms: whole('ms', 'of a time', { max: TOLERANCE_MAX }),
    points: whole('points', 'of a share', { max: TOLERANCE_MAX }),
  },
);

const ERRORS = {
  READONLY: 'the server is a replica',
  NOREPLICAS: 'the primary has too few replicas',
  LOADING: 'the server loads its data',
  MISCONF: 'the server cannot save',
  CLUSTERDOWN: 'the cluster does not serve',
  timeout: 'no answer came in time',
  disconnected: 'there was no connection, or it broke',
} as const;

const CLIENT: ObjectField = object<ClientExpectation>('ClientExpectation', 'what a client may go through', {
  outageMs: bounds('ms without an answer, all in all'),
  errors: map('by error: how many of its operations may end with it', ERRORS_MAX, bounds('its operations'), ERRORS),
});

const LOG: ObjectField = object<LogExpectation>('LogExpectation', 'lines of logs with a text in them', {
  text: needed({ ...text('what stands in the line'), min: 1 }),
  node: name('the process that logs it; without it any'),
  times: bounds('how many lines; without it at least one'),
});

const NAME = name('a process');
const NAMES = list('all of them', PRIMARIES_MAX, NAME, 1);

const FIGURE_FIELDS = Object.fromEntries(FIGURES.map((figure) => [figure.name, bounds(figure.what)])) as Described<
  Pick<Expectations, FigureName>
>;

export const EXPECTS: ObjectField = or(
  { verdicts: {} },
  object<Expectations>('Expectations', 'what must come out; safety checks must hold whether they are named or not', {
    verdicts: or(
      {},
      map(
        'by check: its verdict; `any`: it is not judged',
        VERDICTS_MAX,
        text('the verdict', VERDICTS),
        Object.fromEntries(CHECKS.map((check) => [check.name, check.says])),
      ),
    ),
    primary: either('who takes writes at the end; in a cluster several', [NAME, NAMES], (value) =>
      Array.isArray(value) ? NAMES : NAME,
    ),
    follows: map('by process: whose replica it is at the end', PRIMARIES_MAX, NAME),
    clients: map('by client: what it may go through', CLIENTS_MAX, CLIENT),
    logs: list('what must be logged, or must not', LOGS_MAX, LOG),
    ...FIGURE_FIELDS,
    tolerance: TOLERANCE,
    order: list(
      'events that must come in this order, each behind the one before it; others may come between, and the same ones earlier',
      ORDER_MAX,
      PATTERN,
      1,
    ),
  }),
);
