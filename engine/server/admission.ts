/**
 * Decides whether a request may run now: whether it is valid, whether the node's state allows it, and whether it must
 * wait. The checks are in Redis's order, because the first failure determines the reply.
 * Source: server.c of Redis 7.0 (processCommand).
 */
import type { Host } from '../host.ts';
import type { Bytes } from '../core/bytes.ts';
import { type MarkName, mark } from '../core/marks.ts';
import type { Client } from '../commands/client.ts';
import type { RequestEffects } from '../commands/command.ts';
import { refusalWhileSubscribed } from '../commands/pubsub/pubsub.ts';
import { type ErrorReply, error } from '../protocol/reply.ts';
import { PRIMARY_DOWN_ERROR } from '../protocol/wireNames.ts';
import type { PrimarySide } from '../replication/primarySide.ts';
import type { ReplicaSide } from '../replication/replicaSide.ts';
import type { PlantedBugs } from '../replication/services.ts';
import { NO_AUTH, refusalByAcl } from './access/aclGate.ts';
import { arityError, isEnabledForClient } from './catalogue/commandLookup.ts';
import type { Command } from './catalogue/commandTable.ts';
import type { Pause } from './clients/pause.ts';
import type { Config } from './config/config.ts';
import { type Eviction, OUT_OF_MEMORY } from './memory/eviction.ts';
import { productErrors } from './state/productErrors.ts';
import type { Persistence } from './persistence/persistence.ts';
import type { Suspension } from './scripts/suspension.ts';
import type { ServerState } from './state/serverState.ts';

export interface AdmissionDependencies {
  readonly host: Host;
  readonly config: Config;
  readonly state: ServerState;
  readonly primarySide: PrimarySide;
  readonly replicaSide: ReplicaSide;
  readonly persistence: Persistence;
  readonly pause: Pause;
  readonly eviction: Eviction;
  readonly bugs: PlantedBugs;
}

/**
 * Commands that end a transaction, and so are allowed inside MULTI above `maxmemory`. EXEC is allowed only if its
 * queued commands are.
 */
const ENDS_MULTI: readonly string[] = ['exec', 'discard', 'quit', 'reset'];
/** Commands that run between MULTI and EXEC, instead of being queued. */
const RUNS_IN_MULTI: readonly string[] = ['exec', 'discard', 'multi', 'watch', 'quit', 'reset'];

/** Returns whether the command is queued for EXEC instead of running now. */
export const isQueued = (client: Client, command: Command): boolean =>
  client.transaction !== null && !RUNS_IN_MULTI.includes(command.name);

export class Admission {
  private readonly deps: AdmissionDependencies;
  private readonly suspension: Suspension;
  /** Reads the wall clock. The closure is created once, because it is passed as an argument on every request. */
  private readonly wallMs = (): number => this.deps.host.wallMs();

  constructor(deps: AdmissionDependencies, suspension: Suspension) {
    this.deps = deps;
    this.suspension = suspension;
  }

  /** Returns whether CLIENT PAUSE delays the request. The primary's stream is delayed too. Only replicas are exempt. */
  mustWait(client: Client, command: Command, effects: RequestEffects): boolean {
    if (client.kind === 'replica' || !this.deps.pause.isActive) return false;
    const scope = this.deps.pause.scope(this.deps.host.wallMs());
    if (scope === null) return false;
    return (
      scope === 'all' ||
      effects.mayReachReplicas ||
      (command.name === 'exec' && client.transaction?.mayReachReplicas === true)
    );
  }

  /** Returns the error for a request that is rejected in any node state (arity, authentication, ACL), or null. */
  refusal(client: Client, command: Command, argv: readonly Bytes[]): ErrorReply | null {
    const wrong = arityError(command, argv.length);
    if (wrong !== null) return wrong;
    if (command.name === 'debug' && !isEnabledForClient(this.deps.config, 'enable-debug-command', client))
      return DEBUG_REFUSED;
    if (!command.needsNoAuth && this.deps.config.acl.mustAuthenticate(client)) return NO_AUTH;
    if (client.transaction !== null && !command.allowedInMulti) return NOT_IN_MULTI;
    return refusalByAcl(this.deps.config.acl, client, command, argv, this.wallMs);
  }

