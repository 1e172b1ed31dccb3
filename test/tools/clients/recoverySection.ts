/** The sections of `docs/reference/clients.md` about libraries in other languages and managed services, from the record of `npm run recovery`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { msAsSeconds } from '../../../engine/core/units.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { MANAGED_DEFAULT } from '../../../sim/model/topology/managed.ts';

const LIBRARIES = ['redis-py', 'go-redis', 'Lettuce'] as const;
const SHAPES = ['sentinel', 'cluster'] as const;
const SETTINGS = ['defaults', 'recommended'] as const;
const FAULTS = ['kill', 'pause'] as const;
const WORLDS = ['up', 'real'] as const;

const ALL_LIBRARIES = ['ioredis', 'node-redis', 'redis-py', 'go-redis', 'Lettuce'] as const;
/** The behaviours of a managed service's old primary: it closes its connections, goes silent, or replies READONLY. */
const MANAGED_FAULTS = ['kill', 'power', 'readonly'] as const;

export interface RecoveryCase {
  readonly library: (typeof ALL_LIBRARIES)[number];
  readonly shape: (typeof SHAPES)[number] | 'managed';
  readonly settings: (typeof SETTINGS)[number];
  readonly fault: (typeof FAULTS)[number] | (typeof MANAGED_FAULTS)[number];
  readonly world: (typeof WORLDS)[number];
}

/** Each run's recovery time in milliseconds, by case name. Null if it did not recover within `RECOVERY_MS_MAX`. */
export type Recoveries = Readonly<Record<string, readonly (number | null)[]>>;

/** How long to wait for recovery. It exceeds the libraries' default timeouts and refresh intervals of a minute. */
export const RECOVERY_MS_MAX = 75_000;
export const RECOVERY_RECORD: string = join(packageRoot(), 'test', 'measurements', 'recovery.jsonl');

const ROWS = SHAPES.flatMap((shape) =>
  LIBRARIES.flatMap((library) => SETTINGS.map((settings) => ({ library, shape, settings }))),
);
const COLUMNS = FAULTS.flatMap((fault) => WORLDS.map((world) => ({ fault, world })));

const MANAGED_ROWS = ALL_LIBRARIES.flatMap((library) =>
  SETTINGS.map((settings) =>
    MANAGED_FAULTS.map((fault): RecoveryCase => ({ library, shape: 'managed', settings, fault, world: 'up' })),
  ),
);

export const RECOVERY_CASES: readonly RecoveryCase[] = [
  ...ROWS.flatMap((row) => COLUMNS.map((column) => ({ ...row, ...column }))),
  ...MANAGED_ROWS.flat(),
];

/** The key of a case in the record. */
export const caseName = ({ library, shape, settings, fault, world }: RecoveryCase): string =>
  [library, shape, settings, fault, world].join(' ');

/** Reads `recovery.jsonl`, in which each line has a case name and its recovery times. */
export const readRecoveries = (): Recoveries =>
  Object.fromEntries(
    readFileSync(RECOVERY_RECORD, 'utf8')
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => JSON.parse(line) as [string, Recoveries[string]]),
  );

/** Formats the median and worst recovery time as a table cell, after subtracting `lessMs` from each. */
const cellOf = (times: Recoveries[string] = [], lessMs = 0): string => {
  const sorted = times.map((time) => time ?? Infinity).sort((one, other) => Number(one > other) - Number(one < other));
  const [median, worst] = [sorted[Math.floor(sorted.length / 2)], sorted.at(-1)].map((time) => {
    if (time === undefined) return 'not measured';
    return time === Infinity
      ? `> ${msAsSeconds(RECOVERY_MS_MAX - lessMs, 0)} s`
      : `${msAsSeconds(Math.max(0, time - lessMs), 1)} s`;
  });
  if (times.length > 0 && times.length < 3) return `${worst} †`;
  return median === worst ? `${median}` : `${median} (${worst})`;
};

const rowOf = (recoveries: Recoveries, row: (typeof ROWS)[number]): string => {
  const cells = COLUMNS.map((column) => cellOf(recoveries[caseName({ ...row, ...column })]));
  return `| ${[`${row.library}, ${row.shape}`, row.settings, ...cells].join(' | ')} |`;
};

