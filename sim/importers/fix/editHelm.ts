/**
 * Makes changes in the values of a chart, by the keys that this chart has for them.
 *
 * Always holds: a change keeps the chart's other defaults, and the user's other values.
 */
import { presetResources } from '../helm/helmMemory.ts';
import type { ChartKind } from '../helm/knownCharts.ts';
import { dataSections, setChartDirective } from './chartSettings.ts';
import { withSentinelValues } from './editConf.ts';
import { type Mend, PASSWORD_SECRET, directiveOfMend, memoryQuantity } from './mend.ts';
import type { ValuesEdit } from './valuesEdit.ts';

/** False if the change is impossible in values of this chart. */
export const editHelm = (values: ValuesEdit, mend: Mend): boolean => {
  const words = directiveOfMend(mend);
  return words === null ? MENDERS[values.chart.kind](values, mend) : setChartDirective(values, words);
};

type Mender = (values: ValuesEdit, mend: Mend) => boolean;

/** Lines in these texts override the chart's keys for sentinels. */
const SENTINEL_TEXTS: readonly string[] = ['sentinel.configuration', 'sentinel.configmap', 'sentinel.extraConfig'];

const setTimeouts = (values: ValuesEdit, mend: Extract<Mend, { kind: 'downAfter' | 'failoverTimeout' }>): boolean =>
  values.set(mend.kind === 'downAfter' ? 'sentinel.downAfterMilliseconds' : 'sentinel.failoverTimeout', mend.ms) &&
  SENTINEL_TEXTS.filter((path) => values.reader.find(path)?.value.kind === 'scalar').every((path) => {
    const text = values.reader.text(path, '');
    return withSentinelValues(text, mend) === text || values.rewrite(path, withSentinelValues(text, mend));
  });

/** Any `resources` turn Bitnami's preset off, so its other requests and limits are written out. */
const setMemory = (values: ValuesEdit, section: string, bytes: number): boolean =>
  Object.entries({ ...presetResources(values.reader, section, 'nano'), 'limits.memory': memoryQuantity(bytes) }).every(
    ([path, value]) => values.set(`${section}.resources.${path}`, value),
  );

const ofBitnami: Mender = (values, mend) => {
  const hasSentinels = values.reader.boolean('sentinel.enabled', false);
  const inDataPods = (path: string, value: unknown): boolean =>
    dataSections(values).every((section) => values.set(`${section}.${path}`, value));
  switch (mend.kind) {
    case 'quorum':
      return values.set('sentinel.quorum', mend.quorum);
    case 'downAfter':
    case 'failoverTimeout':
      return setTimeouts(values, mend);
    // Each pod has a sentinel, so there are as many pods as sentinels.
    case 'sentinels':
      return (
        values.set('sentinel.enabled', true) &&
        values.set('replica.replicaCount', mend.count) &&
        values.set('sentinel.quorum', mend.quorum)
      );
    case 'replicas':
      return values.set('replica.replicaCount', mend.count + (hasSentinels ? 1 : 0));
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
        values.set('replica.pdb.maxUnavailable', mend.away)
      );
    case 'liveness':
      return inDataPods(`${mend.probe ?? 'liveness'}Probe.failureThreshold`, mend.failures);
    case 'memory':
      return dataSections(values).every((section) => setMemory(values, section, mend.bytes));
    case 'grace':
      return hasSentinels
        ? values.set('sentinel.terminationGracePeriodSeconds', mend.seconds)
        : inDataPods('terminationGracePeriodSeconds', mend.seconds);
    case 'minReady':
      return inDataPods('minReadySeconds', mend.seconds);
    default:
      return false;
  }
};

const ofOlder: Mender = (values, mend) => {
  const hasSentinels = values.reader.boolean('sentinel.enabled', false);
  switch (mend.kind) {
    case 'quorum':
    case 'downAfter':
    case 'failoverTimeout':
      return ofBitnami(values, mend);
    case 'sentinels':
      return (
        values.set('sentinel.enabled', true) &&
        values.set('cluster.slaveCount', mend.count) &&
        values.set('sentinel.quorum', mend.quorum)
      );
    case 'replicas':
      return values.set('cluster.slaveCount', mend.count + (hasSentinels ? 1 : 0));
    case 'volume':
      return ofBitnami(values, mend);
    case 'password':
      return values.set('usePassword', true) && values.setDefault('existingSecret', PASSWORD_SECRET);
    default:
      return false;
  }
};

