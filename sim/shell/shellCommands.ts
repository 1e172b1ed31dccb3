/**
 * The single commands of a script: functions, other scripts, the shell's own commands, programs, and the server.
 *
 * Always holds: with surroundings, a command that is not understood is reported to them, and its output is unknown.
 * Without them it is a `ShellProblem`.
 */
import { type Sentence, said } from '../../engine/core/said.ts';
import { ASKING, NetworkTools, durationMsOf } from './networkTools.ts';
import { SERVER_PROGRAM, TOOL_PROGRAM, prefixed } from './programs.ts';
import type { ShellExpansion } from './shellExpansion.ts';
import { type ContainerFiles, ShellFiles, type StartFile } from './shellFiles.ts';
import { ShellProblem, readScript } from './shellSyntax.ts';
import { isTrue } from './shellTest.ts';
import { UnknownTexts } from './shellText.ts';
import { TOOLS, UNPREDICTABLE } from './shellTools.ts';
import type { Script, Step } from './shellTree.ts';
import { NO_OPTIONS, type ShellOptions, ShellValues } from './shellValues.ts';
import { ShellWork } from './shellWork.ts';
import type { Running, Surroundings } from './surroundings.ts';
import { DONE, FAILED, Options, type ToolPlace, type ToolResult, printed } from './tool.ts';
import { Waits } from './waits.ts';

export interface Container extends ContainerFiles {
  readonly variables: ReadonlyMap<string, string>;
  readonly ownName: string;
  /** With its domain, as `hostname -f` prints it; missing: it has none. */
  readonly fullName?: string;
  /** The server that the image's own entrypoint starts. */
  readonly program: string;
  /** Missing: other servers are assumed to be there, and their replies are unknown. */
  readonly surroundings?: Surroundings;
}

/** The streams of a command, and what its caller does with the result. */
export interface Io {
  /** What has not been read yet. */
  readonly input: { text: string };
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** The output goes to a variable, a file or a pipe. */
  readonly isRead: boolean;
  /** The status is a condition. */
  readonly isTested: boolean;
}

/** Ends a shell, a function or so many loops. */
export class Leaving extends Error {
  readonly what: 'exit' | 'return' | 'break' | 'continue';
  readonly status: number;
  readonly loops: number;

  constructor(what: Leaving['what'], status: number, loops: number = 1) {
    super();
    this.what = what;
    this.status = status;
    this.loops = loops;
  }
}

/** Only the server is left: ends every script that led to it. */
export class Ended extends Error {}

/** Ends a job in the background. */
class Abandoned extends Error {}

/** What commands need of the shell that calls them. */
interface Shell {
  script(script: Script, io: Io): Running<number>;
  words(): ShellExpansion;
}

/** Commands that run the command behind them: `exec`, `env`, `eval`. */
const CALLS_MAX = 150;
const TIMED_OUT = 124;

const SHELL = /^(?:\/\S*\/)?(?:sh|bash|ash|dash)$/;
/** The image's own entrypoint. */
const OWN_ENTRYPOINT = /(?:^|\/)docker-entrypoint\.sh$/;
const WAIT_FOR = /(?:^|\/)wait[-_]?for(?:[-_]?it)?(?:\.sh)?$/;
/** They run the command behind them; so many words stand before it, options aside. */
const WRAPPERS: ReadonlyMap<string, number> = new Map([
  ...'exec builtin command nohup time sudo setpriv tini dumb-init setsid nice busybox'
    .split(' ')
    .map((name) => [name, 0] as const),
  ['gosu', 1],
  ['su-exec', 1],
]);
/** Directories in which programs are looked for. */
const PROGRAMS: readonly string[] = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

/** The files in which a container finds its own name. */
const providedFiles = ({ ownName, fullName = ownName, surroundings }: Container): ReadonlyMap<string, string> => {
  const [, namespace] = /\.([^.]+)\.svc\.cluster\.local$/.exec(fullName) ?? [];
  const names = [...new Set([fullName, ownName])].join('\t');
  return new Map(
    Object.entries({
      '/etc/hostname': `${ownName}\n`,
      '/proc/sys/kernel/hostname': `${ownName}\n`,
      ...(namespace === undefined ? {} : { '/var/run/secrets/kubernetes.io/serviceaccount/namespace': namespace }),
      ...(surroundings === undefined
        ? {}
        : { '/etc/hosts': `127.0.0.1\tlocalhost\n${surroundings.address}\t${names}\n` }),
    }),
  );
};

