/**
 * Reads the lines of a nodes.conf: a cluster's nodes, the slots of each, and the primaries of replicas.
 *
 * Invariant: in the result of `readCluster`, every slot has one owner, and primaries come before replicas.
 * Source: clusterLoadConfig and clusterGenNodesDescription in cluster.c of Redis 7.0, read for the format.
 */
import { SLOTS, roleOfWord } from '../../../../engine/index.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { type LocatedText, formatLocation, locatedError } from '../sourceLocation.ts';
import type { SlotRange } from '../../../model/topology/topology.ts';
import { TOPOLOGY_MACHINES_MAX } from '../../../model/topology/topology.ts';
import { CONF_SIZE_MAX } from './redisConf.ts';

export interface Node {
  readonly id: string;
  readonly host: string;
  readonly hostname: string;
  readonly port: number;
  readonly flags: readonly string[];
  /** The node ID of this node's primary, or null if this node is a primary. */
  readonly follows: string | null;
  readonly slots: readonly SlotRange[];
  readonly at: LocatedText;
}

const BUS_PORT_ABOVE = 10_000;
const PORT_MAX = 65_535;
/** Flags of nodes whose identity or address was unknown when nodes.conf was written. These nodes are ignored. */
const UNKNOWN: readonly string[] = ['handshake', 'noaddr'];

/**
 * Reads the nodes from the first nodes.conf, and checks that the other files are from the same cluster. Throws
 * `ScenarioError`.
 */
export const readCluster = (files: readonly DeploymentFile[], warn: (warning: Sentence) => void): readonly Node[] => {
  const [first, ...others] = files;
  if (first === undefined) throw locatedError({ line: 1, key: 'file' }, '', said`no nodes.conf was given`);
  const nodes = ordered(readNodes(first, warn), first.file);
  for (const other of others) checkSameCluster(nodes, readNodes(other, warn), first.file, other.file);
  return nodes;
};

const readNodes = ({ file, text }: DeploymentFile, warn: (warning: Sentence) => void): readonly Node[] => {
  if (text.length > CONF_SIZE_MAX)
    throw locatedError({ line: 1, key: 'file' }, file, said`larger than ${CONF_SIZE_MAX} characters`);
  const nodes: Node[] = [];
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const words = line.trim().split(/\s+/);
    if (line.trim() === '' || words[0] === 'vars' || line.startsWith('#')) continue;
    const node = readNode(words, { file, line: index + 1, key: (words[0] ?? '').slice(0, 12), text: line }, warn);
    if (node === null) continue;
    if (nodes.some(({ id }) => id === node.id)) throw locatedError(node.at, file, said`is listed twice`);
    if (nodes.length === TOPOLOGY_MACHINES_MAX)
      throw locatedError(node.at, file, said`more than ${TOPOLOGY_MACHINES_MAX} nodes`);
    nodes.push(node);
  }
  return nodes;
};

/**
 * Parses one line of nodes.conf. Returns null, with a warning, for a node in handshake or without an address or role.
 */
const readNode = (words: readonly string[], at: LocatedText, warn: (warning: Sentence) => void): Node | null => {
  const [id = '', address = '', flagText = '', primary = ''] = words;
  const file = at.file ?? '';
  const [, host = '', port = '', busPort = '', hostname = ''] =
    /^(.*):(\d{1,5})(?:@(\d{1,5}))?(?:,([^,]*).*)?$/.exec(address) ?? [];
  if (!/^[0-9a-f]{40}$/.test(id) || port === '' || Number(port) > PORT_MAX || words.length < 8)
    throw locatedError(at, file, said`is not a valid nodes.conf line`);
  const flags = flagText.split(',');
  const role = flags.map(roleOfWord).find((word) => word !== null);
  if (flags.some((flag) => UNKNOWN.includes(flag)) || role === undefined) {
    warn(said`${file}:${at.line}: ${at.key}: is flagged ${flagText} and is ignored`);
    return null;
  }
  // The cluster bus port may be missing, because nodes.conf did not include it before Redis 4.
  if (busPort !== '' && Number(busPort) !== Number(port) + BUS_PORT_ABOVE) {
    throw locatedError(
      at,
      file,
      said`bus port ${busPort} is not ${port} + ${BUS_PORT_ABOVE}, which is not supported yet`,
    );
  }
  if (flags.includes('fail') || flags.includes('fail?'))
    warn(said`${file}:${at.line}: ${at.key}: was down (${flagText}), but is running in the simulation`);
  if (role === 'replica' && !/^[0-9a-f]{40}$/.test(primary))
    throw locatedError(at, file, said`is a replica without a primary`);
  return {
    id,
    host,
    hostname,
    port: Number(port),
    flags,
    follows: role === 'replica' ? primary : null,
    at,
    slots: words.slice(8).flatMap((word) => slotRange(word, at, warn)),
  };
};

const slotRange = (word: string, at: LocatedText, warn: (warning: Sentence) => void): readonly SlotRange[] => {
  if (word.startsWith('[')) {
    warn(said`${formatLocation(at, '')}: slot ${word} was being migrated; the migration is ignored`);
    return [];
  }
  const [, from = '', to = from] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(word) ?? [];
  const [first, last] = [Number(from), Number(to)];
  if (from === '' || first > last || last >= SLOTS)
    throw locatedError(at, at.file ?? '', said`'${word}' is not a valid slot range`);
  return [{ first, last }];
};

/** Sorts the nodes: primaries in slot order, then replicas. Throws unless every slot has exactly one owner. */
const ordered = (nodes: readonly Node[], file: string): readonly Node[] => {
  const owner = new Map<number, Node>();
  for (const node of nodes) {
    if (node.follows !== null && nodes.find(({ id }) => id === node.follows)?.follows !== null) {
      throw locatedError(
        node.at,
        file,
        said`replicates from ${node.follows.slice(0, 12)}, which is not a primary in this file`,
      );
    }
    for (const { first, last } of node.slots) {
      for (let slot = first; slot <= last; slot++) {
        const other = owner.get(slot);
        if (other !== undefined)
          throw locatedError(node.at, file, said`slot ${slot} is also assigned to ${other.at.key}`);
        owner.set(slot, node);
      }
    }
  }
  for (let slot = 0; slot < SLOTS; slot++) {
    if (!owner.has(slot)) {
      throw locatedError(
        { line: 1, key: 'slots' },
        file,
        said`slot ${slot} is not assigned to any node, so the cluster would not come up`,
      );
    }
  }
  const place = ({ slots }: Node): number => slots[0]?.first ?? SLOTS;
  return [...nodes].sort(
    (one, other) =>
      Number(one.follows !== null) - Number(other.follows !== null) ||
      place(one) - place(other) ||
      (one.id < other.id ? -1 : 1),
  );
};

const checkSameCluster = (nodes: readonly Node[], others: readonly Node[], file: string, otherFile: string): void => {
  const unknownNode = others.find(({ id }) => !nodes.some((node) => node.id === id));
  if (unknownNode !== undefined)
    throw locatedError(unknownNode.at, otherFile, said`is not in ${file}: the two files are not from the same cluster`);
};
