/**
 * Lists the actions of a test up to its end: commands, HTTP requests, SQL, faults, log lines and the failure. The terminal
 * and the web UI both show this list.
 *
 * Invariant: the list does not depend on `SavedTest.sources`, so those can be looked up for its actions alone.
 */
import { utf8 } from '../../../engine/core/bytes.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { SentCommand } from '../../applications/appTraffic.ts';
import { type LogEntry, hasNoReply } from '../../applications/outside/actionLog.ts';
import { KeyFinder, patternLike } from '../../world/client/commands/commandPattern.ts';
import type { StrikeReport } from '../../model/report.ts';
import { statement } from '../../model/results/outcome.ts';
import type { TestAction } from '../../model/results/testActions.ts';
import { stepPhrases } from '../story/stepWords.ts';
import { type Wording, phrase } from '../../base/text/phrase.ts';
import { entryText } from './entryText.ts';
import { type DraftAction, folded, withShown } from './foldActions.ts';
import { withLog } from './logActions.ts';
import { Marks, type TestRun, endIn, timeFor } from './marks.ts';
import { startOf } from '../../base/text/bytesText.ts';

const FAILURE_LENGTH_MAX = 200;
const LONG_WAIT_MICROS = 50_000;

const microsOf = (ms: number): number => Math.floor(ms * MICROS_PER_MS + 0.5);

const resultOf = (run: TestRun, entry: LogEntry, server: string | null): Wording | null => {
  if (hasNoReply(entry)) return null;
  const end = endIn(run, entry);
  if (end === null) return phrase('action.waits', { server: server ?? phrase('action.server') });
  return end.how === 'answered' ? end.reply : phrase(end.how === 'closed' ? 'action.closed' : 'action.noReply');
};

const ofEntries = (run: TestRun, marks: Marks): readonly DraftAction[] => {
  const keys = new KeyFinder();
  const hasDatabases = run.log.entries.some((entry) => 'command' in entry && entry.database !== '0');
  const textOf = (entry: LogEntry): Wording =>
    hasDatabases && 'command' in entry && entry.command.name !== 'select'
      ? phrase('action.inDatabase', { text: entryText(entry), database: entry.database })
      : entryText(entry);
  // A library passes IDs and times to its scripts in binary form, so only the keys of a script are compared.
  const commandShape = ({ name, argv, hash, transaction }: SentCommand): string =>
    [
      hash ?? name,
      ...(hash === null ? argv.slice(1) : keys.keysOf(argv)).map((word) => patternLike('', word)),
      ...(transaction === 'queued' ? [] : transaction.map(commandShape)),
    ].join(' ');
  const shapeOf = (entry: LogEntry): string =>
    'command' in entry ? `${entry.database} ${commandShape(entry.command)}` : patternLike('', entry.label);
  return run.log.entries
    .filter(({ at }) => at <= run.endAt)
    .map((entry) => {
      const { index, at, machine } = entry;
      const [end, findings] = [endIn(run, entry), marks.of(entry)];
      const server = 'command' in entry ? entry.command.connection.server : (run.machineAt(entry.address) ?? machine);
      const [result, isLost] = [resultOf(run, entry, server), marks.isLostUnnoticed(entry)];
      const how = result === null ? 'silent' : (end?.how ?? 'waits');
      return {
        action: {
          ...({ kind: 'command' in entry ? 'command' : 'request', index, at, machine, server } as const),
          until: result === null ? at : (end?.at ?? run.endAt),
          others: [...new Set(findings.flatMap(({ others }) => others))],
          text: textOf(entry),
          result: isLost ? phrase('action.lost', { reply: result ?? '' }) : result,
          marks: findings.map(({ others: _others, earlier: _earlier, ...mark }) => mark),
          isShown: false,
        },
        shape: shapeOf(entry),
        ending: end?.isError === true ? end.reply.split(' ', 2).join() : isLost ? 'lost' : how,
        isError: end?.isError === true,
        earlier: findings.flatMap(({ earlier }) => earlier?.index ?? []),
      };
    });
};

const ofUnsent = ({ test: { rejected = [] }, endAt }: TestRun, { firstFaultAt }: Marks): readonly DraftAction[] =>
  rejected
    .filter(({ command, at }) => command === undefined && at <= endAt)
    .map(({ at, machine, error, text = '', place }) => ({
      action: {
        ...({ kind: 'command', index: -1, at, until: at, machine, server: null, others: [], isShown: false } as const),
        text,
        result: phrase('action.rejected', { error }),
        marks: at < firstFaultAt ? [] : [{ name: 'rejected', ...statement(phrase('mark.unsent')) }],
        ...(place !== undefined && { place }),
      },
      shape: `${text
        .split(' ')
        .map((word) => patternLike('', utf8(word)))
        .join(' ')} ${place}`,
      ending: error,
      isError: true,
      earlier: [],
    }));

