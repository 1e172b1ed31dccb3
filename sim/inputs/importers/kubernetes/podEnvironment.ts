/**
 * The variables of a pod's container.
 *
 * Source: Kubernetes, "Define Environment Variables for a Container", "Define Dependent Environment Variables" and
 * "Expose Pod Information to Containers Through Environment Variables".
 */
import { said } from '../../../../engine/core/said.ts';
import { knownImage } from '../images/images.ts';
import { omitted } from '../omitted.ts';
import type { LocatedText } from '../sourceLocation.ts';
import { mayNamePassword } from '../../../model/secrets/secretNames.ts';
import { type YamlMap, type YamlValue, entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { type ConfigObjectKind, type KubernetesObjects, MissingSecret } from './kubernetesObjects.ts';
import { commandOf } from './podServers.ts';
import type { WorkloadPod } from './workloads.ts';
import { OWN_INDEX } from '../../../model/topology/startScript.ts';

export type Environment = ReadonlyMap<string, LocatedText>;

/** Reads a container's variables from `envFrom` and `env`. `path` identifies the container in messages. */
export const environmentOf = (
  objects: KubernetesObjects,
  container: YamlMap,
  path: string,
  pod: WorkloadPod,
): Environment => {
  const found = new Map<string, LocatedText>();
  const put = (name: string, line: number, text: string): void => {
    found.set(name, objects.reader.locate<LocatedText>({ line, key: `${path}.env.${name}`, text }));
  };
  for (const source of itemsAt(container, 'envFrom')) {
    for (const [field, kind] of [
      ['configMapRef', 'ConfigMap'],
      ['secretRef', 'Secret'],
    ] as const) {
      const name = textAt(source, field, 'name');
      const texts = name === '' ? null : objects.textsOf(kind, name);
      const at = { line: source.line, key: `${path}.envFrom`, text: name };
      if (name !== '' && texts === null && textAt(source, field, 'optional') !== 'true') {
        if (kind === 'ConfigMap') throw objects.missing(name, at);
        objects.reader.unknown.add(at.key);
        const passwords = passwordVariables(objects, container).filter((one) =>
          one.startsWith(textAt(source, 'prefix')),
        );
        for (const password of passwords)
          put(password, source.line, objects.assumedPassword(new MissingSecret(name), at));
        if (passwords.length === 0)
          objects.reader.warnAt(at, said`Secret ${name} is not in these files, so its variables are not set`);
      }
      for (const [key, held] of texts ?? [])
        put(`${textAt(source, 'prefix')}${key}`, source.line, objects.valueOf(kind, name, key, held));
    }
  }
  for (const item of itemsAt(container, 'env')) {
    const name = textAt(item, 'name');
    if (name === '') throw objects.reader.error(item.line, `${path}.env`, said`must be a list of name/value pairs`);
    const text =
      entryAt(item, 'valueFrom') === null
        ? expanded(textAt(item, 'value'), found)
        : resolveValueFrom(objects, item, `${path}.env.${name}`, pod);
    if (text !== null) put(name, item.line, text);
    else objects.reader.unknown.add(`${path}.env.${name}`);
  }
  return found;
};

/** Returns the password variables that the container's command, a ConfigMap script or the image may read. */
const passwordVariables = (objects: KubernetesObjects, container: YamlMap): readonly string[] => {
  const scripts = objects.manifests
    .filter(({ kind }) => kind === 'ConfigMap')
    .flatMap(({ name }) => [...(objects.textsOf('ConfigMap', name)?.values() ?? [])].map(({ text }) => text));
  const used = [commandOf(container), ...scripts].flatMap((text) =>
    [...text.matchAll(/\$[{(]?([A-Za-z_]\w*)/g)].map(([, name = '']) => name),
  );
  const { kind, product = '' } = knownImage(textAt(container, 'image')) ?? {};
  const isOpen = itemsAt(container, 'env').some((item) => textAt(item, 'name') === 'ALLOW_EMPTY_PASSWORD');
  const ofImage = kind === undefined || kind === 'official' || isOpen ? [] : [`${product.toUpperCase()}_PASSWORD`];
  return [...new Set([...used.filter(mayNamePassword), ...ofImage])];
};

/** Expands `$(NAME)` for variables that are already defined. `$$(NAME)` is an escape for a literal `$(NAME)`. */
export const expanded = (text: string, variables: Environment): string =>
  text.replace(/\$(\$)?\(([\w.-]+)\)/g, (whole, escaped: string | undefined, name: string) =>
    escaped === undefined ? (variables.get(name)?.text ?? whole) : whole.slice(1),
  );

/** Resolves a variable's `valueFrom`. Returns null if the value is unknown. */
const resolveValueFrom = (
  objects: KubernetesObjects,
  item: YamlValue,
  key: string,
  pod: WorkloadPod,
): string | null => {
  const at = { line: item.line, key, text: '' };
  for (const [field, kind] of [
    ['configMapKeyRef', 'ConfigMap'],
    ['secretKeyRef', 'Secret'],
  ] as const satisfies readonly (readonly [string, ConfigObjectKind])[]) {
    const reference = entryAt(item, 'valueFrom', field)?.value;
    if (reference === undefined) continue;
    const [name, part] = [textAt(reference, 'name'), textAt(reference, 'key')];
    const held = objects.text(kind, name, part, at, textAt(reference, 'optional') === 'true');
    if (!(held instanceof MissingSecret)) return held;
    if ([textAt(item, 'name'), part].some(mayNamePassword)) return objects.assumedPassword(held, at);
    objects.reader.warnAt(
      at,
      omitted('file', said`comes from the Secret ${name}, which is not in these files, so it is not set`),
    );
    return null;
  }
  return podField(objects, textAt(item, 'valueFrom', 'fieldRef', 'fieldPath'), at, pod);
};

/** Resolves a field of the downward API. Warns and returns null if its value is unknown. */
export const podField = (
  objects: KubernetesObjects,
  field: string,
  at: LocatedText,
  pod: WorkloadPod,
): string | null => {
  const fields: Readonly<Record<string, string>> = {
    "metadata.labels['apps.kubernetes.io/pod-index']": new RegExp(`-(\\d+|${OWN_INDEX})$`).exec(pod.name)?.[1] ?? '0',
    "metadata.labels['statefulset.kubernetes.io/pod-name']": pod.name,
    'metadata.name': pod.name,
    'metadata.namespace': objects.namespace,
    'status.podIP': pod.address,
    'status.hostIP': pod.address,
    'spec.nodeName': `node-of-${pod.name}`,
  };
  const text = Object.hasOwn(fields, field) ? fields[field] : undefined;
  if (text !== undefined) return text;
  objects.reader.warnAt(at, said`has a value that is only known in the running pod, so it is not set`);
  return null;
};
