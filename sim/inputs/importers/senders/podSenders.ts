/** Lists the scripts of the containers that run no server, in Kubernetes manifests and in the values of charts. */
import { serversIn } from '../kubernetes/podServers.ts';
import { WORKLOAD_KINDS } from '../kubernetes/workloads.ts';
import { formatLocation } from '../sourceLocation.ts';
import { type YamlValue, entryAt, flattenToText, itemsAt, textAt } from '../yamlTree.ts';
import type { SendingScript } from './sender.ts';

export interface YamlDocument {
  readonly file: string;
  readonly tree: YamlValue;
}

const STARTS_SERVER = /(?:redis(?:-stack)?|valkey)-(?:server|sentinel)|\/opt\/bitnami\/scripts\//;
/** Matches the keys of chart values that hold objects or containers as text, for Helm to render. */
const TEMPLATED = /^(?:extra(?:Deploy|Objects|Manifests|(?:Init)?Containers)|initContainers|sidecars)$/;

const lineOf = (container: YamlValue | undefined): string =>
  ['command', 'args'].flatMap((key) => itemsAt(container, key).map((word) => textAt(word))).join(' ');

const hooksOf = (object: YamlValue | undefined): readonly string[] =>
  textAt(object, 'metadata', 'annotations', 'helm.sh/hook')
    .toLowerCase()
    .split(',')
    .map((hook) => hook.trim());

/** Whether a deployment creates no pod of this object. `scaled` names the objects that an autoscaler may start. */
const isIdle = (object: YamlValue, scaled: ReadonlySet<string>): boolean => {
  const spec = entryAt(object, 'spec')?.value;
  const job = entryAt(spec, 'jobTemplate', 'spec')?.value ?? spec;
  // Kueue resumes the Jobs of its queues.
  const isQueued = textAt(object, 'metadata', 'labels', 'kueue.x-k8s.io/queue-name') !== '';
  const kind = textAt(object, 'kind');
  return (
    hooksOf(object).every((hook) => hook.startsWith('test')) ||
    textAt(object, 'metadata', 'annotations', 'argocd.argoproj.io/hook') === 'Skip' ||
    (/^(?:Cron)?Job$/.test(kind)
      ? (!isQueued && [spec, job].some((one) => textAt(one, 'suspend') === 'true')) ||
        ['parallelism', 'completions'].some((key) => textAt(job, key) === '0')
      : WORKLOAD_KINDS.includes(kind) &&
        textAt(spec, 'replicas') === '0' &&
        !scaled.has(textAt(object, 'metadata', 'name')))
  );
};

/** Whether every upgrade or sync runs this object again. A finished Job stays, unless it is a hook or expires. */
const isRepeated = (object: YamlValue | undefined): boolean =>
  hooksOf(object).some((hook) => hook.endsWith('upgrade')) ||
  /Sync\b/.test(textAt(object, 'metadata', 'annotations', 'argocd.argoproj.io/hook')) ||
  textAt(object, 'spec', 'ttlSecondsAfterFinished') !== '';

const childrenOf = (value: YamlValue, key: string): readonly (readonly [key: string, value: YamlValue])[] =>
  value.kind === 'list'
    ? value.items.map((item) => [key, item])
    : value.kind === 'map'
      ? [...value.entries].map(([name, entry]) => [name, entry.value])
      : [];

/** `isChart` means that a chart's model includes what the chart's own containers in its servers' pods do. */
export const podSenders = (documents: readonly YamlDocument[], isChart: boolean): readonly SendingScript[] => {
  const files = documents
    .filter(({ tree }) => textAt(tree, 'kind') === 'ConfigMap')
    .flatMap(({ tree }) => childrenOf(entryAt(tree, 'data')?.value ?? tree, ''));
  const withScripts = (line: string): string => {
    const words = new Set(line.split(/[^\w.-]+/));
    return [line, ...files.flatMap(([name, text]) => (words.has(name) ? textAt(text) : []))].join('\n');
  };
  const isServer = (container: YamlValue): boolean => {
    const script = withScripts(lineOf(container));
    return STARTS_SERVER.test(script) || !/(?:redis|valkey)-cli/.test(script);
  };
  const scaled = new Set(documents.map(({ tree }) => textAt(tree, 'spec', 'scaleTargetRef', 'name')));
  const senders: SendingScript[] = [];
  const visit = (
    file: string,
    key: string,
    value: YamlValue,
    outer: YamlValue | undefined,
    mayBeModelled: boolean,
  ): void => {
    const object = textAt(value, 'kind') !== '' && entryAt(value, 'metadata') !== null ? value : outer;
    if (object === value && isIdle(value, scaled)) return;
    const own = textAt(value, 'name');
    const add = (line: string, repeats: boolean): void =>
      void senders.push({
        name: textAt(object, 'metadata', 'name') || own,
        origin: formatLocation({ line: value.line, key: own === '' ? key : `${key}.${own}` }, file),
        script: withScripts(line),
        environment: flattenToText(entryAt(value, 'env')?.value),
        isRepeated: repeats,
        mayBeModelled,
      });
    if (value.kind === 'scalar' && TEMPLATED.test(key)) add(textAt(value).replace(/[[\],]|\n +- /g, ' '), false);
    if (value.kind === 'map' && /(?:ontainers|sidecars)$/.test(key)) {
      add(lineOf(value), isRepeated(object));
      for (const hook of ['postStart', 'preStop']) add(lineOf(entryAt(value, 'lifecycle', hook, 'exec')?.value), false);
      return;
    }
    // The importer interprets the servers of a pod. Of its init containers, it keeps only the files and the waits.
    const servers: readonly YamlValue[] = serversIn(value).filter(isServer);
    for (const [name, child] of childrenOf(value, key)) {
      const parts = name === 'containers' ? childrenOf(child, name).map(([, one]) => one) : [child];
      for (const part of parts)
        if (!servers.includes(part)) visit(file, name, part, object, mayBeModelled || (isChart && servers.length > 0));
    }
  };
  for (const { file, tree } of documents) visit(file, '', tree, undefined, false);
  return senders;
};
