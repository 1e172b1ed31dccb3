/** Tests that the CLI writes output files to the requested path, either completely or not at all. */
import { spawn, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  FileWriter,
  checkOutput,
  checkOutputDirectory,
  writeTextFile,
  writeTextFiles,
} from '../../../../../scenarios/node/io/outputs.ts';

let directory = '';
const at = (name: string): string => join(directory, name);
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-out-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

test('an output file appears only when committed, and an abandoned file leaves nothing behind', () => {
  const writer = new FileWriter(at('whole.txt'));
  writer.line('one');
  expect(readdirSync(directory)).toEqual([]);
  writer.line('둘'.repeat(200_000));
  writer.commit();
  expect(readFileSync(at('whole.txt'), 'utf8')).toBe(`one\n${'둘'.repeat(200_000)}\n`);
  const abandoned = new FileWriter(at('never.txt'));
  abandoned.line('x'.repeat(1_000_000));
  abandoned.abandon();
  expect(readdirSync(directory)).toEqual(['whole.txt']);
});

test('writeTextFile follows even a dangling symlink, and keeps the permissions of an existing file', () => {
  mkdirSync(at('there'));
  symlinkSync('there/new.txt', at('link'));
  writeTextFile(at('link'), 'a');
  expect([readFileSync(at('there/new.txt'), 'utf8'), readdirSync(directory).sort()]).toEqual([
    'a\n',
    ['link', 'there'],
  ]);
  writeFileSync(at('private'), '', { mode: 0o640 });
  writeTextFile(at('private'), 'b');
  expect(statSync(at('private')).mode & 0o777).toBe(0o640);
});

describe.skipIf(!existsSync('/dev/full'))('devices and pipes', () => {
  test('writeTextFile writes to a device or pipe instead of replacing it', async () => {
    writeTextFile('/dev/null', 'x');
    expect(statSync('/dev/null').isCharacterDevice()).toBe(true);
    const pipe = at('pipe');
    spawnSync('mkfifo', [pipe]);
    const reader = spawn('cat', [pipe]);
    const read = text(reader.stdout);
    writeTextFile(pipe, 'through');
    expect(await read).toBe('through\n');
    expect(statSync(pipe).isFIFO()).toBe(true);
  });

  test('a full disk gives a readable error, and no file of the batch is written', () => {
    expect(() => writeTextFile('/dev/full', 'x')).toThrow(/^\/dev\/full: no space left on device$/);
    expect(() =>
      writeTextFiles([
        { path: at('a'), text: 'x' },
        { path: '/dev/full', text: 'y' },
      ]),
    ).toThrow('no space left');
    expect(readdirSync(directory)).toEqual([]);
  });
});

test('an output path that cannot be written is detected before writing', () => {
  checkOutput('--save', at('new.json'));
  checkOutput('--save', null);
  expect(() => checkOutput('--save', at('no/such.json'))).toThrow(/^--save: .*such\.json: no such file or directory$/);
  expect(() => checkOutput('--html', directory)).toThrow(/^--html: .*: is a directory$/);
  writeFileSync(at('file'), '');
  expect(() => checkOutput('--save', at('file/x'))).toThrow(/^--save: .*cannot be accessed \(ENOTDIR\)$/);
  checkOutputDirectory('--out', at('a/b/c'));
  expect(() => checkOutputDirectory('--out', at('file/c'))).toThrow(/^--out: .*: not a directory$/);
});
