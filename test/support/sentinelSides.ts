/**
 * Starts two separate copies ("sides") of a deployment of real servers: one with a real redis-sentinel, and one with
 * Faultline's. Ports and IDs are written as `{name}` placeholders, so that the replies can be compared.
 *
 * Invariant: the sides share nothing, so neither sentinel can learn from the other what it should detect itself.
 */
import type { Bytes } from '../../engine/core/bytes.ts';
import { encodeCommand } from '../../engine/protocol/encode.ts';
import { type Wire } from './machine/testMachine.ts';
import { openWire } from './rawClient.ts';
import { type ServerKind, type ServerProcess, eventually, startServerProcess } from './redisServer.ts';
import { NAME, fields } from './sentinelDeployment.ts';
import { type SentinelProcess, startSentinelProcess } from './sentinelProcess.ts';

export const BOTH_KINDS: readonly ServerKind[] = ['redis', 'faultline'];

/**
 * The sentinels' down-after-milliseconds, well above the 1 s between PINGs and between reconnects. With less, timing
 * would decide whether a server that disconnects its clients is briefly marked down.
 */
const DOWN_AFTER_MS = 2500;

export interface SidesPlan {
  /** The number of replicas on each side. */
  readonly replicas?: number;
  /** Directives of each server (`--name value …`). */
  readonly directives?: readonly string[];
  /** Commands that each server is given before the sentinels start. */
  readonly settings?: readonly (readonly string[])[];
  /** Extra lines for each sentinel's configuration file. They may contain `{name}` placeholders. */
  readonly lines?: readonly string[];
  readonly host?: string;
  /** Returns extra placeholders and their values for one side. */
  readonly words?: (kind: ServerKind) => Readonly<Record<string, string>>;
  /** Returns whether a side's sentinel is ready. If null, the sentinel is ready as soon as it replies. */
  readonly isReady?: ((side: Side) => boolean) | null;
}

/** A client that returns replies as raw RESP text. */
export class WireClient {
  private readonly socket: Wire;
  private text = '';
  private asked = 0;
  private arrived: () => void = () => {};

  private constructor(socket: Wire) {
    this.socket = socket;
    socket.on('data', (chunk: string) => this.take(chunk));
    socket.on('close', () => this.take('<closed>'));
  }

  static async open(port: number): Promise<WireClient> {
    return new WireClient(await openWire(port));
  }

  /** Sends a command followed by a PING. Returns all unread bytes that precede the reply to the PING. */
  async ask(words: readonly string[]): Promise<string> {
    const mark = `mark ${this.asked++}`;
    this.socket.write(
      encodeCommand(words as readonly Bytes[]) + encodeCommand(['PING', mark] as readonly string[] as readonly Bytes[]),
      'latin1',
    );
    const end = new RegExp(`(?:\\$4\\r\\npong\\r\\n)?\\$${mark.length}\\r\\n${mark}\\r\\n`);
    for (;;) {
      const found = end.exec(this.text);
      if (found !== null || this.text.endsWith('<closed>')) {
        const answer = found === null ? this.text : this.text.slice(0, found.index).replace(/[*>]2\r\n$/, '');
        this.text = found === null ? '<closed>' : this.text.slice(found.index + found[0].length);
        return answer;
      }
      await new Promise<void>((resolve) => {
        this.arrived = resolve;
      });
    }
  }

  close(): void {
    this.socket.destroy();
  }

  private take(chunk: string): void {
    this.text += chunk;
    this.arrived();
  }
}

export class Side {
  readonly kind: ServerKind;
  /** The data nodes of this side. The first is the primary. */
  readonly servers: ServerProcess[] = [];
  private watcher: SentinelProcess | null = null;
  private words: Readonly<Record<string, string>> = {};

  constructor(kind: ServerKind) {
    this.kind = kind;
  }

  get sentinel(): SentinelProcess {
    if (this.watcher === null) throw new Error('the sentinel has not started yet');
    return this.watcher;
  }

  set sentinel(sentinel: SentinelProcess) {
    this.watcher = sentinel;
  }

  get primary(): ServerProcess {
    return this.server(0);
  }

  get replica(): ServerProcess {
    return this.server(1);
  }

  server(index: number): ServerProcess {
    const found = this.servers[index];
    if (found === undefined) throw new Error(`no server ${index}`);
    return found;
  }

