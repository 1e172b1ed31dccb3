/**
 * A start script has the output, the files and the server that it has in the real shell, or the interpreter reports what
 * it cannot do. Bash and dash run with Debian's programs, and ash with BusyBox's.
 */
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ShellName } from '../../sim/shell/dialects.ts';
import { requireTool } from '../support/requireTool.ts';
import { MODES, RealShells, verdictOf } from '../support/shell/comparedShells.ts';
import { generatedScripts } from '../support/shell/generatedScripts.ts';
import { BASH_IDIOMS, PORTABLE_IDIOMS } from '../support/shell/idioms.ts';
import { fewerInCi } from '../support/tiers.ts';

/** One script per line, with `@@` for a line end. They are written for Bash. */
const SNIPPETS = readFileSync(new URL('../support/shell/snippets.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => line.replaceAll('@@', '\n'));

const SHOWN_MAX = 5;

const compare = (shell: ShellName): void => {
  let shells: RealShells;
  beforeAll(() => void (shells = new RealShells()));
  afterAll(() => shells.remove());

  /** `equalMin`: the fraction of the scripts that must have the real result. */
  const expectSame = (title: string, scripts: readonly string[], equalMin: number): void => {
    const runs = scripts.map((script) => ({ script, real: shells.run(shell, script) }));
    for (const mode of MODES) {
      const verdicts = runs.map(({ script, real }) => ({ script, ...verdictOf(shell, script, mode, real) }));
      const of = (kind: string): typeof verdicts =>
        verdicts.filter((one) => one.kind === kind).sort((left, right) => left.script.length - right.script.length);
      const counts = ['equal', 'reported', 'different'].map((kind) => `${of(kind).length} ${kind}`);
      process.stdout.write(`${shell}, ${title}, ${mode}: ${counts.join(', ')}\n`);
      expect.soft(of('different').slice(0, SHOWN_MAX), mode).toEqual([]);
      const reported = JSON.stringify(of('reported').slice(0, SHOWN_MAX), null, 1);
      expect.soft(of('equal').length / scripts.length, `${mode}: ${reported}`).toBeGreaterThanOrEqual(equalMin);
    }
  };

  test('common idioms', () => expectSame('idioms', [...PORTABLE_IDIOMS, ...(shell === 'bash' ? BASH_IDIOMS : [])], 1));

  test('snippets', () => expectSame('snippets', SNIPPETS, shell === 'bash' ? 0.7 : 0.55));

  test('generated scripts', { tags: 'nightly' }, () =>
    expectSame(
      'generated',
      fc.sample(generatedScripts(shell === 'bash'), fewerInCi(3000, 200)),
      shell === 'ash' ? 0.75 : 0.85,
    ),
  );

  if (shell !== 'bash')
    test("generated scripts with Bash's extensions", () =>
      expectSame('extensions', fc.sample(generatedScripts(true, false), fewerInCi(1000, 60)), 0.1));
};

requireTool('busybox', () =>
  requireTool('envsubst', () => describe.each(['bash', 'dash', 'ash'] as const)('%s', compare)),
);
