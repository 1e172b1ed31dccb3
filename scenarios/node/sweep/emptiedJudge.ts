/**
 * Judges the recovery from a restart that has lost the data. Code may then fail, or take another path, because what the
 * test has set up is missing. So only a client that does nothing, or an error about more than data, counts.
 */
import { ErrorReply } from '../../../engine/index.ts';
import { type BackgroundProblem, RecoveryJudge, type WireProblem } from './recoveryJudge.ts';
import { type CommandResult, isConsuming, liveConnections, remainingErrors } from './wire.ts';

const MISSING_DATA = /^ERR (?:no such key|index out of range)/;
/** What a script may lack beyond data. Any other of its errors may come from a nil. */
const MISSING_SET_UP = /\b(?:NOSCRIPT|NOGROUP|READONLY|Function not found)\b/;

const isOfData = ({ reply, pattern }: CommandResult): boolean => {
  const text = reply instanceof ErrorReply ? reply.text : '';
  return MISSING_DATA.test(text) || (/^(?:EVAL|FCALL)/.test(pattern) && !MISSING_SET_UP.test(text));
};

export class EmptiedJudge extends RecoveryJudge {
  override background(): readonly BackgroundProblem[] {
    const problems = super.background();
    const errors = problems.length === 0 ? [] : remainingErrors(this.wire.results);
    return problems.filter((one) => {
      if (one.problem === 'listeners') return true;
      const own = errors.filter(({ pattern }) => one.names.includes(pattern));
      return own.length === 0 ? one.names.length === one.client.work.size : !own.every(isOfData);
    });
  }

  override call(...[usual, attempts]: Parameters<RecoveryJudge['call']>): readonly WireProblem[] {
    const isBlocked = liveConnections(this.wire.world).some((one) => one.pending().some(isConsuming));
    const hasReply = attempts.some((results) => results.length > 0);
    return super
      .call(usual, attempts)
      .filter((one) => (one.problem === 'refused' ? !isOfData(one.result) : !hasReply && !isBlocked));
  }
}
