/**
 * Models the text-processing programs that start scripts call, to the extent that scripts use them. They see only the
 * container's modelled files, and no real program is executed.
 *
 * Invariant: a call with an option that is not modelled is reported as unsupported.
 * Source: POSIX, "Utilities"; GNU coreutils and grep for their usual options.
 */
import { toHex, utf8 } from '../../../engine/core/bytes.ts';
import { sha1, sha256 } from '../../../engine/core/sha.ts';
import { awk } from './awk.ts';
import { DIALECTS } from './dialects.ts';
import { FILE_TOOLS } from './fileTools.ts';
import { echo, printfOutput } from './printing.ts';
import { sed } from './sed.ts';
import { evaluateArithmetic } from './shellArithmetic.ts';
import { type ShellRegex, compileRegex } from './shellRegex.ts';
import { decodeToolEscapes, isAscii, linesOf, textOf } from './shellText.ts';
import { DONE, FAILED, Options, type Tool, type ToolContext, type ToolResult, printed, withText } from './tool.ts';

/** The programs that can be ignored: they do not affect the server, and their output only goes to the log. */
export const WITHOUT_EFFECT: readonly string[] =
  'true : sync apk apt apt-get yum locale-gen wait clear logger usermod adduser addgroup stty tput'.split(' ');

/** The programs that change nothing, but whose output and status depend on state that is not modelled. */
export const QUERIES: readonly string[] =
  'ulimit umask sysctl ls ps df free find du mount type hash command which env printenv id uname date nproc stat'.split(
    ' ',
  );

const SEQUENCE_MAX = 1000;

type Filter = (text: string, options: Options, context: ToolContext) => string | null;

/**
 * Creates a model of a text filter such as `cut` or `sort`. Input with placeholders for unknown values passes through
 * unchanged.
 */
const filter =
  (letters: string, change: Filter, long?: Readonly<Record<string, string>>): Tool =>
  (args, input, context) => {
    const options = Options.of(args, letters, long);
    if (options === null || options.operands.length > 1) return null;
    return withText(options.operands, input, context, (text) => {
      const output = context.unknown.sourceIn(text) === null ? change(text, options, context) : text;
      return output === null ? null : printed(output);
    });
  };

const cut: Filter = (text, options, { isBusyBox }) => {
  const list = options.value('f') ?? options.value('c') ?? options.value('b') ?? '';
  if (!list.split(',').every((range) => /^(?:\d+-?\d*|-\d+)$/.test(range))) return null;
  if (/(?<!\d)0/.test(list) || (options.has('f') ? (options.value('d') ?? '\t').length !== 1 : !isAscii(text)))
    return null;
  const ranges = list.split(',').map((range) => range.split('-'));
  const isChosen = (_piece: string, index: number): boolean =>
    ranges.some(([from = '', to = from]) => index + 1 >= Number(from) && (to === '' || index < Number(to)));
  const delimiter = options.has('f') ? (options.value('d') ?? '\t') : '';
  // Some versions of BusyBox print a delimiter for a field that a line does not have.
  const isShort = (line: string): boolean => ranges.some(([from]) => line.split(delimiter).length < Number(from));
  if (isBusyBox && ranges.length > 1 && linesOf(text).some((line) => line.includes(delimiter) && isShort(line)))
    return null;
  return textOf(
    linesOf(text)
      .filter((line) => !options.has('s') || line.includes(delimiter))
      .map((line) => (line.includes(delimiter) ? line.split(delimiter).filter(isChosen).join(delimiter) : line)),
  );
};

