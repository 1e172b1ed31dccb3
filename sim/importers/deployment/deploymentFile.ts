/** A file that describes a deployment, and its kind, which is told from the content, or else from the name. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { VersionName } from '../../../engine/index.ts';
import type { ReadText } from '../../topology/topology.ts';

/** `file` is the name in messages and of the topology; files that the text refers to are looked for beside it. */
export interface DeploymentFile {
  readonly file: string;
  readonly text: string;
  /** It changes what the Compose files before it say, as `docker compose -f a -f b` takes them. */
  readonly isChange?: true;
}

/** What the tools of a deployment are given besides its files. */
export interface DeploymentChoice {
  /** Values for `${NAME}` in Compose files, which count before those in `.env`. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Profiles of Compose whose services are started too. */
  readonly profiles?: readonly string[];
  /** As which version all servers run; without it as their images say. */
  readonly as?: VersionName;
  /** The newest Redis that images run as; without it the newest that there is. */
  readonly newest?: VersionName;
}

export type DeploymentKind = 'yaml' | 'conf' | 'nodes';

/** A reader for when there are no other files. */
export const noOtherFiles: ReadText = (file) => {
  throw new ScenarioError(said`${file}: cannot be read here`);
};

/** `yaml`: Docker Compose or values of a chart; `conf`: redis.conf or sentinel.conf; `nodes`: nodes.conf. */
export const deploymentKind = ({ file, text }: DeploymentFile): DeploymentKind => {
  const [first = ''] = /^(?!\s*(?:#|$)).*$/m.exec(text) ?? [];
  if (/^(?:[0-9a-f]{40} \S*:\d+(?:@\d+\S*)? \S*(?:master|slave|noaddr|handshake)|vars currentEpoch )/.test(first))
    return 'nodes';
  if (/^\s*(?:---|%YAML|[{[]|-\s|[^\s:"']+\s*:(?:\s|$)|"[^"]*"\s*:|'[^']*'\s*:)/.test(first)) return 'yaml';
  return /\.(?:ya?ml|json)$/i.test(file) ? 'yaml' : 'conf';
};
