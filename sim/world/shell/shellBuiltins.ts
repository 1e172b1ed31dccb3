/**
 * The shell builtins that change the shell's state, with their supported options. Builtins that run other commands are
 * in `shellCommands.ts`.
 *
 * Source: POSIX shell command language, "Special Built-In Utilities"; Bash, "Shell Builtin Commands".
 */
import { echo, printfOutput } from './printing.ts';
import type { ShellExpansion } from './shellExpansion.ts';
import { type Piece, splitFields } from './shellFields.ts';
import type { ShellStreams } from './shellStreams.ts';
import { type Status, UnknownStatus } from './shellText.ts';
import { BLANKS, type ShellOption, type Variable } from './shellValues.ts';
import { DONE, FAILED, Options, type ToolContext, type ToolResult, failure, printed } from './tool.ts';

/** Thrown to leave a shell, a function or a number of loops. After `exec`, the shell is gone and runs no trap. */
export class ControlTransfer extends Error {
  readonly what: 'exit' | 'exec' | 'return' | 'break' | 'continue';
  readonly status: Status;
  readonly loops: number;

  constructor(what: ControlTransfer['what'], status: Status, loops: number = 1) {
    super();
    this.what = what;
    this.status = status;
    this.loops = loops;
  }
}

export interface BuiltinContext {
  readonly place: ToolContext;
  readonly streams: ShellStreams;
  readonly words: ShellExpansion;
}

/** A shell builtin. It returns null if the call is not supported. */
type Builtin = (args: readonly string[], shell: BuiltinContext) => ToolResult | null;

const NAME = /^[A-Za-z_]\w*$/;

const LETTERS: Readonly<Record<string, ShellOption>> = { e: 'errexit', u: 'nounset', a: 'allexport', f: 'noglob' };
const SET_OPTIONS: readonly string[] = [...Object.values(LETTERS), 'pipefail'];
const SHOPT_OPTIONS: readonly string[] = ['nocasematch', 'nullglob', 'dotglob', 'inherit_errexit'];
/** The `set` options that are ignored, because they affect only logging, traps or terminals. */
const IGNORED: readonly string[] = 'x v m h E T xtrace verbose monitor errtrace functrace'.split(' ');

/**
 * Applies the options of `set` or `sh`, and returns the arguments that follow them. Returns null if nothing follows the
 * options, not even `--`. `others` lists the option letters that the caller handles.
 */
export const setOptions = (
  args: readonly string[],
  place: ToolContext,
  others: string = '',
): readonly string[] | null => {
  const { options, dialect } = place.values;
  let at = 0;
  for (; /^[-+][^-]/.test(args[at] ?? ''); at++) {
    const [sign = '', ...letters] = args[at] ?? '';
    for (const letter of letters.filter((candidate) => !others.includes(candidate))) {
      const name = letter === 'o' ? (args[++at] ?? '') : (LETTERS[letter] ?? letter);
      // dash has `pipefail` only since Debian 13.
      const isKnown =
        IGNORED.includes(name) || (SET_OPTIONS.includes(name) && (name !== 'pipefail' || dialect.isExtended));
      if (!isKnown) place.skip(`set ${sign}${letter === 'o' ? `o ${name}` : letter}`);
      if (SET_OPTIONS.includes(name)) options[sign === '-' ? 'add' : 'delete'](name as ShellOption);
    }
  }
  return at >= args.length ? null : args.slice(args[at] === '--' || args[at] === '-' ? at + 1 : at);
};

const set: Builtin = (args, { place }) => {
  const operands = setOptions(args, place);
  const doubt = place.unknown.unboundedSourceIn(args.join(''));
  if (doubt !== null) place.skip(doubt);
  if (operands !== null && operands.join('\0') !== place.values.args.join('\0')) place.values.changes++;
  place.values.args = operands ?? place.values.args;
  return args.length === 0 ? null : DONE;
};

const shopt: Builtin = ([flag, ...names], { place: { values } }) => {
  if ((flag !== '-s' && flag !== '-u') || !names.every((name) => SHOPT_OPTIONS.includes(name))) return null;
  for (const name of names) values.options[flag === '-s' ? 'add' : 'delete'](name as ShellOption);
  return DONE;
};

