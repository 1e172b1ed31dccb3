/**
 * TLS of a deployment whose image or chart switches it on: the port that it has speaks nothing else, and servers call
 * each other so too.
 */
import { type ProcessSpec, isClusterNode } from '../topology/topology.ts';

/** They are last, so they count. The files need not be there: see `sim/machine/tls.ts`. */
export const withTls = <Process extends Pick<ProcessSpec, 'kind' | 'port' | 'directives'>>(
  process: Process,
): Process => ({
  ...process,
  directives: [
    ...process.directives,
    ['port', '0'],
    ['tls-port', String(process.port)],
    ['tls-replication', 'yes'],
    ...(isClusterNode(process as Process & ProcessSpec) ? [['tls-cluster', 'yes']] : []),
    ['tls-cert-file', 'tls.crt'],
    ['tls-key-file', 'tls.key'],
    ['tls-ca-cert-file', 'ca.crt'],
  ],
});
