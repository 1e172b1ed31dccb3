/**
 * Follows a container's command and its scripts to the server that they start, without executing anything: lists,
 * pipes, conditions, loops and redirections. `shellCommands.ts` has the single commands.
 *
 * With surroundings, a script waits and asks as a real one does. Without them, what it waits for is assumed to come, and
 * what is known only at run time (its address, another server's reply) may be printed, but decides nothing.
 *
 * Always holds: steps and texts are bounded; whatever cannot be followed is a `ShellProblem`.
 * Source: POSIX shell command language. Where shells differ, it accepts what Bash accepts.
 */
import { said } from '../../engine/core/said.ts';
import { type Container, Ended, type Io, Leaving, ShellCommands } from './shellCommands.ts';
import { ShellExpansion } from './shellExpansion.ts';
import type { StartFile } from './shellFiles.ts';
import { DECLARING, type ShellProblem } from './shellSyntax.ts';
import { UnknownStatus } from './shellText.ts';
import type { Command, Redirection, Script, Step } from './shellTree.ts';
import type { Running } from './surroundings.ts';
import type { ToolPlace } from './tool.ts';

/** What became of it. */
export interface Followed {
  /** The server's command; null: none is started. */
  readonly server: readonly string[] | null;
  /** The exit status, if the script has ended by itself. */
  readonly status: number;
  /** The arguments of the redis-cli that creates a cluster; null: none does. */
  readonly order: readonly string[] | null;
  readonly files: ReadonlyMap<string, StartFile>;
  /** Names stand in the result for addresses that it looked up. */
  readonly looksUp: boolean;
  /** The variables that it has set; null: the value is known only at run time. Its own address is left out. */
  readonly variables: ReadonlyMap<string, string | null>;
  /** The texts of the scripts that it has run. */
  readonly scripts: readonly string[];
}

type Of<Kind extends Command['kind']> = Extract<Command, { kind: Kind }>;

/** The output of a command that goes to a file when the command ends. */
interface Written {
  readonly path: string;
  readonly isAppended: boolean;
  text: string;
}

const ROUNDS_MAX = 1000;
/** Commands within commands, also through functions. A function may call itself to try again. */
const NESTING_MAX = 250;

const ANNOUNCES = /^(?:--)?(?:\w+-)?announce-ip$/;

const dropped = (): void => {};

/** The words without the options that announce one of these addresses. A server announces its own anyway. */
export const withoutAnnounced = (words: readonly string[], isOwn: (text: string) => boolean): readonly string[] => {
  const isAt = (index: number): boolean => ANNOUNCES.test(words[index - 1] ?? '') && isOwn(words[index] ?? '');
  return words.filter((_word, index) => !isAt(index) && !isAt(index + 1));
};

/** The same for the lines of a file. */
export const withoutAnnouncedLines = (text: string, isOwn: (text: string) => boolean): string =>
  text
    .split('\n')
    .filter((line) => {
      const [option = '', value = ''] = line.trim().split(/\s+/).slice(-2);
      return !(ANNOUNCES.test(option) && isOwn(value));
    })
    .join('\n');

export class ShellRun {
  private readonly container: Container;
  private readonly commands: ShellCommands;
  private readonly place: ToolPlace;
  private readonly words: ShellExpansion;
  private nesting = 0;
  /** The streams of the command whose words are being expanded. */
  private io: Io = { input: { text: '' }, out: dropped, err: dropped, isRead: false, isTested: false };
  /** The status of the last `$(…)` in that command. */
  private substituted = 0;

  /** `files`: those of an earlier start. */
  constructor(container: Container, files: ReadonlyMap<string, StartFile> = new Map()) {
    this.container = container;
    this.commands = new ShellCommands(container, files, {
      script: (script, io) => this.script(script, io),
      words: () => this.words,
    });
    this.place = this.commands.place;
    this.words = new ShellExpansion(this.place.values, this.place.work, {
      outputOf: (script) => this.outputOf(script),
      missing: () => {
        if (this.place.isExact) throw new Leaving('exit', 1);
      },
      uncalculated: () => (this.place.isExact ? this.commands.skip('$(( ))') : '0'),
    });
  }

  /** The texts of the scripts that it has read so far. */
  get scripts(): readonly string[] {
    return [...this.commands.scripts.keys()];
  }

