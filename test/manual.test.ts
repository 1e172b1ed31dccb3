/** Static checks of the manual. `test/installed/manual.test.ts` runs the manual's commands. */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { blocksOf, guides, missingPiece, readPage } from './support/manualPages.ts';
import { ROOT } from './support/sources.ts';

const DOCS = readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' }).flatMap((name) =>
  name.endsWith('.md') ? [`docs/${name}`] : [],
);
const PAGES = ['README.md', 'README.ko.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md', ...DOCS];

const proseOf = (page: string): string => readPage(page).replaceAll(/^```[^]*?^```$/gm, '');
const linksOf = (page: string): readonly string[] =>
  [
    ...proseOf(page)
      .replaceAll(/`[^`\n]*`/g, '')
      .matchAll(/\]\((?!https?:)([^)\s]+)\)/g),
  ].map(([, link = '']) => link);
/** Returns the anchors that GitHub generates for the page's headings. */
const anchorsOf = (page: string): readonly string[] =>
  [...proseOf(page).matchAll(/^#+ (.*)/gm)].map(([, title = '']) =>
    title
      .toLowerCase()
      .replaceAll(/[^\p{L}\d _-]/gu, '')
      .replaceAll(' ', '-'),
  );

describe('the manual', () => {
  test.each(PAGES)('%s links only to files and headings that exist', (page) => {
    const broken = linksOf(page).filter((link) => {
      const [file = '', anchor] = link.split('#');
      const target = file === '' ? page : join(dirname(page), file);
      return !existsSync(join(ROOT, target)) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
    });
    expect(broken).toEqual([]);
  });

  test("the manual's index links to every page", () => {
    const listed = linksOf('docs/README.md').map((link) => `docs/${link}`);
    expect(DOCS.filter((page) => page !== 'docs/README.md' && !listed.includes(page))).toEqual([]);
  });

  test('the manual puts --require values that contain < in quotes, so that a shell does not redirect input', () => {
    expect(PAGES.flatMap((page) => readPage(page).match(/--require (?!<what>)[^\s'"`]*<.*/g) ?? [])).toEqual([]);
  });

  test.each(['README.md', ...guides()])('every code block in %s is run by a test or marked as an exception', (page) => {
    const isRun = ({ language, mark }: { language: string; mark: string }): boolean =>
      ['sh', 'text'].includes(language) || /^(?:example|not run): /.test(mark);
    expect(blocksOf(page).filter((block) => !isRun(block))).toEqual([]);
  });

  test('the Korean README has the same commands and links as the English one', () => {
    const essence = (page: string) => ({
      blocks: blocksOf(page).map(({ text }) => text.replaceAll(/ +#.*/g, '')),
      links: linksOf(page).filter((link) => !/^(?:README|#)/.test(link)),
    });
    expect(essence('README.ko.md')).toEqual(essence('README.md'));
  });

  test('missingPiece detects documented output that differs or is out of order', () => {
    expect(['a b … d', 'a c', 'c … a'].map((shown) => missingPiece(shown, 'a\n  b c d'))).toEqual([null, 'a c', 'a']);
  });
});
