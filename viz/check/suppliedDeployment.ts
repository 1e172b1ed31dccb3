/**
 * Applies the command's choice of files to those that the user supplied, and says what that choice left out or assumed.
 */
import type { Phrase } from '../../engine/core/message.ts';
import type { LoadOptions } from '../../scenarios/check/checkDeployment.ts';
import { baseName, orElse } from '../../scenarios/check/inputs/fileTree.ts';
import { hasServices, mayDescribeRedis, unreadOverride } from '../../scenarios/check/inputs/findDeployment.ts';
import { filesReadBy, selectDeployment } from '../../scenarios/check/inputs/selectDeployment.ts';
import { deploymentKind } from '../../sim/inputs/importers/deployment/deploymentFile.ts';
import { type DeploymentFile, projectsOf } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { isManifest } from '../../sim/inputs/importers/kubernetes/manifests.ts';
import { listPhrase } from '../../sim/base/text/formatValues.ts';
import type { TextKey } from '../texts/text.ts';
import type { SuppliedText } from './suppliedFiles.ts';
import { suppliedTree } from './suppliedTree.ts';

export interface SuppliedDeployment {
  readonly files: readonly DeploymentFile[];
  readonly loading: LoadOptions;
  /** The files that were not read. These messages, like `assumed`, have the codes of the web UI's texts. */
  readonly leftOut: readonly Phrase[];
  readonly assumed: readonly Phrase[];
}

const NAMED_MAX = 6;
const DESCRIPTION_NAME = /\.(?:ya?ml|conf)$/i;

const about = (code: TextKey, some: readonly DeploymentFile[]): readonly Phrase[] => {
  const paths = some.map(({ file }) => file);
  return some.length === 0 ? [] : [{ code, values: { files: listPhrase(paths, NAMED_MAX) } }];
};

/** Throws `ConfigError` if a folder has no deployment or several, and `ScenarioError` if a chosen file was not read. */
export const suppliedDeployment = (supplied: readonly SuppliedText[]): SuppliedDeployment => {
  const matches = new Map<string, string>();
  const tree = suppliedTree(supplied, (asked, taken) => matches.set(asked, taken));
  const loose = supplied.filter(({ file }) => !file.includes('/'));
  const folders = new Set(supplied.flatMap(({ file }) => (file.includes('/') ? file.replace(/\/.*/s, '') : [])));
  // Folders that come with a deployment's files hold what those files refer to.
  const isInFolders = folders.size > 0 && !loose.some((file) => mayDescribeRedis(file) || hasServices(file));
  const named = isInFolders ? [...folders].sort() : loose.map(({ file }) => file);
  const paths = selectDeployment({ files: named, overrides: [] }, tree, false);
  const files = [
    ...paths.files.map((file) => ({ file, text: tree.read(file) })),
    ...paths.overrides.map((file): DeploymentFile => ({ file, text: tree.read(file), isChange: true })),
  ];
  matches.clear();
  const { read, isWhole } = filesReadBy(paths, tree);
  const unread = supplied.filter(({ file }) => !read.has(tree.identify(file)));
  const isNamed = (file: SuppliedText): boolean => !isInFolders && loose.includes(file);
  const settings = unread.filter(({ file }) => /^faultline\.ya?ml$/.test(baseName(file)));
  const unused = unread.filter(
    (file) => file.skipped === undefined && !settings.includes(file) && (isNamed(file) || mayDescribeRedis(file)),
  );
  const large = supplied.filter(
    (file) => file.skipped === 'size' && (isNamed(file) || DESCRIPTION_NAME.test(file.file) || !unread.includes(file)),
  );
  const surplus = supplied.filter(({ skipped }) => skipped === 'count');
  const override = unreadOverride(paths, tree);
  return {
    files,
    loading: { read: tree.read, unreadOverride: override, unreadFiles: paths.below ?? [] },
    leftOut: [
      ...about('test.unused', isWhole ? unused : []),
      ...(override === undefined || (isWhole && unused.some(({ file }) => file === override))
        ? []
        : about('test.unreadOverride', [{ file: override, text: '' }])),
      ...about('test.skipped.size', large),
      ...about('test.skipped.count', surplus.slice(0, 1)),
      ...about('test.settings', settings),
    ],
    assumed: [
      ...orElse([], () => combinationOf(files)),
      ...[...matches].map(([asked, taken]) => ({ code: 'test.assumed', values: { asked, taken } })),
    ],
  };
};

/** Says how Compose files or Helm values were combined, since the user could not choose their order. */
const combinationOf = (files: readonly DeploymentFile[]): readonly Phrase[] => {
  if (files.length < 2 || files.some((file) => deploymentKind(file) !== 'yaml' || isManifest(file))) return [];
  const projects = files.some(hasServices) ? projectsOf(files, {}).map((project) => project.files) : [files];
  const bases = projects.flatMap((project) => project.slice(0, 1));
  return [
    ...(projects.length > 1 ? about('test.projects', bases) : []),
    ...projects.flatMap((project) => (project.length > 1 ? about('test.merged', project) : [])),
  ];
};
