/**
 * Reads the probes, hooks, grace periods and disruption budgets that charts configure for their pods.
 *
 * Source: bitnami/charts: `values.yaml`, `health-configmap.yaml`, `scripts-configmap.yaml`, the StatefulSets and
 * `pdb.yaml` of `redis`, `valkey` and `redis-cluster`; DandyDeveloper/charts, `redis-ha`; valkey-io/valkey-helm,
 * `valkey`; read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import { type ProbeReader, readPreStop, readProbe } from '../customProbes.ts';
import { type UpdatedSet, readUpdate, strategyAt } from '../podUpdate.ts';
import type { HealthProbe, HealthProbes, HealthQuestion, Pod, PreStop } from '../../../model/topology/platform.ts';
import type { HelmReader } from './helmReader.ts';
import { PODS_MAX } from './helmValues.ts';
import { MS_PER_SECOND, PER_CENT } from '../../../../engine/core/units.ts';

const SECONDS_MAX = 3600;

export const PING: HealthQuestion = { command: ['PING'], wants: ['PONG'] };
/** The liveness check. A server counts as alive even while it is loading or has lost its primary. */
export const LIVENESS_PING: HealthQuestion = { command: ['PING'], wants: ['PONG', 'LOADING', 'MASTERDOWN'] };
/** A probe check that passes for a primary, or for a replica that is connected and fully synced. */
export const IN_SYNC: HealthQuestion = {
  command: ['INFO', 'replication'],
  wants: ['role:master', 'master_link_status:up'],
};

/** A probe's defaults in a chart's `values.yaml`. Times are in seconds. */
export interface ProbeDefaults {
  readonly isOff?: boolean;
  readonly delay: number;
  readonly every: number;
  readonly timeout: number;
  readonly failures: number;
  readonly successes?: number;
}

/** The probe defaults of Bitnami's `redis` and `valkey` charts. */
export const STARTUP: ProbeDefaults = { delay: 10, every: 10, timeout: 5, failures: 22 };
export const LIVENESS: ProbeDefaults = { delay: 20, every: 5, timeout: 5, failures: 5 };
export const READINESS: ProbeDefaults = { delay: 20, every: 5, timeout: 1, failures: 5 };

type Kind = keyof HealthProbes;

const KINDS: readonly Kind[] = ['startup', 'liveness', 'readiness'];

/** Reads the probes of the container configured under `section`. `asked` lists the probes that the chart defines. */
export const probesOf = (
  reader: HelmReader,
  section: string,
  asked: Readonly<
    Partial<Record<Kind, { readonly asks: readonly HealthQuestion[]; readonly defaults: ProbeDefaults }>>
  >,
): { readonly probes?: HealthProbes } => {
  const at = (key: string): string => (section === '' ? key : `${section}.${key}`);
  const found = KINDS.flatMap((kind): readonly (readonly [Kind, HealthProbe])[] => {
    const row = asked[kind];
    const own = customProbe(reader, at, kind);
    const probe =
      own !== null
        ? own.probe
        : row === undefined
          ? undefined
          : probeOf(reader, at(`${kind}Probe`), row.asks, row.defaults);
    return probe === undefined ? [] : [[kind, probe]];
  });
  return found.length === 0 ? {} : { probes: Object.fromEntries(found) };
};

/** Reads a custom probe that replaces the chart's probe. Returns null if the values define none. */
const customProbe = (
  reader: HelmReader,
  at: (key: string) => string,
  kind: Kind,
): { readonly probe: HealthProbe | undefined } | null => {
  for (const path of [at(`custom${kind[0]?.toUpperCase()}${kind.slice(1)}Probe`), at(`${kind}Probe.customProbe`)]) {
    const entry = reader.find(path);
    if (entry?.value.kind === 'map' && entry.value.entries.size > 0)
      return { probe: readProbe(placeReader(reader), entry, path) };
  }
  return null;
};

const placeReader = (reader: HelmReader): ProbeReader => ({
  warn: (_line, path, message) => reader.warn(path, message),
  integer: ({ key, text }, min, max) => reader.integer(key, Number(text), min, max),
});

