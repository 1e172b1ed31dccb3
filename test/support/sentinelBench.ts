/**
 * A test bench of one sentinel on a fake host, with fake Redis nodes and fake peer sentinels. The sentinel's commands
 * are recorded, and the test chooses the replies.
 */
import { type Bytes, bytes, lower } from '../../engine/core/bytes.ts';
import { Random } from '../../engine/core/random.ts';
import type { Call, CommandRow } from '../../engine/commands/command.ts';
import { PONG, OK, type Reply, error } from '../../engine/protocol/reply.ts';
import type { PeerSentinel, WatchedPrimary, WatchedReplica } from '../../engine/sentinel/instance.ts';
import { sentinelCommands } from '../../engine/sentinel/sentinelCommands.ts';
import { applySentinelDirectives } from '../../engine/sentinel/sentinelDirectives.ts';
import { NO_SENTINEL_BUGS, Sentinel, type SentinelBugs } from '../../engine/sentinel/sentinel.ts';
import { prepareSentinel } from '../../engine/sentinel/startup.ts';
import { startTicking } from '../../engine/sentinel/tick.ts';
import { type FakeConnection, FakeHost } from './fakeHost.ts';
import { type VersionName, versionOf } from '../../engine/versions.ts';

export const OWN_ID: Bytes = bytes('a'.repeat(40));
export const PRIMARY = '10.0.1.1:6379';

/** A Redis node as a sentinel sees it. */
export class BenchNode {
  readonly received: string[] = [];
  role: 'primary' | 'replica';
  runId: string;
  /** Whether the node receives commands without replying. */
  isSilent = false;
  ping: Reply = PONG;
  /** The `ip:port` of each replica that the node lists in INFO. */
  replicas: readonly string[] = [];
  follows: string | null = null;
  linkDownSeconds: number | null = null;
  /** The `master_failover_state` that INFO reports since Redis 6.2, or null to omit the field. */
  failoverState: string | null = null;
  priority = 100;
  offset = 1000;
  subscribers: FakeConnection[] = [];

  constructor(runId: string, follows: string | null) {
    this.runId = runId.padEnd(40, '0');
    this.role = follows === null ? 'primary' : 'replica';
    this.follows = follows;
  }

  answer(argv: readonly Bytes[], connection: FakeConnection): Reply | null {
    this.received.push(argv.join(' '));
    if (this.isSilent) return null;
    switch (lower(argv[0] as Bytes)) {
      case 'ping':
        return this.ping;
      case 'info':
        return bytes(this.info());
      case 'subscribe':
        this.subscribers.push(connection);
        return [bytes('subscribe'), argv[1] as Bytes, 1];
      case 'publish':
        this.hello(argv[2] as Bytes);
        return this.subscribers.length;
      default:
        return OK;
    }
  }

  /** Delivers a message to the subscribers of `__sentinel__:hello`. */
  hello(text: string): void {
    for (const connection of this.subscribers)
      connection.deliver([bytes('message'), bytes('__sentinel__:hello'), bytes(text)]);
  }

  private info(): string {
    const lines = [
      '# Server',
      `run_id:${this.runId}`,
      '# Replication',
      `role:${this.role === 'primary' ? 'master' : 'slave'}`,
    ];
    if (this.role === 'replica') {
      const [host, port] = (this.follows ?? '?:0').split(':');
      lines.push(
        `master_host:${host}`,
        `master_port:${port}`,
        `master_link_status:${this.linkDownSeconds === null ? 'up' : 'down'}`,
      );
      if (this.linkDownSeconds !== null) lines.push(`master_link_down_since_seconds:${this.linkDownSeconds}`);
      lines.push(`slave_priority:${this.priority}`, `slave_repl_offset:${this.offset}`, 'replica_announced:1');
    }
    if (this.failoverState !== null) lines.push(`master_failover_state:${this.failoverState}`);
    for (const [index, at] of this.replicas.entries()) {
      const [ip, port] = at.split(':');
      lines.push(`slave${index}:ip=${ip},port=${port},state=online,offset=${this.offset},lag=0`);
    }
    return `${lines.join('\r\n')}\r\n`;
  }
}

/** A fake peer sentinel, which reports whether it sees the primary as down, and its vote. */
export class FakePeer {
  readonly id: string;
  readonly asked: string[] = [];
  isDown = false;
  /** The ID that the peer votes for, `'asker'` to vote for the requesting sentinel, or null for no vote. */
  votesFor: string | null = null;
  isSilent = false;

  constructor(id: string) {
    this.id = id;
  }

  answer(argv: readonly Bytes[]): Reply | null {
    if (this.isSilent) return null;
    if (lower(argv[0] as Bytes) === 'ping') return PONG;
    if (lower(argv[0] as Bytes) !== 'sentinel') return OK;
    this.asked.push(argv.join(' '));
    const candidate = argv[5] as Bytes;
    const leader =
      candidate === '*' || this.votesFor === null ? '*' : this.votesFor === 'asker' ? candidate : this.votesFor;
    return [this.isDown ? 1 : 0, bytes(leader), leader === '*' ? 0 : Number(argv[4])];
  }
}

