/** Streams log files into a log report. The module is loaded on first use. */
import { said } from '../../engine/core/said.ts';
import { BYTES_PER_MIB } from '../../engine/core/units.ts';
import { encodingOf } from '../../sim/inputs/importers/textEncoding.ts';
import { LogCollector } from '../../sim/inputs/logs/read/logCollector.ts';
import { HEAD_BYTES, contentOf, leadingZeros, notText } from '../../sim/inputs/logs/read/logContent.ts';
import { type LogReport, analyseLogs } from '../../sim/inputs/logs/logReport.ts';
import type { SuppliedFile } from '../check/suppliedFiles.ts';

/** The number of bytes after which reading yields to the browser's event loop. */
const PAUSE_BYTES = 4 * BYTES_PER_MIB;

/**
 * Numbers the files that share a path, as in `2/redis.log`, since a file picker drops their folders. The number takes
 * the place of the folder, so that the files count as logs of different servers, and each citation names one.
 */
const withDistinctPaths = (files: readonly SuppliedFile[]): readonly SuppliedFile[] =>
  files.map((one) => {
    const same = files.filter(({ path }) => path === one.path);
    return same.length === 1 ? one : { ...one, path: `${same.indexOf(one) + 1}/${one.path}` };
  });

/** Reads and analyses log files. Rejects with `ConfigError` if no file contains a server log line. */
export const readLogFiles = async (
  files: readonly SuppliedFile[],
  onProgress: (megabytes: number) => void,
): Promise<LogReport> => {
  const collector = new LogCollector();
  const shared = new Set(files.map(({ path }) => path).filter((path, index, all) => all.indexOf(path) !== index));
  for (const path of shared)
    collector.notes.push(
      said`Several files are named ${path}, so they are numbered in the order that they were given.`,
    );
  let [readBytes, shownBytes] = [0, 0];
  for (const { path, file } of withDistinctPaths(files)) {
    const isPacked = contentOf(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer())) === 'gzip';
    const reader = (isPacked ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream()).getReader();
    const next = (): Promise<Uint8Array | undefined> =>
      reader.read().then(
        ({ value }) => value,
        () => void collector.notes.push(said`${path} is damaged, and was read only in part.`),
      );
    let head = await next();
    while (head !== undefined && leadingZeros(head) === head.length) head = await next();
    head = head?.subarray(leadingZeros(head));
    if (head !== undefined && contentOf(head) !== 'text') {
      collector.notes.push(said`Skipped ${notText(path)}`);
      await reader.cancel();
      continue;
    }
    collector.begin(path);
    const decoder = new TextDecoder(encodingOf(head ?? new Uint8Array()));
    for (let chunk = head; chunk !== undefined; chunk = await next()) {
      collector.write(decoder.decode(chunk, { stream: true }));
      if ((readBytes += chunk.length) - shownBytes < PAUSE_BYTES) continue;
      shownBytes = readBytes;
      onProgress(Math.floor(readBytes / BYTES_PER_MIB));
      await new Promise((resolve) => setTimeout(resolve));
    }
  }
  return analyseLogs(collector).report;
};
