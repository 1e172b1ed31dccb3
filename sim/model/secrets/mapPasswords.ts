/**
 * Finds the passwords in directives, commands and scenarios. They are recognised by position, never by value, so the
 * password `redis` does not affect a service called `redis`.
 *
 * Source: redis.conf, sentinel.conf and the command reference of Redis 7.0.
 */
import { factOf } from '../../../engine/index.ts';
import { mapSentPasswords } from '../proxy/sentPasswords.ts';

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
const mapValue = (value: string, map: MapPassword, user?: string): string =>
  value === '' || value === '""' ? value : map(value, user);

/** Whether the new name in `rename-command` is a secret. It is none if it is empty, or a name that Redis has anyway. */
export const isSecretCommand = (name: string): boolean =>
  name !== '' && name !== '""' && factOf(name.toLowerCase()).categories.length === 0;

const mapNewName = (name: string, map: MapPassword): string =>
  isSecretCommand(name) ? map(name, undefined, true) : name;

const mapFrom = (
  words: readonly string[],
  first: number,
  map: (word: string, index: number) => string,
): readonly string[] => words.map((word, index) => (index < first ? word : map(word, index)));

/**
 * Applies `map` to the password in an ACL rule: `>password` and `#hash` add one, `<password` and `!hash` remove one.
 */
const mapRule = (rule: string, map: MapPassword): string => {
  const [sign, rest] = [rule.charAt(0), rule.slice(1)];
  const isHash = '#!'.includes(sign) && isPasswordHash(`#${rest}`);
  if (!isHash && sign !== '>' && sign !== '<') return rule;
  const mapped = mapValue(isHash ? `#${rest}` : rest, map);
  const adds = sign === '>' || sign === '#';
  return isPasswordHash(mapped) ? `${adds ? '#' : '!'}${mapped.slice(1)}` : `${adds ? '>' : '<'}${mapped}`;
};

/** Applies `map` to each password in a line of redis.conf, sentinel.conf or haproxy.cfg. */
export const mapDirective = (words: readonly string[], map: MapPassword): readonly string[] => {
  const [name = '', option = ''] = words.map((word) => word.toLowerCase());
  if (name === 'tcp-check' && option === 'send') return mapFrom(words, 2, (sent) => mapSentPasswords(sent, map));
  if (name === 'rename-command' || (name === 'sentinel' && option === 'rename-command'))
    return mapFrom(words, name === 'sentinel' ? 4 : 2, (word) => mapNewName(word, map));
  if (name === 'user') return mapFrom(words, 2, (rule) => mapRule(rule, map));
  const first = PARAMETER.test(name)
    ? 1
    : name !== 'sentinel' || !PARAMETER.test(option)
      ? words.length
      : option === 'auth-pass'
        ? 3
        : 2;
  return mapFrom(words, first, (word) => mapValue(word, map));
};

const WITH_PASSWORDS = /^(?:auth|hello|migrate|config|sentinel|acl)$/i;
/** The number of arguments of MIGRATE before its options, including the command name. */
const MIGRATE_WORDS = 6;

/** Applies `map` to each password in a command's arguments. */
export const mapCommand = (argv: readonly string[], map: MapPassword): readonly string[] => {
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
              ? mapNewName(word, map)
              : PARAMETER.test(argv[index - 1] ?? '')
                ? mapValue(word, map)
                : word,
          )
        : argv;
  }
};

/** The fields that hold no settings, and so are not searched for passwords. */
const OPAQUE: readonly string[] = ['redacted', 'phrases', 'apps'];

/**
 * Copies a topology or scenario, applying `map` to the passwords in each `password`, `directives` and `argv` field, in
 * field order. `mapName` gets the name of the command in each `argv`.
 */
export const mapPasswords = <Value>(
  value: Value,
  map: MapPassword,
  mapName: (name: string) => string = (name) => name,
): Value => {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item: unknown) => mapPasswords(item, map, mapName)) as Value;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]: [string, unknown]) => {
      if (name === 'password' && typeof field === 'string') return [name, mapValue(field, map)];
      if (name === 'directives' && Array.isArray(field))
        return [name, field.map((words: readonly string[]) => mapDirective(words, map))];
      if (name === 'argv' && Array.isArray(field)) {
        // An argument may be an `{idOf}` object, which represents a node ID.
        const words = mapCommand(
          field.map((word: unknown, index) => (typeof word !== 'string' ? '' : index === 0 ? mapName(word) : word)),
          map,
        );
        return [name, field.map((word: unknown, index) => (typeof word === 'string' ? words[index] : word))];
      }
      return [name, OPAQUE.includes(name) ? field : mapPasswords(field, map, mapName)];
    }),
  ) as Value;
};

/** The distinct passwords of a topology or a scenario. */
export const passwordsOf = (value: unknown): readonly string[] => {
  const found = new Set<string>();
  mapPasswords(value, (password) => {
    found.add(password);
    return password;
  });
  return [...found];
};
