/**
 * Encodes a run in a URL: its source, seed, forks, view and expected trace hash. Short, readable values go in the
 * query. Long values (a custom scenario, the forks) are compressed into the fragment, which is never sent to a server.
 *
 *   ?scenario=sentinel/primary-killed&seed=1&shown=2&hash=…&timers=spread&overlaps=independent&mode=real&from=0&to=105000000&now=20000000&row=17&hide=bus&hideWord=PING#forks=…
 *   ?seed=1&…#run=…&lesson=…
 *
 * Invariant: an untrusted link can only open a bounded simulation. This module limits lengths, before and after
 * decompression. The content is validated where it is run (`source.ts`, `RunStore.fork`).
 */
import { GENERATOR_VERSION } from '../../sim/fault/random/generatorVersion.ts';
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { type CustomLesson, readCustomLesson } from '../model/lessons/customLesson.ts';
import type { ForkChange } from '../model/runStore.ts';
import { type Filter, MESSAGE_FAMILIES } from '../model/window/filter.ts';
import type { TimeMode } from '../timeline/timeMap.ts';
import { type Commands, EARLIER_MAX } from '../model/console/connectionState.ts';
import type { RunRules } from '../../sim/fault/runRules.ts';
import { upgradeLink } from '../../sim/stored/upgradeRun.ts';

/**
 * The maximum length in characters of a compressed part of a link. The next constant limits its decompressed length.
 */
export const PACKED_LENGTH_MAX = 100_000;
export const UNPACKED_LENGTH_MAX = 2_000_000;
export const LINK_FORKS_MAX = 63;
const FILE_NAME_LENGTH_MAX = 255;
const NAME = /^[\w./-]{1,120}$/;
const HASH = /^[0-9a-f]{1,64}$/;
const MODES: readonly TimeMode[] = ['real', 'warped', 'steps'];
const SLOT_MAX = 16_383;
/** The value of the `lanes` parameter when the timeline has the full height. */
const FULL = 'full';
/** The maximum number of names in a filter. The next constant limits the length of each name. */
export const FILTER_NAMES_MAX = 200;
const FILTER_NAME_LENGTH_MAX = 120;

/** A fork in a link. `parent` is the index of its parent run: 0 is the root, 1 the first fork. */
export interface LinkFork {
  readonly parent: number;
  readonly change: ForkChange;
}

export interface LinkView {
  /** Set if the timeline has the full height. */
  readonly isFull?: true;
  /** The key of the invariant violation or lost write that the timeline is zoomed to, such as `loss-0`. */
  readonly evidence?: string;
  /** The index of the selected action of a failed test. */
  readonly action?: number;
  /** The indexes of the two runs whose comparison is in view. */
  readonly compared?: readonly [number, number];
  readonly mode: TimeMode;
  /** The start of the visible time range, in virtual microseconds. `to` is its end. */
  readonly from: number;
  readonly to: number;
  readonly now: number | null;
  readonly row: number | null;
  /** The cluster slot whose owner is shown, as each node sees it. */
  readonly slot: number;
  /** The filter that hides messages from the timeline. */
  readonly filter: Filter;
}

/** What the user has added to a run: its forks, and the view. */
export interface LinkPlace {
  readonly forks: readonly LinkFork[];
  /** The index of the displayed run: 0 is the original run, 1 its first fork, and so on. */
  readonly shown: number;
  readonly view: LinkView | null;
}

export interface RunLink extends LinkPlace {
  /** The name of a built-in scenario, or the text of a saved run and the name of the file that it came from. */
  readonly source: { readonly scenario: string } | { readonly run: string; readonly name?: string };
  readonly seed: number;
  /** The rules by which a built-in scenario ran. A saved run has its own. Default: today's. */
  readonly rules?: RunRules | undefined;
  /** The trace hash of the displayed run, or null if the link has none. */
  readonly traceHash: string | null;
}

/** The query parameters that this module manages. Others, such as the language and the lesson, are preserved. */
const LINK_PARAMETERS: readonly string[] = [
  'scenario',
  'seed',
  'shown',
  'hash',
  'timers',
  'overlaps',
  'generator',
  'mode',
  'from',
  'to',
  'now',
  'row',
  'slot',
  'lanes',
  'evidence',
  'action',
  'compare',
  'page',
  'hide',
  'hideWord',
  'hideNode',
];

/** The fragment parameter that carries a custom lesson along with its run. */
const LESSON = 'lesson';