  /**
   * Returns an error if the node's current state forbids the command, or null. EXEC is judged by its queued commands.
   */
  refusalByState(client: Client, command: Command, effects: RequestEffects): ErrorReply | null {
    const { config, replicaSide, primarySide, persistence, state, bugs } = this.deps;
    const queued = command.name === 'exec' ? client.transaction : null;
    const writes = effects.isWrite || queued?.writes === true;
    const isReplica = replicaSide.primary !== null;
    const oomError = this.refusalForMemory(client, command, effects);
    if (oomError !== null) return oomError;
    const denial = writes || command.name === 'ping' ? persistence.denial() : null;
    if (denial !== null) return this.marked('misconfRefused', denial);
    if (writes && !isReplica && !primarySide.hasEnoughReplicas) return this.marked('minReplicasRefused', NO_REPLICAS);
    if (writes && isReplica && config.flag('replica-read-only') && !bugs.replicaTakesWrites)
      return this.marked('readOnlyRefused', READONLY);
    const listening = refusalWhileSubscribed(client, command.name);
    if (listening !== null) return listening;
    if (
      isReplica &&
      replicaSide.state !== 'connected' &&
      !config.flag('replica-serve-stale-data') &&
      !(effects.allowedWhenStale && queued?.allowedWhenStale !== false)
    )
      return PRIMARY_DOWN_REPLY;
    if (state.asyncLoading) {
      if (command.refusedInAsyncLoading || queued?.refusedInAsyncLoading === true)
        return productErrors(config.version).loading;
    } else if (state.loading && !(command.allowedWhileLoading && queued?.allowedWhileLoading !== false)) {
      return this.marked('loadingRefused', productErrors(config.version).loading);
    }
    if (this.suspension.isActive && !command.allowedWhenBusy) return this.suspension.busyReply;
    if (client.kind !== 'replica' && !client.isMonitor) return null;
    return effects.mayReachReplicas || command.flags.includes('readonly') ? NOT_FOR_REPLICAS : null;
  }

  /**
   * Evicts keys if necessary, and returns an OOM error if the command needs memory that cannot be freed. With
   * `replica-ignore-maxmemory no`, this also rejects the primary's commands, so the replica misses data.
   */
  refusalForMemory(client: Client, command: Command, effects: RequestEffects): ErrorReply | null {
    const { config, eviction } = this.deps;
    if (!eviction.isOn || this.suspension.isActive || eviction.makeRoom()) return null;
    const isQueued = client.transaction !== null && !ENDS_MULTI.includes(command.name);
    const needsMemory =
      effects.deniesOom ||
      (isQueued && !config.version.behaviour.queuesWhenFull) ||
      (command.name === 'exec' && client.transaction?.deniesOom === true);
    return needsMemory ? OUT_OF_MEMORY : null;
  }

  private marked(name: MarkName, refusal: ErrorReply): ErrorReply {
    mark(this.deps.host, name);
    return refusal;
  }

  /** Returns whether a command from the primary may run despite disk errors. If it may not, the process exits. */
  mayWriteStream(command: Command): boolean {
    const { persistence } = this.deps;
    const isPing = command.name === 'ping';
    return (!command.isWrite && !isPing) || persistence.denial() === null || persistence.toleratesStream(isPing);
  }
}

const DEBUG_REFUSED = error(
  'ERR DEBUG command not allowed. If the enable-debug-command option is set to "local", you can run ' +
    'it from a local connection, otherwise you need to set this option in the configuration file, and then restart the server.',
);
const NOT_IN_MULTI = error('ERR Command not allowed inside a transaction');
const NOT_FOR_REPLICAS = error("ERR Replica can't interact with the keyspace");
const NO_REPLICAS = error('NOREPLICAS Not enough good replicas to write.');
const READONLY = error("READONLY You can't write against a read only replica.");
const PRIMARY_DOWN_REPLY = error(PRIMARY_DOWN_ERROR);
