/**
 * Reads the memory limits of a chart's containers from `resources` or, if that is empty, from Bitnami's
 * `resourcesPreset`.
 *
 * Source: bitnami/charts: `_resources.tpl` of `common`, and `values.yaml` of `redis`, `valkey` and `redis-cluster`;
 * read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import { checkMemory, quantityBytes } from '../../../model/topology/memorySizes.ts';
import type { ProcessSpec } from '../../../model/topology/topology.ts';
import type { HelmReader } from './helmReader.ts';

/** Bitnami's resource presets, each as CPU request, memory request, CPU limit and memory limit. */
const PRESETS: Readonly<Record<string, readonly string[]>> = {
  none: [],
  nano: ['100m', '128Mi', '150m', '192Mi'],
  micro: ['250m', '256Mi', '375m', '384Mi'],
  small: ['500m', '512Mi', '750m', '768Mi'],
  medium: ['500m', '1024Mi', '750m', '1536Mi'],
  large: ['1', '2048Mi', '1500m', '3072Mi'],
  xlarge: ['1', '3072Mi', '3', '6144Mi'],
  '2xlarge': ['1', '3072Mi', '6', '12288Mi'],
};

const keyIn = (section: string, key: string): string => (section === '' ? key : `${section}.${key}`);

/**
 * Returns the values of the active preset, keyed by their path under `resources`. See `memoryOf` for the parameters.
 */
export const presetResources = (
  reader: HelmReader,
  section: string,
  preset: string | null,
): Readonly<Record<string, string>> => {
  const resources = reader.find(keyIn(section, 'resources'))?.value;
  const isSet = resources?.kind === 'map' && resources.entries.size > 0;
  const path = keyIn(section, 'resourcesPreset');
  const name = isSet || preset === null ? 'none' : reader.text(path, preset) || 'none';
  if (!Object.hasOwn(PRESETS, name))
    throw reader.error(path, said`'${name}' is not one of ${Object.keys(PRESETS).join(', ')}`);
  const [cpu, memory = '', cpuMax = '', memoryMax = ''] = PRESETS[name] ?? [];
  if (cpu === undefined) return {};
  return {
    'requests.cpu': cpu,
    'requests.memory': memory,
    'requests.ephemeral-storage': '50Mi',
    'limits.cpu': cpuMax,
    'limits.memory': memoryMax,
    'limits.ephemeral-storage': '2Gi',
  };
};

/**
 * Reads the memory limit of the container configured under `section`. `preset` is the chart's default preset, or null
 * if it has none.
 */
export const memoryOf = (
  reader: HelmReader,
  section: string,
  preset: string | null = null,
): Pick<ProcessSpec, 'memoryBytesMax'> => {
  const path = keyIn(section, 'resources.limits.memory');
  const text = presetResources(reader, section, preset)['limits.memory'] ?? reader.text(path, '');
  return text === '' || text === '0'
    ? {}
    : { memoryBytesMax: checkMemory(text, quantityBytes(text), (message) => reader.error(path, message)) };
};
