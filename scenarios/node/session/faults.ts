/** The faults of the scenario language as methods, for `simulate` and `up`. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { AT_COMMAND } from '../../../sim/fault/commandKind.ts';
import type { CommandFault, StepKindName } from '../../../sim/base/text/stepKindName.ts';
import type { Step, StrikeReport } from '../../../sim/index.ts';
import type { Strike, Target } from '../../../sim/run/validate/planInput.ts';
import { FREE_TEXT } from '../../../sim/base/schema/stored.ts';
import { checkArgument, checkOptions, integer, isObject, predicateField } from '../../authoring/checkOptions.ts';

/** The name of a server or machine, or a role. `primary` means the current primary, unless a server has that name. */
export type FaultTarget = 'primary' | 'replica' | 'sentinel' | Target;

/** A plan step whose `do` is checked by the compiler if it is a string literal. */
export type NamedStep<Name extends string> = Step & {
  readonly do: string extends Name ? Name : Name extends StepKindName ? Name : StepKindName;
};

type OptionsOf<Entry> = Pick<Entry, 'forMs' & keyof Entry> &
  ('with' extends keyof Entry ? Omit<NonNullable<Entry['with']>, 'from' | 'groups'> : unknown);

/** The parameters of a fault, and `forMs` if it has a duration. Without `forMs`, it lasts until `heal`. */
export type FaultOptions<Name extends StepKindName> = OptionsOf<Extract<Strike, { readonly do: Name }>>;

type OptionalIfEmpty<Options> = Partial<Options> extends Options ? [options?: Options] : [options: Options];

/** Injects a fault, and resolves when it has begun. Rejects if its target matches nothing. */
export type Fault<Name extends StepKindName> = (
  target: FaultTarget,
  ...options: OptionalIfEmpty<FaultOptions<Name>>
) => Promise<StrikeReport>;

/** Injects a DNS fault, which takes no target. */
export type DnsFault<Name extends StepKindName> = (
  ...options: OptionalIfEmpty<FaultOptions<Name>>
) => Promise<StrikeReport>;

const stepOf = (name: StepKindName, target: string | undefined, options: unknown = {}): Step => {
  if (!isObject(options)) throw new ScenarioError(`${name}: the options must be an object, such as { forMs: 5000 }`);
  const { forMs, ...rest } = options;
  const parameters = Object.entries(rest).filter(([, value]) => value !== undefined);
  return {
    do: name,
    ...(target !== undefined && { target }),
    ...(forMs !== undefined && { forMs }),
    ...(parameters.length > 0 && { with: Object.fromEntries(parameters) }),
  } as Step;
};

/** Options for the `atCommand` method of `Faults`. */
export interface AtCommandOptions {
  /** Only the commands of this machine count. Default: those of all machines. */
  readonly machine?: string;
  /** Which match is hit, counted from 1. Default: the next. */
  readonly nth?: number;
  /** The length of a delay or a pause. Default: 3 s. */
  readonly forMs?: number;
}

const LENGTH = predicateField('a positive number of milliseconds', (value) => typeof value === 'number' && value > 0);

/** Returns the step for a call of `atCommand`. */
export const atCommandStep = (command: string, fault: CommandFault, options: AtCommandOptions): Step => {
  checkArgument(AT_COMMAND, 'pattern', command, FREE_TEXT);
  checkArgument(AT_COMMAND, 'fault', fault, FREE_TEXT);
  checkOptions(AT_COMMAND, options, { machine: FREE_TEXT, nth: integer(1), forMs: LENGTH });
  const { machine, nth, forMs } = options;
  return stepOf(AT_COMMAND, machine, { command, fault, nth, forMs });
};