/** Reads the settings of a chart's probe. Returns undefined if the probe is disabled. */
const probeOf = (
  reader: HelmReader,
  path: string,
  asks: readonly HealthQuestion[],
  defaults: ProbeDefaults,
): HealthProbe | undefined => {
  if (!reader.boolean(`${path}.enabled`, defaults.isOff !== true)) return undefined;
  const seconds = (key: string, otherwise: number, min: number = 0): number =>
    reader.integer(`${path}.${key}`, otherwise, min, SECONDS_MAX) * MS_PER_SECOND;
  const timeoutMs = seconds('timeoutSeconds', defaults.timeout, 1);
  return {
    asks,
    delayMs: seconds('initialDelaySeconds', defaults.delay),
    everyMs: seconds('periodSeconds', defaults.every, 1),
    // With several commands, `timeoutSeconds` applies to each, and the whole probe gets one second more.
    timeoutMs: asks.length === 1 ? timeoutMs : timeoutMs + MS_PER_SECOND,
    failures: reader.integer(`${path}.failureThreshold`, defaults.failures, 1, SECONDS_MAX),
    successes: reader.integer(`${path}.successThreshold`, defaults.successes ?? 1, 1, SECONDS_MAX),
  };
};

/**
 * Returns the settings shared by all pods of a StatefulSet or Deployment. `budget` is the maximum number of unavailable
 * pods, or null for no limit.
 */
export const podOf = (
  set: string,
  graceMs: number,
  budget: number | null,
  update: Pick<Pod, 'update'>,
  mayShare: boolean = false,
): { readonly pod: Pod } => ({
  pod: { set, graceMs, ...(budget === null ? {} : { awayMax: budget }), ...(mayShare ? { mayShare } : {}), ...update },
});

/** The update strategy of the pods whose values are at `section`. */
export const updateOf = (
  reader: HelmReader,
  section: string,
  replicas: number,
  more: Partial<UpdatedSet> = {},
): Pick<Pod, 'update'> =>
  readUpdate(reader, {
    kind: 'StatefulSet',
    replicas,
    ...strategyAt(`${section}.updateStrategy`, `${section}.minReadySeconds`),
    ...more,
  });

export const graceMsOf = (reader: HelmReader, path: string, otherwise: number = 30): number =>
  reader.integer(path, otherwise, 0, SECONDS_MAX) * MS_PER_SECOND;

/**
 * Returns how many of `count` pods may be unavailable, or null without a disruption budget. `otherwise` is the chart's
 * default if neither `maxUnavailable` nor `minAvailable` is set.
 */
export const budgetOf = (reader: HelmReader, path: string, count: number, otherwise: number | null): number | null => {
  const amount = (key: string): number | null => {
    const text = reader.text(`${path}.${key}`, '');
    if (text === '') return null;
    const [, digits, percent] = /^(\d{1,5})(%?)$/.exec(text) ?? [];
    if (digits === undefined)
      throw reader.error(`${path}.${key}`, said`must be a number of pods or a percentage, not '${text}'`);
    return Math.min(PODS_MAX, percent === '%' ? Math.ceil((count * Number(digits)) / PER_CENT) : Number(digits));
  };
  const away = amount('maxUnavailable');
  const there = amount('minAvailable');
  return away ?? (there === null ? otherwise : Math.max(0, count - there));
};

/**
 * Reads a container's preStop hook. Custom lifecycle hooks at `path` replace `builtInHook`, which is the chart's own
 * hook or null.
 */
export const preStopOf = (
  reader: HelmReader,
  path: string,
  builtInHook: PreStop | null,
): { readonly preStop?: PreStop } => {
  const value = reader.find(path)?.value;
  const isOwn = value?.kind === 'map' && value.entries.size > 0;
  const hook = isOwn ? reader.find(`${path}.preStop`) : null;
  const preStop = !isOwn
    ? builtInHook
    : hook === null
      ? null
      : readPreStop(placeReader(reader), hook, `${path}.preStop`);
  return preStop === null ? {} : { preStop };
};
