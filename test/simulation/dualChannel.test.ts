/** Valkey's dual-channel replication under a load that exceeds the primary's output buffer limit. */
import { describe, expect, test } from 'vitest';
import { runCase } from './reportedCase.ts';

const server = (name: string, ...directives: readonly (readonly string[])[]): object => ({
  name,
  version: 'valkey-9',
  directives,
});
const DUAL = ['dual-channel-replication-enabled', 'yes'];
const LIMIT = ['client-output-buffer-limit', 'replica', '256kb', '0', '0'];
const PRIMARY = server(
  'n1',
  DUAL,
  LIMIT,
  ['repl-backlog-size', '16kb'],
  ['repl-diskless-sync-delay', '0'],
  ['enable-debug-command', 'yes'],
  ['rdb-key-save-delay', '10000'],
);

const withReplica = (replica: object): object => ({ topology: { processes: [PRIMARY, replica] }, expects: {} });

describe('dual-channel replication', () => {
  test('dual-channel replication needs only one full sync under load, as on Valkey 9.1.0', () => {
    const report = runCase('dual-channel');
    expect(report.failures).toEqual([]);
    expect(report.syncs).toMatchObject({ full: 1, partialOk: 0 });
  });

  test('a replica without dual-channel replication repeats its full sync under load', () => {
    expect(runCase('dual-channel', { with: withReplica(server('n2')) }).syncs.full).toBeGreaterThan(7);
  });
});
