/** Builds the error of a test that passes without a fault, but fails with some faults of `sim.everyFault`. */
import { actionLines } from '../../io/actionText.ts';
import { HASH_LENGTH, entryText, narrowestFault } from '../../sweep/acceptance.ts';
import { isOutage } from '../../sweep/round.ts';
import type { PlannedFault, Trial } from '../../sweep/sweepPlan.ts';
import {
  atCommands,
  commandText,
  counted,
  faultSentence,
  lengthText,
  listText,
  namedCommandText,
  outageSentence,
  outageText,
  sweptText,
} from '../../sweep/sweepText.ts';
import { sourceLineOf } from '../body/commandOrigins.ts';
import { outlivingLines } from '../repeat/diagnose.ts';
import { withText } from '../../errors/errorText.ts';
import { type FailureSetup, type Saved, addOutages, paragraphsText, trySaving, viewCommand } from './failure.ts';
import { type TestFailure, withFailures } from './failureData.ts';
import { shortened } from '../../errors/failureText.ts';
import type { ScriptResult } from '../run/runScript.ts';
import { BODY_MACHINE } from '../body/tasks.ts';
import { runVariables } from '../testRunner/runName.ts';
import { shardSlug } from '../repeat/shard.ts';
import { adviceParagraphs } from './adviceText.ts';
import { type FailureGroup, groupFailures } from './failureGroups.ts';
import type { FailureKind } from './failureKind.ts';
import type { Sweeps } from '../repeat/runSweep.ts';
import { remarkLines } from '../../sweep/remarks.ts';
import { MissingCommandError } from '../../errors/errorKinds.ts';

const LABEL_WIDTH = 11;
/** The number of groups that the error describes, and of the failures that it names in each. */
const SHOWN_MAX = 5;
const ACCEPT_LINE =
  'To keep a known failure, paste its entry into sim.everyFault(fn, { accept: [ … ] }), and give the reason.';
const RECOVERY_LINE =
  'The recovery check calls the function again after the body. After sim.atCommand or sim.outage, do that yourself.';
const DEADLINE_LINES: readonly string[] = [
  'No client option is known to end this wait. Give the call a deadline of its own, as with Promise.race, and limit',
  "its retries. Calls that you abandon stay in the client's queue. If the caller should wait, pass withinMs: Infinity.",
];
const REGRESSION_LINES: readonly string[] = [
  'In a regression test, arm the fault, and run your function with Promise.allSettled. Before the assertions,',
  "sleep for the fault's forMs, if it has one, and await sim.heal() and sim.wait('healthy').",
];

/** Names a script without a name by its hash, if the sweep has another one with the same first key. */
const scriptText = ({ command: { label, sent, scriptName } }: PlannedFault, all: readonly PlannedFault[]): string =>
  scriptName === undefined &&
  sent?.hash &&
  all.some(({ command }) => command.label === label && command.sent?.hash !== sent.hash)
    ? ` (script ${sent.hash.slice(0, HASH_LENGTH)})`
    : '';

const headingOf = ({ faults, line, number }: FailureKind, { all }: Swept): string => {
  const [first] = faults as [Trial];
  if (isOutage(first)) return `${listText(faults.filter(isOutage).map(outageText), 'and')} (fault ${number})`;
  const others = new Set(atCommands(faults).map(({ command }) => command)).size - 1;
  return [
    `${first.fault} at ${namedCommandText(first)}${scriptText(first, atCommands(all))}`,
    first.machine === BODY_MACHINE ? '' : ` of '${first.machine}'`,
    line === undefined ? '' : `, ${line}`,
    others === 0 ? '' : `, and at ${others} more like it`,
    ` (fault ${number})`,
  ].join('');
};

const row = (label: string, text: string): string => `${`${label}:`.padEnd(LABEL_WIDTH)} ${text}`;

const RECORDED_SENTENCE =
  'the test runner has already recorded this failure, as it does for expect.soft and snapshots.';

/** Returns a labelled row, and the rows that continue it. */
const rows = (label: string, texts: readonly string[]): readonly string[] =>
  texts.map((text, index) => (index === 0 ? row(label, text) : `${' '.repeat(LABEL_WIDTH)} ${text}`));

/** What the entries of `accept` must tell apart. */
interface Swept {
  /** All faults, also those of other shards. */
  readonly all: readonly Trial[];
  readonly kinds: readonly FailureKind[];
}

/**
 * Returns the entries of `accept` for a failure and its failed recovery, or none if they would not be accepted. A broken
 * client that several faults show gets one entry for all.
 */
