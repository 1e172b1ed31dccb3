/**
 * The servers and sentinels of a deployment as real processes, which can be replaced. Nothing here blocks the thread, so
 * a client in the same process can measure its downtime.
 *
 * Invariant: each server has its own port of 127.0.0.1, and no process is given an address from the deployment files.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Bytes } from '../../../engine/core/bytes.ts';
import { ErrorReply, type Reply, Status } from '../../../engine/protocol/reply.ts';
import { ReplyDecoder } from '../../../engine/protocol/replyDecoder.ts';
import type { VersionName } from '../../../engine/versions.ts';
import { freePort } from '../redisServer.ts';
import { programOf } from '../versionPrograms.ts';
import type { Definition } from './definitions.ts';

const WAIT_MS_MAX = 60_000;
const POLL_MS = 100;
/** Docker's time between SIGTERM and SIGKILL. */
const GRACE_MS = 10_000;

/** Waits for a condition. An error counts as "not yet": the server may be restarting. */
export const until = async (what: string, holds: () => Promise<boolean> | boolean): Promise<void> => {
  let cause: unknown;
  for (const endMs = Date.now() + WAIT_MS_MAX; Date.now() < endMs; await sleep(POLL_MS)) {
    try {
      if (await holds()) return;
    } catch (error) {
      cause = error;
    }
  }
  throw new Error(`waited ${WAIT_MS_MAX} ms until ${what}`, { cause });
};

export const forAll = async (names: readonly string[], holds: (name: string) => Promise<boolean>): Promise<boolean> =>
  (await Promise.all(names.map(holds))).every(Boolean);

export class NoReplyError extends Error {}

interface Running {
  readonly definition: Definition;
  readonly child: ChildProcess;
  readonly file: string;
}

export class RolloutServers {
  /** The log lines of all servers. */
  readonly log: string[] = [];
  private readonly folder: string;
  private readonly version: VersionName;
  private readonly ports = new Map<string, number>();
  private readonly running = new Map<string, Running>();

  /** All data is kept below `folder`. */
  constructor(folder: string, version: VersionName) {
    this.folder = folder;
    this.version = version;
  }

  /** The definitions of the running servers, sorted by name. */
  get definitions(): readonly Definition[] {
    return [...this.running.values()]
      .map(({ definition }) => definition)
      .sort((left, right) => (left.name < right.name ? -1 : 1));
  }

  get nodes(): readonly string[] {
    return this.definitions.filter(({ isSentinel }) => !isSentinel).map(({ name }) => name);
  }

  get sentinels(): readonly string[] {
    return this.definitions.filter(({ isSentinel }) => isSentinel).map(({ name }) => name);
  }

  portOf(name: string): number {
    const port = this.ports.get(name);
    if (port === undefined) throw new Error(`there is no server ${name}`);
    return port;
  }

  /** Returns the current text of a server's configuration file, including the server's rewrites. */
  fileOf(name: string): string {
    return readFileSync(this.running.get(name)?.file ?? '', 'utf8');
  }

  /**
   * Stops the servers simultaneously, starts them, and waits until they accept connections. Otherwise a replica could
   * return within 100 ms, faster than a container can, and delay its primary's shutdown by a full sync.
   */
  async replace(definitions: readonly Definition[]): Promise<void> {
    for (const { name } of definitions) if (!this.ports.has(name)) this.ports.set(name, await freePort());
    await Promise.all(definitions.map(({ name }) => this.stop(name, 'SIGTERM')));
    for (const definition of definitions) this.start(definition);
    for (const { name } of definitions)
      await until(`${name} has started`, async () => (await this.run(name, 'INFO server')).length > 0);
  }

  async end(): Promise<void> {
    await Promise.all([...this.running.keys()].map((name) => this.stop(name, 'SIGKILL')));
  }

  /** Sends a line as an inline command, which Redis splits as redis-cli does. Rejects on an error reply. */
  run(name: string, line: string): Promise<readonly string[]> {
    return new Promise((resolve, reject) => {
      const decoder = new ReplyDecoder();
      const socket = connect(this.portOf(name), '127.0.0.1', () => socket.write(`${line}\r\n`));
      socket.setEncoding('latin1').setTimeout(WAIT_MS_MAX, () => socket.destroy());
      socket.on('error', () => undefined).on('close', () => reject(new NoReplyError(`${line} on ${name}: no reply`)));
      socket.on('data', (chunk: string) => {
        decoder.push(chunk as Bytes);
        const reply = decoder.next();
        if (reply === undefined) return;
        if (reply instanceof ErrorReply) reject(new Error(`${line} on ${name}: ${reply.text}`));
        else resolve(wordsOf(reply));
        socket.destroy();
      });
    });
  }

  /** Whether a section of INFO has all these lines. */
  async shows(name: string, section: string, ...lines: readonly string[]): Promise<boolean> {
    const [info = ''] = await this.run(name, `INFO ${section}`);
    return lines.every((line) => info.split('\r\n').includes(line));
  }

  /** The data nodes whose ROLE is that of a primary. */
  async primaries(): Promise<readonly string[]> {
    const roles = await Promise.all(this.nodes.map((name) => this.run(name, 'ROLE')));
    return this.nodes.filter((_name, index) => roles[index]?.[0] === 'master');
  }

  private start(definition: Definition): void {
    const { name, isSentinel, options, volume } = definition;
    const directory = volume === null ? mkdtempSync(join(this.folder, 'layer-')) : join(this.folder, volume);
    const file = join(directory, 'server.conf');
    mkdirSync(directory, { recursive: true });
    if (definition.file !== null && !(definition.file.isWrittenOnce && existsSync(file)))
      writeFileSync(file, this.withLocalAddresses(definition.file.text));
    const words = [
      ...(definition.file === null ? [] : [file]),
      ...(isSentinel ? ['--sentinel'] : []),
      ...(options.length === 0 ? [] : this.withLocalAddresses(options.join('\0')).split('\0')),
    ];
    const place = ['--bind', '127.0.0.1', '--port', String(this.portOf(name)), '--dir', directory];
    const { file: program } = programOf(`real ${this.version}`, 'server');
    const child = spawn(program, [...words, ...place], { stdio: ['ignore', 'pipe', 'ignore'] });
    createInterface(child.stdout).on('line', (line) => this.log.push(`${name} ${line}`));
    this.running.set(name, { definition, child, file });
  }

  /** Replaces each primary's address in directives or options with its real local address. */
  private withLocalAddresses(text: string): string {
    return text.replace(
      /\b((?:replicaof|slaveof|monitor \S+)([ \0]))([^\s\0]+)\2\d+/g,
      (_all, directive: string, space: string, host: string) => `${directive}127.0.0.1${space}${this.portOf(host)}`,
    );
  }

  private async stop(name: string, signal: NodeJS.Signals): Promise<void> {
    const { child } = this.running.get(name) ?? {};
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const force = setTimeout(() => child.kill('SIGKILL'), GRACE_MS);
    child.kill(signal);
    await once(child, 'exit');
    clearTimeout(force);
  }
}

const wordsOf = (reply: Reply): readonly string[] =>
  Array.isArray(reply) ? reply.flatMap(wordsOf) : [String(reply instanceof Status ? reply.text : reply)];
