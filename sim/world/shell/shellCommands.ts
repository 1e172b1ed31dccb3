/**
 * Runs the simple commands of a script: functions, other scripts, builtins, programs, and the server.
 *
 * Invariant: a command that is not understood is reported, and its output is unknown.
 */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { type Dialect, dialectOf, dialectOfSh } from './dialects.ts';
import { NETWORK_PROGRAMS, NetworkTools, durationMsOf } from './networkTools.ts';
import { type ScriptFailure, failureOf, isFragment } from './processes/failures.ts';
import { lastCommands } from './processes/lastCommands.ts';
import { ProcessTree, isInit, lineageOf } from './processes/processTree.ts';
import { inForeground, isDaemon } from './processes/serverSettings.ts';
import { isEndless } from './processes/signalTrial.ts';
import { SERVER_PROGRAM, TOOL_PROGRAM, withServerProgram } from './programs.ts';
import { BUILTINS, ControlTransfer, setOptions } from './shellBuiltins.ts';
import type { ShellExpansion } from './shellExpansion.ts';
import { ShellFiles, type StartFile } from './shellFiles.ts';
import { ShellStreams } from './shellStreams.ts';
import { ShellProblem, readScript } from './shellSyntax.ts';
import { evaluateTest } from './shellTest.ts';
import { type Status, UnknownStatus, UnknownTexts } from './shellText.ts';
import { QUERIES, TOOLS, WITHOUT_EFFECT } from './shellTools.ts';
import type { Pipeline, ShellScript } from './shellTree.ts';
import { BLANKS, ShellValues, exportedVariable } from './shellValues.ts';
import { ShellWork } from './shellWork.ts';
import type { Coroutine } from './scriptEnvironment.ts';
import { DONE, type ToolContext, type ToolResult, failure, printed } from './tool.ts';
import { ScriptWaits } from './waits.ts';
import { type ShellContainer, providedFiles } from './shellContainer.ts';

/** An unsupported construct that the interpreter skipped. */
export interface SkippedConstruct {
  readonly construct: string;
  readonly line: number;
}

/** Thrown to end the interpretation of all nested scripts, once only the server is left running. */
export class ScriptFinished extends Error {}

/** Thrown to stop interpreting a background job. */
class JobAbandoned extends Error {}

/**
 * The interpreter functions that commands call. `isTested` means that the exit status is used as a condition, as in
 * `if`, so `set -e` does not apply.
 */
interface Shell {
  script(script: ShellScript, isTested: boolean): Coroutine<Status>;
  subshell(coroutine: Coroutine<Status>): Coroutine<Status>;
  words(): ShellExpansion;
}

/** The maximum nesting depth of commands that run other commands, such as `exec`, `env` and `eval`. */
const CALLS_MAX = 150;
const CONSTRUCT_LENGTH_MAX = 80;
const SKIPPED_MAX = 100;
const TIMED_OUT = 124;
const NOT_FOUND = 127;

/** The image's own entrypoint. */
const OWN_ENTRYPOINT = /(?:^|\/)docker-entrypoint\.sh$/;
const WAIT_FOR = /(?:^|\/)wait[-_]?for(?:[-_]?it)?(?:\.sh)?$/;
/** The programs that run another command, each with its number of operands before that command. */
const WRAPPERS: ReadonlyMap<string, number> = new Map([
  ...'exec builtin command nohup time sudo setpriv tini dumb-init setsid nice busybox'
    .split(' ')
    .map((name) => [name, 0] as const),
  ['gosu', 1],
  ['su-exec', 1],
]);
/** Matches the wrapper options that do not affect the wrapped command. `WITH_VALUE` matches those that take a value. */
const WRAPPER_OPTION =
  /^(?:command -p|time -p|nice -\d+|sudo -E|setsid -w|tini -[gsvw]+|dumb-init (?:-c|--single-child)|setpriv --.*)$/;
