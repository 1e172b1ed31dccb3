/**
 * How the shells of images differ.
 *
 * Source: the behaviour of Bash 5.2, dash 0.5.12 and BusyBox 1.35, which `test/interop/shells.test.ts` compares.
 */
import type { ImageShell } from '../topology/startScript.ts';

export type ShellName = 'bash' | Exclude<ImageShell, 'alpine'>;

export interface Dialect {
  /** `sh`: that of an unknown image. A script is assumed to use only the extensions that its shell has. */
  readonly name: ShellName | 'sh';
  /** It has arrays, `((`, `<<<`, brace expansion and `${a^^}`. */
  readonly isBash: boolean;
  /** It has what ash has taken from Bash: `${a/b/c}`, `${a:1}`, `$'…'`, `&>`, `function`, `<(…)`, `==` and `pipefail`. */
  readonly isExtended: boolean;
  /** The builtins of Bash that it lacks. */
  readonly missing: readonly string[];
  /** The status with which it exits after an error in an expansion. */
  readonly errorStatus: number;
}

const BASH: Dialect = { name: 'bash', isBash: true, isExtended: true, missing: [], errorStatus: 1 };
const ONLY_IN_BASH: readonly string[] = ['declare', 'typeset', 'shopt', 'mapfile', 'readarray', 'builtin'];

export const DIALECTS: Readonly<Record<Dialect['name'], Dialect>> = {
  bash: BASH,
  sh: { ...BASH, name: 'sh' },
  ash: { name: 'ash', isBash: false, isExtended: true, missing: ONLY_IN_BASH, errorStatus: 2 },
  dash: {
    name: 'dash',
    isBash: false,
    isExtended: false,
    missing: [...ONLY_IN_BASH, '[[', 'source', 'let'],
    errorStatus: 2,
  },
};

export const dialectOfSh = (sh: ImageShell | undefined): Dialect => DIALECTS[sh === 'alpine' ? 'ash' : (sh ?? 'sh')];

/** The dialect of a program; null: it is no shell. `sh`: the image's `/bin/sh`, if it is known. */
export const dialectOf = (program: string, sh: ImageShell | undefined): Dialect | null => {
  const [, name] = /^(?:\/(?:\S*\/)?)?(sh|bash|ash|dash)$/.exec(program) ?? [];
  if (name === undefined) return null;
  return name === 'sh' ? dialectOfSh(sh) : DIALECTS[name as ShellName];
};
