/** Converts target roles such as `the primary as C1 believes` to translatable messages. Only roles contain spaces. */
import type { Phrase } from '../base/text/phrase.ts';

/** Roles with a name or a number in them. */
const WITH_NAME: readonly RegExp[] = [
  /^(the primary as )(.+)( believes)$/,
  /^((?:the primary|the replicas|a replica) of slot |the primary of key |the clients of zone |zone |replica |sentinel |proxy )(.+)()$/,
  /^(.+ in state )(.+)()$/,
];

/** Returns a role as a translatable message, or null if the target is empty or names a process or machine. */
export const targetPhrase = (target: string): Phrase | null => {
  if (!target.includes(' ')) return null;
  for (const pattern of WITH_NAME) {
    const found = pattern.exec(target);
    if (found !== null) return { code: `${found[1]}{0}${found[3]}`, values: { 0: found[2] ?? '' } };
  }
  return { code: target, values: {} };
};
