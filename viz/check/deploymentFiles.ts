/**
 * Finds which of the user's files describe a deployment. The remaining files (mounted configuration, variables) are
 * resolved by path, or by name alone, when the deployment refers to them.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import type { DeploymentFile } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { deploymentKind } from '../../sim/inputs/importers/deployment/deploymentFile.ts';
import { isKustomization } from '../../sim/inputs/importers/kubernetes/kustomize.ts';
import { isManifest } from '../../sim/inputs/importers/kubernetes/manifests.ts';
import type { ReadText } from '../../sim/model/topology/topology.ts';
import { text } from '../texts/text.ts';

/** Matches the template syntax of a Helm chart, which only Helm can render. */
const TEMPLATE = /\{\{-?\s/;
const COMPOSE_NAME = /(?:^|\/)(?:docker-)?compose[^/]*\.ya?ml$/i;

/**
 * Returns the files that describe the deployment: a Compose file, else Kubernetes manifests, else Helm values, else all
 * configuration files. Throws `ScenarioError` if there are none.
 */
export const selectDeploymentFiles = (files: readonly DeploymentFile[]): readonly DeploymentFile[] => {
  const ofKind = (kind: ReturnType<typeof deploymentKind>): readonly DeploymentFile[] =>
    files.filter((file) => deploymentKind(file) === kind);
  const yaml = ofKind('yaml')
    .filter(({ file }) => /\.ya?ml$/i.test(file))
    .sort((left, right) => depthOf(left) - depthOf(right) || left.file.localeCompare(right.file));
  const compose = yaml.filter(({ text }) => /^services\s*:/m.test(text));
  const [first] = [...compose.filter(({ file }) => COMPOSE_NAME.test(file)), ...compose];
  if (first !== undefined) return [first];
  const manifests = yaml.filter((file) => (isManifest(file) || isKustomization(file)) && !TEMPLATE.test(file.text));
  if (manifests.some(({ text }) => /redis|valkey/i.test(text))) return manifests;
  const values = yaml.filter((file) => !isManifest(file) && !isKustomization(file));
  if (values.length > 0) return values;
  const others = [...ofKind('nodes'), ...ofKind('conf').filter(({ file }) => /\.conf$/i.test(file))];
  if (others.length === 0) throw new ScenarioError(text('test.none'));
  return [...others, ...ofKind('proxy')];
};

const depthOf = ({ file }: DeploymentFile): number => file.split('/').length;

/**
 * Returns a reader that finds a referenced file by its exact path, or else by the longest unique path suffix. `assumed`
 * is called for each suffix match.
 */
export const createFileReader =
  (files: readonly DeploymentFile[], assumed: (asked: string, taken: string) => void): ReadText =>
  (asked) => {
    const path = normalised(asked);
    const exact = files.find(({ file }) => normalised(file) === path);
    if (exact !== undefined) return exact.text;
    const parts = path.split('/');
    for (let from = 1; from < parts.length; from++) {
      const end = parts.slice(from).join('/');
      const alike = files.filter(({ file }) => normalised(file) === end || normalised(file).endsWith(`/${end}`));
      if (alike.length !== 1) continue;
      const [taken] = alike as [DeploymentFile];
      assumed(asked, taken.file);
      return taken.text;
    }
    throw new ScenarioError(text('test.missing', { asked }));
  };

const normalised = (path: string): string =>
  path
    .split('/')
    .reduce<readonly string[]>(
      (parts, part) => (part === '' || part === '.' ? parts : part === '..' ? parts.slice(0, -1) : [...parts, part]),
      [],
    )
    .join('/');
