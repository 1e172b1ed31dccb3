/**
 * Programs that start scripts call to make texts and files, as far as they are used there. They only see the
 * container's files as the script left them; nothing is executed.
 *
 * Source: POSIX, "Utilities"; GNU coreutils and sed for their usual options.
 */
import type { ShellFiles } from './shellFiles.ts';
import type { UnknownTexts } from './shellText.ts';
import { type Match, expressionOf } from './shellExpressions.ts';
import type { ShellWork } from './shellWork.ts';

export interface ToolResult {
  readonly status: number;
  readonly output: string;
}

/** Where a program runs. */
export interface ToolPlace {
  readonly files: ShellFiles;
  readonly unknown: UnknownTexts;
  readonly work: ShellWork;
  variable(name: string): string;
  /** Sets a variable. */
  remember(name: string, value: string): void;
  /** The container's own name. */
  readonly ownName: string;
  readonly fullName: string;
}

type Tool = (args: readonly string[], input: string, place: ToolPlace) => ToolResult | null;

const printed = (output: string, status: number = 0): ToolResult => ({ status, output });
const DONE = printed('');

/** They change nothing that a server reads. */
const WITHOUT_EFFECT: readonly string[] = [
  'sleep',
  'chown',
  'chmod',
  'chgrp',
  'ls',
  'ulimit',
  'sysctl',
  'umask',
  'sync',
  'apk',
  'apt',
  'apt-get',
  'yum',
  'locale-gen',
  'trap',
  'wait',
  'kill',
  'clear',
  'ps',
  'df',
  'free',
  'find',
  'du',
  'logger',
  'usermod',
  'adduser',
  'addgroup',
  'mount',
  'nc',
  'ping',
  'curl',
  'stty',
  'tput',
  'hash',
  'type',
  'command',
  'which',
];

const optionsOf = (args: readonly string[]): string => args.filter((word) => /^-[A-Za-z]+$/.test(word)).join('');
const operandsOf = (args: readonly string[]): readonly string[] => args.filter((word) => !/^-./.test(word));

const linesOf = (text: string): readonly string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));
const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

/** The text of the files, or the input if none is named; null: one is missing. */
const textIn = (paths: readonly string[], input: string, { files, work }: ToolPlace): string | null => {
  if (paths.length === 0 || paths[0] === '-') return input;
  const texts = paths.map((path) => files.at(path)?.text ?? null);
  for (const text of texts) work.looked(text?.length ?? 0);
  return texts.some((text) => text === null) ? null : texts.join('');
};

/**
 * Changes each line; one with something unknown in it is unknown as a whole. `withValue`: options whose value is a word
 * of its own. `changeOf` gets the words that are neither, and takes those that are no files. Its change is null for
 * what is not understood.
 */
const lineTool =
  (
    withValue: RegExp,
    changeOf: (args: readonly string[], operands: string[], work: ShellWork) => ((line: string) => string) | null,
  ): Tool =>
  (args, input, place) => {
    const operands = args.filter((word, index) => !/^-./.test(word) && !withValue.test(args[index - 1] ?? ''));
    const change = changeOf(args, operands, place.work);
    const text = textIn(operands, input, place);
    if (text === null) return null;
    const lines = linesOf(text).map((line) => (place.unknown.sourceIn(line) === null ? change?.(line) : line));
    return lines.includes(undefined) ? null : printed(textOf(lines as readonly string[]));
  };

const echo: Tool = (args) => {
  const [, options = ''] = /^-([neE]+)$/.exec(args[0] ?? '') ?? [];
  const text = (options === '' ? args : args.slice(1)).join(' ');
  // The shells of the images understand escapes without being asked.
  return printed(`${escaped(text)}${options.includes('n') ? '' : '\n'}`);
};

