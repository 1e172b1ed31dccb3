/** Describes the structure of a command's output without its values, for comparison with later builds. */

/** The JSON types found at each path of a document, such as `string` at `ledger.lostWrites[].client`. */
export type DocumentShape = Readonly<Record<string, readonly string[]>>;

/** Fields that are maps, whose keys are data rather than structure, such as the count of each fault. */
const MAPS: readonly string[] = ['eventsByKind', 'fired', 'marks', 'with', 'fields'];

/** Matches the counters in a search's state. Their keys describe what happened in runs, so engine fixes change them. */
const COUNTED = /^.*state\.(?:features|signatures)\./;

export const shapeOf = (document: unknown): DocumentShape => {
  const found = new Map<string, Set<string>>();
  const visit = (value: unknown, path: string): void => {
    const kind = value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
    found.set(path, (found.get(path) ?? new Set()).add(kind));
    if (Array.isArray(value)) for (const item of value) visit(item, `${path}[]`);
    else if (typeof value === 'object' && value !== null) {
      const isMap = MAPS.some((name) => path === name || path.endsWith(`.${name}`));
      for (const [name, inner] of Object.entries(value))
        visit(inner, `${path === '' ? '' : `${path}.`}${isMap ? '*' : name}`);
    }
  };
  visit(document, '');
  return Object.fromEntries(
    [...found].sort(([left], [right]) => (left < right ? -1 : 1)).map(([path, kinds]) => [path, [...kinds].sort()]),
  );
};

/** Returns a line for each path of the older shape that is missing or has a new type. Added paths are allowed. */
export const breakingChanges = (newer: DocumentShape, older: DocumentShape): readonly string[] =>
  Object.entries(older).flatMap(([path, kinds]) => {
    // The keys of `phrases` are sentences, and the values of a `phrase` are parts of one. Both may be reworded.
    if (/(?:^|\.)(?:phrases|phrase\.values)\./.test(path)) return [];
    const counted = COUNTED.exec(path)?.[0];
    const now =
      counted === undefined ? newer[path] : Object.entries(newer).find(([one]) => one.startsWith(counted))?.[1];
    if (now === undefined) return [`${path} is gone`];
    // If the older value was always null, its real type is unknown, so accept any type.
    const strange = kinds.join() === 'null' ? [] : now.filter((kind) => !kinds.includes(kind));
    return strange.length === 0 ? [] : [`${path} is ${strange.join(' or ')}, and was ${kinds.join(' or ')}`];
  });

/** The parts of a run's report that must stay the same across builds. */
export interface RecordedRun {
  readonly scenario: string;
  readonly ok: boolean;
  /** The action and the resolved target of each executed plan step. */
  readonly struck: readonly string[];
  /** The names of the invariants that have a verdict. */
  readonly checks: readonly string[];
}

interface Report extends Pick<RecordedRun, 'scenario' | 'ok'> {
  readonly strikes: readonly { readonly entry: { readonly do: string }; readonly resolved: string | null }[];
  readonly verdicts: readonly { readonly name: string }[];
}

/** Returns a summary of each run in a document, which may be one report or an array of reports. */
export const recordedRunsIn = (document: unknown): readonly RecordedRun[] =>
  [document]
    .flat()
    .filter((one): one is Report => typeof one === 'object' && one !== null && 'strikes' in one)
    .map(({ scenario, ok, strikes, verdicts }) => ({
      scenario,
      ok,
      struck: strikes.map(({ entry, resolved }) => `${entry.do}: ${resolved ?? 'nobody'}`),
      checks: verdicts.map(({ name }) => name),
    }));

/** A command line and its recorded result. */
export interface RecordedCommand {
  readonly line: string;
  readonly status: number | null;
  /** The shape of the JSON document that the command printed. Only the newest generation keeps it. */
  readonly shape?: DocumentShape;
  /** Set if the command compared its result with a baseline. */
  readonly hasBaseline?: true;
  readonly judged: readonly RecordedRun[];
  /** The names of the files that the command wrote. */
  readonly files: readonly string[];
}

/** Splits a command line at its spaces, except between single quotes. */
export const argumentsOf = (line: string): readonly string[] =>
  [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
