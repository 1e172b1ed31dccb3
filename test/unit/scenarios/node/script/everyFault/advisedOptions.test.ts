/** Keeps the client options in the manual, the examples and the starter test equal to those that a sweep advises. */
import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { shapeTopology } from '../../../../../../scenarios/authoring/shapes.ts';
import { starterTest } from '../../../../../../scenarios/cli/catalog/starterTest.ts';
import { ADVISED, optionCode } from '../../../../../../scenarios/node/script/everyFault/advisedOptions.ts';
import { readPage } from '../../../../../support/manualPages.ts';
import { ROOT } from '../../../../../support/sources.ts';

/** These pages list the settings with which something was measured or reproduced. */
const RECORDS: readonly string[] = ['docs/reference/clients.md', 'docs/reference/found-bugs.md'];
const PAGES = globSync(['README*.md', 'docs/**/*.md', 'scenarios/examples/**/*.{md,js,mjs,cjs,ts}'], {
  cwd: ROOT,
  exclude: ['**/node_modules', ...RECORDS],
});
const CODES = Object.values(ADVISED).map(optionCode);
const OPTION = /\b(?:socketTimeout|commandTimeout|reconnectOnError|keepAlive|pingInterval): .*/g;
const SHOWN = [ADVISED.commandTimeout, ADVISED.reconnectOnError];
const IN_GUIDE = [...SHOWN, ADVISED.maxRetriesPerRequest, ADVISED.retryStrategy];
const IN_STARTER = [...SHOWN, ADVISED.socketTimeout];

/** Returns the options whose text differs from the advice. TypeScript may need the type of a parameter. */
const deviationsIn = (text: string): readonly string[] =>
  (text.replaceAll('(error: Error)', '(error)').match(OPTION) ?? []).filter(
    (found) => !CODES.some((code) => found.startsWith(code) && /^(?:[,`]| }|$)/.test(found.slice(code.length))),
  );

test('the manual and the examples set each option as a sweep advises it', () => {
  expect(PAGES).toEqual(expect.arrayContaining(['README.ko.md', 'docs/guides/every-fault.md']));
  expect(PAGES.flatMap((path) => deviationsIn(readPage(path)).map((found) => `${path}: ${found}`))).toEqual([]);
});

test.for([
  ['the guide', readPage('docs/guides/every-fault.md'), IN_GUIDE],
  ['a starter test in JavaScript', starterTest('a.test.js', 'managed', shapeTopology('managed')).text, IN_STARTER],
  ['a starter test in TypeScript', starterTest('a.test.ts', 'managed', shapeTopology('managed')).text, IN_STARTER],
] as const)('%s has the advised options with their prices', ([, text, shown]) => {
  expect(deviationsIn(text)).toEqual([]);
  for (const { name, price } of shown) for (const piece of [`${name}: `, ...price]) expect(text).toContain(piece);
});
