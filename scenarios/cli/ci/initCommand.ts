/**
 * `faultline init`: writes `faultline.yaml` into the current folder, and a GitHub Actions workflow into its repository.
 *
 * Invariant: the command writes all files or none, and replaces a file only with `--force`.
 */
import { existsSync, lstatSync, mkdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { pathFrom, readTextFile, shownPath } from '../../node/io/files.ts';
import { escapeControls, translate } from '../../node/io/language.ts';
import { checkOutput, checkOutputDirectory, writeTextFiles } from '../../node/io/outputs.ts';
import { deploymentOnDisk } from './checkSettings.ts';
import { CONFIG_NAMES, findConfigFile } from './configFile.ts';
import { pathArguments } from '../../check/inputs/findDeployment.ts';
import { configText, workflowText } from './initTexts.ts';
import { type InstallSource, installSource } from './installSource.ts';
import { foldersAbove, repositoryRoot } from './repository.ts';
import { STDIN_ARGUMENT } from './standardInput.ts';

/** The flags of `init`, as commander provides them. */
export interface InitFlags {
  readonly file?: readonly string[];
  readonly workflow?: boolean;
  readonly force?: boolean;
}

const WORKFLOW = '.github/workflows/faultline.yml';
const SCHEMA = 'node_modules/faultline/faultline.schema.json';

/** Runs `init` and returns the exit status. If it throws `ConfigError` or `ScenarioError`, nothing was written. */
export const initCommand = (named: readonly string[], { file = [], workflow, force }: InitFlags): number => {
  // The first of several `-f` files is the one that the others override.
  const [files, overrides] = named.length > 0 ? [named, file] : [[file[0] ?? '.'], file.slice(1)];
  if ([...files, ...overrides].includes(STDIN_ARGUMENT))
    throw new ConfigError(said`init: requires files, because the workflow has no standard input`);
  const found = deploymentOnDisk({ files, overrides });
  for (const path of [...found.files, ...found.overrides]) readTextFile(path);
  const paths = { files: found.files.map(shownPath), overrides: found.overrides.map(shownPath) };
  const root = repositoryRoot();
  const inRepository = foldersAbove().slice(0, foldersAbove().indexOf(root) + 1);
  const source = workflow === false ? null : installSource(inRepository);
  const workflowPath = shownPath(join(root, WORKFLOW));
  const written = [
    { path: findConfigFile() ?? CONFIG_NAMES[0], text: configText(paths, schemaPath()) },
    ...(workflow === false ? [] : [{ path: workflowPath, text: workflowText(pathFrom(root, '.'), source) }]),
  ];
  writeAll(written, force === true);
  const lines = [
    ...written.map(({ path }) => translate`Created ${path}`),
    '',
    translate`To check ${pathArguments(paths)}:`,
    `  ${FAULTLINE} check`,
    ...(workflow === false ? [] : ['', ...sourceLines(source, workflowPath)]),
  ];
  process.stdout.write(`${escapeControls(lines.join('\n'))}\n`);
  return 0;
};

/** Returns lines that explain where the workflow installs Faultline from, and what the user must still set up. */
const sourceLines = (source: InstallSource | null, workflow: string): readonly string[] => {
  const remedy =
    (source?.npmFolder ?? null) === null
      ? [
          translate`Set FAULTLINE_SOURCE in ${workflow} to a git URL with a commit, or to a tarball that you commit:`,
          '  git+https://HOST/PATH/faultline.git#COMMIT',
          '  ./vendor/faultline.tgz',
        ]
      : [
          translate`Install it from a tarball, and commit that file and package-lock.json:`,
          '  npm pack --allow-git=all git+https://HOST/PATH/faultline.git',
          '  npm install --save-dev ./faultline-*.tgz',
        ];
  if (source === null)
    return [translate`The workflow will fail: no package.json here depends on Faultline.`, ...remedy];
  const { spec } = source;
  switch (source.kind) {
    case 'local':
      return [translate`The workflow will fail: a runner cannot install Faultline from ${spec}.`, ...remedy];
    case 'registry':
      return [translate`Faultline is not on the npm registry, so ${spec} may be someone else's package.`, ...remedy];
    case 'ssh':
      return [translate`The workflow will fail: it has no SSH key for ${spec}. Add one before it installs Faultline.`];
    case 'https':
      return [
        translate`The workflow installs Faultline from ${spec}. If that is private, give the workflow access to it.`,
      ];
    case 'tarball':
      return [translate`The workflow installs Faultline from ${spec}. Commit that file too.`];
  }
};

/** Returns the path of the JSON Schema in the project's `node_modules`. That path works in every checkout. */
const schemaPath = (): string => {
  const installed = foldersAbove().map((folder) => join(folder, SCHEMA));
  const path = shownPath(installed.find((one) => existsSync(one)) ?? SCHEMA);
  return path.startsWith('.') ? path : `./${path}`;
};

const writeAll = (files: readonly { readonly path: string; readonly text: string }[], isForced: boolean): void => {
  for (const { path } of files) {
    checkOutputDirectory('init', dirname(path));
    if (!isForced && lstatSync(path, { throwIfNoEntry: false }) !== undefined)
      throw new ConfigError(said`init: ${path} already exists; pass --force to replace it`);
  }
  const created = files.flatMap(({ path }) => mkdirSync(dirname(path), { recursive: true }) ?? []);
  try {
    for (const { path } of files) checkOutput('init', path);
    writeTextFiles(files);
  } catch (error) {
    for (const folder of created) rmSync(folder, { recursive: true });
    throw error;
  }
};
