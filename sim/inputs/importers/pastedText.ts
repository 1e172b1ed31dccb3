/** Recognises the prompts of shells and redis-cli around output that was copied from a terminal. */

const PROMPTS: readonly RegExp[] = [
  // The prompt of redis-cli.
  /^(?:[\w.-]+:\d+|redis(?: \/\S+)?|valkey(?: \/\S+)?)(?:\[\d+\])?(?:\(\w+\))?>(?: |$)/,
  // The prompts of sh, bash, zsh and PowerShell, optionally preceded by an environment name.
  /^(?:\([\w.-]+\) )?(?:[$%❯➜]|(?:ba)?sh-[\d.]+[$#]|[/~]\S* ?[$#]|PS [A-Z/][^>]*>)(?: |$)/,
  /^(?:\([\w.-]+\) )?(?:\[[\w.-]+@[^\]]+\]|(?:I have no name!|[\w.-]+)@[\w.-]+(?::\S*| \S+ ?))[$#%](?: |$)/,
  // Notices that redis-cli and kubectl print before their output.
  /^(?:Warning: Using a password with '-a'|Defaulted container ")/,
];

/** The number of lines at each end of a text that are searched for prompts. */
const LINES_MAX = 20;

export interface Pasted {
  readonly head: string;
  readonly output: string;
  readonly tail: string;
}

/**
 * Splits text pasted from a terminal into leading prompt lines, command output and trailing prompt lines. Prompts in
 * the middle stay, since they may separate the outputs of two servers.
 */
export const splitPasted = (text: string): Pasted => {
  const lines = text.split(/(?<=\n|\r(?!\n))/);
  const isPrompt = (line: string): boolean =>
    PROMPTS.some((prompt) => prompt.test(line.slice(0, 300).replace(/^\uFEFF|\s+$/g, '')));
  const countIn = (end: readonly string[]): number => {
    const output = end.findIndex((line) => line.trim() !== '' && !isPrompt(line));
    return output < 0 ? 0 : end.slice(0, output).findLastIndex(isPrompt) + 1;
  };
  const first = countIn(lines.slice(0, LINES_MAX));
  const last = lines.length - countIn(lines.slice(first).slice(-LINES_MAX).reverse());
  return {
    head: lines.slice(0, first).join(''),
    output: lines.slice(first, last).join(''),
    tail: lines.slice(last).join(''),
  };
};

/** Removes the prompts around pasted output, preserving its line numbers. */
export const withoutPrompts = (text: string): string => {
  const { head, output } = splitPasted(text);
  return head.replace(/[^\r\n]+/g, '') + output;
};