/** The options after these words of `set` or `sh`. */
const optionsAfter = (options: ShellOptions, words: readonly string[]): ShellOptions =>
  words.reduce((before, word, index) => {
    const isSet = (letter: string, name: string, otherwise: boolean): boolean =>
      new RegExp(`^[-+][a-z]*${letter}`).test(word) || (/^[-+][a-z]*o$/.test(word) && words[index + 1] === name)
        ? word.startsWith('-')
        : otherwise;
    return {
      exitsOnError: isSet('e', 'errexit', before.exitsOnError),
      refusesUnset: isSet('u', 'nounset', before.refusesUnset),
      hasPipefail: isSet('!', 'pipefail', before.hasPipefail),
    };
  }, options);

/** The index of the first word after the options of `set` or `sh`; -1: there is none. */
const firstOperand = (args: readonly string[]): number =>
  args.findIndex(
    (word, index) => word === '--' || (!/^[-+]/.test(word) && !/^[-+][a-z]*o$/.test(args[index - 1] ?? '')),
  );

export class ShellCommands {
  readonly place: ToolPlace;
  readonly functions: Map<string, Script> = new Map();
  /** By their texts. */
  readonly scripts: Map<string, Script | null> = new Map();
  server: readonly string[] | null = null;
  order: readonly string[] | null = null;
  looksUp = false;
  private readonly container: Container;
  private readonly shell: Shell;
  private readonly network: NetworkTools | null;
  /** For each function that runs, the variables that its `local` ones hide. */
  private readonly hidden: Map<string, readonly string[]>[] = [];
  private calls = 0;
  private isInBackground = false;

  constructor(container: Container, files: ReadonlyMap<string, StartFile>, shell: Shell) {
    const { ownName, fullName = ownName, surroundings: around } = container;
    const work = new ShellWork();
    const sinceMs = around?.nowMs() ?? 0;
    const computed = (name: string): string | undefined => {
      if (around === undefined) return undefined;
      if (name === 'RANDOM') return String(around.random());
      return name === 'SECONDS' ? String(Math.floor((around.nowMs() - sinceMs) / 1000)) : undefined;
    };
    this.container = container;
    this.shell = shell;
    this.place = {
      ownName,
      fullName,
      work,
      address: around?.address ?? null,
      isExact: around !== undefined,
      unknown: new UnknownTexts(),
      files: new ShellFiles(container, files, providedFiles(container), work),
      values: new ShellValues(new Map([['HOSTNAME', ownName], ...container.variables]), computed),
    };
    this.network = around === undefined ? null : new NetworkTools(new Waits(around, work), this.place);
  }

  problem(message: Sentence): ShellProblem {
    return new ShellProblem(message, this.place.work.line);
  }

  endless(): ShellProblem {
    return this.problem(
      said`runs scripts that call each other, which the importer cannot interpret; specify the server command directly`,
    );
  }

  /** Reports a program that is not understood, and returns the text that stands for its output. */
  skip(program: string): string {
    this.container.surroundings?.skipped(program, this.place.work.line);
    return this.place.unknown.mark(program);
  }

  localise(names: readonly string[]): void {
    const { values } = this.place;
    const hidden = this.hidden.at(-1);
    for (const name of names) if (hidden?.has(name) === false) hidden.set(name, values.listOf(name));
  }

  *isOpen(host: string, port: number): Running<boolean> {
    return this.network === null || (yield* this.network.isOpen(host, port));
  }

  /** Runs a job that ends with `&`. With surroundings, it is followed up to its first wait. */
  *inBackground({ commands: [first] }: Step, job: Running<number>): Running<number> {
    const was = this.isInBackground;
    this.isInBackground = this.place.isExact || first?.kind === 'simple';
    try {
      yield* job;
    } catch (error) {
      if (!(error instanceof Abandoned || error instanceof Leaving)) throw error;
    } finally {
      this.isInBackground = was;
    }
    return 0;
  }

