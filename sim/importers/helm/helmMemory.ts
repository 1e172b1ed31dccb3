/**
 * What memory a chart lets its containers take: `resources`, or with nothing there Bitnami's `resourcesPreset`.
 *
 * Source: bitnami/charts: `_resources.tpl` of `common`, and `values.yaml` of `redis`, `valkey` and `redis-cluster`;
 * read for their behaviour.
 */
import { said } from '../../../engine/core/said.ts';
import { checkMemory, quantityBytes } from '../../topology/memorySizes.ts';
import type { ProcessSpec } from '../../topology/topology.ts';
import type { HelmReader } from './helmReader.ts';

const PRESETS: Readonly<Record<string, string>> = {
  none: '',
  nano: '192Mi',
  micro: '384Mi',
  small: '768Mi',
  medium: '1536Mi',
  large: '3072Mi',
  xlarge: '6144Mi',
  '2xlarge': '12288Mi',
};

/**
 * Of the container whose values stand at `section`. `preset`: what the chart takes where nothing is said; null: it has
 * no presets.
 */
export const memoryOf = (
  reader: HelmReader,
  section: string,
  preset: string | null = null,
): Pick<ProcessSpec, 'memoryBytesMax'> => {
  const at = (key: string): string => (section === '' ? key : `${section}.${key}`);
  const resources = reader.find(at('resources'))?.value;
  const isSaid = resources?.kind === 'map' && resources.entries.size > 0;
  const name = isSaid || preset === null ? 'none' : reader.text(at('resourcesPreset'), preset) || 'none';
  if (!Object.hasOwn(PRESETS, name))
    throw reader.error(at('resourcesPreset'), said`'${name}' is not one of ${Object.keys(PRESETS).join(', ')}`);
  const path = at('resources.limits.memory');
  const text = isSaid ? reader.text(path, '') : (PRESETS[name] ?? '');
  return text === '' || text === '0'
    ? {}
    : { memoryBytesMax: checkMemory(text, quantityBytes(text), (message) => reader.error(path, message)) };
};