export interface BenchOptions {
  readonly lines?: readonly string[];
  readonly bugs?: Partial<SentinelBugs>;
  readonly quorum?: number;
  readonly version?: VersionName;
}

export class SentinelBench {
  readonly host: FakeHost = new FakeHost();
  readonly sentinel: Sentinel;
  readonly published: string[] = [];
  /** The sentinel's deferred replies, which it sent after the command had returned. */
  readonly answered: Reply[] = [];
  readonly nodes: Map<string, BenchNode> = new Map();
  saves = 0;
  canSave = true;
  private readonly rows: ReadonlyMap<string, CommandRow>;

  constructor({ lines = [], bugs = {}, quorum = 2, version }: BenchOptions = {}) {
    this.sentinel = new Sentinel({
      host: this.host,
      random: new Random(bytes('twelve bytes')),
      settings: { version: versionOf(version), number: () => 26379, flag: () => false, text: () => bytes('') },
      publish: (channel, message) => this.published.push(`${channel} ${message}`),
      answerLater: () => (reply) => this.answered.push(reply),
      saveConfig: () => {
        this.saves++;
        return this.canSave;
      },
      bugs: { ...NO_SENTINEL_BUGS, ...bugs },
    });
    const [ip, port] = PRIMARY.split(':');
    this.configure(
      `myid ${OWN_ID}`,
      `monitor one ${ip} ${port} ${quorum}`,
      'down-after-milliseconds one 5000',
      'failover-timeout one 20000',
      ...lines,
    );
    this.rows = new Map(sentinelCommands(this.sentinel).map((row) => [row.name, row]));
  }

  get primary(): WatchedPrimary {
    return this.sentinel.primaries.get(bytes('one')) as WatchedPrimary;
  }

  configure(...lines: readonly string[]): void {
    applySentinelDirectives(
      this.sentinel,
      lines.map((line) => ({
        name: bytes('sentinel'),
        values: (line === '' ? [] : line.split(' ')) as Bytes[],
        place: 'the test',
      })),
      ({ values }, reason) => new Error(`${values.join(' ')}: ${reason}`),
    );
  }

  /** Starts the sentinel's timer, and advances the clock so that it can connect. */
  start(): void {
    prepareSentinel(this.sentinel);
    startTicking(this.sentinel);
    this.host.advance(1500);
  }

  node(at: string, follows: string | null): BenchNode {
    const node = new BenchNode(at.replaceAll(/\D/g, ''), follows);
    this.nodes.set(at, node);
    this.host.responders.set(at, (argv, connection) => node.answer(argv, connection));
    return node;
  }

  /** Adds a fake primary and `count` replicas, at addresses from 10.0.1.2 up. */
  group(count: number): { readonly primary: BenchNode; readonly replicas: readonly BenchNode[] } {
    const primary = this.node(PRIMARY, null);
    const places = Array.from({ length: count }, (_, index) => `10.0.1.${index + 2}:6379`);
    primary.replicas = places;
    return { primary, replicas: places.map((at) => this.node(at, PRIMARY)) };
  }

  /** Adds a fake peer sentinel, and a `known-sentinel` directive for it. */
  peer(digit: string): FakePeer {
    const id = digit.repeat(40);
    const at = `10.0.2.${Number.parseInt(digit, 16)}`;
    const peer = new FakePeer(id);
    this.host.responders.set(`${at}:26379`, (argv) => peer.answer(argv));
    this.configure(`known-sentinel one ${at} 26379 ${id}`);
    return peer;
  }

  /** Makes the node at this address stop replying, on new and existing connections. */
  silence(at: string): void {
    const node = this.nodes.get(at);
    if (node !== undefined) node.isSilent = true;
  }

  run(...words: readonly string[]): Reply {
    const argv = words as readonly Bytes[];
    const name = lower(argv[0] as Bytes);
    const row = this.rows.get(name) ?? this.rows.get(`${name}|${lower(argv[1] as Bytes)}`);
    return row === undefined ? error('ERR no such command') : row.handler({} as Call, argv);
  }

  replica(name: string): WatchedReplica {
    return this.primary.replicas.get(bytes(name)) as WatchedReplica;
  }

  peerState(digit: string): PeerSentinel {
    return this.primary.sentinels.get(bytes(digit.repeat(40))) as PeerSentinel;
  }

  /** Returns the sentinel's events since the last call, each as its name and detail. */
  events(): readonly string[] {
    return this.host.notes
      .splice(0)
      .flatMap((note) => (note.kind === 'sentinel' ? [`${note.event} ${note.detail}`] : []));
  }

  eventNames(): readonly string[] {
    return this.events().map((event) => event.split(' ')[0] as string);
  }
}
