/** A shell's variables, arrays, functions, arguments, options and traps. A subshell works on a copy of this state. */
import type { Dialect } from './dialects.ts';
import type { Status } from './shellText.ts';
import type { ShellScript } from './shellTree.ts';

export interface Variable {
  /** The variable's values by key. A scalar has only the key `0`, and an unset variable has no members. */
  readonly members: ReadonlyMap<string, string>;
  /** Whether the variable is an associative array. */
  readonly isKeyed?: boolean;
  readonly isArray?: boolean;
  readonly isInteger?: boolean;
  readonly isExported?: boolean;
  readonly isReadOnly?: boolean;
}

/** The options of `set` and `shopt` that affect the interpreter. */
export type ShellOption =
  | 'errexit'
  | 'nounset'
  | 'pipefail'
  | 'allexport'
  | 'noglob'
  | 'nocasematch'
  | 'nullglob'
  | 'dotglob'
  | 'inherit_errexit';

/** The interpreter functions that the variable store calls. */
interface Owner {
  /** The value of a variable that the shell or the image provides, such as `RANDOM`. */
  computed(name: string): string | undefined;
  skip(construct: string): void;
}

export const BLANKS = ' \t\n';
const UNSET: Variable = { members: new Map() };

export const exportedVariable = (value: string): Variable => ({ members: new Map([['0', value]]), isExported: true });

export class ShellValues {
  private variables: Map<string, Variable>;
  private readonly owner: Owner;
  /** For each running function, the outer variables that its `local` variables shadow. */
  scopes: Map<string, Variable>[] = [];
  functions: Map<string, ShellScript> = new Map();
  /** The names of the functions exported with `export -f`. */
  exportedFunctions: Set<string> = new Set();
  options: Set<ShellOption> = new Set();
  /** The trap commands, by signal name such as `EXIT` or `TERM`. An empty command ignores the signal. */
  traps: Map<string, string> = new Map();
  dialect: Dialect;
  /** The value of `$0`. */
  name = 'sh';
  args: readonly string[] = [];
  /** The number of enclosing loops that `break` can leave. */
  loops = 0;
  mayReturn = false;
  /** The exit status of the last command. */
  status: Status = 0;
  /**
   * The number of variable changes so far. A shell loop that changes no file or variable is assumed to be waiting for
   * something.
   */
  changes = 0;

  constructor(environment: ReadonlyMap<string, string>, dialect: Dialect, owner: Owner) {
    this.variables = new Map([...environment].map(([name, value]) => [name, exportedVariable(value)]));
    this.dialect = dialect;
    this.owner = owner;
  }

  get(name: string): string | undefined {
    if (name === '#') return String(this.args.length);
    if (name === '0') return this.name;
    if (/^\d+$/.test(name)) return this.args[Number(name) - 1];
    return this.variable(name).members.get('0') ?? this.owner.computed(name);
  }

  /** Returns a variable's value as a child process sees it, or undefined if it is not exported. */
  exported(name: string): string | undefined {
    const { isExported, isArray } = this.variable(name);
    return isExported === true && isArray !== true ? this.get(name) : undefined;
  }

  variable(name: string): Variable {
    return this.variables.get(name) ?? UNSET;
  }

  get separators(): string {
    return this.get('IFS') ?? BLANKS;
  }

  get all(): ReadonlyMap<string, string> {
    return new Map(
      [...this.variables].flatMap(([name, { members }]) => (members.has('0') ? [[name, members.get('0') ?? '']] : [])),
    );
  }

  set(name: string, value: string): void {
    this.setMembers(name, new Map(this.variable(name).members).set('0', value), false);
  }

  setList(name: string, values: readonly string[]): void {
    this.setMembers(name, new Map(values.map((value, index) => [String(index), value])), true);
  }

  setMembers(name: string, members: Variable['members'], isArray: boolean): void {
    const before = this.variable(name);
    if (before.isReadOnly === true) return this.owner.skip(`${name}=`);
    if (before.members.size !== members.size || [...members].some(([key, text]) => before.members.get(key) !== text))
      this.changes++;
    const isInOrder = !(isArray && before.isKeyed !== true);
    this.change(name, {
      members: isInOrder ? members : new Map([...members].sort(([left], [right]) => Number(left) - Number(right))),
      ...(isArray ? { isArray } : {}),
      ...(this.options.has('allexport') ? { isExported: true } : {}),
    });
  }

  change(name: string, changes: Partial<Variable>): void {
    this.restore(name, { ...this.variable(name), ...changes });
  }

  restore(name: string, variable: Variable): void {
    this.variables.set(name, variable);
  }

  unset(name: string): void {
    if (this.variable(name).isReadOnly === true) return this.owner.skip(`unset ${name}`);
    if (this.variables.delete(name)) this.changes++;
  }

  /** Begins a subshell. Returns a function that ends it and restores the parent's state. */
  fork(): () => void {
    const { variables, scopes, functions, exportedFunctions, options, traps } = this;
    const { dialect, name, args, loops, mayReturn, changes } = this;
    Object.assign(this, {
      variables: new Map(variables),
      scopes: scopes.slice(-1).map((scope) => new Map(scope)),
      functions: new Map(functions),
      exportedFunctions: new Set(exportedFunctions),
      options: new Set(options),
      traps: new Map(),
      loops: 0,
    });
    const copied = { variables, scopes, functions, exportedFunctions, options, traps };
    return () => void Object.assign(this, copied, { dialect, name, args, loops, mayReturn, changes });
  }

  /** Resets the state as when a subshell executes a program: only exported variables and functions remain. */
  execute(): void {
    this.variables = new Map(
      [...this.all].flatMap(([name, value]) =>
        this.exported(name) === undefined ? [] : [[name, exportedVariable(value)]],
      ),
    );
    this.functions = new Map([...this.functions].filter(([name]) => this.exportedFunctions.has(name)));
    Object.assign(this, { scopes: [], options: new Set(), mayReturn: false, status: 0 });
  }
}
