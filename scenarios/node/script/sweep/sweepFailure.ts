/** Builds the error of a test that passes without a fault, but fails with some faults of `sim.everyFault`. */
import { groupBy } from '../../../../sim/base/groupBy.ts';
import { actionLines } from '../../io/actionText.ts';
import { entryText, messageShape, narrowestAt, narrowestError } from '../../live/sweep/acceptance.ts';
import type { PlannedFault } from '../../live/sweep/sweepPlan.ts';
import { commandText, counted, faultSentence, lengthText, listText, sweptText } from '../../live/sweep/sweepText.ts';
import { sourceLineOf } from '../commandOrigins.ts';
import { outlivingLines } from '../diagnose.ts';
import { withText } from '../errorText.ts';
import { type FailureSetup, type Saved, paragraphsText, trySaving, viewCommand } from '../failure.ts';
import { type TestFailure, withFailures } from '../failures/failureData.ts';
import { shortened } from '../failures/failureText.ts';
import type { ScriptResult } from '../runScript.ts';
import { BODY_MACHINE } from '../tasks.ts';
import { runVariables } from '../testRunner/runName.ts';
import type { FailureKind } from './failureKind.ts';
import type { Sweeps } from './runSweep.ts';

const LABEL_WIDTH = 11;
/** The number of failures that the error describes. */
const SHOWN_MAX = 5;
const ADVICE_LINES: readonly string[] = [
  'To keep a known failure, paste its entry into sim.everyFault(fn, { accept: [ … ] }), and give the reason.',
  'In a regression test, arm the fault, and run your function with Promise.allSettled. Before the assertions,',
  "sleep for the fault's forMs, if it has one, and await sim.wait('healthy').",
];

const callText = ({ pattern, fault, machine, needsMachine, nth, forMs }: PlannedFault): string => {
  const options = [
    ...(needsMachine ? [`machine: '${machine}'`] : []),
    ...(nth > 1 ? [`nth: ${nth}`] : []),
    ...(forMs === undefined ? [] : [`forMs: ${forMs}`]),
  ];
  return `await sim.atCommand('${pattern}', '${fault}'${options.length === 0 ? '' : `, { ${options.join(', ')} }`});`;
};

const HASH_LENGTH = 6;

/** Names a script by its hash if the sweep has another one with the same first key. */
const scriptText = ({ command: { label, sent } }: PlannedFault, all: readonly PlannedFault[]): string =>
  sent?.hash && all.some(({ command }) => command.label === label && command.sent?.hash !== sent.hash)
    ? ` (script ${sent.hash.slice(0, HASH_LENGTH)})`
    : '';

const headingOf = ({ faults, line }: FailureKind, all: readonly PlannedFault[]): string => {
  const [first] = faults as [PlannedFault];
  const others = new Set(faults.map(({ command }) => command)).size - 1;
  return [
    `${first.fault} at ${commandText(first)}${scriptText(first, all)}`,
    first.machine === BODY_MACHINE ? '' : ` of '${first.machine}'`,
    line === undefined ? '' : `, ${line}`,
    others === 0 ? '' : `, and at ${others} more like it`,
  ].join('');
};

const row = (label: string, text: string): string => `${`${label}:`.padEnd(LABEL_WIDTH)} ${text}`;

const RECORDED_SENTENCE =
  'the test runner has already recorded this failure, as it does for expect.soft and snapshots.';

const acceptLines = (kind: FailureKind, all: readonly PlannedFault[]): readonly string[] => {
  const { faults, message, acceptance, isRecorded } = kind;
  const [{ fault }] = faults as [PlannedFault];
  if (isRecorded)
    return [
      `${acceptance === 'refused' ? 'Its entry of accept is refused' : 'It cannot be accepted'}: ${RECORDED_SENTENCE}`,
      'To accept it, use an assertion that throws.',
    ];
  const entry = entryText({ fault, at: narrowestAt(faults, all), error: narrowestError(message), reason: 'TODO' });
  return [
    ...(acceptance === 'otherError' ? ['An entry of accept has this fault, but another error.'] : []),
    row('To accept', `${entry},`),
  ];
};