const WITH_VALUE = /^(?:exec -a|nice -n|sudo -[ug]|setpriv --re[ug]id)$/;
/** The directories of `PATH`. */
const PATH_DIRECTORIES: readonly string[] = [
  '/usr/local/sbin',
  '/usr/local/bin',
  '/usr/sbin',
  '/usr/bin',
  '/sbin',
  '/bin',
];
/** Unmodelled programs that are assumed to succeed, even in a condition, since a script may wait for them. */
const ASSUMED: readonly string[] = ['curl', 'kill'];
/** The programs that accept any arguments, including arguments with unknown values. */
const ACCEPTS_UNKNOWN_ARGS: readonly string[] = [...WITHOUT_EFFECT, 'echo', 'printf', 'chown', 'chgrp', 'chmod'];
const SETTINGS_FILE = /^[\w./-]+\.(?:conf|acl)$/;
/** Variables of the shell and of the image whose values are not modelled. */
const UNKNOWN_VARIABLE = /^(?:[$!-]|HOME|PPID|LINENO|(?:REDIS|VALKEY)_VERSION)$/;
const UNKNOWN_IN_BASH = /^(?:BASH_VERSION|BASHPID|FUNCNAME|PIPESTATUS|OSTYPE|EPOCHSECONDS|SECONDS)$/;

export class ShellCommands {
  readonly place: ToolContext;
  readonly streams: ShellStreams;
  readonly processes: ProcessTree;
  /** The texts of all scripts that were run, including scripts that could not be parsed. */
  readonly scripts: Set<string> = new Set();
  readonly skipped: SkippedConstruct[] = [];
  readonly failures: ScriptFailure[] = [];
  server: readonly string[] | null = null;
  /** The variables of the shell that started the server. */
  variables: ReadonlyMap<string, string> = new Map();
  order: readonly string[] | null = null;
  looksUp = false;
  isWrapped = false;
  private readonly container: ShellContainer;
  private readonly shell: Shell;
  private readonly network: NetworkTools | null;
  /** A cache of parsed scripts, keyed by dialect and text. */
  private readonly trees: Map<string, ShellScript> = new Map();
  private readonly sinceMs: number;
  private calls = 0;
  private jobs = 0;
  private isInBackground = false;

  constructor(container: ShellContainer, files: ReadonlyMap<string, StartFile>, shell: Shell) {
    const { ownName, fullName = ownName, environment: around, sh } = container;
    const work = new ShellWork();
    const skip = (construct: string): string => this.skip(construct);
    const environment = new Map([['HOSTNAME', ownName], ...container.variables]);
    this.sinceMs = around?.nowMs() ?? 0;
    this.container = container;
    this.shell = shell;
    this.place = {
      ownName,
      fullName,
      work,
      skip,
      address: around?.address ?? null,
      isLive: around !== undefined,
      isBusyBox: sh === 'ash' || sh === 'alpine',
      hasMusl: sh === 'alpine',
      unknown: new UnknownTexts(),
      files: new ShellFiles(container, files, providedFiles(container), work, skip),
      values: new ShellValues(environment, dialectOfSh(sh), { skip, computed: (name) => this.computed(name) }),
    };
    this.processes = new ProcessTree(this.place.values);
    this.streams = new ShellStreams(this.place);
    this.network = around === undefined ? null : new NetworkTools(new ScriptWaits(around, work), this.place);
  }

  problem(message: Sentence): ShellProblem {
    return new ShellProblem(message, this.place.work.line);
  }

  endless(): ShellProblem {
    return this.problem(
      said`runs scripts that call each other, which the importer cannot interpret; specify the server command directly`,
    );
  }

  leaveJob(): void {
    if (this.jobs > 0) throw new JobAbandoned();
  }

  /**
   * Stops interpretation at a command that never returns. Throws `ShellProblem` if the script has neither started a
   * server nor created a cluster.
   */
  waitForever(): never {
    this.leaveJob();
    if (this.server !== null || this.order !== null) throw new ScriptFinished();
    throw this.problem(said`waits forever, and starts no server`);
  }

  *isOpen(host: string, port: number): Coroutine<boolean> {
    this.place.unknown.assumptions++;
    return this.network === null || (yield* this.network.isOpen(host, port));
  }

  /**
   * Runs a background job (`&`). If the script has a clock and a network, the job is interpreted only up to its first
   * wait.
   */
  *inBackground({ commands: [first], operator }: Pipeline, job: Coroutine<Status>): Coroutine<Status> {
    const was = this.isInBackground;
    this.isInBackground = this.place.isLive || first?.kind === 'simple';
    this.jobs++;
    try {
      const last = operator === ';' && first?.kind === 'simple' ? [first] : [];
      const coroutine = this.shell.subshell(this.processes.fork(job, last));
      yield* this.container.trial?.job(this.processes, coroutine) ?? coroutine;
    } catch (error) {
      if (!(error instanceof JobAbandoned)) throw error;
    } finally {
      this.jobs--;
      this.isInBackground = was;
    }
    return 0;
  }

