/**
 * Commands that were added or altered after Redis 7.0, keyed by the version change responsible (`engine/versions.ts`).
 * They apply only to servers with that change. Source: COMMAND's reply of Redis 8.2.3 and 8.8.0 and Valkey 9.1.2, and
 * commands/*.json of Redis 7.2 and 7.4.
 */
import type { CommandFlag, CommandRow } from '../../commands/command.ts';
import type { Behaviour, ChangeName } from '../../versions.ts';
import { asInRedis6 } from './redis6Commands.ts';

/** Metadata of the commands that each version change adds, in the line format of `commandMetadata.ts`. */
const LATER_COMMANDS: Readonly<Partial<Record<ChangeName, readonly string[]>>> = {
  comparesValues: [
    'delex; write string fast; ; RW delete variable_flags > index 1 > range 0 1 0',
    'digest; read string fast; ; RO access > index 1 > range 0 1 0',
  ],
  deletesAcknowledged: [
    'xackdel; write stream fast; ; RW update delete > index 1 > range 0 1 0',
    'xdelex; write stream fast; ; RW delete > index 1 > range 0 1 0',
  ],
  deletesIfEqual: ['delifeq; write string fast; ; RM delete > index 1 > range 0 1 0'],
  expiresFields: [
    'hexpire; write hash fast; ; RW update > index 1 > range 0 1 0',
    'hexpireat; write hash fast; ; RW update > index 1 > range 0 1 0',
    'hpexpire; write hash fast; ; RW update > index 1 > range 0 1 0',
    'hpexpireat; write hash fast; ; RW update > index 1 > range 0 1 0',
    'hpersist; write hash fast; ; RW update > index 1 > range 0 1 0',
    'hexpiretime; read hash fast; ; RO access > index 1 > range 0 1 0',
    'hpexpiretime; read hash fast; ; RO access > index 1 > range 0 1 0',
    'httl; read hash fast; nondeterministic_output; RO access > index 1 > range 0 1 0',
    'hpttl; read hash fast; nondeterministic_output; RO access > index 1 > range 0 1 0',
  ],
  givesEntriesBack: ['xnack; write stream fast; ; RW update > index 1 > range 0 1 0'],
  incrementsWithinBounds: ['increx; write string fast; ; RW access update > index 1 > range 0 1 0'],
  knowsLibraries: [
    'client|no-touch; slow connection; ;',
    'client|setinfo; slow connection; request_policy:all_nodes response_policy:all_succeeded;',
  ],
  knowsProducers: [
    'xcfgset; write stream fast; ; RW update > index 1 > range 0 1 0',
    'xidmprecord; write stream fast; ; RW update > index 1 > range 0 1 0',
  ],
  knowsShards: ['cluster|myshardid; slow; nondeterministic_output;'],
  migratesSlots: ['cancelslotmigrations', 'getslotmigrations', 'migrateslots', 'syncslots'].map(
    (name) => `cluster|${name}; admin slow dangerous; ;`,
  ),
  setsExpiringFields: [
    'hgetdel; write hash fast; ; RW access delete > index 1 > range 0 1 0',
    'hgetex; write hash fast; ; RW access update > index 1 > range 0 1 0',
    'hsetex; write hash fast; ; RW update > index 1 > range 0 1 0',
  ],
  setsKeysTogether: [
    'msetex; write string slow; request_policy:multi_shard response_policy:all_succeeded; OW update > index 1 > keynum 0 1 2',
  ],
  waitsForFiles: ['waitaof; slow blocking connection; request_policy:all_shards response_policy:agg_min;'],
  saysPrimary: ['get-primary-addr-by-name', 'is-primary-down-by-addr', 'primaries', 'primary'].map(
    (name) => `sentinel|${name}; admin slow dangerous; ;`,
  ),
};

type Alteration = Partial<Pick<CommandRow, 'arity'>> & { readonly gains?: CommandFlag; readonly loses?: CommandFlag };

const altered = (names: readonly string[], alteration: Alteration): Readonly<Record<string, Alteration>> =>
  Object.fromEntries(names.map((name) => [name, alteration]));

/** The arities and flags that each version change alters. If two changes alter a command, only the later applies. */
const ALTERED_COMMANDS: Readonly<Partial<Record<ChangeName, Readonly<Record<string, Alteration>>>>> = {
  abortsNested: altered(['multi', 'watch'], { gains: 'no_multi' }),
  answersWhileLoading: altered(['cluster|info', 'cluster|myid', 'cluster|myshardid', 'cluster|nodes'], {
    gains: 'loading',
  }),
  blocksInScripts: altered(['blmove', 'blpop', 'brpop', 'brpoplpush', 'bzpopmax', 'bzpopmin', 'wait'], {
    loses: 'noscript',
  }),
  expiresFieldsWhenFull: altered(['hexpire', 'hexpireat', 'hpexpire', 'hpexpireat'], { loses: 'denyoom' }),
  mapsWhileLoading: altered(['cluster|shards', 'cluster|slots'], { gains: 'loading' }),
  ranksWithScore: altered(['zrank', 'zrevrank'], { arity: -3 }),
  replicatesSetSlot: altered(['cluster|setslot'], { gains: 'may_replicate' }),
  waitsInScripts: altered(['wait', 'waitaof'], { gains: 'blocking', loses: 'noscript' }),
};

const CHANGES_WITH_COMMANDS = Object.entries(LATER_COMMANDS) as readonly (readonly [ChangeName, readonly string[]])[];

const nameOf = (fact: string): string => fact.slice(0, fact.indexOf(';'));

const FACTS_BY_NAME: ReadonlyMap<string, string> = new Map(
  CHANGES_WITH_COMMANDS.flatMap(([, facts]) => facts.map((fact) => [nameOf(fact), fact] as const)),
);

export const laterMetadataLineOf = (name: string): string | undefined => FACTS_BY_NAME.get(name);

/** Returns the metadata lines of the server and sentinel commands that a version has in addition to Redis 7.0's. */
export const laterMetadataLines = (behaviour: Behaviour): readonly string[] =>
  CHANGES_WITH_COMMANDS.flatMap(([change, facts]) => (behaviour[change] ? facts : []));

/**
 * Returns a function that adapts command definitions to a version: it drops unknown commands, and adjusts arities and
 * flags.
 */
export const knownCommands = (behaviour: Behaviour): ((rows: readonly CommandRow[]) => readonly CommandRow[]) => {
  const unknown = new Set(
    CHANGES_WITH_COMMANDS.flatMap(([change, facts]) => (behaviour[change] ? [] : facts.map(nameOf))),
  );
  const alterations = new Map(
    Object.entries(ALTERED_COMMANDS).flatMap(([change, commands]) =>
      behaviour[change as ChangeName] ? Object.entries(commands) : [],
    ),
  );
  if (!behaviour.refusesStalePing) alterations.set('ping', { gains: 'stale' });
  return (rows) =>
    (behaviour.hasRedis7Commands ? rows : asInRedis6(rows))
      .filter(({ name }) => !unknown.has(name))
      .map((row) => {
        const alteration = alterations.get(row.name);
        return alteration === undefined ? row : alter(row, alteration);
      });
};

const alter = (row: CommandRow, { arity = row.arity, gains, loses }: Alteration): CommandRow => ({
  ...row,
  arity,
  flags: [...row.flags.filter((flag) => flag !== loses), ...(gains === undefined ? [] : [gains])],
});