const translate: Tool = (args, input, { unknown }) => {
  const options = Options.of(args, 'dsc');
  const [from = '', to = ''] = options?.operands.map(charactersOf) ?? [];
  const operands = options?.has('d') === true ? [1] : options?.has('s') === true ? [1, 2] : [2];
  if (options === null || !operands.includes(options.operands.length) || /\[[:=]|\*\d*\]/.test(from + to)) return null;
  if (options.operands.some((set) => /\\[^ntrafv01]/.test(set.replaceAll('\\\\', '')))) return null;
  const text = input();
  if (unknown.sourceIn(text) !== null) return printed(text);
  const positions = new Map([...from].map((character, index) => [character, index]));
  const isIn = (character: string): boolean => positions.has(character) !== options.has('c');
  const changed = [...text].flatMap((character) => {
    if (!isIn(character)) return [character];
    return options.has('d') ? [] : [to[Math.min(positions.get(character) ?? Infinity, to.length - 1)] ?? character];
  });
  const isRepeated = (character: string, index: number): boolean =>
    options.has('s') && changed[index - 1] === character && (to === '' ? isIn(character) : to.includes(character));
  return printed(changed.filter((character, index) => !isRepeated(character, index)).join(''));
};

const SETS: ReadonlyMap<string, string> = new Map([
  ['upper', 'A-Z'],
  ['lower', 'a-z'],
  ['digit', '0-9'],
  ['alpha', 'A-Za-z'],
  ['alnum', 'A-Za-z0-9'],
  ['blank', ' \t'],
  ['space', '\t\n\v\f\r '],
]);

/** Expands the ranges and classes in a `tr` set, such as `a-z`, to all their characters. */
const charactersOf = (text: string): string =>
  decodeToolEscapes(text)
    .replace(/\[:(\w+):\]/g, (whole, name: string) => SETS.get(name) ?? whole)
    .replace(/([ -~])-([ -~])/g, (_whole, first: string, last: string) => {
      const code = first.charCodeAt(0);
      return String.fromCharCode(
        ...Array.from({ length: Math.max(0, last.charCodeAt(0) - code + 1) }, (_, index) => code + index),
      );
    });

/** Creates `head` if `isFirst` is set, and otherwise `tail`. */
const headOrTail = (isFirst: boolean): Tool => {
  const chosen = filter(
    'n:c:q',
    (text, options) => {
      const given = options.value('c') ?? options.value('n') ?? '10';
      const count = Number(given);
      if (!/^[-+]?\d+$/.test(given) || given === '-0' || (options.has('c') && !isAscii(text))) return null;
      const all = options.has('c') ? [...text] : (text.match(/[^\n]*\n|[^\n]+/g) ?? []);
      const from = given.startsWith('+') ? count - 1 : all.length - Math.abs(count);
      return (isFirst ? all.slice(0, count) : all.slice(Math.max(0, from))).join('');
    },
    { lines: 'n', bytes: 'c' },
  );
  return (args, ...rest) =>
    chosen(
      args.map((word, index) =>
        /^[-+]\d+$/.test(word) && !/^-[nc]$/.test(args[index - 1] ?? '') ? `-n${word.replace('-', '')}` : word,
      ),
      ...rest,
    );
};

const GREP_LONG = {
  quiet: 'q',
  silent: 'q',
  count: 'c',
  'only-matching': 'o',
  'ignore-case': 'i',
  'invert-match': 'v',
};

/** Compiles a `grep` pattern according to the options. Returns null if it is not supported. */
const grepExpression = (
  pattern: string,
  options: Options,
  { work, unknown, hasMusl }: ToolContext,
): ShellRegex | null => {
  const isExtended = options.has('EP');
  const plain = options.has('F') ? pattern.replace(/[.*[\]^$\\]/g, '\\$&') : pattern;
  const [open, close] = isExtended ? ['(', ')'] : ['\\(', '\\)'];
  const inner = plain.includes('|') ? `${open}${plain}${close}` : plain;
  if (options.has('w') && !/^\^?\w(?:.*\w)?\$?$/.test(pattern)) return null;
  const bounded = `${inner.startsWith('^') ? '' : '\\b'}${inner}${inner.endsWith('$') ? '' : '\\b'}`;
  const whole = options.has('x') ? `^${inner.replace(/^\^|(?<!\\)\$$/g, '')}$` : options.has('w') ? bounded : plain;
  const program = options.has('P') ? 'perl' : hasMusl ? 'muslGrep' : 'grep';
  const syntax = { program, isExtended, ignoresCase: options.has('i') } as const;
  return compileRegex(unknown.known(whole), syntax, work);
};

