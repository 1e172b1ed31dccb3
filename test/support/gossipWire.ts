import { type GossipEntry, gossipPlace, gossipTimes } from '../../engine/cluster/gossip.ts';

/** An entry in its 104 bytes. */
export const gossipWire = (entry: GossipEntry): string =>
  entry.name + gossipTimes(entry.pingSentSeconds, entry.pongReceivedSeconds) + gossipPlace(entry);
