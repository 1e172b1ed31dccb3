/**
 * Tests corrupted AOFs in the simulation. After any truncation, the server loads a prefix, or refuses to start if so
 * configured. After any flipped byte, it loads data or reports an offset, and never crashes or hangs.
 */
import { describe, expect, test } from 'vitest';
import { type Bytes, type Note, bytes, parseConfigText, startServer } from '../../../../engine/index.ts';
import { encodeCommand } from '../../../../engine/protocol/encode.ts';
import type { SimDirectory } from '../../../../sim/world/disk/simDirectory.ts';
import { SimProcess } from '../../../../sim/world/machine/simProcess.ts';
import type { TraceRecord } from '../../../../sim/base/time/traceEvent.ts';
import { makeWorld } from '../../../support/sim/echo.ts';

interface Outcome {
  /** Whether the server process is still running. */
  readonly lives: boolean;
  /**
   * The digest of the loaded data, or null if nothing was loaded. `position` is the loaded replication ID and offset.
   */
  readonly digest: string | null;
  readonly position: string | null;
  readonly log: string;
  readonly directory: SimDirectory;
}

const words = (...argv: readonly string[]): string => encodeCommand(argv as readonly Bytes[]);
const UNITS: readonly string[] = [
  words('SELECT', '0') + words('SET', 'a', '1'),
  words('SADD', 'set', 'x', 'y'),
  words('MULTI') + words('INCR', 'a') + words('SET', 'b', '2') + words('EXEC'),
  words('DEL', 'b'),
  words('APPEND', 'a', 'tail'),
];
const MANIFEST = 'file base.aof seq 1 type b\nfile incr.aof seq 1 type i\n';

/** Starts a server on these files, and returns its state one second later. */
const startOn = (files: Readonly<Record<string, string>>, directives = ''): Outcome => {
  const world = makeWorld(1);
  const log: string[] = [];
  const notes: Note[] = [];
  world.kernel.attach({ record: (record: TraceRecord) => log.push(String(record.detail?.['message'] ?? '')) });
  const process = new SimProcess(world.machine('machine'), {
    name: 'server',
    notes: { note: (_process, note) => notes.push(note) },
    program: (host) => {
      startServer(host, parseConfigText(bytes(`appendonly yes\nsave ""\n${directives}`), 'test'), {
        keepsDigest: true,
      });
    },
  });
  process.directory.makeDirectory(bytes('appendonlydir'));
  for (const [name, text] of Object.entries(files)) process.directory.open(bytes(name), true).append(bytes(text));
  process.start();
  world.run(1);
  const load = notes.find((note) => note.kind === 'history' && note.reason === 'load');
  return {
    lives: process.state === 'running',
    log: log.join('\n'),
    directory: process.directory,
    digest: load?.kind === 'history' ? `${load.digestLo} ${load.digestHi}` : null,
    position: load?.kind === 'history' ? `${load.parent}:${load.parentOffset}` : null,
  };
};

const onIncrement = (text: string, directives?: string): Outcome =>
  startOn(
    {
      'appendonlydir/appendonly.aof.manifest': MANIFEST,
      'appendonlydir/base.aof': words('SET', 'base', 'b'),
      'appendonlydir/incr.aof': text,
    },
    directives,
  );

const WHOLE = UNITS.join('');
/** The data digest after each number of complete commands or transactions, starting with none. */
const prefixes = [...UNITS.keys(), UNITS.length].map((count) => onIncrement(UNITS.slice(0, count).join('')).digest);

