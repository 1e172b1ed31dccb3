/**
 * Reports the containers that are not simulated but send commands to the servers: set-up services, Jobs, sidecars and
 * hooks.
 *
 * Invariant: a container that may change data, roles or settings is an omission.
 */
import { said } from '../../../../engine/core/said.ts';
import type { Erasure, Topology } from '../../../model/topology/topology.ts';
import { omitted } from '../omitted.ts';
import { withWarnings } from '../warnings.ts';
import { type ScriptCommand, commandsSentBy } from './sentCommands.ts';

/** A script that a container other than a server runs. */
export interface SendingScript {
  /** The name of its service or Kubernetes object. */
  readonly name: string;
  /** Its place in the files, such as `compose.yaml:9: services.setup`. */
  readonly origin: string;
  /** The command line, followed by the scripts that it names. */
  readonly script: string;
  /** The text of its environment variables, which may name a server. */
  readonly environment: string;
  /** Whether every deployment runs it again. */
  readonly isRepeated: boolean;
  /** Whether it may be a script of a known chart. The chart's model includes those, and none of them flushes. */
  readonly mayBeModelled?: boolean;
}

const NAMED_MAX = 4;

/** Returns the data nodes that a command goes to, as far as the sender's text shows. */
const receiversOf = (
  { processes }: Topology,
  { script, environment }: SendingScript,
  { host }: ScriptCommand,
): string[] => {
  const words = new Set((host === null || host.includes('$') ? `${script} ${environment}` : host).split(/[^\w.-]+/));
  const isNamed = (name: string): boolean => words.has(name) || words.has(name.replace(/-\d+$/, ''));
  return processes.flatMap(({ kind, name, aliases, services = [] }) =>
    kind === 'redis' && [name, ...aliases, ...services].some(isNamed) ? name : [],
  );
};

export const withSenders = (topology: Topology, senders: readonly SendingScript[]): Topology => {
  const found = senders.map((sender) => ({
    sender,
    commands: commandsSentBy(sender.script).filter(
      ({ name }) => sender.mayBeModelled !== true || name?.startsWith('FLUSH') === true,
    ),
  }));
  const warnings = found.flatMap(({ sender, commands }) => {
    const names = [...new Set(commands.flatMap(({ name }) => name ?? []))];
    const shown = [...names.slice(0, NAMED_MAX), ...(names.length > NAMED_MAX ? ['…'] : [])];
    const what = names.length === 0 ? said`unknown commands` : shown.join(', ');
    return commands.length === 0
      ? []
      : omitted('script', said`${sender.origin}: sends ${what} to Redis, which is not simulated`);
  });
  const erasures = found.flatMap(({ sender, commands }): readonly Erasure[] => {
    const flushes = commands.filter(({ erases }) => erases && sender.isRepeated);
    const nodes = [...new Set(flushes.flatMap((command) => receiversOf(topology, sender, command)))];
    return nodes.length === 0
      ? []
      : [{ by: sender.name, origin: sender.origin, command: flushes[0]?.name ?? '', nodes }];
  });
  return {
    ...withWarnings(topology, [...new Map(warnings.map((one) => [String(one), one])).values()]),
    ...(erasures.length > 0 && { erasures }),
  };
};