const leave =
  (what: 'exit' | 'return'): Builtin =>
  ([given], { place: { values, unknown } }) => {
    const source = unknown.sourceIn(given ?? '');
    if ((what === 'return' && !values.mayReturn) || (source === null && !/^\d{1,9}$/.test(given ?? '0'))) return null;
    throw new ControlTransfer(
      what,
      source === null ? (given === undefined ? values.status : Number(given) % 256) : new UnknownStatus(source),
    );
  };

const leaveLoop =
  (what: 'break' | 'continue'): Builtin =>
  ([count = '1'], { place: { values } }) => {
    if (values.loops === 0 || !/^[1-9]\d*$/.test(count)) return null;
    throw new ControlTransfer(what, 0, Math.min(values.loops, Number(count)));
  };

const shift: Builtin = ([count = '1'], { place: { values, work } }) => {
  if (!/^\d+$/.test(count)) return null;
  if (Number(count) > values.args.length) {
    if (values.dialect.name === 'dash') throw new ControlTransfer('exit', values.dialect.errorStatus);
    return FAILED;
  }
  work.chargeScan(values.args.length);
  values.args = values.args.slice(Number(count));
  values.changes++;
  return DONE;
};

const unset: Builtin = (args, { place: { values }, words }) => {
  const options = Options.of(args, 'vf');
  for (const word of options?.operands ?? []) {
    const [, name, index] = /^([A-Za-z_]\w*)(?:\[([^@*]+)\])?$/.exec(word) ?? [];
    if (name === undefined || (index !== undefined && !values.dialect.isBash)) return null;
    const key = index === undefined ? null : words.key(name, index);
    if (options?.has('f') === true) values.functions.delete(name);
    else if (index === undefined) values.unset(name);
    else values.setMembers(name, new Map([...values.variable(name).members].filter(([one]) => one !== key)), true);
  }
  return options && DONE;
};

const changeDirectory: Builtin = (args, { place: { values, files, unknown } }) => {
  const [given, other] = args;
  const path = given === '-' ? values.get('OLDPWD') : given;
  if (path === undefined || other !== undefined || path.startsWith('-') || unknown.sourceIn(path) !== null) return null;
  if (files.isComplete(path) && !files.isDirectory(path)) return failure(values.dialect.errorStatus);
  values.set('OLDPWD', files.directory);
  files.directory = files.absolute(path);
  return given === '-' ? printed(`${files.directory}\n`) : DONE;
};

const SIGNALS: ReadonlyMap<string, string> = new Map(Object.entries({ 0: 'EXIT', 15: 'TERM' }));

/** The `trap` builtin. Signal traps run only while a script's reaction to SIGTERM is tested (`SignalTrial`). */
const trap: Builtin = (args, { place: { values } }) => {
  const [action = '', ...signals] = args[0] === '--' ? args.slice(1) : args;
  const names = signals.map((signal) => SIGNALS.get(signal) ?? signal.toUpperCase());
  if (names.length === 0 || /^-./.test(action) || names.includes('DEBUG') || names.includes('RETURN')) return null;
  for (const name of names) {
    const short = name.replace(/^SIG/, '');
    if (short !== name && values.dialect.name === 'dash') return { ...FAILED, errors: `trap: ${name}: bad trap\n` };
    if (action === '-') values.traps.delete(short);
    else values.traps.set(short, action);
  }
  return DONE;
};

const read: Builtin = (args, { place, streams: { input } }) => {
  const { values, work, unknown } = place;
  const options = Options.of(args, values.dialect.isBash ? 'ra:' : 'r');
  if (options === null || !options.operands.every((name) => NAME.test(name))) return null;
  const [whole = '', line = '', end] =
    (options.has('r') ? /^([^\n]*)(\n?)/ : /^((?:\\[^]|[^\n])*)(\n?)/).exec(input.text) ?? [];
  input.text = input.text.slice(whole.length);
  work.chargeScan(whole.length);
  const pieces = (options.has('r') ? [line] : (line.match(/\\[^]?|[^\\]+/g) ?? [])).flatMap(
    (text): readonly Piece[] => {
      if (options.has('r') || !text.startsWith('\\')) return [{ kind: 'expanded', text }];
      return /^\\\n?$/.test(text) ? [] : [{ kind: 'quoted', text: text.slice(1) }];
    },
  );
  const text = pieces.map((piece) => piece.text).join('');
  const fields = splitFields(pieces, values.separators);
  const source = unknown.sourceIn(line);
  if (options.has('a'))
    values.setList(
      options.value('a') ?? '',
      fields.map((field) => field.text),
    );
  else if (options.operands.length === 0) values.set('REPLY', text);
  // The last variable takes the rest of the line, without the blanks at its end.
  let stop = text.length;
  while (stop > 0 && [BLANKS, values.separators].every((signs) => signs.includes(text.charAt(stop - 1)))) stop--;
  for (const [index, name] of options.operands.entries()) {
    const isRest = index === options.operands.length - 1 && fields.length > index + 1;
    const field = fields[index];
    values.set(
      name,
      isRest ? text.slice(field?.start, stop) : (field?.text ?? (source === null ? '' : unknown.mark(source))),
    );
  }
  return unknown.unboundedSourceIn(line) === null ? (end === '' ? FAILED : DONE) : null;
};

