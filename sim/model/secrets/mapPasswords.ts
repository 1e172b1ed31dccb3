/**
 * Finds the passwords in directives, commands and scenarios. They are recognised by position, never by value, so the
 * password `redis` does not affect a service called `redis`.
 *
 * Source: redis.conf, sentinel.conf and the command reference of Redis 7.0.
 */
import { factOf } from '../../../engine/index.ts';
import { mapSentPasswords } from '../proxy/sentPasswords.ts';
import {
  type MapPassword,
  isPasswordParameter,
  mapArguments,
  mapFrom,
  mapRule,
  mapValue,
} from './passwordArguments.ts';

/** Whether the new name in `rename-command` is a secret. It is none if it is empty, or a name that Redis has anyway. */
export const isSecretCommand = (name: string): boolean =>
  name !== '' && name !== '""' && factOf(name.toLowerCase()).categories.length === 0;

const mapNewName = (name: string, map: MapPassword): string =>
  isSecretCommand(name) ? map(name, undefined, true) : name;

/** Applies `map` to each password in a line of redis.conf, sentinel.conf or haproxy.cfg. */
export const mapDirective = (words: readonly string[], map: MapPassword): readonly string[] => {
  const [name = '', option = ''] = words.map((word) => word.toLowerCase());
  if (name === 'tcp-check' && option === 'send') return mapFrom(words, 2, (sent) => mapSentPasswords(sent, map));
  if (name === 'rename-command' || (name === 'sentinel' && option === 'rename-command'))
    return mapFrom(words, name === 'sentinel' ? 4 : 2, (word) => mapNewName(word, map));
  if (name === 'user') return mapFrom(words, 2, (rule) => mapRule(rule, map));
  const first = isPasswordParameter(name)
    ? 1
    : name !== 'sentinel' || !isPasswordParameter(option)
      ? words.length
      : option === 'auth-pass'
        ? 3
        : 2;
  return mapFrom(words, first, (word) => mapValue(word, map));
};

/** Applies `map` to each password in a command's arguments. */
export const mapCommand = (argv: readonly string[], map: MapPassword): readonly string[] =>
  mapArguments(argv, map, (name) => mapNewName(name, map));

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
