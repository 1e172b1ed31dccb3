/** The syntax tree of a shell script, as `shellSyntax.ts` reads it. */

/** A piece of a word. What is quoted is never split. */
export type Part =
  | { readonly kind: 'text'; readonly text: string; readonly isQuoted: boolean }
  /** `${name[index]}` with an operator such as `:-` and the word behind it; both may be empty. */
  | {
      readonly kind: 'variable';
      /** `#` for a length, `!` for an indirection or the keys of an array. */
      readonly prefix: string;
      readonly name: string;
      readonly index: Word | '@' | '*' | null;
      readonly operator: string;
      readonly word: Word;
      readonly isQuoted: boolean;
    }
  | { readonly kind: 'command'; readonly script: Script; readonly isQuoted: boolean }
  | { readonly kind: 'arithmetic'; readonly word: Word; readonly isQuoted: boolean };

export type Word = readonly Part[];

export interface Redirection {
  /** `<`, `>`, `>>`, `<<` (a text), `<(` (the output of a command), `<&` or `>&`. */
  readonly operator: string;
  /** `both`: standard output and standard error. */
  readonly descriptor: number | 'both';
  readonly target: Word;
}

/** `name=word`, `name[index]=word`, `name=(words)`, or one of them with `+=`. */
export interface Assignment {
  readonly name: string;
  readonly index: Word | null;
  readonly isAppended: boolean;
  readonly isList: boolean;
  readonly words: readonly Word[];
}

export type Command = { readonly line: number; readonly redirections: readonly Redirection[] } & (
  | {
      readonly kind: 'simple';
      /** The offset of its first word in the text. */
      readonly wordsStart: number;
      readonly assignments: readonly Assignment[];
      readonly words: readonly Word[];
    }
  | { readonly kind: 'if'; readonly branches: readonly (readonly [Script, Script])[]; readonly otherwise: Script }
  | { readonly kind: 'while'; readonly isUntil: boolean; readonly condition: Script; readonly body: Script }
  | { readonly kind: 'for'; readonly name: string; readonly words: readonly Word[] | null; readonly body: Script }
  /** `for ((first; condition; next))`. */
  | {
      readonly kind: 'counting';
      readonly first: Word;
      readonly condition: Word;
      readonly next: Word;
      readonly body: Script;
    }
  | {
      readonly kind: 'case';
      readonly word: Word;
      readonly branches: readonly { readonly patterns: readonly Word[]; readonly body: Script }[];
    }
  /** `(( … ))`. */
  | { readonly kind: 'calculation'; readonly word: Word }
  | { readonly kind: 'group'; readonly body: Script; readonly isSubshell: boolean }
  | { readonly kind: 'function'; readonly name: string; readonly body: Script }
);

/** Commands joined by pipes, and how they depend on the one before. */
export interface Step {
  readonly operator: ';' | '&&' | '||';
  readonly isNegated: boolean;
  readonly commands: readonly Command[];
  readonly isBackground: boolean;
  /** Its offsets in the text, with a comment behind it, and without the operators around it. */
  readonly start: number;
  readonly end: number;
}

export type Script = readonly Step[];
