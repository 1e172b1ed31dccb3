/**
 * Maps a finding to a file and line. A finding's `where` names a file, and a Compose service or a pod in it. The result
 * is the line of the setting that the finding is about. If the file lacks that setting, the result is the first line of
 * the service or workload.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { DeploymentFile } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { type YamlValue, entryAt, readYamlDocuments, textAt } from '../../../sim/inputs/importers/yamlTree.ts';
import type { ReadText } from '../../../sim/model/topology/topology.ts';

/** A line of a file, counted from 1. The path is relative to the current folder, or absolute. */
export interface Location {
  readonly file: string;
  readonly line: number;
}

/**
 * Maps finding IDs to a pattern for the setting that the finding is about. The setting may be written as a Redis
 * directive, an environment variable or a Helm chart value.
 */
const SETTINGS: readonly (readonly [rule: RegExp, setting: RegExp])[] = [
  [/^quorum-/, /quorum|sentinel\s+monitor/i],
  [/^down-after-/, /down.?after/i],
  [/^failover-timeout-/, /failover.?timeout/i],
  [/^slow-dns-/, /MASTER_HOST|PRIMARY_HOST|sentinel\s+monitor/i],
  [/^min-replicas-/, /min.?(?:replicas|slaves).?to.?write/i],
  [/^max-lag-/, /max.?lag|min.?(?:replicas|slaves).?to.?write/i],
  [/^node-timeout-/, /node.?timeout/i],
  [/^aof-not-synced$/, /appendfsync/i],
  [/^server-is-not-/, /(?:redis|valkey)-server/],
  [/^update-overlaps-/, /strategy\s*:/i],
  [/^only-replicas-of-priority-/, /(?:replica|slave).?priority/i],
  [/^renamed-command$/, /rename-command\W+(?:CONFIG|SLAVEOF|CLIENT|EXEC|INFO|PING)|DISABLE_COMMANDS|disableCommands/i],
  [/^empty-password$/, /ALLOW_EMPTY_PASSWORD|protected-mode|^\s*(?:auth|usePassword)\s*:/],
  [/^no-restart-policy$/, /^\s*restart(?:_policy)?\s*:/],
  [/^no-volume$/, /^\s*(?:persistence|persistentVolume|dataStorage|tmpfs|-?\s*emptyDir)\s*:/],
  [/^restarts-empty$/, /appendonly|AOF_ENABLED/],
  [/^memory-limit-/, /maxmemory\s|mem_limit|^\s*limits\s*:/],
  [/^pods-pinned-/, /nodeName|nodeSelector|nodeAffinity/],
  [/^pods-may-share-/, /AntiAffinity/],
  [/^disruption-budget-/, /^\s*(?:pdb|podDisruptionBudget|maxUnavailable|minAvailable)\s*:/],
  [/^probe-ends-/, /livenessProbe/],
];

/** The lines `from` up to but excluding `to` of a file. */
interface Section extends DeploymentFile {
  readonly from: number;
  readonly to: number;
}

const ORIGIN = /^(.*?)(?:: (?:services\.(\S+)|pod (\S+)))?$/s;
const WORKLOAD = /^(?:StatefulSet|Deployment|Pod|Redis\w*|HelmRelease|Application|HelmChart)$/;

/** Resolves the origin of a finding or process, such as `compose.yaml: services.redis`, to a file and line. */
export class Locator {
  private readonly files: readonly DeploymentFile[];
  private readonly read: ReadText;
  private readonly documents: Map<string, readonly YamlValue[]> = new Map();

  /** `read` loads any further files that the deployment's `files` refer to. */
  constructor(files: readonly DeploymentFile[], read: ReadText) {
    this.files = files;
    this.read = read;
  }

