/**
 * The commands for agreement between sentinels: checking that a primary is down, voting, and checking the quorum.
 * Source: sentinelCommand (is-master-down-by-addr), sentinelIsQuorumReachable in sentinel.c of Redis 7.0.
 */
import { type Bytes, bytes, lower } from '../core/bytes.ts';
import { parseInt64 } from '../core/integers.ts';
import { mark } from '../core/marks.ts';
import { ErrorReply, NOT_AN_INTEGER, type Reply, Status } from '../protocol/reply.ts';
import { SENTINEL_TEXT } from '../protocol/sentinelNames.ts';
import { type Vote, vote } from './election.ts';
import type { WatchedPrimary } from './instance.ts';
import type { Sentinel } from './sentinel.ts';

const NO_VOTE: Vote = { leader: null, epoch: 0 };
/** The placeholder run ID. In a request it means that no vote is wanted, and in a reply that none was cast. */
const NO_RUN_ID = bytes('*');

/**
 * Handles IS-MASTER-DOWN-BY-ADDR ip port epoch candidate, and replies [down, leader, leader epoch]. In TILT mode the
 * primary is never reported as down, but votes are still cast. An out-of-range epoch is ignored, whereas Redis would
 * adopt it.
 */
export const isDownByAddress = (sentinel: Sentinel, argv: readonly Bytes[]): Reply => {
  const [, , hostname, portText, epochText, candidate] = argv as readonly [Bytes, Bytes, Bytes, Bytes, Bytes, Bytes];
  const port = parseInt64(portText);
  const epoch = parseInt64(epochText);
  if (port === null || epoch === null) return NOT_AN_INTEGER;
  const primary = primaryAt(sentinel, hostname, Number(port));
  const isDown = !sentinel.isTilted && primary !== null && primary.isSdown;
  const wantsVote = primary !== null && candidate !== NO_RUN_ID;
  const isEpoch = epoch >= 0n && epoch <= BigInt(Number.MAX_SAFE_INTEGER);
  if (wantsVote && !isEpoch) sentinel.host.log('verbose', `A request for a vote was ignored: ${epoch} is no epoch`);
  const given = wantsVote && isEpoch ? voteOf(sentinel, primary, Number(epoch), candidate) : NO_VOTE;
  return [isDown ? 1 : 0, given.leader ?? NO_RUN_ID, given.epoch];
};

const voteOf = (sentinel: Sentinel, primary: WatchedPrimary, epoch: number, candidate: Bytes): Vote => {
  const hasVoted = primary.leaderEpoch === epoch;
  const given = vote(sentinel, primary, epoch, candidate);
  if (given.epoch > epoch) mark(sentinel.host, 'sentinelVoteTooLate');
  else if (hasVoted) mark(sentinel.host, given.leader === candidate ? 'sentinelVoteRepeated' : 'sentinelVoteRefused');
  return given;
};

/** Finds the monitored primary at an address. A host name matches even if its IP has changed, as for a replaced pod. */
const primaryAt = (sentinel: Sentinel, hostname: Bytes, port: number): WatchedPrimary | null => {
  for (const primary of sentinel.primaries.values()) {
    const { address } = primary;
    if (address.port === port && (sentinel.isAt(address, hostname) || lower(address.hostname) === lower(hostname)))
      return primary;
  }
  return null;
};

/** CKQUORUM: whether enough sentinels can be reached for the quorum and for a majority. */
export const checkQuorum = (primary: WatchedPrimary): Reply => {
  const peers = [...primary.sentinels.values()];
  const usable = peers.filter((peer) => !peer.isSdown).length + 1;
  const problems: string[] = [];
  if (usable < primary.options.quorum) problems.push(SENTINEL_TEXT.notEnoughForQuorum);
  if (usable < Math.floor((peers.length + 1) / 2) + 1) {
    problems.push('Not enough available Sentinels to reach the majority and authorize a failover');
  }
  if (problems.length > 0) return new ErrorReply(`NOQUORUM ${usable} usable Sentinels. ${problems.join('. ')}`);
  return new Status(`OK ${usable} usable Sentinels. Quorum and failover authorization can be reached`);
};
