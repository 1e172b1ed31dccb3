/**
 * The README's worker in somebody's project: its test fails as the README says, and passes with the setting that it
 * names.
 */
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { outsideProject } from '../../../../../support/outsideProject.ts';

const ROOT = fileURLToPath(new URL('../../../../../..', import.meta.url));
const README = readFileSync(join(ROOT, 'README.md'), 'utf8');

const example = (name: string): string => {
  const [, text] = new RegExp(`<!-- example: ${name} -->\\n\`\`\`ts\\n([\\s\\S]*?)\`\`\``).exec(README) ?? [];
  if (text === undefined) throw new Error(`the README has no ${name}`);
  return text;
};

test('an order is shipped twice, until ioredis looks for failovers', () => {
  const project = outsideProject();
  for (const name of ['ioredis', 'vite'])
    symlinkSync(join(ROOT, 'node_modules', name), join(project.directory, 'node_modules', name), 'dir');
  const worker = example('worker.ts');
  const mended = worker.replace('new Redis({', 'new Redis({ failoverDetector: true,');
  expect(mended).not.toBe(worker);
  writeFileSync(join(project.directory, 'worker.test.ts'), example('worker.test.ts'));
  const tried = (text: string): string => {
    writeFileSync(join(project.directory, 'worker.ts'), text);
    const { out, errors } = project.type('node node_modules/vitest/vitest.mjs run');
    return out + errors;
  };
  expect(tried(worker)).toContain('property: an order was shipped twice');
  expect(tried(mended)).toContain('1 passed');
}, 120_000);
