/** Which containers of a pod run Redis or Valkey. */
import { isLikeRedis, knownImage } from '../images/images.ts';
import { type YamlMap, type YamlValue, itemsAt, textAt } from '../yamlTree.ts';

/** Returns a pod's Redis containers. Data nodes come first, because sentinels query them. */
export const serversIn = (pod: YamlValue | undefined): readonly YamlMap[] => {
  const servers = itemsAt(pod, 'containers')
    .filter((container) => container.kind === 'map')
    .filter(runsRedis);
  return [...servers.filter((server) => !isSentinel(server)), ...servers.filter(isSentinel)];
};

/** Returns a container's `command` and `args` joined into one string. */
export const commandOf = (container: YamlMap): string =>
  [...itemsAt(container, 'command'), ...itemsAt(container, 'args')]
    .map((word) => (word.kind === 'scalar' ? String(word.value) : ''))
    .join(' ');

export const isSentinel = (container: YamlMap): boolean =>
  /sentinel/i.test([textAt(container, 'name'), textAt(container, 'image'), commandOf(container)].join(' '));

/**
 * Whether a container runs a Redis server. Excludes containers that only sleep, which users keep around for redis-cli.
 */
export const runsRedis = (container: YamlMap): boolean => {
  const image = textAt(container, 'image');
  const isAsleep = /^(?:\S*sh -c )?(?:sleep|tail|while)\b(?!.*(?:redis|valkey)-(?:server|sentinel))/s.test(
    commandOf(container),
  );
  return (knownImage(image) !== null || isLikeRedis(image)) && !isAsleep;
};