/** Returns the URL with a custom lesson added. Rejects with `ScenarioError` if the lesson is too long. */
export const withLesson = async (address: string, lesson: CustomLesson): Promise<string> => {
  const made = new URL(address);
  const fragment = new URLSearchParams(made.hash.slice(1));
  fragment.set(LESSON, await pack(JSON.stringify(lesson)));
  made.hash = fragment.toString();
  return made.href;
};

/** Returns the custom lesson in a URL, or null if there is none. Rejects with `ScenarioError` if it is invalid. */
export const parseLesson = async (href: string): Promise<CustomLesson | null> => {
  const packed = new URLSearchParams(new URL(href).hash.slice(1)).get(LESSON);
  return packed === null ? null : readCustomLesson(JSON.parse(await unpack(packed)));
};

export const hasLesson = (href: string): boolean => {
  const { searchParams, hash } = new URL(href);
  return searchParams.has('lesson') || new URLSearchParams(hash.slice(1)).has(LESSON);
};

/** Returns the URL with its run parameters and fragment removed. */
export const bareAddress = (base: string): string => {
  const address = new URL(base);
  for (const name of LINK_PARAMETERS) address.searchParams.delete(name);
  address.hash = '';
  return address.href;
};

/**
 * Returns the URL that opens `link` in the web UI at `base`. Rejects with `ScenarioError` if the run is too large for a
 * link.
 */
export const addressOf = async (link: RunLink, base: string): Promise<string> => {
  const address = new URL(bareAddress(base));
  const { source, seed, traceHash, view } = link;
  const fragment = new URLSearchParams();
  if ('scenario' in source) address.searchParams.set('scenario', source.scenario);
  else fragment.set('run', await pack(source.run));
  // The name is in the fragment, so that no server sees it.
  if ('name' in source) fragment.set('name', source.name.slice(-FILE_NAME_LENGTH_MAX));
  address.searchParams.set('seed', String(seed));
  if (traceHash !== null) address.searchParams.set('hash', traceHash);
  if ('scenario' in source) {
    const { timers = 'spread', overlaps = 'independent', generator = GENERATOR_VERSION } = link.rules ?? {};
    address.searchParams.set('timers', timers);
    address.searchParams.set('overlaps', overlaps);
    if (generator > 1 && source.scenario.endsWith('/random')) address.searchParams.set('generator', String(generator));
  }
  address.hash = fragment.toString();
  const forked = await withForks(address.href, link);
  return view === null ? forked : withView(forked, view);
};

/** Adds forks to a URL that has none. */
export const withForks = async (href: string, { forks, shown }: LinkPlace): Promise<string> => {
  if (forks.length === 0) return href;
  const address = new URL(href);
  const fragment = new URLSearchParams(address.hash.slice(1));
  fragment.set('forks', await pack(JSON.stringify(forks)));
  address.searchParams.set('shown', String(shown));
  address.hash = fragment.toString();
  return address.href;
};

/** Rejects with `ScenarioError` unless a link with these forks could be written and read again. */
export const checkForksFit = async (forks: readonly LinkFork[]): Promise<void> => {
  if (forks.length > LINK_FORKS_MAX) throw new ScenarioError(said`a run can have at most ${LINK_FORKS_MAX} forks`);
  const json = JSON.stringify(forks);
  readForks(json);
  await pack(json).catch(() => {
    throw new ScenarioError(
      said`a link could not hold this fork: save the run as a file, open that file, and fork it there`,
    );
  });
};

/** Adds view parameters to a URL that has none. */
export const withView = (href: string, view: LinkView): string => {
  const address = new URL(href);
  const { isFull, evidence = null, action = null, compared, mode, from, to, now, row, slot, filter } = view;
  const values = {
    mode,
    from: Math.floor(from),
    to: Math.ceil(to),
    now,
    row,
    slot: slot === 0 ? null : slot,
    lanes: isFull ? FULL : null,
    evidence,
    action,
    compare: compared?.join('-') ?? null,
  };
  for (const [name, value] of Object.entries(values))
    if (value !== null) address.searchParams.set(name, typeof value === 'number' ? String(Math.round(value)) : value);
  if (filter.hiddenFamilies.size > 0) address.searchParams.set('hide', [...filter.hiddenFamilies].join(','));
  for (const word of [...filter.hiddenWords].slice(0, FILTER_NAMES_MAX)) address.searchParams.append('hideWord', word);
  for (const node of [...filter.hiddenNodes].slice(0, FILTER_NAMES_MAX)) address.searchParams.append('hideNode', node);
  return address.href;
};

