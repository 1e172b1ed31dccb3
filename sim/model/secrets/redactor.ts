/**
 * Removes known secrets from free text: messages that quote a file, and what an application prints.
 *
 * Invariant: a secret that could be an ordinary word or number is replaced only where the text calls it a password.
 *
 * Where a secret is replaced depends on its strength:
 *
 * - `distinctive`: 12 characters or more, or at least 8 that mix letters with other characters. It is replaced
 *   everywhere, also when URL-encoded, escaped, in Base64 or in hex.
 * - `unusual`: shorter than that, but neither a number nor up to 9 letters of one case. The secret and its encodings
 *   are replaced as whole words.
 * - `word`: the same, but it is not replaced in stored data, where it is more likely an ordinary word or number.
 * - `weak`: a common word, a name in the deployment, or very short. It is replaced only after `requirepass`,
 *   `password=`, `AUTH` and the like.
 */
import { bytes, isBytes, toHex, utf8 } from '../../../engine/core/bytes.ts';
import type { Phrase } from '../../../engine/core/message.ts';
import { type Sentence, Said } from '../../../engine/core/said.ts';
import { toBase64 } from '../../base/text/base64.ts';
import type { Topology } from '../topology/topology.ts';
import { isPlaceholder } from './placeholders.ts';
import { REDACTED } from './secretNames.ts';
import { bytesText } from '../../base/text/bytesText.ts';

const COMMON =
  /^(?:valkey|password|passwd|secret|default|localhost|primary|replica|sentinel|cluster|server|client|docker|worker|production|development|requirepass|(?:master|slave)s?)$/i;
const WEAK = /^(?:.{0,4}|[A-Za-z]{5}|[\d.]{0,7})$/s;
const DISTINCTIVE = /^(?:.{12,}|(?=.*[A-Za-z])(?=.*[^A-Za-z]).{8,})$/s;
const ORDINARY = /^(?:[a-z]{1,9}|[A-Z]{1,9}|[\d.]+)$/;

/** Matches the password in a URL. The password may contain `@`, so it extends to the last `@`. */
export const URL_PASSWORD: RegExp = /(\b[a-z][a-z0-9+.-]{0,30}:\/\/[^\s:/@]{0,200}:)([^\s/]{1,400})(?=@)/gi;

/** A long user name without a password is a token, as in a Sentry DSN or a Git URL. */
const URL_TOKEN = /(\b[a-z][a-z0-9+.-]{0,30}:\/\/)[\w.~%-]{16,400}(?=@)/gi;

/** Matches text that introduces a password, such as `requirepass` or `password=`. */
const PASSWORD_PREFIX = new RegExp(
  `(?:${[
    String.raw`(?:requirepass|\wauth|-pass|password|\bauth(?:\s+default)?|auth-pass\s+\S+|rename-command(?:\s+\S+){1,2}|\s-a)["',]*\s+(?:is\s+|-\s+)?`,
    String.raw`(?:pass(?:word|wd|phrase)?|pwd|pw|auth|secret|token|_key)\\?["']?\s*[:=]\s*`,
    String.raw`\s>`,
  ].join('|')})\\\\?["']?$`,
  'i',
);
const CONTEXT_LENGTH = 120;
const WORD_BEFORE = /(?<!%[0-9A-Fa-f]?|\\)\w$|\w[./-]$/;
const WORD_AFTER = /^(?:\w|[./-]\w)/;

/**
 * The minimum length at which one line of a multi-line secret is redacted on its own. `START_LENGTH_MIN` is the minimum
 * length at which the start of a secret is redacted in a truncated quote.
 */
const LINE_LENGTH_MIN = 16;
const START_LENGTH_MIN = 6;

type Strength = 'distinctive' | 'unusual' | 'word' | 'weak';

/**
 * Returns the names of a deployment's servers. A `Redactor` needs them, because in free text it cannot tell a server's
 * name from a password that is spelled the same.
 */
export const namesIn = ({ processes, proxies = [] }: Topology): readonly string[] =>
  [...processes, ...proxies].flatMap(({ name, machine, aliases }) => [name, machine, ...aliases]);

export class Redactor {
  private readonly forms: Map<string, Strength> = new Map();
  private readonly secrets: Set<string> = new Set();
  private readonly names: ReadonlySet<string>;
  /**
   * Each secret in plain and encoded forms, longest first, so that a secret that contains another is replaced whole.
   */
  private ordered: readonly (readonly [string, Strength])[] | null = null;

  /** `names` lists words that also have a harmless meaning in the texts, such as server names. */
  constructor(secrets: Iterable<string>, names: Iterable<string> = []) {
    this.names = new Set(names);
    for (const secret of secrets) this.add(secret);
  }

