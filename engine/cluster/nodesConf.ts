/**
 * Reads and writes nodes.conf, a node's persistent cluster state. It has one line per node, then a `vars` line.
 *
 *     <name> <ip>:<port>@<bus port>[,<hostname>] <flags> <primary or -> <ping sent> <pong received> <config epoch> <link> <slots…>
 *     vars currentEpoch <epoch> lastVoteEpoch <epoch>
 *
 * Since Redis 7.2, more fields follow the hostname, which may be empty: `,,tls-port=0,shard-id=<id>`.
 * Source: clusterLoadConfig, clusterGenNodesDescription in cluster.c of Redis 7.0.
 */
import { type Bytes, EMPTY, bytes } from '../core/bytes.ts';
import { ConfigError } from '../core/errors.ts';
import { parseSafeInteger } from '../core/integers.ts';
import { roleWord } from '../protocol/wireNames.ts';
import { NODE_NAME_LENGTH } from './busWire.ts';
import { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';
import { SLOTS } from './slots.ts';

/** Returns a node's line for CLUSTER NODES or nodes.conf. */
export const describeNode = (state: ClusterState, node: ClusterNode, isForFile = false): Bytes => {
  const link = node.link !== null || node.isMyself ? 'connected' : 'disconnected';
  const words = [
    node.name,
    `${node.ip}:${node.port}@${node.busPort}${isForFile ? addressSuffix(state, node) : node.hostname === EMPTY ? '' : `,${node.hostname}`}`,
    formatFlags(node),
    node.primary?.name ?? '-',
    String(node.pingSentMs),
    String(node.pongReceivedMs),
    String(epochOf(node)),
    link,
  ];
  for (const [first, last] of node.slots.ranges()) words.push(first === last ? String(first) : `${first}-${last}`);
  if (node.isMyself) {
    const moving = new Map<number, string>();
    for (const [slot, to] of state.migratingTo) moving.set(slot, `[${slot}->-${to.name}]`);
    for (const [slot, from] of state.importingFrom) moving.set(slot, `[${slot}-<-${from.name}]`);
    words.push(...[...moving].sort(([left], [right]) => left - right).map(([, word]) => word));
  }
  return bytes(words.join(' '));
};

/** Returns the fields that follow a node's address in nodes.conf: its hostname, TLS port and shard ID. */
const addressSuffix = ({ knowsShards }: ClusterState, { hostname, shard }: ClusterNode): string => {
  if (!knowsShards) return hostname === EMPTY ? '' : `,${hostname}`;
  return `,${hostname},tls-port=0${shard === EMPTY ? '' : `,${SHARD_FIELD}${shard}`}`;
};

const SHARD_FIELD = 'shard-id=';

/** Returns the config epoch to show for a node. A replica shows its primary's epoch. */
const epochOf = (node: ClusterNode): number =>
  !node.isPrimary && node.primary !== null ? node.primary.configEpoch : node.configEpoch;

/** Returns a node's flags in the order that Redis writes them, such as `myself,master`. */
const formatFlags = (node: ClusterNode): string => {
  const words: string[] = [];
  if (node.isMyself) words.push('myself');
  // A node's role is unknown until its handshake completes.
  if (!node.isHandshake) words.push(roleWord(node.role));
  if (node.isPfail) words.push('fail?');
  if (node.isFail) words.push('fail');
  if (node.isHandshake) words.push('handshake');
  if (node.hasNoAddress) words.push('noaddr');
  if (node.neverFailsOver) words.push('nofailover');
  return words.join(',');
};

/** Returns the node lines for CLUSTER NODES or nodes.conf. The file omits nodes that are still in a handshake. */
export const describeNodes = (state: ClusterState, isForFile = false): Bytes =>
  bytes(
    [...state.nodes.values()]
      .filter((node) => !isForFile || !node.isHandshake)
      .map((node) => `${describeNode(state, node, isForFile)}\n`)
      .join(''),
  );

export const nodesConfText = (state: ClusterState): Bytes =>
  bytes(`${describeNodes(state, true)}vars currentEpoch ${state.currentEpoch} lastVoteEpoch ${state.lastVoteEpoch}\n`);

/** Returns the ID of the `myself` node in nodes.conf. Throws `ConfigError` if the ID is invalid or missing. */
export const ownName = (text: Bytes, file: string): Bytes => {
  for (const { words, place } of linesOf(text, file)) {
    if (words[0] === 'vars') continue;
    if ((words[2] ?? '').split(',').includes('myself')) return nameOf(words[0] as Bytes, place);
  }
  throw corruptionError(`all of ${file}`, 'nobody is called myself');
};

interface Line {
  readonly words: readonly Bytes[];
  readonly place: string;
}

function* linesOf(text: Bytes, file: string): Generator<Line, void> {
  const lines = text.split('\n');
  for (let index = 0; index < lines.length; index++) {
    const line = (lines[index] as string).trim();
    if (line !== '')
      yield { words: line.split(/ +/) as Bytes[], place: `line ${index + 1} of ${file}: '${line.slice(0, 80)}'` };
  }
}

const corruptionError = (location: string, why: string): ConfigError =>
  new ConfigError(`Unrecoverable error: corrupted cluster config file, ${location}: ${why}`);

const nameOf = (word: Bytes, location: string): Bytes => {
  if (word.length !== NODE_NAME_LENGTH || !/^[0-9a-f]+$/.test(word))
    throw corruptionError(location, `'${word}' is no node name`);
  return word;
};

const numberOf = (word: string | undefined, location: string): number => {
  const value = parseSafeInteger(bytes(word ?? ''));
  if (value === null || value < 0) throw corruptionError(location, `'${word ?? ''}' is no number`);
  return value;
};

/** Loads nodes.conf into a new state, which must have the file's `myself` ID. Throws `ConfigError` for a bad line. */
export const loadNodesConf = (state: ClusterState, text: Bytes, file: string): void => {
  if (text !== EMPTY && !text.endsWith('\n')) throw corruptionError(`the end of ${file}`, 'the last line is cut off');
  for (const { words, place } of linesOf(text, file)) {
    if (words[0] === 'vars') loadVars(state, words, place);
    else loadNode(state, words, place);
  }
  // The current epoch must be at least as high as every config epoch.
  for (const node of state.nodes.values()) state.currentEpoch = Math.max(state.currentEpoch, node.configEpoch);
};

const loadVars = (state: ClusterState, words: readonly Bytes[], location: string): void => {
  if (words.length % 2 === 0) throw corruptionError(location, 'a variable without a value');
  for (let index = 1; index < words.length; index += 2) {
    const value = numberOf(words[index + 1], location);
    if (words[index] === 'currentEpoch') state.currentEpoch = value;
    else if (words[index] === 'lastVoteEpoch') state.lastVoteEpoch = value;
  }
};

const FIELDS_MIN = 8;

const loadNode = (state: ClusterState, words: readonly Bytes[], location: string): void => {
  if (words.length < FIELDS_MIN) throw corruptionError(location, 'too few words');
  const [name, address, flags, primary, pingSent, pongReceived, configEpoch] = words as readonly [
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
  ];
  const node = getOrAddNode(state, nameOf(name, location));
  const match = /^([^@,]*):([0-9]+)(?:@([0-9]+))?(?:,([^,]*))?/.exec(address);
  if (match === null) throw corruptionError(location, `'${address}' is no address`);
  node.ip = bytes(match[1] as string);
  node.port = numberOf(match[2], location);
  node.busPort = match[3] === undefined ? node.port + 10_000 : numberOf(match[3], location);
  node.hostname = bytes(match[4] ?? '');
  const shard = address.split(',').find((field) => field.startsWith(SHARD_FIELD));
  if (shard !== undefined) node.shard = nameOf(bytes(shard.slice(SHARD_FIELD.length)), location);
  loadFlags(state, node, flags, location);
  if (primary !== '-') state.setPrimaryOf(node, getOrAddNode(state, nameOf(primary, location)));
  if (numberOf(pingSent, location) > 0) node.pingSentMs = state.nowMs;
  if (numberOf(pongReceived, location) > 0) node.pongReceivedMs = state.nowMs;
  const epoch = numberOf(configEpoch, location);
  // A replica's line shows its primary's epoch. The replica gets its own epoch only when it is promoted.
  node.configEpoch = node.isPrimary || node.primary === null ? epoch : 0;
  for (const word of words.slice(FIELDS_MIN)) loadSlots(state, node, word, location);
};

const getOrAddNode = (state: ClusterState, name: Bytes): ClusterNode => {
  const known = state.nodes.get(name);
  if (known !== undefined) return known;
  const node = new ClusterNode(name, state.nowMs);
  state.addNode(node);
  return node;
};

const loadFlags = (state: ClusterState, node: ClusterNode, flags: Bytes, location: string): void => {
  for (const flag of flags.split(',')) {
    switch (flag) {
      case 'myself':
        if (node !== state.myself) throw corruptionError(location, 'two nodes are called myself');
        break;
      case roleWord('primary'):
        node.role = 'primary';
        break;
      case roleWord('replica'):
        node.role = 'replica';
        break;
      case 'fail?':
        node.isPfail = true;
        break;
      case 'fail':
        node.isFail = true;
        node.failMs = state.nowMs;
        break;
      case 'handshake':
        node.isHandshake = true;
        break;
      case 'noaddr':
        node.hasNoAddress = true;
        break;
      case 'nofailover':
        node.neverFailsOver = true;
        break;
      case 'noflags':
        break;
      default:
        throw corruptionError(location, `unknown flag '${flag}'`);
    }
  }
};

/** Loads one slot field of a node's line: `5`, `0-5460`, `[77->-name]` or `[77-<-name]`. */
const loadSlots = (state: ClusterState, node: ClusterNode, word: Bytes, location: string): void => {
  const moving = /^\[([0-9]+)-([<>])-([0-9a-f]{40})\]$/.exec(word);
  if (moving !== null) {
    const slot = slotOf(moving[1], location);
    const other = getOrAddNode(state, bytes(moving[3] as string));
    (moving[2] === '>' ? state.migratingTo : state.importingFrom).set(slot, other);
    return;
  }
  const range = /^([0-9]+)(?:-([0-9]+))?$/.exec(word);
  if (range === null) throw corruptionError(location, `'${word}' is no slot`);
  const first = slotOf(range[1], location);
  const last = range[2] === undefined ? first : slotOf(range[2], location);
  // A slot that an earlier line has named keeps its owner.
  for (const run of first > last ? [] : state.owners.runs(first, last))
    if (run.value === null) state.setOwner(run.first, run.last, node);
};

const slotOf = (word: string | undefined, location: string): number => {
  const slot = numberOf(word, location);
  if (slot >= SLOTS) throw corruptionError(location, `there is no slot ${slot}`);
  return slot;
};
