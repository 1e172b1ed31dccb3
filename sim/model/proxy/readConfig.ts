/**
 * Reads the lines of haproxy.cfg.
 *
 * Invariant: each line is modelled, known to have no effect on Redis connections, or reported as not modelled. Nothing
 * is thrown: the caller decides whether a line that is not modelled is a warning or an error.
 *
 * Source: HAProxy 2.6 configuration manual, "Proxies" and "Server IP address resolution using DNS".
 */
import {
  SERVER_DEFAULTS,
  checkStep,
  count,
  intervalMs,
  isAmple,
  parseHostPort,
  ruleOf,
  serverOptions,
  testOf,
  timeMs,
} from './configValues.ts';
import { BALANCES, type ProxyConfig, type Resolvers, type Section, TIMEOUTS } from './proxyConfig.ts';

type Words = readonly string[];

/** The result of parsing one line of haproxy.cfg. */
export interface ParsedProxyLine {
  /** The line's proxy section, or null if the line is in `global`, `resolvers` or a section without effect. */
  readonly section: Section | null;
  /** The line's tokens that are modelled and have an effect. Empty if there are none. */
  readonly kept: Words;
  /** The keywords that are not modelled, or that have an unsupported value. Values are omitted: they may be secrets. */
  readonly unmodelled: Words;
}

export interface ParsedProxyConfig extends ProxyConfig {
  readonly lines: readonly ParsedProxyLine[];
}

/** The maximum number of lines in an HAProxy configuration. */
export const PROXY_LINES_MAX = 4096;
const TEMPLATE_SERVERS_MAX = 64;
const RETRIES_MAX = 1000;

const PROXIES: readonly string[] = ['defaults', 'frontend', 'backend', 'listen'];
const OTHER_SECTION =
  /^(?:global|resolvers|userlist|peers|mailers|program|http-errors|ring|cache|log-forward|fcgi-app|crt-store|traces|acme)$/;

/** Matches directives that do not affect Redis connections: logging, statistics, HTTP and operating system tuning. */
const HARMLESS = new RegExp(
  `^(?:${[
    'log(?:-[\\w-]+)?|no log|stats|description|id|enabled|backlog|fullconn|hash-type|capture|email-alert|compression|monitor-uri',
    'errorfiles?|errorloc\\d*|error-log-format|unique-id-\\w+|http-[\\w-]+|cookie|(?:clit|srvt)cpka-\\w+|tcp-check comment',
    'timeout (?:queue|http-[\\w-]+|tarpit|client-fin|server-fin|client-hs)',
    '(?:no )?option (?:tcplog|httplog|dontlog[\\w-]+|log[\\w-]+|(?:cli|srv)?tcpka|tcp-smart-\\w+|splice-\\w+|contstats)',
    '(?:no )?option (?:socket-stats|forwardfor|http-[\\w-]+|httpclose|abortonclose|nolinger|idle-close-on-response)',
  ].join('|')})(?: |$)`,
);
/** Global settings that can change where connections go, or what the other lines mean. */
const GLOBAL_MATTERS = /^(?:lua-load.*|server-state-\w+|setenv|presetenv|grace|maxconnrate|maxsessrate|\..*)$/;

const newSection = (
  kind: Section['kind'],
  name: string,
  line: number,
  balance: Section['balance'],
  defaults?: Section,
): Section => ({
  isHttp: false,
  ports: [],
  defaultBackend: null,
  backendRules: [],
  serverRules: [],
  acls: new Map(),
  balance,
  usesAllBackups: false,
  retries: 3,
  redispatches: false,
  timeouts: {},
  check: 'nothing',
  steps: [],
  stepsLine: -1,
  serverDefaults: SERVER_DEFAULTS,
  servers: [],
  ...defaults,
  kind,
  name,
  line,
  defaults: defaults ?? null,
});

