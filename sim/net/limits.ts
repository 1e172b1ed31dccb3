/**
 * All limits and timeouts of the virtual TCP. They are Linux's defaults; where Linux adapts a value, a typical one is
 * taken. Source: tcp(7), RFC 6298, the kernel's documentation of `net.ipv4.tcp_*`.
 */

/** Bytes in the send buffer; when it is full, `write` returns false. */
export const SEND_BUFFER_BYTES: number = 4 * 1024 * 1024;
/** Bytes that were sent and not read yet: those under way and those in the receive buffer. */
export const RECEIVE_BUFFER_BYTES: number = 3 * 1024 * 1024;
/** A blocked writer may go on when its buffer has no more bytes than this. */
export const SEND_BUFFER_WAKE_BYTES: number = Math.floor((SEND_BUFFER_BYTES * 2) / 3);
/** Bytes of one segment event at most; a kernel hands so much to a network card at once. */
export const SEGMENT_BYTES_MAX: number = 64 * 1024;
/** Bytes that one turn reads from one connection at most. */
export const READ_BYTES_MAX: number = 64 * 1024;
/** Connections that wait to be accepted by one listener: Redis's `tcp-backlog`. */
export const ACCEPT_QUEUE_MAX = 511;

/** Time until the first retransmission; each further wait is twice as long. */
export const RETRANSMIT_FIRST_MICROS = 200_000;
export const RETRANSMIT_WAIT_MICROS_MAX = 120_000_000;
/** Unanswered retransmissions until a connection is given up, 924.6 s after the first transmission. */
export const RETRANSMITS_MAX = 15;
/** The same for a connection that its process has closed, or that outlived its process. */
export const ORPHAN_RETRANSMITS_MAX = 8;

/** SYNs leave after 0, 1, 2, 3, 4, 5, 7, 11, 19, 35 and 67 s, and the attempt to connect fails at 131 s. */
export const SYN_FIRST_WAIT_MICROS = 1_000_000;
/** Retries after which the wait does not double yet: `tcp_syn_linear_timeouts`, since Linux 6.5. */
export const SYN_LINEAR_RETRIES = 4;
/** These and `tcp_syn_retries`. */
export const SYN_RETRIES_MAX: number = SYN_LINEAR_RETRIES + 6;

/**
 * Keepalive: unanswered probes until the connection is given up. They are a third of the idle time apart, as Redis sets
 * it.
 */
export const KEEPALIVE_PROBES_MAX = 3;

export const EPHEMERAL_PORT_FIRST = 32768;
export const EPHEMERAL_PORT_LAST = 60999;

/** 10 Gbit/s. */
export const BANDWIDTH_BYTES_PER_MS = 1_250_000;
