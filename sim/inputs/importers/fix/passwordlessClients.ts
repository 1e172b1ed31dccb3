/** Finds the lines of deployment files that would fail once Redis requires a password. */
import type { Topology } from '../../../model/topology/topology.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';

const PLACES_MAX = 20;
const TOOL = /\b(?:redis|valkey)-cli\b/;
const URL_HOST = /\b(?:redis|valkey)s?(?:[+-]sentinel)?:\/\/([^\s/:"',]+)(?::\d+)?(?![^\s/]*@)/;
const VARIABLE_HOST = /\b\w*(?:HOST|ADDR|ADDRESS|SERVER)S?\b["']?\s*[:=]\s*["']?([\w.-]+)/;
/**
 * Matches Bitnami's replication variables, such as REDIS_MASTER_HOST. They are not reported as clients that lack a
 * password, because the fix that adds the password also configures replication.
 */
const OWN_VARIABLE = /\b(?:REDIS|VALKEY)_(?:MASTER|PRIMARY|SENTINEL)_HOST\b/;

/** Returns the `file:line` of redis-cli calls, and of URLs and variables that name a server of the topology. */
export const passwordlessClients = (files: readonly DeploymentFile[], { processes }: Topology): readonly string[] => {
  const hosts = new Set(processes.flatMap(({ name, aliases }) => [name, ...aliases]));
  const connects = (line: string): boolean =>
    !/^\s*#/.test(line) &&
    !OWN_VARIABLE.test(line) &&
    (TOOL.test(line) || [URL_HOST, VARIABLE_HOST].some((pattern) => hosts.has(pattern.exec(line)?.[1] ?? '')));
  return files
    .flatMap(({ file, text }) =>
      text.split('\n').flatMap((line, index) => (connects(line) ? [`${file}:${index + 1}`] : [])),
    )
    .slice(0, PLACES_MAX);
};
