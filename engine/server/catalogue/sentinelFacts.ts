/** The commands of a sentinel: those that it shares with servers, and its own. The facts are for access control. */
import type { CommandRow } from '../../commands/command.ts';
import { SENTINEL_COMMANDS } from '../../protocol/sentinelNames.ts';
import type { Behaviour } from '../../versions.ts';
import { COMMAND_FACTS } from './commandFacts.ts';
import { knownCommands, laterFactOf, laterFacts } from './laterCommands.ts';

/** Of the commands that came after Redis 7.0, a sentinel has those of its own and this one. */
const isForSentinels = (name: string): boolean => name.startsWith('sentinel|') || name.startsWith('client|setinfo');
const isLater = (name: string): boolean => laterFactOf(name) !== undefined;

/** Lines in the format of `commandFacts.ts`. */
export const sentinelFacts = (behaviour: Behaviour): readonly string[] => [
  ...laterFacts(behaviour).filter(isForSentinels),
  ...COMMAND_FACTS.filter((fact) => SENTINEL_COMMANDS.includes(fact.slice(0, fact.indexOf(';')))),
  ...SENTINEL_COMMANDS.filter((name) => name.startsWith('sentinel')).map(
    (name) => `${name}; ${name === 'sentinel|help' ? 'slow' : 'admin slow dangerous'}; ;`,
  ),
];

/** Leaves out what a sentinel of that behaviour does not know. */
export const knownToSentinels = (behaviour: Behaviour): ((rows: readonly CommandRow[]) => readonly CommandRow[]) => {
  const known = knownCommands(behaviour);
  return (rows) => known(rows).filter(({ name }) => !isLater(name) || isForSentinels(name));
};