  *call(words: readonly string[], io: Io): Running<number> {
    if (++this.calls > CALLS_MAX) throw this.endless();
    try {
      const [name = '', ...args] = words;
      const defined = this.functions.get(name);
      if (defined !== undefined) return yield* this.invoke(defined, args, io);
      if (SERVER_PROGRAM.test(name) && !/^(?:-v|--version)$/.test(args[0] ?? '')) return this.start(words);
      if (SHELL.test(name) || name === '.' || name === 'source') return yield* this.interpreter(name, args, io);
      if (name === 'eval') return yield* this.shell.script(this.read(args.join(' ')), io);
      if (WAIT_FOR.test(name)) return yield* this.waitFor(name, args, io);
      if (/(?:^|\/)timeout$/.test(name)) return yield* this.timeout(args, io);
      const wrapped = this.wrapped(name, args);
      if (wrapped === null) return this.builtin(words, io) ?? (yield* this.program(words, io));
      const status = wrapped.length === 0 ? 0 : yield* this.call(wrapped, io);
      if (name === 'exec' && wrapped.length > 0) throw new Leaving('exit', status);
      return status;
    } finally {
      this.calls--;
    }
  }

  private read(text: string): Script {
    const known = this.scripts.get(text) ?? null;
    // A text that is no script is remembered too. Empty lines before a mounted one only give it its place in a file.
    this.scripts.set(text, known);
    const script = known ?? readScript(this.place.isExact ? text.replace(/^\n+/, '') : text);
    this.scripts.set(text, script);
    return script;
  }

