/** Formats sorted set scores for replies. The format depends on the server version. */
import { DoubleReply } from '../../protocol/reply.ts';
import type { Call } from '../command.ts';

export const scoreReply = ({ keyspace }: Call, score: number): DoubleReply =>
  new DoubleReply(score, keyspace.version.behaviour.showsShortScores);