  /** `words`: the container's command. */
  *follow(words: readonly string[]): Running<Followed> {
    const { commands, place } = this;
    const { unknown, values } = place;
    let status = 0;
    try {
      status = yield* commands.call(words, this.io);
    } catch (error) {
      if (error instanceof UnknownStatus) throw this.depends(error.message);
      if (error instanceof Leaving) status = error.status;
      else if (!(error instanceof Ended)) throw error;
    }
    const isOwn = (text: string): boolean => unknown.isOwnAddress(text);
    const server = commands.server === null ? null : withoutAnnounced(commands.server, isOwn);
    const files = new Map(
      [...place.files.all()].map(([path, file]): readonly [string, StartFile] => {
        const text = unknown.sourceIn(file.text) === null ? file.text : withoutAnnouncedLines(file.text, isOwn);
        const source = unknown.sourceIn(text);
        return [path, { ...file, text, ...(source === null ? {} : { unknown: source }) }];
      }),
    );
    const read = new Set([
      ...(server ?? []),
      ...(server?.map((word) => files.get(place.files.absolute(word))?.text ?? '') ?? []),
    ]);
    const source = [...read].map((text) => unknown.sourceIn(text)).find((found) => found !== null);
    if (source !== undefined) throw this.depends(source);
    const variables = new Map(
      [...values.all]
        .filter(([name, value]) => value !== this.container.variables.get(name) && !isOwn(value))
        .map(([name, value]) => [name, unknown.sourceIn(value) === null ? value : null]),
    );
    return {
      server,
      status,
      order: commands.order,
      files,
      looksUp: commands.looksUp,
      variables,
      scripts: this.scripts,
    };
  }

  private depends(source: string): ShellProblem {
    return this.commands.problem(
      said`what is started depends on the runtime output of '${source}', which the importer cannot determine; specify the server command directly`,
    );
  }

  private *script(script: Script, io: Io): Running<number> {
    const { values, isExact } = this.place;
    if (script.length === 0) values.status = 0;
    for (const [index, step] of script.entries()) {
      if (step.operator === '&&' ? values.status !== 0 : step.operator === '||' && values.status === 0) continue;
      const isJoined = (script[index + 1]?.operator ?? ';') !== ';';
      const own = step.isNegated || isJoined ? { ...io, isTested: true } : io;
      const status = yield* step.isBackground
        ? this.commands.inBackground(step, this.pipe(step, own))
        : this.pipe(step, own);
      values.status = step.isNegated ? Number(status === 0) : status;
      if (isExact && status !== 0 && values.options.exitsOnError && !own.isTested && endsShell(step))
        throw new Leaving('exit', status);
    }
    return values.status;
  }

  /** Each command of a pipe reads what the one before it prints. */
  private *pipe({ commands }: Step, io: Io): Running<number> {
    const [only] = commands;
    if (only !== undefined && commands.length === 1) return yield* this.command(only, io);
    let [{ input }, status] = [io, 0];
    for (const [index, command] of commands.entries()) {
      const next = { text: '' };
      const streams = index === commands.length - 1 ? {} : this.collecting(next);
      const own = yield* this.subshell(this.command(command, { ...io, input, ...streams }));
      if (own !== 0 || !this.place.values.options.hasPipefail) status = own;
      input = next;
    }
    return status;
  }

  private collecting(buffer: { text: string }): Pick<Io, 'out' | 'isRead'> {
    return {
      isRead: true,
      out: (text) => {
        this.place.work.made(text.length);
        this.place.work.kept(buffer.text.length + text.length);
        buffer.text += text;
      },
    };
  }

  private *subshell(running: Running<number>): Running<number> {
    const { values, files } = this.place;
    const { directory } = files;
    const join = values.fork();
    let isEnded = false;
    try {
      return yield* running;
    } catch (error) {
      if (error instanceof Leaving) return error.status;
      isEnded = error instanceof Ended;
      throw error;
    } finally {
      if (!isEnded) {
        join();
        files.directory = directory;
      }
    }
  }

  private *outputOf(script: Script): Running<string> {
    const { io } = this;
    const { status } = this.place.values;
    const buffer = { text: '' };
    this.substituted = yield* this.subshell(this.substitution(script, { ...io, ...this.collecting(buffer) }));
    this.place.values.status = status;
    this.io = io;
    return buffer.text;
  }

