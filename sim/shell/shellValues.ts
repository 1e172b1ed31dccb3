/** The state of a shell that a subshell gets a copy of: variables, arrays, arguments and options. */

export interface ShellOptions {
  /** `set -e`. */
  readonly exitsOnError: boolean;
  /** `set -u`. */
  readonly refusesUnset: boolean;
  readonly hasPipefail: boolean;
}

export const NO_OPTIONS: ShellOptions = { exitsOnError: false, refusesUnset: false, hasPipefail: false };

export class ShellValues {
  /** A plain variable is an array with one member. */
  private variables: Map<string, readonly string[]>;
  /** The value of a variable that the shell computes, such as `RANDOM`. */
  private readonly computed: (name: string) => string | undefined;
  args: readonly string[] = [];
  options: ShellOptions = NO_OPTIONS;
  /** Of the last command. */
  status = 0;
  /** Counts what changed: a loop that changes nothing waits for others. */
  changes = 0;

  constructor(variables: ReadonlyMap<string, string>, computed: (name: string) => string | undefined) {
    this.variables = new Map([...variables].map(([name, value]) => [name, [value]]));
    this.computed = computed;
  }

  get(name: string): string | undefined {
    if (name === '#') return String(this.args.length);
    if (name === '?') return String(this.status);
    if (name === '0') return 'sh';
    if (/^\d+$/.test(name)) return this.args[Number(name) - 1];
    return /^\W$/.test(name) ? '1' : (this.variables.get(name)?.[0] ?? this.computed(name));
  }

  listOf(name: string): readonly string[] {
    return this.variables.get(name) ?? [];
  }

  get all(): ReadonlyMap<string, string> {
    return new Map([...this.variables].map(([name, [value = '']]) => [name, value]));
  }

  /** Undefined: it has no value from now on. */
  set(name: string, value: string | undefined): void {
    this.setList(name, value === undefined ? [] : [value]);
  }

  setList(name: string, values: readonly string[]): void {
    const before = this.listOf(name);
    if (before.length !== values.length || before.some((value, index) => value !== values[index])) this.changes++;
    if (values.length === 0) this.variables.delete(name);
    else this.variables.set(name, values);
  }

  /** `NAME=value` words, as `export` and `env` have them; others are left out. */
  setAll(words: readonly string[]): void {
    for (const word of words)
      if (word.includes('=')) this.set(word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1));
  }

  /** Begins a subshell. The result ends it. */
  fork(): () => void {
    const { variables, args, options, changes } = this;
    this.variables = new Map(variables);
    return () => {
      Object.assign(this, { variables, args, options, changes });
    };
  }
}
