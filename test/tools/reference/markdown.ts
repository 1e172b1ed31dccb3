/** Markdown helpers for the generated reference pages. */

/** Returns a page's title, and the line that names the source from which it is generated. */
export const pageHead = (title: string, source: string): readonly string[] => [
  `# ${title}`,
  `Generated from ${source} by \`FAULTLINE_GOLDEN=write npx vitest run test/golden\`; do not edit.`,
];

/** Joins paragraphs, and drops empty ones. */
export const page = (parts: readonly string[]): string => `${parts.filter((part) => part !== '').join('\n\n')}\n`;

const oneLine = (text: string): string => text.replace(/\s+/g, ' ').trim();

export const code = (text: string): string => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``);

export const block = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\``;

/** Escapes each `<` that would begin an HTML tag, except in code spans. */
export const prose = (text: string): string =>
  text.replace(/(`+).*?\1|<(?=[A-Za-z/])/gs, (found) => (found === '<' ? '&lt;' : found));

/** Renders a Markdown table, or an empty string if there are no rows. */
export const table = (head: readonly string[], rows: readonly (readonly string[])[]): string => {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => prose(oneLine(cell)).replaceAll('|', '\\|')).join(' | ')} |`;
  return rows.length === 0 ? '' : [line(head), `|${'---|'.repeat(head.length)}`, ...rows.map(line)].join('\n');
};

/** A link to a heading of the same page. */
export const link = (text: string, heading: string): string =>
  `[${text}](#${heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-')})`;
