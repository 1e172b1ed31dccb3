/**
 * Two invariants about servers that exit unexpectedly, checked from their logs and exit statuses.
 *
 *   no-crash          no failed assertion, panic, fatal signal or endless loop, in a server or in its child
 *   loads-own-files   a server starts with the files that it wrote
 *
 * Not checked: terminations by the platform, DEBUG commands that crash a server, documented reactions to a failing disk
 * or to an error in the replication stream, and files changed by a fault, a start script or a newer version.
 */
import { commandText } from '../../base/schema/commandWords.ts';
import { type CauseId, MICROS_PER_MS } from '../../../engine/core/units.ts';
import { type ProcessEnd, type SimProcess, type Software, TERMINATED } from '../../world/machine/simProcess.ts';
import type { StrikeReport } from '../../model/report.ts';
import type { ExpandedScenario } from '../../model/scenario.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { directiveOf } from '../../model/topology/topology.ts';
import type { Observation } from '../check.ts';
import { DefectViolations, SeparateViolations } from '../evidence/defectViolations.ts';
import { isSameOrNewer } from '../views/releases.ts';
import type { NamedResult } from '../excuses/excuses.ts';

const CRASH_CHECK = 'no-crash';
const FILES_CHECK = 'loads-own-files';

/** The exit status of a process killed by a signal is this value plus the signal number. */
const SIGNALLED = 128;
const READY = /^(?:Ready to accept connections|The server is now ready|Sentinel ID is)/;
const CRASH = /^(?:==> (.* is not true)|Guru Meditation: (.*?)(?: #\S+)?$|\w+ [\d.]+ (crashed by signal: \d+))/;
const CHILD_CRASHED = /terminated by signal (?:4|6|7|8|11)$/;
/** Matches the intended panics under `replica-ignore-disk-write-errors no` and `propagation-error-behavior panic`. */
const DOCUMENTED = /^Replica was unable to write command to disk|^This \w+ panicked sending an error/;
const DATA_REJECTED =
  /^(?:Bad file format reading|Short read or OOM loading DB|Internal error in RDB reading|Wrong RDB checksum|Fatal error loading the DB|Unknown command .* reading the append only file|Error reading the RDB (?:preamble|base)|The AOF file .* doesn't exist|Fatal error: can't open the append log|\*\*\* FATAL AOF MANIFEST|Unrecoverable error reading the append only)/;
/** Matches the intended refusal of a truncated AOF part that is not the last. Only a power loss can cause this. */
const CUT_OFF = /^Fatal error: the truncated file is not the last/;
const TAIL_REJECTED = /^Unexpected end of file reading the append only file/;
const NEWER_FORMAT = /^Can't handle RDB format version/;
const CONFIG_REJECTED = /^>>> /;
const NODES_REJECTED = /^Unrecoverable error: corrupted cluster config file/;
const MANIFEST_REJECTED = /FATAL AOF MANIFEST/;
const REJECTIONS: readonly RegExp[] = [DATA_REJECTED, CUT_OFF, TAIL_REJECTED, CONFIG_REJECTED, NODES_REJECTED];
/** A frame of a stack trace that names its function. */
const FRAME = /\((\w+)[\w.]*\+0x[0-9a-f]+\)/;
/**
 * A server that is restarting after a failed start still counts as down for a while: twice the time that the failed
 * start ran, plus this margin.
 */
const START_SLACK_MS = 1000;

interface Exit {
  readonly process: SimProcess;
  readonly software: Software | null;
  readonly atMs: number;
  /** The process's start count when it exited. */
  readonly start: number;
  readonly ranMs: number;
  readonly event: CauseId;
  /** The log line that gives the reason for the exit. */
  readonly reason: string;
  /** Detail from later log lines: the function that received a signal, or what is wrong with a rejected directive. */
  detail: string | null;
  readonly isHang: boolean;
  /**
   * Whether the crash was in a forked child rather than the server. Set when the server logs the child's termination.
   */
  isChild?: true;
}

/** What a process has logged since its start. */
interface StartLog {
  /** The version that a plan step has switched the process to, if any. */
  readonly version: SimProcess['version'];
  isReady: boolean;
  last: string;
  /** The crash in the latest crash report. It may be a child's crash, which the server survives. */
  crash: Exit | null;
  rejection: string | null;
  rejectionDetail: string | null;
  /** Whether the server found a snapshot of a newer version. A replica saves its primary's snapshot before loading it. */
  hasNewerFile?: true;
}

export class ServerExits {
  private readonly lives: Map<SimProcess, StartLog> = new Map();
  /** The version of each process when it last became ready, which is the version that wrote its files. */
  private readonly writers: Map<SimProcess, Pick<SimProcess, 'version' | 'software'>> = new Map();
  private readonly crashes: Exit[] = [];
  private readonly rejections: Exit[] = [];
  private starts = 0;
  private restarts = 0;

  logged(process: SimProcess, message: string): void {
    const life = this.lifeOf(process);
    const previous = life.last;
    // Do not overwrite an intended panic's message: the engine may log further lines before the process exits.
    if (!DOCUMENTED.test(life.last)) life.last = message;
    if (message.includes('BUG REPORT START')) life.crash = null;
    const [, ...reasons] = CRASH.exec(message) ?? [];
    const reason = reasons.find((candidate) => candidate !== undefined);
    if (reason !== undefined && life.crash === null) {
      life.crash = exitOf(process, reason);
      this.crashes.push(life.crash);
    }
    if (previous === 'EIP:' && life.crash?.reason.startsWith('crashed by signal') === true)
      life.crash.detail ??= FRAME.exec(message)?.[1] ?? null;
    if (life.crash !== null && CHILD_CRASHED.test(message)) {
      life.crash.isChild = true;
      life.crash = null;
    }
    if (life.isReady) return;
    life.isReady = READY.test(message);
    if (life.isReady) this.writers.set(process, { version: life.version, software: process.software });
    if (CONFIG_REJECTED.test(previous) && message !== '') life.rejectionDetail ??= message;
    if (NEWER_FORMAT.test(message)) life.hasNewerFile = true;
    if (REJECTIONS.some((pattern) => pattern.test(message))) life.rejection ??= message;
  }

  ended(process: SimProcess, end: ProcessEnd): void {
    const life = this.lives.get(process);
    this.lives.delete(process);
    if (life === undefined || end.kind !== 'exit' || end.why !== undefined || life.crash !== null) return;
    const { isReady, rejection, rejectionDetail } = life;
    if (end.status > SIGNALLED && end.status !== TERMINATED) this.crashes.push(exitOf(process, life.last));
    else if (end.status !== 0 && !isReady && rejection !== null && this.mustRead(process, life))
      this.rejections.push({ ...exitOf(process, rejection), detail: rejectionDetail });
  }

  results(scenario: ExpandedScenario, strikes: readonly StrikeReport[], hasApps: boolean): readonly NamedResult[] {
    const crashed = new SeparateViolations();
    const rejected = new DefectViolations('nodesFileTorn', () => new SeparateViolations());
    const [crashing, rejecting] = [new Map<SimProcess, Phrase>(), new Map<SimProcess, Phrase>()];
    const before = ({ process, atMs }: Exit): readonly StrikeReport[] =>
      strikes.filter(
        ({ targets = [], atMs: stepMs }) =>
          (stepMs ?? Infinity) <= atMs && (targets.includes(process.name) || targets.includes(process.machine.name)),
      );
    for (const exit of this.crashes.filter((crash) => !isExplained(crash, before(crash), hasApps))) {
      crashed.add(crashPhrase(exit), exit.event, [observeExit(exit)]);
      const isRepeated = this.crashes.some(
        ({ process, start }) => process === exit.process && start === exit.start - 1,
      );
      if (isRepeated && this.isStillDown(exit)) crashing.set(exit.process, crashPhrase(exit));
    }
    for (const exit of this.rejections) {
      const { process, software, reason } = exit;
      const steps = before(exit);
      const isOwn = !isTouched(exit, steps, scenario);
      const isTorn = NODES_REJECTED.test(reason) && steps.some(({ entry }) => entry.do === 'fullDisk');
      const finding = rejectionPhrase(exit);
      if (isOwn)
        rejected.add(finding, exit.event, [observeExit(exit)], isTorn ? { name: process.name, software } : null);
      if ((isOwn || process.machine.disk.isDamaged) && this.isStillDown(exit)) rejecting.set(process, finding);
    }
    return [
      {
        name: CRASH_CHECK,
        isSafety: true,
        failingStarts: crashing,
        ...crashed.result(this.starts, phrase('compared.starts')),
      },
      {
        name: FILES_CHECK,
        isSafety: true,
        failingStarts: rejecting,
        ...rejected.result(this.restarts, phrase('compared.restarts')),
      },
    ];
  }

  /**
   * Whether rejecting its files at this start would be a bug. A server must load what the same version wrote. After an
   * upgrade it must load the old data, but may reject old configuration directives.
   */
  private mustRead(process: SimProcess, { version, rejection, hasNewerFile }: StartLog): boolean {
    const writer = this.writers.get(process);
    if (version === null || version === writer?.version) return process.starts > 1 && hasNewerFile !== true;
    const [now, then] = [process.software, writer?.software ?? null];
    return now !== null && then !== null && isSameOrNewer(now, then) && !CONFIG_REJECTED.test(rejection ?? '');
  }

  /** Whether the process has been down since this exit, or is only in its next attempt to start. */
  private isStillDown({ process, start, ranMs }: Exit): boolean {
    if (process.state === 'dead') return process.starts === start;
    const isStarting = process.starts === start + 1 && this.lives.get(process)?.isReady !== true;
    return isStarting && ranMsOf(process) <= 2 * ranMs + START_SLACK_MS;
  }

  private lifeOf(process: SimProcess): StartLog {
    const known = this.lives.get(process);
    if (known !== undefined) return known;
    const { version } = process;
    const life = { version, isReady: false, last: '', crash: null, rejection: null, rejectionDetail: null };
    this.lives.set(process, life);
    this.starts++;
    if (process.starts > 1) this.restarts++;
    return life;
  }
}

const ranMsOf = ({ kernel, startedAt }: SimProcess): number => (kernel.now - startedAt) / MICROS_PER_MS;

const exitOf = (process: SimProcess, reason: string): Exit => ({
  process,
  software: process.software,
  atMs: process.kernel.now / MICROS_PER_MS,
  start: process.starts,
  ranMs: ranMsOf(process),
  event: process.kernel.lastId,
  reason,
  detail: null,
  isHang: process.hungStart === process.starts,
});

const nodeAndTime = ({ process, atMs }: Exit): { readonly node: string; readonly at: number } => ({
  node: process.name,
  at: Math.floor(atMs) / 1000,
});

const crashPhrase = (exit: Exit): Phrase => {
  const { isHang, reason: line, detail: name } = exit;
  const reason = name === null ? line : phrase('exit.inFunction', { line, name });
  const { node, at } = nodeAndTime(exit);
  if (isHang) return phrase('exit.hung', { node, at });
  return phrase('exit.crashed', { node: exit.isChild === true ? phrase('exit.childOf', { node }) : node, at, reason });
};

const fileOf = (line: string): Phrase => {
  if (CONFIG_REJECTED.test(line)) return phrase('exit.configFile');
  if (NODES_REJECTED.test(line)) return phrase('exit.nodesFile');
  if (MANIFEST_REJECTED.test(line)) return phrase('exit.manifest');
  return phrase(/AOF|append|truncated file|RDB (?:preamble|base)/.test(line) ? 'exit.aof' : 'exit.snapshot');
};

const rejectionPhrase = (exit: Exit): Phrase => {
  const { reason: line, detail: why } = exit;
  const values = { file: fileOf(line), line };
  const reason = why === null ? phrase('exit.rejects', values) : phrase('exit.rejectsBecause', { ...values, why });
  return phrase('exit.rejected', { ...nodeAndTime(exit), reason });
};

const observeExit = ({ process: { name: node }, atMs, reason }: Exit): Observation => ({
  at: atMs * MICROS_PER_MS,
  node,
  what: phrase('seen.exits', { node, reason }),
});

/**
 * Whether a crash is expected: an intended panic, a damaged disk, or a command such as DEBUG SEGFAULT. If a simulated
 * server crashes while user applications run, they are assumed to have sent such a command.
 */
const isExplained = ({ process, reason }: Exit, steps: readonly StrikeReport[], hasApps: boolean): boolean =>
  DOCUMENTED.test(reason) ||
  process.machine.disk.isDamaged ||
  (hasApps && !process.hasRunBinary) ||
  steps.some(({ entry }) => /^debug (?:segfault|panic|assert|oom)/i.test(commandText(entry.with?.['argv'])));

/** Whether anything other than the server may have affected the rejected file's contents. */
const isTouched = (
  { process, reason }: Exit,
  steps: readonly StrikeReport[],
  { topology }: ExpandedScenario,
): boolean => {
  const spec = topology.processes.find(({ name }) => name === process.name);
  const had = (...kinds: readonly string[]): boolean => steps.some(({ entry }) => kinds.includes(entry.do));
  if (spec === undefined || process.machine.disk.isDamaged || had('ioError') || process.predecessor !== null)
    return true;
  if (spec.entrypoint?.script !== undefined || process.revision !== null) return true;
  if (CUT_OFF.test(reason)) return process.machine.powerLosses.length > 0;
  if (TAIL_REJECTED.test(reason)) return directiveOf(spec, 'aof-load-truncated')?.[0] === 'no' || had('command');
  if (NODES_REJECTED.test(reason)) return spec.entrypoint !== undefined;
  return CONFIG_REJECTED.test(reason) && (spec.entrypoint !== undefined || had('fullDisk'));
};