const grep: Tool = (args, input, context) => {
  const options = Options.of(args, `EFivqcowxshnae:m:A:B:${context.isBusyBox ? '' : 'P'}`, GREP_LONG);
  if (options === null) return null;
  const patterns = (options.has('e') ? options.values('e') : options.operands.splice(0, 1)).flatMap((one) =>
    one.split('\n'),
  );
  const expressions = patterns.map((pattern) => grepExpression(pattern, options, context));
  const { operands: paths } = options;
  if (expressions.includes(null) || patterns.length === 0 || (options.has('o') && patterns.length > 1)) return null;
  if (options.has('AB') && (options.has('no') || paths.length > 1)) return null;
  const matchesIn = (line: string): readonly string[] => {
    const matches: string[] = [];
    for (const expression of expressions)
      expression?.replaced(line, options.has('o'), ({ texts: [whole = ''] }) => String(matches.push(whole)));
    return matches;
  };
  const search = (text: string, prefix: string): ToolResult => {
    const lines = linesOf(text);
    const found = lines
      .flatMap((line, index) => (matchesIn(line).length > 0 === options.has('v') ? [] : [index]))
      .slice(0, Number(options.value('m') ?? Infinity));
    if (found.length === 0 || context.unknown.unboundedSourceIn(text) !== null) context.unknown.known(text);
    const shownAt = (index: number): readonly string[] =>
      (options.has('o') ? matchesIn(lines[index] ?? '').filter((match) => match !== '') : [lines[index]]).map(
        (line) => `${options.has('n') ? `${index + 1}:` : ''}${line}`,
      );
    const shown = options.has('c')
      ? [found.length]
      : options.has('AB')
        ? withContext(lines, found, options)
        : found.flatMap(shownAt);
    return printed(options.has('q') ? '' : textOf(shown.map((line) => prefix + line)), Number(found.length === 0));
  };
  if (paths.length < 2) return withText(paths, input, context, (text) => search(text, ''), 2);
  const results = paths.map((path) =>
    withText([path], input, context, (text) => search(text, options.has('h') ? '' : `${path}:`), 2),
  );
  if (results.some((result) => result === null || result.status === 2)) return null;
  return printed(
    results.map((result) => result?.output).join(''),
    Number(results.every((result) => result?.status === 1)),
  );
};

/** The lines at these indexes, with those that `-A` and `-B` add. */
const withContext = (lines: readonly string[], found: readonly number[], options: Options): readonly string[] => {
  let end = 0;
  return found.flatMap((index, ordinal) => {
    const from = Math.max(end, index - Number(options.value('B') ?? 0));
    const isApart = ordinal > 0 && from > end;
    end = index + 1 + Number(options.value('A') ?? 0);
    return [...(isApart ? ['--'] : []), ...lines.slice(from, end)];
  });
};

const sort: Filter = (text, options) => {
  if (options.has('u') && options.has('n')) return null;
  const keyOf = (line: string): string =>
    options.has('V') ? line.replace(/\d+/g, (digits) => digits.padStart(20, '0')) : line;
  const numberOf = (line: string): number => (options.has('n') ? Number(/^[ \t]*-?\d*\.?\d*/.exec(line)?.[0]) || 0 : 0);
  const lines = [...(options.has('u') ? new Set(linesOf(text)) : linesOf(text))].sort(
    (left, right) =>
      numberOf(left) - numberOf(right) || Number(keyOf(left) > keyOf(right)) - Number(keyOf(left) < keyOf(right)),
  );
  return textOf(options.has('r') ? lines.reverse() : lines);
};

const unique: Filter = (text, options) => {
  const lines = linesOf(text);
  const starts = lines.flatMap((line, index) => (line === lines[index - 1] ? [] : [index]));
  const countAt = (ordinal: number): string => String((starts[ordinal + 1] ?? lines.length) - (starts[ordinal] ?? 0));
  return textOf(
    starts.map((at, ordinal) => `${options.has('c') ? `${countAt(ordinal).padStart(7)} ` : ''}${lines[at]}`),
  );
};