/** The faults of `simulate` and `up`. docs/reference/scenarios.md has their details. */
export class Faults {
  /** Kills a process, like `kill -9`. */
  readonly kill: Fault<'kill'> = this.fault('kill');
  /** Stops a process gracefully, like `docker stop`. */
  readonly terminate: Fault<'terminate'> = this.fault('terminate');
  /** Freezes a process, like SIGSTOP or a long garbage collection. */
  readonly pause: Fault<'pause'> = this.fault('pause');
  /** Makes a server `times` times slower. */
  readonly slow: Fault<'slow'> = this.fault('slow');
  /** Cuts the power of a machine. */
  readonly power: Fault<'power'> = this.fault('power');
  /** Replaces a container, which keeps only the data on its volume. */
  readonly recreate: Fault<'recreate'> = this.fault('recreate');
  /** Reboots a machine with another `address`. */
  readonly newAddress: Fault<'newAddress'> = this.fault('newAddress');
  /** Steps the wall clock of a machine by `byMs`. */
  readonly clockJump: Fault<'clockJump'> = this.fault('clockJump');
  /** Makes the clocks of a machine run fast or slow by `ppm`. */
  readonly drift: Fault<'drift'> = this.fault('drift');
  /** Adds `delayMs` of latency to the links of a machine, or only to those with the machine `to`. */
  readonly clog: Fault<'clog'> = this.fault('clog');
  /** Adds a random latency of up to `upToMs`. */
  readonly jitter: Fault<'jitter'> = this.fault('jitter');
  /** Drops `percent` percent of the packets. */
  readonly lossy: Fault<'lossy'> = this.fault('lossy');
  /** Limits the links to `bytesPerSecond`. */
  readonly bandwidth: Fault<'bandwidth'> = this.fault('bandwidth');
  /** Resets the TCP connections of a machine. This is the step `reset`. */
  readonly resetConnections: Fault<'reset'> = this.fault('reset');
  /** Makes DNS stop replying. */
  readonly silentNames: DnsFault<'silentNames'> = this.fault('silentNames').bind(null, undefined);
  /** Delays DNS by `delayMs`. */
  readonly slowNames: DnsFault<'slowNames'> = this.fault('slowNames').bind(null, undefined);
  /** Makes DNS resolve `name` to the machine `to`, or to nothing. */
  readonly wrongName: DnsFault<'wrongName'> = this.fault('wrongName').bind(null, undefined);
  /** Adds `byMs` to each fsync. */
  readonly slowDisk: Fault<'slowDisk'> = this.fault('slowDisk');
  /** Makes fsync hang. */
  readonly stuckDisk: Fault<'stuckDisk'> = this.fault('stuckDisk');
  /** Fills a disk. */
  readonly fullDisk: Fault<'fullDisk'> = this.fault('fullDisk');
  /** Makes the reads, writes or syncs of a disk fail. */
  readonly ioError: Fault<'ioError'> = this.fault('ioError');
  /** Makes a disk ignore fsync. */
  readonly lyingFsync: Fault<'lyingFsync'> = this.fault('lyingFsync');
  /** Makes a power loss leave partly written data. */
  readonly tornWrites: Fault<'tornWrites'> = this.fault('tornWrites');
  /** Makes a power loss undo the renames that were not synced. */
  readonly undoneRename: Fault<'undoneRename'> = this.fault('undoneRename');
  /** Corrupts a `file`. */
  readonly bitRot: Fault<'bitRot'> = this.fault('bitRot');

  /** Partitions one or more machines from all others, or only from the machines in `from`. */
  readonly partition = async (
    side: FaultTarget | readonly FaultTarget[],
    options: FaultOptions<'partition'> & { readonly from?: FaultTarget | readonly FaultTarget[] } = {},
  ): Promise<StrikeReport> => {
    if (!isObject(options as unknown))
      throw new ScenarioError(
        "partition: expected one side and options, as in partition(['primary', 'a'], { from: 'n2' })",
      );
    const { from = 'the others', ...rest } = options;
    return this.injectStep(stepOf('partition', undefined, { ...rest, groups: [[side].flat(), [from].flat()] }));
  };

  /**
   * Arms one fault for the next command that matches a pattern, such as `INCR stock` or `SET order:*`, and resolves
   * once it is armed. The test fails if no such command comes.
   */
  readonly atCommand = async (
    pattern: string,
    fault: CommandFault,
    options: AtCommandOptions = {},
  ): Promise<StrikeReport> => this.injectStep(atCommandStep(pattern, fault, options));

  /**
   * Ends all faults and starts the servers that are down. With a target, it affects only that target's processes and
   * machines. This is the plan step `repair`; the plan step `heal` ends only network faults.
   */
  readonly heal = (target?: FaultTarget): Promise<StrikeReport> => this.injectStep(stepOf('repair', target));

  private readonly injectStep: (step: Step) => Promise<StrikeReport>;

  constructor(inject: (step: Step) => Promise<StrikeReport>) {
    this.injectStep = inject;
  }

  private fault(name: StepKindName): (target: string | undefined, options?: unknown) => Promise<StrikeReport> {
    return async (target, options) => this.injectStep(stepOf(name, target, options));
  }
}
