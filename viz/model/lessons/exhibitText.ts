/** Produces the text of a lesson's exhibit. */
import type { Exhibit } from '../../../scenarios/catalog/lessons/exhibits.ts';

/** Returns the paragraphs of a file that an exhibit shows, without the indentation of the first. */
export const excerptOf = (file: string, { paragraphs }: Extract<Exhibit, { file: string }>): string => {
  const shown = file
    .split('\n\n')
    // A service may follow the header of its file without an empty line.
    .map((paragraph) => paragraph.replace(/^[^]*\nservices:\n/, ''))
    .filter((paragraph) => paragraphs?.some((words) => paragraph.trimStart().startsWith(words)) ?? true);
  const indentation = /^ */.exec(shown[0] ?? '')?.[0] ?? '';
  return shown
    .join(paragraphs === undefined ? '\n\n' : '\n')
    .replaceAll(new RegExp(`^${indentation}`, 'gm'), '')
    .trimEnd();
};

/** Splits a line into plain and marked parts, which alternate. The first part is plain. */
export const markedParts = (line: string, marks: readonly string[]): readonly string[] => {
  const [first] = marks
    .map((mark) => ({ mark, at: line.indexOf(mark) }))
    .filter(({ at }) => at >= 0)
    .sort((left, right) => left.at - right.at);
  if (first === undefined) return [line];
  return [line.slice(0, first.at), first.mark, ...markedParts(line.slice(first.at + first.mark.length), marks)];
};
