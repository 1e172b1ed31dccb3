/**
 * Reads an application's Helm values next to those of the Redis subchart: a map with keys such as `replicaCount` or
 * `env`, as in charts made by `helm create` and most application charts.
 *
 * Source: Kubernetes, "Define Environment Variables for a Container". A pod that exits is restarted.
 */
import { said } from '../../../../engine/core/said.ts';
import { type DeployedApplication, unknownServiceError } from '../application.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { findChart } from './helmChart.ts';
import { type YamlEntry, type YamlMap, type YamlValue, yamlError } from '../yamlTree.ts';
import { readValues } from './valuesFiles.ts';

const REPLICAS: readonly string[] = ['replicaCount', 'replicas'];
const VARIABLES: readonly string[] = ['env', 'environment', 'envVars', 'extraEnv', 'extraEnvVars'];
const REPLICAS_MAX = 100;
const ZONE_LABEL = /(?:^|\/)zone$/;

/** Reads the application under the top-level key `service`. Throws `ScenarioError` if it is invalid or missing. */
export const helmApplication = (
  files: readonly DeploymentFile[],
  service: string,
  chart?: string,
): DeployedApplication => {
  const values = readValues(files);
  const { file, tree } = values;
  const redis = findChart(values, chart)?.place.rootPath ?? '';
  const applications = new Map(
    [...(redis !== '' ? tree.entries : [])].flatMap(([name, { value }]) =>
      name !== redis && value.kind === 'map' && isApplication(value) ? [[name, value]] : [],
    ),
  );
  const map = applications.get(service);
  if (map === undefined) throw unknownServiceError(service, file, [...applications.keys()]);
  const environment: Record<string, string> = {};
  for (const name of VARIABLES) {
    const entry = map.entries.get(name);
    if (entry !== undefined) Object.assign(environment, variablesOf(entry, file, `${service}.${name}`));
  }
  return { environment, replicas: replicasOf(map, file, service), restart: 'always', zone: zoneOf(map), host: null };
};

const isApplication = (map: YamlMap): boolean => [...REPLICAS, ...VARIABLES].some((name) => map.entries.has(name));

const replicasOf = (map: YamlMap, file: string, service: string): number => {
  const [found] = REPLICAS.flatMap((name) => {
    const entry = map.entries.get(name);
    return entry === undefined ? [] : [{ name, entry }];
  });
  if (found === undefined) return 1;
  const count = found.entry.value.kind === 'scalar' ? Number(found.entry.value.value) : 0;
  if (Number.isInteger(count) && count >= 1 && count <= REPLICAS_MAX) return count;
  throw yamlError(
    file,
    found.entry.line,
    `${service}.${found.name}`,
    said`must be an integer from 1 to ${REPLICAS_MAX}`,
  );
};

/**
 * Reads variables from a map, or from a list of `name` and `value` pairs. References to Secrets and ConfigMaps are
 * skipped.
 */
const variablesOf = ({ line, value }: YamlEntry, file: string, key: string): Readonly<Record<string, string>> => {
  if (value.kind === 'map') {
    return Object.fromEntries(
      [...value.entries].flatMap(([name, entry]) =>
        entry.value.kind === 'scalar' ? [[name, textOf(entry.value)]] : [],
      ),
    );
  }
  if (value.kind === 'scalar' && value.value === null) return {};
  if (value.kind !== 'list') throw yamlError(file, line, key, said`must be a map or a list of name/value pairs`);
  return Object.fromEntries(
    value.items.flatMap((item) => {
      const [name, text] =
        item.kind === 'map' ? ['name', 'value'].map((word) => textOf(item.entries.get(word)?.value)) : [];
      if (name === undefined || name === '')
        throw yamlError(file, item.line, key, said`must be a list of name/value pairs`);
      return item.kind === 'map' && item.entries.has('value') ? [[name, text ?? '']] : [];
    }),
  );
};

const textOf = (value: YamlValue | undefined): string =>
  value?.kind === 'scalar' && value.value !== null ? String(value.value) : '';

const zoneOf = (map: YamlMap): string | null => {
  const selector = map.entries.get('nodeSelector')?.value;
  if (selector?.kind !== 'map') return null;
  const zone = [...selector.entries].find(([label]) => ZONE_LABEL.test(label))?.[1].value;
  return textOf(zone) === '' ? null : textOf(zone);
};
