/**
 * Applies fixes to Helm values, using the keys of each supported chart.
 *
 * Invariant: a change keeps the chart's other defaults, and the user's other values.
 */
import { presetResources } from '../helm/helmMemory.ts';
import type { ChartKind } from '../helm/knownCharts.ts';
import { dataSections, setChartDirective } from './chartSettings.ts';
import { withSentinelValues } from './editConf.ts';
import { type Fix, PASSWORD_SECRET, directiveOfFix, memoryQuantity } from './fix.ts';
import type { ValuesEdit } from './valuesEdit.ts';

/** Applies a fix to Helm values. Returns false if this chart's values cannot express it. */
export const editHelm = (values: ValuesEdit, fix: Fix): boolean => {
  const words = directiveOfFix(fix);
  return words === null ? FIXERS[values.chart.kind](values, fix) : setChartDirective(values, words);
};

type Fixer = (values: ValuesEdit, fix: Fix) => boolean;

/** Keys with raw sentinel configuration, whose lines override the chart's individual sentinel keys. */
const SENTINEL_TEXTS: readonly string[] = ['sentinel.configuration', 'sentinel.configmap', 'sentinel.extraConfig'];

const setTimeouts = (values: ValuesEdit, fix: Extract<Fix, { kind: 'downAfter' | 'failoverTimeout' }>): boolean =>
  values.set(fix.kind === 'downAfter' ? 'sentinel.downAfterMilliseconds' : 'sentinel.failoverTimeout', fix.ms) &&
  SENTINEL_TEXTS.filter((path) => values.reader.find(path)?.value.kind === 'scalar').every((path) => {
    const text = values.reader.text(path, '');
    return withSentinelValues(text, fix) === text || values.rewrite(path, withSentinelValues(text, fix));
  });

/**
 * Sets the memory limit. Setting `resources` disables Bitnami's `resourcesPreset`, so the preset's other requests and
 * limits are written explicitly.
 */
const setMemory = (values: ValuesEdit, section: string, bytes: number): boolean =>
  Object.entries({ ...presetResources(values.reader, section, 'nano'), 'limits.memory': memoryQuantity(bytes) }).every(
    ([path, value]) => values.set(`${section}.resources.${path}`, value),
  );

const fixBitnami: Fixer = (values, fix) => {
  const hasSentinels = values.reader.boolean('sentinel.enabled', false);
  const inDataPods = (path: string, value: unknown): boolean =>
    dataSections(values).every((section) => values.set(`${section}.${path}`, value));
  switch (fix.kind) {
    case 'quorum':
      return values.set('sentinel.quorum', fix.quorum);
    case 'downAfter':
    case 'failoverTimeout':
      return setTimeouts(values, fix);
    // Each pod has a sentinel, so there are as many pods as sentinels.
    case 'sentinels':
      return (
        values.set('sentinel.enabled', true) &&
        values.set('replica.replicaCount', fix.count) &&
        values.set('sentinel.quorum', fix.quorum)
      );
    case 'replicas':
      return values.set('replica.replicaCount', fix.count + (hasSentinels ? 1 : 0));
    case 'volume':
      return inDataPods('persistence.enabled', true);
    case 'password':
      return values.set('auth.enabled', true) && values.setDefault('auth.existingSecret', PASSWORD_SECRET);
    case 'apart':
      return values.set('replica.podAntiAffinityPreset', 'hard');
    case 'budget':
      return (
        values.set('replica.pdb.create', true) &&
        values.set('replica.pdb.minAvailable', '') &&
        values.set('replica.pdb.maxUnavailable', fix.away)
      );
    case 'liveness':
      return inDataPods(`${fix.probe ?? 'liveness'}Probe.failureThreshold`, fix.failures);
    case 'memory':
      return dataSections(values).every((section) => setMemory(values, section, fix.bytes));
    case 'grace':
      return hasSentinels
        ? values.set('sentinel.terminationGracePeriodSeconds', fix.seconds)
        : inDataPods('terminationGracePeriodSeconds', fix.seconds);
    case 'minReady':
      return inDataPods('minReadySeconds', fix.seconds);
    default:
      return false;
  }
};

const fixOlderBitnami: Fixer = (values, fix) => {
  const hasSentinels = values.reader.boolean('sentinel.enabled', false);
  switch (fix.kind) {
    case 'quorum':
    case 'downAfter':
    case 'failoverTimeout':
      return fixBitnami(values, fix);
    case 'sentinels':
      return (
        values.set('sentinel.enabled', true) &&
        values.set('cluster.slaveCount', fix.count) &&
        values.set('sentinel.quorum', fix.quorum)
      );
    case 'replicas':
      return values.set('cluster.slaveCount', fix.count + (hasSentinels ? 1 : 0));
    case 'volume':
      return fixBitnami(values, fix);
    case 'password':
      return values.set('usePassword', true) && values.setDefault('existingSecret', PASSWORD_SECRET);
    default:
      return false;
  }
};

