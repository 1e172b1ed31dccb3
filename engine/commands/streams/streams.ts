/** Collects the stream commands. */
import type { CommandRow } from '../command.ts';
import { streamAddCommands } from './streamAdd.ts';
import { streamClaimCommands } from './streamClaim.ts';
import { streamDeleteCommands } from './streamDelete.ts';
import { streamNackCommands } from './streamNack.ts';
import { streamGroupCommands } from './streamGroups.ts';
import { streamInfoCommands } from './streamInfo.ts';
import { streamPendingCommands } from './streamPending.ts';
import { streamProducerCommands } from './streamProducerCommands.ts';
import { streamRangeCommands } from './streamRange.ts';
import { streamReadCommands } from './streamRead.ts';
import { streamTrimCommands } from './streamTrim.ts';

export const streamCommands: readonly CommandRow[] = [
  ...streamAddCommands,
  ...streamTrimCommands,
  ...streamRangeCommands,
  ...streamReadCommands,
  ...streamGroupCommands,
  ...streamDeleteCommands,
  ...streamNackCommands,
  ...streamProducerCommands,
  ...streamPendingCommands,
  ...streamClaimCommands,
  ...streamInfoCommands,
];
