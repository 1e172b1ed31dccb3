/**
 * Implements the server calls of a running script. Its commands run on a dedicated internal client, after checks in
 * Redis's order. Their writes belong to the execution unit of the command that started the script.
 * Source: script.c of Redis 7.0 (scriptCall and the scriptVerify functions), for behaviour and messages.
 */
import type { Host } from '../../host.ts';
import type { Bytes } from '../../core/bytes.ts';
import { Client } from '../../commands/client.ts';
import { ErrorReply, NO_REPLY, type Reply, error } from '../../protocol/reply.ts';
import {
  REPLICATE_TO_ALL,
  RefusedCall,
  type ScriptLogLevel,
  type ScriptServices,
} from '../../scripting/scriptEngine.ts';
import { CLUSTER_DOWN, CLUSTER_READ_ONLY } from '../../cluster/redirect.ts';
import { keySlot } from '../../cluster/slots.ts';
import type { Denial } from '../access/aclSelector.ts';
import { keysOf } from '../catalogue/commandKeys.ts';
import type { Version } from '../../versions.ts';
import { hasArity } from '../catalogue/commandLookup.ts';
import type { Command } from '../catalogue/commandTable.ts';
import type { Dispatch, DispatchDependencies } from '../dispatch.ts';
import { OUT_OF_MEMORY } from '../memory/eviction.ts';
import { NO_CONNECTION } from '../persistence/fileReplay.ts';

export interface ScriptCallDependencies extends Pick<
  DispatchDependencies,
  'config' | 'eviction' | 'persistence' | 'primarySide' | 'replicaSide' | 'state' | 'tracking'
> {
  readonly host: Host;
  readonly dispatch: Dispatch;
  readonly isClustered: boolean;
}

/** The permissions of one script run, derived from its flags and command. */
export interface ScriptPermissions {
  readonly isReadOnly: boolean;
  /** Whether the script may access keys in different hash slots. */
  readonly mayCrossSlots: boolean;
  /** Whether the script may run commands that need memory when `maxmemory` is exceeded. */
  readonly mayExceedMemory: boolean;
}

const UNKNOWN = error('ERR Unknown Redis command called from script');
const WRONG_ARITY = error('ERR Wrong number of args calling Redis command from script');
const NOT_ALLOWED = error('ERR This Redis command is not allowed from script');
const STALE = error('ERR Can not execute the command on a stale replica');
const READ_ONLY_SCRIPT = error('ERR Write commands are not allowed from read-only scripts.');
const READ_ONLY_REPLICA = error("READONLY You can't write against a read only replica.");
const NO_REPLICAS = error('NOREPLICAS Not enough good replicas to write.');
const CROSS_SLOT = error('ERR Script attempted to access keys that do not hash to the same slot');

const DENIALS: Readonly<Record<Denial['reason'], ErrorReply>> = {
  command: error("ERR The user executing the script can't run this command or subcommand"),
  key: error(
    "ERR The user executing the script can't access at least one of the keys mentioned in the command arguments",
  ),
  channel: error("ERR The user executing the script can't publish to the channel mentioned in the command"),
};

/** Maps cluster errors for clients to their equivalents for scripts. All other redirections become `NON_LOCAL_KEY`. */
const REDIRECTIONS: ReadonlyMap<ErrorReply, ErrorReply> = new Map([
  [CLUSTER_DOWN, error('ERR Script attempted to execute a command while the cluster is down')],
  [CLUSTER_READ_ONLY, error('ERR Script attempted to execute a write command while the cluster is down and readonly')],
]);
const NON_LOCAL_KEY = error('ERR Script attempted to access a non local key in a cluster node');

/** The passages of refusals that Redis 6.2 words differently. */
const WORDING_BEFORE_7: readonly (readonly [since7: string, before: string])[] = [
  ['Unknown Redis command called from script', 'Unknown Redis command called from Lua script'],
  ['calling Redis command from script', 'calling Redis command From Lua script'],
  ['not allowed from script', 'not allowed from scripts'],
  ['Script attempted', 'Lua script attempted'],
  ["it's currently unable to persist to disk", 'it is currently not able to persist on disk'],
];

/**
 * Words a refusal as Redis 6.2 does. Its own messages have no code. An error that clients get too, such as READONLY, is
 * quoted in its RESP encoding.
 */
const refusalBefore7 = (refusal: ErrorReply): string => {
  const text = WORDING_BEFORE_7.reduce<string>((all, [since7, before]) => all.replace(since7, before), refusal.text);
  return refusal.code === 'ERR' ? text.slice('ERR '.length) : `-${text}\r\n`;
};

export class ScriptCalls implements ScriptServices {
  /** Whether the script has run a write command, even one that failed. */
  hasWritten = false;
  private readonly deps: ScriptCallDependencies;
  private client: Client = scriptClient();
  /** The client that started the script. `keys` holds the keys that it declared. */
  private caller: Client = this.client;
  private keys: readonly Bytes[] = [];
  private rights: ScriptPermissions = { isReadOnly: false, mayCrossSlots: true, mayExceedMemory: false };
  private isFromPrimary = false;
  private slot = -1;

  constructor(deps: ScriptCallDependencies) {
    this.deps = deps;
  }

