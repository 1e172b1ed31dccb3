/**
 * Creates a cluster from empty nodes, like `redis-cli --cluster create`: waits until all reply, assigns slots and
 * config epochs, sends MEET, sets each replica's primary, and finishes when every node reports `cluster_state:ok`. All
 * steps are commands over the network. If a node is down, it keeps retrying.
 *
 * Source: clusterManagerCommandCreate in redis-cli.c of Redis 7.0, and `redis_cluster_create` of the Bitnami image.
 */
import { type Bytes, ErrorReply, type Host, type Reply, bytes, ms } from '../../../../engine/index.ts';
import type { ClusterPart } from '../../../model/topology/topology.ts';
import { type Phrase, type Wording, phrase } from '../../../base/text/phrase.ts';
import { authGreetings } from '../greetings.ts';
import { describeReply } from '../operator.ts';
import { RedisClient, parseServerName } from '../redisClient.ts';

/** The interval between checks of whether a step has taken effect. */
const POLL_MS = 1000;
/** The same for a formed cluster, whose clients should start as soon as it is up. */
const FORMED_POLL_MS = 250;
const TIMEOUT_MS = 5000;

export interface ClusterCreation {
  /** `host:port` of each node. */
  readonly nodes: readonly string[];
  /** The role of each node, in the order of `nodes`. */
  readonly parts: readonly ClusterPart[];
  readonly password: string | undefined;
  /** Whether each node sends CLUSTER MEET to every other node, rather than only to the first. */
  readonly meetsAll?: boolean;
  /** Whether the nodes already know their cluster, so that it only has to come up. */
  readonly isFormed?: boolean;
  /** Called when every node reports `cluster_state:ok`. */
  created(): void;
  /** Called whenever creation has to wait for a node. The message names that node and quotes its reply. */
  waits?(what: Phrase): void;
}

/** Returns a program that creates the cluster when run on a Host. */
export const clusterCreator =
  (creation: ClusterCreation) =>
  (host: Host): void => {
    new ClusterCreator(host, creation).start();
  };

type Replies = readonly (Reply | undefined)[];

class ClusterCreator {
  private readonly host: Host;
  private readonly creation: ClusterCreation;
  private readonly clients: readonly RedisClient[];
  /** Why the last connection to each node was lost, or could not be opened. */
  private readonly refusals: string[] = [];

  constructor(host: Host, creation: ClusterCreation) {
    this.host = host;
    this.creation = creation;
    this.clients = creation.nodes.map(
      (_, index) =>
        new RedisClient(
          host,
          TIMEOUT_MS,
          {
            lost: (reason) => {
              this.refusals[index] = reason;
            },
          },
          authGreetings(creation.password),
        ),
    );
  }

  start(): void {
    if (this.creation.isFormed === true) return this.finish();
    this.until(
      phrase('creation.answers'),
      () => words('PING'),
      isAccepted,
      () => this.assign(),
    );
  }

  private assign(): void {
    const { parts } = this.creation;
    this.askAll(
      (index) => {
        const part = parts[index];
        return part?.kind === 'primary' && part.slots.length > 0
          ? words('CLUSTER', 'ADDSLOTSRANGE', ...part.slots.flatMap(({ first, last }) => [first, last]))
          : null;
      },
      (replies) => this.assignSingly(replies),
    );
  }

  /** Falls back to CLUSTER ADDSLOTS with each slot listed, because Redis 6.2 has no ADDSLOTSRANGE. */
  private assignSingly(replies: Replies): void {
    this.askAll(
      (index) => {
        const [part, reply] = [this.creation.parts[index], replies[index]];
        if (part?.kind !== 'primary' || !(reply instanceof ErrorReply) || !/^ERR unknown subcommand/i.test(reply.text))
          return null;
        const slots = part.slots.flatMap(({ first, last }) =>
          Array.from({ length: last - first + 1 }, (_, offset) => first + offset),
        );
        return words('CLUSTER', 'ADDSLOTS', ...slots);
      },
      () =>
        this.askAll(
          (index) => words('CLUSTER', 'SET-CONFIG-EPOCH', index + 1),
          () => this.meet(),
        ),
    );
  }

  /**
   * Sends CLUSTER MEET, with the address of the node at index `met`, to all later nodes. Unless `meetsAll` is set, this
   * is done only for the first node, and gossip introduces the rest.
   */
  private meet(met: number = 0): void {
    const { nodes, meetsAll = false } = this.creation;
    const { port } = parseServerName(nodes[met] ?? '');
    const address = this.clients[met]?.remoteAddress ?? null;
    if (address === null) {
      this.later(() =>
        this.until(
          phrase('creation.answers'),
          () => words('PING'),
          isAccepted,
          () => this.meet(met),
        ),
      );
      return;
    }
    this.askAll(
      (index) => (index <= met ? null : words('CLUSTER', 'MEET', address, port)),
      () => (meetsAll && met + 1 < nodes.length ? this.meet(met + 1) : this.later(() => this.awaitAllKnown())),
    );
  }

