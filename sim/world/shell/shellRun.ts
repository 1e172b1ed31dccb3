/**
 * Interprets a container's command and its scripts up to the server that they start, without executing any real
 * program. This file handles lists, pipes, conditions, loops and redirections; `shellCommands.ts` handles simple
 * commands.
 *
 * If the caller provides a clock and a network (`isLive`), a script waits and queries servers like a real script.
 * Otherwise its waits are assumed to succeed, and run-time values such as its address or a server's reply are unknown.
 * The script may print an unknown value, but must not branch on it.
 *
 * Invariant: the number of steps and the size of texts are bounded. An unsupported construct is reported as skipped. If
 * the server's command or configuration depends on an unknown text or status, a `ShellProblem` is thrown.
 * Source: POSIX shell command language; `dialects.ts` has what differs between shells.
 */
import { said } from '../../../engine/core/said.ts';
import type { ScriptFailure } from './processes/failures.ts';
import { ControlTransfer, arithmeticStatus, declarationOf } from './shellBuiltins.ts';
import { ScriptFinished, ShellCommands, type SkippedConstruct } from './shellCommands.ts';
import type { ShellContainer } from './shellContainer.ts';
import { ShellExpansion } from './shellExpansion.ts';
import { expandBraces } from './shellFields.ts';
import type { StartFile } from './shellFiles.ts';
import { matchesGlob } from './shellPatterns.ts';
import { type ShellStreams, type Stream, inputStream } from './shellStreams.ts';
import { DECLARING, type ShellProblem, notInDialect } from './shellSyntax.ts';
import { isLiteralWord } from './shellWords.ts';
import { evaluateBashTest } from './shellTest.ts';
import { type Status, UnknownStatus } from './shellText.ts';
import type { Assignment, Pipeline, Redirection, ShellCommand, ShellScript, ShellWord } from './shellTree.ts';
import type { Coroutine } from './scriptEnvironment.ts';
import { type ToolContext, type ToolResult, failure } from './tool.ts';

/** The result of interpreting a container's command. */
export interface ShellRunResult {
  /** The server's command line, or null if no server is started. */
  readonly server: readonly string[] | null;
  /**
   * Whether the server runs under a wrapper process, such as a shell. False if the server is the container's main
   * process, or runs directly under an init such as tini.
   */
  readonly isWrapped: boolean;
  /** The script's exit status, if it exited. */
  readonly status: number;
  /** The line number of the last command that ran. */
  readonly line: number;
  readonly skipped: readonly SkippedConstruct[];
  readonly failures: readonly ScriptFailure[];
  /** The script line that wrote each line of text to a file, keyed by the trimmed text. */
  readonly writtenAt: ReadonlyMap<string, number>;
  /** The arguments of the script's `redis-cli --cluster create`, or null if it creates no cluster. */
  readonly order: readonly string[] | null;
  readonly files: ReadonlyMap<string, StartFile>;
  /** Whether the script looked up addresses. The result then has host names in place of those addresses. */
  readonly looksUp: boolean;
  /**
   * The variables that the script set. A value is null if it is known only at run time. Variables that hold the
   * container's own address are omitted.
   */
  readonly variables: ReadonlyMap<string, string | null>;
  /** The texts of all scripts that were run. */
  readonly scripts: readonly string[];
}

type CommandOfKind<Kind extends ShellCommand['kind']> = Extract<ShellCommand, { kind: Kind }>;

const ROUNDS_MAX = 1000;
/**
 * The number of iterations after which a loop that runs alongside the server counts as endless. It applies only while a
 * script with a clock and a network is tested for its reaction to SIGTERM or a server crash.
 */
const TRIAL_ROUNDS = 100;
/** The maximum nesting depth of commands, including function calls. A function may call itself to retry. */
const NESTING_MAX = 250;

const INCLUDED = /(?<=^(?:include|aclfile) "?)[^\s"]+/gm;
const ANNOUNCES = /^(?:--)?(?:\w+-)?announce-ip$/;

/** The special builtins. In dash and ash, variable assignments before them outlast the command. */
const SPECIAL: readonly string[] = [':', '.', 'eval', 'set', 'shift', 'unset', 'trap'];

