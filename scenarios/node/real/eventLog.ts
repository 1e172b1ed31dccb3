/**
 * Turns server log lines into events, for comparing simulated and real runs. Sentinel events keep their own names;
 * Cluster and replication events are recognised by their messages. The engine logs the same text as Redis, so one
 * parser serves both.
 *
 * Source: the log calls of sentinel.c, cluster.c and replication.c of Redis 7.0.
 */

/** A log line of a server, with its node and time. */
export interface LoggedLine {
  readonly node: string;
  readonly atMs: number;
  readonly message: string;
}

/** Matches a Redis log line, such as `4711:X 23 Nov 2026 04:06:11.123 # +sdown …`, and captures the message. */
const LINE = /^[0-9]+:[A-Z] [0-9]{2} [A-Z][a-z]{2} [0-9]{4} [0-9:.]+ [.*#-] (.*)$/;

/** Returns the message of a log line, or null for other output, such as the start-up banner. */
export const messageOf = (line: string): string | null => LINE.exec(line)?.[1] ?? null;

const SENTINEL_EVENT = /^([+-][a-z][a-z-]+)(?: |$)/;

/** Patterns of Cluster and replication log messages, each with the name of its event. */
const EVENT_PATTERNS: readonly (readonly [RegExp, string])[] = [
  [/^Marking node .* as failing \(quorum reached\)/, 'node-failed'],
  [/^FAIL message received from /, 'fail-heard'],
  [/^Clear FAIL state for node /, 'fail-cleared'],
  [/^Start of election delayed for /, 'election-delayed'],
  [/^Starting a failover election for epoch /, 'election-started'],
  [/^Failover auth granted to /, 'vote-given'],
  [/^Failover election won/, 'election-won'],
  [/^Manual failover requested by /, 'failover-requested'],
  [/^Cluster state changed: fail/, 'cluster-fails'],
  [/^Cluster state changed: ok/, 'cluster-serves'],
  [/^Configuration change detected/, 'follows-another'],
  [/^Migrating to orphaned /, 'replica-migrates'],
  [/^Full resync from /, 'full-sync'],
  // Redis 8 logs this for a full sync whose snapshot uses a separate connection.
  [/^PSYNC is not possible, initialize RDB channel/, 'full-sync'],
  [/^Successful partial resynchronization with /, 'partial-sync'],
  [/^Partial resynchronization not accepted|^Unable to partial resync with replica /, 'partial-refused'],
  [/^F(?:ailover|AILOVER) .*, failing over\.$/, 'handed-over'],
  [/ MODE enabled\b/, 'promoted'],
];

/** Returns the event name for a log message, or null if the message is not one that is compared. */
export const eventOf = (message: string): string | null => {
  const sentinel = SENTINEL_EVENT.exec(message);
  if (sentinel !== null) return sentinel[1] ?? null;
  return EVENT_PATTERNS.find(([sentence]) => sentence.test(message))?.[1] ?? null;
};

/** Returns each node's event names, in order of first occurrence. */
export const ordersOf = (lines: readonly LoggedLine[]): ReadonlyMap<string, readonly string[]> => {
  const orders = new Map<string, string[]>();
  for (const { node, message } of lines) {
    const event = eventOf(message);
    if (event === null) continue;
    const order = orders.get(node) ?? [];
    orders.set(node, order);
    if (!order.includes(event)) order.push(event);
  }
  return orders;
};

/** Returns the space-separated arguments that follow the event name in a log message. */
export const eventArguments = (message: string): readonly string[] => message.split(' ').slice(1);
