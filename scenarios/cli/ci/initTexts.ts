/** The files that `faultline init` writes. */
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import type { DeploymentPaths } from '../../check/inputs/findDeployment.ts';
import { type InstallSource, LOCK_FILE_KEY } from './installSource.ts';

/**
 * Formats a path as a YAML scalar. Quotes it unless it is clearly a file name, so it is not read as a number or
 * boolean.
 */
const scalar = (path: string): string =>
  /^(?:[A-Za-z_]|\.\.\/)[\w./-]*\.[A-Za-z]+$/.test(path) ? path : JSON.stringify(path);

const listUnder = (key: string, paths: readonly string[]): string =>
  paths.length === 0 ? '' : `${key}:\n${paths.map((path) => `  - ${scalar(path)}\n`).join('')}`;

/** Returns the initial text of `faultline.yaml`. `schema` is the path of its JSON Schema, for editors. */
export const configText = ({ files, overrides }: DeploymentPaths, schema: string): string =>
  `# yaml-language-server: $schema=${schema}
# Settings for \`${FAULTLINE} check\`. Flags override them, and paths are relative to this file.

${listUnder('files', files)}${listUnder('overrides', overrides)}
# Fail on findings of at least this severity: critical, high, medium, low or none.
failOn: high

# Fail unless the deployment meets these requirements.
# require:
#   - survives=1machine
#   - rpo<=1s
#   - rto<=15s

# Findings that do not fail the check. Each needs a reason.
# accept:
#   findings:
#     - id: no-volume
#       reason: This is a cache that the application refills.

# Fail only on regressions. To write the report: ${FAULTLINE} check --no-baseline --json > faultline.baseline.json
# baseline: faultline.baseline.json`;

const workingIn = (folder: string): string =>
  folder === '' ? '' : `\n        working-directory: ${JSON.stringify(folder)}`;

/**
 * The npm prefix where the workflow installs Faultline. It is outside the project, so it works with any language and
 * package manager.
 */
const PREFIX = '$RUNNER_TEMP/faultline';

/**
 * Returns the workflow step that installs Faultline. In an npm project, the step reads Faultline's URL or path from
 * `package-lock.json`, so the user can upgrade Faultline without editing the workflow.
 */
const installStep = (source: InstallSource | null): string => {
  const install = `npm install --prefix "${PREFIX}" --no-audit --no-fund`;
  const allowed = `
          # npm 12 and later install from git or a URL only with these settings.
          npm_config_allow_git: root
          npm_config_allow_remote: root`;
  if (source !== null && source.npmFolder !== null)
    return `run: |
          source=$(node -p "require('./package-lock.json').packages['${LOCK_FILE_KEY}'].resolved")
          ${install} "$source"${workingIn(source.npmFolder)}
        env:${allowed}`;
  const isUsable = source !== null && source.kind !== 'local' && source.kind !== 'registry';
  return `run: ${install} "\${FAULTLINE_SOURCE:?is not set in the workflow}"
        env:
          # A git URL with a commit, or a tarball in this repository. Change it when you upgrade Faultline.
          FAULTLINE_SOURCE: ${JSON.stringify(isUsable ? source.spec : '')}${allowed}`;
};

/** Returns the GitHub Actions workflow. `check` is the folder of `faultline.yaml`, relative to the repository root. */
export const workflowText = (check: string, source: InstallSource | null): string => `name: Faultline

on:
  pull_request:
  push:
    branches: [main, master]

permissions: {}

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      # For the upload to code scanning. Only a private repository needs \`actions\`.
      security-events: write
      actions: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          package-manager-cache: false
      - name: Install Faultline
        ${installStep(source)}
      - name: Check the deployment
        run: >-
          "${PREFIX}/node_modules/.bin/faultline" check --github
          --sarif "$GITHUB_WORKSPACE/faultline.sarif" --markdown "$GITHUB_STEP_SUMMARY"${workingIn(check)}
      - name: Upload the findings to code scanning
        if: \${{ !cancelled() && hashFiles('faultline.sarif') != '' }}
        # The upload fails in a repository without code scanning.
        continue-on-error: true
        uses: github/codeql-action/upload-sarif@v4
        with:
          sarif_file: faultline.sarif
          category: faultline`;
