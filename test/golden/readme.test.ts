/** The README quotes how the report of a check begins. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkDeployment } from '../../scenarios/check/checkHere.ts';
import { readSeed } from '../simulation/resolved.ts';

test('the summary in the README is that of its deployment', async () => {
  const file = 'replication.compose.yaml';
  const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8');
  const [, quoted = ''] =
    new RegExp(`npx faultline check scenarios/seeds/${file} --seeds 1 --no-findings\\n\\n([^\`]+)\`\`\``).exec(
      readme,
    ) ?? [];
  const { report } = await checkDeployment([{ file, text: readSeed(file) }], { seeds: 1, findings: false });
  expect(quoted.replace(/\s+/g, ' ').trim()).toBe(report.outcome.summary.map(({ text }) => text).join(' '));
});
