/** What `service.mjs` and `service.py` do. Both read it as JSON. */

export const LIBRARIES = ['ioredis', 'node-redis', 'redis-py'] as const;
export type Library = (typeof LIBRARIES)[number];

/** A part of a request. */
export interface Step {
  /** Both forms of `sha` send an `EVAL` as `EVALSHA`. Only the first survives `NOSCRIPT`. */
  readonly via: 'plain' | 'pipeline' | 'multi' | 'sha' | 'sha loaded once';
  /** In each word, the request's random ID replaces `<id>`. */
  readonly commands: readonly (readonly string[])[];
  /** `ignore` ends the request with a success. So does `disable`, after which no request uses Redis. */
  readonly onError: 'fail' | 'ignore' | 'disable' | 'retry' | 'crash';
}

/** A loop with a connection of its own. */
export interface Worker {
  readonly kind: 'heartbeat' | 'subscriber' | 'consumer' | 'poller' | 'group';
  readonly key: string;
  /** `reconnect` is `restart`, except that it does not create the consumer group again. */
  readonly onError: 'restart' | 'reconnect' | 'stop' | 'crash';
}

export interface ServicePlan {
  readonly library: Library;
  /** Whether the client of the requests waits at most 2 s for a reply. */
  readonly hasTimeout: boolean;
  /** Whether it retries a command that has no reply. */
  readonly resends: boolean;
  /** Whether it reconnects after `READONLY`. */
  readonly leavesReplica: boolean;
  /** Whether no request uses Redis if a `PING` fails at the start. */
  readonly probesAtStart: boolean;
  /** The key of the set-up, without which a request gets status 404. */
  readonly needs: string | null;
  /** The key of a lock around the steps. It expires after 1.5 s. */
  readonly lock: string | null;
  readonly steps: readonly Step[];
  readonly workers: readonly Worker[];
}
