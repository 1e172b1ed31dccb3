/**
 * Removes known secrets from free text: messages that quote a file, and what an application prints.
 *
 * Always holds: a secret that could be an ordinary word or number is replaced only where the text calls it a password.
 *
 *   distinctive   12 characters or more, or 8 with different kinds    everywhere, also URL-encoded, escaped, in Base64 and in hex
 *   word-like     shorter                                              as a whole word, and its encodings as whole words
 *   weak          common, a name in the deployment, or very short      after `requirepass`, `password=`, `AUTH` and the like
 */
import { bytes, isBytes, toHex, utf8 } from '../../engine/core/bytes.ts';
import type { Phrase } from '../../engine/core/message.ts';
import { type Sentence, Said } from '../../engine/core/said.ts';
import { toBase64 } from '../topology/base64.ts';
import type { Topology } from '../topology/topology.ts';
import { isPlaceholder } from './placeholders.ts';
import { REDACTED } from './secretNames.ts';

const COMMON =
  /^(?:valkey|password|passwd|secret|default|localhost|primary|replica|sentinel|cluster|server|client|docker|worker|production|development|requirepass|(?:master|slave)s?)$/i;
const WEAK = /^(?:.{0,4}|[A-Za-z]{5}|[\d.]{0,7})$/s;
const DISTINCTIVE = /^(?:.{12,}|(?=.*[A-Za-z])(?=.*[^A-Za-z]).{8,})$/s;

/** The password of a URL. It may contain `@`: the last one ends it. */
export const URL_PASSWORD: RegExp = /(\b[a-z][a-z0-9+.-]{0,30}:\/\/[^\s:/@]{0,200}:)([^\s/]{1,400})(?=@)/gi;

/** A long user name without a password is a token, as in a Sentry DSN or a Git URL. */
const URL_TOKEN = /(\b[a-z][a-z0-9+.-]{0,30}:\/\/)[\w.~%-]{16,400}(?=@)/gi;

/** What comes directly before a password. */
const ANNOUNCED = new RegExp(
  `(?:${[
    String.raw`(?:requirepass|\wauth|-pass|password|\bauth(?:\s+default)?|auth-pass\s+\S+|\s-a)["',]*\s+(?:is\s+|-\s+)?`,
    String.raw`(?:pass(?:word|wd|phrase)?|pwd|pw|auth|secret|token|_key)\\?["']?\s*[:=]\s*`,
    String.raw`\s>`,
  ].join('|')})\\\\?["']?$`,
  'i',
);
const CONTEXT_LENGTH = 120;
const WORD_BEFORE = /(?<!%[0-9A-Fa-f]?|\\)\w$|\w[./-]$/;
const WORD_AFTER = /^(?:\w|[./-]\w)/;

/** The shortest part of a secret that is recognised alone: a line of it, or its start in a quotation that was cut. */
const LINE_LENGTH_MIN = 16;
const START_LENGTH_MIN = 6;

type Strength = 'distinctive' | 'word' | 'weak';

/** The names of a deployment's servers: a password that equals one cannot be told from it in free text. */
export const namesIn = ({ processes, proxies = [] }: Topology): readonly string[] =>
  [...processes, ...proxies].flatMap(({ name, machine, aliases }) => [name, machine, ...aliases]);

export class Redactor {
  private readonly forms: Map<string, Strength> = new Map();
  private readonly secrets: Set<string> = new Set();
  private readonly names: ReadonlySet<string>;
  /** Longest first, so that a secret which contains another is replaced whole. */
  private ordered: readonly (readonly [string, Strength])[] | null = null;

  /** `names`: words that have another meaning in these texts. */
  constructor(secrets: Iterable<string>, names: Iterable<string> = []) {
    this.names = new Set(names);
    for (const secret of secrets) this.add(secret);
  }

  add(secret: string): void {
    if (secret.trim() === '' || this.secrets.has(secret) || isPlaceholder(secret)) return;
    this.secrets.add(secret);
    this.ordered = null;
    const isWeak = WEAK.test(secret) || COMMON.test(secret) || this.names.has(secret);
    const strength = isWeak ? 'weak' : DISTINCTIVE.test(secret) ? 'distinctive' : 'word';
    for (const form of isWeak ? [secret] : encodings(secret, strength === 'distinctive'))
      this.forms.set(form, strength);
    this.add(secret.trim());
    for (const line of secret.split(/\r?\n/)) if (line.length >= LINE_LENGTH_MIN) this.add(line);
  }

  /** Whether `everywhere` can replace anything. */
  get hasDistinctive(): boolean {
    return this.sorted().some(([, strength]) => strength === 'distinctive');
  }

