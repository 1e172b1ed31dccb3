/**
 * Decides which of the files and folders that the user gave form the deployment, and which of them override others.
 * The command and the web UI both call `selectDeployment`.
 *
 * Invariant: every file that the user named is part of the deployment, is read by it, or is returned as `unused`.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type DeploymentFile, deploymentKind } from '../../../sim/inputs/importers/deployment/deploymentFile.ts';
import { importDeployment, isOverrideFile } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { refusalOfOtherFile } from '../../../sim/inputs/importers/deployment/otherFiles.ts';
import { isKustomization } from '../../../sim/inputs/importers/kubernetes/kustomize.ts';
import { isManifest } from '../../../sim/inputs/importers/kubernetes/manifests.ts';
import { composeFilesOf } from './composeFileVariable.ts';
import { type FileTree, baseName, orElse } from './fileTree.ts';
import {
  COMPOSE_NAMES,
  type DeploymentPaths,
  OVERRIDE_NAMES,
  findDeployment,
  hasServices,
  pathArguments,
} from './findDeployment.ts';

export interface Selection extends DeploymentPaths {
  /** The named files that neither describe the deployment nor are read by it. */
  readonly unused?: readonly string[];
}

/**
 * Returns the deployment among `named`. `isOrdered` is false if the user could not choose the order of the files, as in
 * a file picker; their names then decide it. Throws `ConfigError` if a folder has no deployment, or several.
 */
export const selectDeployment = (named: DeploymentPaths, tree: FileTree, isOrdered: boolean = true): Selection => {
  const { files, overrides } = named;
  if (files.length > 1 && overrides.length === 0 && files.every((path) => tree.kindOf(path) === 'file'))
    return amongFiles(
      (isOrdered ? files : files.toSorted(byConvention)).map((file) => fileAt(file, tree)),
      tree,
      isOrdered,
    );
  const found = files.map((path): DeploymentPaths =>
    tree.kindOf(path) === 'folder' ? findDeployment(path, tree) : { files: [path], overrides: [] },
  );
  const early = found.slice(0, -1).find((paths) => paths.overrides.length > 0);
  // Compose override files apply only to the last project, so a folder that has one must be the last argument.
  if (early !== undefined)
    throw new ConfigError(said`${pathArguments(early)}: a folder with an override file must be the last argument`);
  return {
    files: found.flatMap((paths) => paths.files),
    overrides: [...found.flatMap((paths) => paths.overrides), ...overrides],
    below: found.flatMap((paths) => paths.below ?? []),
  };
};

/**
 * Returns the identities of a deployment's files, and of all that its import reads. If the import fails, `isWhole` is
 * false, and the deployment may refer to further files.
 */
export const filesReadBy = (
  { files, overrides }: DeploymentPaths,
  tree: FileTree,
): { readonly read: ReadonlySet<string>; readonly isWhole: boolean } => {
  const read = new Set([...files, ...overrides].map((path) => tree.identify(path)));
  const given = [
    ...files.map((path) => fileAt(path, tree)),
    ...overrides.map((path): DeploymentFile => ({ ...fileAt(path, tree), isChange: true })),
  ];
  const variables = Object.fromEntries(Object.entries(tree.variables).map(([name, value = '']) => [name, value]));
  const reading = (path: string): string => {
    read.add(tree.identify(path));
    return tree.read(path);
  };
  return { read, isWhole: orElse(null, () => importDeployment(given, reading, [], { variables })) !== null };
};

const fileAt = (file: string, tree: FileTree): DeploymentFile => ({ file, text: orElse('', () => tree.read(file)) });

const isBase = (path: string): boolean => COMPOSE_NAMES.includes(baseName(path));
const isDefaultOverride = (path: string): boolean => OVERRIDE_NAMES.includes(baseName(path));

/** Orders files as their tools read them by default: a base file, then its default override, then the rest by name. */
const byConvention = (left: string, right: string): number => {
  const rankOf = (path: string): number =>
    isBase(path) || /^values\.ya?ml$/.test(baseName(path)) ? 0 : isDefaultOverride(path) ? 1 : 2;
  return rankOf(left) - rankOf(right) || Number(left > right) - Number(left < right);
};

