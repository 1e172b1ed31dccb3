/**
 * The settings suggested for an A/B comparison: the directives that affect failover, with their current values in this
 * deployment. The user can also enter any other directive.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import type { ProcessSpec } from '../../sim/model/topology/topology.ts';
import type { ForkChange } from './runStore.ts';
import { withDirective } from '../../sim/model/topology/editProcess.ts';

export interface Preset {
  /** The setting's common name, such as `quorum` or `down-after-milliseconds`. */
  readonly label: string;
  /** The kind of process that the setting applies to: see `ForkChange`. */
  readonly process: 'data' | 'sentinels';
  readonly directive: string;
  /** The fixed arguments before the editable value, with a trailing space. Usually empty. */
  readonly lead: string;
  /** The current value in the first process that sets it, or else the server's default. */
  readonly value: string;
}

/** The suggested directives for data nodes, with Redis's defaults. */
const DATA: readonly (readonly [string, string])[] = [
  ['min-replicas-to-write', '0'],
  ['min-replicas-max-lag', '10'],
  ['appendonly', 'no'],
  ['appendfsync', 'everysec'],
  ['repl-timeout', '60'],
  ['repl-backlog-size', '1048576'],
  ['repl-diskless-sync', 'yes'],
  ['replica-priority', '100'],
  ['replica-serve-stale-data', 'yes'],
];
const CLUSTER: readonly (readonly [string, string])[] = [
  ['cluster-node-timeout', '15000'],
  ['cluster-replica-validity-factor', '10'],
  ['cluster-require-full-coverage', 'yes'],
  ['cluster-migration-barrier', '1'],
  ['cluster-allow-reads-when-down', 'no'],
];
/** The suggested Sentinel directives for each monitored primary, with their defaults. */
const SENTINEL: readonly (readonly [string, string])[] = [
  ['down-after-milliseconds', '30000'],
  ['failover-timeout', '180000'],
  ['parallel-syncs', '1'],
];

export const presetsFor = ({ topology }: ResolvedScenario): readonly Preset[] => {
  const sentinels = topology.processes.filter(({ kind }) => kind === 'sentinel');
  const servers = topology.processes.filter(({ kind }) => kind !== 'sentinel');
  const isCluster = servers.some((process) => valueOf(process, ['cluster-enabled']) === 'yes');
  const ofData = [...(isCluster ? CLUSTER : []), ...DATA].map(([directive, otherwise]): Preset => ({
    label: directive,
    process: 'data',
    directive,
    lead: '',
    value: firstValue(servers, [directive]) ?? otherwise,
  }));
  return [...watchedBy(sentinels).flatMap((name) => ofSentinels(sentinels, name)), ...ofData];
};

const ofSentinels = (sentinels: readonly ProcessSpec[], name: string): readonly Preset[] => {
  const [host = '', port = '', quorum = ''] = (firstValue(sentinels, ['sentinel', 'monitor', name]) ?? '').split(' ');
  return [
    {
      label: `quorum (${name})`,
      process: 'sentinels',
      directive: `sentinel monitor ${name}`,
      lead: `${host} ${port} `,
      value: quorum,
    },
    ...SENTINEL.map(([directive, otherwise]): Preset => ({
      label: `${directive} (${name})`,
      process: 'sentinels',
      directive: `sentinel ${directive} ${name}`,
      lead: '',
      value: firstValue(sentinels, ['sentinel', directive, name]) ?? otherwise,
    })),
  ];
};

/** Returns the names of the primaries that the sentinels monitor. */
const watchedBy = (sentinels: readonly ProcessSpec[]): readonly string[] => [
  ...new Set(
    sentinels.flatMap(({ directives }) =>
      directives.flatMap((words) =>
        words[0] === 'sentinel' && words[1] === 'monitor' && words[2] !== undefined ? [words[2]] : [],
      ),
    ),
  ),
];

const firstValue = (processes: readonly ProcessSpec[], name: readonly string[]): string | null => {
  for (const process of processes) {
    const value = valueOf(process, name);
    if (value !== null) return value;
  }
  return null;
};

/** Returns a directive's value in a process. As in a configuration file, the last occurrence wins. */
const valueOf = ({ directives }: ProcessSpec, name: readonly string[]): string | null =>
  directives
    .findLast((words) => name.every((word, index) => words[index] === word))
    ?.slice(name.length)
    .join(' ') ?? null;

/** Returns the topology with one directive changed. Throws `ScenarioError` if no process matches. */
export const withSetting = (
  { topology }: ResolvedScenario,
  { process, directive, value }: Extract<ForkChange, { kind: 'setting' }>,
): ResolvedScenario['topology'] => {
  const isMeant = (name: string, kind: string): boolean =>
    process === name || (process === 'sentinels' ? kind === 'sentinel' : process === 'data' && kind !== 'sentinel');
  const name = directive.split(' ');
  const values = value.split(/\s+/).filter((word) => word !== '');
  const processes = topology.processes.map((spec) =>
    isMeant(spec.name, spec.kind) ? withDirective(spec, name, values) : spec,
  );
  if (processes.every((spec, index) => spec === topology.processes[index]))
    throw new ScenarioError(said`unknown process '${process}'`);
  return { ...topology, processes };
};
