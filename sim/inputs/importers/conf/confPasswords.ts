/**
 * Determines the password that a server requires: from the default user's ACL rules, or else from `requirepass`.
 *
 * Source: acl.c of Redis 7.0 (ACLSetUser, ACLLoadConfiguredUsers), read for its behaviour: a line for the default user
 * resets it first, so without `on` the user is off.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { toHex, utf8 } from '../../../../engine/core/bytes.ts';
import { sha256 } from '../../../../engine/core/sha.ts';
import { type LocatedText, formatLocation, locatedError } from '../sourceLocation.ts';
import { ASSUMED_PASSWORDS, passwordOf } from '../../../model/topology/topology.ts';
import type { ConfLine } from './redisConf.ts';

/** Returns the password that the server requires, with the location of its line, or null if none is required. */
export const requiredPassword = (lines: readonly ConfLine[]): LocatedText | null => {
  const text = passwordOf({ directives: lines.map(({ words }) => words) });
  const line =
    lines.findLast(({ words: [word, name] }) => word === 'user' && name === 'default') ??
    lines.findLast(({ words: [word] }) => word === 'requirepass');
  return text === null || line === undefined ? null : { ...line.at, text };
};

/** The placeholder for a password of which only the hash is known. All simulated clients use it. */
const PLACEHOLDER_PASSWORD = ASSUMED_PASSWORDS.ofHash;

/**
 * Replaces the default user's password hash, as written by Redis, with a password that clients can send. Uses a
 * `masterauth` or `requirepass` value that matches the hash, or else a placeholder.
 */
export const withKnownPassword = (
  lines: readonly ConfLine[],
  mainFile: string,
  warn: (message: Sentence) => void,
): readonly ConfLine[] =>
  lines.map((line) => {
    const {
      words: [word, name, ...rules],
      at,
    } = line;
    if (word !== 'user' || name !== 'default') return line;
    if (rules.findLast((rule) => /^(?:on|off|reset)$/i.test(rule))?.toLowerCase() !== 'on') {
      throw locatedError(
        at,
        mainFile,
        said`disables the default user; clients that authenticate as another user are not supported yet`,
      );
    }
    const isHash = (rule: string): boolean => /^#[0-9a-f]{64}$/.test(rule);
    if (passwordOf({ directives: [line.words] }) !== null || !rules.some(isHash)) return line;
    const passwords = lines.flatMap(({ words }) =>
      ['masterauth', 'requirepass'].includes(words[0] ?? '') ? words.slice(1) : [],
    );
    const known = passwords.find((password) => rules.includes(`#${toHex(sha256(utf8(password)))}`));
    if (known === undefined)
      warn(
        said`${formatLocation(at, mainFile)}: the password is given as a hash; using '${PLACEHOLDER_PASSWORD}' as a placeholder`,
      );
    return {
      at,
      words: [word, name, ...rules.map((rule) => (isHash(rule) ? `>${known ?? PLACEHOLDER_PASSWORD}` : rule))],
    };
  });
