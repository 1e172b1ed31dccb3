/** The part of an HAProxy configuration that decides where connections go, and when they end. */

/** One step of a health check. */
export type CheckStep =
  /** Opens a connection. A null `port` means the server's check port. */
  | { readonly kind: 'connect'; readonly port: number | null }
  | { readonly kind: 'send'; readonly text: string }
  | {
      readonly kind: 'expect';
      readonly pattern: string | RegExp;
      readonly isNegated: boolean;
      /**
       * The number of reply bytes after which the step stops waiting for the pattern (`min-recv`). If null, the step
       * waits until the server closes the connection.
       */
      readonly bytesMin: number | null;
    };

/** The settings of a `server` line, which `default-server` can also provide. */
export interface ServerOptions {
  readonly isChecked: boolean;
  /** The port for health checks, or null to use the server's port. */
  readonly checkPort: number | null;
  readonly interMs: number;
  /** The check intervals while the server's state is changing, and while it is down. Null means `interMs`. */
  readonly fastInterMs: number | null;
  readonly downInterMs: number | null;
  readonly rise: number;
  readonly fall: number;
  readonly weight: number;
  readonly isBackup: boolean;
  readonly isDisabled: boolean;
  /** Whether the server's sessions are closed when it goes DOWN (`on-marked-down shutdown-sessions`). */
  readonly closesWhenDown: boolean;
  /**
   * Whether sessions on backup servers are closed when this server comes UP (`on-marked-up shutdown-backup-sessions`).
   */
  readonly closesBackupsWhenUp: boolean;
  /** The `resolvers` section that keeps the address current, or null if the name is resolved only at startup. */
  readonly resolvers: string | null;
  /** Whether the proxy starts even if the name does not resolve (`init-addr` with `none`). */
  readonly mayLackAddress: boolean;
}

export interface ServerConfig extends ServerOptions {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** The index of the configuration line that declares the server. */
  readonly line: number;
}

/** An ACL test on the number of usable servers, counting either a whole backend or one named server. */
export interface AclTest {
  /** The backend whose servers are counted, or null for the backend that contains the rule. */
  readonly backend: string | null;
  readonly server: string | null;
  readonly min: number;
  readonly max: number;
}

/** A term of an ACL condition. It holds if any of its tests passes or, if negated, if none does. */
export interface AclTerm {
  readonly tests: readonly AclTest[];
  readonly isNegated: boolean;
}

/**
 * A `use-server` or `use_backend` line. It matches if all terms of one alternative hold. `unless` inverts the result.
 */
export interface Rule {
  readonly target: string;
  readonly alternatives: readonly (readonly AclTerm[])[];
  readonly isUnless: boolean;
}

export const BALANCES = ['roundrobin', 'static-rr', 'leastconn', 'first', 'source', 'random'] as const;

export const TIMEOUTS = ['connect', 'check', 'client', 'server', 'tunnel'] as const;

/** A `frontend`, `backend` or `listen` section, with what it inherits from `defaults`. */
export interface Section {
  readonly kind: 'defaults' | 'frontend' | 'backend' | 'listen';
  readonly name: string;
  /** The index of the section's first line. */
  readonly line: number;
  /** The `defaults` section that this section inherits from. */
  readonly defaults: Section | null;
  /** Whether the section has `mode http`. A simulated HTTP frontend only replies to Kubernetes probes. */
  isHttp: boolean;
  ports: readonly number[];
  defaultBackend: string | null;
  backendRules: readonly Rule[];
  serverRules: readonly Rule[];
  acls: ReadonlyMap<string, readonly AclTest[]>;
  balance: (typeof BALANCES)[number];
  usesAllBackups: boolean;
  retries: number;
  redispatches: boolean;
  /** The section's timeouts in milliseconds. A zero or missing value means no limit. */
  timeouts: Readonly<Partial<Record<(typeof TIMEOUTS)[number], number>>>;
  /** What a health check does after it has connected. */
  check: 'nothing' | 'ping' | 'steps';
  steps: readonly CheckStep[];
  /** The index of the line with the last `tcp-check` step. */
  stepsLine: number;
  serverDefaults: ServerOptions;
  servers: readonly ServerConfig[];
}

/** A `resolvers` section. */
export interface Resolvers {
  everyMs: number;
  /** How long a server keeps its address after its name has stopped resolving. */
  holdMs: number;
}

export interface ProxyConfig {
  readonly frontends: readonly Section[];
  readonly backends: readonly Section[];
  readonly resolvers: ReadonlyMap<string, Resolvers>;
  /** How long connections may outlast a graceful stop (`hard-stop-after`), or null for no limit. */
  readonly hardStopMs: number | null;
}

/** The separator between servers in the `belief` event, with which a proxy reports where it routes writes. */
export const BETWEEN_SERVERS = ' + ';

const PING: readonly CheckStep[] = [
  { kind: 'send', text: '*1\r\n$4\r\nPING\r\n' },
  { kind: 'expect', pattern: '+PONG\r\n', isNegated: false, bytesMin: 7 },
];

/** The steps of a backend's health check. The first always connects. */
export const stepsOf = ({ check, steps }: Section): readonly CheckStep[] => {
  const own = check === 'steps' ? steps : check === 'ping' ? PING : [];
  return own[0]?.kind === 'connect' ? own : [{ kind: 'connect', port: null }, ...own];
};

/** The backends to which a frontend can send connections, the default one last. */
export const backendsOf = ({ backends }: ProxyConfig, frontend: Section): readonly Section[] =>
  [...frontend.backendRules.map(({ target }) => target), defaultBackendOf(frontend)].flatMap((name) =>
    backends.filter((backend) => backend.name === name),
  );

/** Returns the backend for connections that match no rule, or null if they are closed. */
export const defaultBackendOf = ({ kind, name, defaultBackend }: Section): string | null =>
  defaultBackend ?? (kind === 'listen' ? name : null);

/** The longest time that health checks take to notice a change of a server. */
export const noticesWithinMs = ({ backends }: ProxyConfig): number =>
  Math.max(
    0,
    ...backends.flatMap(({ servers, timeouts: { check = 0 } }) =>
      servers.map(({ isChecked, interMs, fastInterMs, downInterMs, rise, fall }) =>
        isChecked
          ? Math.max(rise, fall) * (Math.max(interMs, fastInterMs ?? 0, downInterMs ?? 0) + Math.max(check, interMs))
          : 0,
      ),
    ),
  );
