/**
 * Checks that the READMEs show the output of `npm start`, and `docs/reference/reports.md` a real report without
 * `--why`. To update them, run:
 *
 *     FAULTLINE_GOLDEN=write npx vitest run test/golden
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runReportText } from '../../scenarios/cli/output/runReport.ts';
import { styleFor } from '../../scenarios/node/io/tables.ts';
import { expandScenario, runScenario } from '../../sim/index.ts';
import { searched } from '../gate/causes/search.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';

/** Matches the content of the first `text` code block of a Markdown page. */
const SHOWN = /(?<=^```text\n).*?(?=^```$)/ms;

const expectShown = (page: string, report: string): void => {
  const url = new URL(`../../${page}`, import.meta.url);
  const text = readFileSync(url, 'utf8');
  if (process.env['FAULTLINE_GOLDEN'] === 'write')
    writeFileSync(
      url,
      text.replace(SHOWN, () => `${report}\n`),
    );
  else expect(SHOWN.exec(text)?.[0]).toBe(`${report}\n`);
};

test('the first output block of each README is what npm start prints', () => {
  const { scripts } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));
  const [, name = ''] = / run (\S+) --why$/.exec(scripts.start) ?? [];
  const scenario = expandScenario(resolvedScenario(name), 1);
  const { report, causes } = searched(scenario);
  const text = runReportText(styleFor({}), scenario, { ...report, causes }, { why: true });
  for (const page of ['README.md', 'README.ko.md']) expectShown(page, text);
});

test('docs/reference/reports.md shows the current report of sentinel/primary-killed', () => {
  const scenario = resolvedScenario('sentinel/primary-killed');
  expectShown('docs/reference/reports.md', runReportText(styleFor({}), scenario, runScenario(scenario, 1)));
});
