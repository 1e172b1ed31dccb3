/**
 * Replaces the passwords of a deployment with placeholders when it is loaded, so that no report, trace or saved file
 * can contain the passwords.
 *
 * Invariant: a placeholder depends only on the order in which passwords first appear. Two passwords share a placeholder
 * exactly if they are equal. The real values stay in `topology.redacted`, which is a `Map` so that it reaches worker
 * threads but becomes `{}` in JSON.
 */
import { toHex, bytes, isBytes, utf8 } from '../../../engine/core/bytes.ts';
import { sha256 } from '../../../engine/core/sha.ts';
import type { ResolvedScenario } from '../scenario.ts';
import { ASSUMED_PASSWORDS, type Topology } from '../topology/topology.ts';
import { mapPasswords, passwordsOf } from './mapPasswords.ts';

export const isPlaceholder = (text: string): boolean => /^redacted-\d+$/.test(text);

const hashOf = (password: string): string => `#${toHex(sha256(isBytes(password) ? bytes(password) : utf8(password)))}`;

/** The real passwords by their placeholders. Empty for a topology that was read from a saved run. */
export const realPasswords = ({ redacted }: Topology): ReadonlyMap<string, string> =>
  redacted !== undefined && Symbol.iterator in redacted ? (redacted as ReadonlyMap<string, string>) : new Map();

/**
 * Returns a function that replaces the secret name of a renamed command with its placeholder in a redacted topology, and
 * leaves other names. As in Redis, the case of a name does not matter.
 */
export const commandNamesOf = (topology: Topology): ((name: string) => string) => {
  const [real, placeholders] = [realPasswords(topology), new Map<string | undefined, string>()];
  mapPasswords(real.size === 0 ? null : topology, (word, _user, isCommand) => {
    if (isCommand) placeholders.set(real.get(word)?.toLowerCase(), word);
    return word;
  });
  return (name) => (placeholders.size === 0 ? name : (placeholders.get(name.toLowerCase()) ?? name));
};

/** Assigns placeholders to passwords, and remembers the mapping. */
export class Placeholders {
  /** The real passwords by their placeholders. */
  readonly real: Map<string, string>;
  /** The values that are never replaced: existing placeholders, and passwords that are not secret. */
  private readonly kept: Set<string>;
  private readonly known: Map<string, string> = new Map();
  private count = 0;

  constructor(real: ReadonlyMap<string, string>, kept: readonly string[]) {
    this.real = new Map(real);
    this.kept = new Set(kept);
    for (const [placeholder, password] of real) this.bind(placeholder, password);
  }

  /**
   * Creates a mapping that starts with the topology's existing placeholders. Passwords that `whole` (the topology or
   * its scenario) still has in plain text are never replaced.
   */
  static of(topology: Topology, whole: object = topology): Placeholders {
    return new Placeholders(realPasswords(topology), passwordsOf(whole));
  }

  /** Returns the placeholder of a password, or null if the password has not been seen. */
  find(password: string): string | null {
    const known = this.known.get(password) ?? (this.kept.has(password) ? password : undefined);
    if (known !== undefined) return known;
    const hash = hashOf(password);
    return this.known.get(hash) ?? (this.kept.has(hash) ? password : null);
  }

  /** Returns the placeholder of a password, and creates it if the password is new. */
  for(password: string): string {
    const found = this.find(password);
    if (found !== null) return found;
    let placeholder: string;
    do placeholder = `redacted-${++this.count}`;
    while (this.kept.has(placeholder));
    return this.bind(placeholder, password);
  }

  bind(placeholder: string, password: string): string {
    this.real.set(placeholder, password);
    this.kept.add(placeholder);
    // Some importers keep a password as text and others as its bytes; a client sends the bytes.
    for (const form of [password, utf8(password), hashOf(password)])
      if (!this.known.has(form)) this.known.set(form, placeholder);
    return placeholder;
  }
}

const redact = <Whole extends object>(
  whole: Whole,
  topology: Topology,
  put: (whole: Whole, redacted: ReadonlyMap<string, string>) => Whole,
): Whole => {
  const kept = [...Object.values(ASSUMED_PASSWORDS), ...passwordsOf(whole).filter(isPlaceholder)];
  const placeholders = new Placeholders(realPasswords(topology), kept);
  // Passwords are numbered before the names of commands, as they are in the scenarios of saved searches.
  mapPasswords(whole, (word, _user, isCommand) => (isCommand ? word : placeholders.for(word)));
  const known = commandNamesOf(topology);
  /** The first spelling of each new name of a command, by its lower case. */
  const spellings = new Map<string, string>();
  const firstSpelling = (name: string): string => {
    if (!spellings.has(name.toLowerCase())) spellings.set(name.toLowerCase(), known(name));
    return spellings.get(name.toLowerCase()) as string;
  };
  const replaced = mapPasswords(
    whole,
    (word, _user, isCommand) => placeholders.for(isCommand ? firstSpelling(word) : word),
    known,
  );
  return placeholders.real.size === 0 ? whole : put(replaced, placeholders.real);
};

/** The topology with placeholders for its passwords. */
export const redactTopology = (topology: Topology): Topology =>
  redact(topology, topology, (replaced, redacted) => ({ ...replaced, redacted }));

/**
 * Returns the scenario with the passwords in its topology, clients and plan replaced by placeholders, so that they
 * appear in no run, trace or saved file. A scenario with application recordings is returned unchanged, because
 * recordings replay only with their original passwords.
 */
export const redactSecrets = <Kind extends ResolvedScenario>(scenario: Kind): Kind => {
  if (scenario.workload.apps !== undefined || scenario.workload.outside !== undefined) return scenario;
  // The topology's passwords get their placeholders first, whatever the order of the scenario's fields.
  const topology = redactTopology(scenario.topology);
  return redact({ ...scenario, topology }, topology, (replaced, redacted) => ({
    ...replaced,
    topology: { ...replaced.topology, redacted },
  }));
};

/** Replaces a scenario's placeholders with the real passwords, where those are known. */
export const revealSecrets = <Kind extends ResolvedScenario>(scenario: Kind): Kind => {
  const real = realPasswords(scenario.topology);
  if (real.size === 0) return scenario;
  const { redacted: _, ...topology } = scenario.topology;
  const reveal = (word: string): string => real.get(word) ?? word;
  return mapPasswords({ ...scenario, topology }, reveal, reveal);
};
