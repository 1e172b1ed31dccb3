/** Runs `faultline check`, or another command, on a folder or on texts. Its `text` is all output, with whitespace collapsed. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { faultlineAt } from '../support/inProcess.ts';

export const commandIn = async (cwd: string, line: string) => {
  const {
    status,
    out: stdout,
    errors: stderr,
  } = await faultlineAt({ cwd }, ...line.split(' ').filter((word) => word !== ''));
  return { status, stdout, text: `${stdout}\n${stderr}`.replace(/\s+/g, ' ') };
};

export const checkIn = (cwd: string, line: string) => commandIn(cwd, `check ${line}`);

/** Returns a folder with these files, which is removed after the test. */
export const folderWith = (files: Record<string, string>) => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-case-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
};

export const checkFiles = (files: Record<string, string>, line: string) => checkIn(folderWith(files), line);
