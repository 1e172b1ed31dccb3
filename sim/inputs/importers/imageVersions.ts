/**
 * Chooses the simulated version of each server: from its image tag, or the version that the user selects for all
 * servers.
 *
 * Source: the images' tags. A tag with only a major version means its last minor release; `latest` means the newest.
 */
import { VERSION_NAMES, type VersionName } from '../../../engine/index.ts';
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import type { KnownImage } from './images/images.ts';
import type { ProcessSpec, Topology } from '../../model/topology/topology.ts';
import { VERSION_DEFAULT } from '../../model/topology/topology.ts';
import { olderNotes, versionNotes } from './versionNotes.ts';

export type TaggedImage = Pick<KnownImage, 'product' | 'tag'>;

const TITLES: Readonly<Record<VersionName, string>> = {
  'redis-6.2': 'Redis 6.2',
  'redis-7.0': 'Redis 7.0',
  'redis-7.2': 'Redis 7.2',
  'redis-7.4': 'Redis 7.4',
  'redis-8.2': 'Redis 8.2',
  'redis-8.8': 'Redis 8.8',
  'valkey-8': 'Valkey 8',
  'valkey-8.1': 'Valkey 8.1',
  'valkey-9': 'Valkey 9',
};

interface Tag {
  readonly product: KnownImage['product'];
  readonly tag: RegExp;
  readonly version: VersionName;
}

/**
 * Maps image tags to the nearest supported version, chosen by RDB compatibility: Redis 8.4 has the format of 8.2, and
 * 8.6 a newer one. The first row that matches applies.
 */
const TAGS: readonly Tag[] = [
  { product: 'redis', tag: /^[2-6](?:\.|$|-)/, version: 'redis-6.2' },
  { product: 'redis', tag: /^7\.0(?:\.|$|-)/, version: 'redis-7.0' },
  { product: 'redis', tag: /^7\.[12](?:\.|$|-)/, version: 'redis-7.2' },
  { product: 'redis', tag: /^7(?:\.|$|-)/, version: 'redis-7.4' },
  { product: 'redis', tag: /^8\.[0-5](?:\.|$|-)/, version: 'redis-8.2' },
  { product: 'redis', tag: /^(?:[89]|\d\d)(?:\.|$|-)/, version: 'redis-8.8' },
  { product: 'valkey', tag: /^7(?:\.|$|-)/, version: 'redis-7.2' },
  { product: 'valkey', tag: /^8\.0(?:\.|$|-)/, version: 'valkey-8' },
  { product: 'valkey', tag: /^8(?:\.|$|-)/, version: 'valkey-8.1' },
  { product: 'valkey', tag: /^(?:9|\d\d)(?:\.|$|-)/, version: 'valkey-9' },
];

const NEWEST: Readonly<Record<KnownImage['product'], VersionName>> = { redis: 'redis-8.8', valkey: 'valkey-9' };

const tagOf = ({ product, tag }: TaggedImage): Tag | undefined =>
  TAGS.find((candidate) => candidate.product === product && candidate.tag.test(tag));

/** The supported version that is nearest to an image. */
export const nearestVersion = (image: TaggedImage): VersionName => tagOf(image)?.version ?? NEWEST[image.product];

/** Whether an image tag moves to new releases: the tag has no version (`latest`), or only the newest major (`8`). */
export const isFloating = (image: TaggedImage): boolean =>
  tagOf(image) === undefined || (nearestVersion(image) === NEWEST[image.product] && !/^\d+\.\d/.test(image.tag));

/** Whether the tag names a release that is not among the supported versions. */
const isSubstituted = (image: TaggedImage): boolean => {
  const version = nearestVersion(image);
  const [, major, minor = '.'] = /^(\d+)(\.\d+)?/.exec(image.tag) ?? [];
  const supported = SIMULATED_AS[TITLES[version]] ?? [TITLES[version]];
  return (
    major !== undefined &&
    !supported.some((title) => title.toLowerCase().startsWith(`${image.product} ${major}${minor}`))
  );
};

/** Whether the tag names a release that may be newer than all supported versions. */
export const isNewer = (image: TaggedImage): boolean =>
  nearestVersion(image) === NEWEST[image.product] && isSubstituted(image);

/** Collects the images of one deployment, and chooses the simulated version for each. */
export class ImageVersions {
  private readonly as: VersionName | null;
  private readonly images: TaggedImage[] = [];
  private inferred: VersionName = VERSION_DEFAULT;

  /** `as` forces one server version for all images; if it is null, their tags decide. */
  constructor(as: VersionName | null) {
    this.as = as;
  }

  /**
   * Records an image, and returns the `version` field for its process. The field is omitted for the default version.
   */
  of(image: TaggedImage): Pick<ProcessSpec, 'version'> {
    this.images.push(image);
    return fieldOf(this.as ?? nearestVersion(image));
  }

