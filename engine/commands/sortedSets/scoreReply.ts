/** A score as replies show it, which depends on the version. */
import { DoubleReply } from '../../protocol/reply.ts';
import type { Call } from '../command.ts';

export const scoreReply = ({ keyspace }: Call, score: number): DoubleReply =>
  new DoubleReply(score, keyspace.version.behaviour.showsShortScores);
