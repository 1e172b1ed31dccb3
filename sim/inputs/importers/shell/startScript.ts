/**
 * Determines what a container's command starts, and which files it leaves for later starts, assuming that other servers
 * are running.
 */
import { said } from '../../../../engine/core/said.ts';
import { NETWORK_PROGRAMS } from '../../../world/shell/networkTools.ts';
import type { ShellContainer } from '../../../world/shell/shellContainer.ts';
import { ShellRun, type ShellRunResult } from '../../../world/shell/shellRun.ts';
import { ShellProblem } from '../../../world/shell/shellSyntax.ts';
import { runSync } from '../../../world/shell/scriptEnvironment.ts';

/** Thrown when a script's result depends on the files left by an earlier start. */
export class DiffersLater extends ShellProblem {}

const SERVER_WRITE_MARKER = '# written by the server\n';

/**
 * Interprets a start command, assuming that peers are running. Every script that is read is added to `scripts`, even if
 * this function then throws `ShellProblem`.
 */
export const interpretStart = (
  words: readonly string[],
  container: ShellContainer,
  scripts: Set<string> = new Set(),
): ShellRunResult => {
  const follow = (files?: ShellRunResult['files']): ShellRunResult => {
    const run = new ShellRun(container, files);
    try {
      return runSync(run.interpret(words));
    } finally {
      for (const text of run.scripts) scripts.add(text);
    }
  };
  const first = follow();
  if (first.server === null || first.files.size === 0) return first;
  // Run a second start with files that the server has modified, to see whether the script regenerates or keeps them.
  const later = follow(
    new Map([...first.files].map(([path, file]) => [path, { ...file, text: `${file.text}${SERVER_WRITE_MARKER}` }])),
  );
  if (later.server?.join('\0') !== first.server.join('\0'))
    throw new DiffersLater(
      said`starts a different server on its second run, which the importer cannot model; specify the server command directly`,
      1,
    );
  return {
    ...first,
    skipped: [
      ...first.skipped,
      ...later.skipped.filter(({ line }) => !first.skipped.some((construct) => construct.line === line)),
    ],
    files: new Map(
      [...first.files].map(([path, file]) => [
        path,
        { ...file, isRewritten: later.files.get(path)?.text.includes(SERVER_WRITE_MARKER) !== true },
      ]),
    ),
  };
};

/** A pattern for the positions in a script where a command can begin. */
const BEGIN = String.raw`(?:^|[;&|(\x60!{=/]|\b(?:if|elif|then|else|do|while|until|timeout +\S+))[ \t"']*`;
const CLIENT = /\b(?:redis|valkey)-cli\b/;
const OTHER = new RegExp(
  String.raw`${BEGIN}(?:(?:${NETWORK_PROGRAMS.join('|')}) +[^\s=]|wait[-_]?for(?:[-_]?it)?(?:\.sh)? )|/dev/tcp/`,
  'm',
);

const DATA_FILE = String.raw`\.rdb\b|\.aof\b|appendonlydir|nodes[\w-]{0,20}\.conf`;
const ON_DATA = new RegExp(
  String.raw`${BEGIN}(?:rm|mv) [^\n;&|]{0,300}(?:${DATA_FILE}|(?:data|\}|\$\w{1,40})"?/\*| \*)| -[efsd] +\S{0,200}(?:${DATA_FILE})|\$\(ls [^\n)]{0,200}data`,
  'm',
);

/**
 * Matches a data file's path assigned to a variable. `ON_VARIABLE` matches a test or removal of a file named by a
 * variable.
 */
const NAMED_DATA = new RegExp(String.raw`\w=\S{0,200}(?:${DATA_FILE})`);
const ON_VARIABLE = new RegExp(String.raw`(?:${BEGIN}(?:rm|mv)(?: +-\w{1,9})*| -[efsd]) +"?\$`, 'm');

const usesData = (code: string): boolean => ON_DATA.test(code) || (NAMED_DATA.test(code) && ON_VARIABLE.test(code));

/**
 * Returns what the scripts may query on any branch: a `server` (with redis-cli), only the `network` (DNS and ports),
 * only the `disk` (testing for or removing data files), or null for nothing.
 */
export const queriedBy = (scripts: Iterable<string>): 'server' | 'network' | 'disk' | null => {
  const code = [...scripts].join('\n').replace(/(?:^|[ \t])#.*/gm, '');
  if (CLIENT.test(code)) return 'server';
  return OTHER.test(code) ? 'network' : usesData(code) ? 'disk' : null;
};
