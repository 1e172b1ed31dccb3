/**
 * Assigns loopback addresses for a run with proxies. Each run takes one /16 block of 127.0.0.0/8. Each machine gets a
 * private address, which its servers listen on and connect from, and a public address, where its proxies listen.
 *
 *     127.B.N.1        the private address of machine N
 *     127.B.N.2        its public address (.3 and up: new addresses that the plan assigns)
 *     127.B.200.K      a client, or a machine's entrypoint before its server starts
 *     127.B.255.254    a lock, held while the run owns the block
 *
 * Invariant: servers and clients never see a scenario's own addresses. Each is replaced by a public loopback address.
 */
import { ConfigError, ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import type { ExpandedScenario } from '../../../../sim/model/scenario.ts';

const MACHINES_MAX = 199;
const CLIENTS_FROM = 200;
const CLIENTS_PER_NETWORK = 250;
const CLIENTS_MAX: number = (255 - CLIENTS_FROM) * CLIENTS_PER_NETWORK;
const PUBLIC_ADDRESSES_MAX = 250;

/** The second octet of the first loopback block that a run may take. `BLOCKS` is the number of blocks. */
export const BLOCK_FIRST = 64;
export const BLOCKS = 128;

export const lockAddress = (block: number): string => `127.${block}.255.254`;
export const privateAddress = (block: number, machine: number): string => `127.${block}.${machine}.1`;
export const clientAddress = (block: number, ordinal: number): string => {
  if (ordinal >= CLIENTS_MAX)
    throw new ConfigError(said`--network proxies: at most ${CLIENTS_MAX} clients are supported`);
  return `127.${block}.${CLIENTS_FROM + Math.floor(ordinal / CLIENTS_PER_NETWORK)}.${(ordinal % CLIENTS_PER_NETWORK) + 1}`;
};

const ADDRESS = /(?<![0-9.])[0-9]{1,3}(?:\.[0-9]{1,3}){3}(?![0-9.])/g;

/** Maps each machine address in the scenario, including those of `newAddress` steps, to a public loopback address. */
export const publicAddressesOf = ({ topology, plan }: ExpandedScenario, block: number): ReadonlyMap<string, string> => {
  if (topology.machines.length > MACHINES_MAX)
    throw new ScenarioError(
      said`at most ${MACHINES_MAX} machines are supported, because loopback addresses are limited`,
    );
  const publicAddresses = new Map<string, string>(
    topology.machines.map(({ address }, index) => [address, `127.${block}.${index + 1}.2`] as const),
  );
  let next = 3;
  for (const entry of plan) {
    const address = entry.do === 'newAddress' ? entry.with?.['address'] : undefined;
    if (typeof address !== 'string' || publicAddresses.has(address)) continue;
    if (next > PUBLIC_ADDRESSES_MAX)
      throw new ScenarioError(said`the plan has more than ${PUBLIC_ADDRESSES_MAX} new addresses`);
    publicAddresses.set(address, `127.${block}.1.${next++}`);
  }
  return publicAddresses;
};

/**
 * Returns a deep copy of `data` with IP addresses replaced according to `others`. It gives a scenario loopback
 * addresses before the run, and restores the original addresses in the report.
 */
export const withAddresses = <Data extends object>(data: Data, others: ReadonlyMap<string, string>): Data => {
  const replaced = (value: unknown): unknown => {
    if (typeof value === 'string') return value.replace(ADDRESS, (address) => others.get(address) ?? address);
    if (Array.isArray(value)) return value.map(replaced);
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, replaced(inner)]));
  };
  return replaced(data) as Data;
};
