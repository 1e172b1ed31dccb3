/**
 * Turns the description of a write command into lines for a `commands` client.
 *
 * The same description always gives the same lines. They follow its grammar, but the server may still reject some,
 * since it does not describe which options exclude each other.
 */
import { RandomStream } from '../../../../sim/random/streams.ts';
import type { ServerCommand } from '../../../../sim/scenario.ts';
import { TEXT_MAX } from '../../../../sim/schema/parameters.ts';
import { valuesFor } from './argumentValues.ts';
import type { ArgumentDoc, CommandDoc } from './commandDocs.ts';

const DRAWS_PER_COMMAND = 24;

/** The groups whose keys have another name in the built-in lists. */
const KEY_TYPES: Readonly<Record<string, string>> = {
  generic: 'key',
  server: 'key',
  'sorted-set': 'zset',
  bitmap: 'bits',
  hyperloglog: 'hll',
};

const keyTypeOf = ({ group }: CommandDoc): string =>
  KEY_TYPES[group] ?? (group.toLowerCase().replace(/[^a-z]/g, '') || 'module');

const hasKey = ({ type, parts }: ArgumentDoc): boolean => type === 'key' || parts.some(hasKey);

const isLeftOut = (command: CommandDoc): boolean =>
  // Only servers and their developers are meant to send these, such as RESTORE-ASKING and PFDEBUG.
  command.flags.some((flag) => flag === 'syscmd' || flag === 'admin') ||
  // It needs another server. The plan's slot migrations send it.
  command.name === 'MIGRATE' ||
  // Without a key, it may delete the writes that the ledger follows, as FLUSHALL does.
  !(command.arguments.some(hasKey) || command.group === 'scripting' || command.name === 'SWAPDB');

/** Without `draws`, this is the simplest form. */
const formOf = (command: CommandDoc, draws: RandomStream | null): string => {
  const pick = <Item>(items: readonly Item[]): Item => draws?.pick(items) ?? (items[0] as Item);
  // All lists of a form have one length, so that they fit each other and counts such as `numkeys`.
  const length = pick([1, 1, 2]);
  const optionsOneIn = pick([2, 4]);
  const valueOf = (argument: ArgumentDoc): readonly string[] => {
    const { type, name, token, parts } = argument;
    if (type === 'pure-token') return [];
    if (type === 'oneof') return wordsOf(pick(parts));
    if (type === 'block') return parts.flatMap(wordsOf);
    if (type === 'key') return [`<${keyTypeOf(command)}>`];
    const isCount = type === 'integer' && token === null && /^num(?!ber$)/.test(name);
    return [isCount ? String(length) : pick(valuesFor(command, argument))];
  };
  const wordsOf = (argument: ArgumentDoc): readonly string[] => {
    const { flags, token } = argument;
    if (flags.includes('optional') && draws?.below(optionsOneIn) !== 0) return [];
    return Array.from({ length: flags.includes('multiple') ? length : 1 }, (_, index) => [
      ...(token !== null && (index === 0 || flags.includes('multiple_token')) ? [token] : []),
      ...valueOf(argument),
    ]).flat();
  };
  return [command.name, ...command.arguments.flatMap(wordsOf)].join(' ');
};

export const deriveCommand = (command: CommandDoc): ServerCommand => {
  const draws = new RandomStream(`forms/${command.name}`);
  const count = isLeftOut(command) ? 0 : DRAWS_PER_COMMAND;
  const forms = Array.from({ length: count }, (_, index) => formOf(command, index === 0 ? null : draws));
  return {
    name: command.name,
    keyType: keyTypeOf(command),
    adds: command.flags.includes('denyoom'),
    forms: [...new Set(forms)].filter(({ length }) => length <= TEXT_MAX),
  };
};
