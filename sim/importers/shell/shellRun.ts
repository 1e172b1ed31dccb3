/**
 * Follows a container's command and its scripts to the server that they start, without executing anything. What a
 * script waits for comes; what nobody knows before it runs (its address, the time, another server's answer) may be
 * printed, but decides nothing.
 *
 * Always holds: steps and texts are bounded; whatever cannot be followed is a `ShellProblem`.
 */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { SERVER_PROGRAM, TOOL_PROGRAM, prefixed } from './programs.ts';
import { ShellFiles, type ContainerFiles } from './shellFiles.ts';
import { type Command, type Redirection, type Script, ShellProblem, type Step, readScript } from './shellSyntax.ts';
import { isTrue } from './shellTest.ts';
import { UnknownTexts } from './shellText.ts';
import { TOOLS, type ToolPlace, type ToolResult, UnknownStatus } from './shellTools.ts';
import { ShellValues } from './shellValues.ts';
import { ShellWork } from './shellWork.ts';
import type { StartFile } from './startScript.ts';

export interface Container extends ContainerFiles {
  readonly variables: ReadonlyMap<string, string>;
  readonly ownName: string;
  /** With its domain, as `hostname -f` prints it; missing: it has none. */
  readonly fullName?: string;
  /** The server that the image's own entrypoint starts. */
  readonly program: string;
  /** Missing: nobody knows what other servers answer. */
  readonly answer?: Answer;
}

/** What redis-cli prints and how it ends, by its arguments; null: nobody knows. */
export type Answer = (args: readonly string[]) => ToolResult | null;

/** What became of it. */
export interface Followed {
  /** The server's command; null: none is started. */
  readonly server: readonly string[] | null;
  /** The arguments of the redis-cli that creates a cluster; null: none does. */
  readonly order: readonly string[] | null;
  readonly files: ReadonlyMap<string, StartFile>;
  /** Names stand in the result for addresses that it looked up. */
  readonly looksUp: boolean;
  /** The variables that it has set; null: the value is known only at run time. Its own address is left out. */
  readonly variables: ReadonlyMap<string, string | null>;
}

const DEPTH_MAX = 16;
/** Commands that run the command behind them: `exec`, `env`, `eval`. */
const CALLS_MAX = 50;
const ROUNDS_MAX = 1000;

const SHELL = /^(?:\/\S*\/)?(?:sh|bash|ash|dash)$/;
/** The image's own entrypoint. */
const OWN_ENTRYPOINT = /(?:^|\/)docker-entrypoint\.sh$/;
const WAIT_FOR = /(?:^|\/)wait[-_]?for(?:[-_]?it)?(?:\.sh)?$/;
/** They run the command behind them; so many words stand before it, options aside. */
const WRAPPERS: ReadonlyMap<string, number> = new Map([
  ['exec', 0],
  ['builtin', 0],
  ['nohup', 0],
  ['time', 0],
  ['sudo', 0],
  ['setpriv', 0],
  ['tini', 0],
  ['dumb-init', 0],
  ['setsid', 0],
  ['nice', 0],
  ['gosu', 1],
  ['su-exec', 1],
  ['timeout', 1],
]);
/** Directories in which programs are looked for. */
const PROGRAMS: readonly string[] = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

const nothing = (status: number = 0): ToolResult => ({ status, output: '' });

/** Ends the script, a function or a loop in it. */
class Leaving extends Error {
  readonly what: 'exit' | 'return' | 'break' | 'continue';
  readonly status: number;

  constructor(what: Leaving['what'], status: number) {
    super();
    this.what = what;
    this.status = status;
  }
}

export class ShellRun {
  private readonly container: Container;
  private readonly files: ShellFiles;
  private readonly values: ShellValues;
  private readonly unknown = new UnknownTexts();
  private readonly functions = new Map<string, Script>();
  private readonly place: ToolPlace;
  private readonly work = new ShellWork();
  private depth = 0;
  private calls = 0;
  private server: readonly string[] | null = null;
  private order: readonly string[] | null = null;
  private looksUp = false;

