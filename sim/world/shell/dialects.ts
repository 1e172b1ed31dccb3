/**
 * The differences between the shells found in container images.
 *
 * Source: the behaviour of Bash 5.2, dash 0.5.12 and BusyBox 1.35, which `test/interop/shells.test.ts` compares.
 */
import type { ImageShell } from '../../model/topology/startScript.ts';

export type ShellName = 'bash' | Exclude<ImageShell, 'alpine'>;

export interface Dialect {
  /**
   * The shell's name. `sh` stands for the `/bin/sh` of an unknown image, which is assumed to support every extension
   * that a script uses.
   */
  readonly name: ShellName | 'sh';
  /** Whether the shell has arrays, `((`, `<<<`, brace expansion and `${a^^}`. */
  readonly isBash: boolean;
  /**
   * Whether the shell has the extensions that ash shares with Bash: `${a/b/c}`, `${a:1}`, `$'…'`, `&>`, `function`,
   * `<(…)`, `==` and `pipefail`.
   */
  readonly isExtended: boolean;
  /** The Bash builtins that this shell lacks. */
  readonly missing: readonly string[];
  /** The shell's exit status after an error in an expansion. */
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

/** Returns a program's shell dialect, or null if it is not a shell. `sh` is the image's `/bin/sh`, if known. */
export const dialectOf = (program: string, sh: ImageShell | undefined): Dialect | null => {
  const [, name] = /^(?:\/(?:\S*\/)?)?(sh|bash|ash|dash)$/.exec(program) ?? [];
  if (name === undefined) return null;
  return name === 'sh' ? dialectOfSh(sh) : DIALECTS[name as ShellName];
};
