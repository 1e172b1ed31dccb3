/**
 * Hello messages, through which a primary's sentinels discover each other and spread new configurations. They are
 * published on the data nodes and sent directly to the other sentinels. The eight fields are the sentinel's ip, port,
 * run ID and current epoch, then the primary's name, ip, port and config epoch.
 *
 * Invariant: an invalid hello, or one about a primary that is not watched, changes nothing.
 * Source: sentinelSendHello, sentinelProcessHelloMessage in sentinel.c of Redis 7.0.
 */
import { replicationPort } from '../commands/settings.ts';
import { type Bytes, EMPTY, bytes, detach } from '../core/bytes.ts';
import { parseSafeInteger } from '../core/integers.ts';
import { mark } from '../core/marks.ts';
import { ErrorReply, type Reply } from '../protocol/reply.ts';
import { SENTINEL_EVENT } from '../protocol/sentinelNames.ts';
import { type Instance, type PeerSentinel, type WatchedPrimary, primaryOf } from './instance.ts';
import { numericAddress } from '../core/numericAddress.ts';
import { send } from './sendCommand.ts';
import { switchAddress } from './reset.ts';
import { ID_LENGTH, type Sentinel } from './sentinel.ts';
import { callReconfigScript } from './reconfigScript.ts';

export const HELLO_CHANNEL: Bytes = bytes('__sentinel__:hello');
const HELLO_FIELDS = 8;
const PORT_MAX = 65535;

/** Publishes our hello at an instance. */
export const sendHello = (sentinel: Sentinel, instance: Instance): void => {
  const primary = primaryOf(instance);
  const { link } = instance;
  if (link.isDisconnected || link.commands === null) return;
  const own = link.commands.localAddress;
  if (own === EMPTY) return;
  const ip = sentinel.announceIp ?? own;
  const port = sentinel.announcePort === 0 ? replicationPort(sentinel.services.settings) : sentinel.announcePort;
  const at = primary.currentAddress;
  const payload = bytes(
    `${ip},${port},${sentinel.id},${sentinel.currentEpoch},` +
      `${primary.name},${sentinel.announcedHost(at)},${at.port},${primary.configEpoch}`,
  );
  send(instance, [sentinel.command(primary, 'PUBLISH'), HELLO_CHANNEL, payload], (reply: Reply) => {
    if (!(reply instanceof ErrorReply)) instance.lastPublishMs = sentinel.nowMs;
  });
};

/** Makes the next hello to every instance due immediately. Called after a promotion. */
export const hurryHellos = (sentinel: Sentinel, primary: WatchedPrimary): void => {
  const period = sentinel.periods.publish + 1;
  for (const instance of [...primary.replicas.values(), ...primary.sentinels.values(), primary]) {
    if (instance.lastPublishMs >= period) instance.lastPublishMs -= period;
  }
};

interface Hello {
  readonly ip: Bytes;
  readonly port: number;
  readonly runId: Bytes;
  readonly currentEpoch: number;
  readonly name: Bytes;
  readonly primaryIp: Bytes;
  readonly primaryPort: number;
  readonly configEpoch: number;
}

/**
 * Parses a hello, or returns why it is invalid. Any client that can publish on a node can send one. This parser is
 * stricter than Redis, where one bad message can set an epoch that no election can exceed, because numbers followed by
 * other text are accepted.
 */
const parseHello = (text: Bytes): Hello | string => {
  const fields = text.split(',') as Bytes[];
  if (fields.length !== HELLO_FIELDS) return `it has ${fields.length} fields`;
  const [ip, portText, runId, currentText, name, primaryIp, primaryPortText, configText] = fields as [
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
    Bytes,
  ];
  const port = parseSafeInteger(portText) ?? -1;
  const currentEpoch = parseSafeInteger(currentText) ?? -1;
  const primaryPort = parseSafeInteger(primaryPortText) ?? -1;
  const configEpoch = parseSafeInteger(configText) ?? -1;
  if (port < 0 || currentEpoch < 0 || primaryPort < 0 || configEpoch < 0) return 'a port or an epoch is no number';
  if (port > PORT_MAX || primaryPort > PORT_MAX) return 'a port is too great';
  if (runId.length !== ID_LENGTH) return `a run ID of ${runId.length} characters`;
  return {
    ip: detach(ip),
    port,
    runId: detach(runId),
    currentEpoch,
    name,
    primaryIp: detach(primaryIp),
    primaryPort,
    configEpoch,
  };
};

/** Processes a hello of another sentinel. Our own hellos are ignored. */
export const processHello = (sentinel: Sentinel, text: Bytes): void => {
  const hello = parseHello(text);
  if (typeof hello === 'string') {
    sentinel.host.log('verbose', `A hello message was ignored: ${hello}`);
    return;
  }
  const primary = sentinel.primaries.get(hello.name);
  if (primary === undefined || hello.runId === sentinel.id) return;
  const known = primary.sentinels.get(hello.runId);
  const isSame = known !== undefined && known.address.port === hello.port && sentinel.isAt(known.address, hello.ip);
  const peer = isSame ? known : addOrMovePeer(sentinel, primary, hello);
  if (hello.currentEpoch > sentinel.currentEpoch) {
    mark(sentinel.host, 'sentinelHelloNewEpoch');
    sentinel.enterEpoch(hello.currentEpoch, primary);
    sentinel.services.saveConfig();
    sentinel.announceEpoch(primary);
  }
  if (peer === null) return;
  if (primary.configEpoch < hello.configEpoch) adopt(sentinel, primary, peer, hello);
  else if (primary.configEpoch > hello.configEpoch) mark(sentinel.host, 'sentinelHelloStale');
  peer.lastHelloMs = sentinel.nowMs;
};

