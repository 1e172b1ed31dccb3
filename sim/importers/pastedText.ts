/** Recognises the prompts of shells and redis-cli around output that was copied from a terminal. */

const PROMPTS: readonly RegExp[] = [
  // redis-cli
  /^(?:[\w.-]+:\d+|redis(?: \/\S+)?|valkey(?: \/\S+)?)(?:\[\d+\])?(?:\(\w+\))?>(?: |$)/,
  // sh, bash, zsh and PowerShell, possibly behind the name of an environment
  /^(?:\([\w.-]+\) )?(?:[$%❯➜]|(?:ba)?sh-[\d.]+[$#]|[/~]\S* ?[$#]|PS [A-Z/][^>]*>)(?: |$)/,
  /^(?:\([\w.-]+\) )?(?:\[[\w.-]+@[^\]]+\]|(?:I have no name!|[\w.-]+)@[\w.-]+(?::\S*| \S+ ?))[$#%](?: |$)/,
  // What redis-cli and kubectl print before the output
  /^(?:Warning: Using a password with '-a'|Defaulted container ")/,
];

/** Lines at each end of a text that are looked at. */
const LINES_MAX = 20;

export interface Pasted {
  readonly head: string;
  readonly output: string;
  readonly tail: string;
}

/** The three parts are the whole text. Prompts between two outputs stay, since these may be of different servers. */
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

/** The output, with the line numbers that it has in the text. */
export const withoutPrompts = (text: string): string => {
  const { head, output } = splitPasted(text);
  return head.replace(/[^\r\n]+/g, '') + output;
};