/** Removes the `announce-ip` options whose value is the server's own address, which it would announce anyway. */
export const withoutAnnounced = (words: readonly string[], isOwn: (text: string) => boolean): readonly string[] => {
  const isAt = (index: number): boolean => ANNOUNCES.test(words[index - 1] ?? '') && isOwn(words[index] ?? '');
  return words.filter((_word, index) => !isAt(index) && !isAt(index + 1));
};

/** Removes the `announce-ip` lines of a configuration file whose value is the server's own address. */
export const withoutAnnouncedLines = (text: string, isOwn: (text: string) => boolean): string =>
  text
    .split('\n')
    .filter((line) => {
      const [option = '', value = ''] = line.trim().split(/\s+/).slice(-2);
      return !(ANNOUNCES.test(option) && isOwn(value));
    })
    .join('\n');

export class ShellRun {
  private readonly container: ShellContainer;
  private readonly commands: ShellCommands;
  private readonly context: ToolContext;
  private readonly words: ShellExpansion;
  private nesting = 0;
  private readonly streams: ShellStreams;
  /** The status of the last `$(…)` in the current command. */
  private substituted: Status = 0;

  /** `files` are the files left by an earlier start. */
  constructor(container: ShellContainer, files: ReadonlyMap<string, StartFile> = new Map()) {
    this.container = container;
    this.commands = new ShellCommands(container, files, {
      script: (script, isTested) => this.script(script, isTested),
      subshell: (coroutine) => this.subshell(coroutine),
      words: () => this.words,
    });
    this.context = this.commands.place;
    this.streams = this.commands.streams;
    this.words = new ShellExpansion(this.context, {
      outputOf: (script) => this.outputOf(script),
      missing: () => {
        throw new ControlTransfer('exit', this.context.values.dialect.errorStatus);
      },
    });
  }

  /** The texts of the scripts that have been read so far. */
  get scripts(): readonly string[] {
    return [...this.commands.scripts];
  }

  /** Interprets the container's command, up to the server that it starts. */
  *interpret(words: readonly string[]): Coroutine<ShellRunResult> {
    const { commands, context } = this;
    const { unknown } = context;
    let status: Status = 0;
    try {
      status = yield* commands.call(words, false);
    } catch (error) {
      if (error instanceof UnknownStatus) throw this.dependencyProblem(error.message);
      if (error instanceof ControlTransfer) status = error.status;
      else if (!(error instanceof ScriptFinished)) throw error;
    }
    const isOwn = (text: string): boolean => unknown.isOwnAddress(text);
    const server = commands.server === null ? null : withoutAnnounced(commands.server, isOwn);
    const files = new Map(
      [...context.files.all()].map(([path, file]): readonly [string, StartFile] => {
        const text = unknown.sourceIn(file.text) === null ? file.text : withoutAnnouncedLines(file.text, isOwn);
        const source = unknown.sourceIn(text);
        return [path, { ...file, text, ...(source === null ? {} : { unknown: source }) }];
      }),
    );
    // The server's configuration must be fully known. Search its arguments, the files that they name and their includes
    // for values known only at run time.
    const read = new Set(server);
    for (const text of read)
      for (const path of server?.includes(text) === true ? [text] : (text.match(INCLUDED) ?? []))
        read.add(files.get(context.files.absolute(path))?.text ?? '');
    const source = [...read].map((text) => unknown.sourceIn(text)).find((found) => found !== null);
    if (source !== undefined) throw this.dependencyProblem(source);
    const variables = new Map(
      [...commands.variables]
        .filter(([name, value]) => value !== this.container.variables.get(name) && !isOwn(value))
        .map(([name, value]) => [name, unknown.sourceIn(value) === null ? value : null]),
    );
    return {
      server,
      isWrapped: commands.isWrapped,
      status: typeof status === 'number' ? status : 0,
      line: context.work.line,
      skipped: commands.skipped,
      failures: commands.failures,
      writtenAt: context.files.writtenAt,
      order: commands.order,
      files,
      looksUp: commands.looksUp,
      variables,
      scripts: this.scripts,
    };
  }

  private dependencyProblem(source: string): ShellProblem {
    return this.commands.problem(
      said`what is started depends on the runtime output of '${this.context.unknown.forDisplay(source)}', which the importer cannot determine; specify the server command directly`,
    );
  }

