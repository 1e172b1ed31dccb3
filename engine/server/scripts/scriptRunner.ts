/**
 * Runs scripts and functions, one at a time. A script that exceeds `busy-reply-threshold` continues in slices, between
 * which other clients get BUSY. It can be killed as long as it has not written.
 *
 *     none --begin--> running --(over within the threshold)--> none
 *                        '--(threshold)--> slow --(over, or killed)--> none
 *
 * Source: script.c of Redis 7.0 (scriptPrepareForRun, scriptInterrupt, scriptKill), for behaviour and messages.
 */
import type { Host } from '../../host.ts';
import type { Bytes } from '../../core/bytes.ts';
import { assert } from '../../core/errors.ts';
import { type Micros, ms, MICROS_PER_MS } from '../../core/units.ts';
import type { Client } from '../../commands/client.ts';
import { type ErrorReply, NO_REPLY, OK, type Reply, error } from '../../protocol/reply.ts';
import { PRIMARY_DOWN_ERROR } from '../../protocol/wireNames.ts';
import type { RunStep, ScriptRun } from '../../scripting/scriptEngine.ts';
import type { BlockedClients } from '../clients/blockedClients.ts';
import type { Config } from '../config/config.ts';
import type { ScriptCalls } from './scriptCalls.ts';
import { COMPATIBLE, type ScriptFlags } from './scriptFlags.ts';
import type { DispatchDependencies } from '../dispatch.ts';
import { productErrors } from '../state/productErrors.ts';
import type { Suspension } from './suspension.ts';

/** The number of Lua instructions executed between two checks of the clock. */
const SLICE_INSTRUCTIONS = 100_000;

export type ScriptKind = 'script' | 'function';

export interface ScriptRunnerDependencies extends Pick<
  DispatchDependencies,
  'eviction' | 'persistence' | 'primarySide' | 'replicaSide' | 'state'
> {
  readonly host: Host;
  readonly config: Config;
  readonly blocked: BlockedClients;
  readonly suspension: Suspension;
  readonly isClustered: boolean;
  readonly calls: ScriptCalls;
  /** Called with a slow script's reply when the script finishes. */
  wake(reply: Reply): void;
  /** Returns the error reply for an unexpected exception, or rethrows it if the script has changed data. */
  handleUnexpectedError(failure: unknown, isChanged: boolean): ErrorReply;
}

/** A client's request to run a script or function. */
export interface ScriptRequest {
  readonly client: Client;
  readonly kind: ScriptKind;
  /** The script's SHA-1, or the function's name. */
  readonly name: Bytes;
  readonly argv: readonly Bytes[];
  readonly keys: readonly Bytes[];
  readonly flags: ScriptFlags;
  /** Whether the command is EVAL_RO, EVALSHA_RO or FCALL_RO. */
  readonly isReadOnlyCommand: boolean;
  start(): ScriptRun;
}

interface RunningScript extends ScriptRequest {
  readonly run: ScriptRun;
  readonly startedMicros: Micros;
  isKilled: boolean;
}

const NOT_BUSY = error('NOTBUSY No scripts in execution right now.');
const OF_PRIMARY = error(
  'UNKILLABLE The busy script was sent by a master instance in the context of replication and cannot be killed.',
);
const HAS_WRITTEN = error(
  'UNKILLABLE Sorry the script already executed write commands against the dataset. You can either wait the ' +
    'script termination or kill the server in a hard way using the SHUTDOWN NOSAVE command.',
);
const KILL_COMMAND: Readonly<Record<ScriptKind, string>> = { script: 'SCRIPT KILL', function: 'FUNCTION KILL' };

const NO_CLUSTER = error("ERR Can not run script on cluster, 'no-cluster' flag is set.");
const STALE = error(
  "MASTERDOWN Link with MASTER is down, replica-serve-stale-data is set to 'no' and 'allow-stale' flag is not set " +
    'on the script.',
);
const STALE_COMPATIBLE = error(PRIMARY_DOWN_ERROR);
const READ_ONLY_REPLICA = error('READONLY Can not run script with write flag on readonly replica');
const WRITES_BY_READ_ONLY = error('ERR Can not execute a script with write flag using *_ro command.');
const NO_REPLICAS = error('NOREPLICAS Not enough good replicas to write.');
const NO_MEMORY = error("OOM allow-oom flag is not set on the script, can not run it when used memory > 'maxmemory'");

export class ScriptRunner {
  private readonly deps: ScriptRunnerDependencies;
  /** The slow script that is making the server reply BUSY, if any. */
  private running: RunningScript | null = null;

  constructor(deps: ScriptRunnerDependencies) {
    this.deps = deps;
  }

