import { type GossipEntry, gossipPlace, gossipTimes } from '../../engine/cluster/gossip.ts';

/** Encodes a gossip entry in its 104-byte wire format. */
export const gossipWire = (entry: GossipEntry): string =>
  entry.name + gossipTimes(entry.pingSentSeconds, entry.pongReceivedSeconds) + gossipPlace(entry);