  /** `files`: those of an earlier start. */
  constructor(container: Container, files: ReadonlyMap<string, StartFile> = new Map()) {
    this.container = container;
    this.files = new ShellFiles(container, files, this.work);
    this.values = new ShellValues(
      new Map([['HOSTNAME', container.ownName], ...container.variables]),
      (script) => this.script(script, '').output,
      this.work,
    );
    this.place = {
      unknown: this.unknown,
      ownName: container.ownName,
      fullName: container.fullName ?? container.ownName,
      files: this.files,
      work: this.work,
      variable: (name) => this.values.get(name) ?? '',
      remember: (name, value) => this.values.set(name, value),
    };
  }

  /** `words`: the container's command. */
  follow(words: readonly string[]): Followed {
    try {
      this.call(words, '', false);
    } catch (error) {
      if (error instanceof UnknownStatus) throw this.depends(error.message);
      if (!(error instanceof Leaving)) throw error;
    }
    const server = this.server === null ? null : this.withoutOwnAddress(this.server);
    const files = new Map(
      [...this.files.all()].map(([path, file]): readonly [string, StartFile] => {
        const text = this.withoutOwnAddresses(file.text);
        const unknown = this.unknown.sourceIn(text);
        return [path, { ...file, text, ...(unknown === null ? {} : { unknown }) }];
      }),
    );
    const read = new Set([
      ...(server ?? []),
      ...(server?.map((word) => files.get(this.files.absolute(word))?.text ?? '') ?? []),
    ]);
    const source = [...read].map((text) => this.unknown.sourceIn(text)).find((found) => found !== null);
    if (source !== undefined) throw this.depends(source);
    const variables = new Map(
      [...this.values.all]
        .filter(([name, value]) => value !== this.container.variables.get(name) && !this.unknown.isOwnAddress(value))
        .map(([name, value]) => [name, this.unknown.sourceIn(value) === null ? value : null]),
    );
    return { server, order: this.order, files, looksUp: this.looksUp, variables };
  }

  /** A server announces its own address anyway. */
  private withoutOwnAddress(words: readonly string[]): readonly string[] {
    const isOwn = (index: number): boolean =>
      ANNOUNCES.test(words[index - 1] ?? '') && this.unknown.isOwnAddress(words[index] ?? '');
    return words.filter((_word, index) => !isOwn(index) && !isOwn(index + 1));
  }

  private withoutOwnAddresses(text: string): string {
    if (this.unknown.sourceIn(text) === null) return text;
    return text
      .split('\n')
      .filter((line) => !(ANNOUNCES.test(line.trim().split(/\s+/).at(-2) ?? '') && this.unknown.isOwnAddress(line)))
      .join('\n');
  }

  private problem(message: Sentence): ShellProblem {
    return new ShellProblem(message, this.work.line);
  }

  private endless(): ShellProblem {
    return this.problem(
      said`runs scripts that call each other, which the importer cannot interpret; specify the server command directly`,
    );
  }

  private depends(source: string): ShellProblem {
    return this.problem(
      said`what is started depends on the runtime output of '${source}', which the importer cannot determine; specify the server command directly`,
    );
  }

  private script(script: Script, input: string): ToolResult {
    let output = '';
    for (const step of script) {
      if (step.operator === '&&' ? this.values.status !== 0 : step.operator === '||' && this.values.status === 0)
        continue;
      const result = this.step(step, input);
      this.values.status = step.isNegated ? Number(result.status === 0) : result.status;
      output += result.output;
      this.work.made(result.output.length);
    }
    return { status: this.values.status, output };
  }

  /** Each command of a pipe reads what the one before it prints. */
  private step({ commands, isBackground }: Step, input: string): ToolResult {
    let result: ToolResult = { status: 0, output: input };
    for (const command of commands) {
      this.work.step();
      this.work.line = command.line;
      result = this.redirected(
        this.run(command, this.inputOf(command, result.output), isBackground),
        command.redirections,
      );
    }
    return isBackground ? nothing() : result;
  }

