/**
 * Finds the passwords among a command's arguments, by their positions. The first page of the web UI loads this, so it does
 * without the engine's table of commands, which `mapPasswords.ts` needs.
 *
 * Source: the command reference of Redis 7.0.
 */

/**
 * Returns the replacement for a password. A password known only by its SHA-256 is passed as `#HASH`. `user` is set if a
 * client logs in with the password. The new name of a renamed command protects it as a password does, and is passed
 * with `isCommand`.
 */
export type MapPassword = (password: string, user?: string, isCommand?: true) => string;

const PARAMETER = /^(?:requirepass|(?:master|primary)auth|tls-(?:client-)?key-file-pass|auth-pass|sentinel-pass)$/i;

/** Whether the value of this configuration parameter is a password. */
export const isPasswordParameter = (name: string): boolean => PARAMETER.test(name);

/** Returns whether the text is a password's SHA-256 hash in the `#HASH` form of ACL rules. */
export const isPasswordHash = (text: string): boolean => /^#[0-9a-f]{64}$/.test(text);

/** Applies `map` to a password. An empty value means that there is no password, and stays unchanged. */
export const mapValue = (value: string, map: MapPassword, user?: string): string =>
  value === '' || value === '""' ? value : map(value, user);

export const mapFrom = (
  words: readonly string[],
  first: number,
  map: (word: string, index: number) => string,
): readonly string[] => words.map((word, index) => (index < first ? word : map(word, index)));

/**
 * Applies `map` to the password in an ACL rule: `>password` and `#hash` add one, `<password` and `!hash` remove one.
 */
export const mapRule = (rule: string, map: MapPassword): string => {
  const [sign, rest] = [rule.charAt(0), rule.slice(1)];
  const isHash = '#!'.includes(sign) && isPasswordHash(`#${rest}`);
  if (!isHash && sign !== '>' && sign !== '<') return rule;
  const mapped = mapValue(isHash ? `#${rest}` : rest, map);
  const adds = sign === '>' || sign === '#';
  return isPasswordHash(mapped) ? `${adds ? '#' : '!'}${mapped.slice(1)}` : `${adds ? '>' : '<'}${mapped}`;
};

const WITH_PASSWORDS = /^(?:auth|hello|migrate|config|sentinel|acl)$/i;
/** The number of arguments of MIGRATE before its options, including the command name. */
const MIGRATE_WORDS = 6;

/** Applies `map` to each password in a command's arguments, and `mapName` to the new name of a renamed command. */
export const mapArguments = (
  argv: readonly string[],
  map: MapPassword,
  mapName: (name: string) => string,
): readonly string[] => {
  if (!WITH_PASSWORDS.test(argv[0] ?? '')) return argv;
  const lower = argv.map((word) => word.toLowerCase());
  const login = (at: number, hasUser: boolean): readonly string[] =>
    argv.map((word, index) => (index === at ? mapValue(word, map, hasUser ? (argv[at - 1] ?? '') : 'default') : word));
  switch (lower[0]) {
    case 'auth':
      return argv.length < 2 ? argv : login(argv.length - 1, argv.length > 2);
    case 'hello':
      return lower.includes('auth') ? login(lower.indexOf('auth') + 2, true) : argv;
    case 'acl':
      return lower[1] === 'setuser' ? mapFrom(argv, 3, (rule) => mapRule(rule, map)) : argv;
    case 'migrate': {
      const at = lower.findIndex((word, index) => index >= MIGRATE_WORDS && ['auth', 'auth2', 'keys'].includes(word));
      return at < 0 || lower[at] === 'keys' ? argv : lower[at] === 'auth' ? login(at + 1, false) : login(at + 2, true);
    }
    default:
      return lower.includes('set')
        ? mapFrom(argv, 3, (word, index) =>
            lower[index - 2] === 'rename-command'
              ? mapName(word)
              : PARAMETER.test(argv[index - 1] ?? '')
                ? mapValue(word, map)
                : word,
          )
        : argv;
  }
};

const mask = (): string => 'redacted';

/** Returns a command's words for display, without whatever may be a secret. */
export const maskCommand = (argv: readonly string[]): readonly string[] => mapArguments(argv, mask, mask);
