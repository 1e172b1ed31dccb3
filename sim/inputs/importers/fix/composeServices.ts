/**
 * Editable views of Compose services. A service may be defined by the service that it extends, its own file, and
 * override files.
 */
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { knownImage } from '../images/images.ts';
import { interpolate } from '../shell/interpolation.ts';
import type { EditableContainer } from './editContainer.ts';
import { YamlEdit } from './yamlEdit.ts';
import { serviceOf } from '../roles.ts';
import type { ProcessSpec } from '../../../model/topology/topology.ts';

const EXTENDS_MAX = 16;

export class EditableService implements EditableContainer {
  readonly name: string;
  readonly image: EditableContainer['image'];
  /** The YAML document that first defines the service. */
  readonly document: YamlEdit;
  private readonly documents: readonly YamlEdit[];
  /** The definitions that make up the service. Later layers override earlier ones. */
  private readonly layers: readonly YamlEdit[];

  /** Collects the service's definitions from `documents`, the files of its Compose project. */
  constructor(name: string, document: YamlEdit, documents: readonly YamlEdit[]) {
    this.name = name;
    this.document = document;
    this.documents = documents;
    this.layers = documents.flatMap((edit) => layersOf(edit, name, EXTENDS_MAX));
    this.image = this.at('build').has() ? null : imageNamed(this.at('image').scalar() ?? '');
  }

  /**
   * Returns an editor for the effective value at `path`. If no layer sets it, the editor points into the service's own
   * definition.
   */
  at(...path: readonly string[]): YamlEdit {
    return (this.layers.findLast((layer) => layer.has(path)) ?? this.own).at(...path);
  }

  /** The service's own definition, without the service that it extends. */
  get own(): YamlEdit {
    return this.document.at('services', this.name);
  }

  get entrypoint(): YamlEdit {
    return this.at('entrypoint');
  }

  get command(): YamlEdit {
    return this.at('command');
  }

  get files(): readonly YamlEdit[] {
    return this.layers
      .flatMap((layer) => layer.items(['configs']))
      .flatMap((item) =>
        this.documents.map((document) =>
          document.at('configs', item.scalar() ?? item.scalar(['source']) ?? '', 'content'),
        ),
      )
      .filter((content) => content.has());
  }

  variable(name: string): string | null {
    const found = this.entryOf(name);
    return found === null ? null : (found.entry.scalar()?.slice(found.prefix.length) ?? `\${${name}}`);
  }

  setVariable(name: string, value: string): boolean {
    const found = this.entryOf(name);
    if (found !== null) return found.entry.rewrite([], found.prefix + value);
    const environment = this.own.at('environment');
    return environment.isList() ? environment.append([], `${name}=${value}`) : environment.set([name], value);
  }

  removeVariable(name: string): boolean {
    return this.entryOf(name)?.entry.remove([]) ?? true;
  }

  /** Finds a variable's effective entry in `environment`, which may be a list of `NAME=value` or a map. */
  private entryOf(name: string): { readonly entry: YamlEdit; readonly prefix: string } | null {
    const entries = this.layers.flatMap((layer) => [
      ...layer
        .items(['environment'])
        .filter((item) => item.scalar()?.startsWith(`${name}=`))
        .map((entry) => ({ entry, prefix: `${name}=` })),
      ...(layer.keys(['environment']).includes(name) ? [{ entry: layer.at('environment', name), prefix: '' }] : []),
    ]);
    return entries.at(-1) ?? null;
  }
}

/** Identifies an image by name, ignoring a registry or tag that is a variable without a default. */
const imageNamed = (text: string): EditableContainer['image'] =>
  knownImage(interpolate(text, () => undefined).text.replace(/^\/|:$/g, ''));

const layersOf = (document: YamlEdit, name: string, depth: number): readonly YamlEdit[] => {
  const own = document.at('services', name);
  const base = own.has(['extends', 'file']) ? null : (own.scalar(['extends']) ?? own.scalar(['extends', 'service']));
  return [...(base === null || depth === 0 ? [] : layersOf(document, base, depth - 1)), ...(own.has() ? [own] : [])];
};

/** Returns the editable services of all `projects`. A project is the files of one `docker compose` invocation. */
export const servicesOf = (
  projects: readonly { readonly files: readonly DeploymentFile[] }[],
  editOf: (file: string) => YamlEdit,
): readonly EditableService[] =>
  projects.flatMap(({ files }) => {
    const documents = files.map(({ file }) => editOf(file));
    return documents.flatMap((document, index) =>
      document
        .keys(['services'])
        .filter((name) => !documents.slice(0, index).some((earlier) => earlier.has(['services', name])))
        .map((name) => new EditableService(name, document, documents)),
    );
  });

/** Whether one of these servers is built from a Dockerfile, so that a change may need a new image. */
export const isBuilt = (files: readonly DeploymentFile[], servers: readonly ProcessSpec[]): boolean => {
  const editOf = (name: string): YamlEdit => YamlEdit.of(files.find(({ file }) => file === name)?.text ?? '');
  return servicesOf([{ files }], editOf).some(
    (service) => servers.map(serviceOf).includes(service.name) && service.at('build').has(),
  );
};
