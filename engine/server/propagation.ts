/**
 * Propagates commands to the replication stream and the AOF. A command and all its nested commands form one execution
 * unit, which is propagated when the outermost command returns.
 * Source: server.c of Redis 7.0 (call, propagatePendingCommands, afterCommand), db.c (propagateDeletion).
 */
import type { Host } from '../host.ts';
import type { Bytes } from '../core/bytes.ts';
import type { Client } from '../commands/client.ts';
import type { Keyspace } from '../keyspace/keyspace.ts';
import type { StreamUnit } from '../protocol/streamUnit.ts';
import type { PrimarySide } from '../replication/primarySide.ts';
import type { ReplicaSide } from '../replication/replicaSide.ts';
import type { PlantedBugs } from '../replication/services.ts';
import { REPLICATE_TO_ALL, REPLICATE_TO_AOF } from '../scripting/scriptEngine.ts';
import type { Behaviour } from '../versions.ts';
import type { Command } from './catalogue/commandTable.ts';
import type { Persistence } from './persistence/persistence.ts';
import type { CallContext } from './state/callContext.ts';
import { ExecutionUnit } from './state/executionUnit.ts';
import type { ServerState } from './state/serverState.ts';

export interface PropagationDependencies {
  readonly host: Host;
  readonly keyspace: Keyspace;
  readonly state: ServerState;
  readonly primarySide: PrimarySide;
  readonly replicaSide: ReplicaSide;
  readonly persistence: Persistence;
  readonly bugs: PlantedBugs;
  readonly behaviour: Behaviour;
  readonly ignoresNotes: boolean;
}

/** The injected bug `writeNotPropagated` drops one execution unit in this many. */
const DROPPED_UNIT_PERIOD = 50;

export class Propagation {
  readonly unit: ExecutionUnit;
  /** Receives each command that has entered our replication stream, while slots are being exported. */
  streamListener: ((argv: readonly Bytes[]) => void) | null = null;
  private readonly deps: PropagationDependencies;
  private units = 0;

  constructor(deps: PropagationDependencies) {
    this.deps = deps;
    this.unit = new ExecutionUnit(deps.behaviour.selectsInTransactions);
  }

  /** Propagates the deletion of an expired key. */
  expired(database: number, key: Bytes): void {
    if (!this.deps.bugs.expiryNotPropagated) this.deleted(database, key, this.deps.keyspace.deletionNames.expire);
  }

  /** Propagates a deletion that the server made itself, as the command `name` (DEL or UNLINK). */
  deleted(database: number, key: Bytes, name: Bytes): void {
    this.removed(database, [name, key]);
  }

  /** Propagates `command` to represent a removal that the server made itself, such as an expiry. */
  removed(database: number, command: readonly Bytes[]): void {
    if (!this.hasConsumer) return;
    this.unit.add(database, command);
    if (this.unit.depth === 0) this.flushUnit(false);
  }

  /** Propagates writes that were collected outside any command, such as the deletions of an expiry cycle. */
  flushUnit(wrap: boolean): void {
    if (this.unit.isEmpty || this.unit.depth > 0) return;
    const { replicaSide, persistence } = this.deps;
    const unit = this.unit.take(wrap);
    if (replicaSide.primary === null) this.feed(unit);
    persistence.propagate(unit);
    persistence.seal();
  }

  private feed(unit: StreamUnit): void {
    this.deps.primarySide.feed(unit);
    if (this.streamListener !== null) for (const { argv } of unit.commands) this.streamListener(argv);
  }

  /**
   * Adds a finished command to the execution unit if it needs propagating, or the substitutes that its handler chose.
   */
  gather(context: CallContext, command: Command, argv: readonly Bytes[], client: Client): void {
    if (!this.hasConsumer) return;
    const database = client.databaseId;
    if (client.scriptTargets !== null && client.scriptTargets !== REPLICATE_TO_ALL) {
      this.gatherForScriptTargets(context, command, argv, client);
    } else if (context.substitutes !== null) {
      for (const substitute of context.substitutes) this.unit.add(database, substitute);
    } else if (context.changes > 0 && command.isWrite) {
      if (client.request === argv) this.unit.addRequest(database, argv, client.decoder);
      else this.unit.add(database, argv);
    } else if (context.toReplicasOnly && this.hasStream) this.unit.addForReplicas(database, argv);
  }

  /** Collects a script's write for only the AOF, only the replicas or neither, as selected by `redis.set_repl`. */
  private gatherForScriptTargets(
    context: CallContext,
    command: Command,
    argv: readonly Bytes[],
    { databaseId, scriptTargets }: Client,
  ): void {
    const isForFile = scriptTargets === REPLICATE_TO_AOF;
    if (scriptTargets === 0 || !(isForFile ? this.deps.persistence.aof.state !== 'off' : this.hasStream)) return;
    const commands = context.substitutes ?? (context.changes > 0 && command.isWrite ? [argv] : []);
    for (const words of commands) {
      if (isForFile) this.unit.addForFile(databaseId, words);
      else this.unit.addForReplicas(databaseId, words);
    }
  }

  /** Whether propagated writes have a consumer: the backlog, the AOF, a slot export or instrumentation events. */
  private get hasConsumer(): boolean {
    const { ignoresNotes, state, persistence } = this.deps;
    return (
      !ignoresNotes || this.streamListener !== null || state.history.backlog !== null || persistence.aof.state !== 'off'
    );
  }

  /** Whether we are a primary and have a replication stream. */
  private get hasStream(): boolean {
    return this.deps.replicaSide.primary === null && this.deps.state.history.backlog !== null;
  }

  /** Propagates the execution unit after its outermost command returns, unless it was replayed from the AOF. */
  endUnit(client: Client, command: Command, isReplaying: boolean): void {
    if (this.unit.isEmpty) return;
    const { host, replicaSide, persistence, state, bugs, behaviour, ignoresNotes } = this.deps;
    const unit = this.unit.take(!command.touchesArbitraryKeys && !bugs.transactionSplit);
    if (isReplaying) return;
    const isFed =
      replicaSide.primary === null && !(bugs.writeNotPropagated && ++this.units % DROPPED_UNIT_PERIOD === 0);
    const fed = isFed ? unit.forReplicas() : null;
    if (fed !== null) this.feed(fed);
    persistence.propagate(unit);
    // For commands from the primary, the replication position is known only after they are counted as applied.
    if (client.kind !== 'primary') persistence.seal();
    // A writable replica does not pass on its own writes.
    if (replicaSide.primary !== null) return;
    const { history } = state;
    const {
      connection: { remoteAddress: address, remotePort: port },
      decoder: { returned: request },
    } = client;
    if (behaviour.waitsForOwnWrites) client.wroteUpTo(history);
    if (client.kind !== 'normal' || client.imported !== null || ignoresNotes) return;
    for (const { database, argv, target } of unit.commands) {
      if (target !== undefined) continue;
      host.note({ kind: 'write', id: history.id, offset: history.position, database, argv, address, port, request });
    }
  }
}
