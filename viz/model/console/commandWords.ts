/** Redis command metadata for the console: names for completion, and whether a command changes anything. */
import { SENTINEL_COMMANDS } from '../../../engine/protocol/sentinelNames.ts';
import { COMMAND_METADATA } from '../../../engine/server/catalogue/commandMetadata.ts';

/** ACL categories by command name, such as `config|set`. */
const CATEGORIES: ReadonlyMap<string, readonly string[]> = new Map(
  COMMAND_METADATA.map((fact) => {
    const [name = '', categories = ''] = fact.split(';');
    return [name, categories.trim().split(' ')];
  }),
);

/** Matches the administrative commands that are read-only. */
const READ_ONLY_ADMIN =
  /^(?:role|lastsave|(?:slowlog|latency)\|(?!reset).*|.*\|(?:get.*|list|help|info.*|log|users|ckquorum|myid|masters?|replicas|slaves|sentinels|count-failure-reports))$/;

/**
 * Classifies a command: `write` if it may change data, `control` if it may change a server's configuration, role or
 * process.
 */
export const categoriesOf = (argv: readonly string[]): readonly ('write' | 'control')[] => {
  const [first = '', second = ''] = argv.map((word) => word.toLowerCase());
  const name = first === 'sentinel' || CATEGORIES.has(`${first}|${second}`) ? `${first}|${second}` : first;
  const categories = first === 'sentinel' ? ['admin'] : (CATEGORIES.get(name) ?? []);
  return [
    ...(categories.includes('write') || categories.includes('scripting') ? (['write'] as const) : []),
    ...(categories.includes('admin') && !READ_ONLY_ADMIN.test(name) ? (['control'] as const) : []),
  ];
};

/** The common commands, which completion offers first. */
const COMMON: readonly string[] = ['set', 'get', 'del', 'incr', 'info', 'role', 'wait', 'keys', 'sentinel', 'cluster'];

/** The lines that complete the command or subcommand at the end of `line`. */
export const completionsOf = (line: string, isSentinel: boolean): readonly string[] => {
  const typed = line.trimStart().toLowerCase().replace(/ +/, '|');
  if (typed === '') return [];
  const names = isSentinel ? SENTINEL_COMMANDS : [...CATEGORIES.keys()];
  const found = names.filter((name) => name.startsWith(typed) && name.includes('|') === typed.includes('|'));
  return [...COMMON.filter((name) => found.includes(name)), ...found.filter((name) => !COMMON.includes(name))].map(
    (name) => `${name.replace('|', ' ').toUpperCase()} `,
  );
};
