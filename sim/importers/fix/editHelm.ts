/**
 * Makes changes in the values of a chart, by the keys that this chart has for them. Of several files the one is changed
 * that has the last word.
 */
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { type Chart, findChart } from '../helm/helmChart.ts';
import { HelmReader } from '../helm/helmReader.ts';
import { COMMON_CONFIGURATION } from '../helm/helmValues.ts';
import type { ChartKind } from '../helm/knownCharts.ts';
import { readValues } from '../helm/valuesFiles.ts';
import { type Mend, PASSWORD_SECRET, memoryQuantity, replaces } from './mend.ts';
import { YamlEdit } from './yamlEdit.ts';

/**
 * The changed files; null: the change is impossible in values of this chart. `chart`: if missing, the values tell it.
 */
export const editHelm = (
  files: readonly DeploymentFile[],
  mend: Mend,
  chart: Chart | null = findChart(readValues(files)),
): readonly DeploymentFile[] | null => {
  if (chart === null) return null;
  const values = new ValuesEdit(files, chart);
  return MENDERS[chart.kind](values, mend)
    ? files.map((file, index) => ({ ...file, text: values.textOf(index) }))
    : null;
};

/** All files of values as one. */
class ValuesEdit {
  private readonly edits: readonly YamlEdit[];
  private readonly texts: readonly string[];
  private readonly changed: Set<YamlEdit> = new Set();
  readonly chart: Chart;

  constructor(files: readonly DeploymentFile[], chart: Chart) {
    this.texts = files.map(({ text }) => text);
    this.edits = this.texts.map((text) => new YamlEdit(text));
    this.chart = chart;
  }

  textOf(index: number): string {
    const edit = this.edits[index];
    return edit !== undefined && this.changed.has(edit) ? edit.toString() : (this.texts[index] ?? '');
  }

  /** `path`: with the names of the charts for Redis. */
  scalar(path: string): string | null {
    return this.edits.findLast((edit) => edit.has(this.at(path)))?.scalar(this.at(path)) ?? null;
  }

  set(path: string, value: unknown): boolean {
    const at = this.at(path);
    const edit =
      this.edits.findLast((one) => one.has(at)) ??
      this.edits.findLast((one) => one.map(this.at('')) !== null) ??
      this.edits.at(-1);
    if (edit === undefined || !edit.set(at, value)) return false;
    this.changed.add(edit);
    return true;
  }

  /**
   * Adds a line to a text of directives, in the place of one with the same name. `byDefault`: what the chart has if
   * nothing is said.
   */
  configure(path: string, line: string, byDefault: string): boolean {
    const known = this.scalar(path) ?? byDefault;
    const lines = known.split('\n').filter((one) => one !== '' && !replaces(line.split(' '), one));
    return this.set(path, [...lines, line, ''].join('\n'));
  }

  /** The same for a list of directives. */
  append(path: string, line: string): boolean {
    const name = line.split(' ', 1)[0] ?? '';
    const known = new HelmReader(this.chart.place).texts(path);
    return this.set(path, [...known.filter((one) => !one.trim().toLowerCase().startsWith(`${name} `)), line]);
  }

  private at(path: string): readonly string[] {
    const { rootPath, spelled } = this.chart.place;
    return [rootPath, ...spelled(path).split('.')].filter((key) => key !== '');
  }
}

type Mender = (values: ValuesEdit, mend: Mend) => boolean;

/** Directives and the append-only file, which charts keep in one text. */
const lineOf = (mend: Mend): string | null =>
  mend.kind === 'directive' ? mend.words.join(' ') : mend.kind === 'appendOnly' ? 'appendonly yes' : null;

