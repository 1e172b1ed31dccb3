/** Records the texts that an import reads, and redacts their secrets from errors, warnings and quoted lines. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { Phrase } from '../../../../engine/core/message.ts';
import type { Sentence } from '../../../../engine/core/said.ts';
import { ASSUMED_PASSWORDS, type ReadText, type Topology } from '../../../model/topology/topology.ts';
import { ImportError } from '../warnings.ts';
import { commandNamesInText, namesInFiles, passwordsInText, secretsInFiles } from './findSecrets.ts';
import { passwordsOf } from '../../../model/secrets/mapPasswords.ts';
import { commandNamesOf, realPasswords } from '../../../model/secrets/placeholders.ts';
import { Redactor, namesIn } from '../../../model/secrets/redactor.ts';
import { phrasesOf } from '../../../base/text/phrase.ts';

const usedIn = (topology: Topology | null): readonly string[] =>
  topology === null ? [] : [...passwordsOf(topology), ...realPasswords(topology).values()];

export class SourceTexts {
  /** Reads a referenced file with the constructor's reader, and records its text. */
  readonly read: ReadText;
  private readonly texts: Set<string>;
  private readonly variables: Readonly<Record<string, string>>;

  constructor(
    files: readonly { readonly text: string }[],
    read: ReadText,
    variables: Readonly<Record<string, string>> = {},
  ) {
    this.texts = new Set(files.map(({ text }) => text));
    this.variables = variables;
    this.read = (file) => {
      const text = read(file);
      this.texts.add(text);
      return text;
    };
  }

  /** Returns a redactor for the secrets in the texts read so far, in `topology`, and in `more`. */
  redactor(topology: Topology | null, more: readonly string[] = []): Redactor {
    const commands = [...this.texts].flatMap(commandNamesInText);
    return this.passwordRedactor(topology, [...commands, ...usedIn(topology), ...more]);
  }

  /** Like `redactor`, but leaves the new names of renamed commands. Saved searches have hashes of its results. */
  passwordRedactor(topology: Topology | null, more: readonly string[] = []): Redactor {
    const texts = [...this.texts];
    const nameOf = topology === null ? String : commandNamesOf(topology);
    const used = usedIn(topology).filter((secret) => nameOf(secret) === secret);
    const assumed: readonly string[] = Object.values(ASSUMED_PASSWORDS);
    return new Redactor(
      [...used, ...secretsInFiles(texts, this.variables), ...more].filter((secret) => !assumed.includes(secret)),
      [...namesInFiles(texts), ...(topology === null ? [] : namesIn(topology))],
    );
  }

  /** Calls `load`, and rethrows its `ScenarioError` without secrets. */
  guarded<Result>(load: () => Result): Result {
    try {
      return load();
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      // Also look for passwords in the text that the error quotes. A password that a start script computed is in no
      // file.
      const redactor = this.redactor(null, quotationsIn(error.said).flatMap(passwordsInText));
      if (error instanceof ImportError) throw error.reworded((sentence) => redactor.sentence(sentence), error.warnings);
      const redacted = redactor.sentence(error.said);
      throw String(redacted) === error.message ? error : new ScenarioError(redacted);
    }
  }

  /** The topology without secrets in its warnings. */
  withCleanWarnings(topology: Topology): Topology {
    const { warnings, omissions, phrases = {} } = topology;
    if (warnings.length === 0) return topology;
    const redactor = this.redactor(topology);
    const changed = new Map(
      warnings.flatMap((warning) => {
        const cleaned = redactor.sentence((Object.hasOwn(phrases, warning) ? phrases[warning] : warning) as Sentence);
        return String(cleaned) === warning ? [] : [[warning, cleaned] as const];
      }),
    );
    if (changed.size === 0) return topology;
    const textOf = (text: string): string => String(changed.get(text) ?? text);
    return {
      ...topology,
      warnings: warnings.map(textOf),
      ...(omissions === undefined
        ? {}
        : { omissions: omissions.map(({ name, text }) => ({ name, text: textOf(text) })) }),
      phrases: {
        ...Object.fromEntries(Object.entries(phrases).filter(([text]) => !changed.has(text))),
        ...phrasesOf([...changed.values()]),
      },
    };
  }
}

/** Returns the values interpolated into a message. If a value contains a quotation, only the quotation is returned. */
const quotationsIn = (sentence: Phrase | string | number): readonly string[] =>
  typeof sentence === 'object'
    ? Object.values(sentence.values).flatMap(quotationsIn)
    : [/'.*'/s.exec(String(sentence))?.[0] ?? String(sentence)];
