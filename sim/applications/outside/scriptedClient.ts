/** A client that sends given commands at given times, as a person at a console would. */
import { bytes, encodeCommand } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Arrival, OutsideSpec } from '../../model/results/recordings.ts';
import type { Topology } from '../../model/topology/topology.ts';

/**
 * A scheduled command. `line` holds space-separated arguments, and is sent `times` times (default 1) in one pipeline.
 */
export type ScriptedCommand = readonly [ms: number, server: string, line: string, times?: number];

/**
 * Builds a scripted client. It connects to a server `leadMs` before its first command there. The commands after each
 * time in `reconnectsMs` use new connections; it never reconnects otherwise.
 */
export const scriptedClient = (
  name: string,
  { machines, processes }: Topology,
  leadMs: number,
  commands: readonly ScriptedCommand[],
  reconnectsMs: readonly number[] = [],
): OutsideSpec => {
  const connectionKey = ([ms, server]: ScriptedCommand): string =>
    `${server} ${reconnectsMs.filter((reconnectMs) => reconnectMs <= ms).length}`;
  const used = [...new Set(commands.map(connectionKey))];
  const connect = (key: string, connection: number): Arrival => {
    const [firstMs = 0, server] = commands.find((command) => connectionKey(command) === key) ?? [];
    const process = processes.find((candidate) => candidate.name === server);
    const machine = machines.find((candidate) => candidate.name === process?.machine);
    return [
      Math.max(1, firstMs - leadMs) * MICROS_PER_MS,
      'connect',
      connection,
      bytes(machine?.address ?? ''),
      process?.port ?? 0,
    ];
  };
  const send = ([ms, server, line, times = 1]: ScriptedCommand): Arrival => [
    ms * MICROS_PER_MS,
    'write',
    used.indexOf(connectionKey([ms, server, line])),
    bytes(encodeCommand(line.split(' ').map((word) => bytes(word))).repeat(times)),
  ];
  return {
    name,
    zone: machines[0]?.zone ?? '',
    arrivals: [...used.map(connect), ...commands.map(send)].sort(([one], [other]) => one - other),
  };
};