describe('an append-only file', () => {
  test('each command or transaction of the test AOF changes the data digest', () =>
    expect(new Set(prefixes).size).toBe(UNITS.length + 1));

  test('an AOF truncated at any byte loads up to its last complete command or transaction', () => {
    for (let cut = 0; cut <= WHOLE.length; cut++) {
      const outcome = onIncrement(WHOLE.slice(0, cut));
      const ends = UNITS.map((_, index) => UNITS.slice(0, index + 1).join('').length);
      const whole = ends.filter((end) => end <= cut).length;
      expect([cut, outcome.lives, outcome.digest]).toEqual([cut, true, prefixes[whole]]);
    }
  });

  test('an AOF truncated inside a command is rejected with aof-load-truncated no', () => {
    expect(onIncrement(WHOLE.slice(0, -3), 'aof-load-truncated no')).toMatchObject({ lives: false, digest: null });
    expect(onIncrement(WHOLE, 'aof-load-truncated no').digest).toBe(prefixes[UNITS.length]);
  });

  test('an AOF with any byte changed is either loaded, or rejected with an offset', () => {
    for (let at = 0; at < WHOLE.length; at++) {
      for (const mask of [0x01, 0x20, 0x80]) {
        const changed = WHOLE.slice(0, at) + String.fromCharCode(WHOLE.charCodeAt(at) ^ mask) + WHOLE.slice(at + 1);
        const outcome = onIncrement(changed);
        expect([at, mask, outcome.lives === (outcome.digest !== null)]).toEqual([at, mask, true]);
        if (!outcome.lives) expect(outcome.log).toMatch(/begins at offset [0-9]+/);
      }
    }
  });

  /** Starts a server on two incremental AOF files, of which the first contains `text`. */
  const inFrontOfAnother = (text: string, directives?: string): Outcome =>
    startOn(
      {
        'appendonlydir/appendonly.aof.manifest':
          'file base.aof seq 1 type b\nfile incr.aof seq 1 type i\nfile last.aof seq 2 type i\n',
        'appendonlydir/base.aof': words('SET', 'base', 'b'),
        'appendonlydir/incr.aof': text,
        'appendonlydir/last.aof': words('SELECT', '0') + words('SET', 'last', 'l'),
      },
      directives,
    );
  const lengthOf = (outcome: Outcome): number | undefined =>
    outcome.directory.find(bytes('appendonlydir/incr.aof'))?.size;

  test("a truncated AOF file that is not the last stops the server's startup, but is trimmed on disk", () => {
    const first = (UNITS[0] as string).length;
    const multi = UNITS.slice(0, 2).join('').length;
    const queued = multi + words('MULTI').length + words('INCR', 'a').length;
    // A cut inside a queued command is trimmed to the previous command. The next start trims back to the MULTI.
    for (const [cut, left] of [
      [first + 1, first],
      [queued + 4, queued],
      [queued, multi],
      [WHOLE.length - 1, WHOLE.length - (UNITS.at(-1) as string).length],
    ] as const) {
      const outcome = inFrontOfAnother(WHOLE.slice(0, cut));
      expect([cut, outcome.lives, lengthOf(outcome)]).toEqual([cut, false, left]);
      expect(outcome.log).toContain(
        'AOF incr.aof loaded anyway because aof-load-truncated is enabled\n' +
          'Fatal error: the truncated file is not the last file',
      );
      expect(inFrontOfAnother(WHOLE.slice(0, left)).lives).toBe(left !== queued);
    }
  });

  test('a truncated AOF that is not the last file is left unchanged with aof-load-truncated no', () => {
    const outcome = inFrontOfAnother(WHOLE.slice(0, -1), 'aof-load-truncated no');
    expect([outcome.lives, lengthOf(outcome)]).toEqual([false, WHOLE.length - 1]);
    expect(outcome.log).toContain('Unexpected end of file reading the append only file incr.aof.');
  });

  test('a server does not start if a file in the AOF manifest is missing', () => {
    const outcome = startOn({ 'appendonlydir/appendonly.aof.manifest': MANIFEST, 'appendonlydir/base.aof': '' });
    expect(outcome.log).toContain('Unable to obtain the AOF file incr.aof length. stat: No such file or directory');
    expect(outcome.lives).toBe(false);
  });

  test('a truncated AOF with annotations restores the replication offset of its last complete write', () => {
    const id = 'ab'.repeat(20);
    const annotated = UNITS.map((unit, index) => `#FL:${id}:${(index + 1) * 100}\r\n${unit}`);
    const text = annotated.join('');
    for (let cut = 0; cut <= text.length; cut++) {
      const whole = annotated
        .map((_, index) => annotated.slice(0, index + 1).join('').length)
        .filter((end) => end <= cut).length;
      expect([cut, onIncrement(text.slice(0, cut)).position]).toEqual([
        cut,
        whole === 0 ? 'null:0' : `${id}:${whole * 100}`,
      ]);
    }
  });

  test('a single-file AOF from an older Redis is moved into the AOF directory', () => {
    const outcome = startOn({ 'appendonly.aof': WHOLE });
    expect(outcome.lives).toBe(true);
    expect(outcome.log).toContain(
      'Successfully migrated an old-style AOF file (appendonly.aof) into the AOF directory',
    );
    expect(outcome.directory.find(bytes('appendonlydir/appendonly.aof'))?.size).toBe(WHOLE.length);
  });
});
