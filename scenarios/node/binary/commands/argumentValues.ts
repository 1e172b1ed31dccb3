/**
 * Chooses value templates for the arguments of generated commands. COMMAND DOCS gives only rough types: a `string` may
 * have to be a stream ID, and an `integer` an expiry time. Values are therefore chosen by the argument's name where
 * possible. Each kind of argument has only a few values, so that one command finds what another has written.
 */
import type { ArgumentDoc, CommandDoc } from './commandDocs.ts';

const STREAM_ID = '<reply:XADD>';
const SMALL = '<1|2|3>';

/**
 * Patterns that match an argument's `group/COMMAND/TOKEN/name`, each with candidate values. The first match applies.
 */
const BY_NAME: readonly (readonly [RegExp, ...string[]])[] = [
  [/\/BLOCK\//, '20'],
  [/\/timeout$/, '0.02'],
  [/unix-time-milliseconds$/, '<at-ms>'],
  [/unix-time-seconds$/, '<at-seconds>'],
  [/\/(?:milliseconds|ms)$/, '<ms>'],
  [/\/seconds$/, '<seconds>'],
  [/\/ttl$/, '0', '<ms>'],
  [/\/min-idle-time$/, '<0|0|100>'],
  // Avoid database 0, which holds the keys that are checked for lost writes.
  [/[/-]db$|\/SWAPDB\//, '<1|2>'],
  [/^scripting\/.*serialized-value$/, '<reply:FUNCTION-DUMP>'],
  [/serialized-value$/, '<reply:DUMP>'],
  [/\/function-code$/, '<lua-library>'],
  [/\/library-name$/, 'lib'],
  [/digest$/, '0123456789abcdef'],
  [/\/group$/, '<g|g|h>'],
  [/\/XREADGROUP\/.*\/id$/, '>', '>', '0'],
  [/^stream\/.*\/threshold$/, '<0|1|2>', STREAM_ID],
  [/^stream\/.*(?:[/-]id|\/lastid|\/start)$/, STREAM_ID, STREAM_ID, '0'],
  [/^bitmap\/.*\/operation$/, 'AND', 'OR', 'XOR', 'NOT'],
  [/\/encoding$/, '<u8|i5>'],
  [/^bitmap\/.*\/value$/, '<0|1>'],
  [/\/(?:radius|width|height)$/, '<1|500>'],
  [/LEX\/.*\/min$/, '<-|[m1>'],
  [/LEX\/.*\/max$/, '<+|(m1>'],
  [/\/(?:min|start|index|offset|lowerbound)$/, '<0|0|1|2|-1>'],
  [/\/(?:max|stop|end|upperbound)$/, '<0|1|3|-1>'],
  [/\/vector$/, `2 ${SMALL} ${SMALL}`],
  [/\/(?:json|attributes)$/, '<{}|{"a":1}>'],
];

const BY_TYPE: Readonly<Record<string, readonly string[]>> = {
  integer: [SMALL, SMALL, '<-1|0|1|100>'],
  double: ['<1|2|0.1|-1.5>'],
  'unix-time': ['<at-ms>', '<at-seconds>'],
  pattern: ['#'],
  unknown: [SMALL, '<member>', '<value>'],
};

/** Returns the candidate value templates for an argument, the most typical first. */
export const valuesFor = (command: CommandDoc, { name, type, token }: ArgumentDoc): readonly string[] => {
  const path = `${command.group}/${command.name}/${token ?? ''}/${name}`;
  const [, ...named] = BY_NAME.find(([pattern]) => pattern.test(path)) ?? [];
  return named.length > 0 ? named : (BY_TYPE[type] ?? [/value|element|pivot/.test(name) ? '<value>' : '<member>']);
};
