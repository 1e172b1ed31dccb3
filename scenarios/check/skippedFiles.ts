/** The warnings of `check` about files that were not read, and about what plain configuration files cannot specify. */
import { type Sentence, said } from '../../engine/core/said.ts';
import { type DeploymentFile, deploymentKind } from '../../sim/inputs/importers/deployment/deploymentFile.ts';
import { isManifest } from '../../sim/inputs/importers/kubernetes/manifests.ts';
import { omitted } from '../../sim/inputs/importers/omitted.ts';
import { withWarnings } from '../../sim/inputs/importers/warnings.ts';
import type { ProcessSpec, Topology } from '../../sim/model/topology/topology.ts';
import { isAssumedUnsupervised } from '../../sim/inputs/importers/roles.ts';

const NAMED_MAX = 4;

const named = (paths: readonly string[]): Sentence =>
  paths.length <= NAMED_MAX
    ? paths.join(', ')
    : said`${paths.slice(0, NAMED_MAX).join(', ')} and ${paths.length - NAMED_MAX} more`;

/**
 * Returns warnings about files that were not read. `below` lists the files in subfolders that mention Redis, and
 * `override` names an unread Compose override file. An unread configuration file or manifest may be a missing part of
 * this deployment. Other Compose files and Helm values are assumed to describe separate deployments.
 */
export const skippedFileWarnings = (
  files: readonly DeploymentFile[],
  below: readonly string[],
  override: string | undefined,
): readonly Sentence[] => {
  const isConf = files.every((file) => deploymentKind(file) !== 'yaml');
  const mayBelong = (path: string): boolean =>
    isConf ? /\.conf$/i.test(path) : files.some(isManifest) && /\.ya?ml$/i.test(path);
  const [parts, others] = [below.filter(mayBelong), below.filter((path) => !mayBelong(path))];
  return [
    ...(override === undefined
      ? []
      : [said`${override} was not read, although docker compose reads it; add it with -f`]),
    ...(parts.length === 0
      ? []
      : [
          omitted(
            'file',
            said`subfolders are not searched, which leaves out ${named(parts)}; pass the files of your deployment by name`,
          ),
        ]),
    ...(others.length === 0 ? [] : [said`other files in subfolders were not checked: ${named(others)}`]),
  ];
};

/**
 * Handles servers that are defined only by configuration files, which have no restart policy. If `isSupervised`, they
 * are set to restart automatically. Otherwise a warning is added that nothing restarts them.
 */
export const withSupervisor = (topology: Topology, isSupervised: boolean): Topology => {
  const { processes, proxies } = topology;
  if (!processes.some(isAssumedUnsupervised)) return topology;
  if (!isSupervised)
    return withWarnings(topology, [
      said`assuming that nothing restarts a server that exits; if systemd or another supervisor does, add --supervised`,
    ]);
  const supervised = (process: ProcessSpec): ProcessSpec =>
    isAssumedUnsupervised(process) ? { ...process, restart: 'always' } : process;
  return { ...topology, processes: processes.map(supervised), ...(proxies && { proxies: proxies.map(supervised) }) };
};