const ofBitnami: Mender = (values, mend) => {
  const line = lineOf(mend);
  const hasSentinels = values.scalar('sentinel.enabled') === 'true';
  if (line !== null) return values.configure('commonConfiguration', line, COMMON_CONFIGURATION);
  const isStandalone = values.scalar('architecture') === 'standalone';
  const inDataPods = (path: string, value: unknown): boolean =>
    (hasSentinels ? ['replica'] : isStandalone ? ['master'] : ['master', 'replica']).every((section) =>
      values.set(`${section}.${path}`, value),
    );
  switch (mend.kind) {
    case 'quorum':
      return values.set('sentinel.quorum', mend.quorum);
    case 'downAfter':
      return values.set('sentinel.downAfterMilliseconds', mend.ms);
    case 'failoverTimeout':
      return values.set('sentinel.failoverTimeout', mend.ms);
    // Each pod has a sentinel, so there are as many pods as sentinels.
    case 'sentinels':
      return (
        values.set('sentinel.enabled', true) &&
        values.set('replica.replicaCount', mend.count) &&
        values.set('sentinel.quorum', mend.quorum)
      );
    case 'replicas':
      return values.set('replica.replicaCount', mend.count + (hasSentinels ? 1 : 0));
    // With sentinels the chart counts all pods as replicas.
    case 'volume':
      return (
        values.set('replica.persistence.enabled', true) &&
        (hasSentinels || values.set('master.persistence.enabled', true))
      );
    case 'password':
      return values.set('auth.enabled', true) && values.set('auth.existingSecret', PASSWORD_SECRET);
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
      return inDataPods('resources.limits.memory', memoryQuantity(mend.bytes));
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
  const line = lineOf(mend);
  const hasSentinels = values.scalar('sentinel.enabled') === 'true';
  if (line !== null) return values.configure('configmap', line, COMMON_CONFIGURATION);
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
      return (
        values.set('slave.persistence.enabled', true) &&
        (hasSentinels || values.set('master.persistence.enabled', true))
      );
    case 'password':
      return values.set('usePassword', true) && values.set('existingSecret', PASSWORD_SECRET);
    default:
      return false;
  }
};

const ofCluster: Mender = (values, mend) => {
  const line = lineOf(mend);
  if (mend.kind === 'appendOnly') return values.set('redis.useAOFPersistence', 'yes');
  if (line !== null) return values.configure('redis.configmap', line, '');
  switch (mend.kind) {
    case 'volume':
      return values.set('persistence.enabled', true);
    case 'memory':
      return values.set('redis.resources.limits.memory', memoryQuantity(mend.bytes));
    case 'password':
      return values.set('usePassword', true) && values.set('existingSecret', PASSWORD_SECRET);
    default:
      return false;
  }
};

const ofHa: Mender = (values, mend) => {
  switch (mend.kind) {
    case 'directive': {
      const [name = '', ...words] = mend.words;
      const known = values.scalar(`redis.config.${name}`);
      const kept = known === null || replaces(mend.words, `${name} ${known}`) ? [] : [known];
      return values.set(`redis.config.${name}`, [...kept, ...words].join(' '));
    }
    case 'appendOnly':
      return values.set('redis.config.appendonly', 'yes');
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
      return values.set('auth', true) && values.set('existingSecret', PASSWORD_SECRET);
    case 'budget':
      return values.set('podDisruptionBudget.maxUnavailable', mend.away);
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
  const line = lineOf(mend);
  if (line !== null) return values.configure('valkeyConfig', line, '');
  switch (mend.kind) {
    case 'replicas':
      return values.set('replica.enabled', true) && values.set('replica.replicas', mend.count);
    case 'memory':
      return values.set('resources.limits.memory', memoryQuantity(mend.bytes));
    case 'volume':
      return values.set('dataStorage.enabled', true) && values.set('dataStorage.requestedSize', VOLUME_SIZE);
    case 'password':
      return (
        values.set('auth.enabled', true) &&
        values.set('auth.aclUsers.default.permissions', EVERYTHING) &&
        values.set('auth.usersExistingSecret', PASSWORD_SECRET)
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
        values.scalar('sentinel.enabled') === 'true' &&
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
  const line = lineOf(mend);
  if (line !== null)
    return values.chart.product === 'redis'
      ? values.configure('extraConfig', line, '')
      : values.append('config.extraConfig', line);
  const replicated = (pods: number): boolean =>
    values.scalar('architecture') !== 'cluster' &&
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
      return values.set('livenessProbe.failureThreshold', mend.failures);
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
