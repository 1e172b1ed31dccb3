/**
 * Two invariants about servers that end by themselves, judged from their logs and exit statuses.
 *
 *   no-crash          no failed assertion, panic, fatal signal or endless loop, in a server or in its child
 *   loads-own-files   a server starts with the files that it wrote
 *
 * Not judged: what the platform ends, DEBUG commands that crash a server, the documented reactions to a failing disk or
 * to an error in the replication stream, and files that a fault, a start script or another version has touched.
 */
import { commandText } from '../../schema/commandWords.ts';
import { type CauseId, MICROS_PER_MS } from '../../../engine/core/units.ts';
import { type ProcessEnd, type SimProcess, TERMINATED } from '../../machine/simProcess.ts';
import type { StrikeReport } from '../../report.ts';
import type { ExpandedScenario } from '../../scenario.ts';
import { phrase } from '../../text/phrase.ts';
import { directiveOf } from '../../topology/topology.ts';
import { type Observation, Violations } from '../check.ts';
import type { NamedResult } from '../excuses/excuses.ts';

const CRASH_CHECK = 'no-crash';
const FILES_CHECK = 'loads-own-files';

/** A shell gives this status plus the number of the signal. */
const SIGNALLED = 128;
const READY = /^(?:Ready to accept connections|The server is now ready|Sentinel ID is)/;
const CRASH = /^(?:==> (.* is not true)|Guru Meditation: (.*?)(?: #\S+)?$|\w+ [\d.]+ (crashed by signal: \d+))/;
/** `replica-ignore-disk-write-errors no` and `propagation-error-behavior panic` ask for these. */
const DOCUMENTED = /^Replica was unable to write command to disk|^This \w+ panicked sending an error/;
const DATA_REJECTED =
  /^(?:Bad file format reading|Short read or OOM loading DB|Internal error in RDB reading|Wrong RDB checksum|Fatal error loading the DB|Unknown command .* reading the append only file|Error reading the RDB (?:preamble|base)|The AOF file .* doesn't exist|Fatal error: can't open the append log|\*\*\* FATAL AOF MANIFEST|Unrecoverable error reading the append only)/;
/** Only a power loss cuts off a file that is not the last, and the server refuses that by design. */
const CUT_OFF = /^Fatal error: the truncated file is not the last/;
const TAIL_REJECTED = /^Unexpected end of file reading the append only file/;
const CONFIG_REJECTED = /^(?:>>> |Unrecoverable error: corrupted cluster config file)/;

interface Exit {
  readonly process: SimProcess;
  readonly atMs: number;
  readonly event: CauseId;
  /** The line of its log that says why. */
  readonly reason: string;
  readonly isHang: boolean;
}

/** What a process has logged since its start. */
interface Life {
  isReady: boolean;
  last: string;
  hasCrashed: boolean;
  rejection: string | null;
}

export class ServerExits {
  private readonly lives: Map<SimProcess, Life> = new Map();
  private readonly crashes: Exit[] = [];
  private readonly rejections: Exit[] = [];
  private starts = 0;
  private restarts = 0;

  logged(process: SimProcess, message: string): void {
    const life = this.lifeOf(process);
    // The engine finishes its turn before it exits.
    if (!DOCUMENTED.test(life.last)) life.last = message;
    const [, ...reasons] = CRASH.exec(message) ?? [];
    const reason = reasons.find((one) => one !== undefined);
    if (reason !== undefined && !life.hasCrashed) {
      life.hasCrashed = true;
      this.crashes.push(exitOf(process, reason));
    }
    if (life.isReady) return;
    life.isReady = READY.test(message);
    if ([DATA_REJECTED, CUT_OFF, TAIL_REJECTED, CONFIG_REJECTED].some((pattern) => pattern.test(message)))
      life.rejection ??= message;
  }

  ended(process: SimProcess, end: ProcessEnd): void {
    const life = this.lives.get(process);
    this.lives.delete(process);
    if (life === undefined || end.kind !== 'exit' || end.why !== undefined || life.hasCrashed) return;
    if (end.status > SIGNALLED && end.status !== TERMINATED) this.crashes.push(exitOf(process, life.last));
    // An upgraded server may find what another version wrote.
    else if (
      end.status !== 0 &&
      !life.isReady &&
      life.rejection !== null &&
      process.starts > 1 &&
      process.version === null
    )
      this.rejections.push(exitOf(process, life.rejection));
  }

  results(scenario: ExpandedScenario, strikes: readonly StrikeReport[], hasApps: boolean): readonly NamedResult[] {
    const [crashed, rejected] = [new Violations(), new Violations()];
    const before = ({ process, atMs }: Exit): readonly StrikeReport[] =>
      strikes.filter(
        ({ targets = [], atMs: stepMs }) =>
          (stepMs ?? Infinity) <= atMs && (targets.includes(process.name) || targets.includes(process.machine.name)),
      );
    const valuesOf = ({ process, atMs, reason }: Exit): { node: string; at: number; reason: string } => ({
      node: process.name,
      at: Math.floor(atMs) / 1000,
      reason,
    });
    for (const exit of this.crashes.filter((one) => !isExplained(one, before(one), hasApps))) {
      const { node, at, reason } = valuesOf(exit);
      crashed.add(
        exit.isHang ? phrase('exit.hung', { node, at }) : phrase('exit.crashed', { node, at, reason }),
        exit.event,
        [observeExit(exit)],
      );
    }
    for (const exit of this.rejections)
      if (!isTouched(exit, before(exit), scenario))
        rejected.add(phrase('exit.rejected', valuesOf(exit)), exit.event, [observeExit(exit)]);
    return [
      { name: CRASH_CHECK, isSafety: true, ...crashed.result(this.starts, phrase('compared.starts')) },
      { name: FILES_CHECK, isSafety: true, ...rejected.result(this.restarts, phrase('compared.restarts')) },
    ];
  }

  private lifeOf(process: SimProcess): Life {
    const known = this.lives.get(process);
    if (known !== undefined) return known;
    const life = { isReady: false, last: '', hasCrashed: false, rejection: null };
    this.lives.set(process, life);
    this.starts++;
    if (process.starts > 1) this.restarts++;
    return life;
  }
}

const exitOf = (process: SimProcess, reason: string): Exit => ({
  process,
  atMs: process.kernel.now / MICROS_PER_MS,
  event: process.kernel.lastId,
  reason,
  isHang: process.hungStart === process.starts,
});

const observeExit = ({ process: { name: node }, atMs, reason }: Exit): Observation => ({
  at: atMs * MICROS_PER_MS,
  node,
  what: phrase('seen.exits', { node, reason }),
});

/** Only DEBUG crashes the engine in any other way, and an application can send it. */
const isExplained = ({ process, reason }: Exit, steps: readonly StrikeReport[], hasApps: boolean): boolean =>
  DOCUMENTED.test(reason) ||
  process.machine.disk.isDamaged ||
  (hasApps && !process.hasRunBinary) ||
  steps.some(({ entry }) => /^debug (?:segfault|panic|assert|oom)/i.test(commandText(entry.with?.['argv'])));

/** Whether anything but the server may have decided what is in the file. */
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
  return CONFIG_REJECTED.test(reason) && (spec.entrypoint !== undefined || had('fullDisk'));
};
