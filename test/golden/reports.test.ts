/**
 * The READMEs show what `npm start` prints, and `docs/reference/reports.md` a report without `--why`. When they change,
 *
 *     FAULTLINE_GOLDEN=write npx vitest run test/golden
 *
 * puts the new ones there.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runReportText } from '../../scenarios/cli/output/runReport.ts';
import { styleFor } from '../../scenarios/node/io/tables.ts';
import { expandScenario, runScenario } from '../../sim/index.ts';
import { searched } from '../gate/causes/search.ts';
import { resolvedScenario } from '../simulation/resolved.ts';

/** The first block of output on a page. */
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

test('the READMEs open with what npm start prints', () => {
  const { scripts } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));
  const [, name = ''] = / run (\S+) --why$/.exec(scripts.start) ?? [];
  const scenario = expandScenario(resolvedScenario(name), 1);
  const { report, causes } = searched(scenario);
  const text = runReportText(styleFor({}), scenario, { ...report, causes }, { why: true });
  for (const page of ['README.md', 'README.ko.md']) expectShown(page, text);
});

test('the page of reports shows a real report', () => {
  const scenario = resolvedScenario('sentinel/primary-killed');
  expectShown('docs/reference/reports.md', runReportText(styleFor({}), scenario, runScenario(scenario, 1)));
});
