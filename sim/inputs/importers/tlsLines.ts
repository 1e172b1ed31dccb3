/**
 * TLS settings for a deployment whose image or chart enables TLS. The server's port accepts only TLS, and servers use
 * TLS with each other.
 */
import { type ProcessSpec, isClusterNode } from '../../model/topology/topology.ts';

/**
 * Appends the TLS directives, so that they override earlier lines. The certificate files need not exist: see
 * `sim/world/machine/tls.ts`.
 */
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