  private *substitution(script: Script, io: Io): Running<number> {
    const { values } = this.place;
    values.options = { ...values.options, exitsOnError: false };
    const [command] = script[0]?.commands ?? [];
    // `$(< file)`.
    if (command?.kind === 'simple' && command.words.length + command.assignments.length === 0)
      return yield* this.command({ ...command, words: [[{ kind: 'text', text: 'cat', isQuoted: true }]] }, io);
    return yield* this.script(script, io);
  }

  private *command(command: Command, outer: Io): Running<number> {
    const { work, files } = this.place;
    work.step();
    work.line = command.line;
    if (++this.nesting > NESTING_MAX) throw this.commands.endless();
    const written: Written[] = [];
    try {
      let io: Io | null = outer;
      for (const redirection of command.redirections)
        if (io !== null) io = yield* this.redirected(io, redirection, written);
      if (io === null) return 1;
      // The words of a simple command are expanded before its redirections apply.
      this.io = command.kind === 'simple' ? outer : io;
      return yield* this.run(command, io);
    } finally {
      this.nesting--;
      for (const { path, text, isAppended } of written)
        files.write(path, `${isAppended ? (files.at(path)?.text ?? '') : ''}${text}`);
    }
  }

  /** Null: it fails. `written` gets the files that are opened for writing. */
  private *redirected(io: Io, { operator, descriptor, target }: Redirection, written: Written[]): Running<Io | null> {
    const { files, isExact } = this.place;
    this.io = io;
    const text = yield* this.words.textOf(target);
    if (operator === '<<') return { ...io, input: { text } };
    const [, host, port] = /^\/dev\/tcp\/(.+)\/(\d+)$/.exec(text) ?? [];
    if (host !== undefined) return (yield* this.commands.isOpen(host, Number(port))) ? io : null;
    if (operator.startsWith('<')) {
      const file = text === '/dev/null' ? { text: '' } : files.at(text);
      if (file === null && text.startsWith('/dev/') && isExact)
        return { ...io, input: { text: this.commands.skip(text) } };
      return file === null && isExact ? null : { ...io, input: { text: file?.text ?? '' } };
    }
    const stream = operator === '>&' ? text : text === '/dev/stdout' ? '1' : text === '/dev/stderr' ? '2' : '';
    let sink: Pick<Io, 'out' | 'isRead'> = {
      out: stream === '1' ? io.out : stream === '2' ? io.err : dropped,
      isRead: stream === '1' && io.isRead,
    };
    if (operator !== '>&' && !text.startsWith('/dev/')) {
      const buffer = { path: files.absolute(text), text: '', isAppended: operator === '>>' };
      written.push(buffer);
      sink = this.collecting(buffer);
    }
    return {
      ...io,
      ...(descriptor === 1 || descriptor === 'both' ? sink : {}),
      ...(descriptor === 2 || descriptor === 'both' ? { err: sink.out } : {}),
    };
  }

  private *run(command: Command, io: Io): Running<number> {
    switch (command.kind) {
      case 'simple':
        return yield* this.simple(command, io);
      case 'group':
        return yield* command.isSubshell ? this.subshell(this.script(command.body, io)) : this.script(command.body, io);
      case 'function':
        this.commands.functions.set(command.name, command.body);
        return 0;
      case 'calculation':
        return Number(!this.isNonZero(yield* this.words.numberOf(command.word)));
      case 'if':
        for (const [condition, body] of command.branches)
          if ((yield* this.script(condition, { ...io, isTested: true })) === 0) return yield* this.script(body, io);
        return yield* this.script(command.otherwise, io);
      case 'case':
        return yield* this.cases(command, io);
      case 'while':
        return yield* this.loop(() => this.goesOn(command, io), command.body, io);
      case 'for':
        return yield* this.each(command, io);
      case 'counting':
        return yield* this.counting(command, io);
    }
  }

  private known(text: string): string {
    const source = this.place.unknown.sourceIn(text);
    if (source !== null) throw new UnknownStatus(source);
    return text;
  }

  private isNonZero(number: string): boolean {
    return this.known(number) !== '0';
  }

  private *cases({ word, branches }: Of<'case'>, io: Io): Running<number> {
    const text = this.known(yield* this.words.textOf(word));
    for (const { patterns, body } of branches)
      for (const pattern of patterns) if (yield* this.words.isMatch(text, pattern)) return yield* this.script(body, io);
    return 0;
  }

