/** The MODULE command, which exists because client libraries call MODULE LIST. No module can be loaded. */
import { type CommandRow, NO_KEYS } from '../commands/command.ts';
import { helpRow } from '../commands/help.ts';
import { type Reply, error } from '../protocol/reply.ts';

const NO_MODULES = error('ERR Modules are not supported');

const row = (name: string, arity: number, since: string, reply: Reply): CommandRow => ({
  name: `module|${name}`,
  arity,
  flags: ['admin', 'noscript', ...(reply === NO_MODULES ? (['no_async_loading'] as const) : [])],
  keys: NO_KEYS,
  since,
  handler: () => reply,
});

export const moduleCommands: readonly CommandRow[] = [
  row('list', 2, '4.0.0', []),
  row('load', -3, '4.0.0', NO_MODULES),
  row('loadex', -3, '7.0.0', NO_MODULES),
  row('unload', 3, '4.0.0', NO_MODULES),
  helpRow('module', '5.0.0'),
];
