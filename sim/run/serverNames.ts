/** Gives a server of the topology its DNS records and its resolver's settings. */
import { bytes } from '../../engine/index.ts';
import type { SimProcess } from '../machine/simProcess.ts';
import type { DnsServer } from '../net/dnsServer.ts';
import { ownNamesOf, resolverOf } from '../topology/dns.ts';
import type { ProcessSpec, Topology } from '../topology/topology.ts';

export const nameServer = (names: DnsServer, topology: Topology, spec: ProcessSpec, process: SimProcess): void => {
  const { machine } = process;
  const own = ownNamesOf(topology, spec);
  machine.resolver.docker = resolverOf(topology, spec);
  for (const alias of [spec.name, ...spec.aliases]) {
    const name = bytes(alias);
    const known = names.find(name);
    // A machine that is down at set-up is a spare pod, so it does not join an existing record.
    if (!machine.isUp && known !== null) continue;
    const ttlMicros = own.includes(alias) ? (names.ttlMicros ?? 0) : 0;
    names.set(name, [...(known?.addresses ?? []), machine.address], ttlMicros);
    // A machine without power cannot withdraw a record.
    if (spec.dockerDns !== undefined)
      names.withdrawWhile(name, () =>
        process.state === 'dead' && !process.lingers && machine.isUp ? machine.address : null,
      );
  }
};
