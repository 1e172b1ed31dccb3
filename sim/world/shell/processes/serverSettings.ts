/** The few settings of a server that matter to the script which starts it. Included files are not read. */
import type { ShellFiles } from '../shellFiles.ts';
import type { ToolContext } from '../tool.ts';

/** Returns a setting from the server's command line or configuration file, or '' if neither sets it. */
const settingOf = (name: string, server: readonly string[], files: ShellFiles): string => {
  const [, path = ''] = server;
  const file = /^[^-]/.test(path) ? (files.at(path)?.text ?? '') : '';
  const text = `${file}\n${server.join(' ').replaceAll(' --', '\n')}`;
  return [...text.matchAll(new RegExp(`^[ \\t]*${name}[ \\t]+["']?([^\\s"']*)`, 'gim'))].at(-1)?.[1] ?? '';
};

export const isDaemon = (server: readonly string[], files: ShellFiles): boolean =>
  settingOf('daemonize', server, files).toLowerCase() === 'yes';

/** Returns the server's command line with `daemonize` turned off. */
export const inForeground = (server: readonly string[], files: ShellFiles): readonly string[] => {
  const rest = server.filter((word, index) => word !== '--daemonize' && server[index - 1] !== '--daemonize');
  return isDaemon(rest, files) ? [...rest, '--daemonize', 'no'] : rest;
};

/** Whether redis-cli with these arguments connects to this server, and has its password. */
export const reachesServer = (args: readonly string[], server: readonly string[], context: ToolContext): boolean => {
  const option = (...names: readonly string[]): string | undefined =>
    args.find((_word, index) => names.includes(args[index - 1] ?? ''));
  const password = settingOf('requirepass', server, context.files);
  return (
    ['localhost', '127.0.0.1'].includes(option('-h', '-u', '-s') ?? 'localhost') &&
    (option('-p') ?? '6379') === (settingOf('port', server, context.files) || '6379') &&
    ['', option('-a', '--pass') ?? context.values.exported('REDISCLI_AUTH')].includes(password)
  );
};