  /** Runs a script from a command handler. Returns its reply, or `NO_REPLY` if it is slow and continues in slices. */
  run(request: ScriptRequest): Reply {
    assert(this.running === null, 'one script at a time');
    const refusal = this.refusal(request);
    if (refusal !== null) return refusal;
    const { calls, host } = this.deps;
    calls.begin(
      request.client,
      {
        isReadOnly: request.isReadOnlyCommand || (request.flags !== COMPATIBLE && request.flags.includes('no-writes')),
        mayCrossSlots: request.flags === COMPATIBLE || request.flags.includes('allow-cross-slot-keys'),
        mayExceedMemory: request.flags !== COMPATIBLE && request.flags.includes('allow-oom'),
      },
      request.keys,
    );
    return this.firstSteps({
      ...request,
      run: request.start(),
      startedMicros: host.monotonicMicros(),
      isKilled: false,
    });
  }

  /** Handles SCRIPT KILL and FUNCTION KILL. */
  kill(kind: ScriptKind): Reply {
    const { running } = this;
    if (running === null) return NOT_BUSY;
    if (running.client.kind === 'primary') return OF_PRIMARY;
    if (this.deps.calls.hasWritten) return HAS_WRITTEN;
    if (running.kind !== kind) return productErrors(this.deps.config.version).busy[running.kind];
    running.isKilled = true;
    running.run.kill('Script killed by user with SCRIPT KILL...');
    return OK;
  }

  /** The slow script or function that is running, if any, for FUNCTION STATS. */
  get current(): {
    readonly name: Bytes;
    readonly argv: readonly Bytes[];
    readonly elapsedMs: number;
    readonly kind: ScriptKind;
  } | null {
    const { running } = this;
    return running === null
      ? null
      : { name: running.name, argv: running.argv, elapsedMs: this.elapsedMs(running), kind: running.kind };
  }

  /** Runs the script without serving other clients, until it finishes or reaches `busy-reply-threshold`. */
  private firstSteps(running: RunningScript): Reply {
    const { blocked, config, host, suspension } = this.deps;
    const { kind, closed } = running.client;
    // The AOF replay client also has the kind `primary`, but is not among the connected clients.
    const maySuspend = !closed && (kind === 'normal' || (kind === 'primary' && this.primaries().length === 0));
    for (;;) {
      const step = running.run.step(SLICE_INSTRUCTIONS);
      if (step.done) return step.reply;
      if (!maySuspend || this.elapsedMs(running) < config.number('busy-reply-threshold')) continue;
      host.log(
        'warning',
        `Slow script detected: still in execution after ${this.elapsedMs(running)} milliseconds. You can try killing ` +
          `the script using the ${KILL_COMMAND[running.kind]} command. Script name is: ${running.name}.`,
      );
      suspension.busyReply = productErrors(config.version).busy[running.kind];
      suspension.request(null);
      this.running = running;
      blocked.blockOnHost(running.client);
      // The replication stream from the primary must also wait for the script.
      for (const link of this.primaries()) blocked.blockOnHost(link);
      host.setTimer(ms(0), () => this.slice(running));
      return NO_REPLY;
    }
  }

  private slice(running: RunningScript): void {
    const { host } = this.deps;
    const step = this.nextStep(running);
    if (!step.done) {
      host.setTimer(ms(0), () => this.slice(running));
      return;
    }
    this.running = null;
    if (running.isKilled) host.log('notice', 'Lua script killed by user with SCRIPT KILL.');
    for (const link of this.primaries()) this.deps.blocked.release(link);
    this.deps.wake(step.reply);
  }

  private nextStep({ run }: RunningScript): RunStep {
    try {
      return run.step(SLICE_INSTRUCTIONS);
    } catch (failure) {
      return { done: true, reply: this.deps.handleUnexpectedError(failure, this.deps.calls.hasWritten) };
    }
  }

  private primaries(): readonly Client[] {
    return [...this.deps.state.clients.values()].filter(({ kind }) => kind === 'primary');
  }

  private elapsedMs({ startedMicros }: RunningScript): number {
    return Math.floor((this.deps.host.monotonicMicros() - startedMicros) / MICROS_PER_MS);
  }

  /** Returns an error if the script's flags do not let it run in the node's current state, or else null. */
  private refusal({ client, flags, isReadOnlyCommand }: ScriptRequest): ErrorReply | null {
    const { config, eviction, isClustered, persistence, primarySide, replicaSide } = this.deps;
    const isReplica = replicaSide.primary !== null;
    const isStale = isReplica && replicaSide.state !== 'connected' && !config.flag('replica-serve-stale-data');
    if (flags === COMPATIBLE) return isStale ? STALE_COMPATIBLE : null;
    if (flags.includes('no-cluster') && isClustered) return NO_CLUSTER;
    if (isStale && !flags.includes('allow-stale')) return STALE;
    if (flags.includes('no-writes') || client.kind === 'primary') return null;
    if (isReplica && config.flag('replica-read-only')) return READ_ONLY_REPLICA;
    if (persistence.denial() !== null) return productErrors(config.version).notSavedForScripts;
    if (isReadOnlyCommand) return WRITES_BY_READ_ONLY;
    if (!isReplica && !primarySide.hasEnoughReplicas) return NO_REPLICAS;
    return eviction.hasRoom || flags.includes('allow-oom') ? null : NO_MEMORY;
  }
}