const entriesOf = (
  { faults, messages, isRecorded, sequel, error }: FailureKind,
  { all, kinds }: Swept,
): readonly string[] =>
  (isRecorded || sequel === null || error instanceof MissingCommandError ? [] : messages).map(
    ({ pattern, isOfClient }) => {
      const showing = kinds.filter((kind) => kind.messages.some((one) => one.pattern.source === pattern.source));
      const places = new Set(showing.map((kind) => JSON.stringify(narrowestFault(kind.faults, all))));
      const names = [...new Set(showing.flatMap((kind) => kind.faults.map(({ fault }) => fault)))];
      const common = names.length === 1 ? { fault: names[0] as Trial['fault'] } : {};
      return entryText({
        ...(isOfClient && (places.size > 1 || names.length > 1) ? common : narrowestFault(faults, all)),
        error: pattern,
        reason: 'TODO',
      });
    },
  );

const acceptLines = (group: FailureGroup, swept: Swept): readonly string[] => {
  const [kind] = group;
  const { acceptance, isRecorded } = kind;
  if (isRecorded)
    return [
      `${acceptance === 'refused' ? 'Its entry of accept is refused' : 'It cannot be accepted'}: ${RECORDED_SENTENCE}`,
      'To accept it, use an assertion that throws.',
    ];
  const otherError = kind.isRecovery
    ? 'An entry of accept has this fault, but only an entry whose error matches accepts a failed recovery.'
    : 'An entry of accept has this fault, but another error.';
  return [
    ...(acceptance === 'otherError' ? [otherError] : []),
    ...rows(
      'To accept',
      [...new Set(group.flatMap((one) => entriesOf(one, swept)))].map((entry) => `${entry},`),
    ),
  ];
};

const storyOf = (faults: readonly Trial[]): readonly string[] => {
  const [first] = faults as [Trial];
  if (isOutage(first))
    return faults
      .filter(isOutage)
      .map((one) => `${faults.length === 1 ? '' : `${outageText(one)}: `}${outageSentence(one)}`);
  const lengths = atCommands(faults).flatMap(({ command, forMs }) =>
    command === first.command && forMs ? lengthText(forMs) : [],
  );
  return [faultSentence(first, listText(lengths, 'or'))];
};

/** Describes the first failure of a group, and names the others. */
const groupLines = (group: FailureGroup, swept: Swept): readonly string[] => {
  const [kind, ...others] = group;
  const { faults, sequel, error, saved } = kind;
  const [[{ text: message }, ...unrecovered], place] = [kind.messages, sourceLineOf(error)];
  return [
    ...(sequel === null ? ['The fault never began.'] : [...storyOf(faults), ...sequel]),
    row('Failure', `${shortened(message)}${place === undefined ? '' : ` (${place})`}`),
    ...unrecovered.map(({ text }) => row('Afterwards', shortened(text))),
    ...rows(
      'Also with',
      others.map((other) => headingOf(other, swept)),
    ),
    ...rows('As a test', [...kind.regressions]),
    ...(sequel === null ? [] : acceptLines(group, swept)),
    saved?.problem === undefined ? '' : row('Recording', `not saved: ${saved.problem}`),
  ].filter((line) => line !== '');
};

const sectionsOf = (groups: readonly FailureGroup[], swept: Swept): readonly (readonly string[])[] =>
  groups.map((group, index) => {
    const mark = `${index + 1}. `;
    return [
      mark + headingOf(group[0], swept),
      ...groupLines(group, swept).map((line) => ' '.repeat(mark.length) + line),
    ];
  });

/** Says how to repeat and view the failures, with the first as the example. */
const repeatLines = (setup: FailureSetup, kinds: readonly FailureKind[], seed: number): readonly string[] => {
  const [{ number, saved }, isOnly] = [kinds[0] as FailureKind, kinds.length === 1];
  return [
    ...(isOnly ? [] : [`These lines are for fault ${number}. For another fault, replace that number.`]),
    row('Repeat', `run the test with ${runVariables({ seed, fault: number })}`),
    ...(saved?.file === undefined ? [] : [row('Recording', viewCommand(setup, saved.file))]),
  ];
};

