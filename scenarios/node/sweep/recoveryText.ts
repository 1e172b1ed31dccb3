/** Says what has stayed broken after a fault, and why a recovery is judged only in part or not at all. */
import { bytesText } from '../../../sim/base/text/bytesText.ts';
import { type Redacting, summaryOf } from '../errors/failureText.ts';
import { messageShape } from './acceptance.ts';
import type { CallProblem } from './laterCalls.ts';
import type { FailedAttempt, FailedCalls, Recovery, UsualRecovery } from './recoveryCheck.ts';
import type { BackgroundProblem, WireProblem } from './recoveryJudge.ts';
import { type Remark, notJudged } from './remarks.ts';
import { lengthText, someText } from './sweepText.ts';
import { ANY_COMMAND } from './usualWork.ts';
import { WITHIN_MS } from './awayCalls.ts';

export interface RunWording extends Redacting {
  /** Returns the words that name a machine, such as ` of 'web'`, or '' if it needs no name. */
  readonly ofMachine: (machine: string) => string;
  /** What is said of calls that hang, if they are not promises. */
  readonly unsettled?: string;
}

/** One thing that has stayed broken. */
export interface Breakage {
  /** Continues a sentence that says how long the fault has been over. */
  readonly text: string;
  /** The machine of the client that is broken, or null if the wire shows nothing wrong with any. */
  readonly machine: string | null;
}

const REASON_LENGTH_MAX = 60;
const ERROR_LENGTH_MAX = 200;

export const backgroundText = (problem: BackgroundProblem, { ofMachine }: Pick<RunWording, 'ofMachine'>): string => {
  const [whose, names] = [ofMachine(problem.machine), someText(problem.names)];
  if (problem.problem === 'periodic') return `${names}${whose} did not succeed again`;
  const { kind, wanted } = problem;
  if (wanted === 1) return `the ${kind}${whose} did not return`;
  return `${problem.names.length} of ${wanted} ${kind}s${whose} did not return (${names})`;
};

/** A function's only client needs no name. */
const wireText = (problem: WireProblem, clients: number, run: RunWording): string => {
  if (problem.problem === 'refused') return `got ${problem.result.code} for ${problem.result.label}`;
  const whose = run.ofMachine(problem.machine);
  if (problem.problem === 'skipped') return `stopped short of ${someText(problem.names)}${whose}`;
  const [kind = ANY_COMMAND] = clients === 1 ? [] : problem.client.work.keys();
  return `ended without a successful ${kind}${whose}`;
};

const machineOf = (problem: WireProblem): string | null => {
  if (problem.problem === 'refused') return problem.result.command.by;
  return problem.problem === 'skipped' ? null : problem.machine;
};

/** A call that fails may not reach its other clients, so it is one breakage with all that its wire shows. */
const breakagesIn = ({ call, wire }: FailedAttempt, clients: number, run: RunWording): readonly Breakage[] => {
  if (call === null) return wire.map((one) => ({ text: wireText(one, clients, run), machine: machineOf(one) }));
  const own =
    call.kind === 'hangs'
      ? (run.unsettled ?? 'did not settle')
      : `failed with ${summaryOf(call.reason, run, ERROR_LENGTH_MAX)}`;
  const others = wire.filter((one) =>
    one.problem === 'refused' ? !own.includes(String(one.result.code)) : clients > 1,
  );
  const texts = [...new Set(others.map((one) => wireText(one, clients, run)))];
  return [
    {
      text: texts.length === 0 ? own : `${own} (they ${texts.join(', and ')})`,
      machine: wire[0] ? machineOf(wire[0]) : null,
    },
  ];
};

const callBreakages = ({ attempts, clients }: FailedCalls, run: RunWording): readonly Breakage[] => {
  const all = attempts.map((attempt) => breakagesIn(attempt, clients, run));
  return (all.at(-1) ?? []).map(({ text, machine }) => {
    const isAlways = all.every((some) => some.some((one) => messageShape(one.text) === messageShape(text)));
    const count = attempts.length;
    return {
      machine,
      text: isAlways ? `all ${count} calls ${text}` : `none of ${count} calls worked; the last ${text}`,
    };
  });
};

