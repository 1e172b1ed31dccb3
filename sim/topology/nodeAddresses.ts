/**
 * What the entrypoint of Bitnami's cluster image does before each start of a node: it looks up the names of all nodes,
 * waits for those that nobody has, and puts new addresses into nodes.conf in the place of old ones. So a cluster
 * survives that all its containers move at once.
 *
 * Always holds: old addresses are those of this node's own last start. One that the node has heard of since then is not
 * replaced.
 * Source: bitnami/containers, `librediscluster.sh` (redis_cluster_update_ips) and `libnet.sh` (wait_for_dns_lookup),
 * read for their behaviour.
 */
import { type Bytes, EMPTY, type Host, bytes, ms } from '../../engine/index.ts';
import type { NodeNames } from './topology.ts';

/** The container in which an entrypoint works. */
export interface Container {
  /** The machine's current address. */
  readonly address: Bytes;
  /** A file in the data directory; null: there is none. */
  read(file: Bytes): Bytes | null;
  /** It is on the disk before anything else happens. */
  write(file: Bytes, text: Bytes): void;
  /**
   * What the sentinel in the same pod has written about its primary in an earlier life; null: there is none, or it
   * never ran.
   */
  sentinelConf(): Bytes | null;
  /** The configuration file of the data node in the same pod; null: it has not started yet. Missing on real servers. */
  serverConf?(): Bytes | null;
  /**
   * The address that a container's name has now; null: nobody has it. `whileRunning`: names go with their containers.
   */
  addressOf(name: string, whileRunning: boolean): Bytes | null;
  /** Those of these `host:port` to which a service of the platform hands connections now. */
  served(places: readonly string[]): readonly string[];
}

const NODES_FILE = bytes('nodes.conf');
/** The addresses of the last start: a name and an address a line. */
const KNOWN_FILE = bytes('nodes.sh');

/** At the first start of all nodes their names are known, and there is nothing to correct. */
export const rememberNodes = (container: Container, { names }: NodeNames): void =>
  remember(container, new Map(names.map((name) => [name, container.addressOf(name, false) ?? EMPTY])));

/** Calls `done` when all names are known; if one is not in time, the process ends with status 1. */
export const prepareNodes = (host: Host, container: Container, nodes: NodeNames, done: () => void): void => {
  const found = new Map<string, Bytes>();
  const next = (triesLeft: number): void => {
    const name = nodes.names.find((one) => !found.has(one));
    if (name === undefined) {
      correct(container, found);
      done();
      return;
    }
    const address = container.addressOf(name, nodes.whileRunning);
    if (address !== null) {
      found.set(name, address);
      next(nodes.tries);
    } else if (triesLeft > 1) host.setTimer(ms(nodes.pauseMs), () => next(triesLeft - 1));
    else {
      host.log('warning', `The entrypoint gives up: nobody is called ${name}`);
      host.exit(1);
    }
  };
  next(nodes.tries);
};

const correct = (container: Container, found: ReadonlyMap<string, Bytes>): void => {
  const moved = new Map(
    (container.read(KNOWN_FILE) ?? EMPTY).split('\n').flatMap((line): readonly (readonly [string, Bytes])[] => {
      const [name = '', old = ''] = line.split(' ');
      const address = found.get(name);
      return address === undefined || old === '' || address === old ? [] : [[old, address]];
    }),
  );
  const text = container.read(NODES_FILE);
  if (text !== null && moved.size > 0) {
    container.write(
      NODES_FILE,
      bytes(text.replace(/ ([0-9.]+):/g, (whole, old: string) => (moved.has(old) ? ` ${moved.get(old)}:` : whole))),
    );
  }
  remember(container, found);
};

const remember = (container: Container, found: ReadonlyMap<string, Bytes>): void => {
  const text = bytes([...found].map(([name, address]) => `${name} ${address}\n`).join(''));
  if (container.read(KNOWN_FILE) !== text) container.write(KNOWN_FILE, text);
};