  /** Returns the simulated version if it is exactly the image's version, or null if they may differ. */
  exactly(image: TaggedImage): VersionName | null {
    const version = nearestVersion(image);
    const isExact = (this.as ?? version) === version && !isFloating(image);
    return isExact && !isSubstituted(image) ? version : null;
  }

  /**
   * Chooses the version of servers without an image: the default, or else the first that `accepts` their files. If those
   * are named after Valkey, its versions come first.
   */
  infer(isValkey: boolean, accepts: (version: VersionName) => boolean): void {
    const later = VERSION_NAMES.slice(VERSION_NAMES.indexOf(VERSION_DEFAULT));
    const preferred = later.filter((name) => name.startsWith('valkey') === isValkey);
    this.inferred = [...preferred, ...later].find(accepts) ?? preferred[0] ?? VERSION_DEFAULT;
  }

  /** Returns the `version` field for a server whose files specify no image. */
  withoutImage(): Pick<ProcessSpec, 'version'> {
    return fieldOf(this.as ?? this.inferred);
  }

  /** The topology's `substitutedImages` field: the images whose tags name an unsupported version. */
  get substituted(): Pick<Topology, 'substitutedImages'> {
    const images = this.images.flatMap((image) => {
      const [release = ''] = /^\d+(?:\.\d+){0,2}/.exec(image.tag) ?? [];
      const version = nearestVersion(image);
      return isSubstituted(image) ? [{ image: `${image.product} ${release}`, version }] : [];
    });
    const distinct = [...new Map(images.map((image) => [image.image, image])).values()];
    return this.as !== null || distinct.length === 0 ? {} : { substitutedImages: distinct };
  }

  /** One message for each unsupported release in an image tag, naming the version that is simulated instead. */
  private get nearestNotes(): readonly Said[] {
    const notes = this.images.flatMap((image) => {
      const release = releaseOf(image);
      const title = TITLES[nearestVersion(image)];
      return release === null || (SIMULATED_AS[title] ?? [title]).includes(release)
        ? []
        : [said`${release} is simulated as ${title}, the nearest supported version`];
    });
    return [...new Map(notes.map((note) => [String(note), note])).values()];
  }

  private get floatingNotes(): readonly Said[] {
    const floating = new Map(this.images.filter(isFloating).map((image) => [`${image.product}:${image.tag}`, image]));
    return [...floating.values()].map(
      (image) =>
        said`${nameOf(image)} may be a newer release than ${TITLES[nearestVersion(image)]}, which is simulated; pin its minor version`,
    );
  }

  get notes(): readonly Said[] {
    const { as, images } = this;
    if (as === VERSION_DEFAULT) return versionNotes(images);
    if (as !== null) return [said`everything runs as ${TITLES[as]}`];
    if (images.length === 0 && this.inferred !== VERSION_DEFAULT)
      return [
        said`everything runs as ${TITLES[this.inferred]}, the first version that fits the names and directives of the files; use --as to choose another`,
      ];
    if (images.length === 0)
      return [said`everything runs as ${TITLES[VERSION_DEFAULT]}: no file specifies a version; use --as to choose one`];
    const found = VERSION_NAMES.filter((name) => images.some((image) => nearestVersion(image) === name));
    const unversioned = images.filter((image) => tagOf(image) === undefined);
    return [
      said`the images correspond to ${found.map((name) => TITLES[name]).join(', ')}`,
      ...[...new Map(unversioned.map((image) => [`${image.product}:${image.tag}`, image])).values()].map(
        (image) => said`${nameOf(image)} does not identify a version; assuming ${TITLES[nearestVersion(image)]}`,
      ),
      ...this.nearestNotes,
      ...this.floatingNotes,
      ...olderNotes(images, found.includes('redis-6.2')),
    ];
  }
}

/** The server releases that are simulated exactly by `Valkey 8` and `Valkey 9`, whose names have no minor version. */
const SIMULATED_AS: Readonly<Record<string, readonly string[]>> = {
  'Valkey 8': ['Valkey 8.0'],
  'Valkey 9': ['Valkey 9.0', 'Valkey 9.1'],
};

/**
 * Returns an image tag's release, such as `Redis 7.4`. Returns null if the tag has no minor version, or is older than 7
 * (`olderNotes` reports those).
 */
const releaseOf = ({ product, tag }: TaggedImage): string | null => {
  const [release] = /^(?:[7-9]|\d\d)\.\d+/.exec(tag) ?? [];
  return release === undefined ? null : `${product === 'redis' ? 'Redis' : 'Valkey'} ${release}`;
};

const fieldOf = (version: VersionName): Pick<ProcessSpec, 'version'> =>
  version === VERSION_DEFAULT ? {} : { version };

export const nameOf = ({ product, tag }: TaggedImage): Sentence =>
  tag === '' ? said`${product} without a tag` : `${product}:${tag}`;
