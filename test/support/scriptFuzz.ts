/**
 * Fuzzes a server with random Lua scripts and function libraries: values of any type and depth, metatables, coroutines,
 * and library calls with arbitrary arguments. Everything derives from a seed, so a crash can be reproduced.
 */
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { RawClient } from './rawClient.ts';
import { wireText } from './wireText.ts';

export interface ScriptFuzzOptions {
  readonly port: number;
  readonly seed: number;
  readonly scripts: number;
}

type RandomIndex = (below: number) => number;

const pick = <Item>(items: readonly Item[], draw: RandomIndex): Item => items[draw(items.length)] as Item;

const FUNCTIONS: readonly string[] = [
  ...[
    'sub',
    'rep',
    'byte',
    'char',
    'find',
    'match',
    'gmatch',
    'gsub',
    'format',
    'upper',
    'lower',
    'reverse',
    'len',
    'dump',
  ].map((name) => `string.${name}`),
  ...['concat', 'insert', 'remove', 'sort', 'getn', 'maxn', 'foreach', 'foreachi', 'setn'].map(
    (name) => `table.${name}`,
  ),
  ...['floor', 'random', 'randomseed', 'ldexp', 'frexp', 'modf', 'fmod', 'max'].map((name) => `math.${name}`),
  ...['create', 'resume', 'wrap', 'yield', 'status', 'running'].map((name) => `coroutine.${name}`),
  ...[
    'encode',
    'decode',
    'new',
    'encode_max_depth',
    'decode_max_depth',
    'encode_sparse_array',
    'encode_invalid_numbers',
  ].map((name) => `cjson.${name}`),
  ...['pack', 'unpack', 'unpack_one', 'unpack_limit'].map((name) => `cmsgpack.${name}`),
  ...['pack', 'unpack', 'size'].map((name) => `struct.${name}`),
  ...['band', 'bor', 'bnot', 'lshift', 'rol', 'tohex', 'bswap', 'tobit'].map((name) => `bit.${name}`),
  ...[
    'call',
    'pcall',
    'sha1hex',
    'error_reply',
    'status_reply',
    'setresp',
    'log',
    'acl_check_cmd',
    'set_repl',
    'register_function',
  ].map((name) => `redis.${name}`),
  'pcall',
  'xpcall',
  'error',
  'assert',
  'unpack',
  'select',
  'next',
  'pairs',
  'ipairs',
  'rawget',
  'rawset',
  'rawequal',
  'tostring',
  'tonumber',
  'type',
  'load',
  'loadstring',
  'setmetatable',
  'getmetatable',
  'collectgarbage',
  'gcinfo',
  'newproxy',
];
const ATOMS: readonly string[] = [
  'nil',
  'true',
  'false',
  '0',
  '1',
  '-1',
  '2.5',
  '1/0',
  '-1/0',
  '0/0',
  '2^31',
  '-2^31',
  '2^53',
  '2^63',
  '1e300',
  '7999',
  't',
  'u',
  'f',
  '_G',
  'redis',
  'KEYS',
  'ARGV',
  'cjson.null',
  '""',
  '"a"',
  '"\\0"',
  '"\\255\\254"',
  '"%"',
  '"%%s%d%99.99f"',
  '"(a*)(.-)%1"',
  '".-b"',
  '"%b()"',
  '"[^%a-z]*$"',
  '"get"',
  '"ping"',
  '"hgetall"',
  '"time"',
  '"[[1,{}]]"',
  '"{\\"a\\":[null]}"',
  '">!8bhilBHILfdsc0"',
  '"\\221\\255\\255\\255\\255"',
  '"\\146\\1\\2"',
  '"return ..."',
  '"#"',
  '"__index"',
  'string.rep("a", 1000)',
  'string.rep("[", 10000)',
  'string.rep("x", 1e6)',
  'string.rep("x", 1e9)',
];
const EVENTS: readonly string[] = [
  '__index',
  '__newindex',
  '__call',
  '__concat',
  '__eq',
  '__lt',
  '__le',
  '__add',
  '__unm',
  '__len',
  '__tostring',
  '__metatable',
  '__mode',
  '__gc',
];

const list = (most: number, draw: RandomIndex, make: () => string): string =>
  Array.from({ length: draw(most + 1) }, make).join(', ');

const call = (depth: number, draw: RandomIndex): string =>
  `${pick(FUNCTIONS, draw)}(${list(4, draw, () => value(depth - 1, draw))})`;