const ofCluster: Mender = (values, mend) => {
  switch (mend.kind) {
    case 'volume':
      return values.set('persistence.enabled', true);
    case 'memory':
      return setMemory(values, 'redis', mend.bytes);
    case 'password':
      return values.set('usePassword', true) && values.setDefault('existingSecret', PASSWORD_SECRET);
    default:
      return false;
  }
};

const ofHa: Mender = (values, mend) => {
  switch (mend.kind) {
    case 'quorum':
      return values.set('sentinel.quorum', mend.quorum);
    case 'downAfter':
      return values.set('sentinel.config.down-after-milliseconds', mend.ms);
    case 'failoverTimeout':
      return values.set('sentinel.config.failover-timeout', mend.ms);
    case 'sentinels':
      return values.set('replicas', mend.count) && values.set('sentinel.quorum', mend.quorum);
    case 'replicas':
      return values.set('replicas', mend.count + 1);
    case 'volume':
      return values.set('persistentVolume.enabled', true);
    case 'password':
      return values.set('auth', true) && values.setDefault('existingSecret', PASSWORD_SECRET);
    case 'budget':
      return (
        values.set('podDisruptionBudget.maxUnavailable', mend.away) &&
        (values.reader.find('podDisruptionBudget.minAvailable') === null ||
          values.set('podDisruptionBudget.minAvailable', null))
      );
    case 'liveness':
      return values.set(`redis.${mend.probe ?? 'liveness'}Probe.failureThreshold`, mend.failures);
    case 'memory':
      return values.set('redis.resources.limits.memory', memoryQuantity(mend.bytes));
    case 'grace':
      return values.set('redis.terminationGracePeriodSeconds', mend.seconds);
    default:
      return false;
  }
};

const VOLUME_SIZE = '8Gi';
const EVERYTHING = '~* &* +@all';

/** It has no sentinels. */
const ofValkey: Mender = (values, mend) => {
  switch (mend.kind) {
    case 'replicas':
      return values.set('replica.enabled', true) && values.set('replica.replicas', mend.count);
    case 'memory':
      return values.set('resources.limits.memory', memoryQuantity(mend.bytes));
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

const ofValkey1: Mender = (values, mend) => {
  switch (mend.kind) {
    case 'quorum':
    case 'downAfter':
    case 'failoverTimeout':
      return ofBitnami(values, mend);
    case 'sentinels':
      return (
        values.reader.boolean('sentinel.enabled', false) &&
        values.set('sentinel.replicas', mend.count) &&
        values.set('sentinel.quorum', mend.quorum)
      );
    // This version counts the primary too.
    case 'replicas':
      return ofValkey(values, { ...mend, count: mend.count + 1 });
    default:
      return ofValkey(values, mend);
  }
};

const ofCloudPirates: Mender = (values, mend) => {
  const replicated = (pods: number): boolean =>
    values.reader.text('architecture', '') !== 'cluster' &&
    values.set('architecture', 'replication') &&
    values.set('replicaCount', pods);
  switch (mend.kind) {
    case 'quorum':
    case 'downAfter':
    case 'failoverTimeout':
    case 'password':
      return ofBitnami(values, mend);
    case 'sentinels':
      return (
        replicated(mend.count) && values.set('sentinel.enabled', true) && values.set('sentinel.quorum', mend.quorum)
      );
    case 'replicas':
      return replicated(mend.count + 1);
    case 'volume':
      return values.set('persistence.enabled', true);
    case 'budget':
      return (
        values.set('pdb.enabled', true) &&
        values.set('pdb.minAvailable', '') &&
        values.set('pdb.maxUnavailable', mend.away)
      );
    case 'liveness':
      return values.set(`${mend.probe ?? 'liveness'}Probe.failureThreshold`, mend.failures);
    case 'memory':
      return values.set('resources.limits.memory', memoryQuantity(mend.bytes));
    default:
      return false;
  }
};

const MENDERS: Readonly<Record<ChartKind, Mender>> = {
  redis: ofBitnami,
  older: ofOlder,
  cluster: ofCluster,
  ha: ofHa,
  valkey: ofValkey,
  valkey1: ofValkey1,
  cloudPirates: ofCloudPirates,
};