const parametersOf = (href: string): Record<'searchParams' | 'fragment', URLSearchParams> => {
  // Some applications encode `#` as `%23`, which makes the fragment part of the query.
  const { searchParams, hash } = new URL(href.replace(/%23(?=(?:run|forks|lesson)=)/i, '#'));
  return { searchParams, fragment: new URLSearchParams(hash.slice(1)) };
};

/** Parses the forks and the view in a URL. Rejects with a one-line `ScenarioError` if they are invalid. */
export const parsePlace = async (href: string): Promise<LinkPlace> => {
  const { searchParams, fragment } = parametersOf(href);
  const packed = fragment.get('forks');
  const forks = packed === null ? [] : readForks(await unpack(packed));
  return { forks, shown: integerIn(searchParams, 'shown', forks.length) ?? 0, view: parseView(searchParams) };
};

/**
 * Parses the run in a URL, or returns null if there is none. Rejects with a one-line `ScenarioError` if it is invalid.
 */
export const parseLink = async (href: string): Promise<RunLink | null> => {
  const { searchParams, fragment } = parametersOf(href);
  const name = fragment.get('name')?.slice(-FILE_NAME_LENGTH_MAX);
  const packed = fragment.get('run');
  const scenario = searchParams.get('scenario');
  if (
    (packed === null && scenario === null && searchParams.has('seed')) ||
    (searchParams.has('shown') && !fragment.has('forks'))
  ) {
    throw new ScenarioError(
      said`the link is truncated: the run is stored after the #, and some applications strip that part; ask for the full link, or for the run as a file`,
    );
  }
  if (packed === null && scenario === null) return null;
  if (packed === null && !NAME.test(scenario ?? ''))
    throw new ScenarioError(said`the link has an invalid scenario name`);
  const place = await parsePlace(href);
  const traceHash = searchParams.get('hash');
  if (traceHash !== null && !HASH.test(traceHash)) throw new ScenarioError(said`the link has an invalid hash`);
  const generator = integerIn(searchParams, 'generator', GENERATOR_VERSION, 1);
  return {
    ...(packed === null && { rules: upgradeLink(Object.fromEntries(searchParams), generator) }),
    source:
      packed === null
        ? { scenario: scenario ?? '' }
        : { run: await unpack(packed), ...(name !== undefined && { name }) },
    seed: integerIn(searchParams, 'seed', Number.MAX_SAFE_INTEGER) ?? 1,
    traceHash,
    ...place,
  };
};

/** Parses the view parameters, or returns null if there are none. Throws `ScenarioError` if they are invalid. */
const parseView = (searchParams: URLSearchParams): LinkView | null => {
  const [from, to] = [
    integerIn(searchParams, 'from', Number.MAX_SAFE_INTEGER, -Number.MAX_SAFE_INTEGER),
    integerIn(searchParams, 'to', Number.MAX_SAFE_INTEGER),
  ];
  if (from === null || to === null) return null;
  if (to <= from) throw new ScenarioError(said`link: 'to' must be after 'from'`);
  const mode = MODES.find((candidate) => candidate === searchParams.get('mode')) ?? 'real';
  const evidence = searchParams.get('evidence');
  const action = integerIn(searchParams, 'action', Number.MAX_SAFE_INTEGER);
  const compared = /^(\d{1,2})-(\d{1,2})$/.exec(searchParams.get('compare') ?? '');
  return {
    ...(searchParams.get('lanes') === FULL && { isFull: true }),
    ...(evidence !== null && { evidence }),
    ...(action !== null && { action }),
    ...(compared !== null && { compared: [Number(compared[1]), Number(compared[2])] as const }),
    mode,
    from,
    to,
    now: integerIn(searchParams, 'now', Number.MAX_SAFE_INTEGER),
    row: integerIn(searchParams, 'row', Number.MAX_SAFE_INTEGER),
    slot: integerIn(searchParams, 'slot', SLOT_MAX) ?? 0,
    filter: filterIn(searchParams),
  };
};

/** Parses the message filter of a link. Names that do not occur in the run have no effect. */
const filterIn = (searchParams: URLSearchParams): Filter => {
  const families = searchParams.get('hide')?.split(',') ?? [];
  const names = (parameter: string): ReadonlySet<string> => {
    const found = searchParams.getAll(parameter);
    if (found.length > FILTER_NAMES_MAX || found.some(({ length }) => length > FILTER_NAME_LENGTH_MAX)) {
      throw new ScenarioError(
        said`link: ${parameter} must be at most ${FILTER_NAMES_MAX} names of at most ${FILTER_NAME_LENGTH_MAX} characters each`,
      );
    }
    return new Set(found);
  };
  return {
    hiddenFamilies: new Set(MESSAGE_FAMILIES.filter((family) => families.includes(family))),
    hiddenWords: names('hideWord'),
    hiddenNodes: names('hideNode'),
  };
};

