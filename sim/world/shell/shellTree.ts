/** The syntax tree of a shell script, as `shellSyntax.ts` reads it. */

/** A part of a shell word. Quoted parts are never split into fields. */
export type WordPart =
  | { readonly kind: 'text'; readonly text: string; readonly isQuoted: boolean }
  /** A parameter expansion, `${name[index]}`, with an optional operator such as `:-` and that operator's word. */
  | {
      readonly kind: 'variable';
      /** `#` for a length, `!` for an indirection or the keys of an array. */
      readonly prefix: string;
      readonly name: string;
      readonly index: ShellWord | '@' | '*' | null;
      readonly operator: string;
      readonly word: ShellWord;
      readonly isQuoted: boolean;
    }
  | { readonly kind: 'command'; readonly script: ShellScript; readonly isQuoted: boolean }
  | { readonly kind: 'arithmetic'; readonly word: ShellWord; readonly isQuoted: boolean };

export type ShellWord = readonly WordPart[];

export interface Redirection {
  /** The operator: `<`, `>`, `>>`, `<<` (a here-document), `<(` (a command's output), `<&` or `>&`. */
  readonly operator: string;
  /** The redirected file descriptor, or `both` for standard output and standard error. */
  readonly descriptor: number | 'both';
  readonly target: ShellWord;
}

/** `name=word`, `name[index]=word`, `name=(words)`, or one of them with `+=`. */
export interface Assignment {
  readonly name: string;
  readonly index: ShellWord | null;
  readonly isAppended: boolean;
  readonly isList: boolean;
  readonly words: readonly ShellWord[];
}

export type ShellCommand = { readonly line: number; readonly redirections: readonly Redirection[] } & (
  | {
      readonly kind: 'simple';
      /** The offset of the command's first word in the script's text. */
      readonly wordsStart: number;
      readonly assignments: readonly Assignment[];
      readonly words: readonly ShellWord[];
    }
  | {
      readonly kind: 'if';
      readonly branches: readonly (readonly [ShellScript, ShellScript])[];
      readonly otherwise: ShellScript;
    }
  | { readonly kind: 'while'; readonly isUntil: boolean; readonly condition: ShellScript; readonly body: ShellScript }
  | {
      readonly kind: 'for';
      readonly name: string;
      readonly words: readonly ShellWord[] | null;
      readonly body: ShellScript;
    }
  /** A C-style loop: `for ((first; condition; next))`. */
  | {
      readonly kind: 'counting';
      readonly first: ShellWord;
      readonly condition: ShellWord;
      readonly next: ShellWord;
      readonly body: ShellScript;
    }
  | {
      readonly kind: 'case';
      readonly word: ShellWord;
      readonly branches: readonly { readonly patterns: readonly ShellWord[]; readonly body: ShellScript }[];
    }
  /** An arithmetic command: `(( … ))`. */
  | { readonly kind: 'calculation'; readonly word: ShellWord }
  | { readonly kind: 'group'; readonly body: ShellScript; readonly isSubshell: boolean }
  | { readonly kind: 'function'; readonly name: string; readonly body: ShellScript }
);

/** A pipeline, with the operator that joins it to the previous pipeline. */
export interface Pipeline {
  readonly operator: ';' | '&&' | '||';
  readonly isNegated: boolean;
  readonly commands: readonly ShellCommand[];
  readonly isBackground: boolean;
  /** The pipeline's offsets in the text, including a trailing comment but not the operators around it. */
  readonly start: number;
  readonly end: number;
}

export type ShellScript = readonly Pipeline[];
