/** Applies settings by name to all data nodes or all sentinels of a deployment. */
import { ScenarioError } from '../../engine/core/errors.ts';
import { type ProcessSpec, type Topology, VERSION_DEFAULT } from '../../sim/model/topology/topology.ts';
import { refusedDirectives } from '../../sim/run/validate/checkDirectives.ts';
import { editLines, withDirective } from '../../sim/model/topology/editProcess.ts';

/**
 * Directives of redis.conf, such as `{ appendonly: 'yes' }`. `quorum`, `down-after-milliseconds`, `failover-timeout`,
 * `parallel-syncs` and `auth-pass` go to the sentinels.
 */
export type Settings = Readonly<Record<string, string | number | boolean>>;

const SENTINEL_SETTINGS: readonly string[] = [
  'quorum',
  'down-after-milliseconds',
  'failover-timeout',
  'parallel-syncs',
  'auth-pass',
];
/** The directives whose value is a single argument. The values of other directives are split at spaces. */
const PASSWORDS: readonly string[] = ['requirepass', 'masterauth'];

const isMonitor = (words: readonly string[]): boolean => /^sentinel monitor /i.test(words.join(' '));

const withSetting = (process: ProcessSpec, name: string, value: string): ProcessSpec => {
  if (name === 'quorum')
    return editLines(process, (lines) =>
      lines.map((words) => (isMonitor(words) ? [...words.slice(0, -1), value] : words)),
    );
  if (process.kind === 'sentinel')
    return process.directives
      .filter(isMonitor)
      .reduce((spec, [, , primary = '']) => withDirective(spec, ['sentinel', name, primary], [value]), process);
  const line = [name, ...(PASSWORDS.includes(name) ? [value] : value.trim().split(/\s+/))];
  // The last occurrence of a directive wins, but `save` lines accumulate, so the old ones must be removed.
  return editLines(process, (lines) => [...lines.filter(([first]) => name !== 'save' || first !== name), line]);
};

/** Applies settings to a topology. Throws a `ScenarioError` that names any setting which the servers reject. */
export const withSettings = (topology: Topology, settings: Settings): Topology => {
  let { processes } = topology;
  for (const [name, value] of Object.entries(settings)) {
    const kind = SENTINEL_SETTINGS.includes(name) ? 'sentinel' : 'redis';
    const text = typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value);
    if (!processes.some((process) => process.kind === kind))
      throw new ScenarioError(`settings.${name}: the deployment has no sentinels`);
    processes = processes.map((process) => {
      if (process.kind !== kind) return process;
      const changed = withSetting(process, name, text);
      for (const [index, reason] of refusedDirectives(kind, changed.directives, process.version ?? VERSION_DEFAULT))
        if (!process.directives.includes(changed.directives[index] ?? []))
          throw new ScenarioError(`settings.${name}: ${process.version ?? VERSION_DEFAULT} rejects it: ${reason}`);
      return changed;
    });
  }
  return { ...topology, processes };
};
