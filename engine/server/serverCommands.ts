/** All commands of a data node, with the names that `rename-command` gives them. */
import type { Client } from '../commands/client.ts';
import type { CommandRow } from '../commands/command.ts';
import { pubsubCommands } from '../commands/pubsub/pubsubCommands.ts';
import { clusterCommands } from '../cluster/clusterCommands.ts';
import { withSlotMigrations } from '../cluster/migration/migrationCommands.ts';
import { replicationCommands } from '../replication/replicationCommands.ts';
import type { ReplicationServices } from '../replication/services.ts';
import { aclCommands } from './access/aclCommands.ts';
import { adminCommands } from './adminCommands.ts';
import { commandCommands } from './catalogue/commandCommands.ts';
import { CommandTable } from './catalogue/commandTable.ts';
import { knownCommands } from './catalogue/laterCommands.ts';
import { clientCommands } from './clients/clientCommands.ts';
import { sessionCommands } from './clients/sessionCommands.ts';
import { transactionCommands } from './clients/transactions.ts';
import { waitCommands } from './clients/waitCommands.ts';
import { withClusterRestrictions } from './cluster/clusterLimits.ts';
import { configCommands, rewriteConfigFile } from './config/configCommands.ts';
import { directiveError } from './config/configFile.ts';
import { dataCommands } from './dataCommands.ts';
import { debugCommands } from './observe/debugCommands.ts';
import type { MachineFigures } from './observe/machineInfo.ts';
import { moduleCommands } from './moduleCommands.ts';
import { observingCommands } from './observe/observingCommands.ts';
import { persistenceCommands } from './persistence/persistenceCommands.ts';
import type { ServerComponents } from './serverComponents.ts';

export interface CommandServices {
  readonly replication: ReplicationServices;
  /** Reads the metrics of the real machine, or null if the server does not run on one. */
  readonly machine: (() => MachineFigures) | null;
  /** Documentation for COMMAND DOCS. */
  readonly commandDocs: readonly string[];
  /** Ends a client's MONITOR and tracking modes, for RESET. */
  forget(client: Client): void;
}

/** Builds a data node's command table. Throws `ConfigError` for an invalid `rename-command`. */
export const serverCommands = (parts: ServerComponents, services: CommandServices): CommandTable => {
  const { clusterMode, config, migrations } = parts;
  const known = knownCommands(parts.behaviour);
  const table = new CommandTable(
    [...dataCommands, migrations.commands, ...serverFamilies(parts, services)],
    clusterMode === null ? known : (rows) => withClusterRestrictions(known(rows)),
  );
  for (const { directive, from, to } of config.renames) {
    const problem = table.rename(from, to);
    if (problem !== null) throw directiveError(directive, problem);
  }
  return table;
};

/** Returns the command families that depend on server components as well as the dataset. */
const serverFamilies = (
  parts: ServerComponents,
  { replication, machine, commandDocs, forget }: CommandServices,
): readonly (readonly CommandRow[])[] => {
  const { clusterMode, config, dispatch, ending, pubsub, replicaSide, watches } = parts;
  const commands = (): typeof dispatch.commands => dispatch.commands;
  const cluster = clusterMode?.cluster ?? null;
  return [
    sessionCommands({
      config,
      pubsub,
      watches,
      mode: clusterMode === null ? 'standalone' : 'cluster',
      role: () => (replicaSide.primary === null ? 'primary' : 'replica'),
      forget,
    }),
    waitCommands(parts),
    moduleCommands,
    ...observingCommands({ ...parts, commands }),
    pubsubCommands(pubsub, clusterMode?.publish ?? null),
    parts.scripting.commands,
    transactionCommands(dispatch, watches),
    clientCommands(config.acl, parts.state, parts.drop),
    replicationCommands(replication, parts.primarySide, replicaSide, parts.failover),
    withSlotMigrations(parts.slotMigrations, clusterCommands(cluster)),
    aclCommands({ ...parts, commands }),
    adminCommands({ ...parts, machine, shutdownMs: () => ending.leftMs() }),
    debugCommands({ ...parts, cluster, rewriteConfig: (forcesAll) => rewriteConfigFile(parts, forcesAll) }),
    configCommands(parts),
    commandCommands(commands, commandDocs),
    persistenceCommands({
      host: parts.host,
      saver: replication.saver,
      persistence: parts.persistence,
      shutdown: ending,
      isCluster: cluster !== null,
      isInTransaction: () => dispatch.isInTransaction,
      busyReply: () => dispatch.suspension.busyNow,
    }),
  ];
};