  private inputOf({ redirections }: Command, input: string): string {
    const given = redirections.findLast(({ operator }) => operator.startsWith('<'));
    if (given === undefined) return input;
    const text = this.values.textOf(given.target);
    return given.operator === '<<' ? text : (this.files.at(text)?.text ?? '');
  }

  private redirected(result: ToolResult, redirections: readonly Redirection[]): ToolResult {
    let { output } = result;
    for (const { operator, descriptor, target } of redirections) {
      if (!operator.startsWith('>') || descriptor !== 1) continue;
      const path = this.values.textOf(target);
      if (operator !== '>&' && !/^\/(?:dev|proc|sys)\//.test(path)) {
        this.files.write(path, `${operator === '>>' ? (this.files.at(path)?.text ?? '') : ''}${output}`);
      }
      output = '';
    }
    return { ...result, output };
  }

  private run(command: Command, input: string, isBackground: boolean): ToolResult {
    switch (command.kind) {
      case 'simple':
        return this.simple(command, input, isBackground);
      case 'group':
        return this.script(command.body, input);
      case 'function':
        this.functions.set(command.name, command.body);
        return nothing();
      case 'if': {
        const chosen = command.branches.find(([condition]) => this.script(condition, '').status === 0);
        return this.fresh(chosen?.[1] ?? command.otherwise, input);
      }
      case 'case': {
        const word = this.values.textOf(command.word);
        const source = this.unknown.sourceIn(word);
        if (source !== null) throw new UnknownStatus(source);
        return this.fresh(
          command.branches.find(({ patterns }) => patterns.some((pattern) => this.values.isMatch(word, pattern)))
            ?.body ?? [],
          input,
        );
      }
      case 'while':
        return this.waiting(command, input);
      case 'for': {
        let output = '';
        for (const value of command.words?.flatMap((word) => this.values.fieldsOf(word)) ?? this.values.args) {
          this.values.set(command.name, value);
          const round = this.round(command.body, input);
          output += round.output;
          if (round.isLast) break;
        }
        return { status: 0, output };
      }
    }
  }

  /** The status of what decided about it does not count. */
  private fresh(script: Script, input: string): ToolResult {
    this.values.status = 0;
    return this.script(script, input);
  }

  private round(body: Script, input: string): { readonly output: string; readonly isLast: boolean } {
    try {
      return { output: this.fresh(body, input).output, isLast: false };
    } catch (error) {
      if (!(error instanceof Leaving) || (error.what !== 'break' && error.what !== 'continue')) throw error;
      return { output: '', isLast: error.what === 'break' };
    }
  }

  /** A loop that changes nothing waits for others, and its time comes. */
  private waiting({ condition, isUntil, body }: Extract<Command, { kind: 'while' }>, input: string): ToolResult {
    const changes = (): number => this.values.changes + this.files.changes;
    let output = '';
    for (
      let [rounds, before] = [0, -1];
      rounds < ROUNDS_MAX && changes() !== before && this.goesOn(condition, isUntil);
      rounds++
    ) {
      before = changes();
      const round = this.round(body, input);
      output += round.output;
      if (round.isLast) break;
    }
    return { status: 0, output };
  }

  private goesOn(condition: Script, isUntil: boolean): boolean {
    try {
      return (this.fresh(condition, '').status === 0) !== isUntil;
    } catch (error) {
      if (error instanceof UnknownStatus) return false;
      throw error;
    }
  }

  private simple(
    { assignments, words }: Extract<Command, { kind: 'simple' }>,
    input: string,
    isBackground: boolean,
  ): ToolResult {
    const fields = words.flatMap((word) => this.values.fieldsOf(word));
    const before = assignments.map(([name]) => [name, this.values.get(name)] as const);
    this.values.status = 0;
    for (const [name, word] of assignments) this.values.set(name, this.values.textOf(word));
    if (fields.length === 0) return nothing(this.values.status);
    const result = this.call(fields, input, isBackground);
    // Variables before a command are that command's alone.
    for (const [name, value] of before) this.values.set(name, value);
    return result;
  }

