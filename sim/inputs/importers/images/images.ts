/**
 * Recognises the supported images by name, regardless of registry, mirror or digest.
 *
 * Invariant: an unknown image that serves the Redis protocol is an error, since the deployment would behave differently
 * without it. Any other image, such as an application or exporter, is ignored with a warning.
 * Source: the documentation of each image; Bitnami's older tags moved to `bitnamilegacy`.
 */
import type { ImageShell } from '../../../model/topology/startScript.ts';

type ImageKind = 'bitnami' | 'bitnamiSentinel' | 'bitnamiCluster' | 'official';

export interface KnownImage {
  readonly kind: ImageKind;
  readonly product: 'redis' | 'valkey';
  /** The image's tag, or '' if it has none. */
  readonly tag: string;
  /** Set for Redis Stack, which takes its options from REDIS_ARGS and its configuration from /redis-stack.conf. */
  readonly isStack?: true;
  /** Set if the image is not under its publisher's path, and is only assumed to be a copy. */
  readonly isAssumed?: true;
}

const KINDS: Readonly<Record<string, ImageKind>> = {
  '': 'bitnami',
  '-sentinel': 'bitnamiSentinel',
  '-cluster': 'bitnamiCluster',
};

/** Identifies a supported image by its name and tag. Returns null for any other image. */
export const knownImage = (image: string): KnownImage | null => {
  const { name, tag } = splitImage(image);
  const parts = name.split('/');
  const path = parts.slice(-2).join('/');
  const bitnami = /^bitnami(?:legacy|secure)?\/(redis|valkey)(|-sentinel|-cluster)$/.exec(path);
  if (bitnami !== null) {
    const [, product, suffix = ''] = bitnami;
    return { kind: KINDS[suffix] ?? 'bitnami', product: product === 'valkey' ? 'valkey' : 'redis', tag };
  }
  const last = parts.at(-1) ?? '';
  const owner = parts.at(-2) ?? 'library';
  // Official images appear as `redis`, `library/redis`, `registry.example:5000/library/redis` or
  // `mirror.example/redis`.
  const isLibrary = owner === 'library' || /[.:]/.test(owner) || owner === 'localhost' || owner === 'docker';
  // Redis Stack and valkey-bundle are treated as plain Redis and Valkey. Their modules are not modelled.
  if (/^redis-stack(?:-server)?$/.test(last))
    return {
      kind: 'official',
      product: 'redis',
      tag: /^\d/.test(tag) ? tag.replace(/-v\d+$/, '') : STACK_LAST,
      isStack: true,
      ...(owner === 'redis' ? {} : { isAssumed: true }),
    };
  const product = last.startsWith('valkey') ? 'valkey' : 'redis';
  const kind = last.startsWith(product) ? KINDS[last.slice(product.length)] : undefined;
  if (typeof kind === 'string' && BITNAMI_TAG.test(tag)) return { kind, product, tag, isAssumed: true };
  if (!['redis', 'valkey', 'valkey-bundle'].includes(last) || OTHER_PUBLISHERS.includes(owner)) return null;
  const isOwn = isLibrary || owner === product || ARCHITECTURE.test(owner);
  return { kind: 'official', product, tag, ...(isOwn ? {} : { isAssumed: true }) };
};

/** A copy of Bitnami's image keeps a tag such as `7.4.1-debian-12-r0`. */
const BITNAMI_TAG = /-debian-\d+-r\d+$/;
/** Matches the per-architecture namespaces under which Docker Hub also publishes the official images. */
const ARCHITECTURE = /^(?:amd64|arm(?:32|64)v\d|i386|ppc64le|riscv64|s390x)$/;
/** Publishers whose images have the official image's name but a different entrypoint. */
const OTHER_PUBLISHERS: readonly string[] = ['opstree', 'sameersbn', 'ubuntu', 'wodby'];

/**
 * Returns the shell that provides `/bin/sh` in an image, or undefined if unknown. Bitnami's newest images are not based
 * on Debian.
 */
export const shellOf = (image: string): ImageShell | undefined => {
  const { name, tag } = splitImage(image);
  if (/(?:^|\/)alpine$/.test(name) || tag.includes('alpine')) return 'alpine';
  if (/(?:^|\/)busybox$/.test(name)) return 'ash';
  if (name.includes('bitnamisecure/')) return undefined;
  return knownImage(image) !== null || /(?:^|\/)(?:debian$|ubuntu$|bitnami(?:legacy)?\/)/.test(name)
    ? 'dash'
    : undefined;
};

/** The last version of Redis Stack. Redis 8 includes its modules. */
const STACK_LAST = '7.4';

/**
 * Matches the names of Redis-compatible servers. `NAME_QUALIFIERS` matches words that image names often add to them.
 */
const SERVERS =
  /^(?:redis|valkey|keydb|dragonfly(?:db)?|kvrocks|garnet|redict|rejson|redisearch|redismod|redisgraph|redistimeseries)\d*$/;
const NAME_QUALIFIERS =
  /^(?:my|own|custom|the|docker|server|sentinel|cluster|stack|ha|master|primary|slave|replica|node|cache|db|store|base|image|alpine|debian|json|search|mod|tls|ssl|prod|dev|test|local|arm64|amd64|v?\d+)?$/;

/** Whether an image's name suggests a Redis-compatible server. Such a container must not be ignored silently. */
export const isLikeRedis = (image: string): boolean => {
  const words = (splitImage(image).name.split('/').at(-1) ?? '').toLowerCase().split(/[^a-z0-9]+/);
  return (
    words.some((word) => SERVERS.test(word)) && words.every((word) => SERVERS.test(word) || NAME_QUALIFIERS.test(word))
  );
};

const splitImage = (image: string): { readonly name: string; readonly tag: string } => {
  const [bare = ''] = image.split('@', 1);
  const tag = /:([\w.-]+)$/.exec(bare)?.[1] ?? '';
  return { name: tag === '' ? bare : bare.slice(0, -tag.length - 1), tag };
};
