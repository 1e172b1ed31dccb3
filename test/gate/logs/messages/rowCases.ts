/** Helpers that test a section of the log message table. Each case makes real binaries log some of its messages. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { VersionName } from '../../../../engine/versions.ts';
import type { MessageRow, WriterState } from '../../../../sim/inputs/logs/messages/messageRow.ts';
import { explanationOf, knownPart, rowOf } from '../../../../sim/inputs/logs/messages/messageTable.ts';
import { renderMessage } from '../../../../sim/base/text/phrase.ts';
import { simulatedTest } from '../../../support/machine/simulatedTest.ts';
import { type StartedProcess, machine, sleep } from '../../../support/machine/testMachine.ts';
import { type ServerProcess, eventually } from '../../../support/redisServer.ts';
import { requireTool } from '../../../support/requireTool.ts';
import { fewerInCi } from '../../../support/tiers.ts';
import { BINARY_VERSIONS, type VersionedKind, requireVersions, serverOf } from '../../../support/versionPrograms.ts';

type Logging = Pick<ServerProcess, 'log'>;

/** Waits for a log line that matches the table row `id`, and returns the explanation of the first match. */
type Logged = (server: Logging, id: string) => Promise<string>;

export interface RowCase {
  readonly title: string;
  /** The IDs of the table rows whose messages `run` must wait for, in order. */
  readonly rows: readonly string[];
  /** Set if the case needs something that the simulated kernel lacks, such as file locks. */
  readonly needsRealMachine?: true;
  /** A version whose installed binary does not have the message. */
  readonly absentFrom?: VersionName;
  readonly run: (kind: VersionedKind, logged: Logged) => Promise<void>;
}

interface Unproduced {
  readonly id: string;
  readonly reason: string;
  /** A part of the row's example message that the server binary must contain. */
  readonly constant: string;
}

const CI_VERSION = 'redis-7.4';
/** The other versions to test. Valkey 8.1 is excluded because the simulation cannot run its wrapper script. */
const OTHERS = BINARY_VERSIONS.filter((version) => version !== CI_VERSION);
const VERSIONS = fewerInCi<VersionName>([CI_VERSION, ...OTHERS]);
const STATES: Readonly<Record<string, WriterState>> = { M: 'primary', S: 'replica', X: 'sentinel' };
const WAIT_MS_MAX = 60_000;
const POLL_MS = 20;

const rowsIn = (log: string): readonly { row: MessageRow; message: string }[] =>
  [...log.matchAll(/^\d+:(\w) .*? [*#] (.*)$/gm)].flatMap(([, role = '', message = '']) => {
    const row = rowOf(message, STATES[role] ?? null);
    return row === undefined ? [] : { row, message };
  });

/** Returns the messages in these servers' logs that the message table rates as more severe than a notice. */
export const alarmsOf = (servers: readonly Logging[]): readonly string[] =>
  servers.flatMap(({ log }) => rowsIn(log())).flatMap(({ row, message }) => (row.weight === 'notice' ? [] : message));

const meaningOf: Logged = async (server, id) => {
  let read = 0;
  for (let waitedMs = 0; waitedMs < WAIT_MS_MAX; waitedMs += POLL_MS) {
    const log = server.log();
    const end = log.lastIndexOf('\n') + 1;
    const found = rowsIn(log.slice(read, end)).find(({ row }) => row.id === id);
    if (found !== undefined) return renderMessage(explanationOf(found.row, found.message, '').meaning);
    read = end;
    await sleep(POLL_MS);
  }
  return expect.fail(`no line selects ${id}:\n${server.log().slice(-2000)}`);
};

export const untilReply = (server: Pick<ServerProcess, 'cli'>, command: string, part: string): Promise<string> =>
  eventually(
    () => server.cli(...command.split(' ')),
    (reply) => reply.includes(part),
    WAIT_MS_MAX,
  );

/** Starts a server with only these arguments, and does not wait for it. */
export const launch = (kind: VersionedKind, directory: string, words: readonly string[]): StartedProcess & Logging => {
  const on = machine();
  const logFile = join(directory, 'launched.log');
  const place = on.pathDirectives(directory, logFile).flatMap(([name, value]) => [`--${name}`, value]);
  return {
    ...on.start({ kind, role: 'server', directory, logFile, words: [...words, ...place] }),
    log: () => (on.files.exists(logFile) ? on.files.read(logFile) : ''),
  };
};

export const exitStatusOf = ({ exitStatus }: StartedProcess): Promise<unknown> =>
  eventually(exitStatus, (status) => status !== null);

export const testRows = (
  section: readonly MessageRow[],
  cases: readonly RowCase[],
  unproduced: readonly Unproduced[] = [],
): void => {
  test('each row of the message table has a test case or a reason for having none', () => {
    const covered = new Set([...cases.flatMap(({ rows }) => rows), ...unproduced.map(({ id }) => id)]);
    expect([...covered].sort()).toEqual(section.map(({ id }) => id).sort());
  });

  test('each example message matches its own row of the message table', () => {
    const selected = section.map(({ names, example }) => rowOf(names ? example : knownPart(example), null)?.id);
    expect(selected).toEqual(section.map(({ id }) => id));
  });

  const withBinaries = (): void => {
    for (const { id, reason, constant } of unproduced)
      test(`the binary contains the message of ${id}, which ${reason}`, () => {
        expect(section.find((row) => row.id === id)?.example).toContain(constant);
        expect(readFileSync(serverOf(CI_VERSION)).includes(constant)).toBe(true);
      });

    describe.each(VERSIONS)('log messages of %s', (version) => {
      for (const { title, rows, needsRealMachine, run } of cases.filter(({ absentFrom }) => absentFrom !== version))
        (needsRealMachine ? test : simulatedTest)(title, async () => {
          const awaited: string[] = [];
          await run(`real ${version}`, (server, id) => {
            awaited.push(id);
            return meaningOf(server, id);
          });
          expect(awaited).toEqual(rows);
        });
    });
  };
  requireTool('gcc', () => requireVersions(withBinaries));
};
