/**
 * Generates clients that send a few commands to keys of one type, so that the commands interact on the same field or
 * member.
 *
 * Data is compared only at the end of a run, and later writes to a key would hide a difference. So such a client soon
 * moves on to new keys, and each key keeps the result of one short sequence.
 */
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { VersionName } from '../../../engine/index.ts';
import type { RandomStream } from '../../base/random/streams.ts';
import type { ClientWork, ServerCommand } from '../../model/scenario.ts';
import type { Topology } from '../../model/topology/topology.ts';
import { randomBoundarySizes, randomFillCommand } from './boundaries.ts';
import { isAvailable, oneIn, since, someOf } from './choices.ts';
import { FAMILIES } from './commands.ts';
import { FOCUS_TAG } from './deployments.ts';

export type GeneratedClientWork = Pick<ClientWork, 'kind'> & Partial<ClientWork>;

export interface FocusNeeds {
  readonly durationMs: number;
  readonly versions: readonly VersionName[];
  /** The commands that the servers describe. If this is empty, the built-in command lists are used. */
  readonly serverCommands: readonly ServerCommand[];
}

interface Focus {
  readonly keyType: string;
  readonly lines: readonly string[];
}

const ANY_TYPE = 'key';

/**
 * For each key type, the commands that populate a key so that other commands have data to work on. The reads among them
 * also trigger lazy expiry.
 */
const PREPARATIONS: Readonly<Record<string, string>> = {
  string: 'GET <string> ; SET <string> <1|2> NX',
  hash: 'HGETALL <hash> ; HSETNX <hash> m0 1 ; HSETNX <hash> m1 <value>',
  list: 'RPUSH <list> <1|2> <value> <value>',
  set: 'SADD <set> <member> <member>',
  zset: 'ZADD <zset> <1|2> <member> <1|2> <member>',
  geo: 'GEOADD <geo> 1 1 m0 2 2 m1',
  stream:
    'XADD <stream> * f <value> ; XADD <stream> * f 1 ; XGROUP CREATE <stream> g 0 ; XREADGROUP GROUP g m0 COUNT 1 STREAMS <stream> >',
  scripting: 'FUNCTION LOAD REPLACE <lua-library> ; FUNCTION DUMP',
};

/**
 * Picks a key type, and some of the commands that the server describes for that type. A type with more commands is more
 * likely to be picked.
 */
const pickDerivedCommands = (random: RandomStream, commands: readonly ServerCommand[]): Focus => {
  const typed = commands.filter((command) => command.keyType !== ANY_TYPE);
  const preferred = typed.filter(({ isPreferred }) => isPreferred === true);
  const { keyType } = random.pick(preferred.length > 0 && oneIn(random, 2) ? preferred : typed);
  const ofType = (type: string): readonly ServerCommand[] => commands.filter((command) => command.keyType === type);
  const chosen = [...someOf(random, ofType(keyType), [3, 5, 8]), ...someOf(random, ofType(ANY_TYPE), [0, 0, 1, 2])];
  const adding = someOf(
    random,
    ofType(keyType).filter(({ adds }) => adds),
    [2],
  );
  const lines = [
    PREPARATIONS[keyType] ?? adding.flatMap(({ forms }) => someOf(random, forms, [2])),
    ...chosen.map(({ forms }) => (oneIn(random, 3) ? forms.slice(0, 1) : someOf(random, forms, [1, 2]))),
  ].flat();
  const dumps = lines.some((line) => line.includes('<reply:DUMP>')) ? [`DUMP <${keyType}>`] : [];
  return { keyType, lines: [...lines, ...dumps].map((line) => line.replaceAll(`<${ANY_TYPE}>`, `<${keyType}>`)) };
};

const pickListedCommands = (random: RandomStream, versions: readonly VersionName[]): Focus => {
  const { commands } = random.pick(FAMILIES.filter((family) => isAvailable(family, versions)));
  const [first = '', ...others] = commands;
  const [, keyType = ''] = /<(\w+)>/.exec(first) ?? [];
  const alike = others.filter((line) => line.includes(`<${keyType}>`));
  return { keyType, lines: [first, ...someOf(random, alike, [3, 5, 8])] };
};

