/**
 * Resolves the primary of each sentinel in a Compose file, and checks that their settings are consistent.
 *
 * Invariant: settings with which sentinels could never work are an error. Sentinels that run but can never reach their
 * quorum cause only a warning, since users may want to see such a deployment fail.
 */
import { said } from '../../../../engine/core/said.ts';
import { isAddress } from '../../../model/topology/addresses.ts';
import { PRIMARY_HOST_DEFAULT } from '../images/bitnamiSentinel.ts';
import type { Directives, MonitorDirective } from '../images/containers.ts';
import type { ComposeNode, SentinelNode } from './composeNode.ts';
import { isDataNode, isSentinelNode, portOf } from './composeNode.ts';
import type { ResolvedPrimary } from './composePrimary.ts';
import { checkPassword, checkPort, initialMonitoredPrimary } from './composePrimary.ts';
import { checkReachable, containersAt, servedPort } from './composeReach.ts';
import type { ComposeReader } from './composeReader.ts';
import { UNRESOLVED } from '../conf/serverExits.ts';
import { imageVariableName } from '../images/bitnamiVariables.ts';

/** The lines of the configuration file at a sentinel's first start, written by the image or mounted. */
export const watchDirectives = (
  reader: ComposeReader,
  node: SentinelNode,
  nodes: readonly ComposeNode[],
): Directives => {
  const { sentinel } = node;
  const places = sentinel.watches.map((watch) => {
    const watched = watchedBy(reader, node, watch, nodes);
    const { primary, hostName } = watched;
    checkPort(reader, sentinel.keys, watch.port, watched);
    checkPassword(reader, sentinel.keys, watch, primary, 'sentinel auth-pass');
    checkReachable(reader, node, primary, said`which it monitors`);
    if (!sentinel.resolvesNames && !isAddress(hostName)) {
      // Only Bitnami's image gets here: a user's sentinel.conf without `resolve-hostnames` was rejected earlier. So
      // suggest Bitnami's variable as the fix.
      throw reader.cannotStart(sentinel.resolvesNamesAt, {
        why: said`the primary is specified by hostname (${hostName}), but the sentinel does not resolve hostnames`,
        output: UNRESOLVED,
        fix: said`set ${`${imageVariableName(node.service, 'SENTINEL_RESOLVE_HOSTNAMES')}=yes`}`,
      });
    }
    return { name: watch.name.text, host: hostName, port: servedPort(primary) };
  });
  const [first] = places;
  const lines = first === undefined ? [] : sentinel.configure(first.host, first.port);
  return lines.map((words) => {
    const place =
      words[0] === 'sentinel' && words[1] === 'monitor' ? places.find(({ name }) => name === words[2]) : undefined;
    return place === undefined ? words : [...words.slice(0, 3), place.host, String(place.port), ...words.slice(5)];
  });
};

/** Returns the primary that a sentinel service monitors for `watch`. Throws if the target is a replica. */
const watchedBy = (
  reader: ComposeReader,
  node: SentinelNode,
  watch: MonitorDirective,
  nodes: readonly ComposeNode[],
): ResolvedPrimary => {
  const { service, image } = node;
  const byDefault =
    watch.host === null && image.kind === 'bitnamiSentinel'
      ? nodes.filter(isDataNode).find((other) => containersAt(other, PRIMARY_HOST_DEFAULT).length === 1)
      : undefined;
  const followed =
    byDefault !== undefined
      ? { primary: byDefault, hostName: PRIMARY_HOST_DEFAULT, port: portOf(byDefault) }
      : initialMonitoredPrimary(reader, node, watch, nodes);
  if (followed.primary.redis.role === 'replica') {
    throw reader.errorAt(
      watch.host ?? { line: service.line, key: service.path },
      said`'${followed.hostName}' is a replica; point sentinels at the primary, and they discover its replicas automatically`,
    );
  }
  return followed;
};

interface Watching extends MonitorDirective {
  readonly node: SentinelNode;
}

/** Checks that sentinels monitoring the same name agree on the primary and quorum, and can reach the quorum. */
export const checkSentinels = (reader: ComposeReader, nodes: readonly ComposeNode[]): void => {
  const all = nodes
    .filter(isSentinelNode)
    .filter(({ service }) => service.replicas > 0)
    .flatMap((node) => node.sentinel.watches.map((watch): Watching => ({ ...watch, node })));
  const first = new Map<string, Watching>();
  for (const watch of all) {
    const { name, quorum, node } = watch;
    const other = first.get(name.text);
    first.set(name.text, other ?? watch);
    if (other === undefined) continue;
    const mine = watchedBy(reader, node, watch, nodes).primary.service.name;
    const theirs = watchedBy(reader, other.node, other, nodes).primary.service.name;
    if (mine !== theirs) {
      throw reader.errorAt(
        name,
        said`${name.text} refers to ${mine} here, but in services.${other.node.service.name} it refers to ${theirs}`,
      );
    }
    if (quorum.text !== other.quorum.text) {
      reader.warnAt(quorum, said`is ${quorum.text}, but services.${other.node.service.name} sets ${other.quorum.text}`);
    }
  }
  for (const { name, quorum } of all) {
    const count = all
      .filter((watch) => watch.name.text === name.text)
      .reduce((sum, { node }) => sum + node.service.replicas, 0);
    if (Number(quorum.text) <= count) continue;
    reader.warnAt(
      quorum,
      count === 1
        ? said`the quorum is ${quorum.text}, but only 1 sentinel monitors ${name.text}, so it can never be reached`
        : said`the quorum is ${quorum.text}, but only ${count} sentinels monitor ${name.text}, so it can never be reached`,
    );
  }
};