  /** Replaces `{name}` placeholders with their values on this side. */
  expandPlaceholders(text: string): string {
    return text.replace(/\{(\w+)\}/g, (all, name: string) => {
      switch (name) {
        case 'primary':
          return String(this.primary.port);
        case 'replica':
          return String(this.replica.port);
        case 'second':
          return String(this.server(2).port);
        case 'sentinel':
          return String(this.sentinel.port);
        case 'id':
          return this.sentinel.cli('SENTINEL', 'MYID');
        default:
          return this.words[name] ?? all;
      }
    });
  }

  /**
   * Replaces this side's ports, paths and IDs with placeholders, so that both sides' texts can be compared. An ID of
   * one repeated digit comes from the test, and is kept.
   */
  withPlaceholders(text: string): string {
    const names = ['primary', 'replica', 'second'];
    let result = text.replace(/\b(?!(.)\1{39})[0-9a-f]{40}\b/g, '{runid}');
    for (const [index, { port, directory }] of this.servers.entries()) {
      result = result
        .replaceAll(directory, `{directory of ${names[index]}}`)
        .replaceAll(String(port), `{${names[index]}}`);
    }
    for (const [name, value] of Object.entries(this.words)) result = result.replaceAll(value, `{${name}}`);
    if (this.watcher !== null) {
      result = result
        .replaceAll(this.watcher.file.replace(/\/[^/]*$/, ''), '{directory}')
        .replaceAll(String(this.watcher.port), '{sentinel}');
    }
    return result;
  }

  async start(plan: SidesPlan): Promise<void> {
    const host = plan.host ?? '127.0.0.1';
    this.words = plan.words?.(this.kind) ?? {};
    const directives = ['--repl-diskless-sync-delay', '0', '--enable-debug-command', 'yes', ...(plan.directives ?? [])];
    for (let index = 0; index <= (plan.replicas ?? 1); index++) {
      const follows = index === 0 ? [] : ['--replicaof', '127.0.0.1', String(this.primary.port)];
      this.servers.push(await startServerProcess('redis', [...directives, ...follows]));
    }
    for (const words of plan.settings ?? []) for (const server of this.servers) server.cli(...words);
    const lines = [
      `sentinel monitor ${NAME} ${host} {primary} 1`,
      `sentinel down-after-milliseconds ${NAME} ${DOWN_AFTER_MS}`,
      ...(plan.lines ?? []),
    ];
    this.watcher = await startSentinelProcess(
      this.kind,
      lines.map((line) => this.expandPlaceholders(line)),
    );
    if (plan.isReady === null) return;
    const isReady = plan.isReady ?? ((side: Side): boolean => side.knowsReplicas(plan.replicas ?? 1));
    await eventually(
      () => isReady(this),
      (ready) => ready,
    );
    // Two round trips ensure that the sentinel's start-up events have arrived before any that the test causes.
    const client = await WireClient.open(this.sentinel.port);
    for (let round = 0; round < 2; round++) await client.ask(['PING']);
    client.close();
  }

  knowsReplicas(count: number): boolean {
    const master = fields(this.sentinel.cli('SENTINEL', 'MASTER', NAME));
    const text = this.sentinel.cli('SENTINEL', 'REPLICAS', NAME);
    return (
      master.get('flags') === 'master' &&
      (text.match(/^master-link-status\nok$/gm) ?? []).length === count &&
      !/disconnected|s_down/.test(text)
    );
  }

  /** Returns the sentinel's events from index `from` on, with placeholders for ports, paths and IDs. */
  published(from = 0): readonly string[] {
    return this.sentinel.events.slice(from).map(({ event, text }) => this.withPlaceholders(`${event} ${text}`));
  }

  /** Waits until the sentinel has published an event that starts with each of the given prefixes. */
  async hasPublished(events: readonly string[], from = 0, withinMs?: number): Promise<void> {
    await eventually(
      () => this.published(from),
      (published) => events.every((event) => published.some((one) => one.startsWith(event))),
      withinMs,
    );
  }

  async stop(): Promise<void> {
    await Promise.all([...this.servers, ...(this.watcher === null ? [] : [this.watcher])].map((one) => one.stop()));
    this.watcher?.remove();
  }
}

/** Starts both deployments and calls `use`. Stops them afterwards, even if `use` throws. */
export const withSides = async (
  plan: SidesPlan,
  use: (sides: readonly [Side, Side]) => Promise<void>,
): Promise<void> => {
  const sides = [new Side('redis'), new Side('faultline')] as const;
  try {
    await Promise.all(sides.map((side) => side.start(plan)));
    await use(sides);
  } finally {
    await Promise.all(sides.map((side) => side.stop()));
  }
};
