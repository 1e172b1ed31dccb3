/**
 * Runs an operator's redis-cli cluster procedures on a Host. Each procedure is a script: a generator that yields steps
 * and receives their replies. A step is a command to one node over the network, or a pause.
 *
 * Invariant: steps run one at a time, and a script ends exactly once, with a message that gives its outcome. If the
 * process that runs a script is killed, the cluster stays as the completed steps left it.
 * Source: clusterManagerLoadInfoFromNode and CLUSTER_MANAGER_COMMAND in redis-cli.c of Redis 7.0, read for their
 * behaviour.
 */
import { type Bytes, ErrorReply, type Host, type Reply, Status, bytes, ms } from '../../../../engine/index.ts';
import { type Wording, phrase, renderMessage } from '../../../base/text/phrase.ts';
import { type ClusterNodeInfo, readMembers, slotOwnershipKey } from './clusterMembers.ts';
import { authGreetings } from '../greetings.ts';
import { RedisClient, parseServerName } from '../redisClient.ts';

const CONNECT_TIMEOUT_MS = 5000;
/** The default reply timeout. redis-cli has none, but TCP keepalive detects a dead peer in about this time. */
const ANSWER_TIMEOUT_MS = 30_000;

/**
 * One step that a cluster administration script yields, such as a command or a pause. The script is resumed with the
 * reply, or `undefined` if there was none.
 */
export type AdminStep =
  | { readonly kind: 'ask'; readonly node: Bytes; readonly argv: readonly Bytes[] }
  /** Sends the commands as one pipeline. The script receives the list of their replies. */
  | { readonly kind: 'askAll'; readonly node: Bytes; readonly commands: readonly (readonly Bytes[])[] }
  | { readonly kind: 'rest'; readonly forMs: number }
  | { readonly kind: 'tell'; readonly step: string; readonly slot: number | null; readonly node: Bytes };

export type AdminScript<Result> = Generator<AdminStep, Result, Reply | undefined>;

/** The reason why a cluster administration procedure cannot continue: a message or a server error. */
export class AdminFailure {
  readonly why: Wording;

  constructor(why: Wording) {
    this.why = why;
  }

  get text(): string {
    return renderMessage(this.why);
  }
}

export interface AdminTask {
  /** The name of the plan action. */
  readonly name: string;
  readonly password: string | undefined;
  /** Per-node overrides of `password`. An undefined value means that the node has no password. */
  readonly passwords?: ReadonlyMap<string, string | undefined>;
  /** How long the script waits for a reply. Default: 30 s, which approximates redis-cli. */
  readonly answerTimeoutMs?: number;
  /** The script to run. Its result describes what was done. */
  script(): AdminScript<Wording | AdminFailure>;
  ended(outcome: Wording, isRefused: boolean): void;
}

/** Returns a Host program that runs one cluster administration procedure, such as a reshard, and then stays idle. */
export const adminProgram =
  (task: AdminTask) =>
  (host: Host): void => {
    new Admin(host, task).start();
  };

class Admin {
  private readonly host: Host;
  private readonly task: AdminTask;
  private readonly script: AdminScript<Wording | AdminFailure>;
  private readonly clients: Map<Bytes, RedisClient> = new Map();
  private stepCount = 0;

  constructor(host: Host, task: AdminTask) {
    this.host = host;
    this.task = task;
    this.script = task.script();
  }

  start(): void {
    this.resume(undefined);
  }

  private resume(reply: Reply | undefined): void {
    let answer = reply;
    for (;;) {
      const { done, value } = this.script.next(answer);
      if (done === true) {
        if (value instanceof AdminFailure) this.task.ended(phrase('strike.failed', { why: value.why }), true);
        else this.task.ended(value, false);
        for (const client of this.clients.values()) client.close('done');
        return;
      }
      if (value.kind === 'ask') return this.ask(value.node, [value.argv], ([only]) => only);
      if (value.kind === 'askAll') return this.ask(value.node, value.commands, (replies) => replies);
      if (value.kind === 'rest') {
        this.host.setTimer(ms(value.forMs), () => this.resume(undefined));
        return;
      }
      const { step, slot, node } = value;
      this.stepCount++;
      this.host.note({ kind: 'step', task: this.task.name, step, number: this.stepCount, slot, node });
      answer = undefined;
    }
  }

