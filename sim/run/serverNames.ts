/** Gives a server of the topology its DNS records and its resolver's settings. */
import { bytes } from '../../engine/index.ts';
import type { SimProcess } from '../world/machine/simProcess.ts';
import type { DnsServer } from '../world/net/dnsServer.ts';
import { ownNamesOf, resolverOf } from '../model/topology/dns.ts';
import type { ProcessSpec, Topology } from '../model/topology/topology.ts';

export const nameServer = (names: DnsServer, topology: Topology, spec: ProcessSpec, process: SimProcess): void => {
  const { machine } = process;
  const own = ownNamesOf(topology, spec);
  machine.resolver.docker = resolverOf(topology, spec);
  for (const alias of [spec.name, ...spec.aliases]) {
    const name = bytes(alias);
    const known = names.find(name);
    // A pod that is reserved for later is powered off at set-up, so do not add its address to an existing DNS record.
    if (!machine.isUp && known !== null) continue;
    const ttlMicros = own.includes(alias) ? (names.ttlMicros ?? 0) : 0;
    names.set(name, [...(known?.addresses ?? []), machine.address], ttlMicros);
    // Docker removes a stopped container's DNS record, but only while its machine has power.
    if (spec.dockerDns !== undefined)
      names.withdrawWhile(name, () =>
        process.state === 'dead' && !process.lingers && machine.isUp ? machine.address : null,
      );
  }
};