/** Returns each thing that has stayed broken once. The periodic work of a client that no call can use is not another. */
export const breakagesOf = ({ calls, background }: Recovery, run: RunWording): readonly Breakage[] => {
  const dead = calls.flatMap(({ attempts }) =>
    (attempts.at(-1)?.wire ?? []).flatMap((one) => (one.problem === 'unserved' ? one.client.connection : [])),
  );
  const all = [
    ...calls.flatMap((one) => callBreakages(one, run)),
    ...background
      .filter((one) => one.problem === 'listeners' || !dead.includes(one.client.connection))
      .map((one) => ({ text: backgroundText(one, run), machine: one.machine })),
  ];
  return [...new Map(all.map((one) => [one.text, one])).values()];
};

const unjudgedText = ({ call, wire }: FailedAttempt, run: RunWording): string =>
  call?.kind === 'rejects'
    ? `fail an assertion (${summaryOf(call.reason, run, REASON_LENGTH_MAX)})`
    : `stop short of ${someText(wire.flatMap((one) => (one.problem === 'skipped' ? one.names : [])))}`;

/** Whether the call fails at one client, and so does not show the state of another. */
const hidesClient = ({ call, wire }: FailedAttempt): boolean =>
  call !== null && wire.length > 1 && wire.some(({ problem }) => problem === 'unserved');

/** Names what the check has excused or could not see. A failure that is not accepted makes this moot. */
export const excusesOf = ({ calls, unjudged, putBack: [key] }: Recovery, run: RunWording): readonly Remark[] => [
  ...unjudged.map((attempt) => notJudged(`later calls that get the usual replies, but ${unjudgedText(attempt, run)}`)),
  ...(calls.some(({ attempts }) => attempts.slice(-1).some(hidesClient))
    ? [notJudged('the clients that later calls do not reach after an accepted failure')]
    : []),
  ...(key === undefined
    ? []
    : [
        notJudged(
          `later calls that work only once the expiring keys are put back (${summaryOf({ message: bytesText(key) }, run, REASON_LENGTH_MAX)})`,
        ),
      ]),
];

/** Says how long the deployment has been well. */
export const periodText = (isHealthy: boolean): string =>
  isHealthy ? 'Redis was healthy for 2 minutes' : 'The fault was over for 2 minutes';

/** The limit that is printed leaves out the usual time, so that `accept` matches the text with every seed. */
export const slownessText = (withinMs: number | undefined, command: string | null): string =>
  `While Redis was away, a call waited more than ${lengthText(withinMs ?? WITHIN_MS)}${command === null ? '' : ` for ${command}`}`;

export const optionalText = (reason: unknown, run: Redacting): string =>
  `Redis is optional, but a call failed with ${summaryOf(reason, run, ERROR_LENGTH_MAX)}`;

export const unjudgedRecovery = (why: string): Remark => notJudged(`the recovery, since ${why}`);

const laterCallText = (problem: CallProblem, run: RunWording): string =>
  problem.kind === 'hangs'
    ? 'a later call does not settle even without a fault'
    : `a later call fails even without a fault (${summaryOf(problem.reason, run, REASON_LENGTH_MAX)})`;

export const unjudgedEmptied = (problem: CallProblem | null, run: RunWording): Remark =>
  notJudged(
    `calls that fail after emptied, which may only lack the data of the set-up (${problem?.kind === 'rejects' ? summaryOf(problem.reason, run, REASON_LENGTH_MAX) : 'no answer'})`,
  );

/** Whether the run without a fault has shown anything that a run with a fault can be compared with. */
export const isUsable = ({ calls, listeners, periodic }: UsualRecovery): boolean =>
  listeners.length + periodic.length > 0 ||
  [...calls.values()].some(({ problem, clients }) => problem === null || clients.length > 0);

/** Says what the check cannot judge. */
export const baselineRemarks = (baseline: UsualRecovery, run: RunWording): readonly Remark[] => {
  const problem = [...baseline.calls.values()].find((usual) => usual.problem !== null)?.problem;
  if (!problem) return [];
  const why = laterCallText(problem, run);
  return [
    isUsable(baseline) ? notJudged(`the recovery beyond replies and listeners, since ${why}`) : unjudgedRecovery(why),
  ];
};
