/**
 * Builds the command that errors suggest for an unsupported chart: render it with `helm template` and check the
 * manifests.
 *
 * Source: Helm's documentation of `helm template`.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { Said, type SaidValue, said } from '../../../../engine/core/said.ts';
import { FAULTLINE, quoteArgument } from '../../../base/text/command.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import { UNSUPPORTED_FORMAT } from '../formats.ts';
import { resolveFromFile } from '../sourceLocation.ts';
import { textOrNull } from '../images/mounts.ts';
import type { ReleasedChart } from './helmChart.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';

const renderWith = (words: readonly string[]): Said =>
  said`check its manifests instead: ${`helm template ${words.map(quoteArgument).join(' ')} | ${FAULTLINE} check -`}`;

/**
 * The `helm template` suggestion with placeholders, for when the chart's location is unknown. `withRenderCommand` fills
 * them in.
 */
export const HELM_TEMPLATE_HINT: Said = renderWith(['RELEASE', 'CHART', '-f', 'VALUES']);

/** Returns the `helm template` suggestion for a release that a controller such as Flux or Argo CD installs. */
export const renderRelease = (
  release: string,
  { name, repository, version }: ReleasedChart,
  hasValues: boolean,
): Said => {
  // Default to `oci://`, because Argo CD writes the URL of an OCI registry without a scheme.
  const [, scheme = 'oci', address] =
    /^\s*(?:(https?|oci):\/\/(?:\S*@)?)?([\w-]+[.:][^\s?@]*?)\/*(?:\s|$)/.exec(repository) ?? [];
  const url = `${scheme}://${address}`;
  const isKnown = address !== undefined && !/\.git\b|^git(?:hub|lab)\.com/.test(address);
  const command = renderWith([
    release,
    ...(isKnown ? (scheme === 'oci' ? [`${url}/${name}`] : [name, '--repo', url]) : ['CHART']),
    ...(isKnown && version !== '' ? ['--version', version] : []),
    ...(hasValues ? ['-f', 'release-values.yaml'] : []),
  ]);
  return hasValues ? said`save its values as release-values.yaml, and ${command}` : command;
};

const has = (value: SaidValue, part: Said): boolean =>
  value === part || (value instanceof Said && Object.values(value.values).some((candidate) => has(candidate, part)));

const replaced = (whole: Said, part: Said, by: Said): Said => {
  const inside = ([key, value]: [string, SaidValue]): [string, SaidValue] => [
    key,
    value instanceof Said ? replaced(value, part, by) : value,
  ];
  return whole === part ? by : new Said(whole.code, Object.fromEntries(Object.entries(whole.values).map(inside)));
};

/** Adds the `helm template` command for these files to an import error, if the error is about an unsupported chart. */
export const withRenderCommand = (
  error: ScenarioError,
  files: readonly DeploymentFile[],
  read: ReadText,
): ScenarioError => {
  const { said: message } = error;
  const isDescription = files.every(({ file }) => /(?:^|\/)Chart\.yaml$/.test(file));
  if (!isDescription && !has(message, HELM_TEMPLATE_HINT) && !has(message, UNSUPPORTED_FORMAT)) return error;
  const values = files.filter(({ text }) => !/^apiVersion:/m.test(text)).map(({ file }) => file);
  const flags = (own: string): readonly string[] => values.flatMap((file) => (file === own ? [] : ['-f', file]));
  for (const path of ['', '../', '../../'].flatMap((up) =>
    files.map(({ file }) => resolveFromFile(file, `${up}Chart.yaml`)),
  )) {
    const text = textOrNull(path, read);
    if (text === null) continue;
    // Prefix a relative path with `./`, so that Helm cannot mistake it for a repository name.
    const folder = (/^(?:\.\.\/|\/|[A-Za-z]:)/.test(path) ? path : `./${path}`).replace(/\/Chart\.yaml$/, '');
    const command = renderWith([
      /^name:\s*["']?([a-z0-9][a-z0-9-]{0,40})["']?\s*$/m.exec(text)?.[1] ?? 'redis',
      folder,
      ...(/^dependencies:/m.test(text) ? ['--dependency-update'] : []),
      ...flags(resolveFromFile(path, 'values.yaml')),
    ]);
    return new ScenarioError(
      message instanceof Said && has(message, HELM_TEMPLATE_HINT)
        ? replaced(message, HELM_TEMPLATE_HINT, command)
        : said`${path}: describes a chart; ${command}`,
    );
  }
  return message instanceof Said && has(message, HELM_TEMPLATE_HINT) && values.length > 0
    ? new ScenarioError(replaced(message, HELM_TEMPLATE_HINT, renderWith(['RELEASE', 'CHART', ...flags('')])))
    : error;
};
