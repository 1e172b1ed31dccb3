/**
 * Runs the example worker of docs/guides/applications.md in a user's project. Its test must fail as the guide
 * describes, and pass with the recommended setting.
 *
 * @module-tag nightly
 */
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { outsideProject } from '../support/outsideProject.ts';

const ROOT = join(import.meta.dirname, '../..');
const PAGE = readFileSync(join(ROOT, 'docs/guides/applications.md'), 'utf8');

const example = (name: string): string => {
  const [, text] = new RegExp(`<!-- example: ${name} -->\\n\`\`\`ts\\n([\\s\\S]*?)\`\`\``).exec(PAGE) ?? [];
  if (text === undefined) throw new Error(`the page has no ${name}`);
  return text;
};

test('the example worker ships an order twice unless ioredis has failover detection enabled', () => {
  const project = outsideProject();
  for (const name of ['ioredis', 'vite'])
    symlinkSync(join(ROOT, 'node_modules', name), join(project.directory, 'node_modules', name), 'dir');
  const failing = example('worker.test.ts');
  const fixed = failing.replace("app('worker.ts'", "app('worker.ts', { env: { DETECT: 'yes' } }");
  writeFileSync(join(project.directory, 'worker.ts'), example('worker.ts'));
  const tried = (text: string): string => {
    writeFileSync(join(project.directory, 'worker.test.ts'), text);
    const { out, errors } = project.type('node node_modules/vitest/vitest.mjs run');
    return out + errors;
  };
  expect(tried(failing)).toContain('property: an order was shipped twice');
  expect(tried(fixed)).toContain('1 passed');
});
