/**
 * Makes a cluster of empty nodes as `redis-cli --cluster create` does: waits until all answer, assigns slots and
 * configuration epochs, sends MEET, sets the primary of each replica, and ends when every node says that the cluster is
 * up. All steps are commands over the network; if a node is dead, it keeps asking.
 *
 * Source: clusterManagerCommandCreate in redis-cli.c of Redis 7.0, and `redis_cluster_create` of the Bitnami image.
 */
import { type Bytes, ErrorReply, type Host, type Reply, bytes, ms } from '../../../engine/index.ts';
import type { ClusterPart } from '../../topology/topology.ts';
import { type Phrase, type Wording, phrase } from '../../text/phrase.ts';
import { authGreetings } from '../greetings.ts';
import { describeReply } from '../operator.ts';
import { RedisClient, parseServerName } from '../redisClient.ts';

/** Pause before it asks again whether a step has taken effect. */
const POLL_MS = 1000;
const TIMEOUT_MS = 5000;

export interface ClusterCreation {
  /** `host:port` of each node. */
  readonly nodes: readonly string[];
  /** The role of each of them. */
  readonly parts: readonly ClusterPart[];
  readonly password: string | undefined;
  /** Every node meets every other, and not only the first. */
  readonly meetsAll?: boolean;
  /** Every node says that the cluster is up. */
  created(): void;
  /** Called whenever it has to wait: with the nodes that are not ready, and what they answered. */
  waits?(what: Phrase): void;
}

/** A program for the Host. */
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

  /** Redis 6.2 has no ADDSLOTSRANGE, and needs each slot listed. */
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

  /** The nodes after `met` meet it. Usually that is only the first node, from which they learn of each other. */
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

  /** A node ignores the slots of one that it does not know yet, and may not hear from it again for several timeouts. */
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
    const isTold = (reply: Reply | undefined, index: number): boolean => {
      if (typeof reply !== 'string') return false;
      names[index] = reply;
      return true;
    };
    // A node that does not know its future primary yet refuses.
    this.until(
      phrase('creation.saysId'),
      () => words('CLUSTER', 'MYID'),
      isTold,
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

  /** Asks all nodes that `isDone` is not true for, until it is true for all. `what` describes that state. */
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
              reply: this.saidBy(late, replies[late]),
            }),
          );
          this.later(round);
        },
      );
    round();
  }

  /** Sends each node its command, if it has one. `done` gets the answers; undefined means none. */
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

  /** The answer of a node that is not ready yet. */
  private saidBy(index: number, reply: Reply | undefined): Wording {
    if (reply === undefined) return this.refusals[index] ?? phrase('creation.noAnswer');
    const known = typeof reply === 'string' ? /cluster_known_nodes:\d+|cluster_state:\w+/g.exec(reply) : null;
    return known?.[0] ?? describeReply(reply);
  }

  private later(call: () => void): void {
    this.host.setTimer(ms(POLL_MS), call);
  }
}

const isAccepted = (reply: Reply | undefined): boolean => reply !== undefined && !(reply instanceof ErrorReply);

const words = (...all: readonly (string | number)[]): readonly Bytes[] => all.map((word) => bytes(String(word)));
