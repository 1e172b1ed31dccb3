/** Formats a scenario as readable JSON, keeping each value on one line if it fits. */

const LINE_MAX = 120;
const INDENT = 2;

const flat = (value: unknown): string => {
  if (Array.isArray(value)) return `[${value.map(flat).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).filter(([, one]) => one !== undefined);
  return fields.length === 0
    ? '{}'
    : `{ ${fields.map(([name, one]) => `${JSON.stringify(name)}: ${flat(one)}`).join(', ')} }`;
};

/** Formats a value, on several lines if necessary. `taken` is the number of columns before it on its line. */
const lines = (value: unknown, depth: number, taken: number): string => {
  const line = flat(value);
  if (typeof value !== 'object' || value === null || (depth > 0 && taken + line.length < LINE_MAX)) return line;
  const inner = ' '.repeat((depth + 1) * INDENT);
  const [open, close, items] = Array.isArray(value)
    ? ['[', ']', value.map((one) => ['', one] as const)]
    : [
        '{',
        '}',
        Object.entries(value)
          .filter(([, one]) => one !== undefined)
          .map(([name, one]) => [`${JSON.stringify(name)}: `, one] as const),
      ];
  return `${open}\n${items.map(([name, one]) => `${inner}${name}${lines(one, depth + 1, inner.length + name.length)}`).join(',\n')}\n${' '.repeat(depth * INDENT)}${close}`;
};

export const scenarioText = (scenario: object): string => lines(scenario, 0, 0);

/** Formats a value as single-line JSON, with spaces after commas and colons. */
export const entryText: (entry: object) => string = flat;
