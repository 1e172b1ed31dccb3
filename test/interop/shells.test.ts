/**
 * Compares the shell interpreter with real shells. A script must give the same output, files and server, or be reported
 * as unsupported. Bash and dash run with Debian's programs, and ash with BusyBox's.
 */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ShellName } from '../../sim/world/shell/dialects.ts';
import { requireTool } from '../support/requireTool.ts';
import { MODES, RealShells, verdictOf } from '../support/shell/comparedShells.ts';
import { generatedScripts } from '../support/shell/generatedScripts.ts';
import { BASH_IDIOMS, PORTABLE_IDIOMS } from '../support/shell/idioms.ts';
import { fewerInCi } from '../support/tiers.ts';
import { sample } from '../support/sample.ts';

/** Short Bash scripts. The file has one script per line, with `@@` for a line break. */
const SNIPPETS = readFileSync(new URL('../support/shell/snippets.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => line.replaceAll('@@', '\n'));

const SHOWN_MAX = 5;

const compare = (shell: ShellName): void => {
  let shells: RealShells;
  beforeAll(() => void (shells = new RealShells()));
  afterAll(() => shells.remove());

  /**
   * Asserts that each script gives the real shell's result or is reported as unsupported. At least the fraction
   * `equalMin` must give the real result.
   */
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

  test('common shell idioms give the same results in the interpreter as in the real shell', () =>
    expectSame('idioms', [...PORTABLE_IDIOMS, ...(shell === 'bash' ? BASH_IDIOMS : [])], 1));

  test('the shell interpreter runs each sample script as the real shell does, or reports it as unsupported', () =>
    expectSame('snippets', SNIPPETS, shell === 'bash' ? 0.7 : 0.55));

  test(
    'the shell interpreter runs random scripts as the real shell does, or reports them as unsupported',
    { tags: 'nightly' },
    () =>
      expectSame(
        'generated',
        sample(generatedScripts(shell === 'bash'), fewerInCi(3000, 200)),
        shell === 'ash' ? 0.75 : 0.85,
      ),
  );

  if (shell !== 'bash')
    test('generated scripts with Bash extensions match the real shell or are reported as unsupported', () =>
      expectSame('extensions', sample(generatedScripts(true, false), fewerInCi(1000, 60)), 0.1));
};

requireTool('busybox', () =>
  requireTool('envsubst', () =>
    describe.each(['bash', 'dash', 'ash'] as const)('the shell interpreter compared with %s', compare),
  ),
);
