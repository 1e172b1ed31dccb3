/**
 * Looks up the data that pods take from other Kubernetes objects: ConfigMap and Secret values, and the namespace.
 *
 * Invariant: a missing ConfigMap is an error, since its pods would not start. Secrets are often stored elsewhere, so a
 * missing Secret's password gets a placeholder and its other values are unknown.
 * Source: Kubernetes, "ConfigMaps", "Secrets" and "DNS for Services and Pods".
 */
import { said } from '../../../../engine/core/said.ts';
import { withLineOffset } from '../compose/composeProject.ts';
import { ComposeReader, FILE_LINES } from '../compose/composeReader.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import type { LocatedText } from '../sourceLocation.ts';
import { ASSUMED_PASSWORDS, type ReadText } from '../../../model/topology/topology.ts';
import { routine } from '../warnings.ts';
import { type YamlEntry, entryAt } from '../yamlTree.ts';
import { fromBase64 } from '../../../base/text/base64.ts';
import { type Manifest, readManifests } from './manifests.ts';

/** The value of a Secret that is not in the files. */
export class MissingSecret {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

export type ConfigObjectKind = 'ConfigMap' | 'Secret';

export interface ConfigObjectValue {
  readonly text: string;
  /** The source line of the value's key. */
  readonly line: number;
}

export class KubernetesObjects {
  readonly reader: ComposeReader;
  readonly manifests: readonly Manifest[];
  readonly namespace: string;

  /** `texts` are the contents of the files. Their DNS names may reveal the namespace if no manifest sets it. */
  constructor(reader: ComposeReader, manifests: readonly Manifest[], texts: readonly string[]) {
    this.reader = reader;
    this.manifests = manifests;
    const named = texts.map((text) => /\.([a-z0-9-]{1,63})\.svc\b/.exec(text)?.[1]).find((name) => name !== undefined);
    this.namespace =
      manifests.find(({ kind, namespace }) => kind === 'StatefulSet' && namespace !== '')?.namespace ??
      named ??
      'default';
  }

  /** Returns all values of a ConfigMap or Secret by key, or null if the object is not in the files. */
  textsOf(kind: ConfigObjectKind, name: string): ReadonlyMap<string, ConfigObjectValue> | null {
    const holders = this.manifests.filter((manifest) => manifest.kind === kind && manifest.name === name);
    if (holders.length === 0) return null;
    const sections: readonly (readonly [string, boolean])[] = [
      ['data', kind === 'Secret'],
      ['binaryData', true],
      ['stringData', false],
    ];
    return new Map(
      holders.flatMap((holder) =>
        sections.flatMap(([section, isEncoded]) => {
          const value = entryAt(holder.tree, section)?.value;
          return value?.kind !== 'map'
            ? []
            : [...value.entries].map(
                ([key, entry]) =>
                  [key, { line: entry.line, text: this.textOf(entry, `${section}.${key}`, isEncoded) }] as const,
              );
        }),
      ),
    );
  }

  /** Returns the value of one key of a ConfigMap or Secret, or null if it is missing and optional. */
  text(
    kind: ConfigObjectKind,
    name: string,
    key: string,
    at: LocatedText,
    isOptional: boolean,
  ): string | MissingSecret | null {
    const texts = this.textsOf(kind, name);
    const found = texts?.get(key);
    if (found !== undefined) return this.valueOf(kind, name, key, found);
    if (isOptional) return null;
    if (texts !== null) throw this.reader.errorAt(at, said`${kind} ${name} has no '${key}'`);
    if (kind === 'ConfigMap') throw this.missing(name, at);
    return new MissingSecret(name);
  }

  /**
   * Warns, and returns a placeholder for the password in a missing Secret. The actual password does not affect the run.
   */
  assumedPassword({ name }: MissingSecret, at: LocatedText): string {
    this.reader.warnAt(at, routine(said`Secret ${name} is not in these files; assuming that it has a password`));
    return ASSUMED_PASSWORDS.ofSecret;
  }

  /**
   * Returns a ConfigMap or Secret value for use in a variable or setting. `echo word | base64` adds a newline to a
   * Secret's value. That newline is stripped with a warning, since no configuration file can hold it.
   */
  valueOf(kind: ConfigObjectKind, name: string, key: string, { text, line }: ConfigObjectValue): string {
    const value = /^[^\r\n]*(?=[\r\n]+$)/.exec(text)?.[0];
    if (kind !== 'Secret' || value === undefined) return text;
    this.reader.warn(
      line,
      key,
      said`the value in Secret ${name} ends with a newline, which the simulation ignores; a real client that sends it may be rejected. Encode the value with 'echo -n'`,
    );
    return value;
  }

  missing(name: string, at: LocatedText): Error {
    return this.reader.errorAt(at, said`ConfigMap ${name} is not in these files; pass its file too`);
  }

  private textOf({ value, line }: YamlEntry, key: string, isEncoded: boolean): string {
    const text = value.kind === 'scalar' && value.value !== null ? String(value.value) : '';
    const decoded = isEncoded ? fromBase64(text) : text;
    if (decoded === null) throw this.reader.error(line, key, said`is not valid Base64 text`);
    return decoded;
  }
}

/** Creates the `KubernetesObjects` lookup for the manifests in `files`. Throws `ScenarioError`. */
export const objectsOf = (
  files: readonly DeploymentFile[],
  read: ReadText,
  manifests: readonly Manifest[] = readManifests(files),
): KubernetesObjects => {
  const placed = manifests.map((manifest) => ({
    ...manifest,
    tree: withLineOffset(manifest.tree, files.findIndex(({ file }) => file === manifest.file) * FILE_LINES),
  }));
  return new KubernetesObjects(
    new ComposeReader(
      files.map(({ file }) => file),
      read,
      {},
    ),
    placed,
    files.map(({ text }) => text),
  );
};
