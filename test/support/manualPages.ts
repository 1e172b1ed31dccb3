/**
 * The code blocks of the README and the guides, as steps that a reader takes:
 *
 * - A block after `<!-- example: NAME -->` is saved as that file.
 * - Each line of an `sh` block is run in a shell. A comment may give its exit status, or state that it runs until
 *   Ctrl-C.
 * - A `text` block is a part of the last `sh` block's output. `…` matches any text.
 * - A block after `<!-- not run: REASON -->` is skipped.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './sources.ts';

export interface Block {
  readonly language: string;
  readonly text: string;
  /** The HTML comment before the block, such as `example: compose.yaml`. */
  readonly mark: string;
}

export const readPage = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** The pages that the index lists under "Guides". */
export const guides = (): readonly string[] =>
  [...(/## Guides(.*?)\n## /s.exec(readPage('docs/README.md'))?.[1] ?? '').matchAll(/\]\((.+?\.md)\)/g)].map(
    ([, name]) => `docs/${name}`,
  );

export const blocksOf = (path: string): readonly Block[] =>
  [...readPage(path).matchAll(/^(?:<!-- (.*?) -->\n)?```(\w*)\n([^]*?)^```$/gm)].map(
    ([, mark = '', language = '', text = '']) => ({ mark, language, text }),
  );

const spaced = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

/** Splits `shown` at `…`, and returns the first piece not found in order in `printed`, or null. Ignores line breaks. */
export const missingPiece = (shown: string, printed: string): string | null => {
  let rest = spaced(printed);
  for (const piece of shown.split('…').map(spaced)) {
    const at = rest.indexOf(piece);
    if (at < 0) return piece;
    rest = rest.slice(at + piece.length);
  }
  return null;
};
