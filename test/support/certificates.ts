/** Creates test certificates with openssl: a CA, a node certificate signed by it, and a self-signed certificate. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

export interface Certificates {
  readonly authority: string;
  readonly certificate: string;
  readonly key: string;
  /** The path of a copy of `key` that is encrypted with the password `secret`. */
  readonly lockedKey: string;
  /** The path of a self-signed certificate, which the CA has not signed. */
  readonly strangerCertificate: string;
  readonly strangerKey: string;
}

export const makeCertificates = (directory: string): Certificates => {
  const path = (name: string): string => join(directory, name);
  const openssl = (...words: readonly string[]): void =>
    void execFileSync('openssl', words, { stdio: 'pipe', cwd: directory });
  const keys = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes'];
  openssl('req', '-x509', ...keys, '-keyout', 'ca.key', '-out', 'ca.crt', '-days', '2', '-subj', '/CN=authority');
  openssl('req', ...keys, '-keyout', 'node.key', '-out', 'node.csr', '-subj', '/CN=node');
  openssl(
    'x509',
    '-req',
    '-in',
    'node.csr',
    '-CA',
    'ca.crt',
    '-CAkey',
    'ca.key',
    '-CAcreateserial',
    '-out',
    'node.crt',
    '-days',
    '2',
  );
  openssl('ec', '-in', 'node.key', '-aes256', '-passout', 'pass:secret', '-out', 'locked.key');
  openssl(
    'req',
    '-x509',
    ...keys,
    '-keyout',
    'stranger.key',
    '-out',
    'stranger.crt',
    '-days',
    '2',
    '-subj',
    '/CN=stranger',
  );
  return {
    authority: path('ca.crt'),
    certificate: path('node.crt'),
    key: path('node.key'),
    lockedKey: path('locked.key'),
    strangerCertificate: path('stranger.crt'),
    strangerKey: path('stranger.key'),
  };
};
