/** What a command printed and wrote, whatever the values were: what later builds are held against. */

/** Kinds of values by the path at which they stand: `ledger.lostWrites[].client`: `string`. */
export type Shape = Readonly<Record<string, readonly string[]>>;

/** Fields whose names are data: how often each fault took effect, say. */
const MAPS: readonly string[] = ['eventsByKind', 'fired', 'marks', 'with', 'fields'];

/** A search counts its runs by what happened in them, so these keys change with every correction of the engine. */
const COUNTED = /^.*state\.(?:features|signatures)\./;

export const shapeOf = (document: unknown): Shape => {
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

/**
 * What readers of the older document would miss, or be surprised by, in the newer one: a line each. What is new there
 * is none of it.
 */
export const brokenIn = (newer: Shape, older: Shape): readonly string[] =>
  Object.entries(older).flatMap(([path, kinds]) => {
    // The keys of `phrases` are sentences, and the values of a `phrase` are parts of one. Both may be reworded.
    if (/(?:^|\.)(?:phrases|phrase\.values)\./.test(path)) return [];
    const counted = COUNTED.exec(path)?.[0];
    const now =
      counted === undefined ? newer[path] : Object.entries(newer).find(([one]) => one.startsWith(counted))?.[1];
    if (now === undefined) return [`${path} is gone`];
    // Where it never was anything but null, nobody knows what it would have been.
    const strange = kinds.join() === 'null' ? [] : now.filter((kind) => !kinds.includes(kind));
    return strange.length === 0 ? [] : [`${path} is ${strange.join(' or ')}, and was ${kinds.join(' or ')}`];
  });

/** A run as its reader understood it. */
export interface Judged {
  readonly scenario: string;
  readonly ok: boolean;
  /** What each entry of the plan did to whom. */
  readonly struck: readonly string[];
  /** Checks that had their say. */
  readonly checks: readonly string[];
}

interface Report extends Pick<Judged, 'scenario' | 'ok'> {
  readonly strikes: readonly { readonly entry: { readonly do: string }; readonly resolved: string | null }[];
  readonly verdicts: readonly { readonly name: string }[];
}

/** The runs that a document reports, one or a list of them. */
export const judgedIn = (document: unknown): readonly Judged[] =>
  [document]
    .flat()
    .filter((one): one is Report => typeof one === 'object' && one !== null && 'strikes' in one)
    .map(({ scenario, ok, strikes, verdicts }) => ({
      scenario,
      ok,
      struck: strikes.map(({ entry, resolved }) => `${entry.do}: ${resolved ?? 'nobody'}`),
      checks: verdicts.map(({ name }) => name),
    }));

/** A command line, and what came of it. */
export interface Line {
  readonly line: string;
  readonly status: number | null;
  /** What the document was like that it printed; null: it printed none. */
  readonly shape: Shape | null;
  readonly judged: readonly Judged[];
  /** Names of the files that it wrote. */
  readonly files: readonly string[];
}

/** Splits a command line at its spaces, except between single quotes. */
export const argumentsOf = (line: string): readonly string[] =>
  [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