const readLines: Builtin = (args, { place: { values, unknown }, streams }) => {
  const options = Options.of(args, 't');
  const text = streams.takeInput();
  const lines = (text.match(/[^\n]*\n|[^\n]+/g) ?? []).map((line) =>
    options?.has('t') ? line.replace('\n', '') : line,
  );
  values.setList(options?.operands[0] ?? 'MAPFILE', lines);
  return options === null || unknown.unboundedSourceIn(text) !== null ? null : DONE;
};

const print: Builtin = (args, { place }) => {
  const { values } = place;
  const name = values.dialect.isBash && args[0] === '-v' && NAME.test(args[1] ?? '') ? args[1] : undefined;
  const text = printfOutput(name === undefined ? args : args.slice(2), values.dialect, place);
  if (name !== undefined) values.set(name, text ?? place.unknown.mark('printf'));
  return text === null ? null : printed(name === undefined ? text : '');
};

/** Converts the value of `(( … ))` or `let` to an exit status. Throws `UnknownStatus` if the value is unknown. */
export const arithmeticStatus = (number: string, { unknown }: ToolContext): ToolResult =>
  unknown.known(number) === '0' ? FAILED : DONE;

export const BUILTINS: ReadonlyMap<string, Builtin> = new Map(
  Object.entries({
    exit: leave('exit'),
    return: leave('return'),
    break: leaveLoop('break'),
    continue: leaveLoop('continue'),
    set,
    shopt,
    shift,
    unset,
    trap,
    read,
    mapfile: readLines,
    readarray: readLines,
    cd: changeDirectory,
    let: (args, { words, place }) => arithmeticStatus(args.map((text) => words.calculate(text)).at(-1) ?? '0', place),
    echo: (args, { place }) => echo(args, place.values.dialect, place),
    printf: print,
  } satisfies Record<string, Builtin>),
);

/** What `export`, `local`, `readonly` and `declare` do to a variable before and after they assign to it. */
export interface Declaration {
  /** The variable names to declare. An operand that came from an expansion may also be `name=value`. */
  readonly operands: readonly string[];
  begin(name: string): void;
  end(name: string): void;
}

/** Parses a call of `export`, `local`, `readonly` or `declare`. Returns null if it is not supported. */
export const declarationOf = ([command, ...args]: readonly string[], { values }: ToolContext): Declaration | null => {
  const { dialect, scopes } = values;
  const letters = command === 'export' ? 'n' : command === 'readonly' ? 'aA' : 'aAirxg';
  const options = Options.of(args, dialect.isBash ? letters : '');
  const scope = command === 'export' || command === 'readonly' || options?.has('g') ? undefined : scopes.at(-1);
  if (options === null || (command === 'local' && scopes.length === 0)) return null;
  if (!options.operands.every((word) => NAME.test(word.replace(/=.*/s, '')))) return null;
  const flags: Partial<Variable> = {
    ...(command === 'export' || options.has('x') ? { isExported: !options.has('n') } : {}),
    ...(command === 'readonly' || options.has('r') ? { isReadOnly: true } : {}),
  };
  return {
    operands: options.operands,
    begin: (name) => {
      const before = values.variable(name);
      if (scope?.has(name) === false) {
        scope.set(name, before);
        // In dash, a local variable starts with the value of the variable that it shadows.
        if (dialect.name !== 'dash')
          values.restore(name, { members: new Map(), isExported: before.isExported === true });
      }
      if (options.has('i')) values.change(name, { isInteger: true });
      if (options.has('aA')) values.change(name, { isArray: true, isKeyed: options.has('A') });
    },
    end: (name) => values.change(name, flags),
  };
};
