/** Streams the files, folders and standard input that the user names into a collector of logs. */
import { createReadStream, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Readable, pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { BYTES_PER_MIB } from '../../../engine/core/units.ts';
import { encodingOf } from '../../../sim/inputs/importers/textEncoding.ts';
import type { LogCollector } from '../../../sim/inputs/logs/read/logCollector.ts';
import { HEAD_BYTES, contentOf, leadingZeros, notText } from '../../../sim/inputs/logs/read/logContent.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { codeOf, reasonOf } from '../../node/io/files.ts';
import { STDIN_ARGUMENT, STDIN_NAME } from '../ci/standardInput.ts';
import { progressBar } from '../output/progress.ts';

interface LogFile {
  readonly path: string;
  /** The size of the file, or 0 for a pipe. */
  readonly bytes: number;
  /** Whether the user named the file, so that a read error is fatal. Unreadable files found in a folder are skipped. */
  readonly isNamed: boolean;
}

const FILES_MAX = 10_000;
const DEPTH_MAX = 8;

const filesAt = (path: string, depth: number, found: LogFile[]): void => {
  const stats = statSync(path, { throwIfNoEntry: depth === 0 });
  if (stats?.isDirectory() === true && depth < DEPTH_MAX)
    for (const name of readdirSync(path).sort()) {
      if (!name.startsWith('.') && name !== 'node_modules') filesAt(join(path, name), depth + 1, found);
    }
  else if (stats !== undefined && (depth === 0 || stats.isFile()))
    found.push({ path, bytes: Number(stats.size), isNamed: depth === 0 });
  if (found.length > FILES_MAX) throw new ConfigError(said`${path}: more than ${FILES_MAX} files; name fewer`);
};

const filesOf = (paths: readonly string[]): readonly LogFile[] => {
  const found: LogFile[] = [];
  for (const path of new Set(paths))
    try {
      if (path === STDIN_ARGUMENT) found.push({ path, bytes: 0, isNamed: true });
      else filesAt(path, 0, found);
    } catch (error) {
      throw error instanceof ConfigError ? error : new ConfigError(said`${path}: ${reasonOf(error)}`);
    }
  return found;
};

/** Yields the stream without its leading zero bytes, with a first chunk large enough to detect the content type. */
async function* withHead(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let head: Buffer | null = Buffer.alloc(0);
  for await (const chunk of chunks) {
    if (head === null) {
      yield chunk;
      continue;
    }
    head = Buffer.concat([head, chunk]);
    const zeros = leadingZeros(head);
    if (head.length - zeros >= HEAD_BYTES) {
      yield head.subarray(zeros);
      head = null;
    } else head = head.subarray(Math.max(0, zeros - HEAD_BYTES));
  }
  if (head !== null && head.length > leadingZeros(head)) yield head.subarray(leadingZeros(head));
}

async function* counted(chunks: AsyncIterable<Buffer>, onBytes: (count: number) => void): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    onBytes(chunk.length);
    yield chunk;
  }
}

/** Decodes a stream into the collector, decompressing gzip. Returns false if the content is not text. */
const collect = async (
  given: AsyncIterable<Buffer>,
  collector: LogCollector,
  isUnpacked: boolean,
): Promise<boolean> => {
  const chunks = withHead(given);
  const { value: head } = (await chunks.next()) as IteratorResult<Buffer, undefined>;
  if (head === undefined) return true;
  const content = contentOf(head);
  if (content === 'binary' || (content === 'gzip' && isUnpacked)) return chunks.return(undefined).then(() => false);
  const all = (async function* () {
    yield head;
    yield* chunks;
  })();
  // The callback can ignore errors, because `pipeline` passes them on to the reader of the last stream.
  if (content === 'gzip')
    return collect(
      pipeline(Readable.from(all), createGunzip(), () => undefined),
      collector,
      true,
    );
  const decoder = new TextDecoder(encodingOf(head));
  for await (const chunk of all) collector.write(decoder.decode(chunk, { stream: true }));
  return true;
};

/** Reads all logs into the collector. Rejects with `ConfigError` if an explicitly named file cannot be read. */
export const readLogs = async (paths: readonly string[], collector: LogCollector, quiet: boolean): Promise<void> => {
  if (paths.includes(STDIN_ARGUMENT) && process.stdin.isTTY)
    throw new ConfigError(
      said`standard input is a terminal; pipe the logs into the command, as in: docker compose logs | ${FAULTLINE} explain -`,
    );
  const files = filesOf(paths);
  const totalBytes = files.reduce((sum, { bytes }) => sum + bytes, 0);
  const isPiped = files.some(({ bytes, isNamed }) => isNamed && bytes === 0);
  const bar = progressBar(isPiped ? null : Math.ceil(totalBytes / BYTES_PER_MIB), quiet, 'MB read');
  let readBytes = 0;
  const onBytes = (count: number): void => bar.update(Math.floor((readBytes += count) / BYTES_PER_MIB));
  const { notes } = collector;
  try {
    for (const { path, isNamed } of files) {
      const name = path === STDIN_ARGUMENT ? STDIN_NAME : path.replaceAll('\\', '/');
      collector.begin(name);
      const problem = await collect(
        counted(path === STDIN_ARGUMENT ? process.stdin : createReadStream(path), onBytes),
        collector,
        false,
      ).then(
        (isText) => (isText ? null : notText(name)),
        (error: unknown) => {
          if (codeOf(error) === '') throw error;
          if (!codeOf(error).startsWith('Z_')) return said`${name}: ${reasonOf(error)}`;
          notes.push(said`${name} is damaged, and was read only in part.`);
          return null;
        },
      );
      if (problem !== null && isNamed) throw new ConfigError(problem);
      if (problem !== null) notes.push(said`Skipped ${problem}`);
    }
  } finally {
    bar.stop();
  }
};