/** Adds a sentinel that is new or has a new address. */
const addOrMovePeer = (sentinel: Sentinel, primary: WatchedPrimary, hello: Hello): PeerSentinel | null => {
  const hasMoved = forget(primary, hello.runId);
  if (hasMoved) {
    sentinel.event(
      'notice',
      SENTINEL_EVENT.sentinelAddressSwitch,
      primary,
      ` ip ${hello.ip} port ${hello.port} for ${hello.runId}`,
    );
  } else dropOldAtAddress(sentinel, primary, hello);
  const peer = sentinel.addPeer(primary, hello.ip, hello.port, hello.runId);
  if (peer === null) return null;
  if (!hasMoved) sentinel.event('notice', SENTINEL_EVENT.sentinel, peer);
  shareLink(sentinel, peer);
  if (hasMoved) moveForAllPrimaries(sentinel, peer);
  sentinel.services.saveConfig();
  return peer;
};

/** Handles a new sentinel at a known sentinel's address. The old entry is removed, or in some versions gets port 0. */
const dropOldAtAddress = (sentinel: Sentinel, primary: WatchedPrimary, hello: Hello): void => {
  for (const other of primary.sentinels.values()) {
    if (other.address.port !== hello.port || !sentinel.isAt(other.address, hello.ip)) continue;
    sentinel.event('notice', SENTINEL_EVENT.sentinelInvalidAddress, other);
    if (sentinel.services.settings.version.behaviour.forgetsReplacedSentinel) {
      for (const one of sentinel.primaries.values()) forget(one, other.name);
    } else {
      other.address = { ...other.address, port: 0 };
      other.link.closeCommands();
      moveForAllPrimaries(sentinel, other);
    }
    return;
  }
};

const forget = (primary: WatchedPrimary, runId: Bytes): boolean => {
  const peer = primary.sentinels.get(runId);
  if (peer === undefined) return false;
  peer.link.release();
  primary.sentinels.delete(runId);
  return true;
};

/** Reuses the existing link to a peer sentinel that also monitors another primary. */
export const shareLink = (sentinel: Sentinel, peer: PeerSentinel): void => {
  for (const primary of sentinel.primaries.values()) {
    const twin = primary === peer.primary ? undefined : primary.sentinels.get(peer.name);
    if (twin === undefined) continue;
    peer.link.release();
    peer.link = twin.link;
    peer.link.shares++;
    return;
  }
};

/** Changes the address of a sentinel for all other primaries that have it. */
const moveForAllPrimaries = (sentinel: Sentinel, peer: PeerSentinel): void => {
  for (const primary of sentinel.primaries.values()) {
    const twin = primary.sentinels.get(peer.name);
    if (twin === undefined || twin === peer) continue;
    twin.link.closeCommands();
    twin.link.closePubsub();
    twin.address = peer.address;
  }
};

/** Adopts the newer configuration of another sentinel. */
const adopt = (sentinel: Sentinel, primary: WatchedPrimary, peer: PeerSentinel, hello: Hello): void => {
  primary.configEpoch = hello.configEpoch;
  sentinel.noteEpochs(primary);
  const old = primary.address;
  if (old.port === hello.primaryPort && sentinel.isAt(old, hello.primaryIp)) {
    if (sentinel.endsOvertakenFailovers && primary.isFailingOver && hello.configEpoch > primary.failoverEpoch)
      endOvertaken(sentinel, primary, peer);
    return;
  }
  if (numericAddress(hello.primaryIp) === null && !sentinel.resolveHostnames) return;
  const because = [sentinel.host.cause()];
  mark(sentinel.host, primary.isFailingOver ? 'sentinelFailoverOvertaken' : 'sentinelConfigAdopted');
  sentinel.event('warning', SENTINEL_EVENT.configUpdateFrom, peer, '', because);
  const from = `${primary.name} ${sentinel.announcedHost(old)} ${old.port}`;
  sentinel.plainEvent(
    'warning',
    SENTINEL_EVENT.switchPrimary,
    primary,
    `${from} ${hello.primaryIp} ${hello.primaryPort}`,
    because,
  );
  switchAddress(sentinel, primary, hello.primaryIp, hello.primaryPort);
  callReconfigScript(sentinel, primary, 'observer', old, primary.address);
};

/**
 * Aborts a failover after others have since failed back to the primary that it is replacing. Redis does not do this: it
 * continues, and when its replica returns, makes it the primary under the newer failover's epoch.
 */
const endOvertaken = (sentinel: Sentinel, primary: WatchedPrimary, peer: PeerSentinel): void => {
  mark(sentinel.host, 'sentinelFailoverOvertaken');
  sentinel.event('warning', SENTINEL_EVENT.configUpdateFrom, peer, '', [sentinel.host.cause()]);
  sentinel.host.log('warning', `The failover of ${primary.name} ends: sentinels have agreed on a newer configuration`);
  switchAddress(sentinel, primary, primary.address.hostname, primary.address.port);
};
