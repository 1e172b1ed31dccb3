/** Lists the commands of a version without starting a server. A test compares the list with the servers' tables. */
import type { Version } from '../../versions.ts';
import { COMMAND_DOCS } from './commandDocs.ts';
import { COMMAND_METADATA } from './commandMetadata.ts';
import { laterMetadataLines } from './laterCommands.ts';

interface Docs {
  readonly since: string;
  readonly subcommands?: Readonly<Record<string, Docs>>;
}

const addedInRedis7 = (): readonly string[] =>
  COMMAND_DOCS.map((line) => JSON.parse(line) as readonly [string, Docs])
    .flatMap((command) => [command, ...Object.entries(command[1].subcommands ?? {})])
    .flatMap(([name, { since }]) => (since === '7.0.0' ? name : []));

/** Returns the lower-case names of the commands, and of their subcommands in the form `client|list`. */
export const commandNames = ({ behaviour }: Version): ReadonlySet<string> => {
  const later = new Set(behaviour.hasRedis7Commands ? [] : addedInRedis7());
  const names = [...COMMAND_METADATA, ...laterMetadataLines(behaviour)].map((line) => line.slice(0, line.indexOf(';')));
  return new Set(names.filter((name) => !later.has(name)));
};
