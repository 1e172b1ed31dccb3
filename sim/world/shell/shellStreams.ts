/**
 * The file descriptors of a shell, and the redirections that change them.
 *
 * Invariant: a file is truncated when it is opened, and writes to it are not buffered.
 * Source: POSIX shell command language, "Redirection".
 */
import { type ToolContext, textAt } from './tool.ts';

export interface Stream {
  /** The input that has not been read yet. */
  text: string;
  /** Writes to the stream. Null if output only goes to the log or is discarded. */
  readonly write: ((text: string) => void) | null;
  /** The path of the file that the stream reads or writes. */
  readonly path?: string;
  /** Called when the command that opened the stream ends. */
  readonly close?: () => void;
}

export const inputStream = (text: string): Stream => ({ text, write: null });

const STANDARD: readonly string[] = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];

export class ShellStreams {
  open: Map<number, Stream> = new Map([0, 1, 2].map((descriptor) => [descriptor, inputStream('')]));
  private readonly context: ToolContext;
  /** The files that a running command has opened with `>`. */
  private readonly truncated: Set<string> = new Set();

  constructor(context: ToolContext) {
    this.context = context;
  }

  get input(): Stream {
    return this.open.get(0) ?? inputStream('');
  }

  /** Whether the output goes to a variable, a file or a pipe. */
  get isOutputCaptured(): boolean {
    return Boolean(this.open.get(1)?.write);
  }

  /** Whether a program reads the file that it writes, as in `cat a >> a`. The result then depends on buffering. */
  isCircular(name: string, args: readonly string[]): boolean {
    const path = this.open.get(name === 'tee' ? 0 : 1)?.path;
    return /^(?:cat|[ef]?grep|tee)$/.test(name) && args.some((word) => this.context.files.absolute(word) === path);
  }

  takeInput(): string {
    const { input } = this;
    const { text } = input;
    input.text = '';
    return text;
  }

  write(descriptor: number, text: string): void {
    if (text !== '') this.open.get(descriptor)?.write?.(text);
  }

  /** Creates a pipe: a stream from which everything written to it can be read. */
  pipe(): Stream {
    const { work } = this.context;
    const stream: Stream = {
      text: '',
      write: (text) => {
        work.chargeText(text.length);
        work.checkSize(stream.text.length + text.length);
        stream.text += text;
      },
    };
    return stream;
  }

  /** Opens the stream for `<`, `>`, `>>`, `<&` or `>&`. Returns null if it cannot be opened. */
  opened(operator: string, target: string): Stream | null {
    const { files, unknown, skip } = this.context;
    const unsupported = (): Stream => inputStream(skip(`${operator} ${target}`));
    if (operator.endsWith('&'))
      return target === '-' ? inputStream('') : (this.open.get(Number(target)) ?? unsupported());
    if (STANDARD.includes(target)) return this.open.get(STANDARD.indexOf(target)) ?? null;
    if (unknown.unboundedSourceIn(target) !== null) return unsupported();
    if (target === '' || (operator !== '<' && files.isDirectory(target))) return null;
    if (operator === '<') {
      const text = textAt(target, this.context);
      if (text === null && files.isDirectory(target)) return unsupported();
      return text === null ? null : { ...inputStream(text), path: files.absolute(target) };
    }
    if (/^\/(?:dev|proc|sys)\//.test(target)) return inputStream('');
    // Do not fail on a missing directory, since the image's Dockerfile may have created it.
    if (files.lacksDirectory(target)) unsupported();
    const path = files.absolute(target);
    // Opening a file twice is not modelled: each descriptor would write at its own offset.
    if (this.truncated.has(path)) unsupported();
    return this.file(path, operator === '>>');
  }

  private file(path: string, isAppended: boolean): Stream {
    const { files, work } = this.context;
    const before = files.at(path)?.text;
    for (const stream of this.open.values())
      if (stream.path === path && before !== undefined && !isAppended) stream.text = '';
    if (!isAppended) this.truncated.add(path);
    if (!isAppended || before === undefined) files.write(path, '', false);
    return {
      text: '',
      path,
      write: (text) => {
        work.chargeText(text.length);
        const file = files.at(path);
        if (file !== null) files.write(path, file.text + text, false);
      },
      close: () => {
        if (!isAppended) this.truncated.delete(path);
        files.changes += Number(files.at(path)?.text !== before);
      },
    };
  }
}
