/**
 * All limits and timeouts of the virtual TCP. They are Linux's defaults; where Linux adapts a value, a typical one is
 * taken. Source: tcp(7), RFC 6298, the kernel's documentation of `net.ipv4.tcp_*`.
 */

/** Bytes in the send buffer; when it is full, `write` returns false. */
export const SEND_BUFFER_BYTES: number = 4 * 1024 * 1024;
/** The maximum number of bytes sent but not yet read, whether in flight or in the receive buffer. */
export const RECEIVE_BUFFER_BYTES: number = 3 * 1024 * 1024;
/** A blocked writer resumes when its send buffer drains to this many bytes. */
export const SEND_BUFFER_WAKE_BYTES: number = Math.floor((SEND_BUFFER_BYTES * 2) / 3);
/** The maximum size of one segment event: the amount that a kernel passes to a network card in one batch. */
export const SEGMENT_BYTES_MAX: number = 64 * 1024;
/** The maximum number of bytes read from one connection in one event loop iteration. */
export const READ_BYTES_MAX: number = 64 * 1024;
/** The maximum length of a listener's accept queue: Redis's `tcp-backlog`. */
export const ACCEPT_QUEUE_MAX = 511;

/** Time until the first retransmission; each further wait is twice as long. */
export const RETRANSMIT_FIRST_MICROS = 200_000;
export const RETRANSMIT_WAIT_MICROS_MAX = 120_000_000;
/** The number of unacknowledged retransmissions before a connection times out, 924.6 s after the first send. */
export const RETRANSMITS_MAX = 15;
/** The retransmission limit for an orphaned connection, whose process has closed it or has exited. */
export const ORPHAN_RETRANSMITS_MAX = 8;

/** The first SYN timeout. SYNs are sent at 0, 1, 2, 3, 4, 5, 7, 11, 19, 35 and 67 s; connecting fails at 131 s. */
export const SYN_FIRST_WAIT_MICROS = 1_000_000;
/** The number of SYN retries before the timeout starts to double: `tcp_syn_linear_timeouts`, since Linux 6.5. */
export const SYN_LINEAR_RETRIES = 4;
/** The total number of SYN retries: the linear retries plus `tcp_syn_retries`. */
export const SYN_RETRIES_MAX: number = SYN_LINEAR_RETRIES + 6;

/** The number of unanswered keepalive probes after which a connection times out, unless its program sets another. */
export const KEEPALIVE_PROBES_MAX = 3;

export const EPHEMERAL_PORT_FIRST = 32768;
export const EPHEMERAL_PORT_LAST = 60999;

/** The default bandwidth of a link: 10 Gbit/s. */
export const BANDWIDTH_BYTES_PER_MS = 1_250_000;
