/**
 * Models the programs that create, move and list files. Owners, permissions and times are not modelled.
 *
 * Invariant: a missing file or directory is an error only in directories whose contents are known. Elsewhere, the image
 * is assumed to have the directories that a script uses.
 * Source: POSIX, "Utilities"; GNU coreutils and BusyBox for their usual options.
 */
import { textOf } from './shellText.ts';
import { DONE, Options, type Tool, type ToolContext, type ToolResult, failure, printed, textAt } from './tool.ts';

type Action = (path: string, options: Options, context: ToolContext) => ToolResult | null;

const LONG = {
  force: 'f',
  recursive: 'r',
  parents: 'p',
  'no-clobber': 'n',
  symbolic: 's',
  append: 'a',
  preserve: 'p',
  dereference: 'L',
  verbose: 'v',
};

/**
 * Combines the results for a command's operands. Returns null if any operand is unsupported, and otherwise the last
 * failure, or success if none failed.
 */
const overall = (
  results: readonly (ToolResult | null)[],
  options: Options,
  { unknown }: ToolContext,
): ToolResult | null => {
  const result = results.findLast((candidate) => candidate?.status !== 0) ?? DONE;
  return results.includes(null) ? null : { ...result, output: options.has('v') ? unknown.mark('-v') : '' };
};

const forEach =
  (letters: string, action: Action): Tool =>
  (args, _input, context) => {
    const options = Options.of(args, letters, LONG);
    if (options === null) return null;
    if (options.operands.length === 0) return options.has('f') ? DONE : failure();
    return overall(
      options.operands.map((path) => action(path, options, context)),
      options,
      context,
    );
  };

const isMissing = (path: string, { files }: ToolContext): boolean =>
  files.isComplete(path) && !files.isDirectory(path) && files.at(path) === null;

const makeDirectory: Action = (path, options, { files }) => {
  if (files.isDirectory(path)) return options.has('pd') ? DONE : failure();
  const isBlocked =
    files.isComplete(path) && [path, `${path}/..`].some((one) => !files.isDirectory(one) && files.at(one));
  if (isBlocked) return failure();
  const isReported = !options.has('pd') && files.lacksDirectory(path);
  files.makeDirectory(path);
  return isReported ? null : DONE;
};

const remove: Action = (path, options, context) => {
  if (isMissing(path, context)) return options.has('f') ? DONE : failure();
  if (context.files.isDirectory(path) && !options.has('rR')) return failure();
  context.files.remove(path);
  return DONE;
};

const touch: Action = (path, _options, { files }) => {
  const isReported = files.lacksDirectory(path) || (path.endsWith('/') && !files.isDirectory(path));
  if (!files.isDirectory(path) && files.at(path) === null) files.write(path, '');
  return isReported ? null : DONE;
};

type Transfer = (from: string, to: string, options: Options, context: ToolContext) => ToolResult | null;

