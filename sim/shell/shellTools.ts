/**
 * Programs that start scripts call to make texts and files, as far as they are used there. They only see the
 * container's files as the script left them; nothing is executed.
 *
 * Always holds: a program with an option that is not modelled is not understood.
 * Source: POSIX, "Utilities"; GNU coreutils and grep for their usual options.
 */
import { toHex, utf8 } from '../../engine/core/bytes.ts';
import { sha1 } from '../../engine/core/sha1.ts';
import { sha256 } from '../../engine/core/sha256.ts';
import { awk } from './awk.ts';
import { sed } from './sed.ts';
import { calculated } from './shellArithmetic.ts';
import { expressionOf } from './shellExpressions.ts';
import { UnknownStatus, escaped, linesOf, textOf } from './shellText.ts';
import { DONE, FAILED, Options, type Tool, type ToolPlace, printed, withText } from './tool.ts';

/** They change nothing that a server reads. */
const WITHOUT_EFFECT =
  'true : chown chmod chgrp ulimit umask sync apk apt apt-get yum locale-gen trap wait clear logger usermod adduser addgroup stty tput shopt';

/** Their output and status depend on things that are not modelled. */
export const UNPREDICTABLE: readonly string[] =
  'sysctl ls ps df free find du mount curl kill type hash command which'.split(' ');

const SEQUENCE_MAX = 1000;

const lettersOf = (args: readonly string[]): string => args.filter((word) => /^-[A-Za-z]+$/.test(word)).join('');
const operandsOf = (args: readonly string[]): readonly string[] => args.filter((word) => !/^-./.test(word));

type Filter = (text: string, options: Options, place: ToolPlace) => string | null;

/** A program that changes the text of its files or its input. An unknown text stays unknown. */
const filter =
  (letters: string, change: Filter, long?: Readonly<Record<string, string>>): Tool =>
  (args, input, place) => {
    const options = Options.of(args, letters, long);
    if (options === null) return null;
    return withText(options.operands, input, place, (text) => {
      const output = place.unknown.sourceIn(text) === null ? change(text, options, place) : text;
      return output === null ? null : printed(output);
    });
  };

const echo: Tool = (args) => {
  const [, options = ''] = /^-([neE]+)$/.exec(args[0] ?? '') ?? [];
  const text = (options === '' ? args : args.slice(1)).join(' ');
  // The shells of the images understand escapes without being asked.
  return printed(`${escaped(text)}${options.includes('n') ? '' : '\n'}`);
};

const printf: Tool = (args, _input, { isExact }) => {
  const [format = '', ...values] = args[0] === '--' ? args.slice(1) : args;
  const conversion = /%(?:(-?)(0?)(\d{0,2})([sdib])|%)/g;
  if (isExact && (format === '-v' || format.replace(conversion, '').includes('%'))) return null;
  const rest = [...values].reverse();
  let text = '';
  do {
    text += escaped(format).replace(conversion, (whole, left: string, zero: string, width: string, letter: string) => {
      if (whole === '%%') return '%';
      const value = letter === 'b' ? escaped(rest.pop() ?? '') : (rest.pop() ?? '');
      return left === '-' ? value.padEnd(Number(width)) : value.padStart(Number(width), zero === '' ? ' ' : zero);
    });
  } while (rest.length > 0 && /%[-0-9]*[sdib]/.test(format) && text.length < 100_000);
  return printed(text);
};

const tee: Tool = (args, input, { files }) => {
  const text = input();
  for (const path of operandsOf(args))
    files.write(path, `${lettersOf(args).includes('a') ? (files.at(path)?.text ?? '') : ''}${text}`);
  return printed(text);
};

const cut: Filter = (text, options) => {
  const list = options.value('f') ?? options.value('c') ?? options.value('b') ?? '';
  if (!list.split(',').every((range) => /^(?:\d+-?\d*|-\d+)$/.test(range))) return null;
  const ranges = list.split(',').map((range) => range.split('-'));
  const isChosen = (_piece: string, index: number): boolean =>
    ranges.some(([from = '', to = from]) => index + 1 >= Number(from) && (to === '' || index < Number(to)));
  const delimiter = options.has('f') ? (options.value('d') ?? '\t') : '';
  return textOf(
    linesOf(text)
      .filter((line) => !options.has('s') || line.includes(delimiter))
      .map((line) => (line.includes(delimiter) ? line.split(delimiter).filter(isChosen).join(delimiter) : line)),
  );
};

