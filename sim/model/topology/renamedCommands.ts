/** Finds commands that sentinels need but that data nodes have renamed or disabled. */
import { COMMAND_SLAVEOF } from '../../../engine/index.ts';
import type { ProcessSpec, Topology } from './topology.ts';

/** The commands that a sentinel needs for a failover. */
const FAILOVER_COMMANDS: readonly string[] = [
  COMMAND_SLAVEOF.toUpperCase(),
  'CONFIG',
  'CLIENT',
  'EXEC',
  'INFO',
  'PING',
];

export interface RenamedCommand {
  readonly command: string;
  /** The command's new name, which must be treated as a secret. Empty if the command is disabled. */
  readonly to: string;
  readonly nodes: readonly ProcessSpec[];
}

/** Returns the renamed commands for which some sentinel lacks a matching `sentinel rename-command`. */
export const renamesUnknownToSentinels = ({ processes }: Topology): readonly RenamedCommand[] =>
  FAILOVER_COMMANDS.flatMap((command) => {
    const nameOn = ({ directives }: ProcessSpec): string | undefined =>
      directives.findLast(([word, from = '']) => word === 'rename-command' && from.toUpperCase() === command)?.[2];
    const nodes = processes.filter((process) => process.kind === 'redis' && nameOn(process) !== undefined);
    const to = nodes[0] === undefined ? undefined : nameOn(nodes[0]);
    const knows = ({ directives }: ProcessSpec): boolean =>
      directives.some(
        ([, option, , from = '', name]) => option === 'rename-command' && from.toUpperCase() === command && name === to,
      );
    const sentinels = processes.filter(({ kind }) => kind === 'sentinel');
    return to === undefined || sentinels.every(knows) ? [] : [{ command, to, nodes }];
  });
