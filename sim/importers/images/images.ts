/**
 * Recognises the known images by name, whatever registry, mirror or digest is around it.
 *
 * Always holds: an unknown image that serves Redis's protocol is an error, since the deployment would behave
 * differently without it. Any other image (an application, an exporter) is left out with a note.
 * Source: the documentation of each image; Bitnami's older tags moved to `bitnamilegacy`.
 */
import type { ImageShell } from '../../topology/startScript.ts';

type ImageKind = 'bitnami' | 'bitnamiSentinel' | 'bitnamiCluster' | 'official';

export interface KnownImage {
  readonly kind: ImageKind;
  readonly product: 'redis' | 'valkey';
  /** Empty: there is none. */
  readonly tag: string;
  /** Redis Stack: its options are in REDIS_ARGS, its configuration in /redis-stack.conf. */
  readonly isStack?: true;
  /** Its path is not that of its maker, so it is only assumed to be a copy. */
  readonly isAssumed?: true;
}

const KINDS: Readonly<Record<string, ImageKind>> = {
  '': 'bitnami',
  '-sentinel': 'bitnamiSentinel',
  '-cluster': 'bitnamiCluster',
};

/** Null: it is none of the known images. */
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
  // `redis`, `library/redis`, `registry.example:5000/library/redis`, `mirror.example/redis`
  const isLibrary = owner === 'library' || /[.:]/.test(owner) || owner === 'localhost' || owner === 'docker';
  // The modules of Redis Stack and of Valkey's bundle are not modelled; their servers are the same.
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
  if (!['redis', 'valkey', 'valkey-bundle'].includes(last) || OTHER_MAKERS.includes(owner)) return null;
  const isOwn = isLibrary || owner === product || ARCHITECTURE.test(owner);
  return { kind: 'official', product, tag, ...(isOwn ? {} : { isAssumed: true }) };
};

/** A copy of Bitnami's image keeps a tag such as `7.4.1-debian-12-r0`. */
const BITNAMI_TAG = /-debian-\d+-r\d+$/;
/** Docker Hub has the official images under these names too. */
const ARCHITECTURE = /^(?:amd64|arm(?:32|64)v\d|i386|ppc64le|riscv64|s390x)$/;
/** Their images have the name of the official one, and another entrypoint. */
const OTHER_MAKERS: readonly string[] = ['opstree', 'sameersbn', 'ubuntu', 'wodby'];

/** What `/bin/sh` is in an image; undefined: that is not known. Bitnami's newest images are not based on Debian. */
export const shellOf = (image: string): ImageShell | undefined => {
  const { name, tag } = splitImage(image);
  if (/(?:^|\/)alpine$/.test(name) || tag.includes('alpine')) return 'alpine';
  if (/(?:^|\/)busybox$/.test(name)) return 'ash';
  if (name.includes('bitnamisecure/')) return undefined;
  return knownImage(image) !== null || /(?:^|\/)(?:debian$|ubuntu$|bitnami(?:legacy)?\/)/.test(name)
    ? 'dash'
    : undefined;
};

/** Redis 8 includes the modules, so Redis Stack ends with this version. */
const STACK_LAST = '7.4';

/** Servers that speak Redis's protocol, and words that their images add to the name. */
const SERVERS =
  /^(?:redis|valkey|keydb|dragonfly(?:db)?|kvrocks|garnet|redict|rejson|redisearch|redismod|redisgraph|redistimeseries)\d*$/;
const BESIDE_SERVERS =
  /^(?:my|own|custom|the|docker|server|sentinel|cluster|stack|ha|master|primary|slave|replica|node|cache|db|store|base|image|alpine|debian|json|search|mod|tls|ssl|prod|dev|test|local|arm64|amd64|v?\d+)?$/;

/** Whether its name says that it serves Redis's protocol. Such a container cannot be left out silently. */
export const isLikeRedis = (image: string): boolean => {
  const words = (splitImage(image).name.split('/').at(-1) ?? '').toLowerCase().split(/[^a-z0-9]+/);
  return (
    words.some((word) => SERVERS.test(word)) && words.every((word) => SERVERS.test(word) || BESIDE_SERVERS.test(word))
  );
};

const splitImage = (image: string): { readonly name: string; readonly tag: string } => {
  const [bare = ''] = image.split('@', 1);
  const tag = /:([\w.-]+)$/.exec(bare)?.[1] ?? '';
  return { name: tag === '' ? bare : bare.slice(0, -tag.length - 1), tag };
};