const translate: Tool = (args, input, { unknown }) => {
  const options = Options.of(args, 'dsc');
  const [from = '', to = ''] = options?.operands.map(charactersOf) ?? [];
  if (options === null || /\[:/.test(from + to)) return null;
  const text = input();
  if (unknown.sourceIn(text) !== null) return printed(text);
  const places = new Map([...from].map((character, index) => [character, index]));
  const isIn = (character: string): boolean => places.has(character) !== options.has('c');
  const changed = [...text].flatMap((character) => {
    if (!isIn(character)) return [character];
    return options.has('d') ? [] : [to[Math.min(places.get(character) ?? Infinity, to.length - 1)] ?? character];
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
  ['space', ' \t\n\r'],
]);

/** `a-z` as all of its characters. */
const charactersOf = (text: string): string =>
  escaped(text)
    .replace(/\[:(\w+):\]/g, (whole, name: string) => SETS.get(name) ?? whole)
    .replace(/([ -~])-([ -~])/g, (_whole, first: string, last: string) => {
      const code = first.charCodeAt(0);
      return String.fromCharCode(
        ...Array.from({ length: Math.max(0, last.charCodeAt(0) - code + 1) }, (_, index) => code + index),
      );
    });

/** The first or the last lines, or characters. */
const some = (isFirst: boolean): Tool => {
  const chosen = filter(
    'n:c:q',
    (text, options) => {
      const given = options.value('c') ?? options.value('n') ?? '10';
      const count = Number(given);
      if (!Number.isInteger(count)) return null;
      const all = options.has('c') ? [...text] : linesOf(text).map((line) => `${line}\n`);
      const from = given.startsWith('+') ? count - 1 : all.length - Math.abs(count);
      return (isFirst ? all.slice(0, count) : all.slice(Math.max(0, from))).join('');
    },
    { lines: 'n', bytes: 'c' },
  );
  return (args, ...rest) =>
    chosen(
      args.map((word, index) =>
        /^-\d+$/.test(word) && !/^-[nc]$/.test(args[index - 1] ?? '') ? `-n${word.slice(1)}` : word,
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

const grep: Tool = (args, input, place) => {
  const options = Options.of(args, 'EFPivqcowxshae:m:A:B:', GREP_LONG);
  if (options === null) return null;
  const patterns = options.has('e') ? options.values('e') : options.operands.splice(0, 1);
  const expressions = patterns.map((pattern) => {
    const isExtended = options.has('EP');
    const plain = options.has('F') ? pattern.replace(/[.*[\]^$\\]/g, '\\$&') : pattern;
    const [open, close] = isExtended ? ['(', ')'] : ['\\(', '\\)'];
    const inner = plain.includes('|') ? `${open}${plain}${close}` : plain;
    const whole = options.has('x') ? `^${inner}$` : options.has('w') ? `\\b${inner}\\b` : plain;
    return pattern.includes('\\K') ? null : expressionOf(whole, isExtended, options.has('i'), place.work);
  });
  if (expressions.includes(null)) return null;
  const matchesIn = (line: string): readonly string[] => {
    const matches: string[] = [];
    for (const expression of expressions)
      expression?.replaced(line, options.has('o'), ({ texts: [whole = ''] }) => String(matches.push(whole)));
    return matches;
  };
  const search = (text: string): ReturnType<Tool> => {
    const lines = linesOf(text);
    const found = lines
      .flatMap((line, index) => (matchesIn(line).length > 0 === options.has('v') ? [] : [index]))
      .slice(0, Number(options.value('m') ?? Infinity));
    const unknown = found.length === 0 ? place.unknown.sourceIn(text) : null;
    if (unknown !== null) throw new UnknownStatus(unknown);
    const shown = options.has('o')
      ? found.flatMap((index) => matchesIn(lines[index] ?? '')).filter((match) => match !== '')
      : withContext(lines, found, options);
    return printed(
      options.has('q') ? '' : options.has('c') ? `${found.length}\n` : textOf(shown),
      Number(found.length === 0),
    );
  };
  return withText(options.operands, input, place, search, 2);
};

/** The lines at these indexes, with those that `-A` and `-B` add. */
const withContext = (lines: readonly string[], found: readonly number[], options: Options): readonly string[] => {
  let end = 0;
  return found.flatMap((index, ordinal) => {
    const from = Math.max(end, index - Number(options.value('B') ?? 0));
    const isApart = options.has('AB') && ordinal > 0 && from > end;
    end = index + 1 + Number(options.value('A') ?? 0);
    return [...(isApart ? ['--'] : []), ...lines.slice(from, end)];
  });
};

const sort: Filter = (text, options) => {
  const keyOf = (line: string): string =>
    options.has('V') ? line.replace(/\d+/g, (digits) => digits.padStart(20, '0')) : line;
  const numberOf = (line: string): number => (options.has('n') ? Number.parseFloat(line) || 0 : 0);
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

const count: Filter = (text, options, { isExact }) => {
  if (isExact && !options.has('lwcm')) return null;
  const found = options.has('w') ? wordsOf(text).length : options.has('cm') ? text.length : text.split('\n').length - 1;
  return `${[found, ...options.operands].join(' ')}\n`;
};

const copy: Tool = (args, _input, { files }) => {
  const [target = '', ...sources] = [...operandsOf(args)].reverse();
  const isKept = /n/.test(lettersOf(args)) || args.includes('--no-clobber');
  if (sources.length === 0) return null;
  return sources.flatMap((source) => files.matching(source)).every((source) => files.copy(source, target, isKept))
    ? DONE
    : null;
};

const remove: Tool = (args, _input, { files }) => {
  for (const path of operandsOf(args).flatMap((one) => files.matching(one))) {
    if (/r/i.test(lettersOf(args))) for (const name of files.below(path)) files.remove(`${path}/${name}`);
    files.remove(path);
  }
  return DONE;
};

/** `$NAME` and `${NAME}` in a text; only the named ones, if any are named. */
const substitute: Tool = ([named], input, { values, work }) => {
  const wanted = new Set(named?.match(/\w+/g));
  return printed(
    input().replace(/\$(?:(\w+)|\{(\w+)\})/g, (whole, plain: string | undefined, braced: string | undefined) => {
      const name = plain ?? braced ?? '';
      const text = wanted.size === 0 || wanted.has(name) ? (values.get(name) ?? '') : whole;
      work.looked(text.length);
      return text;
    }),
  );
};

const sequence: Tool = (args) => {
  const [first = 1, last = first, end] = args.map(Number);
  const [from, step, to] =
    end === undefined ? [args.length === 1 ? 1 : first, 1, args.length === 1 ? first : last] : [first, last, end];
  if (![from, step, to].every(Number.isInteger) || step === 0 || (to - from) / step > SEQUENCE_MAX) return null;
  const length = Math.max(0, Math.floor((to - from) / step) + 1);
  return printed(textOf(Array.from({ length }, (_, index) => String(from + index * step))));
};

const calculate: Tool = (args) => {
  const isPlain = args.every((word) => /^(?:-?\d+|[-+*/%()]|[<>!]=|[<>])$/.test(word));
  const value = isPlain ? calculated(args.join(' '), { get: () => undefined, set: () => {} }) : null;
  return value === null ? null : printed(`${value}\n`, Number(value === 0));
};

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

/** By their names. */
export const TOOLS: ReadonlyMap<string, Tool> = new Map(
  Object.entries({
    ...Object.fromEntries(WITHOUT_EFFECT.split(' ').map((name): readonly [string, Tool] => [name, () => DONE])),
    echo,
    printf,
    cat: (args, input, place) => withText(operandsOf(args), input, place, printed),
    tee,
    cut: filter('b:c:d:f:s', cut, { delimiter: 'd', fields: 'f', characters: 'c' }),
    awk,
    grep,
    egrep: (args, ...rest) => grep(['-E', ...args], ...rest),
    fgrep: (args, ...rest) => grep(['-F', ...args], ...rest),
    sed,
    tr: translate,
    head: some(true),
    tail: some(false),
    sort: filter('nruV', sort),
    uniq: filter('c', unique),
    wc: filter('lwcm', count),
    rev: filter('', (text) => textOf(linesOf(text).map((line) => [...line].reverse().join('')))),
    paste: filter('sd:', (text, options) =>
      options.has('s') ? `${linesOf(text).join(options.value('d') ?? '\t')}\n` : null,
    ),
    dos2unix: (args, input) => (args.length === 0 ? printed(input().replaceAll('\r\n', '\n')) : null),
    xargs: (args, input) => (/^(?:echo)?$/.test(args.join(' ')) ? printed(`${wordsOf(input()).join(' ')}\n`) : null),
    sha1sum: digest(sha1),
    sha256sum: digest(sha256),
    envsubst: substitute,
    seq: sequence,
    expr: calculate,
    false: () => FAILED,
    cp: copy,
    ln: copy,
    install: copy,
    mv: (args, input, place) => {
      const done = copy(args, input, place);
      for (const source of operandsOf(args).slice(0, -1)) place.files.remove(source);
      return done;
    },
    mkdir: (args, _input, { files }) => {
      for (const path of operandsOf(args)) files.makeDirectory(path);
      return DONE;
    },
    rm: remove,
    touch: (args, _input, { files }) => {
      for (const path of operandsOf(args)) if (files.at(path) === null) files.write(path, '');
      return DONE;
    },
    ls: (args, _input, { files, isExact }) => {
      const [path = '.', other] = Options.of(args, '1A')?.operands ?? ['', ''];
      return isExact && other === undefined && files.isDirectory(path) ? printed(textOf(files.list(path))) : null;
    },
    basename: ([path = '', end = '']) => {
      const name = path.slice(path.lastIndexOf('/') + 1);
      return printed(`${name.endsWith(end) ? name.slice(0, name.length - end.length) : name}\n`);
    },
    dirname: ([path = '']) => printed(`${path.includes('/') ? path.slice(0, path.lastIndexOf('/')) || '/' : '.'}\n`),
    pwd: (_args, _input, { files }) => printed(`${files.directory}\n`),
    id: (args) => printed(/[ug]/.test(lettersOf(args)) ? '0\n' : 'uid=0(root)\n'),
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
      return values.get(name) === undefined ? FAILED : printed(`${values.get(name)}\n`);
    },
    date: (_args, _input, { unknown }) => printed(`${unknown.mark('date')}\n`),
  } satisfies Record<string, Tool>),
);
