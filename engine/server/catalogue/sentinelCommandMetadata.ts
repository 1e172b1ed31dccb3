/** The commands of a sentinel, both its own and those shared with servers, and their metadata for access control. */
import type { CommandRow } from '../../commands/command.ts';
import { SENTINEL_COMMANDS } from '../../protocol/sentinelNames.ts';
import type { Behaviour } from '../../versions.ts';
import { COMMAND_METADATA } from './commandMetadata.ts';
import { knownCommands, laterMetadataLineOf, laterMetadataLines } from './laterCommands.ts';

/** Returns whether a command added after Redis 7.0 is available on sentinels. */
const isForSentinels = (name: string): boolean => name.startsWith('sentinel|') || name.startsWith('client|setinfo');
const isLater = (name: string): boolean => laterMetadataLineOf(name) !== undefined;

/** Returns the metadata of a sentinel's commands, in the line format of `commandMetadata.ts`. */
export const sentinelCommandMetadata = (behaviour: Behaviour): readonly string[] => [
  ...laterMetadataLines(behaviour).filter(isForSentinels),
  ...COMMAND_METADATA.filter((fact) => SENTINEL_COMMANDS.includes(fact.slice(0, fact.indexOf(';')))),
  ...SENTINEL_COMMANDS.filter((name) => name.startsWith('sentinel')).map(
    (name) => `${name}; ${name === 'sentinel|help' ? 'slow' : 'admin slow dangerous'}; ;`,
  ),
];

/** Returns a function that drops the commands that a sentinel of the given version does not have. */
export const knownToSentinels = (behaviour: Behaviour): ((rows: readonly CommandRow[]) => readonly CommandRow[]) => {
  const known = knownCommands(behaviour);
  return (rows) => known(rows).filter(({ name }) => !isLater(name) || isForSentinels(name));
};
