/**
 * Collects an importer's warnings, without duplicates, and its notes on how the deployment is simulated. Both are kept
 * in English and in translatable form.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, Said, said } from '../../../engine/core/said.ts';
import { type Wording, phrasesOf } from '../../base/text/phrase.ts';
import { omissionIn, omitted } from './omitted.ts';
import { asLine } from './sourceLocation.ts';
import type { Topology } from '../../model/topology/topology.ts';

const ROUTINE = '{routine}';

/**
 * Tags a warning as routine: most deployments get it, and it needs no attention. Short reports only count such
 * warnings.
 */
export const routine = (message: Sentence): Said => new Said(ROUTINE, { routine: message });

export const isRoutine = (warning: Wording | number | undefined): boolean =>
  typeof warning === 'object' && (warning.code === ROUTINE || Object.values(warning.values).some(isRoutine));

/** An import error that carries the warnings issued before it, since a skipped or assumed part may be its cause. */
export class ImportError extends ScenarioError {
  readonly warnings: readonly Sentence[];

  constructor(message: Sentence, warnings: readonly Sentence[]) {
    super(message);
    this.warnings = warnings;
  }

  /** Returns an error of the same class with these warnings, and with `reword` applied to all its messages. */
  reworded(reword: (sentence: Sentence) => Sentence, warnings: readonly Sentence[]): ImportError {
    return new ImportError(reword(this.said), warnings.map(reword));
  }
}

const RECORDED_MAX = 10;

/** Calls `load`. If `load` throws a `ScenarioError`, attaches the warnings collected so far to that error. */
export const withWarningsOnError = <Result>(warnings: () => readonly Sentence[], load: () => Result): Result => {
  try {
    return load();
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const all = [...warnings(), ...(error instanceof ImportError ? error.warnings : [])];
    const distinct = new Map(
      all.filter((sentence) => !isRoutine(sentence)).map((sentence) => [String(sentence), sentence]),
    );
    if (distinct.size === 0) throw error;
    const kept = [...distinct.values()].slice(0, RECORDED_MAX);
    throw error instanceof ImportError ? error.reworded((same) => same, kept) : new ImportError(error.said, kept);
  }
};

export class Warnings {
  private readonly lines: Map<string, Sentence> = new Map();

  add(warning: Sentence): void {
    const line = asLine(warning);
    const name = line === warning ? null : omissionIn(warning);
    // Shortening a warning drops the `omitted` tag that marks it as being about an unmodelled feature. Restore the tag.
    this.lines.set(String(line), name === null ? line : omitted(name, said`${line}`));
  }

  get all(): readonly Sentence[] {
    return [...this.lines.values()];
  }
}

/** Converts warnings and remarks to the corresponding fields of a `Topology`. */
export const warningFields = (
  warnings: readonly Sentence[],
  notes: readonly Sentence[],
): Pick<Topology, 'warnings' | 'notes' | 'phrases' | 'omissions'> => {
  const lines = notes.map(asLine);
  const omissions = [...warnings, ...notes].flatMap((sentence) => {
    const name = omissionIn(sentence);
    return name === null ? [] : [{ name, text: String(asLine(sentence)) }];
  });
  return {
    warnings: warnings.map(String),
    notes: lines.map(String),
    phrases: phrasesOf([...warnings, ...lines]),
    ...(omissions.length === 0 ? {} : { omissions }),
  };
};

/** Adds warnings to a topology, skipping those that it already has. */
export const withWarnings = (topology: Topology, warnings: readonly Sentence[]): Topology => {
  const added = warnings.filter((warning) => !topology.warnings.includes(String(warning)));
  if (added.length === 0) return topology;
  const more = warningFields(added, []);
  const omissions = [...(topology.omissions ?? []), ...(more.omissions ?? [])];
  return {
    ...topology,
    warnings: [...topology.warnings, ...more.warnings],
    phrases: { ...topology.phrases, ...more.phrases },
    ...(omissions.length === 0 ? {} : { omissions }),
  };
};
