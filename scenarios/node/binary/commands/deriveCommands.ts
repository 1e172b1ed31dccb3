/**
 * Generates command templates from the COMMAND DOCS entry of a write command. Simulated clients of the kind `commands`
 * fill in the templates and send them.
 *
 * The generated templates are deterministic and follow the command's grammar. The server may still reject some, since
 * COMMAND DOCS does not describe which options exclude each other.
 */
import { RandomStream } from '../../../../sim/base/random/streams.ts';
import type { ServerCommand } from '../../../../sim/model/scenario.ts';
import { TEXT_MAX } from '../../../../sim/base/schema/parameters.ts';
import { valuesFor } from './argumentValues.ts';
import type { ArgumentDoc, CommandDoc } from './commandDocs.ts';

const FORMS_PER_COMMAND = 24;

/** Maps COMMAND DOCS groups to the key placeholders of command templates, such as `<zset>`, where the names differ. */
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

const isExcluded = (command: CommandDoc): boolean =>
  // Skip internal and administrative commands, such as RESTORE-ASKING and PFDEBUG.
  command.flags.some((flag) => flag === 'syscmd' || flag === 'admin') ||
  // MIGRATE needs a second server, and the plan's slot migrations already exercise it.
  command.name === 'MIGRATE' ||
  // Skip keyless commands such as FLUSHALL, which could delete the keys that are checked for lost writes.
  !(command.arguments.some(hasKey) || command.group === 'scripting' || command.name === 'SWAPDB');

/** Generates one random form of a command, or its simplest form if the random stream is null. */
const formOf = (command: CommandDoc, random: RandomStream | null): string => {
  const pick = <Item>(items: readonly Item[]): Item => random?.pick(items) ?? (items[0] as Item);
  // All repeated arguments share one length, so that they match each other and counts such as `numkeys`.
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
    if (flags.includes('optional') && random?.below(optionsOneIn) !== 0) return [];
    return Array.from({ length: flags.includes('multiple') ? length : 1 }, (_, index) => [
      ...(token !== null && (index === 0 || flags.includes('multiple_token')) ? [token] : []),
      ...valueOf(argument),
    ]).flat();
  };
  return [command.name, ...command.arguments.flatMap(wordsOf)].join(' ');
};

export const deriveCommand = (command: CommandDoc): ServerCommand => {
  const random = new RandomStream(`forms/${command.name}`);
  const count = isExcluded(command) ? 0 : FORMS_PER_COMMAND;
  const forms = Array.from({ length: count }, (_, index) => formOf(command, index === 0 ? null : random));
  return {
    name: command.name,
    keyType: keyTypeOf(command),
    adds: command.flags.includes('denyoom'),
    forms: [...new Set(forms)].filter(({ length }) => length <= TEXT_MAX),
  };
};
