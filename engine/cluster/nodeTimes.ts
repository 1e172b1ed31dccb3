/**
 * One table with the last ping, pong and data times and the next check time of all cluster nodes. The cluster timer
 * scans it to find the nodes that need a check, without touching every node object of a large cluster.
 *
 * Invariant: `CHECK_AT` holds the wall-clock time before which the timer need not check the node, or 0 if unknown.
 */
export const PING_SENT = 0;
export const PONG_RECEIVED = 1;
export const DATA_RECEIVED = 2;
export const CHECK_AT = 3;
/** The number of table entries per cluster node: ping sent, pong received, data received and next check time. */
export const NODE_TIMES = 4;

/** Allocates a table for the ping, pong, data and next check times of the given number of cluster nodes. */
export const createTimesTable = (nodes: number): Float64Array => new Float64Array(nodes * NODE_TIMES);
