/** What a container's command starts, at its first start and at later ones. */
import { said } from '../../../engine/core/said.ts';
import { type Container, type Followed, ShellRun } from './shellRun.ts';
import { ShellProblem } from './shellSyntax.ts';

/** A file in a container as its server finds it. */
export interface StartFile {
  /** The place of the text for messages; `key`: it is the value of that key. */
  readonly file: string;
  readonly key: string | null;
  readonly text: string;
  /** It is made anew at every start. */
  readonly isRewritten: boolean;
  /** The command whose output is in it, which nobody knows before it runs. */
  readonly unknown?: string;
}

/** Throws `ShellProblem`. */
export const followStart = (words: readonly string[], container: Container): Followed => {
  const first = new ShellRun(container).follow(words);
  if (first.server === null || first.files.size === 0) return first;
  // Until the next start the server writes to its files. A script may make them anew, change them, or leave them.
  const changed = new Map(
    [...first.files].map(([path, file]) => [path, { ...file, text: `${file.text}${OF_SERVER}` }]),
  );
  const later = new ShellRun(container, changed).follow(words);
  if (later.server?.join('\0') !== first.server.join('\0'))
    throw new ShellProblem(
      said`starts a different server on its second run, which the importer cannot model; specify the server command directly`,
      1,
    );
  return {
    ...first,
    files: new Map(
      [...first.files].map(([path, file]) => [
        path,
        { ...file, isRewritten: later.files.get(path)?.text.includes(OF_SERVER) !== true },
      ]),
    ),
  };
};

const OF_SERVER = '# written by the server\n';
