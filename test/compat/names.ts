/** Collects the public names and the flags of each command, which later builds must continue to support. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { MARKS } from '../../engine/index.ts';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import { claims } from '../../scenarios/catalog/claims/index.ts';
import { runProgram } from '../../scenarios/cli/program.ts';
import { lessons, scenarios } from '../../scenarios/index.ts';
import { CHAOS_KINDS, PLAN_KINDS } from '../../sim/index.ts';
import { NO_ENGINE_BUGS } from '../../sim/world/machine/serverProgram.ts';

/** Returns the names that files, links and command lines can refer to in this build, by category. */
export const publicNames = (): Readonly<Record<string, readonly string[]>> => ({
  scenarios: scenarios.map(({ name }) => name),
  'deployment files': readdirSync(join(packageRoot(), 'scenarios/seeds')).filter((name) => name.endsWith('.yaml')),
  lessons: lessons.map(({ name }) => name),
  claims: claims.map(({ n }) => String(n)),
  'kinds of a plan, and what they need': PLAN_KINDS.flatMap(({ name, parameters }) => [
    name,
    ...parameters.map((parameter) => `${name}.${parameter}`),
  ]),
  'kinds of chaos': CHAOS_KINDS,
  'planted bugs': Object.keys(NO_ENGINE_BUGS),
  marks: Object.keys(MARKS),
});

/** The flags of a command, each with whether it takes no value, one value or several. */
export type Flags = Readonly<Record<string, 'nothing' | 'value' | 'values'>>;

/** Returns the flags that `faultline COMMAND --help` lists. */
export const flagsOf = async (command: string): Promise<Flags> => {
  const help = await printedBy(() => runProgram([command, '--help']));
  const rows = [...help.matchAll(/^ {2}(?:-\w, )?(--[\w-]+)(?: <[^>]*?(\.\.\.)?(>))?(?: |$)/gm)];
  return Object.fromEntries(
    rows.map(([, flag = '', dots, value]) => [
      flag,
      value === undefined ? 'nothing' : dots === undefined ? 'value' : 'values',
    ]),
  );
};

/** Returns what `run` writes to standard output. Errors are ignored, because commander throws after printing help. */
export const printedBy = async (run: () => Promise<unknown>): Promise<string> => {
  const { write } = process.stdout;
  const printed: string[] = [];
  process.stdout.write = (chunk: string | Uint8Array): boolean => {
    printed.push(String(chunk));
    return true;
  };
  try {
    await run().catch(() => undefined);
  } finally {
    process.stdout.write = write;
  }
  return printed.join('');
};