const kindLines = (
  setup: FailureSetup,
  kind: FailureKind,
  all: readonly PlannedFault[],
  seed: number,
): readonly string[] => {
  const { faults, number, sequel, message, error, saved } = kind;
  const [first] = faults as [PlannedFault];
  const lengths = faults.flatMap(({ command, forMs }) => (command === first.command && forMs ? lengthText(forMs) : []));
  const place = sourceLineOf(error);
  return [
    ...(sequel === null ? ['The fault never began.'] : [faultSentence(first, listText(lengths, 'or')), ...sequel]),
    row('Failure', `${shortened(message)}${place === undefined ? '' : ` (${place})`}`),
    row('Repeat', `run the test with ${runVariables({ seed, fault: number })}`),
    row('As a test', callText(first)),
    ...(sequel === null ? [] : acceptLines(kind, all)),
    saved === null
      ? ''
      : row('Recording', saved.file === undefined ? `not saved: ${saved.problem}` : viewCommand(setup, saved.file)),
  ].filter((line) => line !== '');
};

/** If not all can be shown, each message comes once before any comes again. The first failure stays first. */
const inShownOrder = (kinds: readonly FailureKind[]): readonly FailureKind[] => {
  if (kinds.length <= SHOWN_MAX) return kinds;
  const groups = groupBy(kinds, ({ message }) => messageShape(message));
  const ranks = new Map(groups.flatMap((group) => group.map((kind, rank) => [kind, rank] as const)));
  return kinds.toSorted(
    (left, right) => (ranks.get(left) ?? 0) - (ranks.get(right) ?? 0) || left.number - right.number,
  );
};

const dataOf = ({ faults, number, line, message, error, saved }: FailureKind, seed: number): TestFailure => ({
  seed,
  fault: (faults[0] as PlannedFault).fault,
  faultNumber: number,
  command: commandText(faults[0] as PlannedFault),
  sourceLine: line ?? null,
  message,
  errorLine: sourceLineOf(error) ?? null,
  recording: saved?.file ?? null,
});

const restLines = (count: number, saved: Saved | null): readonly string[] => [
  `${counted(count, 'more failure')} ${count === 1 ? 'is' : 'are'} not shown. The error's property failures has all of them.`,
  saved === null
    ? 'With the option saveTo, the whole report is saved as a file.'
    : saved.file === undefined
      ? `The whole report was not saved: ${saved.problem}`
      : `The whole report is in ${saved.file}`,
];

/** Returns the error of the first failure, extended with a description of the kinds of failure. */
export const explainSweep = async (
  setup: FailureSetup,
  sweeps: Sweeps,
  found: readonly FailureKind[],
  { seed, redact }: ScriptResult,
): Promise<Error> => {
  const [kinds, { tried, excused }, { files }] = [inShownOrder(found), sweeps, setup];
  const failed = kinds.reduce((sum, { faults }) => sum + faults.length, 0);
  const sections = kinds.map((kind, index) => {
    const mark = `${index + 1}. `;
    return [
      mark + headingOf(kind, tried),
      ...kindLines(setup, kind, tried, seed).map((line) => ' '.repeat(mark.length) + line),
    ];
  });
  const ways = kinds.length === failed ? '' : `, in ${counted(kinds.length, 'way')}`;
  const which = tried.length === 1 ? 'this fault' : `${failed} of ${sweptText(tried)}${ways}`;
  const accepted = excused.size === 0 ? '' : ` It accepts ${counted(excused.size, 'other failure')}.`;
  const opening = [
    [`With seed ${seed}, the test passes without a fault, but fails with ${which}.${accepted}`],
    await outlivingLines(setup, { seed, faults: null }),
  ];
  const ending = [
    actionLines(kinds[0]?.actions ?? [], 'What the test did in the first of these:'),
    ADVICE_LINES,
    sweeps.leftOutLines(),
  ];
  const save = (): Saved | null =>
    files &&
    trySaving(() => files.write({ seed }, 'txt', redact(paragraphsText([...opening, ...sections, ...ending])), redact));
  const rest = kinds.length > SHOWN_MAX ? restLines(kinds.length - SHOWN_MAX, save()) : [];
  const failures = kinds.map((kind) => dataOf(kind, seed));
  const text = paragraphsText([...opening, ...sections.slice(0, SHOWN_MAX), rest, ...ending]);
  return withFailures(withText(kinds[0]?.error, text), failures);
};
