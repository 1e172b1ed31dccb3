/**
 * Handles containers that all use the host's network, and whose sentinels or cluster give clients a loopback address.
 * Only clients on that host can work, so the machine's address replaces the loopback, as for configuration files.
 */
import { said } from '../../../../engine/core/said.ts';
import { isLoopback } from '../../../model/topology/addresses.ts';
import {
  type ProcessSpec,
  type Topology,
  directiveOf,
  isClusterNode,
  passwordOf,
} from '../../../model/topology/topology.ts';
import { withLoopbackReplaced, withRemoteAccess } from '../conf/oneMachine.ts';
import { SCRIPT_NOT_RERUN } from '../images/installation.ts';
import type { ComposeNode } from './composeNode.ts';
import type { ComposeReader } from './composeReader.ts';

type Servers = Pick<Topology, 'machines' | 'processes' | 'isLocal'>;

/** Whether a server accepts only clients on its own machine. */
const isClosed = (process: ProcessSpec): boolean =>
  directiveOf(process, 'bind')
    ?.flatMap((words) => words.split(' '))
    .every((word) => isLoopback(word.replace(/^-/, ''))) === true ||
  (directiveOf(process, 'protected-mode')?.[0] === 'yes' && passwordOf(process) === null);

export const withHostLoopback = (reader: ComposeReader, nodes: readonly ComposeNode[], servers: Servers): Servers => {
  const { machines, processes } = servers;
  const [[host], [first]] = [machines, nodes];
  const announces = processes.some(
    (process) =>
      (process.kind === 'sentinel' || isClusterNode(process)) &&
      (isClosed(process) || process.directives.some(([name, ...words]) => name !== 'bind' && words.some(isLoopback))),
  );
  if (!host || !first || !announces || !nodes.every(({ service }) => service.place.isOnHost)) return servers;
  reader.warn(
    first.service.line,
    `${first.service.path}.network_mode`,
    said`the servers use the host's loopback, so clients are assumed to run on that host`,
  );
  // A script that ran again would write the loopback address again.
  for (const { script, service } of nodes)
    if (script !== undefined) reader.warn(service.line, service.path, SCRIPT_NOT_RERUN);
  return {
    machines,
    processes: processes.map((process) => {
      const { entrypoint, ...rest } = process;
      const directives = (isClosed(process) ? withRemoteAccess : withLoopbackReplaced)(
        host.address,
        process.directives,
      );
      return { ...(entrypoint?.script === undefined ? process : rest), directives };
    }),
    ...(processes.every((process) => process.kind !== 'redis' || isClosed(process)) && { isLocal: true }),
  };
};