const escaped = (text: string): string =>
  text.replace(/\\([ntr\\"])/g, (_whole, sign: string) => ({ n: '\n', t: '\t', r: '\r' })[sign] ?? sign);

const printf: Tool = ([format = '', ...values]) => {
  const rest = [...values].reverse();
  let text = '';
  do {
    text += escaped(format).replace(
      /%(?:(-?)(0?)(\d{0,2})[sdib]|%)/g,
      (whole, left: string | undefined, zero: string, width: string) =>
        whole === '%%'
          ? '%'
          : left === '-'
            ? (rest.pop() ?? '').padEnd(Number(width))
            : (rest.pop() ?? '').padStart(Number(width), zero === '' ? ' ' : zero),
    );
  } while (rest.length > 0 && /%[-0-9]*[sdib]/.test(format) && text.length < 100_000);
  return printed(text);
};

const cat: Tool = (args, input, place) => {
  const text = textIn(operandsOf(args), input, place);
  return text === null ? null : printed(text);
};

const tee: Tool = (args, input, { files }) => {
  for (const path of operandsOf(args))
    files.write(path, `${optionsOf(args).includes('a') ? (files.at(path)?.text ?? '') : ''}${input}`);
  return printed(input);
};

const cut = lineTool(/^-[bcdf]$/, (args) => {
  const valueOf = (letter: string): string | undefined =>
    args
      .map((word, index) =>
        word === `-${letter}` ? args[index + 1] : word.startsWith(`-${letter}`) ? word.slice(2) : undefined,
      )
      .find((value) => value !== undefined);
  const field = Number(valueOf('f'));
  const delimiter = valueOf('d') ?? '\t';
  if (!Number.isInteger(field)) return null;
  return (line) => (line.includes(delimiter) ? (line.split(delimiter)[field - 1] ?? '') : line);
});

/** `{print $1}`, with texts between fields. */
const awk = lineTool(/^-[Fv]$/, (args, operands, work) => {
  const items = printedBy(operands.shift() ?? '');
  const [, separator] = /^-F(.*)$/.exec(args[0] ?? '') ?? [];
  return items === null
    ? null
    : (line) => {
        const fields =
          separator === undefined
            ? line.trim().split(/\s+/)
            : line.split(separator === '' ? (args[1] ?? ' ') : separator);
        return items
          .map((item) => {
            const text =
              item === ','
                ? ' '
                : item.startsWith('"')
                  ? item.slice(1, -1)
                  : item === '$0'
                    ? line
                    : (fields[item === '$NF' ? fields.length - 1 : Number(item.slice(1)) - 1] ?? '');
            work.looked(text.length + 1);
            return text;
          })
          .join('');
      };
});

/** Texts, fields and commas of a program that only prints; null: it does something else. */
const printedBy = (program: string): readonly string[] | null => {
  const words: readonly string[] = program.match(/"[^"]*"|\$(?:\d+|NF)|[{},;]|[^\s{},;"$]+|["$]/g) ?? [];
  const begin = words.indexOf('{');
  const end = words.findIndex((word) => word === ';' || word === 'exit' || word === '}');
  const items = words.slice(begin + 2, end);
  const isPlain =
    /^(?:NR==1)?$/.test(words.slice(0, begin).join('')) &&
    words[begin + 1] === 'print' &&
    /^;?(?:exit;?)?\}$/.test(words.slice(end).join(''));
  return begin >= 0 && isPlain && items.every((item) => /^(?:,|"[^"]*"|\$(?:\d+|NF))$/.test(item)) ? items : null;
};

const translate: Tool = (args, input, { unknown }) => {
  const [from = '', to = ''] = operandsOf(args).map(charactersOf);
  const options = optionsOf(args);
  if (/[^-d]/.test(options) || /\[:/.test(from + to)) return null;
  if (unknown.sourceIn(input) !== null) return printed(input);
  const places = new Map([...from].map((character, index) => [character, index]));
  return printed(
    [...input]
      .map((character) => {
        const place = places.get(character);
        return place === undefined ? character : options !== '' ? '' : (to[Math.min(place, to.length - 1)] ?? '');
      })
      .join(''),
  );
};

const SETS: Readonly<Record<string, string>> = {
  upper: 'A-Z',
  lower: 'a-z',
  digit: '0-9',
  alpha: 'A-Za-z',
  alnum: 'A-Za-z0-9',
  blank: ' \t',
  space: ' \t\n\r',
};

/** `a-z` as all of its characters. */
const charactersOf = (text: string): string =>
  escaped(text)
    .replace(/\[:(\w+):\]/g, (whole, name: string) => SETS[name] ?? whole)
    .replace(/([ -~])-([ -~])/g, (_whole, first: string, last: string) => {
      const code = first.charCodeAt(0);
      return String.fromCharCode(
        ...Array.from({ length: Math.max(0, last.charCodeAt(0) - code + 1) }, (_, index) => code + index),
      );
    });

/** The first or the last lines. */
const some =
  (isFirst: boolean): Tool =>
  (args, input, place) => {
    const count = Number(/(?:^|\s)-n?\s*(\d+)/.exec(args.join(' '))?.[1] ?? 10);
    const text = textIn(
      args.filter((word, index) => !word.startsWith('-') && args[index - 1] !== '-n'),
      input,
      place,
    );
    return text === null
      ? null
      : printed(textOf(isFirst ? linesOf(text).slice(0, count) : linesOf(text).slice(-count)));
  };

const grep: Tool = (args, input, place) => {
  const options = optionsOf(args);
  const [pattern = '', ...files] = operandsOf(args);
  const text = textIn(files, input, place);
  const isPlain = options.includes('F');
  const expression = isPlain ? null : expressionOf(pattern, /[EP]/.test(options), options.includes('i'), place.work);
  if (text === null) return printed('', 2);
  if (expression === null && !isPlain) return null;
  const lines = linesOf(text);
  const found = lines.filter(
    (line) => (isPlain ? line.includes(pattern) : expression?.find(line) !== null) !== options.includes('v'),
  );
  const unknown = found.length === 0 ? place.unknown.sourceIn(text) : null;
  if (unknown !== null) throw new UnknownStatus(unknown);
  return printed(
    options.includes('q') ? '' : options.includes('c') ? `${found.length}\n` : textOf(found),
    found.length > 0 ? 0 : 1,
  );
};

/** Whether it succeeds depends on what nobody knows yet. */
export class UnknownStatus extends Error {}

type Edit = (lines: readonly string[]) => readonly string[];

/** One command of `sed`; null: it is not understood. */
const editOf = (
  text: string,
  isExtended: boolean,
  work: ShellWork,
): { readonly edit: Edit; readonly length: number } | null => {
  const [address = ''] = /^\s*(?:\$|\d+|\/(?:\\.|[^/\\])*\/)?\s*/.exec(text) ?? [];
  const rest = text.slice(address.length);
  const chosen = addressOf(address.trim(), isExtended, work);
  if (chosen === null) return null;
  const isAt = (line: string, index: number, lines: readonly string[]): boolean => chosen(line, index, lines.length);
  const [whole, sign, from = '', to = '', flags = ''] =
    /^s([^\w\s\\])((?:\\[^]|(?!\1)[^\\])*)\1((?:\\[^]|(?!\1)[^\\])*)\1([gi]*)/s.exec(rest) ?? [];
  if (whole !== undefined && sign !== undefined) {
    const expression = expressionOf(from.replaceAll(`\\${sign}`, sign), isExtended, flags.includes('i'), work);
    if (expression === null) return null;
    // A number is that of a group.
    const pieces = (to.match(/\\[^]|&|[^\\&]+/g) ?? []).map((piece) =>
      piece === '&' ? 0 : /^\\\d$/.test(piece) ? Number(piece[1]) : piece === '\\n' ? '\n' : piece.replace(/^\\/, ''),
    );
    const put = ({ texts }: Match): string =>
      pieces
        .map((piece) => {
          const text = typeof piece === 'number' ? (texts[piece] ?? '') : piece;
          work.looked(text.length + 1);
          return text;
        })
        .join('');
    return {
      length: address.length + whole.length,
      edit: (lines) =>
        lines.map((line, index, all) =>
          isAt(line, index, all) ? expression.replaced(line, flags.includes('g'), put) : line,
        ),
    };
  }
  const [other, letter, added = ''] = /^d(?=\s*(?:[;\n]|$))/.exec(rest) ?? /^([aic])\s*\\?\s*([^\n]*)/.exec(rest) ?? [];
  if (other === undefined) return null;
  return {
    length: address.length + other.length,
    edit: (lines) =>
      lines.flatMap((line, index, all) => {
        if (!isAt(line, index, all)) return [line];
        work.made(added.length + 1);
        return letter === 'a' ? [line, added] : letter === 'i' ? [added, line] : letter === 'c' ? [added] : [];
      }),
  };
};

type IsChosen = (line: string, index: number, count: number) => boolean;

const addressOf = (address: string, isExtended: boolean, work: ShellWork): IsChosen | null => {
  if (address === '') return () => true;
  if (address === '$') return (_line, index, count) => index === count - 1;
  if (/^\d+$/.test(address)) return (_line, index) => index === Number(address) - 1;
  const expression = expressionOf(address.slice(1, -1), isExtended, false, work);
  return expression === null ? null : (line) => expression.find(line) !== null;
};

/** `sed -n 2p`, `sed -n '1,3p'`; null: it is not understood. */
const linesChosenBy = (script: string, isExtended: boolean, work: ShellWork): Edit | null => {
  const [, first, last] = /^\s*(\$|\d+|\/(?:\\.|[^/\\])*\/)(?:,(\$|\d+))?\s*p\s*$/.exec(script) ?? [];
  if (first === undefined) return null;
  if (last !== undefined)
    return /^\d+$/.test(first)
      ? (lines) => lines.slice(Number(first) - 1, last === '$' ? lines.length : Math.max(Number(first), Number(last)))
      : null;
  const chosen = addressOf(first, isExtended, work);
  return chosen === null ? null : (lines) => lines.filter((line, index) => chosen(line, index, lines.length));
};

const sed: Tool = (args, input, place) => {
  const options = optionsOf(args.filter((word) => !word.startsWith('--')));
  const given = args.flatMap((word, index) => (/^-\w*e$/.test(args[index - 1] ?? '') ? [word] : []));
  const rest = args.filter((word, index) => !/^-./.test(word) && !/^-\w*e$/.test(args[index - 1] ?? '') && word !== '');
  const scripts = given.length > 0 ? given : rest.slice(0, 1);
  const files = given.length > 0 ? rest : rest.slice(1);
  const edits: Edit[] = [];
  for (const script of scripts) {
    const chosen = options.includes('n') ? linesChosenBy(script, /[Er]/.test(options), place.work) : null;
    if (chosen !== null) edits.push(chosen);
    else if (options.includes('n')) return null;
    else
      for (let left = script; left.trim() !== '';) {
        const found = editOf(left, /[Er]/.test(options), place.work);
        if (found === null) return null;
        edits.push(found.edit);
        left = left.slice(found.length).replace(/^[\s;]+/, '');
      }
  }
  const edited = (text: string): string =>
    textOf(edits.reduce<readonly string[]>((lines, edit) => edit(lines), linesOf(text)));
  if (!/i/.test(options)) {
    const text = textIn(files, input, place);
    return text === null ? null : printed(edited(text));
  }
  for (const path of files) {
    const file = place.files.at(path);
    if (file === null) return printed('', 2);
    place.work.looked(file.text.length);
    place.files.write(path, edited(file.text));
  }
  return files.length === 0 ? null : DONE;
};

const copy: Tool = (args, _input, { files }) => {
  const [target = '', ...sources] = [...operandsOf(args)].reverse();
  const isKept = /n/.test(optionsOf(args)) || args.includes('--no-clobber');
  if (sources.length === 0) return null;
  return sources.flatMap((source) => files.matching(source)).every((source) => files.copy(source, target, isKept))
    ? DONE
    : null;
};

/** `$NAME` and `${NAME}` in a text; only the named ones, if any are named. */
const substitute: Tool = ([named], input, { variable, work }) => {
  const wanted = new Set(named?.match(/\w+/g));
  return printed(
    input.replace(/\$(?:(\w+)|\{(\w+)\})/g, (whole, plain: string | undefined, braced: string | undefined) => {
      const name = plain ?? braced ?? '';
      const text = wanted.size === 0 || wanted.has(name) ? variable(name) : whole;
      work.looked(text.length);
      return text;
    }),
  );
};

const sequence: Tool = (args) => {
  const [first = 1, last = first, end] = args.map(Number);
  const [from, step, to] =
    end === undefined ? [args.length === 1 ? 1 : first, 1, args.length === 1 ? first : last] : [first, last, end];
  if (![from, step, to].every(Number.isInteger) || step <= 0 || (to - from) / step > 1000) return null;
  return printed(
    textOf(
      Array.from({ length: Math.max(0, Math.floor((to - from) / step) + 1) }, (_, index) =>
        String(from + index * step),
      ),
    ),
  );
};

const nameOf: Tool = (args, _input, { ownName, fullName, unknown }) => {
  const options = `${optionsOf(args)}${args.includes('--fqdn') ? 'f' : ''}`;
  return printed(`${/[iI]/.test(options) ? unknown.markOwnAddress() : options.includes('f') ? fullName : ownName}\n`);
};

/** An address stands here as the name that it belongs to. */
const hostsOf: Tool = ([database, name]) =>
  database === 'hosts' || database === 'ahosts' || database === 'ahostsv4'
    ? printed(`${name ?? ''} ${name ?? ''}\n`)
    : null;

/** By their names. */
export const TOOLS: ReadonlyMap<string, Tool> = new Map(
  Object.entries({
    ...Object.fromEntries(WITHOUT_EFFECT.map((name): readonly [string, Tool] => [name, () => DONE])),
    echo,
    printf,
    cat,
    tee,
    cut,
    awk,
    grep,
    egrep: (args, ...rest) => grep(['-E', ...args], ...rest),
    sed,
    tr: translate,
    head: some(true),
    tail: some(false),
    envsubst: substitute,
    seq: sequence,
    true: () => DONE,
    ':': () => DONE,
    false: () => printed('', 1),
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
    rm: (args, _input, { files }) => {
      for (const path of operandsOf(args)) files.remove(path);
      return DONE;
    },
    touch: (args, _input, { files }) => {
      for (const path of operandsOf(args)) if (files.at(path) === null) files.write(path, '');
      return DONE;
    },
    basename: ([path = '', end = '']) => {
      const name = path.slice(path.lastIndexOf('/') + 1);
      return printed(`${name.endsWith(end) ? name.slice(0, name.length - end.length) : name}\n`);
    },
    dirname: ([path = '']) => printed(`${path.includes('/') ? path.slice(0, path.lastIndexOf('/')) || '/' : '.'}\n`),
    id: (args) => printed(/[ug]/.test(optionsOf(args)) ? '0\n' : 'uid=0(root)\n'),
    whoami: () => printed('root\n'),
    hostname: nameOf,
    getent: hostsOf,
    dig: (args) => printed(`${operandsOf(args).filter((word) => !/^[+@]/.test(word))[0] ?? ''}\n`),
    date: (_args, _input, { unknown }) => printed(`${unknown.mark('date')}\n`),
    sort: (_args, input) => printed(textOf([...linesOf(input)].sort())),
    wc: (_args, input) => printed(`${linesOf(input).length}\n`),
    xargs: (args, input) => (args.length === 0 ? printed(`${input.trim().split(/\s+/).join(' ')}\n`) : null),
  } satisfies Record<string, Tool>),
);
