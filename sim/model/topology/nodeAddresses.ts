/**
 * Models the entrypoint of Bitnami's cluster image. Before each start of a node, it looks up the names of all nodes,
 * waits until they resolve, and replaces old addresses in nodes.conf. This lets a cluster survive when all its
 * containers change address simultaneously.
 *
 * Invariant: an address in nodes.conf is replaced only if the entrypoint recorded it at this node's last start.
 * Addresses that the node has learnt since then are left unchanged.
 * Source: bitnami/containers, `librediscluster.sh` (redis_cluster_update_ips) and `libnet.sh` (wait_for_dns_lookup),
 * read for their behaviour.
 */
import { type Bytes, EMPTY, type Host, bytes, ms } from '../../../engine/index.ts';
import type { NodeNames } from './topology.ts';

/** An entrypoint's access to the container in which it runs. */
export interface EntrypointContainer {
  /** The machine's current address. */
  readonly address: Bytes;
  /** Reads a file in the data directory. Returns null if it does not exist. */
  read(file: Bytes): Bytes | null;
  /** Writes a file in the data directory. The write is durable immediately. */
  write(file: Bytes, text: Bytes): void;
  /** Returns the configuration that the pod's sentinel wrote when it last ran, or null if no sentinel has run there. */
  sentinelConf(): Bytes | null;
  /**
   * Returns the configuration file of the pod's data node, or null if it has not started yet. Absent on real servers.
   */
  serverConf?(): Bytes | null;
  /** Resolves a container's name, or returns null. With `whileRunning`, only names of running containers resolve. */
  addressOf(name: string, whileRunning: boolean): Bytes | null;
  /** Filters `host:port` endpoints, keeping those to which a Kubernetes Service currently routes connections. */
  routedEndpoints(endpoints: readonly string[]): readonly string[];
}

const NODES_FILE = bytes('nodes.conf');
/** The file that records the addresses at the last start, with a name and an address on each line. */
const KNOWN_FILE = bytes('nodes.sh');

/** Records the addresses of all nodes at the first start, when all names resolve and nodes.conf needs no update. */
export const rememberNodes = (container: EntrypointContainer, { names }: NodeNames): void =>
  saveAddresses(container, new Map(names.map((name) => [name, container.addressOf(name, false) ?? EMPTY])));

/** Waits until all node names resolve, updates nodes.conf and calls `done`. Exits with status 1 on timeout. */
export const prepareNodes = (host: Host, container: EntrypointContainer, nodes: NodeNames, done: () => void): void => {
  const found = new Map<string, Bytes>();
  const next = (triesLeft: number): void => {
    const name = nodes.names.find((candidate) => !found.has(candidate));
    if (name === undefined) {
      updateNodesFile(container, found);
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

const updateNodesFile = (container: EntrypointContainer, found: ReadonlyMap<string, Bytes>): void => {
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
  saveAddresses(container, found);
};

const saveAddresses = (container: EntrypointContainer, found: ReadonlyMap<string, Bytes>): void => {
  const text = bytes([...found].map(([name, address]) => `${name} ${address}\n`).join(''));
  if (container.read(KNOWN_FILE) !== text) container.write(KNOWN_FILE, text);
};
