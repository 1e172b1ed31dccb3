/**
 * Integer arithmetic: `$(( … ))`, `(( … ))` and `let`.
 *
 * Source: POSIX, "Arithmetic Expansion"; Bash, "Shell Arithmetic".
 */

export interface Variables {
  get(name: string): string | undefined;
  set(name: string, value: string): void;
}

const SIGNS_MAX = 200;
const SIGN = /\d+#\d+|\w+|\+\+|--|&&|\|\||[-+*/%<>=!]=|\S/g;

type Operation = (left: number, right: number) => number;

/** From the weakest binding to the strongest. */
const LEVELS: readonly Readonly<Record<string, Operation>>[] = [
  { '||': (left, right) => Number(left !== 0 || right !== 0) },
  { '&&': (left, right) => Number(left !== 0 && right !== 0) },
  { '==': (left, right) => Number(left === right), '!=': (left, right) => Number(left !== right) },
  {
    '<': (left, right) => Number(left < right),
    '<=': (left, right) => Number(left <= right),
    '>': (left, right) => Number(left > right),
    '>=': (left, right) => Number(left >= right),
  },
  { '+': (left, right) => left + right, '-': (left, right) => left - right },
  {
    '*': (left, right) => left * right,
    '/': (left, right) => Math.trunc(left / right),
    '%': (left, right) => left % right,
  },
];

const operationOf = (level: Readonly<Record<string, Operation>>, sign: string = ''): Operation | undefined =>
  Object.hasOwn(level, sign) ? level[sign] : undefined;

const isName = (sign: string = ''): boolean => /^[A-Za-z_]\w*$/.test(sign);

/** Null: it is not understood, or is an error such as a division by zero. */
export const calculated = (text: string, variables: Variables): number | null => {
  const left = [...(text.match(SIGN) ?? ['0'])].reverse();
  if (left.length > SIGNS_MAX) return null;
  let isWrong = false;
  const checked = (value: number): number => {
    isWrong ||= !Number.isSafeInteger(value);
    return value;
  };
  const takes = (sign: string): boolean => left.at(-1) === sign && left.pop() !== undefined;
  const valueOf = (name: string): number => checked(Number(variables.get(name) ?? 0));
  const assigned = (name: string, value: number): number => {
    variables.set(name, String(checked(value)));
    return value;
  };
  const single = (): number => {
    const sign = left.pop() ?? '';
    if (sign === '-' || sign === '+') return sign === '-' ? -single() : single();
    if (sign === '!') return Number(single() === 0);
    if ((sign === '++' || sign === '--') && isName(left.at(-1))) {
      const name = left.pop() ?? '';
      return assigned(name, valueOf(name) + (sign === '++' ? 1 : -1));
    }
    if (sign === '(') {
      const inner = whole();
      return checked(takes(')') ? inner : Number.NaN);
    }
    if (!isName(sign))
      return checked(/^(?:0|[1-9]\d*|10#\d+)$/.test(sign) ? Number(sign.replace('10#', '')) : Number.NaN);
    const value = valueOf(sign);
    if (takes('++')) assigned(sign, value + 1);
    else if (takes('--')) assigned(sign, value - 1);
    return value;
  };
  const joined = (rank: number): number => {
    const level = LEVELS[rank];
    if (level === undefined) return single();
    let value = joined(rank + 1);
    for (
      let operation = operationOf(level, left.at(-1));
      operation !== undefined;
      operation = operationOf(level, left.at(-1))
    ) {
      left.pop();
      value = checked(operation(value, joined(rank + 1)));
    }
    return value;
  };
  const whole = (): number => {
    const [, operator] = (isName(left.at(-1)) ? /^([-+*/%]?)=$/.exec(left.at(-2) ?? '') : null) ?? [];
    if (operator !== undefined) {
      const [, name = ''] = left.splice(-2);
      const operation = LEVELS.map((level) => operationOf(level, operator)).find((one) => one !== undefined);
      const value = whole();
      return assigned(name, operation?.(valueOf(name), value) ?? value);
    }
    const value = joined(0);
    if (!takes('?')) return value;
    const one = whole();
    const other = checked(takes(':') ? whole() : Number.NaN);
    return value === 0 ? other : one;
  };
  const value = whole();
  return isWrong || left.length > 0 ? null : value;
};
