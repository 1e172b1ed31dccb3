import { type GossipEntry, encodeGossipAddress, encodeGossipTimes } from '../../engine/cluster/gossip.ts';

/** Encodes a gossip entry in its 104-byte wire format. */
export const gossipWire = (entry: GossipEntry): string =>
  entry.name + encodeGossipTimes(entry.pingSentSeconds, entry.pongReceivedSeconds) + encodeGossipAddress(entry);
