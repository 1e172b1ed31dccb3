/**
 * Which of the files that people hand over describe a deployment. The others are what these refer to (mounted
 * configuration, variables), and are found by their paths, or by their names alone.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import type { DeploymentFile } from '../../sim/importers/deployment/importDeployment.ts';
import { deploymentKind } from '../../sim/importers/deployment/deploymentFile.ts';
import { isKustomization } from '../../sim/importers/kubernetes/kustomize.ts';
import { isManifest } from '../../sim/importers/kubernetes/manifests.ts';
import type { ReadText } from '../../sim/topology/topology.ts';
import { text } from '../texts/text.ts';

/** Of a chart, which only Helm can read. */
const TEMPLATE = /\{\{-?\s/;
const COMPOSE_NAME = /(?:^|\/)(?:docker-)?compose[^/]*\.ya?ml$/i;

/**
 * What describes the deployment: a Compose file, else manifests of Kubernetes, values for Helm, or all configuration
 * files. Throws `ScenarioError`.
 */
export const describing = (files: readonly DeploymentFile[]): readonly DeploymentFile[] => {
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
 * Finds what a file refers to among the others: by its path, else by as much of its end as one alone has. `assumed`
 * hears of the latter.
 */
export const readerAmong =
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