const value = (depth: number, draw: RandomIndex): string => {
  if (depth <= 0) return pick(ATOMS, draw);
  switch (draw(9)) {
    case 0:
      return `{${list(4, draw, () => value(depth - 1, draw))}}`;
    case 1:
      return `{${pick(['ok', 'err', 'map', 'set', 'double', 'big_number', 'verbatim_string', 'string', 'format', 'x'], draw)} = ${value(depth - 1, draw)}}`;
    case 2:
      return `setmetatable({}, {${pick(EVENTS, draw)} = ${value(depth - 1, draw)}})`;
    case 3:
      return `function(a, b, ...) ${statement(depth - 1, draw)} return ${value(depth - 1, draw)} end`;
    case 4:
      return `(${value(depth - 1, draw)}) ${pick(['..', '+', '*', '%', '^', '==', '<', 'and', 'or'], draw)} (${value(depth - 1, draw)})`;
    case 5:
      return `select(2, pcall(${pick(FUNCTIONS, draw)}, ${value(depth - 1, draw)}, ${value(depth - 1, draw)}))`;
    case 6:
      return pick(ATOMS, draw);
    default:
      return call(depth, draw);
  }
};

const statement = (depth: number, draw: RandomIndex): string => {
  if (depth <= 0) return `u = ${pick(ATOMS, draw)}`;
  switch (draw(8)) {
    case 0:
      return `for i = 1, ${pick(['3', '1000', '9000', '1e9'], draw)} do ${statement(depth - 1, draw)} end`;
    case 1:
      return `for i = 1, ${pick(['10', '100', '9000'], draw)} do t = {t, ${pick(ATOMS, draw)}} end`;
    case 2:
      return 't[1] = t';
    case 3:
      return `pcall(function() ${statement(depth - 1, draw)} end)`;
    case 4:
      return `pcall(coroutine.wrap(function(...) ${statement(depth - 1, draw)} coroutine.yield(${value(depth - 1, draw)}) end))`;
    case 5:
      return `f = function(...) ${statement(depth - 1, draw)} return f(...) end`;
    case 6:
      return `pcall(function() t[${value(depth - 1, draw)}] = ${value(depth - 1, draw)} end)`;
    default:
      return `u = select(2, pcall(function() return ${call(depth, draw)} end))`;
  }
};

const body = (draw: RandomIndex): string =>
  `local t, u, f = {}, {}, function(...) return ... end ${Array.from({ length: draw(4) }, () => statement(3, draw)).join(' ')} return ${value(3, draw)}`;

/** Generates the commands of one round: an EVAL, or a FUNCTION LOAD and an FCALL. */
const conversation = (draw: RandomIndex): readonly (readonly string[])[] => {
  if (draw(5) > 0) return [['EVAL', body(draw), '1', 'key', 'argument']];
  const before = draw(3) === 0 ? `local t, u, f = {}, {}, type ${statement(3, draw)}` : '';
  return [
    [
      'FUNCTION',
      'LOAD',
      'REPLACE',
      `#!lua name=drawn\n${before} redis.register_function('drawn', function(KEYS, ARGV) ${body(draw)} end)`,
    ],
    ['FCALL', 'drawn', '1', 'key', 'argument'],
  ];
};

/** How long a script may run before the fuzzer sends SCRIPT KILL and FUNCTION KILL. */
const KILL_AFTER_MS = 400;
const ANSWER_MS_MAX = 60_000;

const awaitScript = async (port: number, answer: Promise<string>): Promise<void> => {
  const killer = await RawClient.open(port);
  const started = Date.now();
  try {
    for (;;) {
      const isOver = await Promise.race([
        answer.then(() => true),
        new Promise<false>((resolve) => setTimeout(() => resolve(false), KILL_AFTER_MS)),
      ]);
      if (isOver) return;
      if (Date.now() - started > ANSWER_MS_MAX) throw new Error('a script holds the server');
      for (const kind of ['SCRIPT', 'FUNCTION']) void killer.run(kind, 'KILL');
    }
  } finally {
    killer.close();
  }
};

/** Runs random scripts. Throws an error with the seed and the script if a script gets no reply. */
export const fuzzScripts = async ({ port, seed, scripts }: ScriptFuzzOptions): Promise<void> => {
  const streams = new RandomStreams(seed);
  for (let count = 0; count < scripts; count++) {
    const stream = streams.named(`script ${count}`);
    const commands = conversation((below) => stream.below(below));
    try {
      for (const words of commands) await awaitScript(port, wireText(port, words));
    } catch (failure) {
      throw new Error(`seed ${seed}, script ${count} was not answered: ${JSON.stringify(commands)}`, {
        cause: failure,
      });
    }
  }
};