  /** Runs a simple command. `mayBeFunction` is false after prefixes such as `command` and `exec`. */
  *call(words: readonly string[], isTested: boolean, mayBeFunction: boolean = true): Coroutine<Status> {
    if (++this.calls > CALLS_MAX) throw this.endless();
    try {
      const { values } = this.place;
      const [name = '', ...args] = words;
      const defined = mayBeFunction ? values.functions.get(name) : undefined;
      if (defined !== undefined) return yield* this.invoke(defined, args, isTested);
      const failed = this.failures.length < SKIPPED_MAX ? failureOf(words, this.place) : null;
      if (failed !== null) this.failures.push(failed);
      if (values.dialect.missing.includes(name) || isFragment(name)) return this.emit(words, failure(NOT_FOUND));
      if (SERVER_PROGRAM.test(name) && !/^(?:-v|--version)$/.test(args[0] ?? '')) return yield* this.start(words);
      const dialect = dialectOf(name, this.container.sh);
      if (dialect !== null) return yield* this.shell.subshell(this.interpreter(dialect, words));
      if (name === '.' || name === 'source') return yield* this.source(words, isTested);
      if (name === 'eval') return yield* this.evaluate(args.join(' '), isTested);
      if (WAIT_FOR.test(name)) return yield* this.waitFor(name, args);
      if (/(?:^|\/)timeout$/.test(name)) return yield* this.processes.runWithPrefix([name], this.timeout(args));
      if (/(?:^|\/)env$/.test(name)) return yield* this.shell.subshell(this.withVariables(args));
      const wrapped = this.wrapped(name, args);
      if (wrapped === null) return yield* this.runAndEmit(words, this.resultOf(words));
      if (wrapped.length === 0) return 0;
      const status = yield* this.processes.runWithPrefix(
        words.slice(0, -wrapped.length),
        this.call(wrapped, isTested, false),
      );
      if (name === 'exec') throw new ControlTransfer('exec', status);
      return status;
    } finally {
      this.calls--;
    }
  }

  *evaluate(text: string, isTested: boolean): Coroutine<Status> {
    // Text that is known only at run time could contain any command, so do not evaluate it. Unknown values that are
    // single words, such as an address, are safe.
    if (this.place.unknown.unboundedSourceIn(text) !== null) return this.emit(['eval', text], null);
    return yield* this.shell.script(this.read(text), isTested);
  }