  private *each({ name, words, body }: Of<'for'>, io: Io): Running<number> {
    const { values, files, isExact } = this.place;
    const given = words === null ? values.args : yield* this.words.fieldsOf(words);
    let status = 0;
    for (const value of isExact ? given.flatMap((word) => files.matching(word)) : given) {
      values.set(name, value);
      const ended = yield* this.round(body, io);
      status = ended ?? 0;
      if (ended === null) break;
    }
    return status;
  }

  private *counting({ first, condition, next, body }: Of<'counting'>, io: Io): Running<number> {
    yield* this.words.numberOf(first);
    for (;;) {
      this.place.work.step();
      const text = yield* this.words.textOf(condition);
      if (text.trim() !== '' && !this.isNonZero(this.words.calculate(text))) return 0;
      if ((yield* this.round(body, io)) === null) return 0;
      yield* this.words.numberOf(next);
    }
  }

  /** The status of a loop's body; null: it has left the loop. */
  private *round(body: Script, io: Io): Running<number | null> {
    try {
      return yield* this.script(body, io);
    } catch (error) {
      if (!(error instanceof Leaving) || (error.what !== 'break' && error.what !== 'continue')) throw error;
      if (error.loops > 1) throw new Leaving(error.what, 0, error.loops - 1);
      return error.what === 'break' ? null : 0;
    }
  }

  /** Without surroundings, a loop that changes nothing waits for others, and its time comes. With them, `ShellWork` and `Waits` bound it. */
  private *loop(goesOn: () => Running<boolean>, body: Script, io: Io): Running<number> {
    const { values, files, isExact, work } = this.place;
    const changes = (): number => values.changes + files.changes - io.input.text.length;
    let status = 0;
    const roundsMax = isExact ? Infinity : ROUNDS_MAX;
    for (let [rounds, before] = [0, Number.NaN]; rounds < roundsMax && changes() !== before; rounds++) {
      work.looked(1);
      if (!isExact) before = changes();
      const ended = (yield* goesOn()) ? yield* this.round(body, io) : undefined;
      if (ended === undefined) break;
      status = isExact ? (ended ?? 0) : 0;
      if (ended === null) break;
    }
    return status;
  }

  private *goesOn({ condition, isUntil }: Of<'while'>, io: Io): Running<boolean> {
    try {
      return ((yield* this.script(condition, { ...io, isTested: true })) === 0) !== isUntil;
    } catch (error) {
      if (error instanceof UnknownStatus && !this.place.isExact) return false;
      throw error;
    }
  }

  private *simple({ assignments, words }: Of<'simple'>, io: Io): Running<number> {
    const { values } = this.place;
    this.substituted = 0;
    const fields = yield* this.fieldsOf(words);
    const [name = ''] = fields;
    const isDeclared = DECLARING.includes(name);
    const names = assignments.map((assignment) => assignment.name);
    if (name === 'local') this.commands.localise([...names, ...fields.slice(1)]);
    const before = names.map((one) => [one, values.listOf(one)] as const);
    for (const assignment of assignments) yield* this.words.assign(assignment);
    if (fields.length === 0) return this.substituted;
    if (isDeclared) {
      values.setAll(fields);
      return 0;
    }
    const status = yield* this.commands.call(fields, io);
    // Variables before a command are that command's alone.
    for (const [one, value] of before) values.setList(one, value);
    return status;
  }

  /** In `[[ … ]]`, words are not split, and what is quoted is no pattern. */
  private *fieldsOf(words: Of<'simple'>['words']): Running<readonly string[]> {
    const [first] = words[0] ?? [];
    if (first?.kind !== 'text' || first.text !== '[[') return yield* this.words.fieldsOf(words);
    const fields: string[] = [];
    for (const word of words)
      fields.push(
        yield* /^(?:==?|!=)$/.test(fields.at(-1) ?? '') ? this.words.patternOf(word) : this.words.textOf(word),
      );
    return fields;
  }
}

/** Whether `set -e` applies to its status. That of a compound command comes from a command to which it has not applied. */
const endsShell = ({ commands: [first, second] }: Step): boolean =>
  second !== undefined ||
  first?.kind === 'simple' ||
  first?.kind === 'calculation' ||
  (first?.kind === 'group' && first.isSubshell);
