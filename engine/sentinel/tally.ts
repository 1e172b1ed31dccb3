/**
 * Adds the quorum, vote count and expired timeout to the instrumentation events for SDOWN and lost elections. This code
 * only reads state, and no decision depends on it.
 */
import { lower } from '../core/bytes.ts';
import type { SentinelNote } from '../core/notes.ts';
import { SENTINEL_EVENT } from '../protocol/sentinelNames.ts';
import type { Instance } from './instance.ts';
import type { Sentinel } from './sentinel.ts';

const TALLIED: readonly string[] = [SENTINEL_EVENT.sdown, SENTINEL_EVENT.noSdown, SENTINEL_EVENT.abortNotElected];

export const tallyOf = (
  { id, nowMs }: Sentinel,
  event: string,
  instance: Instance | null,
): Pick<SentinelNote, 'tally'> => {
  if (instance?.kind !== 'primary' || !TALLIED.includes(event)) return {};
  const { sentinels, options, failoverEpoch, link, downAfterMs } = instance;
  const voters = [instance, ...sentinels.values()].filter(
    ({ leader, leaderEpoch }) => leader !== null && lower(leader) === lower(id) && leaderEpoch === failoverEpoch,
  );
  return {
    tally: {
      quorum: options.quorum,
      known: sentinels.size + 1,
      votes: voters.length,
      expiredMs: nowMs - link.lastAvailableMs > downAfterMs ? downAfterMs : null,
    },
  };
};