  /**
   * Runs a command and writes its output. If it depends on a value known only at run time, its output and status are
   * marked unknown.
   */
  *runAndEmit(words: readonly string[], coroutine: Coroutine<ToolResult | null>): Coroutine<Status> {
    try {
      return this.emit(words, yield* coroutine);
    } catch (error) {
      if (!(error instanceof UnknownStatus)) throw error;
      const isSilent = /^(?:\[\[?|\(\(|test|let)$/.test(words[0] ?? '') || words.some((word) => /^-\w*q/.test(word));
      return this.emit(words, { status: error, output: isSilent ? '' : `${this.place.unknown.mark(error.message)}\n` });
    }
  }

  /** Writes a command's output, and returns its status. `result` is null if the command is not supported. */
  emit(words: readonly string[], result: ToolResult | null): Status {
    const { status, output, errors = '' } = result ?? this.unsupported(words);
    this.streams.write(2, errors ?? `${this.place.unknown.mark(`${words[0]} 2>&1`)}\n`);
    this.streams.write(1, output);
    return status;
  }

  private skip(given: string): string {
    const { unknown, work } = this.place;
    const { line } = work;
    this.container.trial?.skipped();
    const [text = ''] = unknown.forDisplay(given).split('\n', 1);
    const construct = text.length > CONSTRUCT_LENGTH_MAX ? `${text.slice(0, CONSTRUCT_LENGTH_MAX)}…` : text;
    const isNew = !this.skipped.some((candidate) => candidate.construct === construct && candidate.line === line);
    if (isNew && this.skipped.length < SKIPPED_MAX) {
      this.skipped.push({ construct, line });
      this.container.environment?.skipped(construct, line);
    }
    unknown.assumptions++;
    return unknown.mark(construct);
  }

  /**
   * Reports an unsupported command. Its operands are omitted, since they may be passwords. The command may have changed
   * any configuration file that it names, so such a file is marked as partly unknown.
   */
  private unsupported([name = '', ...args]: readonly string[]): ToolResult {
    const { files, isLive } = this.place;
    const isOwn = BUILTINS.has(name) || TOOLS.has(name) || /^(?:declare|local|export)$/.test(name);
    const shown = name === 'shopt' ? args : isOwn ? args.filter((word) => /^-[A-Za-z]{1,3}$/.test(word)) : [];
    const construct = [name, ...shown].join(' ');
    const output = `${this.skip(construct)}\n`;
    const mayWrite = !isOwn || /^(?:cp|mv|ln|tee|install|dos2unix|sed .*-\w*i\w*)\b/.test(construct);
    for (const path of mayWrite ? args.filter((word) => SETTINGS_FILE.test(word)) : [])
      if (!files.isDirectory(path)) files.write(path, `${files.at(path)?.text ?? ''}${output}`);
    // Never assume that `getopts` or `read` succeeds, or a loop over options or lines would not end.
    const isAssumed = ASSUMED.includes(name) || (isLive && name !== 'getopts' && name !== 'read');
    return { output, status: isAssumed ? 0 : new UnknownStatus(construct) };
  }

  private computed(name: string): string | undefined {
    const { values, files, unknown } = this.place;
    const { environment: around, trial } = this.container;
    const { isBash, isExtended } = values.dialect;
    if (name === '?')
      return typeof values.status === 'number' ? String(values.status) : unknown.mark(values.status.message);
    if (name === '!' && trial !== undefined) return trial.lastJob;
    if (name === 'PWD') return files.directory;
    if (name === 'PATH') return PATH_DIRECTORIES.join(':');
    if (name === 'RANDOM' && isExtended) return String(around?.random() ?? unknown.markWord('$RANDOM'));
    if (name === 'SECONDS' && isBash && around !== undefined)
      return String(Math.floor((around.nowMs() - this.sinceMs) / 1000));
    if (isBash && /^E?UID$/.test(name)) return '0';
    if (isBash && name === 'BASH_SOURCE') return values.name;
    const isUnknown = UNKNOWN_VARIABLE.test(name) || (isBash && UNKNOWN_IN_BASH.test(name));
    return isUnknown || this.container.hasVariableLater?.(name) === true ? unknown.markWord(`$${name}`) : undefined;
  }

  /**
   * Normalises a script's line endings. Leading empty lines are only padding that aligns line numbers with the source
   * file, so they are dropped if the script runs with a clock and a network.
   */
  private asRead(given: string): string {
    return (this.place.isLive ? given.replace(/^\n+/, '') : given).replaceAll('\r\n', '\n');
  }

  private read(given: string): ShellScript {
    const { values } = this.place;
    this.scripts.add(given);
    // A real shell treats the CR as part of the last word, but the deployed copy of the script may not have it.
    if (/^.*\r\n/.test(given.replace(/^\n+/, ''))) this.skip('CR LF');
    const text = this.asRead(given);
    const key = `${values.dialect.name} ${text}`;
    const script = this.trees.get(key) ?? readScript(text, values.dialect);
    this.trees.set(key, script);
    return script;
  }

  /** Returns the command that a wrapper such as `exec` runs, or null if this is not a supported wrapper call. */
  private wrapped(name: string, args: readonly string[]): readonly string[] | null {
    const short = name.replace(/^.*\//, '');
    if (OWN_ENTRYPOINT.test(name) && this.scriptAt(name) === null)
      return withServerProgram(args, this.container.program);
    const before = WRAPPERS.get(short);
    if (before === undefined) return null;
    const first = args.findIndex(
      (word, index) => word === '--' || !(word.startsWith('-') || WITH_VALUE.test(`${short} ${args[index - 1]}`)),
    );
    const flags = (first < 0 ? args : args.slice(0, first)).filter((word) => word.startsWith('-'));
    if (!flags.every((word) => [WRAPPER_OPTION, WITH_VALUE].some((known) => known.test(`${short} ${word}`))))
      return null;
    return first < 0 ? [] : args.slice(first + before + (args[first] === '--' ? 1 : 0));
  }

  /** Runs `env`. The caller provides the subshell. */
  private *withVariables(args: readonly string[]): Coroutine<Status> {
    const { values } = this.place;
    values.execute();
    let at = 0;
    for (let word = args[at]; word !== undefined && /^-|=/.test(word); word = args[++at]) {
      const [, name, value = ''] = /^(\w+)=(.*)$/s.exec(word) ?? [];
      if (name !== undefined) values.restore(name, exportedVariable(value));
      else if (word === '-u') values.unset(args[++at] ?? '');
      else if (word === '-i') for (const one of values.all.keys()) values.unset(one);
      else if (word !== '--') this.skip(`env ${word.replace(/=.*/s, '')}`);
    }
    return at < args.length
      ? yield* this.call(args.slice(at), false)
      : this.emit(['env'], this.runLocalTool('env', []));
  }

  private *timeout(args: readonly string[]): Coroutine<Status> {
    const at = args.findIndex((word, index) => !word.startsWith('-') && !/^-[sk]$/.test(args[index - 1] ?? ''));
    const [limit = '', ...words] = at < 0 ? [] : args.slice(at);
    const limitMs = durationMsOf(limit);
    if (limitMs === null || words.length === 0) return this.emit(['timeout'], null);
    const coroutine = this.call(words, false, false);
    if (this.network !== null) return (yield* this.network.waits.within(limitMs, coroutine)) ?? TIMED_OUT;
    this.jobs++;
    try {
      return yield* coroutine;
    } catch (error) {
      if (!(error instanceof JobAbandoned)) throw error;
      return TIMED_OUT;
    } finally {
      this.jobs--;
    }
  }

  /** Runs wait-for-it. Without `--strict`, that script runs the command after `--` even if the port stays closed. */
  private *waitFor(name: string, args: readonly string[]): Coroutine<Status> {
    const end = args.includes('--') ? args.indexOf('--') : args.length;
    const [own, words] = [args.slice(0, end), args.slice(end + 1)];
    const isOpen = this.network === null || (yield* this.network.waitFor(own));
    if (isOpen === null) this.skip(name);
    const isStrict = !/it(?:\.sh)?$/.test(name) || own.includes('-s') || own.includes('--strict');
    if (isOpen === false && (isStrict || words.length === 0)) return TIMED_OUT;
    return words.length === 0 ? 0 : yield* this.call(words, false, false);
  }

  private *invoke(body: ShellScript, args: readonly string[], isTested: boolean): Coroutine<Status> {
    const { values } = this.place;
    const { scopes, loops } = values;
    scopes.push(new Map());
    values.loops = 0;
    try {
      return yield* this.nested(body, args, isTested);
    } finally {
      for (const [name, variable] of scopes.pop() ?? []) values.restore(name, variable);
      values.loops = loops;
    }
  }

  private *source([name, path = '', ...args]: readonly string[], isTested: boolean): Coroutine<Status> {
    const text = this.place.files.at(path)?.text;
    if (text === undefined)
      throw this.problem(said`'${[name, path, ...args].join(' ')}' runs a script that is not in this file`);
    if (this.place.unknown.unboundedSourceIn(text) !== null) return this.emit([`${name} ${path}`], null);
    const hasArguments = args.length > 0 && this.place.values.dialect.isExtended;
    return yield* this.nested(this.read(text), hasArguments ? args : null, isTested);
  }

  /**
   * Runs a function body or sourced script, which `return` can end. If `args` is null, it keeps the caller's arguments.
   */
  private *nested(script: ShellScript, args: readonly string[] | null, isTested: boolean): Coroutine<Status> {
    const { values } = this.place;
    const { args: before, mayReturn } = values;
    Object.assign(values, { args: args ?? before, mayReturn: true });
    try {
      return yield* this.runScript(script, isTested);
    } catch (error) {
      if (!(error instanceof ControlTransfer) || error.what !== 'return') throw error;
      return error.status;
    } finally {
      Object.assign(values, { args: args === null ? values.args : before, mayReturn });
    }
  }

  /**
   * Runs a nested script. Without a clock and a network, a background script is treated as a foreground one, and
   * interpreted until it starts its server.
   */
  private *runScript(script: ShellScript, isTested: boolean): Coroutine<Status> {
    const was = this.isInBackground;
    this.isInBackground &&= this.place.isLive;
    try {
      return yield* this.shell.script(script, isTested);
    } finally {
      this.isInBackground = was;
    }
  }

  /** Runs `sh -c TEXT`, `sh FILE`, or a script that is piped into a shell. The caller provides the subshell. */
  private *interpreter(dialect: Dialect, words: readonly string[]): Coroutine<Status> {
    const { values, files, unknown } = this.place;
    const [name = '', ...given] = words;
    const args = given.filter((word, index) => index > 1 || !/^--(?:login|norc|noprofile)$/.test(word));
    values.execute();
    values.dialect = dialect;
    values.restore('IFS', { members: new Map([['0', BLANKS]]) });
    const operands = setOptions(args, this.place, 'cl') ?? [];
    const isInline = args.slice(0, args.length - operands.length).some((word) => /^-\w*c/.test(word));
    const [operand, ...rest] = operands;
    const text = isInline
      ? operand
      : operand === undefined
        ? this.streams.takeInput() || undefined
        : files.at(operand)?.text;
    if (text === undefined) throw this.problem(said`'${words.join(' ')}' runs a script that is not in this file`);
    values.name = (isInline ? rest.shift() : operand) ?? name;
    values.args = rest;
    if (unknown.unboundedSourceIn(text) !== null) return this.emit([name], null);
    const script = this.read(text);
    const last = isInline ? lastCommands(script, this.asRead(text), dialect) : [];
    return yield* this.processes.run('shell', this.runScript(script, false), last);
  }

  /** Runs a builtin, a script in the container, or a program. Returns null if the command is not supported. */
  private *resultOf(words: readonly string[]): Coroutine<ToolResult | null> {
    const { place, streams } = this;
    const [name = '', ...args] = words;
    const builtin = BUILTINS.get(name);
    if (builtin !== undefined) return builtin(args, { place, streams, words: this.shell.words() });
    if (name === '[' || name === '[[' || name === 'test') return yield* evaluateTest(words, place);
    const script = TOOL_PROGRAM.test(name) ? null : this.scriptAt(name);
    if (script !== null) return yield* this.runFile(script, args);
    const short = name.replace(/^\/(?:usr\/)?(?:local\/)?s?bin\//, '');
    place.work.chargeScan(streams.input.text.length);
    const { trial } = this.container;
    const status = trial === undefined ? null : yield* trial.command(this, short, args);
    if (status !== null) return { status, output: '' };
    // The server runs in the background and the script only waits from here on, so interpretation ends.
    const isIdle = isEndless([short, ...args]);
    if (this.server !== null && (short === 'wait' || isIdle) && this.jobs === 0) throw new ScriptFinished();
    if (isIdle && !place.isLive) this.waitForever();
    if (TOOL_PROGRAM.test(name) && args.some((word, index) => word === 'create' && args[index - 1] === '--cluster')) {
      this.order = args;
      if (!place.isLive) return DONE;
    }
    if (!NetworkTools.has(short)) return this.runLocalTool(short, args);
    if (this.network === null) return this.runWithoutNetwork(short, args);
    if (!this.isInBackground) return yield* this.network.run(short, args, () => streams.takeInput());
    this.skip(`${short} … &`);
    throw new JobAbandoned();
  }

  /** Runs a script file with the shell named in its shebang line, or else with the current shell. */
  private *runFile(path: string, args: readonly string[]): Coroutine<ToolResult | null> {
    const [, line] = /^\n*#! *(?:\S*\/env +(?:-S +)?)?(.*)/.exec(this.place.files.at(path)?.text ?? '') ?? [];
    const [program = '', ...flags] = line?.trim().split(/ +/) ?? [this.place.values.dialect.name];
    const dialect = dialectOf(program, this.container.sh);
    if (dialect === null) return null;
    return {
      output: '',
      status: yield* this.shell.subshell(this.interpreter(dialect, [program, ...flags, path, ...args])),
    };
  }

  private runLocalTool(name: string, args: readonly string[]): ToolResult | null {
    const { unknown, values } = this.place;
    const around = this.container.environment;
    if (around !== undefined && name === 'date' && args.join() === '+%s')
      return printed(`${Math.floor(around.nowMs() / 1000)}\n`);
    const asked = args.at(-1) ?? '';
    const isCertain = values.functions.has(asked) || SERVER_PROGRAM.test(asked) || TOOL_PROGRAM.test(asked);
    if (/^(?:command|which)$/.test(name) && isCertain)
      return printed(`${/^\w+-(?:server|sentinel|cli)$/.test(asked) ? '/usr/local/bin/' : ''}${asked}\n`);
    if (this.streams.isCircular(name, args)) return null;
    const isClear = ACCEPTS_UNKNOWN_ARGS.includes(name) || unknown.unboundedSourceIn(args.join('')) === null;
    const result = isClear ? (TOOLS.get(name)?.(args, () => this.streams.takeInput(), this.place) ?? null) : null;
    if (result !== null || !(QUERIES.includes(name) || SERVER_PROGRAM.test(name))) return result;
    // `find` may run only chown, chmod or chgrp, as in the official entrypoint's `-exec chown redis {} +`. Any other
    // `-exec`, or `-delete`, is unsupported.
    if (/(?:^| )-(?:delete|exec(?:dir)? (?!ch(?:own|mod|grp) ))/.test(args.join(' '))) return null;
    const source = /^(?:command|which|type|hash)$/.test(name) ? [name, ...args].join(' ') : name;
    return { status: new UnknownStatus(source, true), output: `${unknown.mark(source)}\n` };
  }

  /**
   * Models a network tool without a network: other servers are assumed to be up, with unknown replies. A DNS lookup
   * returns the name itself in place of its address.
   */
  private runWithoutNetwork(name: string, args: readonly string[]): ToolResult | null {
    const { unknown } = this.place;
    if (name === 'sleep') return DONE;
    unknown.assumptions++;
    if (name === 'getent' || name === 'dig') {
      const [first = '', second = ''] = args.filter((word) => !/^[-+@]/.test(word));
      this.looksUp = true;
      return name === 'dig'
        ? printed(`${first}\n`)
        : /^a?hosts(?:v4)?$/.test(first)
          ? printed(`${second} ${second}\n`)
          : null;
    }
    if (NETWORK_PROGRAMS.includes(name))
      return /^(?:nslookup|host)$/.test(name) ? printed(unknown.markWord(name)) : DONE;
    const text = args.join(' ');
    if (/(?:^| )ping$/i.test(text)) return printed('PONG\n');
    const [, setting, value] = /(?:^| )config set (\S+) (\S+)$/i.exec(text) ?? [];
    if (this.server !== null && setting !== undefined && value !== undefined && !args.includes('-h'))
      this.server = [...this.server, `--${setting}`, value];
    return printed(unknown.markWord(`redis-cli ${text}`));
  }

  /** Returns the path of the container's script with this name, or null if there is none. */
  private scriptAt(name: string): string | null {
    const paths = name.includes('/') ? [name] : PATH_DIRECTORIES.map((directory) => `${directory}/${name}`);
    return paths.find((path) => this.place.files.at(path) !== null) ?? null;
  }

  /**
   * Handles the command that starts the server. A foreground server ends the interpretation, unless the script's
   * reaction to signals or crashes is being tested.
   */
  private *start(given: readonly string[]): Coroutine<Status> {
    const { files, values } = this.place;
    if (this.server !== null)
      throw this.problem(said`'${given.join(' ')}' starts a second server in this container, which is not modelled`);
    const isMoved = files.directory !== '/data' && /^[^-/]/.test(given[1] ?? '');
    const words = isMoved ? given.with(1, files.absolute(given[1] ?? '')) : given;
    const { trial, environment } = this.container;
    const process = this.processes.next('program');
    this.isWrapped = !lineageOf(process.parent).every(isInit);
    const detaches = this.isWrapped && isDaemon(words, files);
    this.variables = values.all;
    this.server = detaches ? inForeground(words, files) : words;
    if (this.isInBackground || detaches) environment?.started(this.server);
    if (trial !== undefined) return yield* trial.started(this, process, detaches);
    if (detaches) return 0;
    throw this.isInBackground ? new JobAbandoned() : new ScriptFinished();
  }
}
