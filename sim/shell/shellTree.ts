/** The syntax tree of a shell script, as `shellSyntax.ts` reads it. */

/** A part of a shell word. Quoted parts are never split into fields. */
export type Part =
  | { readonly kind: 'text'; readonly text: string; readonly isQuoted: boolean }
  /** A parameter expansion, `${name[index]}`, with an optional operator such as `:-` and that operator's word. */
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
  /** The operator: `<`, `>`, `>>`, `<<` (a here-document), `<(` (a command's output), `<&` or `>&`. */
  readonly operator: string;
  /** The redirected file descriptor, or `both` for standard output and standard error. */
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
      /** The offset of the command's first word in the script's text. */
      readonly wordsStart: number;
      readonly assignments: readonly Assignment[];
      readonly words: readonly Word[];
    }
  | { readonly kind: 'if'; readonly branches: readonly (readonly [Script, Script])[]; readonly otherwise: Script }
  | { readonly kind: 'while'; readonly isUntil: boolean; readonly condition: Script; readonly body: Script }
  | { readonly kind: 'for'; readonly name: string; readonly words: readonly Word[] | null; readonly body: Script }
  /** A C-style loop: `for ((first; condition; next))`. */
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
  /** An arithmetic command: `(( … ))`. */
  | { readonly kind: 'calculation'; readonly word: Word }
  | { readonly kind: 'group'; readonly body: Script; readonly isSubshell: boolean }
  | { readonly kind: 'function'; readonly name: string; readonly body: Script }
);

/** A pipeline, with the operator that joins it to the previous pipeline. */
export interface Step {
  readonly operator: ';' | '&&' | '||';
  readonly isNegated: boolean;
  readonly commands: readonly Command[];
  readonly isBackground: boolean;
  /** The pipeline's offsets in the text, including a trailing comment but not the operators around it. */
  readonly start: number;
  readonly end: number;
}

export type Script = readonly Step[];
