/** Takes from a failed round what its report needs, before the testbed is used again. Nothing in it has a secret. */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { passageLabel } from '../../../sim/applications/traps/passage.ts';
import type { ExpandedScenario } from '../../../sim/index.ts';
import type { SavedTest } from '../../../sim/model/results/testActions.ts';
import { shortened } from '../errors/failureText.ts';
import { lengthText, reactionSentence, replyText } from '../sweep/sweepText.ts';
import type { Round } from '../sweep/round.ts';
import type { Exchange } from './activity.ts';
import type { UsualService } from './learnService.ts';
import { SERVICE_MACHINE } from './serviceOptions.ts';
import type { ServiceRound } from './serviceRound.ts';
import type { Testbed } from './testbed.ts';

export interface RoundEvidence {
  /** What the client did after the fault, or ''. */
  readonly reaction: string;
  /** Such as `HTTP 500 after 12 ms`, followed by the start of the body. Empty if there was no request. */
  readonly answer: readonly string[];
  /** The service's commands up to the end of the fault, each with how it ended. */
  readonly commands: readonly string[];
  /** The same for the recovery check. */
  readonly laterCommands: readonly string[];
  /** The service's last lines since the round began. */
  readonly log: readonly string[];
  /** Null if the run has too many commands to be saved. */
  readonly recording: { readonly scenario: ExpandedScenario; readonly seed: number; readonly test: SavedTest } | null;
}

const COMMANDS_SHOWN = 12;

const commandLine = ({ passage, effects }: Exchange, round: Round): string => {
  const { command, side, reply } = passage;
  const isHit = round.passages.some((one) => round.isHit(one) && (one.command ?? one) === (command ?? passage));
  const isLost = side === 'request' || (isHit && round.aimed?.fault === 'replyLost');
  const unanswered = effects.length > 0 || side === 'reply' ? 'executed, but no reply' : 'no reply';
  const ending = command === null ? 'a message' : isLost ? unanswered : (replyText(reply) ?? 'a reply');
  return `${passageLabel(passage)}: ${ending}${isHit ? ' (the fault)' : ''}`;
};

/** Counts equal lines in a row, and keeps the first. */
const condensed = (lines: readonly string[]): readonly string[] => {
  const runs: [line: string, count: number][] = [];
  for (const line of lines) {
    const last = runs.at(-1);
    if (last?.[0] === line) last[1]++;
    else runs.push([line, 1]);
  }
  const shown = runs.slice(0, COMMANDS_SHOWN).map(([line, count]) => (count > 1 ? `${line} (${count} times)` : line));
  return runs.length > COMMANDS_SHOWN ? [...shown, `and ${runs.length - COMMANDS_SHOWN} more`] : shown;
};

export const roundEvidenceOf = (testbed: Testbed, usual: UsualService, played: ServiceRound): RoundEvidence => {
  const [{ seen, later, answer, failures }, { run }] = [played, testbed.live];
  const isOfExit = failures.some(({ verdict }) => verdict === 'exit');
  const output = (testbed.service?.output ?? []).filter(({ atMs }) => isOfExit || atMs >= (seen?.fromMs ?? 0));
  const linesOf = (activity: typeof later): readonly string[] =>
    activity === null || seen === null
      ? []
      : condensed(usual.request.causedIn(activity).map((one) => testbed.redact(commandLine(one, seen.round))));
  const [scenario, now] = [run.recording(), run.nowMicros];
  const microsAt = (ms: number): number => Math.max(0, Math.round(now - (performance.now() - ms) * MICROS_PER_MS));
  const test: SavedTest = {
    steps: [],
    omitted: 0,
    failure: { machine: SERVICE_MACHINE, from: now, to: now, text: failures.map(({ message }) => message).join('. ') },
    kept: seen?.round.stepIndexes ?? [],
    chores: run.world.plan
      .reports()
      .flatMap(({ entry }, index) =>
        entry.do === 'command' || seen?.round.outageSteps?.chores.includes(index) ? index : [],
      )
      .filter((index) => !seen?.round.stepIndexes.includes(index)),
    log: output.map(({ source, text, atMs }) => ({
      ...{ at: microsAt(atMs), machine: SERVICE_MACHINE, source },
      text: shortened(testbed.redact(text)),
    })),
  };
  return {
    reaction: seen === null ? '' : testbed.redact(reactionSentence(seen.round, usual.round)),
    answer: answer
      ? [`${answer.status} after ${durationText(answer.tookMs)}`, ...testbed.shown(answer.lines).slice(-3)]
      : [],
    commands: linesOf(seen?.activity ?? null),
    laterCommands: failures.some(({ verdict }) => verdict === 'unrecovered') ? linesOf(later) : [],
    log: testbed.shown(output.map(({ text }) => text)),
    recording: scenario && { scenario, seed: run.world.kernel.seed, test },
  };
};

/** Rounds a measured time. */
export const durationText = (ms: number): string => lengthText(ms < 1000 ? Math.ceil(ms) : Math.round(ms / 100) * 100);
