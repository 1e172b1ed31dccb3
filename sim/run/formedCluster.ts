/**
 * Gives the nodes of a cluster with `isFormed` the nodes.conf that they would have written after its creation. They
 * then start as after a restart of the whole cluster.
 *
 * Source: clusterManagerCommandCreate in redis-cli.c of Redis 7.0, which gives the nodes the config epochs 1, 2, ….
 */
import { bytes, roleWord, versionOf } from '../../engine/index.ts';
import { clusterRolesOf } from '../model/topology/clusterSetup.ts';
import { NODES_SETTING } from '../model/topology/lostFiles.ts';
import { type ClusterPart, type ProcessSpec, directiveOf } from '../model/topology/topology.ts';
import { writeAtStart } from '../world/machine/configFile.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import type { World } from './world.ts';

const ID_LENGTH = 40;
const BUS_PORT_OFFSET = 10_000;

interface Member {
  readonly process: SimProcess;
  readonly spec: ProcessSpec;
  readonly part: ClusterPart;
  readonly id: string;
  /** The shard ID and the config epoch count only for a primary. A replica's line shows those of its primary. */
  readonly shardId: string;
  readonly epoch: number;
}

const lineOf = (member: Member, members: readonly Member[], reader: Member): string => {
  const { process, spec, part, id } = member;
  const primary = part.kind === 'primary' ? member : (members[part.primary] as Member);
  const busPort = Number(directiveOf(spec, 'cluster-port')?.[0] ?? 0) || spec.port + BUS_PORT_OFFSET;
  const shard = versionOf(reader.spec.version).behaviour.knowsShards ? `,,tls-port=0,shard-id=${primary.shardId}` : '';
  return [
    id,
    `${process.machine.address}:${spec.port}@${busPort}${shard}`,
    `${member === reader ? 'myself,' : ''}${roleWord(part.kind)}`,
    primary === member ? '-' : primary.id,
    `0 0 ${primary.epoch} connected`,
    ...(part.kind === 'primary' ? part.slots.map(({ first, last }) => `${first}-${last}`) : []),
  ].join(' ');
};

/**
 * Reports the member's ID before its first start. A node reports the slots of its file before its ID, and observers,
 * which know the ID at a restart, could not otherwise tell which of those slots are its own.
 */
const introduce = ({ process, part, id, epoch }: Member, currentEpoch: number): void => {
  const { program } = process;
  const config = part.kind === 'primary' ? epoch : 0;
  process.program = (host) => {
    if (process.starts === 1) host.note({ kind: 'epoch', name: bytes(id), current: currentEpoch, config });
    program(host);
  };
};

/** Writes the file of each member. The seed decides the IDs, whose order breaks ties between nodes. */
export const writeNodesFiles = (world: World): void => {
  const { topology } = world.scenario;
  const random = world.kernel.streams.named('node IDs');
  const newId = (): string => Array.from({ length: ID_LENGTH }, () => random.below(16).toString(16)).join('');
  const members = clusterRolesOf(topology).map((part, index): Member => {
    const process = world.process(topology.cluster?.create[index] ?? '') as SimProcess;
    return { process, spec: process.spec as ProcessSpec, part, id: newId(), shardId: newId(), epoch: index + 1 };
  });
  for (const reader of members) {
    const lines = members.map((member) => lineOf(member, members, reader));
    const text = `${lines.join('\n')}\nvars currentEpoch ${members.length} lastVoteEpoch 0\n`;
    const [file = 'nodes.conf'] = directiveOf(reader.spec, NODES_SETTING) ?? [];
    writeAtStart(reader.process.directory, bytes(file), bytes(text));
    introduce(reader, members.length);
  }
};