  /** The command behind `exec` and its likes; null: it is none of them. */
  private wrapped(name: string, args: readonly string[]): readonly string[] | null {
    const short = name.replace(/^.*\//, '');
    if (OWN_ENTRYPOINT.test(name) && this.scriptAt(name) === null) return prefixed(args, this.container.program);
    if (short === 'env') {
      const first = args.findIndex((word) => !word.includes('=') && !word.startsWith('-'));
      this.place.values.setAll(first < 0 ? args : args.slice(0, first));
      return args.length === 0 && this.place.isExact ? null : first < 0 ? [] : args.slice(first);
    }
    const before = WRAPPERS.get(short);
    if (before === undefined || (name === 'command' && /^-[vV]$/.test(args[0] ?? ''))) return null;
    const first = args.findIndex((word) => !word.startsWith('-') || word === '--');
    return first < 0 ? [] : args.slice(first + before + (args[first] === '--' ? 1 : 0));
  }

  private *timeout(args: readonly string[], io: Io): Running<number> {
    const at = args.findIndex((word, index) => !word.startsWith('-') && !/^-[sk]$/.test(args[index - 1] ?? ''));
    const [limit = '', ...words] = at < 0 ? [] : args.slice(at);
    const limitMs = durationMsOf(limit);
    if (this.network === null) return words.length === 0 ? 0 : yield* this.call(words, io);
    if (limitMs === null || words.length === 0) return 125;
    return (yield* this.network.waits.within(limitMs, this.call(words, io))) ?? TIMED_OUT;
  }

  /** Unless it is strict, wait-for-it runs its command even if the port stays closed. */
  private *waitFor(name: string, args: readonly string[], io: Io): Running<number> {
    const end = args.includes('--') ? args.indexOf('--') : args.length;
    const [own, words] = [args.slice(0, end), args.slice(end + 1)];
    const isOpen = this.network === null || (yield* this.network.waitFor(own));
    if (isOpen === null) this.skip(name);
    const isStrict = !/it(?:\.sh)?$/.test(name) || own.includes('-s') || own.includes('--strict');
    if (isOpen === false && (isStrict || words.length === 0)) return TIMED_OUT;
    return words.length === 0 ? 0 : yield* this.call(words, io);
  }

  private *invoke(body: Script, args: readonly string[], io: Io): Running<number> {
    const hidden = new Map<string, readonly string[]>();
    this.hidden.push(hidden);
    try {
      const status = yield* this.nested(body, args, io, 'return');
      for (const [name, value] of hidden) this.place.values.setList(name, value);
      return status;
    } finally {
      this.hidden.pop();
    }
  }

  private *nested(script: Script, args: readonly string[], io: Io, end: 'return' | 'exit'): Running<number> {
    const { values } = this.place;
    const [before, wasInBackground] = [values.args, this.isInBackground];
    values.args = args;
    // Without surroundings nothing happens after the start, so a script in the background is followed to its server.
    this.isInBackground &&= this.place.isExact;
    try {
      return yield* this.shell.script(script, io);
    } catch (error) {
      if (!(error instanceof Leaving) || error.what !== end) throw error;
      return error.status;
    } finally {
      values.args = before;
      this.isInBackground = wasInBackground;
    }
  }

  /** A script in a shell of its own. It is given all variables, whether or not they are exported. */
  private *child(text: string, args: readonly string[], flags: readonly string[], io: Io): Running<number> {
    const { values } = this.place;
    const { options } = values;
    values.options = optionsAfter(NO_OPTIONS, flags);
    try {
      return yield* this.nested(this.read(text), args, { ...io, isTested: false }, 'exit');
    } finally {
      values.options = options;
    }
  }

  /** `sh -c TEXT`, `sh FILE`, `. FILE`, and a script that is piped into a shell. */
  private *interpreter(name: string, args: readonly string[], io: Io): Running<number> {
    const isShell = SHELL.test(name);
    const found = firstOperand(args);
    const first = args[found] === '--' ? found + 1 : found;
    const [flags, [operand, ...rest]] = first < 0 ? [args, []] : [args.slice(0, first), args.slice(first)];
    if (isShell && operand !== undefined && flags.some((word) => /^-[a-z]*c/.test(word)))
      return yield* this.child(operand, rest.slice(1), flags, io);
    if (operand === undefined && io.input.text !== '') return yield* this.child(takeInput(io), [], flags, io);
    const script = operand === undefined ? null : this.place.files.at(operand);
    if (script === null)
      throw this.problem(said`'${[name, ...args].join(' ')}' runs a script that is not in this file`);
    if (isShell) return yield* this.child(script.text, rest, flags, io);
    return yield* this.nested(this.read(script.text), rest.length > 0 ? rest : this.place.values.args, io, 'return');
  }

  /** Null: it is not one of the shell's own commands. */
  private builtin(words: readonly string[], io: Io): number | null {
    const [name = '', ...args] = words;
    const { values, files, work } = this.place;
    switch (name) {
      case 'exit':
      case 'return':
        throw new Leaving(name, Number(args[0] ?? values.status) || 0);
      case 'break':
      case 'continue':
        throw new Leaving(name, 0, Number(args[0] ?? 1));
      case 'unset':
        for (const word of args) values.set(word, undefined);
        return 0;
      case 'set': {
        const first = firstOperand(args);
        values.options = optionsAfter(values.options, first < 0 ? args : args.slice(0, first));
        if (first >= 0) values.args = args.slice(first + (args[first] === '--' ? 1 : 0));
        return 0;
      }
      case 'shift':
        work.looked(values.args.length);
        values.args = values.args.slice(Number(args[0] ?? 1));
        values.changes++;
        return 0;
      case 'cd':
        files.directory = files.absolute(args[0] ?? '/');
        return 0;
      case 'let':
        return Number(args.map((text) => this.shell.words().calculate(text)).at(-1) === '0');
      case 'read':
        return this.emit(words, this.readLine(args, io), io);
      case '[':
      case 'test':
      case '[[': {
        const found = isTrue(name === 'test' ? args : args.slice(0, -1), name === '[[', this.place);
        return this.emit(words, found === null ? null : found ? DONE : FAILED, io);
      }
      default:
        return null;
    }
  }

  private readLine(args: readonly string[], { input }: Io): ToolResult | null {
    const { values, work } = this.place;
    const options = Options.of(args, 'ra:');
    if (options === null) return null;
    const end = input.text.indexOf('\n');
    const line = end < 0 ? input.text : input.text.slice(0, end);
    input.text = input.text.slice(line.length + 1);
    work.looked(line.length);
    const separators = values.get('IFS') ?? ' \t';
    let rest = separators.includes(' ') ? line.replace(/^[ \t]+|(?<![ \t])[ \t]+$/g, '') : line;
    if (options.has('a')) values.setList(options.value('a') ?? '', rest === '' ? [] : this.shell.words().split(rest));
    const names = options.operands.length === 0 ? ['REPLY'] : options.operands;
    for (const [index, name] of names.entries()) {
      const [field = ''] = index === names.length - 1 ? [rest] : this.shell.words().split(rest);
      values.set(name, field);
      rest = rest.slice(field.length + 1).replace(separators.includes(' ') ? /^[ \t]+/ : /^/, '');
    }
    return end < 0 ? FAILED : DONE;
  }

  /** A script of the container, or a program. */
  private *program(words: readonly string[], io: Io): Running<number> {
    const [name = '', ...args] = words;
    const script = TOOL_PROGRAM.test(name) ? null : this.scriptAt(name);
    if (script !== null) return yield* this.child(script, args, /^\n*#!.*/.exec(script)?.[0].split(' ') ?? [], io);
    const short = name.replace(/^\/(?:usr\/)?(?:local\/)?s?bin\//, '');
    this.place.work.looked(io.input.text.length);
    // Behind a server in the background only waiting is left.
    if (this.server !== null && (short === 'wait' || /^(?:tail .*-[fF]|sleep inf)/.test([short, ...args].join(' '))))
      throw new Ended();
    if (TOOL_PROGRAM.test(name) && args.some((word, index) => word === 'create' && args[index - 1] === '--cluster')) {
      this.order = args;
      if (!this.place.isExact) return 0;
    }
    const input = (): string => takeInput(io);
    if (!NetworkTools.has(short)) return this.emit(words, this.local(short, args, input, io), io);
    if (this.network === null) return this.emit(words, this.assumed(short, args), io);
    if (!this.isInBackground) return this.emit(words, yield* this.network.run(short, args, input), io);
    this.skip(`${short} … &`);
    throw new Abandoned();
  }

  private local(name: string, args: readonly string[], input: () => string, io: Io): ToolResult | null {
    const { isExact } = this.place;
    const around = this.container.surroundings;
    if (around !== undefined && name === 'date' && args.join() === '+%s')
      return printed(`${Math.floor(around.nowMs() / 1000)}\n`);
    const asked = args.at(-1) ?? '';
    if (
      isExact &&
      /^(?:command|which|type|hash)$/.test(name) &&
      (TOOLS.has(asked) || NetworkTools.has(asked) || SERVER_PROGRAM.test(asked))
    )
      return printed(`${asked}\n`);
    const result = TOOLS.get(name)?.(args, input, this.place) ?? null;
    if (result !== null || !(UNPREDICTABLE.includes(name) || name === 'env' || SERVER_PROGRAM.test(name)))
      return result;
    return isExact && (io.isRead || io.isTested || name === 'kill' || args.includes('-delete')) ? null : DONE;
  }

  /** Other servers are there and reply, but nobody knows what. An address stands as the name that it belongs to. */
  private assumed(name: string, args: readonly string[]): ToolResult | null {
    if (name === 'getent' || name === 'dig') {
      const [first = '', second = ''] = args.filter((word) => !/^[-+@]/.test(word));
      this.looksUp = true;
      return name === 'dig'
        ? printed(`${first}\n`)
        : /^a?hosts(?:v4)?$/.test(first)
          ? printed(`${second} ${second}\n`)
          : null;
    }
    if (name === 'sleep' || ASKING.includes(name))
      return /^(?:nslookup|host)$/.test(name) ? printed(this.place.unknown.mark(name)) : DONE;
    const text = args.join(' ');
    if (/(?:^| )ping$/i.test(text)) return printed('PONG\n');
    const [, setting, value] = /(?:^| )config set (\S+) (\S+)$/i.exec(text) ?? [];
    if (this.server !== null && setting !== undefined && value !== undefined && !args.includes('-h'))
      this.server = [...this.server, `--${setting}`, value];
    return printed(this.place.unknown.mark(`redis-cli ${text}`));
  }

  /** Writes the result of a command, and returns its status. `result`: null if the command is not understood. */
  private emit(words: readonly string[], result: ToolResult | null, io: Io): number {
    if (result === null && !this.place.isExact)
      throw this.problem(said`the importer cannot interpret '${words.join(' ')}'; specify the server command directly`);
    const { status, output, errors = '' } = result ?? printed(`${this.skip(words[0] ?? '')}\n`);
    io.err(errors);
    io.out(output);
    return status;
  }

  private scriptAt(name: string): string | null {
    const paths = name.includes('/') ? [name] : PROGRAMS.map((directory) => `${directory}/${name}`);
    return paths.map((path) => this.place.files.at(path)).find((file) => file !== null)?.text ?? null;
  }

  /** A server in the foreground is the container's own process from then on. */
  private start(words: readonly string[]): number {
    if (this.server !== null)
      throw this.problem(said`'${words.join(' ')}' starts a second server in this container, which is not modelled`);
    const daemon = words.findIndex((word, index) => word === 'yes' && words[index - 1] === '--daemonize');
    const isLeft = this.isInBackground || (daemon >= 0 && this.scripts.size > 0);
    this.server =
      isLeft && daemon >= 0 ? words.filter((_word, index) => index !== daemon && index !== daemon - 1) : words;
    if (!isLeft) throw new Ended();
    this.container.surroundings?.started(this.server);
    if (this.isInBackground && daemon < 0) throw new Abandoned();
    return 0;
  }
}

const takeInput = ({ input }: Io): string => {
  const { text } = input;
  input.text = '';
  return text;
};
