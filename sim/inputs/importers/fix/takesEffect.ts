/**
 * Verifies that a fix is really in effect after the edited files are imported again. The edit may have missed a server,
 * or another file may override it.
 */
import { configName } from '../../../../engine/index.ts';
import type { ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import { type Fix, directiveOfFix, monitoredNames, sentinelOptionOf } from './fix.ts';
import { applyFix } from './applyFix.ts';

/** Whether a fix is in effect. `before` and `after` are the topologies imported without and with the edit. */
export const takesEffect = (fix: Fix, before: Topology, after: Topology): boolean =>
  after.processes.length >= before.processes.length &&
  (after.processes.some((process) => expectedDirectives(fix, process).length > 0)
    ? hasSetting(fix, before, after)
    : JSON.stringify(applyFix(after, fix) ?? after) === JSON.stringify(after));

/** Whether every server that the fix concerns has the new value, and has kept its other directives. */
const hasSetting = (fix: Fix, before: Topology, after: Topology): boolean =>
  after.processes.every((process) => {
    const wanted = expectedDirectives(fix, process);
    const lines = linesOf(process);
    const old = before.processes.find(({ name }) => name === process.name);
    const isOf = (line: string, words: readonly string[]): boolean =>
      line.startsWith(`${words.slice(0, process.kind === 'sentinel' ? 3 : 1).join(' ')} `.toLowerCase());
    return (
      wanted.length === 0 ||
      (wanted.every((words) =>
        isLast(
          lines.filter((line) => isOf(line, words)),
          words,
        ),
      ) &&
        linesOf(old ?? process).every((line) => lines.includes(line) || wanted.some((words) => isOf(line, words))))
    );
  });

const linesOf = ({ directives }: ProcessSpec): readonly string[] =>
  directives.map((words) => withCurrentName(words).join(' ').toLowerCase());

const withCurrentName = ([name = '', ...values]: readonly string[]): readonly string[] => [configName(name), ...values];

/**
 * Whether a directive's last occurrence in `lines` has the given values. For `client-output-buffer-limit`, only lines
 * with the same client class count.
 */
const isLast = (lines: readonly string[], [name, first = '', ...rest]: readonly string[]): boolean => {
  const own = name === 'sentinel' || rest.length === 0 ? lines : lines.filter((line) => line.includes(` ${first} `));
  return `${own.at(-1)} `.includes(` ${[first, ...rest].join(' ').toLowerCase()} `);
};

const expectedDirectives = (fix: Fix, process: ProcessSpec): readonly (readonly string[])[] => {
  const [words, option] = [directiveOfFix(fix), fix.kind === 'password' ? null : sentinelOptionOf(fix)];
  if (process.kind === 'redis') return words === null ? [] : [withCurrentName(words)];
  return option === null ? [] : monitoredNames([process]).map((name) => ['sentinel', option.name, name, option.value]);
};