/** Parses a tokenised haproxy.cfg. `balance` is the algorithm for backends that do not set one. */
export const readProxyConfig = (
  given: readonly Words[],
  balance: Section['balance'] = 'roundrobin',
): ParsedProxyConfig => {
  const sections: Section[] = [];
  const resolvers = new Map<string, Resolvers>();
  let hardStopMs: number | null = null;
  let [kind, name] = ['', ''];
  const lines = joinedSends(given).map((words, index): ParsedProxyLine => {
    const [keyword = '', value = ''] = words;
    const outside = (kept: Words, unmodelled: Words = []): ParsedProxyLine => ({ section: null, kept, unmodelled });
    if (words.length === 0) return outside([]);
    if (PROXIES.includes(keyword) || OTHER_SECTION.test(keyword)) {
      [kind, name] = [keyword, value];
      if (kind === 'resolvers') resolvers.set(name, { everyMs: 1000, holdMs: 30_000 });
      if (!PROXIES.includes(kind)) return outside(kind === 'global' || kind === 'resolvers' ? words : []);
      const section = newSection(kind as Section['kind'], name, index, balance, inherited(sections, words));
      sections.push(section);
      return { section, kept: words, unmodelled: [] };
    }
    const section = PROXIES.includes(kind) ? sections.at(-1) : undefined;
    if (section !== undefined) return { section, ...readLine(section, words, index) };
    if (kind === '' || GLOBAL_MATTERS.test(keyword) || (kind === 'global' && keyword === 'maxconn' && !isAmple(value)))
      return outside([], [keyword]);
    if (kind === 'global' && keyword === 'hard-stop-after') {
      hardStopMs = timeMs(value);
      return hardStopMs === null ? outside([], [keyword]) : outside(words);
    }
    const own = kind === 'resolvers' ? resolvers.get(name) : undefined;
    const setting = `${keyword} ${value}`;
    if (own === undefined || !['hold nx', 'timeout resolve'].includes(setting)) return outside([]);
    const time = keyword === 'hold' ? timeMs(words[2]) : intervalMs(words[2]);
    if (time === null) return outside([], [setting]);
    own[keyword === 'hold' ? 'holdMs' : 'everyMs'] = time;
    return outside(words);
  });
  return {
    frontends: sections.filter((section) => section.kind === 'frontend' || section.kind === 'listen'),
    backends: sections.filter((section) => section.kind === 'backend' || section.kind === 'listen'),
    resolvers,
    hardStopMs,
    lines,
  };
};

/**
 * Joins consecutive `tcp-check send` lines into the last of them, so that a password in the command can be recognised.
 */
const joinedSends = (lines: readonly Words[]): readonly Words[] => {
  const isSend = (words: Words = []): boolean => words.length === 3 && words[0] === 'tcp-check' && words[1] === 'send';
  let before = '';
  return lines.map((words, index) => {
    if (!isSend(words)) return words;
    const text = before + words[2];
    before = isSend(lines[index + 1]) ? text : '';
    return before === '' ? ['tcp-check', 'send', text] : [];
  });
};

/**
 * Returns the `defaults` section that a new section inherits from: the one named by `from NAME` in its header, or else
 * the latest one. A `defaults` section inherits only if its header has `from NAME`.
 */
const inherited = (sections: readonly Section[], words: Words): Section | undefined => {
  const from = words.at(-2) === 'from' ? words.at(-1) : undefined;
  return from === undefined && words[0] === 'defaults'
    ? undefined
    : sections.findLast(({ kind, name }) => kind === 'defaults' && (from === undefined || name === from));
};

const readLine = (section: Section, given: Words, index: number): Omit<ParsedProxyLine, 'section'> => {
  const [keyword = '', value = ''] = given;
  if (HARMLESS.test(given.slice(0, 3).join(' ')) || (keyword === 'maxconn' && isAmple(value)))
    return { kept: [], unmodelled: [] };
  if (['server', 'server-template', 'default-server'].includes(keyword)) return readServer(section, given, index);
  const comment = keyword === 'tcp-check' ? given.indexOf('comment', 2) : -1;
  const words =
    keyword === 'bind' ? given.slice(0, 2) : given.filter((_, at) => comment < 0 || at < comment || at > comment + 1);
  const change = changeOf(section, words, index);
  if (change === null) {
    const hasKind = ['option', 'timeout', 'tcp-check', 'tcp-request'].includes(keyword) && /^[a-z-]+$/.test(value);
    return { kept: [], unmodelled: [hasKind ? `${keyword} ${value}` : keyword] };
  }
  Object.assign(section, change);
  return { kept: words, unmodelled: keyword === 'bind' ? given.filter((word) => word === 'accept-proxy') : [] };
};

