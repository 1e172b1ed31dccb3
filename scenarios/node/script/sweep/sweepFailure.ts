/** Builds the error of a test that passes without a fault, but fails with some faults of `sim.everyFault`. */
import { withoutAnsi } from '../../../../sim/text/withoutAnsi.ts';
import type { PlannedFault } from '../../live/sweep/sweepPlan.ts';
import {
  commandText,
  counted,
  faultSentence,
  lengthText,
  listText,
  reactionSentence,
  sweptText,
} from '../../live/sweep/sweepText.ts';
import { outlivingLines } from '../diagnose.ts';
import { messageOf, withText } from '../errorText.ts';
import { type FailureSetup, saveRecording } from '../failure.ts';
import type { ScriptResult } from '../runScript.ts';
import { BODY_MACHINE } from '../tasks.ts';
import { sourceLineOf } from './commandOrigins.ts';
import type { FailureKind, Sweeps } from './runSweep.ts';

const MESSAGE_LENGTH_MAX = 300;
const LABEL_WIDTH = 11;

/** Returns the start of an error's message on one line. Runners put the compared values on its next lines. */
const summaryOf = (error: unknown, { redact }: ScriptResult): string => {
  const text = redact(withoutAnsi(messageOf(error)))
    .replace(/\s+/g, ' ')
    .trim();
  return text.length > MESSAGE_LENGTH_MAX ? `${text.slice(0, MESSAGE_LENGTH_MAX)}…` : text;
};

const callText = ({ pattern, fault, machine, needsMachine, nth, forMs }: PlannedFault): string => {
  const options = [
    ...(needsMachine ? [`machine: '${machine}'`] : []),
    ...(nth > 1 ? [`nth: ${nth}`] : []),
    ...(forMs === undefined ? [] : [`forMs: ${forMs}`]),
  ];
  return `await sim.atCommand('${pattern}', '${fault}'${options.length === 0 ? '' : `, { ${options.join(', ')} }`});`;
};

const headingOf = ({ target: { fault, call }, faults }: FailureKind): string => {
  const { machine, sent } = fault.command;
  const all = call.round.passages.flatMap(({ side, command }) =>
    side === 'request' && command !== null ? command : [],
  );
  const line = sent === null ? undefined : call.origins.lineOf(sent, all);
  const others = new Set(faults.map(({ command }) => command)).size - 1;
  return [
    `${fault.fault} at ${commandText(fault)}`,
    machine === BODY_MACHINE ? '' : ` of '${machine}'`,
    line === undefined ? '' : ` (${line})`,
    others === 0 ? '' : `, and at ${others} more like it`,
  ].join('');
};

const outcomeSentence = (result: ScriptResult): string => {
  const { outcome } = result.sweep;
  if (outcome === null || outcome.status === 'fulfilled') return outcome === null ? '' : 'The function resolved.';
  return outcome.reason === result.failure?.error ? '' : `The function rejected: ${summaryOf(outcome.reason, result)}`;
};

const kindLines = (setup: FailureSetup, kind: FailureKind, seed: number): readonly string[] => {
  const { number, target, result, faults } = kind;
  const row = (label: string, text: string): string => `${`${label}:`.padEnd(LABEL_WIDTH)} ${text}`;
  const lengths = faults.flatMap(({ command, forMs }) =>
    command === target.fault.command && forMs ? lengthText(forMs) : [],
  );
  const repeat = [
    row('Repeat', `run the test with FAULTLINE_SEED=${seed} FAULTLINE_FAULT=${number}`),
    row('As a test', callText(target.fault)),
  ];
  if (result === null) return repeat;
  const { round } = result.sweep;
  const { error } = result.failure ?? {};
  const [line, saved] = [sourceLineOf(error), saveRecording(setup, result)];
  const story =
    round === null || round.isUnhit
      ? ['The fault never began.']
      : [
          faultSentence(target.fault, listText(lengths, 'or')),
          reactionSentence(round, target.call.round),
          outcomeSentence(result),
        ];
  return [
    ...story.filter((sentence) => sentence !== ''),
    row('Failure', `${summaryOf(error, result)}${line === undefined ? '' : ` (${line})`}`),
    ...repeat,
    ...(saved === null ? [] : [row('Recording', 'command' in saved ? saved.command : `not saved: ${saved.problem}`)]),
  ];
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
    return [mark + headingOf(kind), ...kindLines(setup, kind, seed).map((line) => ' '.repeat(mark.length) + line)];
  });
  const ways = kinds.length === failed ? '' : `, in ${counted(kinds.length, 'way')}`;
  const paragraphs = [
    [
      `With seed ${seed}, the test passes without a fault, but fails with ${failed} of ${sweptText(sweeps.tried)}${ways}.`,
    ],
    await outlivingLines(setup, { seed, faults: null }),
    ...sections,
    sweeps.leftOutLines(),
  ];
  const text = paragraphs.flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')])).join('\n\n');
  return withText(kinds[0]?.result?.failure?.error, text);
};
