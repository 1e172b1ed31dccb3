/**
 * Distinguishes a start script that would fail in a real shell from a script that the importer cannot interpret.
 *
 * Invariant: a script is called broken only if nothing that was skipped or assumed could have started its server.
 */
import { type Said, said } from '../../../../engine/core/said.ts';
import type { ShellRunResult } from '../../../world/shell/shellRun.ts';
import type { ShellProblem } from '../../../world/shell/shellSyntax.ts';
import type { StartupExit } from '../cannotStart.ts';
import { queriedBy } from './startScript.ts';

const SERVER = String.raw`(?:redis|valkey)-(?:server|sentinel)(?![\w.-])(?! -v| --version)`;
const STARTS = new RegExp(`${SERVER}|--cluster create`);
/**
 * Matches a server command that appears as an argument of another command or in a comment, as when YAML joins lines.
 */
const JOINED = new RegExp(String.raw`[^\s;&|({](?<!\b(?:exec|then|else|do)) +(?:exec +)?${SERVER}`);
const CONTINUED = new RegExp(String.raw`^[^#\n]*${SERVER}.{0,2000}(?<!\\)\n\s*(--[a-z][\w-]*)`, 'm');
/** Matches commands that never start another program, whatever their options are. */
const PLAIN = /^(?:cat|cp|mv|rm|sed|mkdir|touch|chmod|chown|cd|set|export|echo|printf|>)(?: |$)/;

const KEEP_LINES = said`put each command on its own line; in YAML, write | instead of >, which joins lines`;
const JOIN_LINES = said`put the whole command on one line; YAML's > keeps the line break before a line that is indented further`;

const atLine = (line: number, message: StartupExit['why']): Said => said`line ${line} of the script: ${message}`;

const fragmentAt = (line: number): Said => atLine(line, said`the rest of a command runs as a command of its own`);

/**
 * Describes the container's exit because of a syntax error in its start script. Returns null if the error may be a
 * limit of the importer's parser, or if the server starts before the faulty line.
 */
export const syntaxExit = ({ syntax, line, said: message }: ShellProblem): StartupExit | null => {
  if (syntax === null || STARTS.test(syntax.before) || !STARTS.test(syntax.rest)) return null;
  const fix = JOINED.test(syntax.rest)
    ? KEEP_LINES
    : syntax.rest.includes('<<') && syntax.output === undefined
      ? said`put the word that ends the here-document on its own line, without indentation`
      : said`correct the syntax of the script`;
  return { why: atLine(line, message), output: syntax.output, fix };
};

/**
 * Explains why a script ended without starting a server or creating its cluster. Returns null if the failure is not
 * certain.
 */
export const scriptExit = ({ order, failures, skipped, scripts, status, line }: ShellRunResult): StartupExit | null => {
  const fragment = failures.find(({ isFragment }) => isFragment);
  const split = fragment && { why: fragmentAt(fragment.line), output: fragment.output, fix: JOIN_LINES };
  if (order !== null) {
    // `redis-cli --cluster create` fails without its list of nodes, and aborts without a confirmation.
    const isConfirmed = order.includes('--cluster-yes') || scripts.some((text) => /(?<!-)\byes\b/.test(text));
    return isConfirmed && order.filter((word) => /:\d+$/.test(word)).length >= 3 ? null : (split ?? null);
  }
  if (queriedBy(scripts) !== null || !skipped.every(({ construct }) => PLAIN.test(construct))) return null;
  const output = failures.findLast((failure) => failure.line === line)?.output;
  if (scripts.some((text) => JOINED.test(text.replace(/^\s*#.*\n(?=\s*\S)/gm, '').replace(/"[^"\n]*"/g, '""'))))
    return { why: atLine(line, said`ends without starting its server`), output, fix: KEEP_LINES };
  if (status === 0) return null;
  const why = atLine(line, said`exits with status ${status}, and starts no server`);
  return split ?? { why, output, fix: said`correct that command, or provide the file or variable that it needs` };
};

/**
 * Returns warnings for script mistakes that do not prevent the server from starting or the cluster from being created.
 */
export const scriptMistakes = ({ server, failures, scripts }: ShellRunResult): readonly Said[] => [
  ...failures.filter(({ isFragment }) => isFragment).map(({ line }) => said`${fragmentAt(line)} (fix: ${JOIN_LINES})`),
  ...scripts
    .flatMap((text) => CONTINUED.exec(text)?.[1] ?? [])
    .filter((option) => server?.includes(option) === false)
    .map((option) => said`${said`the server does not get ${option}, which is on the next line`} (fix: ${JOIN_LINES})`),
];
