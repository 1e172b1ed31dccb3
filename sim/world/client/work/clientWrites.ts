/**
 * Bounds the writes of the built-in clients, and what they can do to a server. A run may skip requests or end early
 * only if the writes that it leaves out could not have filled a buffer or started a fork.
 */
import { BYTES_PER_MIB, MS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { ClientSpec, WorkloadSpec } from '../../../model/scenario.ts';
import { directiveBytes } from '../../../model/topology/memorySizes.ts';
import { savePointsOf } from '../../../model/topology/savePoints.ts';
import type { ProcessSpec } from '../../../model/topology/topology.ts';
import { CLIENT_DEFAULTS } from '../defaultClients.ts';
import { PROBE_PERIOD_MS } from '../probe.ts';
import { operationsIn } from '../rates.ts';

/** The most bytes that one write adds to the replication stream or the AOF, including its share of Sentinel traffic. */
export const WRITE_BYTES = 60;
const BACKLOG_BYTES_DEFAULT = BYTES_PER_MIB;
/** The soft limit of a replica's output buffer, and the smallest AOF that is rewritten. */
const BUFFER_BYTES_DEFAULT = 64 * BYTES_PER_MIB;

export type NodeSettings = Pick<ProcessSpec, 'directives'>;

/** Whether a client sends small writes at the default rate, which `WRITE_BYTES` assumes. */
export const isUsual = ({ kind, operationsPerSecond, rates, loop, wait, ttlMs, valueBytes }: ClientSpec): boolean =>
  (kind === 'setAdd' || kind === 'register') &&
  operationsPerSecond === CLIENT_DEFAULTS.operationsPerSecond &&
  (rates ?? loop ?? wait ?? ttlMs ?? valueBytes) === undefined;

/** Returns the most writes of a fault phase and a recovery phase. The clients stop after the first; the probes do not. */
export const writesIn = ({ clients, probes }: WorkloadSpec, durationMs: number, settlingMs: number): number =>
  clients.reduce(
    (sum, client) => sum + operationsIn(client, durationMs),
    (probes.length * (durationMs + settlingMs)) / PROBE_PERIOD_MS,
  );

const smallest = (defaultBytes: number, sizes: readonly string[]): number =>
  Math.min(defaultBytes, ...sizes.map((size) => directiveBytes(size) ?? 0));

/** Returns a number of bytes that a node's backlog certainly holds. */
export const backlogBytesMin = ({ directives }: NodeSettings): number =>
  smallest(
    BACKLOG_BYTES_DEFAULT,
    directives.flatMap(([name, ...values]) => (name === 'repl-backlog-size' ? values : [])),
  );

/**
 * Returns the fewest writes that could fill one of a node's output buffers, or trigger a save or the first rewrite of
 * its AOF. Ignores save points so low that they trigger even when requests are skipped.
 */
export const writesUnnoticed = (node: NodeSettings, lengthMs: number): number => {
  const sizes = node.directives.flatMap(([name, ...values]) => {
    if (name === 'auto-aof-rewrite-min-size') return values;
    const words = name === 'client-output-buffer-limit' ? values.join(' ').split(/\s+/) : [];
    // Each limit has four fields: class, hard size, soft size and seconds. Keep the non-zero sizes.
    return words.filter((word, index) => [1, 2].includes(index % 4) && word !== '0');
  });
  return Math.min(
    smallest(BUFFER_BYTES_DEFAULT, sizes) / WRITE_BYTES,
    ...savePointsOf(node).flatMap(({ seconds, changes }) =>
      2 * changes > seconds && seconds * MS_PER_SECOND < lengthMs ? changes : [],
    ),
  );
};
