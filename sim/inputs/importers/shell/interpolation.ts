/**
 * Substitutes variables such as `${VARIABLE:-default}` in Compose values, including nested ones. It distinguishes three
 * cases: a variable has a value, uses its default, or has neither.
 *
 * Source: compose-spec, "Interpolation".
 */

/** Values of variables, by their names. */
export type ComposeVariables = ReadonlyMap<string, string>;

/** Returns a variable's value, or undefined if it is unset, which differs from being empty. */
export type ValueOf = (name: string) => string | undefined;

export interface Interpolated {
  readonly text: string;
  /** Variables whose default was used. */
  readonly defaulted: readonly string[];
  /** The first variable with neither value nor default, or null. It is replaced by an empty text. */
  readonly missing: string | null;
}

/** The maximum nesting depth of defaults, far above real use. Deeper expressions are left unchanged. */
const DEPTH_MAX = 32;

const EXPANSION = /\$(?:(\$)|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?:(:?[-?+])|\}))/y;

export const interpolate = (template: string, valueOf: ValueOf): Interpolated => {
  const defaulted: string[] = [];
  let missing: string | null = null;
  const decide = (name: string, operator: string, word: () => string): string => {
    const value = valueOf(name);
    // In `${NAME:-default}`, unlike `${NAME-default}`, an empty value counts as unset.
    const isSet = value !== undefined && !(value === '' && operator.startsWith(':'));
    if (operator.endsWith('+')) return isSet ? word() : '';
    if (isSet) return value;
    if (operator.endsWith('-')) {
      defaulted.push(name);
      return word();
    }
    missing ??= name;
    return '';
  };
  const closings = closingBraces(template);
  const expand = (from: number, to: number, depth: number): string => {
    let expanded = '';
    let at = from;
    for (let dollar = template.indexOf('$', at); dollar >= 0 && dollar < to; dollar = template.indexOf('$', at)) {
      expanded += template.slice(at, dollar);
      EXPANSION.lastIndex = dollar;
      const [whole = '', escaped, plain, braced, operator = ''] = EXPANSION.exec(template) ?? [];
      const end = dollar + whole.length;
      const closing = operator === '' ? end - 1 : (closings.get(dollar + 1) ?? -1);
      if (whole === '' || closing < 0 || depth > DEPTH_MAX) {
        expanded += '$';
        at = dollar + 1;
      } else {
        expanded += escaped ?? decide(plain ?? braced ?? '', operator, () => expand(end, closing, depth + 1));
        at = closing + 1;
      }
    }
    return expanded + template.slice(at, to);
  };
  return { text: expand(0, template.length, 0), defaulted, missing };
};

/** Maps the index of each opening brace to the index of its closing brace. */
const closingBraces = (text: string): ReadonlyMap<number, number> => {
  const open: number[] = [];
  const closings = new Map<number, number>();
  for (const { 0: brace, index } of text.matchAll(/[{}]/g)) {
    const opening = brace === '}' ? open.pop() : undefined;
    if (brace === '{') open.push(index);
    else if (opening !== undefined) closings.set(opening, index);
  }
  return closings;
};