  private ask(
    node: Bytes,
    commands: readonly (readonly Bytes[])[],
    answerOf: (replies: readonly Reply[]) => Reply | undefined,
  ): void {
    let isOver = false;
    const over = (reply: Reply | undefined): void => {
      if (isOver) return;
      isOver = true;
      this.host.clearTimer(timer);
      this.resume(reply);
    };
    const replies: Reply[] = [];
    const answered = (reply: Reply | undefined): void => {
      if (reply === undefined) over(undefined);
      else if (replies.push(reply) === commands.length) over(answerOf(replies));
    };
    const send = (): void => {
      for (const argv of commands) client.send(argv, answered);
    };
    const client = this.clientOf(node, send, () => over(undefined));
    const timer = this.host.setTimer(ms(this.task.answerTimeoutMs ?? ANSWER_TIMEOUT_MS), () =>
      client.close('no answer'),
    );
    if (client.isOpen) send();
    else client.open(parseServerName(node));
  }

  /** The open connection to a node, or a new one that still has to be opened. */
  private clientOf(node: Bytes, opened: () => void, lost: () => void): RedisClient {
    const known = this.clients.get(node);
    if (known !== undefined && known.isOpen) return known;
    const { password, passwords } = this.task;
    const greetings = authGreetings(passwords?.has(node) === true ? passwords.get(node) : password);
    const client = new RedisClient(this.host, CONNECT_TIMEOUT_MS, { opened, lost }, greetings);
    this.clients.set(node, client);
    return client;
  }
}

/** Sends one command. Returns the reply, or an `AdminFailure` if it is an error or does not arrive. */
export function* ask(node: Bytes, ...words: readonly (string | number)[]): AdminScript<Reply | AdminFailure> {
  const reply = yield { kind: 'ask', node, argv: words.map((word) => bytes(String(word))) };
  if (reply === undefined)
    return new AdminFailure(phrase('admin.noAnswer', { command: words.slice(0, 2).join(' '), node }));
  return reply instanceof ErrorReply ? new AdminFailure(reply.text) : reply;
}

/** Sends several commands as one pipeline. Returns their replies, including errors, or null if any is missing. */
export function* askAll(
  node: Bytes,
  commands: readonly (readonly (string | number)[])[],
): AdminScript<readonly Reply[] | null> {
  if (commands.length === 0) return [];
  const replies = yield {
    kind: 'askAll',
    node,
    commands: commands.map((words) => words.map((word) => bytes(String(word)))),
  };
  return replies === undefined ? null : (replies as readonly Reply[]);
}

export function* sleepFor(forMs: number): AdminScript<void> {
  if (forMs > 0) yield { kind: 'rest', forMs };
}

/** Emits an instrumentation event for a completed step, so that a plan can inject a fault after it. */
export function* reportStep(step: string, slot: number | null, node: Bytes): AdminScript<void> {
  yield { kind: 'tell', step, slot, node };
}

/** The cluster as redis-cli sees it. */
export interface AdminClusterView {
  /**
   * The nodes that replied: first the node initially contacted, then the others in the order in which it listed them.
   */
  readonly members: readonly ClusterNodeInfo[];
  /** The number of primaries that did not reply, or that the first node reports as failing. */
  readonly unreachable: number;
  /** Whether all reachable nodes agree on slot ownership. */
  readonly agrees: boolean;
}

/** Reads the list of the cluster's nodes from the node `first`, and then asks each node for its own slots. */
export function* loadCluster(first: Bytes): AdminScript<AdminClusterView | AdminFailure> {
  const reply = yield* ask(first, 'CLUSTER', 'NODES');
  if (reply instanceof AdminFailure) return reply;
  const listed = readMembers(textOf(reply), first);
  const maps = new Set([slotOwnershipKey(textOf(reply))]);
  const members = listed.filter(({ isMyself }) => isMyself);
  let unreachable = 0;
  for (const member of listed) {
    if (member.isMyself) continue;
    const own = member.isFailing ? null : yield* ask(member.place, 'CLUSTER', 'NODES');
    const itself =
      own === null || own instanceof AdminFailure
        ? undefined
        : readMembers(textOf(own), member.place).find(({ isMyself }) => isMyself);
    if (itself === undefined || own === null || own instanceof AdminFailure) {
      if (member.isPrimary) unreachable++;
      continue;
    }
    members.push(itself);
    maps.add(slotOwnershipKey(textOf(own)));
  }
  return { members, unreachable, agrees: maps.size === 1 };
}

/** Returns the text of a string or status reply, or '' for other replies. */
export const textOf = (reply: Reply): string =>
  typeof reply === 'string' ? reply : reply instanceof Status ? reply.text : '';