  /**
   * Returns an exit status as a number, for choosing a branch. Throws `UnknownStatus` if it is unknown and success
   * cannot be assumed.
   */
  private resolveStatus(status: Status): number {
    if (typeof status === 'number') return status;
    if (!status.isAssumed) throw status;
    this.context.skip(status.message);
    return 0;
  }

  /** Runs a list of commands. `isTested` means that their status is used as a condition, so `set -e` does not apply. */
  private *script(script: ShellScript, isTested: boolean): Coroutine<Status> {
    const { values } = this.context;
    if (script.length === 0) values.status = 0;
    for (const [index, step] of script.entries()) {
      if (step.operator !== ';' && typeof values.status !== 'number' && this.isIdle(step)) {
        if (step.operator === '||') values.status = 0;
        continue;
      }
      if (step.operator !== ';') values.status = this.resolveStatus(values.status);
      if (step.operator !== ';' && (values.status === 0) !== (step.operator === '&&')) continue;
      const isOwnTested = isTested || step.isNegated || (script[index + 1]?.operator ?? ';') !== ';';
      const coroutine = this.pipe(step, isOwnTested);
      const status = yield* step.isBackground ? this.commands.inBackground(step, coroutine) : coroutine;
      const isOpen = typeof status !== 'number' && !status.isAssumed;
      values.status = step.isNegated && !isOpen ? Number(this.resolveStatus(status) === 0) : status;
      if (typeof status !== 'number' || status === 0 || isOwnTested || !endsShell(step)) continue;
      if (values.traps.get('ERR')) this.context.skip('trap ERR');
      if (values.options.has('errexit')) throw new ControlTransfer('exit', status);
    }
    return values.status;
  }

  /** Returns whether a step always succeeds and at most writes to the log, like the `true` in `a || true`. */
  private isIdle({ commands: [command, other], isNegated }: Pipeline): boolean {
    if (command?.kind !== 'simple' || other !== undefined || isNegated) return false;
    const { words, redirections } = command;
    const names = this.streams.isOutputCaptured ? ['true', ':'] : ['true', ':', 'echo'];
    return (
      names.some((name) => isLiteralWord(words[0], name)) &&
      redirections.every(({ operator }) => operator === '>&') &&
      words.flat().every((part) => part.kind === 'text' || (part.kind === 'variable' && part.operator === ''))
    );
  }

  /** Runs a pipeline, one command at a time. Each command reads the previous command's output. */
  private *pipe({ commands }: Pipeline, isTested: boolean): Coroutine<Status> {
    const { files, values } = this.context;
    const [only] = commands;
    if (only !== undefined && commands.length === 1) return yield* this.command(only, isTested);
    const { reads, contested } = files;
    const before = values.status;
    let { input } = this.streams;
    let status: Status = 0;
    files.reads = new Set();
    try {
      for (const [index, command] of commands.entries()) {
        const output = index === commands.length - 1 ? undefined : this.streams.pipe();
        files.contested = new Set([...contested, ...files.reads]);
        values.status = before;
        const own = yield* this.subshell(this.commands.processes.fork(this.command(command, isTested)), input, output);
        if (own !== 0 || !values.options.has('pipefail')) status = own;
        input = inputStream(output?.text ?? '');
      }
    } finally {
      for (const path of files.reads) reads?.add(path);
      Object.assign(files, { reads, contested });
    }
    return status;
  }

  private *subshell(coroutine: Coroutine<Status>, input?: Stream, output?: Stream): Coroutine<Status> {
    const { values, files } = this.context;
    const [{ directory }, { open }, join] = [files, this.streams, values.fork()];
    this.streams.open = new Map(open);
    if (input !== undefined) this.streams.open.set(0, input);
    if (output !== undefined) this.streams.open.set(1, output);
    try {
      const ended = yield* catchControlTransfer(coroutine);
      const status = ended instanceof ControlTransfer ? ended.status : ended;
      const trap = values.traps.get('EXIT');
      if (!trap || (ended instanceof ControlTransfer && ended.what === 'exec')) return status;
      values.status = status;
      const last = yield* catchControlTransfer(this.commands.evaluate(trap, false));
      return last instanceof ControlTransfer ? last.status : status;
    } finally {
      join();
      files.directory = directory;
      this.streams.open = open;
    }
  }