/** Every key makes snapshots and slot migrations longer, so a client uses only about this many. */
const keysPerClient = ({ cluster }: Topology): number => (cluster === undefined ? 12 : 4);

const generateClient = (random: RandomStream, topology: Topology, needs: FocusNeeds): GeneratedClientWork => {
  const derived = needs.serverCommands.filter(({ forms }) => forms.length > 0);
  const isDerived = derived.some(({ keyType }) => keyType !== ANY_TYPE);
  const { keyType, lines } = isDerived
    ? pickDerivedCommands(random, derived)
    : pickListedCommands(random, needs.versions);
  const sizes = oneIn(random, 4) ? randomBoundarySizes(random, topology, keyType).map((size) => `<bytes:${size}>`) : [];
  const values = ['<1|2>', ...(oneIn(random, 3) ? ['<value>'] : []), ...sizes];
  const members = ['<m0|m1>', ...(keyType.endsWith('set') ? ['<1|m0>', ...sizes] : [])];
  const filling = oneIn(random, 6) ? randomFillCommand(random, topology, keyType) : [];
  // Sometimes add short TTLs, so that commands hit keys that have expired but have not been deleted yet.
  const expiry = oneIn(random, 4) ? [`PEXPIRE <${keyType}> <1|20|100|300>`] : [];
  const commands = [...lines, ...filling, ...expiry].map((line) =>
    line.replace(/<value>|<member>/g, (word) => random.pick(word === '<value>' ? values : members)),
  );
  const keys = random.pick([1, 1, 2]);
  const newKeysAfter = keys * commands.length * random.pick([1, 2, 3]);
  const operations = (newKeysAfter * keysPerClient(topology)) / keys;
  return {
    kind: 'commands',
    hashTag: FOCUS_TAG,
    commands: [...new Set(commands)],
    keys,
    newKeysAfter,
    operationsPerSecond: Math.ceil((operations * MS_PER_SECOND) / needs.durationMs),
    ...(isDerived && { countsChanges: true }),
  };
};

/** Commands that block without a timeout, keyed by the placeholder of their keys. */
const BLOCKING: Readonly<Record<string, readonly string[]>> = {
  '<list>': ['BLPOP <list> <list> <list> 0', 'BLMOVE <list> <list> LEFT RIGHT 0'],
  '<zset>': ['BZPOPMIN <zset> <zset> <zset> 0'],
  '<stream>': ['XGROUP CREATE <stream> g 0 MKSTREAM ; XREADGROUP GROUP g m2 BLOCK 0 STREAMS <stream> >'],
};

/**
 * Generates clients that block on the other clients' keys or on WAIT. At the end of the run, the invariant
 * `no-stuck-clients` checks that none is wrongly still blocked.
 */
const generateBlockedClients = (
  random: RandomStream,
  topology: Topology,
  { versions }: FocusNeeds,
  others: readonly GeneratedClientWork[],
): readonly GeneratedClientWork[] => {
  const sent = others.flatMap(({ commands = [] }) => commands).join();
  const waits = ['WAIT 1 0', ...(isAvailable(since('redis-7.2'), versions) ? ['WAITAOF 1 0 0', 'WAITAOF 0 1 0'] : [])];
  return [
    ...Object.entries(BLOCKING).flatMap(([key, lines]) =>
      sent.includes(key) && oneIn(random, 2) ? random.pick(lines) : [],
    ),
    ...(oneIn(random, 4) ? [`INCR <waited> ; ${random.pick(waits)}`] : []),
  ].map((line) => ({
    kind: 'commands',
    hashTag: FOCUS_TAG,
    commands: [line],
    keys: line.includes('<waited>') ? 1 : keysPerClient(topology),
    loop: 'closed',
    thinkMs: 200,
    timeoutMs: 0,
  }));
};

export const generateFocusedWork = (
  random: RandomStream,
  topology: Topology,
  needs: FocusNeeds,
): readonly GeneratedClientWork[] => {
  const clients = Array.from({ length: random.pick([1, 2, 3]) }, () => generateClient(random, topology, needs));
  return [...clients, ...generateBlockedClients(random, topology, needs, clients)];
};
