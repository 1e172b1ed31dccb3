/**
 * The images that a Compose project builds. Other services and Dockerfiles may use them by name.
 *
 * Source: compose-spec, "build" and "image". A build without `image` is named `PROJECT-SERVICE`, or `PROJECT_SERVICE`
 * before Compose 2.
 */
import type { ReadText } from '../../../model/topology/topology.ts';
import { knownImage } from '../images/images.ts';
import { interpolate } from '../shell/interpolation.ts';
import { type YamlEntry, type YamlMap, entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { withExtended } from './composeExtends.ts';
import type { ComposeReader } from './composeReader.ts';
import { withLineNumber } from './otherFile.ts';
import { projectNameOf } from './sharedNetworks.ts';

/** Replaces the name of the project in an image's name, if the files do not show it. */
const ANY_PROJECT = '*';

const canonical = (image: string): string => image.replace(/^docker\.io\/(?:library\/)?|:latest$/g, '');

/** Returns the `build` entry that produces an image. An official image is always pulled. */
export const buildNamed = ({ builds }: ComposeReader, image: string): YamlEntry | undefined => {
  const [name, known] = [canonical(image), knownImage(image)];
  if (known !== null && known.isAssumed !== true) return undefined;
  const separators = /^[\w.-]{1,200}$/.test(name) ? [...name.matchAll(/[-_]/g)] : [];
  return [name, ...separators.map(({ index }) => ANY_PROJECT + name.slice(index))]
    .map((key) => builds.get(key))
    .find((build) => build !== undefined);
};

/** Records the project's builds in `reader`, and gives each to the services that use its image. */
export const withSharedBuilds = (reader: ComposeReader, tree: YamlMap, read: ReadText): YamlMap => {
  const section = tree.entries.get('services');
  if (section?.value.kind !== 'map') return tree;
  const scratch = reader.scratchReader();
  const expanded = (text: string): string => interpolate(text, scratch.valueOf).text;
  const services = [...section.value.entries].map(([name, entry]) => {
    const map = withExtended(scratch, tree, reader.file, name, entry, read);
    return { name, entry, map, image: expanded(textAt(map, 'image')), build: map.entries.get('build') };
  });
  for (const { name, image, build } of services) {
    if (build === undefined) continue;
    const project =
      scratch.valueOf('COMPOSE_PROJECT_NAME') || projectNameOf({ file: reader.file, tree }) || ANY_PROJECT;
    const names = image === '' ? [`${project}-${name}`, `${project}_${name}`] : [image];
    const tags = itemsAt(build.value, 'tags').map((tag) => expanded(textAt(tag)));
    for (const one of [...names, ...tags, `service:${name}`]) reader.builds.set(canonical(one), build);
  }
  const entries = new Map(
    services.map(({ name, entry, map, image, build }): [string, YamlEntry] => {
      const shared = build === undefined ? buildNamed(reader, image) : undefined;
      if (shared === undefined || entry.value.kind !== 'map') return [name, entry];
      const own = withLineNumber(shared, entryAt(map, 'image')?.line ?? entry.line);
      return [name, { ...entry, value: { ...entry.value, entries: new Map(entry.value.entries).set('build', own) } }];
    }),
  );
  return {
    ...tree,
    entries: new Map(tree.entries).set('services', { ...section, value: { ...section.value, entries } }),
  };
};