const fixBitnamiCluster: Fixer = (values, fix) => {
  switch (fix.kind) {
    case 'volume':
      return values.set('persistence.enabled', true);
    case 'memory':
      return setMemory(values, 'redis', fix.bytes);
    case 'password':
      return values.set('usePassword', true) && values.setDefault('existingSecret', PASSWORD_SECRET);
    default:
      return false;
  }
};

const fixRedisHa: Fixer = (values, fix) => {
  switch (fix.kind) {
    case 'quorum':
      return values.set('sentinel.quorum', fix.quorum);
    case 'downAfter':
      return values.set('sentinel.config.down-after-milliseconds', fix.ms);
    case 'failoverTimeout':
      return values.set('sentinel.config.failover-timeout', fix.ms);
    case 'sentinels':
      return values.set('replicas', fix.count) && values.set('sentinel.quorum', fix.quorum);
    case 'replicas':
      return values.set('replicas', fix.count + 1);
    case 'volume':
      return values.set('persistentVolume.enabled', true);
    case 'password':
      return values.set('auth', true) && values.setDefault('existingSecret', PASSWORD_SECRET);
    case 'budget':
      return (
        values.set('podDisruptionBudget.maxUnavailable', fix.away) &&
        (values.reader.find('podDisruptionBudget.minAvailable') === null ||
          values.set('podDisruptionBudget.minAvailable', null))
      );
    case 'liveness':
      return values.set(`redis.${fix.probe ?? 'liveness'}Probe.failureThreshold`, fix.failures);
    case 'memory':
      return values.set('redis.resources.limits.memory', memoryQuantity(fix.bytes));
    case 'grace':
      return values.set('redis.terminationGracePeriodSeconds', fix.seconds);
    default:
      return false;
  }
};

const VOLUME_SIZE = '8Gi';
const EVERYTHING = '~* &* +@all';

/** Applies a fix to the values of the Valkey chart versions that have no sentinels. */
const fixValkey: Fixer = (values, fix) => {
  switch (fix.kind) {
    case 'replicas':
      return values.set('replica.enabled', true) && values.set('replica.replicas', fix.count);
    case 'memory':
      return values.set('resources.limits.memory', memoryQuantity(fix.bytes));
    case 'volume':
      return values.set('dataStorage.enabled', true) && values.setDefault('dataStorage.requestedSize', VOLUME_SIZE);
    case 'password':
      return (
        values.set('auth.enabled', true) &&
        values.setDefault('auth.aclUsers.default.permissions', EVERYTHING) &&
        values.setDefault('auth.usersExistingSecret', PASSWORD_SECRET)
      );
    default:
      return false;
  }
};

const fixValkey1: Fixer = (values, fix) => {
  switch (fix.kind) {
    case 'quorum':
    case 'downAfter':
    case 'failoverTimeout':
      return fixBitnami(values, fix);
    case 'sentinels':
      return (
        values.reader.boolean('sentinel.enabled', false) &&
        values.set('sentinel.replicas', fix.count) &&
        values.set('sentinel.quorum', fix.quorum)
      );
    // In this chart version, the replica count includes the primary.
    case 'replicas':
      return fixValkey(values, { ...fix, count: fix.count + 1 });
    default:
      return fixValkey(values, fix);
  }
};

const fixCloudPirates: Fixer = (values, fix) => {
  const replicated = (pods: number): boolean =>
    values.reader.text('architecture', '') !== 'cluster' &&
    values.set('architecture', 'replication') &&
    values.set('replicaCount', pods);
  switch (fix.kind) {
    case 'quorum':
    case 'downAfter':
    case 'failoverTimeout':
    case 'password':
      return fixBitnami(values, fix);
    case 'sentinels':
      return replicated(fix.count) && values.set('sentinel.enabled', true) && values.set('sentinel.quorum', fix.quorum);
    case 'replicas':
      return replicated(fix.count + 1);
    case 'volume':
      return values.set('persistence.enabled', true);
    case 'budget':
      return (
        values.set('pdb.enabled', true) &&
        values.set('pdb.minAvailable', '') &&
        values.set('pdb.maxUnavailable', fix.away)
      );
    case 'liveness':
      return values.set(`${fix.probe ?? 'liveness'}Probe.failureThreshold`, fix.failures);
    case 'memory':
      return values.set('resources.limits.memory', memoryQuantity(fix.bytes));
    default:
      return false;
  }
};

const FIXERS: Readonly<Record<ChartKind, Fixer>> = {
  redis: fixBitnami,
  older: fixOlderBitnami,
  cluster: fixBitnamiCluster,
  ha: fixRedisHa,
  valkey: fixValkey,
  valkey1: fixValkey1,
  cloudPirates: fixCloudPirates,
};