/** Creates a tool like `cp`, which takes sources and a target that may be a directory. */
const transfer =
  (letters: string, action: Transfer): Tool =>
  (args, _input, context) => {
    const options = Options.of(args, letters, LONG);
    const target = options?.operands.pop();
    if (options === null || target === undefined || options.operands.length === 0) return null;
    const isInto = context.files.isDirectory(target) || (target.endsWith('/') && !context.files.isComplete(target));
    if (!isInto && (options.operands.length > 1 || target.endsWith('/'))) return null;
    const nameOf = (path: string): string => /([^/]*)\/*$/.exec(path)?.[1] ?? '';
    return overall(
      options.operands.map((from) => action(from, isInto ? `${target}/${nameOf(from)}` : target, options, context)),
      options,
      context,
    );
  };

const copyPath = (from: string, to: string, isDeep: boolean, context: ToolContext): ToolResult | null => {
  const { files } = context;
  if (isMissing(from, context) || files.absolute(from) === files.absolute(to)) return failure();
  if (!files.isDirectory(from)) {
    if (files.at(from) === null || files.isDirectory(to)) return null;
    const isReported = files.lacksDirectory(to);
    files.copy(from, to);
    return isReported ? null : DONE;
  }
  if (!isDeep) return files.at(from) === null && files.isComplete(from) ? failure() : null;
  if (files.list(from, true) === null || files.absolute(to).startsWith(`${files.absolute(from)}/`)) return null;
  if (!files.isDirectory(to) && files.at(to) !== null) return failure();
  for (const name of files.below(from)) files.copy(`${from}/${name}`, `${to}/${name}`);
  return DONE;
};

const copy: Transfer = (from, to, options, context) =>
  options.has('n') && context.files.at(to) !== null ? DONE : copyPath(from, to, options.has('rRa'), context);

const move: Transfer = (from, to, options, context) => {
  if (context.files.isDirectory(to) || context.files.absolute(from) === context.files.absolute(to)) return null;
  if (options.has('n') && context.files.at(to) !== null) return DONE;
  const result = copyPath(from, to, true, context);
  if (result?.status === 0) context.files.remove(from);
  return result;
};

const link: Transfer = (from, to, options, { files }) => {
  const source = options.has('s') && !from.startsWith('/') ? `${to}/../${from}` : from;
  if (files.isDirectory(source) || files.isDirectory(to) || files.at(source) === null) return null;
  if (files.at(to) !== null && !options.has('f')) return failure();
  files.link(source, to);
  return DONE;
};

const install: Tool = (args, ...rest) =>
  (args.includes('-d')
    ? forEach('dm:o:g:', makeDirectory)
    : transfer('Dpvm:o:g:', (from, to, options, context) => {
        if (options.has('D')) context.files.makeDirectory(`${to}/..`);
        return copyPath(from, to, false, context);
      }))(args, ...rest);

/** Models `chown`, `chgrp` and `chmod`, which succeed unless a file is known to be missing. */
const changeAccess: Tool = (args, _input, context) => {
  const [, ...paths] = args.filter((word) => !word.startsWith('-'));
  return paths.some((path) => context.unknown.sourceIn(path) === null && isMissing(path, context)) ? failure() : DONE;
};

const concatenate: Tool = (args, input, context) => {
  const paths = Options.of(args, '')?.operands;
  if (paths === undefined) return args.some((word) => /^-[^-AbeEnstTuv]/.test(word)) ? failure() : null;
  const texts = (paths.length === 0 ? ['-'] : paths).map((path) => (path === '-' ? input() : textAt(path, context)));
  return { ...(texts.includes(null) ? failure() : DONE), output: texts.join('') };
};

const tee: Tool = (args, input, { files }) => {
  const options = Options.of(args, 'a', LONG);
  if (options === null || options.operands.some((path) => files.isDirectory(path) || files.lacksDirectory(path)))
    return null;
  const text = input();
  for (const path of options.operands)
    files.write(path, `${options.has('a') ? (files.at(path)?.text ?? '') : ''}${text}`);
  return printed(text);
};

const list: Tool = (args, _input, context) => {
  const { files, isBusyBox } = context;
  const options = Options.of(args, '1A');
  if (options === null) return null;
  const [path = '.', other] = options.operands;
  if (other === undefined && files.isDirectory(path)) {
    const names = files.list(path)?.filter((name) => options.has('A') || !name.startsWith('.'));
    return names === undefined ? null : printed(textOf(names));
  }
  if (other === undefined && isMissing(path, context)) return failure(isBusyBox ? 1 : 2);
  const areFiles = options.operands.every((operand) => !files.isDirectory(operand) && files.at(operand) !== null);
  return areFiles ? printed(textOf(options.operands.toSorted())) : null;
};

export const FILE_TOOLS: Readonly<Record<string, Tool>> = {
  cat: concatenate,
  tee,
  ls: list,
  cp: transfer('fnprRaLv', copy),
  mv: transfer('fnv', move),
  ln: transfer('sfnv', link),
  install,
  mkdir: forEach('pvm:', makeDirectory),
  rm: forEach('frRv', remove),
  touch: forEach('', touch),
  chown: changeAccess,
  chgrp: changeAccess,
  chmod: changeAccess,
};
