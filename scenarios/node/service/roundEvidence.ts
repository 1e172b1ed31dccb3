/** Takes from a failed round what its report needs, before the testbed is used again. Nothing in it has a secret. */
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';
import { ErrorReply } from '../../../engine/index.ts';
import { passageLabel } from '../../../sim/applications/traps/passage.ts';
import type { ExpandedScenario } from '../../../sim/index.ts';
import type { SavedTest } from '../../../sim/model/results/testActions.ts';
import { shortened } from '../errors/failureText.ts';
import { revealsSecret } from '../runtime/secrets.ts';
import type { Round } from '../sweep/round.ts';
import { NOT_RESENT, lengthText, reactionSentence, replyText } from '../sweep/sweepText.ts';
import type { Activity, Exchange } from './activity.ts';
import type { UsualService } from './learnService.ts';
import { SERVICE_MACHINE } from './serviceOptions.ts';
import type { ServiceRound } from './serviceRound.ts';
import type { Testbed } from './testbed.ts';
import type { OutputLine } from './userProcess.ts';

interface Recording {
  readonly scenario: ExpandedScenario;
  readonly seed: number;
  readonly test: SavedTest;
}

export interface RoundEvidence {
  /** What the client did after the fault, or ''. */
  readonly reaction: string;
  /** For each request, a line such as `HTTP 500 after 12 ms`, followed by the start of the body. */
  readonly answer: readonly string[];
  /** The service's commands up to the end of the fault, each with how it ended. */
  readonly commands: readonly string[];
  /** The same for the recovery check. */
  readonly laterCommands: readonly string[];
  /** The service's last lines since the round began. */
  readonly log: readonly string[];
  /** The run, or the reason why it must not be saved. */
  readonly recording: Recording | string;
}

/** The time of a reply is shown from this length. */
const LATE_MS = 150;
const COMMANDS_SHOWN = 12;
const ANSWER_LINES_SHOWN = 3;

const commandLine = ({ passage, effects, atMicros, lastMicros }: Exchange, round: Round): string => {
  const { command, side, reply } = passage;
  const isHit = round.passages.some((one) => round.isHit(one) && (one.command ?? one) === (command ?? passage));
  const isLost = side === 'request' || (isHit && round.aimed?.fault === 'replyLost');
  const unanswered = effects.length > 0 || side === 'reply' ? 'executed, but no reply' : 'no reply';
  const ending = command === null ? 'a message' : isLost ? unanswered : (replyText(reply) ?? 'a reply');
  const tookMs = (lastMicros - atMicros) / MICROS_PER_MS;
  const after = tookMs < LATE_MS ? '' : ` after ${durationText(tookMs)}`;
  return `${passageLabel(passage)}: ${ending}${after}${isHit ? ' (the fault)' : ''}`;
};

/** Counts equal lines in a row. Of too many, it keeps the notable ones first. */
const condensed = (lines: readonly { readonly text: string; readonly isNotable: boolean }[]): readonly string[] => {
  const runs: { readonly text: string; readonly isNotable: boolean; count: number }[] = [];
  for (const line of lines) {
    const last = runs.at(-1);
    if (last?.text === line.text) last.count++;
    else runs.push({ ...line, count: 1 });
  }
  const byRank = runs.toSorted((left, right) => Number(right.isNotable) - Number(left.isNotable));
  const shown = new Set<object | undefined>(byRank.slice(0, COMMANDS_SHOWN));
  return runs.flatMap((run, index) => {
    if (shown.has(run)) return run.count > 1 ? `${run.text} (${run.count} times)` : run.text;
    return index === 0 || shown.has(runs[index - 1]) ? '…' : [];
  });
};

/** A recovery check that has passed is no part of the failure. */
const failedMicros = ({ nowMicros }: Testbed, { later, failures }: ServiceRound): number =>
  failures.some(({ verdict }) => verdict === 'exit' || verdict === 'unrecovered')
    ? nowMicros
    : (later?.fromMicros ?? nowMicros);

/** The sweep's own commands to the servers are no part of what has happened to the service. */
const recordingOf = (testbed: Testbed, played: ServiceRound, output: readonly OutputLine[]): Recording | string => {
  const [{ run }, { redactor }, { seen, failures, steps }] = [testbed.live, testbed, played];
  const [scenario, now, kept] = [run.recording(), failedMicros(testbed, played), seen?.round.stepIndexes ?? []];
  if (scenario === null) return 'it has too many commands';
  if (revealsSecret(scenario, redactor))
    return 'its commands contain what may be a secret of a variable or of the command line';
  const chores = new Set(seen?.round.outageSteps?.chores);
  const test: SavedTest = {
    ...{ steps: steps.filter(({ from }) => from < now), omitted: 0, kept },
    failure: { machine: SERVICE_MACHINE, from: now, to: now, text: failures.map(({ message }) => message).join('. ') },
    chores: run.world.plan
      .reports()
      .flatMap(({ entry }, index) =>
        chores.has(index) || (entry.do === 'command' && !kept.includes(index)) ? index : [],
      ),
    log: output.map(({ source, text, atMicros }) => ({
      at: atMicros,
      ...{ machine: SERVICE_MACHINE, source, text: shortened(testbed.redact(text)) },
    })),
  };
  return { scenario, seed: run.world.kernel.seed, test };
};

export const roundEvidenceOf = (testbed: Testbed, usual: UsualService, played: ServiceRound): RoundEvidence => {
  const { seen, later, answers, failures } = played;
  const [fromMicros, toMicros] = [seen?.round.fromMicros ?? 0, failedMicros(testbed, played)];
  const output = (testbed.service?.output ?? []).filter(
    ({ atMicros }) => fromMicros <= atMicros && atMicros <= toMicros,
  );
  const patternOf = ({ passage }: Exchange): string => usual.request.patterns.ofPassage(passage);
  const isAimedAt = (one: Exchange): boolean => patternOf(one) === seen?.round.aimed?.pattern;
  const isNotable = (one: Exchange): boolean =>
    isAimedAt(one) ||
    one.passage.side === 'request' ||
    one.passage.reply instanceof ErrorReply ||
    failures.some(({ message }) => message.includes(patternOf(one)));
  const linesOf = (activity: Activity | null): readonly string[] =>
    activity === null || seen === null
      ? []
      : condensed(
          usual.request
            .causedIn(activity)
            .map((one) => ({ text: testbed.redact(commandLine(one, seen.round)), isNotable: isNotable(one) })),
        );
  const reaction = seen === null ? '' : reactionSentence(seen.round, usual.round);
  // A retry with a new ID in its arguments is not the same command.
  const mayBeRetried = (seen?.activity.exchanges.filter(isAimedAt).length ?? 0) > (seen?.round.aimed?.nth ?? 0);
  return {
    reaction: reaction === NOT_RESENT && mayBeRetried ? '' : testbed.redact(reaction),
    answer: answers.flatMap((one) => [
      `${one.status} after ${durationText(one.tookMs)}`,
      ...testbed.shown(one.lines).slice(-ANSWER_LINES_SHOWN),
    ]),
    commands: linesOf(seen?.activity ?? null),
    laterCommands: failures.some(({ verdict }) => verdict === 'unrecovered') ? linesOf(later?.activity ?? null) : [],
    log: testbed.shown(output.map(({ text }) => text)),
    recording: recordingOf(testbed, played, output),
  };
};

/** Rounds a measured time. */
export const durationText = (ms: number): string =>
  lengthText(ms < MS_PER_SECOND ? Math.ceil(ms) : Math.round(ms / 100) * 100);