  /**
   * Returns the location of `origin`, preferring the setting that the finding with the ID `rule` is about. Falls back
   * to the deployment's first file if the origin names no readable file.
   */
  locate(origin: string, rule: string = ''): Location {
    const [, path = '', service, pod] = ORIGIN.exec(origin) ?? [];
    const named = this.fileNamed(path);
    const sections = service === undefined ? this.podSections(named, pod) : this.serviceSections(named, service);
    const [, setting] = SETTINGS.find(([ids]) => ids.test(rule)) ?? [];
    const find = (pattern: RegExp) => (section: Section) => linesMatching(section, pattern).slice(0, 1);
    const [found] = [
      ...(setting === undefined ? [] : sections.flatMap(find(setting))),
      ...sections.filter(({ file }) => file === named.file).flatMap(find(/\w/)),
      ...sections.flatMap(find(/\w/)),
    ];
    return found ?? { file: named.file, line: 1 };
  }

  private fileNamed(path: string): DeploymentFile {
    const known = (name: string): DeploymentFile | undefined => this.files.find(({ file }) => file === name);
    // The origin of a cluster node lists two files: its nodes.conf, then its redis.conf.
    const given = known(path) ?? known(path.split(', ').at(-1) ?? '');
    if (given !== undefined) return given;
    try {
      return { file: path, text: this.read(path) };
    } catch (error) {
      if (error instanceof ScenarioError) return this.files[0] ?? { file: path, text: '' };
      throw error;
    }
  }

  /** Returns the definitions of a Compose service in the base and override files, highest precedence first. */
  private serviceSections(named: DeploymentFile, service: string): readonly Section[] {
    const later = this.files.slice(this.files.indexOf(named) + 1);
    const end = later.findIndex(({ isChange }) => isChange !== true);
    return [named, ...(end < 0 ? later : later.slice(0, end))].toReversed().flatMap((file) => {
      const entry = entryAt(this.documentsOf(file)[0], 'services', service);
      if (entry === null) return [];
      const lines = file.text.split('\n');
      const depth = depthOf(lines[entry.line - 1] ?? '');
      const next = lines.findIndex((text, index) => index >= entry.line && isCode(text) && depthOf(text) <= depth);
      return [{ ...file, from: entry.line, to: next < 0 ? Infinity : next + 1 }];
    });
  }

  /**
   * Returns the sections to search for a pod's settings, in order. For Kubernetes manifests, these are the manifest of
   * the pod's workload and then the whole file. For Helm values, they are all the values files, the last one first.
   */
  private podSections(named: DeploymentFile, pod: string | undefined): readonly Section[] {
    const whole = (file: DeploymentFile): Section => ({ ...file, from: 1, to: Infinity });
    const documents = pod === undefined ? [] : this.documentsOf(named);
    const workloads = documents
      .map((tree, index) => ({ tree, name: textAt(tree, 'metadata', 'name'), to: documents[index + 1]?.line }))
      .filter(({ tree }) => WORKLOAD.test(textAt(tree, 'kind')))
      .map((one) => ({ ...one, fit: fitOf(one.name, pod ?? '') }))
      .sort((left, right) => right.fit - left.fit);
    const [workload] = workloads;
    if (workload !== undefined)
      return [{ ...named, from: workload.tree.line, to: workload.to ?? Infinity }, whole(named)];
    return (pod === undefined || !this.files.includes(named) ? [named] : this.files.toReversed()).map(whole);
  }

  private documentsOf({ file, text }: DeploymentFile): readonly YamlValue[] {
    const documents = this.documents.get(file) ?? readYamlDocuments(text, file);
    this.documents.set(file, documents);
    return documents;
  }
}

/** Scores how well a workload's name matches a pod's. Pods of a rendered chart are named without the release name. */
const fitOf = (name: string, pod: string): number => {
  const set = pod.replace(/-\d+$/, '');
  if (name === set || name === pod) return Infinity;
  return pod.includes(name) || name.endsWith(set.replace(/^[^-]*/, '') || set) ? name.length : 0;
};

const depthOf = (line: string): number => line.search(/\S/);
const isCode = (line: string): boolean => !/^\s*(?:#|$)/.test(line);

const linesMatching = ({ file, text, from, to }: Section, pattern: RegExp): readonly Location[] =>
  text
    .split('\n')
    .slice(from - 1, to - 1)
    .flatMap((line, index) => (isCode(line) && pattern.test(line) ? [{ file, line: from + index }] : []));
