/** Helpers that test rows of the log message table by making a single real server log each message. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { VersionName } from '../../../../engine/versions.ts';
import { readBinaries } from '../../../../scenarios/node/binary/binaries.ts';
import type { Disk } from '../../../../sim/world/disk/disk.ts';
import type { MessageRow, WriterState } from '../../../../sim/inputs/logs/messages/messageRow.ts';
import { explanationOf, knownPart, rowOf } from '../../../../sim/inputs/logs/messages/messageTable.ts';
import { renderMessage } from '../../../../sim/base/text/phrase.ts';
import { SimulatedFiles } from '../../../support/machine/simulatedFiles.ts';
import { simulatedTest } from '../../../support/machine/simulatedTest.ts';
import { type StartedProcess, machine } from '../../../support/machine/testMachine.ts';
import { eventually } from '../../../support/redisServer.ts';
import { fewerInCi } from '../../../support/tiers.ts';
import { BINARY_VERSIONS, requireVersions, serverOf } from '../../../support/versionPrograms.ts';

/** The versions to test. Valkey 8.1 is excluded because the simulation cannot run its wrapper script. */
const VERSIONS = fewerInCi<VersionName>([...new Set(['redis-7.0' as const, ...BINARY_VERSIONS])]);
const PREFIX = /^(?:\d+:[A-Z] .{20,24} [-.*#] |\d+:signal-handler \(\d+\) |\*\*\* )/;
const HANG_MS = 120_000;

/** A command prefix that drops root's capabilities, so that file permissions and limits apply to the server. */
const UNPRIVILEGED = process.getuid?.() === 0 ? ['setpriv', '--bounding-set=-all', '--inh-caps=-all'] : [];

export const simulatedDisk = (): Disk => {
  const { files } = machine();
  if (!(files instanceof SimulatedFiles)) throw new Error('this case needs the simulation');
  return files.disk;
};

/** A real server under test, which can be restarted on the same files. */
export class ServerUnderTest {
  readonly version: VersionName;
  readonly port: number;
  readonly directory: string = machine().files.temporary('messages');
  /** The IDs of the message table rows that `logs` has matched. */
  readonly found: Set<string> = new Set();
  private started: (Pick<StartedProcess, 'exitStatus' | 'signal'> & { stop(): Promise<unknown> }) | null = null;
  log: () => string = () => '';

  constructor(version: VersionName, port: number) {
    this.version = version;
    this.port = port;
  }

  /** Returns the standard server arguments, followed by the space-separated `directives`. */
  words(directives = ''): readonly string[] {
    const debug = this.version === 'redis-6.2' ? '' : '--enable-debug-command yes';
    return `--port ${this.port} --bind 127.0.0.1 ${debug} ${directives}`.trim().split(/ +/);
  }

  /** Starts the server without waiting for it. `wrapper` is a command prefix, used only outside the simulation. */
  launch(words: readonly string[] = this.words(), wrapper: readonly string[] = []): void {
    const [{ directory, version }, { files }] = [this, machine()];
    if (files instanceof SimulatedFiles) {
      const logFile = `${files.temporary('log')}/server.log`;
      this.log = () => (files.exists(logFile) ? files.read(logFile) : '');
      this.started = machine().start({ kind: `real ${version}`, role: 'server', directory, logFile, words });
      return;
    }
    const command = ['--core=0', ...UNPRIVILEGED, ...wrapper, serverOf(version), ...words];
    const child = spawn('prlimit', command, { cwd: directory });
    const [closed, chunks] = [once(child, 'close'), [] as string[]];
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => chunks.push(String(chunk)));
    this.log = () => chunks.join('');
    this.started = {
      exitStatus: () => child.exitCode ?? child.signalCode,
      signal: (name) => void child.kill(name),
      stop: () => {
        child.kill('SIGKILL');
        return closed;
      },
    };
  }

  async start(directives = '', wrapper: readonly string[] = []): Promise<void> {
    this.launch(this.words(directives), wrapper);
    await this.prints(/Ready to accept/);
  }

  /** Waits until the server is ready or has exited, and returns whether it is ready. */
  async isReady(): Promise<boolean> {
    const isReady = (): boolean => this.log().includes('Ready to accept');
    await eventually(isReady, (is) => is || this.started?.exitStatus() !== null, HANG_MS);
    return isReady();
  }

  cli(command: string, ...more: readonly string[]): string {
    return machine().cli(this.port, [...command.split(' '), ...more]);
  }

  /** Sends bytes on a new connection, and resolves when the server closes it. */
  send(text: string): Promise<unknown> {
    const wire = machine().connect(this.port);
    wire.resume().write(text);
    return new Promise(
      (resolve) =>
        void wire
          .on('error', resolve)
          .on('end', () => resolve(null))
          .on('close', resolve),
    );
  }

  /** Waits for the pattern in the log, and returns its first group. */
  async prints(pattern: RegExp): Promise<string> {
    return pattern.exec(await eventually(this.log, (log) => pattern.test(log), HANG_MS))?.[1] ?? '';
  }

  /** Waits for a log message that matches the table row `id`. Returns the explanation of the part that reports keep. */
  async logs(id: string, state: WriterState | null = 'primary'): Promise<string> {
    const selects = (message: string): boolean => rowOf(message, state)?.id === id;
    const messages = (): string[] =>
      this.log()
        .split('\n')
        .map((line) => line.replace(PREFIX, ''));
    const message = (await eventually(messages, (all) => all.some(selects), HANG_MS)).find(selects) ?? '';
    const kept = knownPart(message) || message;
    const row = rowOf(kept, state);
    if (row?.id !== id) throw new Error(`'${kept}' does not select ${id}`);
    this.found.add(id);
    return renderMessage(explanationOf(row, kept, '').meaning);
  }

  signal(name: NodeJS.Signals): void {
    this.started?.signal(name);
  }

  /** Waits until the server exits, and returns its exit status or signal. */
  end(): Promise<number | string | null> {
    return eventually(
      () => this.started?.exitStatus() ?? null,
      (how) => how !== null,
      HANG_MS,
    );
  }

  async kill(): Promise<void> {
    await this.started?.stop();
  }
}

export interface Case {
  readonly title: string;
  readonly rows: readonly string[];
  /** Whether the case runs outside the simulation, which lacks permissions, limits, /proc and most signals. */
  readonly isReal?: boolean;
  /** A version to skip because it does not log the message. */
  readonly except?: VersionName;
  readonly run: (server: ServerUnderTest) => Promise<void>;
}

/** The table rows that no case can trigger, by ID, each with the reason and a string that the binary must contain. */
type Unproduced = Readonly<Record<string, { readonly reason: string; readonly text: string }>>;

const produce = async ({ rows, run }: Case, version: VersionName): Promise<void> => {
  const server = new ServerUnderTest(version, await machine().freePort());
  try {
    await run(server);
    expect(server.found).toEqual(new Set(rows));
  } finally {
    await server.kill();
    machine().files.remove(server.directory);
  }
};

export const testRows = (rows: readonly MessageRow[], cases: readonly Case[], unproduced: Unproduced): void => {
  test('every row of the message table has a test case or a reason for having none', () => {
    const covered = [...new Set(cases.flatMap((one) => one.rows)), ...Object.keys(unproduced)];
    expect(covered.sort()).toEqual(rows.map(({ id }) => id).sort());
  });

  test('every example message matches its own row of the message table', () => {
    expect(rows.map(({ example, states }) => rowOf(example, states?.[0] ?? null)?.id)).toEqual(
      rows.map(({ id }) => id),
    );
  });

  requireVersions(() => {
    test.each(Object.entries(unproduced))('the binary contains the message of %s', (id, { text }) => {
      const [binary] = readBinaries([serverOf('redis-7.0')], []).servers;
      expect(rows.find((row) => row.id === id)?.example).toContain(text);
      expect(readFileSync(binary?.path ?? '').includes(text)).toBe(true);
    });

    describe.each(VERSIONS)('log messages of %s', (version) => {
      for (const one of cases.filter(({ except }) => except !== version))
        (one.isReal === true ? test : simulatedTest)(one.title, () => produce(one, version));
    });
  });
};
