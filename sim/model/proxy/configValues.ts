/**
 * Reads the arguments of HAProxy directives: times, addresses, server options, check steps and conditions. Each reader
 * returns null for what the simulation does not model.
 *
 * Source: HAProxy 2.6 configuration manual, "Time format", "Server and default-server options", "tcp-check" and "Using
 * ACLs to form conditions".
 */
import type { AclTerm, AclTest, CheckStep, Rule, ServerOptions } from './proxyConfig.ts';
import { unescaped } from './configWords.ts';

const UNIT_MS: Readonly<Record<string, number>> = { us: 0.001, ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
/** The longest time value that HAProxy accepts. */
const TIME_MS_MAX = 0x7fff_ffff;
const PORT_MAX = 65_535;
const COUNT_MAX = 10_000;
const WEIGHT_MAX = 256;
/** The shortest supported check interval. More frequent checks would make a run take hours. */
const INTER_MS_MIN = 10;

export const timeMs = (word: string = ''): number | null => {
  const [, digits, unit = 'ms'] = /^(\d{1,12})(us|ms|s|m|h|d)?$/.exec(word) ?? [];
  const value = Math.ceil(Number(digits) * (UNIT_MS[unit] ?? 1));
  return value <= TIME_MS_MAX ? value : null;
};

export const intervalMs = (word?: string): number | null => {
  const value = timeMs(word);
  return value !== null && value >= INTER_MS_MIN ? value : null;
};

export const count = (word: string = '', min: number = 0, max: number = COUNT_MAX): number | null =>
  /^\d{1,9}$/.test(word) && Number(word) >= min && Number(word) <= max ? Number(word) : null;

/** Parses `host:port`, where the host may be empty. Returns null if the port is invalid. */
export const parseHostPort = (word: string = ''): { readonly host: string; readonly port: number } | null => {
  const colon = word.lastIndexOf(':');
  const port = colon < 0 ? null : count(word.slice(colon + 1), 1, PORT_MAX);
  return port === null ? null : { host: word.slice(0, colon).replace(/^(?:ipv4|tcp4?)@/, ''), port };
};

export const SERVER_DEFAULTS: ServerOptions = {
  isChecked: false,
  checkPort: null,
  interMs: 2000,
  fastInterMs: null,
  downInterMs: null,
  rise: 2,
  fall: 3,
  weight: 1,
  isBackup: false,
  isDisabled: false,
  closesWhenDown: false,
  closesBackupsWhenUp: false,
  resolvers: null,
  mayLackAddress: false,
};

type Change = Partial<ServerOptions> | null;

const setting = <Name extends keyof ServerOptions>(name: Name, value: ServerOptions[Name] | null): Change =>
  value === null ? null : { [name]: value };

const FLAGS: ReadonlyMap<string, Change> = new Map([
  ['check', { isChecked: true }],
  ['no-check', { isChecked: false }],
  ['backup', { isBackup: true }],
  ['no-backup', { isBackup: false }],
  ['disabled', { isDisabled: true }],
  ['enabled', { isDisabled: false }],
]);

/** Returns whether a `maxconn` value is high enough that the simulated clients never reach it. */
export const isAmple = (word?: string): boolean => word === '0' || count(word, 64, Infinity) !== null;

const OPTIONS: ReadonlyMap<string, (value: string) => Change> = new Map<string, (value: string) => Change>([
  ['port', (value) => setting('checkPort', count(value, 1, PORT_MAX))],
  ['inter', (value) => setting('interMs', intervalMs(value))],
  ['fastinter', (value) => setting('fastInterMs', intervalMs(value))],
  ['downinter', (value) => setting('downInterMs', intervalMs(value))],
  ['rise', (value) => setting('rise', count(value, 1))],
  ['fall', (value) => setting('fall', count(value, 1))],
  ['weight', (value) => setting('weight', count(value, 0, WEIGHT_MAX))],
  ['on-marked-down', (value) => (value === 'shutdown-sessions' ? { closesWhenDown: true } : null)],
  ['on-marked-up', (value) => (value === 'shutdown-backup-sessions' ? { closesBackupsWhenUp: true } : null)],
  ['resolvers', (value) => ({ resolvers: value })],
  ['init-addr', (value) => (/\d/.test(value) ? null : { mayLackAddress: value.split(',').includes('none') })],
  ['maxconn', (value) => (isAmple(value) ? {} : null)],
]);

/**
 * Server options that have no effect in the simulation. This includes the TLS options, because a simulated connection
 * uses TLS whenever its server does.
 */
const HARMLESS_FLAG = /^(?:(?:no-)?(?:check-)?ssl|tfo|non-stick|(?:no|force)-(?:ssl|tls)[\w-]+)$/;
const HARMLESS_OPTION =
  /^(?:id|cookie|minconn|maxqueue|verify|verifyhost|ca-file|crt|(?:check-)?sni|ciphers|ciphersuites|ssl-m(?:in|ax)-ver|resolve-prefer|pool-[\w-]+)$/;
/** Matches the unmodelled server options that take no value. */
const OTHER_FLAG = /^(?:(?:no-|check-)?send-proxy.*|(?:no-)?agent-check|check-via-socks4|allow-0rtt|stick)$/;

export interface ParsedServerOptions {
  readonly options: ServerOptions;
  /** The options and values that have an effect. `unmodelled` names the options that are not modelled. */
  readonly kept: readonly string[];
  readonly unmodelled: readonly string[];
}

export const serverOptions = (words: readonly string[], defaults: ServerOptions): ParsedServerOptions => {
  let options = defaults;
  const kept: string[] = [];
  const unmodelled: string[] = [];
  for (let at = 0; at < words.length;) {
    const [name = '', value = ''] = words.slice(at, at + 2);
    const size = FLAGS.has(name) || HARMLESS_FLAG.test(name) || OTHER_FLAG.test(name) ? 1 : 2;
    const change = FLAGS.get(name) ?? OPTIONS.get(name)?.(value) ?? null;
    if (change !== null) {
      options = { ...options, ...change };
      kept.push(...words.slice(at, at + size));
    } else if (!HARMLESS_FLAG.test(name) && !HARMLESS_OPTION.test(name)) unmodelled.push(name);
    at += size;
  }
  return { options, kept, unmodelled };
};

/** Parses the arguments of a `tcp-check` directive, given without comments. Returns null if they are not modelled. */
export const checkStep = ([action, ...words]: readonly string[]): CheckStep | null => {
  if (action === 'send') return words.length === 1 ? { kind: 'send', text: unescaped(words[0] ?? '') } : null;
  if (action === 'connect') {
    const [option, value, ...others] = words.filter((word) => !['default', 'ssl', 'linger'].includes(word));
    const port = option === 'port' && others.length === 0 ? count(value, 1, PORT_MAX) : null;
    return option === undefined || port !== null ? { kind: 'connect', port } : null;
  }
  if (action !== 'expect') return null;
  const bytesMin = words[0] === 'min-recv' ? count(words[1]) : null;
  const rest = words.slice(bytesMin === null ? 0 : 2);
  const isNegated = rest[0] === '!';
  const [match, text, more] = rest.slice(isNegated ? 1 : 0);
  if (text === undefined || more !== undefined) return null;
  const pattern = match === 'string' ? unescaped(text) : match === 'rstring' ? simplePattern(unescaped(text)) : null;
  return pattern === null ? null : { kind: 'expect', pattern, isNegated, bytesMin };
};

const CHOICES_MAX = 4;

/**
 * Compiles a regular expression, or returns null if matching it could be slow. It may have only a few alternatives and
 * at most one repetition (`*`, `+` or `{}`), which must not repeat a group.
 */
const simplePattern = (text: string): RegExp | null => {
  const plain = text.replace(/\\[^\d]/g, 'x');
  const times = (signs: RegExp): number => plain.match(signs)?.length ?? 0;
  if (/\)[*+{]|\(\?|\\|\[:/.test(plain) || times(/[*+{]/g) > 1 || times(/[|?]/g) > CHOICES_MAX) return null;
  try {
    return new RegExp(text);
  } catch {
    return null;
  }
};

const RANGES: ReadonlyMap<string, (value: number) => readonly [number, number]> = new Map<
  string,
  (value: number) => readonly [number, number]
>([
  ['eq', (value) => [value, value]],
  ['ge', (value) => [value, Infinity]],
  ['gt', (value) => [value + 1, Infinity]],
  ['le', (value) => [0, value]],
  ['lt', (value) => [0, value - 1]],
]);

/** Parses an ACL test: `srv_is_up([backend/]server)`, or `nbsrv([backend])` compared with a number. */
export const testOf = ([fetch = '', ...words]: readonly string[]): AclTest | null => {
  const [, backend = null, server] = /^srv_is_up\((?:([^/()]+)\/)?([^/()]+)\)$/.exec(fetch) ?? [];
  if (server !== undefined) return words.length === 0 ? { backend, server, min: 1, max: 1 } : null;
  const counted = /^nbsrv(?:\(([^()]*)\))?$/.exec(fetch);
  const value = count(words.at(-1));
  const range = words.length > 2 ? undefined : RANGES.get(words.length === 1 ? 'eq' : (words[0] ?? ''));
  if (counted === null || value === null || range === undefined) return null;
  const [min, max] = range(value);
  return { backend: counted[1] || null, server: null, min, max };
};

const ALWAYS: AclTest = { backend: null, server: null, min: 0, max: Infinity };
const PREDEFINED: ReadonlyMap<string, readonly AclTest[]> = new Map([
  ['TRUE', [ALWAYS]],
  ['FALSE', []],
]);

/** Parses the arguments of a routing rule: `TARGET [if|unless CONDITION]`. */
export const ruleOf = (
  [target, keyword = 'if', ...words]: readonly string[],
  acls: ReadonlyMap<string, readonly AclTest[]>,
): Rule | null => {
  if (target === undefined || target.includes('%') || !['if', 'unless'].includes(keyword)) return null;
  const alternatives: AclTerm[][] = [[]];
  let isNegated = false;
  for (let at = 0; at < words.length; at++) {
    const [, signs = '', word = ''] = /^(!*)(.*)$/s.exec(words[at] ?? '') ?? [];
    if (signs.length % 2 === 1) isNegated = !isNegated;
    if (word === '||' || word.toLowerCase() === 'or') alternatives.push([]);
    else if (word !== '') {
      const end = word === '{' ? words.indexOf('}', at) : at;
      const test = end > at ? testOf(words.slice(at + 1, end)) : null;
      const tests = test === null ? (acls.get(word) ?? PREDEFINED.get(word)) : [test];
      if (tests === undefined) return null;
      alternatives.at(-1)?.push({ tests, isNegated });
      isNegated = false;
      at = end;
    }
  }
  return { target, alternatives, isUnless: keyword === 'unless' };
};
