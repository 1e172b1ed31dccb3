/** What a container's command starts if other servers are assumed to be there, and what it leaves for later starts. */
import { said } from '../../../engine/core/said.ts';
import { ASKING } from '../../shell/networkTools.ts';
import type { Container } from '../../shell/shellCommands.ts';
import { type Followed, ShellRun } from '../../shell/shellRun.ts';
import { ShellProblem } from '../../shell/shellSyntax.ts';
import { finished } from '../../shell/surroundings.ts';

/** The result of a script depends on the files of an earlier start. */
export class DiffersLater extends ShellProblem {}

const OF_SERVER = '# written by the server\n';

/** Throws `ShellProblem`. `scripts` gets the texts of the scripts that are read until then. */
export const followStart = (
  words: readonly string[],
  container: Container,
  scripts: Set<string> = new Set(),
): Followed => {
  const follow = (files?: Followed['files']): Followed => {
    const run = new ShellRun(container, files);
    try {
      return finished(run.follow(words));
    } finally {
      for (const text of run.scripts) scripts.add(text);
    }
  };
  const first = follow();
  if (first.server === null || first.files.size === 0) return first;
  // Until the next start the server writes to its files. A script may make them anew, change them, or leave them.
  const later = follow(
    new Map([...first.files].map(([path, file]) => [path, { ...file, text: `${file.text}${OF_SERVER}` }])),
  );
  if (later.server?.join('\0') !== first.server.join('\0'))
    throw new DiffersLater(
      said`starts a different server on its second run, which the importer cannot model; specify the server command directly`,
      1,
    );
  return {
    ...first,
    skipped: [...first.skipped, ...later.skipped.filter(({ line }) => !first.skipped.some((one) => one.line === line))],
    files: new Map(
      [...first.files].map(([path, file]) => [
        path,
        { ...file, isRewritten: later.files.get(path)?.text.includes(OF_SERVER) !== true },
      ]),
    ),
  };
};

/** Where a command can begin. */
const BEGIN = String.raw`(?:^|[;&|(\x60!{=/]|\b(?:if|elif|then|else|do|while|until|timeout +\S+))[ \t"']*`;
const CLIENT = /\b(?:redis|valkey)-cli\b/;
const OTHER = new RegExp(
  String.raw`${BEGIN}(?:(?:${ASKING.join('|')}) +[^\s=]|wait[-_]?for(?:[-_]?it)?(?:\.sh)? )|/dev/tcp/`,
  'm',
);

const DATA_FILE = String.raw`\.rdb\b|\.aof\b|appendonlydir|nodes[\w-]{0,20}\.conf`;
const ON_DATA = new RegExp(
  String.raw`${BEGIN}(?:rm|mv) [^\n;&|]{0,300}(?:${DATA_FILE}|(?:data|\}|\$\w{1,40})"?/\*| \*)| -[efsd] +\S{0,200}(?:${DATA_FILE})|\$\(ls [^\n)]{0,200}data`,
  'm',
);

/** A data file's path in a variable, and a command that tests for or removes a variable's file. */
const NAMED_DATA = new RegExp(String.raw`\w=\S{0,200}(?:${DATA_FILE})`);
const ON_VARIABLE = new RegExp(String.raw`(?:${BEGIN}(?:rm|mv)(?: +-\w{1,9})*| -[efsd]) +"?\$`, 'm');

const usesData = (code: string): boolean => ON_DATA.test(code) || (NAMED_DATA.test(code) && ON_VARIABLE.test(code));

/**
 * What these scripts may ask on any of their branches: a server with redis-cli, only DNS and ports, only the server's
 * data files (which they test for or remove), or nothing.
 */
export const askedBy = (scripts: Iterable<string>): 'server' | 'network' | 'disk' | null => {
  const code = [...scripts].join('\n').replace(/(?:^|[ \t])#.*/gm, '');
  if (CLIENT.test(code)) return 'server';
  return OTHER.test(code) ? 'network' : usesData(code) ? 'disk' : null;
};