const amongFiles = (all: readonly DeploymentFile[], tree: FileTree, isOrdered: boolean): Selection => {
  const documents = withoutParts(documentsAmong(all), tree);
  const paths = (isOrdered ? null : listedInVariable(documents, tree)) ?? inMergeOrder(documents, tree);
  const others = all.filter((file) => !documents.includes(file)).map(({ file }) => file);
  if (others.length === 0) return paths;
  const { read, isWhole } = filesReadBy(paths, tree);
  return { ...paths, unused: others.filter((path) => isWhole && !read.has(tree.identify(path))) };
};

const isKubernetes = (file: DeploymentFile): boolean => isKustomization(file) || orElse(false, () => isManifest(file));

/**
 * Returns the files that can describe a deployment, as opposed to those that it may read, such as a mounted redis.conf.
 * If there are none, it returns all, so that the importer says what is wrong with them.
 */
const documentsAmong = (all: readonly DeploymentFile[]): readonly DeploymentFile[] => {
  const visible = all.filter(({ file }) => !/^\.env\b|^faultline\.ya?ml$/.test(baseName(file)));
  const yaml = visible.filter(
    (file) =>
      deploymentKind(file) === 'yaml' && (/\.ya?ml$/i.test(file.file) || hasServices(file) || isKubernetes(file)),
  );
  // An empty or broken file stays, because it may have been meant as an override.
  const isForeign = ({ text }: DeploymentFile): boolean =>
    /^\w+:/m.test(text) && !/^\W*(?:services|include|volumes|networks|configs|secrets|apiVersion)\b/m.test(text);
  if (yaml.some(hasServices)) return yaml.filter((file) => !isForeign(file));
  if (yaml.length > 0) return yaml;
  const included = visible.flatMap(({ text }) =>
    [...text.matchAll(/^[ \t]*(?:include|aclfile)[ \t]+["']?([^\s"']+)/gim)].map(([, path = '']) => baseName(path)),
  );
  const servers = visible.filter(
    (file) =>
      /\.conf$/i.test(file.file) ||
      (deploymentKind(file) !== 'yaml' && !included.includes(baseName(file.file)) && refusalOfOtherFile(file) === null),
  );
  return servers.length > 0 ? servers : all;
};

/**
 * Removes the files that a kustomization or a Compose file with a standard name reads itself. A Compose file with
 * another name may describe one of several hosts, so a file that it extends may be another host.
 */
const withoutParts = (documents: readonly DeploymentFile[], tree: FileTree): readonly DeploymentFile[] => {
  const roots = documents.filter((file) => isBase(file.file) || isKustomization(file));
  if (roots.length === documents.length) return documents;
  const parts = new Set(roots.flatMap(({ file }) => [...filesReadBy({ files: [file], overrides: [] }, tree).read]));
  return documents.filter((file) => roots.includes(file) || !parts.has(tree.identify(file.file)));
};

/** Returns the order of `COMPOSE_FILE`, if that variable lists exactly these files. */
const listedInVariable = (documents: readonly DeploymentFile[], tree: FileTree): DeploymentPaths | null => {
  const listed = composeFilesOf('.', tree).map((path) =>
    documents.find(({ file }) => tree.identify(file) === tree.identify(path)),
  );
  if (listed.includes(undefined) || new Set(listed).size !== documents.length) return null;
  const paths = listed.flatMap((file) => file?.file ?? []);
  return { files: paths.slice(0, 1), overrides: paths.slice(1) };
};

/** Puts the base of a single Compose project before its override files. Any other files keep their order. */
const inMergeOrder = (documents: readonly DeploymentFile[], tree: FileTree): DeploymentPaths => {
  const folderOf = (path: string): string => tree.identify(tree.join(path, '..'));
  const isOverride = (document: DeploymentFile): boolean =>
    (isDefaultOverride(document.file) &&
      documents.some(({ file }) => isBase(file) && folderOf(file) === folderOf(document.file))) ||
    (!isBase(document.file) && hasServices(document) && orElse(false, () => isOverrideFile(document)));
  const [base, ...others] = documents.filter((document) => !isOverride(document));
  const paths = documents.map(({ file }) => file);
  const isInOrder = base === documents[0] && !paths.some(isDefaultOverride);
  if (base === undefined || others.length > 0 || !hasServices(base) || isInOrder)
    return { files: paths, overrides: [] };
  return { files: [base.file], overrides: documents.flatMap((one) => (one === base ? [] : one.file)) };
};