  /** Replaces only the distinctive secrets, which cannot be anything else. */
  everywhere(text: string, replacement: (found: string) => string): string {
    return this.sorted().reduce(
      (rest, [form, strength]) =>
        strength === 'distinctive' && rest.includes(form) ? rest.replaceAll(form, replacement) : rest,
      text,
    );
  }

  /** Replaces the secrets that it was given. */
  known(text: string, replacement: string): string {
    return this.sorted().reduce(
      (rest, [form, strength]) =>
        !rest.includes(form)
          ? rest
          : rest.replaceAll(form, (_, at: number) => {
              if (strength === 'distinctive') return replacement;
              const before = rest.slice(Math.max(0, at - CONTEXT_LENGTH), at);
              const isWhole =
                !WORD_BEFORE.test(before) && !WORD_AFTER.test(rest.slice(at + form.length, at + form.length + 2));
              return isWhole && (strength === 'word' || ANNOUNCED.test(before)) ? replacement : form;
            }),
      text,
    );
  }

  text(text: string): string {
    return this.known(text, REDACTED)
      .replace(URL_TOKEN, `$1${REDACTED}`)
      .replace(URL_PASSWORD, (whole, start: string, password: string) =>
        isPlaceholder(password) || /^\$[({]/.test(password) ? whole : `${start}${REDACTED}`,
      );
  }

  /** Only the values of a message can contain a secret. */
  sentence(sentence: Sentence): Sentence {
    return typeof sentence === 'string' ? this.quotation(sentence) : new Said(sentence.code, this.valuesOf(sentence));
  }

  private valuesOf({ values }: Phrase): Phrase['values'] {
    return Object.fromEntries(
      Object.entries(values).map(([name, value]) => [
        name,
        typeof value === 'number'
          ? value
          : typeof value === 'string' || value instanceof Said
            ? this.sentence(value)
            : { ...value, values: this.valuesOf(value) },
      ]),
    );
  }

  /** A quotation from a file may have been cut within a secret. */
  private quotation(given: string): string {
    const text = this.text(given);
    const body = text.replace(/…$/, '');
    for (const [form, strength] of this.sorted()) {
      const at = strength === 'distinctive' ? body.lastIndexOf(form.slice(0, START_LENGTH_MIN)) : -1;
      const rest = body.slice(at);
      if (
        at >= 0 &&
        form.startsWith(rest) &&
        !COMMON.test(rest) &&
        !this.names.has(rest) &&
        !WORD_BEFORE.test(body.slice(0, at))
      )
        return `${body.slice(0, at)}${REDACTED}${text.slice(body.length)}`;
    }
    return text;
  }

  private sorted(): readonly (readonly [string, Strength])[] {
    this.ordered ??= [...this.forms].sort(([left], [right]) => right.length - left.length || (left < right ? -1 : 1));
    return this.ordered;
  }
}

/** The text that these bytes are in UTF-8; the text itself if they are none. */
const decoded = (text: string): string => {
  try {
    return isBytes(text) ? decodeURIComponent(percentEncoded(text, /[^\w]/g)) : text;
  } catch {
    return text;
  }
};

const percentEncoded = (raw: string, pattern: RegExp): string =>
  raw.replace(pattern, (byte) => `%${toHex(bytes(byte)).toUpperCase()}`);

/** `asPart`: also as a part of a longer text in Base64. */
const encodings = (secret: string, asPart: boolean): readonly string[] => {
  const text = decoded(secret);
  const raw = utf8(text);
  const hex = toHex(raw);
  const json = JSON.stringify(text).slice(1, -1);
  // By encodeURIComponent, by URLSearchParams, by the URL parser, and with everything escaped.
  const urls = [/[^\w.!~*'()-]/g, /[^\w.*-]/g, /[^\w.!~*'()$%&+,-]/g, /[^\w.~-]/g].map((pattern) =>
    percentEncoded(raw, pattern),
  );
  const base64 = [toBase64(raw), ...(asPart ? [0, 1, 2].map((shift) => base64Within(raw, shift)) : [])];
  return [
    secret,
    text,
    raw,
    json,
    utf8(json),
    JSON.stringify(json).slice(1, -1),
    text.replace(/['\\]/g, '\\$&'),
    text.replaceAll('\\', '\\\\'),
    ...urls,
    ...urls.map((url) => url.replaceAll('%20', '+')),
    hex,
    hex.toUpperCase(),
    hex.replace(/..(?!$)/g, '$& '),
    ...base64,
    ...base64.map((one) => one.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')),
  ];
};

/** The digits that depend on these bytes alone, when `shift` other bytes come before them in their group of three. */
const base64Within = (raw: string, shift: number): string =>
  toBase64(bytes('\0'.repeat(shift) + raw)).slice(
    Math.ceil((shift * 4) / 3),
    Math.floor(((shift + raw.length) * 4) / 3),
  );