  private awaitAllKnown(): void {
    const all = `cluster_known_nodes:${this.clients.length}\r`;
    this.until(
      phrase('creation.knowsAll', { count: this.clients.length }),
      () => words('CLUSTER', 'INFO'),
      (reply) => typeof reply === 'string' && reply.includes(all),
      () => (this.creation.meetsAll === true ? this.announce(0) : this.replicate()),
    );
  }

  /**
   * Makes the primaries MEET every node again, to announce their slots. This is needed because a node ignores the slots
   * in a message from an unknown sender. The sender's next message may not come for several node timeouts.
   */
  private announce(met: number): void {
    const { nodes, parts } = this.creation;
    if (met === nodes.length) return this.replicate();
    const { port } = parseServerName(nodes[met] ?? '');
    const address = this.clients[met]?.remoteAddress ?? null;
    this.askAll(
      (index) =>
        address === null || index === met || parts[index]?.kind !== 'primary'
          ? null
          : words('CLUSTER', 'MEET', address, port),
      () => this.announce(met + 1),
    );
  }

  private replicate(): void {
    const { parts } = this.creation;
    const names: Bytes[] = [];
    const recordNodeId = (reply: Reply | undefined, index: number): boolean => {
      if (typeof reply !== 'string') return false;
      names[index] = reply;
      return true;
    };
    // CLUSTER REPLICATE is retried, because a node rejects it until it knows its future primary.
    this.until(
      phrase('creation.saysId'),
      () => words('CLUSTER', 'MYID'),
      recordNodeId,
      () =>
        this.until(
          phrase('creation.follows'),
          (index) => {
            const part = parts[index];
            const primary = part?.kind === 'replica' ? names[part.primary] : undefined;
            return primary === undefined ? null : words('CLUSTER', 'REPLICATE', primary);
          },
          isAccepted,
          () => this.finish(),
        ),
    );
  }

  private finish(): void {
    this.until(
      phrase('creation.isUp'),
      () => words('CLUSTER', 'INFO'),
      (reply) => typeof reply === 'string' && reply.includes('cluster_state:ok'),
      () => {
        for (const client of this.clients) client.close('created');
        this.creation.created();
      },
    );
  }

  /** Polls each node until `isDone` accepts its reply, then calls `done`. `what` describes the awaited state. */
  private until(
    what: Phrase,
    argv: (index: number) => readonly Bytes[] | null,
    isDone: (reply: Reply | undefined, index: number) => boolean,
    done: () => void,
  ): void {
    const open = new Set(this.clients.keys());
    const round = (): void =>
      this.askAll(
        (index) => (open.has(index) ? argv(index) : null),
        (replies) => {
          for (const index of [...open]) if (argv(index) === null || isDone(replies[index], index)) open.delete(index);
          const [late] = open;
          if (late === undefined) {
            done();
            return;
          }
          this.creation.waits?.(
            phrase('creation.waits', {
              node: this.creation.nodes[late] ?? '',
              state: what,
              reply: this.describeNodeReply(late, replies[late]),
            }),
          );
          this.later(round);
        },
      );
    round();
  }

  /**
   * Sends each node its command, if it has one. `done` receives the replies, with undefined for any that is missing.
   */
  private askAll(argv: (index: number) => readonly Bytes[] | null, done: (replies: Replies) => void): void {
    const replies: (Reply | undefined)[] = this.clients.map(() => undefined);
    let left = 1;
    const answered = (): void => {
      if (--left === 0) done(replies);
    };
    for (const [index, client] of this.clients.entries()) {
      const words = argv(index);
      if (words === null) continue;
      if (!client.isOpen) {
        client.open(parseServerName(this.creation.nodes[index] as string));
        continue;
      }
      left++;
      client.send(words, (reply) => {
        replies[index] = reply;
        answered();
      });
    }
    answered();
  }

  /** Describes the reply or connection error of a node that is not ready yet. */
  private describeNodeReply(index: number, reply: Reply | undefined): Wording {
    if (reply === undefined) return this.refusals[index] ?? phrase('creation.noAnswer');
    const known = typeof reply === 'string' ? /cluster_known_nodes:\d+|cluster_state:\w+/g.exec(reply) : null;
    return known?.[0] ?? describeReply(reply);
  }

  private later(call: () => void): void {
    this.host.setTimer(ms(this.creation.isFormed === true ? FORMED_POLL_MS : POLL_MS), call);
  }
}

const isAccepted = (reply: Reply | undefined): boolean => reply !== undefined && !(reply instanceof ErrorReply);

const words = (...all: readonly (string | number)[]): readonly Bytes[] => all.map((word) => bytes(String(word)));
