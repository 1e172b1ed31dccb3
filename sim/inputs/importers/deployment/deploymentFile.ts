/** Deployment files, and detection of their format from the content or else from the file name. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import type { VersionName } from '../../../../engine/index.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { withoutPrompts } from '../pastedText.ts';

/**
 * A deployment file. `file` is used in messages and as the topology name. Files referenced by the text are resolved
 * relative to it.
 */
export interface DeploymentFile {
  readonly file: string;
  readonly text: string;
  /** Set if this file overrides the preceding Compose files, as in `docker compose -f a -f b`. */
  readonly isChange?: true;
}

/** Options that deployment tools take in addition to the files. */
export interface DeploymentChoice {
  /** Values for `${NAME}` in Compose files. They take precedence over `.env`. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Compose profiles whose services are also started. */
  readonly profiles?: readonly string[];
  /** The Helm chart that the values are for, as `NAME` or `NAME@VERSION`. Default: detected from the files. */
  readonly chart?: string;
  /** Run all servers as this version. Default: the version of each server's image. */
  readonly as?: VersionName;
}

export type DeploymentKind = 'yaml' | 'conf' | 'nodes' | 'proxy';

/** A `ReadText` for deployments that have no other files. */
export const noOtherFiles: ReadText = (file) => {
  throw new ScenarioError(said`${file}: cannot be read in this environment`);
};

/** The maximum number of characters that are searched for a file's first line of content. */
const HEAD_MAX = 1_048_576;

/**
 * Detects a file's format: `yaml` (Compose, Helm values or manifests), `conf` (redis.conf or sentinel.conf), `nodes`
 * (nodes.conf) or `proxy` (haproxy.cfg).
 */
export const deploymentKind = ({ file, text }: DeploymentFile): DeploymentKind => {
  const [first = ''] = /^(?!\s*(?:#|$)).*$/m.exec(withoutPrompts(text.slice(0, HEAD_MAX))) ?? [];
  if (/^(?:[0-9a-f]{40} \S*:\d+(?:@\d+\S*)? \S*(?:master|slave|noaddr|handshake)|vars currentEpoch )/.test(first))
    return 'nodes';
  if (/^\s*(?:---|%YAML|[{[]|-\s|[^\s:"']+\s*:(?:\s|$)|"[^"]*"\s*:|'[^']*'\s*:)/.test(first)) return 'yaml';
  if (/^\s*(?:global|defaults|frontend|backend|listen|resolvers|userlist|peers)(?:\s|$)/.test(first)) return 'proxy';
  return /\.(?:ya?ml|json)$/i.test(file) ? 'yaml' : 'conf';
};