  private *outputOf(script: ShellScript): Coroutine<string> {
    const { values, work } = this.context;
    const [{ status }, { line }, output] = [values, work, this.streams.pipe()];
    this.substituted = yield* this.subshell(this.commands.processes.fork(this.substitution(script)), undefined, output);
    // In Bash, `$?` in the rest of the command is the status of the substitution.
    values.status = values.dialect.isBash ? this.substituted : status;
    work.line = line;
    return output.text;
  }

  private *substitution(script: ShellScript): Coroutine<Status> {
    const { options, dialect } = this.context.values;
    if (dialect.name !== 'dash' && !options.has('inherit_errexit')) options.delete('errexit');
    const [command] = script[0]?.commands ?? [];
    // Bash's `$(< file)` is equivalent to `$(cat < file)`.
    if (dialect.isBash && command?.kind === 'simple' && command.words.length + command.assignments.length === 0)
      return yield* this.command({ ...command, words: [[{ kind: 'text', text: 'cat', isQuoted: true }]] }, false);
    return yield* this.script(script, false);
  }

  private *command(command: ShellCommand, isTested: boolean): Coroutine<Status> {
    const { work, values } = this.context;
    work.step();
    work.line = command.line;
    if (++this.nesting > NESTING_MAX) throw this.commands.endless();
    const hidden: (readonly [descriptor: number, before: Stream | undefined, own: Stream | null])[] = [];
    try {
      this.substituted = 0;
      // The words of a simple command are expanded before its redirections apply.
      const isPlain = command.kind === 'simple' && !this.isCondition(command.words);
      const fields = isPlain ? yield* this.words.fieldsOf(command.words) : [];
      for (const redirection of command.redirections) {
        const stream = yield* this.openRedirection(redirection);
        if (stream === null && !values.dialect.isBash && [...SPECIAL, 'exec'].includes(fields[0] ?? ''))
          throw new ControlTransfer('exit', values.dialect.errorStatus);
        if (stream === null)
          return this.commands.emit([redirection.operator], failure(values.dialect.isExtended ? 1 : 2));
        for (const descriptor of redirection.descriptor === 'both' ? [1, 2] : [redirection.descriptor]) {
          hidden.unshift([
            descriptor,
            this.streams.open.get(descriptor),
            redirection.operator.endsWith('&') ? null : stream,
          ]);
          this.streams.open.set(descriptor, stream);
        }
      }
      // `exec` without a command keeps its redirections.
      if (fields.join() === 'exec') for (const [, , own] of hidden.splice(0)) own?.close?.();
      this.commands.processes.begin(command);
      return yield* isPlain ? this.simple(command.assignments, fields, isTested) : this.compound(command, isTested);
    } finally {
      this.nesting--;
      for (const [descriptor, before, own] of hidden) {
        own?.close?.();
        if (before === undefined) this.streams.open.delete(descriptor);
        else this.streams.open.set(descriptor, before);
      }
    }
  }

  private isCondition(words: readonly ShellWord[]): boolean {
    return this.context.values.dialect.isBash && isLiteralWord(words[0], '[[');
  }

  /** Opens the stream of a redirection. Returns null if that fails. */
  private *openRedirection({ operator, target }: Redirection): Coroutine<Stream | null> {
    const [first] = target;
    if (operator === '<(' && first?.kind === 'command') return inputStream(yield* this.outputOf(first.script));
    if (operator === '<<') return inputStream(yield* this.words.textOf(target));
    const { values, work } = this.context;
    // Bash expands a redirection's target like an argument, and requires exactly one result.
    const [text = '', other] = values.dialect.isBash
      ? yield* this.words.fieldsOf([target])
      : [yield* this.words.textOf(target)];
    if (other !== undefined) return null;
    const [, host, port] = /^\/dev\/tcp\/(.+)\/(\d+)$/.exec(text) ?? [];
    if (host === undefined) return this.streams.opened(operator, text);
    if (!values.dialect.isBash) throw notInDialect('/dev/tcp', values.dialect, work.line);
    const isOpen = yield* this.commands.isOpen(host, Number(port));
    return isOpen ? inputStream(this.context.unknown.mark('/dev/tcp')) : null;
  }