const ofSql = ({ test: { sql = [] }, endAt }: TestRun): readonly DraftAction[] =>
  sql.map(({ at, machine, server, text, until = endAt, result, waitedFor }) => {
    const waited = { result: result ?? '', machine: waitedFor ?? '' };
    const ending = result ?? phrase('action.waits', { server });
    return {
      action: {
        ...({ kind: 'sql', index: -1, at, until, machine, server, others: [], isShown: false } as const),
        marks:
          waitedFor !== undefined && until - at >= LONG_WAIT_MICROS
            ? [{ name: 'waited', ...statement(phrase('mark.waited')) }]
            : [],
        text: text ?? phrase('action.sqlEnd'),
        result: waitedFor === undefined ? ending : phrase(result ? 'action.sqlWaited' : 'action.sqlWaits', waited),
      },
      shape: text?.replace(/\d+/g, '0') ?? '',
      ending: `${result} ${waitedFor}`,
      isError: result?.startsWith('ERROR') === true || (result === undefined && waitedFor !== undefined),
      earlier: [],
    };
  });

const draftOf = (action: TestAction): DraftAction => ({ action, shape: null, ending: '', isError: false, earlier: [] });

const ofStrike = (
  { report, test, endAt, topology }: TestRun,
  strike: StrikeReport,
  index: number,
): readonly DraftAction[] => {
  const { atMs, endedMs, entry, resolved, targets = [], outcome } = strike;
  if (atMs === null || resolved === null || microsOf(atMs) > endAt || test.chores?.includes(index)) return [];
  const step = report.explanation?.steps.find(({ planIndexes }) => planIndexes.includes(index));
  const [at, endedAt] = [microsOf(atMs), endedMs === undefined ? Infinity : microsOf(endedMs)];
  const armedAt = 'atMicros' in entry.when ? entry.when.atMicros : at;
  const { place, code } = test.steps.find(({ from, text }) => from + 1 === armedAt && text.startsWith(entry.do)) ?? {};
  const isOwnStart = entry.do === 'start' && !topology.processes.some(({ name }) => targets.includes(name));
  const isRestart = isOwnStart && targets.length === 1;
  const title = step === undefined ? `${entry.do} ${resolved}: ${outcome}` : stepPhrases(step).title;
  const hasLasted = endedAt > at && endedAt <= endAt;
  const isLasting = endedAt > endAt && (endedAt < Infinity || entry.forMs !== undefined);
  const draft = draftOf({
    ...({ kind: 'fault', index, at, machine: null, server: null, isShown: false } as const),
    until: hasLasted ? endedAt : isLasting ? endAt : at,
    others: step?.about ?? targets,
    text: isRestart ? phrase('action.started', { machine: targets.join() }) : title,
    result: hasLasted
      ? phrase('action.lasted', { time: timeFor(endedAt - at) })
      : isLasting
        ? phrase('action.lasts')
        : null,
    marks: test.kept?.includes(index) === true ? [{ name: 'kept', ...statement(phrase('mark.kept')) }] : [],
    ...(place !== undefined && { place }),
    ...(code !== undefined && { code }),
  });
  return [{ ...draft, isRestart }];
};

const ofFailure = ({ test: { failure, isUncaught } }: TestRun): readonly DraftAction[] => {
  if (failure === undefined) return [];
  const { to: at, machine, text, place, code } = failure;
  return [
    draftOf({
      ...({ kind: 'failure', index: 0, at, until: at, machine, server: null, isShown: false } as const),
      result: isUncaught === true ? phrase('action.uncaught') : null,
      others: [],
      text: startOf(text.split('\n\n', 1).join().replace(/\s+/g, ' ').trim(), FAILURE_LENGTH_MAX),
      marks: [],
      ...(place !== undefined && { place }),
      ...(code !== undefined && { code }),
    }),
  ];
};

/** Adds the source lines of `test.sources` to the commands and requests of a list. */
const withSources = (actions: readonly TestAction[], { sources = [] }: TestRun['test']): readonly TestAction[] => {
  const byCommand = new Map(sources.map(({ command, ...source }) => [command, source]));
  return actions.map((action) =>
    action.kind === 'command' || action.kind === 'request' ? { ...action, ...byCommand.get(action.index) } : action,
  );
};

export const testActionsOf = (run: TestRun): readonly TestAction[] => {
  const faults = run.report.strikes.flatMap((strike, index) => ofStrike(run, strike, index));
  // The sort is stable, so a command comes before the fault that begins at it.
  const marks = new Marks(run);
  const drafts = [...ofEntries(run, marks), ...ofSql(run), ...faults, ...ofUnsent(run, marks)].sort(
    (left, right) => left.action.at - right.action.at,
  );
  const actions = withSources(withShown(folded([...drafts, ...ofFailure(run)])), run.test);
  return withLog(actions, run.test.log ?? [], run.endAt);
};