/** Returns the section fields that a directive sets, or null if the directive is not modelled. */
const changeOf = (section: Section, [keyword, ...words]: Words, index: number): Partial<Section> | null => {
  const [value = '', second] = words;
  const given = <Value>(
    found: Value | null | undefined,
    use: (found: Value) => Partial<Section>,
  ): Partial<Section> | null => (found === null || found === undefined ? null : use(found));
  switch (keyword) {
    case 'mode':
      return value === 'tcp' || value === 'http' ? { isHttp: value === 'http' } : null;
    case 'bind': {
      const ports = value.split(',').flatMap((place) => parseHostPort(place)?.port ?? []);
      return ports.length === 0 ? null : { ports: [...new Set([...section.ports, ...ports])] };
    }
    case 'default_backend':
      return { defaultBackend: value };
    case 'use_backend':
      return given(ruleOf(words, section.acls), (rule) => ({ backendRules: [...section.backendRules, rule] }));
    case 'use-server':
      return given(ruleOf(words, section.acls), (rule) => ({ serverRules: [...section.serverRules, rule] }));
    case 'acl':
      return given(testOf(words.slice(1)), (test) => ({
        acls: new Map([...section.acls, [value, [...(section.acls.get(value) ?? []), test]]]),
      }));
    case 'balance':
      return given(
        BALANCES.find((name) => name === value.replace(/\(\d+\)$/, '')),
        (balance) => ({ balance }),
      );
    case 'retries':
      return given(count(value, 0, RETRIES_MAX), (retries) => ({ retries }));
    case 'timeout':
      return TIMEOUTS.some((name) => name === value)
        ? given(timeMs(second), (time) => ({ timeouts: { ...section.timeouts, [value]: time } }))
        : null;
    case 'tcp-check': {
      // A section's own steps replace those of `defaults`.
      const own = section.stepsLine > section.line ? section.steps : [];
      return given(checkStep(words), (step) => ({ steps: [...own, step], stepsLine: index }));
    }
    case 'option':
      return second === undefined ? optionOf(value, true) : null;
    case 'no':
      return value === 'option' ? optionOf(second, false) : null;
    default:
      return null;
  }
};

const optionOf = (name: string | undefined, isOn: boolean): Partial<Section> | null => {
  if (name === 'redispatch') return { redispatches: isOn };
  if (name === 'allbackups') return { usesAllBackups: isOn };
  return isOn && (name === 'tcp-check' || name === 'redis-check')
    ? { check: name === 'tcp-check' ? 'steps' : 'ping' }
    : null;
};

/**
 * Returns the number of tokens before the options of a server line. For `server` and `server-template`, the last of
 * these tokens is the address.
 */
export const serverWords = (keyword: string | undefined): number =>
  keyword === 'server' ? 3 : keyword === 'server-template' ? 4 : 1;

const readServer = (section: Section, words: Words, line: number): Omit<ParsedProxyLine, 'section'> => {
  const [keyword = '', name = '', range = ''] = words;
  const head = words.slice(0, serverWords(keyword));
  const { options, kept, unmodelled } = serverOptions(words.slice(head.length), section.serverDefaults);
  if (keyword === 'default-server') section.serverDefaults = options;
  else {
    // A server without a port uses the port that the client has connected to.
    const place = parseHostPort(head.at(-1)) ?? parseHostPort(`${head.at(-1)}:${section.ports[0]}`);
    const names = keyword === 'server' ? [name] : templateNames(name, range);
    if (place === null || names.length === 0 || head.length < serverWords(keyword))
      return { kept: [], unmodelled: [keyword] };
    section.servers = [...section.servers, ...names.map((one) => ({ ...options, ...place, name: one, line }))];
  }
  return { kept: [...head, ...kept], unmodelled };
};

/** Returns the server names of a `server-template`. `range` is a count, or the first and last number. */
const templateNames = (prefix: string, range: string): Words => {
  const [, first = '1', last = '0'] = /^(?:(\d{1,4})-)?(\d{1,4})$/.exec(range) ?? [];
  const length = Math.min(TEMPLATE_SERVERS_MAX, Number(last) - Number(first) + 1);
  return Array.from({ length }, (_, index) => `${prefix}${Number(first) + index}`);
};
