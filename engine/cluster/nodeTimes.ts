/**
 * One table of the frequently read timestamps of all cluster nodes. The timer scans the table to find the nodes that
 * are due, without touching the other node objects of a large cluster.
 *
 * Invariant: `CHECK_AT` holds the wall-clock time before which the timer need not check the node, or 0 if unknown.
 */
export const PING_SENT = 0;
export const PONG_RECEIVED = 1;
export const DATA_RECEIVED = 2;
export const CHECK_AT = 3;
/** The number of timestamps per node. */
export const NODE_TIMES = 4;

/** Allocates a timestamp table for the given number of nodes. */
export const createTimesTable = (nodes: number): Float64Array => new Float64Array(nodes * NODE_TIMES);
