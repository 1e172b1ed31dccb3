/**
 * Detects whether a proxy that is not modelled may sit between clients and Redis.
 *
 * Invariant: a proxy whose configuration is known and covers only HTTP is not treated as a Redis proxy.
 * Source: the documentation of nginx ("ngx_stream_core_module"), Traefik ("TCP routers") and Envoy ("Network filters").
 */
import { type YamlValue, entryAt, flattenToText } from '../yamlTree.ts';

const REDIS_PROXY = /twemproxy|nutcracker|predixy|codis|camellia/;
const GENERAL_PROXY = /haproxy|envoy|nginx|traefik/;
const REDIS = /redis|valkey|sentinel|6379|\bstream/i;
/** Matches configuration that makes nginx, Traefik, Envoy or HAProxy forward plain TCP. */
const FORWARDS_TCP =
  /(?:^|[;{}])\s*stream\s*\{|^\s*\[?tcp[:.\]]|\btraefik\.tcp\.|\b(?:tcp|redis)_proxy\b|\bmode\s+tcp\b|6379\b/m;
/** The keys of a container definition that may show which ports it listens on. */
const LISTENING: readonly string[] = ['image', 'ports', 'expose', 'command', 'entrypoint', 'args'];

/** Whether a mount at this path may configure more than HTTP. nginx includes its directories of sites within `http`. */
export const mayConfigureProxy = (target: string): boolean =>
  !/\/nginx\/(?:conf\.d|sites-\w+)(?:\/|$)|\/(?:certs?|ssl|html|www|logs?)(?:\/|$)|\.(?:sock|pem|crt|key)$/.test(
    target,
  );

/**
 * Whether a container may be a proxy in front of Redis. `definition` is its entry in the deployment file.
 * `configurations` returns its possible configuration files, with null for an unreadable file.
 */
export const mayProxyRedis = (
  image: string,
  definition: YamlValue,
  configurations: () => readonly (string | null)[] = () => (entryAt(definition, 'volumeMounts') === null ? [] : [null]),
): boolean => {
  const name = image.replace(/.*\//, '').replace(/[:@].*/, '');
  if (name.includes('exporter')) return false;
  if (!GENERAL_PROXY.test(name)) return REDIS_PROXY.test(name);
  if (LISTENING.some((key) => REDIS.test(flattenToText(entryAt(definition, key)?.value)))) return true;
  const texts = configurations();
  if (texts.some((text) => FORWARDS_TCP.test(text?.replace(/^\s*#.*/gm, '') ?? ''))) return true;
  if (!/nginx|traefik/.test(name)) return texts.length === 0 || texts.includes(null);
  // nginx and Traefik rarely proxy Redis, but a custom image may have an unknown configuration built in.
  const isKnown = !texts.includes(null) && /^(?:nginx(?:-unprivileged)?|traefik)$/.test(name);
  return !isKnown && REDIS.test(flattenToText(definition, 'networks'));
};