  private *compound(command: ShellCommand, isTested: boolean): Coroutine<Status> {
    switch (command.kind) {
      case 'simple':
        return yield* this.commands.runAndEmit(['[['], evaluateBashTest(command.words, this.words, this.context));
      case 'group': {
        const coroutine = this.script(command.body, isTested);
        const { processes } = this.commands;
        return yield* command.isSubshell
          ? this.subshell(processes.run('shell', coroutine, processes.current?.last))
          : coroutine;
      }
      case 'function':
        this.context.values.functions.set(command.name, command.body);
        return 0;
      case 'calculation':
        return yield* this.commands.runAndEmit(['(('], this.calculation(command.word));
      case 'if':
        for (const [condition, body] of command.branches) {
          this.context.values.status = this.resolveStatus(yield* this.script(condition, true));
          if (this.context.values.status === 0) return yield* this.script(body, isTested);
        }
        return yield* this.script(command.otherwise, isTested);
      case 'case':
        return yield* this.cases(command, isTested);
      case 'while':
        return yield* this.loop(command, isTested);
      case 'for':
        return yield* this.each(command, isTested);
      case 'counting':
        return yield* this.counting(command, isTested);
    }
  }

  private *calculation(word: ShellWord): Coroutine<ToolResult> {
    return arithmeticStatus(yield* this.words.numberOf(word), this.context);
  }

  private *cases({ word, branches }: CommandOfKind<'case'>, isTested: boolean): Coroutine<Status> {
    const { unknown, values, work } = this.context;
    const text = unknown.known(yield* this.words.textOf(word));
    for (const { patterns, body } of branches)
      for (const pattern of patterns)
        if (
          matchesGlob(
            text,
            unknown.known(yield* this.words.patternOf(pattern)),
            work,
            values.options.has('nocasematch'),
          )
        )
          return yield* this.script(body, isTested);
    return 0;
  }

  private *each({ name, words, body }: CommandOfKind<'for'>, isTested: boolean): Coroutine<Status> {
    const { values, unknown } = this.context;
    let status: Status = 0;
    for (const value of words === null ? values.args : yield* this.words.fieldsOf(words)) {
      const doubt = unknown.unboundedSourceIn(value);
      if (doubt !== null) this.context.skip(doubt);
      if (doubt !== null) continue;
      values.set(name, value);
      const ended = yield* this.runIteration(body, isTested);
      status = ended ?? 0;
      if (ended === null) break;
    }
    return status;
  }

  private *counting({ first, condition, next, body }: CommandOfKind<'counting'>, isTested: boolean): Coroutine<Status> {
    yield* this.words.numberOf(first);
    for (let status: Status | null = 0; ; yield* this.words.numberOf(next)) {
      this.context.work.step();
      const text = yield* this.words.textOf(condition);
      if (text.trim() !== '' && this.context.unknown.known(this.words.calculate(text)) === '0') return status;
      status = yield* this.runIteration(body, isTested);
      if (status === null) return 0;
    }
  }

  /** Runs one iteration of a loop's body. Returns its status, or null after `break`. */
  private *runIteration(body: ShellScript, isTested: boolean): Coroutine<Status | null> {
    const { values } = this.context;
    values.loops++;
    try {
      return yield* this.script(body, isTested);
    } catch (error) {
      if (!(error instanceof ControlTransfer) || (error.what !== 'break' && error.what !== 'continue')) throw error;
      if (error.loops > 1) throw new ControlTransfer(error.what, 0, error.loops - 1);
      values.status = 0;
      return error.what === 'break' ? null : 0;
    } finally {
      values.loops--;
    }
  }

  /**
   * Runs a `while` or `until` loop. If the script has a clock and a network, the loop runs until it ends or exceeds the
   * interpreter's limits. Otherwise, a loop that only waits for something external, such as a reply, is assumed to end.
   */
  private *loop(command: CommandOfKind<'while'>, isTested: boolean): Coroutine<Status> {
    const { values, files, unknown, isLive, work } = this.context;
    const changes = (): number => values.changes + files.changes - this.streams.input.text.length;
    const { trial } = this.container;
    let status: Status = 0;
    for (let rounds = 1; ; rounds++) {
      work.chargeScan(1);
      const [before, { assumptions }, doubts] = [changes(), unknown, trial?.doubts];
      const { server } = this.commands;
      if (!(yield* this.shouldContinue(command))) return status;
      const ended = yield* this.runIteration(command.body, isTested);
      if (ended === null) return 0;
      status = ended;
      const isTried = trial !== undefined && this.commands.server !== null;
      // The server started in this iteration. Run another, to see whether the loop restarts it.
      if (isTried && server === null) continue;
      if (isLive ? !isTried || rounds < TRIAL_ROUNDS : changes() !== before && rounds < ROUNDS_MAX) continue;
      if (!isLive && unknown.assumptions !== assumptions) return 0;
      if (isTried) yield* trial.looping(this.commands, trial.doubts !== doubts);
      else if (changes() === before || this.commands.server !== null) this.commands.waitForever();
    }
  }

