import { withDirectory } from './clusterNodes.ts';
import { type ServerProcess, eventually, startServerProcess } from './redisServer.ts';
import type { VersionedKind } from './versionPrograms.ts';

type KeyAction = (server: ServerProcess, key: string) => void;

/**
 * Starts `reader` on the data files that `writer` leaves, and checks one key from before the last AOF rewrite and one
 * from after it. With `appendonly no`, both are in the snapshot.
 */
export const handOverFiles = async (
  writer: VersionedKind,
  reader: VersionedKind,
  appendonly: 'no' | 'yes',
  fill: KeyAction,
  check: KeyAction,
): Promise<void> => {
  await withDirectory(async (directory) => {
    const options = ['--appendonly', appendonly, '--aof-use-rdb-preamble', 'no', '--save', '3600', '1'];
    const first = await startServerProcess(writer, options, [], [], null, directory);
    fill(first, 'rewritten');
    if (appendonly === 'yes') {
      first.cli('BGREWRITEAOF');
      await eventually(
        () => first.cli('INFO', 'persistence'),
        (text) => /aof_rewrite_in_progress:0\r?\naof_rewrite_scheduled:0/.test(text),
      );
    }
    fill(first, 'appended');
    await first.stop('SIGTERM');
    const second = await startServerProcess(reader, options, [], [], first.port, directory);
    try {
      for (const key of ['rewritten', 'appended']) check(second, key);
    } finally {
      await second.stop();
    }
  });
};
