/**
 * Tests start scripts with one mistake each. The importer must report "cannot start" exactly when a real shell starts
 * no server, and must quote that shell's error.
 */
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { CannotStartError } from '../../sim/inputs/importers/cannotStart.ts';
import { importDeployment } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import type { ShellName } from '../../sim/world/shell/dialects.ts';
import { requireTool } from '../support/requireTool.ts';
import { RealShells } from '../support/shell/comparedShells.ts';
import { fewerInCi } from '../support/tiers.ts';
import { sample } from '../support/sample.ts';

const PARTS: readonly string[] = [
  'set -e',
  '# a comment',
  'echo "hz 20" > a.conf',
  'cat > a.conf <<END\nhz 20\nEND',
  'if [ -f a.conf ]; then\necho found\nfi',
  'for a in 1 2; do\necho $a\ndone',
  'mkdir -p logs &&\ntouch logs/a',
];

const MISTAKES: readonly ((script: string) => string)[] = [
  (script) => script.replaceAll('\n', ' '),
  (script) => script.replace(/\n(?=.*$)/, ' '),
  (script) => script.replace('\nEND', '\n  END'),
  (script) => script.replace(/\n(?:fi|done)/, ''),
  (script) => script.replace(/; (then|do)/, ' $1'),
  (script) => script.replace('20"', '20'),
  (script) => script.replace(' &&\n', '\n&& '),
  (script) => `set -e\necho\n  --hz 5\n${script}`,
  (script) => `set -e\ncp missing.conf a.conf\n${script}`,
  (script) => `${script}\nfi`,
];

const scripts = fc
  .tuple(
    fc.shuffledSubarray([...PARTS], { minLength: 1, maxLength: 4 }),
    fc.constantFrom('redis-server', 'exec redis-server --hz 5'),
    fc.constantFrom(...MISTAKES),
  )
  .map(([parts, server, mistake]) => mistake([...parts, server].join('\n')));

const errorOf = (shell: ShellName, script: string): unknown => {
  const image = shell === 'ash' ? 'redis:7.4-alpine' : 'redis:7.4';
  const store = { image, command: [shell, '-c', script.split('$').join('$$')] };
  try {
    importDeployment([{ file: 'compose.yaml', text: JSON.stringify({ services: { store } }) }], () => '');
    return null;
  } catch (error) {
    return error;
  }
};

requireTool('busybox', () =>
  test.each(['dash', 'bash', 'ash'] as const)(
    'a broken start script is reported as "cannot start" exactly when %s starts no server from it',
    (shell) => {
      const shells = new RealShells();
      onTestFinished(() => shells.remove());
      const different = [...new Set(sample(scripts, fewerInCi(600, 40)))].flatMap((script) => {
        const { server } = shells.run(shell, script);
        const error = errorOf(shell, script);
        const isSame =
          error instanceof CannotStartError
            ? server === null && shells.errors.includes(String(error.failure.output ?? ''))
            : server !== null;
        return isSame ? [] : [JSON.stringify([script, shells.errors, String(error).replace(/.*command: /, '')])];
      });
      expect(different).toEqual([]);
    },
  ),
);