const managedRowOf = (recoveries: Recoveries, cases: readonly RecoveryCase[]): string => {
  const cells = cases.map((one) => cellOf(recoveries[caseName(one)], MANAGED_DEFAULT.delayMs));
  return `| ${[cases[0]?.library, cases[0]?.settings, ...cells].join(' | ')} |`;
};

/** Renders the sections on other languages and managed services as Markdown. */
export const recoverySection = (recoveries: Recoveries): string => `
## Python, Go and Java

\`scenarios/examples\` has a failover test to copy for pytest, Go and JUnit. Each starts its own deployment: run it in its folder with \`pytest\`
(and [the plugin](../guides/pytest.md)), \`go test\` or \`mvn test\`.

| library | recommended with Sentinel | recommended with Cluster |
|---|---|---|
| redis-py 8.2.1 | \`socket_timeout=1, socket_connect_timeout=1\` | the same |
| go-redis 9.24.1 | \`DialTimeout\` and \`ReadTimeout\` of 1 s | the same, and \`ClusterStateReloadInterval\` of 1 s |
| Lettuce 7.9.0 | \`MasterReplica.connect\` instead of \`client.connect\`, and \`setTimeout\` of 1 s | \`enablePeriodicRefresh\` and a \`RedisURI\` timeout, both of 1 s |

Timeouts must exceed your slowest command, including blocking ones. With \`MasterReplica\`, a call during a failover can throw
\`CancellationException\`, which is not a \`RedisException\`. \`MasterReplica\` recovers from a paused primary, which \`client.connect\` does not, but took longer
after a kill on real Redis.

The table shows the time from the fault to the next acknowledged write: the median of three runs, and the worst in brackets.
† marks fewer runs, of which the slowest is shown.

| client | settings | killed, \`up\` | killed, real | paused, \`up\` | paused, real |
|---|---|---|---|---|---|
${ROWS.map((row) => rowOf(recoveries, row)).join('\n')}

go-redis's \`ClusterClient\` keeps dialling a killed primary if the failover takes more than a few seconds. It then reloads the slot map only every
\`ClusterStateReloadInterval\`, 60 s by default. With Redis's default node timeout of 15 s, writes recovered on real Redis after 67 s with the defaults, and
after 22 s with the recommended settings (one run each: \`npm run recovery -- --only 'go-redis cluster .* kill' --node-timeout 15000\`).

\`npm run recovery\` measures the table, and \`npm run clients -- --page\` writes it here. One client sends a \`SET\` to one shard, waits for the result, and sends the next 50 ms later. The primary is
killed, or paused and never resumed. \`down-after-milliseconds\` and \`cluster-node-timeout\` are 2 s. *Real* is Redis 7.0.15 on loopback, in the same shape.
The machine had two AMD EPYC cores and was otherwise idle. Seven cases ran at a time, with a load average of up to 6. Runs of one case differ by up to 4 s.

## Managed services

The same writers ran under [\`up managed\`](../guides/managed.md). The table shows how long after the failover delay of 5 s the next write was acknowledged. A client's
timeout runs during the delay, so one of up to 5 s does not show.

| client | settings | old primary closes | goes silent | replies READONLY |
|---|---|---|---|---|
${MANAGED_ROWS.map((cases) => managedRowOf(recoveries, cases)).join('\n')}

| library | recommended |
|---|---|
| ioredis | \`socketTimeout\` and \`connectTimeout\` of 1 s, and \`reconnectOnError\` for READONLY |
| node-redis | \`socketTimeout\` and \`connectTimeout\` of 1 s, and a new client after each error |
| redis-py | \`socket_timeout=1, socket_connect_timeout=1, retry_on_error=[ReadOnlyError]\` |
| go-redis | \`DialTimeout\` and \`ReadTimeout\` of 1 s |
| Lettuce | command and connect timeouts of 1 s, and a new connection after each error |

DNS caching, which can add its whole TTL, and TCP keepalive, which can end a silent connection, are not part of these times.`;
