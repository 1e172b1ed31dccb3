/**
 * Finds the deployment among the files of one folder. Files in subfolders that appear to describe Redis are reported to
 * the user, but never chosen.
 *
 * Invariant: if the folder has several deployments, none is chosen. The copies that `--fix` writes are ignored.
 * Source: compose-go, the default names of a project's file and of its override file, in order of preference.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { DeploymentFile } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { isHelmValues } from '../../../sim/inputs/importers/helm/helm.ts';
import { isKustomization } from '../../../sim/inputs/importers/kubernetes/kustomize.ts';
import { isManifest } from '../../../sim/inputs/importers/kubernetes/manifests.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import { composeFilesOf } from './composeFileVariable.ts';
import { type FileTree, baseName, orElse } from './fileTree.ts';

/** The paths of one deployment. `overrides` are merged into `files`, as with `-f`. */
export interface DeploymentPaths {
  readonly files: readonly string[];
  readonly overrides: readonly string[];
  /** Files in the subfolders of a searched folder that appear to describe Redis too. */
  readonly below?: readonly string[];
}

interface Candidate {
  readonly files: readonly DeploymentFile[];
  readonly overrides?: readonly DeploymentFile[];
  /** Whether the candidate appears to run Redis. Unlikely candidates are considered only if there is no likely one. */
  readonly isLikely: boolean;
}

export const COMPOSE_NAMES: readonly string[] = [
  'compose.yaml',
  'compose.yml',
  'docker-compose.yml',
  'docker-compose.yaml',
];
export const OVERRIDE_NAMES: readonly string[] = [
  'compose.override.yml',
  'compose.override.yaml',
  'docker-compose.override.yml',
  'docker-compose.override.yaml',
];

const CONSIDERED = /^[^.].*\.(?:ya?ml|conf)$|^Kustomization$|^haproxy\.cfg$/i;
const FIXED_COPY = /\.mended\./;
const NAMED_COMPOSE = /\.compose\.ya?ml$/i;
const NAMED_VALUES = /(?:^|[._-])values(?:[._-].+)?\.ya?ml$/i;
const REDIS = /redis|valkey/i;
const CONF_NAME = /redis|valkey|sentinel|^nodes\b/i;
const CONF_LINE = /^\s*(?:replicaof|slaveof|sentinel monitor|appendonly|cluster-enabled|requirepass|maxmemory)\s/im;
const LISTED_MAX = 6;

/** Formats the deployment's paths as quoted command-line arguments. */
export const pathArguments = ({ files, overrides }: DeploymentPaths): string =>
  [...files.map(quoteArgument), ...overrides.map((path) => `-f ${quoteArgument(path)}`)].join(' ');

/**
 * Returns a file that `docker compose` would read, but that is not in `files` or `overrides`. That is a file listed in
 * `COMPOSE_FILE`, or a default override file such as `compose.override.yaml`.
 */
export const unreadOverride = ({ files, overrides }: DeploymentPaths, tree: FileTree): string | undefined => {
  const [file = '', ...others] = [...files, ...overrides];
  const given = [file, ...others].map((path) => tree.identify(path));
  const isGiven = (path: string): boolean => given.includes(tree.identify(path));
  const folder = tree.join(file, '..');
  const named = composeFilesOf(folder, tree);
  if (named.some(isGiven)) return named.find((path) => !isGiven(path));
  if (others.length > 0 || !COMPOSE_NAMES.includes(baseName(file))) return undefined;
  return OVERRIDE_NAMES.map((name) => tree.join(folder, name)).find((path) => tree.kindOf(path) !== null);
};

/** Returns the paths of the deployment in `folder`. Throws `ConfigError` if there is none, or more than one. */
export const findDeployment = (folder: string, tree: FileTree): DeploymentPaths => {
  const [base, ...changes] = composeFilesOf(folder, tree);
  if (base !== undefined) return { files: [base], overrides: changes };
  const all = candidatesIn(filesIn(folder, tree));
  const below = filesBelow(folder, tree);
  const likely = all.filter(({ isLikely }) => isLikely);
  const found = (likely.length > 0 ? likely : all).map(({ files, overrides = [] }) => ({
    files: files.map(({ file }) => file),
    overrides: overrides.map(({ file }) => file),
  }));
  const [first] = found;
  const where = folder === '.' ? said`the current folder` : folder;
  if (first === undefined && below.length > 0)
    throw new ConfigError(
      said`no deployment found in ${where}, and subfolders are not searched; specify files such as ${below.slice(0, LISTED_MAX).join(', ')}`,
    );
  if (first === undefined)
    throw new ConfigError(
      said`no deployment found in ${where}; specify its files or its folder: a Compose file, Helm values, Kubernetes manifests, redis.conf or sentinel.conf`,
    );
  if (found.length === 1) return below.length === 0 ? first : { ...first, below };
  const listed = [...found.slice(0, LISTED_MAX).map(pathArguments), ...(found.length > LISTED_MAX ? ['…'] : [])];
  throw new ConfigError(
    said`${found.length} deployments found in ${where} (${listed.join('; ')}); specify one as an argument, or under 'files' in faultline.yaml`,
  );
};

const isConsidered = (name: string): boolean => CONSIDERED.test(name) && !FIXED_COPY.test(name);