const wordsOf = (text: string): readonly string[] => text.split(/\s+/).filter((word) => word !== '');

const count: Filter = (text, options) => {
  const counts = { l: text.split('\n').length - 1, w: wordsOf(text).length, c: utf8(text).length, m: text.length };
  const chosen = Object.entries(counts).filter(([letter]) => options.has(letter));
  return chosen.length === 1 ? `${[chosen[0]?.[1], ...options.operands].join(' ')}\n` : null;
};

/** `xargs` without a command prints the words of its input, without their quotes. */
const joinWords: Tool = (args, input, { isBusyBox }) => {
  if (!/^(?:echo)?$/.test(args.join(' '))) return null;
  const text = input();
  const quoted = /"([^"\n]*)"|'([^'\n]*)'|\\([^\n])/g;
  if (/["'\\]|^\s*-/.test(text.replace(quoted, '_')) || /""|''/.test(text)) return null;
  const words = text.match(new RegExp(`(?:${quoted.source}|[^${isBusyBox ? '\\s' : ' \\t\\n'}])+`, 'g')) ?? [];
  return printed(`${words.map((word) => word.replace(quoted, '$1$2$3')).join(' ')}\n`);
};

/**
 * Models `envsubst`, which replaces `$NAME` and `${NAME}` in its input. An argument limits it to the named variables.
 */
const substitute: Tool = ([named, other], input, { values, work }) => {
  if (other !== undefined || named?.startsWith('-') === true) return null;
  const variable = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;
  const wanted = new Set([...(named ?? '').matchAll(variable)].map(([, plain, braced]) => plain ?? braced));
  return printed(
    input().replace(variable, (whole, plain: string | undefined, braced: string | undefined) => {
      const name = plain ?? braced ?? '';
      const text = named === undefined || wanted.has(name) ? (values.exported(name) ?? '') : whole;
      work.chargeScan(text.length);
      return text;
    }),
  );
};

const sequence: Tool = (args) => {
  if (args.length === 0 || args.length > 3 || !args.every((word) => /^-?\d{1,15}$/.test(word))) return null;
  const numbers = args.map(Number);
  const [to = 0, from = 1, step = 1] = [numbers.pop(), ...numbers];
  if (step === 0 || (to - from) / step > SEQUENCE_MAX) return null;
  const length = Math.max(0, Math.floor((to - from) / step) + 1);
  return printed(textOf(Array.from({ length }, (_, index) => String(from + index * step))));
};

const calculate: Tool = (args, _input, { work, unknown }) => {
  const [text = '', operator, pattern = ''] = args.map((word) => unknown.known(word));
  if (operator === ':' && args.length === 3) {
    const expression = compileRegex(pattern.replace(/^\^?/, '^'), { program: 'grep', isExtended: false }, work);
    const [whole = '', group = ''] = expression?.find(text)?.texts ?? [];
    const result = pattern.includes('\\(') ? group : String(whole.length);
    return expression === null ? null : printed(`${result}\n`, Number(/^0*$/.test(result)));
  }
  const isPlain =
    args.length % 2 === 1 && args.every((word) => /^(?:0|-?[1-9]\d{0,8}|[-+*/%()]|[<>!]=|[<>])$/.test(word));
  const value = isPlain
    ? evaluateArithmetic(args.join(' '), { isExtended: false, get: () => undefined, set: () => {} })
    : null;
  return value === null ? null : printed(`${value}\n`, Number(value === 0n));
};

/** Creates a tool that extracts part of a path, such as `basename`. */
const pathTool =
  (change: (path: string, other: string) => string): Tool =>
  ([path, other = '', ...rest], _input, { unknown }) =>
    path === undefined || path.startsWith('-') || rest.length > 0
      ? null
      : printed(`${change(unknown.known(path).replace(/(?<=[^/])\/+$/, ''), other)}\n`);

const NAME_LONG = { fqdn: 'f', long: 'f', short: 's', domain: 'd', 'ip-address': 'i', 'all-ip-addresses': 'I' };

const nameOf: Tool = (args, _input, { ownName, fullName, address, unknown }) => {
  const options = Options.of(args, 'fsdiI', NAME_LONG);
  if (options === null || options.operands.length > 0) return null;
  if (options.has('iI')) return printed(`${address ?? unknown.markOwnAddress()}\n`);
  const [short, ...domain] = fullName.split('.');
  return printed(
    `${options.has('f') ? fullName : options.has('d') ? domain.join('.') : options.has('s') ? short : ownName}\n`,
  );
};

const digest = (hash: typeof sha1): Tool =>
  filter('', (text, { operands: [name = '-'] }) => `${toHex(hash(utf8(text)))}  ${name}\n`);

/** Models `ulimit` and `umask` when they set a value. Printing the current value is not supported. */
const setLimit: Tool = (args) => (args.at(-1)?.startsWith('-') === false ? DONE : null);

/** The modelled programs, by name. */
export const TOOLS: ReadonlyMap<string, Tool> = new Map(
  Object.entries({
    ...Object.fromEntries(WITHOUT_EFFECT.map((name): readonly [string, Tool] => [name, () => DONE])),
    ...FILE_TOOLS,
    ulimit: setLimit,
    umask: setLimit,
    echo: (args, _input, context) => echo(args, DIALECTS.bash, context),
    printf: (args, _input, context) => {
      const text = printfOutput(args, DIALECTS.bash, context);
      return text === null ? null : printed(text);
    },
    cut: filter('b:c:d:f:s', cut, { delimiter: 'd', fields: 'f', characters: 'c' }),
    awk,
    grep,
    egrep: (args, ...rest) => grep(['-E', ...args], ...rest),
    fgrep: (args, ...rest) => grep(['-F', ...args], ...rest),
    sed,
    tr: translate,
    head: headOrTail(true),
    tail: headOrTail(false),
    sort: filter('nruV', sort),
    uniq: filter('c', unique),
    wc: filter('lwcm', count),
    rev: filter('', (text) => text.replace(/[^\n]+/g, (line) => [...line].reverse().join(''))),
    paste: filter('sd:', (text, options) =>
      options.has('s') && text !== '' && options.value('d')?.[1] === undefined
        ? `${linesOf(text).join(options.value('d') ?? '\t')}\n`
        : null,
    ),
    dos2unix: (args, input) => (args.length === 0 ? printed(input().replaceAll('\r\n', '\n')) : null),
    xargs: joinWords,
    sha1sum: digest(sha1),
    sha256sum: digest(sha256),
    envsubst: substitute,
    seq: sequence,
    expr: calculate,
    false: () => FAILED,
    basename: pathTool((path, end) => {
      const name = path === '/' ? path : path.slice(path.lastIndexOf('/') + 1);
      return name.endsWith(end) && name !== end ? name.slice(0, name.length - end.length) : name;
    }),
    dirname: pathTool((path) => (path.includes('/') ? path.slice(0, path.lastIndexOf('/')) || '/' : '.')),
    pwd: (_args, _input, { files }) => printed(`${files.directory}\n`),
    id: (args) => (/^-[ug]$/.test(args.join(' ')) ? printed('0\n') : null),
    whoami: () => printed('root\n'),
    hostname: nameOf,
    dnsdomainname: (_args, ...rest) => nameOf(['-d'], ...rest),
    uname: (args, _input, { ownName }) =>
      /^(?:-n|--nodename)$/.test(args.join(' '))
        ? printed(`${ownName}\n`)
        : /^(?:-s)?$/.test(args.join(' '))
          ? printed('Linux\n')
          : null,
    sysctl: (args, _input, { ownName }) => (args.join(' ') === '-n kernel.hostname' ? printed(`${ownName}\n`) : null),
    printenv: ([name, other], _input, { values }) => {
      if (name === undefined || other !== undefined) return null;
      return values.exported(name) === undefined ? FAILED : printed(`${values.get(name)}\n`);
    },
    date: (_args, _input, { unknown }) => printed(`${unknown.markWord('date')}\n`),
  } satisfies Record<string, Tool>),
);
