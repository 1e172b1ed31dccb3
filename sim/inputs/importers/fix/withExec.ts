/**
 * Rewrites a start script so that the server replaces the shell. It adds `exec`, and removes `&`, `--daemonize yes` and
 * any later commands that only kept the container alive.
 *
 * Invariant: no command that does real work is removed or made unreachable, and all other text is unchanged.
 */
import { DIALECTS } from '../../../world/shell/dialects.ts';
import { SERVER_PROGRAM } from '../../../world/shell/programs.ts';
import { ShellProblem, readScript } from '../../../world/shell/shellSyntax.ts';
import type { Pipeline, ShellCommand, ShellScript, ShellWord } from '../../../world/shell/shellTree.ts';

type Edit = readonly [start: number, end: number, text: string];

/** Matches commands that end up running the server: the images' entrypoint scripts, and an entrypoint's `$@`. */
const STARTER = /(?:^|\/)docker-entrypoint\.sh$|^(?:\/opt\/bitnami\/scripts\/[\w-]+)?\/(?:run|entrypoint)\.sh$|^\$@$/;
const PREFIX = /^(?:\S*\/)?(?:exec|env|gosu|su-exec|setpriv|nohup|nice|tini|dumb-init)$/;
const IDLE = /^(?:wait|sleep|tail|trap|echo|exit|true|:|)$/;
const DAEMON = /(?:[ \t]|\\\n){1,200}--daemonize[ \t]+(["']?)yes\1/;

/**
 * Returns the script with `exec` before the server, or null if no edit is needed or no small edit works. Accepts
 * Compose's `$$` for `$`.
 */
export const withExec = (script: string): string | null => {
  try {
    const edits = editsOf(readScript(script.replaceAll('$$', '\0$'), DIALECTS.bash), script) ?? [];
    const edited = edits
      .toSorted(([left], [right]) => right - left)
      .reduce((text, [start, end, put]) => text.slice(0, start) + put + text.slice(end), script);
    return edited === script ? null : edited;
  } catch (error) {
    if (error instanceof ShellProblem) return null;
    throw error;
  }
};

const spelled = (word: ShellWord): string =>
  word
    .map((part) => (part.kind === 'text' ? part.text : part.kind === 'variable' ? `$${part.name}` : '$()'))
    .join('')
    .replaceAll('\0', '');

const wordsOf = (command: ShellCommand | undefined): readonly string[] =>
  command?.kind === 'simple' ? command.words.map(spelled) : [];

const bodiesOf = (command: ShellCommand): readonly ShellScript[] => {
  if (command.kind === 'if') return [...command.branches.map(([, body]) => body), command.otherwise];
  if (command.kind === 'case') return command.branches.map(({ body }) => body);
  if (command.kind === 'while') return [command.condition, command.body];
  return 'body' in command ? [command.body] : [];
};

const hasServer = ({ commands }: Pipeline): boolean =>
  commands.some((command) => {
    const words = wordsOf(command);
    const programs = PREFIX.test(words[0] ?? '') ? words : words.slice(0, 1);
    const isServer = programs.some((word) => SERVER_PROGRAM.test(word) || STARTER.test(word));
    return (isServer && !/^(?:-v|--version)$/.test(words[1] ?? '')) || bodiesOf(command).flat().some(hasServer);
  });

/** Whether a script step only waits or logs. */
const isIdle = ({ commands }: Pipeline): boolean =>
  commands.every((command) => {
    if (command.redirections.some(({ target }) => !/^(?:\d|\/dev\/null)$/.test(spelled(target)))) return false;
    if (command.kind !== 'simple') return bodiesOf(command).flat().every(isIdle);
    const all = [...command.words, ...command.assignments.flatMap(({ words }) => words)];
    const name = wordsOf(command).find((word) => word !== 'exec') ?? '';
    return IDLE.test(name) && all.flat().every(({ kind }) => kind !== 'command');
  });

const editsOf = (script: ShellScript, text: string): readonly Edit[] | null => {
  const index = script.findIndex(hasServer);
  const [step, last] = [script[index], script.at(-1)];
  if (step === undefined || last === undefined) return [];
  const [command, piped] = step.commands;
  const rest = script.slice(index + 1);
  if (command === undefined || piped !== undefined || step.isNegated) return null;
  if (command.kind === 'function') {
    const calls = rest.filter(({ commands }) => wordsOf(commands[0])[0] === command.name);
    const isLast = calls[0] === last && last.commands.length === 1 && !last.isBackground;
    return isLast && !rest.some(hasServer) ? editsOf(command.body, text) : null;
  }
  if (!rest.every(isIdle)) return null;
  if (command.kind !== 'simple') {
    const isInShell = command.kind === 'group' ? !command.isSubshell : command.kind === 'if' || command.kind === 'case';
    const inner = bodiesOf(command).map((body) => editsOf(body, text));
    return !isInShell || step.isBackground || inner.includes(null) ? null : inner.flatMap((edits) => edits ?? []);
  }
  const isCut = rest.length > 0 || step.isBackground;
  if (isCut && command.redirections.some(({ operator }) => operator === '<<')) return null;
  const own = text.slice(command.wordsStart, step.end).replace(DAEMON, '');
  const end = last.end + Number(last.isBackground);
  // The removed `&` may have separated the command from a `fi` on the same line, which then needs a `;`.
  const separator = last.isBackground && /^[ \t]*[^\s;#]/.test(text.slice(end)) ? ';' : '';
  const exec = wordsOf(command)[0] === 'exec' ? '' : 'exec ';
  return [[command.wordsStart, end, exec + (isCut ? own.trimEnd().replace(/ \\$/, '') : own) + separator]];
};