  add(secret: string): void {
    if (secret.trim() === '' || this.secrets.has(secret) || isPlaceholder(secret)) return;
    this.secrets.add(secret);
    this.ordered = null;
    const isWeak = WEAK.test(secret) || COMMON.test(secret) || this.names.has(secret);
    const short = ORDINARY.test(secret) ? 'word' : 'unusual';
    const strength = isWeak ? 'weak' : DISTINCTIVE.test(secret) ? 'distinctive' : short;
    for (const form of isWeak ? [secret] : encodings(secret, strength === 'distinctive'))
      this.forms.set(form, strength);
    this.add(secret.trim());
    for (const line of secret.split(/\r?\n/)) if (line.length >= LINE_LENGTH_MIN) this.add(line);
  }

  /** Replaces the secrets that are too long or unusual to be ordinary words, whatever text surrounds them. */
  everywhere(text: string, replacement: (found: string) => string): string {
    return this.sorted().reduce(
      (rest, [form, strength]) =>
        strength === 'word' || strength === 'weak' || !rest.includes(form)
          ? rest
          : rest.replaceAll(form, (_, at: number) =>
              strength === 'distinctive' || isWholeWord(rest, at, form) ? replacement(form) : form,
            ),
      text,
    );
  }

  /** Whether data has a secret that `everywhere` would replace, or is cut off in the middle of one. */
  isRevealedBy(data: string): boolean {
    return this.everywhere(data, () => '') !== data || this.withoutCutSecret(data) !== data;
  }

  /**
   * Replaces the registered secrets in a text. A short secret is replaced only as a whole word. A very short or common
   * one must also follow text such as `password=`.
   */
  known(text: string, replacement: string): string {
    return this.sorted().reduce(
      (rest, [form, strength]) =>
        !rest.includes(form)
          ? rest
          : rest.replaceAll(form, (_, at: number) => {
              if (strength === 'distinctive') return replacement;
              const before = rest.slice(Math.max(0, at - CONTEXT_LENGTH), at);
              return isWholeWord(rest, at, form) && (strength !== 'weak' || PASSWORD_PREFIX.test(before))
                ? replacement
                : form;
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

  /** Like `text`, but also removes the start of a secret that was cut off with an ellipsis, as assertion libraries do. */
  shortened(text: string): string {
    return this.text(text)
      .split(/(…|\.{3})/)
      .map((part) => this.withoutCutSecret(part))
      .join('');
  }

  /** Redacts a message. Only its values can contain a secret, so its template is unchanged. */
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

  /** Redacts a quotation from a file, which may have been truncated in the middle of a secret. */
  private quotation(given: string): string {
    return this.withoutCutSecret(this.text(given));
  }

  private withoutCutSecret(text: string): string {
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

const isWholeWord = (text: string, at: number, word: string): boolean =>
  !WORD_BEFORE.test(text.slice(Math.max(0, at - CONTEXT_LENGTH), at)) &&
  !WORD_AFTER.test(text.slice(at + word.length, at + word.length + 2));

/** Decodes a byte string as UTF-8. Returns the input unchanged if it is not valid UTF-8 bytes. */
const decoded = (text: string): string => {
  try {
    return isBytes(text) ? decodeURIComponent(percentEncoded(text, /[^\w]/g)) : text;
  } catch {
    return text;
  }
};

const percentEncoded = (raw: string, pattern: RegExp): string =>
  raw.replace(pattern, (byte) => `%${toHex(bytes(byte)).toUpperCase()}`);

/** Returns the encoded forms of a secret. `asPart` adds the forms that it has inside a longer Base64 text. */
const encodings = (secret: string, asPart: boolean): readonly string[] => {
  const text = decoded(secret);
  const raw = utf8(text);
  const hex = toHex(raw);
  const json = JSON.stringify(text).slice(1, -1);
  // The URL encodings of encodeURIComponent, URLSearchParams and the URL parser, and the fully escaped form.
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
    bytesText(raw),
    bytesText(raw.replace(/["\\]/g, '\\$&')),
    ...urls,
    ...urls.map((url) => url.replaceAll('%20', '+')),
    hex,
    hex.toUpperCase(),
    hex.replace(/..(?!$)/g, '$& '),
    ...base64,
    ...base64.map((one) => one.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')),
  ];
};

/**
 * Returns how `raw` appears inside a longer Base64 text, if it starts at offset `shift` (0 to 2) of a three-byte group.
 * Digits that also depend on the neighbouring bytes are left out.
 */
const base64Within = (raw: string, shift: number): string =>
  toBase64(bytes('\0'.repeat(shift) + raw)).slice(
    Math.ceil((shift * 4) / 3),
    Math.floor(((shift + raw.length) * 4) / 3),
  );
