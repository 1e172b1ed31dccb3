/** Collects what a failed run of a test did, for its error and for its recording. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import { wordsText } from '../../../../sim/analysis/actions/entryText.ts';
import type { RejectedCommand, SavedTest, TestAction } from '../../../../sim/model/results/testActions.ts';
import { actionsOf } from '../../../../sim/run/actionsOf.ts';
import { bytesOf } from '../body/commandOrigins.ts';
import { isAssertion } from '../../errors/errorKinds.ts';
import { messageOf } from '../../errors/errorText.ts';
import type { ScriptResult } from '../run/runScript.ts';
import { startOf } from '../../../../sim/base/text/bytesText.ts';

/** The number of latest commands whose source lines are looked up, beside those that are shown first. */
const SOURCES_MAX = 300;

export interface ToldTest {
  readonly test: SavedTest;
  readonly actions: readonly TestAction[];
}

const ERROR_LENGTH_MAX = 100;

const rejectedIn = ({ origins, steps, redact, endedMicros }: ScriptResult): readonly RejectedCommand[] =>
  origins
    .rejected()
    .filter(({ at }) => at <= endedMicros)
    .map(({ machine, at, error, words, origin, entry }) => {
      const { place } = steps.sourceOf(origin);
      const known = { at, machine, error: startOf(redact(messageOf(error)).replace(/\s+/g, ' '), ERROR_LENGTH_MAX) };
      if (entry !== null) return { ...known, command: entry.index };
      return {
        ...known,
        text: wordsText(words.map((word) => bytesOf(redact(String(word))))),
        ...(place !== undefined && { place }),
      };
    });

/** `kept` has the indexes of the plan's steps without which the test passes. */
export const toldTest = (result: ScriptResult, kept: readonly number[]): ToldTest => {
  const { failure, steps, origins, world, report, endedMicros } = result;
  const own = failure?.isInvariant === true ? null : { text: messageOf(failure?.error), origin: failure?.error };
  const [resent, { chores }] = [origins.resent(), result.sweep];
  const rejected = rejectedIn(result);
  const { escaped, error } = failure ?? {};
  const isUncaught = escaped === 'uncaught' && !isAssertion(error) && !(error instanceof ScenarioError);
  const faultsAt = kept.map((index) => (report.strikes[index]?.atMs ?? 0) * MICROS_PER_MS);
  const sqlOf = (): Pick<SavedTest, 'sql'> => {
    const sql = result.sql.save(endedMicros, faultsAt, (text) => steps.redact(text));
    return sql.length > 0 ? { sql } : {};
  };
  const facts = {
    ...(isUncaught && { isUncaught }),
    ...(resent.length > 0 && { resent }),
    ...(rejected.length > 0 && { rejected }),
    ...(kept.length > 0 && { kept }),
    ...(chores.length > 0 && { chores }),
  };
  const originOf = ({ kind, index }: TestAction): Error | null => {
    const entry = origins.log.entries[index];
    if (entry === undefined || (kind !== 'command' && kind !== 'request')) return null;
    return 'command' in entry ? origins.originOf(entry.command) : origins.originOfRequest(entry);
  };
  const located = actionsOf(world, report, { ...steps.save(endedMicros, own), ...facts, ...sqlOf() })
    .filter(({ isShown }, index, all) => isShown || index >= all.length - SOURCES_MAX)
    .map((action) => ({ command: action.index, origin: originOf(action) }));
  // Read all source files first, since one file may reveal that a string in another is a password.
  for (const { origin } of located) steps.sourceOf(origin);
  const sources = located.flatMap(({ command, origin }) => {
    const { place, code } = steps.sourceOf(origin);
    return place === undefined ? [] : [{ command, place, ...(code !== undefined && { code }) }];
  });
  const log = result.log.save(steps);
  const test = {
    ...steps.save(endedMicros, own),
    ...facts,
    ...(sources.length > 0 && { sources }),
    ...(log.length > 0 && { log }),
    ...sqlOf(),
  };
  return { test, actions: actionsOf(world, report, test) };
};
