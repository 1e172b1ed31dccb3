/** Tests receiving a snapshot split at every byte, with a length header or an EOF marker. */
import { describe, expect, test } from 'vitest';
import { type Bytes, bytes } from '../../../../engine/core/bytes.ts';
import { type File, type Files, type Host, HostFileError } from '../../../../engine/host.ts';
import { SnapshotTransfer } from '../../../../engine/replication/snapshotTransfer.ts';

/** An in-memory directory. `failing` is the name of the file operation that throws. */
class Disk {
  readonly files: Map<string, string> = new Map();
  failing: string | null = null;
  readonly calls: string[] = [];

  host(): Host {
    const { files: contents, calls } = this;
    const call = (name: string): void => {
      calls.push(name);
      if (this.failing === name) throw new HostFileError('full', `${name}: no space left`);
    };
    const file = (path: Bytes): File => ({
      append: (chunk) => {
        call('append');
        contents.set(path, (contents.get(path) ?? '') + chunk);
      },
      syncNow: () => call('syncNow'),
      sync: () => undefined,
      truncate: (size) => void contents.set(path, (contents.get(path) ?? '').slice(0, size)),
      size: () => (contents.get(path) ?? '').length,
      read: () => bytes(''),
      close: () => undefined,
    });
    const files = {
      open: (path: Bytes): File => {
        call('open');
        contents.set(path, '');
        return file(path);
      },
      rename: (from: Bytes, to: Bytes): void => {
        call('rename');
        contents.set(to, contents.get(from) ?? '');
        contents.delete(from);
      },
      remove: (path: Bytes): void => {
        call('remove');
        contents.delete(path);
      },
      syncDirectory: () => call('syncDirectory'),
    } as unknown as Files;
    return { files, pid: 7, wallMs: () => 5000, log: () => undefined } as unknown as Host;
  }
}

const MARK = 'f0e1'.repeat(10);
const BODY = `REDIS0010 some bytes \r\n $5 \n ${MARK.slice(0, 20)} and more \xff\x00`;

/** Feeds chunks to a transfer. Returns the file and the leftover bytes, the reason for failure, or 'more'. */
const feed = (disk: Disk, chunks: readonly string[]): { rest: string; file: string | undefined } | string => {
  const transfer = new SnapshotTransfer(disk.host());
  for (const [index, chunk] of chunks.entries()) {
    const result = transfer.receive(bytes(chunk));
    if (result.state === 'broken') return result.reason;
    if (result.state === 'more') continue;
    const rest = result.rest + chunks.slice(index + 1).join('');
    return { rest, file: disk.files.get(transfer.temporaryPath) };
  }
  return 'more';
};

const cutAt = (text: string, at: number): string[] => [text.slice(0, at), text.slice(at)].filter((part) => part !== '');

describe('SnapshotTransfer', () => {
  const sized = `\n\n$${BODY.length}\r\n${BODY}`;
  const marked = `\n$EOF:${MARK}\r\n${BODY}${MARK}`;

  test('a snapshot with a length header can be split at any byte, and the bytes after it are kept', () => {
    for (let at = 0; at <= sized.length; at++) {
      expect([at, feed(new Disk(), cutAt(`${sized}*1\r\n`, at))]).toEqual([at, { rest: '*1\r\n', file: BODY }]);
    }
  });

  test('a snapshot with an EOF marker can be split at any byte', () => {
    for (let at = 0; at <= marked.length; at++)
      expect([at, feed(new Disk(), cutAt(marked, at))]).toEqual([at, { rest: '', file: BODY }]);
  });

  test('a snapshot can be received one byte at a time', () => {
    expect(feed(new Disk(), [...sized])).toEqual({ rest: '', file: BODY });
    expect(feed(new Disk(), [...marked])).toEqual({ rest: '', file: BODY });
  });

  test('keepalive newlines before the snapshot header are ignored', () => {
    expect(feed(new Disk(), ['\n', '\n', '\n\n', '$2\r\nab'])).toEqual({ rest: '', file: 'ab' });
  });

  test('a snapshot of length 0 gives an empty file', () =>
    expect(feed(new Disk(), ['$0\r\n'])).toEqual({ rest: '', file: '' }));

  test.each([
    ['-ERR no\r\n', 'MASTER aborted replication with an error: ERR no'],
    ['+OK\r\n', "Bad protocol from MASTER, the first byte is not '$'"],
    ['$12x\r\n', "Bad protocol from MASTER, the first byte is not '$'"],
    ['$EOF:short\r\n', "Bad protocol from MASTER, the first byte is not '$'"],
    ['x'.repeat(65), 'no end of the snapshot header'],
  ])('the invalid snapshot header %j aborts the transfer', (input, reason) =>
    expect(feed(new Disk(), [input])).toBe(reason),
  );

  test('a finished transfer syncs the file, renames it and syncs the directory, in that order', () => {
    const disk = new Disk();
    const transfer = new SnapshotTransfer(disk.host());
    transfer.receive(bytes('$2\r\nab'));
    transfer.finish(bytes('dump.rdb'));
    transfer.abandon();
    expect(disk.calls).toEqual(['open', 'append', 'syncNow', 'rename', 'syncDirectory']);
    expect([...disk.files]).toEqual([['dump.rdb', 'ab']]);
  });

  test('an abandoned transfer removes its temporary file, and ignores disk errors', () => {
    const disk = new Disk();
    const transfer = new SnapshotTransfer(disk.host());
    transfer.receive(bytes('$5\r\nab'));
    transfer.abandon();
    expect(disk.files.size).toBe(0);
    disk.failing = 'remove';
    expect(() => new SnapshotTransfer(disk.host()).abandon()).not.toThrow();
  });

  test.each(['open', 'append'])('a disk error at %s aborts the snapshot transfer', (call) => {
    const disk = new Disk();
    disk.failing = call;
    expect(() => new SnapshotTransfer(disk.host()).receive(bytes('$2\r\nab'))).toThrow(HostFileError);
  });

  test.each([
    ['syncNow', 'sync the temp DB to disk'],
    ['rename', 'rename the temp DB into dump.rdb'],
    ['syncDirectory', 'sync DB directory dump.rdb'],
  ])('a disk error at %s is reported when the snapshot transfer finishes', (call, what) => {
    const disk = new Disk();
    disk.failing = call;
    const transfer = new SnapshotTransfer(disk.host());
    transfer.receive(bytes('$2\r\nab'));
    expect(transfer.finish(bytes('dump.rdb'))).toContain(
      `Failed trying to ${what} in MASTER <-> REPLICA synchronization: `,
    );
    transfer.abandon();
    expect([...disk.files.keys()]).toEqual(call === 'syncDirectory' ? ['dump.rdb'] : []);
  });
});