const filesIn = (folder: string, tree: FileTree): readonly DeploymentFile[] =>
  tree
    .list(folder)
    .files.filter(isConsidered)
    .sort()
    .map((name) => tree.join(folder, name))
    .map((file) => ({ file, text: orElse('', () => tree.read(file)) }));

const DEPTH_MAX = 3;
const FOLDERS_MAX = 200;
const NOT_SEARCHED = /^(?:\..*|node_modules|vendor|venv|target|dist)$/;

/** Lists the files in subfolders of `top` that appear to describe Redis, shallowest first. */
const filesBelow = (top: string, tree: FileTree): readonly string[] => {
  const folders = [{ path: top, depth: 0 }];
  const found: string[] = [];
  for (const { path, depth } of folders) {
    try {
      for (const name of tree.list(path).folders.toSorted())
        if (depth < DEPTH_MAX && folders.length < FOLDERS_MAX && !NOT_SEARCHED.test(name))
          folders.push({ path: tree.join(path, name), depth: depth + 1 });
      if (depth > 0)
        found.push(
          ...filesIn(path, tree)
            .filter(describesRedis)
            .map(({ file }) => file),
        );
    } catch (error) {
      // Skip unreadable folders. They usually hold data, such as a mounted volume.
      if (!(error instanceof ConfigError)) throw error;
    }
  }
  return found;
};

const isRedisConf = ({ file, text }: DeploymentFile): boolean =>
  /\.conf$/i.test(file) && (CONF_NAME.test(baseName(file)) || CONF_LINE.test(text));

const describesRedis = (file: DeploymentFile): boolean =>
  isRedisConf(file) || /^\s*(?:- )?(?:image|chart|kind):.*(?:redis|valkey)/im.test(file.text);

export const hasServices = ({ text }: DeploymentFile): boolean => /^\uFEFF?services\s*:/m.test(text);

/** Whether a file may describe Redis, or override a file that does. */
export const mayDescribeRedis = (file: DeploymentFile): boolean =>
  isConsidered(baseName(file.file)) &&
  (describesRedis(file) || hasServices(file) || isKustomization(file) || NAMED_VALUES.test(baseName(file.file)));

const candidatesIn = (all: readonly DeploymentFile[]): readonly Candidate[] => {
  const yaml = all.filter(({ file }) => !/\.(?:conf|cfg)$/i.test(file));
  const manifests = yaml.filter((file) => orElse(false, () => isManifest(file)));
  const others = yaml.filter((file) => !manifests.includes(file));
  const described = [...composeIn(others), ...valuesIn(others), ...kubernetesIn(yaml, manifests)];
  const confs = all.filter(isRedisConf);
  const proxies = all.filter(({ file }) => /\.cfg$/i.test(file));
  // Configuration files that a deployment mounts, or builds into an image, are a part of it.
  const areUsed = described
    .flatMap(({ files, overrides = [], isLikely }) => (isLikely ? [...files, ...overrides] : []))
    .some(({ text }) => /^\s+build\s*:/m.test(text) || confs.some(({ file }) => text.includes(baseName(file))));
  return confs.length === 0 || areUsed ? described : [...described, { files: [...confs, ...proxies], isLikely: true }];
};

const firstNamed = (files: readonly DeploymentFile[], names: readonly string[]): readonly DeploymentFile[] =>
  names.flatMap((name) => files.filter(({ file }) => baseName(file) === name)).slice(0, 1);

const mentionsRedis = (files: readonly DeploymentFile[]): boolean => files.some(({ text }) => REDIS.test(text));

const composeIn = (all: readonly DeploymentFile[]): readonly Candidate[] => {
  const overrides = firstNamed(all, OVERRIDE_NAMES);
  const named = [
    ...firstNamed(all, COMPOSE_NAMES).map((file) => ({
      files: [file],
      overrides,
      isLikely: mentionsRedis([file, ...overrides]),
    })),
    ...all
      .filter(({ file }) => NAMED_COMPOSE.test(file))
      .map((file) => ({ files: [file], isLikely: mentionsRedis([file]) })),
  ];
  if (named.some(({ isLikely }) => isLikely)) return named;
  // Consider files such as `compose.prod.yaml` only if no file with a standard Compose name appears to run Redis.
  const others = all.filter(
    (file) => hasServices(file) && mentionsRedis([file]) && orElse(true, () => !isHelmValues([file])),
  );
  return [...named, ...others.map((file) => ({ files: [file], isLikely: true }))];
};

/**
 * Returns each Helm values file as a separate candidate, because only the user knows whether `values.prod.yaml` is
 * meant to override `values.yaml`.
 */
const valuesIn = (all: readonly DeploymentFile[]): readonly Candidate[] =>
  all
    .filter(({ file }) => NAMED_VALUES.test(baseName(file)))
    .map((file) => ({ files: [file], isLikely: orElse(mentionsRedis([file]), () => isHelmValues([file])) }));

const kubernetesIn = (all: readonly DeploymentFile[], manifests: readonly DeploymentFile[]): readonly Candidate[] => {
  const kustomization = all.find(isKustomization);
  // Assume that a kustomization runs Redis: its resources may be in other folders, so its text does not show this.
  if (kustomization !== undefined) return [{ files: [kustomization], isLikely: true }];
  return manifests.length === 0 ? [] : [{ files: manifests, isLikely: mentionsRedis(manifests) }];
};
