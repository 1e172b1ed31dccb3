/**
 * Judges the value of a variable, whatever its name.
 *
 * Invariant: a value is harmless only if it is recognised: as words, numbers, dates, host names, addresses or paths.
 */

/** A shorter value cannot be told from an abbreviation. */
const LENGTH_MIN = 8;

/** For each letter from a to z, the letters that commonly follow it in the words of Faultline's manual. */
const FOLLOWERS: readonly string[] = (
  'bcdfgiklmnprstuvwxy aeilorsuy acehiklorstuy adegilorsuy abcdefghijlmnopqrstuvwxy aefilortu aeghilnorsu aeiortu ' +
  'abcdefglmnoprstvxz eou aeilnsu adefilostuvy abeimopsu acdefgiklmnoprstuvy abcdfgiklmnoprstuvw aehiloprstu u ' +
  'abcdefgiklmnoprstuvwy acefhiklmoprstuwy acehiloprstuwy abcdegilmnoprst aeio aehilnors ceipt eimnopst aeio'
).split(' ');

/** Words have at most this many odd pairs of characters, or one in `PAIRS_PER_ODD`. In a token, half or more are odd. */
const ODD_PAIRS_MAX = 2;
const PAIRS_PER_ODD = 5;

/** Matches a number that is longer than a time in microseconds. */
const LONG_NUMBER = /\d{17}/;

/** The first directory of an absolute path must be a word, because Base64 can begin with a slash too. */
const PATH = String.raw`(?<![\w+/.-])(?:(?:~|\.{1,2}|file:/)/|/(?=[A-Z]?[a-z._-]{2,}\d*(?:/|$))|[A-Za-z]:\\|[\w.-]+/(?=[\w./-]+\.[a-z]{1,5}\b))[^\s:,;"'?]*`;
const RECOGNISED = new RegExp(
  [
    PATH,
    // A host name, an IPv6 address and a date with its time.
    String.raw`(?<![\w.-])(?:[a-z\d-]+\.)+[a-z]{2,12}(?![\w.-])`,
    String.raw`(?<![\w:])(?:[\da-f]{1,4}:)*[\da-f]{0,4}::[\da-f:]*(?!\w)`,
    String.raw`\b\d{4}-?\d\d-?\d\dT[\d:.]+Z?`,
  ].join('|'),
  'g',
);
/** Captures the user information of a URL, and what follows its host. */
const URL = /\b(?!file:)[a-z][a-z\d+.-]{0,30}:\/\/(?:([^\s/]*)@)?[^\s/?"',]*([^\s"',]*)/gi;
const WHOLE_PATH = new RegExp(`^${PATH}$`);

/** Whether the character at `at` would be unusual after the one before it, in a word or a name such as `orderV2`. */
const isOddAt = (word: string, at: number): boolean => {
  const [pair, rest] = [word.slice(at - 1, at + 1), word.slice(at)];
  if (/^[A-Za-z]\d/.test(pair)) return !/^\d+$/.test(rest);
  if (/^[a-z][A-Z]/.test(pair)) return !/^[A-Z](?:[a-z]{2}|[a-z]?\d*$)/.test(rest.slice(0, LENGTH_MIN));
  const [first = '', second = ''] = pair.toLowerCase();
  return FOLLOWERS[first.charCodeAt(0) - 'a'.charCodeAt(0)]?.includes(second) !== true;
};

/** Whether a text consists of words and numbers. Letters outside ASCII are words, since generated tokens have none. */
const isOrdinary = (text: string): boolean => {
  const pairs = (text.match(/[A-Za-z\d!#$%^&*~]+/g) ?? []).flatMap((word) =>
    Array.from(word.slice(1), (_, at) => (/^\d\d/.test(word.slice(at, at + 2)) ? [] : [isOddAt(word, at + 1)])).flat(),
  );
  const odd = pairs.filter(Boolean).length;
  return !LONG_NUMBER.test(text) && odd <= Math.max(ODD_PAIRS_MAX, pairs.length / PAIRS_PER_ODD);
};

/** Whether the whole value is the path of a file. */
export const isPathValue = (value: string): boolean => WHOLE_PATH.test(value);

/**
 * Returns what is not recognised as harmless in a value: the tokens in it, and the value itself unless it is a URL, a
 * sentence or JSON around those tokens.
 */
export const unrecognisedIn = (value: string): readonly string[] => {
  const withoutUrls = value.replace(URL, (_, user = '', rest: string) => ` ${user} ${rest.replaceAll('/', ' ')} `);
  const rest = withoutUrls.replace(RECOGNISED, ' ');
  const isUnrecognised = (text: string): boolean => text.length >= LENGTH_MIN && !isOrdinary(text);
  const tokens = [/[\w+/-]+/g, /[A-Za-z\d]+/g].flatMap((token) => rest.match(token) ?? []).filter(isUnrecognised);
  const isWhole = tokens.length > 0 ? !/[\s"']/.test(withoutUrls) : withoutUrls === value && isUnrecognised(rest);
  return [...new Set([...(isWhole ? [value] : []), ...tokens])];
};
