/**
 * Finds the commands that a shell started with `sh -c TEXT` runs as if they had `exec` before them. Such a command
 * replaces the shell process, unless a trap is set.
 *
 * Source: the behaviour of Bash 5.2, BusyBox 1.35 and Debian 12's dash. That dash never replaces itself without `exec`.
 * `test/interop/processOne.test.ts` compares the model with these shells.
 */
import type { Dialect } from '../dialects.ts';
import type { ShellCommand, ShellScript } from '../shellTree.ts';

export const lastCommands = (script: ShellScript, text: string, { name }: Dialect): readonly ShellCommand[] => {
  const rest = text.slice(script.at(-1)?.end);
  // A shell reads line by line, and replaces itself only if it knows that no line follows.
  if (name === 'dash' || (name === 'ash' ? rest : rest.slice(0, -1)).includes('\n')) return [];
  return name === 'ash' ? inAsh(script) : inBash(script, text);
};

const lastOf = (script: ShellScript): ShellCommand | undefined => {
  const step = script.at(-1);
  return step?.commands.length !== 1 || step.isNegated || step.isBackground ? undefined : step.commands[0];
};

const inAsh = (script: ShellScript): readonly ShellCommand[] => {
  const command = lastOf(script);
  if (command === undefined) return [];
  if (command.kind === 'simple') return [command];
  if (command.kind === 'group' && command.isSubshell) return [command, ...inAsh(command.body)];
  if (command.redirections.length > 0) return [];
  if (command.kind === 'if') return [...command.branches.map(([, body]) => body), command.otherwise].flatMap(inAsh);
  if (command.kind === 'case') return command.branches.flatMap(({ body }) => inAsh(body));
  return command.kind === 'group' ? inAsh(command.body) : [];
};

/**
 * Returns the final command of `bash -c` if Bash replaces itself with that command. If the last line has several
 * commands, the final one must be the whole right side of the outermost operator. For example, `b` qualifies in
 * `a && b`, but `c` does not in `a; b && c`.
 */
const inBash = (script: ShellScript, text: string): readonly ShellCommand[] => {
  const command = lastOf(script);
  if (command?.kind !== 'simple' || command.redirections.length > 0) return [];
  const first = script.findLastIndex(({ operator }) => operator === ';');
  const before = script[first - 1];
  const beginsLine = before === undefined || /(?<!\\)\n/.test(text.slice(before.end, script[first]?.start));
  return beginsLine || (first === script.length - 1 && !before.isBackground) ? [command] : [];
};
