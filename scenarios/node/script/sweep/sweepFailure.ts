/** Builds the error of a test that passes without a fault, but fails with some faults of `sim.everyFault`. */
import { actionLines } from '../../io/actionText.ts';
import type { PlannedFault } from '../../live/sweep/sweepPlan.ts';
import { commandText, counted, faultSentence, lengthText, listText, sweptText } from '../../live/sweep/sweepText.ts';
import { outlivingLines } from '../diagnose.ts';
import { withText } from '../errorText.ts';
import type { FailureSetup } from '../failure.ts';
import { BODY_MACHINE } from '../tasks.ts';
import { runVariables } from '../testRunner/runName.ts';
import type { FailureKind } from './failureKind.ts';
import type { Sweeps } from './runSweep.ts';

const LABEL_WIDTH = 11;
const REGRESSION_LINES: readonly string[] = [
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

const kindLines = ({ faults, number, sequel, failure, recording }: FailureKind, seed: number): readonly string[] => {
  const [first] = faults as [PlannedFault];
  const lengths = faults.flatMap(({ command, forMs }) => (command === first.command && forMs ? lengthText(forMs) : []));
  return [
    ...(sequel === null ? ['The fault never began.'] : [faultSentence(first, listText(lengths, 'or')), ...sequel]),
    row('Failure', failure),
    row('Repeat', `run the test with ${runVariables({ seed, fault: number })}`),
    row('As a test', callText(first)),
    recording === null ? '' : row('Recording', recording),
  ].filter((line) => line !== '');
};

/** Returns the error of the first failure, extended with a description of every kind of failure. */
export const explainSweep = async (
  setup: FailureSetup,
  sweeps: Sweeps,
  kinds: readonly FailureKind[],
  seed: number,
): Promise<Error> => {
  const failed = kinds.reduce((sum, { faults }) => sum + faults.length, 0);
  const sections = kinds.map((kind, index) => {
    const mark = `${index + 1}. `;
    return [
      mark + headingOf(kind, sweeps.tried),
      ...kindLines(kind, seed).map((line) => ' '.repeat(mark.length) + line),
    ];
  });
  const ways = kinds.length === failed ? '' : `, in ${counted(kinds.length, 'way')}`;
  const which = sweeps.tried.length === 1 ? 'this fault' : `${failed} of ${sweptText(sweeps.tried)}${ways}`;
  const paragraphs = [
    [`With seed ${seed}, the test passes without a fault, but fails with ${which}.`],
    await outlivingLines(setup, { seed, faults: null }),
    ...sections,
    actionLines(kinds[0]?.actions ?? [], 'What the test did in the first of these:'),
    REGRESSION_LINES,
    sweeps.leftOutLines(),
  ];
  const text = paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')])).join('\n\n');
  return withText(kinds[0]?.error, text);
};
