/**
 * Finds the commands that a script may send to Redis and that can change data, roles or settings.
 *
 * Invariant: every branch counts, and a command that is not known to be harmless may change something. The result has
 * only the names of commands, since their arguments may be secrets.
 */

export interface ScriptCommand {
  /** The command's name, with its subcommand, or null if a variable, a file or the standard input supplies it. */
  readonly name: string | null;
  /** Whether it empties the default database each time that the script runs. */
  readonly erases: boolean;
  /** The host, if the call names it. It may be a variable. */
  readonly host: string | null;
}

const CLI = String.raw`(?:[\w./-]{0,100}/)?(?:redis|valkey)-cli`;
const WORD = String.raw`(?:"[^"\n]{0,500}"|'[^'\n]{0,500}'|\$\([^)\n]{0,500}\)|[^\s;&|<>()\x60"']){1,500}`;
const CALL = new RegExp(String.raw`(?<![\w./-])${CLI}(?![\w.-])((?:[ \t]+${WORD}){0,60})`, 'g');
const ALIAS = new RegExp(String.raw`\b(\w{1,40})=["']?(${CLI}[^"'\n;]{0,500})["']?`, 'g');
const ALIASES_MAX = 10;
/** Matches the start of a command that only mentions the program. */
const MENTION =
  /(?:^|[;&|(`\n]|-\w*c )[\s"']*(?:then |if |! )*(?:echo|printf|which|command -v|type|apk|apt\S*|yum|dnf)\b[^;&|(`\n]*$/;
const ECHOED = /\becho +(?:-e +)?["']?([^\n;&|\\"']*)["']? *\| *$/;
const CONTEXT_LENGTH = 300;

const WITH_VALUE = /^(?:-[hpsaunridDtX]|--(?:user|pass|sni|cacert|cacertdir|cert|key|pattern|count))$/;
const HARMLESS_MODE = /^(?:-v|--(?:version|help|scan|rdb|functions-rdb|stat|latency.*|\w+keys|keystats))$/;
const WITH_SUBCOMMAND = /^(?:--cluster|acl|client|cluster|config|function|latency|memory|script|sentinel|slowlog)$/;
/** Matches the commands that only read or save, and the creation of a cluster, which is modelled. */
const HARMLESS = new RegExp(
  `^(?:${[
    'ping|echo|auth|hello|select|quit|info|role|time|dbsize|lastsave|save|bgsave|bgrewriteaof|monitor|wait|command',
    '[hm]?get|hgetall|hmget|hkeys|hvals|h?exists|keys|[hsz]?scan|type|p?ttl|dump|object|strlen|[hlx]len|[sz]card',
    '[lzx]range|lindex|smembers|sismember|zscore|zcount|xinfo|xpending|pubsub|[ps]?subscribe|s?publish',
    '(?:latency|memory|slowlog) .*|config get|client (?:list|info|id|setname)|acl (?:list|users|whoami|getuser)',
    'cluster (?:info|nodes|slots|shards|myid|keyslot|replicas)|script (?:load|exists)|function list',
    'sentinel (?:get-.*|masters?|primary|primaries|replicas|slaves|sentinels|ckquorum|myid)',
    '--cluster (?:create|check|info|backup|help)',
  ].join('|')})$`,
);
const FLUSH = /\bflush(?:all|db)\b/i;
/** Matches a flush that is a line of input for redis-cli: in a here-document, a file or the text of printf. */
const FLUSH_LINE = /(?:^[ \t]*|\\n|(?:printf|echo -e) ["'])(flush(?:all|db))(?: a?sync)?(?:\s*$|\\[rn])/im;
const WAIT_LOOP = /\b(?:until|while)\b[^]{0,1000}?\bdone\b/g;
const CONDITION = /\b(?:if|case|exit|return|test|grep|read)\b|\[\[? |\|\||\(\) *\{/;

/** Returns the script without comments and continued lines, and with the variables that hold the program replaced. */
const plain = (script: string): string => {
  const code = script.replace(/(?:^|[ \t])#.*/gm, '').replaceAll('\\\n', ' ');
  return [...code.matchAll(ALIAS)]
    .slice(0, ALIASES_MAX)
    .reduce(
      (text, [, name, call = '']) => text.replace(new RegExp(String.raw`\$\{${name}\}|\$${name}\b`, 'g'), () => call),
      code.replace(ALIAS, ':'),
    );
};

/** A call of redis-cli. `isInDefaultDatabase` means that its options are known to select database 0. */
type Call = ScriptCommand & { readonly isInDefaultDatabase: boolean };

/** Returns the database that an option selects, `$` if a variable may select any, or undefined if it selects none. */
const databaseOf = (option: string, value: string): string | undefined => {
  if (option !== '-u') return option === '-n' ? value : option.startsWith('$') ? '$' : undefined;
  return value.includes('//') ? /\/\/(?:.*@)?[^/]*\/(.+)/.exec(value)?.[1] : '$';
};

/** Returns what a call of redis-cli sends if it runs, or null if that is harmless. `before` is the preceding text. */
const commandOf = (argumentText: string, before: string): Call | null => {
  const words = (argumentText.match(new RegExp(WORD, 'g')) ?? []).map((word) => word.replace(/["']/g, ''));
  const options = new Map<string, string>();
  let database = '0';
  while (/^(?:-|\$)/.test(words[0] ?? '') && words[0] !== '--cluster') {
    const option = words.shift() ?? '';
    if (HARMLESS_MODE.test(option)) return null;
    if (/^--(?:eval|pipe)$/.test(option)) words.length = 0;
    options.set(option, WITH_VALUE.test(option) ? (words.shift() ?? '') : '');
    database = databaseOf(option, options.get(option) ?? '') ?? database;
  }
  const isOpen = [...options.keys()].some((option) => /^(?:\$|--eval|--pipe)/.test(option));
  const given = words.length > 0 || isOpen ? words : (ECHOED.exec(before)?.[1]?.trim().split(/ +/) ?? []);
  const argv = given[0] === '--cluster' && given[1] === 'call' ? given.slice(3) : given;
  const [first = '', second = ''] = argv.map((word) => /^[a-z.-]{1,30}(?![\w$])/.exec(word.toLowerCase())?.[0] ?? '');
  const name = WITH_SUBCOMMAND.test(first) ? `${first} ${second}`.trim() : first;
  if (HARMLESS.test(name)) return null;
  const host = options.get('-h') ?? /\/\/(?:.*@)?([^:/]+)/.exec(options.get('-u') ?? '')?.[1] ?? null;
  const isInDefaultDatabase = /^0+$/.test(database);
  const erases = name === 'flushall' || (name === 'flushdb' && isInDefaultDatabase);
  return {
    name: name === '' ? null : name.startsWith('--') ? name : name.toUpperCase(),
    erases,
    host,
    isInDefaultDatabase,
  };
};

/** `isCertain` means that no condition comes before the call. */
type FoundCall = Call & { readonly isCertain: boolean };

/**
 * Returns the flush among the commands that redis-cli reads from its input. Any call without a command may read it, so
 * its host is known only if they all have the same one.
 */
const flushInInput = (code: string, calls: readonly FoundCall[]): readonly FoundCall[] => {
  const readers = calls.filter(({ name }) => name === null);
  const [name, host] = [FLUSH_LINE.exec(code)?.[1]?.toUpperCase(), readers[0]?.host];
  if (name === undefined || host === undefined) return [];
  const isInDefaultDatabase =
    readers.every((reader) => reader.isInDefaultDatabase) &&
    !/(?:\b|\\n)select\s+(?:\$\d+\s+)?(?:[1-9]|\$\D)/i.test(code);
  const erases = name === 'FLUSHALL' || isInDefaultDatabase;
  return [
    {
      name,
      erases,
      host,
      isInDefaultDatabase,
      isCertain: readers.every((reader) => reader.isCertain && reader.host === host),
    },
  ];
};

export const commandsSentBy = (script: string): readonly ScriptCommand[] => {
  const code = plain(script);
  // A loop that waits for a server decides nothing.
  const decidedFrom = code.replace(WAIT_LOOP, (loop) => ' '.repeat(loop.length)).search(CONDITION);
  const found = [...code.matchAll(CALL)].flatMap(({ 1: argumentText = '', index }) => {
    const before = code.slice(Math.max(0, index - CONTEXT_LENGTH), index);
    const command = MENTION.test(before) ? null : commandOf(argumentText, before);
    return command === null ? [] : { ...command, isCertain: decidedFrom < 0 || decidedFrom > index };
  });
  const calls = [...found, ...flushInInput(code, found)].map(({ name, erases, host, isCertain }) => ({
    name,
    erases: erases && isCertain,
    host,
  }));
  // Other clients can flush too, such as nc or a line of Python.
  const rest = code.replace(CALL, '').replace(/\becho\b[^\n;&|]{0,500}(?:\| *(?=[\n;]|$)|(?=[\n;&]|$))/g, '');
  const name = FLUSH.exec(rest)?.[0].toUpperCase();
  return name === undefined || calls.some((call) => call.name === name)
    ? calls
    : [...calls, { name, erases: false, host: null }];
};
