/** `docs/fidelity.md` as text: the machine and the method, the table, the limits, and what was not done. */
import { readFileSync } from 'node:fs';
import { cpus, release, totalmem } from 'node:os';
import type { Comparison } from '../../cli/compare/comparison.ts';
import { LEFT_OUT } from './fidelityList.ts';
import { LIMITS } from './fidelityRemarks.ts';
import { type FinishedRun, STALL_MS_MAX, kindOf } from './fidelityState.ts';
import { differencesOf, fidelityTable } from './fidelityTable.ts';

const GIGABYTE: number = 1024 ** 3;

/**
 * `versions`: the same on servers of other versions, by their names. `runs`: all that the campaign made, those that do
 * not count included.
 */
export const fidelityPage = (
  comparisons: readonly Comparison[],
  versions: readonly (readonly [string, readonly Comparison[]])[],
  runs: readonly FinishedRun[],
  ownVersion: string,
): string =>
  [
    '# Simulation fidelity',
    '',
    'The same scenarios run in the simulation and on real processes. The same functions measure both, from client histories, server logs',
    'and a final read of the data. `npm run fidelity` generates this page; `npx faultline compare SCENARIO` reproduces one row. A row is marked `different` if',
    'the medians differ by more than both 20 % and 500 ms (for data loss, 1 percentage point), or if a verdict or the order of events differs.',
    'There are three environments: `virtual` is the engine in the simulator, `ours on TCP` is the same engine run as `npx faultline server` with real sockets, files',
    'and clocks, and `real` is redis-server. The last two use network namespaces as machines.',
    '',
    ...ground(runs, ownVersion),
    '',
    '## Results',
    '',
    'Values are median (min to max).',
    '',
    fidelityTable(comparisons),
    ...(versions.length === 0
      ? []
      : [
          '## Other versions',
          '',
          'Selected scenarios on servers of other versions, compared with simulations of the same version.',
          '',
          fidelityTable(versions.flatMap(([, rows]) => rows)),
        ]),
    '## Remaining differences',
    '',
    ...differences([...comparisons, ...versions.flatMap(([, rows]) => rows)]),
    '## Known limitations',
    '',
    ...LIMITS.map((remark) => `- ${remark}`),
    '',
    '## Scenarios not compared',
    '',
    ...notDone(comparisons),
    ...LEFT_OUT.map(({ scenarios, why }) => `- ${scenarios}: ${why}.`),
    '',
  ].join('\n');

const ground = (runs: readonly FinishedRun[], ownVersion: string): readonly string[] => {
  const of = (kind: ReturnType<typeof kindOf>): readonly FinishedRun[] => runs.filter((run) => kindOf(run) === kind);
  const loads = runs.map(({ load }) => load).sort((left, right) => left - right);
  const days = [...new Set(runs.map(({ endedAt }) => endedAt.slice(0, 10)))].sort();
  const versions = [...new Set(runs.map(({ world, version }) => `${world}: ${version}`))].sort();
  const failed = of('failed').map(({ scenario, details }) => `\`${scenario}\`: ${details['failed'] ?? ''}`);
  return [
    `- Measured on ${days.join(', ') || 'an unknown date'}; simulated runs used Faultline ${ownVersion}.`,
    ...versions.map((version) => `- ${version}`),
    `- Machine: ${cpus().length} cores (${cpus()[0]?.model.trim() ?? 'unknown'}), ${Math.round(totalmem() / GIGABYTE)} GB, Linux ${release()}, ${distribution()}, Node ${process.version}. Load average at the end of each run: ${loads[0] ?? 0} to ${loads.at(-1) ?? 0}, median ${loads[Math.floor(loads.length / 2)] ?? 0}.`,
    `- Runs: ${of('counted').length} counted. ${of('disturbed').length} were repeated because machine load stalled the run's network switch and clients for more than ${STALL_MS_MAX} ms; ${failed.length} produced no result${failed.length === 0 ? '' : ` (${failed.join('; ')})`}.`,
  ];
};

const distribution = (): string =>
  /^PRETTY_NAME="(.*)"$/m.exec(readFileSync('/etc/os-release', 'utf8'))?.[1] ?? 'unknown';

const differences = (comparisons: readonly Comparison[]): readonly string[] => {
  const different = comparisons.filter((comparison) => differencesOf(comparison).length > 0);
  if (different.length === 0) return ['No row differs.', ''];
  return different.flatMap((comparison) => [
    `\`${comparison.scenario}\`:`,
    '',
    ...differencesOf(comparison).map((line) => `- ${line}`),
    '',
  ]);
};

const notDone = (comparisons: readonly Comparison[]): readonly string[] =>
  comparisons.flatMap(({ scenario, notDone: entries }) => entries.map((entry) => `- \`${scenario}\`: ${entry}`));
