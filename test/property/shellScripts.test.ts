/** Fuzzes the shell interpreter: any start script must either run or be rejected with a `ShellProblem`. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ShellProblem } from '../../sim/world/shell/shellSyntax.ts';
import { interpretStart } from '../../sim/inputs/importers/shell/startScript.ts';
import { UnknownStatus } from '../../sim/world/shell/shellText.ts';
import { Rehearsal, Stalled } from '../../sim/inputs/importers/shell/rehearsal.ts';
import { ShellRun } from '../../sim/world/shell/shellRun.ts';
import { runSync } from '../../sim/world/shell/scriptEnvironment.ts';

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
  'redis-cli -h a --csv role',
  'timeout 1',
  'sleep 2',
  'nc -z a 6379',
  'set -eu',
  'read x y',
  'local x=1',
  'x=(a b)',
  '"${x[@]}"',
  '${A:1:2}',
  '${A//b/c}',
  '((i++))',
  'for ((i=0;i<2;i++)); do ',
  "awk '/a/{getline; print $NF}'",
  "sed -n '/a/,$p'",
  'grep -oE "(a|b){2}"',
  ' < <(echo a)',
  'break 2',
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

test('a random sequence of shell tokens runs or throws a ShellProblem', async () => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...PIECES), { maxLength: 40 }), (pieces) => {
      try {
        interpretStart(['sh', '-c', pieces.join(' ')], container);
      } catch (error) {
        expect(error).toBeInstanceOf(ShellProblem);
        expect(error).not.toBeInstanceOf(UnknownStatus);
      }
    }),
    { seed: 7, numRuns: 3000 },
  );
});

test('a random shell script that can reach servers either runs, stalls or throws a ShellProblem', async () => {
  const peers = { address: '10.0.0.1', lookUp: () => ['10.0.0.2'], serverAt: () => ({ port: 6379, password: null }) };
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...PIECES), { maxLength: 12 }), (pieces) => {
      try {
        const run = new ShellRun({ ...container, environment: new Rehearsal(peers, () => null) });
        runSync(run.interpret(['sh', '-c', pieces.join(' ')]));
      } catch (error) {
        if (!(error instanceof Stalled)) expect(error).toBeInstanceOf(ShellProblem);
      }
    }),
    { seed: 7, numRuns: 10_000 },
  );
});
