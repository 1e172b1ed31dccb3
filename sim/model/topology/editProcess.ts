/** Functions that return modified copies of a process specification, for experiments and fixes. */
import { configName } from '../../../engine/index.ts';
import type { ProcessSpec } from './topology.ts';

export type DirectiveArgs = readonly string[];

/**
 * Applies `edit` to a process's current directives, and to those that it gets when its container is replaced (`next`).
 */
export const editLines = (
  process: ProcessSpec,
  edit: (lines: readonly DirectiveArgs[]) => readonly DirectiveArgs[],
): ProcessSpec => ({
  ...process,
  directives: edit(process.directives),
  ...(process.next === undefined ? {} : { next: { ...process.next, directives: edit(process.next.directives) } }),
});

const beginsWith = ([name = '', ...rest]: DirectiveArgs, [wanted = '', ...others]: DirectiveArgs): boolean =>
  configName(name.toLowerCase()) === configName(wanted) &&
  others.every((word, index) => rest[index]?.toLowerCase() === word.toLowerCase());

/** Returns the last directive that begins with `start`. As in a configuration file, the last one takes effect. */
export const lineOf = (
  { directives }: Pick<ProcessSpec, 'directives'>,
  start: DirectiveArgs,
): DirectiveArgs | undefined => directives.findLast((words) => beginsWith(words, start));

/** Sets a directive. An existing directive is replaced on the same line, since some directives must precede others. */
export const withDirective = (process: ProcessSpec, start: DirectiveArgs, values: DirectiveArgs): ProcessSpec =>
  editLines(process, (lines) => {
    const index = lines.findLastIndex((words) => beginsWith(words, start));
    return index < 0 ? [...lines, [...start, ...values]] : lines.with(index, [...start, ...values]);
  });

export const without = <Fields extends object>(fields: Fields, name: keyof Fields): Fields => {
  const { [name]: _removed, ...rest } = fields;
  return rest as Fields;
};