/** Parses an integer query parameter, or returns null if it is absent. */
const integerIn = (searchParams: URLSearchParams, name: string, max: number, min = 0): number | null => {
  const digits = searchParams.get(name);
  if (digits === null) return null;
  const value = Number(digits);
  if (!/^-?\d{1,16}$/.test(digits) || value < min || value > max)
    throw new ScenarioError(said`link: ${name} must be an integer from ${min} to ${max}`);
  return value;
};

const readForks = (json: string): readonly LinkFork[] => {
  let forks: unknown;
  try {
    forks = JSON.parse(json);
  } catch {
    throw new ScenarioError(said`link: forks are not valid JSON`);
  }
  if (!Array.isArray(forks) || forks.length > LINK_FORKS_MAX)
    throw new ScenarioError(said`link: must have at most ${LINK_FORKS_MAX} forks`);
  return forks.map((value: unknown, index) => {
    const { parent, change } = (value ?? {}) as { readonly parent?: unknown; readonly change?: unknown };
    if (typeof parent !== 'number' || !Number.isInteger(parent) || parent < 0 || parent > index) {
      throw new ScenarioError(said`link: fork ${index + 1} must come after its parent`);
    }
    return { parent, change: readChange(change, index) };
  });
};

const isCommand = (argv: unknown): argv is readonly string[] =>
  Array.isArray(argv) && argv.length > 0 && argv.every((word) => typeof word === 'string');

const areCommands = (value: unknown): value is Commands =>
  Array.isArray(value) && value.length <= EARLIER_MAX && value.every(isCommand);

const readChange = (value: unknown, index: number): ForkChange => {
  const {
    kind,
    entries,
    process,
    directive,
    value: set,
    node,
    at,
    argv,
    earlier = [],
  } = (value ?? {}) as { readonly [name: string]: unknown };
  const isText = (one: unknown): one is string => typeof one === 'string';
  // The plan steps are validated later, as part of the resulting scenario.
  if (kind === 'plan' && Array.isArray(entries)) return { kind, entries };
  if (kind === 'console' && isText(node) && Number.isSafeInteger(at) && isCommand(argv) && areCommands(earlier))
    return { kind, node, at: at as number, argv, ...(earlier.length > 0 && { earlier }) };
  if (kind === 'setting' && isText(process) && isText(directive) && isText(set))
    return { kind, process, directive, value: set };
  throw new ScenarioError(said`link: fork ${index + 1} must be a plan or a setting`);
};

/** Compresses text with deflate and encodes it as URL-safe base64. */
export const pack = async (text: string): Promise<string> => {
  const plain = new Blob([text]);
  const packed = new Uint8Array(
    await new Response(plain.stream().pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer(),
  );
  const encoded = btoa(Array.from(packed, (byte) => String.fromCharCode(byte)).join(''))
    .replace(/\+/g, '-')
    .replace(/\//g, '_')
    .replace(/=+$/, '');
  if (encoded.length > PACKED_LENGTH_MAX || plain.size > UNPACKED_LENGTH_MAX)
    throw new ScenarioError(said`the run is too large for a link: save it as a file instead`);
  return encoded;
};

/** Reverses `pack`. Rejects with `ScenarioError` if the input is corrupt or too long. */
export const unpack = async (encoded: string): Promise<string> => {
  if (encoded.length > PACKED_LENGTH_MAX || !/^[\w-]*$/.test(encoded))
    throw new ScenarioError(said`the link is corrupt or too long`);
  try {
    const packed = Uint8Array.from(atob(encoded.replace(/-/g, '+').replace(/_/g, '/')), (character) =>
      character.charCodeAt(0),
    );
    return await inflated(packed);
  } catch (error) {
    if (error instanceof ScenarioError) throw error;
    throw new ScenarioError(said`the link is corrupt: part of it is missing or was changed`);
  }
};

/** Decompresses text, stopping as soon as it exceeds the limit, since a small input can expand enormously. */
const inflated = async (packed: Uint8Array<ArrayBuffer>): Promise<string> => {
  const reader = new Blob([packed]).stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader();
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const parts: string[] = [];
  let length = 0;
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return parts.join('') + decoder.decode();
    length += value.length;
    if (length > UNPACKED_LENGTH_MAX) {
      await reader.cancel();
      throw new ScenarioError(said`the link's content exceeds ${UNPACKED_LENGTH_MAX} characters`);
    }
    parts.push(decoder.decode(value, { stream: true }));
  }
};