  /** Prepares to run a script for `caller`, with the declared `keys`. */
  begin(caller: Client, rights: ScriptPermissions, keys: readonly Bytes[]): void {
    const client = scriptClient();
    client.databaseId = caller.databaseId;
    client.authenticated = caller.authenticated;
    client.user = caller.user;
    client.isAsking = caller.isAsking;
    client.isReadOnly = caller.isReadOnly;
    this.isFromPrimary = caller.kind === 'primary';
    if (this.isFromPrimary) client.kind = 'primary';
    this.client = client;
    this.caller = caller;
    this.keys = keys;
    this.rights = rights;
    this.hasWritten = false;
    this.slot = keys[0] === undefined ? -1 : keySlot(keys[0]);
  }

  call(argv: readonly Bytes[], protocol: 2 | 3): Reply {
    const { dispatch } = this.deps;
    const { client } = this;
    client.protocol = protocol;
    const command = this.deps.dispatch.lookUp(argv);
    const refusal = command instanceof ErrorReply ? UNKNOWN : this.refusal(command, argv);
    if (refusal !== null || command instanceof ErrorReply) {
      const answer = refusal ?? UNKNOWN;
      if (!this.version.behaviour.keepsScriptErrorCodes) return new RefusedCall(refusalBefore7(answer));
      dispatch.countError(answer);
      return answer;
    }
    client.lastCommand = command.name;
    if (command.isWrite) this.hasWritten = true;
    const reply = dispatch.call(client, command, argv);
    // Client tracking records the script's declared keys, not the keys that it actually read.
    if (this.caller.tracking !== null && command.isTracked) this.deps.tracking.remember(this.caller, this.keys);
    if (reply instanceof ErrorReply) dispatch.countError(reply);
    return reply === NO_REPLY ? null : reply;
  }

  get version(): Version {
    return this.deps.config.version;
  }

  mayCall(argv: readonly Bytes[]): boolean | null {
    const command = this.deps.dispatch.lookUp(argv);
    return command instanceof ErrorReply ? null : this.deps.config.acl.mayRun(this.client, command, argv);
  }

  log(level: ScriptLogLevel, message: Bytes): void {
    this.deps.host.log(level, message);
  }

  setReplication(flags: number): void {
    this.client.scriptTargets = flags;
  }

  cost(instructions: number): void {
    this.deps.host.cost('instruction', instructions);
  }

  private refusal(command: Command, argv: readonly Bytes[]): ErrorReply | null {
    const { config, replicaSide } = this.deps;
    if (!hasArity(command, argv.length)) return WRONG_ARITY;
    if (command.flags.includes('noscript') && !this.deps.state.scriptsMayRunAll) return NOT_ALLOWED;
    const isStale =
      replicaSide.primary !== null && replicaSide.state !== 'connected' && !config.flag('replica-serve-stale-data');
    if (isStale && !command.allowedWhenStale) return STALE;
    const denial = config.acl.refusalOf(this.caller, this.client, command, argv, 'lua', this.deps.host.wallMs());
    if (denial !== null) return DENIALS[denial.reason];
    const lacksMemory =
      command.deniesOom && !this.deps.eviction.hasRoom && !this.rights.mayExceedMemory && !this.isFromPrimary;
    // A script that has already written must not be stopped halfway by an OOM error.
    if (lacksMemory && !this.hasWritten && !this.rights.isReadOnly) return OUT_OF_MEMORY;
    // In a read-only script, any command that may be replicated counts as a write.
    if (this.rights.isReadOnly && (command.isWrite || command.mayReplicate)) return READ_ONLY_SCRIPT;
    return (command.isWrite ? this.writeRefusal() : null) ?? this.slotRefusal(command, argv);
  }

  private writeRefusal(): ErrorReply | null {
    const { config, persistence, primarySide, replicaSide } = this.deps;
    if (this.isFromPrimary) return null;
    const isReplica = replicaSide.primary !== null;
    if (isReplica && config.flag('replica-read-only')) return READ_ONLY_REPLICA;
    // A script that has already written may continue despite disk errors or too few replicas.
    if (this.hasWritten) return null;
    return persistence.denial() ?? (!isReplica && !primarySide.hasEnoughReplicas ? NO_REPLICAS : null);
  }

  private slotRefusal(command: Command, argv: readonly Bytes[]): ErrorReply | null {
    const { dispatch, isClustered } = this.deps;
    if (!isClustered || this.isFromPrimary) return null;
    const elsewhere = dispatch.redirection(this.client, command, argv);
    if (elsewhere !== null) return REDIRECTIONS.get(elsewhere) ?? NON_LOCAL_KEY;
    if (this.rights.mayCrossSlots) return null;
    const [key] = keysOf(command, argv);
    if (key === undefined) return null;
    const slot = keySlot(key);
    if (this.slot < 0) this.slot = slot;
    return slot === this.slot ? null : CROSS_SLOT;
  }
}

const scriptClient = (): Client => {
  const client = new Client(0, NO_CONNECTION, 0, () => {});
  client.scriptTargets = REPLICATE_TO_ALL;
  // Give the script's client a dummy transaction, because a client inside MULTI never blocks.
  client.transaction = {
    queue: [],
    aborted: false,
    writes: false,
    mayReachReplicas: false,
    allowedWhileLoading: true,
    allowedWhenStale: true,
    refusedInAsyncLoading: false,
    deniesOom: false,
  };
  return client;
};