  private *shouldContinue({ condition, isUntil }: CommandOfKind<'while'>): Coroutine<boolean> {
    const { values, unknown, isLive } = this.context;
    try {
      values.status = this.resolveStatus(yield* this.script(condition, true));
      return (values.status === 0) !== isUntil;
    } catch (error) {
      if (!(error instanceof UnknownStatus) || isLive) throw error;
      // A loop that waits for a reply is assumed to get it.
      if (!unknown.isWord(error.message)) this.context.skip(error.message);
      return false;
    }
  }

  private *simple(assignments: readonly Assignment[], fields: readonly string[], isTested: boolean): Coroutine<Status> {
    const { values } = this.context;
    const [name] = fields;
    if (name !== undefined && DECLARING.includes(name) && !values.dialect.missing.includes(name))
      return yield* this.runDeclaration(assignments, fields);
    const before = assignments.map((assignment) => [assignment.name, values.variable(assignment.name)] as const);
    const { changes } = values;
    for (const assignment of assignments) yield* this.words.assign(assignment);
    if (name === undefined) return this.substituted;
    if (SPECIAL.includes(name) && !values.dialect.isBash) return yield* this.commands.call(fields, isTested);
    // Assignments before a command apply only to that command.
    values.changes = changes;
    for (const [one] of before) values.change(one, { isExported: true });
    try {
      return yield* this.commands.call(fields, isTested);
    } finally {
      for (const [one, variable] of before.toReversed()) values.restore(one, variable);
    }
  }

  /** Runs a declaration such as `export` or `local`. All values are expanded before any variable changes. */
  private *runDeclaration(assignments: readonly Assignment[], fields: readonly string[]): Coroutine<Status> {
    const { values, work } = this.context;
    if (values.dialect.isBash && fields[0] === 'export' && fields[1] === '-f') {
      for (const name of fields.slice(2)) values.exportedFunctions.add(name);
      return 0;
    }
    const declaration = declarationOf(fields, this.context);
    const literal = (text: string): readonly ShellWord[] => [[{ kind: 'text', text, isQuoted: true }]];
    const all: Assignment[] = [];
    for (const assignment of assignments)
      all.push(
        assignment.isList
          ? assignment
          : { ...assignment, words: literal(yield* this.words.textOf(assignment.words[0] ?? [])) },
      );
    const hasBraces = ({ words: [word = []], isList }: Assignment): boolean =>
      !isList && expandBraces(word, work)?.length !== 1;
    if (values.dialect.isBash && assignments.some(hasBraces)) this.context.skip(`${fields[0]} {…}`);
    const names = all.map(({ name }) => name);
    for (const word of declaration?.operands ?? []) {
      const [name = '', value] = word.split(/=(.*)/s);
      names.push(name);
      if (value !== undefined) all.push({ name, index: null, isAppended: false, isList: false, words: literal(value) });
    }
    for (const name of names) declaration?.begin(name);
    for (const assignment of all) yield* this.words.assign(assignment);
    for (const name of names) declaration?.end(name);
    return declaration === null || names.length === 0 ? this.commands.emit(fields, null) : 0;
  }
}

/** Runs commands and returns their status, or the `ControlTransfer` error that ended them early. */
function* catchControlTransfer(coroutine: Coroutine<Status>): Coroutine<Status | ControlTransfer> {
  try {
    return yield* coroutine;
  } catch (error) {
    if (error instanceof ControlTransfer) return error;
    throw error;
  }
}

/**
 * Returns whether a failure of this pipeline exits the shell under `set -e`. For `if`, loops and `{ }`, only the
 * commands inside count.
 */
const endsShell = ({ commands: [first, second] }: Pipeline): boolean =>
  second !== undefined ||
  first?.kind === 'simple' ||
  first?.kind === 'calculation' ||
  (first?.kind === 'group' && first.isSubshell);
