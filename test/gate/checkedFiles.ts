/** Runs `faultline check` on a folder or on texts. Its `text` is all output, with whitespace collapsed. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { faultlineAt } from '../support/inProcess.ts';

export const checkIn = async (cwd: string, line: string) => {
  const {
    status,
    out: stdout,
    errors: stderr,
  } = await faultlineAt({ cwd }, 'check', ...line.split(' ').filter((word) => word !== ''));
  return { status, stdout, text: `${stdout}\n${stderr}`.replace(/\s+/g, ' ') };
};

export const checkFiles = (files: Record<string, string>, line: string) => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-case-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return checkIn(folder, line);
};
