/** Whatever stands in a start script: it is followed, or refused in words. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ShellProblem } from '../../sim/shell/shellSyntax.ts';
import { followStart } from '../../sim/importers/shell/startScript.ts';
import { UnknownStatus } from '../../sim/shell/shellTools.ts';

const PIECES = [
  'redis-server',
  'redis-sentinel /s.conf',
  '--port 1',
  'echo',
  'cat',
  'sed -i',
  "'s/a*b/c/g'",
  '"s/(x|y)+/z/"',
  '/s.conf',
  '/e',
  '$A',
  '${A:-b}',
  '${A%%b*}',
  '$(echo a)',
  '`cat /s.conf`',
  '$((A+1))',
  '"',
  "'",
  '\\',
  '\n',
  '; ',
  ' && ',
  ' || ',
  ' | ',
  ' & ',
  ' > /e',
  ' >> /e',
  ' < /s.conf',
  ' 2>&1',
  '<<EOF\na\nEOF\n',
  'if ',
  ' then ',
  ' else ',
  ' fi',
  'while ',
  'until ',
  'for x in a b; do ',
  ' do ',
  ' done',
  'case $A in ',
  'a*) ',
  ';; ',
  ' esac',
  '{ ',
  ' }',
  '( ',
  ')',
  'f() { ',
  '[ -f /e ]',
  '[[ $A == b* ]]',
  'A=b',
  'exec "$@"',
  'set -- a',
  'shift',
  'export A=1',
  'getent hosts a',
  'hostname -i',
  "awk '{print $1}'",
  'cut -d: -f1',
  'tr a b',
  'grep -q a',
  'redis-cli ping',
  'true',
  'false',
  'exit 1',
  'break',
  'continue',
  'return',
  '{1..3}',
  '#',
  '*',
  '한글',
  '\u0000',
];
const container = {
  variables: new Map([['A', 'abc']]),
  ownName: 'me',
  program: 'redis-server',
  file: 'c.yaml',
  key: 'command',
  hasDirectory: () => false,
  find: (path: string) =>
    path === '/s.conf' ? { file: 's.conf', key: null, text: 'port 1\nabab\n', isRewritten: false } : null,
};

test('any words of a shell in any order', () => {
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...PIECES), { maxLength: 40 }), (pieces) => {
      try {
        followStart(['sh', '-c', pieces.join(' ')], container);
      } catch (error) {
        expect(error).toBeInstanceOf(ShellProblem);
        expect(error).not.toBeInstanceOf(UnknownStatus);
      }
    }),
    { seed: 7, numRuns: 3000 },
  );
}, 60_000);