const dataOf = (kind: FailureKind, swept: Swept, seed: number): readonly TestFailure[] => {
  const { faults, number, line, messages, error, saved } = kind;
  const [first] = faults as [Trial];
  const failure = {
    ...{ seed, fault: first.fault, faultNumber: number, command: isOutage(first) ? null : commandText(first) },
    ...{ sourceLine: line ?? null, regression: [...kind.regressions].join('\n'), recording: saved?.file ?? null },
  };
  const entries = entriesOf(kind, swept);
  return messages.map(({ text }, index) => ({
    ...failure,
    message: text,
    errorLine: index === 0 ? (sourceLineOf(error) ?? null) : null,
    accept: entries[index] ?? null,
  }));
};

/** Whether the call that repeats a failure leaves out a recovery check that has failed. */
const lacksRecovery = ({ isRecovery, messages, faults }: FailureKind): boolean =>
  isRecovery ? atCommands(faults).length > 0 : messages.length > 1;

const restLines = (count: number, saved: Saved | null): readonly string[] => [
  `${counted(count, 'more failure')} ${count === 1 ? 'is' : 'are'} not shown. The error's property failures has all of them.`,
  saved === null
    ? 'With the option saveTo, the whole report is saved as a file.'
    : saved.file === undefined
      ? `The whole report was not saved: ${saved.problem}`
      : `The whole report is in ${saved.file}`,
];

/** Completes the recordings, and returns the first failure's error with a description of the kinds of failure. */
export const explainSweep = async (
  setup: FailureSetup,
  sweeps: Sweeps,
  found: readonly FailureKind[],
  { seed, redact, origins }: ScriptResult,
): Promise<Error> => {
  const [groups, { tried, excused, elsewhere, skipped, shard }, { files }] = [groupFailures(found), sweeps, setup];
  const kinds = groups.flat();
  for (const { saved } of kinds)
    if (saved?.file !== undefined && sweeps.outages.length > 0) addOutages(saved.file, sweeps.outages, { redact });
  // Headings and entries of `accept` must also tell a fault from those that were not tried here.
  const all = [...tried, ...elsewhere, ...skipped];
  const swept = { all, kinds };
  const failed = kinds.reduce((sum, { faults }) => sum + faults.length, 0);
  const ways = groups.length === failed ? '' : `, in ${counted(groups.length, 'way')}`;
  const which = tried.length === 1 ? 'this fault' : `${failed} of ${sweptText(tried)}${ways}`;
  const accepted = excused.size === 0 ? '' : ` It accepts ${counted(excused.size, 'other failure')}.`;
  const bailed = skipped.length === 0 ? '' : ' FAULTLINE_BAIL has ended the sweep there.';
  const opening = [
    [
      `With seed ${seed}, the test passes without a fault, but fails with ${which}.${bailed}${accepted} ${sweeps.seedShardSentence()}`.trimEnd(),
    ],
    await outlivingLines(setup, { seed, faults: null }),
  ];
  const ending = [
    ...adviceParagraphs(found.flatMap(({ advice }) => advice)),
    found.some(({ isSlow, advice }) => isSlow && advice.every(({ symptom }) => symptom !== 'slow'))
      ? DEADLINE_LINES
      : [],
    actionLines(kinds[0]?.actions ?? [], `What the test did with fault ${kinds[0]?.number}:`).map((line) =>
      origins.scriptNames.named(line),
    ),
    repeatLines(setup, kinds, seed),
    [
      ...(kinds.some((kind) => entriesOf(kind, swept).length > 0) ? [ACCEPT_LINE] : []),
      ...(kinds.some(({ faults }) => atCommands(faults).length > 0) ? REGRESSION_LINES : []),
      ...(kinds.some(lacksRecovery) ? [RECOVERY_LINE] : []),
    ],
    remarkLines(sweeps.untried()),
    sweeps.endingLines(),
  ];
  const report = { seed, extension: 'txt', part: shard && shardSlug(shard) } as const;
  const save = (): Saved | null =>
    files &&
    trySaving(() =>
      files.write(report, redact(paragraphsText([...opening, ...sectionsOf(groups, swept), ...ending])), redact),
    );
  const shown = groups
    .slice(0, SHOWN_MAX)
    .map(([first, ...others]): FailureGroup => [first, ...others.slice(0, SHOWN_MAX - 1)]);
  const hidden = kinds.length - shown.flat().length;
  const rest = hidden > 0 ? restLines(hidden, save()) : [];
  const failures = kinds.flatMap((kind) => dataOf(kind, swept, seed));
  const text = paragraphsText([...opening, ...sectionsOf(shown, swept), rest, ...ending]);
  return withFailures(withText(kinds[0]?.error, text), failures);
};
