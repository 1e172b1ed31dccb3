/** Maps the identifiers of processes (addresses, names, aliases and cluster node IDs) to process names. */
import type { Note } from '../../engine/core/notes.ts';
import type { PlayedRun } from './play.ts';
import type { Recording } from './recording.ts';
import { BETWEEN_SERVERS } from '../../sim/model/proxy/proxyConfig.ts';
import { allProcesses } from '../../sim/model/topology/proxies.ts';

const CLUSTER_ID_LENGTH = 40;

/** Returns every identifier by which a node may refer to a process, paired with the process's name. */
export const namesOf = ({
  scenario: { topology },
  recording,
}: Pick<PlayedRun, 'scenario' | 'recording'>): readonly (readonly [string, string])[] => {
  const endpoints = allProcesses(topology).flatMap(({ name, machine, port, aliases }) => {
    const address = topology.machines.find((candidate) => candidate.name === machine)?.address;
    return [...aliases, name, ...(address === undefined ? [] : [address])].map(
      (host) => [`${host}:${port}`, name] as const,
    );
  });
  return [
    ...endpoints,
    ...clusterIds(recording),
    ...(topology.proxies === undefined ? [] : routes(recording, endpoints)),
  ];
};

/** Translates lists of endpoints into lists of names, since a proxy may route to several servers at once. */
const routes = (
  recording: Recording,
  endpoints: readonly (readonly [string, string])[],
): readonly (readonly [string, string])[] => {
  const names = new Map(endpoints);
  const found = new Map<string, string>();
  for (const [, detail] of recording.detailed()) {
    const note = detail['note'] as Note | undefined;
    const servers = note?.kind === 'belief' ? (note.primary?.split(BETWEEN_SERVERS) ?? []) : [];
    if (servers.length > 1)
      found.set(
        servers.join(BETWEEN_SERVERS),
        servers.map((endpoint) => names.get(endpoint) ?? endpoint).join(BETWEEN_SERVERS),
      );
  }
  return [...found];
};

/** Returns the cluster node IDs, which each node reports in its epoch events. */
const clusterIds = (recording: Recording): readonly (readonly [string, string])[] => {
  const ids = new Map<string, string>();
  for (const [row, detail] of recording.detailed()) {
    const note = detail['note'] as Note | undefined;
    if (note?.kind === 'epoch' && !ids.has(note.name)) ids.set(note.name, recording.nodeName(row));
  }
  return [...ids].filter(([id]) => id.length === CLUSTER_ID_LENGTH);
};

/** Returns the sentinel IDs, which each sentinel reports when it votes. */
export const voterIds = (recording: Recording): readonly (readonly [string, string])[] =>
  [...recording.detailed()].flatMap(([row, detail]) => {
    const note = detail['note'] as Note | undefined;
    return note?.kind === 'vote' ? [[note.voter, recording.nodeName(row)] as const] : [];
  });