  private call(words: readonly string[], input: string, isBackground: boolean): ToolResult {
    if (++this.calls > CALLS_MAX) throw this.endless();
    try {
      return this.called(words, input, isBackground);
    } finally {
      this.calls--;
    }
  }

  private called(words: readonly string[], input: string, isBackground: boolean): ToolResult {
    const [name = '', ...args] = words;
    const defined = this.functions.get(name);
    if (defined !== undefined) return this.nested(args, () => this.fresh(defined, input), 'return');
    if (SERVER_PROGRAM.test(name)) return this.start(words, isBackground);
    if (TOOL_PROGRAM.test(name)) return this.ask(args);
    if (SHELL.test(name) || name === '.' || name === 'source') return this.shell(name, args, input);
    const wrapped = this.wrapped(name, args);
    if (wrapped !== null) {
      const result = wrapped.length === 0 ? nothing() : this.call(wrapped, input, isBackground);
      if (name === 'exec' && wrapped.length > 0) throw new Leaving('exit', result.status);
      return result;
    }
    return this.builtin(name, args, input) ?? this.program(words, input);
  }

  /** The command behind `exec` and its likes; null: it is none of them. */
  private wrapped(name: string, args: readonly string[]): readonly string[] | null {
    const short = name.replace(/^.*\//, '');
    if (OWN_ENTRYPOINT.test(name) && this.scriptAt(name) === null) return prefixed(args, this.container.program);
    if (WAIT_FOR.test(name)) return args.includes('--') ? args.slice(args.indexOf('--') + 1) : [];
    if (short === 'env') {
      const first = args.findIndex((word) => !word.includes('=') && !word.startsWith('-'));
      this.values.setAll(first < 0 ? args : args.slice(0, first));
      return first < 0 ? [] : args.slice(first);
    }
    const before = WRAPPERS.get(short);
    if (before === undefined) return null;
    const first = args.findIndex((word) => !word.startsWith('-') || word === '--');
    return first < 0 ? [] : args.slice(first + before + (args[first] === '--' ? 1 : 0));
  }

  private nested(args: readonly string[], run: () => ToolResult, end: 'return' | 'exit'): ToolResult {
    if (++this.depth > DEPTH_MAX) throw this.endless();
    const before = this.values.args;
    this.values.args = args;
    try {
      return run();
    } catch (error) {
      // A server in the foreground ends every script that led to it.
      if (!(error instanceof Leaving) || error.what !== end || this.server !== null) throw error;
      return nothing(error.status);
    } finally {
      this.values.args = before;
      this.depth--;
    }
  }

  /** `sh -c TEXT`, `sh FILE`, `. FILE`, and a script that is piped into a shell. */
  private shell(name: string, args: readonly string[], input: string): ToolResult {
    const isShell = SHELL.test(name);
    const option = isShell ? args.findIndex((word) => /^-[a-z]*c$/.test(word)) : -1;
    const text = option < 0 ? undefined : args[option + 1];
    if (text !== undefined)
      return this.nested(args.slice(option + 3), () => this.fresh(readScript(text), input), 'exit');
    const first = args.findIndex((word) => !word.startsWith('-'));
    if (first < 0 && input !== '') return this.nested([], () => this.fresh(readScript(input), ''), 'exit');
    const script = first < 0 ? null : this.files.at(args[first] ?? '');
    if (script === null)
      throw this.problem(said`'${[name, ...args].join(' ')}' runs a script that is not in this file`);
    return this.nested(
      args.slice(first + 1),
      () => this.fresh(readScript(script.text), input),
      isShell ? 'exit' : 'return',
    );
  }

  private builtin(name: string, args: readonly string[], input: string): ToolResult | null {
    switch (name) {
      case 'exit':
      case 'return':
      case 'break':
      case 'continue':
        throw new Leaving(name, Number(args[0] ?? this.values.status));
      case 'export':
      case 'local':
      case 'readonly':
      case 'declare':
      case 'typeset':
        this.values.setAll(args);
        return nothing();
      case 'unset':
        for (const word of args) this.values.set(word, undefined);
        return nothing();
      case 'set': {
        // Options change nothing here; words are new arguments.
        const first = args.findIndex((word) => word === '--' || !/^[-+]/.test(word));
        if (first >= 0 && !/^[-+]o$/.test(args[first - 1] ?? ''))
          this.values.args = args.slice(first + (args[first] === '--' ? 1 : 0));
        return nothing();
      }
      case 'shift':
        this.work.looked(this.values.args.length);
        this.values.args = this.values.args.slice(Number(args[0] ?? 1));
        this.values.changes++;
        return nothing();
      case 'cd':
        this.files.directory = this.files.absolute(args[0] ?? '/');
        return nothing();
      case 'eval':
        return this.fresh(readScript(args.join(' ')), input);
      case '[':
      case 'test':
      case '[[': {
        const found = isTrue(name === 'test' ? args : args.slice(0, -1), name === '[[', this.place);
        if (found === null)
          throw this.problem(
            said`the importer cannot interpret '${[name, ...args].join(' ')}'; specify the server command directly`,
          );
        return nothing(found ? 0 : 1);
      }
      default:
        return null;
    }
  }

  /** A script of the container, or a program that makes texts or files. */
  private program(words: readonly string[], input: string): ToolResult {
    const [name = '', ...args] = words;
    const script = this.scriptAt(name);
    if (script !== null) return this.nested(args, () => this.fresh(readScript(script), input), 'exit');
    const short = name.replace(/^\/(?:usr\/)?(?:local\/)?s?bin\//, '');
    this.work.looked(input.length);
    // Behind a server in the background only waiting is left.
    if (this.server !== null && (short === 'wait' || /^(?:tail .*-[fF]|sleep inf)/.test([short, ...args].join(' '))))
      throw new Leaving('exit', 0);
    const result = TOOLS.get(short)?.(args, input, this.place) ?? null;
    if (result === null)
      throw this.problem(said`the importer cannot interpret '${words.join(' ')}'; specify the server command directly`);
    if (short === 'getent' || short === 'dig') this.looksUp = true;
    return result;
  }

  private scriptAt(name: string): string | null {
    const paths = name.includes('/') ? [name] : PROGRAMS.map((directory) => `${directory}/${name}`);
    return paths.map((path) => this.files.at(path)).find((file) => file !== null)?.text ?? null;
  }

  /** A server in the foreground is the container's own process from then on. */
  private start(words: readonly string[], isBackground: boolean): ToolResult {
    if (this.server !== null)
      throw this.problem(said`'${words.join(' ')}' starts a second server in this container, which is not modelled`);
    const daemon = words.findIndex((word, index) => word === 'yes' && words[index - 1] === '--daemonize');
    const isLeft = isBackground || (daemon >= 0 && this.depth > 0);
    this.server =
      isLeft && daemon >= 0 ? words.filter((_word, index) => index !== daemon && index !== daemon - 1) : words;
    if (!isLeft) throw new Leaving('exit', 0);
    return nothing();
  }

  /** Other servers are there and answer, but nobody knows what. */
  private ask(args: readonly string[]): ToolResult {
    if (args.some((word, index) => word === 'create' && args[index - 1] === '--cluster')) {
      this.order = args;
      return nothing();
    }
    const known = this.container.answer?.(args) ?? null;
    if (known !== null) return known;
    const text = args.join(' ');
    if (/(?:^| )ping$/i.test(text)) return { status: 0, output: 'PONG\n' };
    const [, setting, value] = /(?:^| )config set (\S+) (\S+)$/i.exec(text) ?? [];
    if (this.server !== null && setting !== undefined && value !== undefined && !args.includes('-h'))
      this.server = [...this.server, `--${setting}`, value];
    return { status: 0, output: this.unknown.mark(`redis-cli ${text}`) };
  }
}

const ANNOUNCES = /^(?:--)?(?:\w+-)?announce-ip$/;
